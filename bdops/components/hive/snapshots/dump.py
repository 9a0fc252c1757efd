"""The parts of a metastore dump that are the same for PostgreSQL and MySQL."""

from __future__ import annotations

import select
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from bdops.components.hive.settings import Database
from bdops.core.units import format_duration, format_size
from bdops.errors import BdopsError

SILENT_S = 900.0
CHUNK_BYTES = 1 << 20
RESTORED, OWNER = "metastore", "restorer"
"""The database and user of a restore test. A dump can contain code, so that user has no other privileges."""
NOT_RESTORED = "look at this machine's disk, and compare `database.bin_dir` with the version of your database"
SCHEMA = r'[a-z_][a-z0-9_$]*|(?:"[^"\n]*")+'
"""Matches a schema name as pg_dump writes it. The name goes into SQL, so nothing else may match."""
COUNTED = ("DBS", "TBLS", "PARTITIONS", "SDS", "COLUMNS_V2", "TABLE_PARAMS", "PARTITION_PARAMS")
"""The tables that a restore test compares. A starting metastore does not write to them."""
NEEDED = (*COUNTED, "SERDES", "SERDE_PARAMS", "CDS", "PARTITION_KEYS", "PARTITION_KEY_VALS", "SEQUENCE_TABLE")


@dataclass(frozen=True, slots=True, kw_only=True)
class Contents:
    """A summary of a dump. `rows` has the counts of the COUNTED tables, which are in `schema` after a restore.

    `outside_transaction` lists non-transactional tables, which may be from another moment than the rest.
    `other_schemas` also have metastore tables. `missing` lists the NEEDED tables that the dump lacks.
    """

    schema: str
    schema_version: str | None
    notification_id: int | None
    rows: Mapping[str, int]
    outside_transaction: Sequence[str] = ()
    other_schemas: Sequence[str] = ()
    missing: Sequence[str] = ()

    @property
    def lacks(self) -> list[str]:
        """The tables and rows that are missing.

        A metastore that creates tables on demand may lack some legitimately.
        """
        missing = [f"the table {name}" for name in self.missing]
        missing += [] if self.schema_version else ["a row in VERSION"]
        of_tables = ("SDS", "COLUMNS_V2") if self.rows.get("TBLS") else ()
        missing += [f"a row in {name}" for name in of_tables if self.rows.get(name) == 0]
        return missing + ([] if self.rows["DBS"] else ["a row in DBS"])


@dataclass(frozen=True, slots=True, kw_only=True)
class Setup:
    """A temporary database server: its superuser login, the command that initializes it (`first`), and its own."""

    database: Database
    first: Sequence[str]
    server: Sequence[str]


@dataclass(frozen=True, slots=True)
class Restored:
    """A restored database with OWNER's login. `left_out` lists objects that failed and that no metastore needs."""

    database: Database
    left_out: Sequence[str] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Driver:
    """A JDBC driver class and URL. `jar` is None if Hive's own jars include it."""

    name: str
    url: str
    jar: Path | None = None


def output(
    argv: Sequence[str], env: Mapping[str, str], failed: Callable[[str], BdopsError], report_size: Callable[[int], None]
) -> Iterator[bytes]:
    """Stream a program's output, and pass the byte count to `tell`. The program is killed when the reader stops."""
    with (
        tempfile.TemporaryFile() as errors,
        subprocess.Popen(
            argv,
            env=env,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=errors,
            bufsize=0,
            start_new_session=True,
        ) as child,
    ):
        assert child.stdout
        size = silent_s = 0
        try:
            while silent_s < SILENT_S:
                report_size(size)
                if not select.select([child.stdout], [], [], 1)[0]:
                    silent_s += 1
                elif part := child.stdout.read(CHUNK_BYTES):
                    size, silent_s = size + len(part), 0
                    yield part
                elif child.wait():
                    errors.seek(0)
                    raise failed(errors.read().decode(errors="replace"))
                else:
                    return
            raise failed(f"no output for {format_duration(SILENT_S)}")
        finally:
            child.kill()


def dump_output(
    argv: Sequence[str], env: Mapping[str, str], failed: Callable[[str], BdopsError], waiting: Callable[[str], None]
) -> Iterator[bytes]:
    """Stream the output of a dump program, and report its progress."""
    return output(argv, env, failed, lambda size: waiting(f"the dump: {format_size(size)}"))


def contents_of(schema: str, counts: Mapping[str, int], first: Mapping[str, Mapping[str, str]]) -> Contents | None:
    """Summarize a dump from each table's row count and first row, by upper-case name. Return None without DBS."""
    if "DBS" not in counts:
        return None
    next_event = first.get("NOTIFICATION_SEQUENCE", {}).get("NEXT_EVENT_ID")
    return Contents(
        schema=schema,
        schema_version=first.get("VERSION", {}).get("SCHEMA_VERSION"),
        notification_id=int(next_event) - 1 if next_event else None,
        rows={table: count for table, count in counts.items() if table in COUNTED},
        missing=tuple(name for name in NEEDED if name not in counts),
    )
