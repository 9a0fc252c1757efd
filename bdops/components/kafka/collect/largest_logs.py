"""Check with a few requests whether retention works for the largest logs.

Kafka deletes whole segments, oldest first, once their newest record is older than retention.ms. The offset of the first
record within the retention therefore shows how much should be gone. One record with a future timestamp keeps its
segment and all later ones.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import UTC, datetime
from functools import partial
from heapq import nlargest
from operator import itemgetter
from typing import Any

from bdops.collect.parallel import read_all
from bdops.components.kafka.client import queries
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.state import LargeLog, LogDir, Topic, partition_name, split_partition
from bdops.errors import OperationFailed

MAX_LOGS = 20
"""The number of topics to examine. A disk that fills up is filled by one of the largest."""
_CANDIDATES_PER_DIR = 200
MIN_BYTES = 1 << 30

_HOUR_MS = 3_600_000
_DAY_MS = 24 * _HOUR_MS
_TIERED_TIMESTAMPS = (queries.EARLIEST_LOCAL, queries.LATEST_TIERED)
ListOffsets = Callable[[Mapping[str, int]], Mapping[str, tuple[int, int]]]
"""Maps partitions and times (ms) to offsets and timestamps, like `queries.offsets_at`."""


def largest(log_dirs: Iterable[LogDir], topics: Sequence[Topic]) -> dict[str, tuple[int, int]]:
    """Return the largest partition of each large topic, with its leader and size."""
    sizes: dict[str, dict[int, int]] = defaultdict(dict)
    for d in log_dirs:
        for name, size in nlargest(_CANDIDATES_PER_DIR, d.replicas.items(), key=itemgetter(1)):
            if size >= MIN_BYTES:
                sizes[name][d.broker] = size
    wanted = {split_partition(name)[0] for name in sizes}
    by_topic: dict[str, tuple[int, str, int]] = {}
    for topic in topics:
        for p in topic.partitions if topic.name in wanted else ():
            name = partition_name(topic.name, p.id)
            if p.leader in sizes.get(name, {}):
                by_topic[topic.name] = max(
                    by_topic.get(topic.name, (0, "", 0)), (sizes[name][p.leader], name, p.leader)
                )
    return {name: (leader, size) for size, name, leader in nlargest(MAX_LOGS, by_topic.values())}


def overdue_after_ms(settings: Mapping[str, str]) -> int | None:
    """Return the age at which a topic's records should be gone, with some slack, or None without time-based retention.

    Tiered topics are excluded, because a timestamp lookup in remote storage costs a download.
    """
    retention_ms = int(settings.get("retention.ms", -1))
    by_age = "delete" in settings.get("cleanup.policy", "delete") and retention_ms > 0
    return (
        retention_ms + retention_ms // 10 + _HOUR_MS
        if by_age and settings.get("remote.storage.enable") != "true"
        else None
    )


def measure_logs(
    sizes: Mapping[str, tuple[int, int]],
    configs: Mapping[str, Mapping[str, str]],
    list_offsets: ListOffsets,
    now_ms: int,
) -> tuple[LargeLog, ...]:
    """Measure how much of each large log is expired or awaits remote storage."""

    def lookup(times: Mapping[str, int]) -> Mapping[str, tuple[int, int]]:
        return list_offsets(times) if times else {}

    settings = {name: dict(configs.get(split_partition(name)[0], {})) for name in sizes}
    limits = {name: after for name, own in settings.items() if (after := overdue_after_ms(own)) is not None}
    tiered = {name for name, own in settings.items() if own.get("remote.storage.enable") == "true"}
    starts = lookup(dict.fromkeys(limits, queries.EARLIEST))
    # If the requests before and after this one succeed, a missing result means "all expired", not "no leader".
    retained = lookup({name: max(0, now_ms - limits[name]) for name in starts})
    ends = lookup(dict.fromkeys({*limits, *tiered}, queries.LATEST))
    overdue = {}
    for name in starts.keys() & ends.keys():
        start, end = starts[name][0], ends[name][0]
        overdue[name] = (retained.get(name, (end, 0))[0] - start) / (end - start) if end > start else 0.0
    ahead = lookup(dict.fromkeys(overdue, now_ms + _DAY_MS))
    uncopied = _uncopied_shares(tiered, ends, lookup)
    return tuple(
        LargeLog(
            partition=name,
            broker=leader,
            size_bytes=size,
            settings=settings[name],
            overdue=overdue.get(name),
            ahead_until=_time(ahead[name][1]) if name in ahead else None,
            uncopied=uncopied.get(name),
        )
        for name, (leader, size) in sizes.items()
    )


def _uncopied_shares(tiered: set[str], ends: Mapping[str, tuple[int, int]], lookup: ListOffsets) -> dict[str, float]:
    """Return the share of each local log that is not yet in remote storage, where that is known."""
    local_starts = lookup(dict.fromkeys(tiered, queries.EARLIEST_LOCAL))
    copied = lookup(dict.fromkeys(local_starts, queries.LATEST_TIERED))
    starts = lookup(dict.fromkeys(local_starts.keys() - copied.keys(), queries.EARLIEST))
    shares = {}
    for name in local_starts.keys() & ends.keys():
        first, end = local_starts[name][0], ends[name][0]
        if name not in copied and (name not in starts or starts[name][0] < first):
            # Right after an election, the leader does not yet know what has been copied.
            continue
        last = copied[name][0] if name in copied else first - 1
        shares[name] = min(1.0, (end - last - 1) / (end - first)) if end > first else 0.0
    return shares


def _time(ms: int) -> datetime:
    """Convert a timestamp. One in microseconds overflows, and becomes the latest possible time."""
    try:
        return datetime.fromtimestamp(ms / 1000, UTC)
    except (ValueError, OverflowError, OSError):
        return datetime.max.replace(tzinfo=UTC)


def read_largest(
    connections_by_id: Mapping[int, Connection],
    log_dirs: Sequence[LogDir],
    topics: Sequence[Topic],
    deadline: float,
    left_s: float,
) -> tuple[LargeLog, ...]:
    """Query the leaders of the largest logs. Raises the error of the first server that fails."""
    sizes = {name: entry for name, entry in largest(log_dirs, topics).items() if entry[0] in connections_by_id}
    if not sizes:
        return ()
    names = {split_partition(name)[0] for name in sizes}
    leader, _ = next(iter(sizes.values()))
    configs = queries.storage_configs(connections_by_id[leader], names, deadline)

    def list_offsets(times: Mapping[str, int]) -> Mapping[str, tuple[int, int]]:
        by_leader: dict[int, dict[str, int]] = defaultdict(dict)
        for name, at in times.items():
            leader = sizes[name][0]
            if at not in _TIERED_TIMESTAMPS or queries.reports_tiered_offsets(connections_by_id[leader]):
                by_leader[leader][name] = at
        tasks: dict[str, Callable[[], Any]] = {
            str(n): partial(queries.offsets_at, connections_by_id[n], times_by_name, deadline)
            for n, times_by_name in by_leader.items()
        }
        results = read_all(tasks, timeout_s=left_s / 4)
        if results.unread:
            raise OperationFailed(next(iter(results.unread.values())))
        return {name: at for part in results.values.values() for name, at in part.items()}

    return measure_logs(sizes, configs, list_offsets, int(datetime.now(UTC).timestamp() * 1000))
