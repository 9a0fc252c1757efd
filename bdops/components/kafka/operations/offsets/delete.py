"""Plan, gate and perform the deletion of a group's offsets."""

from __future__ import annotations

import time
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from kafka.protocol.admin import DeleteGroupsRequest
from kafka.protocol.consumer import OffsetDeleteRequest

from bdops.components.kafka.client import groups
from bdops.components.kafka.client.connection import Connection, raise_for
from bdops.components.kafka.operations.offsets.plan import Deletion, GroupOffsets, deletion_obstacles, deletion_targets
from bdops.components.kafka.operations.offsets.reset import TIMEOUT_S, fetch_group
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.components.kafka.snapshots.queries import describe_topics
from bdops.components.kafka.state import by_topic
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.errors import OperationFailed

if TYPE_CHECKING:
    from bdops.core.gate import Reason
    from bdops.core.model import Deployment
    from bdops.core.plan import Step, Target
    from bdops.plugin.driver import ActionContext

_GONE = {3, 69}
"""UNKNOWN_TOPIC_OR_PARTITION and GROUP_ID_NOT_FOUND, which mean that the offsets are already gone."""
_GROUP_ACTIVE = {68, 86}
"""NON_EMPTY_GROUP, GROUP_SUBSCRIBED_TO_TOPIC."""


def plan_deletion(deployment: Deployment, group: str, wanted: Sequence[str]) -> tuple[Target, ...]:
    """Plan from the group's current offsets. Raises UsageError, or Refused if the server is too old."""
    deadline = time.monotonic() + request_timeout(TIMEOUT_S)
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        if wanted:
            brokers.require(OffsetDeleteRequest, "to delete the offsets of single topics", since="2.4")
        else:
            brokers.require(DeleteGroupsRequest, "to delete a group", since="1.1")
        current = fetch_group(brokers, group, brokers.any(describe_topics, deadline), deadline)
    return deletion_targets(group, wanted, current)


def obstacles(deployment: Deployment, steps: Sequence[Step]) -> tuple[Reason, ...]:
    """Check whether the group is active. Raises Unreachable if its coordinator does not respond."""
    deletions = [step_arguments(step, Deletion) for step in steps]
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        current = {name: _with_subscriptions(brokers, name) for name in {d.group for d in deletions}}
    return tuple(reason for d in deletions for reason in deletion_obstacles(d, current[d.group]))


def _with_subscriptions(brokers: Brokers, group: str) -> GroupOffsets:
    deadline = time.monotonic() + request_timeout(TIMEOUT_S)
    current = fetch_group(brokers, group, {}, deadline)
    if current.group is None or not current.group.has_members:
        return current
    members = groups.fetch_members(brokers.coordinator(group, deadline)[1], current.group, deadline)
    if not members or any(m.topics is None for m in members):
        return current
    return replace(current, subscribed=frozenset(topic for m in members for topic in m.topics or ()))


def delete(deployment: Deployment, step: Step, context: ActionContext) -> None:
    """Delete the step's offsets. Raises OperationFailed (GROUP_HAS_MEMBERS), NotAuthorised or Unreachable."""
    args = step_arguments(step, Deletion)
    deadline = time.monotonic() + min(request_timeout(TIMEOUT_S), context.timeout_s)
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        _, connection = brokers.coordinator(args.group, deadline)
        codes = _delete_group(connection, args, deadline) if args.whole else _delete_offsets(connection, args, deadline)
    for code in set(codes) - _GONE:
        if code in _GROUP_ACTIVE:
            raise OperationFailed(
                f"group {args.group} has members, so its offsets were not deleted",
                where=args.group,
                hint="Stop its clients first.",
                code="GROUP_HAS_MEMBERS",
            )
        needs = f"Delete on group {args.group}" + ("" if args.whole else ", or Read on the topic")
        raise_for(code, None, f"delete the offsets of group {args.group}", needs=needs)


def _delete_group(connection: Connection, args: Deletion, deadline: float) -> Iterable[int]:
    response = connection.call(DeleteGroupsRequest(groups_names=[args.group]), deadline=deadline)
    return [result.error_code for result in response.results]


def _delete_offsets(connection: Connection, args: Deletion, deadline: float) -> Iterable[int]:
    entry = OffsetDeleteRequest.OffsetDeleteRequestTopic
    topics = [
        entry(name=topic, partitions=[entry.OffsetDeleteRequestPartition(partition_index=n) for n, _ in partitions])
        for topic, partitions in by_topic(args.previous).items()
    ]
    response = connection.call(OffsetDeleteRequest(group_id=args.group, topics=topics), deadline=deadline)
    return [response.error_code, *(p.error_code for topic in response.topics for p in topic.partitions)]
