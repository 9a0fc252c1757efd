"""Advice for offline partitions whose last in-sync replica is unavailable.

Kafka trusts that replica whatever is on its disk. If its broker returns with an empty disk, it becomes leader and the
followers truncate their logs (KAFKA-3410, KIP-966). All advice to start that broker must warn of this.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection

from bdops.checks.advice import Advice
from bdops.components.kafka.checks.common import labels
from bdops.components.kafka.facts.cluster import down_brokers, has_process, instance_names, live_brokers, partition_key
from bdops.components.kafka.facts.partitions import leaderless
from bdops.components.kafka.state import KafkaState, Partition


def _eligible_leaders(partition: Partition) -> tuple[int, ...]:
    return partition.isr or partition.replicas


def _waiting_for(state: KafkaState, brokers: Collection[int]) -> dict[str, Partition]:
    """Return the offline partitions whose eligible leaders are all among these brokers."""
    among = set(brokers)
    return {partition_key(t, p): p for t, p in leaderless(state) if among.issuperset(_eligible_leaders(p))}


def _last_resort(state: KafkaState, brokers: Collection[int]) -> list[Advice]:
    """Return the ways to continue if these brokers' replicas are permanently lost."""
    waiting = _waiting_for(state, brokers)
    with_stale = [name for name, p in waiting.items() if len(_eligible_leaders(p)) < len(p.replicas)]
    without = sorted(waiting.keys() - with_stale)
    advice = []
    if with_stale:
        advice.append(Advice("kafka.last_replica.elect_stale", partition=with_stale[0]))
    if without:
        advice.append(Advice("kafka.last_replica.elect_empty", partition=without[0]))
    return advice


def diagnose_down_last_replica(state: KafkaState, brokers: Collection[int]) -> list[Advice]:
    """Advise if one of these brokers is down, is not starting, and has the last in-sync replica of a partition."""
    down = {b for b in down_brokers(state) if not has_process(state, b)}
    needed = {b for p in _waiting_for(state, down).values() for b in _eligible_leaders(p)}.intersection(brokers)
    if not needed:
        return []
    if instance := instance_names(state).get(min(needed)):
        start = Advice("kafka.last_replica.broker_down", brokers=labels(state, needed), instance=instance)
    else:
        start = Advice("kafka.last_replica.unlisted_broker_down", brokers=labels(state, needed))
    return [start, *_last_resort(state, down)]


def diagnose_removed_last_replica(state: KafkaState, brokers: Collection[int]) -> list[Advice]:
    """Advise if one of these brokers, which have left the inventory, has the last in-sync replica of a partition."""
    if not brokers:
        return []
    needed = sorted({b for _, p in leaderless(state) for b in _eligible_leaders(p)}.intersection(brokers))
    if not needed:
        return []
    return [Advice("kafka.last_replica.broker_removed", ids=",".join(map(str, needed))), *_last_resort(state, needed)]


def diagnose_failed_disks(state: KafkaState) -> list[Advice]:
    """Advise if the last in-sync replica of a partition is on a failed disk of a live broker."""
    live = set(live_brokers(state))
    by_broker: dict[int, list[str]] = defaultdict(list)
    for topic, p in leaderless(state):
        if set(_eligible_leaders(p)) <= set(p.offline) & live:
            for broker in _eligible_leaders(p):
                by_broker[broker].append(partition_key(topic, p))
    if not by_broker:
        return []
    partitions = list(dict.fromkeys(name for names in by_broker.values() for name in names))
    repair = Advice("kafka.last_replica.disk_failed", brokers=labels(state, by_broker), partitions=partitions)
    return [repair, *_last_resort(state, by_broker)]
