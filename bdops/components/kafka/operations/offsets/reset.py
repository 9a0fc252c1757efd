"""A reset of a group's offsets, and its way back: what is asked of the brokers, and the plan made of it."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bdops.components.kafka.client import groups
from bdops.components.kafka.facts.topic_ids import require_same_ids, topic_ids
from bdops.components.kafka.operations.offsets.commit import commit, counts, logs
from bdops.components.kafka.operations.offsets.plan import (
    Now,
    Place,
    Reset,
    back_targets,
    offsets_before,
    partitions,
    reset_targets,
)
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.components.kafka.snapshots.queries import described_topics
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.errors import OperationFailed

if TYPE_CHECKING:
    from bdops.core.model import Deployment
    from bdops.core.plan import Step, Target
    from bdops.plugin.driver import ActionContext

ASK_S = 30.0


def plan_reset(deployment: Deployment, group: str, place: Place, wanted: Sequence[str]) -> tuple[Target, ...]:
    """Ask where the group and its logs are now, and plan. Raises what `reset_targets` does, Unreachable and more."""
    deadline = time.monotonic() + request_timeout(ASK_S)
    with opened_brokers(deployment, ASK_S) as brokers:
        topics = brokers.any(described_topics, deadline)
        now = group_now(brokers, group, topics, deadline)
        if place.kind == "group":
            now = replace(now, of_other=group_now(brokers, place.group, topics, deadline).committed)
        chosen = partitions(now, group, wanted)
        starts, ends = logs(brokers, topics, chosen, deadline)
        since = {}
        if place.kind == "time":
            since = brokers.first_since(topics, dict.fromkeys(chosen, place.value), ends, deadline)
    return reset_targets(group, place, chosen, replace(now, starts=starts, ends=ends, since=since))


def plan_back(deployment: Deployment, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Targets that give groups the offsets back that they had before these steps, as far as their records are there."""
    found: tuple[Target, ...] = ()
    for group, (offsets, ids) in offsets_before(steps).items():
        deadline = time.monotonic() + request_timeout(ASK_S)
        with opened_brokers(deployment, ASK_S) as brokers:
            topics = brokers.any(described_topics, deadline)
            now = group_now(brokers, group, topics, deadline)
            starts, ends = logs(brokers, topics, offsets, deadline)
        found += back_targets(group, offsets, ids, replace(now, starts=starts, ends=ends))
    return found


def group_now(brokers: Brokers, group: str, topics: Mapping[str, Any], deadline: float) -> Now:
    """A group by its coordinator, without the logs that it reads."""
    number, connection = brokers.coordinator(group, deadline)
    known = {g.name: g for g in groups.list_groups(connection, number, deadline)}
    found, failed = groups.committed_offsets(connection, [group], deadline)
    if group in failed:
        raise OperationFailed(f"the offsets of group {group}: {failed[group]}", where=group)
    return Now(group=known.get(group), committed=found[group], topics=counts(topics), topic_ids=topic_ids(topics))


def reset(deployment: Deployment, step: Step, context: ActionContext) -> None:
    """Commit what the step is told. Raises what `commit` does."""
    args = step_arguments(step, Reset)
    with opened_brokers(deployment, ASK_S) as brokers:
        require_same_ids(
            args.topic_ids, topic_ids(brokers.any(described_topics, time.monotonic() + request_timeout(ASK_S)))
        )
        commit(
            brokers,
            args.group,
            args.offsets,
            context.say,
            time.monotonic() + min(request_timeout(ASK_S), context.timeout_s),
        )
