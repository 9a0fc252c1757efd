"""Whether old records leave the logs that take the most room: asked of the live cluster, in few requests.

Kafka deletes whole segments, from the oldest on, and only one whose newest record is older than retention.ms. So the
offset of the first record that may stay tells how much should be gone; and one record with a time in the future keeps
its segment, and all later ones.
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
"""Of so many topics one partition is looked at. A disk that fills up is filled by one of these."""
_OF_A_DIR = 200
MIN_BYTES = 1 << 30
"""Smaller logs fill no disk."""

_HOUR_MS = 3_600_000
_DAY_MS = 24 * _HOUR_MS
_OF_TIERS = (queries.EARLIEST_LOCAL, queries.LATEST_TIERED)
Ask = Callable[[Mapping[str, int]], Mapping[str, tuple[int, int]]]
"""Partition -> time in ms, to partition -> (offset, timestamp in ms), as `questions.offsets_at` answers."""


def largest(log_dirs: Iterable[LogDir], topics: Sequence[Topic]) -> dict[str, tuple[int, int]]:
    """The largest partitions, one of each topic, with their leader and what it holds in bytes."""
    sizes: dict[str, dict[int, int]] = defaultdict(dict)
    for d in log_dirs:
        for name, size in nlargest(_OF_A_DIR, d.replicas.items(), key=itemgetter(1)):
            if size >= MIN_BYTES:
                sizes[name][d.broker] = size
    wanted = {split_partition(name)[0] for name in sizes}
    found: dict[str, tuple[int, str, int]] = {}
    for topic in topics:
        for p in topic.partitions if topic.name in wanted else ():
            name = partition_name(topic.name, p.id)
            if p.leader in sizes.get(name, {}):
                found[topic.name] = max(found.get(topic.name, (0, "", 0)), (sizes[name][p.leader], name, p.leader))
    return {name: (leader, size) for size, name, leader in nlargest(MAX_LOGS, found.values())}


def overdue_after_ms(settings: Mapping[str, str]) -> int | None:
    """The age in ms at which a topic's records should be gone, with some patience; None where age deletes none.

    Copies in tiered storage are not asked for: looking for a time there costs a download.
    """
    kept = int(settings.get("retention.ms", -1))
    by_age = "delete" in settings.get("cleanup.policy", "delete") and kept > 0
    return kept + kept // 10 + _HOUR_MS if by_age and settings.get("remote.storage.enable") != "true" else None


def judged(
    sizes: Mapping[str, tuple[int, int]], configs: Mapping[str, Mapping[str, str]], ask: Ask, now_ms: int
) -> tuple[LargeLog, ...]:
    """The large logs, with how much of each should be gone."""
    settings = {name: dict(configs.get(split_partition(name)[0], {})) for name in sizes}
    limits = {name: after for name, mine in settings.items() if (after := overdue_after_ms(mine)) is not None}
    starts = ask(dict.fromkeys(limits, queries.EARLIEST)) if limits else {}
    # Between the two others: who answers these and not this has no record that may stay, and has not lost its leader.
    stays = ask({name: max(0, now_ms - limits[name]) for name in starts}) if starts else {}
    tiered = {name for name, mine in settings.items() if mine.get("remote.storage.enable") == "true"}
    ends = ask(dict.fromkeys({*limits, *tiered}, queries.LATEST)) if limits or tiered else {}
    known = starts.keys() & ends.keys()
    ahead = ask(dict.fromkeys(known, now_ms + _DAY_MS)) if known else {}

    on_disk = ask(dict.fromkeys(tiered, queries.EARLIEST_LOCAL)) if tiered else {}
    copied = ask(dict.fromkeys(on_disk, queries.LATEST_TIERED)) if on_disk else {}
    unknown = on_disk.keys() - copied.keys()
    begins = ask(dict.fromkeys(unknown, queries.EARLIEST)) if unknown else {}

    def uncopied(name: str) -> float | None:
        if name not in on_disk or name not in ends:
            return None
        first, end = on_disk[name][0], ends[name][0]
        if name not in copied and (name not in begins or begins[name][0] < first):
            # Right after an election the leader does not know yet what is copied, and tells of none.
            return None
        last = copied[name][0] if name in copied else first - 1
        return min(1.0, (end - last - 1) / (end - first)) if end > first else 0.0

    def overdue(name: str) -> float | None:
        if name not in known:
            return None
        start, end = starts[name][0], ends[name][0]
        return (stays.get(name, (end, 0))[0] - start) / (end - start) if end > start else 0.0

    return tuple(
        LargeLog(
            partition=name,
            broker=leader,
            size_bytes=size,
            settings=settings[name],
            overdue=overdue(name),
            ahead_until=_time(ahead[name][1]) if name in ahead else None,
            uncopied=uncopied(name),
        )
        for name, (leader, size) in sizes.items()
    )


def _time(ms: int) -> datetime:
    """Who sends microseconds means no year that there is."""
    try:
        return datetime.fromtimestamp(ms / 1000, UTC)
    except (ValueError, OverflowError, OSError):
        return datetime.max.replace(tzinfo=UTC)


def read_largest(
    of_broker: Mapping[int, Connection],
    log_dirs: Sequence[LogDir],
    topics: Sequence[Topic],
    deadline: float,
    left_s: float,
) -> tuple[LargeLog, ...]:
    """Ask the leaders of the largest logs. Raises the error of the first server that does not answer."""
    sizes = {name: found for name, found in largest(log_dirs, topics).items() if found[0] in of_broker}
    if not sizes:
        return ()
    names = {split_partition(name)[0] for name in sizes}
    leader, _ = next(iter(sizes.values()))
    configs = queries.storage_configs(of_broker[leader], names, deadline)

    def ask(times: Mapping[str, int]) -> Mapping[str, tuple[int, int]]:
        by_leader: dict[int, dict[str, int]] = defaultdict(dict)
        for name, at in times.items():
            leader = sizes[name][0]
            if at not in _OF_TIERS or queries.tells_of_tiers(of_broker[leader]):
                by_leader[leader][name] = at
        tasks: dict[str, Callable[[], Any]] = {
            str(n): partial(queries.offsets_at, of_broker[n], mine, deadline) for n, mine in by_leader.items()
        }
        answers = read_all(tasks, timeout_s=left_s / 4)
        if answers.unread:
            raise OperationFailed(next(iter(answers.unread.values())))
        return {name: at for part in answers.values.values() for name, at in part.items()}

    return judged(sizes, configs, ask, int(datetime.now(UTC).timestamp() * 1000))
