"""Compare two trees of any size by joining them in a temporary SQLite database."""

from __future__ import annotations

import hashlib
import sqlite3
from collections.abc import Iterable, Iterator
from contextlib import closing, contextmanager
from dataclasses import asdict, dataclass, field

from bdops.components.zk.operations.job_marker import PREFIX
from bdops.components.zk.snapshots.format import SYSTEM, Acl, Node
from bdops.core.report import Column, Report, Table
from bdops.errors import OperationFailed

CACHE_KB = 8192
LEASE = f"/{PREFIX}".encode()
_ACL_LETTERS = ((1, "r"), (2, "w"), (4, "c"), (8, "d"), (16, "a"))
_COLUMNS = "path, bytes, data, acl, kind, mzxid"


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """A znode that differs. `change` is "added", "removed", or any of "data", "acl" and "kind"."""

    path: str
    change: str
    kind: str
    bytes_before: int | None = None
    bytes_after: int | None = None
    acl_before: str | None = None
    acl_after: str | None = None
    mzxid_after: str | None = None


@dataclass(slots=True, kw_only=True)
class Totals:
    """The znode counts of both trees, and the differences read so far by type of change."""

    before: int = 0
    after: int = 0
    changes: dict[str, int] = field(default_factory=dict)

    @property
    def all(self) -> int:
        return sum(self.changes.values())


@dataclass(frozen=True, slots=True)
class TreeDiff:
    """Two loaded trees and their names. `differences` streams the result in path order."""

    connection: sqlite3.Connection
    totals: Totals
    names: tuple[str, str]

    def __str__(self) -> str:
        """Summarize the comparison. Call it after reading all differences."""
        before, after = self.names
        return (
            f"{self.totals.before:,} znodes in {before}, {self.totals.after:,} in {after}; {self.totals.all:,} differ"
        )

    def report(self) -> Report:
        columns = (
            Column("path"), Column("change"), Column("kind"), Column("bytes_before", "before", unit="bytes"),
            Column("bytes_after", "after", unit="bytes"), Column("acl_before", wide=True),
            Column("acl_after", wide=True), Column("mzxid_after", wide=True),
        )  # fmt: skip
        rows = (asdict(d) for d in self.differences())
        return Report(tables=(Table(name="differences", columns=columns, rows=rows, empty="no differences"),))

    def differences(self) -> Iterator[Difference]:
        rows = self.connection.execute(
            "SELECT b.path, 'removed', b.kind, b.bytes, NULL, b.acl, NULL, NULL FROM before b"
            " WHERE NOT EXISTS (SELECT 1 FROM after a WHERE a.path = b.path)"
            " UNION ALL "
            "SELECT a.path, 'added', a.kind, NULL, a.bytes, NULL, a.acl, a.mzxid FROM after a"
            " WHERE NOT EXISTS (SELECT 1 FROM before b WHERE a.path = b.path)"
            " UNION ALL "
            "SELECT a.path, trim((CASE WHEN a.data IS NOT b.data THEN 'data ' ELSE '' END)"
            " || (CASE WHEN a.acl != b.acl THEN 'acl ' ELSE '' END)"
            " || (CASE WHEN a.kind != b.kind THEN 'kind' ELSE '' END)), a.kind, b.bytes, a.bytes, b.acl, a.acl, a.mzxid"
            " FROM after a JOIN before b ON a.path = b.path"
            " WHERE a.data IS NOT b.data OR a.acl != b.acl OR a.kind != b.kind"
            " ORDER BY 1"
        )
        for path, change, kind, bytes_before, bytes_after, acl_before, acl_after, mzxid in rows:
            self.totals.changes[change] = self.totals.changes.get(change, 0) + 1
            yield Difference(
                path=path.decode("utf-8", "replace") or "/",
                change=change,
                kind=kind,
                bytes_before=bytes_before,
                bytes_after=bytes_after,
                acl_before=acl_before,
                acl_after=acl_after,
                mzxid_after=None if mzxid is None else f"{mzxid:#x}",
            )


@contextmanager
def diff_trees(
    before: Iterable[Node],
    after: Iterable[Node],
    *,
    root: str = "/",
    ephemerals: bool = False,
    names: tuple[str, str] = ("the first", "the second"),
) -> Iterator[TreeDiff]:
    """Compare two trees at and below `root`. Raise OperationFailed if the temporary database fails.

    ZooKeeper's own znodes are skipped, and so are ephemeral znodes unless `ephemerals` is set.
    """
    # An empty name creates a temporary file that is deleted with the connection.
    with closing(sqlite3.connect("")) as connection:
        try:
            yield TreeDiff(connection, _load_trees(connection, before, after, root, ephemerals), names)
        except sqlite3.Error as e:
            raise OperationFailed(
                f"the trees cannot be compared: {e}",
                hint="Both trees go into a temporary file. Set SQLITE_TMPDIR to a directory with more space.",
                code="ZK_DIFF_FAILED",
            ) from None


def _load_trees(
    connection: sqlite3.Connection, before: Iterable[Node], after: Iterable[Node], root: str, ephemerals: bool
) -> Totals:
    connection.execute(f"PRAGMA cache_size = -{CACHE_KB}")
    connection.execute("PRAGMA temp_store = FILE")
    connection.execute("PRAGMA journal_mode = OFF")
    counts: dict[str, int] = {}
    # Load the later tree first: it may come from a server, which would time out while a file is read.
    for table, nodes in (("after", after), ("before", before)):
        connection.execute(
            f"CREATE TABLE {table} (path BLOB PRIMARY KEY, bytes INT, data BLOB, acl TEXT, kind TEXT, mzxid INT)"
            " WITHOUT ROWID"
        )
        loaded = connection.executemany(
            f"INSERT INTO {table} ({_COLUMNS}) VALUES (?, ?, ?, ?, ?, ?)", _rows(subtree_nodes(nodes, root), ephemerals)
        )
        counts[table] = loaded.rowcount
    return Totals(before=counts["before"], after=counts["after"])


def subtree_nodes(nodes: Iterable[Node], root: str) -> Iterator[Node]:
    """Yield the znodes at and below `root`, except ZooKeeper's own znodes and the bdops lease."""
    top = root.strip("/").encode()
    top = b"/" + top if top else b""
    for node in nodes:
        own = node.path == SYSTEM.rstrip(b"/") or node.path.startswith(SYSTEM) or LEASE in node.path
        if not own and (node.path == top or node.path.startswith(top + b"/")):
            yield node


def _rows(nodes: Iterable[Node], ephemerals: bool) -> Iterator[tuple[bytes, int, bytes | None, str, str, int]]:
    for node in nodes:
        if node.ephemeral and not ephemerals:
            continue
        # Store a digest, because the data can be a megabyte.
        data = hashlib.blake2b(node.data, digest_size=16).digest() if node.data else None
        yield node.path, len(node.data or b""), data, acl_text(node.acl), node.kind, node.mzxid


def acl_text(acl: Iterable[Acl]) -> str:
    """Format an ACL in a stable order, such as `digest:ops:...:r, world:anyone:rwcda`."""
    return ", ".join(sorted(f"{a.scheme}:{a.id}:{''.join(c for bit, c in _ACL_LETTERS if a.perms & bit)}" for a in acl))
