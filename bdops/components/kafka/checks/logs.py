"""Check for logs that waste disk space: expired records, stopped compaction and stray partitions."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from statistics import median_high

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.kafka.checks.common import bootstrap_server, labels, missing_servers_note
from bdops.components.kafka.facts.cluster import (
    blamed_instances,
    broker_label,
    broker_setting,
    describe_brokers,
    down_brokers,
    instance_names,
    partition_key,
    replica_sizes,
)
from bdops.components.kafka.facts.log_dirs import has_lost_metadata, stray_logs
from bdops.components.kafka.state import INTERNAL_TOPICS, KafkaState, LargeLog, LogDir, split_partition
from bdops.core.units import format_duration, format_list, format_size, plural

DEFAULT_SEGMENT_BYTES = 1 << 30
_SIZE_TOLERANCE_BYTES = 10 << 30
"""Replicas may differ by this much, because each broker deletes on its own schedule."""
_EXPIRED_SEGMENTS = 2
"""This many segments may hold expired records: the active one, and one that awaits deletion."""
_SIZE_RATIO = 3
"""A compacted replica can be twice as large as another, because cleaning starts when half of a log is dirty."""


def _retention_problem(log: LargeLog) -> tuple[str, Advice] | None:
    """Return the evidence and the advice if a large log keeps more than its settings allow."""
    size = format_size(log.size_bytes)
    slack = _EXPIRED_SEGMENTS * int(log.settings.get("segment.bytes", DEFAULT_SEGMENT_BYTES))
    if log.ahead_until is not None:
        detail = f"{size}; a record dated {log.ahead_until:%Y-%m-%d} blocks deletion until then"
        return detail, Advice("kafka.retention.future_timestamp")
    if log.overdue is not None and log.overdue * log.size_bytes > slack:
        retention = format_duration(int(log.settings.get("retention.ms", 0)) / 1000)
        detail = (
            f"{format_size(int(log.overdue * log.size_bytes))} of {size} are older than the retention of {retention}"
        )
        return detail, Advice("kafka.retention.not_deleted", broker=log.broker)
    # The default, -2, means the same as retention.bytes, which may be unlimited.
    local = int(log.settings.get("local.retention.bytes", -2))
    pending = int((log.uncopied or 0) * log.size_bytes)
    if log.settings.get("remote.storage.enable") == "true" and local > 0 and 2 * local + slack < log.size_bytes:
        detail = f"{size} on disk, but local.retention.bytes is {format_size(local)}"
    elif not _delays_remote_copy(log.settings) and 2 * pending > log.size_bytes and pending > _SIZE_TOLERANCE_BYTES:
        detail = f"{format_size(pending)} of {size} are not yet in remote storage"
    else:
        return None
    return detail, Advice("kafka.retention.remote_copy_behind", broker=log.broker)


def _delays_remote_copy(settings: Mapping[str, str]) -> bool:
    """Return whether copying to remote storage is delayed (KIP-1241) or disabled (KIP-950) on purpose.

    Kafka copies a segment as soon as either limit allows it, and the default time limit always does.
    """
    limits = (settings.get(key, "0") for key in ("remote.copy.lag.ms", "remote.copy.lag.bytes"))
    return settings.get("remote.log.copy.disable") == "true" or "0" not in limits


def _oversized_replicas(sizes: Mapping[int, int]) -> list[int]:
    """Return the brokers whose replica is much larger than the median.

    One small replica, or one of only two, proves nothing: that broker may be deleting too early.
    """
    usual = median_high(sizes.values()) if sizes else 0
    return [b for b, size in sizes.items() if size > _SIZE_RATIO * usual + _SIZE_TOLERANCE_BYTES]


def oversized_logs(state: KafkaState, log_dir: LogDir) -> dict[str, int]:
    """Return the sizes of a directory's logs that are much larger than the other in-sync replicas."""
    large = {name: size for name, size in log_dir.replicas.items() if size > _SIZE_TOLERANCE_BYTES}
    oversized = {}
    for topic, p in state.partitions() if large else ():
        name = partition_key(topic, p)
        if name in large and log_dir.broker in _oversized_replicas(replica_sizes(state, name, p.isr)):
            oversized[name] = large[name]
    return oversized


def _size_finding(
    state: KafkaState, partition: str, severity: Severity, sizes: Mapping[int, int], oversized: Collection[int]
) -> Finding:
    names, smallest = instance_names(state), min(sizes, key=lambda b: sizes[b])
    detail = (
        f"{format_size(max(sizes[b] for b in oversized))} on {describe_brokers(oversized, names)}, but "
        f"{format_size(sizes[smallest])} on broker {broker_label(smallest, names)}"
    )
    return Finding(partition, severity, detail, blamed_instances(oversized, names))


def _undeleted_replicas(state: KafkaState) -> Iterator[Finding]:
    """Find replicas that keep what the other brokers have deleted."""
    large = {name for d in state.log_dirs or () for name, size in d.replicas.items() if size > _SIZE_TOLERANCE_BYTES}
    # Kafka deletes nothing from a log while it moves to another directory (KAFKA-14824).
    large -= {name for d in state.log_dirs or () for name in d.moving_in}
    for topic, p in state.partitions() if large else ():
        name = partition_key(topic, p)
        settings = (state.topic_configs or {}).get(topic.name, {})
        if name not in large or topic.name in INTERNAL_TOPICS or "compact" in settings.get("cleanup.policy", "compact"):
            continue
        sizes = replica_sizes(state, name, sorted(p.isr))
        if oversized := _oversized_replicas(sizes):
            yield _size_finding(state, name, Severity.WARNING, sizes, oversized)


def _check_retention(state: KafkaState, limits: Limits) -> Verdict | None:
    names = instance_names(state)
    undeleted = tuple(_undeleted_replicas(state))
    if state.largest_logs is None and not undeleted:
        # A saved state may lack this field without any error.
        error = state.unread.get("largest_logs")
        return Verdict(f"unknown: {error}", severity=Severity.UNKNOWN) if error else None
    findings, advice = [], []
    for log in state.largest_logs or ():
        if problem := _retention_problem(log):
            detail = f"{problem[0]} (broker {broker_label(log.broker, names)})"
            findings.append(Finding(log.partition, Severity.WARNING, detail, blamed_instances((log.broker,), names)))
            advice.append(problem[1])
    if undeleted and not findings:
        summary = f"a broker keeps records that the others have deleted, in {plural(len(undeleted), 'partition')}"
        advice = [Advice("kafka.retention.one_replica_not_deleted")]
    else:
        summary = f"expired records remain in {len(findings)} of {plural(len(state.largest_logs or ()), 'large topic')}"
    metrics = () if state.largest_logs is None else (Metric("overdue_topics", len(findings)),)
    return Verdict(summary, (*findings, *undeleted), metrics, advice=advice[:1])


def _large_compacted_logs(state: KafkaState, limit: Threshold) -> Iterator[tuple[str, dict[int, int]]]:
    """Yield the compacted partitions that exceed the limit, with the size of each in-sync replica."""
    for topic in state.topics or ():
        settings = (state.topic_configs or {}).get(topic.name, {})
        if topic.name in INTERNAL_TOPICS or "compact" in settings.get("cleanup.policy", ""):
            for p in topic.partitions:
                name = partition_key(topic, p)
                sizes = replica_sizes(state, name, p.isr)
                if limit.severity(max(sizes.values(), default=0)) is not Severity.OK:
                    yield name, sizes


def _check_compaction(state: KafkaState, limits: Limits) -> Verdict:
    limit = limits["size"]
    findings = []
    stopped: set[int] = set()
    for name, sizes in _large_compacted_logs(state, limit):
        smallest, largest = min(sizes.values()), max(sizes.values())
        oversized = [
            b for b, size in sizes.items() if size >= _SIZE_RATIO * smallest and limit.severity(size) is not Severity.OK
        ]
        if oversized:
            stopped.update(oversized)
            findings.append(_size_finding(state, name, limit.severity(largest), sizes, oversized))
        elif split_partition(name)[0] in INTERNAL_TOPICS:
            findings.append(Finding(name, limit.severity(largest), f"{format_size(largest)} without compaction"))
    summary = f"compaction has stopped for {plural(len(findings), 'log')}" if findings else "compacted logs are small"
    return Verdict(
        summary + missing_servers_note(state, "log_dirs"),
        tuple(findings),
        (Metric("logs_not_compacted", len(findings)),),
        advice=[_diagnose_compaction(state, split_partition(findings[0].object)[0], stopped)] if findings else [],
    )


def _diagnose_compaction(state: KafkaState, topic: str, stopped: set[int]) -> Advice | None:
    if disabled := [b for b, value in broker_setting(state, "log.cleaner.enable").items() if value == "false"]:
        return Advice("kafka.compaction.cleaner_disabled", brokers=labels(state, disabled))
    policy = (state.topic_configs or {}).get(topic, {}).get("cleanup.policy")
    if policy and "compact" not in policy:
        return Advice("kafka.compaction.wrong_policy", topic=topic, policy=policy, server=bootstrap_server(state))
    return Advice("kafka.compaction.cleaner_stopped", brokers=labels(state, stopped)) if stopped else None


def _check_stray_logs(state: KafkaState, limits: Limits) -> Verdict | None:
    if state.deleting:
        return Verdict(
            f"deletion has not finished for {plural(len(state.deleting), 'topic')}",
            tuple(Finding(f"topic {t}", Severity.WARNING, "marked for deletion") for t in state.deleting),
            advice=[Advice("kafka.stray_logs.marked_for_deletion")],
        )
    if state.log_dirs is None:
        if "log_dirs" in state.kept_back:
            return None
        reason = state.unread.get("log_dirs", "log_dirs is not in the state")
        return Verdict(f"unknown: {reason}", severity=Severity.UNKNOWN)
    if state.reassignments:
        # The old replicas of a move that has just finished are still being deleted.
        return Verdict("not evaluated while a reassignment is running")
    return _stray_logs_verdict(state, limits["size"])


def _stray_logs_verdict(state: KafkaState, limit: Threshold) -> Verdict:
    names, is_lost = instance_names(state), has_lost_metadata(state)
    findings, total = [], 0
    topics: set[str] = set()
    for broker, logs in stray_logs(state).items():
        size = sum(logs.values())
        severity = Severity.CRITICAL if is_lost and logs else limit.severity(size)
        if severity is not Severity.OK:
            total += size
            topics.update(split_partition(name)[0] for name in logs)
            largest = sorted(logs, key=lambda name: -logs[name])
            detail = f"{format_size(size)} in {plural(len(logs), 'stray log')}: {format_list(largest, 3)}"
            label = f"broker {broker_label(broker, names)}"
            findings.append(Finding(label, severity, detail, blamed_instances((broker,), names)))
    if is_lost:
        summary = f"the cluster has lost its topic metadata; the brokers still hold {format_size(total)} of logs"
        advice: Advice | None = Advice("kafka.stray_logs.metadata_lost")
    else:
        summary = f"brokers hold {format_size(total)} of unassigned partitions" if findings else "no stray logs"
        advice = _diagnose_blocked_deletion(state, topics)
    summary += missing_servers_note(state, "log_dirs")
    return Verdict(summary, tuple(findings), (limit.metric(total, "left_bytes"),), advice=[advice])


def _diagnose_blocked_deletion(state: KafkaState, topics: set[str]) -> Advice | None:
    """Advise if stray logs may belong to a deleted topic that waits for a stopped broker."""
    deleted = topics - {t.name for t in state.topics or ()}
    if not deleted or not (down := down_brokers(state)):
        return None
    return Advice("kafka.stray_logs.deletion_blocked", topics=sorted(deleted), brokers=labels(state, down))


CHECKS: tuple[Check[KafkaState], ...] = (
    Check("KAFKA_RETENTION", _check_retention, needs=("log_dirs",), uses=("largest_logs", "topics", "topic_configs")),
    Check(
        "KAFKA_COMPACTION",
        _check_compaction,
        needs=("log_dirs", "topics"),
        uses=("topic_configs", "broker_configs"),
        thresholds=(Threshold("size", "bytes", 5 << 30, None),),
    ),
    Check(
        "KAFKA_LOG_LEFT",
        _check_stray_logs,
        needs=("topics",),
        uses=("log_dirs", "brokers", "reassignments"),
        thresholds=(Threshold("size", "bytes", 1 << 30, None),),
    ),
)
