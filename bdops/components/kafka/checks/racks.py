"""Racks: does the loss of one leave every partition a copy?"""

from __future__ import annotations

from collections import defaultdict

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.kafka.facts.cluster import blamed_instances, instance_names
from bdops.components.kafka.state import KafkaState
from bdops.core.units import plural


def _racks(state: KafkaState) -> dict[int, str]:
    """Of the brokers that have one."""
    return {b.id: b.rack for b in state.brokers or () if b.rack}


def _judge_one_rack(state: KafkaState, limits: Limits) -> Verdict:
    racks = _racks(state)
    if len(set(racks.values())) < 2:
        return Verdict("the brokers are not in several racks")
    found: dict[str, dict[str, list[int]]] = defaultdict(lambda: defaultdict(list))
    for topic, p in state.partitions():
        # Of a broker without a rack it is not known where it is; a single copy is KAFKA_RF_LOW's matter.
        rack = racks.get(p.replicas[0]) if len(p.replicas) > 1 else None
        if rack and racks.get(p.replicas[1]) == rack and all(racks.get(b) == rack for b in p.replicas):
            found[topic.name][rack].append(p.id)
    count = sum(len(numbers) for by_rack in found.values() for numbers in by_rack.values())
    severity = limits["partitions"].severity(count)
    findings = tuple(
        Finding(topic, severity, f"all copies of {plural(len(numbers), 'partition')} are in rack {rack}")
        for topic, by_rack in found.items()
        for rack, numbers in by_rack.items()
    )
    summary = (
        f"{plural(count, 'partition')} with all copies in one rack" if count else "every partition is in several racks"
    )
    return Verdict(summary, findings, (limits["partitions"].metric(count, "one_rack"),))


def _judge_rack_missing(state: KafkaState, limits: Limits) -> Verdict:
    names, racks = instance_names(state), _racks(state)
    without = [b.id for b in state.brokers or () if not b.rack and not b.unlisted]
    if not racks or not without:
        return Verdict("all brokers have a rack" if racks else "no broker has a rack")
    findings = tuple(
        Finding(
            names.get(b, f"broker {b}"),
            Severity.WARNING,
            "it has no rack, and others have",
            blamed_instances((b,), names),
        )
        for b in without
    )
    return Verdict(f"{len(without)} of {plural(len(without) + len(racks), 'broker')} without a rack", findings)


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_ONE_RACK",
        _judge_one_rack,
        needs=("brokers", "topics"),
        thresholds=(Threshold("partitions", "", 1, None),),
    ),
    Check("KAFKA_RACK_MISSING", _judge_rack_missing, needs=("brokers",)),
)
