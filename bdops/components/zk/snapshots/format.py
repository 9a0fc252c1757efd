"""A streaming reader for ZooKeeper's snapshot format. It holds only one znode in memory.

The layout follows FileSnap and SnapStream (ZooKeeper 3.6 to 3.9): a header, the sessions, the ACL table, the znodes
(parents first) and a seal. Since 3.6 the tree's digest follows, and since 3.9 the last applied zxid
(`serializeLastProcessedZxid.enabled`), each with its own seal. A seal is the Adler-32 of all preceding bytes.
"""

from __future__ import annotations

import struct
import zlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Protocol

MAGIC = 0x5A4B534E  # "ZKSN"
VERSION = 2
GZIP = b"\x1f\x8b"
DIGEST_VERSION = 2
CONTAINER = -(1 << 63)
"""The owner of containers (EphemeralType.CONTAINER_EPHEMERAL_OWNER)."""
TTL_BITS = 40
TTL_PREFIX = -(1 << 16)
"""The owner of a TTL znode is 0xff0000 as a signed number, followed by TTL_BITS of milliseconds (EphemeralType.TTL)."""
SYSTEM = b"/zookeeper/"
"""The prefix of ZooKeeper's own znodes (configuration and quotas), which digests exclude."""
CHUNK_BYTES = 1 << 20
MAX_FIELD_BYTES = 1 << 28
"""A longer field indicates corruption: `jute.maxbuffer` is 1 MB by default."""
MAX_ACLS = 1 << 20
"""The limit on the total number of entries in all distinct ACLs."""
MAX_ACL_TABLE_BYTES = 64 << 20
MAX_SESSIONS = 1 << 21
MAX_SNAPSHOT_BYTES = 64 << 30
"""The limit on the uncompressed size. A server must hold its whole tree in its heap."""

SEAL_BYTES = 13
_INT, _LONG = struct.Struct(">i"), struct.Struct(">q")
STAT = struct.Struct(">qqqqqiiiqq")
"""ACL reference; czxid, mzxid, ctime, mtime; version, cversion, aversion; ephemeral owner, pzxid."""
_DIGEST = struct.Struct(">qqqqqiiiq")
"""The stat fields that DigestCalculator hashes: czxid, mzxid, pzxid, ctime, mtime, the versions and the owner."""
_SESSION = struct.Struct(">qi")
_LASTING = struct.Struct(">qqi")
_TAIL = struct.Struct(">qiq")


class Damaged(ValueError):
    """The stream is not a complete snapshot. The message says what is wrong and where."""


class Stream(Protocol):
    def read(self, size: int, /) -> bytes: ...


@dataclass(frozen=True, slots=True)
class Acl:
    """One entry of an access control list. `perms` are ZooDefs.Perms: read 1, write 2, create 4, delete 8, admin 16."""

    perms: int
    scheme: str
    id: str


@dataclass(slots=True)
class Node:
    """A znode as stored in the file. `owner` is a session ID, a container or TTL marker, or 0."""

    path: bytes
    data: bytes | None
    acl: tuple[Acl, ...]
    czxid: int
    mzxid: int
    pzxid: int
    ctime_ms: int
    mtime_ms: int
    version: int
    cversion: int
    aversion: int
    owner: int
    owner_has_session: bool = field(default=False, kw_only=True)
    """Whether the snapshot lists `owner` as a session. Only this distinguishes a session of `myid` 255 from a TTL."""

    @property
    def name(self) -> str:
        """The path as text, which is `/` for the root."""
        return self.path.decode("utf-8", "replace") or "/"

    @property
    def ephemeral(self) -> bool:
        """Whether a session owns it. A session ID starts with `myid`, so it is negative from `myid` 128 on."""
        if self.owner in (0, CONTAINER):
            return False
        return self.owner_has_session or self.owner >> TTL_BITS != TTL_PREFIX

    @property
    def session(self) -> int:
        """The `ephemeralOwner` that clients see, which is 0 for containers and TTL znodes."""
        return self.owner if self.ephemeral else 0

    @property
    def digest(self) -> int:
        """ZooKeeper's digest of the znode: a CRC-32 of path, data and stat. It excludes the ACL."""
        if self.path.startswith(SYSTEM):
            return 0
        crc = zlib.crc32(self.path)
        if self.data:
            crc = zlib.crc32(self.data, crc)
        stat = _DIGEST.pack(
            self.czxid,
            self.mzxid,
            self.pzxid,
            self.ctime_ms,
            self.mtime_ms,
            self.version,
            self.cversion,
            self.aversion,
            self.owner,
        )
        return zlib.crc32(stat, crc)

    @property
    def kind(self) -> str:
        """One of "persistent", "ephemeral", "container" and "ttl N ms"."""
        if self.owner == 0:
            return "persistent"
        if self.ephemeral:
            return "ephemeral"
        return "container" if self.owner == CONTAINER else f"ttl {self.owner % (1 << TTL_BITS)} ms"


@dataclass(slots=True, kw_only=True)
class Summary:
    """The totals of a snapshot, complete once the whole file has been read.

    digest: the sum of the znodes' digests.
    stored_digest: the digest that the server recorded in the file at `digest_zxid`, if any.
    acl_digest: a sum over paths and ACLs, which ZooKeeper's digest excludes.
    lasting_digest: a sum over the path, data, ACL, version and write zxids of the non-ephemeral znodes. Unlike
        `digest`, it does not change when ephemeral children expire.
    last_zxid: the last transaction in the snapshot (None before 3.9).
    """

    znodes: int = 0
    ephemerals: int = 0
    data_bytes: int = 0
    largest_bytes: int = 0
    sessions: int = 0
    acls: int = 0
    newest_zxid: int = 0
    digest: int = 0
    acl_digest: int = 0
    lasting_digest: int = 0
    stored_digest: int | None = None
    digest_zxid: int | None = None
    last_zxid: int | None = None
    bytes: int = 0

    @property
    def digest_agrees(self) -> bool | None:
        """Whether the file matches the server's tree at the end of the write, or None if it has no digest.

        This is False if clients wrote meanwhile, because ZooKeeper does not pause for a snapshot.
        """
        if self.stored_digest is None or not self.digest_zxid:
            return None
        return self.stored_digest == self.digest

    @property
    def lasting(self) -> int:
        """The number of non-ephemeral znodes."""
        return self.znodes - self.ephemerals


@dataclass(slots=True)
class SnapshotReader:
    """Iterates over the znodes of a stream, root first. It raises Damaged, possibly only at the final checksum."""

    stream: Stream
    summary: Summary = field(default_factory=Summary)
    _buffer: bytes = b""
    _at: int = 0
    _adler: int = 1
    _unzip: zlib._Decompress | None = None
    _summed: int = 0
    _acls: Mapping[int, tuple[Acl, ...]] = field(default_factory=dict)
    _acl_texts: Mapping[int, bytes] = field(default_factory=dict)
    """The serialized ACLs, keyed by object identity because hashing an ACL for every znode is slow."""
    session_timeouts: dict[int, int] = field(default_factory=dict)
    """The timeout of each session in milliseconds. It is available once the first znode has been read."""

    def __iter__(self) -> Iterator[Node]:
        try:
            yield from self._nodes()
        except (struct.error, UnicodeDecodeError) as e:
            raise Damaged(f"at byte {self.position:,}: {e}") from None

    @property
    def position(self) -> int:
        return self.summary.bytes + self._at

    @property
    def acls(self) -> Sequence[tuple[Acl, ...]]:
        """The distinct ACLs. They are available once the first znode has been read."""
        return tuple(self._acls.values())

    def _nodes(self) -> Iterator[Node]:
        self._header()
        self._sessions()
        self._acl_table()
        total, stack = self.summary, [b""]
        while True:
            node = self._buffered_node() or self._node()
            if node is None:
                break
            path = node.path
            # Parents precede their children, so one chain of ancestors is enough.
            parent = path.rpartition(b"/")[0]
            while stack[-1] != parent and len(stack) > 1:
                stack.pop()
            if path and (stack[-1] != parent or not total.znodes):
                raise Damaged(f"{node.name} is not preceded by its parent")
            if path:
                stack.append(path)
            if node.owner:
                node.owner_has_session = node.owner in self.session_timeouts
            self._count(node)
            yield node
        if not total.znodes:
            raise Damaged("the root znode is missing")
        for name in ("digest", "acl_digest", "lasting_digest"):
            setattr(total, name, getattr(total, name) & 0xFFFFFFFFFFFFFFFF)
        self._seal("the tree")
        self._tail()

    def _header(self) -> None:
        magic, version = self._int(), self._int()
        if magic != MAGIC or version != VERSION:
            raise Damaged(f"not a ZooKeeper snapshot: it begins with {magic & 0xFFFFFFFF:08x}, version {version}")
        self._take(8)  # The database ID, which is always -1.

    def _sessions(self) -> None:
        self.summary.sessions = self._count_of("sessions", MAX_SESSIONS)
        for _ in range(self.summary.sessions):
            session, timeout_ms = _SESSION.unpack(self._take(_SESSION.size))
            self.session_timeouts[session] = timeout_ms

    def _acl_table(self) -> None:
        table: dict[int, tuple[Acl, ...]] = {-1: (Acl(31, "world", "anyone"),)}
        end, total = self.position + MAX_ACL_TABLE_BYTES, 0
        for _ in range(self._count_of("ACLs", MAX_ACLS)):
            key, entries = self._long(), max(0, self._int())
            if (total := total + entries) > MAX_ACLS:
                raise Damaged(f"its ACLs have more than {MAX_ACLS:,} entries")
            table[key] = tuple(Acl(self._int(), self._acl_text(end), self._acl_text(end)) for _ in range(entries))
        self._acls = table
        self._acl_texts = {
            id(acl): b"".join(f"{a.perms}:{a.scheme}:{a.id};".encode() for a in acl) for acl in table.values()
        }
        self.summary.acls = len(table) - 1

    def _acl_text(self, end: int) -> str:
        length = max(0, self._int())
        if self.position + length > end:
            raise Damaged(f"its ACLs take more than {MAX_ACL_TABLE_BYTES:,} bytes")
        return self._take(length).decode()

    def _buffered_node(self) -> Node | None:
        """Return the next znode if it is entirely in the buffer. This fast path covers nearly all znodes."""
        buffer, at, end = self._buffer, self._at, len(self._buffer)
        if end - at < 8:
            return None
        path_length = _INT.unpack_from(buffer, at)[0]
        data_at = at + 4 + path_length
        if path_length < 0 or data_at + 4 > end:
            return None
        length = _INT.unpack_from(buffer, data_at)[0]
        stat_at = data_at + 4 + (length if length > 0 else 0)
        if stat_at + STAT.size > end:
            return None
        path = buffer[at + 4 : data_at]
        acl, czxid, mzxid, ctime, mtime, version, cversion, aversion, owner, pzxid = STAT.unpack_from(buffer, stat_at)
        entries = self._acls.get(acl)
        if entries is None or path == b"/":
            return None
        self._at = stat_at + STAT.size
        data = None if length < 0 else buffer[data_at + 4 : stat_at]
        return Node(path, data, entries, czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, owner)

    def _node(self) -> Node | None:
        """Return the next znode, or None at the end of the tree."""
        path = self._bytes("a path")
        if path == b"/":
            return None
        length = self._int()
        data = None if length < 0 else self._take(self._checked(length, "data"))
        acl, czxid, mzxid, ctime, mtime, version, cversion, aversion, owner, pzxid = STAT.unpack(self._take(STAT.size))
        if acl not in self._acls:
            raise Damaged(f"{path.decode('utf-8', 'replace')} has ACL {acl}, which is not in the table")
        return Node(path, data, self._acls[acl], czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, owner)

    def _count(self, node: Node) -> None:
        total, path, data = self.summary, node.path, node.data or b""
        size = len(data)
        total.znodes += 1
        total.data_bytes += size
        if size > total.largest_bytes:
            total.largest_bytes = size
        if node.mzxid > total.newest_zxid or node.pzxid > total.newest_zxid:
            total.newest_zxid = max(node.mzxid, node.pzxid)
        # The sums are truncated to 64 bits once, at the end.
        total.digest += node.digest
        crc = zlib.crc32(self._acl_texts[id(node.acl)], zlib.crc32(path))
        total.acl_digest += crc
        if node.owner and node.ephemeral:
            total.ephemerals += 1
        elif not path.startswith(SYSTEM):
            total.lasting_digest += zlib.crc32(
                _LASTING.pack(node.czxid, node.mzxid, node.version), zlib.crc32(data, crc)
            )

    def _tail(self) -> None:
        total = self.summary
        # With `zookeeper.digest.enabled=false`, a server writes only the zxid, which is shorter.
        if self._fill(_TAIL.size + SEAL_BYTES):
            zxid, version, digest = _TAIL.unpack(self._take(_TAIL.size))
            self._seal("the digest")
            if version == DIGEST_VERSION:
                total.digest_zxid, total.stored_digest = zxid, digest & 0xFFFFFFFFFFFFFFFF
        if self._more():
            total.last_zxid = self._long()
            self._seal("the last zxid")
        if self._more():
            raise Damaged(f"unexpected bytes follow its end, at {self.position:,}")
        total.bytes, self._at, self._buffer = self.position, 0, b""

    def _seal(self, what: str) -> None:
        computed = self._checksum()
        stored = self._long()
        if stored != computed:
            raise Damaged(f"the checksum after {what} is {stored & 0xFFFFFFFF:08x}, but the data has {computed:08x}")
        if self._bytes("a seal") != b"/":
            raise Damaged(f"the seal after {what} is not terminated")

    def _checksum(self) -> int:
        self._adler = zlib.adler32(memoryview(self._buffer)[self._summed : self._at], self._adler)
        self._summed = self._at
        return self._adler

    def _fill(self, wanted: int) -> bool:
        """Buffer `wanted` bytes. Return False if the stream ends first."""
        if len(self._buffer) - self._at >= wanted:
            return True
        self._checksum()
        self.summary.bytes += self._at
        if self.summary.bytes > MAX_SNAPSHOT_BYTES:
            raise Damaged(f"it is larger than {MAX_SNAPSHOT_BYTES:,} bytes")
        parts = [self._buffer[self._at :]]
        have = len(parts[0])
        while have < wanted:
            part = self._more_bytes()
            if not part:
                break
            parts.append(part)
            have += len(part)
        self._buffer, self._at, self._summed = b"".join(parts), 0, 0
        return have >= wanted

    def _more_bytes(self) -> bytes:
        """Return the next bytes, decompressed if the server had `snapshot.compression.method=gz`."""
        while True:
            part = (self._unzip and self._unzip.unconsumed_tail) or self.stream.read(CHUNK_BYTES)
            if self._unzip is None and self.position == 0 and not self._buffer and part.startswith(GZIP):
                self._unzip = zlib.decompressobj(16 + zlib.MAX_WBITS)
            if self._unzip is None:
                return part
            try:
                plain = self._unzip.decompress(part, CHUNK_BYTES)
            except zlib.error as e:
                raise Damaged(f"it cannot be decompressed: {e}") from None
            if plain or not part or self._unzip.eof:
                return plain

    def _more(self) -> bool:
        return self._fill(1)

    def _take(self, size: int) -> bytes:
        if len(self._buffer) - self._at < size and not self._fill(size):
            raise Damaged(f"it is truncated after {self.summary.bytes + len(self._buffer):,} bytes")
        at = self._at
        self._at = at + size
        return self._buffer[at : at + size]

    def _int(self) -> int:
        return int(_INT.unpack(self._take(4))[0])

    def _long(self) -> int:
        return int(_LONG.unpack(self._take(8))[0])

    def _checked(self, length: int, what: str) -> int:
        if length > MAX_FIELD_BYTES:
            raise Damaged(f"{what} of {length:,} bytes at byte {self.position:,} is implausibly long")
        return length

    def _bytes(self, what: str) -> bytes:
        length = self._int()
        return self._take(self._checked(length, what)) if length > 0 else b""

    def _count_of(self, what: str, limit: int) -> int:
        number = self._int()
        if not 0 <= number <= limit:
            raise Damaged(f"{number:,} {what} is an implausible count")
        return number


def summarize(stream: Stream) -> Summary:
    """Read a whole snapshot and return its totals. Raise Damaged if it is invalid."""
    reader = SnapshotReader(stream)
    for _ in reader:
        pass
    return reader.summary
