"""Replication throttles that are set in a cluster (KIP-73, KIP-113)."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from bdops.components.kafka.facts.cluster import blamed_instances, broker_label, instance_names
from bdops.components.kafka.state import KafkaState

FOLLOWER_RATE = "follower.replication.throttled.rate"
FOLLOWER_REPLICAS = "follower.replication.throttled.replicas"
ALTER_DIRS_RATE = "replica.alter.log.dirs.io.max.bytes.per.second"
BROKER_THROTTLES = ("leader.replication.throttled.rate", FOLLOWER_RATE, ALTER_DIRS_RATE)
TOPIC_THROTTLES = ("leader.replication.throttled.replicas", FOLLOWER_REPLICAS)
"""Brokers set the rates, and topics list the replicas to which they apply."""

ALL_BROKERS = "all brokers"
"""The entity that holds the cluster-wide broker defaults."""


class ThrottleSetting(NamedTuple):
    """A throttle setting. `entity` is `topic orders`, `broker 3 (node3)` or ALL_BROKERS."""

    entity: str
    key: str
    value: str
    blames: tuple[str, ...] = ()


def throttles(state: KafkaState) -> Iterator[ThrottleSetting]:
    """Yield every throttle setting. A broker's value that equals the cluster-wide default counts as inherited."""
    names = instance_names(state)
    defaults = (state.broker_configs or {}).get("", {})
    for broker, configs in (state.broker_configs or {}).items():
        for key in BROKER_THROTTLES:
            if key not in configs:
                continue
            if not broker:
                yield ThrottleSetting(ALL_BROKERS, key, configs[key])
            elif configs[key] != defaults.get(key):
                entity = f"broker {broker_label(int(broker), names)}"
                yield ThrottleSetting(entity, key, configs[key], blamed_instances((int(broker),), names))
    for topic, configs in (state.topic_configs or {}).items():
        for key in TOPIC_THROTTLES:
            if configs.get(key):
                yield ThrottleSetting(f"topic {topic}", key, configs[key])
