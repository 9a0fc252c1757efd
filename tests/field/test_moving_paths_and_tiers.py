"""Data paths, tiers and slow departures, as operators described them in public. What a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.state import Disk, EsState, Explanation, Index, Recovery, Unassigned
from bdops.components.hdfs.state import HdfsState, Leaving, Pending
from tests.field.test_moving_data import GB
from tests.field.test_moving_uneven import having, plan_of
from tests.field.test_moving_unheeded import of_log, sized, spread
from tests.field.test_reports_hdfs_datanodes import cluster as hdfs
from tests.field.test_reports_hdfs_datanodes import with_datanode
from tests.support.answers import check_of
from tests.support.es.states import GONE, cluster, copies

NODES = ["n1", "n2", "n3"]


def with_paths(state: EsState, node: str, *used_gb: int) -> EsState:
    """This node has a data path of 1000 GiB for each number."""
    disks = tuple(
        Disk(path=f"/data{n}", total_bytes=1000 * GB, available_bytes=(1000 - gb) * GB)
        for n, gb in enumerate(used_gb, 1)
    )
    return replace(state, servers=tuple(replace(s, disks=disks) if s.name == node else s for s in state.servers or ()))


def cold_tier(settings: dict[str, str]) -> EsState:
    roles = {f"{tier}{n}": [f"data_{tier}"] for tier in ("warm", "cold") for n in (1, 2)}
    roles |= {name: ["master", "data_hot", "data_content"] for name in NODES}
    old = Index(name="old", shards=4, replicas=0, tiers=("data_cold", "data_warm", "data_hot"))
    return having(sized(list(roles), spread("old", 4, ["cold1", "cold2"]), roles=roles, indices=[old]), settings)


def with_a_new_path() -> EsState:
    state = sized(NODES, [*spread("a", 94, ["n1"]), *spread("b", 200, ["n2", "n3"])])
    return with_paths(with_paths(with_paths(state, "n1", 940, 0), "n2", 500, 500), "n3", 500, 500)


def one_node(shards: int, gb: int, *used_gb: int) -> EsState:
    return with_paths(sized(["n1"], spread("logs", shards, ["n1"]), gb), "n1", *used_gb)


def filled_by_moves() -> EsState:
    shards = spread("logs", 45, NODES)
    for k in (1, 2):
        shards[k] = replace(shards[k], state="RELOCATING", relocating_to="n1")
    state = sized(NODES, shards, 100)
    return with_paths(with_paths(with_paths(state, "n1", 920, 730), "n2", 750, 750), "n3", 750, 750)


def excluded_unasked() -> EsState:
    shards = spread("logs", 30, NODES)
    for k, to in ((2, "n1"), (5, "n2")):
        shards[k] = replace(shards[k], state="RELOCATING", relocating_to=to)
    state = sized(NODES, shards)
    assert state.settings is not None
    excluded = {"cluster.routing.allocation.exclude._name": "n3"}
    return replace(state, settings=replace(state.settings, transient=excluded))


def copying_anew() -> EsState:
    up = [f"n{n}" for n in range(1, 7)]
    shards = [s for k in range(200) for s in copies("logs", k, [up[k % 6], up[(k + 1) % 6], None])]
    since = cluster().taken_at - timedelta(hours=3)
    lost = Unassigned(reason="NODE_LEFT", since=since, last_node="n7", details="node_left [id-n7]")
    shards = [s if s.node else replace(s, unassigned=lost) for s in shards]
    for k in range(6):
        shards[3 * k + 2] = replace(shards[3 * k + 2], state="INITIALIZING", node=up[(k + 2) % 6])
    recoveries = tuple(
        Recovery(
            index="logs", shard=k, node=s.node or "", stage="INDEX", running_s=60, copied_bytes=GB, total_bytes=5 * GB
        )
        for k, s in enumerate(shards[2:18:3])
    )
    waits = Explanation(index="logs", shard=6, primary=False, can_allocate="throttled", summary="throttled")
    state = sized(up, shards, 5, recoveries=recoveries, explanations=(waits,))
    whole = cluster(dict.fromkeys(up, "up") | {"n7": GONE})
    return replace(state, expected=whole.expected, servers=(*(state.servers or ()), *(whole.servers or ())[-1:]))


def leaving_with_units() -> HdfsState:
    state = hdfs(100, 10)
    assert state.ec_groups is not None
    assert state.replicated_blocks is not None
    state = replace(
        state,
        ec_groups=replace(state.ec_groups, total=1_000_000, low_redundancy=70_000),
        replicated_blocks=replace(state.replicated_blocks, total=100),
        pending=Pending(reconstruction=4, total_blocks=1_000_100),
    )
    leaving = Leaving(for_s=3 * 86400, low_redundancy=70_000, only_copies=0, open_files=0)
    return with_datanode(state, 7, admin_state="decommissioning", leaving=leaving)


def test_an_excluded_tier_keeps_the_indices_that_prefer_it() -> None:
    """https://github.com/elastic/elasticsearch/issues/75943"""
    found = check_of(cold_tier({"exclude._tier": "data_cold"}), "ES_ALLOCATION_EXCLUDES")
    assert "the drain does not end" in found.summary
    assert "_tier_preference" in (found.hint or "")


def test_a_new_data_path_does_not_relieve_the_full_one() -> None:
    """https://github.com/elastic/elasticsearch/issues/51211"""
    assert "moves nothing between them" in (check_of(with_a_new_path(), "ES_DISK").hint or "")
    assert "n1:/data1 (94%)" in why_uneven(with_a_new_path(), None).summary


def test_all_shards_lie_on_one_of_many_data_paths() -> None:
    """https://github.com/elastic/elasticsearch/issues/110826"""
    state = one_node(20, 20, 400, *[0] * 20)
    for said in (why_uneven(state, None).summary, str(list(plan_of(state).tables[-1].rows))):
        assert "n1 (/data1 is 40% full, and 20 of 21 have little or nothing)" in said
        assert "one volume" in said
        assert "drain" not in said, "there is no other node"
    assert plan_of(state).summary != "nothing to do"


def test_small_indices_all_go_to_the_same_few_data_paths() -> None:
    """https://github.com/elastic/elasticsearch/pull/59954"""
    state = one_node(100, 10, *[200] * 5, *[0] * 7)
    assert "7 of 12 have little or nothing" in why_uneven(state, None).summary
    found = check_of(state, "ES_DISK")
    assert found.summary.startswith("no disk")
    assert "the data paths of n1 are uneven" in found.summary


def test_a_disk_that_was_changed_stays_empty() -> None:
    state = with_paths(sized(NODES, spread("logs", 180, NODES)), "n1", 590, 10)
    assert "`bdops es drain n1`" in why_uneven(state, None).summary


@pytest.mark.parametrize(
    ("shards", "gb", "used_gb"),
    [(1, 400, (400, 0)), (20, 1, (20, 0)), (20, 1, (410, 10)), (20, 35, (400, 300))],
    ids=["a shard is not split", "next to nothing", "other files", "about alike"],
)
def test_data_paths_may_differ(shards: int, gb: int, used_gb: tuple[int, ...]) -> None:
    assert plan_of(one_node(shards, gb, *used_gb)).summary == "nothing to do"


def test_moves_go_on_into_a_node_with_a_full_data_path() -> None:
    """https://github.com/elastic/elasticsearch/issues/107488"""
    assert "the moves that run will fill n1" in why_uneven(filled_by_moves(), None).summary


def test_shards_leave_a_node_that_nobody_meant_to_exclude() -> None:
    """https://github.com/elastic/elasticsearch/issues/34707"""
    found = check_of(excluded_unasked(), "ES_ALLOCATION_EXCLUDES")
    assert "exclude._name: n3 (transient)" in found.summary
    assert "set its filter to `null`" in (found.hint or "")


def test_an_include_does_not_take_an_exclude_back() -> None:
    """https://github.com/elastic/elasticsearch/issues/26772"""
    state = sized(NODES, spread("logs", 6, NODES))
    members = tuple(replace(m, address=f"10.0.0.{n}") for n, m in enumerate(state.members or (), 1))
    state = having(replace(state, members=members), {"exclude._ip": "10.0.0.3", "include._ip": "10.0.0.3"})
    assert "leave no node for a new shard" in check_of(state, "ES_ALLOCATION_EXCLUDES").summary


def test_replicas_are_built_for_hours_after_a_node_was_stopped() -> None:
    """https://discuss.elastic.co/t/replication-time/645"""
    hint = check_of(copying_anew(), "ES_UNASSIGNED_SHARDS").hint or ""
    assert hint.startswith("start n7")
    assert "indices.recovery.max_bytes_per_sec" in hint


def test_a_datanode_with_erasure_coded_files_leaves_slowly() -> None:
    """https://github.com/apache/hadoop/pull/7142"""
    hint = check_of(leaving_with_units(), "HDFS_DATANODE_LEAVING").hint or ""
    assert "from that DataNode alone" in hint
    assert "max-streams-hard-limit" in hint


@pytest.mark.parametrize("tool", ["Balancer", "Mover"])
def test_balancer_and_mover_end_in_their_second_pass(tmp_path: Path, tool: str) -> None:
    """https://github.com/apache/hadoop/pull/5203; that of the balancer is mended in 7133."""
    assert "HDFS-17648" in of_log(
        tmp_path,
        f"ERROR org.apache.hadoop.hdfs.server.{tool.lower()}.{tool}: Exiting {tool} due to an exception",
        f"org.apache.hadoop.metrics2.MetricsException: Metrics source {tool}-BP-1-10.0.0.1-1 already exists!",
    )
