"""Finds the cases in which Hive's compaction does not preserve a table's rows.

The worker builds a query and writes the result through a temporary table. docs/hive.md lists the losses that were seen
in Hive 4.0.1. Similar cases are refused without having been tested.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from itertools import chain, repeat

from bdops.components.hive.advisor.keywords import RESERVED
from bdops.components.hive.advisor.tables.facts import BITS, NULL_PARTITION, Part, Table
from bdops.components.hive.advisor.tables.listing import Folder
from bdops.components.hive.advisor.tables.paths import if_one_hdfs, on_any_hdfs

DIRECT_INSERT = "hive.acid.direct.insert.enabled"
"""Added by HIVE-21164 in Apache Hive 4, and by some vendors in Hive 3."""
_EXACT_BITS = {"float": 24, "double": 53}
_TEXT = r"(?!.*\$\{)[^\\']*"
_FOUND_AGAIN = {
    "string": _TEXT,
    **dict.fromkeys(("varchar", "char"), rf"(?!{NULL_PARTITION}){_TEXT}"),
    **dict.fromkeys(("tinyint", "smallint", "int", "bigint"), r"0|-?[1-9]\d{0,14}"),  # compared as doubles
    **dict.fromkeys(("float", "double"), r"-?\d+(?:\.\d+)?"),
    "date": r"\d{4}-\d\d-\d\d",
    "timestamp": r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)?",
    "boolean": "(?i:true|false)",
}
"""By key type, the values that `key='VALUE'` selects. The worker generates that condition without escaping."""


def lost_rows(table: Table, part: Part, *, minor: bool = False) -> Iterator[str]:
    """Yield each reason why a compaction may lose or duplicate rows, or lose committed changes."""
    if part.name in table.sharing:
        yield "it shares files with another partition, and its merged files can hide the rows of that one"
    if not table.before_4:
        yield from unread_writes(table, part)
    if minor and not table.insert_only:  # This merges the files without a query.
        return
    for (key, kind), value in zip(table.keys.items(), part.values, strict=False):
        if not re.fullmatch(_FOUND_AGAIN.get(kind.partition("(")[0], ""), value) or not _fits(kind, value):
            yield f"Hive may not find its rows by {key}='{value}', and then leaves it empty"
    if twin := table.twins.get(part.name):
        yield f"Hive treats {twin} as the same partition and can copy its rows, so that they are there twice"
    if not table.insert_only:
        return
    if table.bucket_columns and table.old_hash:
        yield "its `bucketing_version` is not 2, so its rows get into other buckets, where queries can miss them"
    if table.skips_lines:
        yield "the merged file has no header or footer, so rows are skipped in their place"
    yield from _changed_values(table)
    if table.not_compared:
        yield "the metastore did not report its format. If that differs from the table's, its values can change"
    own = table.other_storage.get(part.name, table.storage)
    columns = list(table.other_columns.get(part.name, {}).items())
    is_alike = replace(own, location="") == table.storage
    if not is_alike or columns != list(table.columns.items())[: len(columns)]:
        yield "its format, SerDe properties, buckets or columns are not those of its table, so its values can change"


def why_it_fails(table: Table, *, minor: bool = False) -> str | None:
    """Return why Hive 4.0.1 always fails this compaction. Only a major compaction's query names the table and keys."""
    reasons = {
        "it has SORTED BY": table.is_sorted,
        "it has STORED AS DIRECTORIES": table.skews_to_folders and not (minor and table.is_full_acid),
        "its name, or that of its database, is a reserved word": not minor and {table.name, table.database} & RESERVED,
        "a partition key is a BIGINT": not minor and "bigint" in table.keys.values(),
    }
    return None if table.before_4 else next((why for why, holds in reasons.items() if holds), None)


def unread_writes(table: Table, part: Part) -> Iterator[str]:
    """Yield why a moved partition must not be compacted on a Hive that has DIRECT_INSERT."""
    if table.is_full_acid and (location := table.moved.get(part.name)):
        usual = table.usual_folder(part.name)
        alike = f". These two are one directory{if_one_hdfs(location, usual)}: then no write is hidden"
        yield (
            f"some of its writes may lie unread in {usual}, as its location is {location}. Merged files would "
            f"hide them permanently{alike * (on_any_hdfs(location) == on_any_hdfs(usual))}"
        )


def _changed_values(table: Table) -> Iterator[str]:
    """Check an insert-only table, whose rows are read by vectorized tasks and rewritten by its SerDe."""
    if table.has_other_charset and table.format in ("text", "sequence"):
        yield f"its {table.charset} is read as UTF-8, which breaks the letters that are not ASCII"
    if names := table.conflicting_options:
        yield f"TBLPROPERTIES and SERDEPROPERTIES disagree on `{names[0]}`, so its values can change"
    if table.storage.is_quoted_csv:
        yield "its SerDe can drop backslashes each time the rows are written"
    if table.format == "parquet" and any("<" in kind for kind in table.columns.values()):
        yield "a NULL in a nested column of Parquet can become 0, or make its whole struct NULL"


def _fits(kind: str, value: str) -> bool:
    """An ALTER can make a key's type too small for its existing values."""
    if length := re.search(r"char\((\d+)", kind):
        return len(value) <= int(length[1])
    return kind not in BITS or -(1 << BITS[kind]) <= int(value) < 1 << BITS[kind]


def loses_fields(table: Table) -> bool:
    """Return whether the files may have values that the columns do not show.

    In ORC that happens only after an ALTER.
    """
    return table.insert_only and table.format != "orc"


def cut_columns(table: Table, part: Part) -> list[str]:
    """Return the partition's columns whose values may not fit the table's type.

    After a CASCADE this is undetectable.
    """
    own = table.other_columns.get(part.name, {})
    pairs = zip(own.items(), chain(table.columns.values(), repeat("dropped")), strict=False)
    return [f"{name} ({old}, now {new})" for (name, old), new in pairs if not _holds(new, old)]


def _holds(new: str, old: str) -> bool:
    if new in (old, "string") or (old, new) == ("float", "double"):
        return True
    if new in BITS and old in BITS:
        return BITS[new] >= BITS[old]
    if old in BITS:
        digits = len(str(1 << BITS[old]))
        if new in _EXACT_BITS:
            return BITS[old] <= _EXACT_BITS[new]
        old = f"varchar({digits + 1})" if "char" in new else f"decimal({digits})"  # The sign takes a character.
    has, had = (re.fullmatch(r"(?:var)?(char|decimal)\((\d+)(?:, ?(\d+))?\)", kind) for kind in (new, old))
    if not has or not had or has[1] != had[1]:
        return False
    return int(has[2]) - int(had[2]) >= int(has[3] or 0) - int(had[3] or 0) >= 0


def sharers(table: Table, part: Part, locations: Mapping[str, str]) -> list[str]:
    """Return the other tables and partitions whose location is the table's, or holds files of this part.

    `locations` are the directories of a `Locations`. Matches on another HDFS address come last, with a condition.
    """
    location = table.folder_of(part.name)
    folder, home = on_any_hdfs(location), on_any_hdfs(table.location)
    own = (table.full_name, f"{table.full_name}/{part.name}")
    sharing = {}
    for name, at in locations.items():
        other = on_any_hdfs(at)
        counts_above = other.startswith(home) or not folder.startswith(home) or name.startswith(f"{table.full_name}/")
        if name not in own and (other.startswith(folder) or (folder.startswith(other) and counts_above)):
            sharing[name] = if_one_hdfs(location, at)
    return [name + sharing[name] for name in sorted(sharing, key=sharing.__getitem__)]


def without_markers(table: Table, part: Part) -> Part:
    """Count only data files. Since Hive 3, each full ACID base and delta also has an `_orc_acid_version` marker.

    At most half of the files are markers. The metastore's count has none but may be stale, so the result can be too
    low.
    """
    if table.before_3 or not table.is_full_acid or not part.on_disk:
        return part
    markers = 1 if part.compacted and part.known_files > 1 else part.known_files // 2
    files = max(min(part.files or 0, part.known_files), part.known_files - markers)
    return replace(part, on_disk=(files, part.known_bytes))


def left_behind(before: Folder, after: Folder, *, minor: bool) -> int:
    """Count the deltas that a compaction did not merge although it had something to merge them with."""
    left = after.unmerged
    if len(left) + (not minor and after.has_base) < 2:
        return 0
    if minor and sorted(delta.name.partition("_")[0] for delta in left) == ["delete", "delta"]:
        return 0  # Hive merges only deltas of the same kind.
    return len({delta.name for delta in left} & {folder.name for folder in before.unmerged})


def has_merged(before: Folder, after: Folder) -> bool:
    """Return whether there is a new base, or a new delta for writes that existed before."""
    names = {entry.name for entry in before.entries}
    starts = {0, *(entry.span[0] for entry in before.entries if entry.span)}
    made = (entry for entry in after.entries if entry.name not in names and not entry.is_of_a_statement)
    return any(delta.span[0] in starts for delta in made if delta.span)
