"""Run a restore on the cluster: the `hadoop` program copies on one of its hosts, and bdops follows and verifies it.

The files are copied to a staging directory `bdops-restoring-STAMP` beside their target, compared with the snapshot, and
published by an atomic rename. The program runs detached, so it survives if bdops is killed, and a resumed job adopts
it.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from functools import partial
from posixpath import basename

from bdops.components.hdfs.client.namenode import NameNode, Nameservice
from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.snapshots.catalogue import PRIVATE
from bdops.components.hdfs.snapshots.hadoop_command import CALL_S, copy_argv, quota_hint, ticket_hint
from bdops.components.hdfs.snapshots.metadata import supports_acls
from bdops.components.hdfs.snapshots.parents import (
    copy_parent_quotas,
    create_parent,
    missing_parents,
    remove_temporary_parents,
)
from bdops.components.hdfs.snapshots.verify import (
    COMPARED,
    compare_paths,
    prepare_erasure_coding,
    require_closed,
    restore_metadata,
)
from bdops.core.model import Deployment, Host
from bdops.core.plan import Target
from bdops.core.step_arguments import as_json
from bdops.core.units import format_list, format_size, plural
from bdops.errors import BdopsError, OperationFailed, StepBlocked, Unreachable
from bdops.plugin.driver import DONE, Action, ActionContext, Progress, pending
from bdops.snapshots.arguments import DatedArgs
from bdops.snapshots.record import SnapshotRecord
from bdops.transport.detached import (
    DetachedState,
    cancel_detached,
    forget_detached,
    read_detached,
    start_detached,
    wait_detached,
)
from bdops.transport.hadoop.rpc import RemoteError
from bdops.transport.ssh.pool import CommandTimeout, SshPool

COPY, COMPARE, PUBLISH = "restore-copy", "restore-compare", "restore-publish"
ACTIONS = (COPY, COMPARE, PUBLISH)
CANCEL_S = 20.0
POLL_INTERVAL_S = 2.0
UNREACHABLE_LIMIT_S = 120.0
"""If the host does not respond for this long, the job pauses. The copy continues."""
BATCH_ITEMS = 200
BATCH_BYTES = 48 << 10
"""This limits one command line, with a wide margin to the operating system's limit."""
NAMED = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class Item:
    """One file or directory to restore, from the full path `source` to `name`.

    With `overwrite` it replaces a file, whose `signature` at planning time is in `replaces`.
    """

    source: str
    name: str
    overwrite: bool = False
    replaces: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CopyArgs(DatedArgs):
    """The stored arguments of a step: `program` on `host` copies `items` to `stage`, from where they move to `folder`.

    `checksums` is the number of files whose checksums are compared, or None for all. `made` is the topmost directory
    that must be created, and `act` names the program's run on its host. `saved_in` is the held snapshot that saves the
    files to be replaced.
    """

    stamp: str
    host: str
    program: str
    checksums: int | None
    folder: str
    stage: str
    items: tuple[Item, ...]
    size_bytes: int
    made: str | None
    act: str
    saved_in: str | None = None

    def target(self, item: Item) -> str:
        return f"{self.folder.rstrip('/')}/{item.name}"

    def staged(self, item: Item) -> str:
        return f"{self.stage}/{basename(item.source)}"

    def relative(self, path: str) -> str:
        """Return a live path relative to the snapshottable directory."""
        return path.removeprefix(self.destination).lstrip("/")


@dataclass(frozen=True, slots=True, kw_only=True)
class Batch:
    """The items that one command copies into one directory."""

    folder: str
    items: tuple[Item, ...]


def plan_batches(items: Iterable[tuple[str, Item]]) -> list[Batch]:
    """Group items by directory into as few commands as the length limits allow."""
    grouped: dict[str, list[list[Item]]] = {}
    for folder, item in items:
        groups = grouped.setdefault(folder, [[]])
        size = sum(len(i.source.encode()) for i in groups[-1])
        if len(groups[-1]) >= BATCH_ITEMS or size + len(item.source.encode()) > BATCH_BYTES:
            groups.append([])
        groups[-1].append(item)
    return [Batch(folder=folder, items=tuple(group)) for folder, groups in grouped.items() for group in groups if group]


def staging_path(folder: str, stamp: str, number: int) -> str:
    """Return the staging directory of a batch."""
    return f"{folder.rstrip('/')}/bdops-restoring-{stamp}-{number}"


def copy_targets(
    record: SnapshotRecord,
    planned: Sequence[Batch],
    sizes: Sequence[int],
    made: Sequence[str | None],
    *,
    stamp: str,
    host: str,
    program: str,
    checksums: int | None,
    saved_in: str | None = None,
) -> tuple[Target, ...]:
    """Return one step per batch. `sizes` and `made` have one entry per batch; see Copy."""
    targets = []
    for number, (batch, size, top) in enumerate(zip(planned, sizes, made, strict=True), 1):
        first = batch.items[0]
        what = f"{first.source} -> {batch.folder.rstrip('/')}/{first.name}"
        more = f" and {len(batch.items) - 1} more" if len(batch.items) > 1 else ""
        args = CopyArgs(
            id=record.id,
            destination=record.destination,
            taken_at=record.taken_at.isoformat(),
            stamp=stamp,
            host=host,
            program=program,
            checksums=checksums,
            folder=batch.folder,
            stage=staging_path(batch.folder, stamp, number),
            items=batch.items,
            size_bytes=size,
            made=top,
            act=f"hdfs-restore-{stamp}-{number}",
            saved_in=saved_in,
        )
        targets.append(
            Target(
                name=f"{record.id} {number}" if len(planned) > 1 else record.id,
                acts=ACTIONS,
                rank=number,
                role="backup",
                note=f"{what}{more}, {format_size(size)}, with {program} on {host}",
                args=as_json(args),
            )
        )
    return tuple(targets)


@dataclass(frozen=True, slots=True)
class RestoreStep:
    """The actions of one restore step."""

    service: Nameservice
    web: WebFiles
    pool: SshPool
    deployment: Deployment
    args: CopyArgs
    require_planned: Callable[[DatedArgs], None]

    @property
    def host(self) -> Host:
        """Return the host that copies. Raises OperationFailed if it is no longer in the inventory."""
        for instance in self.deployment.instances:
            if instance.host.name == self.args.host:
                return instance.host
        raise OperationFailed(f"{self.args.host} is no longer in the inventory", code="RESTORE_COPY_FAILED")

    def _published(self) -> Progress:
        """Return done when every item is in place and the staging directory is gone."""

        def done(namenode: NameNode) -> bool:
            published = (self._is_published(namenode, item) for item in self.args.items)
            return not namenode.exists(self.args.stage) and all(published)

        return DONE if self.service.on_active(done) else pending("the restored files to be moved into place")

    def action(self, name: str) -> Action:
        """Return the named action. Only publishing can be verified from the cluster's state."""
        actions = {
            COPY: Action(lambda _, context: self._copy(context), abandon=lambda _: self._abandon()),
            COMPARE: Action(lambda _, context: self._compare(context)),
            PUBLISH: Action(lambda _, context: self._publish(context), lambda *_: self._published(), once_per_run=True),
        }
        return actions[name]

    def _copy(self, context: ActionContext) -> None:
        """Start or adopt the program, and wait for it to exit. Raises OperationFailed."""
        host, run_name = self.host, self.args.act
        state = read_detached(self.pool, host, run_name, timeout_s=CALL_S)
        if not state.started and state.state != "running":
            self.require_planned(self.args)
            forget_detached(self.pool, host, run_name, timeout_s=CALL_S)
            self.service.on_active(lambda n: self._make_stage(n, context))
            start_detached(self.pool, host, run_name, self._argv(), timeout_s=CALL_S)
        while (state := self._poll(host, run_name, context)).state == "running":
            context.waiting(f"the copy on {host.name}: {self._describe_progress()}")
            context.wait(0)
        if state.state == "ended" and state.exit_status == 0:
            return
        forget_detached(self.pool, host, run_name, timeout_s=CALL_S)
        lines = [line for line in state.output.splitlines() if line.strip()]
        ended = f"exited with status {state.exit_status}" if state.state == "ended" else "was lost with its host"
        raise StepBlocked(
            f"{self.args.program} {ended}: {' | '.join(lines[-3:]) or 'no output'}",
            where=host.name,
            hint=quota_hint(lines, self.args.folder)
            or ticket_hint(lines, host.name, self.args.program)
            or "Copy again with `bdops jobs resume`. `bdops jobs abort` removes the partial copy.",
            code="RESTORE_COPY_FAILED",
        )

    def _poll(self, host: Host, run_name: str, context: ActionContext) -> DetachedState:
        """Poll the program's state, tolerating a host that is briefly unreachable."""
        deadline = time.monotonic() + UNREACHABLE_LIMIT_S
        while True:
            try:
                return wait_detached(self.pool, host, run_name, timeout_s=POLL_INTERVAL_S)
            except (Unreachable, CommandTimeout) as e:
                if time.monotonic() > deadline:
                    raise
                context.waiting(f"{host.name} to respond: {e.message}")
                context.wait(POLL_INTERVAL_S)

    def _make_stage(self, namenode: NameNode, context: ActionContext) -> None:
        args = self.args
        root = calls.snapshot_path(args.destination, args.id)
        for path, counterpart in missing_parents(namenode, args.folder, args.items[0].source, root):
            if problem := create_parent(namenode, path, counterpart, basename(args.stage)):
                context.say(problem)
        calls.delete_path(namenode, self.args.stage)
        calls.make_directory(namenode, self.args.stage, mode=PRIVATE)
        prepare_erasure_coding(namenode, [item.source for item in args.items], args.stage, context)

    def _argv(self) -> tuple[str, ...]:
        settings = self.deployment.settings
        return copy_argv(
            self.args.program,
            settings.user,
            settings.nameservice,
            [i.source for i in self.args.items],
            self.args.stage,
            size_bytes=self.args.size_bytes,
            acls=self.service.on_active(supports_acls),
        )

    def _describe_progress(self) -> str:
        try:
            staged = self.service.on_active(lambda n: calls.content_summary(n, self.args.stage))
        except BdopsError as e:
            return f"{e.message}: {e.hint}" if e.hint else e.message
        return f"{format_size(staged.size_bytes)} of {format_size(self.args.size_bytes)}"

    def _compare(self, context: ActionContext) -> None:
        """Complete the metadata of the copies, and compare them with the snapshot. Raises OperationFailed."""
        self._copy_again([item for item in self.args.items if not self._is_staged(item)], context)
        files = size = checksums = 0
        for item in self.args.items:
            context.wait(0)
            copied = self.args.staged(item)
            restore_metadata(self.service, item.source, copied, context)
            comparison = compare_paths(
                self.service, self.web, item.source, copied, files=self.args.checksums, patience=context
            )
            if comparison.different or not self._is_staged(item):
                raise StepBlocked(
                    f"the copy of {item.source} differs from the snapshot: "
                    f"{'; '.join(comparison.named) or 'it does not exist'}",
                    where=copied,
                    hint="Remove the copy with `bdops jobs abort`, then restore again.",
                    code="RESTORE_DIFFERS",
                )
            files, size, checksums = (
                files + comparison.files,
                size + comparison.size_bytes,
                checksums + comparison.checksums,
            )
        context.say(
            f"{plural(files, 'file')}, {format_size(size)}: {COMPARED} match the snapshot, "
            f"and so do {plural(checksums, 'checksum')}"
        )

    def _is_staged(self, item: Item) -> bool:
        return self.service.on_active(lambda n: n.exists(self.args.staged(item)))

    def _copy_again(self, vanished: Sequence[Item], context: ActionContext) -> None:
        """Repeat the step's copy if somebody has deleted a part of it, usually with a parent directory."""
        if vanished:
            context.say(f"{self.args.staged(vanished[0])} was deleted during the job, so it is copied again")
            forget_detached(self.pool, self.host, self.args.act, timeout_s=CALL_S)
            self._copy(context)

    def _is_published(self, namenode: NameNode, item: Item) -> bool:
        live = calls.get_entry(namenode, self.args.target(item))
        return live is not None and live.signature != item.replaces and not namenode.exists(self.args.staged(item))

    def _publish(self, context: ActionContext) -> None:
        """Move every item into place. Raises OperationFailed (HDFS_PATH_EXISTS) if a target was created meanwhile."""
        items = self.args.items
        if context.attempt > 1:
            items = tuple(i for i in items if not self.service.on_active(partial(self._is_published, item=i)))
        if not all(map(self._is_staged, items)):
            replace(self, args=replace(self.args, items=items))._compare(context)
        forget_detached(self.pool, self.host, self.args.act, timeout_s=CALL_S)
        for item in items:
            copied, target = self.args.staged(item), self.args.target(item)
            self._require_as_planned(item, target)
            try:
                self.service.on_active(
                    partial(calls.rename_path, source=copied, target=target, overwrite=item.overwrite)
                )
            except RemoteError as e:
                raise StepBlocked(
                    f"{target} cannot be moved into place: {e.message}",
                    where=self.args.stage,
                    hint="The path was created meanwhile. Run `bdops jobs abort`, then restore what is still missing.",
                    code="HDFS_PATH_EXISTS",
                ) from None
        self.service.on_active(self._finish)
        first = self.args.target(self.args.items[0])
        more = f" and {len(self.args.items) - 1} more" if len(self.args.items) > 1 else ""
        context.say(f"restored: {first}{more}")

    def _finish(self, namenode: NameNode) -> None:
        """Restore the quotas of parents that were recreated in place, and remove the staging directory."""
        args, item = self.args, self.args.items[0]
        in_place = item.source == f"{calls.snapshot_path(args.destination, args.id)}/{args.relative(args.target(item))}"
        if args.made and in_place and args.made.startswith(f"{args.destination.rstrip('/')}/"):
            copy_parent_quotas(namenode, args.folder, args.made, item.source)
        calls.delete_path(namenode, args.stage)

    def _require_as_planned(self, item: Item, target: str) -> None:
        """Refuse to replace a file that has changed during the copy, because a rename bypasses the trash."""
        if item.overwrite:
            self.service.on_active(lambda n: require_closed(n, target))
        live = self.service.on_active(lambda n: calls.get_entry(n, target)) if item.replaces else None
        if live and live.signature != item.replaces:
            raise StepBlocked(
                f"{target} was written after the plan was made, so it is not replaced",
                hint="End this job with `bdops jobs abort`. Check the file, and restore again if it is still wrong.",
                code="HDFS_PATH_EXISTS",
            )
        if live and self.args.saved_in:
            self._require_saved(target, live, self.args.saved_in)

    def _require_saved(self, target: str, live: calls.Entry, snapshot: str) -> None:
        path = f"{calls.snapshot_path(self.args.destination, snapshot)}/{self.args.relative(target)}"
        saved = self.service.on_active(lambda n: calls.get_entry(n, path))
        if saved is None or saved.signature != live.signature:
            raise StepBlocked(
                f"the snapshot {snapshot} does not have the current {target}, so the file is not replaced",
                hint="End this job with `bdops jobs abort`, and restore again.",
                code="SNAPSHOT_CHANGED",
            )

    def _abandon(self) -> str | None:
        """Stop the program, remove the partial copy and the directories created for it, and describe what remains."""
        notes = []
        if why := self._cancel():
            notes.append(f"the copy may still run ({why}). If {self.args.stage} comes back, delete it")
        if published := self.service.on_active(self._remove):
            notes.append(f"already restored and kept: {format_list(published, NAMED)}")
        return "; ".join(notes) or None

    def _cancel(self) -> str | None:
        """Stop the program, or return why that failed. A host that is gone must not keep the job open."""
        if all(i.host.name != self.args.host for i in self.deployment.instances):
            return f"{self.args.host} is no longer in the inventory"
        try:
            cancel_detached(self.pool, self.host, self.args.act, timeout_s=CANCEL_S)
        except Unreachable as e:
            return f"{self.args.host} does not respond: {e.message}"
        return None

    def _remove(self, namenode: NameNode) -> list[str]:
        """Remove the staged copies and the empty directories created for them. Return the paths already published."""
        stage, folder, top = self.args.stage, self.args.folder, self.args.made
        begun = namenode.exists(stage)
        targets = [(self.args.staged(i), self.args.target(i)) for i in self.args.items]
        published = [t for copied, t in targets if begun and not namenode.exists(copied) and namenode.exists(t)]
        calls.delete_path(namenode, stage)
        remove_temporary_parents(namenode, folder, basename(stage))
        while top and (folder == top or folder.startswith(f"{top}/")):
            try:
                calls.delete_path(namenode, folder, recursive=False)
            except RemoteError:  # Somebody has put files into it.
                break
            folder = folder.rpartition("/")[0]
        return published
