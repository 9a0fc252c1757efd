"""What the names and sizes of a table's files tell. No file is opened. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date

from bdops.components.hive.tables import buckets, problems, statements
from bdops.components.hive.tables.definition import PLAIN_SERDE
from bdops.components.hive.tables.facts import Part, Table
from bdops.components.hive.tables.listing import Folder
from bdops.core.units import format_list, format_size, plural

NO_HEADER = (
    "An INSERT adds no such lines, so rows of each file are skipped in their place. Unless its SELECT makes them, "
    "write to a table without `skip.header.line.count` and `skip.footer.line.count`"
)
_OPEN = ("._COPYING_", ".tmp", ".inprogress")
"""How `hdfs dfs -put`, Flume and others end the name of a file that they still write."""
_UNSPLIT = {".gz": "a gzip", ".snappy": "a Snappy", ".deflate": "a deflate", ".zst": "a zstd", ".lzo": "an LZO"}
"""LZO is split only with an index and an input format of its own, and such a table does not count as text."""
_BY_ENDING = {".orc": "orc", ".parquet": "parquet", ".avro": "avro", ".csv": "text", ".tsv": "text", ".txt": "text"}
_BUCKET = re.compile(r"\d+_\d|.*bucket")
_OF_A_TASK = re.compile(r"part-(?:[mr]-)?\d{5}(?:\.\w+)*")
_COPY = re.compile(r"_copy_\d+")
"""What Hive adds to a name that is taken."""
_RUN = re.compile(rf"{_COPY.pattern}|(?<=^part-\d{{5}})-[\da-f-]{{36}}")
"""That, or the id of a job of Spark."""
_TELLING_BYTES = 4096
"""Smaller files often have one size by chance."""
_TOO_SHORT = {"parquet": range(13), "orc": range(1, 4)}
"""Sizes without room for a footer. A writer may keep the rows in its memory until it closes the file."""


def notes(table: Table, folder: Folder) -> Iterator[str]:
    """Of a table without transactions. `folder` is that of its last part."""
    for rule in (_hidden_folders, _subfolders, _files, _loaded, _twice, _changed, _left_over):
        yield from rule(table, folder)


def _hidden_folders(table: Table, folder: Folder) -> Iterator[str]:
    """SHOW TABLE EXTENDED counts what is in them."""
    hidden = [entry for entry in folder.entries if entry.is_folder and entry.is_hidden]
    counted = table.parts[-1].on_disk if table.parts and folder.read else None
    more = counted[1] - sum(entry.size_bytes for entry in folder.entries if not entry.is_folder) if counted else 0
    if more >= _TELLING_BYTES and not all(one.is_unfinished for one in hidden):
        yield (
            f"{table.full_name} has {format_size(more)} that no query reads, in "
            f"{format_list(one.name for one in hidden)} "
            f"of {folder.location}. Are rows missing? Some writers keep files there until they commit, as Flink at a "
            "checkpoint: look at that job. Others keep their metadata there, so delete nothing"
        )


def _changed(table: Table, folder: Folder) -> Iterator[str]:
    for part in table.parts[-1:]:
        if folder.read and part.accurate and part.files and folder.read[0] != part.files:
            how = (
                "Are rows twice, or do reads fail? Look for a file of a task that was killed or ran again"
                if folder.read[0] > part.files
                else "Unless they were merged, rows are missing: look in the trash, and in HDFS's audit log"
            )
            if part.name not in table.miscounted:
                analyze = statements.analyze(table, part) if statements.can_name(table, part) else "ANALYZE"
                how += f". If all is well, run {analyze}" + f". {problems.OLD_COUNTS}" * table.counts_by_statistics
            yield (
                f"{table.full_name} has {plural(folder.read[0], 'file')} in {folder.location}, and Hive last counted "
                f"{part.files:,}: something else has changed them. {how}"
            )


def _left_over(table: Table, folder: Folder) -> Iterator[str]:
    """A writer that replaces files by their names leaves the last ones of an earlier run with more tasks."""
    numbered = (
        entry for entry in folder.entries if entry.changed and not entry.is_folder and _OF_A_TASK.fullmatch(entry.name)
    )
    days = {one.name: date.fromisoformat(one.changed) for one in numbered}
    names = sorted(days)
    # One run may go past midnight.
    old = [name for name in names if (days[names[0]] - days[name]).days > 1]
    if old and old == names[-len(old) :]:
        yield (
            f"{table.full_name} has {format_list(old, 3)} of {days[old[0]]}, and {names[0]} of "
            f"{days[names[0]]}. Has a new "
            "run left files of an earlier one? Look for rows that are there twice, before you move a file away"
        )


def _subfolders(table: Table, folder: Folder) -> Iterator[str]:
    if below := [entry.name for entry in folder.entries if entry.is_folder and not entry.is_hidden]:
        union = any(name.startswith("HIVE_UNION_SUBDIR") for name in below)
        yield (
            f"{table.full_name} has subfolders in {folder.location}: {format_list(below, 3)}. "
            f"{'A UNION ALL on Tez writes them. ' if union else ''}Hive on Tez reads them. Other readers may miss "
            "their rows or fail: Trino needs `hive.recursive-directories`, and MapReduce "
            "`mapreduce.input.fileinputformat.input.dir.recursive`. A copy of the table has none"
        )


def _files(table: Table, folder: Folder) -> Iterator[str]:
    files = [entry for entry in folder.entries if not entry.is_folder and not entry.is_hidden]
    if written := [file.name for file in files if file.name.endswith(_OPEN)]:
        yield (
            f"{table.full_name} has files that seem to be still written: {format_list(written, 3)}. Hive "
            f"reads them, and "
            "a query can fail when one is renamed. Let the writer begin such names with a dot "
            "(Flume: `hdfs.inUsePrefix`)"
        )
    if short := [file for file in files if file.size_bytes in _TOO_SHORT.get(table.format, ())]:
        yield (
            f"{table.full_name} has {plural(len(short), 'file')} too short for {table.format}: "
            f"{format_list((f'{one.name} ({one.size_bytes} bytes)' for one in short), 3)}. Readers can fail on them. "
            "A writer that is killed leaves such. Move them away if it has ended, and see whether rows are missing"
        )
    inserted = [file.name for file in files if re.match(r"\d{6}_\d", file.name)]
    if table.skips_lines and table.format == "text" and inserted:
        yield f"{table.full_name} skips header or footer lines, and {inserted[0]} seems to be Hive's own. {NO_HEADER}"
    packed = [file for file in files if file.ending in _UNSPLIT and file.size_bytes >= problems.GOOD_FILE_BYTES]
    if table.format == "text" and packed:
        largest = max(packed, key=lambda one: one.size_bytes)
        yield (
            f"{table.full_name} has {format_size(largest.size_bytes)} in {largest.name}. One task reads "
            f"{_UNSPLIT[largest.ending]} file alone, whatever the settings. Write a copy as ORC, or smaller files"
        )


def are_splittable(folder: Folder) -> bool:
    """Of text. Hadoop picks the codec by the end of a file's name. Subfolders may hold anything."""
    seen = [entry for entry in folder.entries if not entry.is_hidden]
    return bool(seen) and not any(one.is_folder or one.ending in (*_UNSPLIT, ".lz4") for one in seen)


def _loaded(table: Table, folder: Folder) -> Iterator[str]:
    files = [entry for entry in folder.entries if not entry.is_folder and entry.size_bytes]
    if hidden := [
        file.name for file in files if file.is_hidden and file.ending in _BY_ENDING and not file.is_unfinished
    ]:
        yield (
            f"{table.full_name} has files that no query reads, as they begin with `_` or a dot: "
            f"{format_list(hidden, 3)}"
        )
    files = [file for file in files if not file.is_hidden]
    if odd := [file.name for file in files if _BY_ENDING.get(file.ending, table.format) != table.format]:
        yield (
            f"{table.full_name} is stored as {table.format}, and has files named {format_list(odd, 3)}. If they are of "
            "another format, reading fails or gives nonsense: a put converts nothing. Move them to a table of their "
            "own format, and INSERT from that"
        )
    if packed := [
        file.name for file in files if file.name.endswith((".zip", ".tar", ".tar.gz", ".tgz", ".xlsx", ".xls"))
    ]:
        yield f"{table.full_name} has {format_list(packed, 3)}. Hive opens no archive or workbook: load the plain files"
    by_default = (
        table.format == "text" and table.serde == PLAIN_SERDE and not table.delimiter and len(table.columns) > 1
    )
    if by_default and (named := [file.name for file in files if file.ending in (".csv", ".tsv")]):
        yield (
            f"{table.full_name} has {format_list(named, 3)}, and no `field.delim`, so Hive splits at ^A. "
            f"If its columns are "
            "NULL, give it the files' delimiter by SET SERDEPROPERTIES, and each partition too. That breaks files "
            "with another delimiter: load those through a separate table"
        )
    if table.bucket_columns and (loose := [file.name for file in files if not _BUCKET.match(file.name)]):
        yield (
            f"{table.full_name} has {table.buckets} buckets, and files that are not named as Hive names those: "
            f"{format_list(loose, 3)}. Joins by buckets and TABLESAMPLE can then fail or miss rows. Fill it by INSERT"
        )
    yield from buckets.surplus_files(table, folder, files)
    present = sum(not entry.is_folder and not entry.is_hidden for entry in folder.entries)
    is_bucketed = buckets.applies(table, table.parts[-1] if table.parts else Part())
    if is_bucketed and 0 < present < table.buckets:
        yield (
            f"{table.full_name} has {table.buckets} buckets, and {plural(present, 'file')} in {folder.location}. Tez "
            "writes none for an empty bucket. Hive reads that, but old releases of Presto call it corrupt: upgrade "
            "them, or write a copy with fewer buckets"
        )
    if is_bucketed and present > table.buckets and any(_COPY.search(file.name) for file in files):
        yield (
            f"{table.full_name} has {table.buckets} buckets, and {present:,} files in {folder.location}: each INSERT "
            "INTO adds its own. Hive reads that, but old releases of Presto call it corrupt: upgrade them, or "
            "write a copy with one INSERT"
        )


def _twice(table: Table, folder: Folder) -> Iterator[str]:
    """Two runs whose files of the same task have the same size."""
    files = (entry for entry in folder.entries if not (entry.is_folder or entry.is_hidden))
    sizes = {file.name: file.size_bytes for file in files if file.size_bytes >= _TELLING_BYTES}
    firsts: dict[str, str] = {}
    pairs = ((name, firsts.setdefault(_RUN.sub("", name), name)) for name in sorted(sizes))
    copies = [(name, first) for name, first in pairs if name != first]
    twins = [(name, first) for name, first in copies if sizes[name] == sizes[first]]
    if len(twins) * 2 > len(copies):
        name, first = twins[0]
        how = (
            "A LOAD or an INSERT INTO that is run again adds its rows again"
            if _COPY.search(name)
            else "They are of two jobs of Spark. A job that is run again can also commit what a killed one has left"
        )
        yield (
            f"{table.full_name} may have rows twice: {name} has just the size of {first}. {how}. Compare count(*) "
            "with that of the distinct ids, and `hdfs dfs -checksum` of both files, before you move one away"
        )
