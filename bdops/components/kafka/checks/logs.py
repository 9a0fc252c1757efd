"""Logs that take room and should not: records past their time, no compaction, partitions of others."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from statistics import median_high

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.kafka.facts.cluster import (
    blamed_instances,
    broker_label,
    describe_brokers,
    down_brokers,
    instance_names,
    missing_servers_note,
    partition_key,
    replica_counts,
    replica_sizes,
)
from bdops.components.kafka.facts.tool_commands import alter_topic
from bdops.components.kafka.state import KAFKAS_OWN, OFFSETS_TOPIC, KafkaState, LargeLog, LogDir, split_partition
from bdops.core.units import format_duration, format_list, format_size, plural

_METADATA_LOG = "__cluster_metadata-0"
"""Of KRaft: it is nobody's topic."""
SEGMENT_BYTES = 1 << 30
"""Of segment.bytes, by default."""
_MUCH_BYTES = 10 << 30
"""By less than that the copies of a log may differ, as each broker deletes in its own time."""
_SEGMENTS = 2
"""So many segments may be past their time: the one that is written, and one that waits for its turn."""
_TIMES = 3
"""A compacted copy is up to twice as large as another, as each broker begins when half of a log is dirty."""


# -- records past their time ---------------------------------------------------------------------------------

_HINT_OF_FUTURE = (
    "a producer sends wrong times (another unit, or a wrong clock): mend it. To free room at once set retention.bytes "
    "of the topic: it deletes the oldest records whatever their time. message.timestamp.type=LogAppendTime keeps it "
    "from happening again"
)
_HINT_OF_TIERED = (
    "what is not copied to the remote storage stays on the disk. Look for errors of RemoteLogManager in the log of the "
    "broker that is named (credentials, network). Are there none? The first copy of a topic that just got "
    "remote.storage.enable takes hours. Else a copy hangs: restart that broker, after `bdops kafka can-stop`, and "
    "another one goes on with it"
)
_PAUSED = "A move between its directories can leave a log's cleaning paused, with no error (KAFKA-15082)"
_HINT_OF_ONE_COPY = (
    "the log of the broker that is named says why (kafka-log-retention, RemoteLogManager). Restart it, after `bdops "
    "kafka can-stop`. Does that not help? Then move the partition's folder out of its log directory while it is "
    f"stopped: it is copied anew.\n{_PAUSED}"
)
_HINT_OF_OVERDUE = (
    "was the retention shortened just now? Then wait ten minutes. Else look in the log of the broker that is named for "
    "errors of kafka-log-retention, or a delete that failed. A restart of that broker begins anew, after `bdops kafka "
    "can-stop`. Delete no files by hand"
)


def kept_by(settings: Mapping[str, str]) -> str:
    """What retention leaves of a topic, in words: `records of the last 7 d, up to 25.0 GiB a partition`."""
    age_ms, size = int(settings.get("retention.ms", -1)), int(settings.get("retention.bytes", -1))
    age = f"records of the last {format_duration(age_ms / 1000)}" if age_ms >= 0 else "records of any age"
    if "retention.bytes" not in settings:
        return age
    return f"{age}, " + (f"up to {format_size(size)} a partition" if size >= 0 else "without a limit of size")


def _past_its_time(log: LargeLog) -> tuple[str, str] | None:
    """What is wrong with a large log, and what to do."""
    segment = int(log.settings.get("segment.bytes", SEGMENT_BYTES))
    if log.ahead_until is not None:
        what = f"it has a record of {log.ahead_until:%Y-%m-%d}: until then Kafka deletes nothing from there on"
        return f"{format_size(log.size_bytes)}; {what}", _HINT_OF_FUTURE
    if log.overdue is not None and log.overdue * log.size_bytes > _SEGMENTS * segment:
        kept = format_duration(int(log.settings.get("retention.ms", 0)) / 1000)
        old = format_size(int(log.overdue * log.size_bytes))
        return f"{old} of {format_size(log.size_bytes)} are older than its retention of {kept}", _HINT_OF_OVERDUE
    # By default it is -2: as retention.bytes, which may be without a limit.
    local = int(log.settings.get("local.retention.bytes", -2))
    tiered = log.settings.get("remote.storage.enable") == "true" and local > 0
    if tiered and 2 * local + _SEGMENTS * segment < log.size_bytes:
        return (
            f"{format_size(log.size_bytes)} on the disk, and local.retention.bytes is {format_size(local)}",
            _HINT_OF_TIERED,
        )
    waits = int((log.uncopied or 0) * log.size_bytes)
    if not _copies_late(log.settings) and 2 * waits > log.size_bytes and waits > _MUCH_BYTES:
        return f"{format_size(waits)} of {format_size(log.size_bytes)} wait for the remote storage", _HINT_OF_TIERED
    return None


def _copies_late(settings: Mapping[str, str]) -> bool:
    """Whether Kafka was told to copy late to the remote storage (KIP-1241), or nothing any more (KIP-950).

    A segment is copied as soon as one of the two limits lets it, and by default that of the time does.
    """
    limits = (settings.get(key, "0") for key in ("remote.copy.lag.ms", "remote.copy.lag.bytes"))
    return settings.get("remote.log.copy.disable") == "true" or "0" not in limits


def _much_larger(sizes: Mapping[int, int]) -> list[int]:
    """The brokers whose copy of a partition is much larger than most."""
    usual = median_high(sizes.values()) if sizes else 0
    return [b for b, size in sizes.items() if size > _TIMES * usual + _MUCH_BYTES]


def overgrown(state: KafkaState, log_dir: LogDir) -> dict[str, int]:
    """The logs of a directory that are much larger than most other copies in sync, with their bytes."""
    large = {name: size for name, size in log_dir.replicas.items() if size > _MUCH_BYTES}
    found = {}
    for topic, p in state.partitions() if large else ():
        name = partition_key(topic, p)
        if name in large and log_dir.broker in _much_larger(replica_sizes(state, name, p.isr)):
            found[name] = large[name]
    return found


def _held_back(state: KafkaState, names: dict[int, str]) -> Iterator[Finding]:
    """Copies that are much larger than most others of their partition: a few brokers fail to delete.

    Is one smaller than most, or are there but two, then it may be that one which deletes too early.
    """
    large = {name for d in state.log_dirs or () for name, size in d.replicas.items() if size > _MUCH_BYTES}
    # Of what is on its way to another directory of a broker nothing is deleted before it is there (KAFKA-14824).
    large -= {name for d in state.log_dirs or () for name in d.moving_in}
    for topic, p in state.partitions() if large else ():
        name = partition_key(topic, p)
        settings = (state.topic_configs or {}).get(topic.name, {})
        if name not in large or topic.name in KAFKAS_OWN or "compact" in settings.get("cleanup.policy", "compact"):
            continue
        sizes = replica_sizes(state, name, sorted(p.isr))
        if much := _much_larger(sizes):
            least = min(sizes, key=lambda b: sizes[b])
            detail = (
                f"{format_size(max(sizes[b] for b in much))} on {describe_brokers(much, names)}, and "
                f"{format_size(sizes[least])} on {broker_label(least, names)}"
            )
            yield Finding(name, Severity.WARNING, detail, blamed_instances(much, names))


def _judge_retention(state: KafkaState, limits: Limits) -> Verdict | None:
    names = instance_names(state)
    held_back = tuple(_held_back(state, names))
    summary = f"a broker does not delete what others have deleted: {plural(len(held_back), 'partition')}"
    if state.largest_logs is None:
        if held_back:
            return Verdict(summary, held_back, hint=_HINT_OF_ONE_COPY)
        # States that were saved before this was read do not tell, and are none the worse for it.
        why = state.unread.get("largest_logs")
        return Verdict(f"not known: {why}", severity=Severity.UNKNOWN) if why else None
    found = [(log, said) for log in state.largest_logs if (said := _past_its_time(log))]
    findings = tuple(
        Finding(
            log.partition,
            Severity.WARNING,
            f"{what} (broker {broker_label(log.broker, names)})",
            blamed_instances((log.broker,), names),
        )
        for log, (what, _) in found
    )
    looked_at = plural(len(state.largest_logs), "large topic")
    return Verdict(
        f"{len(found)} of {looked_at} keep records past their time"
        if found
        else summary
        if held_back
        else f"none of {looked_at} keeps records past their time",
        (*findings, *held_back),
        (Metric("overdue_topics", len(found)),),
        hint=found[0][1][1] if found else _HINT_OF_ONE_COPY if held_back else None,
    )


# -- compaction ----------------------------------------------------------------------------------------------


def _compacted(state: KafkaState, limit: Threshold) -> Iterator[tuple[str, dict[int, int]]]:
    """Compacted partitions of which a copy is over the limit, with the size of each that is in sync, by broker.

    One that is still being copied has less, and that is no sign.
    """
    for topic in state.topics or ():
        settings = (state.topic_configs or {}).get(topic.name, {})
        if topic.name in KAFKAS_OWN or "compact" in settings.get("cleanup.policy", ""):
            for p in topic.partitions:
                name = partition_key(topic, p)
                sizes = replica_sizes(state, name, p.isr)
                if limit.severity(max(sizes.values(), default=0)) is not Severity.OK:
                    yield name, sizes


def _judge_compaction(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    limit = limits["size"]
    findings = []
    stopped: set[int] = set()
    for name, sizes in _compacted(state, limit):
        least = min(sizes, key=lambda b: sizes[b])
        severity = limit.severity(max(sizes.values()))
        late = [
            b for b, size in sizes.items() if size >= _TIMES * sizes[least] and limit.severity(size) is not Severity.OK
        ]
        if late:
            stopped.update(late)
            detail = (
                f"{format_size(max(sizes[b] for b in late))} on {describe_brokers(late, names)}, and "
                f"{format_size(sizes[least])} on {broker_label(least, names)}, with the same records"
            )
            findings.append(Finding(name, severity, detail, blamed_instances(late, names)))
        elif split_partition(name)[0] in KAFKAS_OWN:
            detail = f"{format_size(max(sizes.values()))}: it is not compacted"
            findings.append(Finding(name, severity, detail))
    return Verdict(
        (f"{plural(len(findings), 'log')} grown for want of compaction" if findings else "compacted logs are small")
        + missing_servers_note(state, "log_dirs"),
        tuple(findings),
        (Metric("logs_not_compacted", len(findings)),),
        hint=_hint_of_compaction(state, findings, stopped) if findings else None,
    )


def _hint_of_compaction(state: KafkaState, findings: list[Finding], stopped: set[int]) -> str | None:
    names = instance_names(state)
    off = [int(b) for b, c in (state.broker_configs or {}).items() if b and c.get("log.cleaner.enable") == "false"]
    if off:
        them = "it" if len(off) == 1 else "them one by one"
        return f"set log.cleaner.enable=true in server.properties of {describe_brokers(off, names)}, and restart {them}"
    topic = split_partition(findings[0].object)[0]
    policy = (state.topic_configs or {}).get(topic, {}).get("cleanup.policy")
    if policy and "compact" not in policy:
        return (
            f"{topic} has cleanup.policy={policy}, which also loses offsets by age: "
            f"`{alter_topic(topic, 'cleanup.policy=compact')}`"
        )
    if stopped:
        return (
            f"the log cleaner has stopped on {describe_brokers(sorted(stopped), names)}: log-cleaner.log "
            f"there says why. It "
            "starts again with its broker: restart that alone, after `bdops kafka can-stop`. Delete no files.\n"
            f"{_PAUSED}"
        )
    return None


# -- logs of partitions that are not theirs ------------------------------------------------------------------


def _left(state: KafkaState) -> Iterator[tuple[int, dict[str, int]]]:
    """Brokers with logs of partitions that they are to have no copy of, and how large these are.

    A broker with no more logs than replicas is not looked at closer.
    """
    meant = replica_counts(state)
    held = Counter(dict.fromkeys(meant, 0))
    for d in state.log_dirs or ():
        held[d.broker] += len(d.replicas)
    more = {b for b, count in held.items() if count > meant[b]}
    wanted: dict[int, set[str]] = {b: set() for b in more}
    for topic, p in state.partitions() if more else ():
        for b in more.intersection(p.replicas):
            wanted[b].add(partition_key(topic, p))
    found: dict[int, dict[str, int]] = defaultdict(dict)
    for d in state.log_dirs or ():
        if d.broker in more:
            found[d.broker].update(
                (name, size)
                for name, size in d.replicas.items()
                if name not in wanted[d.broker] and name != _METADATA_LOG
            )
    yield from sorted(found.items())


def _judge_left(state: KafkaState, limits: Limits) -> Verdict | None:
    if state.deleting:
        marked = tuple(
            Finding(f"topic {t}", Severity.WARNING, "marked for deletion, and still there") for t in state.deleting
        )
        return Verdict(f"{plural(len(marked), 'topic')} not deleted yet", marked, hint=_HINT_OF_MARKED)
    if state.log_dirs is None:
        if "log_dirs" in state.kept_back:
            return None
        why = state.unread.get("log_dirs", "log_dirs is not in the state")
        return Verdict(f"not known: {why}", severity=Severity.UNKNOWN)
    if state.reassignments:
        # The old copies of a move that has just ended are deleted at this moment.
        return Verdict("not looked for while replicas are being moved")
    names = instance_names(state)
    topics = {t.name for t in state.topics or ()}
    left = dict(_left(state))
    lost = _lost(state, left)
    findings, gone, total = [], set(), 0
    for broker, logs in left.items():
        size = sum(logs.values())
        severity = Severity.CRITICAL if lost and logs else limits["size"].severity(size)
        if severity is not Severity.OK:
            total += size
            gone |= {topic for name in logs if (topic := split_partition(name)[0]) not in topics}
            largest = sorted(logs, key=lambda name: -logs[name])
            detail = (
                f"{format_size(size)} in {plural(len(logs), 'log')} that it is to have no copy of: "
                f"{format_list(largest, 3)}"
            )
            findings.append(
                Finding(f"broker {broker_label(broker, names)}", severity, detail, blamed_instances((broker,), names))
            )
    summary = (
        f"the cluster has forgotten its topics: the brokers still hold {format_size(total)} of them"
        if lost
        else f"the brokers hold {format_size(total)} in logs of partitions that are not theirs"
        if findings
        else "the brokers hold no logs of partitions that are not theirs"
    )
    return Verdict(
        summary + missing_servers_note(state, "log_dirs"),
        tuple(findings),
        (limits["size"].metric(total, "left_bytes"),),
        hint=_HINT_OF_LOST if lost else _hint_of_deleted(state, gone) if findings else None,
    )


def has_lost_metadata(state: KafkaState) -> bool:
    """Whether the brokers hold topics that the cluster does not know any more; False where their logs were not read."""
    return bool(state.log_dirs and state.topics is not None) and _lost(state, dict(_left(state)))


def _lost(state: KafkaState, left: Mapping[int, Mapping[str, int]]) -> bool:
    """Whether the metadata are lost: nobody deletes __consumer_offsets, or all topics while every broker has some."""
    known = {t.name for t in state.topics or ()}
    # An empty log may be of a topic that was made between the two readings.
    held = [{split_partition(name)[0] for name, size in logs.items() if size} - known for logs in left.values()]
    if any(OFFSETS_TOPIC in topics for topics in held):
        return True
    brokers = {d.broker for d in state.log_dirs or () if not d.error}
    return known <= {*KAFKAS_OWN} and len([topics for topics in held if topics]) == len(brokers) > 0


_HINT_OF_LOST = (
    "delete nothing, and create no topic: they may be the only copies. Did ZooKeeper, or the controllers, start with "
    "an empty disk (no volume, a path that is not mounted)? Bring that disk or a backup back before any broker is "
    "stopped or started"
)

_HINT_OF_MARKED = (
    "a deletion ends when every broker that has a copy is up: start those that are down. If all are up, another "
    "controller goes on with it: restart the broker that is the controller. With delete.topic.enable=false (the "
    "default before Kafka 1.0) nothing is ever deleted. Delete no znodes by hand"
)


def _hint_of_deleted(state: KafkaState, topics: set[str]) -> str | None:
    """What to do where topics may be being deleted, and a broker that has copies of them is down."""
    down = sorted(down_brokers(state))
    if not topics or not down:
        return None
    return (
        f"was {format_list(sorted(topics), 3)} deleted? With ZooKeeper that ends only when all brokers "
        f"with a copy are up. "
        f"Start {describe_brokers(down, instance_names(state))}. Delete no znodes, nor logs: they may be "
        f"the only copies"
    )


CHECKS: tuple[Check[KafkaState], ...] = (
    Check("KAFKA_RETENTION", _judge_retention, needs=("log_dirs",), uses=("largest_logs", "topics", "topic_configs")),
    Check(
        "KAFKA_COMPACTION",
        _judge_compaction,
        needs=("log_dirs", "topics"),
        uses=("topic_configs", "broker_configs"),
        thresholds=(Threshold("size", "bytes", 5 << 30, None),),
    ),
    Check(
        "KAFKA_LOG_LEFT",
        _judge_left,
        needs=("topics",),
        uses=("log_dirs", "brokers", "reassignments"),
        thresholds=(Threshold("size", "bytes", 1 << 30, None),),
    ),
)
