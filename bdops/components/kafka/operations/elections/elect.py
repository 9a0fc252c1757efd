"""Inspect what remains of an offline partition, and run the unclean election."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING

from kafka.protocol.admin import AlterPartitionReassignmentsRequest

from bdops.collect.parallel import read_all
from bdops.components.kafka.client import alter, queries
from bdops.components.kafka.client.connection import Connection, Unsupported
from bdops.components.kafka.collect.collector import read_state
from bdops.components.kafka.facts import leaders
from bdops.components.kafka.facts.cluster import short_name
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.operations.elections import plan
from bdops.components.kafka.operations.elections.plan import ELECT_STALE, Election, RemainingRecords
from bdops.components.kafka.snapshots.collect import opened_brokers
from bdops.components.kafka.state import Partition
from bdops.components.kafka.views import lists
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.errors import OperationFailed

if TYPE_CHECKING:
    from bdops.core.gate import Reason
    from bdops.core.model import Deployment
    from bdops.core.plan import Step, Target
    from bdops.plugin.driver import ActionContext

TIMEOUT_S = 20.0
ELECT_S = 60.0
PAUSE_S = 0.5
ELECTION_FIELDS = frozenset({"servers", "brokers", "quorum", "topics", "reassignments"})


def plan_stale(
    deployment: Deployment, cluster: KafkaView, names: Sequence[str], broker: str | None
) -> tuple[Target, ...]:
    """Plan the election of out-of-sync replicas. Raises Refused, StateUnknown or UsageError."""
    lost, remains = _inspect(deployment, cluster, names)
    broker_id = None if broker is None else plan.parse_broker(cluster, broker)
    return tuple(plan.stale_target(cluster, name, p, remains[name], broker_id) for name, p in lost.items())


def plan_empty(deployment: Deployment, cluster: KafkaView, names: Sequence[str]) -> tuple[Target, ...]:
    """Plan new, empty replicas. Raises Refused or UsageError."""
    return plan.empty_targets(cluster, *_inspect(deployment, cluster, names))


def _inspect(
    deployment: Deployment, cluster: KafkaView, names: Sequence[str]
) -> tuple[dict[str, Partition], dict[str, RemainingRecords]]:
    lists.require(cluster.state, "topics", "brokers")
    lost = plan.offline_partitions(cluster, names)
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        # This request came with the same release as unclean elections (KIP-455, KIP-460).
        brokers.require(AlterPartitionReassignmentsRequest, "to elect a replica that is not in sync", since="2.4")
        deadline = time.monotonic() + request_timeout(TIMEOUT_S)
        tasks = {
            str(broker_id): partial(_own_logs, connection, partitions, deadline)
            for broker_id, connection in brokers.connections.items()
            if (partitions := [name for name, p in lost.items() if broker_id in plan.live_replicas(cluster, p)])
        }
        logs = read_all(tasks, timeout_s=request_timeout(TIMEOUT_S)).values
        groups, unread = brokers.groups(time.monotonic() + request_timeout(TIMEOUT_S))
    return lost, {
        name: RemainingRecords(
            ends={int(b): ends[name] for b, (ends, _) in sorted(logs.items()) if name in ends},
            newest_ms={int(b): times[name] for b, (_, times) in logs.items() if name in times},
            committed={g.name: offsets[name] for g, offsets in groups.items() if name in offsets},
            groups_unread=unread,
        )
        for name in lost
    }


def _own_logs(
    connection: Connection, partitions: Sequence[str], deadline: float
) -> tuple[Mapping[str, int], Mapping[str, int]]:
    """Return the log end offsets of a broker's own replicas, and their newest timestamps (ms, since Kafka 3.0)."""
    ends = queries.log_ends(connection, partitions, deadline, unreplicated=True)
    newest = {}
    with suppress(Unsupported):
        wanted = dict.fromkeys(partitions, queries.MAX_TIMESTAMP)
        newest = queries.offsets_at(connection, wanted, deadline, replica=queries.DEBUGGING_REPLICA)
    return ends, {name: time_ms for name, (_, time_ms) in newest.items() if time_ms > 0}


def obstacles(deployment: Deployment, steps: Sequence[Step]) -> tuple[Reason, ...]:
    """Run the gate against the current cluster."""
    cluster = _cluster(deployment)
    return tuple(
        reason for step in steps for reason in plan.election_obstacles(step_arguments(step, Election), cluster)
    )


def elect(deployment: Deployment, step: Step, context: ActionContext) -> None:
    """Reorder the replicas, elect, and wait for a leader. Raises OperationFailed (NOT_ELECTED) or NotAuthorised.

    If the partition keeps its replicas, the job restores their order afterwards.
    """
    args = step_arguments(step, Election)
    name, deadline = args.partition, time.monotonic() + min(ELECT_S, context.timeout_s)
    has_elected = False
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        while True:
            cluster = _cluster(deployment)
            lists.require(cluster.state, "topics")
            p = dict(leaders.partitions(cluster)).get(name)
            if p is None or plan.is_done(args, p):
                context.say(_outcome(cluster, p, has_elected=has_elected))
                return
            if time.monotonic() > deadline:
                raise OperationFailed(
                    f"{name} still has {'its old replicas' if p.has_leader else 'no leader'}",
                    where=name,
                    hint="bdops kafka partitions --offline --reassigning",
                    code="NOT_ELECTED",
                )
            until = time.monotonic() + request_timeout(TIMEOUT_S)
            # Elect only after a broker shows the new order, or another replica might win.
            if not p.has_leader and args.is_in_order(p):
                brokers.controller(lambda c, d: alter.elect_unclean(c, name, d), until)
                has_elected = True
            else:
                if ELECT_STALE in step.acts:
                    before, after = (
                        leaders.encode_orders({name: args.before}),
                        leaders.encode_orders({name: args.order}),
                    )
                    context.record_override(name, leaders.ORDER_KEYS[0], previous=before, value=after)
                brokers.controller(lambda c, d: alter.reassign(c, {name: args.order}, d), until)
            context.wait(PAUSE_S)


def describe_remains(deployment: Deployment, step: Step) -> str | None:
    """Describe the new replicas of an unfinished election. Kafka cannot cancel a move while no replica is in sync."""
    args = step_arguments(step, Election)
    p = dict(leaders.partitions(_cluster(deployment))).get(args.partition)
    if p is None or p.has_leader or set(p.replicas) <= set(args.before):
        return None
    return (
        f"{args.partition} keeps its new, empty replicas and has no leader; an old replica that returns will fill them"
    )


def _outcome(cluster: KafkaView, p: Partition | None, *, has_elected: bool) -> str:
    if p is None:
        return "the partition was deleted, so no election is needed"
    leader = "a broker" if p.leader is None else short_name(cluster.name(p.leader))
    return f"it is led by {leader}" + ("" if has_elected else " already: no election was needed")


def _cluster(deployment: Deployment) -> KafkaView:
    state = read_state(deployment, timeout_s=request_timeout(TIMEOUT_S), readings=ELECTION_FIELDS)
    return KafkaView(state, deployment.settings.restart.max_behind_ms)
