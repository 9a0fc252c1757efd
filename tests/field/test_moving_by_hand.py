"""Shards moved by hand, DataNodes that rest or leave, and volumes, as people described them in public."""

from __future__ import annotations

from dataclasses import replace
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.es.facts.drain_feasibility import drain_obstacles as against_drain
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.operations.rebalance.moves import move_obstacles as against_moves
from bdops.components.es.operations.reroute import plan
from bdops.components.es.state import Decision, EsState, Explanation, Index
from bdops.components.hdfs.operations.decommission import steps
from bdops.components.hdfs.operations.decommission.feasibility import obstacles as against_leaving
from bdops.components.hdfs.operations.disks.balance import EVEN, Evener, Evening
from bdops.components.hdfs.operations.disks.moves import VolumeMove, moves
from bdops.components.hdfs.operations.disks.rules import badly_mounted
from bdops.components.hdfs.operations.rebalance.imbalance import uneven
from bdops.components.hdfs.state import HdfsState, Leaving, RollingUpgrade
from bdops.core.plan import Step
from bdops.core.step_arguments import as_json
from bdops.errors import UsageError
from tests.field.test_moving_data import GB, TEN, holding, used
from tests.field.test_reports_hdfs_datanodes import at, with_datanode
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies
from tests.unit.components.hdfs.test_decommission import THREE, wanting

ALLOW = "cluster.routing.allocation.allow_rebalance"


def kept_off(index: str, shard: int, decider: str, words: str) -> tuple[Explanation, ...]:
    """A replica whose primary is on node3, and that one rule keeps off the other nodes."""
    others = (Decision(node=node, decider=decider, explanation=words) for node in ("node1", "node2"))
    decisions = (*others, Decision(node="node3", decider="same_shard", explanation="a copy is there"))
    return (Explanation(index=index, shard=shard, primary=False, can_allocate="no", summary="", decisions=decisions),)


def test_a_replica_cannot_be_put_on_an_older_node() -> None:
    """https://cinhtau.de/2017/10/16/analyze-cluster-reroute/"""
    state = cluster(shards=copies("ep", 0, ["node3", None]), explanations=kept_off("ep", 0, "node_version", "older"))
    assert "go on with the upgrade" in (check_of(state, "ES_UNASSIGNED_SHARDS").hint or "")


@pytest.mark.parametrize(
    ("nodes", "settings", "end"),
    [
        (["node1", None], {ALLOW: "indices_all_active"}, "evens nothing out until b[0] replica has started"),
        ([None, None], {ALLOW: "INDICES_PRIMARIES_ACTIVE"}, "evens nothing out until b[0] primary has started"),
        (["node1", None], {ALLOW: "indices_primaries_active"}, "would still move shards"),
        (["node1", None], {ALLOW: "always"}, "would still move shards"),
        (["node1", "node3"], {ALLOW: "indices_all_active"}, "would still move shards"),
        (["node1"], {"cluster.routing.rebalance.enable": "none"}, "while cluster.routing.rebalance.enable is none"),
        (["node1"], {"cluster.routing.allocation.enable": "none"}, "while cluster.routing.allocation.enable is none"),
    ],
)
def test_one_node_has_all_and_nothing_moves(nodes: list[str | None], settings: dict[str, str], end: str) -> None:
    """https://discuss.elastic.co/t/elasticsearch-cluster-rebalance/184947"""
    state = holding({f"a{n}": (50, "node2") for n in range(12)}, [0], [600], [0])
    assert state.settings is not None
    shards = (*(state.shards or ()), *copies("b", 0, nodes))
    state = replace(state, shards=shards, settings=replace(state.settings, persistent=settings))
    assert end in why_uneven(state, None).summary


def test_search_nodes_are_emptied_onto_search_nodes_alone() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/15347"""
    mounted = Index(name="r", replicas=0, from_snapshot=True, partial=True, tiers=("warm", "search"))
    roles = {"s1": ("search",), "s2": ("search",)}
    state = cluster(["node1", *roles], copies("r", 0, ["s1"]), roles=roles, indices=[mounted])
    assert against_drain(state, ["s1"]) == ()
    assert [r.rule for r in against_drain(state, ["s1", "s2"])] == ["ES_DRAIN_NO_NODE"]


def test_a_limit_of_shards_leaves_a_replica_out_until_another_copy_is_moved() -> None:
    """https://github.com/elastic/elasticsearch/issues/17963"""
    limit = "index.routing.allocation.total_shards_per_node"
    two = ["node1", "node2"]
    state: EsState = cluster(
        shards=[*copies("l", 0, two), *copies("l", 1, two), *copies("l", 2, ["node3", None])],
        indices=[Index(name="l", replicas=1, allocation={limit: "2"})],
        explanations=kept_off("l", 2, "shards_limit", f"too many, index setting [{limit}=2]"),
    )
    assert f"{limit}=2" in (check_of(state, "ES_UNASSIGNED_SHARDS").hint or "")
    move = plan.move_of(state, "l", 0, "node1", "node3")
    assert against_moves(state, [move], [move]) == ()


def test_a_stale_primary_is_asked_for_on_a_node_without_a_copy() -> None:
    """https://github.com/elastic/elasticsearch/issues/37098"""
    with pytest.raises(UsageError) as refused:
        plan.the_one(cluster(), "node3", ("node2",), "has a stale copy", "--node")
    assert "node2" in (refused.value.hint or "")


def test_one_of_three_datanodes_may_rest_though_it_cannot_leave() -> None:
    """https://sleeplessbeastie.eu/2022/01/10/how-to-use-json-based-configuration-format-for-hadoop-datanodes/"""
    state = wanting(used([11], [16], [14]), THREE)
    files: Any = SimpleNamespace(found=lambda **_: ())
    leaver = steps.Leaver(files, lambda: state, lambda: [state], lambda: [()])
    assert leaver.obstacles(steps.Leaving(datanodes=tuple(at(3)), for_s=7200.0)) == ()
    assert [r.rule for r in against_leaving(state, at(3), copies=3)] == ["HDFS_LEAVE_COPIES"]


def test_a_datanode_with_a_failed_disk_may_leave() -> None:
    """https://github.com/kba7/trugithub/issues/63"""
    state = with_datanode(wanting(used(*[[40, 40]] * 5), THREE), 5, failed_volumes=("/data/3",), failed_volume_count=1)
    assert against_leaving(state, at(5), copies=3) == ()
    assert "/data/3" in check_of(state, "HDFS_VOLUME_FAILED").objects[0].detail


def test_even_datanodes_with_uneven_volumes() -> None:
    """https://sleeplessbeastie.eu/2022/01/24/how-to-distribute-data-evenly-across-all-disks-on-a-hadoop-datanode/"""
    state = used([80, 4], [80, 4], [80, 4])
    assert uneven(state, TEN).beyond == ()
    assert {move.bytes for d in state.datanodes or () for move in moves(d, 10)} == {38 * GB}


def test_three_datanodes_leave_at_once_and_the_load_is_too_much() -> None:
    """https://www.oddeye.co/blog/hdecommissionin/"""
    state = wanting(used(*[[30]] * 8), THREE)
    assert against_leaving(state, [*at(6), *at(7), *at(8)], copies=3) == ()
    for n in (6, 7, 8):
        state = with_datanode(state, n, admin_state="decommissioning", leaving=Leaving(for_s=900, low_redundancy=5000))
    assert state.pending is not None
    state = replace(state, pending=replace(state.pending, reconstruction=40))
    assert "To give up: `bdops hdfs recommission`" in (check_of(state, "HDFS_DATANODE_LEAVING").hint or "")


def test_a_second_disk_is_added_and_filled() -> None:
    """https://blog.cloudera.com/how-to-use-the-new-hdfs-intra-datanode-disk-balancer-in-apache-hadoop/"""
    assert [r.rule for r in badly_mounted("/d2", {"/d1": "/d1", "/d2": "/"})] == ["HDFS_VOLUME_MOUNT"]
    (datanode,) = used([90, 0]).datanodes or ()
    assert moves(datanode, 10) == (VolumeMove(source="1-0", target="1-1", bytes=45 * GB),)


def test_volumes_are_not_evened_out_while_they_keep_the_blocks_from_before_an_upgrade() -> None:
    step = Step(
        id="1",
        component="hdfs",
        name="volumes",
        acts=(EVEN,),
        args=as_json(Evening(datanodes=(), threshold=10, bytes_per_s=1, name="ours")),
    )

    def rules(state: HdfsState, unfinalised: str = "") -> dict[str, bool]:
        namenodes = tuple(replace(n, upgrade_finalized=n.state != unfinalised) for n in state.namenodes or ())
        return {r.rule: r.acceptable for r in Evener({}, lambda: replace(state, namenodes=namenodes)).obstacles(step)}

    state = used([90, 0])
    assert rules(state, "active") == {"HDFS_DISKS_UPGRADE": True}
    assert rules(state, "standby") == {}
    assert rules(replace(state, rolling_upgrade=RollingUpgrade(under_way=True))) == {}


def test_hints_name_the_commands_that_move_blocks() -> None:
    assert "`bdops hdfs rebalance" in (check_of(used([80], [80], [10], [10]), "HDFS_SKEW").hint or "")
    hint = check_of(used([99], [99], [10], [10]), "HDFS_DATANODE_FULL").hint or ""
    assert "`bdops hdfs rebalance" in hint
    assert "`bdops hdfs disks" in hint
