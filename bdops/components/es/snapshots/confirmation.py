"""Selects the indices that a prune restores to confirm the snapshots that it keeps.

Elasticsearch only reads a snapshot's data files during a restore. Snapshots of an unchanged index share all their
files, so they are intact or damaged together, and such an index needs no test.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from bdops.components.es.collect import snapshot_records
from bdops.components.es.facts.indices import is_system_index
from bdops.components.es.snapshots.restore import RenamedRestore
from bdops.core.plan import Target
from bdops.core.step_arguments import as_json
from bdops.core.units import format_list, format_size
from bdops.snapshots.record import CLEAN_UP, RESTORE_TEST, Reliance, SnapshotRecord

BATCH_BYTES, BATCH_SHARDS = 20 << 30, 50
"""The limits of what is restored at a time. A larger index is restored alone."""
FILES = {"filter_path": "snapshots.indices.*.stats,snapshots.indices.*.shards_stats.total"}
"""The part of `_status` that `files_by_index` reads."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Files:
    """The files of an index in one snapshot. That snapshot has `uploaded` some, and shares the others."""

    count: int
    size_bytes: int
    uploaded: int
    shards: int


FilesOf = Callable[[SnapshotRecord], Mapping[str, Files]]


def files_by_index(status: Mapping[str, Any]) -> dict[str, Files]:
    return {
        name: Files(
            count=index["stats"]["total"]["file_count"],
            size_bytes=index["stats"]["total"]["size_in_bytes"],
            uploaded=index["stats"]["incremental"]["file_count"],
            shards=index["shards_stats"]["total"],
        )
        for snapshot in status.get("snapshots", ())
        for name, index in snapshot.get("indices", {}).items()
    }


def restore_tests(reliances: Sequence[Reliance], files_of: FilesOf, at: datetime) -> list[Target]:
    """Return one step for each batch of changed indices, which restores the batch and removes it."""
    batches = [(r.kept, batch) for r in reliances for batch in _batches(_changed(r, files_of), files_of(r.kept))]
    return [_target(kept, batch, files_of(kept), number, at) for number, (kept, batch) in enumerate(batches, 1)]


def _changed(reliance: Reliance, files_of: FilesOf) -> list[str]:
    """Elasticsearch refuses to restore its own indices under other names, so they are left out."""
    kept = reliance.kept
    testable = {name for name in snapshot_records.indices_of(kept) if not is_system_index(name)}
    return [
        name
        for name in snapshot_records.complete_indices(kept, sorted(testable.intersection(reliance.series)))
        if not _shared([files_of(record).get(name) for record in reliance.series[name]])
    ]


def _shared(series: Sequence[Files | None]) -> bool:
    """Return whether these snapshots of an index, the oldest first, all have the same files."""
    first, *later = series
    return first is not None and all(
        files is not None and (files.count, files.size_bytes, files.uploaded) == (first.count, first.size_bytes, 0)
        for files in later
    )


def _batches(indices: Sequence[str], known: Mapping[str, Files]) -> Iterator[list[str]]:
    batch: list[str] = []
    size_bytes = shards = 0
    for name in indices:
        files = known.get(name)
        more_bytes, more_shards = (files.size_bytes, files.shards) if files else (BATCH_BYTES, BATCH_SHARDS)
        if batch and (size_bytes + more_bytes > BATCH_BYTES or shards + more_shards > BATCH_SHARDS):
            yield batch
            batch, size_bytes, shards = [], 0, 0
        batch.append(name)
        size_bytes, shards = size_bytes + more_bytes, shards + more_shards
    if batch:
        yield batch


def _target(kept: SnapshotRecord, indices: list[str], files: Mapping[str, Files], number: int, at: datetime) -> Target:
    args = RenamedRestore(
        id=kept.id,
        destination=kept.destination,
        taken_at=kept.taken_at.isoformat(),
        indices=tuple(indices),
        prefix=restore_test_prefix(at),
    )
    known = all(name in files for name in indices)
    size = format_size(sum(files[name].size_bytes for name in indices)) if known else "size unknown"
    return Target(
        name=f"{kept.id} (restore test {number})",
        acts=(RESTORE_TEST, CLEAN_UP),
        role="backup",
        note=f"a temporary copy of {format_list(indices, 3)} ({size}) confirms this snapshot",
        args=as_json(args),
    )


def restore_test_prefix(at: datetime) -> str:
    return f"bdops-drill-{at:%Y%m%d%H%M%S}-"
