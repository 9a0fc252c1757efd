"""The gate's budgets for partitions: how many replicas of each may stop."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from bdops.components.kafka.checks.common import min_isr
from bdops.components.kafka.standing import KafkaView, short
from bdops.components.kafka.state import Partition, partition_name
from bdops.core.gate import Budget, Permission, with_objects
from bdops.core.units import plural


def partition_budgets(cluster: KafkaView) -> Iterator[Budget]:
    """Partitions of the same shape share their limits, and equal limits are one budget."""
    shapes: dict[tuple[Any, ...], tuple[Budget, ...]] = {}
    objects: dict[Budget, list[str]] = defaultdict(list)
    adding = {r.partition: frozenset(r.adding) for r in cluster.state.reassignments or () if r.adding}
    for topic in cluster.state.topics or ():
        minimum = min_isr(cluster.state, topic.name)
        if minimum is None:
            # An obstacle says so; that somebody must lead holds in any case.
            minimum = 1
        for p in topic.partitions:
            new = adding.get(partition_name(topic.name, p.id), frozenset()) if adding else frozenset()
            shape = (p.to_sync, p.isr, p.offline, minimum, new)
            limits = shapes.get(shape)
            if limits is None:
                limits = shapes[shape] = tuple(_limits(_Replicas.of(cluster, p, minimum, new)))
            for limit in limits:
                objects[limit].append(f"{topic.name}-{p.id}")
    yield from with_objects(objects)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Replicas:
    """How the replicas of a partition stand, by name.

    `sure` are in sync and serve; `silent` are in sync by what the controllers know, and say nothing to us;
    `coming` are alive or starting, and not in sync (yet). `total` is without those that a reassignment is adding.
    """

    sure: frozenset[str]
    silent: frozenset[str]
    coming: frozenset[str]
    away: tuple[str, ...]
    total: int
    minimum: int

    @classmethod
    def of(cls, cluster: KafkaView, p: Partition, minimum: int, adding: frozenset[int]) -> _Replicas:
        replicas = p.to_sync
        usable = {b for b in replicas if b not in p.offline and not cluster.is_out(b)}
        silent = {b for b in usable if cluster.is_silent(b)}
        in_sync = usable & set(p.isr)
        starting = {b for b in replicas if cluster.is_starting(b)}

        def names(brokers: set[int]) -> frozenset[str]:
            return frozenset(cluster.name(b) for b in brokers)

        return cls(
            sure=names(in_sync - silent),
            silent=names(in_sync & silent),
            coming=names((usable - in_sync - silent) | starting),
            away=tuple(short(cluster.name(b)) for b in replicas if b not in in_sync or b in silent),
            total=len(replicas) - len(adding & set(replicas)),
            minimum=minimum,
        )


def _limits(r: _Replicas) -> Iterator[Budget]:
    now = f"{len(r.sure)} of {plural(r.total, 'replica')} in sync, min.insync.replicas {r.minimum}"
    if r.away:
        now += f"; not in sync, or not known to be: {', '.join(r.away)}"
    if r.total == 1:
        harm = "its one replica goes: no reads and no writes until it is back"
        yield from _with_silent("KAFKA_SINGLE_REPLICA", r, 1, harm, acceptable=True)
        return
    if r.total <= r.minimum:
        harm = f"{now}: as many are needed for writes, which are refused until all are back"
        yield from _with_silent("KAFKA_REPLICAS_AT_MIN", r, r.total, harm, acceptable=True)
        yield from _with_silent("KAFKA_LAST_IN_SYNC", r, 1, f"{now}: nobody could lead it")
        return
    rule = "KAFKA_MIN_ISR" if r.minimum > 1 else "KAFKA_LAST_IN_SYNC"
    what = "writes would be refused" if r.minimum > 1 else "nobody could lead it"
    later = r.sure | r.coming
    harm = f"{now}: {what}"
    passes = bool(r.coming) and len(later) >= r.minimum
    verdict = Permission.WAIT if passes else Permission.REFUSE
    if r.minimum > 1 and len(r.sure) == 1:
        # Writes are refused already: what the last one keeps up is reading.
        yield from _with_silent("KAFKA_LAST_IN_SYNC", r, 1, f"{now}: nobody could lead it", verdict=verdict)
    yield from _with_silent(rule, r, r.minimum, harm, verdict=verdict)
    if passes:
        # What is not safe even once those are in sync is not worth waiting for.
        yield Budget(rule=rule, members=later, spare=len(later) - r.minimum, harm=harm)


def _with_silent(
    rule: str,
    r: _Replicas,
    needed: int,
    harm: str,
    *,
    verdict: Permission = Permission.REFUSE,
    acceptable: bool = False,
) -> Iterator[Budget]:
    """`needed` must stay of those that are known to be in sync, whoever else goes.

    Where there are fewer already, those that catch up are spared too. A silent one is another's loss already, and
    may be needed itself: it goes only while enough of the others stay.
    """
    spare = len(r.sure) - needed
    members = r.sure if spare >= 0 else r.sure | r.coming
    if members:
        yield Budget(rule=rule, members=members, spare=spare, harm=harm, verdict=verdict, acceptable=acceptable)
    for name in sorted(r.silent):
        yield Budget(
            rule=rule, members=members | {name}, spare=spare + 1, harm=harm, verdict=verdict, acceptable=acceptable
        )
