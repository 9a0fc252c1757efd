"""Moves between DataNode volumes, the safety checks for adding and removing one, and edits of hdfs-site.xml."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bdops.components.hdfs.client.disk_balancer import PlanStatus
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.operations.decommission.streams import KEYS, values_to_restore
from bdops.components.hdfs.operations.disks.balance import BALANCE_VOLUMES, DiskBalanceArgs, DiskBalancer, NodeProgress
from bdops.components.hdfs.operations.disks.moves import VolumeMove, plan_moves, volumes_report
from bdops.components.hdfs.operations.disks.rules import (
    entry_directory,
    last_replica_obstacles,
    mount_obstacles,
    tolerated_volume_obstacles,
    with_entry,
)
from bdops.components.hdfs.operations.site_config import set_site_values
from bdops.components.hdfs.state import BlockState, DataNodeProbe, DataNodeState, VolumeState
from bdops.core.plan import Step
from bdops.core.step_arguments import as_json
from bdops.plugin.driver import Override
from bdops.transport.hadoop.site_xml import parse_site_xml
from tests.support.hdfs.states import healthy, state_of, with_namenodes

GB = 1 << 30
FOURTH = "prod/hdfs/node4/datanode"


def volume(name: str, used: int, size: int = 100, *, others: int = 0, **more: Any) -> VolumeState:
    free = (size - used - others) * GB
    return VolumeState(uuid=name, capacity_bytes=size * GB, used_bytes=used * GB, remaining_bytes=free, **more)


def datanode(*volumes: VolumeState) -> DataNodeState:
    return DataNodeState(hostname="dn", address="10.0.0.1", port=9866, live=True, volumes=volumes, contact_age_s=1.0)


def test_a_new_volume_is_filled_from_the_old_ones() -> None:
    node = datanode(volume("a", 90), volume("b", 60), volume("new", 0))
    assert plan_moves(node, 5) == (
        VolumeMove(source="a", target="new", bytes=40 * GB),
        VolumeMove(source="b", target="new", bytes=10 * GB),
    )
    assert plan_moves(node, 10) == (VolumeMove(source="a", target="new", bytes=40 * GB),)
    assert plan_moves(node, 50) == ()
    report = volumes_report({"dn": node}, {"a": "/data/1"}, 10, 10 << 20)
    assert report.facts["_to_move_bytes"] == 40 * GB
    assert [row["volume"] for row in report.tables[0].rows] == ["/data/1", "b", "new"]


def test_nothing_moves_to_another_storage_type_a_failed_volume_or_the_same_disk() -> None:
    assert plan_moves(datanode(volume("a", 90), volume("b", 0, kind="SSD"), volume("c", 0, failed=True)), 5) == ()
    assert plan_moves(datanode(volume("a", 40, others=40), volume("b", 40, others=40), volume("c", 0)), 5) == ()


def test_non_dfs_data_is_not_moved() -> None:
    assert plan_moves(datanode(volume("a", 5, others=85), volume("b", 10)), 5) == (
        VolumeMove(source="a", target="b", bytes=5 * GB),
    )
    assert plan_moves(datanode(volume("a", 0, others=85), volume("b", 15)), 5) == ()


@given(st.lists(st.tuples(st.integers(0, 100), st.integers(1, 8)), min_size=1, max_size=12), st.integers(2, 30))
def test_after_the_moves_all_is_within_the_threshold_and_a_second_plan_is_empty(
    disks: list[tuple[int, int]], threshold: int
) -> None:
    volumes = {str(n): volume(str(n), share * size, 100 * size) for n, (share, size) in enumerate(disks)}
    for move in plan_moves(datanode(*volumes.values()), threshold):
        for name, change in ((move.source, -move.bytes), (move.target, move.bytes)):
            v = volumes[name]
            volumes[name] = replace(v, used_bytes=v.used_bytes + change, remaining_bytes=v.remaining_bytes - change)
    average = sum(v.used_bytes for v in volumes.values()) / sum(v.capacity_bytes for v in volumes.values())
    assert all(abs(v.used_bytes / v.capacity_bytes - average) <= threshold / 100 + 1e-6 for v in volumes.values())
    assert plan_moves(datanode(*volumes.values()), threshold + 1e-4) == ()


def test_a_move_is_planned_from_usage_reported_after_the_last_one() -> None:
    args = DiskBalanceArgs(datanodes=("dn",), threshold=5, bytes_per_s=1, name="ours")
    uneven, course = datanode(volume("a", 90), volume("b", 0)), NodeProgress()
    idle = PlanStatus(id="1", name="ours", running=False)
    assert [course.next_step(args, uneven, idle, at) for at in (100, 101, 103)] == ["wait", "wait", "start"]
    assert course.next_step(args, uneven, replace(idle, running=True), 105) == "wait"
    assert course.next_step(args, uneven, idle, 200) == "wait"
    assert course.next_step(args, datanode(volume("a", 45), volume("b", 45)), idle, 203) == "done"
    with pytest.raises(ValueError, match="moved nothing: No source blocks"):
        course.next_step(args, uneven, replace(idle, error="No source blocks"), 203)
    with pytest.raises(ValueError, match="another plan"):
        course.next_step(args, uneven, replace(idle, name="theirs", running=True), 204)


# Volumes that come and go


def test_a_volume_is_found_however_it_is_written() -> None:
    assert {entry_directory(e) for e in ("/d/1/", "file:///d/1", "[SSD]file:/d/1", " [disk] /d/1")} == {"/d/1"}
    assert with_entry("file:///d/1,\n [SSD]/d/2", "/d/2", present=False) == "file:///d/1"
    assert with_entry("file:///d/1, /d/2", "/d/1", present=True) == "file:///d/1, /d/2"
    assert with_entry("/d/1", "[SSD]/d/10", present=True) == "/d/1,[SSD]/d/10"


def test_a_new_directory_needs_its_own_disk() -> None:
    assert not list(mount_obstacles("/d/2/h", {"/d/1/h": "/d/1", "/d/2/h": "/d/2"}))
    assert list(mount_obstacles("/d/2/h", {"/d/1/h": "/d/1", "/d/2/h": "/"}))
    assert list(mount_obstacles("/d/2/h", {"/d/1/h": "/d", "/d/2/h": "/d"}))


def test_enough_volumes_stay_for_the_next_start() -> None:
    assert [
        len(list(tolerated_volume_obstacles("dn", left, may))) for left, may in ((2, 1), (1, 1), (1, -1), (0, -1))
    ] == [0, 1, 0, 1]


def test_a_volume_with_a_last_replica_stays(tmp_path: Path) -> None:
    state = state_of({}, tmp_path)

    def verdict(*on: str, volumes: tuple[str, ...] | None = ("4a",), **more: Any) -> str | None:
        where = tuple(f"10.0.{v[0]}.1:9866" for v in on)
        facts = {"wanted": len(on), "live": len(on), **more}
        block = BlockState(file="/f", block="b", length_bytes=1, locations=where, volumes=on, **facts)
        return next((r.verdict.value for r in last_replica_obstacles(HdfsView(state), [block], FOURTH, volumes)), None)

    assert verdict("4a") == "refuse"
    assert verdict("4b") is None
    assert verdict("4b", volumes=None) == "refuse"
    assert verdict("1a", "4a") is None
    assert verdict("4a", wanted=3) == "wait"
    assert verdict("1a", "4a", wanted=3, needed=2, striped=True) == "wait"
    silent = DataNodeProbe(instance="prod/hdfs/node1/datanode", error="no answer", error_kind="silent")
    state = replace(state, datanode_probes=(silent,))
    assert verdict("1a", "4a") == "refuse"


# hdfs-site.xml

SITE = """<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <!-- <property><name>a</name><value>old</value></property> -->
  <property>
    <name> a </name> <!-- <value>older</value> -->
    <value>1</value>
    <final>true</final>
  </property>
  <property><name>empty</name><value/></property>
</configuration>
<!-- </configuration> -->
"""


def test_a_value_is_changed_and_nothing_else() -> None:
    assert set_site_values(SITE, {"a": "x&y"}) == SITE.replace(">1<", ">x&amp;y<")
    added = set_site_values(SITE, {"b": "2", "empty": "3"})
    assert parse_site_xml(added) == {"a": "1", "empty": "3", "b": "2"}
    assert set_site_values(set_site_values(SITE, {"b": "2"}), {"b": None}) == SITE


def test_a_key_that_is_set_twice_is_removed_twice() -> None:
    twice = SITE.replace("<name>empty", "<name>a")
    assert parse_site_xml(set_site_values(twice, {"a": None, "b": "1"})) == {"b": "1"}


def test_a_file_that_is_not_understood_is_left_alone() -> None:
    for text in ("<configuration>", "<configuration/>"):
        with pytest.raises(ValueError):
            set_site_values(text, {"a": None, "b": "1"})


def test_streams_that_somebody_has_changed_since_stay() -> None:
    previous, ours = json.dumps([None, "6", "2"]), json.dumps(["8", "16", "8"])
    override = Override(component="hdfs", object="nn", key="k", previous=previous, value=ours)
    assert values_to_restore(dict(zip(KEYS, ("8", "16", "50"), strict=True)), override) == {KEYS[0]: None, KEYS[1]: "6"}


def test_volumes_are_not_balanced_before_an_upgrade_is_finalized() -> None:
    args = DiskBalanceArgs(datanodes=(), threshold=10, bytes_per_s=1, name="plan")
    step = Step(id="1", component="hdfs", name="volumes", acts=(BALANCE_VOLUMES,), args=as_json(args))

    def rules(ha_state: str) -> list[str]:
        state = with_namenodes(healthy(), ha_state, upgrade_finalized=False)
        return [reason.rule for reason in DiskBalancer({}, lambda: state).obstacles(step)]

    assert (rules("active"), rules("standby")) == (["HDFS_DISKS_UPGRADE"], [])
