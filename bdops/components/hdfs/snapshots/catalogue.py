"""The records of snapshots, stored in HDFS as extended attributes of one empty directory per snapshot.

A snapshot cannot carry attributes, and the snapshotted directory is unsuitable: an inode has at most 32
(dfs.namenode.fs-limits.max-xattrs-per-inode), every change would appear in diffs, and `distcp -diff` rejects a changed
target. So the notes are on `CATALOGUE/snapshots/INODE/ID`. Both IDs survive renames. Only the superuser can read the
notes.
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
"""This maps each kind of mark to its attribute."""
UNREADABLE = "unreadable"
"""This key in decoded notes lists those that are damaged, or have a later format."""
VERSION = 1
"""This is the format of the notes. A note without a `version` has format 1."""
PRIVATE = 0o700

Notes = Mapping[str, Mapping[str, Any]]
"""Notes are keyed by attribute name."""


@dataclass(frozen=True, slots=True)
class Catalogue:
    """The notes on the snapshots of one directory. `path` is the HDFS directory that holds all notes."""

    path: str
    root: SnapshotRoot

    @property
    def folder(self) -> str:
        return f"{self.path}/snapshots/{self.root.inode}"

    def read(self, namenode: NameNode) -> dict[int, Notes]:
        """Return all notes by snapshot ID, with one call per snapshot that has any."""
        ids = [entry.name for entry in namenode.listing(self.folder) if entry.name.isdigit()]
        return {int(id): decode_notes(calls.get_attributes(namenode, f"{self.folder}/{id}")) for id in ids}

    def name(self, namenode: NameNode, snapshot: Snapshot) -> str:
        """Record a snapshot's current name, and return the directory with its notes.

        Its first recorded time is kept.
        """
        path = f"{self.folder}/{snapshot.id}"
        calls.make_directory(namenode, path, mode=PRIVATE)
        noted = decode_notes(calls.get_attributes(namenode, path)).get(OF, {})
        first = {"version": VERSION, "taken_at": snapshot.taken_at.isoformat()}
        identity = {**first, **noted, "dir": self.root.path, "name": snapshot.name}
        calls.set_attribute(namenode, path, OF, json.dumps(identity).encode())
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
            notes = decode_notes(calls.get_attributes(namenode, f"{self.folder}/{snapshot.id}"))
            record = _record(self.root, snapshot, notes)
            note = merge_test_marks(record, mark)
            if mark["kind"] == "proved" and covers_failure(restore_test_limits(mark), record):
                self.write(namenode, snapshot, FAILED, {})
        kind = KINDS[note.pop("kind")]
        if kind != RELEASED and "released" in note:
            self.write(namenode, snapshot, RELEASED, {"released": note.pop("released")})
        self.write(namenode, snapshot, kind, note)

    def write(self, namenode: NameNode, snapshot: Snapshot, kind: str, note: Mapping[str, Any]) -> None:
        """Set one note. An empty note clears it."""
        calls.set_attribute(namenode, self.name(namenode, snapshot), kind, json.dumps(note).encode())

    def forget(self, namenode: NameNode, id: int) -> None:
        calls.delete_path(namenode, f"{self.folder}/{id}")


def decode_notes(attributes: Mapping[str, bytes]) -> Notes:
    """Decode the attributes that are notes. Those that cannot be decoded are listed under UNREADABLE."""
    notes: dict[str, Mapping[str, Any]] = {}
    for name, value in attributes.items():
        if not name.startswith("bdops."):
            continue
        try:
            content = json.loads(value)
        except ValueError:
            content = None
        if isinstance(content, dict):
            notes[name] = content
        if not isinstance(content, dict) or content.get("version", VERSION) != VERSION:
            notes[UNREADABLE] = {**notes.get(UNREADABLE, {}), name: True}
    return notes


def build_records(
    root: SnapshotRoot, snapshots: Iterable[Snapshot], notes: Mapping[int, Notes]
) -> tuple[SnapshotRecord, ...]:
    """Return a record for every snapshot, and for every recorded snapshot that no longer exists."""
    existing = {s.id: s for s in snapshots}
    names = {s.name for s in existing.values()}
    result = [_record(root, s, notes.get(s.id, {})) for s in existing.values()]
    for id, snapshot_notes in notes.items():
        identity = snapshot_notes.get(OF, {})
        if id in existing or "name" not in identity:
            continue
        gone = Snapshot(name=identity["name"], id=id, taken_at=datetime.fromtimestamp(0, UTC), numbered=False)
        unique = gone.name if gone.name not in names else f"{gone.name}#{id}"
        result.append(_record(root, gone, snapshot_notes, gone_as=unique))
        names.add(unique)
    return tuple(result)


def _record(root: SnapshotRoot, snapshot: Snapshot, notes: Notes, *, gone_as: str | None = None) -> SnapshotRecord:
    made, proved = notes.get(MADE, {}), notes.get(PROVED, {})
    failed = {} if gone_as else notes.get(FAILED, {})
    unreadable = f"its note {min(notes[UNREADABLE])} is damaged, or from a newer bdops" if UNREADABLE in notes else None
    counted = {k: made[k] for k in ("files", "open_files") if made.get(k) is not None}
    return SnapshotRecord(
        id=gone_as or snapshot.name,
        destination=root.path,
        what=(root.path,),
        taken_at=_parse_time(notes.get(OF, {}).get("taken_at")) or snapshot.taken_at,
        sequence=snapshot.id if snapshot.numbered else None,
        status="failed" if gone_as else "unknown" if unreadable else "complete",
        size_bytes=made.get("size_bytes"),
        duration_s=made.get("duration_s"),
        state={"snapshot_id": snapshot.id, **counted},
        by=made.get("by") or ("bdops" if gone_as else None),
        reason=made.get("reason"),
        error="it was deleted outside bdops" if gone_as else unreadable,
        # A deleted snapshot cannot be held.
        hold=None if gone_as else notes.get(HOLD, {}).get("reason"),
        needed=None if gone_as else notes.get(NEEDED, {}).get("why"),
        proved_at=_parse_time(proved.get("at")),
        proof=proved.get("how"),
        failed_drill=failed.get("error"),
        failed_drill_at=_parse_time(failed.get("at")),
        proved_limits=restore_test_limits(proved),
        failed_limits=restore_test_limits(failed),
        released=tuple(notes.get(RELEASED, {}).get("released", "").split()),
    )


def _parse_time(text: Any) -> datetime | None:
    try:
        return datetime.fromisoformat(text)
    except (TypeError, ValueError):
        return None
