"""YARN's side of a job: it reads and acts. What it decides is in gates.py and restart.py."""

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
from bdops.components.yarn.operations.exclude_files import files_of, of_others, with_excluded
from bdops.components.yarn.operations.restart import COUNT, DRAIN, RECOUNT, UNDRAIN, Nodes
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
WAY_BACK: Mapping[str, str] = {
    DRAIN: "The nodes are taken out of the exclude files, and their NodeManagers are started.",
    UNDRAIN: "The nodes stay in service.",
    kill.KILL: "A killed application cannot be brought back. Check what it wrote before it is submitted again.",
}


class YarnActor(BaseDriver):
    """One cluster in a job: core.actor.Actor. YARN has no id that lasts over a restart, so its name stands for one."""

    component = "yarn"
    way_back = WAY_BACK

    def __init__(self, deployment: Deployment, pool: SshPool) -> None:
        self._numbers: YarnRules = deployment.settings.restart
        self.rules: RestartRules = self._numbers
        self._deployment, self._pool = deployment, pool
        self._instances = {i.name: i for i in deployment.instances}
        self._known: tuple[NodeManager, ...] = ()
        self._last: tuple[float, YarnState] | None = None
        self._count = containers.Count()
        self._drainer = Drainer(pool, deployment, self._fresh)
        self._kept_files: Callable[[float], Sequence[AccessFile]] = lambda timeout_s: ()
        self._of_others: dict[tuple[str, str], Mapping[str, Any]] = {}

    def set_access_file_reader(self, kept_files: Callable[[float], Sequence[AccessFile]]) -> None:
        self._kept_files = cache(kept_files)

    def read(self, *, timeout_s: float) -> YarnState:
        limit_s = min(timeout_s, request_timeout(READ_LIMIT_S))
        state = read_state(self._deployment, timeout_s=limit_s, readings=READINGS, known=self._known)
        self._known = state.nodemanagers or ()
        state = self._with_others(with_excluded(self._pool, self._deployment, state, timeout_s=limit_s))
        self._last = time.monotonic(), state
        return state

    def _with_others(self, state: YarnState) -> YarnState:
        """Whose each exclude file is too. That is asked once."""
        found = {}
        for manager, path in files_of(self._deployment, state):
            if (key := (manager.name, path)) not in self._of_others:
                self._of_others[key] = of_others(
                    self._pool, manager, path, self._kept_files(request_timeout(READ_LIMIT_S))
                )
            found[manager.name] = self._of_others[key]
        return replace(state, excluded=tuple(replace(file, **found[file.instance]) for file in state.excluded or ()))

    def _fresh(self) -> YarnState:
        return self.read(timeout_s=request_timeout(READ_LIMIT_S))

    def _recent(self) -> YarnState:
        """Return a state that is at most RECENT_S old, so that the steps of a plan are measured by one reading."""
        if self._last and time.monotonic() - self._last[0] < RECENT_S:
            return self._last[1]
        return self._fresh()

    def baseline(self, state: YarnState) -> Mapping[str, Any]:
        return restart.baseline(state)

    def gate(self, state: YarnState, baseline: Mapping[str, Any]) -> GateFacts:
        return gates.restart_facts(state, self._numbers)

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        return gates.drain_reasons(self._fresh(), step_arguments(step, Nodes).nodes) if DRAIN in step.acts else ()

    def outdated(self, state: YarnState, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        words = "{} was taken out of service, and its restart would take that back"
        return {s.id: [words.format(name) for name in restart.taken_back(state, s)] for s in steps if s.instance}

    def presumed_down(self, state: YarnState) -> Collection[str]:
        return restart.presumed_down(state)

    def down(self, state: YarnState) -> Mapping[str, str]:
        return restart.down(state)

    def check_startup(self, instances: Collection[str]) -> Mapping[str, StartupCheck]:
        return check_startup(self._pool, [self._instances[name] for name in instances])

    def leads(self, state: YarnState, instance: str) -> bool | None:
        return any(m.instance == instance for m in facts.actives(state))

    def targets(self, state: YarnState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        """Raises Refused where the service manager would kill containers that cannot be drained."""
        nodes = [i for i in self._deployment.instances if i.name in instances and NODE in i.roles]
        killed = containers.killed_along(self._pool, nodes) if verb == "restart" else {}
        busy = [w for w in facts.workers(state) if w.instance in killed and w.node and w.node.containers]
        if busy and (why := facts.why_no_drain(state)):
            raise Refused(
                f"a restart would kill the containers of {format_list(w.name for w in busy)}, and {why}",
                hint=f"{killed[busy[0].blames[0]]}; or `bdops yarn stop --accept-risk {WORK_LOST}`, then `start`",
                code="YARN_KILL_MODE",
            )
        return restart.targets(state, instances, verb, killed)

    def consequences(self, state: YarnState, instances: Collection[str], verb: str) -> tuple[str, ...]:
        return tuple(restart.consequences(state, instances, verb))

    def verify_started(self, state: YarnState, step: Step, act: str, baseline: Mapping[str, Any]) -> Progress:
        whole = restart.manager_back if step.role == MANAGER else restart.node_back
        return whole(state, step.instance or "", baseline)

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
        """The steps of `start` for these NodeManagers; one without a service is left for its operator to start."""
        steps = restart.targets(state, instances, "start", {})
        return tuple(t for t in steps if t.instance is None or self._instances[t.instance].service)

    def reversal(self, state: YarnState, steps: Sequence[Step]) -> tuple[Target, ...]:
        """What a job has stopped is started, and with that undrained, before this is asked."""
        ours, older = restart.drained_by(state, steps)
        left = not_undone(older, "may have been drained before this job. `bdops yarn undrain` ends that")
        return (*self.undrain(state, ours), *left)

    def stale_settings(self, state: YarnState) -> tuple[StaleSetting, ...]:
        """Entries of nodes that work. Somebody may be about to put one in force, so `doctor` only names them."""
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
            if w.spellings.intersection(file.names)
        )

    def restore(self, override: Override) -> str | None:
        return self._drainer.restore(override)

    def ticket(self) -> Ticket | None:
        return connections.kerberos_ticket(self._deployment.settings, timeout_s=request_timeout(READ_LIMIT_S))
