"""Copies that lie against their zones or wait behind moves, as operators described them in public."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from bdops.collect.state_file import save_state
from bdops.components.es.facts.drain_feasibility import drain_obstacles as against_drain
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.state import Decision, EsState, Explanation, Shard
from bdops.components.hdfs.state import HdfsState
from tests.field.test_moving_data import used
from tests.field.test_moving_unheeded import notes, of_log, sized
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import GONE, UP, cluster, copies

NODES = ("node1", "node2", "node3", "node4")
SPOT = {"a": "a", "b": "b", "spot1": "spot", "spot2": "spot"}


def set_to(state: EsState, values: Mapping[str, str]) -> EsState:
    assert state.settings is not None
    more = {f"cluster.routing.allocation.{name}": value for name, value in values.items()}
    return replace(state, settings=replace(state.settings, transient={**state.settings.transient, **more}))


def zoned(zones: Mapping[str, str], shards: Sequence[Shard]) -> EsState:
    state = set_to(sized(list(zones), shards), {"awareness.attributes": "zone"})
    return replace(state, members=tuple(replace(m, attributes={"zone": zones[m.name]}) for m in state.members or ()))


def refused(state: EsState, decider: str, *nodes: str) -> EsState:
    """With what Elasticsearch says of each replica without a node."""
    slow = decider == "throttling"
    decisions = tuple(
        Decision(node=n, decider=decider, decision="THROTTLE" if slow else "NO", explanation="") for n in nodes
    )
    can = "throttled" if slow else "no"
    told = (
        Explanation(index=s.index, shard=s.shard, primary=False, can_allocate=can, summary="", decisions=decisions)
        for s in state.shards or ()
        if not s.node
    )
    return replace(state, explanations=tuple(told))


def test_an_excluded_node_that_is_down_is_not_empty() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/3867"""
    state = cluster({"node1": UP, "node2": UP, "node3": GONE}, copies("logs", 0, [None]))
    state = set_to(state, {"exclude._name": "node3"})
    assert "delete nothing" in (check_of(state, "ES_UNASSIGNED_SHARDS").hint or "")
    assert "ES_DRAIN_AWAY" in [r.rule for r in against_drain(state, ["node3"])]


def test_moves_take_the_turns_of_the_replicas_of_a_node_that_is_back() -> None:
    """https://github.com/elastic/elasticsearch/issues/14387"""

    def hint(source: str, target: str) -> str:
        moving = copies("old", 0, [source], state="RELOCATING", relocating_to=target)
        state = refused(cluster(NODES, [*copies("logs", 0, ["node1", None]), *moving]), "throttling", "node3")
        return check_of(state, "ES_UNASSIGNED_SHARDS").hint or ""

    assert "1 move" in hint("node2", "node3")
    assert "rebalance.enable" in hint("node2", "node3")
    assert "rebalance.enable" in hint("node1", "node4")
    assert "rebalance.enable" not in hint("node2", "node4")


def test_two_of_three_copies_lie_in_one_of_three_zones() -> None:
    """https://github.com/elastic/elasticsearch/issues/13667"""
    state = zoned(SPOT, copies("logs", 0, ["a", "spot1", "spot2"]))
    found = check_of(state, "ES_SHARD_SKEW")
    assert "against awareness" in found.summary
    assert "2 of 3 copies in zone spot" in repr(found)
    assert "elected master" in (found.hint or "")
    assert "against awareness" in why_uneven(state, None).summary


def test_copies_that_awareness_allows_or_that_are_being_moved_are_no_finding() -> None:
    crowded = zoned(SPOT, copies("logs", 0, ["a", "spot1", "spot2"]))
    for state in (
        zoned(SPOT, copies("logs", 0, ["a", "b", "spot2"])),
        zoned(SPOT, copies("logs", 0, list(SPOT))),
        zoned(SPOT, copies("logs", 0, ["spot1", "spot2", "a"], state="RELOCATING", relocating_to="b")),
        set_to(crowded, {"awareness.attributes": ""}),
        replace(crowded, indices=tuple(replace(i, auto_expand="0-all") for i in crowded.indices or ())),
    ):
        assert "spread evenly" in check_of(state, "ES_SHARD_SKEW").summary


def test_a_zone_counts_though_none_of_its_nodes_may_take_a_copy() -> None:
    """https://github.com/elastic/elasticsearch/pull/92128, and 92156 in which its author excludes the zone."""
    zones = {f"d{n:02}": f"zone{n % 3 + 1}" for n in range(15)}
    stay = [name for name, zone in zones.items() if zone != "zone3"]
    state = zoned(zones, copies("logs", 0, [*stay[:8], "d02", "d05"]))
    said = check_of(set_to(state, {"exclude.zone": "zone3"}), "ES_ALLOCATION_EXCLUDES").summary
    assert "zone3 counts too" in said
    two = zoned({name: zones[name] for name in stay}, copies("logs", 0, [*stay[:8], None, None]))
    forced = set_to(refused(two, "awareness", *stay), {"awareness.force.zone.values": "zone1,zone2,zone3"})
    assert "no data node is of zone zone3" in (check_of(forced, "ES_UNASSIGNED_SHARDS").hint or "")


def test_the_master_forgets_a_filter_that_the_settings_still_show() -> None:
    """https://github.com/elastic/elasticsearch/issues/28316"""
    state = set_to(sized(NODES, copies("logs", 0, ["node1", "node4"])), {"exclude._name": "node3,node4"})
    assert "set them again" in check_of(state, "ES_ALLOCATION_EXCLUDES").summary


def test_a_shard_is_not_moved_to_a_node_without_data(tmp_path: Path) -> None:
    """https://github.com/elastic/elasticsearch/pull/28886"""
    save_state(sized(NODES, copies("logs", 0, ["node1"]), roles={"node4": ("ingest",)}), file := tmp_path / "s.json")
    said = bdops("es", "reroute", "move", "logs", "0", "--to", "node4", "--state", str(file), home=tmp_path)
    assert "node4 is no data node" in " ".join(said.stderr.split())


def test_the_new_node_gets_nothing_as_it_has_not_joined() -> None:
    """https://hey99.cn/shot/CSDN_157551804"""
    state = sized(NODES[:3], copies("logs", 0, NODES[:2]))
    state = replace(state, members=(state.members or ())[:2], servers=(state.servers or ())[:2])
    assert "node3" in check_of(state, "ES_NODES").summary
    assert "node3 is not in the cluster" in why_uneven(state, None).summary


def with_ssd(version: str, groups: int) -> HdfsState:
    state = used(*[[50, 90]] * 5, *[[50, 20]] * 5, version=version)
    assert state.ec_groups is not None
    mixed = (replace(d, volumes=(d.volumes[0], replace(d.volumes[1], kind="SSD"))) for d in state.datanodes or ())
    return replace(state, datanodes=tuple(mixed), ec_groups=replace(state.ec_groups, total=groups))


def test_the_balancer_is_offered_blocks_of_another_storage_type(tmp_path: Path) -> None:
    """https://github.com/apache/hadoop/pull/6238"""
    line = "INFO balancer.Dispatcher: No striped internal block on source 10.0.3.1:9866:SSD, block blk_-92_1. Skipping."
    assert "HDFS-17243" in of_log(tmp_path, line, *[f"2024-02-19 10:00:01,001 {line}"] * 30)
    assert "HDFS-17243" in notes(with_ssd("3.3.6", 900))["mixed storage"]
    assert "mixed storage" not in notes(with_ssd("3.4.1", 900)) | notes(with_ssd("3.3.6", 0))


def test_the_namenode_warns_of_each_unit_that_the_balancer_has_moved(tmp_path: Path) -> None:
    """https://github.com/apache/hadoop/pull/5474, and 3313 which has the line."""
    line = "WARN BlockManager: excess types chosen for block blk_-92_1 among storages [[DISK]DS-1:NORMAL] is empty"
    assert "No harm" in of_log(tmp_path, line)


def test_a_saved_state_does_not_say_whether_a_volume_may_go(tmp_path: Path) -> None:
    """https://errorhandle.ai/hdfs-behavior-when-removing-a-datanode-directory"""
    save_state(used(*[[40, 40]] * 4), file := tmp_path / "s.json")
    said = bdops("hdfs", "disks", "dn-1", "--remove", "/data1", "--state", str(file), home=tmp_path)
    assert "--dry-run" in said.stderr
