"""Requests about consumer groups.

Every `deadline` is a time.monotonic() value. All functions raise Unreachable, NotAuthorised or OperationFailed.
"""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from kafka.protocol.admin import DescribeClusterRequest, DescribeGroupsRequest, ListGroupsRequest
from kafka.protocol.consumer import OffsetFetchRequest
from kafka.protocol.consumer.metadata import ConsumerProtocolAssignment, ConsumerProtocolSubscription
from kafka.protocol.metadata import MetadataRequest

from bdops.components.kafka.client.connection import Connection, missing_acl_error, raise_for
from bdops.components.kafka.client.messages import ConsumerGroupDescribeRequest
from bdops.components.kafka.client.queries import DESCRIBE_CLUSTER, error_name, fetch_metadata
from bdops.components.kafka.state import UNKNOWN_GROUP_STATE, Group, partition_name, split_partition

_GROUP_NOT_AUTHORISED = 30
_LOADING, _LOADING_S = 14, 4.0
"""COORDINATOR_LOAD_IN_PROGRESS, and how long to retry after it."""
_DESCRIBE = 8
"""The code of AclOperation.DESCRIBE (KIP-430)."""


def list_groups(connection: Connection, broker: int, deadline: float, *, with_share: bool = False) -> tuple[Group, ...]:
    """Return the consumer and Streams groups that this broker coordinates, and optionally its share groups.

    Raises NotAuthorised if some groups may be hidden.
    """
    require_all_groups_visible(connection, deadline)
    return _visible_groups(connection, broker, deadline, with_share=with_share)


def require_all_groups_visible(connection: Connection, deadline: float) -> None:
    """Raise NotAuthorised unless the user may describe the cluster. Other users get a silently shortened list."""
    allowed = allowed_on_cluster(connection, deadline)
    if allowed is not None and _DESCRIBE not in allowed:
        raise missing_acl_error("some groups may be hidden", DESCRIBE_CLUSTER, code="KAFKA_GROUPS_HIDDEN")


def _visible_groups(
    connection: Connection, broker: int, deadline: float, *, with_share: bool = False
) -> tuple[Group, ...]:
    request = ListGroupsRequest(states_filter=[], types_filter=[])
    retry_until = min(time.monotonic() + _LOADING_S, deadline - 1)
    while (response := connection.call(request, deadline=deadline)).error_code == _LOADING:
        if time.monotonic() > retry_until:
            break
        time.sleep(0.2)
    raise_for(response.error_code, None, "list groups", needs=DESCRIBE_CLUSTER)
    return tuple(
        Group(
            name=g.group_id,
            state=g.group_state or UNKNOWN_GROUP_STATE,
            type=(g.group_type or "classic").lower(),
            coordinator=broker,
            protocol=g.protocol_type,
        )
        for g in response.groups
        # Connect and the schema registry use groups without offsets; share groups keep theirs elsewhere.
        if g.protocol_type in ("", "consumer", "streams", "share") and (with_share or g.protocol_type != "share")
    )


def allowed_on_cluster(connection: Connection, deadline: float) -> Collection[int] | None:
    """Return the user's authorized operations on the cluster, or None before Kafka 2.3."""
    if connection.supports(DescribeClusterRequest):
        request = DescribeClusterRequest(include_cluster_authorized_operations=True)
        operations: Collection[int] | None = connection.call(request, deadline=deadline).authorized_operations
    elif connection.supports(MetadataRequest, 8):
        operations = fetch_metadata(connection, deadline, operations=True).authorized_operations
    else:
        operations = None
    return operations


def committed_offsets(
    connection: Connection, groups: Iterable[str], deadline: float
) -> tuple[dict[str, dict[str, int]], dict[str, str]]:
    """Return the committed offsets by group and partition, and the errors of the groups that failed.

    This takes one request, or one per group before Kafka 3.0 (KIP-709).
    """
    entry = OffsetFetchRequest.OffsetFetchRequestGroup
    offsets: dict[str, dict[str, int]] = {}
    failed: dict[str, str] = {}
    names = list(groups)
    if not names:
        return offsets, failed
    if connection.supports(OffsetFetchRequest, 8):
        request = OffsetFetchRequest(groups=[entry(group_id=name, topics=None, version=9) for name in names])
        # Version 10 identifies topics only by ID (KIP-848).
        results = {a.group_id: a for a in connection.call(request, deadline=deadline, max_version=9).groups}
    else:
        results = {
            name: connection.call(OffsetFetchRequest(group_id=name, topics=None), deadline=deadline) for name in names
        }
    for group in names:
        result = results.get(group)
        if result is None:
            failed[group] = "missing from the server's response"
        elif result.error_code:
            lacks = "; the user lacks Describe on all groups" if result.error_code == _GROUP_NOT_AUTHORISED else ""
            failed[group] = f"{error_name(result.error_code)}{lacks}"
        else:
            offsets[group] = _offsets(result)
    return offsets, failed


def fetch_groups(
    connection: Connection, broker: int, deadline: float, *, known_visible: bool = False
) -> tuple[tuple[Group, ...], dict[str, dict[str, int]], dict[str, str]]:
    """Return a coordinator's groups, their committed offsets, and the errors by group.

    Set `known_visible` if `require_all_groups_visible` has passed. Its response lists every broker, so it is expensive.
    """
    groups = (_visible_groups if known_visible else list_groups)(connection, broker, deadline)
    return groups, *committed_offsets(connection, [g.name for g in groups], deadline)


def unconsumed_topics(
    connection: Connection, groups: Mapping[Group, Collection[str]], deadline: float
) -> dict[str, tuple[str, ...]]:
    """Return which of the given topics no member consumes, for each stable group."""
    topics = {g.name: names for g, names in groups.items()}
    return {
        group: _unconsumed(set(topics[group]), members) for group, members in _assignments(connection, groups, deadline)
    }


def unassigned_partitions(
    connection: Connection, groups: Mapping[Group, Collection[str]], deadline: float
) -> dict[str, tuple[str, ...]]:
    """Return which of the given partitions are unassigned although their topic is consumed, for each stable group."""
    partitions = {g.name: names for g, names in groups.items()}
    result = {}
    for group, members in _assignments(connection, groups, deadline):
        assigned: dict[str, set[int]] = defaultdict(set)
        for assignment in members:
            for topic, numbers in assignment:
                assigned[topic].update(numbers)
        wanted = sorted(map(split_partition, partitions[group]))
        result[group] = tuple(partition_name(t, n) for t, n in wanted if assigned.get(t) and n not in assigned[t])
    return result


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A group member. `instance` is its group.instance.id.

    `topics` (the subscription) and `partitions` are None if unknown, as during a rebalance.
    """

    id: str
    client: str
    host: str
    instance: str | None = None
    topics: tuple[str, ...] | None = None
    partitions: tuple[str, ...] | None = None


def fetch_members(connection: Connection, group: Group, deadline: float) -> tuple[Member, ...] | None:
    """Query a group's coordinator for its members. Return None for Streams groups (KIP-1071)."""
    if group.type == "classic":
        request = DescribeGroupsRequest(groups=[group.name])
    elif group.type == "consumer":
        request = ConsumerGroupDescribeRequest(group_ids=[group.name])
    else:
        return None
    (description,) = connection.call(request, deadline=deadline).groups
    action = f"describe group {group.name}"
    raise_for(description.error_code, description.error_message, action, needs=f"Describe on group {group.name}")
    if group.type == "classic":
        return tuple(_classic_member(m, stable=description.group_state == "Stable") for m in description.members)
    return tuple(map(_consumer_member, description.members))


def _classic_member(member: Any, *, stable: bool) -> Member:
    subscription = (
        ConsumerProtocolSubscription.decode(member.member_metadata).topics if member.member_metadata else None
    )
    return Member(
        id=member.member_id,
        client=member.client_id,
        host=member.client_host.removeprefix("/"),
        instance=member.group_instance_id,
        topics=None if subscription is None else tuple(subscription),
        partitions=_names(_decode_assignment(member.member_assignment)) if stable else None,
    )


def _consumer_member(member: Any) -> Member:
    assignment = [(t.topic_name, t.partitions) for t in member.assignment.topic_partitions]
    return Member(
        id=member.member_id,
        client=member.client_id,
        host=member.client_host.removeprefix("/"),
        instance=member.instance_id,
        # Only the coordinator knows which topics a pattern matches.
        topics=None if member.subscribed_topic_regex else tuple(member.subscribed_topic_names),
        partitions=_names(assignment),
    )


def _names(assignment: Assignment) -> tuple[str, ...]:
    return tuple(partition_name(topic, n) for topic, numbers in assignment for n in numbers)


Assignment = Iterable[tuple[str, Collection[int]]]
"""A member's topics, each with its partition numbers."""


def _assignments(
    connection: Connection, groups: Iterable[Group], deadline: float
) -> Iterator[tuple[str, Iterator[Assignment]]]:
    """Yield the members' assignments of each stable group."""
    classic = [g.name for g in groups if g.type == "classic"]
    newer = [g.name for g in groups if g.type == "consumer"]
    if classic:
        for group in connection.call(DescribeGroupsRequest(groups=classic), deadline=deadline).groups:
            if not group.error_code and group.group_state == "Stable" and group.protocol_type == "consumer":
                yield group.group_id, (_decode_assignment(m.member_assignment) for m in group.members)
    if newer:
        for group in connection.call(ConsumerGroupDescribeRequest(group_ids=newer), deadline=deadline).groups:
            if not group.error_code and group.group_state == "Stable":
                yield (
                    group.group_id,
                    ([(t.topic_name, t.partitions) for t in m.assignment.topic_partitions] for m in group.members),
                )


def _unconsumed(topics: set[str], members: Iterable[Assignment]) -> tuple[str, ...]:
    """Return the topics that no member consumes. This stops early, because the first member usually has them all."""
    left = set(topics)
    for assignment in members:
        left.difference_update(topic for topic, _ in assignment)
        if not left:
            break
    return tuple(sorted(left))


def _decode_assignment(assignment: bytes) -> Assignment:
    """Decode a ConsumerProtocolAssignment."""
    if not assignment:
        return ()
    return [
        (entry.topic, entry.partitions) for entry in ConsumerProtocolAssignment.decode(assignment).assigned_partitions
    ]


def _offsets(result: Any) -> dict[str, int]:
    return {
        partition_name(t.name, p.partition_index): p.committed_offset
        for t in result.topics
        for p in t.partitions
        if not p.error_code and p.committed_offset >= 0
    }
