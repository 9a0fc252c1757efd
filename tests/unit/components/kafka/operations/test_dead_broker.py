"""Draining and decommissioning a permanently lost broker (KAFKA-13392, cruise-control#664)."""

from __future__ import annotations

from typing import Any

import pytest

from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.gates.stop import gate_facts
from bdops.components.kafka.operations.planner.files import layout_from_state
from bdops.components.kafka.operations.planner.propose import propose
from bdops.components.kafka.operations.reassign import throttle
from bdops.components.kafka.operations.reassign.gate import obstacles
from bdops.components.kafka.operations.reassign.moves import PartitionMove, why_not_empty
from bdops.components.kafka.operations.reassign.targets import MoveLimits, decommission_target, emptied, move_targets
from bdops.components.kafka.state import KafkaState, LogDir
from bdops.core.gate import evaluate
from bdops.core.plan import TAKEN_DOWN
from bdops.errors import UsageError
from bdops.placement.model import Request
from tests.support.answers import check_of
from tests.support.kafka.builders import cluster, name, topic

DEAD = 4
FIRST = PartitionMove(partition="orders-0", old=(1, 2, 4), new=(1, 2, 3), size_bytes=100)
LATER = PartitionMove(partition="orders-1", old=(4, 3, 2), new=(1, 3, 2), size_bytes=100)
AT_MINIMUM = PartitionMove(partition="pairs-0", old=(1, 4), new=(1, 3), size_bytes=100)


def dead_broker_state(*more: Any, minimum: Any = 2, **fields: Any) -> KafkaState:
    """Return a cluster of four brokers, of which the fourth is permanently lost."""
    topics = (topic("orders", ((1, 2, 4), (1, 2)), ((4, 3, 2), (3, 2))), *more)
    dirs = tuple(LogDir(broker=n, path="/d", total_bytes=10_000, usable_bytes=9_000) for n in (1, 2, 3))
    whole = {"refused": (DEAD,), "fenced": (DEAD,), "broker_configs": {}, "log_dirs": dirs}
    return cluster(4, *topics, minimum=minimum, **{**whole, **fields})


@pytest.mark.parametrize("gone", [{}, {"fenced": (), "unregistered": (DEAD,)}])
def test_no_throttle_is_set_on_a_dead_broker(gone: dict[str, Any]) -> None:
    result = {
        s.object for s in throttle.settings(dead_broker_state(**gone), [FIRST, LATER], 10) if s.key in throttle.RATES
    }
    assert result == {"broker 1", "broker 2", "broker 3"}


def test_its_under_replicated_partitions_do_not_block_a_batch() -> None:
    untouched = topic("audit", ((2, 4), (2,)))
    assert obstacles(dead_broker_state(untouched), [FIRST], watermark=0.85, job=[FIRST, LATER]) == ()


def test_partitions_below_min_isr_may_move_if_that_repairs_them() -> None:
    assert obstacles(dead_broker_state(topic("pairs", ((1, 4), (1,)))), [AT_MINIMUM], watermark=0.85) == ()
    # Broker 2 is up but lags, so a move that keeps it does not restore writes.
    slow = dead_broker_state(topic("pairs", ((1, 2), (1,))))
    turned = PartitionMove(partition="pairs-0", old=(1, 2), new=(2, 1), size_bytes=1)
    (reason,) = obstacles(slow, [turned], watermark=0.85, job=[FIRST, LATER])
    assert (reason.rule, reason.objects) == ("KAFKA_MOVE_ISR", ("pairs-0",))
    away = PartitionMove(partition="pairs-0", old=(1, 2), new=(1, 3), size_bytes=1)
    assert obstacles(slow, [away], watermark=0.85, job=[FIRST, LATER]) == ()


def test_another_broker_that_is_down_still_blocks_the_moves() -> None:
    blockers = obstacles(
        dead_broker_state(fenced=(3, DEAD), refused=(3, DEAD)), [FIRST], watermark=0.85, job=[FIRST, LATER]
    )
    assert "KAFKA_MOVE_BROKER" in {r.rule for r in blockers}
    away = dead_broker_state(topic("audit", ((1, 2), (1,))), fenced=(2, DEAD))
    assert "audit-0" in {o for r in obstacles(away, [LATER], watermark=0.85, job=[LATER]) for o in r.objects}


def test_a_dead_broker_is_empty_when_no_partition_lists_it() -> None:
    assert why_not_empty(dead_broker_state(), DEAD) == "it still holds 2 replicas: orders-0, orders-1"
    drained = cluster(4, topic("orders", (1, 2, 3)), refused=(DEAD,), fenced=(DEAD,), log_dirs=())
    assert why_not_empty(drained, DEAD) is None
    assert (
        why_not_empty(cluster(4, topic("orders", (1, 2, 3)), log_dirs=()), DEAD) == "its log directories cannot be read"
    )
    assert why_not_empty(cluster(4, refused=(DEAD,), fenced=(DEAD,), topics=None), DEAD) is not None


def test_its_service_is_stopped_only_if_its_host_responds() -> None:
    def target(state: KafkaState, broker: str, why: str | None) -> tuple[str | None, tuple[str, ...]]:
        view = decommission_target(KafkaView(state), broker, rank=1, why_no_service=lambda name: why)
        return view.instance, view.acts

    assert target(dead_broker_state(), "node4", None) == (name(DEAD), ("empty", "stop", "unregister"))
    assert target(dead_broker_state(), "node4", "no route to host") == (None, ("empty", "unregister"))
    assert target(dead_broker_state(), "3", "no route to host") == (name(3), ("empty", "stop", "unregister"))
    assert target(dead_broker_state(), "7", None) == (None, ("empty", "unregister")), "it is no longer in the inventory"
    with pytest.raises(UsageError):
        target(dead_broker_state(), "node7", None)


def test_the_stop_gate_ignores_risks_that_the_drain_removes() -> None:
    def rules(state: KafkaState) -> set[str]:
        return {reason.rule for reason in evaluate(gate_facts(state), [name(4)]).reasons}

    state = cluster(4, topic("single", (4,)), topic("pairs", (1, 4)), minimum=2)
    assert rules(state) == {"KAFKA_SINGLE_REPLICA", "KAFKA_REPLICAS_AT_MIN"}
    assert rules(emptied(KafkaView(state), [name(4)])) == set()
    assert rules(emptied(KafkaView(cluster(4, topics=None)), [name(4)])) == {"KAFKA_UNREAD"}


def test_the_moves_expect_the_drained_broker_to_be_down() -> None:
    targets = move_targets("prod", [FIRST, LATER], MoveLimits(batch_moves=1), [name(DEAD)])
    assert [t.args[TAKEN_DOWN] for t in targets if "moves" in t.args] == [[name(DEAD)]] * 2


def test_decommissioning_a_voter_notes_the_smaller_quorum() -> None:
    """Reported in https://github.com/strimzi/strimzi-kafka-operator/issues/10359."""

    def note(broker: str) -> str:
        return (
            decommission_target(KafkaView(dead_broker_state()), broker, rank=1, why_no_service=lambda name: None).note
            or ""
        )

    assert "2 of 3 voters" in note("node3")
    assert "controller.quorum.voters" in note("node3")
    assert "vote" not in note("node4")


def test_replicas_on_unregistered_brokers_get_a_note() -> None:
    """Reported in https://github.com/strimzi/strimzi-kafka-operator/issues/3650."""
    rows = (((1, 4, 5), (1,)), ((2, 5, 1), (2, 1)), ((3, 1, 2), (3, 1, 2)))
    state = cluster(3, topic("a", *rows))
    assert any("bdops kafka drain 4,5" in str(hint) for hint in check_of(state, "KAFKA_UNDER_MIN_ISR").advice)
    layout = layout_from_state(state).layout

    def notes(request: Request) -> str:
        return " ".join(propose(layout, request).residual)

    assert "broker 4, 5 is down and keeps" in notes(Request(balance=("count",)))
    both = frozenset(int(n) for n in range(len(layout.nodes)) if layout.nodes.ids[n] > 3)
    assert "is down and keeps" not in notes(Request(balance=("count",), drain=both))
