"""A cluster-wide default throttle counts as one setting, although every broker reports it."""

from __future__ import annotations

from bdops.components.kafka.facts.throttles import throttles
from bdops.components.kafka.operations.stale_throttles import remaining_throttles
from bdops.components.kafka.state import KafkaState
from bdops.plugin.driver import StaleSetting
from tests.support.kafka.builders import cluster

KEY = "follower.replication.throttled.rate"


def throttled(default: str | None, **own: str) -> KafkaState:
    """Return brokers 1 to 3, each reporting its own value or else the default."""
    values = {str(n): own.get(f"broker{n}", default) for n in (1, 2, 3)}
    configs = {n: {KEY: value} if value else {} for n, value in values.items()}
    return cluster(3, broker_configs=configs | {"": {KEY: default} if default else {}})


def reported(state: KafkaState) -> list[tuple[str, str]]:
    return [(entity, value) for entity, _, value, _ in throttles(state)]


def stale(object: str, value: str) -> StaleSetting:
    return StaleSetting(component="kafka", object=object, key=KEY, value=value, harm="")


def test_inherited_throttles_are_reported_once() -> None:
    assert reported(throttled("1000")) == [("all brokers", "1000")]
    assert reported(throttled("1000", broker2="5")) == [("broker 2 (node2)", "5"), ("all brokers", "1000")]
    assert reported(throttled(None, broker2="5")) == [("broker 2 (node2)", "5")]


def test_clearing_the_default_also_clears_equal_broker_values() -> None:
    default, own, another = stale("all brokers", "9"), stale("broker 2", "9"), stale("broker 3", "7")
    assert remaining_throttles(default, [default, own, another]) == [default, own]
    assert remaining_throttles(own, [own, another]) == [own]
    assert remaining_throttles(own, [stale("broker 2", "8")]), "from the broker's file"
    assert remaining_throttles(default, [another]) == []
