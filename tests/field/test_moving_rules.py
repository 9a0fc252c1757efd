"""Each rule that holds a move up is named alike by plans, `why-uneven` and checks; and plans from saved states."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.collect.state_file import save_state
from bdops.components.es.facts.drain_feasibility import drain_obstacles as against_drain
from bdops.components.es.gates import gate_facts
from bdops.components.es.operations.rebalance.goals import Goal
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.operations.rebalance.plan import plan_rebalance, simulate_refusals
from bdops.components.es.state import EsState, Index, Recovery, Shutdown
from bdops.components.es.views.tables import why
from bdops.components.hdfs.operations.rebalance.report import plan_report
from bdops.components.hdfs.state import BlockState, HdfsState, Leaving, SingleCopies, WantedCopies
from bdops.core.gate import evaluate
from tests.field.test_moving_data import GB, TEN, used
from tests.field.test_moving_uneven import having, plan_of
from tests.field.test_moving_unheeded import of_log, sized, spread
from tests.field.test_moving_waits import NODES, running, with_closed_index
from tests.field.test_reports_hdfs_datanodes import TB, at, with_block, with_datanode
from tests.field.test_reports_hdfs_datanodes import cluster as hdfs
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.clusters import cluster as large_cluster
from tests.support.es.states import copies, instance

OF_INDEX = "index.routing.allocation."


def asked(tmp_path: Path, state: EsState | HdfsState, *command: str) -> tuple[int, str]:
    save_state(state, tmp_path / "state.json")
    done = bdops(state.component, *command, "--state", str(tmp_path / "state.json"), home=tmp_path)
    return done.returncode, " ".join((done.stdout + done.stderr).split())


def new_node(settings: dict[str, str] | None = None, gb: int = 10, **of_index: str) -> EsState:
    """n1 and n2 have 24 shards each, n3 has none."""
    index = Index(name="logs", shards=48, replicas=0, allocation=of_index)
    return having(sized(NODES, spread("logs", 48, NODES[:2]), gb, indices=[index]), settings or {})


def of_versions(state: EsState, *versions: str) -> EsState:
    members = (replace(m, version=v) for m, v in zip(state.members or (), versions, strict=True))
    return replace(state, members=tuple(members))


def failed_for_good() -> EsState:
    state = new_node()
    return replace(state, shards=tuple(replace(s, failed_moves=5) for s in state.shards or ()))


HELD = {
    "total_shards_per_node is 3": lambda: new_node(**{f"{OF_INDEX}total_shards_per_node": "3"}),
    "total_primary_shards_per_node is 3": lambda: new_node({"total_primary_shards_per_node": "3"}),
    "exclude._name is n3": lambda: new_node(**{f"{OF_INDEX}exclude._name": "n3"}),
    "allocation.enable is none": lambda: new_node(**{f"{OF_INDEX}enable": "none"}),
    "node_concurrent_recoveries is 0": lambda: new_node({"node_concurrent_recoveries": "0"}),
    "node_concurrent_outgoing_recoveries is 0": lambda: new_node({"node_concurrent_outgoing_recoveries": "0"}),
    "cluster_concurrent_recoveries is 0": lambda: new_node({"cluster_concurrent_recoveries": "0"}),
    "older version": lambda: of_versions(new_node(), "1.3.0", "1.3.0", "7.10.2"),
    "retry-failed": failed_for_good,
}
ONLY_THE_BALANCER = {
    "rebalance.enable is replicas": lambda: new_node(**{"index.routing.rebalance.enable": "replicas"}),
    "cluster_concurrent_rebalance is 0": lambda: new_node({"cluster_concurrent_rebalance": "0"}),
}


@pytest.mark.parametrize("rule", [*HELD, *ONLY_THE_BALANCER])
def test_what_keeps_a_new_node_empty_is_named_by_all_who_tell_of_it(rule: str) -> None:
    state = {**HELD, **ONLY_THE_BALANCER}[rule]()
    assert rule in (check_of(state, "ES_SHARD_SKEW").hint or "")
    assert rule in why_uneven(state, None).summary
    plan = plan_of(state)
    assert rule in f"{plan.summary} {plan.facts}"


@pytest.mark.parametrize("rule", HELD)
def test_what_keeps_a_node_from_being_emptied_is_named_by_drain_and_check(rule: str) -> None:
    state = HELD[rule]()
    assert rule in " ".join(r.harm for r in against_drain(state, ["n1", "n2"]))
    assert state.settings
    excluded = replace(state.settings, transient={"cluster.routing.allocation.exclude._name": "n1,n2"})
    assert rule in check_of(replace(state, settings=excluded), "ES_ALLOCATION_EXCLUDES").summary
    if rule != "retry-failed":  # It tells the rule, and not the cure.
        assert rule in str(list(why(replace(state, settings=excluded), "logs").tables[-1].rows))


@pytest.mark.parametrize("rule", [rule for rule in HELD if "is 3" not in rule])
def test_what_keeps_a_disk_over_the_high_watermark_is_named(rule: str) -> None:
    state = HELD[rule]()
    full = replace(state, sizes=new_node(gb=41).sizes, servers=new_node(gb=41).servers)
    assert rule in (check_of(full, "ES_DISK").hint or "")


@pytest.mark.parametrize("rule", ONLY_THE_BALANCER)
def test_what_stops_the_balancer_alone_stops_no_drain(rule: str) -> None:
    assert not against_drain(ONLY_THE_BALANCER[rule](), ["n1"])


def test_no_rule_is_blamed_where_none_is_in_the_way() -> None:
    assert why_uneven(new_node(), None).summary.endswith("would still move shards")
    assert "cannot move" not in (check_of(new_node(), "ES_SHARD_SKEW").hint or "")


def test_opensearch_1_is_newer_than_elasticsearch_7() -> None:
    upgraded = of_versions(new_node(), "7.10.2", "7.10.2", "1.3.0")
    assert {move.target for move in plan_rebalance(upgraded, Goal()).moves} == {"n3"}
    assert not against_drain(upgraded, ["n1", "n2"])
    assert not plan_rebalance(HELD["older version"](), Goal()).moves


def test_a_node_at_the_limit_of_the_cluster_gets_no_move() -> None:
    state = sized(NODES, [*spread("big", 8, ["n1"]), *spread("small", 16, ["n2", "n3"])])
    sizes = (replace(z, store_bytes=GB) if z.index == "small" else z for z in state.sizes or ())
    state = having(replace(state, sizes=tuple(sizes)), {"total_shards_per_node": "8"})
    assert not plan_rebalance(state, Goal()).moves
    assert "total_shards_per_node is 8" in why_uneven(state, None).summary


def test_opensearch_does_not_overload_the_nodes_that_stay() -> None:
    state = new_node({"load_awareness.provisioned_capacity": "4", "load_awareness.skew_factor": "20"})
    assert "provisioned_capacity" in against_drain(state, ["n1"])[0].harm


def test_a_plan_from_a_file_puts_no_two_copies_on_one_host(tmp_path: Path) -> None:
    state = sized(NODES, [s for k in range(6) for s in copies("logs", k, ["n1", "n2"])])
    members = (replace(m, address=f"10.0.0.{1 if m.name == 'n1' else 2}:9300") for m in state.members or ())
    state = having(replace(state, members=tuple(members)), {"same_shard.host": "true"})
    assert "same_shard.host" in asked(tmp_path, state, "rebalance")[1]
    assert "same_shard.host" in why_uneven(state, None).summary


def test_both_copies_of_a_shard_move_without_meeting_in_a_zone() -> None:
    state = large_cluster()
    assert not simulate_refusals(state, plan_rebalance(state, Goal()).moves)


def test_moves_that_hang_or_crawl_are_named() -> None:
    state = new_node()
    first, *rest = state.shards or ()
    state = replace(state, shards=(replace(first, state="RELOCATING", relocating_to="n3"), *rest))
    hangs = Recovery(index="logs", shard=0, node="n3", stage="INDEX", running_s=9000, still_s=3)
    assert "ES_RECOVERY_STALLED" in why_uneven(replace(state, recoveries=(hangs,)), None).summary
    assert state.settings
    slow = {"indices.recovery.max_bytes_per_sec": "1mb", "cluster.routing.allocation.exclude._name": "n1"}
    state = replace(state, settings=replace(state.settings, transient=slow))
    assert "only 1.0 MiB/s" in (check_of(state, "ES_ALLOCATION_EXCLUDES").hint or "")


def test_a_replacement_that_has_not_come_holds_the_shards() -> None:
    state = replace(new_node(), shutdowns=(Shutdown(node="n1", id="id-n1", type="REPLACE"),))
    assert "target_node_name" in check_of(state, "ES_ALLOCATION_EXCLUDES").summary


def test_a_node_that_is_emptied_may_not_stop_with_closed_indices_on_it(tmp_path: Path) -> None:
    state = with_closed_index()
    code, said = asked(tmp_path, state, "can-stop", "n3")
    assert (code, "ES_DRAIN_LOST" in said) == (2, True)
    assert not evaluate(gate_facts(state), [instance("n3")], ["ES_DRAIN_LOST"]).reasons
    assert not evaluate(gate_facts(having(state, {})), [instance("n3")]).reasons


def test_a_drain_is_proved_from_a_file(tmp_path: Path) -> None:
    code, said = asked(tmp_path, running(new_node(), "8.9.0"), "drain", "n1", "--stop")
    assert code == 0
    assert "24 of 24 copies find a place" in said
    assert "prod/es/n1" in said


def test_a_drain_is_refused_from_a_file(tmp_path: Path) -> None:
    code, said = asked(tmp_path, new_node(gb=36), "drain", "n1", "n2")
    assert code != 0
    assert "ES_DRAIN_NO_ROOM" in said
    assert asked(tmp_path, new_node(gb=36), "drain", "n1,n2", "--accept-risk", "ES_DRAIN_NO_ROOM")[0] == 0
    assert "the state has no node n9" in asked(tmp_path, new_node(), "drain", "n9")[1]


def test_an_order_for_a_move_is_judged_from_a_file(tmp_path: Path) -> None:
    order = ("reroute", "move", "logs", "0", "--to", "n3")
    assert "node_version" in asked(tmp_path, HELD["older version"](), *order)[1]
    assert asked(tmp_path, HELD["allocation.enable is none"](), *order)[0] == 0


# HDFS


def surveyed(state: HdfsState, **fields: Any) -> HdfsState:
    assert state.survey
    return replace(state, survey=replace(state.survey, **fields))


def leaving(state: HdfsState, left: int = 500, **fields: Any) -> HdfsState:
    how_far = Leaving(low_redundancy=left, only_copies=0, open_files=0, for_s=90_000)
    return with_datanode(state, 1, admin_state="decommissioning", leaving=how_far, **fields)


def in_safe_mode(state: HdfsState) -> HdfsState:
    return replace(state, namenodes=tuple(replace(n, safe_mode=True) for n in state.namenodes or ()))


WIDE = BlockState(
    file="/ec/a", block="blk_-1", length_bytes=9, wanted=9, live=8, leaving=1, striped=True, needed=6, locations=at(1)
)
STALLS = {
    "safe mode": lambda: in_safe_mode(leaving(hdfs(6))),
    "one for each unit": lambda: with_block(leaving(hdfs(9)), WIDE),
    "of room": lambda: leaving(used(*[[88]] * 5), 90_000),
    "HDFS_DATANODE_STALE": lambda: leaving(hdfs(6), contact_age_s=200.0),
    "triggerBlockReport": lambda: leaving(hdfs(6), 0, block_report_age_s=None),
    "DatanodeAdminMonitor": lambda: leaving(hdfs(6), 0),
    "a dead DataNode stays": lambda: with_datanode(hdfs(6), 1, admin_state="decommissioning", live=False),
    "upgrade domain": lambda: leaving(hdfs(6)),
}


@pytest.mark.parametrize("cause", STALLS)
def test_why_a_decommission_stands_is_named_by_check_and_plan(cause: str, tmp_path: Path) -> None:
    state = STALLS[cause]()
    assert cause in (check_of(state, "HDFS_DATANODE_LEAVING").hint or "")
    assert cause in asked(tmp_path, state, "decommission", "dn-1")[1]


def test_a_decommission_is_proved_from_a_file(tmp_path: Path) -> None:
    code, said = asked(tmp_path, hdfs(6), "decommission", "dn-1", "--stop")
    assert code == 0
    assert "5 DataNodes stay in service, 40% full now and 48% then" in said
    assert "may hold it up" not in said.lower()


def test_a_decommission_is_refused_from_a_file_until_files_want_fewer_copies(tmp_path: Path) -> None:
    state = surveyed(hdfs(3), wanted=(WantedCopies(copies=3, blocks=9, files=("/a",)),))
    code, said = asked(tmp_path, state, "decommission", "dn-1")
    assert code != 0
    assert "HDFS_LEAVE_COPIES: /a" in said
    assert asked(tmp_path, state, "decommission", "dn-1", "--set-replication", "2")[0] == 0


def test_room_of_another_storage_type_does_not_count(tmp_path: Path) -> None:
    state = used([80], [80], [10], [10], [10])
    for n in (1, 2):
        volumes = (state.datanodes or ())[n - 1].volumes
        state = with_datanode(state, n, volumes=tuple(replace(v, kind="ARCHIVE") for v in volumes))
    assert "storage type ARCHIVE" in asked(tmp_path, state, "decommission", "dn-1")[1]


def test_a_maintenance_is_proved_from_a_file(tmp_path: Path) -> None:
    state = surveyed(hdfs(4), single=(SingleCopies(address=at(1)[0], blocks=1, files=("/wal",), being_written=1),))
    code, said = asked(tmp_path, state, "maintenance", "dn-1", "--for", "2h")
    assert code == 0
    assert "HDFS_LEAVE_WRITTEN: /wal" in said
    assert "no DataNode would be in service" in asked(tmp_path, hdfs(4), "maintenance", "dn-*", "--for", "2h")[1]


def test_volumes_are_planned_from_a_file(tmp_path: Path) -> None:
    code, said = asked(tmp_path, used([80, 0], [40, 40]), "disks")
    assert (code, "40.0 GiB to move on 1 DataNode" in said) == (0, True)
    code, said = asked(tmp_path, used([80, 0], [40, 40], version="2.7.3"), "disks", "dn-1")
    assert code != 0
    assert "Hadoop 2 has no disk balancer" in said


def test_the_disk_balancer_moves_no_files_of_other_programs(tmp_path: Path) -> None:
    state = used([1, 20], [20, 20], [20, 20])
    first, second = (state.datanodes or ())[0].volumes
    state = with_datanode(state, 1, volumes=(replace(first, remaining_bytes=GB), second))
    assert "other programs fill that volume" in asked(tmp_path, state, "disks")[1]
    assert "other programs fill that volume" in (check_of(state, "HDFS_DATANODE_FULL").hint or "")


def test_plan_and_check_know_the_same_things_against_the_balancer() -> None:
    state = with_datanode(used([80], [80], [80], [0]), 4, contact_age_s=100.0)
    assert state.pending
    state = replace(state, pending=replace(state.pending, deletion=5_000_000, total_blocks=900_000))
    for text in (str(plan_report(state, TEN, None, brief=True).facts), check_of(state, "HDFS_SKEW").hint or ""):
        assert "HDFS_PENDING" in text
        assert "HDFS_DATANODE_STALE" in text


def test_a_plan_says_why_the_balancer_calls_uneven_datanodes_even() -> None:
    assert "41% to 59%" in plan_report(used([41], [50], [59]), TEN, None, brief=True).facts["threshold"]
    assert "dn-3" in plan_report(used([40], [40], [40], others=50), TEN, None, brief=True).facts["other files"]
    assert all(key.startswith("_") for key in plan_report(used([40], [42]), TEN, None, brief=True).facts)


def test_datanodes_that_tell_no_volumes_count_in_a_plan() -> None:
    state = with_datanode(hdfs(4), 4, used_bytes=0, remaining_bytes=10 * TB, blocks=0)
    assert plan_report(state, TEN, None, brief=True).summary.startswith("at least 2.0 TiB")


FAILED = "WARN balancer.Dispatcher: Failed to move blk_7_1 with size=9 from a:9866:DISK to b:9866:DISK through a:9866"
LINES = {
    "block-pinning": f"{FAILED}: Got error, status message Not able to copy block 7 to /b because it's pinned",
    "setBalancerBandwidth": f"{FAILED}\njava.io.IOException: Block move timed out",
    "nc -vz": f"{FAILED}\njava.net.NoRouteToHostException: No route to host",
    "after `to`": f"{FAILED}: Got error, status message opReplaceBlock received exception DiskOutOfSpaceException",
    "dfs.data.transfer.protection": f"{FAILED}: Got access token error, status message , block move is failed",
    "-replicate": "ERROR Balancer: StreamLacksCapabilityException: Id lock file should support hflush and hsync",
    "Make a new one": "ERROR tools.DiskBalancerCLI: DiskBalancerException: Plan was generated more than 86400000ms ago",
    "-maxerror": "ERROR datanode.DiskBalancer: Exceeded the max error count. source /d1, dest: /d2 error count: 6",
    "getent hosts": "WARN HostFileManager: Failed to resolve address `dn7` in `/out`. Ignoring in the excluded list.",
    "-listOpenFiles": "INFO BlockStateChange: Block: blk_7_1, live replicas: 2, Is Open File: true",
}


@pytest.mark.parametrize("advice", LINES)
def test_errors_of_the_tools_that_move_blocks_are_known(advice: str, tmp_path: Path) -> None:
    assert advice in of_log(tmp_path, *[LINES[advice]] * 3)
