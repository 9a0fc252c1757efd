"""Check for settings that will lose data or stop writes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict, worst
from bdops.components.kafka.checks.common import (
    bootstrap_server,
    format_count_of_total,
    impact_note,
    missing_servers_note,
)
from bdops.components.kafka.facts.cluster import (
    adding_replicas,
    blamed_instances,
    broker_label,
    broker_setting,
    caps_min_isr,
    expected_broker_count,
    instance_names,
    min_isr,
    partition_key,
    required_in_sync,
)
from bdops.components.kafka.facts.groups import offsets_retention_s
from bdops.components.kafka.facts.min_isr import effective_min_isr
from bdops.components.kafka.state import INTERNAL_TOPICS, OFFSETS_TOPIC, TRANSACTIONS_TOPIC, KafkaState, Topic
from bdops.core.units import format_duration, format_list, plural

SAFE_REPLICAS = 3
UNCLEAN = "unclean.leader.election.enable"
_FACTOR_KEYS = {
    OFFSETS_TOPIC: "offsets.topic.replication.factor",
    TRANSACTIONS_TOPIC: "transaction.state.log.replication.factor",
}
_MIN_ISR_KEYS = {OFFSETS_TOPIC: "min.insync.replicas", TRANSACTIONS_TOPIC: "transaction.state.log.min.isr"}
_CLIENTS = {OFFSETS_TOPIC: "consumer groups", TRANSACTIONS_TOPIC: "transactional producers"}
_DAY_S = 86_400
"""The default offset retention up to Kafka 1.1. Since 2.0 it is a week (KIP-186)."""
_MIN_ISR_TOO_HIGH = "kafka.replication.min_isr_equals_factor"


def _check_unclean_election(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    topics = [t for t, c in (state.topic_configs or {}).items() if c.get(UNCLEAN) == "true"]
    brokers = [b for b, c in (state.broker_configs or {}).items() if c.get(UNCLEAN) == "true"]
    findings = [Finding(f"topic {t}", Severity.WARNING, f"{UNCLEAN} is true") for t in topics]
    for broker in brokers:
        entity = f"broker {broker_label(int(broker), names)}" if broker else "all brokers"
        blames = blamed_instances((int(broker),), names) if broker else ()
        findings.append(Finding(entity, Severity.WARNING, f"{UNCLEAN} is true by default", blames))
    scope = format_list((finding.object for finding in findings), 3)
    summary = f"unclean leader election is on for {scope}" if findings else "unclean leader election is off"
    summary += missing_servers_note(state, "broker_configs")
    return Verdict(summary, tuple(findings), (Metric("unclean_topics", len(topics)),))


def _check_replication_factor(state: KafkaState, limits: Limits) -> Verdict | None:
    if "log_dirs" in state.kept_back:
        # A managed service that hides its disks lists gateways, not the real replicas.
        return None
    adding = adding_replicas(state)
    findings, factors = [], {}
    for topic in state.topics or ():
        if not topic.partitions:
            continue
        factors[topic.name] = min(
            len(p.replicas) - len(adding.get(partition_key(topic, p), ()) if adding else ()) for p in topic.partitions
        )
        if finding := _low_factor_finding(state, topic, factors[topic.name], limits["replicas"]):
            findings.append(finding)
    total, metrics = len(state.topics or ()), (Metric("topics_low", len(findings)),)
    if not findings:
        return Verdict(f"{plural(total, 'topic')} with enough replicas", metrics=metrics)
    if all(f.cause == _MIN_ISR_TOO_HIGH for f in findings):
        first = findings[0].object
        advice = Advice(
            "kafka.replication.min_isr_equals_factor",
            topic=first,
            minimum=factors[first] - 1,
            server=bootstrap_server(state),
        )
    else:
        advice = _diagnose_low_factor(state, [f.object for f in findings])
    return Verdict(
        f"{format_count_of_total(len(findings), total, 'topic')} short of replicas",
        tuple(findings),
        metrics,
        advice=[advice],
    )


def _low_factor_finding(state: KafkaState, topic: Topic, factor: int, limit: Threshold) -> Finding | None:
    severity = limit.severity(factor)
    minimum = min_isr(state, topic.name)
    if minimum is None or factor > minimum:
        return None if severity is Severity.OK else Finding(topic.name, severity, plural(factor, "replica"))
    is_rejected = factor < (required_in_sync(state, topic.name, factor) or 0)
    effect = "writes with acks=all are rejected" if is_rejected else "writes stop when one broker is down"
    detail = f"{plural(factor, 'replica')}, min.insync.replicas {minimum}: {effect}{impact_note(topic)}"
    if severity is Severity.OK and factor >= SAFE_REPLICAS:
        return Finding(topic.name, Severity.WARNING, detail, cause=_MIN_ISR_TOO_HIGH)
    return Finding(topic.name, worst((severity, Severity.WARNING)), detail)


def _diagnose_low_factor(state: KafkaState, topics: Sequence[str]) -> Advice:
    # The output of `kafka-topics --describe` shows brokers only as replicas.
    brokers = expected_broker_count(state) or len({b for _, p in state.partitions() for b in p.replicas})
    if brokers < 2 and state.brokers is not None:
        return Advice("kafka.replication.single_broker")
    wanted, names = min(SAFE_REPLICAS, brokers), set(topics)
    factors = {t.name: min(len(p.replicas) for p in t.partitions) for t in state.topics or () if t.name in names}
    low = [t for t in topics if factors[t] < wanted]
    if not low:
        return Advice("kafka.replication.needs_more_brokers", topic=topics[0], factor=factors[topics[0]] + 1)
    # Every group and transaction depends on the internal topics, so they come first.
    first = [t for t in low if t in INTERNAL_TOPICS] or low[:1]
    options = [word for topic in first for word in ("--topic", topic)]
    return Advice("kafka.replication.factor_low", topics=first, factor=wanted, options=options)


def _check_uneven_factor(state: KafkaState, limits: Limits) -> Verdict:
    if state.reassignments:
        # A partition has both its old and its new replicas until its reassignment ends.
        return Verdict("not evaluated while a reassignment is running")
    findings, advice = [], []
    for topic in state.topics or ():
        if len({len(p.replicas) for p in topic.partitions}) < 2:
            continue
        counts = Counter(len(p.replicas) for p in topic.partitions)
        # Choose the most common factor, but never advise dropping replicas of a partition that has three or fewer.
        wanted = max(max(counts, key=lambda n: (counts[n], n)), min(max(counts), SAFE_REPLICAS))
        odd = [
            f"{partition_key(topic, p)} has {len(p.replicas)}" for p in topic.partitions if len(p.replicas) != wanted
        ]
        detail = f"not all partitions have {plural(wanted, 'replica')}: {format_list(odd, 3)}"
        findings.append(Finding(topic.name, Severity.WARNING, detail))
        advice.append(Advice("kafka.replication.factor_uneven", topic=topic.name, factor=wanted))
    summary = (
        f"partitions differ in replication factor in {len(findings)} of {plural(len(state.topics or ()), 'topic')}"
        if findings
        else "each topic has one replication factor"
    )
    return Verdict(summary, tuple(findings), (Metric("topics_uneven", len(findings)),), advice=advice[:1])


def _check_offsets_topic(state: KafkaState, limits: Limits) -> Verdict | None:
    if _has_topic(state, OFFSETS_TOPIC):
        return _short_offset_retention(state) or _transactions_topic_problem(state) or _offsets_topic_exists(state)
    if _configured_factor(state, OFFSETS_TOPIC) is not None:
        return (
            _creation_problem(state, OFFSETS_TOPIC)
            or _transactions_topic_problem(state)
            or Verdict(f"{OFFSETS_TOPIC} will be created for the first group")
        )
    if state.kept_back and (state.broker_configs is not None or "broker_configs" in state.kept_back):
        return None
    reason = state.unread.get("broker_configs", f"{_FACTOR_KEYS[OFFSETS_TOPIC]} is not in the state")
    return Verdict(f"unknown whether {OFFSETS_TOPIC} can be created: {reason}", severity=Severity.UNKNOWN)


def _offsets_topic_exists(state: KafkaState) -> Verdict:
    retention_s = offsets_retention_s(state)
    if retention_s and retention_s < 7 * _DAY_S:
        notice = Advice("kafka.internal_topic.offset_retention_below_default", retention=retention_s)
        return Verdict(f"{OFFSETS_TOPIC} exists", notices=[notice])
    return Verdict(f"{OFFSETS_TOPIC} exists")


def _short_offset_retention(state: KafkaState) -> Verdict | None:
    retention_s = offsets_retention_s(state)
    if retention_s is None or retention_s >= _DAY_S:
        return None
    detail = f"the offsets of a stopped group expire after {format_duration(retention_s)}"
    return Verdict(
        "offsets expire so soon that a paused consumer will skip or reread records",
        (Finding(OFFSETS_TOPIC, Severity.WARNING, detail),),
        advice=[Advice("kafka.internal_topic.offset_retention_short")],
    )


def _transactions_topic_problem(state: KafkaState) -> Verdict | None:
    # A single broker is a test setup, where the default factor of 3 is usually left unchanged.
    if expected_broker_count(state) < 2 or _has_topic(state, TRANSACTIONS_TOPIC):
        return None
    return _creation_problem(state, TRANSACTIONS_TOPIC)


def _creation_problem(state: KafkaState, topic: str) -> Verdict | None:
    """Report an internal topic that Kafka cannot create (KIP-115), or that would reject all writes."""
    factor, brokers = _configured_factor(state, topic), expected_broker_count(state)
    if not factor:
        return None
    factor_key, min_isr_key = _FACTOR_KEYS[topic], _MIN_ISR_KEYS[topic]
    minimum = max(map(int, broker_setting(state, min_isr_key).values()), default=0)
    wanted = min(SAFE_REPLICAS, brokers)
    if factor > brokers:
        detail = f"cannot be created: {factor_key} is {factor}, but the cluster has {plural(brokers, 'broker')}"
        settings = [f"{factor_key}={brokers}"]
        if topic == TRANSACTIONS_TOPIC:
            settings.append(f"{min_isr_key}={brokers - 1}")
        advice = Advice("kafka.internal_topic.too_few_brokers", settings=settings)
    elif effective_min_isr(minimum, factor, capped=caps_min_isr(state)) > factor:
        detail = f"will reject writes: {factor_key} is {factor}, but {min_isr_key} is {minimum}"
        setting = f"{factor_key}={wanted}" if wanted >= minimum else f"{min_isr_key}={max(1, wanted - 1)}"
        advice = Advice("kafka.internal_topic.unwritable", setting=setting)
    else:
        return None
    return Verdict(f"{_CLIENTS[topic]} cannot work", (Finding(topic, Severity.WARNING, detail),), advice=[advice])


def _configured_factor(state: KafkaState, topic: str) -> int | None:
    return min(map(int, broker_setting(state, _FACTOR_KEYS[topic]).values()), default=None)


def _has_topic(state: KafkaState, topic: str) -> bool:
    return any(t.name == topic for t in state.topics or ())


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_RF_LOW",
        _check_replication_factor,
        needs=("topics",),
        uses=("topic_configs", "brokers", "reassignments", "broker_configs", "servers"),
        thresholds=(Threshold("replicas", "", 1, None, bad="below"),),
    ),
    Check("KAFKA_RF_UNEVEN", _check_uneven_factor, needs=("topics", "reassignments")),
    Check("KAFKA_OFFSETS_TOPIC", _check_offsets_topic, needs=("topics", "brokers"), uses=("broker_configs", "servers")),
    Check("KAFKA_UNCLEAN_ELECTION", _check_unclean_election, needs=("topic_configs", "broker_configs")),
)
