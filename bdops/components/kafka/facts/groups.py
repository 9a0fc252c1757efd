"""Lag conditions of the consumer groups in a state, and the partitions that coordinate them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from bdops.components.kafka.facts.cluster import broker_setting, partition_key, required_in_sync
from bdops.components.kafka.facts.lag import GroupLag, LagRules, evaluate_groups
from bdops.components.kafka.state import GroupSample, KafkaState, split_partition
from bdops.core.indexes import per_state


def group_lags(state: KafkaState, rules: LagRules) -> tuple[GroupLag, ...]:
    """Evaluate every group of the state. The result is cached, because six checks need it."""
    cache = _lags_by_rules(state)
    if rules not in cache:
        cache[rules] = evaluate_groups(state.groups or (), _samples_without_deleted_partitions(state), rules)
    return cache[rules]


@per_state
def _lags_by_rules(state: KafkaState) -> dict[LagRules, tuple[GroupLag, ...]]:
    return {}


def _samples_without_deleted_partitions(state: KafkaState) -> tuple[GroupSample, ...]:
    """Drop the offsets that groups keep after a topic was recreated with fewer partitions."""
    samples = state.group_samples or ()
    newest = samples[-1].offsets.values() if samples and state.topics is not None else ()
    without_end = {name for offsets in newest for name, (_, end) in offsets.items() if end is None}
    topics = {split_partition(name)[0] for name in without_end}
    deleted = without_end - {partition_key(t, p) for t in state.topics or () if t.name in topics for p in t.partitions}
    if not deleted:
        return samples
    return tuple(
        replace(s, offsets={g: {n: o for n, o in own.items() if n not in deleted} for g, own in s.offsets.items()})
        for s in samples
    )


def offsets_retention_s(state: KafkaState) -> float | None:
    """Return how long Kafka keeps the offsets of an empty group (KIP-211), or None if no broker reports it."""
    minutes = broker_setting(state, "offsets.retention.minutes").values()
    return 60.0 * min(map(int, minutes)) if minutes else None


def coordinator_partition(name: str, partitions: int) -> int:
    """Return the partition of __consumer_offsets for a group, or of __transaction_state for a transactional ID.

    Kafka uses Java's String.hashCode (`GroupMetadataManager.partitionFor`, `TransactionStateManager.partitionFor`).
    """
    units = name.encode("utf-16-be")
    code = 0
    for high, low in zip(units[::2], units[1::2], strict=True):
        code = (31 * code + 256 * high + low) & 0xFFFFFFFF
    if code >= 1 << 31:
        code = (1 << 32) - code
    # Integer.MIN_VALUE has no absolute value, and Kafka maps it to 0.
    return 0 if code == 1 << 31 else code % partitions


def unable_to_commit(state: KafkaState, topic_name: str, names: Iterable[str]) -> Mapping[str, str]:
    """Map the groups or transactional IDs whose partition of an internal topic rejects writes to that partition.

    A commit needs min.insync.replicas, like a write with acks=all.
    """
    topic = next((t for t in state.topics or () if t.name == topic_name), None)
    if topic is None:
        return {}
    unwritable = {
        p.id: partition_key(topic, p)
        for p in topic.partitions
        if not p.has_leader or len(p.isr) < (required_in_sync(state, topic_name, len(p.replicas)) or 0)
    }
    if not unwritable:
        return {}
    partitions = {name: coordinator_partition(name, len(topic.partitions)) for name in names}
    return {name: unwritable[number] for name, number in partitions.items() if number in unwritable}
