"""Stale replication throttles, for `bdops doctor`."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.components.kafka.facts.throttles import ALL_BROKERS, throttles
from bdops.components.kafka.state import KafkaState
from bdops.core.units import plural
from bdops.plugin.driver import StaleSetting

TOPIC, BROKER = 2, 4
"""Resource types of the protocol."""


def stale_throttles(state: KafkaState) -> tuple[StaleSetting, ...]:
    """Return every throttle, and the settings that could not be read.

    Throttles are not fixable during a reassignment.
    """
    moving = plural(len(state.reassignments or ()), "reassignment")
    unknown = (
        StaleSetting(
            component="kafka",
            object=field,
            key="throttles",
            value="unknown",
            harm=f"the settings could not be read: {error}",
            fixable=False,
        )
        for field, error in state.unread.items()
        if field.partition("/")[0] in ("broker_configs", "topic_configs")
    )
    return tuple(unknown) + tuple(
        StaleSetting(
            component="kafka",
            object=entity,
            key=key,
            value=value,
            harm="it slows down replicas that catch up"
            + (f"; it may be needed for {moving} in progress" if state.reassignments else ""),
            fixable=state.reassignments == (),
        )
        for entity, key, value, _ in throttles(state)
    )


def remaining_throttles(cleared: StaleSetting, current: Sequence[StaleSetting]) -> list[StaleSetting]:
    """Return what remains after clearing a throttle: the setting itself, or broker values that equaled the default."""
    default = cleared.object == ALL_BROKERS
    same = [setting for setting in current if setting.key == cleared.key]
    return [
        setting for setting in same if setting.object == cleared.object or (default and setting.value == cleared.value)
    ]


def parse_entity(entity: str) -> tuple[int, str]:
    """Return the protocol's resource type and name for `topic orders`, `broker 3 (node3)` or `all brokers`."""
    if entity.startswith("topic "):
        return TOPIC, entity.removeprefix("topic ")
    return BROKER, "" if entity == ALL_BROKERS else entity.split()[1]
