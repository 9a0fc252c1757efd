"""Apply a topics file: plan, validate on the controller, gate and perform."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING

from bdops.components.kafka.client import alter
from bdops.components.kafka.client.connection import Connection, Unsupported
from bdops.components.kafka.facts.min_isr import is_capped
from bdops.components.kafka.facts.topic_ids import require_same_ids
from bdops.components.kafka.operations.access import apply as access
from bdops.components.kafka.operations.topics import plan
from bdops.components.kafka.operations.topics.collect import live_topics
from bdops.components.kafka.operations.topics.difference import LiveTopic, changed_settings, differences
from bdops.components.kafka.operations.topics.file import TopicSpec, invalid
from bdops.components.kafka.operations.topics.plan import CHANGE, CREATE, DELETE, Change
from bdops.components.kafka.operations.topics.readers import readers_by_topic
from bdops.components.kafka.snapshots import requests
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.errors import ConfigError, ConfigErrors, OperationFailed, Refused

if TYPE_CHECKING:
    from bdops.core.gate import Reason
    from bdops.core.model import Deployment
    from bdops.core.plan import Step, Target
    from bdops.plugin.driver import ActionContext

TIMEOUT_S = 60.0
PAUSE_S = 0.2
_TOPIC = 2
"""The protocol's resource type."""
_VALIDATION_ERRORS = {f"KAFKA_{code}" for code in (17, 37, 38, 39, 40, 42, 44)}
"""INVALID_TOPIC, _PARTITIONS, _REPLICATION_FACTOR, _REPLICA_ASSIGNMENT, _CONFIG, _REQUEST, and POLICY_VIOLATION."""


def plan_apply(
    deployment: Deployment, wanted: Mapping[str, TopicSpec], delete: Sequence[str], say: Callable[[str], None]
) -> tuple[Target, ...]:
    """Plan the changes and let the cluster validate each. Differences that will remain go to `say`.

    Raises ConfigErrors with every change that the cluster rejects, or NotAuthorised, Refused or UsageError.
    """
    plan.require_deletable(delete, wanted)
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        live = live_topics(brokers, [*wanted, *delete], time.monotonic() + request_timeout(TIMEOUT_S), counted=delete)
        targets = plan.apply_targets(wanted, live, delete, _now_ms())
        problems: list[ConfigError] = []
        for target in (t for t in targets if DELETE not in t.acts):
            try:
                _send(
                    brokers, target.acts[-1], step_arguments(target, Change), live.get(target.name), validate_only=True
                )
            except Unsupported as e:
                hint = "Changing a setting needs Kafka 2.3 or newer."
                raise Refused(f"{target.name}: {e.message}", hint=hint, code="UNSUPPORTED_BY_SERVER") from None
            except OperationFailed as e:
                if e.code not in _VALIDATION_ERRORS:
                    raise
                problems.append(invalid(f"Kafka would refuse to {e.message}", wanted[target.name].where))
    if problems:
        raise ConfigErrors(problems)
    for d in differences(wanted, live):
        if d.left:
            say(f"{d.topic}: {d.what} stays {d.cluster}: {d.left}")
    return targets


def plan_undo(deployment: Deployment, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Plan the return to the topic settings, ACLs and quotas from before these steps."""
    return _undo_settings(deployment, steps) + access.plan_undo(deployment, steps)


def _undo_settings(deployment: Deployment, steps: Sequence[Step]) -> tuple[Target, ...]:
    changes = [step_arguments(step, Change) for step in steps if CHANGE in step.acts]
    if not changes:
        return ()
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        live = live_topics(brokers, [c.topic for c in changes], time.monotonic() + request_timeout(TIMEOUT_S))
        return plan.undo_targets(changes, live, _now_ms(), capped=_caps_min_isr(brokers))


def _caps_min_isr(brokers: Brokers) -> bool:
    return is_capped(connection.release for connection in brokers.connections.values())


def _now_ms() -> int:
    return int(time.time() * 1000)


def obstacles(deployment: Deployment, steps: Sequence[Step]) -> tuple[Reason, ...]:
    """Run the gate against the current topics, ACLs and quotas."""
    return _topic_obstacles(deployment, steps) + access.obstacles(deployment, steps)


def _topic_obstacles(deployment: Deployment, steps: Sequence[Step]) -> tuple[Reason, ...]:
    changes = [(step.acts[-1], step_arguments(step, Change)) for step in steps if step.acts[-1] in plan.ACTIONS]
    if not changes:
        return ()
    names = [change.topic for _, change in changes]
    deadline = time.monotonic() + request_timeout(TIMEOUT_S)
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        live = live_topics(brokers, names, deadline, counted=names)
        capped = _caps_min_isr(brokers)
        readers, unread = (
            readers_by_topic(brokers, deadline) if any(action == DELETE for action, _ in changes) else ({}, "")
        )
    return tuple(
        reason
        for action, change in changes
        for reason in plan.change_obstacles(
            action, change, live.get(change.topic), readers.get(change.topic) or unread, capped=capped
        )
    )


def apply(deployment: Deployment, step: Step, context: ActionContext) -> None:
    """Perform what remains of a step, and wait until a broker shows it. Raises OperationFailed or NotAuthorised."""
    action, change = step.acts[-1], step_arguments(step, Change)
    deadline = time.monotonic() + min(request_timeout(TIMEOUT_S), context.timeout_s)
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        sent = False
        while True:
            current = live_topics(brokers, [change.topic], time.monotonic() + request_timeout(TIMEOUT_S)).get(
                change.topic
            )
            if plan.is_done(action, change, current):
                if current is None and action == CHANGE:
                    context.say(f"{change.topic} was deleted after planning. Apply the file again to create it")
                return
            if time.monotonic() > deadline:
                raise OperationFailed(
                    f"Kafka accepted the change to {change.topic}, but does not show it yet",
                    hint="Show the differences with `bdops kafka topics diff FILE`.",
                    code="ACT_TIMEOUT",
                )
            if sent:
                context.wait(PAUSE_S)
            else:
                require_same_ids({change.topic: change.id}, {change.topic: current.id} if current else {})
                if action == DELETE:
                    plan.require_same_topics({change.topic: change.id}, attempt=context.attempt)
                _send(brokers, action, change, current, validate_only=False)
                sent = True


def _send(brokers: Brokers, action: str, change: Change, current: LiveTopic | None, *, validate_only: bool) -> None:
    """Send a step's requests."""
    name = change.topic

    def send(connection: Connection, deadline: float) -> None:
        if action == DELETE:
            requests.delete_topics(connection, {name: change.id}, deadline)
        elif action == CREATE:
            body = {"assignment": [[]] * (change.partitions or 1), "factor": change.replicas or -1}
            requests.create_topics(
                connection, {name: {**body, "configs": change.settings}}, deadline, validate_only=validate_only
            )
        elif current is not None:
            if settings := changed_settings(change.settings, current):
                alter.set_configs(connection, _TOPIC, name, settings, deadline, validate_only=validate_only)
            if change.partitions and change.partitions > current.partitions:
                additions = {name: {"to": change.partitions, "assignment": None}}
                requests.add_partitions(connection, additions, deadline, validate_only=validate_only)

    brokers.controller(send, time.monotonic() + request_timeout(TIMEOUT_S))
