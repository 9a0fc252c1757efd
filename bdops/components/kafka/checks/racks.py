"""Check that every partition survives the loss of one rack."""

from __future__ import annotations

from collections import defaultdict

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.kafka.facts.cluster import blamed_instances, instance_names
from bdops.components.kafka.state import KafkaState
from bdops.core.units import plural


def _racks(state: KafkaState) -> dict[int, str]:

    return {b.id: b.rack for b in state.brokers or () if b.rack}


def _check_one_rack(state: KafkaState, limits: Limits) -> Verdict:
    racks = _racks(state)
    if len(set(racks.values())) < 2:
        return Verdict("the cluster has fewer than two racks")
    confined: dict[str, dict[str, list[int]]] = defaultdict(lambda: defaultdict(list))
    for topic, p in state.partitions():
        # A broker without a rack could be anywhere. KAFKA_RF_LOW reports single replicas.
        rack = racks.get(p.replicas[0]) if len(p.replicas) > 1 else None
        if rack and racks.get(p.replicas[1]) == rack and all(racks.get(b) == rack for b in p.replicas):
            confined[topic.name][rack].append(p.id)
    count = sum(len(ids) for by_rack in confined.values() for ids in by_rack.values())
    severity = limits["partitions"].severity(count)
    findings = tuple(
        Finding(topic, severity, f"all replicas of {plural(len(ids), 'partition')} are in rack {rack}")
        for topic, by_rack in confined.items()
        for rack, ids in by_rack.items()
    )
    summary = (
        f"{plural(count, 'partition')} with all replicas in one rack"
        if count
        else "every partition is in several racks"
    )
    return Verdict(summary, findings, (limits["partitions"].metric(count, "one_rack"),))


def _check_rack_missing(state: KafkaState, limits: Limits) -> Verdict:
    names, racks = instance_names(state), _racks(state)
    without = [b.id for b in state.brokers or () if not b.rack and not b.unlisted]
    if not racks or not without:
        return Verdict("all brokers have a rack" if racks else "no broker has a rack")
    findings = tuple(
        Finding(
            names.get(b, f"broker {b}"),
            Severity.WARNING,
            "no rack configured",
            blamed_instances((b,), names),
        )
        for b in without
    )
    return Verdict(f"{len(without)} of {plural(len(without) + len(racks), 'broker')} without a rack", findings)


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_ONE_RACK",
        _check_one_rack,
        needs=("brokers", "topics"),
        thresholds=(Threshold("partitions", "", 1, None),),
    ),
    Check("KAFKA_RACK_MISSING", _check_rack_missing, needs=("brokers",)),
)
