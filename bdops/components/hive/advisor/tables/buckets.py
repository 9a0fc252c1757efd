"""Checks whether a table's rows are in the buckets that it declares.

An ALTER changes no file, and a table over existing files trusts them. A filter on the bucket column then reads only one
bucket (`hive.tez.bucket.pruning`) and silently misses rows.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import PurePosixPath
from typing import Any

from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from bdops.components.hive.advisor.tables.note import Note
from bdops.core.shell import command
from bdops.core.units import format_list, plural

NO_DELETES = "Run no UPDATE, DELETE or MERGE, because reads can then fail or show deleted rows."
_NUMBER = re.compile(r"(\d{6})_\d|bucket_(\d+)")


def applies(table: Table, part: Part) -> bool:
    """A partition that declares another count is exempt: Hive reads all its files, and `definition` reports it."""
    return bool(table.bucket_columns) and table.other_storage.get(part.name, table.storage).buckets == table.buckets


def can_hash(table: Table) -> bool:
    """In Hive 4.0.1, the hash of a BINARY value on reading differs from the one used for writing."""
    return not any("binary" in table.columns.get(name, "") for name in table.bucket_columns)


def _bucket_of(path: str) -> int | None:
    """Return the bucket number in a file name, or None if Hive did not name the file."""
    match = _NUMBER.match(PurePosixPath(path).name)
    return int(match[1] or match[2]) if match else None


def surplus_files(table: Table, folder: Folder, below: Iterable[Entry]) -> Iterator[str]:
    """Check for files of more buckets than declared.

    `below` is everything in `folder`, the last partition's directory.
    """
    replaced = folder.replaced if table.transactional else set()
    read = [entry.name for entry in below if not entry.is_folder and not re.search(r"(?:^|/)[._]", entry.name)]
    read = [name for name in read if name.partition("/")[0] not in replaced]
    beyond = [name for name in read if (_bucket_of(name) or 0) >= table.buckets]
    if not beyond or not applies(table, table.parts[-1] if table.parts else Part()):
        return
    note = Note(
        "surplus_bucket_files",
        table=table.full_name,
        buckets=plural(table.buckets, "bucket"),
        files=format_list(beyond, 3),
    )
    if table.is_full_acid:
        note = note.followed_by(NO_DELETES)
    if any(delta.name.startswith("delete_delta_") and delta.is_of_a_statement for delta in folder.unmerged):
        note = note.followed_by(Note("bucket_files_with_deletes", command=_minor(table)))
    yield note


def _minor(table: Table) -> str:
    partition = ("--partition", table.parts[-1].name) if table.keys else ()
    return command("bdops hive compact", table.full_name, *partition, "--minor")


def first_rows(table: Table, part: Part, count: int) -> str:
    """Return a query for each row's file and the bucket in which Hive looks for it (two hashes since HIVE-18910)."""
    function = "hash" if table.old_hash or table.before_3 else "murmur_hash"
    columns = ", ".join(map(statements.quoted, table.bucket_columns))
    # A NULL may have been written and hashed as the string that represents it.
    has_null = " OR ".join(f"{statements.quoted(name)} IS NULL" for name in table.bucket_columns)
    bucket = f"if({has_null}, NULL, ({function}({columns}) & 2147483647) % {table.buckets})"
    return statements.first_rows(table, part, count, columns=f"INPUT__FILE__NAME, {bucket}")


def misplaced(table: Table, rows: Sequence[Sequence[Any]]) -> Iterator[Note]:
    """Evaluate the result of `first_rows`."""
    if wrong := sum(_bucket_of(file or "") not in (None, bucket) for file, bucket in rows if bucket is not None):
        note = Note("rows_in_wrong_bucket", count=wrong, verb="is" if wrong == 1 else "are")
        yield note.followed_by(
            None if table.old_hash else "Files of Hive 2 fit only a table with `bucketing_version` 1."
        )
