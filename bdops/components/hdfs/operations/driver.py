"""The job driver for HDFS. It collects state and performs actions; `gates`, `restart` and `progress` make the
decisions.
"""

from __future__ import annotations

import json
import threading
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from bdops.collect.parallel import describe_error, read_all
from bdops.components.hdfs.client.connect import active_namenode, await_heartbeat, nameservice, read_survey
from bdops.components.hdfs.client.namenode import Nameservice
from bdops.components.hdfs.client.servers import DataNodeServer, FailoverController
from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.collect.collector import read_exactly, unread_state
from bdops.components.hdfs.collect.node_survey import NOTHING_SURVEYED, is_small, same_datanodes, survey_datanodes
from bdops.components.hdfs.collect.server_settings import SUPPORT
from bdops.components.hdfs.facts.nodes import in_rolling_upgrade
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.stop import READINGS, gate_facts
from bdops.components.hdfs.operations import losses, progress, restart
from bdops.components.hdfs.operations.decommission import replication, stop, streams
from bdops.components.hdfs.operations.decommission import steps as decommission_steps
from bdops.components.hdfs.operations.decommission.agreement import restart_warnings
from bdops.components.hdfs.operations.decommission.feasibility import remaining_datanodes
from bdops.components.hdfs.operations.decommission.maintenance import add_hosts_files
from bdops.components.hdfs.operations.disks import balance, reconfigure
from bdops.components.hdfs.operations.job_marker import open_notes
from bdops.components.hdfs.operations.rebalance import balancer, bandwidth
from bdops.components.hdfs.operations.rebalance.balancer import Balancer
from bdops.components.hdfs.operations.upgrade import actions as rolling_upgrade
from bdops.components.hdfs.operations.upgrade.upgrader import FINALIZE, HdfsUpgrader
from bdops.components.hdfs.operations.usage import empty_trash
from bdops.components.hdfs.operations.usage import rules as trash_rules
from bdops.components.hdfs.settings import HdfsRules, Settings
from bdops.components.hdfs.snapshots import copying, trash_root
from bdops.components.hdfs.snapshots.calls import allow_snapshots, disallow_snapshots, snapshot_roots
from bdops.components.hdfs.snapshots.image import SCHEME, ImageRepository
from bdops.components.hdfs.snapshots.planning import (
    ALLOW,
    DISALLOW,
    RENAME,
    DirectoryArgs,
    RenameArgs,
    RestorePlan,
    RestoreRequest,
    plan_restore,
)
from bdops.components.hdfs.snapshots.repository import HdfsRepository
from bdops.components.hdfs.state import BlockPool, BlockSurvey, HdfsState, datanode_at, name_of
from bdops.core.gate import GateFacts, Reason
from bdops.core.loss import Effect
from bdops.core.model import Deployment
from bdops.core.plan import GATE, Step, Target
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.errors import (
    BdopsError,
    ConfigError,
    NotAuthorised,
    OperationFailed,
    Unreachable,
)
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
    StartupCheck,
    Ticket,
    find_gate,
)
from bdops.plugin.job_marker import JobMarker
from bdops.server_settings.rollout_actions import RolloutActions
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.planning import RequestInfo
from bdops.snapshots.record import RESTORE, SNAPSHOT_ACTIONS, Repository, SnapshotRecord
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.rpc import NotListening, RemoteError
from bdops.transport.hadoop.startup_files import check_startup
from bdops.transport.note_markers import NoteJobMarker
from bdops.transport.services.actions import why_not_readable
from bdops.transport.ssh.pool import SshPool
from bdops.upgrades.actions import UPGRADE_EFFECTS, UPGRADE_UNDO_NOTES, require_rollback, upgrade_actions

READ_LIMIT_S = 6.0
"""A poll waits this long for a hung server, unless `--timeout` is larger."""
CALL_TIMEOUT_S = 5.0
FAILOVER_TIMEOUT_S = 60.0
"""This limits a whole failover. The controller limits its parts (ha.failover-controller.*)."""
SURVEY_PAUSE = 10
"""A survey is repeated after this many times its duration, so it takes at most a tenth of the time."""
SURVEY_PAUSE_CHANGED = 1
"""The pause is shorter when the counts of degraded blocks have changed, because the gate needs their locations."""
WATCH_S = 10.0
"""Every poll queries a DataNode's uptime for this long after a step last concerned it."""
HEARTBEAT_WAIT_S = 7.0
"""This covers two heartbeats at the default dfs.heartbeat.interval."""
FAILOVER_READINGS = frozenset({"namenodes", "zkfcs", "datanodes"})
HOSTS_FILES_S = 20.0
SNAPSHOT_CALL_S = 20.0
UNHEALTHY = "is not currently healthy"
"""A controller that has just started returns this error (ZKFailoverController.checkEligibleForFailover)."""


UNDO_NOTES: Mapping[str, str] = {
    balancer.BALANCE: "Blocks that the balancer has moved stay where they are.",
    balance.BALANCE_VOLUMES: "Blocks that were moved between disks stay where they are.",
    **dict.fromkeys(decommission_steps.REMOVALS, "The DataNodes are put back into service."),
    **dict.fromkeys(reconfigure.ACTIONS, "A volume that was added is removed, and one that was removed is added."),
    **rolling_upgrade.UNDO_NOTES,
    **UPGRADE_UNDO_NOTES,
}


@dataclass(frozen=True, slots=True)
class _CachedSurvey:
    """A survey, the counts of degraded blocks at its time, and when it ended (of time.monotonic())."""

    survey: BlockSurvey
    counts: tuple[int, ...]
    ended: float
    took_s: float

    @classmethod
    def take(cls, state: HdfsState, read: Callable[[], BlockSurvey]) -> _CachedSurvey:
        began = time.monotonic()
        survey = read()
        ended = time.monotonic()
        # A survey of many DataNodes expires as soon as a survey of one would.
        return cls(survey, _degraded_counts(state), ended, (ended - began) / max(1, len(survey.datanodes or ())))

    def reused(self, state: HdfsState) -> BlockSurvey | None:
        """Return the survey unless a new one is due, which is sooner when the counts have changed."""
        changed = _degraded_counts(state) != self.counts
        due = self.ended + (SURVEY_PAUSE_CHANGED if changed else SURVEY_PAUSE) * self.took_s
        return replace(self.survey, outdated=changed) if time.monotonic() < due else None


def _degraded_counts(state: HdfsState) -> tuple[int, ...]:
    return tuple(c.low_redundancy + c.missing for c in (state.replicated_blocks, state.ec_groups) if c is not None)


class HdfsDriver(BaseDriver):
    """The driver of one nameservice in a job."""

    component = "hdfs"
    undo_notes = UNDO_NOTES

    def __init__(self, deployment: Deployment, pool: SshPool) -> None:
        settings = deployment.settings
        assert isinstance(settings, Settings)
        self.rules: RestartRules = settings.restart
        self._limits: HdfsRules = settings.restart
        self._settings = settings
        self._deployment = deployment
        self._pool = pool
        self._instances = {i.name: i for i in deployment.instances}
        # The first polls query the uptime of all DataNodes; later ones only those that a step concerns.
        first = time.monotonic() + WATCH_S
        self._watched_until = {i.name: first for i in deployment.instances if "datanode" in i.roles}
        self._shutdown_rejected: set[str] = set()
        self._lock = threading.Lock()
        self._walk: _CachedSurvey | None = None
        self._node_survey: _CachedSurvey | None = None
        self._focus: set[str] = set()
        self._beside = [HdfsDriver(other, pool) for other in deployment.beside]
        self._pools: tuple[BlockPool, ...] | None = None
        self._opened = ExitStack()
        self._service: Nameservice | None = None
        self._namenodes_only = False
        self._rollout = RolloutActions(SUPPORT, deployment, pool)

    def read(self, *, timeout_s: float) -> HdfsState:
        """Collect what gates and verifications need, including other nameservices on the same DataNodes."""
        if self._namenodes_only:
            return read_exactly(
                self._deployment, frozenset({"namenodes"}), timeout_s=min(timeout_s, request_timeout(READ_LIMIT_S))
            )
        return self._read_all(timeout_s, HdfsDriver._focused_survey)

    def _read_all(self, timeout_s: float, survey: _Surveyor) -> HdfsState:
        if not self._beside:
            return self._read(timeout_s, survey)
        drivers = {a._deployment.name: a for a in (self, *self._beside)}
        # Each nameservice may also need a survey.
        limit_s = timeout_s + request_timeout(self._limits.survey_timeout_s)
        results = read_all({n: partial(a._read, timeout_s, survey) for n, a in drivers.items()}, timeout_s=limit_s)
        own, *beside = (
            results.values.get(n) or unread_state(a._deployment, results.unread[n]) for n, a in drivers.items()
        )
        return replace(own, beside=tuple(beside))

    def limit_reads(self, actions: Collection[str]) -> None:
        """Collect only the NameNodes for a job that just empties the trash."""
        self._namenodes_only = set(actions) - {GATE} == {empty_trash.EMPTY_TRASH}

    def focus(self, instances: Collection[str]) -> None:
        with self._lock:
            self._focus.update(instances)
        for other in self._beside:
            other.focus(same_datanodes(self._deployment, instances, other._deployment))

    def _read(self, timeout_s: float, survey: _Surveyor) -> HdfsState:
        """Collect one nameservice. The survey and the block pools are cached."""
        now = time.monotonic()
        with self._lock:
            watched = frozenset(name for name, until in self._watched_until.items() if until > now)
        wanted = READINGS - ({"survey"} if self._pools is None else {"survey", "block_pools"})
        state = read_exactly(
            self._deployment, wanted, timeout_s=min(timeout_s, request_timeout(READ_LIMIT_S)), watched=watched
        )
        if self._pools is None:
            self._pools = state.block_pools
        state = replace(state, block_pools=self._pools)
        if sum(1 for n in state.namenodes or () if n.state == "active") != 1:
            return replace(state, unread={**state.unread, "survey": "not exactly one NameNode is active"})
        try:
            return replace(state, survey=survey(self, state))
        except BdopsError as e:
            return replace(state, unread={**state.unread, "survey": describe_error(e)})

    def _surveyed(self, state: HdfsState) -> BlockSurvey:
        """Return the last walk through all files, or a new one when that is due."""
        if self._walk and (survey := self._walk.reused(state)):
            return survey
        limit_s = request_timeout(self._limits.survey_timeout_s)
        walk = partial(read_survey, self._deployment, call_timeout_s=CALL_TIMEOUT_S, timeout_s=limit_s)
        self._walk = _CachedSurvey.take(state, walk)
        return self._walk.survey

    def _focused_survey(self, state: HdfsState) -> BlockSurvey:
        """Survey the running DataNodes that gates have asked about since the last poll."""
        with self._lock:
            focus, self._focus = self._focus, set()
        if is_small(state, self._deployment):
            return self._surveyed(state)
        stopping = self.view(state).up_datanodes & focus
        last = self._node_survey and self._node_survey.reused(state)
        if last and (last.datanodes is None or stopping <= {datanode_at(state, a) for a in last.datanodes}):
            return last
        if not stopping:
            return NOTHING_SURVEYED
        until = time.monotonic() + request_timeout(self._limits.survey_timeout_s)
        with active_namenode(self._deployment, timeout_s=CALL_TIMEOUT_S) as active:
            self._node_survey = _CachedSurvey.take(state, partial(survey_datanodes, active, state, stopping, until))
        return self._node_survey.survey

    def view(self, state: HdfsState) -> HdfsView:
        return HdfsView(state, self._limits)

    def identity(self, state: HdfsState) -> str | None:
        """Return the nameservice's name and the cluster IDs that its NameNodes report, normally one."""
        ids = sorted({n.cluster_id for n in state.namenodes or () if n.cluster_id})
        return f"{state.nameservice} {' '.join(ids)}" if ids else None

    def baseline(self, state: HdfsState) -> Mapping[str, Any]:
        return progress.baseline(self.view(state))

    def gate(self, state: HdfsState, baseline: Mapping[str, Any]) -> GateFacts:
        return gate_facts(state, baseline, self._limits)

    def emptied(self, state: HdfsState, instances: Collection[str]) -> HdfsState:
        return stop.after_decommission(state, instances)

    def down(self, state: HdfsState) -> Mapping[str, str]:
        return restart.down(self.view(state))

    def check_startup(self, instances: Collection[str]) -> Mapping[str, StartupCheck]:
        return check_startup(self._pool, [self._instances[name] for name in instances])

    def leads(self, state: HdfsState, instance: str) -> bool | None:
        return restart.is_active(self.view(state), instance)

    def targets(self, state: HdfsState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        targets = restart.targets(self.view(state), instances, verb)
        if verb == "start" and in_rolling_upgrade(state):
            return tuple(rolling_upgrade.starting_upgraded(t, self._instances[t.name]) for t in targets)
        return targets

    def consequences(self, state: HdfsState, instances: Collection[str], verb: str) -> tuple[str, ...]:
        if verb != "start" and any(n.out_of_service and n.instance in instances for n in state.namenodes or ()):
            state = add_hosts_files(state, self._deployment, timeout_s=request_timeout(HOSTS_FILES_S))
        return (*restart_warnings(state, instances), *restart.consequences(self.view(state), instances, verb))

    def verify_started(self, state: HdfsState, step: Step, action: str, baseline: Mapping[str, Any]) -> Progress:
        """Evaluate the state. For a DataNode, also have the next poll query it directly."""
        assert step.instance is not None
        if step.role == "datanode":
            self._watch(step.instance)
        return progress.verify_started(self.view(state), step.instance, baseline)

    def _watch(self, datanode: str) -> None:
        with self._lock:
            self._watched_until[datanode] = time.monotonic() + WATCH_S

    def actions(self, step: Step) -> ActionTable:
        return {
            "failover": lambda: Action(self._fail_over, lambda state, s, _: progress.failed_over(self.view(state), s)),
            "shutdown-upgrade": lambda: Action(self._shut_down, self._is_shut_down),
            "roll-edits": lambda: Action(self._roll_edits, self._takes_edits),
            ALLOW: lambda: _directory_action(self._allow),
            DISALLOW: lambda: _directory_action(self._disallow),
            RENAME: lambda: _directory_action(self._rename),
            empty_trash.EMPTY_TRASH: lambda: Action(partial(empty_trash.delete_trash, self._deployment)),
            balancer.BALANCE: lambda: self.balancer().action(),
            balance.BALANCE_VOLUMES: lambda: self.disk_balancer().action(),
            **dict.fromkeys(reconfigure.ACTIONS, lambda: self.volume_changer().action()),
            **{name: partial(self._decommission_action, name) for name in decommission_steps.ACTIONS},
            **{name: partial(self._restore_action, step, name) for name in copying.ACTIONS},
            **{name: partial(self._snapshot_action, step, name) for name in SNAPSHOT_ACTIONS - {RESTORE}},
            **rolling_upgrade.actions(self.service),
            **upgrade_actions(self.upgrader),
            **self._rollout.actions(),
        }

    def effects(self) -> Mapping[str, Effect]:
        return {
            **losses.effects(self._deployment, self.service, self.volume_changer),
            **rolling_upgrade.effects(self.service),
            **UPGRADE_EFFECTS,
            **self._rollout.effects(),
        }

    def upgrader(self) -> HdfsUpgrader:
        return HdfsUpgrader(self, self._deployment, self._pool, self.open_repository)

    def require_undoable(self, state: HdfsState, steps: Sequence[Step]) -> None:
        self._rollout.require_undoable(steps)
        require_rollback(self.upgrader(), state, steps)
        rolling_upgrade.require_datanodes_first(self.view(state), steps)

    def _decommission_action(self, name: str) -> Action:
        return self._decommissioner().action(name)

    def _restore_action(self, step: Step, name: str) -> Action:
        return self._copying(step_arguments(step, copying.CopyArgs)).action(name)

    def _snapshot_action(self, step: Step, name: str) -> Action:
        return self.open_repository(step_arguments(step, SnapshotArgs).destination).action(step, name)

    def _is_shut_down(self, state: HdfsState, step: Step, baseline: Mapping[str, Any]) -> Progress:
        assert step.instance is not None
        self._watch(step.instance)
        if step.instance in self._shutdown_rejected:
            return DONE
        return progress.shut_down(self.view(state), step.instance, baseline)

    def _roll_edits(self, step: Step, context: ActionContext) -> None:
        with nameservice(self._deployment, timeout_s=min(context.timeout_s, 30.0)) as client:
            client.on_active(lambda n: n.roll_edits())

    def _takes_edits(self, state: HdfsState, step: Step, baseline: Mapping[str, Any]) -> Progress:
        return progress.journalnode_in_sync(self.view(state), step.instance or "", baseline)

    def job_marker(self) -> JobMarker | None:
        """Return a marker in HDFS if no host can hold the lease."""
        if any(not i.host.ssh.none for i in self._deployment.instances):
            return None
        return NoteJobMarker(lambda: open_notes(self._deployment))

    def ticket(self) -> Ticket | None:
        return connections.kerberos_ticket(self._settings, timeout_s=CALL_TIMEOUT_S)

    def close(self) -> None:
        self._opened.close()

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        gates: GateTable = {
            balancer.BALANCE: lambda: self.balancer().obstacles(step),
            balance.BALANCE_VOLUMES: lambda: self.disk_balancer().obstacles(step),
            **dict.fromkeys(reconfigure.ACTIONS, lambda: self.volume_changer().obstacles(step)),
            empty_trash.EMPTY_TRASH: lambda: self._trash_obstacles(step),
            FINALIZE: lambda: rolling_upgrade.finalize_obstacles(
                self.view(self.read(timeout_s=request_timeout(READ_LIMIT_S)))
            ),
            **dict.fromkeys(
                decommission_steps.REMOVALS,
                lambda: self._decommissioner().obstacles(step_arguments(step, decommission_steps.DecommissionArgs)),
            ),
        }
        gate = find_gate(step, gates)
        return gate() if gate else ()

    def _trash_obstacles(self, step: Step) -> tuple[Reason, ...]:
        namenodes = read_exactly(self._deployment, frozenset({"namenodes"}), timeout_s=request_timeout(READ_LIMIT_S))
        return trash_rules.obstacles(namenodes) or empty_trash.obstacles(self._deployment, step)

    def outdated(self, state: HdfsState, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        return empty_trash.find_changes(self._deployment, [s for s in steps if empty_trash.EMPTY_TRASH in s.acts])

    def reversal(self, state: HdfsState, steps: Sequence[Step]) -> tuple[Target, ...]:
        return (*decommission_steps.undo_targets(state, steps), *reconfigure.undo_targets(steps))

    def restore(self, override: Override) -> str | None:
        if override.key == streams.KEY:
            return self._decommissioner().streams.restore(override)
        if override.key == replication.KEY:
            replication.set_replication(self._deployment, json.loads(override.previous or "{}"))
            return None
        if override.key == balance.KEY:
            return self.disk_balancer().cancel(override)
        if override.key == balancer.KEY:
            return self.balancer().end(override)
        if override.key == bandwidth.KEY:
            return bandwidth.Bandwidth(self._deployment).restore(override)
        return self._decommissioner().files.restore(override)

    def why_no_service(self, instance: str) -> str | None:
        """Explain why the service status of an instance cannot be read, or return None if it can."""
        return why_not_readable(self._pool, self._instances[instance])

    def fewer(self, state: HdfsState, instances: Collection[str], copies: int) -> replication.ReplicationChange | None:
        """Return the files whose replication factor must be lowered to `copies` for these DataNodes to leave."""
        stay = [d for d in remaining_datanodes(state, ()) if name_of(state, d) not in instances]
        return (
            None
            if state.datanodes is None
            else replication.read_replication_change(self._deployment, len(stay), copies)
        )

    def balancer(self) -> Balancer:
        return Balancer(self._pool, self._deployment, self._datanodes)

    def disk_balancer(self) -> balance.DiskBalancer:
        return balance.DiskBalancer(self._instances, self._datanodes)

    def volume_changer(self) -> reconfigure.VolumeChanger:
        read_full = partial(self.read, timeout_s=request_timeout(READ_LIMIT_S))
        return reconfigure.VolumeChanger(self._pool, self._deployment, self._datanodes, read_full)

    def _datanodes(self) -> HdfsState:
        return read_exactly(self._deployment, balancer.READINGS, timeout_s=request_timeout(READ_LIMIT_S))

    def _decommissioner(self) -> decommission_steps.Decommissioner:
        # Only a walk shows the replication factors of all files.
        read_full = partial(self._read_all, request_timeout(READ_LIMIT_S), HdfsDriver._surveyed)
        return decommission_steps.Decommissioner.of(self._deployment, self._pool, read_full)

    def open_repository(self, destination: str | None) -> Repository:
        """Return the snapshots of the given directory, the inventory's first one, or the only snapshottable one.

        The destinations `image` and `file:DIRECTORY` select NameNode images on this machine.
        """
        if destination == "image":
            return ImageRepository.of(self._settings.image_dir, self._deployment)
        if destination and destination.startswith(SCHEME):
            return ImageRepository.of(destination.removeprefix(SCHEME), self._deployment)
        return self._snapshots(destination or self._default_directory())

    def _snapshots(self, directory: str) -> HdfsRepository:
        web = WebFiles.of(self._deployment)
        return HdfsRepository(directory, self.service(), web, self._settings.snapshot_catalogue)

    def service(self) -> Nameservice:
        """Return a client of the active NameNode, which stays open."""
        with self._lock:
            if self._service is None:
                client = nameservice(self._deployment, timeout_s=SNAPSHOT_CALL_S)
                self._service = self._opened.enter_context(client)
            return self._service

    def restore_plan(
        self, record: SnapshotRecord, request: RestoreRequest, asked: RequestInfo, *, checksums: int | None
    ) -> RestorePlan:

        return plan_restore(self.service(), self._deployment, self._pool, record, request, asked, checksums=checksums)

    def _default_directory(self) -> str:
        if self._settings.snapshot_dirs:
            return self._settings.snapshot_dirs[0]
        roots = [r.path for r in self.service().on_active(snapshot_roots)]
        if len(roots) == 1:
            return roots[0]
        raise ConfigError(
            f"no snapshot directory selected; snapshottable directories: {', '.join(roots) or 'none'}",
            where=self._deployment.name,
            hint="Use --destination DIR, or set snapshot_dirs. `bdops hdfs snapshot allow DIR` makes a "
            "directory snapshottable.",
        )

    def _copying(self, args: copying.CopyArgs) -> copying.RestoreStep:
        repository = self._snapshots(args.destination)
        return copying.RestoreStep(
            repository.service, repository.web, self._pool, self._deployment, args, repository.require_planned
        )

    def _allow(self, directory: str, step: Step) -> None:
        self.service().on_active(lambda n: allow_snapshots(n, directory))
        self.service().on_active(lambda n: trash_root.provision(n, directory))

    def _disallow(self, directory: str, step: Step) -> None:
        if not self.service().on_active(lambda n: n.exists(directory)):
            return
        self.service().on_active(lambda n: trash_root.require_empty(n, directory))
        self.service().on_active(lambda n: disallow_snapshots(n, directory))

    def _rename(self, directory: str, step: Step) -> None:
        snapshot = step_arguments(step, RenameArgs)
        self._snapshots(directory).rename(snapshot.id, snapshot.to)

    def _fail_over(self, step: Step, context: ActionContext) -> None:
        """Wait for a standby that is ready, then have its failover controller make it active."""
        while True:
            state = read_exactly(self._deployment, FAILOVER_READINGS, timeout_s=request_timeout(READ_LIMIT_S))
            view = self.view(state)
            if progress.failed_over(view, step).done:
                return
            target, why = restart.choose_standby(view, step_arguments(step, progress.Failover).to)
            if target is not None:
                try:
                    self._request_failover(target, context)
                    return
                except RemoteError as e:
                    if UNHEALTHY not in e.text:
                        raise OperationFailed(
                            f"the failover controller of {target} rejected the failover: {e.message}",
                            where=e.where,
                            hint="bdops hdfs status",
                            code="HDFS_FAILOVER_FAILED",
                        ) from None
                    why = f"{target}'s failover controller does not consider it healthy yet"
            if context.timeout_s <= self.rules.interval_s:
                raise OperationFailed(
                    f"no NameNode can take over: {why}", hint="bdops hdfs status", code="HDFS_NO_STANDBY"
                )
            time.sleep(self.rules.interval_s)

    def _request_failover(self, namenode: str, context: ActionContext) -> None:
        instances = {(i.host.name, r): i for i in self._deployment.instances for r in i.roles}
        zkfc = instances[self._instances[namenode].host.name, "zkfc"]
        timeout_s = max(1.0, min(context.timeout_s, FAILOVER_TIMEOUT_S))
        context.say(f"failover to {namenode}")
        with connections.rpc(zkfc, zkfc.settings.rpc_port, timeout_s=timeout_s) as connection:
            FailoverController(connection).graceful_failover(timeout_s=timeout_s)

    def _shut_down(self, step: Step, context: ActionContext) -> None:
        """Have a DataNode announce its restart to writers and exit.

        If it rejects that, its service manager stops it.
        """
        assert step.instance is not None
        instance = self._instances[step.instance]
        self._await_heartbeat(step.instance)
        try:
            with connections.rpc(instance, instance.settings.ipc_port, timeout_s=CALL_TIMEOUT_S) as connection:
                DataNodeServer(connection).shutdown(for_upgrade=True)
        except NotListening:
            return
        except (RemoteError, NotAuthorised, Unreachable) as e:
            if isinstance(e, RemoteError) and "already in progress" in e.text:
                return
            context.say(f"{step.instance} rejected the shutdown request, so its service manager stops it: {e.message}")
            self._shutdown_rejected.add(step.instance)

    def _await_heartbeat(self, datanode: str) -> None:
        """Wait for a heartbeat in a small cluster, where one wrong load value skews the average.

        Failures are ignored.
        """
        if sum("datanode" in i.roles for i in self._deployment.instances) > restart.FEW_DATANODES:
            return
        with suppress(BdopsError):
            record = self.view(self._datanodes()).datanodes.get(datanode)
            if record and record.uuid:
                await_heartbeat(self._deployment, record.uuid, timeout_s=HEARTBEAT_WAIT_S)


_Surveyor = Callable[[HdfsDriver, HdfsState], BlockSurvey]


def _directory_action(change: Callable[[str, Step], None]) -> Action:
    """Return an action that applies an idempotent change to the step's snapshot directory."""

    def perform(step: Step, context: ActionContext) -> None:
        directory = step_arguments(step, DirectoryArgs).destination
        try:
            change(directory, step)
        except RemoteError as e:
            raise OperationFailed(e.message, where=directory, code="HDFS_SNAPSHOT_REFUSED") from None

    return Action(perform)
