"""Checks the names and sizes of a table's files. No file is opened."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date

from bdops.components.hive.advisor.tables import buckets, problems, statements
from bdops.components.hive.advisor.tables.definition import PLAIN_SERDE
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from bdops.components.hive.advisor.tables.note import Note
from bdops.core.units import format_list, format_size, plural

NO_HEADER = (
    "An INSERT adds no such lines, so rows of each file are skipped in their place. Unless its SELECT "
    "produces them, write to a table without `skip.header.line.count` and `skip.footer.line.count`."
)
_OPEN = ("._COPYING_", ".tmp", ".inprogress")
"""The suffixes that `hdfs dfs -put`, Flume and others give a file while they write it."""
_UNSPLIT = {".gz": "a gzip", ".snappy": "a Snappy", ".deflate": "a deflate", ".zst": "a zstd", ".lzo": "an LZO"}
"""LZO can be split only with an index and its own input format, and such a table does not count as text."""
_BY_ENDING = {".orc": "orc", ".parquet": "parquet", ".avro": "avro", ".csv": "text", ".tsv": "text", ".txt": "text"}
_BUCKET = re.compile(r"\d+_\d|.*bucket")
_OF_A_TASK = re.compile(r"part-(?:[mr]-)?\d{5}(?:\.\w+)*")
_COPY = re.compile(r"_copy_\d+")
"""The suffix that Hive adds to a name that is taken."""
_RUN = re.compile(rf"{_COPY.pattern}|(?<=^part-\d{{5}})-[\da-f-]{{36}}")
"""That suffix, or the ID of a Spark job."""
_TELLING_BYTES = 4096
"""Smaller files often have the same size by chance."""
_TOO_SHORT = {"parquet": range(13), "orc": range(1, 4)}
"""Sizes that are too small for a footer. A writer may buffer the rows until it closes the file."""


def notes(table: Table, folder: Folder) -> Iterator[str]:
    """Check a non-transactional table. `folder` is the directory of its last partition."""
    for rule in (_hidden_folders, _subfolders, _files, _loaded, _twice, _changed, _left_over):
        yield from rule(table, folder)


def _hidden_folders(table: Table, folder: Folder) -> Iterator[str]:
    """SHOW TABLE EXTENDED includes the contents of hidden directories in its count."""
    hidden = [entry for entry in folder.entries if entry.is_folder and entry.is_hidden]
    counted = table.parts[-1].on_disk if table.parts and folder.read else None
    more = counted[1] - sum(entry.size_bytes for entry in folder.entries if not entry.is_folder) if counted else 0
    if more >= _TELLING_BYTES and not all(entry.is_unfinished for entry in hidden):
        yield Note(
            "data_in_hidden_directories",
            table=table.full_name,
            size=format_size(more),
            names=format_list(entry.name for entry in hidden),
            location=folder.location,
        )


def _changed(table: Table, folder: Folder) -> Iterator[str]:
    for part in table.parts[-1:]:
        if folder.read and part.accurate and part.files and folder.read[0] != part.files:
            counts = {"files": plural(folder.read[0], "file"), "location": folder.location, "counted": part.files}
            if folder.read[0] > part.files:
                note = Note("more_files_than_counted", table=table.full_name, **counts)
            else:
                note = Note("fewer_files_than_counted", table=table.full_name, **counts)
            if part.name not in table.miscounted:
                analyze = statements.analyze(table, part) if statements.can_name(table, part) else "ANALYZE"
                caution = f"{problems.OLD_COUNTS}." if table.counts_by_statistics else None
                note = note.followed_by(f"If the files are correct, run {analyze}.", caution)
            yield note


def _left_over(table: Table, folder: Folder) -> Iterator[str]:
    """A writer that replaces files by name leaves the last files of an earlier run that had more tasks."""
    numbered = (
        entry for entry in folder.entries if entry.changed and not entry.is_folder and _OF_A_TASK.fullmatch(entry.name)
    )
    days = {entry.name: date.fromisoformat(entry.changed) for entry in numbered}
    names = sorted(days)
    # One run may go past midnight.
    old = [name for name in names if (days[names[0]] - days[name]).days > 1]
    if old and old == names[-len(old) :]:
        yield Note(
            "files_of_earlier_run",
            table=table.full_name,
            old=format_list(old, 3),
            old_day=days[old[0]],
            new=names[0],
            new_day=days[names[0]],
        )


def _subfolders(table: Table, folder: Folder) -> Iterator[str]:
    if below := [entry.name for entry in folder.entries if entry.is_folder and not entry.is_hidden]:
        union = any(name.startswith("HIVE_UNION_SUBDIR") for name in below)
        note = Note("subdirectories", table=table.full_name, location=folder.location, names=format_list(below, 3))
        yield note.followed_by("A UNION ALL on Tez writes them." if union else None)


def _files(table: Table, folder: Folder) -> Iterator[str]:
    files = [entry for entry in folder.entries if not entry.is_folder and not entry.is_hidden]
    if written := [file.name for file in files if file.name.endswith(_OPEN)]:
        yield Note("files_being_written", table=table.full_name, files=format_list(written, 3))
    if short := [file for file in files if file.size_bytes in _TOO_SHORT.get(table.format, ())]:
        names = format_list((f"{file.name} ({file.size_bytes} bytes)" for file in short), 3)
        yield Note(
            "truncated_files", table=table.full_name, files=plural(len(short), "file"), format=table.format, names=names
        )
    yield from _text_files(table, files) if table.format == "text" else ()


def _text_files(table: Table, files: list[Entry]) -> Iterator[str]:
    inserted = [file.name for file in files if re.match(r"\d{6}_\d", file.name)]
    if table.skips_lines and inserted:
        yield Note("header_skipped_in_hive_files", table=table.full_name, file=inserted[0]).followed_by(NO_HEADER)
    packed = [file for file in files if file.ending in _UNSPLIT and file.size_bytes >= problems.GOOD_FILE_BYTES]
    if packed:
        largest = max(packed, key=lambda entry: entry.size_bytes)
        yield Note(
            "unsplittable_file",
            table=table.full_name,
            size=format_size(largest.size_bytes),
            file=largest.name,
            codec=_UNSPLIT[largest.ending],
        )


def are_splittable(folder: Folder) -> bool:
    """Return whether all text files can be split. Hadoop picks the codec by file extension."""
    seen = [entry for entry in folder.entries if not entry.is_hidden]
    return bool(seen) and not any(entry.is_folder or entry.ending in (*_UNSPLIT, ".lz4") for entry in seen)


def _loaded(table: Table, folder: Folder) -> Iterator[str]:
    files = [entry for entry in folder.entries if not entry.is_folder and entry.size_bytes]
    if hidden := [
        file.name for file in files if file.is_hidden and file.ending in _BY_ENDING and not file.is_unfinished
    ]:
        yield Note("hidden_data_files", table=table.full_name, files=format_list(hidden, 3))
    files = [file for file in files if not file.is_hidden]
    yield from _other_formats(table, files)
    yield from _buckets(table, folder, files)


def _other_formats(table: Table, files: list[Entry]) -> Iterator[str]:
    if odd := [file.name for file in files if _BY_ENDING.get(file.ending, table.format) != table.format]:
        yield Note("files_of_other_format", table=table.full_name, format=table.format, files=format_list(odd, 3))
    if packed := [
        file.name for file in files if file.name.endswith((".zip", ".tar", ".tar.gz", ".tgz", ".xlsx", ".xls"))
    ]:
        yield Note("archive_files", table=table.full_name, files=format_list(packed, 3))
    by_default = (
        table.format == "text" and table.serde == PLAIN_SERDE and not table.delimiter and len(table.columns) > 1
    )
    if by_default and (named := [file.name for file in files if file.ending in (".csv", ".tsv")]):
        yield Note("csv_without_delimiter", table=table.full_name, files=format_list(named, 3))


def _buckets(table: Table, folder: Folder, files: list[Entry]) -> Iterator[str]:
    if table.bucket_columns and (loose := [file.name for file in files if not _BUCKET.match(file.name)]):
        yield Note(
            "files_not_named_as_buckets", table=table.full_name, buckets=table.buckets, files=format_list(loose, 3)
        )
    yield from buckets.surplus_files(table, folder, files)
    present = sum(not entry.is_folder and not entry.is_hidden for entry in folder.entries)
    is_bucketed = buckets.applies(table, table.parts[-1] if table.parts else Part())
    if is_bucketed and 0 < present < table.buckets:
        yield Note(
            "fewer_files_than_buckets",
            table=table.full_name,
            buckets=table.buckets,
            files=plural(present, "file"),
            location=folder.location,
        )
    if is_bucketed and present > table.buckets and any(_COPY.search(file.name) for file in files):
        yield Note(
            "more_files_than_buckets",
            table=table.full_name,
            buckets=table.buckets,
            present=present,
            location=folder.location,
        )


def _twice(table: Table, folder: Folder) -> Iterator[str]:
    """Detect two runs whose files of the same task have the same size."""
    files = (entry for entry in folder.entries if not (entry.is_folder or entry.is_hidden))
    sizes = {file.name: file.size_bytes for file in files if file.size_bytes >= _TELLING_BYTES}
    firsts: dict[str, str] = {}
    pairs = ((name, firsts.setdefault(_RUN.sub("", name), name)) for name in sorted(sizes))
    copies = [(name, first) for name, first in pairs if name != first]
    twins = [(name, first) for name, first in copies if sizes[name] == sizes[first]]
    if len(twins) * 2 > len(copies):
        name, first = twins[0]
        how = (
            "A LOAD or an INSERT INTO that is rerun adds its rows again"
            if _COPY.search(name)
            else "They come from two Spark jobs. A rerun job can also commit what a killed one has left"
        )
        yield Note("duplicate_files", table=table.full_name, name=name, first=first, how=how)
