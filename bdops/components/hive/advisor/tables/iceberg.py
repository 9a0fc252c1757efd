"""Checks the totals that each commit of an Iceberg table stores in the metastore."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from bdops.components.hive.advisor.tables.note import Note
from bdops.core.units import format_size

MANY_FILES, MANY_SNAPSHOTS = 100, 1000
SMALL_BYTES = 16 << 20


@dataclass(frozen=True, slots=True, kw_only=True)
class Totals:
    """The totals of the current snapshot. `size_bytes` covers both kinds of files. `snapshots` is how many are kept."""

    data_files: int
    delete_files: int
    size_bytes: int
    snapshots: int
    partitioned: bool


def totals_of(parameters: Mapping[str, str]) -> Totals | None:
    """Return the totals, or None if absent. `numFiles` is unusable, because the metastore may include old files."""
    try:
        summary = json.loads(parameters["current-snapshot-summary"])
        return Totals(
            data_files=int(summary["total-data-files"]),
            delete_files=int(summary["total-delete-files"]),
            size_bytes=int(summary["total-files-size"]),
            snapshots=int(parameters["snapshot-count"]),
            partitioned="default-partition-spec" in parameters,
        )
    except (KeyError, TypeError, ValueError):
        return None


def notes(name: str, totals: Totals) -> Iterator[str]:
    """Yield notes rather than findings, because the totals do not show how files are spread over partitions."""
    files = totals.data_files
    if files >= MANY_FILES and totals.size_bytes < files * SMALL_BYTES:
        note = Note("iceberg_small_files", name=name, files=files, size=format_size(totals.size_bytes))
        caveat = "That merges only within a partition. If each has one file, they need a coarser key."
        yield note.followed_by(caveat if totals.partitioned else None)
    if totals.delete_files >= max(MANY_FILES, files // 10):
        yield Note("iceberg_delete_files", name=name, files=totals.delete_files)
    if totals.snapshots >= MANY_SNAPSHOTS:
        yield Note("iceberg_many_snapshots", name=name, snapshots=totals.snapshots)
