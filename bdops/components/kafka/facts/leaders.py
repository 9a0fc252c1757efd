"""Plan how leadership leaves a broker before it stops.

Kafka can only elect the preferred replica, the first in a partition's list (KIP-460). Leadership is therefore moved by
reassigning the same replicas in another order (KIP-455), which copies nothing and takes effect immediately. The new
order also keeps `auto.leader.rebalance.enable` from moving leadership back before the stop.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass

from bdops.components.kafka.facts.cluster import partition_key
from bdops.components.kafka.facts.servers import KafkaView, ServerStatus
from bdops.components.kafka.state import KafkaState, Partition, Topic
from bdops.core.indexes import per_state
from bdops.core.patterns import matcher
from bdops.errors import UsageError

Orders = Mapping[str, tuple[int, ...]]
"""Partition -> its replicas, the preferred one first."""

ORDERS = "replicas/"
ORDER_KEYS = tuple(f"{ORDERS}{n}" for n in range(8))
"""The ledger keys for one broker's original replica orders. Each interrupted attempt uses one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaderMoves:
    """The moves of leadership away from a broker.

    The partitions get the replica orders in `after`, and then those in `elect` have an election. `before` has the
    original orders.
    """

    before: Orders
    after: Orders
    elect: tuple[str, ...]


def partitions(cluster: KafkaView) -> Iterator[tuple[str, Partition]]:
    return ((partition_key(t, p), p) for t, p in cluster.state.partitions())


def matching_partitions(cluster: KafkaView, pattern: str | None) -> tuple[str, ...]:
    """Return the partitions of the topics that match a pattern such as `log-*`, or of all topics if it is None."""
    is_selected = matcher(pattern, (t.name for t in cluster.state.topics or ()))
    return tuple(partition_key(t, p) for t, p in cluster.state.partitions() if is_selected(t.name))


def named_partitions(topics: Iterable[Topic], names: Collection[str]) -> dict[str, Partition]:
    """Look up partitions by name. Raises UsageError for one that does not exist."""
    by_name = {partition_key(t, p): p for t in topics for p in t.partitions}
    for name in names:
        if name not in by_name:
            hint = f"Add the partition number: {name}-0" if f"{name}-0" in by_name else "bdops kafka partitions"
            raise UsageError(f"partition {name} does not exist", hint=hint)
    return {name: by_name[name] for name in names}


def encode_orders(orders: Orders) -> str:
    """Encode replica orders for the ledger and the journal."""
    return json.dumps({p: list(replicas) for p, replicas in orders.items()}, separators=(",", ":"))


def reassigning(cluster: KafkaView) -> frozenset[str]:
    """Return the partitions under reassignment. Reordering their replicas would cancel it."""
    return _moving_partitions(cluster.state)


@per_state
def _moving_partitions(state: KafkaState) -> frozenset[str]:
    return frozenset(r.partition for r in state.reassignments or ())


def eligible_leaders(cluster: KafkaView, p: Partition, leaving: Collection[int]) -> tuple[int, ...]:
    """Return the replicas that could lead a partition immediately: in sync, up and not leaving."""
    return tuple(b for b in p.replicas if b in p.isr and b not in leaving and is_up(cluster, b))


def led_by(cluster: KafkaView, broker: int) -> tuple[str, ...]:
    """Return the partitions that a broker leads and that have another eligible leader."""
    moving = reassigning(cluster)
    return tuple(
        name
        for name, p in cluster.led.get(broker, ())
        if name not in moving and eligible_leaders(cluster, p, (broker,))
    )


def moves_away(cluster: KafkaView, broker: int, leaving: Collection[int] = ()) -> LeaderMoves:
    """Move each leadership to the in-sync replica that leads the fewest partitions.

    Brokers that are also leaving are chosen only if there is no other.
    """
    leads = Counter(p.leader for _, p in partitions(cluster) if p.leader is not None)
    moving = reassigning(cluster)
    before: dict[str, tuple[int, ...]] = {}
    after: dict[str, tuple[int, ...]] = {}
    elect: list[str] = []
    for name, p in partitions(cluster):
        if p.leader != broker or name in moving:
            continue
        eligible = eligible_leaders(cluster, p, {broker, *leaving}) or eligible_leaders(cluster, p, (broker,))
        if not eligible:
            continue
        successor = (
            eligible[0]
            if eligible[0] == p.replicas[0]
            else min(eligible, key=lambda b: (leads[b], p.replicas.index(b)))
        )
        leads[successor] += 1
        elect.append(name)
        if successor != p.replicas[0]:
            before[name] = p.replicas
            after[name] = (successor, *(b for b in p.replicas if b != successor))
    return LeaderMoves(before=before, after=after, elect=tuple(elect))


def off_preferred(cluster: KafkaView, brokers: Collection[int] | None = None) -> tuple[str, ...]:
    """Return the partitions whose preferred replica is in sync but not the leader, optionally only for some brokers."""
    return tuple(
        name
        for name, p in partitions(cluster)
        if p.replicas
        and p.leader != p.replicas[0]
        and p.replicas[0] in p.isr
        and (brokers is None or p.replicas[0] in brokers)
        and is_up(cluster, p.replicas[0])
    )


def orders_to_restore(cluster: KafkaView, before: Orders) -> Orders:
    """Return the original orders that still need restoring. Deleted and since reassigned partitions are skipped."""
    current = {name: p.replicas for name, p in partitions(cluster) if name in before}
    return {
        name: order
        for name, order in before.items()
        if name in current and current[name] != order and set(current[name]) == set(order)
    }


def is_up(cluster: KafkaView, broker: int) -> bool:
    name = cluster.names.get(broker)
    # A broker that is not in the inventory was not queried, so trust the controllers.
    return not cluster.is_down(broker) and (name is None or cluster.statuses[name] is ServerStatus.UP)
