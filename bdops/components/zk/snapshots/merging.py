"""Merge a snapshot and the transaction logs after it into one snapshot in ZooKeeper's format.

The snapshot is streamed twice: once for the sessions and their znodes, and once to rewrite it.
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
"""The reference of the open ACL, which is not stored in the table (ReferenceCountedACLCache)."""
CHUNK_BYTES = 1 << 18
StreamOpener = Callable[[], AbstractContextManager[Stream]]


def merge_logs(snapshot: StreamOpener, logs: Sequence[StreamOpener], *, since: int, until: int) -> Iterator[bytes]:
    """Yield, in chunks, a snapshot of the tree after transaction `until`.

    `snapshot` was started after transaction `since`. Raise Damaged if a file is unreadable or the logs end too early.
    """
    if since > until:
        raise Damaged(f"it was started after transaction {since:#x}, but the server is at {until:#x}")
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
    # An election starts a new epoch, whose transaction 0 is never logged.
    if changes.last_zxid < until and until & 0xFFFFFFFF:
        raise Damaged(f"its logs end at transaction {changes.last_zxid:#x}, but the server is at {until:#x}")
    with snapshot() as stream:
        yield from _with_seal(_serialize(SnapshotReader(stream), changes))


def new_tree() -> bytes:
    """Return the snapshot of a server without transactions, as DataTree's constructor builds it in 3.4."""
    open_to_all = (Acl(31, "world", "anyone"),)
    acls = _Acls((), ())
    nodes = [Node(path, b"", open_to_all, *[0] * 9) for path in (b"", b"/zookeeper", b"/zookeeper/quota")]
    head = struct.pack(">iiqi", MAGIC, VERSION, -1, 0) + acls.table
    return b"".join(_with_seal([head, *(_node(node, acls) for node in nodes), _text(b"/")]))


def _serialize(reader: SnapshotReader, changes: Changes) -> Iterator[bytes]:
    """Yield the file without its final seal."""
    nodes = iter(_apply_changes(reader, changes))
    first = next(nodes)  # The reader has the ACL table only after the first znode.
    acls = _Acls(
        reader.acls, (*(n.acl for n in changes.created.values()), *(a for a, _ in changes.acl_changes.values()))
    )
    yield struct.pack(">iiq", MAGIC, VERSION, -1)
    yield struct.pack(">i", len(changes.sessions))
    yield b"".join(struct.pack(">qi", *session) for session in changes.sessions.items())
    yield acls.table
    for node in chain([first], nodes):
        yield _node(node, acls)
    yield _text(b"/")


def _apply_changes(snapshot: Iterable[Node], changes: Changes) -> Iterator[Node]:
    """Yield the updated znodes in depth-first order."""
    new: dict[bytes, list[Node]] = {}
    for node in changes.created.values():
        new.setdefault(node.path.rpartition(b"/")[0], []).append(node)

    def with_new_below(node: Node) -> Iterator[Node]:
        stack = [node]
        while stack:
            yield (current := stack.pop())
            stack += new.get(current.path, ())

    for node in snapshot:
        if node.path in changes.deleted or node.path in changes.created:
            continue
        if written := changes.written.get(node.path):
            node.data, node.version = written.data, written.version
            node.mzxid, node.mtime_ms = written.mzxid, written.mtime_ms
        if acl_change := changes.acl_changes.get(node.path):
            node.acl, node.aversion = acl_change
        if children := changes.children.get(node.path):
            node.cversion, node.pzxid = max(node.cversion, children[0]), max(node.pzxid, children[1])
        yield from with_new_below(node)


@dataclass(frozen=True, slots=True, init=False)
class _Acls:
    """The ACL table of the new file, and each ACL's number in it."""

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


def _with_seal(parts: Iterable[bytes]) -> Iterator[bytes]:
    """Yield the parts in larger chunks, followed by their checksum."""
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
