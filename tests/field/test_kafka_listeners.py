"""Brokers that the inventory's address does not lead to, or not by the listener that is asked over.

akhq#75, bitnami/charts#1416, kafkajs#1042: a new listener is rolled out, and brokers without it look dead over it.
kafka-ui#3344: brokers advertise names, and the inventory has addresses.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.facts.cluster import down_brokers
from bdops.components.kafka.facts.servers import KafkaView, Standing
from bdops.components.kafka.gates.stop import gate_facts
from bdops.components.kafka.operations.reassign.targets import decommission_target
from bdops.components.kafka.state import KafkaState, with_unlisted
from bdops.components.kafka.views.lists import status
from bdops.core.gate import evaluate
from tests.support.kafka.builders import cluster, name, partition, topic

HIDDEN = 4


def bad(state: KafkaState, *prefixes: str) -> dict[str, CheckResult]:
    checks = [c for c in COMPONENT.checks if c.code.startswith(prefixes)]
    return {r.code: r for r in run_checks(checks, state, component="kafka", overrides={}) if r.severity != Severity.OK}


def over_a_new_listener(**fields: Any) -> KafkaState:
    """What brokers 1 to 3 tell over a listener that broker 4 does not have: nothing of it, nor of what it leads."""
    orders = topic(
        "orders",
        partition(0, (1, 2, HIDDEN), offline=(HIDDEN,)),
        partition(1, (HIDDEN, 2, 3), leader=None, offline=(HIDDEN,), led_unseen=True),
    )
    told = cluster(4, orders, unregistered=(HIDDEN,), **fields)
    brokers, topics = with_unlisted(told.brokers or (), told.topics or ())
    return replace(told, brokers=brokers, topics=topics)


def test_a_broker_without_the_listener_is_neither_down_nor_unregistered() -> None:
    state = over_a_new_listener()
    assert not down_brokers(state)
    assert KafkaView(state).standing[name(HIDDEN)] is Standing.UP
    found = bad(state, "KAFKA_BROKER", "KAFKA_OFFLINE", "KAFKA_UNDER")
    assert found.keys() == {"KAFKA_BROKER_MISSING"}
    assert found["KAFKA_BROKER_MISSING"].severity is Severity.WARNING
    assert "no listener" in found["KAFKA_BROKER_MISSING"].objects[0].detail
    rows = {row["server"]: row["state"] for row in status(state).tables[0].rows}
    assert rows["node4"] == "up, on another listener"
    assert (status(state).status, status(state).summary) == ("warning", "4 of 4 servers up")


def test_the_gate_counts_it_as_serving() -> None:
    answer = evaluate(gate_facts(over_a_new_listener(), {}), {name(2)})
    assert "KAFKA_MIN_ISR" not in {r.rule for r in answer.reasons}


def test_a_dead_broker_is_still_dead() -> None:
    orders = topic("orders", ((1, 2, HIDDEN), (1, 2)), ((HIDDEN,), (HIDDEN,)))
    told = cluster(4, orders, unregistered=(HIDDEN,), refused=(HIDDEN,))
    assert with_unlisted(told.brokers or (), told.topics or ()) == (told.brokers, told.topics)
    assert down_brokers(told) == {HIDDEN}


def test_a_broker_that_recovers_its_logs_is_not_taken_for_lost() -> None:
    """After a crash that takes from minutes to hours; it follows the metadata log all the while."""
    state = cluster(4, topic("orders", (1, 2, 3)), fenced=(HIDDEN,), refused=(HIDDEN,), lags={HIDDEN: 300})
    assert "recovers its logs" in bad(state, "KAFKA_BROKER_FENCED")["KAFKA_BROKER_FENCED"].objects[0].detail
    target = decommission_target(KafkaView(state), "node4", rank=1, why_no_service=lambda _: "no route to host")
    assert "stop" in target.acts
    gone = cluster(4, topic("orders", (1, 2, 3)), fenced=(HIDDEN,), refused=(HIDDEN,), lags={HIDDEN: 900_000})
    assert "recovers" not in bad(gone, "KAFKA_BROKER_FENCED")["KAFKA_BROKER_FENCED"].objects[0].detail
