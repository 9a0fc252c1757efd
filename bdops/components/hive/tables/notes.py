"""What is worth knowing of a table and is no problem by the rules: no remedy of it has a proved gain. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import islice
from statistics import mean

from bdops.components.hive.tables import compaction, definition, deltas, iceberg, problems, statements, storage_overhead
from bdops.components.hive.tables.facts import Part, Table
from bdops.components.hive.tables.paths import is_hdfs
from bdops.core.shell import command
from bdops.core.units import format_list, format_size, plural

TINY_FROM_PARTITIONS, TINY_FROM_READ = 1000, 100
"""So many partitions a table must have, and so many must be read, before their small size is worth a word."""
MANY_BUCKETS = 32
SEVERAL_FILES = 20
HUGE_BYTES = 100 << 30
_VARIABLE = re.compile(r"\$%(?:25)*7B|%(?:25)*7B%(?:25)*7B|=\$[a-z_]\w*(?:/|$)")
"""`${`, `{{` or `$day` in a partition's name. Each copy by that name escapes it once more."""
_NO_TYPE = "<derived from deserializer>"
_BY_ROWS = {"sequence": "SequenceFile", "avro": "Avro", "rc": "RCFile"}


def notes(table: Table) -> Iterator[str]:
    """Of the parts that `table` has."""
    if gone := [part for part in table.parts if part.unreadable]:
        yield _gone(table, *gone)
    if not table.has_files:
        yield from of_foreign(table)
        return
    if table.holds_its_database:
        yield (
            f"the folder of {table.full_name} also holds its database, and so each new table there. It may read their "
            f"files, and its DROP or overwrite can delete them. Give any copy a LOCATION outside {table.location}"
        )
    yield from _locations(table)
    yield from islice(_not_to_compact(table), 1)
    yield from definition.notes(table)
    if doubted := table.doubted:
        count = "run `hdfs dfs -count` on their folders" if table.miscounted else statements.count_files(table)
        yield (
            f"the metastore calls {plural(len(doubted), 'partition')} of {table.full_name} empty, as it also does "
            "where other programs write the files. So its size is not known, and problems may be missed. "
            f"Count the files: {count}" + f". {problems.OLD_COUNTS}" * table.counts_by_statistics
        )
    sizes = [part.known_bytes for part in table.parts if part.known_bytes]
    many = len(table.partitions) >= TINY_FROM_PARTITIONS and len(table.parts) >= TINY_FROM_READ
    told = len(table.partitions) >= problems.MANY_PARTITIONS
    if many and not told and sizes and mean(sizes) < problems.FILE_COST_BYTES:
        size = format_size(mean(sizes)) + f", going by {len(sizes):,} of them" * bool(doubted)
        yield (
            f"{table.full_name} has {len(table.partitions):,} partitions of about {size}: "
            "opening one takes longer than reading it. Write a copy with a coarser key (the month for a day, none "
            f"for an id), and keep {list(table.keys)[-1]} as a column by which its files are sorted"
        )
    empty = [part for part in table.parts if part.files == 0 and not part.known_bytes]
    if len(empty) >= TINY_FROM_PARTITIONS and not doubted and not told:
        yield (
            f"the metastore calls {len(empty):,} partitions of {table.full_name} empty. Hive still loads each, and "
            "lists its folder, for a query that asks for it. Make sure that they have no files, and drop them"
        )
    if not table.auto_compaction and any(problems.not_compacted(table)):
        yield (
            f"{table.full_name} has the property no_auto_compaction, so its small files will pile up again. "
            "Compact it on a schedule. Ask its owner before you take the property off: some readers need it"
        )
    yield from _unnamed(table)
    yield from _large_bases(table)
    yield from _variables(table)
    yield from islice(_old_columns(table), 1)
    yield from islice(_replaced_files(table), 1)
    yield from _crowded_folders(table)
    yield from _layout(table)
    yield from storage_overhead.notes(table)


def of_uncounted_columns(found: Sequence[problems.Problem]) -> Iterator[str]:
    """One note for all `no_column_statistics`, as a warehouse may have hundreds."""
    if found:
        yield (
            f"Hive lacks current statistics of the columns of "
            f"{format_list((one.table for one in found), 3)}, so it guesses "
            "their joins. Other programs often write none. Nor does Hive's INSERT, if a column is a struct, an array "
            "or a map. For those that are joined, run this after each load: "
            + command("bdops hive tables", found[0].table, "--problems", "--column-statistics", "--fix")
        )


def of_lost_comments(names: Sequence[str]) -> Iterator[str]:
    """One note for all tables with `lost_comments`: they share their cause."""
    if names:
        yield (
            f"comments of {format_list(names, 3)} are mostly question marks. Were those letters? Then they are lost. "
            "Is the metastore's database MySQL? Hive makes its columns in latin1. Take a snapshot, and change the "
            "character set of COLUMNS_V2.COMMENT, TABLE_PARAMS.PARAM_VALUE and PARTITION_KEYS.PKEY_COMMENT to utf8mb4, "
            "with their types as they are. Else look at the client's charset. Then write these comments again"
        )


def _gone(table: Table, first: Part, *others: Part) -> str:
    too = f" The same holds for {format_list((part.name for part in others), 3)}." if others else ""
    return (
        f"the folder of {f'{table.full_name} {first.name}'.strip()} is gone, or HiveServer2 cannot read it. Its "
        f"sizes are from the metastore alone, and queries may fail or find no rows.{too} Try `hdfs dfs -ls` on the "
        f"location in {statements.describe(table, first)}, as the user that Hive reads with. "
        "If it was deleted, look in the trash and the snapshots"
        + f". {deltas.HOW_BACK}" * table.transactional
        + ". Does `-ls` fail for `/` too? Then run `bdops hdfs check`" * is_hdfs(table.folder_of(first.name))
    )


def _locations(table: Table) -> Iterator[str]:
    if table.sharing:
        way = (
            "write the rows to a new table, one partition at a time, and check which belong there. Move no files"
            if table.transactional
            else "leave the folder to the partition whose rows it has. Give only the others a new one, by "
            "ALTER TABLE ... PARTITION ... SET LOCATION. That moves no file: move their own files there"
        )
        yield (
            f"{format_list(table.sharing, 3)} of {table.full_name} share files with another partition. A query over "
            "them gets those rows several times, or under the wrong key. "
            "A DROP, TRUNCATE or overwrite of one can delete the files of all. "
            f"If that is not meant, {way}"
        )
    if table.is_full_acid and table.moved and not table.before_3:
        ask = f"does `SET {compaction.DIRECT_INSERT}` show true? Only then " * table.before_4
        name, location = next(iter(table.moved.items()))
        yield (
            f"{ask}UPDATE, DELETE, MERGE and an INSERT with dynamic partitions can be lost in "
            f"{format_list(table.moved, 3)} "
            f"of {table.full_name}, without an error. Hive reads {name} in {location}, and writes these to "
            f"{table.usual_folder(name)}. If both addresses mean one folder, nothing is lost. Else run them after "
            f"`SET {compaction.DIRECT_INSERT}=false`, or write the rows to a new table. Then repeat the statements "
            "that were lost. Do not merge the two folders: that can double or hide rows"
        )


def of_foreign(table: Table) -> Iterator[str]:
    """For a table that another program keeps. No statement of Hive is advised."""
    if table.iceberg:
        yield from iceberg.notes(table.full_name, table.iceberg)
    if table.is_iceberg and not table.handler:
        yield f"{table.full_name} has no storage handler, so Hive cannot read it: see Iceberg's `engine.hive.enabled`"
    if table.spark_format and table.keys and any(not part.on_disk for part in table.parts):
        yield f"{table.full_name} may be larger than shown: Spark does not count a partition again when it appends"
    if table.is_placeholder:
        yield (
            f"Spark keeps {table.full_name} as {table.spark_format}, and has given Hive only a placeholder. In Hive a "
            "query finds no rows, or fails. If Hive must read it, let Spark write a copy as Parquet or ORC"
            + (
                ", or declare a second external table with Delta's storage handler. Do not read its folder as plain "
                "Parquet: that shows deleted rows"
            )
            * (table.spark_format == "delta")
        )


def called_empty(table: Table) -> Iterator[str]:
    """For a table whose files nobody has tried to count."""
    unseen = any(part.files == 0 and not part.on_disk for part in table.parts)
    if unseen and table.is_countable and not table.keys and not table.transactional:
        yield (
            f"the metastore calls {table.full_name} empty, as it also does where other programs write the files. "
            f"`{command('bdops hive tables', table.full_name, '--problems', '--files')}` counts them"
        )


def _not_to_compact(table: Table) -> Iterator[str]:
    for part in table.parts if table.transactional else ():
        for why in compaction.lost_rows(table, part):
            yield (
                f"do not compact {table.full_name}{f'/{part.name}' if part.name else ''}: {why}. Hive's own "
                "compactions can do the same, unless the table has `no_auto_compaction`. Keep a copy of these rows"
            )


def _unnamed(table: Table) -> Iterator[str]:
    if names := [part.name for part in problems.unnamed(table)]:
        yield (
            f"Hive does not know the number of rows in {format_list(names, 3)} of {table.full_name}, and "
            f"--fix cannot mend "
            "that: ANALYZE casts the value in a PARTITION clause to the key's type, and then does not find them"
        )


def _large_bases(table: Table) -> Iterator[str]:
    for part in table.parts if table.transactional else ():
        if part.compacted and problems.has_many_files(table, part):
            yield (
                f"{table.full_name} has many small files{f' in {part.name}' if part.name else ''}, and no deltas. "
                f"A major compaction would leave them as they are. To merge them, {problems.how_to_merge(table)}"
            )


def _variables(table: Table) -> Iterator[str]:
    if odd := [name for name in table.partitions if _VARIABLE.search(name)]:
        first = Part(name=odd[0])
        drop = f". For this one, write: {statements.drop_partition(table, first)}" * statements.can_drop(table, first)
        yield (
            f"{table.full_name} has {plural(len(odd), 'partition')} whose value looks like a variable that a script "
            f"has not filled in, such as {odd[0]}. Mend the script. Their rows may be missing from the right "
            "partitions: copy them there first, as a DROP can delete its whole folder. Do not drop it if that "
            "folder has other partitions or tables in it. Check its location with "
            f"{statements.describe(table, first)}. Hive lists the names escaped, and "
            f"does not find them so{drop}"
        )


def _old_columns(table: Table) -> Iterator[str]:
    if table.format != "avro" and any(
        _NO_TYPE in one.values() for one in (table.columns, *table.other_columns.values())
    ):
        yield (
            f"{table.full_name} or one of its partitions has lost the types of its columns, as by an ALTER in Hive 4 "
            f"with this SerDe. Its files are unchanged. If reads fail, {definition.declare_anew(table)}"
        )
    alike: dict[tuple[tuple[str, str], ...], list[str]] = {}
    for name, own in table.other_columns.items():
        alike.setdefault(tuple(own.items()), []).append(name)
    for name, *others in alike.values():
        own = table.other_columns[name]
        said = (
            f"the partition {name} of {table.full_name} has other columns than its table, "
            "as after an ALTER without CASCADE. "
        )
        said += f"The same holds for {format_list(others, 3)}. " if others else ""
        if list(own.items()) != list(table.columns.items())[: len(own)]:
            for column in [one for one in own if table.columns.get(one, own[one]) != own[one]][:1]:
                said += f"{column} is {own[column]} there, and {table.columns[column]} in the table. "
            if compaction.cut_columns(table, Part(name=name)):
                said += "The table's columns may not hold all its values: copy its files before you write it anew. "
            if gone := [one for one in own if one not in table.columns]:
                said += f"Only the partition has {format_list(gone, 3)}. "
            if added := [column for column in table.columns if column not in own]:
                said += f"Only the table has {format_list(added, 3)}. "
            yield (
                f"{said}Others may differ too. If reading it fails, or gives NULLs or another column's values, "
                "compare DESCRIBE of both with its files. Do so before any copy, which would keep the wrong values"
            )
        elif table.format != "orc":  # Hive 4 reads new columns of ORC by the table's list
            new = list(table.columns)[len(own) :]
            add = f"write for it and for each like it: {statements.add_columns(table, Part(name=name), new)}"
            instead = definition.declare_anew(table)
            if table.may_lose_types:
                add = f"{instead}. With this SerDe, an ALTER of columns can leave the table unreadable"
            elif not statements.can_name(table, Part(name=name)):
                add = f"{instead}. No ALTER can name this partition"
            yield (
                f"{said}Hive may read {format_list(new, 3)} there as NULL, also in rows that are written later. If its "
                f"files have them, {add}"
            )


def _replaced_files(table: Table) -> Iterator[str]:
    for part in table.parts if table.transactional else ():
        # The folder also has Hive's markers, such as `_orc_acid_version`: more files, and hardly more bytes.
        is_larger = part.known_bytes > 1.2 * (part.size_bytes or 0)
        if part.uncleaned:
            yield (
                f"{table.full_name} has the result of a compaction{f' in {part.name}' if part.name else ''}, and older "
                "files that wait for the cleaner. Do they stay? `bdops hive check` tells of an old transaction that "
                "holds it, and whether that compaction failed. The property `no_cleanup` keeps them too. "
                "Were they put back after that compaction? Then no query reads them: copy them elsewhere now. "
                "Delete no base or delta folder by hand"
            )
        elif part.accurate and part.files and part.known_files > part.files and is_larger and not part.compacted:
            yield (
                f"{table.full_name} has {part.known_files:,} files{f' in {part.name}' if part.name else ''}, and the "
                f"metastore counts {part.files:,}. A transactional table keeps what an INSERT OVERWRITE or a "
                "compaction has replaced, until the cleaner deletes it. Files that another program has put there "
                "count too, and a compaction can lose those. Are there none? Then run `bdops hive compact`, and "
                "look for an old transaction in `bdops hive check`. Delete no base or delta folder by hand"
            )


def _crowded_folders(table: Table) -> Iterator[str]:
    crowded = [part for part in table.parts if part.accurate and (part.files or 0) >= SEVERAL_FILES * table.buckets]
    still = (part for part in crowded if part.known_files >= SEVERAL_FILES)
    tiny = next((part for part in still if part.known_bytes < part.known_files * problems.MIB), None)
    if not table.transactional and any(0 < (part.rows or 0) <= 2 * (part.files or 0) for part in crowded):
        yield (
            f"{table.full_name} has files with about one row each. Does a client insert row by row? Each INSERT leaves "
            "a file, whatever the settings: put many rows into one, or use LOAD DATA"
        )
    elif tiny and not table.transactional and not any(problems.small_files(table)):
        few = ": too few to cost much yet" * (tiny.known_files <= problems.MANY_FILES)
        yield (
            f"{table.full_name} has {tiny.known_files} files of {format_size(tiny.known_bytes / tiny.known_files)} in "
            f"one folder{few}. Let its writer use fewer tasks, or set hive.merge.tezfiles=true. With that setting, "
            "a copy by INSERT ... SELECT merges the files that are there"
        )


def _layout(table: Table) -> Iterator[str]:
    name, size = table.full_name, format_size(table.size_bytes)
    if table.external and table.keys and not table.partitions:
        yield (
            f"{name} has no partitions. Hive reads no folder until it is added, as by "
            f"{statements.add_folders(table)}. "
            f"One whose name lacks `{next(iter(table.keys))}=` needs ADD PARTITION with its LOCATION instead"
        )
    if table.external and not table.keys and any(part.on_disk == (0, 0) for part in table.parts):
        yield f"{name} has no files in {table.location}. Should it have some? Then check that path and its file system"
    if zoned := statements.zoned_columns(table):
        yield (
            f"{name} has times with a zone, in {format_list(zoned, 3)}. Hive 4.0.1 writes these as ORC and "
            f"then cannot read "
            "the table, so bdops offers no copy. In your own, cast them to a string"
        )
    if "_hoodie_commit_time" in table.columns:
        yield (
            f"{name} has Hudi's columns. Does Hudi write it? Then merge its files by Hudi's clustering and cleaner. "
            "Hive reads old versions of its rows too, and a copy would keep them"
        )
    if table.format in _BY_ROWS and table.size_bytes >= problems.LARGE_TEXT_BYTES:
        too = " and no columns" * (table.format != "rc")
        yield f"{name} has {size} as {_BY_ROWS[table.format]}, which skips no rows{too}. ORC and Parquet do"
    # A few buckets count too, once in each of many partitions.
    spare = sum(max(min(part.known_files, table.buckets) - 1, 0) for part in table.parts)
    has_many = table.files >= table.buckets >= MANY_BUCKETS or spare >= problems.MANY_FILES
    if has_many and table.size_bytes < table.files * problems.FILE_COST_BYTES:
        yield (
            f"{name} has {table.buckets} buckets, and so {table.files:,} files of about "
            f"{format_size(table.size_bytes / table.files)}, which no merge can join. Write a copy with fewer, or none"
        )
    if not table.keys and table.size_bytes >= HUGE_BYTES:
        yield f"{name} has {size} and no partitions. If most queries ask for a time, write a copy partitioned by that"
