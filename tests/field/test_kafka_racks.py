"""Copies that share a rack, and brokers without one (topicctl#109: racks were set after the topics were made)."""

from __future__ import annotations

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.state import KafkaState
from tests.support.kafka.builders import cluster, name, topic

RACKS = {1: "a", 2: "a", 3: "b", 4: "b"}


def bad(state: KafkaState) -> dict[str, list[tuple[str, str]]]:
    checks = [c for c in COMPONENT.checks if c.code in ("KAFKA_ONE_RACK", "KAFKA_RACK_MISSING")]
    found = run_checks(checks, state, component="kafka", overrides={})
    return {r.code: [(f.object, f.detail) for f in r.objects] for r in found if r.severity is not Severity.OK}


def test_all_copies_in_one_rack_are_found_where_there_are_several() -> None:
    orders = topic("orders", (1, 2), (1, 3), (3, 4), (1,))
    inside = [("orders", f"all copies of 1 partition are in rack {rack}") for rack in "ab"]
    assert bad(cluster(4, orders, racks=RACKS)) == {"KAFKA_ONE_RACK": inside}
    assert bad(cluster(4, topic("orders", (1, 3), (2, 4, 1)), racks=RACKS)) == {}
    assert bad(cluster(4, orders, racks=dict.fromkeys(RACKS, "a"))) == {}
    assert bad(cluster(4, orders)) == {}


def test_a_broker_without_a_rack_among_others_is_found() -> None:
    some = cluster(4, topic("orders", (1, 3)), racks={1: "a", 2: "a", 3: "b"})
    assert bad(some) == {"KAFKA_RACK_MISSING": [(name(4), "it has no rack, and others have")]}
