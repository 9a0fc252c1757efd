"""Moves within a host, to a node that was chosen badly, or beside others, as operators described them in public."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from bdops.collect.state_file import save_state
from bdops.components.es.facts.drain_feasibility import drain_obstacles
from bdops.components.es.state import EsState, Index, Lifecycle, Shard, StuckIndex
from bdops.components.kafka.operations.planner.files import layout_of
from bdops.components.kafka.state import KafkaState, LogDir, Reassignment
from bdops.placement.model import Request
from tests.field.test_common_kafka import check
from tests.field.test_kafka_disk_room import planned
from tests.field.test_moving_data import GB, used
from tests.field.test_moving_uneven import having
from tests.field.test_moving_unheeded import of_log, sized
from tests.field.test_reports_hdfs_datanodes import with_datanode
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import copies
from tests.support.kafka import builders

NODES = ["node1", "node2", "node3", "node4"]
PINNED = {"index.routing.allocation.require._id": "id-node2"}


def said(tmp_path: Path, state: Any, *words: str) -> str:
    save_state(state, tmp_path / "state.json")
    answer = bdops(*words, "--state", str(tmp_path / "state.json"), home=tmp_path)
    return " ".join((answer.stdout + answer.stderr).split())


def shrinking(shards: Sequence[Shard], *, tiers: tuple[str, ...] = (), **more: Any) -> EsState:
    """For two days a policy has waited for a copy of each shard of `logs` on node2."""
    replicas = sum(s.shard == 0 for s in shards) - 1
    index = Index(name="logs", replicas=replicas, allocation=PINNED, tiers=tiers, blocks=("index.blocks.write",))
    state = sized(NODES, shards, indices=[index], **more)
    since = state.taken_at - timedelta(days=2)
    stuck = StuckIndex(index="logs", action="shrink", step="check-shrink-allocation", since=since)
    return replace(state, lifecycle=Lifecycle(indices="RUNNING", stuck=(stuck,)))


def two_a_host(state: EsState, *, apart: str = "true") -> EsState:
    members = (replace(m, address=f"10.0.0.{n // 2}:930{n % 2}") for n, m in enumerate(state.members or ()))
    return having(replace(state, members=tuple(members)), {"same_shard.host": apart})


def step(state: EsState) -> str:
    return check_of(state, "ES_LIFECYCLE").hint or ""


def test_a_shrink_chooses_a_node_of_an_excluded_tier() -> None:
    """https://github.com/elastic/elasticsearch/issues/67133"""
    roles = {"node1": ["master", "data_hot"], "node2": ["data_cold"], "node3": ["data_warm"], "node4": ["data_hot"]}
    state = shrinking(copies("logs", 0, ["node3"]), tiers=("data_warm", "data_hot"), roles=roles)
    state = having(state, {"exclude._tier": "data_cold"})
    assert "leaves no node of data_warm" in step(state)
    assert "ID of another node" in step(state)
    assert "make room" not in (check_of(state, "ES_ALLOCATION_CONFLICT").hint or "")


def test_a_shrink_waits_for_a_move_within_a_host() -> None:
    """https://github.com/elastic/elasticsearch/issues/104793"""
    state = shrinking([*copies("logs", 0, ["node1", "node3"]), *copies("logs", 1, ["node4", "node1"])])
    assert "same_shard.host" in step(two_a_host(state))
    assert "same_shard.host" not in step(two_a_host(state, apart="false"))


def test_a_shrink_that_has_its_copies_or_can_get_them_is_held_by_no_rule() -> None:
    state = two_a_host(shrinking([*copies("logs", 0, ["node2", "node3"]), *copies("logs", 1, ["node4"])]))
    assert "cannot get to" not in step(state)


def test_a_node_is_not_drained_to_its_neighbour_on_the_host() -> None:
    state = sized(NODES, copies("logs", 0, ["node1", "node3"]))
    (reason,) = drain_obstacles(two_a_host(state), ["node1"])
    assert "a move within one host" in reason.harm
    assert not drain_obstacles(two_a_host(state, apart="false"), ["node1"])
    assert not drain_obstacles(two_a_host(sized(NODES, copies("logs", 0, ["node1"]))), ["node1"])


def test_replicas_get_no_node_after_a_restart_of_the_whole_cluster(tmp_path: Path) -> None:
    """https://github.com/elastic/elasticsearch/issues/31763"""
    state = having(sized(NODES, copies("logs", 0, ["node1", None])), {"enable": "none"})
    assert "cluster.routing.allocation.enable" in said(tmp_path, state, "why")


def test_a_shrink_chooses_a_node_that_is_not_upgraded_yet() -> None:
    """https://github.com/elastic/elasticsearch/issues/41879"""
    state = shrinking(copies("logs", 0, ["node1"]))
    version = dict.fromkeys(NODES, "7.1.1") | {"node2": "7.1.0"}
    members = tuple(replace(m, version=version[m.name]) for m in state.members or ())
    servers = tuple(replace(s, version=version[s.name]) for s in state.servers or ())
    assert "node2 is of an older version" in step(replace(state, members=members, servers=servers))


def with_logs(state: KafkaState, larger: Mapping[tuple[int, int], int] = {}) -> KafkaState:
    """Each broker has replicas of 50 GiB in one directory, and an empty one. `larger`: by broker and partition."""
    dirs = []
    for b in (b.id for b in state.brokers or () if not b.fenced):
        held = {f"{t.name}-{p.id}": larger.get((b, p.id), 50) * GB for t, p in state.partitions() if b in p.replicas}
        for path, logs in (("/d0", held), ("/d1", {})):
            free = 1000 * GB - sum(logs.values())
            dirs.append(LogDir(broker=b, path=path, replicas=logs, total_bytes=1000 * GB, usable_bytes=free))
    return replace(state, log_dirs=tuple(dirs))


@pytest.mark.parametrize(("policy", "told_by"), [("delete", "KAFKA_RETENTION"), ("compact", "KAFKA_COMPACTION")])
def test_nothing_of_a_log_is_deleted_since_it_went_to_another_directory(policy: str, told_by: str) -> None:
    """https://github.com/apache/kafka/pull/13847"""
    configs = {"events": {"min.insync.replicas": "2", "cleanup.policy": policy}}
    state = builders.cluster(3, builders.topic("events", (1, 2, 3), (2, 3, 1)), topic_configs=configs)
    one = with_logs(state, {(2, 0): 870})
    assert "events-0 is far larger here" in (check(one, "KAFKA_DISK_USE").hint or "")
    assert "between its directories" in (check(one, told_by).hint or "")
    everywhere = with_logs(state, {(b, 0): 870 for b in (1, 2, 3)})
    assert "bdops kafka disks" in (check(everywhere, "KAFKA_DISK_USE").hint or "")


def test_a_partition_that_is_being_moved_has_more_replicas_than_there_are_racks() -> None:
    """https://github.com/cruise-control-for-kafka/cruise-control/issues/1451"""
    rows = [(5, 6, 3, 4, 1, 2), *(tuple((k + n) % 8 + 1 for n in range(4)) for k in range(1, 16))]
    racks = {b: f"r{b % 4}" for b in range(1, 9)}
    moving = [Reassignment(partition="events-0", adding=(5, 6), removing=(1, 2))]
    state = with_logs(builders.cluster(8, builders.topic("events", *rows), racks=racks, reassignments=moving))
    assert any("being moved now (events-0)" in note for note in layout_of(state).warnings)
    assert not any("being moved" in note for note in layout_of(replace(state, reassignments=())).warnings)


def test_a_drain_of_a_dead_broker_is_planned() -> None:
    """https://github.com/apache/kafka/pull/21222"""
    state = with_logs(builders.cluster(4, builders.topic("events", (3, 4), (2, 4)), refused=[4], fenced=[4], minimum=1))
    assert 3 not in planned(state, Request(drain=frozenset({3}))).solution.copies


def test_the_balancer_asks_for_more_moves_than_a_datanode_makes(tmp_path: Path) -> None:
    """http://blog.csdn.net/qq_31598113/article/details/78196774"""
    assert "dfs.datanode.balance.max.concurrent.moves" in of_log(
        tmp_path,
        "WARN balancer.Dispatcher: Failed to move blk_1073741900_1076 with size=134217728",
        "java.io.IOException: Got error, status message Not able to copy block 1073741900 to /10.0.0.2:30810 because "
        "threads quota is exceeded",
    )


def test_the_small_system_disk_fills_beside_a_large_array(tmp_path: Path) -> None:
    """https://blog.youkuaiyun.com/intersting/article/details/84200773"""
    state = used([100, 0], [50, 0], [50, 0], version="2.7.3")
    small, large = (state.datanodes or ())[0].volumes
    large = replace(large, capacity_bytes=1600 * GB, remaining_bytes=1600 * GB)
    state = with_datanode(state, 1, volumes=(small, large), capacity_bytes=1700 * GB, remaining_bytes=1600 * GB)
    assert "AvailableSpaceVolumeChoosingPolicy" in said(tmp_path, state, "why")


def test_the_balancer_leaves_a_replaced_disk_empty(tmp_path: Path) -> None:
    """https://www.3wcode.com/article/57480.html"""
    state = used([80, 1, 80, 80], *[[62] * 4] * 3, version="3.1.1")
    assert "bdops hdfs disks" in said(tmp_path, state, "hdfs", "rebalance", "--dry-run")
    assert "59.2 GiB to move" in said(tmp_path, state, "hdfs", "disks", "--dry-run")
