"""A throttle that is set for all brokers at once is one setting, not one of each broker.

`kafka-configs.sh --entity-type brokers --entity-default` sets it, and every broker then tells it as what is in force.
"""

from __future__ import annotations

from bdops.components.kafka.checks.reassignments import throttles
from bdops.components.kafka.operations.stale_throttles import still_in_force
from bdops.components.kafka.state import KafkaState
from bdops.plugin.driver import StaleSetting
from tests.support.kafka.builders import cluster

KEY = "follower.replication.throttled.rate"


def throttled(default: str | None, **own: str) -> KafkaState:
    """What brokers 1 to 3 tell: their own value, else the default of all."""
    told = {str(n): own.get(f"broker{n}", default) for n in (1, 2, 3)}
    configs = {n: {KEY: value} if value else {} for n, value in told.items()}
    return cluster(3, broker_configs=configs | {"": {KEY: default} if default else {}})


def found(state: KafkaState) -> list[tuple[str, str]]:
    return [(entity, value) for entity, _, value, _ in throttles(state)]


def leftover(object: str, value: str) -> StaleSetting:
    return StaleSetting(component="kafka", object=object, key=KEY, value=value, harm="")


def test_inherited_throttles_are_the_one_of_all_brokers() -> None:
    assert found(throttled("1000")) == [("all brokers", "1000")]
    assert found(throttled("1000", broker2="5")) == [("broker 2 (node2)", "5"), ("all brokers", "1000")]
    assert found(throttled(None, broker2="5")) == [("broker 2 (node2)", "5")]


def test_after_the_default_goes_what_a_broker_had_set_to_the_same_itself() -> None:
    default, own, another = leftover("all brokers", "9"), leftover("broker 2", "9"), leftover("broker 3", "7")
    assert still_in_force(default, [default, own, another]) == [default, own]
    assert still_in_force(own, [own, another]) == [own]
    assert still_in_force(own, [leftover("broker 2", "8")]), "from the broker's file"
    assert still_in_force(default, [another]) == []
