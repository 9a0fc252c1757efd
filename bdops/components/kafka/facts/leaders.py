"""Who leads which partitions, and where leaderships go when a broker is to go down. Pure.

Kafka elects the *preferred* replica, the first of a partition's list, and there is no request that names a leader
(KIP-460). So a leadership is moved by putting another in-sync replica first, by a reassignment to the same set of
replicas (KIP-455): nothing is copied, the in-sync set stays as it is, it is done at once. Without that order the
controller's own rebalancing (`auto.leader.rebalance.enable`) would give the leadership back before the stop.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass

from bdops.components.kafka.facts.cluster import partition_key
from bdops.components.kafka.facts.servers import KafkaView, Standing
from bdops.components.kafka.state import KafkaState, Partition, Topic
from bdops.core.indexes import per_state
from bdops.core.patterns import matcher
from bdops.errors import UsageError

Orders = Mapping[str, tuple[int, ...]]
"""Partition -> its replicas, the preferred one first."""

ORDERS = "replicas/"
ORDER_KEYS = tuple(f"{ORDERS}{n}" for n in range(8))
"""Ledger keys of one broker's borrowed orders. A first attempt that was cut off takes one, the next the next."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Moves:
    """How leaderships leave a broker: `elect` are the partitions to elect the preferred replica of, after those in
    `after` have got that order; `before` has the order that each of them had."""

    before: Orders
    after: Orders
    elect: tuple[str, ...]


def partitions(cluster: KafkaView) -> Iterator[tuple[str, Partition]]:
    return ((partition_key(t, p), p) for t, p in cluster.state.partitions())


def partitions_of(cluster: KafkaView, pattern: str | None) -> tuple[str, ...]:
    """The partitions of topics like this: `orders`, `log-*`; None: of all."""
    is_meant = matcher(pattern, (t.name for t in cluster.state.topics or ()))
    return tuple(partition_key(t, p) for t, p in cluster.state.partitions() if is_meant(t.name))


def named_partitions(topics: Iterable[Topic], names: Collection[str]) -> dict[str, Partition]:
    """The partitions that somebody has named, each once. Raises UsageError for one that is not there."""
    every = {partition_key(t, p): p for t in topics for p in t.partitions}
    for name in names:
        if name not in every:
            hint = f"name it with its number: {name}-0" if f"{name}-0" in every else "bdops kafka partitions"
            raise UsageError(f"there is no partition {name}", hint=hint)
    return {name: every[name] for name in names}


def dumped(orders: Orders) -> str:
    """Orders as the ledger and the journal have them."""
    return json.dumps({p: list(replicas) for p, replicas in orders.items()}, separators=(",", ":"))


def in_flight(cluster: KafkaView) -> frozenset[str]:
    """Partitions whose replicas are being moved: their order is not touched, as that would cancel the move."""
    return _moving_partitions(cluster.state)


@per_state
def _moving_partitions(state: KafkaState) -> frozenset[str]:
    return frozenset(r.partition for r in state.reassignments or ())


def heirs(cluster: KafkaView, p: Partition, leaving: Collection[int]) -> tuple[int, ...]:
    """Who of its replicas could lead a partition at once: in sync, up, not leaving."""
    return tuple(b for b in p.replicas if b in p.isr and b not in leaving and is_up(cluster, b))


def led_by(cluster: KafkaView, broker: int) -> tuple[str, ...]:
    """The partitions that a broker leads and that another replica could lead at once."""
    moving = in_flight(cluster)
    return tuple(name for name, p in cluster.led.get(broker, ()) if name not in moving and heirs(cluster, p, (broker,)))


def moves_away(cluster: KafkaView, broker: int, leaving: Collection[int] = ()) -> Moves:
    """The leaderships of a broker go to those in-sync replicas that lead least, not to others that leave as well.

    Where only such are left one of them gets it for the time being.
    """
    leads = Counter(p.leader for _, p in partitions(cluster) if p.leader is not None)
    moving = in_flight(cluster)
    before: dict[str, tuple[int, ...]] = {}
    after: dict[str, tuple[int, ...]] = {}
    elect: list[str] = []
    for name, p in partitions(cluster):
        if p.leader != broker or name in moving:
            continue
        able = heirs(cluster, p, {broker, *leaving}) or heirs(cluster, p, (broker,))
        if not able:
            continue
        heir = able[0] if able[0] == p.replicas[0] else min(able, key=lambda b: (leads[b], p.replicas.index(b)))
        leads[heir] += 1
        elect.append(name)
        if heir != p.replicas[0]:
            before[name] = p.replicas
            after[name] = (heir, *(b for b in p.replicas if b != heir))
    return Moves(before=before, after=after, elect=tuple(elect))


def off_preferred(cluster: KafkaView, brokers: Collection[int] | None = None) -> tuple[str, ...]:
    """Partitions that are led by another than their preferred replica though that is in sync; of these brokers."""
    return tuple(
        name
        for name, p in partitions(cluster)
        if p.replicas
        and p.leader != p.replicas[0]
        and p.replicas[0] in p.isr
        and (brokers is None or p.replicas[0] in brokers)
        and is_up(cluster, p.replicas[0])
    )


def to_put_back(cluster: KafkaView, before: Orders) -> Orders:
    """What is left to restore of these orders: what still has the same replicas in another order.

    A partition that is gone, or that somebody has moved to other brokers since, is none of ours any more.
    """
    now = {name: p.replicas for name, p in partitions(cluster) if name in before}
    return {
        name: order
        for name, order in before.items()
        if name in now and now[name] != order and set(now[name]) == set(order)
    }


def is_up(cluster: KafkaView, broker: int) -> bool:
    """Whether a broker serves."""
    name = cluster.names.get(broker)
    # One that the inventory does not know was not asked; the controllers vouch for it.
    return not cluster.is_out(broker) and (name is None or cluster.standing[name] is Standing.UP)
