"""Checks the bases and deltas in a transactional table's directory, and finds files that do not belong there."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from pathlib import PurePosixPath

from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from bdops.components.hive.advisor.tables.note import Note
from bdops.core.units import format_list, plural

HOW_BACK = (
    "Stop its writers first. Copy the files and do not move them: next to a newer base, Hive deletes them "
    'unread. See "Bringing files back" in docs/hive.md.'
)
_OF_A_WRITE = re.compile(r"(?:base|delta|delete_delta)_-?\d")
_ORIGINAL = re.compile(r"\d+_\d+(?:_copy_\d+)?|HIVE_UNION_SUBDIR_\d+")
_ACID_FILE = re.compile(r"bucket_\d+(?:_\d+)?(?:_flush_length)?")


def notes(table: Table, last: Folder) -> Iterator[str]:
    """`last` is the directory of the last partition, or of an unpartitioned table."""
    if twins := _twins(last):
        yield Note(
            "duplicate_compaction",
            table=table.full_name,
            location=last.location,
            names=format_list(twins, 2),
            repair=_doubled_rows(table),
        )
    elif why := lost_originals(table, last):
        yield Note("originals_lost_by_compaction", table=table.full_name, why=why)
    elif strays := stray_files(table, last):
        yield Note("files_outside_deltas", table=table.full_name, files=format_list(strays, 3))
    elif _is_called_empty(table) and any(_ORIGINAL.fullmatch(entry.name) for entry in last.entries):
        yield Note("files_unknown_to_statistics", table=table.full_name)
    elif not table.before_4 and any(entry.name.startswith("HIVE_UNION_SUBDIR") for entry in last.entries):
        yield Note("union_subdirectories_in_acid_table", table=table.full_name)


def _doubled_rows(table: Table) -> str:
    """Explain how to find duplicates. A ROW__ID is unique only within a partition, and insert-only tables have none."""
    if table.insert_only:
        return (
            "Count its rows by INPUT__FILE__NAME. If both directories give the same rows, write the rows to a "
            "new table and leave out those of one directory."
        )
    by = ", ".join((*map(statements.quoted, table.keys), "ROW__ID"))
    return (
        f"If this query finds any, write each row once into a new table, by row_number() OVER (PARTITION BY {by}): "
        f"SELECT {by} FROM {statements.name_of(table)} GROUP BY {by} HAVING count(*) > 1 LIMIT 10"
    )


def _twins(folder: Folder) -> list[str]:
    """Return deltas that differ only in their compaction's transaction. Of such bases, Hive reads only one."""
    alike: dict[str, list[str]] = {}
    for name in sorted(entry.name for entry in folder.entries if re.fullmatch(r"delta_\d+_\d+_v\d+", entry.name)):
        alike.setdefault(name.rpartition("_")[0], []).append(name)
    return next((names for names in alike.values() if names[1:]), [])


def doubled_writes(folder: Folder) -> list[str]:
    """Return the twins, or a delta without a statement ID and one that it hides, as after a copy from elsewhere."""
    names = sorted(entry.name for entry in folder.entries if entry.is_folder)
    hidden = (pair for pair in pairwise(names) if re.fullmatch(r"(delta_(\d+)_\2) \1_\d+", " ".join(pair)))
    return _twins(folder) or list(next(hidden, ()))


def unknown_writes(table: Table, folder: Folder, last_write_id: int) -> str | None:
    """Return a note on bases and deltas whose write IDs the metastore has not allocated."""
    if not (names := sorted(name for name, id in folder.writes.items() if id > last_write_id)):
        return None
    own_names = [name.rpartition("/")[2] for name in names]
    way = (
        "Then move them out of the table, and reload their rows from the source. Load only the missing rows, "
        "because queries still read copied deltas with lower IDs."
    )
    if not last_write_id and not table.before_4:  # MSCK fails on a table that has had a write.
        way = (
            f"If they are a complete copy of one table, run {statements.add_folders(table)}, and then ANALYZE. "
            "Writes that were open or aborted there then count too, so compare the rows with the source."
        )
    elif any(name.startswith("base_") or int(re.findall(r"\d+", name)[0]) <= last_write_id for name in own_names):
        way = (
            "They may hold the only copy of older rows too. Restore the directory from an HDFS snapshot, if there "
            "is one."
        )
    elif any(name.startswith("delete_delta_") for name in own_names):
        way = (
            "Then move them out of the table. They hold UPDATEs or DELETEs: without them, old values and "
            "deleted rows stay. So rerun the jobs that wrote them, or fill a new table from the source."
        )
    return Note(
        "unknown_write_ids",
        table=table.full_name,
        names=format_list(names, 3),
        location=folder.location,
        last_write_id=last_write_id,
        repair=way,
    )


def unknown_compaction(table: Table, folder: Folder, name: str) -> str:
    """Hive 4.0.1 silently skips such a directory, even if it has all the rows."""
    return Note("unknown_compaction", table=table.full_name, name=name, location=folder.location)


def may_lack_files(table: Table, folder: Folder) -> bool:
    """Return whether the files in the deltas should be counted.

    After a compaction, the metastore's count can be stale.
    """
    is_counted = table.transactional and not table.before_4 and not folder.last_compacted
    part = table.parts[-1]
    is_short = len(folder.writes) < (part.files or 0) or part.known_bytes < (part.size_bytes or 0)
    return is_counted and part.accurate and is_short


def missing_files(table: Table, folder: Folder, below: Sequence[Entry]) -> Iterator[str]:
    """Compare a recursive listing with the metastore. The next write recounts the files, which hides the loss."""
    there = sum(not entry.is_folder and not PurePosixPath(entry.name).name.startswith((".", "_")) for entry in below)
    size_bytes, part = sum(entry.size_bytes for entry in below if not entry.is_folder), table.parts[-1]
    if there < (part.files or 0) or size_bytes < (part.size_bytes or 0):
        yield Note(
            "delta_files_missing",
            table=table.full_name,
            files=plural(there, "data file"),
            size_bytes=size_bytes,
            location=folder.location,
            counted=part.files,
            counted_bytes=part.size_bytes or 0,
            restore=HOW_BACK,
        )


def _is_called_empty(table: Table) -> bool:
    return any(part.accurate and part.files == 0 for part in table.parts[-1:])


def stray_files(table: Table, folder: Folder) -> list[str]:
    """Return the entries that a compaction may not read, and that the cleaner then deletes.

    Hive reads files from before a table's conversion only until there is a base, and by default not at all in an
    insert-only table (AcidUtils, "original files"; `hive.mm.allow.originals`).
    """
    seen = [entry for entry in folder.entries if not entry.is_hidden and (entry.is_folder or entry.size_bytes)]
    own = {entry.name for entry in seen if entry.is_folder and _OF_A_WRITE.match(entry.name)}
    reads_originals = not table.insert_only and not any(name.startswith("base_") for name in own)
    others = (entry.name for entry in seen if entry.name not in own)
    return [name for name in others if not (reads_originals and _ORIGINAL.fullmatch(name))]


def lost_originals(table: Table, folder: Folder) -> str | None:
    """Return why compacting a converted table loses rows. Hive 2.3.10 kept 1 row of 12."""
    names = [entry.name for entry in folder.entries if _ORIGINAL.fullmatch(entry.name)]
    buckets = Counter(name.partition("_")[0] for name in names)
    more = [name for name in names if buckets[name.partition("_")[0]] > 1 or "_copy_" in name]
    # Next to a base they are not read at all; see `stray_files`.
    if not table.before_3 or not more or any(entry.name.startswith("base_") for entry in folder.entries):
        return None
    return (
        f"it has several files for a bucket from before its transactions ({format_list(more, 3)}), and "
        f"Hive 2 keeps the "
        "rows of only one. Set 'NO_AUTO_COMPACTION'='true' in its TBLPROPERTIES now. Then copy its rows to a new table"
    )


def has_plain_files(folder: Folder, below: Iterable[Entry]) -> bool:
    """Return whether a full ACID table reads files without row IDs, from LOAD DATA or from before its conversion.

    Hive 4.0.1 then refuses a minor compaction ("raw format"), unless those files are in a base.
    """
    replaced = folder.replaced
    paths = (PurePosixPath(entry.name) for entry in below if not entry.is_folder)
    read = (path for path in paths if path.parts[0] not in replaced and not path.parts[0].startswith((".", "base_")))
    return any(_ORIGINAL.fullmatch(path.name) for path in read)


def strays_inside(below: Iterable[Entry]) -> list[str]:
    """Return the foreign files inside the bases and deltas of a full ACID table, from a recursive listing.

    Hive 4.0.1 ignores them, or reads one named `000000_0` instead of its own file, whose rows are then lost.
    """
    writes: dict[str, list[PurePosixPath]] = {}
    for path in (PurePosixPath(entry.name) for entry in below if not entry.is_folder and entry.size_bytes):
        if _OF_A_WRITE.match(path.parts[0]) and not any(part.startswith((".", "_")) for part in path.parts):
            writes.setdefault(path.parts[0], []).append(path)
    strays_inside_deltas: list[str] = []
    for paths in writes.values():
        # LOAD DATA creates a delta of plain files.
        own = _ACID_FILE if any(_ACID_FILE.fullmatch(path.name) for path in paths) else _ORIGINAL
        strays_inside_deltas += (str(path) for path in paths if not own.fullmatch(path.name))
    return strays_inside_deltas
