"""Choose the offsets that a restore commits for each consumer group."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from bdops.components.kafka.snapshots.content import Metadata
from bdops.components.kafka.snapshots.selection import Selection
from bdops.components.kafka.state import split_partition


@dataclass(frozen=True, slots=True, kw_only=True)
class Logs:
    """The current start and end offset of each log, and the offsets looked up by timestamp."""

    ranges: Mapping[str, tuple[int, int]] = field(default_factory=dict)
    by_time: Mapping[tuple[str, str], int] = field(default_factory=dict)
    """The offset of the first record at or after the saved timestamp, by (group, partition)."""


def timestamps_to_look_up(snapshot: Metadata, live: Metadata, selection: Selection) -> dict[str, dict[str, int]]:
    """Return the timestamps (ms) to look up, by group and partition.

    A group that had consumed everything has no record timestamp, so it uses the time of the snapshot.
    """
    result: dict[str, dict[str, int]] = {}
    for group, body in snapshot.part("groups").items():
        for name, entry in body["offsets"].items():
            if not _uses_timestamp(snapshot, live, selection, name):
                continue
            time_ms = entry.get("timestamp_ms")
            if time_ms is None and entry["offset"] == entry.get("log_end"):
                time_ms = int(snapshot.taken_at.timestamp() * 1000)
            if time_ms is not None:
                result.setdefault(group, {})[name] = time_ms
    return result


def _uses_timestamp(snapshot: Metadata, live: Metadata, selection: Selection, partition: str) -> bool:
    if selection.offsets == "auto":
        topic, _ = split_partition(partition)
        old, new = snapshot.part("topics").get(topic), live.part("topics").get(topic)
        return new is not None and (old is None or old["id"] != new["id"])
    return selection.offsets == "timestamp"


def restored_offsets(
    snapshot: Metadata, live: Metadata, selection: Selection, group: str, logs: Logs
) -> tuple[dict[str, int], list[str]]:
    """Return the offsets to commit for a group, and the partitions for which none could be determined."""
    result: dict[str, int] = {}
    unknown = []
    for name, entry in sorted(snapshot.part("groups")[group]["offsets"].items()):
        if not selection.has_topic(split_partition(name)[0]):
            continue
        if _is_created_by_restore(snapshot, live, selection, name):
            result[name] = 0
            continue
        log_range = logs.ranges.get(name)
        by_time = _uses_timestamp(snapshot, live, selection, name)
        offset = logs.by_time.get((group, name)) if by_time else entry["offset"]
        if log_range is None or offset is None or offset > log_range[1]:
            unknown.append(name)
        else:
            result[name] = max(offset, log_range[0])
    return result, unknown


def valid_offsets(live: Metadata, committed: Mapping[str, int], logs: Logs) -> set[str]:
    """Return the partitions whose committed offset is still usable: the topic exists, and its log is not shorter."""
    return {
        partition
        for partition, offset in committed.items()
        if split_partition(partition)[0] in live.part("topics") and offset <= logs.ranges.get(partition, (0, offset))[1]
    }


def _is_created_by_restore(snapshot: Metadata, live: Metadata, selection: Selection, partition: str) -> bool:
    """Return whether this restore creates the topic. Groups then start at 0, regardless of `auto.offset.reset`."""
    topic, _ = split_partition(partition)
    body = snapshot.part("topics").get(topic)
    is_restored = body is not None and not body["internal"] and "topics" in selection.parts
    return is_restored and topic not in live.part("topics") and selection.offsets != "offset"
