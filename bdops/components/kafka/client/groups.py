"""What is asked of Kafka servers about consumer groups: one function a question, from a connection to plain state.

`deadline` is of time.monotonic() everywhere. All raise Unreachable, NotAuthorised or OperationFailed.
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

from bdops.components.kafka.client.connection import Connection, lacking, raise_for
from bdops.components.kafka.client.messages import ConsumerGroupDescribeRequest
from bdops.components.kafka.client.queries import DESCRIBE_CLUSTER, described_metadata, error_name
from bdops.components.kafka.state import UNTOLD, Group, partition_name, split_partition

_GROUP_NOT_AUTHORISED = 30
_LOADING, _LOADING_S = 14, 4.0
"""COORDINATOR_LOAD_IN_PROGRESS, of a broker that has just become one, and for how long it is asked again, in s."""
_DESCRIBE = 8
"""Of the operations that a server says are allowed (AclOperation; KIP-430)."""


def listed_groups(
    connection: Connection, broker: int, deadline: float, *, with_share: bool = False
) -> tuple[Group, ...]:
    """The groups with committed offsets of which this broker is the coordinator: consumer and Streams groups.

    `with_share` adds the share groups. Raises NotAuthorised when some may be hidden from us.
    """
    require_all_groups_visible(connection, deadline)
    return _visible_groups(connection, broker, deadline, with_share=with_share)


def require_all_groups_visible(connection: Connection, deadline: float) -> None:
    """Raise NotAuthorised unless we may describe the cluster. Other users get a silently shortened list of groups."""
    allowed = allowed_on_cluster(connection, deadline)
    if allowed is not None and _DESCRIBE not in allowed:
        raise lacking("groups may be hidden from us", DESCRIBE_CLUSTER, code="KAFKA_GROUPS_HIDDEN")


def _visible_groups(
    connection: Connection, broker: int, deadline: float, *, with_share: bool = False
) -> tuple[Group, ...]:
    request = ListGroupsRequest(states_filter=[], types_filter=[])
    patient_until = min(time.monotonic() + _LOADING_S, deadline - 1)
    while (response := connection.call(request, deadline=deadline)).error_code == _LOADING:
        if time.monotonic() > patient_until:
            break
        time.sleep(0.2)
    raise_for(response.error_code, None, "list groups", needs=DESCRIBE_CLUSTER)
    return tuple(
        Group(
            name=g.group_id,
            state=g.group_state or UNTOLD,
            type=(g.group_type or "classic").lower(),
            coordinator=broker,
            protocol=g.protocol_type,
        )
        for g in response.groups
        # Connect and the schema registry use groups without offsets; share groups keep theirs elsewhere.
        if g.protocol_type in ("", "consumer", "streams", "share") and (with_share or g.protocol_type != "share")
    )


def allowed_on_cluster(connection: Connection, deadline: float) -> Collection[int] | None:
    """The operations on the cluster that we may do; None from a server that does not tell (before Kafka 2.3)."""
    if connection.knows(DescribeClusterRequest):
        request = DescribeClusterRequest(include_cluster_authorized_operations=True)
        found: Collection[int] | None = connection.call(request, deadline=deadline).authorized_operations
    elif connection.knows(MetadataRequest, 8):
        found = described_metadata(connection, deadline, operations=True).authorized_operations
    else:
        found = None
    return found


def committed_offsets(
    connection: Connection, groups: Iterable[str], deadline: float
) -> tuple[dict[str, dict[str, int]], dict[str, str]]:
    """The committed offsets by group and partition, and why for the groups that failed.

    One request for all of them, or one for each before Kafka 3.0 (KIP-709).
    """
    entry = OffsetFetchRequest.OffsetFetchRequestGroup
    offsets: dict[str, dict[str, int]] = {}
    failed: dict[str, str] = {}
    names = list(groups)
    if not names:
        return offsets, failed
    if connection.knows(OffsetFetchRequest, 8):
        request = OffsetFetchRequest(groups=[entry(group_id=name, topics=None, version=9) for name in names])
        # Version 10 names topics by their ids alone (KIP-848).
        answers = {a.group_id: a for a in connection.call(request, deadline=deadline, max_version=9).groups}
    else:
        answers = {
            name: connection.call(OffsetFetchRequest(group_id=name, topics=None), deadline=deadline) for name in names
        }
    for group in names:
        answer = answers.get(group)
        if answer is None:
            failed[group] = "the server's answer has nothing about it"
        elif answer.error_code:
            lacks = "; the user lacks Describe on all groups" if answer.error_code == _GROUP_NOT_AUTHORISED else ""
            failed[group] = f"{error_name(answer.error_code)}{lacks}"
        else:
            offsets[group] = _offsets(answer)
    return offsets, failed


def groups_of(
    connection: Connection, broker: int, deadline: float, *, known_visible: bool = False
) -> tuple[tuple[Group, ...], dict[str, dict[str, int]], dict[str, str]]:
    """The groups of a coordinator, their committed offsets, and why there are none of some.

    `known_visible`: `require_all_groups_visible` has passed. Its response lists every broker, so ask it only once.
    """
    groups = (_visible_groups if known_visible else listed_groups)(connection, broker, deadline)
    return groups, *committed_offsets(connection, [g.name for g in groups], deadline)


def left_topics(
    connection: Connection, groups: Mapping[Group, Collection[str]], deadline: float
) -> dict[str, tuple[str, ...]]:
    """Which of some topics no member has a partition of, by group, where the group is stable and tells."""
    topics = {g.name: asked for g, asked in groups.items()}
    return {group: _without(set(topics[group]), members) for group, members in _members(connection, groups, deadline)}


def passed_over(
    connection: Connection, groups: Mapping[Group, Collection[str]], deadline: float
) -> dict[str, tuple[str, ...]]:
    """Which of some partitions no member has, while members have others of that topic; by group, as `left_topics`."""
    partitions = {g.name: asked for g, asked in groups.items()}
    found = {}
    for group, members in _members(connection, groups, deadline):
        held: dict[str, set[int]] = defaultdict(set)
        for mine in members:
            for topic, numbers in mine:
                held[topic].update(numbers)
        wanted = sorted(map(split_partition, partitions[group]))
        found[group] = tuple(partition_name(t, n) for t, n in wanted if held.get(t) and n not in held[t])
    return found


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A member of a group. `instance` is its group.instance.id, `topics` what it has subscribed to.

    `topics` and `partitions` are None where they are not told, as in the middle of a rebalance.
    """

    id: str
    client: str
    host: str
    instance: str | None = None
    topics: tuple[str, ...] | None = None
    partitions: tuple[str, ...] | None = None


def members_of(connection: Connection, group: Group, deadline: float) -> tuple[Member, ...] | None:
    """Asked of the group's coordinator. None of a group whose protocol bdops does not speak (Streams, KIP-1071)."""
    if group.type == "classic":
        request = DescribeGroupsRequest(groups=[group.name])
    elif group.type == "consumer":
        request = ConsumerGroupDescribeRequest(group_ids=[group.name])
    else:
        return None
    (told,) = connection.call(request, deadline=deadline).groups
    what = f"describe group {group.name}"
    raise_for(told.error_code, told.error_message, what, needs=f"Describe on group {group.name}")
    if group.type == "classic":
        return tuple(_classic_member(m, stable=told.group_state == "Stable") for m in told.members)
    return tuple(map(_newer_member, told.members))


def _classic_member(told: Any, *, stable: bool) -> Member:
    wants = ConsumerProtocolSubscription.decode(told.member_metadata).topics if told.member_metadata else None
    return Member(
        id=told.member_id,
        client=told.client_id,
        host=told.client_host.removeprefix("/"),
        instance=told.group_instance_id,
        topics=None if wants is None else tuple(wants),
        partitions=_names(_assigned(told.member_assignment)) if stable else None,
    )


def _newer_member(told: Any) -> Member:
    has = [(t.topic_name, t.partitions) for t in told.assignment.topic_partitions]
    return Member(
        id=told.member_id,
        client=told.client_id,
        host=told.client_host.removeprefix("/"),
        instance=told.instance_id,
        # Which topics a pattern means only the coordinator knows.
        topics=None if told.subscribed_topic_regex else tuple(told.subscribed_topic_names),
        partitions=_names(has),
    )


def _names(assignment: Assignment) -> tuple[str, ...]:
    return tuple(partition_name(topic, n) for topic, numbers in assignment for n in numbers)


Assignment = Iterable[tuple[str, Collection[int]]]
"""Topics with the numbers of the partitions that a member has."""


def _members(
    connection: Connection, groups: Iterable[Group], deadline: float
) -> Iterator[tuple[str, Iterator[Assignment]]]:
    """What each member has, of the groups that are stable and tell."""
    classic = [g.name for g in groups if g.type == "classic"]
    newer = [g.name for g in groups if g.type == "consumer"]
    if classic:
        for group in connection.call(DescribeGroupsRequest(groups=classic), deadline=deadline).groups:
            if not group.error_code and group.group_state == "Stable" and group.protocol_type == "consumer":
                yield group.group_id, (_assigned(m.member_assignment) for m in group.members)
    if newer:
        for group in connection.call(ConsumerGroupDescribeRequest(group_ids=newer), deadline=deadline).groups:
            if not group.error_code and group.group_state == "Stable":
                yield (
                    group.group_id,
                    ([(t.topic_name, t.partitions) for t in m.assignment.topic_partitions] for m in group.members),
                )


def _without(topics: set[str], members: Iterable[Assignment]) -> tuple[str, ...]:
    """The topics that nobody consumes. Members are looked at until each is found: mostly the first has them."""
    left = set(topics)
    for mine in members:
        left.difference_update(topic for topic, _ in mine)
        if not left:
            break
    return tuple(sorted(left))


def _assigned(assignment: bytes) -> Assignment:
    """An assignment as consumers encode it (ConsumerProtocolAssignment)."""
    if not assignment:
        return ()
    return [
        (entry.topic, entry.partitions) for entry in ConsumerProtocolAssignment.decode(assignment).assigned_partitions
    ]


def _offsets(answer: Any) -> dict[str, int]:
    return {
        partition_name(t.name, p.partition_index): p.committed_offset
        for t in answer.topics
        for p in t.partitions
        if not p.error_code and p.committed_offset >= 0
    }
