"""Balancers that lock themselves out, and nodes that take long to leave, as operators described them in public."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.es.facts.drain_feasibility import drain_obstacles as against_drain
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.state import EsState, Index, Shutdown
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.operations.progress import baseline
from bdops.components.hdfs.operations.rebalance.balancer import failure
from bdops.components.hdfs.state import BlockState, HdfsState, Leaving, NameNodeState, Pending
from bdops.core.gate import evaluate
from bdops.transport.detached import DetachedState
from tests.field.test_moving_by_hand import kept_off
from tests.field.test_moving_data import TEN, holding, used
from tests.field.test_moving_unheeded import of_log, sized, spread
from tests.field.test_reports_hdfs_datanodes import WHOLE, at, with_block, with_datanode
from tests.field.test_reports_hdfs_datanodes import cluster as hdfs
from tests.support.answers import check_of
from tests.support.es.states import copies

LOCKED = "java.io.IOException: Another Balancer is running..  Exiting ..."


def hint(state: EsState | HdfsState, code: str) -> str:
    return check_of(state, code).hint or ""


def with_setting(state: EsState, name: str, value: str) -> EsState:
    assert state.settings
    return replace(state, settings=replace(state.settings, transient={f"cluster.routing.allocation.{name}": value}))


def begins(namenodes: str) -> str:
    return f"INFO balancer.Balancer: namenodes  = [{namenodes}]"


@pytest.mark.parametrize("twice", ["hdfs://prod/, hdfs://prod", "hdfs://prod, hdfs://nn-0:8020"])
def test_the_balancer_has_one_nameservice_twice_and_finds_its_own_lock(tmp_path: Path, twice: str) -> None:
    """https://github.com/bloomberg/chef-bach/pull/579"""
    said = of_log(tmp_path, begins(twice), "INFO balancer.Balancer: parameters = none", LOCKED)
    assert "its own lock" in said
    assert "within the hour" not in said
    ended = DetachedState(state="ended", started=True, exit_status=252, output=f"{begins(twice)}\n{LOCKED}")
    assert "fs.defaultFS" in (failure(used([80], [20]), TEN, ended).hint or "")


def test_a_lock_is_another_ones_where_the_last_run_has_one_nameservice(tmp_path: Path) -> None:
    said = of_log(tmp_path, begins("hdfs://prod/, hdfs://prod"), begins("hdfs://prod"), LOCKED)
    assert "its own lock" not in said
    assert "runs already" in said
    assert "no message" in of_log(tmp_path, begins("hdfs://one, hdfs://two"))


def test_the_mover_is_locked_out_in_the_same_ways(tmp_path: Path) -> None:
    locked = LOCKED.replace("Balancer", "Mover")
    assert "/system/mover.id" in of_log(tmp_path, locked)
    assert "its own lock" in of_log(tmp_path, "INFO mover.Mover: namenodes = {hdfs://a/=null, hdfs://a=null}", locked)


def test_erasure_coded_units_leave_in_bursts_with_minutes_of_rest(tmp_path: Path) -> None:
    """https://github.com/apache/hadoop/pull/4567"""
    groups = replace(WHOLE, total=400_000, low_redundancy=80_000)
    state = hdfs(20, racks=10, ec_groups=groups, pending=Pending(reconstruction=9000))
    state = with_datanode(state, 1, admin_state="decommissioning", leaving=Leaving(low_redundancy=80_000))
    assert "reconstruction.pending.timeout-sec" in hint(state, "HDFS_DATANODE_LEAVING")
    assert "timeout-sec" not in hint(replace(state, ec_groups=WHOLE), "HDFS_DATANODE_LEAVING")
    assert hint(state, "HDFS_EC_GROUPS").startswith("see HDFS_DATANODE_LEAVING")
    assert hint(with_datanode(state, 2, live=False), "HDFS_EC_GROUPS").startswith("bring back")
    late = (f"WARN BlockManager: PendingReconstructionMonitor timed out blk_-9{n}_1" for n in range(20))
    assert "reconstruction.pending.timeout-sec" in of_log(tmp_path, *late)


def test_old_copies_take_the_only_places_for_a_block_that_is_to_leave(tmp_path: Path) -> None:
    """https://github.com/apache/hadoop/pull/4568"""
    block = BlockState(
        file="/f", block="b", length_bytes=9, wanted=2, live=0, leaving=1, locations=at(1), corrupt_on=at(2, 3)
    )
    state = with_block(hdfs(3, replicated_blocks=replace(WHOLE, low_redundancy=1, corrupt=1)), block)
    state = with_datanode(state, 1, admin_state="decommissioning", leaving=Leaving(low_redundancy=1, only_copies=1))
    assert "add a DataNode" in hint(state, "HDFS_CORRUPT_REPLICAS")
    assert "HDFS_CORRUPT_REPLICAS" in hint(state, "HDFS_DATANODE_LEAVING")
    assert "by itself" not in hint(state, "HDFS_UNDER_REPLICATED")
    for line in (
        "INFO FsDatasetImpl: Failed to delete replica blk_7_1005: GenerationStamp not matched, existing replica is b",
        "INFO DataNode: ReplicaAlreadyExistsException: Block blk_7_1005 already exists in state FINALIZED and thus",
    ):
        assert "HDFS_CORRUPT_REPLICAS" in of_log(tmp_path, line, line, line)


def test_the_namenode_hangs_when_a_maintenance_ends() -> None:
    """https://github.com/apache/hadoop/pull/4332"""
    state = hdfs(6)
    active, standby = state.namenodes or ()
    hangs = NameNodeState(instance=active.instance, error="no answer within 10 s", error_kind="silent")
    assert "jstack" in hint(replace(state, namenodes=(hangs, standby)), "HDFS_NAMENODE_DOWN")


def test_hdfs_lets_more_datanodes_into_maintenance_than_a_group_can_spare() -> None:
    """https://github.com/apache/hadoop/pull/5050"""
    state = hdfs(12, ec_groups=replace(WHOLE, total=4000))
    assert state.survey
    state = replace(state, survey=replace(state.survey, lowest_parity=3))
    for n in range(1, 5):
        state = with_datanode(state, n, admin_state="in_maintenance")
    answer = evaluate(
        gate_facts(state, baseline(HdfsView(state))), {f"batch/hdfs/dn-{n}/datanode" for n in range(1, 5)}, ()
    )
    assert "HDFS_EC_PARITY" in {r.rule for r in answer.reasons}


@pytest.mark.parametrize(("going", "whole_tier"), [(("warm1", "warm2"), True), (("warm1",), False)])
def test_a_whole_tier_is_marked_for_removal_and_keeps_its_shards(going: tuple[str, ...], whole_tier: bool) -> None:
    """https://github.com/elastic/elasticsearch/issues/97207"""
    hot, warm = ("data_hot", "data_content", "master"), ("data_warm",)
    roles = {"hot1": hot, "hot2": hot, "warm1": warm, "warm2": warm}
    index = Index(name="tweets", shards=1, replicas=1, tiers=("data_warm", "data_hot"))
    state = sized(list(roles), copies("tweets", 0, ["warm1", "warm2"]), roles=roles, indices=[index])
    state = replace(state, shutdowns=tuple(Shutdown(id=f"id-{n}", node=n, type="REMOVE") for n in going))
    found = check_of(state, "ES_ALLOCATION_EXCLUDES")
    assert "belongs on nodes of data_warm" in found.summary
    assert ("_tier_preference" in (found.hint or "")) is whole_tier


def test_two_of_three_nodes_are_excluded_and_shards_have_two_copies() -> None:
    """https://github.com/elastic/elasticsearch/issues/9167"""
    nodes = ["node1", "node2", "node6"]
    state = sized(nodes, [s for k in range(5) for s in copies("logs", k, ["node6", nodes[k % 2]])])
    assert "every other node has a copy" in against_drain(state, ["node1", "node2"])[0].harm
    found = check_of(with_setting(state, "exclude._name", "node1,node2"), "ES_ALLOCATION_EXCLUDES")
    assert "logs has 2 copies of each shard, and 1 data node would stay" in found.summary


def test_shards_that_were_made_empty_all_grew_on_one_data_path() -> None:
    """https://github.com/elastic/elasticsearch/issues/16763"""
    state = holding({f"h{n}{k}": (120, f"node{n}") for n in (1, 2, 3) for k in range(8)}, *[[920, 20, 20]] * 3)
    assert "moves nothing between them" in hint(state, "ES_DISK")


@pytest.mark.parametrize("name", ["node_concurrent_recoveries", "node_concurrent_incoming_recoveries"])
def test_ten_moves_at_once_overfill_the_node_that_takes_them(name: str) -> None:
    """https://github.com/elastic/elasticsearch/issues/45177"""
    going = [s for k in range(10) for s in copies("a", k, ["node1"], state="RELOCATING", relocating_to="node3")]
    others = [*spread("b", 9, ["node1"]), *spread("c", 17, ["node2"]), *spread("d", 12, ["node3"])]
    state = sized(["node1", "node2", "node3"], [*going, *others], gb=49)
    assert "will fill node3" in why_uneven(state, None).summary
    assert name not in hint(state, "ES_DISK")
    assert f"{name}` is 10" in hint(with_setting(state, name, "10"), "ES_DISK")


def test_a_reroute_is_refused_in_the_middle_of_an_upgrade() -> None:
    """https://github.com/elastic/elasticsearch/issues/11781"""
    older = kept_off("logs", 0, "node_version", "the target has an older version")
    state = sized(["node1", "node2", "node3"], copies("logs", 0, ["node3", None]), explanations=older)
    assert "go on with the upgrade" in hint(state, "ES_UNASSIGNED_SHARDS")
