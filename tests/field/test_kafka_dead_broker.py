"""A Kafka broker that died for good is drained and taken out; nothing asks it for anything.

What operators met with this and other tools: apache/kafka#21388, KAFKA-13392, CMAK#81, cruise-control#664.
"""

from __future__ import annotations

from typing import Any

import pytest

from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.gates.stop import gate_facts
from bdops.components.kafka.operations.planner.files import layout_of
from bdops.components.kafka.operations.planner.propose import propose
from bdops.components.kafka.operations.reassign import throttle
from bdops.components.kafka.operations.reassign.gate import obstacles
from bdops.components.kafka.operations.reassign.moves import PartitionMove, still_held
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


def lost(*more: Any, minimum: Any = 2, **fields: Any) -> KafkaState:
    """Four brokers, of which the fourth is gone for good; all its partitions lack the replica that it had."""
    topics = (topic("orders", ((1, 2, 4), (1, 2)), ((4, 3, 2), (3, 2))), *more)
    dirs = tuple(LogDir(broker=n, path="/d", total_bytes=10_000, usable_bytes=9_000) for n in (1, 2, 3))
    whole = {"refused": (DEAD,), "fenced": (DEAD,), "broker_configs": {}, "log_dirs": dirs}
    return cluster(4, *topics, minimum=minimum, **{**whole, **fields})


@pytest.mark.parametrize("gone", [{}, {"fenced": (), "unregistered": (DEAD,)}])
def test_no_throttle_is_set_on_it(gone: dict[str, Any]) -> None:
    found = {s.object for s in throttle.settings(lost(**gone), [FIRST, LATER], 10) if s.key in throttle.RATES}
    assert found == {"broker 1", "broker 2", "broker 3"}


def test_what_it_leaves_under_replicated_holds_no_batch_up() -> None:
    untouched = topic("audit", ((2, 4), (2,)))
    assert obstacles(lost(untouched), [FIRST], watermark=0.85, job=[FIRST, LATER]) == ()


def test_partitions_that_take_no_writes_may_be_moved_when_that_mends_them() -> None:
    assert obstacles(lost(topic("pairs", ((1, 4), (1,)))), [AT_MINIMUM], watermark=0.85) == ()
    # Broker 2 lives and lags: a move that keeps it does not bring the writes back.
    slow = lost(topic("pairs", ((1, 2), (1,))))
    turned = PartitionMove(partition="pairs-0", old=(1, 2), new=(2, 1), size_bytes=1)
    (reason,) = obstacles(slow, [turned], watermark=0.85, job=[FIRST, LATER])
    assert (reason.rule, reason.objects) == ("KAFKA_MOVE_ISR", ("pairs-0",))
    away = PartitionMove(partition="pairs-0", old=(1, 2), new=(1, 3), size_bytes=1)
    assert obstacles(slow, [away], watermark=0.85, job=[FIRST, LATER]) == ()


def test_another_broker_that_is_down_and_may_come_back_is_still_waited_for() -> None:
    found = obstacles(lost(fenced=(3, DEAD), refused=(3, DEAD)), [FIRST], watermark=0.85, job=[FIRST, LATER])
    assert "KAFKA_MOVE_BROKER" in {r.rule for r in found}
    away = lost(topic("audit", ((1, 2), (1,))), fenced=(2, DEAD))
    assert "audit-0" in {o for r in obstacles(away, [LATER], watermark=0.85, job=[LATER]) for o in r.objects}


def test_it_is_empty_when_no_partition_names_it_whatever_is_on_its_disks() -> None:
    assert still_held(lost(), DEAD) == "it still holds 2 replicas: orders-0, orders-1"
    drained = cluster(4, topic("orders", (1, 2, 3)), refused=(DEAD,), fenced=(DEAD,), log_dirs=())
    assert still_held(drained, DEAD) is None
    assert still_held(cluster(4, topic("orders", (1, 2, 3)), log_dirs=()), DEAD) == "its log directories cannot be read"
    assert still_held(cluster(4, refused=(DEAD,), fenced=(DEAD,), topics=None), DEAD) is not None


def test_its_service_is_stopped_where_its_host_still_answers() -> None:
    def target(state: KafkaState, broker: str, why: str | None) -> tuple[str | None, tuple[str, ...]]:
        found = decommission_target(KafkaView(state), broker, rank=1, why_no_service=lambda name: why)
        return found.instance, found.acts

    assert target(lost(), "node4", None) == (name(DEAD), ("empty", "stop", "unregister"))
    assert target(lost(), "node4", "no route to host") == (None, ("empty", "unregister"))
    assert target(lost(), "3", "no route to host") == (name(3), ("empty", "stop", "unregister"))
    assert target(lost(), "7", None) == (None, ("empty", "unregister")), "the inventory has it no more"
    with pytest.raises(UsageError):
        target(lost(), "node7", None)


def test_the_plan_holds_against_the_stop_of_a_broker_nothing_that_its_drain_mends() -> None:
    def rules(state: KafkaState) -> set[str]:
        return {reason.rule for reason in evaluate(gate_facts(state), [name(4)]).reasons}

    state = cluster(4, topic("single", (4,)), topic("pairs", (1, 4)), minimum=2)
    assert rules(state) == {"KAFKA_SINGLE_REPLICA", "KAFKA_REPLICAS_AT_MIN"}
    assert rules(emptied(KafkaView(state), [name(4)])) == set()
    assert rules(emptied(KafkaView(cluster(4, topics=None)), [name(4)])) == {"KAFKA_UNREAD"}


def test_that_it_dies_while_it_is_drained_disturbs_nothing() -> None:
    targets = move_targets("prod", [FIRST, LATER], MoveLimits(batch_moves=1), [name(DEAD)])
    assert [t.args[TAKEN_DOWN] for t in targets if "moves" in t.args] == [[name(DEAD)]] * 2


def test_who_takes_out_a_controller_with_its_broker_hears_of_its_vote() -> None:
    """Pools of servers with both roles were made smaller, and the quorum still counted those that were gone.

    https://github.com/strimzi/strimzi-kafka-operator/issues/10359
    """

    def note(broker: str) -> str:
        return decommission_target(KafkaView(lost()), broker, rank=1, why_no_service=lambda name: None).note or ""

    assert "2 of 3 are left" in note("node3")
    assert "not where controller.quorum.voters is set" in note("node3"), "Kafka refuses it there"
    assert "vote" not in note("node4")


def test_copies_on_brokers_that_are_gone_are_not_passed_over() -> None:
    """Five brokers became three, and to balance them did nothing for the copies of the other two.

    https://github.com/strimzi/strimzi-kafka-operator/issues/3650
    """
    rows = (((1, 4, 5), (1,)), ((2, 5, 1), (2, 1)), ((3, 1, 2), (3, 1, 2)))
    state = cluster(3, topic("a", *rows))
    assert "`bdops kafka drain 4,5`" in (check_of(state, "KAFKA_UNDER_MIN_ISR").hint or "")
    layout = layout_of(state).layout

    def notes(request: Request) -> str:
        return " ".join(propose(layout, request).residual)

    assert "left with 3 replicas: broker 4, 5" in notes(Request(balance=("count",)))
    both = frozenset(int(n) for n in range(len(layout.nodes)) if layout.nodes.ids[n] > 3)
    assert "left with" not in notes(Request(balance=("count",), drain=both))
