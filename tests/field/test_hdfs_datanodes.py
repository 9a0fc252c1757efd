"""DataNodes that leave, or whose disks others fill; each case was told in a way that helped nobody."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.state import HdfsState, Leaving, Pending
from tests.support.answers import checks_of
from tests.unit.components.hdfs.test_states import state_of


@pytest.fixture
def healthy(tmp_path: Path) -> HdfsState:
    return state_of({}, tmp_path)


def with_first(state: HdfsState, **fields: Any) -> HdfsState:
    first, *others = state.datanodes or ()
    return replace(state, datanodes=(replace(first, **fields), *others))


def test_a_disk_that_others_fill_is_not_told_to_be_emptied_of_hdfs_files(healthy: HdfsState) -> None:
    """4 % were HDFS's and the disk was 95 % full: the advice was to delete data in HDFS."""
    numbers = {"capacity_bytes": 100 << 30, "used_bytes": 4 << 30, "remaining_bytes": 5 << 30, "volumes": ()}
    state = replace(healthy, datanodes=tuple(replace(d, **numbers) for d in healthy.datanodes or ()))
    found = checks_of(state)["HDFS_NON_DFS_USE"]
    assert found.severity is Severity.WARNING
    assert "(91%) are not HDFS's" in found.objects[0].detail
    assert "HDFS_NON_DFS_USE" in (checks_of(state)["HDFS_CAPACITY"].hint or "")


def test_a_shared_disk_with_room_is_nobodys_fault(healthy: HdfsState) -> None:
    state = with_first(healthy, capacity_bytes=100, used_bytes=4, remaining_bytes=56)
    assert checks_of(state)["HDFS_NON_DFS_USE"].severity is Severity.OK


def test_what_a_decommission_waits_for_is_told(healthy: HdfsState) -> None:
    """One that was stuck was said to be "with 135 blocks", a number that never falls."""
    left = Leaving(low_redundancy=64, only_copies=0, open_files=0, for_s=7200)
    state = with_first(healthy, admin_state="decommissioning", leaving=left, blocks=135)

    def told(state: HdfsState) -> str:
        return checks_of(state)["HDFS_DATANODE_LEAVING"].objects[0].detail

    stuck = told(replace(state, pending=Pending(reconstruction=0)))
    assert "64 blocks still to be copied, and no copies are being made: too few DataNodes" in stuck
    assert "135" not in stuck
    assert told(replace(state, pending=Pending(reconstruction=9))).endswith("64 blocks still to be copied")
    by_writers = with_first(state, leaving=replace(left, open_files=64))
    assert "waits for their writers" in told(by_writers)
    assert "-blockingDecommission" in (checks_of(by_writers)["HDFS_DATANODE_LEAVING"].hint or "")


def test_how_far_a_datanode_is_with_leaving_is_in_jmx() -> None:
    live = {"n1": {"xferaddr": "10.0.0.1:9866", "lastContact": 1}}
    leaving = {
        "n1": {
            "xferaddr": "10.0.0.1:9866", "underReplicatedBlocks": 64, "decommissionOnlyReplicas": 3,
            "underReplicateInOpenFiles": 1, "decommissionDuration": 5000,
        }
    }  # fmt: skip
    info = {"LiveNodes": json.dumps(live), "DecomNodes": json.dumps(leaving)}
    facts = parse.live_nodes(info)["10.0.0.1:9866"]
    assert facts.leaving == Leaving(low_redundancy=64, only_copies=3, open_files=1, for_s=5.0)
