"""Moves that fail, are needless, or never end, as operators described them in public."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.es.facts.drain_feasibility import drain_obstacles
from bdops.components.es.operations.rebalance.goals import Goal
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.operations.rebalance.plan import plan_rebalance
from bdops.components.es.operations.rebalance.pools import build_pools
from bdops.components.es.state import EsState, Index, PendingTask, PendingTasks, Shard
from bdops.components.hdfs.state import Leaving
from bdops.registry import component
from bdops.render.logs import log_report
from tests.field.test_moving_data import hdfs, with_datanode
from tests.field.test_moving_uneven import having, plan_of
from tests.field.test_moving_unheeded import sized, spread
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import cluster, copies
from tests.unit.components.hdfs.test_balancing import of_version

NODES = ["n0", "n1", "n2"]


def moving(state: EsState, target: Callable[[Shard], str | None]) -> EsState:
    shards = (replace(s, state="RELOCATING", relocating_to=to) if (to := target(s)) else s for s in state.shards or ())
    return replace(state, shards=tuple(shards))


def meanings(*lines: str) -> list[str]:
    return [f"{r['means']}. {r['advice']}" for r in log_report(lines, component("es").messages).tables[0].rows]


def test_moves_fail_on_a_mapping_that_their_target_cannot_take() -> None:
    """https://github.com/elastic/elasticsearch/issues/16716"""
    conflict = "Mapper for [_all] conflicts with existing mapping in other types:"
    said = meanings(
        "[2016-02-19 13:23:24,888][WARN ][cluster.action.shard] [n0] [shop][0] received shard failed for [shop][0], "
        "node[b], relocating [a], [P], v[14], s[INITIALIZING], message [failed to update mappings], "
        f"failure [IllegalArgumentException[{conflict}",
        f"java.lang.IllegalArgumentException: {conflict}",
    )
    assert "cannot take the mapping" in said[0]
    assert "cannot take the mapping" not in meanings(f"java.lang.IllegalArgumentException: {conflict}")[0]


@pytest.mark.parametrize(
    ("cause", "told"),
    [
        ("SnapshotMissingException: [repo:snap-1] is missing", "its snapshot is gone"),
        ("OddException: never seen", "a move of a shard failed"),
    ],
)
def test_a_failed_move_is_not_taken_for_a_client_or_a_lost_copy(cause: str, told: str) -> None:
    said = meanings(
        "[2026-07-28T10:00:00,001][WARN ][o.e.c.r.a.AllocationService] [n0] failing shard [FailedShard[routingEntry="
        "[old][0], node[b], relocating [a], [P], recovery_source[peer recovery], s[INITIALIZING]",
        "org.elasticsearch.indices.recovery.RecoveryFailedException: [old][0]: Recovery failed from {a} into {b}",
        f"Caused by: org.elasticsearch.{cause}",
    )
    assert told in said[0]


def queued(at_work: str, priority: str) -> str:
    old = PendingTask(source="ilm-execute-cluster-state-steps", priority="NORMAL", waited_ms=37_000_000)
    now = PendingTask(source=at_work, priority=priority, waited_ms=900, executing=True)
    state = cluster(pending_tasks=PendingTasks(count=5200, oldest=(*[old] * 19, now)))
    return check_of(state, "ES_PENDING_TASKS").hint or ""


def test_moves_that_fail_without_end_keep_all_other_changes_waiting() -> None:
    """https://github.com/elastic/elasticsearch/issues/155304"""
    assert "copies fail again and again" in queued("shard-failed", "HIGH")
    assert "new fields" in queued("put-mapping [logs]", "HIGH")
    assert "_ilm/stop" in queued("ilm-move-to-step", "NORMAL")


def test_weights_are_written_as_java_writes_numbers() -> None:
    """https://github.com/elastic/elasticsearch/issues/9023"""
    shards = [s for i in range(6) for k in range(5) for s in copies(f"t{i}", k, ["n0", NODES[1 + k % 2]])]
    state = sized([*NODES, "n3"], shards, 5)
    java = having(state, {"balance.shard": "0.6f", "balance.threshold": "1.0F", "balance.index": "0.5d"})
    plain = having(state, {"balance.shard": "0.6", "balance.threshold": "1.0", "balance.index": "0.5"})
    assert why_uneven(java, None).facts == why_uneven(plain, None).facts
    assert plan_of(java).summary == plan_of(plain).summary


def test_more_shards_move_than_the_limit_of_rebalancing_allows() -> None:
    """https://github.com/elastic/elasticsearch/issues/6141"""
    nodes = [f"n{n}" for n in range(12)]
    state = sized(nodes, [*spread("a", 54, NODES), *spread("b", 108, nodes[3:])], 51)
    state = moving(state, lambda s: nodes[3 + s.shard % 9] if s.index == "a" and s.shard < 27 else None)
    assert "27 shards are moving off" in (check_of(state, "ES_DISK").hint or "")


def test_a_limit_of_shards_holds_a_drain_up() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/3231"""
    index = Index(name="logs", shards=6, replicas=0, allocation={"index.routing.allocation.total_shards_per_node": "2"})
    state = having(sized(NODES, spread("logs", 6, NODES), indices=[index]), {"exclude._name": "n2"})
    assert "total_shards_per_node is 2" in str(check_of(state, "ES_ALLOCATION_EXCLUDES"))


def test_restarts_leave_all_primaries_on_one_node() -> None:
    """https://github.com/elastic/elasticsearch/issues/14879"""
    state = sized(NODES, [s for k in range(9) for s in copies("i", k, NODES)])
    assert "n0 has 9 of 9" in why_uneven(state, None).facts["primaries"]


def test_one_of_two_nodes_has_all_primaries_and_the_load() -> None:
    """https://github.com/elastic/elasticsearch/issues/41543"""
    state = sized(NODES[:2], [s for i in range(12) for k in range(2) for s in copies(f"i{i}", k, ["n1", "n0"])])
    assert "updates and recoveries work there" in why_uneven(state, None).facts["primaries"]


def test_shards_move_and_the_nodes_get_no_more_even() -> None:
    """https://github.com/elastic/elasticsearch/issues/88384"""
    rows = [(4, 4, 2), (4, 4, 2), (3, 3, 4), (3, 3, 4), (4, 3, 3), (3, 4, 3), (3, 3, 4)]
    places = [[node for node, count in zip(NODES, row, strict=True) for _ in range(count)] for row in rows]
    state = sized(NODES, [s for i, nodes in enumerate(places) for s in spread(f"i{i}", 10, nodes)])
    report = why_uneven(moving(state, lambda s: "n2" if (s.index, s.shard) == ("i2", 3) else None), None)
    assert "from threshold 1.65" in str(report.facts)


def leaving_hint(version: str, left: Leaving, *numbers: int) -> str:
    state = of_version(hdfs(20, 10), version)
    state = replace(state, pending=state.pending and replace(state.pending, reconstruction=4))
    for number in numbers:
        state = with_datanode(state, number, admin_state="decommissioning", leaving=left)
    return check_of(state, "HDFS_DATANODE_LEAVING").hint or ""


def test_units_of_erasure_coding_leave_a_datanode_slowly() -> None:
    """https://github.com/apache/hadoop/pull/4398"""
    left = Leaving(for_s=3 * 86400, low_redundancy=70_000, only_copies=0, open_files=0)
    assert "max-streams-hard-limit" in leaving_hint("3.3.1", left, 2)


@pytest.mark.parametrize(
    ("version", "only_copies", "stuck"),
    [("2.7.3", 1, True), ("2.8.0", 1, True), ("2.7.3", 0, False), ("2.7.4", 1, False), ("3.3.6", 1, False)],
)
def test_a_file_cannot_be_closed_while_all_its_datanodes_leave(version: str, only_copies: int, stuck: bool) -> None:
    """https://github.com/apache/hadoop/pull/199"""
    hint = leaving_hint(version, Leaving(for_s=86400, low_redundancy=1, only_copies=only_copies, open_files=1), 1, 2, 3)
    assert ("bdops hdfs recommission" in hint) is stuck
    assert "recoverLease" in hint


def with_frozen(*on: str) -> EsState:
    """Three nodes of the role `data` with uneven bytes, a frozen one, and shards that are mounted in part on these."""
    old = Index(name="old", shards=8, replicas=0, from_snapshot=True, partial=True, tiers=("data_frozen",))
    live = Index(name="live", shards=12, replicas=0, tiers=("data_content",))
    shards = [*spread("live", 12, ["n0", "n0", "n0", "n1"]), *spread("old", 8, on)]
    return sized([*NODES, "f"], shards, roles={"f": ["data_frozen"]}, indices=[live, old])


def test_a_plan_gives_no_mounted_shard_to_a_node_without_a_cache() -> None:
    state = with_frozen("f")
    assert [pool.names for pool in build_pools(state)] == [tuple(NODES)]
    assert {move.index for move in plan_rebalance(state, Goal()).moves} == {"live"}


def test_a_frozen_node_is_emptied_only_onto_nodes_that_are_known_to_have_a_cache() -> None:
    (reason,) = drain_obstacles(with_frozen("f"), ["f"])
    assert (reason.rule, reason.acceptable) == ("ES_DRAIN_NO_CACHE", True)
    assert drain_obstacles(with_frozen("f", "n2"), ["f"]) == ()


def test_the_unknown_error_at_the_end_of_a_log_is_in_json_too(tmp_path: Path) -> None:
    line = "FATAL org.example.Odd: never seen"
    (tmp_path / "log").write_text(f"2024-02-19 10:00:00,001 {line}\n")
    data = json.loads(bdops("hdfs", "log", str(tmp_path / "log"), "-o", "json", home=tmp_path).stdout)["data"]
    assert data["unknown_error"] == {"line": line, "entries_after": 0}
    assert "at its end" in data["advice"]
