"""Balance: leaders and replicas over the brokers, and leaders where they were meant to be."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import replace
from math import ceil
from math import floor as floor_of
from typing import TypeVar

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.kafka.facts.cluster import (
    blamed_instances,
    broker_label,
    broker_labels,
    describe_brokers,
    down_brokers,
    instance_names,
    live_brokers,
    partition_key,
    replica_counts,
)
from bdops.components.kafka.state import KafkaState
from bdops.core.indexes import per_state
from bdops.core.units import plural

K = TypeVar("K")


def deviation_percent(
    values: Mapping[K, int], *, floor: float = 0, shares: Mapping[K, float] | None = None
) -> dict[K, float]:
    """How far each value is off what evenness allows, in percent of the mean, with its sign.

    Counts cannot be more even than the mean rounded up or down, so nothing within that is a deviation, and
    neither is a difference from the mean of fewer than `floor`. One value or none has none. `shares`: what some are to
    have instead of the mean.
    """
    if len(values) < 2 or not any(values.values()):
        return dict.fromkeys(values, 0.0)
    even = sum(values.values()) / len(values)
    result = {}
    for key, value in values.items():
        mean = (shares or {}).get(key) or even
        over, under = value - ceil(mean), floor_of(mean) - value
        off = over if over > 0 else -under if under > 0 else 0
        result[key] = 100.0 * off / mean if abs(value - mean) >= floor else 0.0
    return result


def shares_by_rack(
    state: KafkaState, held: Mapping[int, int], by_factor: Callable[[], Mapping[int, float]]
) -> dict[int, float]:
    """What brokers may hold, where racks have different numbers of them; without those that are nearer to the mean.

    Copies are spread over the racks, so that few brokers of a small rack hold as much as many of a large one. `held` is
    what brokers hold now, `by_factor` tells the weight of one copy of all partitions with so many replicas.
    """
    racks = {b.id: b.rack for b in state.brokers or ()}
    sizes = Counter(racks.values())
    if None in sizes or len(set(sizes.values())) < 2 or racks.keys() != held.keys():
        return {}
    weights = by_factor()
    least = {
        rack: sum(min(size, factor // len(sizes)) * weight for factor, weight in weights.items()) / size
        for rack, size in sizes.items()
    }
    # Who has to hold more than an even share leaves less for the others.
    left, brokers, shares = float(sum(held.values())), len(racks), {}
    for rack in sorted(sizes, key=lambda rack: -least[rack]):
        shares[rack] = max(least[rack], left / brokers)
        left, brokers = left - shares[rack] * sizes[rack], brokers - sizes[rack]
    mean = sum(held.values()) / len(held)
    return {b: share for b, r in racks.items() if abs(held[b] - (share := shares[r])) < abs(held[b] - mean)}


@per_state
def leaders_by_broker(state: KafkaState) -> dict[int, int]:
    """Partitions led, of every live broker."""
    counts = Counter([p.leader for t in state.topics or () for p in t.partitions])
    return {b: counts[b] for b in live_brokers(state)}


@per_state
def replicas_by_broker(state: KafkaState) -> dict[int, int]:
    """Replicas held, of every live broker."""
    counts = replica_counts(state)
    return {b: counts[b] for b in live_brokers(state)}


def _judge_skew(
    state: KafkaState, limits: Limits, counts: dict[int, int], noun: str, shares: Mapping[int, float] | None = None
) -> Verdict:
    names = instance_names(state)
    limit, floor = limits["skew"], limits["floor"].warning or 0
    down = sorted(down_brokers(state) & replica_counts(state).keys())
    if down:
        # Leaders flee from a broker that is down, and come back with it: that is no skew to correct.
        return Verdict(f"not judged while brokers are down: {broker_labels(down, names)}", severity=Severity.OK)
    off = deviation_percent(counts, floor=floor, shares=shares)
    mean = sum(counts.values()) / len(counts) if counts else 0.0
    findings = tuple(
        Finding(
            f"broker {broker_label(b, names)}",
            limit.severity(abs(percent)),
            f"{plural(counts[b], noun)}, {percent:+.0f} % off "
            + (f"its rack's share of {shares[b]:.1f}" if shares and b in shares else f"the mean of {mean:.1f}"),
            blamed_instances((b,), names),
        )
        for b, percent in off.items()
        if limit.severity(abs(percent)) is not Severity.OK
    )
    worst = max((abs(p) for p in off.values()), default=0.0)
    spread = f"{min(counts.values())} to {max(counts.values())}" if counts else "no"
    return Verdict(
        f"{spread} {noun}s per broker, mean {mean:.1f}", findings, (limit.metric(round(worst, 1), f"{noun}_skew"),)
    )


_GO_BACK = "auto.leader.rebalance.enable"
_AWAY = 0.1
"""With so large a part of the preferred leaders out of sync an election does not even anything out."""


_HINT_OF_BALANCE = (
    "all partitions are led by their preferred leader, so an election changes nothing. `bdops kafka leaders balance` "
    "evens them out, and copies no data"
)


def _held_by_replicas(state: KafkaState, limits: Limits) -> str | None:
    """Why no choice of leaders ends the skew: a broker leads what only it holds, and nothing that it does not hold."""
    leaders, names = leaders_by_broker(state), instance_names(state)
    mean = sum(leaders.values()) / len(leaders)

    def too_far(by: float) -> bool:
        return by > (limits["floor"].warning or 0) and limits["skew"].severity(100 * by / mean) is not Severity.OK

    alone = Counter(p.replicas[0] for _, p in state.partitions() if len(p.replicas) == 1)
    for broker, count in alone.most_common(1):
        if too_far(count - mean):
            return (
                f"broker {broker_label(broker, names)} has the only replica of "
                f"{plural(count, 'partition')}, so no other can "
                "lead them: see KAFKA_RF_LOW, or spread them with `bdops kafka rebalance`"
            )
    if few := [broker for broker, count in replicas_by_broker(state).items() if too_far(mean - count)]:
        return (
            f"too few replicas are on {describe_brokers(few, names)} to lead a share: `bdops kafka rebalance` "
            f"brings more"
        )
    return None


def _judge_leader_skew(state: KafkaState, limits: Limits) -> Verdict:
    verdict = _judge_skew(state, limits, leaders_by_broker(state), "leader")
    if not verdict.findings:
        return verdict
    total = sum(len(t.partitions) for t in state.topics or ())
    away = sum(p.replicas[0] not in p.isr for _, p in state.partitions() if p.replicas)
    if away and away >= _AWAY * total:
        what = f"{plural(away, 'preferred leader')} are not in sync: their leaderships are elsewhere"
        return Verdict(f"not judged while {what}")
    held = replica_counts(state)
    empty = [b for b in live_brokers(state) if not held[b]]
    if not empty:
        if hint := _held_by_replicas(state, limits):
            return replace(verdict, hint=hint)
        led_as_meant = all(p.leader == p.replicas[0] for _, p in state.partitions() if p.replicas)
        return replace(verdict, hint=_HINT_OF_BALANCE) if led_as_meant else verdict
    where = describe_brokers(empty, instance_names(state))
    return replace(verdict, hint=f"there are no replicas on {where} yet: `bdops kafka rebalance` brings some")


def _judge_replica_skew(state: KafkaState, limits: Limits) -> Verdict:
    counts = replicas_by_broker(state)
    shares = shares_by_rack(state, counts, lambda: Counter(len(p.replicas) for _, p in state.partitions()))
    return _judge_skew(state, limits, counts, "replica", shares)


def _judge_off_preferred(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    down = down_brokers(state)
    off = [
        (partition_key(t, p), p)
        for t, p in state.partitions()
        if p.replicas and p.leader is not None and p.leader != p.replicas[0]
    ]
    total = sum(len(t.partitions) for t in state.topics or ())
    percent = 100.0 * len(off) / total if total else 0.0
    severity = limits["off"].severity(percent)
    findings = []
    for name, p in off if severity is not Severity.OK else ():
        preferred = p.replicas[0]
        if preferred in down:
            why = "is down"
        else:
            why = "is in sync: an election moves it back" if preferred in p.isr else "is not in sync yet"
        detail = (
            f"led by {broker_label(p.leader or 0, names)}; its preferred leader {broker_label(preferred, names)} {why}"
        )
        findings.append(Finding(name, severity, detail, blamed_instances((preferred,), names)))
    return Verdict(
        f"{len(off)} of {plural(total, 'partition')} ({percent:.0f} %) not led by their preferred replica",
        tuple(findings),
        (limits["off"].metric(round(percent, 1), "off_preferred"),),
        hint=_hint_of_staying(state) if findings else None,
    )


def _hint_of_staying(state: KafkaState) -> str | None:
    """What to do where leaders never go back by themselves. It is the controllers' setting, and brokers tell theirs."""
    if any(s.roles == ("controller",) for s in state.expected or ()):
        return None
    if not any(c.get(_GO_BACK) == "false" for b, c in (state.broker_configs or {}).items() if b):
        return None
    return (
        f"`bdops kafka leaders elect`, when the preferred leaders are up and in sync. With {_GO_BACK}=false they do "
        "not go back by themselves: do it after each restart, or set it to true in server.properties"
    )


_FLOOR = Threshold("floor", "", 5, None)
"""Differences of fewer than this from the mean are not skew, whatever their percentage: small clusters are lumpy."""

CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_LEADER_SKEW",
        _judge_leader_skew,
        needs=("topics", "brokers"),
        thresholds=(Threshold("skew", "%", 30, None), _FLOOR),
    ),
    Check(
        "KAFKA_REPLICA_SKEW",
        _judge_replica_skew,
        needs=("topics", "brokers"),
        thresholds=(Threshold("skew", "%", 30, None), _FLOOR),
    ),
    Check(
        "KAFKA_OFF_PREFERRED",
        _judge_off_preferred,
        needs=("topics",),
        uses=("brokers", "broker_configs"),
        thresholds=(Threshold("off", "%", 10, None),),
    ),
)
