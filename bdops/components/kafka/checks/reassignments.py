"""Reassignments that do not get on, and throttles that somebody left behind."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.kafka.checks.disks import used_percent
from bdops.components.kafka.facts.cluster import (
    blamed_instances,
    broker_label,
    broker_labels,
    describe_brokers,
    down_brokers,
    instance_names,
    not_in_inventory,
    partition_key,
    unavailable_findings,
)
from bdops.components.kafka.state import KafkaState, within_broker
from bdops.core.units import format_duration, format_list, format_size, plural

ALTER_DIRS_RATE = "replica.alter.log.dirs.io.max.bytes.per.second"
BROKER_THROTTLES = ("leader.replication.throttled.rate", "follower.replication.throttled.rate", ALTER_DIRS_RATE)
TOPIC_THROTTLES = ("leader.replication.throttled.replicas", "follower.replication.throttled.replicas")
"""KIP-73 and KIP-113: the rates are of brokers, the replicas they hold for are of topics."""

NO_TOPIC = "its topic is not there (deleted, or hidden from this user)"

ALL_BROKERS = "all brokers"
"""The entity whose settings are the defaults of every broker."""


def throttles(state: KafkaState) -> Iterator[tuple[str, str, str, tuple[str, ...]]]:
    """Every throttle that is set: entity in words, key, value, instances to blame.

    A broker tells what is in force for it. What it shares with the default of all brokers it has inherited.
    """
    names = instance_names(state)
    defaults = (state.broker_configs or {}).get("", {})
    for broker, configs in (state.broker_configs or {}).items():
        for key in BROKER_THROTTLES:
            if key in configs and (not broker or configs[key] != defaults.get(key)):
                number = int(broker) if broker else None
                entity = ALL_BROKERS if number is None else f"broker {broker_label(number, names)}"
                yield entity, key, configs[key], () if number is None else blamed_instances((number,), names)
    for topic, configs in (state.topic_configs or {}).items():
        for key in TOPIC_THROTTLES:
            if configs.get(key):
                yield f"topic {topic}", key, configs[key], ()


def _judge_throttles(state: KafkaState, limits: Limits) -> Verdict:
    found = list(throttles(state))
    unknown = unavailable_findings(state, "broker_configs")
    if found and not any(key in TOPIC_THROTTLES for _, key, _, _ in found):
        # The rates of KIP-73 hold for the replicas that topics list, and for no others.
        idle = [x for x in found if x[1] != ALTER_DIRS_RATE]
        found = [x for x in found if x[1] == ALTER_DIRS_RATE]
        if idle and not found:
            summary = f"{plural(len(idle), 'rate')} set, which slow nothing down: no topic lists replicas for them"
            return Verdict(summary, unknown, (Metric("throttles", 0),))
    moving = len(state.reassignments or ()) + sum(len(d.moving_in) for d in state.log_dirs or ())
    if found and moving:
        return Verdict(
            f"{plural(len(found), 'throttle')} set while {plural(moving, 'replica move')} are under way",
            unknown,
            (Metric("throttles", len(found)),),
        )
    # Whether they are at work is not known where it is not known what moves.
    unasked = [name for name in ("reassignments", "log_dirs") if getattr(state, name) is None]
    findings = tuple(
        Finding(
            f"{entity} {key}",
            Severity.UNKNOWN if unasked else Severity.WARNING,
            f"is {_rate(value) if 'rate' in key or 'bytes' in key else value}",
            blames,
        )
        for entity, key, value, blames in found
    )
    count = plural(len(found), "throttle")
    summary = f"{count} left behind: nothing is moving" if found else "no throttle is set"
    if found and unasked:
        summary = f"{count} set; whether replicas are being moved is not known: {' and '.join(unasked)} not read"
    return Verdict(summary, (*findings, *unknown), (Metric("throttles", len(found)),))


def _rate(value: str) -> str:
    return f"{value} B/s ({format_size(int(value))}/s)" if value.isdigit() else value


def stalled_for_s(state: KafkaState, *moves: str) -> float:
    """For how long none of these moves in flight has copied anything, as far as the window tells; else 0."""
    samples = ((s.at, [s.copied_bytes.get(m) for m in moves]) for s in state.reassignment_samples or ())
    seen = [(at, copied) for at, copied in samples if any(size is not None for size in copied)]
    if len(seen) < 2:
        return 0.0
    newest, copied = seen[-1]
    since = newest
    for at, value in reversed(seen):
        if value != copied:
            break
        since = at
    return (newest - since).total_seconds()


def _awaited(state: KafkaState) -> dict[str, tuple[int, ...]]:
    """The brokers that are to get in sync before a reassignment can end, by partition.

    Those that get a replica; then those that keep one, too: Kafka takes no replica away before all that stay are in
    sync. Newer versions wait for the latter only where fewer are to stay.
    """
    moves = {r.partition: r for r in state.reassignments or ()}
    found = {}
    for topic, partition in state.partitions() if moves else ():
        move = moves.get(name := partition_key(topic, partition))
        if move is not None:
            late = tuple(b for b in partition.replicas if b not in move.removing and b not in partition.isr)
            new = tuple(b for b in late if b in move.adding)
            found[name] = late if len(move.removing) > len(move.adding) else new or late
    return found


def unsafe_to_cancel(state: KafkaState) -> frozenset[str]:
    """Partitions in flight of which no old replica is in sync: only new ones have all records.

    Cancelled, they have no leader, or, with unclean elections, one that lacks records.
    """
    new = {r.partition: {*r.adding} for r in state.reassignments or () if r.adding}
    return frozenset(
        name
        for t, p in state.partitions()
        if new and p.isr and (name := partition_key(t, p)) in new and {*p.isr} <= new[name]
    )


def _stuck_between_dirs(state: KafkaState, limits: Limits) -> Iterator[Finding]:
    """Moves between the log directories of one broker (KIP-113), where none of them gets on.

    A broker copies one replica after the other: those that wait for their turn are not stuck.
    """
    names = instance_names(state)
    moves: dict[int, list[str]] = defaultdict(list)
    for d in state.log_dirs or ():
        moves[d.broker] += (within_broker(partition, d.broker) for partition in d.moving_in)
    stalled = {broker: stalled_for_s(state, *mine) for broker, mine in moves.items()}
    for d in state.log_dirs or ():
        still = stalled[d.broker]
        severity = limits["no_progress"].severity(still)
        if severity is not Severity.OK:
            for partition, size in d.moving_in.items():
                detail = (
                    f"on its way to {d.path} of broker {broker_label(d.broker, names)}: nothing copied for "
                    f"{format_duration(still)}, {format_size(size)} are there"
                )
                yield Finding(partition, severity, detail, blamed_instances((d.broker,), names))


def _stuck(state: KafkaState, limits: Limits) -> Iterator[Finding]:
    """Moves between brokers that do not get on."""
    if not state.reassignments:
        return
    names = instance_names(state)
    down = down_brokers(state)
    awaited = _awaited(state)
    for r in state.reassignments:
        what = ", ".join(
            f"{verb} {broker_labels(brokers, names)}"
            for verb, brokers in (("adding", r.adding), ("removing", r.removing))
            if brokers
        )
        late = awaited.get(r.partition, r.adding)
        dead = tuple(b for b in late if b in down)
        if dead:
            detail = f"{what}; it cannot finish: {broker_labels(dead, names)} is down"
            yield Finding(r.partition, Severity.CRITICAL, detail, blamed_instances(dead, names))
            continue
        if state.reassignment_samples is None:
            why = state.unread.get("reassignment_samples", "not in the state")
            yield Finding(r.partition, Severity.UNKNOWN, f"{what}; whether it gets on is not known: {why}")
            continue
        still = stalled_for_s(state, r.partition)
        severity = limits["no_progress"].severity(still)
        if severity is not Severity.OK:
            detail = f"{what}; nothing copied for {format_duration(still)}"
            if state.topics is not None and r.partition not in awaited:
                yield Finding(r.partition, severity, f"{detail}: {NO_TOPIC}")
                continue
            if late and not set(late) & set(r.adding):
                detail += f", and {broker_labels(late, names)} is not in sync"
            yield Finding(r.partition, severity, detail, blamed_instances(late, names))


def _hint_of_stuck(state: KafkaState, stuck: Collection[str]) -> str | None:
    """What keeps moves from getting on: brokers that nobody has any more, full or failed disks, or a throttle."""
    names = instance_names(state)
    targets = {b for r in state.reassignments or () if r.partition in stuck for b in r.adding}
    down = targets & down_brokers(state)
    if gone := sorted(not_in_inventory(state, down)):
        return (
            f"the inventory does not have {describe_brokers(gone, names)}. Was it removed for good? Then "
            f"cancel the move: "
            "`kafka-reassign-partitions.sh --cancel --reassignment-json-file FILE` (Kafka 2.6) with these partitions"
        )
    if not targets or down:
        return None
    mine = [d for d in state.log_dirs or () if d.broker in targets]
    if failed := sorted({d.broker for d in mine if d.error}):
        return (
            f"a log directory of {describe_brokers(failed, names)} is offline, see KAFKA_LOG_DIR_OFFLINE: mend it, or "
            "cancel the move"
        )
    if full := sorted({d.broker for d in mine if (used_percent(d) or 0) > _FULL_PERCENT}):
        return f"a disk of {describe_brokers(full, names)} is full: give it room, or cancel the move"
    rates = sorted(
        {f"{entity}: {_rate(value)}" for entity, key, value, _ in throttles(state) if key in BROKER_THROTTLES}
    )
    if rates:
        return (
            f"a throttle is set ({format_list(rates, 2)}). Below the rate at which records are written a "
            f"move never ends. "
            "Run `kafka-reassign-partitions.sh --execute` again with the same file and a higher --throttle (from Kafka "
            "2.6 on with --additional); for a job of bdops: `bdops jobs throttle`"
        )
    # Without a leader there is nobody to copy from, and that is another check's.
    led = {partition_key(t, p) for t, p in state.partitions() if p.is_led}.intersection(stuck)
    late = {b for name, brokers in _awaited(state).items() if name in led for b in brokers}
    told = state.broker_configs is not None and not unavailable_findings(state, "broker_configs")
    if not late or late & down_brokers(state) or not told or not targets <= {d.broker for d in mine}:
        return None
    them = describe_brokers(sorted(late), names)
    if state.quorum and state.quorum.by_zookeeper and not any(d.replicas.keys() & stuck for d in mine):
        return (
            f"no copy was begun, though {them} can take it: the controller missed the move. Restart the broker that "
            "is the controller, after `bdops kafka can-stop`: another one goes on with it"
        )
    return (
        f"no throttle is set, and {them} stopped copying. The log there says why (`ReplicaFetcher`). A restart, one "
        "broker at a time and after `bdops kafka can-stop`, begins again where it stopped"
    )


def _hint_of_stuck_between_dirs(state: KafkaState, stuck: Collection[str]) -> str | None:
    """What to do where all that stands still is between the directories of brokers that are up."""
    into = [d for d in state.log_dirs or () if not d.moving_in.keys().isdisjoint(stuck)]
    if not into or any(r.partition in stuck for r in state.reassignments or ()):
        return None
    brokers = describe_brokers(sorted({d.broker for d in into}), instance_names(state))
    if full := sorted({d.path for d in into if (used_percent(d) or 0) > _FULL_PERCENT}):
        return f"{format_list(full, 3)} of {brokers} is full: give it room"
    return (
        f"look for ReplicaAlterLogDirsThread in the log of {brokers}, and whether {ALTER_DIRS_RATE} is set too low. "
        "A restart, after `bdops kafka can-stop`, lets these copies go on. Nothing is lost: the old ones are in use"
    )


_FULL_PERCENT = 99


def _judge_reassignments(state: KafkaState, limits: Limits) -> Verdict:
    findings = (*_stuck(state, limits), *_stuck_between_dirs(state, limits))
    stuck = [f for f in findings if f.severity is not Severity.UNKNOWN]
    total = len(state.reassignments or ()) + sum(len(d.moving_in) for d in state.log_dirs or ())
    in_flight = f"{plural(total, 'reassignment')} in flight" if total else "no reassignment in flight"
    lost = sorted(unsafe_to_cancel(state) & {f.object for f in stuck})
    hint = (
        f"start the broker that is named, and do not cancel the move of {format_list(lost, 3)}: no old "
        f"replica is in sync, "
        "only new ones have the data"
    )
    gone = "the move of a deleted topic ends when another controller takes over: restart the active one"
    return Verdict(
        f"{len(stuck)} of {plural(total, 'reassignment')} stuck" if stuck else in_flight,
        findings,
        (Metric("reassignments", total), Metric("stuck", len(stuck))),
        hint=hint
        if lost
        else gone
        if stuck and all(f.detail.endswith(NO_TOPIC) for f in stuck)
        else _hint_of_stuck(state, {f.object for f in stuck})
        or _hint_of_stuck_between_dirs(state, {f.object for f in stuck}),
    )


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_REASSIGNMENT_STUCK",
        _judge_reassignments,
        needs=("reassignments", "brokers"),
        uses=("topics", "reassignment_samples", "log_dirs", "topic_configs", "broker_configs", "quorum"),
        thresholds=(Threshold("no_progress", "s", 300, 1800),),
    ),
    Check(
        "KAFKA_THROTTLE_LEFT",
        _judge_throttles,
        needs=("topic_configs", "broker_configs"),
        uses=("log_dirs", "reassignments"),
    ),
)
