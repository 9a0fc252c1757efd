from __future__ import annotations

from datetime import UTC, datetime

from bdops.components.zk.snapshots.logical import Exported, export_lines
from bdops.snapshots.planning import RequestInfo
from bdops.snapshots.record import SnapshotRecord
from tests.unit.components.zk.test_snapshot_format import Node


def exported(nodes: list[Node], root: str = "/") -> tuple[str, Exported]:
    told = Exported()
    return b"".join(export_lines(nodes, root, "test", told)).decode(), told


ASKED = RequestInfo("anna", None, datetime(2026, 3, 1, 4, 5, 6, tzinfo=UTC))


ONE = SnapshotRecord(
    id="one",
    destination="/backup",
    what=(),
    taken_at=ASKED.at,
    status="complete",
    state={"zxid": "0x1", "znodes": 1200},
)
