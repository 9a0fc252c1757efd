"""A snapshot and the transactions after it, as one snapshot in ZooKeeper's own format. Pure but for reading.

The snapshot is read twice and never held: once for the sessions and their znodes, once to be written anew.
"""

from __future__ import annotations

import struct
import zlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from itertools import chain

from bdops.components.zk.snapshots.format import (
    MAGIC,
    STAT,
    VERSION,
    Acl,
    Damaged,
    Node,
    SnapshotReader,
    Stream,
)
from bdops.components.zk.snapshots.transactions import Changes, transactions

OPEN_ACL = -1
"""The reference of "anyone may do anything", which is in no table (ReferenceCountedACLCache)."""
CHUNK_BYTES = 1 << 18
Opened = Callable[[], AbstractContextManager[Stream]]


def merged(snapshot: Opened, logs: Sequence[Opened], *, since: int, until: int) -> Iterator[bytes]:
    """The tree after transaction `until`, in pieces: `snapshot`, begun after transaction `since`, with the logs on top.

    Raises Damaged when something cannot be read, or when the logs end too early.
    """
    if since > until:
        raise Damaged(f"it was begun after transaction {since:#x}, and the server is at {until:#x}")
    with snapshot() as stream:
        reader = SnapshotReader(stream)
        ephemerals = {node.path: node.owner for node in reader if node.ephemeral}
    changes = Changes(dict(reader.session_timeouts), ephemerals, since)
    for log in logs:
        with log() as stream:
            for transaction in transactions(stream):
                if transaction.zxid > until:
                    break
                changes.play(transaction)
    # An election begins a new epoch, whose transaction 0 is in no log.
    if changes.last_zxid < until and until & 0xFFFFFFFF:
        raise Damaged(f"its logs end at transaction {changes.last_zxid:#x}, and the server is at {until:#x}")
    with snapshot() as stream:
        yield from _sealed(_written(SnapshotReader(stream), changes))


def new_tree() -> bytes:
    """The snapshot of a server that has no transaction yet (3.4: the constructor of DataTree)."""
    open_to_all = (Acl(31, "world", "anyone"),)
    acls = _Acls((), ())
    nodes = [Node(path, b"", open_to_all, *[0] * 9) for path in (b"", b"/zookeeper", b"/zookeeper/quota")]
    head = struct.pack(">iiqi", MAGIC, VERSION, -1, 0) + acls.table
    return b"".join(_sealed([head, *(_node(node, acls) for node in nodes), _text(b"/")]))


def _written(reader: SnapshotReader, changes: Changes) -> Iterator[bytes]:
    """All of the file but its seal."""
    nodes = iter(_changed(reader, changes))
    first = next(nodes)  # up to here the reader knows no ACLs
    acls = _Acls(reader.acls, (*(n.acl for n in changes.created.values()), *(a for a, _ in changes.guarded.values())))
    yield struct.pack(">iiq", MAGIC, VERSION, -1)
    yield struct.pack(">i", len(changes.sessions))
    yield b"".join(struct.pack(">qi", *session) for session in changes.sessions.items())
    yield acls.table
    for node in chain([first], nodes):
        yield _node(node, acls)
    yield _text(b"/")


def _changed(snapshot: Iterable[Node], changes: Changes) -> Iterator[Node]:
    """The znodes as they are by now, each after its parent and before its parent's next sibling."""
    new: dict[bytes, list[Node]] = {}
    for node in changes.created.values():
        new.setdefault(node.path.rpartition(b"/")[0], []).append(node)

    def with_new_below(node: Node) -> Iterator[Node]:
        stack = [node]
        while stack:
            yield (one := stack.pop())
            stack += new.get(one.path, ())

    for node in snapshot:
        if node.path in changes.deleted or node.path in changes.created:
            continue
        if written := changes.written.get(node.path):
            node.data, node.version = written.data, written.version
            node.mzxid, node.mtime_ms = written.mzxid, written.mtime_ms
        if guarded := changes.guarded.get(node.path):
            node.acl, node.aversion = guarded
        if children := changes.children.get(node.path):
            node.cversion, node.pzxid = max(node.cversion, children[0]), max(node.pzxid, children[1])
        yield from with_new_below(node)


@dataclass(frozen=True, slots=True, init=False)
class _Acls:
    """Each ACL by its number in the file's table."""

    numbers: Mapping[tuple[Acl, ...], int]
    table: bytes

    def __init__(self, known: Iterable[tuple[Acl, ...]], more: Iterable[tuple[Acl, ...]]) -> None:
        open_to_all = (Acl(31, "world", "anyone"),)
        each = [acl for acl in dict.fromkeys((*known, *more)) if acl != open_to_all]
        numbers = {acl: number for number, acl in enumerate(each, start=1)}
        parts = [struct.pack(">i", len(numbers))]
        for acl, number in numbers.items():
            parts.append(struct.pack(">qi", number, len(acl)))
            parts += [struct.pack(">i", a.perms) + _text(a.scheme.encode()) + _text(a.id.encode()) for a in acl]
        object.__setattr__(self, "numbers", numbers | {open_to_all: OPEN_ACL})
        object.__setattr__(self, "table", b"".join(parts))


def _node(n: Node, acls: _Acls) -> bytes:
    data = struct.pack(">i", -1) if n.data is None else _text(n.data)
    times = (n.czxid, n.mzxid, n.ctime_ms, n.mtime_ms)
    stat = STAT.pack(acls.numbers[n.acl], *times, n.version, n.cversion, n.aversion, n.owner, n.pzxid)
    return _text(n.path) + data + stat


def _text(raw: bytes) -> bytes:
    return struct.pack(">i", len(raw)) + raw


def _sealed(parts: Iterable[bytes]) -> Iterator[bytes]:
    """The parts in larger pieces, and their checksum at the end."""
    adler, waiting, size = 1, [], 0
    for part in parts:
        waiting.append(part)
        size += len(part)
        if size >= CHUNK_BYTES:
            piece = b"".join(waiting)
            adler, waiting, size = zlib.adler32(piece, adler), [], 0
            yield piece
    piece = b"".join(waiting)
    yield piece + struct.pack(">q", zlib.adler32(piece, adler)) + _text(b"/")
