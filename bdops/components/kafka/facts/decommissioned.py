"""The brokers that `kafka decommission` has removed, recorded in the state directory.

Kafka keeps no trace of an unregistered broker. Without the record, one that is still in the inventory looks like a
new broker that fails to start.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

import orjson

from bdops.components.kafka.collect.history import history_file
from bdops.components.kafka.facts.cluster import replica_counts
from bdops.components.kafka.state import KafkaState
from bdops.errors import Unreachable
from bdops.storage.atomic import atomic_replace

VERSION = 1


def record(cluster: str, cluster_id: str, instance: str, broker: int) -> None:
    """Add a broker to the record. Raises OSError."""
    path = _path(cluster, cluster_id, broker)
    path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    with atomic_replace(path) as file:
        file.write(orjson.dumps({"version": VERSION, "instance": instance, "broker": broker}))


def recorded(cluster: str, cluster_id: str) -> dict[str, int]:
    """Return the broker IDs by instance. A damaged or newer file is ignored, so its broker counts as missing."""
    brokers = {}
    directory = _path(cluster, cluster_id, 0).parent
    for path in directory.glob("*.json"):
        try:
            entry = orjson.loads(path.read_bytes())
            if entry["version"] == VERSION:
                brokers[entry["instance"]] = int(entry["broker"])
        except (OSError, ValueError, KeyError, TypeError):
            continue
    return brokers


def with_decommissioned(state: KafkaState, brokers: Mapping[str, int]) -> KafkaState:
    """Mark those recorded brokers that are still gone, and drop the errors of the requests that they did not answer."""
    if state.brokers is None:
        return state
    unreachable = {s.name for s in state.servers or () if s.error_code == Unreachable.default_code}
    gone = {
        s.name: number
        for s in state.expected or ()
        if (number := brokers.get(s.name)) is not None
        and s.name in unreachable
        and s.node_id in (None, number)
        and not _is_member(state, number)
    }
    if not gone:
        return state
    return replace(
        state,
        decommissioned=tuple(gone),
        expected=tuple(replace(s, node_id=gone.get(s.name, s.node_id)) for s in state.expected or ()),
        unread={key: why for key, why in state.unread.items() if key.partition("/")[2] not in gone},
        logs=state.logs and tuple(log for log in state.logs if log.name not in gone),
    )


def _is_member(state: KafkaState, number: int) -> bool:
    """Return whether the cluster still counts on this ID, as a broker or as a voter."""
    voters = state.quorum.voters if state.quorum else ()
    return number in {b.id for b in state.brokers or ()} | {v.id for v in voters} or number in replica_counts(state)


def _path(cluster: str, cluster_id: str, broker: int) -> Path:
    return history_file(cluster, cluster_id).with_suffix(".decommissioned") / f"{broker}.json"
