"""Disks that stay uneven, and DataNodes that are moved or taken out, as operators described them in public."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from bdops.collect.state_file import load_state, save_state
from bdops.components.es.facts.drain_feasibility import drain_obstacles as against_drain
from bdops.components.es.operations.rebalance.goals import Goal
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.operations.rebalance.moves import move_obstacles as against_moves
from bdops.components.es.operations.rebalance.plan import plan_rebalance
from bdops.components.es.operations.rebalance.report import plan_report as es_plan
from bdops.components.es.operations.reroute import plan
from bdops.components.es.state import Disk, EsState, ShardSize
from bdops.components.hdfs.operations.decommission.feasibility import obstacles as against_leaving
from bdops.components.hdfs.operations.rebalance.imbalance import uneven
from bdops.components.hdfs.operations.rebalance.report import plan_report
from bdops.components.hdfs.state import HdfsState
from bdops.core.report import Report
from bdops.logs.matcher import ServerLog
from tests.field.test_moving_data import GB, TEN, holding, used
from tests.field.test_reports_hdfs_datanodes import at, with_datanode
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import cluster, copies
from tests.unit.components.hdfs.test_decommission import THREE, wanting

ALLOCATION = "cluster.routing.allocation."


def having(state: EsState, settings: dict[str, str]) -> EsState:
    assert state.settings is not None
    return replace(state, settings=replace(state.settings, persistent={ALLOCATION + k: v for k, v in settings.items()}))


def plan_of(state: EsState) -> Report:
    return es_plan(plan_rebalance(state, Goal()), state, keep=False)


def in_zones(*nodes: int) -> EsState:
    """So many nodes with 1000 GiB in zones a, b and c. Each zone has a copy of 30 shards of 28 GiB."""
    zones = [[f"{zone}{n}" for n in range(count)] for zone, count in zip("abc", nodes, strict=True)]
    shards = [s for k in range(30) for s in copies(f"logs{k}", 0, [zone[k % len(zone)] for zone in zones])]
    state = cluster([name for zone in zones for name in zone], shards)
    free = {name: 1000 - 840 // len(zone) for zone in zones for name in zone}
    disks = {name: (Disk(path="/d", total_bytes=1000 * GB, available_bytes=gb * GB),) for name, gb in free.items()}
    state = replace(
        state,
        sizes=tuple(ShardSize(index=s.index, shard=0, node=s.node or "", docs=1, store_bytes=28 * GB) for s in shards),
        servers=tuple(replace(s, disks=disks[s.name]) for s in state.servers or ()),
        members=tuple(replace(m, attributes={"zone": m.name[0]}) for m in state.members or ()),
        settings=holding({}, [0], [0], [0]).settings,
    )
    return having(state, {"awareness.attributes": "zone"})


def test_a_plan_of_swaps_fills_no_disk_beyond_the_high_watermark() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/4881"""
    indices = {f"i{n}-{k}": (39 if n == 1 else 21, f"node{n}") for n in (1, 2, 3) for k in range(22)}
    state = holding(indices, [858], [462], [462])
    assert plan_of(state).facts["fullest disk on the way"] == "90%"
    unguarded = plan_of(having(state, {"disk.threshold_enabled": "false"}))
    assert unguarded.tables[0].rows[0]["peak_used_percent"] > 100


def test_a_node_over_the_high_watermark_gets_no_fuller() -> None:
    """https://github.com/elastic/elasticsearch/issues/4790"""
    indices = {f"i{n}-{k}": (92 if n == 1 else 4, f"node{n}") for n in (1, 2, 3) for k in range(10)}
    row = plan_of(holding(indices, [920], [40], [40])).tables[0].rows[0]
    assert row["disk_after"] < 40
    assert row["peak_used_percent"] == 92


def test_the_last_node_of_a_zone_holds_a_copy_of_everything() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/938"""
    state = in_zones(3, 3, 1)
    for report in (why_uneven(state, None), plan_of(state)):
        assert "awareness keeps zone c 84% full" in report.summary
    assert "awareness" in against_drain(state, ["c0"])[0].harm
    assert "awareness" not in why_uneven(in_zones(3, 3, 3), None).summary
    assert plan_of(in_zones(3, 3, 3)).summary == "nothing to do"


def test_an_excluded_node_keeps_its_shards_as_the_others_are_full() -> None:
    """https://github.com/elastic/elasticsearch/issues/58030"""
    full = holding({"a": (860, "node1"), "b": (860, "node2"), "c": (40, "node3")}, [860], [860], [40])
    state = having(full, {"exclude._name": "node3"})
    assert "low watermark" in against_drain(state, ["node3"])[0].harm
    assert "node3 is to be emptied" in why_uneven(state, None).summary
    assert "free some space" in (check_of(state, "ES_ALLOCATION_EXCLUDES").hint or "")


def test_a_move_that_never_ends_holds_a_rebalance_up() -> None:
    """https://github.com/elastic/elasticsearch/issues/9226"""
    state = holding({"a": (40, "node1"), "b": (40, "node1")}, [80], [0], [0])
    first, second = state.shards or ()
    stuck = replace(first, state="RELOCATING", relocating_to="node3")
    state = replace(state, shards=(stuck, second))
    move = plan.move_of(state, "b", 0, "node1", "node2")
    (reason,) = against_moves(state, [move], [move])
    assert "`bdops es reroute cancel a 0`" in reason.harm
    assert plan.getting([stuck]) == ["node3"]


def test_one_of_four_datanodes_may_leave_and_two_may_not() -> None:
    """https://github.com/hortonworks/cloudbreak/issues/682"""
    state = wanting(used(*[[30]] * 4), THREE)
    assert against_leaving(state, at(4), copies=3) == ()
    assert "HDFS_LEAVE_COPIES" in [r.rule for r in against_leaving(state, at(3, 4), copies=3)]


def test_one_datanode_raises_the_alarm_while_the_others_have_room() -> None:
    """https://github.com/microsoft/pai/issues/2462"""
    state = used([92], *[[55]] * 5)
    assert "bdops hdfs rebalance" in (check_of(state, "HDFS_SKEW").hint or "")
    assert len(uneven(state, TEN).beyond) == 1


def test_an_old_site_is_emptied_onto_a_new_one() -> None:
    """https://www.besthub.dev/articles/how-we-migrated-hundreds-of-petabytes-of-hadoop-data-without-downtime-1842a5bf88ee"""
    state = wanting(used(*[[60]] * 4, *[[0]] * 4), THREE)
    aim = replace(TEN, sources=("batch/hdfs/dn-1/datanode",))
    assert plan_report(state, aim, None, brief=True).summary.startswith("at least 20.0 GiB")
    assert against_leaving(state, at(1, 2, 3, 4), copies=3) == ()


def test_the_new_folder_of_a_datanode_has_blocks_of_a_former_cluster() -> None:
    """https://github.com/microsoft/pai/issues/2637; the line is what its fix implies."""
    line = "java.io.IOException: Incompatible clusterIDs in /d1: namenode clusterID = A; datanode clusterID = B"
    state = with_datanode(used(*[[5]] * 4), 4, live=False)
    state = replace(state, logs=(ServerLog(name="batch/hdfs/dn-4/datanode", lines=(line,)),))
    assert "Delete nothing" in (check_of(state, "HDFS_SERVER_LOG").hint or "")
    assert uneven(state, TEN).beyond == ()


def test_uneven_volumes_before_there_was_a_disk_balancer() -> None:
    """https://github.com/DemandCube/NeverwinterDP_Legacy/issues/135"""
    state = used([97, 97, 8, 8], *[[52] * 4] * 3, version="2.4.0")
    assert uneven(state, TEN).beyond == ()
    assert "Hadoop 2 has no" in (check_of(state, "HDFS_DATANODE_FULL").hint or "")


def test_a_failed_disk_is_changed_without_a_restart_from_hadoop_3_on() -> None:
    def hint(version: str) -> str:
        state = used(*[[40, 40]] * 4, version=version)
        state = with_datanode(state, 4, failed_volumes=("/data/3",), failed_volume_count=1)
        return check_of(state, "HDFS_VOLUME_FAILED").hint or ""

    assert "`bdops hdfs disks HOST --remove DIR`" in hint("3.3.6")
    assert "bdops hdfs restart" not in hint("3.3.6")
    assert "bdops hdfs restart" in hint("2.10.2")


SAVED = Path(__file__).parent / "data/hdfs-standbys-wait-in-safe-mode.json"


def test_what_a_namenode_did_not_tell_is_not_summed_up_as_zero() -> None:
    state = load_state(SAVED, {"hdfs": HdfsState})
    untold = tuple(replace(n, rpc_wait_ms=None, heap_used_bytes=None) for n in state.namenodes)
    for code in ("HDFS_RPC_QUEUE", "HDFS_NAMENODE_HEAP"):
        assert check_of(replace(state, namenodes=untold), code).summary.endswith("is not known")


def test_the_sources_of_a_plan_for_a_saved_state_are_found_in_that_state(tmp_path: Path) -> None:
    state = used([92], *[[55]] * 5)
    save_state(state, tmp_path / "state.json")
    plan = ("hdfs", "rebalance", "--state", str(tmp_path / "state.json"), "--source")
    assert bdops(*plan, state.expected_of("datanode")[0].host, home=tmp_path).returncode == 0
    assert "the state has no DataNode nowhere" in bdops(*plan, "nowhere", home=tmp_path).stderr
