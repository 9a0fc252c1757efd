"""Check that log directories are online and have free space."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.kafka.checks.balance import DISK_SKEW
from bdops.components.kafka.checks.common import bootstrap_server, format_count_of_total, unavailable_findings
from bdops.components.kafka.checks.last_replica import diagnose_failed_disks
from bdops.components.kafka.checks.logs import DEFAULT_SEGMENT_BYTES, oversized_logs
from bdops.components.kafka.facts.cluster import blamed_instances, broker_label, instance_names, live_brokers
from bdops.components.kafka.facts.log_dirs import size_bytes, used_percent
from bdops.components.kafka.state import INTERNAL_TOPICS, KafkaState, LogDir, split_partition
from bdops.core.units import format_size, plural

_SAME_VOLUME_TOLERANCE = 0.001
"""Two samples of one volume differ by less than this share. Two evenly used disks of one size differ by more."""
_HEADROOM_PERCENT = 20
"""A directory can take more replicas if it is this far below the warning threshold."""
_SIGNIFICANT_SHARE = 0.2
"""Logs below this share of a directory are not what fills it."""


def _log_dir_finding(state: KafkaState, log_dir: LogDir, severity: Severity, detail: str) -> Finding:
    names = instance_names(state)
    label = f"{broker_label(log_dir.broker, names)}:{log_dir.path}"
    return Finding(label, severity, detail, blamed_instances((log_dir.broker,), names))


def _check_offline(state: KafkaState, limits: Limits) -> Verdict:
    dirs = state.log_dirs or ()
    findings = (
        *(_log_dir_finding(state, d, Severity.CRITICAL, f"offline: {d.error}") for d in dirs if d.error),
        *_unlisted_offline_dirs(state),
    )
    total = len(findings) + sum(not d.error for d in dirs)
    return Verdict(
        f"{format_count_of_total(len(findings), total, 'log directory', 'log directories')} offline",
        (*findings, *unavailable_findings(state, "log_dirs")),
        (Metric("offline_log_dirs", len(findings)),),
        advice=(diagnose_failed_disks(state) or [_diagnose_probably_full(state, limits["full"])]) if findings else [],
    )


def _unlisted_offline_dirs(state: KafkaState) -> Iterator[Finding]:
    """Find live brokers that have offline replicas, but do not list the failed directory."""
    names = instance_names(state)
    live = set(live_brokers(state)) - {d.broker for d in state.log_dirs or () if d.error}
    offline = Counter(b for _, p in state.partitions() for b in p.offline if b in live)
    for broker, count in sorted(offline.items()):
        label, detail = f"broker {broker_label(broker, names)}", f"up, with {plural(count, 'offline replica')}"
        yield Finding(label, Severity.CRITICAL, detail, blamed_instances((broker,), names))


def _diagnose_probably_full(state: KafkaState, limit: Threshold) -> Advice | None:
    """Infer from the other directories whether an offline one, which reports no size, is full and not broken."""
    usage = [used for d in state.log_dirs or () if not d.error and (used := used_percent(d)) is not None]
    if not usage or limit.severity(max(usage)) is Severity.OK:
        return None
    return Advice("kafka.disk.offline_probably_full", percent=max(usage))


def _check_usage(state: KafkaState, limits: Limits) -> Verdict | None:
    if state.log_dirs and all(d.size_untold for d in state.log_dirs):
        return None
    limit = limits["used"]
    usage = [(d, used_percent(d)) for d in state.log_dirs or () if not d.error and not d.size_untold]
    findings = [finding for d, used in usage if (finding := _usage_finding(state, d, used, limit))]
    reported = (*findings, *unavailable_findings(state, "log_dirs"))
    measured = [(d, used) for d, used in usage if used is not None]
    if not measured:
        advice = [Advice("kafka.disk.size_unknown")] if findings else []
        return Verdict("disk usage is unknown", reported, advice=advice)
    fullest, percent = max(measured, key=lambda entry: entry[1])
    return Verdict(
        f"the fullest log directory is {percent:.0f} % full",
        reported,
        tuple(limit.metric(round(used, 1), f"used_{d.broker}_{d.path}") for d, used in measured),
        advice=[] if limit.severity(percent) is Severity.OK else _diagnose_full(state, fullest, limit),
    )


def _usage_finding(state: KafkaState, log_dir: LogDir, used: float | None, limit: Threshold) -> Finding | None:
    if used is None:
        return _log_dir_finding(state, log_dir, Severity.UNKNOWN, "the broker does not report the volume's size")
    if (severity := limit.severity(used)) is Severity.OK:
        return None
    free, logs = format_size(log_dir.usable_bytes or 0), format_size(size_bytes(log_dir))
    topic, size = _largest_topic(log_dir)
    largest = f", of which topic {topic} has {format_size(size)}" if size else ""
    return _log_dir_finding(state, log_dir, severity, f"{used:.1f} % used, {free} free; Kafka holds {logs}{largest}")


def _largest_topic(log_dir: LogDir) -> tuple[str, int]:
    sizes: Counter[str] = Counter()
    for name, size in log_dir.replicas.items():
        sizes[split_partition(name)[0]] += size
    return next(iter(sizes.most_common(1)), ("", 0))


def _is_mostly_kafka(state: KafkaState, full: LogDir) -> bool:
    """Return whether Kafka's logs take at least half of a volume's used space.

    Directories with the same size and free space count as one volume, even if they belong to different brokers.
    """
    total, free = full.total_bytes or 0, full.usable_bytes or 0
    logs = sum(
        size_bytes(d)
        for d in state.log_dirs or ()
        if d.total_bytes == total and abs((d.usable_bytes or 0) - free) <= _SAME_VOLUME_TOLERANCE * total
    )
    return 2 * logs >= total - free


def _any_has_space(log_dirs: Iterable[LogDir], limit: Threshold) -> bool:
    usage = map(used_percent, log_dirs)
    return any(used is not None and limit.severity(used + _HEADROOM_PERCENT) is Severity.OK for used in usage)


def _diagnose_full(state: KafkaState, full: LogDir, limit: Threshold) -> list[Advice | None]:
    topic, _ = _largest_topic(full)
    if not _is_mostly_kafka(state, full):
        return [Advice("kafka.disk.other_files", path=full.path)]
    if topic in INTERNAL_TOPICS:
        return [Advice("kafka.disk.internal_topic", topic=topic)]
    online = [d for d in state.log_dirs or () if not d.error and d is not full]
    siblings = [d for d in online if d.broker == full.broker]
    if leaving := sorted(full.replicas.keys() & {name for d in siblings for name in d.moving_in}):
        return [Advice("kafka.disk.log_dir_move_pending", partitions=leaving)]
    oversized = oversized_logs(state, full)
    if sum(oversized.values()) > _SIGNIFICANT_SHARE * size_bytes(full):
        return [Advice("kafka.disk.logs_not_cleaned", partitions=sorted(oversized))]
    if _any_has_space(siblings, limit):
        return [Advice("kafka.disk.space_in_other_log_dirs")]
    elsewhere = _any_has_space((d for d in online if d.broker != full.broker), limit)
    return [Advice("kafka.disk.space_on_other_brokers") if elsewhere else None, _diagnose_retention(state, full, topic)]


def _diagnose_retention(state: KafkaState, full: LogDir, topic: str) -> Advice | None:
    """Name the setting that determines how much the directory's largest topic keeps."""
    settings = next(
        (log.settings for log in state.largest_logs or () if split_partition(log.partition)[0] == topic), {}
    )
    sizes = [size for name, size in full.replicas.items() if split_partition(name)[0] == topic]
    segment = int(settings.get("segment.bytes", DEFAULT_SEGMENT_BYTES))
    # The collector skips logs that are smaller than a segment, so they have no settings.
    has_one_segment = state.largest_logs is not None and max(sizes, default=segment) < segment
    if settings.get("remote.storage.enable") == "true" or not (settings or has_one_segment):
        return None
    policy = (settings or (state.topic_configs or {}).get(topic, {})).get("cleanup.policy", "delete")
    if not policy:
        return Advice("kafka.disk.no_cleanup_policy", topic=topic, server=bootstrap_server(state))
    if has_one_segment:
        return Advice("kafka.disk.active_segments", topic=topic, segment=segment)
    if "delete" not in policy:
        return Advice("kafka.disk.compacted_topic", topic=topic)
    per_partition = int(settings.get("retention.bytes", -1))
    allowed = len(sizes) * (per_partition + segment)
    if per_partition >= 0 and allowed > (full.total_bytes or allowed):
        return Advice("kafka.disk.retention_bytes_exceed_disk", topic=topic, size=allowed)
    return Advice("kafka.disk.retention_long", topic=topic)


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_LOG_DIR_OFFLINE",
        _check_offline,
        needs=("log_dirs",),
        uses=("brokers", "topics"),
        thresholds=(Threshold("full", "%", 90, None),),
    ),
    Check(
        "KAFKA_DISK_USE",
        _check_usage,
        needs=("log_dirs",),
        uses=("largest_logs", "topic_configs", "topics"),
        thresholds=(Threshold("used", "%", 80, 90),),
    ),
    DISK_SKEW,
)
