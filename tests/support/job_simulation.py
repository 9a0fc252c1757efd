"""A simulated ensemble for the job engine, with processes, a leader and a quorum. A restart takes a few polls.

Nothing of it stands for a client library: it is an Actor like any component's, over a world that is plain data.
"""

from __future__ import annotations

import itertools
import os
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from bdops.core.gate import Budget, GateFacts
from bdops.core.loss import Effect, NoLoss
from bdops.core.model import Deployment, Host, Instance, Service, Ssh
from bdops.core.plan import EMPTY, Plan, Step, Target, steps_in_waves
from bdops.core.quorum import Quorum
from bdops.jobs.control import Control
from bdops.jobs.executor import Limits, Outcome, execute
from bdops.jobs.journal import Event, Journal
from bdops.jobs.run import Run
from bdops.jobs.state import replay
from bdops.jobs.store import Job, JobStore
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
from bdops.transport.processes import ProcessIdentity, ServiceProcess
from bdops.transport.services import actions as services
from bdops.transport.services.actions import process_to_data
from bdops.transport.services.managers import ServiceStatus

WARM_UP_READINGS = 2
SETTING = ("cluster", "allocation")


@dataclass
class World:
    """The simulated servers: their process IDs, the leader, the settings, and a log of all changes."""

    names: list[str]
    processes: dict[str, int | None] = field(default_factory=dict)
    warming: dict[str, int] = field(default_factory=dict)
    setting: str | None = None
    starts: dict[str, int] = field(default_factory=dict)
    fewest_up: int = 99
    numbers: Iterator[int] = field(default_factory=lambda: itertools.count(100))
    end_at_once: set[str] = field(default_factory=set)
    """The servers whose process exits as soon as it starts."""
    relapse: set[str] = field(default_factory=set)
    """The servers that are healthy for one poll after their start, and then down again."""
    leads: str | None = None
    """The leader while it is up. Otherwise the last server by name leads."""
    more_needed: int = 0
    """How many servers must stay up beyond a majority."""
    ticket: Ticket | None = None
    """No server responds once this ticket has expired."""
    bdops_is_dead: bool = False
    before_setting: Callable[[], None] = lambda: None
    """A hook that runs between journaling an override and applying it."""

    def require_life(self) -> None:
        """Stop all threads of a killed process from having any further effect."""
        if self.bdops_is_dead:
            raise Killed

    def __post_init__(self) -> None:
        self.processes = {n: next(self.numbers) for n in self.names}
        self.starts = dict.fromkeys(self.names, 0)

    @property
    def serving(self) -> set[str]:
        return {n for n in self.names if self.processes[n] is not None and not self.warming.get(n)}

    @property
    def leader(self) -> str | None:
        return self.leads if self.leads in self.serving else max(self.serving, default=None)

    def stop(self, name: str) -> None:
        self.processes[name] = None
        self.fewest_up = min(self.fewest_up, len(self.serving))

    def start(self, name: str) -> None:
        if self.processes[name] is None and name not in self.end_at_once:
            self.processes[name] = next(self.numbers)
            self.starts[name] += 1
            self.warming[name] = WARM_UP_READINGS

    def pass_time(self) -> None:
        again = {n for n in self.relapse & self.serving if self.starts[n]}
        self.relapse -= again
        self.warming = {n: left - 1 for n, left in self.warming.items() if left > 1}
        self.warming |= dict.fromkeys(again, 5 * WARM_UP_READINGS)


@dataclass(frozen=True)
class Seen:
    serving: frozenset[str]
    leader: str | None
    setting: str | None
    cluster: str = "sim"
    taken_at: datetime = datetime(2026, 12, 1, tzinfo=UTC)
    unread: Mapping[str, str] = field(default_factory=dict)


class SimDriver(BaseDriver):
    component = "sim"
    rules = RestartRules(
        gate_timeout_s=2, interval_s=0.001, verify_timeout_s=2, act_timeout_s=5, stable_reads=2
    )  # fmt: skip

    def __init__(self, world: World) -> None:
        self.world = world

    def read(self, *, timeout_s: float) -> Seen:
        self.world.pass_time()
        answers = self.world.ticket is None or self.world.ticket.left_s > 0
        return Seen(frozenset(self.world.serving if answers else ()), self.world.leader, self.world.setting)

    def ticket(self) -> Ticket | None:
        return self.world.ticket

    def identity(self, state: Seen) -> str | None:
        return "sim"

    def baseline(self, state: Seen) -> Mapping[str, Any]:
        return {}

    def gate(self, state: Seen, baseline: Mapping[str, Any]) -> GateFacts:
        quorum = Quorum.of(self.world.names, state.serving)
        spare = quorum.spare - self.world.more_needed
        budget = Budget(rule="SIM_QUORUM", members=quorum.caught_up, spare=spare, objects=("q",), harm="too few")
        return GateFacts(names=frozenset(self.world.names), budgets=(budget,))

    def down(self, state: Seen) -> Mapping[str, str]:
        return {n: "down" for n in self.world.names if n not in state.serving}

    def leads(self, state: Seen, instance: str) -> bool | None:
        return state.leader == instance

    def targets(self, state: Seen, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        return tuple(
            Target(name=n, instance=n, acts=("off", verb, "on"), role="server", leader_last=True)
            for n in sorted(instances)
        )

    def consequences(self, state: Seen, instances: Collection[str], verb: str) -> tuple[str, ...]:
        return ()

    def verify_started(self, state: Seen, step: Step, action: str, baseline: Mapping[str, Any]) -> Progress:
        return DONE if step.instance in state.serving else pending("it serves")

    def actions(self, step: Step) -> ActionTable:
        return {
            "off": lambda: Action(
                self._off, self._is_off, once_per_run=True, abandon=lambda _: f"it is {self.world.setting}"
            ),
            EMPTY: lambda: Action(self._off),
            "on": lambda: Action(self._on, lambda *_: DONE),
        }

    def effects(self) -> Mapping[str, Effect]:
        return dict.fromkeys(("off", EMPTY, "on"), NoLoss("The setting is restored."))

    def _is_off(self, state: Seen, step: Step, baseline: Mapping[str, Any]) -> Progress:
        return DONE if state.setting == "primaries" else pending("the setting")

    def _off(self, step: Step, context: ActionContext) -> None:
        self.world.require_life()
        context.record_override(*SETTING, previous=self.world.setting, value="primaries")
        self.world.before_setting()
        self.world.setting = "primaries"

    def _on(self, step: Step, context: ActionContext) -> None:
        self.world.require_life()
        context.release_override(*SETTING)

    def restore(self, override: Override) -> None:
        self.world.require_life()
        self.world.setting = override.previous

    def stale_settings(self, state: Seen) -> tuple[StaleSetting, ...]:
        return ()

    def clear(self, setting: StaleSetting) -> None:
        return None

    def close(self) -> None:
        return None


class SimLease:
    def set_work(self, job: str, work: object) -> None:
        return None

    def publish(self) -> None:
        return None

    def check(self) -> None:
        return None

    def drop(self) -> None:
        return None


class Killed(BaseException):
    """The process died: nothing after this moment was done."""


class MortalJournal(Journal):
    """A journal that dies just before (even) or just after (odd) an event."""

    def __init__(self, path: Path, world: World, dies_at: int | None) -> None:
        super().__init__(path)
        self.world = world
        self.dies_at = dies_at

    def append(self, event: str, **fields: Any) -> Event:
        self.world.require_life()
        moment = 2 * (len(self.events) + 1)
        self.world.bdops_is_dead = moment == self.dies_at
        self.world.require_life()
        written = super().append(event, **fields)
        self.world.bdops_is_dead = moment + 1 == self.dies_at
        self.world.require_life()
        return written


@contextmanager
def simulated_services(world: World) -> Iterator[None]:
    """Simulate the hosts, where a restart that has begun finishes even if bdops dies."""

    def action(pool: Any, instance: Instance, name: str, action_id: str, **_: Any) -> None:
        world.require_life()
        if name in ("stop", "restart"):
            world.stop(instance.name)
        if name in ("start", "restart"):
            world.start(instance.name)

    def process(pool: Any, instance: Instance) -> ServiceProcess:
        number = world.processes[instance.name]
        status = ServiceStatus("running" if number else "stopped", "simulated")
        return ServiceProcess(status, None if number is None else identity(number))

    with pytest.MonkeyPatch.context() as patch:
        # Only processes die here, not the machine, so fsync is unnecessary and slow.
        patch.setattr(os, "fsync", lambda file: None)
        patch.setattr(services, "run_service_action", action)
        patch.setattr(services, "read_process", process)
        patch.setattr(services, "still_runs", lambda pool, instance, p: world.processes[instance.name] == p.pid)
        patch.setattr(services, "settle_service_action", lambda *a, **k: None)
        patch.setattr(services, "log_tail", lambda *a: ("last words",))
        yield


def identity(number: int) -> ProcessIdentity:
    return ProcessIdentity(number, number, "boot", datetime(2026, 12, 1, tzinfo=UTC))


def plan_of(world: World, verb: str = "restart", **more: Any) -> Plan:
    driver = SimDriver(world)
    state = driver.read(timeout_s=1)
    targets = driver.targets(state, world.names, verb)
    numbers = {n: world.processes[n] for n in world.names}
    return Plan(
        command=f"sim {verb}",
        cluster="sim",
        waves=steps_in_waves("sim", targets, driver.gate(state, {}), **more),
        made_at="2026-12-01T00:00:00+00:00",
        by="test",
        processes={n: None if p is None else process_to_data(identity(p)) for n, p in numbers.items()},
    )


def carry_out(
    world: World,
    plan: Plan,
    path: Path,
    dies_at: int | None = None,
    limits: Limits | None = None,
    control: Control | None = None,
    deployments: Mapping[str, Deployment] | None = None,
) -> tuple[Outcome | None, Journal]:
    """Run a job once against the world. The outcome is None if it was killed."""
    world.bdops_is_dead = False
    journal = MortalJournal(path, world, dies_at)
    run = run_of(world, plan, journal, control)
    run.deployments = deployments or {}
    try:
        run.note("started", by="test", plan=plan.digest)
        return execute(run, limits or Limits(), {}), journal
    except Killed:
        return None, journal
    finally:
        journal.close()


def instance_of(name: str, ssh: Ssh = Ssh()) -> Instance:  # noqa: B008 - frozen
    """Return the inventory instance for a simulated server."""
    host = Host(name=name.rpartition("/")[2], address="127.0.0.1", ssh=ssh)
    return Instance(cluster="sim", component="sim", host=host, roles=frozenset(), settings=None, service=Service())


def run_of(world: World, plan: Plan, journal: Journal, control: Control | None = None) -> Run:
    return Run(
        job_id="job",
        plan=plan,
        journal=journal,
        state=replay(journal.events),
        lease=SimLease(),  # type: ignore[arg-type]
        pool=None,  # type: ignore[arg-type]
        drivers={"sim": SimDriver(world)},
        instances={name: instance_of(name) for name in world.names},
        control=control or Control(),
    )


THREE = ["sim/sim/a", "sim/sim/b", "sim/sim/c"]


def is_good(world: World) -> None:
    """Assert that each server restarted once, the quorum held, and the setting was restored."""
    assert set(world.starts.values()) == {1}, world.starts
    assert world.fewest_up >= len(world.names) // 2 + 1
    assert world.setting == "all"
    assert world.serving == set(world.names)


def begun(store: JobStore, plan: Plan, *, done: int, end: str | None = "paused") -> Job:
    job = store.create(plan)
    with closing(Journal(job.journal_path)) as journal:
        journal.append("started", by="ops")
        for step in plan.steps[:done]:
            journal.append("step_started", step=step.id)
            journal.append("step_done", step=step.id, instance=step.instance)
        if end:
            journal.append(end, why="paused after as many instances as were asked for" if end == "paused" else None)
    return job
