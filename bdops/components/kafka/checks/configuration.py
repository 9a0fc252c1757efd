"""Settings that lose data or stop writes one day."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.kafka.facts.cluster import (
    adding_replicas,
    blamed_instances,
    broker_label,
    caps_min_isr,
    expected_broker_count,
    harm_of,
    instance_names,
    min_isr,
    missing_servers_note,
    partition_key,
    required_in_sync,
)
from bdops.components.kafka.facts.min_isr import effective_min_isr
from bdops.components.kafka.facts.tool_commands import alter_topic, set_replication
from bdops.components.kafka.state import KAFKAS_OWN, OFFSETS_TOPIC, TRANSACTIONS_TOPIC, KafkaState
from bdops.core.units import format_duration, format_list, plural

SAFE_REPLICAS = 3
UNCLEAN = "unclean.leader.election.enable"
OFFSETS_FACTOR = "offsets.topic.replication.factor"
TRANSACTIONS_FACTOR = "transaction.state.log.replication.factor"
TRANSACTIONS_MINIMUM = "transaction.state.log.min.isr"
MINIMUM = "min.insync.replicas"
OFFSETS_KEPT = "offsets.retention.minutes"
_DAY_S = 86_400
"""For so long Kafka 1.1 and older keep offsets by default; since 2.0 it is a week (KIP-186)."""


def _judge_unclean(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    topics = [t for t, c in (state.topic_configs or {}).items() if c.get(UNCLEAN) == "true"]
    brokers = [b for b, c in (state.broker_configs or {}).items() if c.get(UNCLEAN) == "true"]
    findings = [Finding(f"topic {t}", Severity.WARNING, f"{UNCLEAN} is true") for t in topics]
    for b in brokers:
        number = int(b) if b else None
        who = "all brokers" if number is None else f"broker {broker_label(number, names)}"
        blames = () if number is None else blamed_instances((number,), names)
        findings.append(
            Finding(who, Severity.WARNING, f"{UNCLEAN} is true for topics that do not say otherwise", blames)
        )
    summary = (
        f"unclean leader election is on for {plural(len(topics), 'topic')} and {plural(len(brokers), 'broker default')}"
        if findings
        else "unclean leader election is off everywhere"
    )
    return Verdict(
        summary + missing_servers_note(state, "broker_configs"),
        tuple(findings),
        (Metric("unclean_topics", len(topics)),),
    )


def _judge_replication_factor(state: KafkaState, limits: Limits) -> Verdict | None:
    if "log_dirs" in state.kept_back:
        # Who shows no disks shows a way in, and not where the copies are.
        return None
    limit = limits["replicas"]
    adding = adding_replicas(state)
    findings = []
    enough: dict[str, int] = {}
    for topic in state.topics or ():
        if not topic.partitions:
            continue
        lowest = min(
            len(p.replicas) - len(adding.get(partition_key(topic, p), ()) if adding else ()) for p in topic.partitions
        )
        minimum = min_isr(state, topic.name)
        severity = limit.severity(lowest)
        problems = [plural(lowest, "replica")]
        if minimum is not None and lowest <= minimum:
            is_refused = lowest < (required_in_sync(state, topic.name, lowest) or 0)
            what = "writes with acks=all are refused" if is_refused else "one broker down stops its writes"
            problems.append(f"min.insync.replicas {minimum}: {what}{harm_of(topic)}")
            if severity is Severity.OK:
                severity = Severity.WARNING
                if lowest >= SAFE_REPLICAS:
                    enough[topic.name] = lowest
        if severity is not Severity.OK:
            findings.append(Finding(topic.name, severity, ", ".join(problems)))
    total = len(state.topics or ())
    summary = (
        f"{len(findings)} of {plural(total, 'topic')} have too few replicas"
        if findings
        else f"{plural(total, 'topic')} well replicated"
    )
    return Verdict(
        summary,
        tuple(findings),
        (Metric("topics_low", len(findings)),),
        hint=_hint_of_low(state, [f.object for f in findings], enough),
    )


def _hint_of_low(state: KafkaState, found: Sequence[str], enough: Mapping[str, int]) -> str | None:
    """What to do where more replicas are not what is wanted (`enough` has them), or cannot be had."""
    if enough and len(found) == len(enough):
        topic, replicas = next(iter(enough.items()))
        return (
            "there are enough replicas, and each write needs them all. Lower the minimum: "
            f"`{alter_topic(topic, f'{MINIMUM}={replicas - 1}')}`"
        )
    if not found:
        return None
    # The text of `kafka-topics --describe` tells of brokers by their replicas alone.
    brokers = expected_broker_count(state) or len({b for _, p in state.partitions() for b in p.replicas})
    if brokers < 2 and state.brokers is not None:
        return "with one broker there can be no second replica: add brokers first, or mute this check" + (
            f". Producers with transactions need {TRANSACTIONS_FACTOR}=1 and transaction.state.log.min.isr=1"
            if _transactions_factor(state) > 1 and not _has(state, TRANSACTIONS_TOPIC)
            else ""
        )
    wanted, names = min(SAFE_REPLICAS, brokers), set(found)
    least = {t.name: min(len(p.replicas) for p in t.partitions) for t in state.topics or () if t.name in names}
    # All groups and transactions hang on Kafka's own topics.
    low = [t for t in found if least[t] < wanted]
    first = [t for t in low if t in KAFKAS_OWN] or low[:1]
    if first:
        return f"`{set_replication(wanted, *first)}` gives {'it' if len(first) == 1 else 'them'} more"
    more = f"`{set_replication(least[found[0]] + 1, found[0])}`"
    return f"they have a replica on each broker that is told. Where there is another broker, {more} gives it more"


def _judge_uneven_factor(state: KafkaState, limits: Limits) -> Verdict:
    """Kafka gives all partitions of a topic as many replicas, and only a reassignment changes that of one."""
    if state.reassignments:
        # A partition has its old and its new replicas until its move ends.
        return Verdict("not compared while replicas are being moved")
    findings = []
    hint = None
    for topic in state.topics or ():
        if len({len(p.replicas) for p in topic.partitions}) < 2:
            continue
        counts = Counter(len(p.replicas) for p in topic.partitions)
        # What most have; but nobody is advised to give up copies when there are three or fewer.
        wanted = max(max(counts, key=lambda n: (counts[n], n)), min(max(counts), SAFE_REPLICAS))
        other = [
            f"{partition_key(topic, p)} has {len(p.replicas)}" for p in topic.partitions if len(p.replicas) != wanted
        ]
        detail = f"not all partitions have {plural(wanted, 'replica')}: {format_list(other, 3)}"
        findings.append(Finding(topic.name, Severity.WARNING, detail))
        hint = hint or _hint_of_uneven(topic.name, wanted, min(counts))
    total = len(state.topics or ())
    summary = (
        f"{len(findings)} of {plural(total, 'topic')} with other replication factors for some partitions"
        if findings
        else "all partitions of a topic have as many replicas"
    )
    return Verdict(summary, tuple(findings), (Metric("topics_uneven", len(findings)),), hint=hint)


def _hint_of_uneven(topic: str, wanted: int, least: int) -> str:
    hint = f"`{set_replication(wanted, topic)}` evens that out."
    if SAFE_REPLICAS <= least < wanted:
        # A move that was broken off leaves more copies, never fewer.
        hint += f" If {least} were meant, and a move was broken off, set {least}."
    return hint


def _judge_offsets_topic(state: KafkaState, limits: Limits) -> Verdict | None:
    """Since Kafka 0.11 it is not made with fewer replicas than it is to have (KIP-115)."""
    if _has(state, OFFSETS_TOPIC):
        summary = f"{OFFSETS_TOPIC} is there"
        if (kept_s := offsets_kept_s(state)) and kept_s < 7 * _DAY_S:
            summary += (
                f"; offsets of a group that stopped are forgotten after {format_duration(kept_s)} ({OFFSETS_KEPT})"
            )
        return _judge_offsets_kept(state) or _judge_transactions_topic(state) or Verdict(summary)
    told = [c[OFFSETS_FACTOR] for b, c in (state.broker_configs or {}).items() if b and OFFSETS_FACTOR in c]
    if not told and state.kept_back and (state.broker_configs is not None or "broker_configs" in state.kept_back):
        return None
    if not told:
        why = state.unread.get("broker_configs", f"{OFFSETS_FACTOR} is not in the state")
        return Verdict(
            f"{OFFSETS_TOPIC} is not there; whether it can be made is not known: {why}", severity=Severity.UNKNOWN
        )
    wanted = min(map(int, told))
    brokers = expected_broker_count(state)
    if wanted <= brokers:
        return (
            _judge_unwritable(state, OFFSETS_TOPIC, wanted, MINIMUM)
            or _judge_transactions_topic(state)
            or Verdict(f"{OFFSETS_TOPIC} is made when the first group comes")
        )
    detail = f"it cannot be made: {OFFSETS_FACTOR} is {wanted}, and there is only {plural(brokers, 'broker')}"
    return Verdict(
        "no consumer group can work: consumers that join one wait for ever",
        (Finding(OFFSETS_TOPIC, Severity.WARNING, detail),),
        hint=f"set {OFFSETS_FACTOR}={brokers} in server.properties of every broker and restart them, or add brokers",
    )


def _judge_unwritable(state: KafkaState, topic: str, factor: int, key: str) -> Verdict | None:
    """The trap of a topic of Kafka's own that can be made, and never written: `key` asks for more than its replicas."""
    told = [int(c[key]) for b, c in (state.broker_configs or {}).items() if b and c.get(key)]
    if not told or effective_min_isr(max(told), factor, capped=caps_min_isr(state)) <= factor:
        return None
    of = OFFSETS_FACTOR if topic == OFFSETS_TOPIC else TRANSACTIONS_FACTOR
    wanted = min(SAFE_REPLICAS, expected_broker_count(state))
    detail = f"it will take no writes: it is made with {plural(factor, 'replica')} ({of}), and {key} is {max(told)}"
    return Verdict(
        "no consumer group will work: none can join or commit"
        if topic == OFFSETS_TOPIC
        else "groups work; producers with transactions will not. Where there are none, mute this",
        (Finding(topic, Severity.WARNING, detail),),
        hint=f"set {of}={wanted} in server.properties of every broker, and `bdops kafka restart`, "
        "before the first one comes. "
        f"Is that too late? Then `{set_replication(wanted, topic)}`"
        if wanted >= max(told)
        else f"set {key}={max(1, wanted - 1)} in server.properties of every broker, then `bdops kafka restart`",
    )


def offsets_kept_s(state: KafkaState) -> float | None:
    """For how long Kafka remembers the offsets of a group that has stopped; None when no broker tells."""
    told = [int(c[OFFSETS_KEPT]) for b, c in (state.broker_configs or {}).items() if b and OFFSETS_KEPT in c]
    return 60.0 * min(told) if told else None


def _judge_offsets_kept(state: KafkaState) -> Verdict | None:
    """Offsets that are gone before anybody has mended a consumer; None where they stay for a day or longer."""
    kept_s = offsets_kept_s(state)
    if kept_s is None or kept_s >= _DAY_S:
        return None
    detail = f"offsets of a group that stopped are forgotten after {format_duration(kept_s)}"
    return Verdict(
        "a consumer that pauses loses its place: it skips records, or reads all of them again",
        (Finding(OFFSETS_TOPIC, Severity.WARNING, detail),),
        hint=f"set {OFFSETS_KEPT}=10080 (a week) in server.properties of every broker, then `bdops kafka restart`",
    )


def _judge_transactions_topic(state: KafkaState) -> Verdict | None:
    """The same trap, for producers with transactions; None where it is not one.

    One broker is a laboratory, where the default of 3 was left as it is.
    """
    wanted, brokers = _transactions_factor(state), expected_broker_count(state)
    if brokers < 2 or not wanted or _has(state, TRANSACTIONS_TOPIC):
        return None
    if wanted <= brokers:
        return _judge_unwritable(state, TRANSACTIONS_TOPIC, wanted, TRANSACTIONS_MINIMUM)
    detail = f"it cannot be made: {TRANSACTIONS_FACTOR} is {wanted}, and there is only {plural(brokers, 'broker')}"
    return Verdict(
        "groups work; producers with transactions cannot: initTransactions waits until it times out",
        (Finding(TRANSACTIONS_TOPIC, Severity.WARNING, detail),),
        hint=f"set {TRANSACTIONS_FACTOR}={brokers} and transaction.state.log.min.isr={brokers - 1} in "
        "server.properties of every broker, then `bdops kafka restart`. Where nobody uses transactions, mute this",
    )


def _transactions_factor(state: KafkaState) -> int:
    """How many replicas __transaction_state is to have; 0 when no broker tells."""
    told = (c.get(TRANSACTIONS_FACTOR) for b, c in (state.broker_configs or {}).items() if b)
    return min((int(factor) for factor in told if factor), default=0)


def _has(state: KafkaState, topic: str) -> bool:
    return any(t.name == topic for t in state.topics or ())


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_RF_LOW",
        _judge_replication_factor,
        needs=("topics",),
        uses=("topic_configs", "brokers", "reassignments", "broker_configs", "servers"),
        thresholds=(Threshold("replicas", "", 1, None, bad="below"),),
    ),
    Check("KAFKA_RF_UNEVEN", _judge_uneven_factor, needs=("topics", "reassignments")),
    Check("KAFKA_OFFSETS_TOPIC", _judge_offsets_topic, needs=("topics", "brokers"), uses=("broker_configs", "servers")),
    Check("KAFKA_UNCLEAN_ELECTION", _judge_unclean, needs=("topic_configs", "broker_configs")),
)
