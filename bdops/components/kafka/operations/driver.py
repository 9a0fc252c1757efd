"""Kafka's side of a job: leaders away, restart, replicas back in sync, leaders back; the active controller last."""

from __future__ import annotations

import json
import threading
import time
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import closing
from functools import partial
from typing import Any

from bdops.components.kafka.client import alter, queries
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.collect.collector import connect_instance, read_state
from bdops.components.kafka.facts import decommissioned, leaders
from bdops.components.kafka.facts.leaders import ORDER_KEYS, ORDERS, encode_orders
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.facts.throttles import BROKER_THROTTLES
from bdops.components.kafka.gates.stop import GATE_READINGS, gate_facts
from bdops.components.kafka.operations import actions as operations
from bdops.components.kafka.operations import empty_disk, losses, restart
from bdops.components.kafka.operations.job_marker import GroupBoard
from bdops.components.kafka.operations.offsets.reset import plan_back
from bdops.components.kafka.operations.reassign import dirs, execute
from bdops.components.kafka.operations.reassign.gate import obstacles
from bdops.components.kafka.operations.reassign.moves import Batch, moves_of
from bdops.components.kafka.operations.reassign.outdated import outdated_dirs, outdated_moves
from bdops.components.kafka.operations.reassign.targets import (
    FORMER_EMPTY,
    UNREGISTER,
    Decommission,
    batch_progress,
    emptied,
    way_back,
)
from bdops.components.kafka.operations.stale_throttles import BROKER, leftovers_in, resource_of, still_in_force
from bdops.components.kafka.operations.topics.apply import plan_back as settings_back
from bdops.components.kafka.settings import KafkaRestartRules, Settings
from bdops.components.kafka.snapshots.repository import KafkaVault
from bdops.components.kafka.state import KafkaState
from bdops.core.gate import GateFacts, Reason
from bdops.core.loss import Destroys, Effect, Loss, LossQuery
from bdops.core.model import Deployment
from bdops.core.plan import EMPTY, Step, Target
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError, ConfigError, OperationFailed, StateUnknown, Unreachable
from bdops.plugin.driver import (
    DONE,
    Action,
    ActionContext,
    ActionTable,
    BaseDriver,
    Override,
    Progress,
    RestartRules,
    StaleSetting,
    Ticket,
    pending,
)
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.record import SNAPSHOT_ACTIONS
from bdops.transport.ssh.pool import SshPool

LEADER_READINGS = frozenset({"servers", "brokers", "topics", "reassignments"})
LEFTOVER_READINGS = frozenset({"servers", "brokers", "broker_configs", "topics", "topic_configs", "reassignments"})
READ_TIMEOUT_S = 15.0
HEARD_S = 10.0
"""By then a broker has heard of a change of its configuration."""
READ_AGAIN_S = 0.5
RECENT_S = 5.0
ALTER_TIMEOUT_S = 30.0
CONNECT_S = 5.0
ATTEMPTS = 3
"""A leadership may move once more while it is being moved: so often the move is planned anew."""

_NOT_CONTROLLER = "KAFKA_41"


WAY_BACK: Mapping[str, str] = {
    execute.MOVE: "Replicas are moved back to the brokers that had them. That copies their data again.",
    dirs.MOVE_DIRS: "Replicas are moved back to the directories that had them.",
    restart.ELECT: "Elections are not taken back: the first replica of each partition leads.",
    **operations.WAY_BACK,
    UNREGISTER: "A broker that was unregistered registers again when it is started.",
}


class KafkaActor(BaseDriver):
    """One cluster. The order of replicas is what is borrowed: object is the instance, the value a JSON of orders."""

    component = "kafka"
    way_back = WAY_BACK

    def __init__(self, deployment: Deployment, pool: SshPool | None = None) -> None:
        settings: Settings = deployment.settings
        self.rules: RestartRules = settings.restart
        self._rules: KafkaRestartRules = settings.restart
        self._deployment = deployment
        self._pool = pool or SshPool(i.host for i in deployment.instances)
        self._latest: tuple[float, KafkaState] | None = None
        # One move at a time: each looks at who leads what, and at what the others have borrowed.
        self._moving = threading.Lock()
        self._leaving: set[int] = set()
        # Which broker an instance is: that does not change while it is in a cluster.
        self._numbers: Mapping[str, int] = {}
        self._reassigner = execute.Reassigner(deployment, self._with_connection, self._with_controller)

    def read(self, *, timeout_s: float) -> KafkaState:
        state = read_state(self._deployment, timeout_s=timeout_s, readings=GATE_READINGS)
        self._latest = time.monotonic(), state
        return state

    def cluster(self, state: KafkaState) -> KafkaView:
        """The state as the rules look at it, with the inventory's limits."""
        return KafkaView(state, self._rules.max_behind_ms)

    def job_marker(self) -> GroupBoard:
        return GroupBoard([i for i in self._deployment.instances if "broker" in i.roles])

    def ticket(self) -> Ticket | None:
        from bdops.components.kafka.client.sasl import kerberos_ticket

        return kerberos_ticket(self._deployment.settings.security, timeout_s=request_timeout(CONNECT_S))

    def identity(self, state: KafkaState) -> str | None:
        return state.cluster_id

    def baseline(self, state: KafkaState) -> Mapping[str, Any]:
        return restart.baseline(self.cluster(state))

    def gate(self, state: KafkaState, baseline: Mapping[str, Any]) -> GateFacts:
        return gate_facts(state, baseline, max_behind_ms=self._rules.max_behind_ms)

    def emptied(self, state: KafkaState, instances: Collection[str]) -> KafkaState:
        return emptied(self.cluster(state), instances)

    def down(self, state: KafkaState) -> Mapping[str, str]:
        return restart.down(self.cluster(state))

    def leads(self, state: KafkaState, instance: str) -> bool | None:
        return restart.leads(self.cluster(state), instance)

    def targets(self, state: KafkaState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        return restart.targets(self.cluster(state), instances, verb, move_leaders=self._rules.move_leaders)

    def consequences(self, state: KafkaState, instances: Collection[str], verb: str) -> tuple[str, ...]:
        return restart.consequences(self.cluster(state), instances, verb)

    def verify_started(self, state: KafkaState, step: Step, act: str, baseline: Mapping[str, Any]) -> Progress:
        assert step.instance is not None
        return restart.whole(self.cluster(state), step.instance, baseline)

    # -- acts --------------------------------------------------------------------------------------------------

    def actions(self, step: Step) -> ActionTable:
        moves = self._reassigner
        return {
            restart.MOVE_LEADERS: lambda: Action(partial(self._move_leaders, for_good=False), self._leaders_moved),
            restart.MOVE_AWAY: lambda: Action(partial(self._move_leaders, for_good=True), self._leaders_moved),
            # The borrowed order makes another the preferred leader: a state does not tell that elections were held.
            restart.ELECT_PREFERRED: lambda: Action(self._elect_preferred, self._leaders_back, once_per_run=True),
            restart.ELECT: lambda: Action(self._elect, self._elected),
            # Throttles may be somebody else's. The ledger makes it harmless to set ours again.
            execute.THROTTLE: lambda: Action(lambda s, context: moves.throttle(_batch(s), context)),
            execute.MOVE: lambda: Action(
                lambda s, context: moves.move(_batch(s), context, throttled=execute.THROTTLE in s.acts),
                lambda state, s, _: batch_progress(state, _batch(s)),
                abandon=lambda s: moves.cancel(_batch(s)),
            ),
            execute.UNTHROTTLE: lambda: Action(lambda s, context: moves.unthrottle(_batch(s), context)),
            # Before Kafka 4.0 one that is down is not listed, registered or not: to forget it again costs nothing.
            UNREGISTER: lambda: Action(self._unregister, _is_forgotten, once_per_run=True),
            **dict.fromkeys((EMPTY, FORMER_EMPTY), lambda: Action(self._await_empty)),
            **{name: partial(self._operation, operation) for name, operation in operations.OPERATIONS.items()},
            **{name: partial(dirs.dirs_act, moves, name) for name in dirs.ACTS},
            **{name: partial(self._snapshot_act, step, name) for name in SNAPSHOT_ACTIONS},
        }

    def effects(self) -> Mapping[str, Effect]:
        start = Destroys("the other servers' logs, if it has lost its own and would lead", self._start_losses)
        return {**losses.effects(self._deployment), "start": start, "restart": start}

    def _start_losses(self, query: LossQuery) -> Iterable[Loss]:
        instance = next(i for i in self._deployment.instances if i.name == query.step.instance)
        run = partial(empty_disk.host_output, self._pool, instance)
        return empty_disk.start_losses(self.cluster(self._recent_state()), instance, run)

    def _recent_state(self) -> KafkaState:
        """Return the state that the plan or the gate has just read, or read one."""
        if self._latest is not None and time.monotonic() - self._latest[0] < RECENT_S:
            return self._latest[1]
        return self.read(timeout_s=request_timeout(READ_TIMEOUT_S))

    def _snapshot_act(self, step: Step, name: str) -> Action:
        return self.vault(step_arguments(step, SnapshotArgs).destination).act(step, name)

    def _operation(self, own: operations.Operation) -> Action:
        return Action(partial(own.perform, self._deployment), abandon=partial(own.stands, self._deployment))

    def _await_empty(self, step: Step, context: ActionContext) -> None:
        self._reassigner.await_empty(step_arguments(step, Decommission).broker, context)

    def _leaders_moved(self, state: KafkaState, step: Step, baseline: Mapping[str, Any]) -> Progress:
        return restart.leaders_moved(self.cluster(state), step.instance or "")

    def _leaders_back(self, state: KafkaState, step: Step, baseline: Mapping[str, Any]) -> Progress:
        return restart.leaders_back(self.cluster(state), step.instance or "")

    def _elected(self, state: KafkaState, step: Step, baseline: Mapping[str, Any]) -> Progress:
        return restart.elected(self.cluster(state), step_arguments(step, restart.Election).partitions)

    def _elect(self, step: Step, context: ActionContext) -> None:
        deadline = time.monotonic() + context.timeout_s
        partitions = step_arguments(step, restart.Election).partitions
        self._with_connection(deadline, lambda c: alter.elect_preferred(c, partitions, deadline))

    def _unregister(self, step: Step, context: ActionContext) -> None:
        deadline = time.monotonic() + context.timeout_s
        broker = step_arguments(step, Decommission).broker
        cluster_id, _ = self._with_connection(deadline, lambda c: queries.describe_cluster(c, deadline))
        self._with_connection(deadline, lambda c: alter.unregister(c, broker, deadline))
        decommissioned.record(self._deployment.cluster, cluster_id, step.name, broker)

    def _move_leaders(self, step: Step, context: ActionContext, *, for_good: bool) -> None:
        assert step.instance is not None
        deadline = time.monotonic() + context.timeout_s
        left: tuple[str, ...] = ()
        for _ in range(ATTEMPTS):
            with self._moving:
                cluster = self._leaders()
                number = cluster.node_ids[step.instance]
                self._leaving.add(number)
                moves = leaders.moves_away(cluster, number, self._leaving | self._lenders(cluster, context))
                if not moves.elect:
                    return
                if for_good:
                    context.say(f"order of replicas until now: {encode_orders(moves.before)}")
                else:
                    self._borrow(step.instance, moves, cluster, context)
                left = self._with_connection(deadline, lambda c, m=moves: _move(c, m, deadline))  # type: ignore[misc]
            if not left:
                return
        raise OperationFailed(
            f"{plural(len(left), 'leadership')} cannot be moved away: {format_list(left, 3)}: the replica that should "
            "lead is not in sync any more",
            where=step.instance,
            hint="bdops kafka partitions --under-replicated; then resume",
            code="NOT_ELECTED",
        )

    def _borrow(self, instance: str, moves: leaders.LeaderMoves, cluster: KafkaView, context: ActionContext) -> None:
        """Write down the orders that are about to change, but for those that the ledger has already."""
        lent: set[str] = set()
        for other in cluster.servers:
            lent |= {p for loan in _loans(other, context) for p in json.loads(loan.previous or "{}")}
        fresh = {p: replicas for p, replicas in moves.before.items() if p not in lent}
        if fresh:
            key = next((k for k in ORDER_KEYS if context.override(instance, k) is None), None)
            if key is None:
                raise OperationFailed("its leaderships were moved away again and again", where=instance)
            after = {p: moves.after[p] for p in fresh}
            context.record_override(instance, key, previous=encode_orders(fresh), value=encode_orders(after))

    def _lenders(self, cluster: KafkaView, context: ActionContext) -> set[int]:
        """The brokers whose leaderships are away now: they go down, or are down."""
        return {n for name, n in cluster.node_ids.items() if any(True for _ in _loans(name, context))}

    def _elect_preferred(self, step: Step, context: ActionContext) -> None:
        assert step.instance is not None
        deadline = time.monotonic() + context.timeout_s
        for loan in list(_loans(step.instance, context)):
            # The engine calls `restore`, if no other step needs it.
            context.release_override(loan.object, loan.key)
        cluster = self._leaders()
        number = cluster.node_ids[step.instance]
        self._leaving.discard(number)
        partitions = leaders.off_preferred(cluster, (number,))
        if partitions:
            self._with_connection(deadline, lambda c: alter.elect_preferred(c, partitions, deadline))

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        """The gate before a batch of moves, or before one of `operations`."""
        if step.acts[-1] in operations.OPERATIONS:
            return operations.obstacles(self._deployment, step, job)
        batch = _batch(step)
        planned = [m for s in job if execute.MOVE in s.acts for m in moves_of(_batch(s))]
        # Whatever of these is in flight already a former run began.
        self._reassigner.ours |= set(batch.moves)
        return obstacles(self._reassigner.read(), moves_of(batch), watermark=batch.watermark, job=planned)

    def reversal(self, state: KafkaState, steps: Sequence[Step]) -> tuple[Target, ...]:
        """The way back: what has been moved goes where it was when the job began."""
        found = way_back(state, steps) + plan_back(self._deployment, steps) + settings_back(self._deployment, steps)
        if any(dirs.MOVE_DIRS in step.acts for step in steps):
            found += dirs.dirs_back(self._reassigner.read(dirs.READINGS), steps)
        return found

    def outdated(self, state: KafkaState, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        """All moves are looked at together, and told of with the first batch."""
        found: dict[str, Sequence[str]] = {s.id: () for s in steps if {restart.ELECT, UNREGISTER} & {*s.acts}}
        if batches := {s.id: _batch(s) for s in steps if execute.MOVE in s.acts}:
            moves = [move for batch in batches.values() for move in moves_of(batch)]
            numbers = self.cluster(state).node_ids
            drained = {numbers[name] for batch in batches.values() for name in batch.taken_down if name in numbers}
            found[min(batches)] = list(outdated_moves(self._reassigner.read(), moves, drained))
        if within := [s for s in steps if dirs.MOVE_DIRS in s.acts]:
            now = self._reassigner.read(dirs.READINGS)
            found |= {s.id: list(outdated_dirs(now, step_arguments(s, dirs.DirBatch))) for s in within}
        return found

    def restore(self, override: Override) -> str | None:
        """Put the orders of replicas back: a request that changes nothing but the order, whoever is down now.

        Or a setting of the throttle, unless moves go on under it.
        """
        if not override.key.startswith(ORDERS):
            return self._reassigner.restore(override)
        before = {p: tuple(replicas) for p, replicas in json.loads(override.previous or "{}").items()}
        deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
        cluster = self._leaders()
        orders = leaders.orders_to_restore(cluster, before)
        if moving := leaders.reassigning(cluster) & orders.keys():
            raise OperationFailed(
                f"the replicas of {format_list(sorted(moving), 3)} are being moved, which putting their order back "
                "would cancel",
                where=override.object,
                hint="wait for the reassignment (`bdops kafka partitions --reassigning`), then resume or abort the job",
                code="REASSIGNMENT_UNDER_WAY",
            )
        if orders:
            self._with_connection(deadline, lambda c: alter.reassign(c, orders, deadline, same_factor=True))
        there = {name for name, _ in leaders.partitions(cluster)}
        return None if not before or there & before.keys() else "their topics were deleted"

    def vault(self, destination: str | None) -> KafkaVault:
        """The snapshots in a folder: the one that is named, else the inventory's, else one of bdops' own."""
        return KafkaVault.of(destination or self._deployment.settings.snapshot_dir, self._deployment)

    # -- what is left behind -----------------------------------------------------------------------------------

    def stale_settings(self, state: KafkaState) -> tuple[StaleSetting, ...]:
        """Throttles of replication. Reads what `read` leaves out, as a job does not need it each second."""
        found = read_state(self._deployment, timeout_s=request_timeout(READ_TIMEOUT_S), readings=LEFTOVER_READINGS)
        return leftovers_in(found)

    def clear(self, leftover: StaleSetting) -> None:
        """Delete the dynamic configuration. Raises OperationFailed when it is set in the broker's own file."""
        kind, name = resource_of(leftover.object)
        deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
        # A broker's own configuration is taken by that broker alone.
        only = int(name) if kind == BROKER and name else None
        self._with_connection(
            deadline, lambda c: alter.set_configs(c, kind, name, {leftover.key: None}, deadline), only
        )
        if kind != BROKER or leftover.key not in BROKER_THROTTLES:
            return
        # A broker hears of its configuration from the controllers, a moment later.
        heard_by = time.monotonic() + HEARD_S
        while left := still_in_force(leftover, self.stale_settings(self._leaders().state)):
            if time.monotonic() < heard_by:
                time.sleep(READ_AGAIN_S)
                continue
            if any(x.object == leftover.object for x in left):
                raise OperationFailed(
                    f"{leftover.key} is still there: it is set in server.properties",
                    where=leftover.object,
                    hint="remove it there and restart the broker",
                    code="SET_IN_FILE",
                )
            for own in left:
                self.clear(own)

    # -- asking ------------------------------------------------------------------------------------------------

    def _leaders(self) -> KafkaView:
        """Who leads what right now. While controllers elect, some of it cannot be read: that is waited for a little.

        Raises StateUnknown when it cannot be read for long.
        """
        deadline = time.monotonic() + request_timeout(READ_TIMEOUT_S)
        while True:
            left_s = max(1.0, deadline - time.monotonic())
            state = read_state(self._deployment, timeout_s=left_s, readings=LEADER_READINGS)
            missing = [name for name in ("brokers", "topics", "reassignments") if getattr(state, name) is None]
            if not missing:
                return self.cluster(state)
            if time.monotonic() >= deadline:
                why = state.unread.get(missing[0], "not read")
                raise StateUnknown(f"{missing[0]} cannot be read: {why}", where=self._deployment.name)
            time.sleep(READ_AGAIN_S)

    def _with_connection(self, deadline: float, call: Callable[[Connection], Any], only: int | None = None) -> Any:
        """Ask the first broker that can be connected to. Only a connection that fails makes the next one be asked.

        `only`: none but the broker of this number.
        """
        if only is not None and only not in self._numbers.values():
            self._numbers = self._leaders().node_ids
        error: BdopsError = ConfigError("the inventory has no such broker", where=self._deployment.name)
        for instance in self._deployment.instances:
            if "broker" not in instance.roles or (only is not None and self._numbers.get(instance.name) != only):
                continue
            try:
                connection = connect_instance(instance, min(deadline, time.monotonic() + request_timeout(CONNECT_S)))
            except Unreachable as e:
                error = e
                continue
            with closing(connection):
                if only is None and connection.by_zookeeper:
                    # Brokers pass on to a controller of KRaft alone what only the controller does.
                    leader = queries.zookeeper_controller(connection, deadline).leader_id
                    if leader is not None:
                        return self._with_connection(deadline, call, leader)
                return call(connection)
        raise error

    def _with_controller(self, deadline: float, call: Callable[[Connection], Any]) -> Any:
        """Ask the controllers at their own port, one after the other: only the active one does what it is asked."""
        errors: list[BdopsError] = []
        for instance in self._deployment.instances:
            if "controller" in instance.roles:
                try:
                    with closing(
                        connect_instance(instance, min(deadline, time.monotonic() + request_timeout(CONNECT_S)), True)
                    ) as connection:
                        return call(connection)
                except BdopsError as e:
                    errors.append(e)
        if not errors:
            raise ConfigError("the inventory has no controller", where=self._deployment.name)
        # That one is not the active one tells the least.
        raise min(errors, key=lambda e: e.code == _NOT_CONTROLLER)


def _batch(step: Step) -> Batch:
    return step_arguments(step, Batch)


def _is_forgotten(state: KafkaState, step: Step, baseline: Mapping[str, Any]) -> Progress:
    gone = state.brokers is not None and step_arguments(step, Decommission).broker not in {b.id for b in state.brokers}
    return DONE if gone else pending("the controllers to forget it")


def _move(connection: Connection, moves: leaders.LeaderMoves, deadline: float) -> tuple[str, ...]:
    alter.reassign(connection, moves.after, deadline, same_factor=True)
    return alter.elect_preferred(connection, moves.elect, deadline)


def _loans(instance: str, context: ActionContext) -> Iterable[Override]:
    return (loan for key in ORDER_KEYS if (loan := context.override(instance, key)) is not None)
