"""Builders for ZooKeeper snapshots, exports and their records."""

from __future__ import annotations

import struct
import zlib
from datetime import UTC, datetime
from pathlib import Path

from hypothesis import strategies as st

from bdops.components.zk.snapshots.format import Acl, Node
from bdops.components.zk.snapshots.logical import Exported, export_lines
from bdops.snapshots.planning import RequestInfo
from bdops.snapshots.record import SnapshotRecord


def exported(nodes: list[Node], root: str = "/") -> tuple[str, Exported]:
    totals = Exported()
    return b"".join(export_lines(nodes, root, "test", totals)).decode(), totals


ASKED = RequestInfo("anna", None, datetime(2026, 3, 1, 4, 5, 6, tzinfo=UTC))


RECORD = SnapshotRecord(
    id="one",
    destination="/backup",
    what=(),
    taken_at=ASKED.at,
    status="complete",
    state={"zxid": "0x1", "znodes": 1200},
)


SMALL = (Path(__file__).parents[2] / "unit/components/zk/data/small.zksnap").read_bytes()


OPEN = (Acl(31, "world", "anyone"),)


def node(path: str, data: bytes | None = b"", acl: tuple[Acl, ...] = OPEN, owner: int = 0, mzxid: int = 1) -> Node:
    return Node(path.encode(), data, acl, 1, mzxid, 1, 1000, 1000, 0, 0, 0, owner)


def written(nodes: list[Node], digest: int | None = None) -> bytes:
    """Return a snapshot of these znodes, written according to ZooKeeper's format."""
    acls = list(dict.fromkeys(n.acl for n in nodes))
    out = b"ZKSN" + struct.pack(">iqi", 2, -1, 0) + struct.pack(">i", len(acls))

    def text(raw: bytes) -> bytes:
        return struct.pack(">i", len(raw)) + raw

    for number, acl in enumerate(acls):
        out += struct.pack(">qi", number, len(acl))
        for a in acl:
            out += struct.pack(">i", a.perms) + text(a.scheme.encode()) + text(a.id.encode())
    for n in nodes:
        out += text(n.path) + (struct.pack(">i", -1) if n.data is None else text(n.data))
        out += struct.pack(">qqqqqiii", acls.index(n.acl), n.czxid, n.mzxid, n.ctime_ms, n.mtime_ms, n.version, 0, 0)
        out += struct.pack(">qq", n.owner, n.pzxid)
    out += text(b"/")
    for tail in (b"", struct.pack(">qiq", 9, 2, digest) if digest is not None else None, struct.pack(">q", 9)):
        if tail is not None:
            out += tail
            out += struct.pack(">q", zlib.adler32(out)) + text(b"/")
    return out


NAMES = st.text(st.characters(exclude_characters="/\0", exclude_categories=["Cs"]), min_size=1, max_size=5).filter(
    lambda name: name not in (".", "..")  # These names are illegal (PathUtils).
)


ACLS = st.sampled_from([OPEN, (Acl(1, "ip", "10.0.0.1"),), (Acl(31, "digest", "a:b"), Acl(1, "world", "anyone"))])


@st.composite
def trees(draw: st.DrawFn) -> list[Node]:
    """Generate trees with parents before their children, and siblings in any order."""
    nodes: list[Node] = []

    def grow(path: str, depth: int) -> None:
        data = draw(st.none() | st.binary(max_size=40))
        nodes.append(node(path, data, draw(ACLS), draw(st.sampled_from([0, 0, 7])), draw(st.integers(1, 99))))
        names = draw(st.lists(NAMES, unique=True, max_size=3)) if depth < 3 else []
        for name in names:
            grow(f"{path}/{name}", depth + 1)

    grow("", 0)
    return nodes
