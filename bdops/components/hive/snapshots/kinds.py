"""The interface that snapshots and restore tests need from each kind of database."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Protocol

from bdops.components.hive.settings import Database
from bdops.components.hive.snapshots import mysql, postgres
from bdops.components.hive.snapshots.dump import Contents, Driver, Restored, Setup
from bdops.snapshots.record import SnapshotRecord

KIND = "kind"
"""The key in a record's `state` that stores `Database.kind`."""


class Kind(Protocol):
    """A module such as postgres.py. All its functions raise BdopsError."""

    TITLE: str
    SUFFIX: str

    def dumped(self, database: Database, waiting: Callable[[str], None]) -> Iterator[bytes]:
        """Stream a consistent dump without blocking writers."""

    def read_contents(self, file: Path, database: Database) -> Contents | None:
        """Read a dump to its end, and summarize it. Return None if it has no metastore tables."""

    def require(self, bin_dir: str | None, folders: Sequence[Path]) -> None:
        """Require that this machine has the database server, and a JDBC driver for it."""

    def setup(self, folder: Path, port: int, password: Path, bin_dir: str | None) -> Setup:
        """Describe a temporary server in this directory."""

    def restore(self, database: Database, file: Path, folder: Path, schema: str, *, timeout_s: float) -> Restored:
        """Restore a dump into the temporary server of this directory. The metastore's tables are in `schema`."""

    def rows(self, database: Database, select: str, *, timeout_s: float) -> list[dict[str, Any]]:
        """Return the rows of a SELECT with double-quoted names."""

    def driver(self, database: Database, contents: Contents, folders: Sequence[Path]) -> Driver:
        """Return the JDBC driver and URL for a metastore with the jars of these directories."""


KINDS: Mapping[str, Kind] = {"postgresql": postgres, "mysql": mysql}


def kind_of(record: SnapshotRecord) -> str:
    """Return the kind of database that the snapshot was taken of. The inventory may have changed since."""
    return str(record.state.get(KIND, "postgresql"))
