"""Connects YARN to the job engine. The decisions are in gates.py and restart.py."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from bdops.components.yarn import facts, gates
from bdops.components.yarn.collect.collector import read_state
from bdops.components.yarn.gates import WORK_LOST
from bdops.components.yarn.operations import containers, kill, losses, restart
from bdops.components.yarn.operations.drain import Drainer
from bdops.components.yarn.operations.exclude_files import exclude_file_locations, find_sharing, with_host_files
from bdops.components.yarn.operations.restart import COUNT, DRAIN, RECOUNT, UNDRAIN, DrainArgs
from bdops.components.yarn.settings import MANAGER, NODE, YarnRules
from bdops.components.yarn.state import NodeManager, YarnState
from bdops.core.gate import GateFacts, Reason
from bdops.core.loss import Effect
from bdops.core.model import Deployment
from bdops.core.plan import Step, Target, not_undone
from bdops.core.shell import command
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list
from bdops.errors import Refused
from bdops.plugin.driver import (
    AccessFile,
    Action,
    ActionTable,
    BaseDriver,
    Override,
    Progress,
    RestartRules,
    StaleSetting,
    StartupCheck,
    Ticket,
)
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.startup_files import check_startup
from bdops.transport.ssh.pool import SshPool

READ_LIMIT_S = 10.0
"""How long a poll waits for a server that hangs, unless `--timeout` is larger."""
RECENT_S = 2.0
READINGS = gates.READINGS - {"excluded"}
UNDO_NOTES: Mapping[str, str] = {
    DRAIN: "The nodes are taken out of the exclude files, and their NodeManagers are started.",
    UNDRAIN: "The nodes stay in service.",
    kill.KILL: "A killed application cannot be brought back. Check what it wrote before it is submitted again.",
}


class YarnDriver(BaseDriver):
    """Drives one cluster during a job. YARN has no ID that survives a restart, so the cluster's name is used."""

    component = "yarn"
    undo_notes = UNDO_NOTES

    def __init__(self, deployment: Deployment, pool: SshPool) -> None:
        self._rules: YarnRules = deployment.settings.restart
        self.rules: RestartRules = self._rules
        self._deployment, self._pool = deployment, pool
        self._instances = {i.name: i for i in deployment.instances}
        self._known: tuple[NodeManager, ...] = ()
        self._last: tuple[float, YarnState] | None = None
        self._count = containers.ContainerTracker()
        self._drainer = Drainer(pool, deployment, self._fresh)
        self._access_files: Callable[[float], Sequence[AccessFile]] = lambda timeout_s: ()
        self._sharing: dict[tuple[str, str], Mapping[str, Any]] = {}

    def set_access_file_reader(self, kept_files: Callable[[float], Sequence[AccessFile]]) -> None:
        self._access_files = cache(kept_files)

    def read(self, *, timeout_s: float) -> YarnState:
        limit_s = min(timeout_s, request_timeout(READ_LIMIT_S))
        state = read_state(self._deployment, timeout_s=limit_s, readings=READINGS, known=self._known)
        self._known = state.nodemanagers or ()
        state = self._with_sharing(with_host_files(self._pool, self._deployment, state, timeout_s=limit_s))
        self._last = time.monotonic(), state
        return state

    def _with_sharing(self, state: YarnState) -> YarnState:
        """Record which other systems use each exclude file. Each file is examined only once."""
        sharing = {}
        for manager, path in exclude_file_locations(self._deployment, state):
            if (key := (manager.name, path)) not in self._sharing:
                self._sharing[key] = find_sharing(
                    self._pool, manager, path, self._access_files(request_timeout(READ_LIMIT_S))
                )
            sharing[manager.name] = self._sharing[key]
        return replace(state, excluded=tuple(replace(file, **sharing[file.instance]) for file in state.excluded or ()))

    def _fresh(self) -> YarnState:
        return self.read(timeout_s=request_timeout(READ_LIMIT_S))

    def _recent(self) -> YarnState:
        """Return a state that is at most RECENT_S old, so that all steps of a plan are measured on one state."""
        if self._last and time.monotonic() - self._last[0] < RECENT_S:
            return self._last[1]
        return self._fresh()

    def baseline(self, state: YarnState) -> Mapping[str, Any]:
        return restart.baseline(state)

    def gate(self, state: YarnState, baseline: Mapping[str, Any]) -> GateFacts:
        return gates.restart_facts(state, self._rules)

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        return gates.drain_reasons(self._fresh(), step_arguments(step, DrainArgs).nodes) if DRAIN in step.acts else ()

    def outdated(self, state: YarnState, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        template = "{} was taken out of service, and its restart would undo that"
        return {
            s.id: [template.format(name) for name in restart.readmitted_nodes(state, s)] for s in steps if s.instance
        }

    def presumed_down(self, state: YarnState) -> Collection[str]:
        return restart.presumed_down(state)

    def down(self, state: YarnState) -> Mapping[str, str]:
        return restart.down(state)

    def check_startup(self, instances: Collection[str]) -> Mapping[str, StartupCheck]:
        return check_startup(self._pool, [self._instances[name] for name in instances])

    def leads(self, state: YarnState, instance: str) -> bool | None:
        return any(m.instance == instance for m in facts.active_managers(state))

    def targets(self, state: YarnState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        """Raise Refused if the service manager would kill containers that cannot be drained."""
        nodes = [i for i in self._deployment.instances if i.name in instances and NODE in i.roles]
        killed = containers.nodes_killing_containers(self._pool, nodes) if verb == "restart" else {}
        busy = [w for w in facts.workers(state) if w.instance in killed and w.node and w.node.containers]
        if busy and (why := facts.drain_obstacle(state)):
            raise Refused(
                f"a restart would kill the containers of {format_list(w.name for w in busy)}, and {why}",
                hint=f"Fix the service ({killed[busy[0].blames[0]]}), or run `bdops yarn stop --accept-risk "
                f"{WORK_LOST}` and then `start`.",
                code="YARN_KILL_MODE",
            )
        return restart.targets(state, instances, verb, killed)

    def consequences(self, state: YarnState, instances: Collection[str], verb: str) -> tuple[str, ...]:
        return tuple(restart.consequences(state, instances, verb))

    def verify_started(self, state: YarnState, step: Step, act: str, baseline: Mapping[str, Any]) -> Progress:
        verify = restart.manager_recovered if step.role == MANAGER else restart.node_recovered
        return verify(state, step.instance or "", baseline)

    def actions(self, step: Step) -> ActionTable:
        instances = self._deployment.instances
        return {
            DRAIN: lambda: Action(self._drainer.drain),
            UNDRAIN: lambda: Action(self._drainer.undrain),
            COUNT: lambda: Action(lambda s, context: self._count.note(self._instances[s.name])),
            RECOUNT: lambda: Action(lambda s, context: self._count.compare(self._instances[s.name], context)),
            kill.KILL: lambda: Action(lambda s, context: kill.kill(instances, self._fresh(), s, context)),
        }

    def effects(self) -> Mapping[str, Effect]:
        return losses.effects(self._recent)

    def undrain(self, state: YarnState, instances: Collection[str]) -> tuple[Target, ...]:
        """Return the start steps of these NodeManagers. The operator must start one that has no service."""
        steps = restart.targets(state, instances, "start", {})
        return tuple(t for t in steps if t.instance is None or self._instances[t.instance].service)

    def reversal(self, state: YarnState, steps: Sequence[Step]) -> tuple[Target, ...]:
        """The engine has already started, and thereby undrained, the nodes that the job stopped."""
        ours, older = restart.drained_by(state, steps)
        left = not_undone(older, "may have been drained before this job. Use `bdops yarn undrain` to bring it back")
        return (*self.undrain(state, ours), *left)

    def stale_settings(self, state: YarnState) -> tuple[StaleSetting, ...]:
        """Return the exclude entries of working nodes. They may be intended, so `doctor` does not remove them."""
        working = [w for w in facts.workers(state) if w.takes_work]
        return tuple(
            StaleSetting(
                component="yarn",
                object=file.instance,
                key="exclude entry",
                value=w.name,
                harm=f"the next failover kills its containers; `{command('bdops yarn undrain', w.name)}` removes it",
                fixable=False,
            )
            for file in state.excluded or ()
            for w in working
            if w.aliases.intersection(file.names)
        )

    def restore(self, override: Override) -> str | None:
        return self._drainer.restore(override)

    def ticket(self) -> Ticket | None:
        return connections.kerberos_ticket(self._deployment.settings, timeout_s=request_timeout(READ_LIMIT_S))
