"""Notes on tables: observations that are not findings, because their remedies have no measured gain."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from statistics import mean

from bdops.components.hive.advisor.tables import (
    compaction,
    definition,
    deltas,
    iceberg,
    problems,
    statements,
    storage_overhead,
)
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.paths import is_hdfs
from bdops.core.shell import command
from bdops.core.units import format_list, format_size, plural

TINY_FROM_PARTITIONS, TINY_FROM_READ = 1000, 100
"""Small partitions get a note only if the table has this many, and this many are read."""
MANY_BUCKETS = 32
SEVERAL_FILES = 20
HUGE_BYTES = 100 << 30
_VARIABLE = re.compile(r"\$%(?:25)*7B|%(?:25)*7B%(?:25)*7B|=\$[a-z_]\w*(?:/|$)")
"""Matches `${`, `{{` or `$day` in a partition name. Each copy under that name escapes it once more."""
_NO_TYPE = "<derived from deserializer>"
_BY_ROWS = {"sequence": "SequenceFile", "avro": "Avro", "rc": "RCFile"}


def notes(table: Table) -> Iterator[str]:
    """Check the table and the partitions in its `parts`."""
    if gone := [part for part in table.parts if part.unreadable]:
        yield _gone(table, *gone)
    if not table.has_files:
        yield from foreign_table_notes(table)
        return
    if table.holds_its_database:
        yield Note("table_contains_database", table=table.full_name, location=table.location)
    yield from _locations(table)
    yield from islice(_not_to_compact(table), 1)
    yield from definition.notes(table)
    yield from _partition_sizes(table)
    if not table.auto_compaction and any(problems.not_compacted(table)):
        yield Note("no_auto_compaction", table=table.full_name)
    yield from _unnamed(table)
    yield from _large_bases(table)
    yield from _variables(table)
    yield from islice(_old_columns(table), 1)
    yield from islice(_replaced_files(table), 1)
    yield from _crowded_folders(table)
    yield from _layout(table)
    yield from storage_overhead.notes(table)


def _partition_sizes(table: Table) -> Iterator[str]:
    if doubted := table.doubted:
        count = "run `hdfs dfs -count` on their directories" if table.miscounted else statements.count_files(table)
        note = Note(
            "partitions_listed_as_empty",
            partitions=plural(len(doubted), "partition"),
            table=table.full_name,
            count=count,
        )
        yield note.followed_by(f"{problems.OLD_COUNTS}." if table.counts_by_statistics else None)
    if len(table.partitions) >= problems.MANY_PARTITIONS:
        return  # MANY_PARTITIONS reports this table.
    sizes = [part.known_bytes for part in table.parts if part.known_bytes]
    has_many = len(table.partitions) >= TINY_FROM_PARTITIONS and len(table.parts) >= TINY_FROM_READ
    if has_many and sizes and mean(sizes) < problems.FILE_COST_BYTES:
        size = format_size(mean(sizes)) + f", going by {len(sizes):,} of them" * bool(doubted)
        yield Note(
            "tiny_partitions", table=table.full_name, count=len(table.partitions), size=size, key=list(table.keys)[-1]
        )
    empty = [part for part in table.parts if part.files == 0 and not part.known_bytes]
    if len(empty) >= TINY_FROM_PARTITIONS and not doubted:
        yield Note("many_empty_partitions", count=len(empty), table=table.full_name)


def missing_column_statistics(missing: Sequence[problems.Problem]) -> Iterator[str]:
    """Yield one note for all `no_column_statistics` problems, because a warehouse may have hundreds."""
    if missing:
        yield Note(
            "no_column_statistics",
            tables=format_list((problem.table for problem in missing), 3),
            command=command("bdops hive tables", missing[0].table, "--problems", "--column-statistics", "--fix"),
        )


def lost_comment_notes(names: Sequence[str]) -> Iterator[str]:
    """Yield one note for all tables with `lost_comments`, because they share the cause."""
    if names:
        yield Note("lost_comments", tables=format_list(names, 3))


def _gone(table: Table, first: Part, *others: Part) -> str:
    too = f" The same holds for {format_list((part.name for part in others), 3)}." if others else ""
    note = Note(
        "directory_missing",
        name=" ".join((table.full_name, first.name)).strip(),
        others=too,
        describe=statements.describe(table, first),
    )
    return note.followed_by(
        deltas.HOW_BACK if table.transactional else None,
        "If `-ls` fails for `/` too, run `bdops hdfs check`." if is_hdfs(table.folder_of(first.name)) else None,
    )


def _locations(table: Table) -> Iterator[str]:
    if table.sharing:
        note = Note("partitions_share_files", partitions=format_list(table.sharing, 3), table=table.full_name)
        if table.transactional:
            yield note.followed_by(Note("separate_acid_partitions"))
        else:
            yield note.followed_by(Note("separate_partitions"))
    if table.is_full_acid and table.moved and not table.before_3:
        name, location = next(iter(table.moved.items()))
        note = Note(
            "writes_to_moved_partition_lost",
            partitions=format_list(table.moved, 3),
            table=table.full_name,
            name=name,
            location=location,
            usual=table.usual_folder(name),
        )
        condition = f"This applies only if `SET {compaction.DIRECT_INSERT}` shows true."
        yield note.followed_by(condition if table.before_4 else None)


def foreign_table_notes(table: Table) -> Iterator[str]:
    """Check a table that another program manages. These notes never suggest a Hive statement."""
    if table.iceberg:
        yield from iceberg.notes(table.full_name, table.iceberg)
    if table.is_iceberg and not table.handler:
        yield Note("iceberg_without_handler", table=table.full_name)
    if table.spark_format and table.keys and any(not part.on_disk for part in table.parts):
        yield Note("spark_size_stale", table=table.full_name)
    if table.is_placeholder:
        note = Note("spark_placeholder", table=table.full_name, format=table.spark_format)
        if table.spark_format == "delta":
            note = note.followed_by(Note("delta_lake_table"))
        yield note


def called_empty(table: Table) -> Iterator[str]:
    """Check a table whose files were not counted."""
    unseen = any(part.files == 0 and not part.on_disk for part in table.parts)
    if unseen and table.is_countable and not table.keys and not table.transactional:
        yield Note(
            "table_listed_as_empty",
            table=table.full_name,
            command=command("bdops hive tables", table.full_name, "--problems", "--files"),
        )


def _not_to_compact(table: Table) -> Iterator[str]:
    for part in table.parts if table.transactional else ():
        for why in compaction.lost_rows(table, part):
            yield Note("compaction_loses_rows", name="/".join(filter(None, (table.full_name, part.name))), why=why)


def _unnamed(table: Table) -> Iterator[str]:
    if names := [part.name for part in problems.unnamed(table)]:
        yield Note("partition_cannot_be_analyzed", partitions=format_list(names, 3), table=table.full_name)


def _large_bases(table: Table) -> Iterator[str]:
    for part in table.parts if table.transactional else ():
        if part.compacted and problems.has_many_files(table, part):
            yield Note(
                "small_files_in_base",
                table=table.full_name,
                where=_in_partition(part),
                how=problems.how_to_merge(table),
            )


def _in_partition(part: Part) -> str:
    return f" in {part.name}" if part.name else ""


def _variables(table: Table) -> Iterator[str]:
    if odd := [name for name in table.partitions if _VARIABLE.search(name)]:
        first = Part(name=odd[0])
        drop = f" For this one, write: {statements.drop_partition(table, first)}" * statements.can_drop(table, first)
        yield Note(
            "unexpanded_variable_in_partition",
            table=table.full_name,
            partitions=plural(len(odd), "partition"),
            example=odd[0],
            describe=statements.describe(table, first),
            drop=drop,
        )


def _old_columns(table: Table) -> Iterator[str]:
    if table.format != "avro" and any(
        _NO_TYPE in columns.values() for columns in (table.columns, *table.other_columns.values())
    ):
        yield Note("column_types_lost", table=table.full_name, repair=definition.redeclare(table))
    alike: dict[tuple[tuple[str, str], ...], list[str]] = {}
    for name, own in table.other_columns.items():
        alike.setdefault(tuple(own.items()), []).append(name)
    for name, *others in alike.values():
        own = table.other_columns[name]
        note = Note("partition_columns_differ", name=name, table=table.full_name)
        note = note.followed_by(f"The same holds for {format_list(others, 3)}." if others else None)
        if list(own.items()) != list(table.columns.items())[: len(own)]:
            yield note.followed_by(*_column_differences(table, name, own))
        elif table.format != "orc":  # Hive 4 reads new ORC columns by the table's list.
            yield note.followed_by(_missing_columns(table, Part(name=name), list(table.columns)[len(own) :]))


def _column_differences(table: Table, name: str, own: Mapping[str, str]) -> Iterator[str]:
    if retyped := next((column for column in own if table.columns.get(column, own[column]) != own[column]), None):
        yield f"{retyped} is {own[retyped]} there, and {table.columns[retyped]} in the table."
    if compaction.cut_columns(table, Part(name=name)):
        yield "The table's columns may not hold all its values, so copy its files before you rewrite it."
    if dropped := [column for column in own if column not in table.columns]:
        yield f"Only the partition has {format_list(dropped, 3)}."
    if added := [column for column in table.columns if column not in own]:
        yield f"Only the table has {format_list(added, 3)}."
    yield (
        "Others may differ too. If reading it fails, or gives NULLs or another column's values, "
        "compare DESCRIBE of both with its files. Do so before any copy, which would keep the wrong values."
    )


def _missing_columns(table: Table, part: Part, columns: Sequence[str]) -> str:
    if table.may_lose_types:
        repair = f"{definition.redeclare(table)}. With this SerDe, an ALTER of columns can leave the table unreadable"
    elif not statements.can_name(table, part):
        repair = f"{definition.redeclare(table)}. No ALTER can name this partition"
    else:
        repair = f"run this for it and each similar partition: {statements.add_columns(table, part, columns)}"
    return (
        f"Hive may read {format_list(columns, 3)} there as NULL, also in rows that are written later. "
        f"If its files have them, {repair}"
    )


def _replaced_files(table: Table) -> Iterator[str]:
    for part in table.parts if table.transactional else ():
        # Hive's marker files, such as `_orc_acid_version`, add to the count but hardly to the size.
        is_larger = part.known_bytes > 1.2 * (part.size_bytes or 0)
        if part.uncleaned:
            yield Note("files_wait_for_cleaner", table=table.full_name, where=_in_partition(part))
        elif part.accurate and part.files and part.known_files > part.files and is_larger and not part.compacted:
            yield Note(
                "replaced_files_remain",
                table=table.full_name,
                files=part.known_files,
                where=_in_partition(part),
                counted=part.files,
            )


def _crowded_folders(table: Table) -> Iterator[str]:
    crowded = [part for part in table.parts if part.accurate and (part.files or 0) >= SEVERAL_FILES * table.buckets]
    still = (part for part in crowded if part.known_files >= SEVERAL_FILES)
    tiny = next((part for part in still if part.known_bytes < part.known_files * problems.MIB), None)
    if not table.transactional and any(0 < (part.rows or 0) <= 2 * (part.files or 0) for part in crowded):
        yield Note("single_row_files", table=table.full_name)
    elif tiny and not table.transactional and not any(problems.small_files(table)):
        few = ": too few to cost much yet" * (tiny.known_files <= problems.MANY_FILES)
        yield Note(
            "tiny_files",
            table=table.full_name,
            files=tiny.known_files,
            size=format_size(tiny.known_bytes / tiny.known_files),
            few=few,
        )


def _layout(table: Table) -> Iterator[str]:
    name, size = table.full_name, format_size(table.size_bytes)
    if table.external and table.keys and not table.partitions:
        yield Note(
            "external_table_without_partitions",
            name=name,
            repair=statements.add_folders(table),
            key=next(iter(table.keys)),
        )
    if table.external and not table.keys and any(part.on_disk == (0, 0) for part in table.parts):
        yield Note("external_table_without_files", name=name, location=table.location)
    if zoned := statements.zoned_columns(table):
        yield Note("zoned_timestamps", name=name, columns=format_list(zoned, 3))
    if "_hoodie_commit_time" in table.columns:
        yield Note("hudi_table", name=name)
    if table.format in _BY_ROWS and table.size_bytes >= problems.LARGE_TEXT_BYTES:
        too = " and no columns" * (table.format != "rc")
        yield Note("row_oriented_format", name=name, size=size, format=_BY_ROWS[table.format], too=too)
    # A few buckets add up if there are many partitions.
    spare = sum(max(min(part.known_files, table.buckets) - 1, 0) for part in table.parts)
    has_many = table.files >= table.buckets >= MANY_BUCKETS or spare >= problems.MANY_FILES
    if has_many and table.size_bytes < table.files * problems.FILE_COST_BYTES:
        yield Note(
            "too_many_buckets",
            name=name,
            buckets=table.buckets,
            files=table.files,
            size=format_size(table.size_bytes / table.files),
        )
    if not table.keys and table.size_bytes >= HUGE_BYTES:
        yield Note("huge_unpartitioned_table", name=name, size=size)
