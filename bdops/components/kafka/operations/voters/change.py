"""Read the KRaft voters, run the gate on them, and send the changes."""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from bdops.collect.parallel import read_all
from bdops.components.kafka.client.connection import Connection, ConnectionRefused
from bdops.components.kafka.client.voters import add_voter, describe_voters, remove_voter
from bdops.components.kafka.collect.collector import connect_instance
from bdops.components.kafka.facts.identity import match_broker_id
from bdops.components.kafka.operations.voters import plan
from bdops.components.kafka.snapshots.collect import CONNECT_S, opened_brokers
from bdops.core.gate import Permission, Reason, describe
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.errors import OperationFailed, Refused, Unreachable

if TYPE_CHECKING:
    from bdops.components.kafka.facts.voters import VoterSet
    from bdops.core.model import Deployment, Instance
    from bdops.core.plan import Step, Target
    from bdops.plugin.driver import ActionContext

TIMEOUT_S = 30.0
PAUSE_S = 0.5
_TRANSIENT = {f"KAFKA_{code}" for code in (6, 7, 41, 126, 127)}
"""NOT_LEADER_OR_FOLLOWER, REQUEST_TIMED_OUT, NOT_CONTROLLER, DUPLICATE_VOTER, VOTER_NOT_FOUND: read and try again."""


def read_voters(deployment: Deployment, timeout_s: float = TIMEOUT_S) -> VoterSet:
    """Query the quorum's leader, and probe the controllers' ports. Raises Unreachable, or Refused without KRaft."""
    controllers = [i for i in deployment.instances if "controller" in i.roles]
    limit_s = request_timeout(min(CONNECT_S, timeout_s))
    probes = {i.name: partial(_is_closed, i, time.monotonic() + limit_s) for i in controllers}
    is_closed = read_all(probes, timeout_s=limit_s + 0.5).values
    with opened_brokers(deployment, timeout_s) as brokers:
        if any(connection.by_zookeeper for connection in brokers.connections.values()):
            raise Refused("the brokers use ZooKeeper, so there are no KRaft voters", code="KAFKA_VOTERS_STATIC")
        quorum = brokers.any(describe_voters, time.monotonic() + request_timeout(timeout_s))
    node_ids = (match_broker_id(i, brokers.registered) for i in controllers if is_closed.get(i.name))
    closed = frozenset(node_id for node_id in node_ids if node_id is not None)
    return replace(quorum, closed=closed, max_behind_ms=deployment.settings.restart.max_behind_ms)


def _is_closed(instance: Instance, deadline: float) -> bool:
    """Return whether a controller's port refuses connections. Other errors say nothing: a firewall may hide it."""
    try:
        connect_instance(instance, deadline, controller=True).close()
    except ConnectionRefused:
        return True
    return False


def obstacles(deployment: Deployment, steps: Sequence[Step]) -> tuple[Reason, ...]:
    """Run the gate against the current voters."""
    try:
        quorum = read_voters(deployment)
    except Unreachable as e:
        return (Reason(rule="KAFKA_VOTERS_UNREAD", verdict=Permission.WAIT, objects=("the voters",), harm=e.message),)
    return tuple(plan.change_obstacles(quorum, [step_arguments(step, plan.Change) for step in steps]))


def plan_undo(deployment: Deployment, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Plan the return to the voters from before these steps."""
    changes = [step_arguments(step, plan.Change) for step in steps if step.acts[-1] in plan.ACTIONS]
    return plan.undo_targets(read_voters(deployment), changes) if changes else ()


def perform(deployment: Deployment, step: Step, context: ActionContext) -> None:
    """Add or remove a voter, and wait until a leader reports the change. Raises OperationFailed or NotAuthorised."""
    change, deadline = step_arguments(step, plan.Change), time.monotonic() + context.timeout_s
    is_accepted, problem = False, ""
    while time.monotonic() < deadline:
        try:
            quorum = read_voters(deployment)
            if change.is_done(quorum.keys):
                return
            if is_accepted:
                problem = "Kafka accepted the change, but does not show it. Check controller.quorum.auto.join.enable"
            # A retry comes long after the engine's gate.
            elif reason := next((r for r in plan.change_obstacles(quorum, [change]) if not r.acceptable), None):
                problem = describe(reason)
            else:
                _send(deployment, change)
                is_accepted = True
                continue
        except (Unreachable, OperationFailed) as e:
            if isinstance(e, OperationFailed) and e.code not in _TRANSIENT:
                raise
            problem = e.message
        context.waiting(f"the quorum to accept the change: {problem}")
        context.wait(PAUSE_S)
    raise OperationFailed(
        f"the change of voter {change.label} has not taken effect: {problem}",
        hint="Check `bdops kafka voters`, then resume the job.",
        code="ACT_TIMEOUT",
    )


def _send(deployment: Deployment, change: plan.Change) -> None:
    with opened_brokers(deployment, TIMEOUT_S) as brokers:

        def send(connection: Connection, deadline: float) -> None:
            if change.joins:
                add_voter(connection, brokers.cluster_id, change.key, change.listeners, deadline)
            else:
                remove_voter(connection, brokers.cluster_id, change.key, deadline)

        brokers.any(send, time.monotonic() + request_timeout(TIMEOUT_S))
