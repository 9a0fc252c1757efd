"""Check the balance of leaders, replicas and bytes across brokers."""

from __future__ import annotations

import math
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import TypeVar

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.kafka.checks.common import format_count_of_total, labels, missing_servers_note
from bdops.components.kafka.facts.cluster import (
    blamed_instances,
    broker_label,
    describe_brokers,
    down_brokers,
    instance_names,
    live_brokers,
    logs_by_broker,
    partition_key,
    replica_counts,
)
from bdops.components.kafka.facts.log_dirs import size_bytes
from bdops.components.kafka.facts.partitions import catching_up, leaders_by_broker, partition_count, replicas_by_broker
from bdops.components.kafka.state import KafkaState, Partition
from bdops.core.units import format_size, plural

K = TypeVar("K")

_MAX_PREFERRED_OUT_OF_SYNC = 0.1
"""When this share of the preferred leaders is out of sync, an election cannot balance the leaders."""


def deviation_percent(
    values: Mapping[K, int], *, floor: float = 0, shares: Mapping[K, float] | None = None
) -> dict[K, float]:
    """Return each value's signed deviation from its target, in percent.

    The target is the entry in `shares`, or else the mean. A value between the target rounded down and up has no
    deviation, nor has one that differs from the target by less than `floor`.
    """
    if len(values) < 2 or not any(values.values()):
        return dict.fromkeys(values, 0.0)
    mean = sum(values.values()) / len(values)
    result = {}
    for key, value in values.items():
        target = (shares or {}).get(key) or mean
        excess = max(0, value - math.ceil(target)) + min(0, value - math.floor(target))
        result[key] = 100.0 * excess / target if abs(value - target) >= floor else 0.0
    return result


def shares_by_rack(
    state: KafkaState, loads: Mapping[int, int], weights_by_factor: Callable[[], Mapping[int, float]]
) -> dict[int, float]:
    """Return each broker's expected load when racks differ in size. Brokers closer to the mean are omitted.

    Replicas are spread across racks, so the few brokers of a small rack hold as much as the many of a large one.
    `weights_by_factor` returns the weight of one replica of all partitions, for each replication factor.
    """
    racks = {b.id: b.rack for b in state.brokers or ()}
    sizes = Counter(racks.values())
    if None in sizes or len(set(sizes.values())) < 2 or racks.keys() != loads.keys():
        return {}
    weights = weights_by_factor()
    minimum = {
        rack: sum(min(size, factor // len(sizes)) * weight for factor, weight in weights.items()) / size
        for rack, size in sizes.items()
    }
    # A rack that must hold more than an equal share leaves less for the others.
    remaining, brokers, shares = float(sum(loads.values())), len(racks), {}
    for rack in sorted(sizes, key=lambda rack: -minimum[rack]):
        shares[rack] = max(minimum[rack], remaining / brokers)
        remaining, brokers = remaining - shares[rack] * sizes[rack], brokers - sizes[rack]
    return _closer_than_mean(loads, {b: shares[rack] for b, rack in racks.items()})


def _shares_by_capacity(loads: Mapping[K, int], capacities: Mapping[K, int]) -> dict[K, float]:
    """Return the expected loads when disks differ in size. Entries closer to the mean are omitted."""
    if not loads or not all(capacities.get(key) for key in loads):
        return {}
    total, capacity = sum(loads.values()), sum(capacities[key] for key in loads)
    return _closer_than_mean(loads, {key: total * capacities[key] / capacity for key in loads})


def _closer_than_mean(loads: Mapping[K, int], shares: Mapping[K, float]) -> dict[K, float]:
    mean = sum(loads.values()) / len(loads)
    return {key: share for key, share in shares.items() if abs(loads[key] - share) < abs(loads[key] - mean)}


def _count_skew(
    state: KafkaState, limits: Limits, counts: dict[int, int], noun: str, shares: Mapping[int, float]
) -> Verdict:
    names = instance_names(state)
    if down := sorted(down_brokers(state) & replica_counts(state).keys()):
        # Leadership returns with the broker, so this skew needs no correction.
        return Verdict(f"not evaluated without {describe_brokers(down, names)}", severity=Severity.OK)
    limit = limits["skew"]
    deviations = deviation_percent(counts, floor=limits["floor"].warning or 0, shares=shares)
    mean = sum(counts.values()) / len(counts) if counts else 0.0
    findings = []
    for broker, percent in deviations.items():
        if (severity := limit.severity(abs(percent))) is not Severity.OK:
            target = f"its rack's share of {shares[broker]:.1f}" if broker in shares else f"the mean of {mean:.1f}"
            detail = f"{plural(counts[broker], noun)}, {percent:+.0f} % from {target}"
            label = f"broker {broker_label(broker, names)}"
            findings.append(Finding(label, severity, detail, blamed_instances((broker,), names)))
    largest = max(map(abs, deviations.values()), default=0.0)
    spread = f"{min(counts.values(), default=0)} to {max(counts.values(), default=0)} per broker, mean {mean:.1f}"
    summary = f"{noun}s are {'unbalanced' if findings else 'balanced'}: {spread}"
    return Verdict(summary, tuple(findings), (limit.metric(round(largest, 1), f"{noun}_skew"),))


def _check_leader_skew(state: KafkaState, limits: Limits) -> Verdict:
    verdict = _count_skew(state, limits, leaders_by_broker(state), "leader", {})
    if not verdict.findings:
        return verdict
    out_of_sync = sum(p.replicas[0] not in p.isr for _, p in state.partitions() if p.replicas)
    if out_of_sync and out_of_sync >= _MAX_PREFERRED_OUT_OF_SYNC * partition_count(state):
        return Verdict(f"not evaluated with {plural(out_of_sync, 'preferred leader')} out of sync")
    return replace(verdict, advice=[_diagnose_leader_skew(state, limits)])


def _diagnose_leader_skew(state: KafkaState, limits: Limits) -> Advice | None:
    """Name the cause if a preferred leader election would not remove the skew."""
    if empty := [b for b in live_brokers(state) if not replica_counts(state)[b]]:
        return Advice("kafka.balance.empty_broker", brokers=labels(state, empty))
    leaders = leaders_by_broker(state)
    mean = sum(leaders.values()) / len(leaders)

    def is_skew(excess: float) -> bool:
        floor = limits["floor"].warning or 0
        return excess > floor and limits["skew"].severity(100 * excess / mean) is not Severity.OK

    single = Counter(p.replicas[0] for _, p in state.partitions() if len(p.replicas) == 1)
    for broker, count in single.most_common(1):
        if is_skew(count - mean):
            return Advice("kafka.balance.single_replicas", broker=broker, partitions=count)
    if underloaded := [broker for broker, count in replicas_by_broker(state).items() if is_skew(mean - count)]:
        return Advice("kafka.balance.too_few_replicas", brokers=labels(state, underloaded))
    if all(p.leader == p.replicas[0] for _, p in state.partitions() if p.replicas):
        return Advice("kafka.balance.preferred_leaders_skewed")
    return None


def _check_replica_skew(state: KafkaState, limits: Limits) -> Verdict:
    counts = replicas_by_broker(state)
    shares = shares_by_rack(state, counts, lambda: Counter(len(p.replicas) for _, p in state.partitions()))
    return _count_skew(state, limits, counts, "replica", shares)


def _check_off_preferred(state: KafkaState, limits: Limits) -> Verdict:
    displaced = [
        (partition_key(t, p), p)
        for t, p in state.partitions()
        if p.replicas and p.leader is not None and p.leader != p.replicas[0]
    ]
    total = partition_count(state)
    percent = 100.0 * len(displaced) / total if total else 0.0
    severity = limits["off"].severity(percent)
    reported = displaced if severity is not Severity.OK else []
    return Verdict(
        f"{format_count_of_total(len(displaced), total, 'partition')} not on the preferred leader",
        tuple(_off_preferred_finding(state, name, p, severity) for name, p in reported),
        (limits["off"].metric(round(percent, 1), "off_preferred"),),
    )


def _off_preferred_finding(state: KafkaState, name: str, partition: Partition, severity: Severity) -> Finding:
    names, preferred = instance_names(state), partition.replicas[0]
    if preferred in down_brokers(state):
        status = "down"
    else:
        status = "in sync" if preferred in partition.isr else "out of sync"
    leader = broker_label(partition.leader or 0, names)
    detail = f"led by {leader}; the preferred leader {broker_label(preferred, names)} is {status}"
    return Finding(name, severity, detail, blamed_instances((preferred,), names))


def _bytes_by_factor(state: KafkaState) -> dict[int, float]:
    """Return the size of one replica of all partitions, for each replication factor."""
    logs = logs_by_broker(state)
    total = sum(sum(sizes.values()) for dirs in logs.values() for sizes in dirs)
    factors = Counter(len(p.replicas) for _, p in state.partitions() if p.replicas)
    if not factors:
        return {}
    # Nearly all partitions have the same factor, so only the others are looked up by name.
    usual, _ = factors.most_common(1)[0]
    weights: dict[int, float] = defaultdict(float)
    for topic, p in state.partitions():
        if p.replicas and len(p.replicas) != usual:
            name = partition_key(topic, p)
            size = sum(sizes.get(name, 0) for b in p.replicas for sizes in logs.get(b, ()))
            weights[len(p.replicas)] += size / len(p.replicas)
            total -= size
    return {**weights, usual: total / usual}


_Deviation = tuple[int, str, int, float]
"""The broker, the finding's object, its bytes and its deviation in percent."""


def _broker_deviations(state: KafkaState, sizes: Mapping[int, Mapping[str, int]], floor: float) -> Iterator[_Deviation]:
    totals = {b: sum(paths.values()) for b, paths in sizes.items()}
    capacities: Counter[int] = Counter()
    for d in state.log_dirs or ():
        capacities[d.broker] += 0 if d.error else d.total_bytes or 0
    shares = _shares_by_capacity(totals, capacities) | shares_by_rack(state, totals, partial(_bytes_by_factor, state))
    for broker, percent in deviation_percent(totals, floor=floor, shares=shares).items():
        yield broker, f"broker {broker_label(broker, instance_names(state))}", totals[broker], percent


def _log_dir_deviations(
    state: KafkaState, sizes: Mapping[int, Mapping[str, int]], floor: float
) -> Iterator[_Deviation]:
    capacities = {(d.broker, d.path): d.total_bytes or 0 for d in state.log_dirs or ()}
    for broker, paths in sizes.items():
        shares = _shares_by_capacity(paths, {path: capacities[broker, path] for path in paths})
        for path, percent in deviation_percent(paths, floor=floor, shares=shares).items():
            yield broker, f"{broker_label(broker, instance_names(state))}:{path}", paths[path], percent


def _check_disk_skew(state: KafkaState, limits: Limits) -> Verdict:
    verdict = _disk_skew(state, limits, frozenset())
    # A broker that is still catching up must not be given more replicas.
    lagging = catching_up(state) if verdict.findings else None
    return _disk_skew(state, limits, lagging) if lagging else verdict


def _disk_skew(state: KafkaState, limits: Limits, excluded: frozenset[int]) -> Verdict:
    sizes: dict[int, dict[str, int]] = defaultdict(dict)
    for d in state.log_dirs or ():
        if not d.error and d.broker not in excluded:
            sizes[d.broker][d.path] = size_bytes(d)
    limit, floor = limits["skew"], limits["floor"].warning or 0
    of_brokers = list(_broker_deviations(state, sizes, floor))
    deviations = [*of_brokers, *_log_dir_deviations(state, sizes, floor)]
    findings = tuple(
        Finding(
            name,
            severity,
            f"{format_size(size)}, {percent:+.0f} % from its share",
            blamed_instances((broker,), instance_names(state)),
        )
        for broker, name, size, percent in deviations
        if (severity := limit.severity(abs(percent))) is not Severity.OK
    )
    largest = max((abs(percent) for *_, percent in deviations), default=0.0)
    brokers_balanced = all(limit.severity(abs(percent)) is Severity.OK for *_, percent in of_brokers)
    summary = f"disk usage is unbalanced by up to {largest:.0f} %" if largest else "disk usage is balanced"
    return Verdict(
        summary + missing_servers_note(state, "log_dirs"),
        findings,
        (limit.metric(round(largest, 1), "disk_skew"),),
        advice=[_diagnose_log_dir_skew(state)] if brokers_balanced else [],
    )


def _diagnose_log_dir_skew(state: KafkaState) -> Advice:
    if any(d.moving_in for d in state.log_dirs or ()):
        return Advice("kafka.balance.log_dir_moves_running")
    return Advice("kafka.balance.log_dirs_skewed")


_COUNT_LIMITS = (Threshold("skew", "%", 30, None), Threshold("floor", "", 5, None))
"""A difference from the mean below `floor` is not skew, whatever its percentage. This keeps small clusters quiet."""

DISK_SKEW: Check[KafkaState] = Check(
    "KAFKA_DISK_SKEW",
    _check_disk_skew,
    needs=("log_dirs",),
    uses=("topics", "brokers"),
    thresholds=(Threshold("skew", "%", 50, None), Threshold("floor", "bytes", 1 << 30, None)),
)
CHECKS: tuple[Check[KafkaState], ...] = (
    Check("KAFKA_LEADER_SKEW", _check_leader_skew, needs=("topics", "brokers"), thresholds=_COUNT_LIMITS),
    Check("KAFKA_REPLICA_SKEW", _check_replica_skew, needs=("topics", "brokers"), thresholds=_COUNT_LIMITS),
    Check(
        "KAFKA_OFF_PREFERRED",
        _check_off_preferred,
        needs=("topics",),
        uses=("brokers",),
        thresholds=(Threshold("off", "%", 10, None),),
    ),
)
