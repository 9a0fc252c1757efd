"""Shards and blocks that do not go where they should, as operators described them in public."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from bdops.collect.state_file import save_state
from bdops.components.es.collect import parse
from bdops.components.es.facts.drain_feasibility import drain_obstacles as against_drain
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.state import EsState, Index
from bdops.components.es.views.tables import why
from bdops.components.hdfs.operations.decommission.feasibility import obstacles as against_leaving
from bdops.components.hdfs.operations.rebalance.imbalance import obstacles, uneven
from bdops.components.hdfs.state import HdfsState
from tests.field.test_moving_data import TEN, holding, used
from tests.field.test_moving_uneven import ALLOCATION, having, in_zones
from tests.field.test_reports_hdfs_datanodes import at, with_datanode
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import cluster, copies
from tests.unit.components.hdfs.test_decommission import THREE, wanting


def test_an_exclusion_that_was_given_as_a_list_moves_nothing() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/13534; the list is that of Elasticsearch's 30946."""

    def said(value: object) -> str:
        settings = parse.settings({"transient": {f"{ALLOCATION}exclude._name": value}})
        state = cluster(shards=copies("logs", 0, ["node2"]), settings=settings)
        return check_of(state, "ES_ALLOCATION_EXCLUDES").summary

    assert "one text with commas" in said(["node2", "node3"])
    assert "one text with commas" not in said("node2")


def test_more_moves_at_once_make_needless_ones() -> None:
    """https://github.com/elastic/elasticsearch/issues/87279"""
    quiet = holding({f"logs{n}": (10, "node1") for n in range(9)}, [90], [0], [0])
    shards = quiet.shards or ()
    moving = [replace(s, state="RELOCATING", relocating_to="node2") for s in shards[:4]]
    busy, raised = replace(quiet, shards=(*moving, *shards[4:])), {"cluster_concurrent_rebalance": "10"}
    assert "cluster_concurrent_rebalance is 10" in why_uneven(having(busy, raised), None).facts["on their way"]
    assert why_uneven(busy, None).facts["on their way"] == "4 copies, counted where they go"
    assert "on their way" not in why_uneven(having(quiet, raised), None).facts


def test_a_whole_zone_cannot_be_emptied() -> None:
    """https://github.com/elastic/elasticsearch/issues/52374"""
    state = in_zones(2, 2, 2)
    assert "awareness" in against_drain(state, ["c0", "c1"])[0].harm
    assert against_drain(state, ["c0"]) == ()


def hot_and_cold(allocation: dict[str, str]) -> EsState:
    """An index that prefers the warm tier, of which there is no node, and lies on the two first of three hot ones."""
    roles = {name: ["master", f"data_{name[:-1]}"] for name in ("cold1", "hot1", "hot2", "hot3")}
    index = Index(name="events", replicas=1, tiers=("data_warm", "data_hot"), allocation=allocation)
    state = cluster(list(roles), copies("events", 0, ["hot1", "hot2"]), roles=roles, indices=[index])
    return replace(state, members=tuple(replace(m, attributes={"data": m.name[:-1]}) for m in state.members or ()))


def test_the_tier_and_the_filter_of_an_index_have_no_node_in_common() -> None:
    """https://github.com/elastic/elasticsearch/issues/114540"""
    state = hot_and_cold({"index.routing.allocation.require.data": "cold"})
    for said in (
        against_drain(state, ["hot1"])[0].harm,
        check_of(state, "ES_ALLOCATION_CONFLICT").summary,
        why(state, "events").tables[0].rows[0]["explanation"],
    ):
        assert "require.data is cold" in said
        assert "data_hot" in said
    assert not why(hot_and_cold({}), "events").tables[0].rows


def test_a_drain_is_refused_with_the_rule_of_a_node_of_the_right_tier() -> None:
    state = having(hot_and_cold({}), {"exclude._name": "hot3"})
    assert "exclude._name is hot3" in against_drain(state, ["hot1"])[0].harm
    both = having(state, {"exclude._name": "hot1", "total_shards_per_node": "1"})
    both = replace(both, shards=(*(both.shards or ()), *copies("other", 0, ["hot3"])))
    assert "total_shards_per_node is 1" in check_of(both, "ES_ALLOCATION_EXCLUDES").summary


def test_a_node_with_indices_without_replicas_is_drained_before_it_stops(tmp_path: Path) -> None:
    """https://github.com/elastic/elasticsearch/issues/13453"""
    state = cluster(shards=copies("logs", 0, ["node3"]))
    save_state(state, tmp_path / "state.json")
    said = bdops("es", "can-stop", "node3", "--state", str(tmp_path / "state.json"), "-o", "json", home=tmp_path)
    assert "bdops es drain" in said.stdout
    assert against_drain(state, ["node3"]) == ()


def with_blocks(state: HdfsState, total: int, *blocks: int) -> HdfsState:
    for n, count in enumerate(blocks, 1):
        state = with_datanode(state, n, blocks=count)
    assert state.pending is not None
    return replace(state, pending=replace(state.pending, total_blocks=total))


def test_the_large_new_datanodes_have_every_block_already() -> None:
    """http://www.javashuo.com/article/p-rdixdrez-gs.html"""
    sizes = used([85], [85], [85], [32] * 8, [32] * 8)
    state = with_blocks(sizes, 3000, 1000, 1000, 1000, 3000, 3000)
    (reason,) = obstacles(state, TEN)
    assert (reason.rule, reason.acceptable) == ("HDFS_BALANCE_COPIES", True)
    assert "next to nothing" in (check_of(state, "HDFS_SKEW").hint or "")
    two_copies = with_blocks(sizes, 4500, 1000, 1000, 1000, 3000, 3000)
    assert not list(obstacles(two_copies, TEN))
    assert (check_of(two_copies, "HDFS_SKEW").hint or "").startswith("run the balancer")
    assert not list(obstacles(state, replace(TEN, threshold=50)))


def test_one_datanode_is_fuller_and_the_balancer_asks_for_too_many_moves(tmp_path: Path) -> None:
    """http://t.zoukankan.com/xjh713-p-10088897.html"""
    assert len(uneven(used([82], *[[50]] * 5), TEN).over) == 1
    (tmp_path / "log").write_text(
        "2018-12-08 10:00:00,001 WARN org.apache.hadoop.hdfs.server.balancer.Dispatcher: Failed to move blk_1_1: Not "
        "able to receive block 1 from /10.0.3.9:4000 because threads quota is exceeded., block move is failed\n"
    )
    assert "max.concurrent.moves" in bdops("hdfs", "log", str(tmp_path / "log"), "-o", "json", home=tmp_path).stdout


def test_cdh_5_has_a_disk_balancer() -> None:
    """http://runxinzhi.com/ruii-p-14420304.html"""
    state = used(*[[92, 1]] * 4, version="2.6.0-cdh5.16.2")
    assert uneven(state, TEN).beyond == ()
    assert "`hdfs diskbalancer`" in (check_of(state, "HDFS_DATANODE_FULL").hint or "")


def test_a_datanode_without_any_room_gives_blocks_away() -> None:
    """https://community.cloudera.com/t5/Support-Questions/How-does-Hadoop-handles-storage-exhaustion-on-one-of-the/m-p/197917"""
    state = used([100], *[[50]] * 4)
    assert uneven(state, TEN).over == ("batch/hdfs/dn-1/datanode",)
    assert not list(obstacles(state, TEN))


def test_datanodes_are_given_up_down_to_the_number_of_copies() -> None:
    """https://www.alibabacloud.com/help/doc-detail/446836.html"""
    state = wanting(used(*[[10]] * 6), THREE)
    assert against_leaving(state, at(4, 5, 6), copies=3) == ()
    assert [r.rule for r in against_leaving(state, at(3, 4, 5, 6), copies=3)] == ["HDFS_LEAVE_COPIES"]
