"""The gate's budgets for partitions: how many replicas of each may stop.

In a large cluster nearly every partition has its own set of brokers, but there are few patterns, such as "three
replicas, the last one out of sync". The rules are evaluated once per pattern, on positions in the replica list.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

from bdops.components.kafka.facts.cluster import adding_replicas, min_isr, replica_counts, short_name
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.state import Partition, partition_name
from bdops.core.gate import Budget, Permission
from bdops.core.units import plural


class _Status(NamedTuple):
    """What the rules need to know about a broker."""

    out: bool
    silent: bool
    starting: bool


_Pattern = tuple[tuple[int, _Status, bool, bool, bool], ...]
"""For each replica: its position, its broker's status, and whether it is in the ISR, offline, or being added."""


class _Limit(NamedTuple):
    """A budget whose members are positions. `harm` is a format string that takes the brokers' names."""

    rule: str
    members: frozenset[int]
    spare: int
    harm: str
    verdict: Permission = Permission.REFUSE
    acceptable: bool = False


_BudgetKey = tuple[str, frozenset[str], int, str, Permission, bool]
_NO_BROKERS: frozenset[int] = frozenset()


def partition_budgets(cluster: KafkaView) -> Iterator[Budget]:
    """Yield the budgets of all partitions. Partitions with equal limits on the same brokers share a budget."""
    state = cluster.state
    names = {b: cluster.name(b) for b in replica_counts(state)}
    statuses = {b: _Status(cluster.is_down(b), cluster.is_unresponsive(b), cluster.is_starting(b)) for b in names}
    adding = adding_replicas(state)
    objects: dict[_BudgetKey, list[str]] = defaultdict(list)
    by_layout: dict[tuple[object, ...], list[list[str]]] = {}
    for topic in state.topics or ():
        minimum = min_isr(state, topic.name)
        if minimum is None:
            # An obstacle reports the unknown minimum. The partition still needs a leader.
            minimum = 1
        for p in topic.partitions:
            name = partition_name(topic.name, p.id)
            added = adding.get(name, _NO_BROKERS)
            layout = (p.expected_isr, p.isr, p.offline, added, minimum)
            if (lists := by_layout.get(layout)) is None:
                brokers = [names[b] for b in p.expected_isr]
                limits = _pattern_limits(_pattern(p, brokers, statuses, added), minimum)
                lists = by_layout[layout] = [objects[_budget_key(limit, brokers)] for limit in limits]
            for partitions in lists:
                partitions.append(name)
    for (rule, members, spare, harm, verdict, acceptable), partitions in objects.items():
        yield Budget(rule, members, spare, harm, tuple(partitions), verdict, acceptable=acceptable)


def _budget_key(limit: _Limit, brokers: Sequence[str]) -> _BudgetKey:
    """Replace the positions in a limit with a partition's brokers."""
    rule, positions, spare, harm, verdict, acceptable = limit
    text = harm.format(*map(short_name, brokers)) if "{" in harm else harm
    return rule, frozenset([brokers[n] for n in positions]), spare, text, verdict, acceptable


def _pattern(p: Partition, brokers: Sequence[str], statuses: Mapping[int, _Status], adding: frozenset[int]) -> _Pattern:
    """Return a partition's pattern. Replicas on the same instance get the same position, so they count once."""
    return tuple(
        [
            (brokers.index(name), statuses[b], b in p.isr, b in p.offline, b in adding)
            for b, name in zip(p.expected_isr, brokers, strict=True)
        ]
    )


@lru_cache(maxsize=4096)
def _pattern_limits(pattern: _Pattern, minimum: int) -> tuple[_Limit, ...]:
    return tuple(_limits(_classify(pattern, minimum)))


@dataclass(frozen=True, slots=True, kw_only=True)
class _Replicas:
    """The replicas of a partition by condition, as positions.

    `sure` are in sync and serving. `silent` are in the ISR but do not respond to bdops. `coming` are up or starting,
    and not yet in sync. `total` excludes the replicas that a reassignment is adding.
    """

    sure: frozenset[int]
    silent: frozenset[int]
    coming: frozenset[int]
    away: tuple[int, ...]
    total: int
    minimum: int


def _classify(pattern: _Pattern, minimum: int) -> _Replicas:
    sure, silent, coming, away, added = set(), set(), set(), [], set()
    for position, broker, in_isr, offline, adding in pattern:
        usable = not offline and not broker.out
        if usable and in_isr and not broker.silent:
            sure.add(position)
        else:
            away.append(position)
        if usable and in_isr and broker.silent:
            silent.add(position)
        if broker.starting or (usable and not in_isr and not broker.silent):
            coming.add(position)
        if adding:
            added.add(position)
    return _Replicas(
        sure=frozenset(sure),
        silent=frozenset(silent),
        coming=frozenset(coming),
        away=tuple(away),
        total=len(pattern) - len(added),
        minimum=minimum,
    )


def _limits(r: _Replicas) -> Iterator[_Limit]:
    status = f"{len(r.sure)} of {plural(r.total, 'replica')} in sync, min.insync.replicas {r.minimum}"
    if r.away:
        status += "; out of sync or unknown: " + ", ".join(f"{{{position}}}" for position in r.away)
    if r.total == 1:
        harm = "this is the only replica, so reads and writes fail until it is back"
        yield from _with_silent("KAFKA_SINGLE_REPLICA", r, 1, harm, acceptable=True)
        return
    if r.total <= r.minimum:
        harm = f"{status}: writes need every replica, and fail until it is back"
        yield from _with_silent("KAFKA_REPLICAS_AT_MIN", r, r.total, harm, acceptable=True)
        yield from _with_silent("KAFKA_LAST_IN_SYNC", r, 1, f"{status}: the partition would go offline")
        return
    rule = "KAFKA_MIN_ISR" if r.minimum > 1 else "KAFKA_LAST_IN_SYNC"
    effect = "writes would be rejected" if r.minimum > 1 else "the partition would go offline"
    later = r.sure | r.coming
    harm = f"{status}: {effect}"
    is_temporary = bool(r.coming) and len(later) >= r.minimum
    verdict = Permission.WAIT if is_temporary else Permission.REFUSE
    if r.minimum > 1 and len(r.sure) == 1:
        # Writes already fail, but the last replica still serves reads.
        yield from _with_silent(
            "KAFKA_LAST_IN_SYNC", r, 1, f"{status}: the partition would go offline", verdict=verdict
        )
    yield from _with_silent(rule, r, r.minimum, harm, verdict=verdict)
    if is_temporary:
        # Do not wait for a stop that is unsafe even after those replicas have caught up.
        yield _Limit(rule, later, len(later) - r.minimum, harm)


def _with_silent(
    rule: str,
    r: _Replicas,
    needed: int,
    harm: str,
    *,
    verdict: Permission = Permission.REFUSE,
    acceptable: bool = False,
) -> Iterator[_Limit]:
    """Yield the limits that keep `needed` replicas of those that are certainly in sync.

    If there are already fewer, replicas that are catching up are protected too. An unresponsive replica counts as lost
    for the others, and may itself stop only while enough others remain.
    """
    spare = len(r.sure) - needed
    members = r.sure if spare >= 0 else r.sure | r.coming
    if members:
        yield _Limit(rule, members, spare, harm, verdict, acceptable)
    for position in sorted(r.silent):
        yield _Limit(rule, members | {position}, spare + 1, harm, verdict, acceptable)
