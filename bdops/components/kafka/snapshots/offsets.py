"""Where each group goes on after a restore. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from bdops.components.kafka.snapshots.content import Metadata
from bdops.components.kafka.snapshots.selection import Wish
from bdops.components.kafka.state import split_partition


@dataclass(frozen=True, slots=True, kw_only=True)
class Logs:
    """Where logs begin and end now, and which offset a time has, as asked of the live cluster."""

    ranges: Mapping[str, tuple[int, int]] = field(default_factory=dict)
    by_time: Mapping[tuple[str, str], int] = field(default_factory=dict)
    """(group, partition) -> offset of the first record that is not older than the time in the snapshot."""


def times_wanted(snapshot: Metadata, live: Metadata, wish: Wish) -> dict[str, dict[str, int]]:
    """By group and partition the time in ms whose offset is to be asked: offsets of another topic are others.

    What had no record behind it (all was read) has the time of the snapshot.
    """
    found: dict[str, dict[str, int]] = {}
    for group, body in snapshot.part("groups").items():
        for name, entry in body["offsets"].items():
            if not _by_time(snapshot, live, wish, name):
                continue
            time_ms = entry.get("timestamp_ms")
            if time_ms is None and entry["offset"] == entry.get("log_end"):
                time_ms = int(snapshot.taken_at.timestamp() * 1000)
            if time_ms is not None:
                found.setdefault(group, {})[name] = time_ms
    return found


def _by_time(snapshot: Metadata, live: Metadata, wish: Wish, partition: str) -> bool:
    if wish.offsets == "auto":
        topic, _ = split_partition(partition)
        old, new = snapshot.part("topics").get(topic), live.part("topics").get(topic)
        return new is not None and (old is None or old["id"] != new["id"])
    return wish.offsets == "timestamp"


def offsets_of(
    snapshot: Metadata, live: Metadata, wish: Wish, group: str, logs: Logs
) -> tuple[dict[str, int], list[str]]:
    """Where a group shall go on, and the partitions of which that is not known."""
    found: dict[str, int] = {}
    unknown = []
    for name, entry in sorted(snapshot.part("groups")[group]["offsets"].items()):
        if not wish.has_topic(split_partition(name)[0]):
            continue
        if _will_be_new(snapshot, live, wish, name):
            found[name] = 0
            continue
        range_ = logs.ranges.get(name)
        by_time = _by_time(snapshot, live, wish, name)
        offset = logs.by_time.get((group, name)) if by_time else entry["offset"]
        if range_ is None or offset is None or offset > range_[1]:
            unknown.append(name)
        else:
            found[name] = max(offset, range_[0])
    return found, unknown


def valid_offsets(live: Metadata, committed: Mapping[str, int], logs: Logs) -> set[str]:
    """Return the partitions whose committed offset is still usable: the topic exists, and its log is not shorter."""
    return {
        partition
        for partition, offset in committed.items()
        if split_partition(partition)[0] in live.part("topics") and offset <= logs.ranges.get(partition, (0, offset))[1]
    }


def _will_be_new(snapshot: Metadata, live: Metadata, wish: Wish, partition: str) -> bool:
    """Whether this restore makes its topic: there all is still to be read, whatever `auto.offset.reset` says."""
    topic, _ = split_partition(partition)
    body = snapshot.part("topics").get(topic)
    made = body is not None and not body["internal"] and "topics" in wish.parts
    return made and topic not in live.part("topics") and wish.offsets != "offset"
