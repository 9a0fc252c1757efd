"""Plan, perform and undo a reset of a group's offsets."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bdops.components.kafka.client import groups
from bdops.components.kafka.facts.topic_ids import require_same_ids, topic_ids
from bdops.components.kafka.operations.offsets.commit import commit, log_bounds, partition_counts
from bdops.components.kafka.operations.offsets.plan import (
    GroupOffsets,
    Position,
    Reset,
    offsets_before,
    partitions,
    reset_targets,
    undo_targets,
)
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.components.kafka.snapshots.queries import describe_topics
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.errors import OperationFailed

if TYPE_CHECKING:
    from bdops.core.model import Deployment
    from bdops.core.plan import Step, Target
    from bdops.plugin.driver import ActionContext

TIMEOUT_S = 30.0


def plan_reset(deployment: Deployment, group: str, position: Position, wanted: Sequence[str]) -> tuple[Target, ...]:
    """Plan from the group's current offsets and logs. Raises what `reset_targets` does, or Unreachable."""
    deadline = time.monotonic() + request_timeout(TIMEOUT_S)
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        topics = brokers.any(describe_topics, deadline)
        current = fetch_group(brokers, group, topics, deadline)
        if position.kind == "group":
            current = replace(current, source_offsets=fetch_group(brokers, position.group, topics, deadline).committed)
        chosen = partitions(current, group, wanted)
        starts, ends = log_bounds(brokers, topics, chosen, deadline)
        since = {}
        if position.kind == "time":
            since = brokers.first_since(topics, dict.fromkeys(chosen, position.value), ends, deadline)
    return reset_targets(group, position, chosen, replace(current, starts=starts, ends=ends, since=since))


def plan_undo(deployment: Deployment, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Plan the return to the offsets that groups had before these steps."""
    targets: tuple[Target, ...] = ()
    for group, (offsets, ids) in offsets_before(steps).items():
        deadline = time.monotonic() + request_timeout(TIMEOUT_S)
        with opened_brokers(deployment, TIMEOUT_S) as brokers:
            topics = brokers.any(describe_topics, deadline)
            current = fetch_group(brokers, group, topics, deadline)
            starts, ends = log_bounds(brokers, topics, offsets, deadline)
        targets += undo_targets(group, offsets, ids, replace(current, starts=starts, ends=ends))
    return targets


def fetch_group(brokers: Brokers, group: str, topics: Mapping[str, Any], deadline: float) -> GroupOffsets:
    """Fetch a group and its offsets from its coordinator."""
    coordinator, connection = brokers.coordinator(group, deadline)
    known = {g.name: g for g in groups.list_groups(connection, coordinator, deadline)}
    offsets, failed = groups.committed_offsets(connection, [group], deadline)
    if group in failed:
        raise OperationFailed(f"cannot read the offsets of group {group}: {failed[group]}", where=group)
    return GroupOffsets(
        group=known.get(group), committed=offsets[group], topics=partition_counts(topics), topic_ids=topic_ids(topics)
    )


def reset(deployment: Deployment, step: Step, context: ActionContext) -> None:
    """Commit the step's offsets."""
    args = step_arguments(step, Reset)
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        require_same_ids(
            args.topic_ids, topic_ids(brokers.any(describe_topics, time.monotonic() + request_timeout(TIMEOUT_S)))
        )
        commit(
            brokers,
            args.group,
            args.offsets,
            context.say,
            time.monotonic() + min(request_timeout(TIMEOUT_S), context.timeout_s),
        )
