"""The Kafka driver, which performs the actions of a job.

A restart moves leadership away, restarts the broker, waits for its replicas and moves leadership back.
"""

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
from bdops.components.kafka.collect.server_settings import SUPPORT
from bdops.components.kafka.facts import decommissioned, leaders
from bdops.components.kafka.facts.leaders import ORDER_KEYS, ORDERS, encode_orders
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.facts.throttles import BROKER_THROTTLES
from bdops.components.kafka.gates.stop import GATE_FIELDS, gate_facts
from bdops.components.kafka.operations import actions as operations
from bdops.components.kafka.operations import empty_disk, losses, restart
from bdops.components.kafka.operations.job_marker import GroupJobMarker
from bdops.components.kafka.operations.offsets.reset import plan_undo as undo_offsets
from bdops.components.kafka.operations.reassign import dirs, execute
from bdops.components.kafka.operations.reassign.gate import obstacles
from bdops.components.kafka.operations.reassign.moves import Batch, batch_moves
from bdops.components.kafka.operations.reassign.outdated import outdated_dirs, outdated_moves
from bdops.components.kafka.operations.reassign.targets import (
    FORMER_EMPTY,
    UNREGISTER,
    Decommission,
    batch_progress,
    emptied,
    undo_moves,
)
from bdops.components.kafka.operations.settings.store import BrokerSettings
from bdops.components.kafka.operations.stale_throttles import BROKER, parse_entity, remaining_throttles, stale_throttles
from bdops.components.kafka.operations.topics.apply import plan_undo as undo_settings
from bdops.components.kafka.operations.upgrade.finalize import FINALIZE
from bdops.components.kafka.operations.upgrade.upgrader import KafkaUpgrader
from bdops.components.kafka.operations.voters.change import plan_undo as undo_voters
from bdops.components.kafka.settings import KafkaRestartRules, Settings
from bdops.components.kafka.snapshots.repository import KafkaRepository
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
from bdops.server_settings import changes as dynamic
from bdops.server_settings.rollout_actions import RolloutActions
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.record import SNAPSHOT_ACTIONS
from bdops.transport.ssh.pool import SshPool
from bdops.upgrades.actions import UPGRADE_EFFECTS, UPGRADE_UNDO_NOTES, require_rollback, upgrade_actions

LEADER_FIELDS = frozenset({"servers", "brokers", "topics", "reassignments"})
THROTTLE_FIELDS = frozenset({"servers", "brokers", "broker_configs", "topics", "topic_configs", "reassignments"})
READ_TIMEOUT_S = 15.0
CONFIG_PROPAGATION_S = 10.0
"""The time within which a broker learns of a configuration change."""
READ_AGAIN_S = 0.5
RECENT_S = 5.0
ALTER_TIMEOUT_S = 30.0
CONNECT_S = 5.0
ATTEMPTS = 3
"""The attempts to move leadership, which can change again during the move."""

_NOT_CONTROLLER = "KAFKA_41"


UNDO_NOTES: Mapping[str, str] = {
    execute.MOVE: "Replicas are moved back to their original brokers, which copies their data again.",
    dirs.MOVE_DIRS: "Replicas are moved back to their original directories.",
    restart.ELECT: "Elections are not undone: each partition's first replica stays its leader.",
    **operations.UNDO_NOTES,
    **dynamic.UNDO_NOTES,
    UNREGISTER: "An unregistered broker registers again when it starts.",
    FINALIZE: "Finalized feature levels cannot be lowered again.",
    **UPGRADE_UNDO_NOTES,
}


class KafkaDriver(BaseDriver):
    """The driver of one cluster.

    Replica orders are recorded as overrides, with the instance as object and JSON as value.
    """

    component = "kafka"
    undo_notes = UNDO_NOTES

    def __init__(self, deployment: Deployment, pool: SshPool | None = None) -> None:
        settings: Settings = deployment.settings
        self.rules: RestartRules = settings.restart
        self._rules: KafkaRestartRules = settings.restart
        self._deployment = deployment
        self._pool = pool or SshPool(i.host for i in deployment.instances)
        self._latest: tuple[float, KafkaState] | None = None
        # Moves are serialized, because each depends on the current leaders and on the other overrides.
        self._moving = threading.Lock()
        self._leaving: set[int] = set()
        # An instance keeps its broker ID while it is in the cluster.
        self._node_ids: Mapping[str, int] = {}
        self._rollout = RolloutActions(SUPPORT, deployment, self._pool)
        self._settings = BrokerSettings(deployment)
        self._reassigner = execute.Reassigner(deployment, self._with_connection, self._with_controller)

    def read(self, *, timeout_s: float) -> KafkaState:
        state = read_state(self._deployment, timeout_s=timeout_s, readings=GATE_FIELDS)
        self._latest = time.monotonic(), state
        return state

    def cluster(self, state: KafkaState) -> KafkaView:
        """Wrap a state with the inventory's limits."""
        return KafkaView(state, self._rules.max_behind_ms)

    def job_marker(self) -> GroupJobMarker:
        return GroupJobMarker([i for i in self._deployment.instances if "broker" in i.roles])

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

    def verify_started(self, state: KafkaState, step: Step, action: str, baseline: Mapping[str, Any]) -> Progress:
        assert step.instance is not None
        return restart.server_recovered(self.cluster(state), step.instance, baseline)

    def actions(self, step: Step) -> ActionTable:
        moves = self._reassigner
        return {
            restart.MOVE_LEADERS: lambda: Action(partial(self._move_leaders, permanently=False), self._leaders_moved),
            restart.MOVE_AWAY: lambda: Action(partial(self._move_leaders, permanently=True), self._leaders_moved),
            # While the order is overridden, the state cannot show whether the election has been held.
            restart.ELECT_PREFERRED: lambda: Action(self._elect_preferred, self._leaders_back, once_per_run=True),
            restart.ELECT: lambda: Action(self._elect, self._elected),
            # A throttle may belong to someone else. The ledger makes it safe to set the job's own again.
            execute.THROTTLE: lambda: Action(lambda s, context: moves.throttle(_batch(s), context)),
            execute.MOVE: lambda: Action(
                lambda s, context: moves.move(_batch(s), context, throttled=execute.THROTTLE in s.acts),
                lambda state, s, _: batch_progress(state, _batch(s)),
                abandon=lambda s: moves.cancel(_batch(s)),
            ),
            execute.UNTHROTTLE: lambda: Action(lambda s, context: moves.unthrottle(_batch(s), context)),
            # Before Kafka 4.0 a stopped broker is not listed even if registered. Unregistering twice is harmless.
            UNREGISTER: lambda: Action(self._unregister, _is_unregistered, once_per_run=True),
            **dict.fromkeys((EMPTY, FORMER_EMPTY), lambda: Action(self._await_empty)),
            **{name: partial(self._operation, operation) for name, operation in operations.OPERATIONS.items()},
            **{name: partial(dirs.dir_action, moves, name) for name in dirs.ACTIONS},
            **{name: partial(self._snapshot_action, step, name) for name in SNAPSHOT_ACTIONS},
            dynamic.CHANGE_SETTINGS: lambda: dynamic.action(self._settings),
            **self._rollout.actions(),
            **upgrade_actions(self.upgrader),
            FINALIZE: lambda: Action(self.upgrader().finalize),
        }

    def effects(self) -> Mapping[str, Effect]:
        start = Destroys("the other servers' logs, if it has lost its own and would lead", self._start_losses)
        finalize = Destroys("the feature levels that older releases can read", self.upgrader().finalization_losses)
        return {
            **losses.effects(self._deployment),
            dynamic.CHANGE_SETTINGS: dynamic.effect(self._settings),
            **self._rollout.effects(),
            **UPGRADE_EFFECTS,
            FINALIZE: finalize,
            "start": start,
            "restart": start,
        }

    def upgrader(self) -> KafkaUpgrader:
        return KafkaUpgrader(self, self._deployment, self._pool, self.open_repository)

    def require_undoable(self, state: KafkaState, steps: Sequence[Step]) -> None:
        self._rollout.require_undoable(steps)
        require_rollback(self.upgrader(), state, steps)

    def _start_losses(self, query: LossQuery) -> Iterable[Loss]:
        instance = next(i for i in self._deployment.instances if i.name == query.step.instance)
        run = partial(empty_disk.host_output, self._pool, instance)
        return empty_disk.start_losses(self.cluster(self._recent_state()), instance, run)

    def _recent_state(self) -> KafkaState:
        """Return the state that the plan or the gate has just read, or read one."""
        if self._latest is not None and time.monotonic() - self._latest[0] < RECENT_S:
            return self._latest[1]
        return self.read(timeout_s=request_timeout(READ_TIMEOUT_S))

    def _snapshot_action(self, step: Step, name: str) -> Action:
        return self.open_repository(step_arguments(step, SnapshotArgs).destination).action(step, name)

    def _operation(self, item: operations.Operation) -> Action:
        return Action(partial(item.perform, self._deployment), abandon=partial(item.describe_remains, self._deployment))

    def _await_empty(self, step: Step, context: ActionContext) -> None:
        self._reassigner.await_empty(step_arguments(step, Decommission).broker, context)

    def _leaders_moved(self, state: KafkaState, step: Step, baseline: Mapping[str, Any]) -> Progress:
        return restart.leaders_moved(self.cluster(state), step.instance or "")

    def _leaders_back(self, state: KafkaState, step: Step, baseline: Mapping[str, Any]) -> Progress:
        return restart.leaders_restored(self.cluster(state), step.instance or "")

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

    def _move_leaders(self, step: Step, context: ActionContext, *, permanently: bool) -> None:
        assert step.instance is not None
        deadline = time.monotonic() + context.timeout_s
        failed: tuple[str, ...] = ()
        for _ in range(ATTEMPTS):
            with self._moving:
                cluster = self._leaders()
                broker = cluster.node_ids[step.instance]
                self._leaving.add(broker)
                moves = leaders.moves_away(cluster, broker, self._leaving | self._leaving_brokers(cluster, context))
                if not moves.elect:
                    return
                if permanently:
                    context.say(f"previous replica order: {encode_orders(moves.before)}")
                else:
                    self._record_orders(step.instance, moves, cluster, context)
                failed = self._with_connection(deadline, lambda c, m=moves: _move(c, m, deadline))  # type: ignore[misc]
            if not failed:
                return
        raise OperationFailed(
            f"cannot move the leadership of {plural(len(failed), 'partition')}, because the new leader is "
            f"no longer in sync: {format_list(failed, 3)}",
            where=step.instance,
            hint="Check `bdops kafka partitions --under-replicated`, then resume the job.",
            code="NOT_ELECTED",
        )

    def _record_orders(
        self, instance: str, moves: leaders.LeaderMoves, cluster: KafkaView, context: ActionContext
    ) -> None:
        """Record the replica orders that are about to change, except those that the ledger already has."""
        recorded: set[str] = set()
        for other in cluster.servers:
            recorded |= {
                p for override in _order_overrides(other, context) for p in json.loads(override.previous or "{}")
            }
        fresh = {p: replicas for p, replicas in moves.before.items() if p not in recorded}
        if fresh:
            key = next((k for k in ORDER_KEYS if context.override(instance, k) is None), None)
            if key is None:
                raise OperationFailed("too many attempts to move its leadership away", where=instance)
            after = {p: moves.after[p] for p in fresh}
            context.record_override(instance, key, previous=encode_orders(fresh), value=encode_orders(after))

    def _leaving_brokers(self, cluster: KafkaView, context: ActionContext) -> set[int]:
        """Return the brokers whose leadership is currently moved away, because they are stopping or stopped."""
        return {n for name, n in cluster.node_ids.items() if any(True for _ in _order_overrides(name, context))}

    def _elect_preferred(self, step: Step, context: ActionContext) -> None:
        assert step.instance is not None
        deadline = time.monotonic() + context.timeout_s
        for override in list(_order_overrides(step.instance, context)):
            # The engine calls `restore` unless another step needs the override.
            context.release_override(override.object, override.key)
        cluster = self._leaders()
        number = cluster.node_ids[step.instance]
        self._leaving.discard(number)
        partitions = leaders.off_preferred(cluster, (number,))
        if partitions:
            self._with_connection(deadline, lambda c: alter.elect_preferred(c, partitions, deadline))

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        """Run the gate before a batch of moves or an operation."""
        if dynamic.CHANGE_SETTINGS in step.acts:
            return dynamic.obstacles(self._settings, step, job)
        if step.acts[-1] in operations.OPERATIONS:
            return operations.obstacles(self._deployment, step, job)
        batch = _batch(step)
        planned = [m for s in job if execute.MOVE in s.acts for m in batch_moves(_batch(s))]
        # Any of these moves that is already running was started by an earlier run.
        self._reassigner.ours |= set(batch.moves)
        return obstacles(self._reassigner.read(), batch_moves(batch), watermark=batch.watermark, job=planned)

    def reversal(self, state: KafkaState, steps: Sequence[Step]) -> tuple[Target, ...]:
        """Plan the undo, which returns everything to where it was when the job began."""
        undo_targets = (
            undo_moves(state, steps) + undo_offsets(self._deployment, steps) + undo_settings(self._deployment, steps)
        )
        undo_targets += undo_voters(self._deployment, steps) + dynamic.undo_targets(self._settings, steps)
        if any(dirs.MOVE_DIRS in step.acts for step in steps):
            undo_targets += dirs.undo_dir_moves(self._reassigner.read(dirs.DIR_FIELDS), steps)
        return undo_targets

    def outdated(self, state: KafkaState, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        """Return how the cluster differs from the plan. All moves are reported with the first batch."""
        changes: dict[str, Sequence[str]] = {s.id: () for s in steps if {restart.ELECT, UNREGISTER} & {*s.acts}}
        if batches := {s.id: _batch(s) for s in steps if execute.MOVE in s.acts}:
            moves = [move for batch in batches.values() for move in batch_moves(batch)]
            numbers = self.cluster(state).node_ids
            drained = {numbers[name] for batch in batches.values() for name in batch.taken_down if name in numbers}
            changes[min(batches)] = list(outdated_moves(self._reassigner.read(), moves, drained))
        if within := [s for s in steps if dirs.MOVE_DIRS in s.acts]:
            current = self._reassigner.read(dirs.DIR_FIELDS)
            changes |= {s.id: list(outdated_dirs(current, step_arguments(s, dirs.DirBatch))) for s in within}
        return changes

    def restore(self, override: Override) -> str | None:
        """Restore a replica order or a throttle setting. Reordering works even while brokers are down."""
        if not override.key.startswith(ORDERS):
            return self._reassigner.restore(override)
        before = {p: tuple(replicas) for p, replicas in json.loads(override.previous or "{}").items()}
        deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
        cluster = self._leaders()
        orders = leaders.orders_to_restore(cluster, before)
        if moving := leaders.reassigning(cluster) & orders.keys():
            raise OperationFailed(
                f"restoring the replica order would cancel the running reassignment of "
                f"{format_list(sorted(moving), 3)}",
                where=override.object,
                hint="Wait until `bdops kafka partitions --reassigning` is empty, then resume or abort the job.",
                code="REASSIGNMENT_UNDER_WAY",
            )
        if orders:
            self._with_connection(deadline, lambda c: alter.reassign(c, orders, deadline, same_factor=True))
        existing = {name for name, _ in leaders.partitions(cluster)}
        return None if not before or existing & before.keys() else "their topics were deleted"

    def open_repository(self, destination: str | None) -> KafkaRepository:
        """Return the snapshot repository in the given directory, the inventory's, or the default one."""
        return KafkaRepository.of(destination or self._deployment.settings.snapshot_dir, self._deployment)

    def stale_settings(self, state: KafkaState) -> tuple[StaleSetting, ...]:
        """Return the replication throttles. This collects the settings that `read` skips."""
        configs = read_state(self._deployment, timeout_s=request_timeout(READ_TIMEOUT_S), readings=THROTTLE_FIELDS)
        return stale_throttles(configs)

    def clear(self, setting: StaleSetting) -> None:
        """Delete a dynamic setting. Raises OperationFailed if it is set in server.properties."""
        kind, name = parse_entity(setting.object)
        deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
        # Only the broker itself accepts changes to its own settings.
        only = int(name) if kind == BROKER and name else None
        self._with_connection(deadline, lambda c: alter.set_configs(c, kind, name, {setting.key: None}, deadline), only)
        if kind != BROKER or setting.key not in BROKER_THROTTLES:
            return
        # The broker learns of the change from the controllers a moment later.
        visible_by = time.monotonic() + CONFIG_PROPAGATION_S
        while remaining := remaining_throttles(setting, self.stale_settings(self._leaders().state)):
            if time.monotonic() < visible_by:
                time.sleep(READ_AGAIN_S)
                continue
            if any(x.object == setting.object for x in remaining):
                raise OperationFailed(
                    f"{setting.key} is set in server.properties",
                    where=setting.object,
                    hint="Remove it there and restart the broker.",
                    code="SET_IN_FILE",
                )
            for item in remaining:
                self.clear(item)

    def _leaders(self) -> KafkaView:
        """Collect the current leaders, retrying during a controller election. Raises StateUnknown on a timeout."""
        deadline = time.monotonic() + request_timeout(READ_TIMEOUT_S)
        while True:
            left_s = max(1.0, deadline - time.monotonic())
            state = read_state(self._deployment, timeout_s=left_s, readings=LEADER_FIELDS)
            missing = [name for name in ("brokers", "topics", "reassignments") if getattr(state, name) is None]
            if not missing:
                return self.cluster(state)
            if time.monotonic() >= deadline:
                reason = state.unread.get(missing[0], "not read")
                raise StateUnknown(f"{missing[0]} cannot be read: {reason}", where=self._deployment.name)
            time.sleep(READ_AGAIN_S)

    def _with_connection(self, deadline: float, call: Callable[[Connection], Any], only: int | None = None) -> Any:
        """Call the first broker that accepts a connection, or only the broker with the ID `only`."""
        if only is not None and only not in self._node_ids.values():
            self._node_ids = self._leaders().node_ids
        error: BdopsError = ConfigError("the inventory has no such broker", where=self._deployment.name)
        for instance in self._deployment.instances:
            if "broker" not in instance.roles or (only is not None and self._node_ids.get(instance.name) != only):
                continue
            try:
                connection = connect_instance(instance, min(deadline, time.monotonic() + request_timeout(CONNECT_S)))
            except Unreachable as e:
                error = e
                continue
            with closing(connection):
                if only is None and connection.by_zookeeper:
                    # In ZooKeeper mode, brokers do not forward requests to the controller.
                    leader = queries.zookeeper_controller(connection, deadline).leader_id
                    if leader is not None:
                        return self._with_connection(deadline, call, leader)
                return call(connection)
        raise error

    def _with_controller(self, deadline: float, call: Callable[[Connection], Any]) -> Any:
        """Try each controller's own listener. Only the active one accepts the request."""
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
        # NOT_CONTROLLER is the least informative error.
        raise min(errors, key=lambda e: e.code == _NOT_CONTROLLER)


def _batch(step: Step) -> Batch:
    return step_arguments(step, Batch)


def _is_unregistered(state: KafkaState, step: Step, baseline: Mapping[str, Any]) -> Progress:
    gone = state.brokers is not None and step_arguments(step, Decommission).broker not in {b.id for b in state.brokers}
    return DONE if gone else pending("the broker to be unregistered")


def _move(connection: Connection, moves: leaders.LeaderMoves, deadline: float) -> tuple[str, ...]:
    alter.reassign(connection, moves.after, deadline, same_factor=True)
    return alter.elect_preferred(connection, moves.elect, deadline)


def _order_overrides(instance: str, context: ActionContext) -> Iterable[Override]:
    return (override for key in ORDER_KEYS if (override := context.override(instance, key)) is not None)
