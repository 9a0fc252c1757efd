"""Marks for a stop, changed data paths and moves between disks, as operators described them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.collect.state_file import save_state
from bdops.components.es.gates import gate_facts
from bdops.components.es.state import Decision, EsState, Explanation, Index, Shutdown, Unassigned
from bdops.components.hdfs.state import HdfsState
from bdops.components.kafka.state import KafkaState, LogDir, Reassignment
from bdops.placement.model import Request
from tests.field.test_kafka_disk_room import cluster as kafka
from tests.field.test_kafka_disk_room import peaks, planned
from tests.field.test_moving_data import GB, used
from tests.field.test_reports_hdfs_datanodes import with_datanode
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import GONE, REFUSED, UP, cluster, copies, instance

NODES = ["n1", "n2", "n3"]
DIRS_RATE = "replica.alter.log.dirs.io.max.bytes.per.second"


def hint(state: object, code: str) -> str:
    return check_of(state, code).hint or ""


def marked_for_restart(*on: str) -> EsState:
    """n1 and n2 are marked, and have not restarted. An index that wants one replica lies on these nodes."""
    index = Index(name="users", replicas=len(on) - 1, auto_expand="0-1")
    marks = tuple(Shutdown(node=n, id=f"id-{n}", type="RESTART") for n in NODES[:2])
    return cluster(NODES, copies("users", 0, on), indices=[index], shutdowns=marks)


def test_marks_for_a_restart_take_the_replicas_of_an_index_that_expands() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/5628"""
    found = check_of(marked_for_restart("n3"), "ES_ALLOCATION_EXCLUDES")
    assert "n1: marked for RESTART" in found.summary
    assert "users has fewer replicas" in found.summary
    assert "DELETE _nodes/ID/shutdown" in (found.hint or "")


def test_marks_for_a_restart_that_cost_no_replica_are_no_finding() -> None:
    assert check_of(marked_for_restart("n3", "n1"), "ES_ALLOCATION_EXCLUDES").severity is Severity.OK


def test_primaries_are_lost_after_a_change_of_the_data_paths() -> None:
    """https://github.com/elastic/elasticsearch/issues/16198"""
    none = Explanation(index="logs", shard=0, primary=True, can_allocate="no_valid_shard_copy", summary="no copy")
    said = hint(cluster(NODES, copies("logs", 0, [None]), explanations=(none,)), "ES_UNASSIGNED_SHARDS")
    assert said.index("Was `path.data` of a node changed") < said.index("allocate-empty")


def test_the_other_zone_has_only_nodes_that_are_not_upgraded() -> None:
    """https://github.com/elastic/elasticsearch/issues/12412"""
    decisions = (
        Decision(node="n2", decider="awareness", decision="NO", explanation="too many in this zone"),
        Decision(node="n3", decider="node_version", decision="NO", explanation="the target is older"),
    )
    no = Explanation(index="logs", shard=0, primary=False, can_allocate="no", summary="no", decisions=decisions)
    state = cluster(NODES, copies("logs", 0, ["n1", None]), explanations=(no,))
    assert "go on with the upgrade" in hint(state, "ES_UNASSIGNED_SHARDS")


def with_one_down(status: str, *on: str | None, last: str | None = None) -> EsState:
    first = {} if on[0] else {"unassigned": Unassigned(reason="NODE_LEFT", last_node=last)}
    nodes = dict.fromkeys(NODES, UP) | {"n4": status}
    return cluster(nodes, copies("logs", 0, on, **first), roles={"n4": ("data",)})


@pytest.mark.parametrize(
    "state",
    [
        with_one_down(GONE, None, last="id-n4"),
        with_one_down(GONE, None, last="n4"),
        with_one_down(GONE, None),
        with_one_down(REFUSED, "n4"),
        replace(with_one_down(GONE, None), shards=None),
    ],
    ids=["known by its id", "known by its name", "not named", "not yet missed", "shards not read"],
)
def test_the_data_of_a_node_that_is_down_with_the_only_copy_must_be_kept(state: EsState, tmp_path: Path) -> None:
    save_state(state, tmp_path / "state.json")
    answer = bdops("es", "can-stop", "n4", "--state", str(tmp_path / "state.json"), home=tmp_path)
    said = answer.stdout
    assert answer.returncode == (3 if state.shards is None else 2)
    assert "its data must be kept" in " ".join(said.split())
    assert "nothing speaks against it" not in said


@pytest.mark.parametrize("state", [with_one_down(GONE, "n1", None), with_one_down(REFUSED, "n4", "n1")])
def test_a_node_that_is_down_is_not_needed_where_others_have_its_shards(state: EsState) -> None:
    assert instance("n4") not in gate_facts(state).notes


def test_a_broker_leaves_where_the_others_have_room() -> None:
    """https://github.com/cruise-control-for-kafka/cruise-control/issues/2210"""
    state = kafka([[1, 2], [2, 3], [3, 1]] * 7, 10, {b: [(310, 170)] for b in (1, 2, 3)})
    assert max(peaks(planned(state, Request(drain=frozenset({1}))))) < 0.7


def with_late_broker() -> KafkaState:
    """All lies in the first of two directories, and one replica of broker 3 is not in sync."""
    state = kafka([[1, 2], [2, 3], [3, 1]] * 10, 20, {b: [(1000, 600), (1000, 1000)] for b in (1, 2, 3)})
    (topic,) = state.topics or ()
    partitions = tuple(replace(p, isr=(2,)) if p.id == 1 else p for p in topic.partitions)
    return replace(state, topics=(replace(topic, partitions=partitions),), broker_configs={})


def moving_between_disks() -> KafkaState:
    state = with_late_broker()
    *others, last = state.log_dirs or ()
    return replace(state, log_dirs=(*others, replace(last, moving_in={"t-2": GB})))


def test_moves_between_directories_without_a_limit_keep_replicas_late() -> None:
    """https://github.com/cruise-control-for-kafka/cruise-control/issues/1851"""
    assert DIRS_RATE in hint(moving_between_disks(), "KAFKA_UNDER_REPLICATED")
    assert "under way" in hint(moving_between_disks(), "KAFKA_DISK_SKEW")


@pytest.mark.parametrize("configs", [{"3": {DIRS_RATE: "1000000"}}, {"": {DIRS_RATE: "1000000"}}, None])
def test_moves_with_a_limit_or_an_unknown_one_are_not_blamed(configs: dict[str, dict[str, str]] | None) -> None:
    assert DIRS_RATE not in hint(replace(moving_between_disks(), broker_configs=configs), "KAFKA_UNDER_REPLICATED")


def test_moves_between_brokers_without_a_throttle_keep_replicas_late() -> None:
    state = replace(with_late_broker(), reassignments=(Reassignment(partition="t-2", adding=(3,), removing=()),))
    assert "no throttle" in hint(state, "KAFKA_UNDER_REPLICATED")


def test_a_full_disk_takes_its_directory_offline(tmp_path: Path) -> None:
    """https://www.alibabacloud.com/help/en/emr/emr-on-ecs/user-guide/perform-maintenance-operations-when-the-disk-space-of-an-emr-kafka-cluster-is-full"""
    offline = LogDir(broker=1, path="/d2", error="KAFKA_STORAGE_ERROR")
    state = with_late_broker()
    found = check_of(replace(state, log_dirs=(*(state.log_dirs or ()), offline)), "KAFKA_LOG_DIR_OFFLINE")
    assert found.severity is Severity.CRITICAL
    (tmp_path / "log").write_text(
        "[2026-12-01 00:00:00,000] ERROR Error while appending records to t-0 in dir /d2\n"
        "java.io.IOException: No space left on device\n"
    )
    assert "a disk is full" in bdops("kafka", "log", str(tmp_path / "log"), home=tmp_path).stdout


def test_three_of_fifteen_brokers_have_most_partitions() -> None:
    """https://www.zhifeiya.cn/post/2026/1/25/02f615c2"""
    rows = [[n % 3 + 1, (n + 1) % 3 + 1] for n in range(96)] + [[n % 12 + 4, (n + 1) % 12 + 4] for n in range(24)]
    state = kafka(rows, 10, {b: [(1000, 360 if b < 4 else 960)] for b in range(1, 16)})
    assert "bdops kafka rebalance" in hint(state, "KAFKA_REPLICA_SKEW")


def test_one_datanode_is_much_fuller_than_the_others() -> None:
    """http://shekharreddy2k8.blogspot.com/2018/04"""
    assert "bdops hdfs rebalance" in hint(used([88], *[[35]] * 7), "HDFS_SKEW")


def with_second_volume(gb: int) -> HdfsState:
    """A full volume of 100 GiB, and one of this size that has 20 GiB."""
    state = used(*[[96, 20]] * 4)
    for n, d in enumerate(state.datanodes or (), 1):
        second = replace(d.volumes[1], capacity_bytes=gb * GB, remaining_bytes=(gb - 20) * GB)
        sums = {"capacity_bytes": (100 + gb) * GB, "remaining_bytes": (gb - 16) * GB}
        state = with_datanode(state, n, volumes=(d.volumes[0], second), **sums)
    return state


@pytest.mark.parametrize("gb", [100, 400])
def test_small_volumes_fill_again_as_all_are_written_in_turn(gb: int) -> None:
    """https://www.notion.so/HDFS-8fe790125aef4cde8d4db22596c42e1c"""
    said = hint(with_second_volume(gb), "HDFS_DATANODE_FULL")
    assert "bdops hdfs disks" in said
    assert ("AvailableSpaceVolumeChoosingPolicy" in said) is (gb > 100)


def test_small_datanodes_fill_before_the_large_ones() -> None:
    """https://gitea1.eco.tsi-dev.otc-service.com/lboka/doc-exports/raw/branch/adding_new_docs/docs/mrs/component-operation-guide/mrs_01_0804.html"""
    state = used(*[[97]] * 6)
    room = {"capacity_bytes": 200 * GB, "used_bytes": 100 * GB, "remaining_bytes": 100 * GB}
    for n in (4, 5, 6):
        state = with_datanode(state, n, volumes=(), **room)
    assert "AvailableSpaceBlockPlacementPolicy" in hint(state, "HDFS_DATANODE_FULL")
