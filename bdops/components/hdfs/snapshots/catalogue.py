"""What bdops remembers of snapshots, in HDFS itself: attributes of an empty directory for each snapshot.

A snapshot cannot carry notes, and notes on the directory that it is of would not do: an inode has 32 extended
attributes at the most (dfs.namenode.fs-limits.max-xattrs-per-inode), each change of one is a change of the directory
in every diff, and `distcp -diff` refuses a target that has changed. So the notes are on `CATALOGUE/INODE/ID`, with the
ids of the directory and of the snapshot, both of which stay when something is renamed; for the superuser alone.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.snapshots.calls import Snapshot, SnapshotRoot
from bdops.snapshots.record import SnapshotRecord, covers_failure, merge_test_marks, restore_test_limits

OF, MADE, HOLD, PROVED, NEEDED = "bdops.of", "bdops.made", "bdops.hold", "bdops.proved", "bdops.needed"
FAILED, RELEASED, CONTENTS = "bdops.failed", "bdops.released", "bdops.contents"
REFILLED = "bdops.refilled"
KINDS: Mapping[str, str] = {"hold": HOLD, "proved": PROVED, "needed": NEEDED, "failed": FAILED, "released": RELEASED}
"""The attribute of each kind of mark."""
UNREADABLE = "unreadable"
"""Among decoded notes: the names of those that are damaged, or of a later format."""
VERSION = 1
"""The format of the notes. Those without a `version` have format 1."""
PRIVATE = 0o700

Notes = Mapping[str, Mapping[str, Any]]
"""By attribute."""


@dataclass(frozen=True, slots=True)
class Catalogue:
    """The notes on snapshots of one directory. `path` is the directory in HDFS with all notes of bdops."""

    path: str
    root: SnapshotRoot

    @property
    def folder(self) -> str:
        return f"{self.path}/snapshots/{self.root.inode}"

    def read(self, namenode: NameNode) -> dict[int, Notes]:
        """All notes, by the snapshot's id: two small calls, and one for each snapshot that has any."""
        found = {}
        for one in namenode.listing(self.folder):
            if one.name.isdigit():
                found[int(one.name)] = decoded(calls.attributes_of(namenode, f"{self.folder}/{one.name}"))
        return found

    def name(self, namenode: NameNode, snapshot: Snapshot) -> str:
        """Note a snapshot's present name, and return the directory with its notes. Its first noted time stays."""
        path = f"{self.folder}/{snapshot.id}"
        calls.make_directory(namenode, path, mode=PRIVATE)
        noted = decoded(calls.attributes_of(namenode, path)).get(OF, {})
        first = {"version": VERSION, "taken_at": snapshot.taken_at.isoformat()}
        of = {**first, **noted, "dir": self.root.path, "name": snapshot.name}
        calls.set_attribute(namenode, path, OF, json.dumps(of).encode())
        return path

    def follow_rename(self, namenode: NameNode, old: str, snapshot: Snapshot) -> None:
        """Move the notes of the snapshot that was called `old`, where a rename changes the ID (Hadoop 3.3)."""
        notes = self.read(namenode)
        earlier = max((id for id, noted in notes.items() if noted.get(OF, {}).get("name") == old), default=None)
        if earlier is not None and snapshot.id not in notes:
            calls.rename_path(namenode, f"{self.folder}/{earlier}", f"{self.folder}/{snapshot.id}")

    def mark(self, namenode: NameNode, snapshot: Snapshot, mark: Mapping[str, str]) -> None:
        """Record a mark: see snapshots.record.with_mark."""
        note = dict(mark)
        if KINDS[mark["kind"]] in (PROVED, FAILED):
            notes = decoded(calls.attributes_of(namenode, f"{self.folder}/{snapshot.id}"))
            record = _record(self.root, snapshot, notes)
            note = merge_test_marks(record, mark)
            if mark["kind"] == "proved" and covers_failure(restore_test_limits(mark), record):
                self.write(namenode, snapshot, FAILED, {})
        kind = KINDS[note.pop("kind")]
        if kind != RELEASED and "released" in note:
            self.write(namenode, snapshot, RELEASED, {"released": note.pop("released")})
        self.write(namenode, snapshot, kind, note)

    def write(self, namenode: NameNode, snapshot: Snapshot, kind: str, note: Mapping[str, Any]) -> None:
        """Set one note; an empty one takes it back."""
        calls.set_attribute(namenode, self.name(namenode, snapshot), kind, json.dumps(note).encode())

    def forget(self, namenode: NameNode, id: int) -> None:
        calls.delete_path(namenode, f"{self.folder}/{id}")


def decoded(attributes: Mapping[str, bytes]) -> Notes:
    """The notes among attributes. Those that cannot be understood are named under UNREADABLE."""
    found: dict[str, Mapping[str, Any]] = {}
    for name, value in attributes.items():
        if not name.startswith("bdops."):
            continue
        try:
            content = json.loads(value)
        except ValueError:
            content = None
        if isinstance(content, dict):
            found[name] = content
        if not isinstance(content, dict) or content.get("version", VERSION) != VERSION:
            found[UNREADABLE] = {**found.get(UNREADABLE, {}), name: True}
    return found


def records(
    root: SnapshotRoot, snapshots: Iterable[Snapshot], notes: Mapping[int, Notes]
) -> tuple[SnapshotRecord, ...]:
    """Every snapshot with what is noted of it; and those that are noted, and gone. Pure."""
    there = {s.id: s for s in snapshots}
    names = {s.name for s in there.values()}
    found = [_record(root, s, notes.get(s.id, {})) for s in there.values()]
    for id, of_one in notes.items():
        of = of_one.get(OF, {})
        if id in there or "name" not in of:
            continue
        gone = Snapshot(name=of["name"], id=id, taken_at=datetime.fromtimestamp(0, UTC), numbered=False)
        unique = gone.name if gone.name not in names else f"{gone.name}#{id}"
        found.append(_record(root, gone, of_one, gone_as=unique))
        names.add(unique)
    return tuple(found)


def _record(root: SnapshotRoot, snapshot: Snapshot, notes: Notes, *, gone_as: str | None = None) -> SnapshotRecord:
    made, proved = notes.get(MADE, {}), notes.get(PROVED, {})
    failed = {} if gone_as else notes.get(FAILED, {})
    unreadable = f"its note {min(notes[UNREADABLE])} is damaged, or of a newer bdops" if UNREADABLE in notes else None
    counted = {k: made[k] for k in ("files", "open_files") if made.get(k) is not None}
    return SnapshotRecord(
        id=gone_as or snapshot.name,
        destination=root.path,
        what=(root.path,),
        taken_at=_moment(notes.get(OF, {}).get("taken_at")) or snapshot.taken_at,
        sequence=snapshot.id if snapshot.numbered else None,
        status="failed" if gone_as else "unknown" if unreadable else "complete",
        size_bytes=made.get("size_bytes"),
        duration_s=made.get("duration_s"),
        state={"snapshot_id": snapshot.id, **counted},
        by=made.get("by") or ("bdops" if gone_as else None),
        reason=made.get("reason"),
        error="it is gone: somebody else has deleted it" if gone_as else unreadable,
        # What is gone cannot be kept.
        hold=None if gone_as else notes.get(HOLD, {}).get("reason"),
        needed=None if gone_as else notes.get(NEEDED, {}).get("why"),
        proved_at=_moment(proved.get("at")),
        proof=proved.get("how"),
        failed_drill=failed.get("error"),
        failed_drill_at=_moment(failed.get("at")),
        proved_limits=restore_test_limits(proved),
        failed_limits=restore_test_limits(failed),
        released=tuple(notes.get(RELEASED, {}).get("released", "").split()),
    )


def _moment(text: Any) -> datetime | None:
    try:
        return datetime.fromisoformat(text)
    except (TypeError, ValueError):
        return None
