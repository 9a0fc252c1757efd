"""Whether a table's rows are in the buckets that it declares. Pure.

An ALTER changes no file, and a table over older files takes them on trust. A filter on the bucket column then reads
only one bucket (`hive.tez.bucket.pruning`), and misses rows without an error.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import PurePosixPath
from typing import Any

from bdops.components.hive.tables import statements
from bdops.components.hive.tables.facts import Part, Table
from bdops.components.hive.tables.listing import Entry, Folder
from bdops.core.shell import command
from bdops.core.units import format_list, plural

NO_DELETES = "Run no UPDATE, DELETE or MERGE: reads can fail after those, or show deleted rows"
_NUMBER = re.compile(r"(\d{6})_\d|bucket_(\d+)")
_REMEDY = "Lookups and joins can miss rows. INSERT all rows into a new table, with no filter on a bucket column"


def applies(table: Table, part: Part) -> bool:
    """Not to a partition that declares another number: Hive reads all its files, and `definition` notes it."""
    return bool(table.bucket_columns) and table.other_storage.get(part.name, table.storage).buckets == table.buckets


def can_hash(table: Table) -> bool:
    """In Hive 4.0.1, the hash of a BINARY that is read differs from the one by which it was written."""
    return not any("binary" in table.columns.get(name, "") for name in table.bucket_columns)


def _bucket_of(path: str) -> int | None:
    """None for a file that Hive did not name."""
    found = _NUMBER.match(PurePosixPath(path).name)
    return int(found[1] or found[2]) if found else None


def surplus_files(table: Table, folder: Folder, below: Iterable[Entry]) -> Iterator[str]:
    """A note on files of more buckets than it has. `folder` is that of its last part, and `below` all in it."""
    replaced = folder.replaced if table.transactional else set()
    read = [one.name for one in below if not one.is_folder and not re.search(r"(?:^|/)[._]", one.name)]
    read = [name for name in read if name.partition("/")[0] not in replaced]
    beyond = [name for name in read if (_bucket_of(name) or 0) >= table.buckets]
    if not beyond or not applies(table, table.parts[-1] if table.parts else Part()):
        return
    said = (
        f"{table.full_name} has {plural(table.buckets, 'bucket')}, and files of more: {format_list(beyond, 3)}. "
        f"Was the number altered, or are they from another table? {_REMEDY}"
    )
    if table.is_full_acid:
        said += f". {NO_DELETES}"
    if any(one.name.startswith("delete_delta_") and one.is_of_a_statement for one in folder.unmerged):
        said += (
            f". It has had some already: keep a copy of its folder, and run `{_minor(table)}`. "
            "Does that find too few files? Then INSERT a marked row twice, run it again, and leave these rows out of "
            "the copy. Copy the rows only after the deltas are merged"
        )
    yield said


def _minor(table: Table) -> str:
    partition = ("--partition", table.parts[-1].name) if table.keys else ()
    return command("bdops hive compact", table.full_name, *partition, "--minor")


def first_rows(table: Table, part: Part, count: int) -> str:
    """For each row its file, and the bucket in which Hive looks for it (HIVE-18910 brought the second hash)."""
    function = "hash" if table.old_hash or table.before_3 else "murmur_hash"
    columns = ", ".join(map(statements.quoted, table.bucket_columns))
    # A NULL may have been written, and hashed, as the text that stands for it.
    has_null = " OR ".join(f"{statements.quoted(name)} IS NULL" for name in table.bucket_columns)
    bucket = f"if({has_null}, NULL, ({function}({columns}) & 2147483647) % {table.buckets})"
    return statements.first_rows(table, part, count, columns=f"INPUT__FILE__NAME, {bucket}")


def misplaced(table: Table, rows: Sequence[Sequence[Any]]) -> Iterator[str]:
    """`rows` are the answer to `first_rows`."""
    if wrong := sum(_bucket_of(file or "") not in (None, bucket) for file, bucket in rows if bucket is not None):
        yield (
            f"{wrong} {'is' if wrong == 1 else 'are'} in the file of another bucket. Were its buckets altered, "
            "or were the files copied or loaded there? "
            + "Files of Hive 2 fit only a table with `bucketing_version` 1. " * (not table.old_hash)
            + _REMEDY
        )
