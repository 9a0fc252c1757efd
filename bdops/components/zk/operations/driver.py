"""ZooKeeper's side of a job: followers, then the leader, each followed by a write on the restarted server itself."""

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
from bdops.components.zk.collect.host_files import read_folders
from bdops.components.zk.facts import ensemble
from bdops.components.zk.gates.rules import gate_facts
from bdops.components.zk.operations import members, purge, restart
from bdops.components.zk.operations.losses import ZkLosses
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
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.record import SNAPSHOT_ACTIONS
from bdops.transport.note_markers import NoteJobMarker
from bdops.transport.ssh.pool import SshPool

if TYPE_CHECKING:
    from bdops.components.zk.operations.reconfigure import Reconfigurer
    from bdops.components.zk.snapshots.repository import ZkVault
    from bdops.snapshots.planning import Proposal, RequestInfo

WRITE_ATTEMPTS = 3
"""A session may be cut by an election once or twice; one that is cut again and again is no hiccup."""
LEFTOVERS_TIMEOUT_S = 30.0
FOLDERS_EVERY_S = 60.0
"""A disk does not fill in less, and a job reads its servers every moment."""
LOGIN_TIMEOUT_S = 10.0

WAY_BACK: Mapping[str, str] = {
    members.RECONFIGURE: "The ensemble gets its old members back.",
    purge.PURGE: "Deleted snapshots and logs cannot be brought back.",
}


class ZkActor(BaseDriver):
    """One ensemble. Nothing is borrowed from ZooKeeper: its probes are ephemeral, and go with their session."""

    component = "zk"
    way_back = WAY_BACK

    def __init__(self, deployment: Deployment, pool: SshPool) -> None:
        settings: Settings = deployment.settings
        self.rules: RestartRules = settings.restart
        self._rules: ZkRestartRules = settings.restart
        self._deployment = deployment
        self._pool = pool
        self._instances = {i.name: i for i in deployment.instances}
        self._folders: tuple[ServerFiles, ...] = ()
        self._folders_at: float | None = None

    def read(self, *, timeout_s: float) -> ZkState:
        due = self._folders_at is None or time.monotonic() - self._folders_at > FOLDERS_EVERY_S
        with ThreadPoolExecutor(1) as beside:
            folders = beside.submit(read_folders, self._pool, self._deployment, timeout_s=timeout_s) if due else None
            state = read_state(self._deployment, timeout_s=timeout_s, pool=self._pool)
        if folders:
            self._folders, self._folders_at = folders.result(), time.monotonic()
        return replace(state, files=self._folders)

    def job_marker(self) -> JobMarker | None:
        """Only where no host can keep the lease: a tree has nothing in it that its applications do not know."""
        if any(not i.host.ssh.none for i in self._deployment.instances):
            return None
        from bdops.components.zk.operations.job_marker import znodes

        return NoteJobMarker(lambda: znodes(self._deployment.instances, self._rules.probe_under))

    def identity(self, state: ZkState) -> str | None:
        """The voters by id and address: ZooKeeper gives its ensembles no id of their own."""
        if voters := ensemble.spelled(state):
            return voters
        first = ensemble.leader(state)
        return f"standalone {first.name}" if first and first.mode == "standalone" else None

    def gate(self, state: ZkState, baseline: Mapping[str, Any]) -> GateFacts:
        return gate_facts(state, baseline)

    def down(self, state: ZkState) -> Mapping[str, str]:
        return restart.down(state)

    def leads(self, state: ZkState, instance: str) -> bool | None:
        return restart.leads(state, instance)

    def targets(self, state: ZkState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        found = restart.targets(state, instances, verb, verify_write=self._rules.verify_write)
        if any(restart.VERIFY_WRITE in target.acts for target in found):
            self._require_login(state)
        return found

    def ticket(self) -> Ticket | None:
        sasl = self._deployment.settings.sasl
        if sasl is None or sasl.mechanism != "GSSAPI":
            return None
        from bdops.transport.kerberos.login import KerberosLogin

        return KerberosLogin(sasl.kerberos or Kerberos(), timeout_s=request_timeout(LOGIN_TIMEOUT_S)).ticket()

    def _require_login(self, state: ZkState) -> None:
        """Raise before the first restart what the write after it would fail by: a login that is refused, or missing."""
        first = next((s for s in state.servers or () if s.serving and not s.apart), None)
        if first is None:
            return
        try:
            ensemble_config(self._instances[first.name], timeout_s=request_timeout(LOGIN_TIMEOUT_S))
        except BdopsError as e:
            if e.code in LOGIN_FAILED:
                raise

    def consequences(self, state: ZkState, instances: Collection[str], verb: str) -> tuple[str, ...]:
        return restart.consequences(state, instances, verb)

    def verify_started(self, state: ZkState, step: Step, act: str, baseline: Mapping[str, Any]) -> Progress:
        assert step.instance is not None
        return restart.whole(state, step.instance)

    def actions(self, step: Step) -> ActionTable:
        return {
            restart.VERIFY_WRITE: lambda: Action(self._verify_write),
            members.RECONFIGURE: lambda: self._reconfigurer().act(),
            purge.PURGE: lambda: Action(purge.Purger(self._pool, self._instances[step.name]).perform),
            **{name: partial(self._rebuild_act, step, name) for name in restart.REBUILD_ACTS},
            **{name: partial(self._snapshot_act, step, name) for name in SNAPSHOT_ACTIONS},
        }

    def effects(self) -> Mapping[str, Effect]:
        return ZkLosses(self._deployment, self._pool).effects()

    def _snapshot_act(self, step: Step, name: str) -> Action:
        return self.vault(step_arguments(step, SnapshotArgs).destination).act(step, name)

    def _rebuild_act(self, step: Step, name: str) -> Action:
        from bdops.components.zk.snapshots.rebuild import Rebuild, Rebuilding

        args = step_arguments(step, Rebuilding)
        vault = self.vault(args.destination)
        return Rebuild(self._deployment, self._pool, self.rules, args).act(name, lambda: vault.file(args.id))

    def _reconfigurer(self) -> Reconfigurer:
        from bdops.components.zk.operations.reconfigure import Reconfigurer

        read = partial(read_state, self._deployment, timeout_s=request_timeout(LOGIN_TIMEOUT_S), pool=self._pool)
        return Reconfigurer(self._deployment, read, self.rules)

    def reversal(self, state: ZkState, steps: Sequence[Step]) -> tuple[Target, ...]:
        return members.way_back(state, steps)

    def _verify_write(self, step: Step, context: ActionContext) -> None:
        """Write on the restarted server itself. Raises what `client.probe.verify_write` does."""
        assert step.instance is not None
        instance = self._instances[step.instance]
        for attempt in range(1, WRITE_ATTEMPTS + 1):
            try:
                path = verify_write(instance, under=self._rules.probe_under, timeout_s=context.timeout_s)
            except Unreachable as e:
                if attempt == WRITE_ATTEMPTS or context.timeout_s <= 0:
                    raise
                context.say(f"{e.message}; again")
                continue
            context.say(f"{path} created, read and deleted on {ensemble.short(step.instance)}")
            break

    def vault(self, destination: str | None) -> ZkVault:
        """The snapshots in a folder: the one that is named, else the inventory's, else one of bdops' own."""
        from bdops.components.zk.snapshots.repository import ZkVault

        return ZkVault.of(destination or self._deployment.settings.snapshot_dir, self._deployment)

    def rebuilding(self, destination: str | None, snapshot: str, asked: RequestInfo) -> Proposal:
        """What makes an ensemble again that has lost its data. Raises what keeps it from that."""
        from bdops.components.zk.snapshots.planning import rebuilding

        return rebuilding(self.vault(destination), self._pool, snapshot, asked)

    def replacing(self, destination: str | None, snapshot: str, state: ZkState, asked: RequestInfo) -> Proposal:
        """What puts a snapshot in place of the tree of an ensemble that serves. Raises UsageError, OperationFailed."""
        from bdops.components.zk.snapshots.planning import replacing
        from bdops.snapshots.targets import find_good

        vault = self.vault(destination)
        record = find_good(vault.records(), snapshot)
        vault.verify(record)
        restarts = self.targets(state, [i.name for i in self._deployment.instances], "restart")
        return replacing(record, self._deployment.cluster, restarts, asked)

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        """Any other gated step is one of a restore."""
        gates: GateTable = {
            members.RECONFIGURE: lambda: self._reconfigurer().obstacles(step),
            **dict.fromkeys(restart.REBUILD_ACTS, lambda: self._against_rebuild(step)),
        }
        gate = find_gate(step, gates)
        return gate() if gate else self._against_restore(step)

    def _against_rebuild(self, step: Step) -> tuple[Reason, ...]:
        from bdops.components.zk.snapshots import rebuild

        return rebuild.obstacles(self._deployment, self._pool, step_arguments(step, rebuild.Rebuilding))

    def _against_restore(self, step: Step) -> tuple[Reason, ...]:
        from bdops.components.zk.snapshots.restore import Restored, obstacles

        return obstacles(self._deployment, step_arguments(step, Restored).restored_zxid)

    def stale_settings(self, state: ZkState) -> tuple[StaleSetting, ...]:
        """Probes whose session has not ended yet. It asks the ensemble, once: no state has them."""
        try:
            found = read_probes(
                self._deployment.instances,
                under=self._rules.probe_under,
                timeout_s=request_timeout(LEFTOVERS_TIMEOUT_S),
            )
        except BdopsError as e:
            return (
                StaleSetting(
                    component=self.component,
                    object=self._rules.probe_under,
                    key="probes",
                    value="unknown",
                    harm=f"whether there are any could not be read: {e.message}",
                    fixable=False,
                ),
            )
        return tuple(
            StaleSetting(
                component=self.component,
                object=path,
                key="znode",
                value=f"session {owner}",
                harm="a probe of a restart that runs, or was killed moments ago: it goes with its session",
            )
            for path, owner in found.items()
        )

    def clear(self, leftover: StaleSetting) -> None:
        delete_probe(self._deployment.instances, leftover.object, timeout_s=request_timeout(LEFTOVERS_TIMEOUT_S))
