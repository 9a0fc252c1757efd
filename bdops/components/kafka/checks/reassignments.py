"""Check for stuck reassignments and stale replication throttles."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.kafka.checks.common import format_count_of_total, labels, unavailable_findings
from bdops.components.kafka.facts.cluster import (
    blamed_instances,
    broker_label,
    broker_labels,
    down_brokers,
    instance_names,
    not_in_inventory,
    partition_key,
)
from bdops.components.kafka.facts.log_dirs import used_percent
from bdops.components.kafka.facts.partitions import unsafe_to_cancel
from bdops.components.kafka.facts.throttles import (
    ALTER_DIRS_RATE,
    BROKER_THROTTLES,
    TOPIC_THROTTLES,
    ThrottleSetting,
    throttles,
)
from bdops.components.kafka.state import KafkaState, LogDir, Reassignment, log_dir_move_key
from bdops.core.indexes import per_state
from bdops.core.units import format_duration, format_size, plural

_FULL_PERCENT = 99
_TOPIC_DELETED = "kafka.reassignment.topic_deleted"


def _move_count(state: KafkaState) -> int:
    return len(state.reassignments or ()) + sum(len(d.moving_in) for d in state.log_dirs or ())


def _check_throttles(state: KafkaState, limits: Limits) -> Verdict:
    settings = list(throttles(state))
    if not any(s.key in TOPIC_THROTTLES for s in settings):
        # The replication rates (KIP-73) apply only to replicas that a topic lists.
        settings = [s for s in settings if s.key == ALTER_DIRS_RATE]
    unavailable, metrics = unavailable_findings(state, "broker_configs"), (Metric("throttles", len(settings)),)
    count = plural(len(settings), "throttle")
    if not settings:
        return Verdict("no throttle is in effect", unavailable, metrics)
    if moves := _move_count(state):
        return Verdict(f"{count} set for {plural(moves, 'running replica move')}", unavailable, metrics)
    if state.reassignments is None or state.log_dirs is None:
        severity, summary = Severity.UNKNOWN, f"{count} set; unknown whether replicas are moving"
    else:
        severity, summary = Severity.WARNING, f"{count} set although no replica is moving"
    findings = (
        Finding(f"{s.entity} {s.key}", severity, f"throttle set to {_format_value(s)}", s.blames) for s in settings
    )
    return Verdict(summary, (*findings, *unavailable), metrics)


def _format_value(setting: ThrottleSetting) -> str:
    if setting.key in BROKER_THROTTLES and setting.value.isdigit():
        return f"{setting.value} B/s ({format_size(int(setting.value))}/s)"
    return setting.value


def stalled_for_s(state: KafkaState, *moves: str) -> float:
    """Return how long the samples show no progress for any of these moves."""
    samples = ((s.at, [s.copied_bytes.get(m) for m in moves]) for s in state.reassignment_samples or ())
    observed = [(at, copied) for at, copied in samples if any(size is not None for size in copied)]
    if len(observed) < 2:
        return 0.0
    newest, copied = observed[-1]
    since = newest
    for at, value in reversed(observed):
        if value != copied:
            break
        since = at
    return (newest - since).total_seconds()


@per_state
def _awaited_brokers(state: KafkaState) -> dict[str, tuple[int, ...]]:
    """Return the brokers that must join the ISR before a reassignment can finish, by partition.

    Kafka first waits for the new replicas. It then removes none until all that remain are in sync; newer versions
    require this only if the replication factor shrinks.
    """
    moves = {r.partition: r for r in state.reassignments or ()}
    awaited = {}
    for topic, partition in state.partitions() if moves else ():
        move = moves.get(name := partition_key(topic, partition))
        if move is not None:
            lagging = tuple(b for b in partition.replicas if b not in move.removing and b not in partition.isr)
            new = tuple(b for b in lagging if b in move.adding)
            awaited[name] = lagging if len(move.removing) > len(move.adding) else new or lagging
    return awaited


def _stuck_log_dir_moves(state: KafkaState, limit: Threshold) -> Iterator[Finding]:
    """Find brokers on which no move between log directories (KIP-113) makes progress.

    A broker copies one replica at a time, so a move that waits for its turn is not stuck.
    """
    names = instance_names(state)
    moves: dict[int, list[str]] = defaultdict(list)
    for d in state.log_dirs or ():
        moves[d.broker] += (log_dir_move_key(partition, d.broker) for partition in d.moving_in)
    stalled_s = {broker: stalled_for_s(state, *keys) for broker, keys in moves.items()}
    for d in state.log_dirs or ():
        if (severity := limit.severity(stalled_s[d.broker])) is Severity.OK:
            continue
        for partition, size in d.moving_in.items():
            detail = (
                f"moving to {d.path} on broker {broker_label(d.broker, names)}; nothing copied for "
                f"{format_duration(stalled_s[d.broker])}, at {format_size(size)}"
            )
            yield Finding(partition, severity, detail, blamed_instances((d.broker,), names))


def _reassignment_finding(state: KafkaState, move: Reassignment, limit: Threshold) -> Finding | None:
    names, awaited = instance_names(state), _awaited_brokers(state)
    directions = (("adding", move.adding), ("removing", move.removing))
    change = ", ".join(f"{verb} {broker_labels(brokers, names)}" for verb, brokers in directions if brokers)
    lagging = awaited.get(move.partition, move.adding)
    if down := [b for b in lagging if b in down_brokers(state)]:
        detail = f"{change}; cannot finish while {broker_labels(down, names)} is down"
        return Finding(move.partition, Severity.CRITICAL, detail, blamed_instances(down, names))
    if state.reassignment_samples is None:
        reason = state.unread.get("reassignment_samples", "not in the state")
        return Finding(move.partition, Severity.UNKNOWN, f"{change}; progress is unknown: {reason}")
    stalled_s = stalled_for_s(state, move.partition)
    if (severity := limit.severity(stalled_s)) is Severity.OK:
        return None
    detail = f"{change}; nothing copied for {format_duration(stalled_s)}"
    if state.topics is not None and move.partition not in awaited:
        detail += "; the topic is deleted or hidden from this user"
        return Finding(move.partition, severity, detail, cause=_TOPIC_DELETED)
    if lagging and set(lagging).isdisjoint(move.adding):
        detail += f"; waiting for {broker_labels(lagging, names)} to join the ISR"
    return Finding(move.partition, severity, detail, blamed_instances(lagging, names))


def _check_reassignments(state: KafkaState, limits: Limits) -> Verdict:
    limit = limits["no_progress"]
    findings = (
        *filter(None, (_reassignment_finding(state, move, limit) for move in state.reassignments or ())),
        *_stuck_log_dir_moves(state, limit),
    )
    stuck = [f for f in findings if f.severity is not Severity.UNKNOWN]
    total = _move_count(state)
    metrics = (Metric("reassignments", total), Metric("stuck", len(stuck)))
    if not stuck:
        return Verdict(f"{plural(total, 'reassignment')} running", findings, metrics)
    summary = f"{format_count_of_total(len(stuck), total, 'reassignment')} stuck"
    return Verdict(summary, findings, metrics, advice=[_diagnose_stuck(state, stuck)])


def _diagnose_stuck(state: KafkaState, findings: Sequence[Finding]) -> Advice | None:
    stuck = {f.object for f in findings}
    if unsafe := unsafe_to_cancel(state) & stuck:
        return Advice("kafka.reassignment.unsafe_to_cancel", partitions=sorted(unsafe))
    if all(f.cause == _TOPIC_DELETED for f in findings):
        return Advice("kafka.reassignment.topic_deleted")
    moves = [r for r in state.reassignments or () if r.partition in stuck]
    if not moves:
        return _diagnose_stuck_log_dir_moves(state, stuck)
    targets = {b for r in moves for b in r.adding}
    down = targets & down_brokers(state)
    if removed := not_in_inventory(state, down):
        return Advice("kafka.reassignment.target_removed", brokers=sorted(removed))
    if not targets or down:
        return None
    return _diagnose_slow_targets(state, targets) or _diagnose_idle_fetchers(state, targets, stuck)


def _is_full(log_dir: LogDir) -> bool:
    return (used_percent(log_dir) or 0) > _FULL_PERCENT


def _diagnose_slow_targets(state: KafkaState, targets: Collection[int]) -> Advice | None:
    log_dirs = [d for d in state.log_dirs or () if d.broker in targets]
    if failed := {d.broker for d in log_dirs if d.error}:
        return Advice("kafka.reassignment.target_disk_offline", brokers=labels(state, failed))
    if full := {d.broker for d in log_dirs if _is_full(d)}:
        return Advice("kafka.reassignment.target_disk_full", brokers=labels(state, full))
    if rates := {_format_value(s) for s in throttles(state) if s.key in BROKER_THROTTLES}:
        return Advice("kafka.reassignment.throttled", rates=sorted(rates))
    return None


def _diagnose_idle_fetchers(state: KafkaState, targets: set[int], stuck: set[str]) -> Advice | None:
    """Blame the followers, but only if the state rules out throttles, disks and missing leaders."""
    online = {partition_key(t, p) for t, p in state.partitions() if p.has_leader} & stuck
    lagging = {b for name, brokers in _awaited_brokers(state).items() if name in online for b in brokers}
    log_dirs = [d for d in state.log_dirs or () if d.broker in targets]
    if state.broker_configs is None or unavailable_findings(state, "broker_configs"):
        return None
    if not lagging or lagging & down_brokers(state) or targets != {d.broker for d in log_dirs}:
        return None
    if state.quorum and state.quorum.by_zookeeper and not any(d.replicas.keys() & stuck for d in log_dirs):
        return Advice("kafka.reassignment.never_started")
    return Advice("kafka.reassignment.fetcher_stopped", brokers=labels(state, lagging))


def _diagnose_stuck_log_dir_moves(state: KafkaState, stuck: Collection[str]) -> Advice:
    targets = [d for d in state.log_dirs or () if not d.moving_in.keys().isdisjoint(stuck)]
    if full := {d.broker for d in targets if _is_full(d)}:
        return Advice("kafka.reassignment.target_disk_full", brokers=labels(state, full))
    return Advice("kafka.reassignment.log_dir_move_stalled", brokers=labels(state, {d.broker for d in targets}))


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_REASSIGNMENT_STUCK",
        _check_reassignments,
        needs=("reassignments", "brokers"),
        uses=("topics", "reassignment_samples", "log_dirs", "topic_configs", "broker_configs", "quorum"),
        thresholds=(Threshold("no_progress", "s", 300, 1800),),
    ),
    Check(
        "KAFKA_THROTTLE_LEFT",
        _check_throttles,
        needs=("topic_configs", "broker_configs"),
        uses=("log_dirs", "reassignments"),
    ),
)
