"""The NameNode's metasave file, and the readings that are skipped under load."""

from __future__ import annotations

import pytest

from bdops.components.hdfs.client.metasave import Metasave, parse
from bdops.components.hdfs.collect.collector import ALL, deferred_readings
from bdops.components.hdfs.state import NameNodeState
from bdops.errors import StateUnknown

REPLICAS = "(replicas: live: 1 decommissioning and decommissioned: 0 corrupt: 0)  10.0.1.1:9866 : "
TEXT = f"""\
9 files and directories, 5 blocks = 14 total filesystem objects
Metasave: Blocks waiting for reconstruction: 3
/a: b: blk_1_1001 {REPLICAS}
Block blk_9_1009 is Null
/two
Metasave: Number of datanodes: 1: blk_-32_1002 {REPLICAS}
Metasave: Blocks currently missing: 1
/gone: blk_3_1003 MISSING (replicas: l: 0 d: 0 c: 1 e: 0)
Mis-replicated blocks that have been postponed:
/surplus: blk_4_1004 {REPLICAS}
Metasave: Blocks being reconstructed: 1
blk_5_1005 StartTime: 10:00:00 NumReconstructInProgress: 1
Corrupt Blocks:
Block=blk_3_1003\tSize=1\tNode=10.0.2.1:9866\tStorageID=DS-1
Block=3\tNode=10.0.3.1:9866\tStorageID=DS-2
Metasave: Number of datanodes: 4
"""


def test_queued_pending_and_corrupt_blocks_are_parsed() -> None:
    assert parse(TEXT.splitlines(keepends=True)) == Metasave(
        queued={1: "/a: b", -32: "/two\nMetasave: Number of datanodes: 1", 3: "/gone"},
        pending=[5],
        corrupt={3: {"10.0.2.1:9866", "10.0.3.1:9866"}},
    )


@pytest.mark.parametrize("kept", range(TEXT.count("\n")))
def test_a_truncated_file_is_refused(kept: int) -> None:
    with pytest.raises(StateUnknown):
        parse(TEXT.splitlines(keepends=True)[:kept])


@pytest.mark.parametrize(
    ("wait_ms", "skipped"),
    [(None, set()), (900, set()), (4000, {"backups", "corrupt_files", "degraded_blocks", "quotas"})],
)
def test_an_overloaded_namenode_is_asked_only_for_its_counters(wait_ms: float | None, skipped: set[str]) -> None:
    assert deferred_readings(NameNodeState(instance="nn", rpc_wait_ms=wait_ms), ALL).keys() == skipped
