"""Throttles that somebody left behind, for `bdops doctor`."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.components.kafka.facts.throttles import ALL_BROKERS, throttles
from bdops.components.kafka.state import KafkaState
from bdops.core.units import plural
from bdops.plugin.driver import StaleSetting

TOPIC, BROKER = 2, 4
"""Resource types of the protocol."""


def leftovers_in(state: KafkaState) -> tuple[StaleSetting, ...]:
    """Every throttle that is set, and what could not be read. While replicas move it may be there for them."""
    moving = plural(len(state.reassignments or ()), "reassignment")
    unknown = (
        StaleSetting(
            component="kafka",
            object=what,
            key="throttles",
            value="not known",
            harm=f"whether any is set could not be read: {why}",
            fixable=False,
        )
        for what, why in state.unread.items()
        if what.partition("/")[0] in ("broker_configs", "topic_configs")
    )
    return tuple(unknown) + tuple(
        StaleSetting(
            component="kafka",
            object=entity,
            key=key,
            value=value,
            harm="it slows down replicas that catch up"
            + (f"; {moving} under way, which it may be there for" if state.reassignments else ""),
            fixable=state.reassignments == (),
        )
        for entity, key, value, _ in throttles(state)
    )


def still_in_force(cleared: StaleSetting, now: Sequence[StaleSetting]) -> list[StaleSetting]:
    """What is left of a throttle that was cleared: itself, and of a default what brokers have set to the same value."""
    default = cleared.object == ALL_BROKERS
    same = [x for x in now if x.key == cleared.key]
    return [x for x in same if x.object == cleared.object or (default and x.value == cleared.value)]


def resource_of(entity: str) -> tuple[int, str]:
    """The protocol's resource of a throttle's entity: `topic orders`, `broker 3 (node3)`, `all brokers`."""
    if entity.startswith("topic "):
        return TOPIC, entity.removeprefix("topic ")
    return BROKER, "" if entity == ALL_BROKERS else entity.split()[1]
