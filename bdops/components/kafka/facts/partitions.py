"""Replication status of partitions."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from bdops.components.kafka.facts.cluster import adding_replicas, live_brokers, partition_key, replica_counts
from bdops.components.kafka.state import KafkaState, Partition, Topic
from bdops.core.indexes import per_state

_CATCHING_UP_SHARE = 0.1


def partition_count(state: KafkaState) -> int:
    return sum(len(t.partitions) for t in state.topics or ())


@per_state
def _degraded(state: KafkaState) -> Sequence[tuple[Topic, Partition]]:
    """Return the partitions that lack a leader or an in-sync replica. Most checks need no others."""
    topics = state.topics or ()
    return [(t, p) for t in topics for p in t.partitions if len(p.isr) < len(p.replicas) or p.leader is None]


@per_state
def under_replicated(state: KafkaState) -> Sequence[tuple[Topic, Partition, tuple[int, ...]]]:
    """Return the under-replicated partitions, each with the brokers that are missing from its ISR.

    Observers, and replicas that a reassignment is still adding, do not count. kafka-topics.sh does the same (KIP-455).
    """
    adding = adding_replicas(state)
    partitions = []
    for topic, partition in _degraded(state):
        new = adding.get(partition_key(topic, partition), frozenset())
        wanted = partition.expected_isr
        if len(partition.isr) < len(wanted) - len(new):
            partitions.append((topic, partition, tuple(b for b in wanted if b not in partition.isr and b not in new)))
    return partitions


@per_state
def leaderless(state: KafkaState) -> Sequence[tuple[Topic, Partition]]:
    """Return the offline partitions."""
    return [(t, p) for t, p in _degraded(state) if not p.has_leader]


def catching_up(state: KafkaState) -> frozenset[int]:
    """Return the brokers that have at least a tenth of their replicas out of sync."""
    lagging = Counter(b for _, p in _degraded(state) for b in p.expected_isr if b not in p.isr)
    return frozenset(b for b, count in lagging.items() if count >= _CATCHING_UP_SHARE * replica_counts(state)[b])


def unsafe_to_cancel(state: KafkaState) -> frozenset[str]:
    """Return the partitions under reassignment whose ISR holds only new replicas.

    Cancelling leaves such a partition without a leader or, with unclean elections, with one that lacks records.
    """
    adding = adding_replicas(state)
    if not adding:
        return frozenset()
    return frozenset(
        name for t, p in state.partitions() if p.isr and {*p.isr} <= adding.get(name := partition_key(t, p), set())
    )


@per_state
def leaders_by_broker(state: KafkaState) -> dict[int, int]:
    """Count the partitions that each live broker leads."""
    counts = Counter([p.leader for t in state.topics or () for p in t.partitions])
    return {b: counts[b] for b in live_brokers(state)}


@per_state
def replicas_by_broker(state: KafkaState) -> dict[int, int]:
    """Count the replicas of each live broker."""
    counts = replica_counts(state)
    return {b: counts[b] for b in live_brokers(state)}
