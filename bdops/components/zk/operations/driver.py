"""Connects ZooKeeper to the job engine."""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any

from bdops.components.zk.client.probe import delete_probe, read_probes, verify_write
from bdops.components.zk.client.session import LOGIN_FAILED, ensemble_config
from bdops.components.zk.collect.collector import read_state
from bdops.components.zk.collect.host_files import read_directories
from bdops.components.zk.collect.server_settings import SUPPORT
from bdops.components.zk.facts import ensemble
from bdops.components.zk.gates.rules import gate_facts
from bdops.components.zk.operations import members, purge, restart
from bdops.components.zk.operations.losses import ZkLosses
from bdops.components.zk.operations.upgrade import ZkUpgrader
from bdops.components.zk.settings import Settings, ZkRestartRules
from bdops.components.zk.state import ServerFiles, ZkState
from bdops.core.gate import GateFacts, Reason
from bdops.core.loss import Effect
from bdops.core.model import Deployment, Kerberos
from bdops.core.plan import Step, Target
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError, Unreachable
from bdops.plugin.driver import (
    Action,
    ActionContext,
    ActionTable,
    BaseDriver,
    GateTable,
    Progress,
    RestartRules,
    StaleSetting,
    Ticket,
    find_gate,
)
from bdops.plugin.job_marker import JobMarker
from bdops.server_settings.rollout_actions import RolloutActions
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.record import SNAPSHOT_ACTIONS
from bdops.transport.note_markers import NoteJobMarker
from bdops.transport.ssh.pool import SshPool
from bdops.upgrades.actions import UPGRADE_EFFECTS, UPGRADE_UNDO_NOTES, require_rollback, upgrade_actions

if TYPE_CHECKING:
    from bdops.components.zk.operations.reconfigure import Reconfigurer
    from bdops.components.zk.snapshots.repository import ZkRepository
    from bdops.snapshots.planning import Proposal, RequestInfo

WRITE_ATTEMPTS = 3
"""An election may break a session once or twice. More often than that is a real failure."""
PROBES_TIMEOUT_S = 30.0
DIRECTORIES_INTERVAL_S = 60.0
"""A job polls its servers constantly, but a disk does not fill that fast."""
LOGIN_TIMEOUT_S = 10.0

UNDO_NOTES: Mapping[str, str] = {
    members.RECONFIGURE: "The ensemble gets its old members back.",
    purge.PURGE: "Deleted snapshots and logs cannot be brought back.",
    **UPGRADE_UNDO_NOTES,
}


class ZkDriver(BaseDriver):
    """Drives one ensemble during a job. It overrides no settings, and its probe znodes are ephemeral."""

    component = "zk"
    undo_notes = UNDO_NOTES

    def __init__(self, deployment: Deployment, pool: SshPool) -> None:
        settings: Settings = deployment.settings
        self.rules: RestartRules = settings.restart
        self._rules: ZkRestartRules = settings.restart
        self._deployment = deployment
        self._pool = pool
        self._rollout = RolloutActions(SUPPORT, deployment, pool)
        self._instances = {i.name: i for i in deployment.instances}
        self._directories: tuple[ServerFiles, ...] = ()
        self._directories_at: float | None = None

    def read(self, *, timeout_s: float) -> ZkState:
        due = self._directories_at is None or time.monotonic() - self._directories_at > DIRECTORIES_INTERVAL_S
        with ThreadPoolExecutor(1) as executor:
            folders = (
                executor.submit(read_directories, self._pool, self._deployment, timeout_s=timeout_s) if due else None
            )
            state = read_state(self._deployment, timeout_s=timeout_s, pool=self._pool)
        if folders:
            self._directories, self._directories_at = folders.result(), time.monotonic()
        return replace(state, files=self._directories)

    def job_marker(self) -> JobMarker | None:
        """Use a znode only if no host can hold the lease, so that applications meet no foreign znodes."""
        if any(not i.host.ssh.none for i in self._deployment.instances):
            return None
        from bdops.components.zk.operations.job_marker import znodes

        return NoteJobMarker(lambda: znodes(self._deployment.instances, self._rules.probe_under))

    def identity(self, state: ZkState) -> str | None:
        """ZooKeeper has no cluster ID, so the voters' IDs and addresses identify the ensemble."""
        if voters := ensemble.voter_fingerprint(state):
            return voters
        server = ensemble.leader(state)
        return f"standalone {server.name}" if server and server.mode == "standalone" else None

    def gate(self, state: ZkState, baseline: Mapping[str, Any]) -> GateFacts:
        return gate_facts(state, baseline)

    def down(self, state: ZkState) -> Mapping[str, str]:
        return restart.down(state)

    def leads(self, state: ZkState, instance: str) -> bool | None:
        return restart.leads(state, instance)

    def targets(self, state: ZkState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        targets = restart.targets(state, instances, verb, verify_write=self._rules.verify_write)
        if any(restart.VERIFY_WRITE in target.acts for target in targets):
            self._require_login(state)
        return targets

    def ticket(self) -> Ticket | None:
        sasl = self._deployment.settings.sasl
        if sasl is None or sasl.mechanism != "GSSAPI":
            return None
        from bdops.transport.kerberos.login import KerberosLogin

        return KerberosLogin(sasl.kerberos or Kerberos(), timeout_s=request_timeout(LOGIN_TIMEOUT_S)).ticket()

    def _require_login(self, state: ZkState) -> None:
        """Raise an authentication error before the first restart, instead of at the write after it."""
        server = next((s for s in state.servers or () if s.serving and not s.apart), None)
        if server is None:
            return
        try:
            ensemble_config(self._instances[server.name], timeout_s=request_timeout(LOGIN_TIMEOUT_S))
        except BdopsError as e:
            if e.code in LOGIN_FAILED:
                raise

    def consequences(self, state: ZkState, instances: Collection[str], verb: str) -> tuple[str, ...]:
        return restart.consequences(state, instances, verb)

    def verify_started(self, state: ZkState, step: Step, act: str, baseline: Mapping[str, Any]) -> Progress:
        assert step.instance is not None
        return restart.recovery_progress(state, step.instance)

    def actions(self, step: Step) -> ActionTable:
        return {
            restart.VERIFY_WRITE: lambda: Action(self._verify_write),
            members.RECONFIGURE: lambda: self._reconfigurer().action(),
            purge.PURGE: lambda: Action(purge.Purger(self._pool, self._instances[step.name]).perform),
            **{name: partial(self._rebuild_action, step, name) for name in restart.REBUILD_ACTS},
            **{name: partial(self._snapshot_action, step, name) for name in SNAPSHOT_ACTIONS},
            **self._rollout.actions(),
            **upgrade_actions(self.upgrader),
        }

    def effects(self) -> Mapping[str, Effect]:
        return {**ZkLosses(self._deployment, self._pool).effects(), **self._rollout.effects(), **UPGRADE_EFFECTS}

    def require_undoable(self, state: ZkState, steps: Sequence[Step]) -> None:
        self._rollout.require_undoable(steps)
        require_rollback(self.upgrader(), state, steps)

    def upgrader(self) -> ZkUpgrader:
        return ZkUpgrader(self, self.open_repository)

    def _snapshot_action(self, step: Step, name: str) -> Action:
        return self.open_repository(step_arguments(step, SnapshotArgs).destination).action(step, name)

    def _rebuild_action(self, step: Step, name: str) -> Action:
        from bdops.components.zk.snapshots.rebuild import Rebuild, RebuildArgs

        args = step_arguments(step, RebuildArgs)
        repository = self.open_repository(args.destination)
        return Rebuild(self._deployment, self._pool, self.rules, args).action(name, lambda: repository.file(args.id))

    def _reconfigurer(self) -> Reconfigurer:
        from bdops.components.zk.operations.reconfigure import Reconfigurer

        read = partial(read_state, self._deployment, timeout_s=request_timeout(LOGIN_TIMEOUT_S), pool=self._pool)
        return Reconfigurer(self._deployment, read, self.rules)

    def reversal(self, state: ZkState, steps: Sequence[Step]) -> tuple[Target, ...]:
        return members.undo_targets(state, steps)

    def _verify_write(self, step: Step, context: ActionContext) -> None:
        """Write through the restarted server itself."""
        assert step.instance is not None
        instance = self._instances[step.instance]
        for attempt in range(1, WRITE_ATTEMPTS + 1):
            try:
                path = verify_write(instance, under=self._rules.probe_under, timeout_s=context.timeout_s)
            except Unreachable as e:
                if attempt == WRITE_ATTEMPTS or context.timeout_s <= 0:
                    raise
                context.say(f"{e.message}; retrying")
                continue
            context.say(f"{path} created, read and deleted on {ensemble.short_name(step.instance)}")
            break

    def open_repository(self, destination: str | None) -> ZkRepository:
        """Return the repository in `destination`, or else in the inventory's or the default directory."""
        from bdops.components.zk.snapshots.repository import ZkRepository

        return ZkRepository.of(destination or self._deployment.settings.snapshot_dir, self._deployment)

    def rebuilding(self, destination: str | None, snapshot: str, request: RequestInfo) -> Proposal:
        """Plan the restore of an ensemble that has lost its data."""
        from bdops.components.zk.snapshots.planning import plan_rebuild

        return plan_rebuild(self.open_repository(destination), self._pool, snapshot, request)

    def replacing(self, destination: str | None, snapshot: str, state: ZkState, request: RequestInfo) -> Proposal:
        """Plan the replacement of a serving ensemble's tree with a snapshot."""
        from bdops.components.zk.snapshots.planning import plan_restore
        from bdops.snapshots.targets import find_good

        repository = self.open_repository(destination)
        record = find_good(repository.records(), snapshot)
        repository.verify(record)
        restarts = self.targets(state, [i.name for i in self._deployment.instances], "restart")
        return plan_restore(record, self._deployment.cluster, restarts, request)

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        """Every other gated step belongs to a restore."""
        gates: GateTable = {
            members.RECONFIGURE: lambda: self._reconfigurer().obstacles(step),
            **dict.fromkeys(restart.REBUILD_ACTS, lambda: self._rebuild_obstacles(step)),
        }
        gate = find_gate(step, gates)
        return gate() if gate else self._restore_obstacles(step)

    def _rebuild_obstacles(self, step: Step) -> tuple[Reason, ...]:
        from bdops.components.zk.snapshots import rebuild

        return rebuild.gate_reasons(self._deployment, self._pool, step_arguments(step, rebuild.RebuildArgs))

    def _restore_obstacles(self, step: Step) -> tuple[Reason, ...]:
        from bdops.components.zk.snapshots.restore import RestoreArgs, gate_reasons

        return gate_reasons(self._deployment, step_arguments(step, RestoreArgs).restored_zxid)

    def stale_settings(self, state: ZkState) -> tuple[StaleSetting, ...]:
        """Return the probe znodes whose session has not ended. This queries the ensemble, as no state has them."""
        try:
            probes = read_probes(
                self._deployment.instances,
                under=self._rules.probe_under,
                timeout_s=request_timeout(PROBES_TIMEOUT_S),
            )
        except BdopsError as e:
            return (
                StaleSetting(
                    component=self.component,
                    object=self._rules.probe_under,
                    key="probes",
                    value="unknown",
                    harm=f"could not list the probe znodes: {e.message}",
                    fixable=False,
                ),
            )
        return tuple(
            StaleSetting(
                component=self.component,
                object=path,
                key="znode",
                value=f"session {owner}",
                harm="a probe of a running or just killed restart; it disappears with its session",
            )
            for path, owner in probes.items()
        )

    def clear(self, setting: StaleSetting) -> None:
        delete_probe(self._deployment.instances, setting.object, timeout_s=request_timeout(PROBES_TIMEOUT_S))
