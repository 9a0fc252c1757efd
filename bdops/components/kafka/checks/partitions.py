"""Partitions: are they replicated, led and writable?"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import replace

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict, worst
from bdops.components.kafka.checks.broker_ids import hint_of_new, hint_of_renumbered
from bdops.components.kafka.checks.lagging_replicas import hint_of_late
from bdops.components.kafka.checks.last_replica import hint_of_last_copies, last_resort
from bdops.components.kafka.facts.cluster import (
    adding_replicas,
    blamed_instances,
    broker_label,
    broker_labels,
    describe_brokers,
    down_brokers,
    expected_broker_count,
    harm_of,
    instance_names,
    live_brokers,
    min_isr,
    not_in_inventory,
    partition_key,
    required_in_sync,
)
from bdops.components.kafka.facts.tool_commands import alter_topic
from bdops.components.kafka.state import KafkaState, Partition, Topic, split_partition
from bdops.core.indexes import per_state
from bdops.core.shell import command
from bdops.core.units import format_list, plural


def _count(state: KafkaState) -> int:
    return sum(len(t.partitions) for t in state.topics or ())


@per_state
def _short_or_leaderless(state: KafkaState) -> Sequence[tuple[Topic, Partition]]:
    """Return the partitions that lack a leader or an in-sync replica. Most checks need no others."""
    topics = state.topics or ()
    return [(t, p) for t in topics for p in t.partitions if len(p.isr) < len(p.replicas) or p.leader is None]


@per_state
def under_replicated(state: KafkaState) -> Sequence[tuple[Topic, Partition, tuple[int, ...]]]:
    """Partitions with fewer replicas in sync than they should have, and which are missing.

    Replicas that a reassignment is still adding are not missing yet (as kafka-topics.sh counts since KIP-455), and
    observers never are.
    """
    adding = adding_replicas(state)
    partitions = []
    for topic, partition in _short_or_leaderless(state):
        new = adding.get(partition_key(topic, partition), frozenset())
        wanted = partition.to_sync
        if len(partition.isr) < len(wanted) - len(new):
            partitions.append((topic, partition, tuple(b for b in wanted if b not in partition.isr and b not in new)))
    return partitions


@per_state
def isolated_leader(state: KafkaState) -> int | None:
    """The one leader that all its followers have left, while each of them is in sync with the other leaders.

    What is wrong is then wrong with that leader (its disk, its network, its log), and not with those that are missing.
    """
    alone: set[int] = set()
    missing: set[int] = set()
    for _, p, gone in under_replicated(state):
        if p.leader is None or len(p.isr) > 1 or set(gone) & set(p.offline):
            return None
        alone.add(p.leader)
        missing.update(gone)
    if len(alone) != 1 or len(missing) < 2 or missing & down_brokers(state):
        return None
    following = {b for _, p in state.partitions() if p.leader not in alone for b in p.isr if b != p.leader}
    return alone.pop() if missing <= following else None


def _hint_of_alone(alone: int | None, names: dict[int, str]) -> str | None:
    """What to do where the leader is the culprit, and has the only good copies."""
    if alone is None:
        return None
    return (
        f"check the leader, broker {broker_label(alone, names)}: its log, disk and network. The missing "
        f"replicas are in sync "
        "with all other leaders. Keep its data: it has the only good copies, and they are offline while it restarts. "
        "Has it got a new address? The others may still call the old one, as their logs tell: restart those, one by one"
    )


@per_state
def leaderless(state: KafkaState) -> Sequence[tuple[Topic, Partition]]:
    """Partitions without a leader: nobody can read or write them."""
    return [(t, p) for t, p in _short_or_leaderless(state) if not p.is_led]


_HINT_OF_NO_CONTROLLER = "bring a controller back first, see KAFKA_QUORUM"


def _if_current(
    judge: Callable[[KafkaState, Limits], Verdict | None],
) -> Callable[[KafkaState, Limits], Verdict | None]:
    """Without an active controller brokers repeat what they last heard: good news is then no news."""

    def judged(state: KafkaState, limits: Limits) -> Verdict | None:
        verdict = judge(state, limits)
        if verdict is None or state.quorum is None or state.quorum.leader_id is not None:
            return verdict
        known = verdict.severity or worst(f.severity for f in verdict.findings)
        return replace(
            verdict,
            summary=f"no controller is active; as last known: {verdict.summary}",
            severity=worst((Severity.UNKNOWN, known)),
            hint=verdict.hint or (_HINT_OF_NO_CONTROLLER if known is Severity.OK else None),
        )

    return judged


def _judge_under_replicated(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    found = under_replicated(state)
    gone = {b for _, _, missing in found for b in missing}
    alone = isolated_leader(state) if found else None
    down = down_brokers(state) if any(not p.is_led for _, p, _ in found) else frozenset()
    severity = limits["partitions"].severity(len(found))
    findings = tuple(
        Finding(
            partition_key(t, p),
            severity,
            f"{len(p.isr)} of {len(p.to_sync)} replicas in sync; missing: {broker_labels(missing, names)}",
            # Nobody can copy what nobody leads: the brokers that could lead it are to blame.
            blamed_instances(
                (missing if alone is None else (alone,)) if p.is_led else _why_offline(p, down, names)[1], names
            ),
        )
        for t, p, missing in found
    )
    total = _count(state)
    return Verdict(
        f"{len(found)} of {plural(total, 'partition')} under-replicated"
        if found
        else f"{plural(total, 'partition')} in sync",
        findings,
        (limits["partitions"].metric(len(found), "under_replicated"),),
        hint=hint_of_renumbered(state, gone, names)
        or _hint_of_gone(state, gone, names)
        or _hint_of_alone(alone, names)
        or hint_of_late(state, gone)
        or (_HINT_OF_LEADERLESS if found and not any(p.is_led for _, p, _ in found) else None),
    )


_HINT_OF_LEADERLESS = (
    "these partitions have no leader to copy from: see KAFKA_OFFLINE_PARTITIONS. Then the missing ones catch up by "
    "themselves"
)


def _hint_of_gone(state: KafkaState, missing: set[int], names: dict[int, str]) -> str | None:
    """What to do where all that is missing was left on brokers that nobody has any more: there is none to repair."""
    if not _are_gone(state, missing):
        return None
    replaced = hint_of_new(state, missing, names)
    if leaderless(state):
        # A drain waits for ever for a partition that nobody leads.
        return replaced or hint_of_needed(state, missing)
    numbers = ",".join(map(str, sorted(missing)))
    if replaced:
        return f"{replaced}. If not, `{command('bdops kafka drain', numbers)}`"
    return (
        f"broker {numbers} is neither registered nor in the inventory; if it is gone for good, "
        f"`{command('bdops kafka drain', numbers)}` gives its replicas to others"
    )


def hint_of_needed(state: KafkaState, brokers: Collection[int]) -> str | None:
    """What to do where one of these brokers, which nobody expects any more, has the only good copies."""
    needed = {b for _, p in leaderless(state) for b in p.isr or p.replicas} if brokers else set()
    found = sorted(needed.intersection(brokers))
    if not found:
        return None
    numbers = ",".join(map(str, found))
    return (
        f"partitions without a leader have their only good copies on broker {numbers}. Start it again, with its old "
        f"disks. Then `{command('bdops kafka drain', numbers)}`, and only then take it out"
        f"{last_resort(state, found)}"
    )


def _are_gone(state: KafkaState, missing: set[int]) -> bool:
    """Whether neither the cluster nor the inventory has any of these brokers."""
    registered = {b.id for b in state.brokers or ()}
    return state.brokers is not None and bool(missing) and missing <= not_in_inventory(state, missing) - registered


def on_failed_disks(state: KafkaState) -> dict[int, tuple[str, ...]]:
    """Partitions that nobody leads as the last replica in sync is on a failed disk, by the broker, which is up.

    That replica alone has all records. Where its disk is emptied the broker makes an empty one, leads with it, and the
    others throw away what they have (KAFKA-3410).
    """
    up = set(live_brokers(state))
    found: dict[int, list[str]] = defaultdict(list)
    for topic, p in leaderless(state):
        good = p.isr or p.replicas
        if set(good) <= set(p.offline) & up:
            for broker in good:
                found[broker].append(partition_key(topic, p))
    return {broker: tuple(partitions) for broker, partitions in found.items()}


def hint_of_failed_disks(state: KafkaState) -> str | None:
    """What to do where a failed disk has the only good copies."""
    found = on_failed_disks(state)
    if not found:
        return None
    names = instance_names(state)
    count = len({name for partitions in found.values() for name in partitions})
    return (
        f"keep the data of the failed disk on broker {broker_labels(sorted(found), names)}: it has the "
        f"only good copy of "
        f"{format_list(next(iter(found.values())), 2) if len(found) == 1 else plural(count, 'partition')}. Repair that "
        "disk, or copy what can be read to a new one; then restart the broker. An empty disk loses those records"
        f"{last_resort(state, found)}"
    )


def _why_offline(p: Partition, down: frozenset[int], names: dict[int, str]) -> tuple[str, tuple[int, ...]]:
    """Why nobody leads a partition, and the brokers that are to blame: those that can lead it without loss."""
    gone = tuple(b for b in p.replicas if b in down)
    failed = tuple(b for b in p.offline if b not in down)
    text = f"no leader; its replicas are on {broker_labels(p.replicas, names)}"
    if gone:
        text += f", down: {broker_labels(gone, names)}"
    if failed:
        text += f", on a failed disk: {broker_labels(failed, names)}"
    culprits = tuple(b for b in p.replicas if b in gone or b in failed) or p.replicas
    last = tuple(b for b in culprits if b in p.isr)
    if last and len(last) < len(p.replicas):
        text += f"; last in sync: {broker_labels(last, names)}"
    return text, last or culprits


def _judge_offline(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    down = down_brokers(state)
    findings = []
    gone: set[int] = set()
    for topic, partition in leaderless(state):
        why, culprits = _why_offline(partition, down, names)
        gone.update(culprits)
        detail = f"{why}{harm_of(topic)}"
        findings.append(
            Finding(partition_key(topic, partition), Severity.CRITICAL, detail, blamed_instances(culprits, names))
        )
    total = _count(state)
    return Verdict(
        f"{len(findings)} of {plural(total, 'partition')} without a leader"
        if findings
        else f"{plural(total, 'partition')} led",
        tuple(findings),
        (limits["partitions"].metric(len(findings), "offline"),),
        hint=(
            hint_of_failed_disks(state)
            or hint_of_renumbered(state, gone, names)
            or _hint_of_gone(state, gone, names)
            or hint_of_last_copies(state, gone)
        )
        if findings
        else None,
    )


def _by_min_isr(
    state: KafkaState, bad: Callable[[int, int, int], bool], severity: Severity, words: str
) -> tuple[list[Finding], list[str]]:
    """Findings of the led partitions for which bad(in sync, minimum, replicas), and topics of unknown minimum."""
    names = instance_names(state)
    findings: list[Finding] = []
    unknown: list[str] = []
    for topic in state.topics or ():
        minimum = min_isr(state, topic.name)
        if minimum is None:
            unknown.append(topic.name)
            continue
        for p in topic.partitions:
            if len(p.isr) > minimum:
                continue
            required = required_in_sync(state, topic.name, len(p.replicas)) or minimum
            if not p.is_led or not bad(len(p.isr), required, len(p.to_sync)):
                continue
            missing = tuple(b for b in p.to_sync if b not in p.isr)
            alone = isolated_leader(state) if missing else None
            culprits = missing if alone is None else (alone,)
            detail = (
                f"{len(p.isr)} in sync, min.insync.replicas {minimum}, {plural(len(p.replicas), 'replica')}: {words}"
            )
            if severity is Severity.CRITICAL:
                detail += harm_of(topic)
            findings.append(Finding(partition_key(topic, p), severity, detail, blamed_instances(culprits, names)))
    findings += [Finding(t, Severity.UNKNOWN, "its min.insync.replicas is not in the state") for t in unknown]
    return findings, unknown


def _has_no_minimum(state: KafkaState, unknown: list[str]) -> bool:
    """Whether a service has no min.insync.replicas at all: by its own rules it takes writes, or does not."""
    return bool(state.kept_back) and len(unknown) == len(state.topics or ()) > 0


def _hint_of_minimum(unknown: list[str]) -> str | None:
    """What to do where a topic's minimum is not told, as the text of `kafka-topics --describe` tells only some."""
    if not unknown:
        return None
    describe = command("kafka-configs.sh --describe --all --entity-type topics --entity-name", unknown[0])
    return f"`{describe}` tells min.insync.replicas"


def _judge_under_min_isr(state: KafkaState, limits: Limits) -> Verdict | None:
    findings, unknown = _by_min_isr(
        state, lambda isr, minimum, _: isr < minimum, Severity.CRITICAL, "writes with acks=all are refused"
    )
    if _has_no_minimum(state, unknown):
        return None
    bad = len(findings) - len(unknown)
    summary = f"{plural(bad, 'partition')} under min.insync.replicas" if bad else "every partition takes writes"
    if unknown:
        summary = (
            f"{plural(bad, 'partition')} under min.insync.replicas; of {plural(len(unknown), 'topic')} it is not told"
        )
    return Verdict(
        summary,
        tuple(findings),
        (limits["partitions"].metric(bad, "under_min_isr"),),
        hint=_hint_under_min(state, findings) if bad else _hint_of_minimum(unknown),
    )


def _hint_under_min(state: KafkaState, findings: Iterable[Finding]) -> str | None:
    found = [f for f in findings if f.severity is Severity.CRITICAL]
    adding = adding_replicas(state)
    if all(f.object in adding for f in found) and not under_replicated(state):
        return "The new replicas of a move count for min.insync.replicas. Lower the topic's minimum until the move ends"
    if any(f.blames for f in found):
        names = instance_names(state)
        missing = {b for _, _, missing in under_replicated(state) for b in missing}
        return (
            _hint_of_gone(state, missing, names)
            or _hint_of_alone(isolated_leader(state), names)
            or hint_of_late(state, missing)
        )
    brokers = expected_broker_count(state)
    if brokers and all((min_isr(state, split_partition(f.object)[0]) or 0) > brokers for f in found):
        topic = split_partition(found[0].object)[0]
        return (
            f"more replicas must be in sync than there are brokers ({brokers}). Lower that: "
            f"`{alter_topic(topic, f'min.insync.replicas={max(1, brokers - 1)}')}`, and "
            "min.insync.replicas in server.properties for new topics. Or add brokers"
        )
    return (
        "no replica is missing: the topic has fewer than min.insync.replicas. Give it more (`bdops kafka "
        "set-replication`), or lower its minimum"
    )


def _judge_at_min_isr(state: KafkaState, limits: Limits) -> Verdict | None:
    findings, unknown = _by_min_isr(
        state,
        # A partition with as many replicas as the minimum is always at it: that is KAFKA_RF_LOW's matter.
        lambda isr, minimum, replicas: isr == minimum and isr < replicas,
        Severity.WARNING,
        "one more loss stops writes",
    )
    if _has_no_minimum(state, unknown):
        return None
    bad = len(findings) - len(unknown)
    summary = f"{plural(bad, 'partition')} at min.insync.replicas" if bad else "every partition has replicas to spare"
    if unknown:
        summary = (
            f"{plural(bad, 'partition')} at min.insync.replicas; of {plural(len(unknown), 'topic')} it is not told"
        )
    return Verdict(
        summary,
        tuple(findings),
        (limits["partitions"].metric(bad, "at_min_isr"),),
        hint=_hint_at_min(state, findings) if bad else _hint_of_minimum(unknown),
    )


def _hint_at_min(state: KafkaState, findings: Iterable[Finding]) -> str | None:
    """Who may be restarted all the same: a broker takes nothing from partitions that it is not in sync with."""
    names = instance_names(state)
    if (alone := isolated_leader(state)) is not None:
        return _hint_of_alone(alone, names)
    bad = {f.object for f in findings}
    missing = [
        {b for b in p.to_sync if b not in p.isr} for topic, p in state.partitions() if partition_key(topic, p) in bad
    ]
    # Each lacks another one: whoever goes is in sync with some of them.
    late = set.intersection(*missing) if missing else set()
    if not late:
        return None
    return _hint_of_gone(state, late, names) or (
        f"bring {describe_brokers(sorted(late), names)} back into sync first, see KAFKA_UNDER_REPLICATED, "
        f"and restart no other "
        "one before"
    )


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_OFFLINE_PARTITIONS",
        _if_current(_judge_offline),
        needs=("topics",),
        uses=("brokers", "quorum"),
        thresholds=(Threshold("partitions", "", None, 1),),
    ),
    Check(
        "KAFKA_UNDER_MIN_ISR",
        _if_current(_judge_under_min_isr),
        needs=("topics", "topic_configs"),
        uses=("brokers", "quorum", "reassignments", "servers", "broker_configs", "log_dirs"),
        thresholds=(Threshold("partitions", "", None, 1),),
    ),
    Check(
        "KAFKA_UNDER_REPLICATED",
        _if_current(_judge_under_replicated),
        needs=("topics",),
        uses=("brokers", "quorum", "reassignments", "servers", "topic_configs", "broker_configs", "log_dirs"),
        thresholds=(Threshold("partitions", "", 1, None),),
    ),
    Check(
        "KAFKA_AT_MIN_ISR",
        _if_current(_judge_at_min_isr),
        needs=("topics", "topic_configs"),
        uses=("brokers", "quorum", "reassignments", "servers"),
        thresholds=(Threshold("partitions", "", 1, None),),
    ),
)
