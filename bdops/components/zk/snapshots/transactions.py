"""Read ZooKeeper's transaction logs and collect their changes to a snapshot's tree.

The layout follows FileTxnLog and SerializeUtils (ZooKeeper 3.4 to 3.9): a header, transactions with an Adler-32 and an
end marker each, and zero padding. The effects follow DataTree.processTxn. Transactions set absolute values, so
replaying one that the snapshot already contains is harmless.
"""

from __future__ import annotations

import struct
import zlib
from collections.abc import Iterator
from dataclasses import dataclass, field

from bdops.components.zk.snapshots.format import CONTAINER, MAX_FIELD_BYTES, Acl, Damaged, Node, Stream

MAGIC = b"ZKLG"
END = b"B"
CHUNK_BYTES = 1 << 20
CREATE, DELETE, SET_DATA, SET_ACL, MULTI, CREATE_2, RECONFIG = 1, 2, 5, 7, 14, 15, 16
CREATE_CONTAINER, DELETE_CONTAINER, CREATE_TTL, OPEN_SESSION, CLOSE_SESSION, ERROR = 19, 20, 21, -10, -11, -1
"""ZooDefs.OpCode."""
TTL = -1 << 56
"""The highest byte of a TTL znode's owner; the rest is its time (EphemeralType)."""
_HEADER = struct.Struct(">qiqqi")
"""TxnHeader: session ID, cxid, zxid, time and type."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Transaction:
    """One log entry. `kind` is an OpCode, and `body` is the serialized record."""

    zxid: int
    session: int
    time_ms: int
    kind: int
    body: bytes


def transactions(stream: Stream) -> Iterator[Transaction]:
    """Yield the complete transactions of a log. Raise Damaged if the file is not a transaction log."""
    buffer, at = _filled(stream, b"", 0, 16)
    if not buffer.strip(b"\0"):
        return  # The log was just created.
    if not buffer.startswith(MAGIC):
        raise Damaged(f"not a ZooKeeper transaction log: it begins with {buffer[:4].hex()}")
    at = 16
    while True:
        buffer, at = _filled(stream, buffer, at, 12)
        if len(buffer) - at < 12:
            return
        checksum, length = struct.unpack_from(">qi", buffer, at)
        if not 0 < length <= MAX_FIELD_BYTES:
            return
        buffer, at = _filled(stream, buffer, at, 12 + length + 1)
        end = at + 12 + length
        body = buffer[at + 12 : end]
        if buffer[end : end + 1] != END or zlib.adler32(body) != checksum:
            return
        at = end + 1
        session, _, zxid, time_ms, kind = _HEADER.unpack_from(body)
        yield Transaction(zxid=zxid, session=session, time_ms=time_ms, kind=kind, body=body[_HEADER.size :])


def _filled(stream: Stream, buffer: bytes, at: int, wanted: int) -> tuple[bytes, int]:
    """Return a buffer with `wanted` bytes from `at` on, unless the stream ends first, and their offset."""
    if len(buffer) - at >= wanted:
        return buffer, at
    parts, have = [buffer[at:]], len(buffer) - at
    while have < wanted and (part := stream.read(max(CHUNK_BYTES, wanted - have))):
        parts.append(part)
        have += len(part)
    return b"".join(parts), 0


class _Fields:
    """Reads the fields of a transaction in order."""

    def __init__(self, body: bytes) -> None:
        self._body, self._at = body, 0

    def number(self) -> int:
        (value,) = struct.unpack_from(">i", self._body, self._at)
        self._at += 4
        return int(value)

    def long(self) -> int:
        (value,) = struct.unpack_from(">q", self._body, self._at)
        self._at += 8
        return int(value)

    def flag(self) -> bool:
        self._at += 1
        return self._body[self._at - 1] != 0

    def buffer(self) -> bytes | None:
        length = self.number()
        if length < 0:
            return None
        self._at += length
        if self._at > len(self._body):
            raise Damaged("a transaction is truncated")
        return self._body[self._at - length : self._at]

    def text(self) -> bytes:
        return self.buffer() or b""

    def path(self) -> bytes:
        """Read a path. The root becomes empty, as in a snapshot."""
        path = self.text()
        return b"" if path == b"/" else path

    def acl(self) -> tuple[Acl, ...]:
        return tuple(
            Acl(self.number(), self.text().decode(), self.text().decode()) for _ in range(max(0, self.number()))
        )


@dataclass(frozen=True, slots=True)
class Written:
    data: bytes | None
    mzxid: int
    mtime_ms: int
    version: int


@dataclass(slots=True)
class Changes:
    """The changes that transactions make to a snapshot's tree.

    sessions, ephemerals: each session's timeout and each ephemeral znode's owner, starting from the snapshot's.
    created, deleted: the znodes that were created or recreated, and the paths that were deleted.
    written, acl_changes: the new data and the new ACL (with its version) of znodes in the snapshot.
    children: the new cversion and pzxid of parents in the snapshot.
    """

    sessions: dict[int, int]
    ephemerals: dict[bytes, int]
    last_zxid: int
    created: dict[bytes, Node] = field(default_factory=dict)
    deleted: set[bytes] = field(default_factory=set)
    written: dict[bytes, Written] = field(default_factory=dict)
    acl_changes: dict[bytes, tuple[tuple[Acl, ...], int]] = field(default_factory=dict)
    children: dict[bytes, tuple[int, int]] = field(default_factory=dict)
    _owned: dict[int, set[bytes]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        for path, owner in self.ephemerals.items():
            self._owned.setdefault(owner, set()).add(path)

    def play(self, transaction: Transaction) -> None:
        """Apply a transaction unless it is already included. Raise Damaged if one is missing or unreadable."""
        if transaction.zxid <= self.last_zxid:
            return
        # Zxids are consecutive, and start at 1 in each epoch.
        if transaction.zxid != self.last_zxid + 1 and transaction.zxid & 0xFFFFFFFF != 1:
            raise Damaged(f"a log is missing: transaction {transaction.zxid:#x} comes after {self.last_zxid:#x}")
        try:
            if transaction.kind == MULTI:
                self._multi(transaction)
            else:
                self._apply(transaction, transaction.kind, _Fields(transaction.body))
        except (struct.error, IndexError, UnicodeDecodeError) as e:
            raise Damaged(f"transaction {transaction.zxid:#x} cannot be read: {e}") from None
        self.last_zxid = transaction.zxid

    def _multi(self, transaction: Transaction) -> None:
        fields = _Fields(transaction.body)
        parts = [(fields.number(), fields.buffer() or b"") for _ in range(fields.number())]
        if any(kind == ERROR for kind, _ in parts):
            return  # One failed operation cancels all of them.
        for kind, body in parts:
            self._apply(transaction, kind, _Fields(body))

    def _apply(self, transaction: Transaction, kind: int, fields: _Fields) -> None:
        if kind in (CREATE, CREATE_2, CREATE_CONTAINER, CREATE_TTL):
            self._create(transaction, kind, fields)
        elif kind in (DELETE, DELETE_CONTAINER):
            self._delete(fields.path(), transaction.zxid)
        elif kind in (SET_DATA, RECONFIG):
            self._set_data(transaction, fields)
        elif kind == SET_ACL:
            self._set_acl(fields)
        elif kind == OPEN_SESSION:
            self.sessions[transaction.session] = fields.number()
        elif kind == CLOSE_SESSION:
            self._close_session(transaction)

    def _create(self, transaction: Transaction, kind: int, fields: _Fields) -> None:
        path, data, acl = fields.path(), fields.buffer(), fields.acl()
        ephemeral = fields.flag() if kind in (CREATE, CREATE_2) else False
        cversion = fields.number()
        owner = transaction.session if ephemeral else 0
        if kind == CREATE_CONTAINER:
            owner = CONTAINER
        elif kind == CREATE_TTL:
            owner = TTL | fields.long()
        zxid, at = transaction.zxid, transaction.time_ms
        self._forget(path)
        self.deleted.discard(path)
        self.created[path] = Node(path, data, acl, zxid, zxid, zxid, at, at, 0, 0, 0, owner)
        if ephemeral:
            self.ephemerals[path] = owner
            self._owned.setdefault(owner, set()).add(path)
        self._note_child(path, cversion, zxid)

    def _delete(self, path: bytes, zxid: int) -> None:
        self._forget(path)
        self.deleted.add(path)
        self._note_child(path, 0, zxid)

    def _forget(self, path: bytes) -> None:
        for known in (self.created, self.written, self.acl_changes, self.children):
            known.pop(path, None)
        if owner := self.ephemerals.pop(path, 0):
            self._owned[owner].discard(path)

    def _note_child(self, path: bytes, cversion: int, zxid: int) -> None:
        """Update the parent's cversion and pzxid."""
        parent = path.rpartition(b"/")[0]
        if node := self.created.get(parent):
            node.cversion, node.pzxid = max(node.cversion, cversion), max(node.pzxid, zxid)
        else:
            before = self.children.get(parent, (0, 0))
            self.children[parent] = (max(before[0], cversion), max(before[1], zxid))

    def _set_data(self, transaction: Transaction, fields: _Fields) -> None:
        path, data, version = fields.path(), fields.buffer(), fields.number()
        if node := self.created.get(path):
            node.data, node.mzxid, node.mtime_ms, node.version = data, transaction.zxid, transaction.time_ms, version
        else:
            self.written[path] = Written(data, transaction.zxid, transaction.time_ms, version)

    def _set_acl(self, fields: _Fields) -> None:
        path, acl, aversion = fields.path(), fields.acl(), fields.number()
        if node := self.created.get(path):
            node.acl, node.aversion = acl, aversion
        else:
            self.acl_changes[path] = (acl, aversion)

    def _close_session(self, transaction: Transaction) -> None:
        self.sessions.pop(transaction.session, None)
        for path in sorted(self._owned.pop(transaction.session, ())):
            self.ephemerals.pop(path, None)
            self._delete(path, transaction.zxid)
