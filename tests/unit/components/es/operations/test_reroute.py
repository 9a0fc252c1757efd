"""Reroute commands: argument validation, and refusals that prevent data loss."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from bdops.components.es.operations.reroute import plan
from bdops.components.es.operations.reroute.plan import EMPTY, STALE, Order, Retry, Stores
from bdops.components.es.state import Decision, EsState, Explanation, Repository, Snapshot, Unassigned
from bdops.core.step_arguments import step_arguments
from bdops.errors import Refused, UsageError
from tests.support.es.states import GONE, UP, cluster, copies

NONE_VALID = "no_valid_shard_copy"
LOST = cluster(shards=copies("logs", 0, [None, None]))
ONE_AWAY = {"node1": GONE, "node2": UP, "node3": UP}
FAILED = Unassigned(reason="ALLOCATION_FAILED", failed_attempts=5)
ORDER = Order(index="logs", shard=0, node="node2")

CASES: dict[str, tuple[EsState, str, Stores, dict[str, bool]]] = {
    "all nodes are there, and none has a copy": (LOST, EMPTY, Stores(verdict=NONE_VALID), {}),
    "a stale copy is all that is left": (LOST, STALE, Stores(verdict=NONE_VALID, stale=("node2",)), {}),
    "an empty one in spite of a stale copy": (
        LOST,
        EMPTY,
        Stores(verdict=NONE_VALID, stale=("node2",)),
        {"ES_REROUTE_STALE_COPY": True},
    ),
    "a data node is away": (
        cluster(ONE_AWAY, copies("logs", 0, [None])),
        STALE,
        Stores(verdict=NONE_VALID, stale=("node2",)),
        {"ES_REROUTE_NODE_AWAY": True},
    ),
    "a node without data is away": (
        cluster(ONE_AWAY, copies("logs", 0, [None]), roles={"node1": ("master",)}),
        EMPTY,
        Stores(verdict=NONE_VALID),
        {},
    ),
    "the node that had it is away, and not in the inventory": (
        cluster(shards=copies("logs", 0, [None], unassigned=Unassigned(reason="NODE_LEFT", last_node="xY3"))),
        EMPTY,
        Stores(verdict=NONE_VALID),
        {"ES_REROUTE_NODE_AWAY": True},
    ),
    "a good copy is kept from starting": (
        LOST,
        EMPTY,
        Stores(verdict="no", good=("node1",)),
        {"ES_REROUTE_NOT_LOST": False},
    ),
    "a good copy fails at every start": (
        cluster(shards=copies("logs", 0, [None], unassigned=FAILED)),
        EMPTY,
        Stores(verdict="no", good=("node1",)),
        {"ES_REROUTE_NOT_LOST": True},
    ),
    "it waits for its turn": (LOST, EMPTY, Stores(verdict="throttled"), {"ES_REROUTE_NOT_LOST": False}),
    "the nodes have not all told": (LOST, EMPTY, Stores(verdict="awaiting_info"), {"ES_REROUTE_READING": False}),
}


@pytest.mark.parametrize("case", CASES)
def test_data_loss_is_refused_while_a_better_copy_may_exist(case: str) -> None:
    state, action, stores, acceptable = CASES[case]
    reasons = plan.loss_obstacles(state, action, plan.lost_primary(state, "logs", 0), stores)
    assert {reason.rule: reason.acceptable for reason in reasons} == acceptable


def test_an_assigned_primary_is_not_replaced() -> None:
    with pytest.raises(Refused, match="is on node1, and is not lost"):
        plan.lost_primary(cluster(shards=copies("logs", 0, ["node1"])), "logs", 0)


def test_a_copy_that_cannot_be_read_is_neither_good_nor_stale() -> None:
    reported = {
        "a": {"in_sync": True, "store_exception": {"type": "corrupt_index_exception"}},
        "b": {"in_sync": False},
        "c": {"found": False},
        "d": {"in_sync": True},
    }
    nodes = [{"node_name": name, "store": store} for name, store in reported.items()]
    stores = plan.parse_stores({"can_allocate": "no", "node_allocation_decisions": nodes})
    assert stores == Stores(verdict="no", good=("d",), stale=("b",), damaged=("a",))


def test_the_plan_names_the_loss_and_what_a_snapshot_has() -> None:
    stores = Stores(verdict=NONE_VALID, stale=("node2", "node3"))
    assert "on node3 is deleted. It is unknown whether a snapshot has the index" in plan.describe_loss(
        LOST, STALE, ORDER, stores
    )
    output = plan.describe_loss(replace(LOST, repositories=()), EMPTY, ORDER, stores)
    assert output.startswith("All documents of logs[0] (the whole index) are lost")
    assert output.endswith("on node2, node3 is deleted. No snapshot has the index")
    nightly = Snapshot(name="n1", state="SUCCESS", started_at=datetime(2026, 11, 24, tzinfo=UTC), indices=("logs",))
    kept = replace(LOST, repositories=(Repository(name="r", snapshots=(nightly,)),))
    assert "snapshot restore n1 --repository r --index logs" in plan.describe_loss(kept, EMPTY, ORDER, stores)


@pytest.mark.parametrize(
    ("index", "shard", "source", "to", "words"),
    [
        ("log*", 0, None, "node3", "there is no index log"),
        ("logs", 1, None, "node3", "has no shard 1"),
        ("logs", 0, None, "node3", "more than one node has a started copy"),
        ("logs", 0, "node3", "node1", "node3 is not a node that has a started copy"),
        ("logs", 0, "node1", "node9", "node9 is not in the cluster"),
    ],
)
def test_invalid_names_are_reported(index: str, shard: int, source: str | None, to: str, words: str) -> None:
    with pytest.raises(UsageError, match=words):
        plan.move_of(cluster(shards=copies("logs", 0, ["node1", "node2"])), index, shard, source, to)


def test_only_the_copies_that_failed_are_waited_for() -> None:
    primary, first, second = copies("logs", 0, ["node1", None, None])
    state = cluster(shards=[primary, replace(first, unassigned=FAILED), second, *copies("other", 0, ["node1", None])])
    assert step_arguments(plan.retry_target(state), Retry).started == {"logs[0]": 2}


@pytest.mark.parametrize(("second", "refused"), [("max_retry", False), ("filter", True)])
def test_a_retry_is_refused_where_other_rules_leave_no_node(second: str, refused: bool) -> None:
    decisions = (
        Decision(node="node1", decider="same_shard", explanation="a copy is there"),
        Decision(node="node2", decider=second, explanation="no"),
    )
    explanation = Explanation(index="logs", shard=0, primary=False, can_allocate="no", summary="", decisions=decisions)
    assert bool(plan.retry_obstacles([explanation], ["node1", "node2"])) is refused
