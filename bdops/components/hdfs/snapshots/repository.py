"""The snapshots of one directory as a repository, with the actions that create, delete, mark and test them."""

from __future__ import annotations

import json
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import islice

from bdops.components.hdfs.client.namenode import NameNode, Nameservice
from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.snapshots.calls import Snapshot, SnapshotRoot
from bdops.components.hdfs.snapshots.catalogue import CONTENTS, MADE, REFILLED, Catalogue, Notes, build_records
from bdops.components.hdfs.snapshots.deletion import why_only_oldest
from bdops.components.hdfs.snapshots.diff import removed_files
from bdops.components.hdfs.snapshots.restore_test import (
    NO_PROGRESS,
    RestoreTest,
    RestoreTestArgs,
    Sample,
    WalkProgress,
    check_snapshot_blocks,
)
from bdops.core.plan import Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import step_arguments
from bdops.core.units import plural
from bdops.errors import BdopsError, OperationFailed
from bdops.plugin.driver import DONE, Action, ActionContext, Progress, pending
from bdops.snapshots.arguments import CreateArgs, DatedArgs, DeleteArgs, MarkArgs, SnapshotArgs
from bdops.snapshots.confirmation import confirm_deletion
from bdops.snapshots.holds import hold_before_losses
from bdops.snapshots.loss_detection import Measurement, Measurements, is_refilled
from bdops.snapshots.record import (
    CLEAN_UP,
    COMPARE,
    CREATE,
    DELETE,
    MARK,
    RESTORE_TEST,
    Reliance,
    SnapshotRecord,
    mark_progress,
    missing_from_newest,
    newest_good,
    snapshot_action,
)
from bdops.snapshots.restore_tests import recording_failures
from bdops.snapshots.targets import require_as_planned
from bdops.transport.hadoop.rpc import RemoteError

LIMIT_NEAR = 0.9
"""A warning is printed from this fraction of the snapshot limit on."""
MAX_ENTRIES, MAX_NOTE_BYTES = 1000, 15_000
"""An extended attribute has at most 16,384 bytes (dfs.namenode.fs-limits.max-xattr-size)."""
OPEN_FILES = 1000
"""At most this many open files are counted."""


@dataclass
class HdfsRepository:
    """The snapshots of the directory `destination`. `notes_path` is the HDFS directory of the catalogue."""

    destination: str
    service: Nameservice
    web: WebFiles
    notes_path: str

    def root(self) -> SnapshotRoot:
        """Return the directory. Raises OperationFailed if it is not snapshottable."""
        roots = self.service.on_active(calls.snapshot_roots)
        for root in roots:
            if root.path == self.destination:
                return root
        raise OperationFailed(
            f"{self.destination} is not snapshottable",
            where=self.destination,
            hint=f"Allow snapshots with `{command('bdops hdfs snapshot allow', self.destination)}`.",
            code="HDFS_NOT_SNAPSHOTTABLE",
        )

    def records(self) -> tuple[SnapshotRecord, ...]:
        return self._records(self.root())

    def gone(self, records: Sequence[SnapshotRecord]) -> Mapping[str, bool]:
        return missing_from_newest(records)

    def census(self, records: Sequence[SnapshotRecord]) -> Mapping[str, Measurements]:
        """Use the counts from a snapshot's creation, and count a snapshot that has none."""
        catalogue = self._catalogue(self.root())
        notes = self.service.on_active(catalogue.read)
        return {r.id: self._census(r, notes.get(r.state["snapshot_id"], {})) for r in records}

    def _census(self, record: SnapshotRecord, notes: Notes) -> Measurements:
        files, size, children = record.state.get("files"), record.size_bytes, notes.get(CONTENTS, {}).get("directories")
        refilled = notes.get(REFILLED, {}).get("directories", ())
        if files is None:
            path = calls.snapshot_path(self.destination, record.id)
            try:
                summary = self.service.on_active(lambda n: calls.content_summary(n, path))
                files, size, children = summary.files, summary.size_bytes, self._directories(path)
            except BdopsError as e:
                return Measurements(error=f"its files cannot be counted: {e.message}")
        parts = (
            Measurement(f"directory {name}", "files", count, part=True, refilled=name in refilled)
            for name, count in (children or {}).items()
        )
        total = Measurement(self.destination, "files", files, refilled="" in refilled)
        measures = (total, Measurement(self.destination, "bytes", size), *parts)
        return Measurements(measures, lists_all=None if children is None else "directory ")

    def _refilled(self, root: SnapshotRoot, name: str) -> list[str]:
        """Return the subdirectories that have lost most files of the previous snapshot; "" is the whole directory."""
        previous = newest_good(r for r in self._records(root) if r.id != name and "files" in r.state)
        if previous is None:
            return []
        notes = self.service.on_active(self._catalogue(root).read).get(previous.state["snapshot_id"], {})
        before = {"": previous.state["files"], **(notes.get(CONTENTS, {}).get("directories") or {})}
        removed = self.service.on_active(lambda n: removed_files(n, root.path, previous.id, name))
        removed[""] = removed.total()
        return [path for path, files in before.items() if is_refilled(files, files - removed[path])]

    def _directories(self, path: str) -> dict[str, int] | None:
        """Count the files in each directory directly below a path; None if there are too many to note."""

        def count(namenode: NameNode) -> dict[str, int] | None:
            entries = list(islice(namenode.listing(path), MAX_ENTRIES + 1))
            names = [entry.name for entry in entries if entry.kind == "dir"]
            if len(entries) > MAX_ENTRIES or len(json.dumps(dict.fromkeys(names, 10**9))) > MAX_NOTE_BYTES:
                return None
            return {name: calls.content_summary(namenode, f"{path}/{name}").files for name in names}

        return self.service.on_active(count)

    def confirm(self, record: SnapshotRecord) -> None:
        """Check every block of the snapshot, but only if the NameNode knows of a file that has lost one."""
        path = calls.snapshot_path(self.destination, record.id)
        if self.service.on_active(lambda n: n.exists(path) and next(n.corrupt_files(), None) is None):
            return
        try:
            self.verify(record, NO_PROGRESS)
        except OperationFailed as e:
            if e.code != "SNAPSHOT_UNREADABLE":
                raise
            raise OperationFailed(e.message, where=e.where, hint=e.hint, code="BACKUP_DAMAGED") from e

    def restore_tests(self, reliances: Sequence[Reliance], at: datetime) -> Sequence[Target]:
        return ()

    def mark(self, id: str, mark: Mapping[str, str]) -> None:
        root = self.root()
        snapshot = self._find(root, id)
        if snapshot is None:
            raise OperationFailed(f"the snapshot {id} no longer exists", where=root.path)
        self.service.on_active(lambda n: self._catalogue(root).mark(n, snapshot, mark))

    def deletion_order_constraint(self) -> str | None:
        return why_only_oldest(self.web.versions())

    def has(self, record: SnapshotRecord, inside: str) -> bool:
        """Return whether the snapshot contains the path."""
        path = f"{calls.snapshot_path(self.destination, record.id)}/{inside}"
        return self.service.on_active(lambda n: n.exists(path))

    def _records(self, root: SnapshotRoot) -> tuple[SnapshotRecord, ...]:
        def read(namenode: NameNode) -> tuple[SnapshotRecord, ...]:
            notes = self._catalogue(root).read(namenode)
            return build_records(root, calls.list_snapshots(namenode, root.path), notes)

        return self.service.on_active(read)

    def verify(self, record: SnapshotRecord, patience: WalkProgress) -> str:
        """Check the blocks of every file, and describe the result. Raises OperationFailed if one is missing."""
        if not record.good:
            raise OperationFailed(f"{record.id}: {record.error}", where=self.destination, code="BACKUP_GONE")
        path = calls.snapshot_path(self.destination, record.id)
        return str(check_snapshot_blocks(self.service, path, Sample("", 0, 0), patience))

    def action(self, step: Step, name: str) -> Action:
        """Return the named action.

        An aborted job keeps a created snapshot, but removes the copies of a restore test.
        """
        actions = {
            CREATE: snapshot_action(self._create, self._created),
            DELETE: snapshot_action(self._delete, self._deleted),
            MARK: snapshot_action(
                self._mark, lambda s: mark_progress(self._record(s), step_arguments(s, MarkArgs).mark)
            ),
            RESTORE_TEST: recording_failures(
                Action(lambda s, c: self._restore_test(s).restore(c)), self.mark, self._clean_up
            ),
            COMPARE: recording_failures(
                Action(lambda s, c: self._restore_test(s).compare(c)), self.mark, self._clean_up
            ),
            CLEAN_UP: snapshot_action(
                self._clean_up,
                lambda s: self._restore_test(s).cleaned_up(),
                lambda s: self._restore_test(s).clean_up(),
            ),
        }
        return actions[name]

    def require_planned(self, planned: DatedArgs) -> None:
        """Raises OperationFailed if that snapshot is gone, or another one has its name."""
        require_as_planned(next((r for r in self.records() if r.id == planned.id and r.good), None), planned)

    def _record(self, step: Step) -> SnapshotRecord | None:
        id = step_arguments(step, SnapshotArgs).id
        return next((r for r in self.records() if r.id == id), None)

    def _created(self, step: Step) -> Progress:
        record = self._record(step)
        return DONE if record and record.status == "complete" and record.by else pending("the snapshot")

    def _deleted(self, step: Step) -> Progress:
        return DONE if self._record(step) is None else pending("the snapshot to be deleted")

    def _restore_test(self, step: Step) -> RestoreTest:
        return RestoreTest(self.service, self.web, step_arguments(step, RestoreTestArgs))

    def _clean_up(self, step: Step, context: ActionContext) -> None:
        self._restore_test(step).clean_up()

    def _create(self, step: Step, context: ActionContext) -> None:
        """Create the snapshot, which is atomic, and then count and record its contents."""
        new = step_arguments(step, CreateArgs)
        root, name = self.root(), new.id
        began = time.monotonic()
        snapshot = self._find(root, name)
        if snapshot is None:
            if root.snapshots >= root.limit:
                raise OperationFailed(
                    f"{root.path} has {root.snapshots} snapshots, which is its limit",
                    where=root.path,
                    hint="bdops hdfs snapshot prune --keep '24h 7d 4w 12m'",
                    code="HDFS_SNAPSHOT_LIMIT",
                )
            if root.snapshots >= LIMIT_NEAR * root.limit:
                context.say(f"{root.path} has {root.snapshots} of at most {root.limit} snapshots. Prune them")
            self._make(root, name)
            snapshot = self._find(root, name)
        if snapshot is None:
            raise OperationFailed(f"the snapshot {name} is gone: somebody deleted it", where=root.path)
        path = calls.snapshot_path(root.path, name)
        note = {
            "by": new.by or "bdops",
            "reason": new.reason,
            "duration_s": round(time.monotonic() - began, 3),
            "open_files": self._open_files(root.path, context),
        }
        made, catalogue = snapshot, self._catalogue(root)
        if new.hold:
            self.mark(name, {"kind": "hold", "reason": new.hold})
        try:
            summary = self.service.on_active(lambda n: calls.content_summary(n, path))
            note |= {"size_bytes": summary.size_bytes, "files": summary.files}
            contents = {"directories": self._directories(path)}
            self.service.on_active(lambda n: catalogue.write(n, made, CONTENTS, contents))
            if refilled := self._refilled(root, name):
                self.service.on_active(lambda n: catalogue.write(n, made, REFILLED, {"directories": refilled}))
        except BdopsError as e:
            context.say(f"the contents of {path} could not be counted: {e.message}")
        self.service.on_active(lambda n: catalogue.write(n, made, MADE, note))
        hold_before_losses(self, context.say)

    def _make(self, root: SnapshotRoot, name: str) -> None:
        """Create the snapshot. It may already exist if the response to an earlier call was lost."""
        try:
            self.service.on_active(lambda n: calls.create_snapshot(n, root.path, name))
        except RemoteError as e:
            if self._find(root, name) is None:
                raise OperationFailed(
                    f"the snapshot {name} could not be created: {e.message}", where=root.path, code="SNAPSHOT_NOT_MADE"
                ) from None

    def _open_files(self, path: str, context: ActionContext) -> int | None:
        """Count the open files.

        Without dfs.namenode.snapshot.capture.openfiles, they keep growing in the snapshot (HDFS-11402).
        """
        try:
            count = self.service.on_active(lambda n: sum(1 for _ in islice(n.open_files(path), OPEN_FILES)))
        except BdopsError as e:
            context.say(f"it is unknown whether files are being written: {e.message}")
            return None
        if count:
            context.say(
                f"{plural(count, 'file')} under {path} {'is' if count == 1 else 'are'} being written. The snapshot "
                "can lack the last bytes of such a file. It gets later ones too, unless "
                "dfs.namenode.snapshot.capture.openfiles is true"
            )
        return count

    def _delete(self, step: Step, context: ActionContext) -> None:
        """Delete the snapshot before its notes, so that an interruption leaves a trace that is noticed."""
        planned = step_arguments(step, DeleteArgs)
        root, record = self.root(), confirm_deletion(self, planned, context)
        if record is None:
            return
        if record.status == "complete":
            try:
                self.service.on_active(lambda n: calls.delete_snapshot(n, root.path, record.id))
            except RemoteError as e:
                if self._find(root, record.id) is not None:
                    raise OperationFailed(
                        f"the snapshot {record.id} could not be deleted: {e.message}", where=root.path
                    ) from None
        self.service.on_active(lambda n: self._catalogue(root).forget(n, record.state["snapshot_id"]))

    def _mark(self, step: Step, context: ActionContext) -> None:
        wanted = step_arguments(step, MarkArgs)
        self.require_planned(wanted)
        self.mark(wanted.id, wanted.mark)

    def rename(self, old: str, new: str) -> None:
        """Rename a snapshot and its notes. A snapshot that is already renamed is left as it is."""
        root = self.root()
        if (before := self._find(root, old)) is not None:
            self.service.on_active(lambda n: self._catalogue(root).name(n, before))  # HDFS forgets its time.
            self.service.on_active(lambda n: calls.rename_snapshot(n, root.path, old, new))
        snapshot = self._find(root, new)
        if snapshot is None:
            raise OperationFailed(f"there is no snapshot {old}", where=root.path, code="NO_BACKUP")
        if not snapshot.numbered:
            self.service.on_active(lambda n: self._catalogue(root).follow_rename(n, old, snapshot))
        self.service.on_active(lambda n: self._catalogue(root).name(n, snapshot))

    def _find(self, root: SnapshotRoot, name: str) -> Snapshot | None:
        snapshots = self.service.on_active(lambda n: calls.list_snapshots(n, root.path))
        return next((s for s in snapshots if s.name == name), None)

    def _catalogue(self, root: SnapshotRoot) -> Catalogue:
        return Catalogue(self.notes_path, root)
