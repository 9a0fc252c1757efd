"""Advice for brokers that were removed, or that returned with another ID."""

from __future__ import annotations

from collections.abc import Iterable

from bdops.checks.advice import Advice
from bdops.components.kafka.checks.common import labels
from bdops.components.kafka.checks.last_replica import diagnose_removed_last_replica
from bdops.components.kafka.facts.cluster import (
    instance_names,
    live_brokers,
    logs_by_broker,
    not_in_inventory,
    partition_key,
    replica_counts,
)
from bdops.components.kafka.facts.partitions import leaderless
from bdops.components.kafka.state import INTERNAL_TOPICS, KafkaState, Partition
from bdops.core.indexes import per_state

_SAMPLE_SIZE = 20
"""This many partitions of a missing broker are enough to recognize its data on another broker."""


def _sample_partitions(state: KafkaState, brokers: set[int]) -> dict[int, list[tuple[str, Partition]]]:
    samples: dict[int, list[tuple[str, Partition]]] = {b: [] for b in brokers}
    for topic, p in state.partitions() if brokers else ():
        for broker in brokers.intersection(p.replicas):
            if len(samples[broker]) < _SAMPLE_SIZE:
                samples[broker].append((partition_key(topic, p), p))
    return samples


def diagnose_renumbered(state: KafkaState, missing: set[int]) -> list[Advice]:
    """Advise if a live broker holds the logs of an unregistered one.

    With ZooKeeper, a broker that has lost meta.properties gets a new ID (broker.id.generation.enable).
    """
    registered = {b.id for b in state.brokers or ()}
    for old, sample in sorted(_sample_partitions(state, missing - registered if registered else set()).items()):
        for new, dirs in logs_by_broker(state).items():
            if sample and all(new not in p.replicas and any(name in d for d in dirs) for name, p in sample):
                return [Advice("kafka.broker.renumbered", old=old, new=new)]
    return []


def diagnose_removed(state: KafkaState, missing: set[int]) -> list[Advice]:
    """Advise if all these brokers are neither registered nor in the inventory, so that there is none to repair."""
    registered = {b.id for b in state.brokers or ()}
    if state.brokers is None or not missing or not missing <= not_in_inventory(state, missing) - registered:
        return []
    advice = []
    if new := _new_brokers(state, missing):
        advice.append(Advice("kafka.broker.replaced", old=sorted(missing), new=labels(state, new)))
    if leaderless(state):
        # A drain would wait forever for a partition that has no leader.
        return advice or diagnose_removed_last_replica(state, missing)
    return [*advice, Advice("kafka.broker.removed", ids=",".join(map(str, sorted(missing))))]


def _new_brokers(state: KafkaState, removed: Iterable[int]) -> frozenset[int]:
    """Return the live brokers that joined after the removed ones.

    They have no replica at all, or none of an internal topic. Those topics are spread over all brokers when the first
    application connects.
    """
    live = frozenset(live_brokers(state))
    if empty := live.difference(replica_counts(state)):
        return empty
    original = {b for t, p in state.partitions() if t.name in INTERNAL_TOPICS for b in p.replicas}
    return live - original if original.intersection(removed) else frozenset()


@per_state
def id_mismatches(state: KafkaState) -> dict[int, int]:
    """Map the ID of each unregistered inventory broker to the ID of the live broker at its address.

    Fenced brokers are ignored, because they may be stale registrations.
    """
    names = instance_names(state)
    registered = {b.id for b in state.brokers or ()}
    unknown = {(b.host, b.port): b.id for b in state.brokers or () if b.id not in names and b.host and not b.fenced}
    return {
        server.node_id: unknown[address]
        for server in state.expected or ()
        if "broker" in server.roles and server.node_id is not None and server.node_id not in registered
        for address in ((server.host, server.port), (server.address, server.port))
        if address in unknown
    }


def diagnose_id_mismatch(state: KafkaState) -> list[Advice]:
    return [
        Advice("kafka.broker.id_mismatch", old=old, new=new) for old, new in sorted(id_mismatches(state).items())[:1]
    ]
