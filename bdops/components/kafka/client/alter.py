"""Requests that change a Kafka cluster. Brokers forward most of them to the active controller.

Every `deadline` is a time.monotonic() value. All functions raise Unreachable, NotAuthorised or OperationFailed.
"""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import islice
from typing import TypeVar

from kafka.protocol.admin import (
    AlterPartitionReassignmentsRequest,
    AlterReplicaLogDirsRequest,
    ElectLeadersRequest,
    IncrementalAlterConfigsRequest,
)

from bdops.components.kafka.client.connection import Connection, raise_for
from bdops.components.kafka.client.messages import UnregisterBrokerRequest
from bdops.components.kafka.client.queries import fetch_replicas
from bdops.components.kafka.state import split_partition
from bdops.errors import OperationFailed

T = TypeVar("T")

BATCH = 500
"""The partitions per request. The controller writes one request as one batch of at most 10,000 records."""

ALTER_CLUSTER = "Alter on the cluster"

_PREFERRED, _UNCLEAN = 0, 1
_TOPIC = 2
"""The protocol's resource type."""
_SET, _DELETE = 0, 1
_UNKNOWN_TOPIC = 3
_NO_REPLICA = 9
_NO_REASSIGNMENT_IN_PROGRESS = 85
_BROKER_ID_NOT_REGISTERED = 102
_ELECTION_NOT_NEEDED = 84
_ELIGIBLE_LEADERS_NOT_AVAILABLE = 83
_PREFERRED_LEADER_NOT_AVAILABLE = 80


def reassign(
    connection: Connection, wanted: Mapping[str, Sequence[int] | None], deadline: float, *, same_factor: bool = False
) -> None:
    """Assign replicas to partitions. None cancels a running reassignment and keeps the old replicas (KIP-455).

    With `same_factor`, a change of the replication factor is rejected. A reordering takes effect immediately. Deleted
    partitions, and cancellations of finished reassignments, are skipped.
    """
    entry = AlterPartitionReassignmentsRequest.ReassignableTopic
    # Before Kafka 4.1 (KIP-860) the controller accepts any replication factor, so check it here.
    checked = connection.supports(AlterPartitionReassignmentsRequest, 1)
    for batch in _batches(sorted(wanted), BATCH):
        if same_factor and not checked:
            _require_same_factor(connection, {name: wanted[name] for name in batch}, deadline)
        topics = []
        for topic, numbers in _by_topic(batch).items():
            replicas = [(n, wanted[f"{topic}-{n}"]) for n in numbers]
            partitions = [
                entry.ReassignablePartition(partition_index=n, replicas=None if r is None else list(r))
                for n, r in replicas
            ]
            topics.append(entry(name=topic, partitions=partitions))
        request = AlterPartitionReassignmentsRequest(
            timeout_ms=_remaining_ms(deadline),
            allow_replication_factor_change=not (same_factor and checked),
            topics=topics,
        )
        response = connection.call(request, deadline=deadline)
        raise_for(response.error_code, response.error_message, "change replicas", needs=ALTER_CLUSTER)
        for result in response.responses:
            for p in result.partitions:
                name = f"{result.name}-{p.partition_index}"
                ignored = (_UNKNOWN_TOPIC, _NO_REASSIGNMENT_IN_PROGRESS) if wanted[name] is None else (_UNKNOWN_TOPIC,)
                if p.error_code not in ignored:
                    raise_for(p.error_code, p.error_message, f"change the replicas of {name}", needs=ALTER_CLUSTER)


def _require_same_factor(connection: Connection, wanted: Mapping[str, Sequence[int] | None], deadline: float) -> None:
    current = fetch_replicas(connection, {split_partition(name)[0] for name in wanted}, deadline)
    for name, replicas in wanted.items():
        if replicas is not None and name in current and len(replicas) != len(current[name]):
            raise OperationFailed(
                f"{name} now has {len(current[name])} replicas instead of {len(replicas)}, because another "
                f"client changed it",
                hint="Check it with `bdops kafka partitions`, then resume the job.",
            )


def alter_dirs(connection: Connection, wanted: Mapping[str, str], deadline: float) -> None:
    """Move replicas of the connected broker to these log directories. Deleted partitions are skipped.

    For a replica that it does not have yet, the broker remembers the directory until it stops (KIP-113).
    """
    by_path: dict[str, list[str]] = defaultdict(list)
    for partition, path in wanted.items():
        by_path[path].append(partition)
    entry = AlterReplicaLogDirsRequest.AlterReplicaLogDir
    request = AlterReplicaLogDirsRequest(
        dirs=[
            entry(
                path=path,
                topics=[
                    entry.AlterReplicaLogDirTopic(name=topic, partitions=numbers)
                    for topic, numbers in _by_topic(partitions).items()
                ],
            )
            for path, partitions in by_path.items()
        ]
    )
    response = connection.call(request, deadline=deadline)
    for topic in response.results:
        for p in topic.partitions:
            if p.error_code not in (_UNKNOWN_TOPIC, _NO_REPLICA):
                action = f"move {topic.topic_name}-{p.partition_index} to another log directory"
                raise_for(p.error_code, None, action, needs=ALTER_CLUSTER)


def unregister(connection: Connection, broker: int, deadline: float) -> None:
    """Unregister a stopped broker. This does nothing if it is already unregistered."""
    response = connection.call(UnregisterBrokerRequest(broker_id=broker), deadline=deadline)
    if response.error_code != _BROKER_ID_NOT_REGISTERED:
        raise_for(response.error_code, response.error_message, f"unregister broker {broker}", needs=ALTER_CLUSTER)


def elect_preferred(connection: Connection, partitions: Collection[str], deadline: float) -> tuple[str, ...]:
    """Elect the preferred leaders. Return the partitions whose preferred replica is not in sync."""
    unable = []
    for batch in _batches(sorted(partitions), BATCH):
        entry = ElectLeadersRequest.TopicPartitions
        request = ElectLeadersRequest(
            election_type=_PREFERRED,
            topic_partitions=[entry(topic=t, partitions=numbers) for t, numbers in _by_topic(batch).items()],
            timeout_ms=_remaining_ms(deadline),
        )
        response = connection.call(request, deadline=deadline)
        raise_for(response.error_code or 0, None, "elect preferred leaders", needs=ALTER_CLUSTER)
        for topic in response.replica_election_results:
            for p in topic.partition_result:
                name = f"{topic.topic}-{p.partition_id}"
                if p.error_code == _PREFERRED_LEADER_NOT_AVAILABLE:
                    unable.append(name)
                elif p.error_code not in (_ELECTION_NOT_NEEDED, _UNKNOWN_TOPIC):
                    raise_for(
                        p.error_code, p.error_message, f"elect the preferred leader of {name}", needs=ALTER_CLUSTER
                    )
    return tuple(unable)


def elect_unclean(connection: Connection, partition: str, deadline: float) -> None:
    """Elect the first live replica of an offline partition, even if it is out of sync (KIP-460, Kafka 2.4).

    This does nothing if the partition has a leader, was deleted or has no live replica.
    """
    topic, number = split_partition(partition)
    request = ElectLeadersRequest(
        election_type=_UNCLEAN,
        topic_partitions=[ElectLeadersRequest.TopicPartitions(topic=topic, partitions=[number])],
        timeout_ms=_remaining_ms(deadline),
    )
    response = connection.call(request, deadline=deadline)
    action = f"elect a leader of {partition}"
    raise_for(response.error_code or 0, None, action, needs=ALTER_CLUSTER)
    for p in (p for result in response.replica_election_results for p in result.partition_result):
        if p.error_code not in (_ELECTION_NOT_NEEDED, _UNKNOWN_TOPIC, _ELIGIBLE_LEADERS_NOT_AVAILABLE):
            raise_for(p.error_code, p.error_message, action, needs=ALTER_CLUSTER)


def set_configs(
    connection: Connection,
    kind: int,
    name: str,
    configs: Mapping[str, str | None],
    deadline: float,
    *,
    validate_only: bool = False,
) -> None:
    """Set dynamic settings, or delete those whose value is None. A deleted topic is skipped.

    `kind` is the resource type: 2 for a topic, 4 for a broker. A broker's name is its ID, and "" is the cluster-wide
    default.
    """
    resource = IncrementalAlterConfigsRequest.AlterConfigsResource
    request = IncrementalAlterConfigsRequest(
        resources=[
            resource(
                resource_type=kind,
                resource_name=name,
                configs=[
                    resource.AlterableConfig(name=key, config_operation=_DELETE if v is None else _SET, value=v)
                    for key, v in configs.items()
                ],
            )
        ],
        validate_only=validate_only,
    )
    response = connection.call(request, deadline=deadline)
    for result in response.responses:
        if kind == _TOPIC and result.error_code == _UNKNOWN_TOPIC:
            continue
        action = f"set {', '.join(configs)} of {name or 'all brokers'}"
        needs = f"AlterConfigs on {f'topic {name}' if kind == _TOPIC else 'the cluster'}"
        raise_for(result.error_code, result.error_message, action, needs=needs)


def _by_topic(partitions: Iterable[str]) -> Mapping[str, list[int]]:
    grouped: dict[str, list[int]] = defaultdict(list)
    for name in partitions:
        topic, number = split_partition(name)
        grouped[topic].append(number)
    return grouped


def _batches(items: Iterable[T], size: int) -> Iterator[list[T]]:
    rest = iter(items)
    while batch := list(islice(rest, size)):
        yield batch


def _remaining_ms(deadline: float) -> int:
    left_s = deadline - time.monotonic()
    if left_s <= 0:
        raise OperationFailed("the step timed out", code="ACT_TIMEOUT")
    return max(1, int(left_s * 1000))
