"""The job driver for Elasticsearch: polling, the actions around a restart, and restoring settings."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import replace
from functools import partial
from types import MappingProxyType
from typing import Any

from bdops.collect.parallel import read_all
from bdops.components.es.client.http import Node
from bdops.components.es.client.names import name_batches
from bdops.components.es.collect.cluster_state import StateCache
from bdops.components.es.collect.collector import collect_node_reports, collect_through, with_node_reports
from bdops.components.es.collect.parse import NodeReport
from bdops.components.es.collect.recoveries import Recoveries
from bdops.components.es.collect.server_settings import SUPPORT
from bdops.components.es.facts import drain_feasibility, filter_changes
from bdops.components.es.facts.stale_settings import ARCHIVED, CLUSTER, ENABLE, FILTERS, VOTING_EXCLUSIONS
from bdops.components.es.facts.stale_settings import stale_settings as find_stale_settings
from bdops.components.es.gates import REQUIRED_FIELDS, gate_facts
from bdops.components.es.operations import losses, restart
from bdops.components.es.operations.drain import exclusion, stop
from bdops.components.es.operations.job_marker import TemplateStore
from bdops.components.es.operations.rebalance import execute, moves, requests
from bdops.components.es.operations.reroute import plan
from bdops.components.es.operations.reroute.execute import Rerouter
from bdops.components.es.operations.retention import steps as retention
from bdops.components.es.operations.setting_store import EsSettingStore
from bdops.components.es.operations.upgrade import EsUpgrader
from bdops.components.es.settings import Settings
from bdops.components.es.snapshots import placement, registration, restore
from bdops.components.es.snapshots.indices import live_indices
from bdops.components.es.snapshots.losses import restore_losses
from bdops.components.es.snapshots.repository import EsRepository, NewSnapshot
from bdops.components.es.snapshots.restore import InPlaceRestore
from bdops.components.es.state import EsState
from bdops.core.gate import GateFacts, Reason
from bdops.core.loss import Effect, Loss, LossQuery
from bdops.core.model import Deployment
from bdops.core.plan import EMPTY, Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import collection_timeout, request_timeout
from bdops.errors import BdopsError, ConfigError, OperationFailed, Unreachable
from bdops.plugin.driver import (
    DONE,
    Action,
    ActionContext,
    ActionTable,
    BaseDriver,
    GateTable,
    Override,
    Progress,
    RestartRules,
    StaleSetting,
    find_gate,
    pending,
)
from bdops.server_settings import changes
from bdops.server_settings.rollout_actions import RolloutActions
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.record import CREATE, RESTORE, SNAPSHOT_ACTIONS
from bdops.transport.failover import Failover
from bdops.transport.note_markers import NoteJobMarker
from bdops.transport.ssh.pool import SshPool
from bdops.upgrades.actions import UPGRADE_UNDO_NOTES, require_rollback, upgrade_actions

POLLED_FIELDS = frozenset((*REQUIRED_FIELDS, "cluster_blocks", "shutdowns")) - {"expected", "servers"}
DISKS_MAX_AGE_S = 15.0
"""Disks fill slowly, and the cluster itself only samples them every 30 s."""
READ_S = 10.0
"""The deadline of a poll during an action, unless `--timeout` sets another."""
CALL_S = 20.0
FLUSH_S = 60.0
FLUSH_CALLS = 20
"""If a node's indices need more calls than this, all indices are flushed with one."""
PRIMARIES = "primaries"
_STRICTER = ("none", "new_primaries")


UNDO_NOTES: Mapping[str, str] = {
    moves.MOVE: "Shards are moved back to the nodes that had them. That copies their data again.",
    moves.SET_THRESHOLD: "The threshold of Elasticsearch's balancer is restored.",
    exclusion.DRAIN: "Drained nodes may get shards again. Elasticsearch decides which.",
    **dict.fromkeys(retention.ACTIONS, "Closed indices are opened again. Deleted ones come back only from a snapshot."),
    **changes.UNDO_NOTES,
    **UPGRADE_UNDO_NOTES,
}


class EsDriver(BaseDriver):
    """The driver of one deployment. It resolves secrets once, when it is created, and may raise ConfigError."""

    component = "es"
    undo_notes = UNDO_NOTES
    around_outage: Mapping[str, str] = MappingProxyType({restart.ALLOCATION_PRIMARIES: restart.ALLOCATION_BACK})

    def __init__(self, deployment: Deployment, pool: SshPool | None = None) -> None:
        self._deployment = deployment
        self._rollout = RolloutActions(SUPPORT, deployment, pool or SshPool(()))
        self._nodes = {i.name: Node(i) for i in deployment.instances}
        self._failover = Failover()
        settings: Settings = deployment.settings
        self.rules: RestartRules = settings.restart
        self._reports: dict[str, tuple[float, NodeReport]] = {}
        self._versions: dict[str | None, str] = {}
        self._cache = StateCache()
        self._lock = threading.Lock()

    # -- polling ---------------------------------------------------------------------------------------------

    def read(self, *, timeout_s: float) -> EsState:
        """Poll the cluster. The cluster state is only fetched if it changed, and disks only when they are due."""
        return self._read(POLLED_FIELDS, timeout_s)

    def _read(self, readings: frozenset[str], timeout_s: float) -> EsState:
        deadline = time.monotonic() + timeout_s
        state = collect_through(self._nodes, self._deployment, readings, timeout_s=timeout_s, cache=self._cache)
        return self._with_versions(self._with_node_reports(state, deadline), deadline)

    def _with_versions(self, state: EsState, deadline: float) -> EsState:
        """Add the versions, which only version 8 has in its cluster state. Each process is queried once."""
        members = state.members or ()
        responding = {s.name: self._nodes[s.instance] for s in state.servers or () if s.error is None}
        due = [m for m in members if not m.version and m.ephemeral_id not in self._versions and m.name in responding]
        timeout_s = max(0.5, deadline - time.monotonic())
        tasks = {m.ephemeral_id: partial(_version, responding[m.name], timeout_s) for m in due if m.ephemeral_id}
        if tasks:
            self._versions.update(read_all(tasks, timeout_s=timeout_s).values.items())
        known = tuple(m if m.version else replace(m, version=self._versions.get(m.ephemeral_id)) for m in members)
        return replace(state, members=known) if members else state

    def _with_node_reports(self, state: EsState, deadline: float) -> EsState:
        now = time.monotonic()
        responding = {s.instance for s in state.servers or () if s.error is None}
        with self._lock:
            due = {n for n in responding if n not in self._reports or now - self._reports[n][0] > DISKS_MAX_AGE_S}
        if due:
            nodes = {n: self._nodes[n] for n in sorted(due)}
            reports = collect_node_reports(nodes, timeout_s=max(0.5, deadline - now))
            with self._lock:
                for name in due:
                    self._reports.pop(name, None)
                self._reports |= {name: (now, own) for name, own in reports.items()}
        with self._lock:
            return with_node_reports(state, {name: own for name, (_, own) in self._reports.items()})

    # -- evaluation ------------------------------------------------------------------------------------------

    def job_marker(self) -> NoteJobMarker:
        return NoteJobMarker(lambda: nullcontext(TemplateStore(self.entry())))

    def identity(self, state: EsState) -> str | None:
        return None if state.cluster_uuid in (None, "", "_na_") else state.cluster_uuid

    def baseline(self, state: EsState) -> Mapping[str, Any]:
        return restart.baseline(state)

    def gate(self, state: EsState, baseline: Mapping[str, Any]) -> GateFacts:
        return gate_facts(state, baseline)

    def emptied(self, state: EsState, instances: Collection[str]) -> EsState:
        return stop.emptied(state, instances)

    def down(self, state: EsState) -> Mapping[str, str]:
        return restart.down(state)

    def leads(self, state: EsState, instance: str) -> bool | None:
        return restart.leads(state, instance)

    def targets(self, state: EsState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        return restart.targets(state, instances, verb)

    def needed_next(self, instances: Collection[str]) -> str | None:
        return restart.needed_next(self.poll(), instances)

    def consequences(self, state: EsState, instances: Collection[str], verb: str) -> tuple[str, ...]:
        return restart.consequences(state, instances, verb)

    def stale_settings(self, state: EsState) -> tuple[StaleSetting, ...]:
        return find_stale_settings(state)

    def verify_started(self, state: EsState, step: Step, act: str, baseline: Mapping[str, Any]) -> Progress:
        assert step.instance is not None
        back = restart.in_cluster(state, step.instance, baseline.get("starts") if act == "restart" else None)
        if not back.done or restart.ALLOCATION_BACK in step.acts:
            return back
        return restart.shards_back(state, step.instance, baseline)

    # -- actions ---------------------------------------------------------------------------------------------

    def actions(self, step: Step) -> ActionTable:
        return {
            # The setting may have the right value without this step holding the override.
            restart.ALLOCATION_PRIMARIES: lambda: Action(self._restrict_allocation, _is_restricted, once_per_run=True),
            restart.FLUSH: lambda: Action(self._flush),
            stop.LEAVE: lambda: Action(lambda step, context: None, stop.has_left),
            restart.ALLOCATION_BACK: lambda: Action(self._restore_allocation, _shards_back, once_per_run=True),
            **_each((exclusion.DRAIN, exclusion.UNDRAIN, EMPTY), lambda name: self._drainer().action(name)),
            **_each((moves.MOVE, moves.SET_THRESHOLD), lambda name: self._mover().action(name)),
            **_each(plan.ACTIONS, lambda name: self._rerouter().action(name)),
            **_each(retention.ACTIONS, lambda name: self._retention().action(name)),
            **_each(registration.ACTIONS, partial(registration.action, self.entry)),
            **_each(SNAPSHOT_ACTIONS, lambda name: self._repository_of(step).action(step, name)),
            changes.CHANGE_SETTINGS: lambda: changes.action(self.setting_store()),
            **self._rollout.actions(),
            **upgrade_actions(self.upgrader),
        }

    def effects(self) -> Mapping[str, Effect]:
        return {**losses.effects(self.entry, self._restore_losses), **self._rollout.effects()}

    def setting_store(self) -> EsSettingStore:
        return EsSettingStore(self, self._deployment)

    def upgrader(self) -> EsUpgrader:
        return EsUpgrader(self, self._deployment)

    def require_undoable(self, state: EsState, steps: Sequence[Step]) -> None:
        self._rollout.require_undoable(steps)
        require_rollback(self.upgrader(), state, steps)

    def _restore_losses(self, query: LossQuery) -> Iterator[Loss]:
        return restore_losses(self._repository_of(query.step), query)

    def _repository_of(self, step: Step) -> EsRepository:
        return self.open_repository(step_arguments(step, SnapshotArgs).destination)

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        gates: GateTable = {
            exclusion.DRAIN: lambda: drain_feasibility.drain_obstacles(
                self._with_sizes(), step_arguments(step, exclusion.Excluded).nodes
            ),
            moves.MOVE: lambda: self._move_obstacles(step, job),
            RESTORE: lambda: self._restore_obstacles(step_arguments(step, restore.InPlaceRestore), job),
            **dict.fromkeys(plan.ACTIONS, lambda: self._rerouter().obstacles(step)),
            **dict.fromkeys(retention.ACTIONS, lambda: self._retention().obstacles(step, job)),
            changes.CHANGE_SETTINGS: lambda: changes.obstacles(self.setting_store(), step, job),
        }
        gate = find_gate(step, gates)
        return gate() if gate else ()

    def _move_obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        all_moves = {move for s in job if moves.MOVE in s.acts for move in step_arguments(s, moves.Batch).moves}
        state, batch = self.poll(), step_arguments(step, moves.Batch)
        return moves.move_obstacles(state, batch.moves, all_moves, stays_from=batch.stays_from)

    def _restore_obstacles(self, wanted: InPlaceRestore, job: Sequence[Step]) -> tuple[Reason, ...]:
        state, node = self.poll(), self.entry()
        pending_indices, (serving, red) = restore.not_begun(node, wanted), restore.to_be_saved(node, wanted)
        on_disk = set(serving).difference(red, wanted.deleted_first)
        saving = (step_arguments(step, NewSnapshot) for step in job if CREATE in step.acts)
        return (
            *placement.no_node(state, (name for name in pending_indices if name not in on_disk)),
            *placement.over_limit(state, pending_indices, wanted.new_shards or {}),
            *placement.unsaved(serving, (name for new in saving for name in new.body["indices"].split(","))),
        )

    def poll(self) -> EsState:
        """Read the state for an action or a safety check."""
        return self.read(timeout_s=collection_timeout(READ_S))

    def _drainer(self) -> exclusion.Drainer:
        recoveries = Recoveries(self.entry)
        return exclusion.Drainer(self.poll, self._with_sizes, self.set_setting, recoveries.copied_bytes, recoveries.why)

    def _mover(self) -> execute.Mover:
        copied_bytes = Recoveries(self.entry).copied_bytes
        return execute.Mover(self.poll, self._begin_moves, self._cancel_moves, self.set_setting, copied_bytes)

    def _rerouter(self) -> Rerouter:
        return Rerouter(self.poll, self.entry)

    def _retention(self) -> retention.IndexRetention:
        return retention.IndexRetention(
            partial(collect_through, self._nodes, self._deployment, timeout_s=request_timeout(CALL_S)), self.entry
        )

    def _with_sizes(self) -> EsState:
        return self._read(POLLED_FIELDS | {"sizes"}, request_timeout(CALL_S))

    def reversal(self, state: EsState, steps: Sequence[Step]) -> tuple[Target, ...]:
        return (
            *exclusion.undo_targets(state, steps),
            *moves.undo_targets(state, steps),
            *retention.undo_targets(state, steps),
            *changes.undo_targets(self.setting_store(), steps),
        )

    def outdated(self, state: EsState, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        outdated_moves = moves.outdated(self._with_sizes(), steps) if any(moves.MOVE in s.acts for s in steps) else {}
        return {**{s.id: () for s in steps if exclusion.UNDRAIN in s.acts}, **outdated_moves}

    def _begin_moves(self, wanted: Sequence[moves.ShardMove]) -> Mapping[moves.ShardMove, str]:
        """Start moves, and return the refused ones with their reasons. Moves are retried during an election."""
        try:
            refused = requests.move(self.entry(), wanted, timeout_s=CALL_S)
        except Unreachable as e:
            return dict.fromkeys(wanted, e.message)
        except OperationFailed as e:
            # One deleted index fails the whole request. The next poll drops its moves and begins the others.
            names = {move.index for move in wanted}
            if live_indices(self.entry(), names).keys() == names:
                raise
            return dict.fromkeys(wanted, e.message)
        return {move: f"{rule}: {why}" for move, (rule, why) in refused.items()}

    def _cancel_moves(self, wanted: Sequence[moves.ShardMove]) -> None:
        requests.cancel(self.entry(), wanted, timeout_s=CALL_S)

    def _restrict_allocation(self, step: Step, context: ActionContext) -> None:
        """Allow only primaries to be allocated, so that the node's replicas wait for it instead of being rebuilt.

        If a transient value exists, that one is overridden, because it takes precedence.
        """
        instance = step.instance
        key = next((k for k in _keys() if context.override(CLUSTER, k)), None)
        existing = context.override(CLUSTER, key) if key else None
        # The ledger is read before the value. In the other order, the value could be another step's override.
        settings = self.cluster_settings(context.timeout_s, avoid=instance)
        if key is None or existing is None:
            level = "transient" if ENABLE in settings["transient"] else "persistent"
            key = f"{level}/{ENABLE}"
            previous = settings[level].get(ENABLE)
        else:
            previous = existing.previous
        level = key.partition("/")[0]
        current = settings[level].get(ENABLE)
        if existing is None and current is not None and current.lower() in _STRICTER:
            context.say(f"{ENABLE} is {current} already ({level}), and is left unchanged")
            return
        context.record_override(CLUSTER, key, previous=previous, value=PRIMARIES)
        self.set_setting(level, ENABLE, PRIMARIES, context.timeout_s, avoid=instance)

    def _flush(self, step: Step, context: ActionContext) -> None:
        """Flush the node's indices, so that less is replayed after the start. A failure is only reported."""
        assert step.instance is not None
        name = self._nodes[step.instance].name
        deadline = time.monotonic() + min(context.timeout_s, FLUSH_S)
        try:
            node = self.entry(avoid=step.instance)
            routing = node.get(
                "_cluster/state/routing_table,nodes",
                {"filter_path": "nodes.*.name,routing_table.indices.*.shards.*.node", "expand_wildcards": "all"},
                timeout_s=CALL_S,
            )
            node_ids = {i for i, n in routing.get("nodes", {}).items() if n["name"] == name}
            indices = [
                index
                for index, routing_entry in routing.get("routing_table", {}).get("indices", {}).items()
                if any(copy.get("node") in node_ids for copies in routing_entry["shards"].values() for copy in copies)
            ]
            batches = name_batches(indices)
            for batch in batches if len(batches) <= FLUSH_CALLS else [["_all"]]:
                remaining_s = deadline - time.monotonic()
                if remaining_s <= 0:
                    raise Unreachable("not all indices were flushed in time")
                node.calls(timeout_s=remaining_s).indices.flush(
                    index=batch, ignore_unavailable=True, wait_if_ongoing=True, expand_wildcards="all"
                )
        except BdopsError as e:
            context.say(f"the flush failed, so {name} will take longer to start: {e.message}")

    def _restore_allocation(self, step: Step, context: ActionContext) -> None:
        for key in _keys():
            existing = context.override(CLUSTER, key)
            if existing is None:
                continue
            level = key.partition("/")[0]
            current = self.cluster_settings(context.timeout_s)[level].get(ENABLE)
            if current not in (existing.value, existing.previous):
                context.say(
                    f"{key} is {current or 'not set'} now, because somebody else changed it. It is left unchanged"
                )
            context.release_override(CLUSTER, key)

    def open_repository(self, destination: str | None) -> EsRepository:
        """Return the named repository, else the inventory's first, else the only registered one."""
        named = destination or next(iter(self._deployment.settings.snapshot_repositories), None)
        if named is None:
            registered = sorted(self.entry().get("_snapshot", timeout_s=CALL_S))
            if len(registered) != 1:
                raise ConfigError(
                    f"no repository is selected. Registered: {', '.join(registered) or 'none'}",
                    where=self._deployment.name,
                    hint="Pass --repository NAME, or set `snapshot_repositories` in the inventory.",
                )
            named = registered[0]
        return EsRepository(named, self.entry)

    def restore(self, override: Override) -> str | None:
        """Restore the previous value, unless somebody else has changed the setting since."""
        if override.key == restore.CLOSED:
            return restore.reopen(self.entry(), (override.value or "").split(","))
        level, _, name = override.key.partition("/")
        current = self.cluster_settings(CALL_S)[level].get(name)
        if name == exclusion.EXCLUDE:
            self.set_setting(level, name, exclusion.restored(current, override), CALL_S)
        elif current != override.previous and current == override.value:
            self.set_setting(level, name, override.previous, CALL_S)
        return None

    def clear(self, setting: StaleSetting) -> None:
        if setting.key == VOTING_EXCLUSIONS:
            self.entry().calls(timeout_s=CALL_S).cluster.delete_voting_config_exclusions(wait_for_removal=False)
        elif setting.object != CLUSTER:
            self.entry().calls(timeout_s=CALL_S).indices.put_settings(
                index=setting.object,
                settings={setting.key: None},
                ignore_unavailable=True,
                **_server_timeouts(CALL_S),
            )
        else:
            level, _, name = setting.key.partition("/")
            if level == "defaults":
                raise OperationFailed(
                    f"{name} is set in elasticsearch.yml", hint="Change the file, and restart the node."
                )
            if name == ARCHIVED:  # A request is rejected if it leaves archived settings at either level.
                self.put_settings({"persistent": {name: None}, "transient": {name: None}}, CALL_S)
            else:
                self.set_setting(level, name, None, CALL_S)

    def close(self) -> None:
        for node in self._nodes.values():
            node.close()

    # -- the cluster's settings ------------------------------------------------------------------------------

    def cluster_settings(self, timeout_s: float, *, avoid: str | None = None) -> Mapping[str, Mapping[str, Any]]:
        node = self.entry(avoid=avoid)
        response = node.get("_cluster/settings", {"flat_settings": "true"}, timeout_s=min(CALL_S, timeout_s))
        return {level: response.get(level, {}) for level in ("persistent", "transient")}

    def set_setting(
        self, level: str, name: str, value: str | None, timeout_s: float, *, avoid: str | None = None
    ) -> None:
        if not name.startswith(FILTERS):
            self.put_settings({level: {name: value}}, timeout_s, avoid=avoid)
            return
        for request in filter_changes.requests(self.cluster_settings(timeout_s, avoid=avoid), level, name, value):
            self.put_settings(request, timeout_s, avoid=avoid)

    def put_settings(self, levels: Mapping[str, Any], timeout_s: float, *, avoid: str | None = None) -> None:
        timeout_s = min(CALL_S, timeout_s)
        try:
            self.entry(avoid=avoid).calls(timeout_s=timeout_s).cluster.put_settings(
                **levels, **_server_timeouts(timeout_s)
            )
        except OperationFailed as e:
            if f"[{ARCHIVED[:-1]}" in e.message:
                e.hint = "Remove the archived settings with `bdops doctor --fix`."
            raise

    def node(self, instance: str) -> Node:
        return self._nodes[instance]

    def entry(self, *, avoid: str | None = None) -> Node:
        """Return a node that responds and knows a master. Raises Unreachable.

        The node that is about to stop (`but`) is the last choice. Other nodes come before the elected master.
        """
        first_error: BdopsError | None = None
        master = self._cache.master_name
        order = self._failover.order(sorted(self._nodes, key=lambda name: self._nodes[name].name == master))
        for instance in sorted(order, key=lambda name: name == avoid):
            try:
                node = self._nodes[instance].with_min_timeout(request_timeout(0))
                with self._failover.trying(instance):
                    view = node.get("_cluster/state/master_node", {"local": "true"}, timeout_s=3)
                if view.get("master_node"):
                    return node
            except BdopsError as e:
                first_error = first_error or e
        raise Unreachable(
            "no responding node has an elected master" + (f": {first_error.message}" if first_error else ""),
            where=first_error.where if first_error else None,
            hint=command("bdops es nodes", self._deployment.name),
        )


def _each(names: Collection[str], make: Callable[[str], Action]) -> ActionTable:
    return {name: partial(make, name) for name in names}


def _version(node: Node, timeout_s: float) -> str:
    body = node.get("_nodes/_local/process", {"filter_path": "nodes.*.version"}, timeout_s=timeout_s)
    (info,) = body["nodes"].values()
    return str(info["version"])


def _keys() -> tuple[str, str]:
    return f"transient/{ENABLE}", f"persistent/{ENABLE}"


def _is_restricted(state: EsState, step: Step, baseline: Mapping[str, Any]) -> Progress:
    value = (state.settings.value(ENABLE) if state.settings else None) or "unknown"
    restricted = value.lower() in (PRIMARIES, *_STRICTER)
    return DONE if restricted else pending(f"{ENABLE} to be {PRIMARIES} (it is {value})")


def _shards_back(state: EsState, step: Step, baseline: Mapping[str, Any]) -> Progress:
    assert step.instance is not None
    return restart.shards_back(state, step.instance, baseline)


def _server_timeouts(timeout_s: float) -> dict[str, Any]:
    """Return server-side timeouts that are shorter than the client's, so that the cluster's error arrives."""
    return dict.fromkeys(("master_timeout", "timeout"), f"{int(timeout_s * 800)}ms")
