"""Log directories: online, not full, evenly used."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping
from functools import partial
from typing import TypeVar

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.kafka.checks.balance import deviation_percent, shares_by_rack
from bdops.components.kafka.checks.lagging_replicas import catching_up
from bdops.components.kafka.checks.logs import SEGMENT_BYTES, kept_by, overgrown
from bdops.components.kafka.checks.partitions import hint_of_failed_disks
from bdops.components.kafka.facts.cluster import (
    blamed_instances,
    broker_label,
    instance_names,
    logs_by_broker,
    missing_servers_note,
    partition_key,
    unavailable_findings,
)
from bdops.components.kafka.facts.tool_commands import alter_topic
from bdops.components.kafka.state import KAFKAS_OWN, KafkaState, LogDir, split_partition
from bdops.core.shell import command
from bdops.core.units import format_list, format_size, plural

K = TypeVar("K")


def size_bytes(log_dir: LogDir) -> int:
    """What all replicas in a directory take, unfinished ones included."""
    return sum(log_dir.replicas.values()) + sum(log_dir.moving_in.values())


def used_percent(log_dir: LogDir) -> float | None:
    """How full the directory's volume is; None when the broker does not say (before Kafka 3.3, KIP-827)."""
    if not log_dir.total_bytes or log_dir.usable_bytes is None:
        return None
    return 100.0 * (log_dir.total_bytes - log_dir.usable_bytes) / log_dir.total_bytes


def _name(log_dir: LogDir, names: dict[int, str]) -> str:
    return f"{broker_label(log_dir.broker, names)}:{log_dir.path}"


def _judge_offline(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    dirs = state.log_dirs or ()
    findings = tuple(
        Finding(
            _name(d, names),
            Severity.CRITICAL,
            f"the broker took it offline: {d.error}",
            blamed_instances((d.broker,), names),
        )
        for d in dirs
        if d.error
    )
    # Where not even the directory is listed, its replicas are offline on a broker that is up.
    live = {b.id for b in state.brokers or () if not b.fenced} - {d.broker for d in dirs if d.error}
    lost: dict[int, int] = defaultdict(int)
    for _, partition in state.partitions():
        for broker in partition.offline:
            if broker in live:
                lost[broker] += 1
    findings += tuple(
        Finding(
            f"broker {broker_label(b, names)}",
            Severity.CRITICAL,
            f"is up, and {plural(n, 'replica')} on it are offline",
            blamed_instances((b,), names),
        )
        for b, n in sorted(lost.items())
    )
    online = sum(not d.error for d in dirs)
    summary = f"{online} of {plural(len(dirs), 'log directory', 'log directories')} online"
    return Verdict(
        summary,
        (*findings, *unavailable_findings(state, "log_dirs")),
        (Metric("offline_log_dirs", len(findings)),),
        hint=(hint_of_failed_disks(state) or _hint_of_probably_full(state, limits["full"])) if findings else None,
    )


def _hint_of_probably_full(state: KafkaState, limit: Threshold) -> str | None:
    """A disk that has no room left goes offline like a broken one, and tells its size no more: the others' tell."""
    used = [u for d in state.log_dirs or () if not d.error and (u := used_percent(d)) is not None]
    if not used or limit.severity(max(used)) is Severity.OK:
        return None
    return (
        f"other log directories are {max(used):.0f} % full: this one may be full, and not broken. See `df` there. Give "
        "it room (a larger volume; delete no segments), then restart the broker"
    )


def _largest(log_dir: LogDir) -> tuple[str, int]:
    """The topic that takes the most in a directory, and how much: its retention is looked at first."""
    sizes: Counter[str] = Counter()
    for name, size in log_dir.replicas.items():
        sizes[split_partition(name)[0]] += size
    return next(iter(sizes.most_common(1)), ("", 0))


_ALIKE = 0.001
"""Disks of one size that are used evenly differ by more than this, one that is read twice by less."""


def _is_kafkas(state: KafkaState, full: LogDir) -> bool:
    """Whether Kafka's logs are at least half of what a volume holds.

    Several directories may be on one volume, even of several brokers: those with the same size and the same room.
    """
    total, free = full.total_bytes or 0, full.usable_bytes or 0
    held = sum(
        size_bytes(d)
        for d in state.log_dirs or ()
        if d.total_bytes == total and abs((d.usable_bytes or 0) - free) <= _ALIKE * total
    )
    return 2 * held >= total - free


def _hint_of_full(state: KafkaState, full: LogDir, limit: Threshold) -> str | None:
    """What to do where shorter retention, or another broker, is not the first thing that helps."""
    topic, _ = _largest(full)
    if not _is_kafkas(state, full):
        return (
            f"most of what fills it is not Kafka's: `{command('df', full.path)}` on that host tells the mount, and "
            f"`du -xh MOUNT | sort -h | tail` what is there. Free that, and delete nothing in {full.path}. Does `du` "
            "find less than `df`? Then deleted files are still open: `lsof +L1` names the process, and its restart "
            "frees them. Is it a broker? Ask `bdops kafka can-stop` first. Shorter retention frees little"
        )
    if topic in KAFKAS_OWN:
        return (
            f"do not shorten the retention of {topic}, and delete no file of it: groups and producers lose their "
            "state. It is to be compacted, see KAFKA_COMPACTION"
        )
    others = [d for d in state.log_dirs or () if d.broker == full.broker and d is not full and not d.error]
    if leaving := sorted(full.replicas.keys() & {name for d in others for name in d.moving_in}):
        return (
            f"{format_list(leaving, 3)} is on its way to another directory of that broker, and Kafka "
            f"deletes nothing of it "
            "before it is there. KAFKA_REASSIGNMENT_STUCK says whether the copy stands still. A restart of that "
            "broker, after `bdops kafka can-stop`, lets the copy go on"
        )
    grown = overgrown(state, full)
    if _MUCH_OF_IT * sum(grown.values()) > size_bytes(full):
        return (
            f"{format_list(sorted(grown), 3)} {'is' if len(grown) == 1 else 'are'} far larger here than on "
            f"other brokers: "
            "this one does not clean it up, and a move only puts that off.\nSee KAFKA_RETENTION and KAFKA_COMPACTION. "
            "A restart of that broker, after `bdops kafka can-stop`, begins the cleaning anew"
        )
    used = [used_percent(d) for d in others]
    if any(u is not None and limit.severity(u + _ROOM_PERCENT) is Severity.OK for u in used):
        return "other directories of that broker have room: `bdops kafka disks` plans the moves between them"
    return _hint_of_retention(state, full, topic, limit)


_ROOM_PERCENT = 20
_MUCH_OF_IT = 5
"""Logs that are less than a fifth of a directory are not what fills it."""


def _hint_of_retention(state: KafkaState, full: LogDir, topic: str, limit: Threshold) -> str | None:
    """Where else there is room, and for how long the largest topic keeps its records: as it runs, not as in a file."""
    settings = next((g.settings for g in state.largest_logs or () if split_partition(g.partition)[0] == topic), None)
    if (settings or {}).get("remote.storage.enable") == "true":
        return None
    logs = [size for name, size in full.replicas.items() if split_partition(name)[0] == topic]
    segment = int((settings or {}).get("segment.bytes", SEGMENT_BYTES))
    # Logs that are smaller than a segment are not asked about one by one.
    one_segment = state.largest_logs is not None and max(logs, default=segment) < segment
    used = {d.broker: used_percent(d) for d in state.log_dirs or () if not d.error and d.broker != full.broker}
    room = any(u is not None and limit.severity(u + _ROOM_PERCENT) is Severity.OK for u in used.values())
    elsewhere = "Other brokers have room: `bdops kafka rebalance`. " if room else ""
    if not settings and not one_segment:
        return f"{elsewhere}Or shorten the retention of the largest topics" if room else None
    unread = "Records go whether they were read or not: see `bdops kafka groups --lagging` first"
    policy = (settings or (state.topic_configs or {}).get(topic, {})).get("cleanup.policy", "delete")
    if not policy:
        alter = alter_topic(topic, "cleanup.policy=delete")
        return (
            f"{elsewhere}{topic} has an empty cleanup.policy, and keeps all records. To keep less: `{alter}`. {unread}"
        )
    if one_segment:
        deletes = "delete" in policy
        alter = alter_topic(topic, "segment.bytes=...,retention.ms=..." if deletes else "segment.bytes=...")
        return (
            f"{elsewhere}Kafka {'deletes' if deletes else 'compacts'} whole segments, and never the one that it writes."
            f" Each log of {topic} is smaller than one ({format_size(segment)}{'' if settings else ' by default'}). To "
            f"keep less: `{alter}`, or enlarge the volume"
            f"{f'. {unread}' if deletes else ''}"
        )
    if "delete" not in policy:
        return (
            f"{elsewhere}{topic} is compacted: it keeps the last record of each key, and a shorter retention deletes "
            "nothing. It needs a larger volume, or fewer keys"
        )
    return (
        f"{elsewhere}{topic} keeps {kept_by(settings or {})}{_more_than_fits(full, len(logs), settings or {})}. To "
        f"keep less: `{alter_topic(topic, 'retention.ms=...')}`. {unread}"
    )


def _more_than_fits(full: LogDir, logs: int, settings: Mapping[str, str]) -> str:
    """Whether the limit of size lets a topic outgrow the disk: it is for each partition, and a segment comes on top."""
    each = int(settings.get("retention.bytes", -1))
    whole = logs * (each + int(settings.get("segment.bytes", SEGMENT_BYTES)))
    if each < 0 or whole <= (full.total_bytes or whole):
        return ""
    return f" (of {plural(logs, 'partition')} that is {format_size(whole)}, more than the disk has)"


def _judge_use(state: KafkaState, limits: Limits) -> Verdict | None:
    if state.log_dirs and all(d.size_untold for d in state.log_dirs):
        return None
    names = instance_names(state)
    limit = limits["used"]
    findings: list[Finding] = []
    metrics = []
    fullest = 0.0
    full: LogDir | None = None
    for d in state.log_dirs or ():
        used = used_percent(d)
        if d.error:
            continue
        if d.size_untold:
            continue
        if used is None:
            findings.append(
                Finding(
                    _name(d, names),
                    Severity.UNKNOWN,
                    "the broker does not tell the volume's size",
                    blamed_instances((d.broker,), names),
                )
            )
            continue
        fullest = max(fullest, used)
        metrics.append(limit.metric(round(used, 1), f"used_{d.broker}_{d.path}"))
        severity = limit.severity(used)
        if severity is not Severity.OK:
            free, held = format_size(d.usable_bytes or 0), format_size(size_bytes(d))
            detail = f"{used:.1f} % used, {free} free; {held} are Kafka's"
            topic, size = _largest(d)
            detail += f", {format_size(size)} of that in topic {topic}" if size else ""
            full = max(full or d, d, key=lambda d: used_percent(d) or 0)
            findings.append(Finding(_name(d, names), severity, detail, blamed_instances((d.broker,), names)))
    summary = (
        f"the fullest log directory's volume is {fullest:.0f} % used"
        if metrics
        else "how full the volumes are is not known: brokers before Kafka 3.3 do not tell, nor do their hosts"
    )
    hint = (
        "let bdops reach the brokers' hosts by SSH: `df` says it there; `ssh: none` in the inventory says that nobody "
        "can. `bdops kafka topics --by-size` tells what takes the room"
    )
    return Verdict(
        summary,
        (*findings, *unavailable_findings(state, "log_dirs")),
        tuple(metrics),
        hint=hint if findings and not metrics else _hint_of_full(state, full, limit) if full else None,
    )


def _bytes_by_factor(state: KafkaState) -> dict[int, float]:
    """The bytes of one copy of all partitions with so many replicas."""
    held = logs_by_broker(state)
    total = sum(sum(replicas.values()) for dirs in held.values() for replicas in dirs)
    factors = Counter(len(p.replicas) for _, p in state.partitions() if p.replicas)
    if not factors:
        return {}
    # Nearly all have the same: the others alone are looked up by name.
    usual, _ = factors.most_common(1)[0]
    found: dict[int, float] = defaultdict(float)
    for topic, p in state.partitions():
        if p.replicas and len(p.replicas) != usual:
            name = partition_key(topic, p)
            size = sum(replicas.get(name, 0) for b in p.replicas for replicas in held.get(b, ()))
            found[len(p.replicas)] += size / len(p.replicas)
            total -= size
    return {**found, usual: total / usual}


def _shares_by_room(held: Mapping[K, int], rooms: Mapping[K, int]) -> dict[K, float]:
    """What some are to hold where disks differ in size, without those that are nearer to the mean."""
    room = sum(rooms.get(k, 0) for k in held)
    if not room or any(not rooms.get(k) for k in held):
        return {}
    total, mean = sum(held.values()), sum(held.values()) / len(held)
    shares = {k: total * rooms[k] / room for k in held}
    return {k: share for k, share in shares.items() if abs(held[k] - share) < abs(held[k] - mean)}


_HINT_OF_DISKS = "the brokers are even. `bdops kafka disks` evens out the directories of each"


def _hint_of_directories(state: KafkaState) -> str:
    if any(d.moving_in for d in state.log_dirs or ()):
        return (
            f"moves between directories are under way: let them end first. If it is still uneven then: {_HINT_OF_DISKS}"
        )
    return _HINT_OF_DISKS


def _judge_skew(state: KafkaState, limits: Limits) -> Verdict:
    verdict = _skew(state, limits, frozenset())
    # Who still gets its replicas is not to be given others.
    late = catching_up(state) if verdict.findings else None
    return _skew(state, limits, late) if late else verdict


def _skew(state: KafkaState, limits: Limits, without: frozenset[int]) -> Verdict:
    names = instance_names(state)
    by_broker: dict[int, dict[str, int]] = defaultdict(dict)
    for d in state.log_dirs or ():
        if not d.error and d.broker not in without:
            by_broker[d.broker][d.path] = size_bytes(d)
    limit, floor = limits["skew"], limits["floor"].warning or 0
    findings = []
    totals = {b: sum(paths.values()) for b, paths in by_broker.items()}
    worst = 0.0
    rooms = {(d.broker, d.path): d.total_bytes or 0 for d in state.log_dirs or ()}
    of_brokers = {b: sum(rooms[b, path] for path in paths) for b, paths in by_broker.items()}
    by_rack = shares_by_rack(state, totals, partial(_bytes_by_factor, state))
    shares = _shares_by_room(totals, of_brokers) | by_rack
    for broker, percent in deviation_percent(totals, floor=floor, shares=shares).items():
        worst = max(worst, abs(percent))
        severity = limit.severity(abs(percent))
        if severity is not Severity.OK:
            mean = f"the mean of {format_size(sum(totals.values()) / len(totals))}"
            whose = (
                "its rack's share" if shares.get(broker) == by_rack.get(broker) else "its share by the size of disks"
            )
            share = f"{whose} of {format_size(shares[broker])}" if broker in shares else mean
            detail = f"{format_size(totals[broker])}, {percent:+.0f} % off {share}"
            findings.append(
                Finding(f"broker {broker_label(broker, names)}", severity, detail, blamed_instances((broker,), names))
            )
    brokers_are_even = not findings
    for broker, paths in by_broker.items():
        by_size = _shares_by_room(paths, {path: rooms[broker, path] for path in paths})
        for path, percent in deviation_percent(paths, floor=floor, shares=by_size).items():
            worst = max(worst, abs(percent))
            severity = limit.severity(abs(percent))
            if severity is not Severity.OK:
                share = "its share by the size of disks" if path in by_size else "the mean of this broker's directories"
                detail = f"{format_size(paths[path])}, {percent:+.0f} % off {share}"
                findings.append(
                    Finding(
                        f"{broker_label(broker, names)}:{path}", severity, detail, blamed_instances((broker,), names)
                    )
                )
    summary = f"bytes differ from the mean by up to {worst:.0f} %" if worst else "bytes are spread evenly"
    return Verdict(
        summary + missing_servers_note(state, "log_dirs"),
        tuple(findings),
        (limit.metric(round(worst, 1), "disk_skew"),),
        hint=_hint_of_directories(state) if findings and brokers_are_even else None,
    )


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_LOG_DIR_OFFLINE",
        _judge_offline,
        needs=("log_dirs",),
        uses=("brokers", "topics"),
        thresholds=(Threshold("full", "%", 90, None),),
    ),
    Check(
        "KAFKA_DISK_USE",
        _judge_use,
        needs=("log_dirs",),
        uses=("largest_logs", "topic_configs", "topics"),
        thresholds=(Threshold("used", "%", 80, 90),),
    ),
    Check(
        "KAFKA_DISK_SKEW",
        _judge_skew,
        needs=("log_dirs",),
        uses=("topics", "brokers"),
        thresholds=(Threshold("skew", "%", 50, None), Threshold("floor", "bytes", 1 << 30, None)),
    ),
)
