"""Copies that filters hold or bar, and nodes and disks that are new or leave, as operators described them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from bdops.collect.state_file import save_state
from bdops.components.es.facts.drain_feasibility import drain_obstacles
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.state import EsState, Index, Recovery, Shard
from bdops.components.hdfs.state import HdfsState
from tests.field.test_moving_and_coming_back import THREE, allocating, hint, same, waiting, whole
from tests.field.test_moving_data import GB, used
from tests.field.test_moving_new_nodes import built, spread
from tests.field.test_moving_uneven import plan_of
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import GONE, copies, server

RULE = "index.routing.allocation."
SIX = tuple(f"node{n}" for n in range(1, 7))


def loaded(state: EsState) -> EsState:
    return replace(state, servers=tuple(s if s.error else replace(s, load=0.3) for s in state.servers or ()))


def marked(state: EsState, name: str, values: Sequence[str]) -> EsState:
    members = (replace(m, attributes={name: v}) for m, v in zip(state.members or (), values, strict=True))
    return replace(state, members=tuple(members))


def barred(nodes: Sequence[str], kind: str, what: str) -> list[tuple[str, str, str]]:
    return [(n, "filter", f"node does not match index setting [{RULE}{kind}] filters [{what}]") for n in nodes]


def index(name: str, replicas: int, rules: Mapping[str, str]) -> Index:
    return Index(name=name, replicas=replicas, allocation={RULE + k: v for k, v in rules.items()})


def pairs(nodes: Sequence[str], count: int) -> list[Shard]:
    turn = len(nodes)
    return [c for k in range(count) for c in copies(f"i{k}", 0, [nodes[2 * k % turn], nodes[(2 * k + 1) % turn]])]


def shrunk() -> EsState:
    pinned = replace(index("logs-shrink", 1, {"require._name": "node1"}), blocks=("write",))
    state = whole(THREE, copies("logs-shrink", 0, ["node1", None]), "7.4.0", indices=[pinned])
    return loaded(waiting(state, "INDEX_CREATED", "no", same("node1"), *barred(THREE[1:], "require", '_name:"node1"')))


def everywhere_in_one_zone() -> EsState:
    wide = replace(index("terms", 5, {"include.zone": "zone1"}), auto_expand="0-all")
    state = whole(SIX, copies("terms", 0, [*THREE, None, None, None]), "6.8.0", indices=[wide])
    state = marked(state, "zone", ["zone1"] * 3 + ["zone2"] * 3)
    return loaded(waiting(state, "REPLICA_ADDED", "no", *map(same, THREE), *barred(SIX[3:], "include", 'zone:"zone1"')))


def one_index() -> EsState:
    return loaded(whole(THREE, copies("app", 0, THREE[:2]), "7.1.1", gb=300))


def two_requirements() -> EsState:
    indices = [index("old", 0, {"require.temp": "warm", "require.box_type": "warm"}), index("new", 0, {})]
    state = whole(SIX[:4], copies("old", 0, ["node1"]) + copies("new", 0, ["node2"]), "1.0.0", indices=indices)
    return loaded(marked(state, "temp", ["hot", "hot", "warm", "warm"]))


def one_hot_node() -> EsState:
    indices = [index("new", 1, {"require.box_type": "hot"}), index("old", 1, {"require.box_type": "warm"})]
    state = whole(THREE, copies("new", 0, ["node1", None]) + copies("old", 0, THREE[1:]), "6.8.0", indices=indices)
    state = marked(state, "box_type", ["hot", "warm", "warm"])
    return loaded(waiting(state, "NODE_LEFT", "no", same("node1"), *barred(THREE[1:], "require", 'box_type:"hot"')))


def left_off() -> EsState:
    shards = [c for k in range(15) for c in copies("a", k, [THREE[k % 3], THREE[(k + 1) % 3] if k > 6 else None])]
    words = "no allocations are allowed due to cluster setting [cluster.routing.allocation.enable=none]"
    state = allocating(whole(SIX[:4], shards, "6.8.0"), {"enable": "none"})
    return loaded(waiting(state, "NODE_LEFT", "no", *((n, "enable", words) for n in SIX[:4]), last="node4"))


def five() -> EsState:
    return loaded(whole(SIX[:5], pairs(SIX[:5], 50), "7.17.0"))


def started_in_part() -> EsState:
    shards = pairs(THREE, 12)
    shards[1] = replace(shards[1], state="INITIALIZING")
    copying = Recovery(
        index="i0", shard=0, node="node2", stage="INDEX", running_s=30, copied_bytes=GB, total_bytes=10 * GB
    )
    state = whole(SIX[:5], shards, "6.8.0", recoveries=(copying,))
    servers = (s if s.name in THREE else server(s.name, GONE, "") for s in state.servers or ())
    assert state.health is not None
    health = replace(state.health, nodes=3, data_nodes=3)
    return loaded(replace(state, servers=tuple(servers), members=(state.members or ())[:3], health=health))


def grown() -> HdfsState:
    return used(*[[85] * 4] * 4, *[[2] * 8] * 2)


def new_disk() -> HdfsState:
    return used([76, 0], [38, 38], [38, 38], version="3.0.0")


def test_a_shrunk_index_inherits_the_filter_of_its_source() -> None:
    """https://github.com/elastic/curator/issues/1471"""
    assert "require._name is node1: set that to `null`" in hint(shrunk())


def test_replicas_follow_all_nodes_and_a_filter_allows_half() -> None:
    """https://github.com/elastic/elasticsearch/issues/2869"""
    assert "auto_expand_replicas" in hint(everywhere_in_one_zone())


def test_one_shard_and_its_replica_leave_the_third_node_empty() -> None:
    """https://github.com/elastic/helm-charts/issues/175"""
    report = why_uneven(one_index(), None)
    assert "none is left for node3" in report.summary
    assert {row["why"] for row in report.tables[0].rows} == {"only 2 copies of shards for 3 nodes"}
    assert "too few shards" in plan_of(one_index()).summary


def test_small_indices_do_not_hide_that_one_shard_is_too_large() -> None:
    state = built([1000] * 3, {"app": [(300, [1, 2])], "small": spread(3, 6, 1)})
    assert "300.0 GiB is larger than any node's share (on n1, n2)" in why_uneven(state, None).summary


def test_shards_that_can_be_shared_are_not_blamed() -> None:
    state = built([1000] * 3, {"app": spread(2, 6, 30)})
    assert "more shards do" not in why_uneven(state, None).summary


def test_an_index_asks_for_an_attribute_that_no_node_has() -> None:
    """https://github.com/opensearch-project/index-management/issues/124"""
    assert "require.box_type is warm" in check_of(two_requirements(), "ES_ALLOCATION_CONFLICT").summary


def test_one_hot_node_cannot_hold_a_replica() -> None:
    """https://github.com/elastic/elasticsearch/issues/17961"""
    assert "add nodes, or lower `index.number_of_replicas` of new" in hint(one_hot_node())


def test_allocation_is_still_off_after_a_restart() -> None:
    """https://openillumi.com/elasticsearch-yellow-unassigned-shards-recovery"""
    assert "allocation.enable` is none" in hint(left_off())


def test_two_of_five_nodes_may_leave() -> None:
    """https://openillumi.com/elasticsearch-node-remove-no-downtime"""
    assert not drain_obstacles(five(), ["node4", "node5"])


def test_shards_are_copied_while_two_nodes_have_not_started() -> None:
    """https://github.com/elastic/elasticsearch/issues/30162"""
    assert "2 of 5 nodes missing" in check_of(started_in_part(), "ES_NODES").summary


def test_new_and_larger_datanodes_get_blocks(tmp_path: Path) -> None:
    """https://blog.youkuaiyun.com/qq_34477362/article/details/82662378"""
    save_state(grown(), tmp_path / "s.json")
    done = bdops("hdfs", "rebalance", "--dry-run", "--state", str(tmp_path / "s.json"), home=tmp_path)
    assert "504.0 GiB to move" in done.stdout


def test_a_new_disk_gets_half(tmp_path: Path) -> None:
    """https://www.besthub.dev/articles/mastering-hdfs-disk-balancer-optimize-datanode-storage-in-hadoop-3-c7b996d14c7f"""
    save_state(new_disk(), tmp_path / "s.json")
    done = bdops("hdfs", "disks", "--dry-run", "--state", str(tmp_path / "s.json"), home=tmp_path)
    assert "38.0 GiB to move" in done.stdout
