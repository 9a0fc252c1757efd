"""Reads what the recorded snapshots say about the ensemble's history, for the check that detects lost data."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING

from bdops.collect.parallel import read_all
from bdops.components.zk.state import SnapshotMark
from bdops.core.model import Deployment
from bdops.snapshots.pre_restore import pre_restore_reason

if TYPE_CHECKING:
    from bdops.snapshots.record import SnapshotRecord

READ_S = 3.0
"""A mounted snapshot directory may hang."""


def read_snapshot_marks(deployment: Deployment, *, timeout_s: float) -> tuple[SnapshotMark, ...] | None:
    """Return the newest good snapshot, then the one with the highest zxid if that is another. None means unreadable."""
    reading = read_all({"marks": partial(_marks, deployment)}, timeout_s=min(timeout_s, READ_S))
    return reading.values.get("marks")


def _marks(deployment: Deployment) -> tuple[SnapshotMark, ...]:
    from bdops.snapshots.file_repository import FileRepository

    records = FileRepository.of(deployment.settings.snapshot_dir, deployment).records()
    return marks_of([record for record in records if record.good and {"zxid", "znodes"} <= record.state.keys()])


def marks_of(records: Sequence[SnapshotRecord]) -> tuple[SnapshotMark, ...]:
    """Return the marks among these good snapshots."""
    marks = [
        SnapshotMark(
            id=record.id,
            taken_at=record.taken_at,
            zxid=record.state["zxid"],
            znodes=record.state["znodes"] - record.state.get("ephemerals", 0),
        )
        for record in _since_last_restore(records)
    ]
    if not marks:
        return ()
    newest = max(marks, key=lambda mark: mark.taken_at)
    return tuple(dict.fromkeys((newest, max(marks, key=lambda mark: (int(mark.zxid, 16), mark.taken_at)))))


def _since_last_restore(records: Sequence[SnapshotRecord]) -> Sequence[SnapshotRecord]:
    """A restore goes back on purpose, so only the restored snapshot and later ones describe the ensemble."""
    restored = {pre_restore_reason(record.id): record for record in records}
    saves = [record for record in records if record.reason in restored]
    if not saves:
        return records
    last = max(saves, key=lambda record: record.taken_at)
    return [restored[last.reason or ""], *(record for record in records if record.taken_at > last.taken_at)]
