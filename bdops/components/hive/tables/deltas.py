"""The bases and deltas in the folder of a transactional table, and what does not belong there. Pure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from pathlib import PurePosixPath

from bdops.components.hive.tables import statements
from bdops.components.hive.tables.facts import Table
from bdops.components.hive.tables.listing import Entry, Folder
from bdops.core.units import format_list, plural

HOW_BACK = (
    "Stop its writers first. Copy the files, and do not move them: beside a newer base, Hive deletes them unread. "
    'See "Bringing files back" in docs/hive.md'
)
_OF_A_WRITE = re.compile(r"(?:base|delta|delete_delta)_-?\d")
_ORIGINAL = re.compile(r"\d+_\d+(?:_copy_\d+)?|HIVE_UNION_SUBDIR_\d+")
_ACID_FILE = re.compile(r"bucket_\d+(?:_\d+)?(?:_flush_length)?")


def notes(table: Table, last: Folder) -> Iterator[str]:
    """`last` is the folder of its last partition, or its own."""
    if twins := _twins(last):
        yield (
            f"{table.full_name} has two folders for the same writes in {last.location}: {format_list(twins, 2)}. A "
            "compaction ran twice. If both runs were committed, queries get these rows twice. Before any other "
            f"compaction, copy the folder. {_doubled_rows(table)}"
        )
    elif why := lost_originals(table, last):
        yield f"{table.full_name} must not be compacted: {why}"
    elif strays := stray_files(table, last):
        yield (
            f"{table.full_name} is transactional, and has files outside any base or delta: {format_list(strays, 3)}. "
            "Hive may not read them, and even an automatic compaction can delete them. Copy them elsewhere "
            "now. Did another program put them there? Then move them out to an external table, and let it write there. "
            "INSERT the rows that are then missing, and run ANALYZE. If the files stay, their rows can come twice"
        )
    elif _is_called_empty(table) and any(_ORIGINAL.fullmatch(entry.name) for entry in last.entries):
        yield (
            f"{table.full_name} has files that its statistics do not know of, so count(*) can miss their rows. "
            "Run ANALYZE. Let other programs write to an external table, and INSERT from there"
        )
    elif not table.before_4 and any(entry.name.startswith("HIVE_UNION_SUBDIR") for entry in last.entries):
        yield (
            f"{table.full_name} is transactional, and has folders of a UNION ALL from before that (HIVE_UNION_SUBDIR). "
            'Hive 4.0.1 fails on them with `For input string: "NION"`. If yours does, run '
            f"`{statements.ROW_BY_ROW}`, and copy the rows to a new table"
        )


def _doubled_rows(table: Table) -> str:
    """How to find them. A ROW__ID is unique only in its partition, and an insert-only table has none."""
    if table.insert_only:
        return (
            "Count its rows by INPUT__FILE__NAME. If both folders give the same rows, write the rows to a new table "
            "and leave out those of one folder"
        )
    by = ", ".join((*map(statements.quoted, table.keys), "ROW__ID"))
    return (
        f"If this query finds any, write each row once into a new table, by row_number() OVER (PARTITION BY {by}): "
        f"SELECT {by} FROM {statements.name_of(table)} GROUP BY {by} HAVING count(*) > 1 LIMIT 10"
    )


def _twins(folder: Folder) -> list[str]:
    """Deltas that differ only in the transaction of their compaction. Of such bases Hive reads one."""
    alike: dict[str, list[str]] = {}
    for name in sorted(entry.name for entry in folder.entries if re.fullmatch(r"delta_\d+_\d+_v\d+", entry.name)):
        alike.setdefault(name.rpartition("_")[0], []).append(name)
    return next((names for names in alike.values() if names[1:]), [])


def doubled_writes(folder: Folder) -> list[str]:
    """The twins, or a delta without a statement's number and one that it hides, as after a copy from elsewhere."""
    names = sorted(entry.name for entry in folder.entries if entry.is_folder)
    hidden = (pair for pair in pairwise(names) if re.fullmatch(r"(delta_(\d+)_\2) \1_\d+", " ".join(pair)))
    return _twins(folder) or list(next(hidden, ()))


def unknown_writes(table: Table, folder: Folder, last_write_id: int) -> str | None:
    """What to say of bases and deltas with write ids that the metastore has not given out. None without such."""
    if not (names := sorted(name for name, id in folder.writes.items() if id > last_write_id)):
        return None
    own_names = [name.rpartition("/")[2] for name in names]
    way = (
        "Then move them out of the table, and load their rows again from the source. Load only the rows that are "
        "missing: queries still read copied deltas with lower ids"
    )
    if not last_write_id and not table.before_4:  # MSCK fails on a table that has had a write.
        way = (
            f"If they are a whole copy of one table, run {statements.add_folders(table)}, and then ANALYZE. Writes "
            "that were open or aborted there then count too: compare the rows with the source"
        )
    elif any(name.startswith("base_") or int(re.findall(r"\d+", name)[0]) <= last_write_id for name in own_names):
        way = "They may hold the only copy of older rows too. Restore the folder from a snapshot of HDFS, if it has one"
    elif any(name.startswith("delete_delta_") for name in own_names):
        way = (
            "Then move them out of the table. They hold UPDATEs or DELETEs: without them, old values and deleted rows "
            "stay. So run the jobs that wrote them again, or fill a new table from the source"
        )
    return (
        f"{table.full_name} has {format_list(names, 3)} in {folder.location}, but its last write id in the "
        f"metastore is "
        f"{last_write_id}. Were they copied there, or was the metastore restored? No query reads them, and the next "
        f"writes can delete them. Stop its writers, and copy the folder now. {way}"
    )


def unknown_compaction(table: Table, folder: Folder, name: str) -> str:
    """Hive 4.0.1 passes over such a folder without an error, even if it has all rows."""
    return (
        f"{table.full_name} has {name} in {folder.location}, from a compaction that the metastore does not know. "
        "Was the metastore restored, or the folder copied? No query reads it now, and it may have the only copy of its "
        "rows. Stop its readers and writers, and copy the folder. Do not load the missing rows while it is there: "
        "Hive reads it again once its transaction ids pass the number after `_v`. "
        'See "After a restore" in docs/hive.md'
    )


def may_lack_files(table: Table, folder: Folder) -> bool:
    """Whether to count the files in its deltas. After a compaction the metastore's number can be an old one."""
    is_counted = table.transactional and not table.before_4 and not folder.last_compacted
    part = table.parts[-1]
    is_short = len(folder.writes) < (part.files or 0) or part.known_bytes < (part.size_bytes or 0)
    return is_counted and part.accurate and is_short


def missing_files(table: Table, folder: Folder, below: Sequence[Entry]) -> Iterator[str]:
    """By a recursive listing. The next write counts the files anew, and so hides the loss."""
    there = sum(not one.is_folder and not PurePosixPath(one.name).name.startswith((".", "_")) for one in below)
    size_bytes, part = sum(one.size_bytes for one in below if not one.is_folder), table.parts[-1]
    if there < (part.files or 0) or size_bytes < (part.size_bytes or 0):
        yield (
            f"{table.full_name} has {plural(there, 'data file')} with {size_bytes:,} bytes in {folder.location}. "
            f"The metastore counts {part.files} with {part.size_bytes or 0:,}. "
            "Was a file cut short, or deleted by hand? Then queries give wrong rows without an error. "
            f"Look in the trash and the snapshots, and bring it back before any write or compaction. {HOW_BACK}"
        )


def _is_called_empty(table: Table) -> bool:
    return any(part.accurate and part.files == 0 for part in table.parts[-1:])


def stray_files(table: Table, folder: Folder) -> list[str]:
    """The entries of a transactional table's folder that a compaction may not read, and its cleaner deletes.

    Hive reads the files from before a table's conversion only until there is a base, and in an insert-only table not
    by default (AcidUtils, "original files"; `hive.mm.allow.originals`).
    """
    seen = [entry for entry in folder.entries if not entry.is_hidden and (entry.is_folder or entry.size_bytes)]
    own = {one.name for one in seen if one.is_folder and _OF_A_WRITE.match(one.name)}
    reads_originals = not table.insert_only and not any(name.startswith("base_") for name in own)
    others = (one.name for one in seen if one.name not in own)
    return [name for name in others if not (reads_originals and _ORIGINAL.fullmatch(name))]


def lost_originals(table: Table, folder: Folder) -> str | None:
    """Why a compaction of a converted table loses rows. Seen in Hive 2.3.10, which kept 1 row of 12."""
    names = [entry.name for entry in folder.entries if _ORIGINAL.fullmatch(entry.name)]
    buckets = Counter(name.partition("_")[0] for name in names)
    more = [name for name in names if buckets[name.partition("_")[0]] > 1 or "_copy_" in name]
    # Beside a base they are not read at all: see `stray_files`.
    if not table.before_3 or not more or any(entry.name.startswith("base_") for entry in folder.entries):
        return None
    return (
        f"it has several files for a bucket from before its transactions ({format_list(more, 3)}), and "
        f"Hive 2 keeps the "
        "rows of only one. Set 'NO_AUTO_COMPACTION'='true' in its TBLPROPERTIES now. Then copy its rows to a new table"
    )


def has_plain_files(folder: Folder, below: Iterable[Entry]) -> bool:
    """Whether full ACID reads files without row ids there: those of LOAD DATA, or from before its transactions.

    Hive 4.0.1 then refuses a minor compaction ("raw format"), unless they are in a base.
    """
    replaced = folder.replaced
    paths = (PurePosixPath(one.name) for one in below if not one.is_folder)
    read = (path for path in paths if path.parts[0] not in replaced and not path.parts[0].startswith((".", "base_")))
    return any(_ORIGINAL.fullmatch(path.name) for path in read)


def strays_inside(below: Iterable[Entry]) -> list[str]:
    """The foreign files in the bases and deltas of a full ACID table, from a recursive listing.

    Hive 4.0.1 passes over them. Or it reads one named `000000_0` in place of its own, whose rows are then lost.
    """
    writes: dict[str, list[PurePosixPath]] = {}
    for path in (PurePosixPath(one.name) for one in below if not one.is_folder and one.size_bytes):
        if _OF_A_WRITE.match(path.parts[0]) and not any(part.startswith((".", "_")) for part in path.parts):
            writes.setdefault(path.parts[0], []).append(path)
    found: list[str] = []
    for paths in writes.values():
        # LOAD DATA makes a delta of plain files.
        own = _ACID_FILE if any(_ACID_FILE.fullmatch(path.name) for path in paths) else _ORIGINAL
        found += (str(path) for path in paths if not own.fullmatch(path.name))
    return found
