"""Disk usage of log directories, and logs that the cluster metadata does not account for."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping

from bdops.components.kafka.facts.cluster import partition_key, replica_counts
from bdops.components.kafka.state import INTERNAL_TOPICS, OFFSETS_TOPIC, KafkaState, LogDir, split_partition
from bdops.core.indexes import per_state

_METADATA_LOG = "__cluster_metadata-0"
"""The KRaft metadata log, which belongs to no topic."""


def size_bytes(log_dir: LogDir) -> int:
    """Return the size of all replicas in a directory, including future replicas."""
    return sum(log_dir.replicas.values()) + sum(log_dir.moving_in.values())


def used_percent(log_dir: LogDir) -> float | None:
    """Return how full the directory's volume is, or None if unknown. Brokers report it since 3.3 (KIP-827)."""
    if not log_dir.total_bytes or log_dir.usable_bytes is None:
        return None
    return 100.0 * (log_dir.total_bytes - log_dir.usable_bytes) / log_dir.total_bytes


@per_state
def stray_logs(state: KafkaState) -> Mapping[int, Mapping[str, int]]:
    """Return the sizes of the logs that brokers hold without being a replica, by broker and partition.

    To stay fast, this skips a broker that has no more logs than assigned replicas.
    """
    log_counts: Counter[int] = Counter()
    for log_dir in state.log_dirs or ():
        log_counts[log_dir.broker] += len(log_dir.replicas)
    suspects = {b for b, count in log_counts.items() if count > replica_counts(state)[b]}
    if not suspects:
        return {}
    assigned = {b: {_METADATA_LOG} for b in suspects}
    for topic, p in state.partitions():
        for broker in suspects.intersection(p.replicas):
            assigned[broker].add(partition_key(topic, p))
    strays: dict[int, dict[str, int]] = defaultdict(dict)
    for d in state.log_dirs or ():
        if d.broker in suspects:
            strays[d.broker].update((name, size) for name, size in d.replicas.items() if name not in assigned[d.broker])
    return dict(sorted(strays.items()))


def has_lost_metadata(state: KafkaState) -> bool:
    """Return whether brokers hold topics that the cluster has lost. The result is False without log directories.

    Nobody deletes __consumer_offsets, or all topics while every broker still holds some.
    """
    if not state.log_dirs or state.topics is None:
        return False
    known = {t.name for t in state.topics}
    # An empty log may belong to a topic that was created between the two requests.
    unknown = [
        {split_partition(name)[0] for name, size in logs.items() if size} - known for logs in stray_logs(state).values()
    ]
    if any(OFFSETS_TOPIC in topics for topics in unknown):
        return True
    brokers = {d.broker for d in state.log_dirs if not d.error}
    return known <= {*INTERNAL_TOPICS} and sum(map(bool, unknown)) == len(brokers) > 0
