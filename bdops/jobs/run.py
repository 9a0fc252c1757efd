"""The shared context of a running job: plan, journal, state, lease, feeds and the ledger of overrides."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any, Protocol, runtime_checkable

from bdops.core.model import Deployment, Hooks, Instance
from bdops.core.plan import Plan, Step
from bdops.errors import BdopsError, OperationFailed
from bdops.jobs.control import Control, Deadline, Paused
from bdops.jobs.expected_alerts import expected_alerts
from bdops.jobs.feed import Feed
from bdops.jobs.hooks import HOOK, run_hook
from bdops.jobs.journal import Event, Journal
from bdops.jobs.lease import Lease
from bdops.jobs.state import JobState, OverrideEntry
from bdops.plugin.driver import Driver, Override
from bdops.transport.ssh.pool import SshPool

_CHANGES_WORK = frozenset({"started", "act_announced", "step_done", "borrowed", "kept", "restored"})
"""The events after which the lease may have to name other instances or settings."""

Waiting = Callable[[Step, str], None]
"""A callback that repeatedly receives what a step is waiting for. The text is not journaled."""


@runtime_checkable
class RunsJobs(Protocol):
    """A driver whose actions are child jobs. It receives the run, so that they can share its lease."""

    def joined(self, run: Run) -> None: ...


@dataclass(slots=True, kw_only=True)
class Run:
    """One process's execution of a job. `in_flight` has the steps that are running."""

    job_id: str
    plan: Plan
    journal: Journal
    state: JobState
    lease: Lease
    pool: SshPool
    drivers: Mapping[str, Driver[Any]]
    instances: Mapping[str, Instance]
    control: Control
    deployments: Mapping[str, Deployment] = field(default_factory=dict)
    """The deployments by component."""
    waiting: Waiting = lambda step, what: None
    feeds: dict[str, Feed] = field(default_factory=dict)
    in_flight: dict[str, Step] = field(default_factory=dict)
    seen_down: dict[str, int] = field(default_factory=dict)
    """The number of consecutive polls in which each instance was unexpectedly down."""
    log_before: dict[str, tuple[str, ...]] = field(default_factory=dict)
    """The tail of each step's server log just before the start."""
    lock: threading.RLock = field(default_factory=threading.RLock)
    acting: set[str] = field(default_factory=set)
    """The steps that are running a component action right now."""
    action_ended: threading.Condition = field(default_factory=threading.Condition)
    begun_before: Mapping[str, Step] = field(init=False)
    """The last step in which an earlier run began each action."""

    def __post_init__(self) -> None:
        self.begun_before = {action: step for step in self.plan.steps for action in self.state.step(step.id).attempts}
        self.feeds = {name: Feed(driver) for name, driver in self.drivers.items()}
        for driver in self.drivers.values():
            if isinstance(driver, RunsJobs):
                driver.joined(self)

    def note(self, event: str, **fields: Any) -> Event:
        """Append an event to the journal and apply it to the state. Raises OperationFailed (JOURNAL_UNWRITABLE)."""
        with self.lock:
            entry = self.journal.append(event, **fields)
            self.state.apply(entry)
            if event in _CHANGES_WORK:
                self.lease.set_work(self.job_id, expected_alerts(self.job_id, self.plan, self.state))
        if event in _CHANGES_WORK:
            self.lease.publish()
        return entry

    def announce(self, step: Step, action: str, *, from_scratch: bool = False) -> int:
        """Journal an action that is about to run, and return its attempt number. Raises if the job must not act."""
        self.lease.check()
        self.control.check()
        attempt = self.state.step(step.id).attempts.get(action, 0) + 1
        marker = {"anew": True} if from_scratch else {}  # The key is part of the journal's format.
        self.note("act_announced", step=step.id, act=action, attempt=attempt, **marker)
        return attempt

    def hooks(self, component: str) -> Hooks:
        return self.deployments[component].hooks if component in self.deployments else Hooks()

    def call_hook(self, name: str, component: str, instance: str) -> None:
        """Run one of the inventory's hooks for an instance. Raises OperationFailed (HOOK_FAILED)."""
        if (argv := getattr(self.hooks(component), name)) and instance in self.instances:
            timeout_s = self.drivers[component].rules.act_timeout_s
            run_hook(name, argv, self.instances[instance], self.job_id, timeout_s=timeout_s)

    def baseline(self, component: str) -> Mapping[str, Any]:
        return self.plan.baseline.get(component, {})

    @contextmanager
    def running_action(self, step: Step) -> Iterator[None]:
        """Mark a component action as running. Raises ExitRequested instead if the job must exit."""
        with self.action_ended:
            self.acting.add(step.id)
        try:
            self.control.check()
            yield
        finally:
            with self.action_ended:
                self.acting.discard(step.id)
                self.action_ended.notify_all()

    def wait_for_actions(self, timeout_s: float) -> None:
        """Wait for the running component actions, but no longer than the timeout."""
        with self.action_ended:
            self.action_ended.wait_for(lambda: not self.acting, timeout_s)

    def active_entry(self, component: str, object: str, key: str) -> OverrideEntry | None:
        entry = self.state.ledger.get((component, object, key))
        return entry if entry and not entry.restored else None

    def record_override(self, step: Step, object: str, key: str, *, previous: str | None, value: str | None) -> None:
        """Journal an override before the setting changes. A second step keeps the first step's `previous`."""
        with self.lock:
            entry = self.active_entry(step.component, object, key)
            if entry and step.id in entry.holders:
                return
            self.note(
                "borrowed",
                step=step.id,
                component=step.component,
                object=object,
                key=key,
                previous=entry.override.previous if entry else previous,
                value=entry.override.value if entry else value,
            )

    def release_override(self, step: Step, object: str, key: str) -> None:
        """Release a step's hold on an override, and restore the setting if no other step holds it.

        The steps of a batch hold it together, so that a start can release what a stop has set.
        """
        with self.lock:
            entry = self.active_entry(step.component, object, key)
            if entry is None:
                return
            batch = {s.id for s in self.plan.steps if s.batch == step.batch} if step.batch else {step.id}
            for holder in sorted(entry.holders & batch):
                self.note("given_back", step=holder, component=step.component, object=object, key=key)
            if not entry.holders:
                self.restore(entry)

    def keep(self, step: Step, object: str, key: str) -> None:
        """Make an override permanent."""
        with self.lock:
            if self.active_entry(step.component, object, key):
                self.note("kept", step=step.id, component=step.component, object=object, key=key)

    def restore(self, entry: OverrideEntry) -> None:
        """Restore a setting and journal the result. Raises BdopsError if the server rejects it."""
        override = entry.override
        gone = None
        if override.key == HOOK:
            self.call_hook("after_start", override.component, override.object)
        else:
            gone = self.drivers[override.component].restore(override)
        self.note(
            "restored",
            component=override.component,
            object=override.object,
            key=override.key,
            **({"gone": gone} if gone else {}),
        )

    def restore_all(self, *, closing: bool = False) -> list[tuple[Override, BdopsError]]:
        """Restore all active overrides. Return those that failed, each with its error.

        An override whose action is still running stays in the ledger, because the action could set it again afterwards.
        With `closing`, the job will not resume, so settings that a half-done step kept are restored too.
        """
        failed: list[tuple[Override, BdopsError]] = []
        with self.lock:
            half_done = [x for x in self.state.kept if closing and not self.state.step(x.kept_by or "").done]
            for entry in (*self.state.active_overrides, *half_done):
                try:
                    if entry.holders & self.acting:
                        raise OperationFailed("its step is still changing it", code="NOT_RESTORED")
                    self.restore(entry)
                except BdopsError as e:
                    failed.append((entry.override, e))
        return failed


@dataclass(slots=True)
class Context:
    """The engine's implementation of `ActionContext`."""

    run: Run
    step: Step
    action_id: str
    deadline: Deadline
    attempt: int = 1

    @property
    def timeout_s(self) -> float:
        return self.deadline.left_s

    @property
    def since_s(self) -> float:
        step = self.run.state.step(self.step.id)
        begun_at = step.begun_at.get(step.last_announced)
        return max(0.0, (datetime.now(UTC) - datetime.fromisoformat(begun_at)).total_seconds()) if begun_at else 0.0

    def accepts(self, rule: str) -> bool:
        return rule in self.run.plan.accepted

    def previous_step(self, action: str) -> Step | None:
        return self.run.begun_before.get(action)

    def wait(self, seconds: float) -> None:
        self.run.control.wait(seconds)

    def pause_if_due(self) -> None:
        control = self.run.control
        control.check()
        if control.pause.is_set():
            raise control.on_request()
        if control.window and control.window.is_over:
            raise Paused("paused at the end of the window", code="WINDOW_ENDS")

    def waiting(self, text: str) -> None:
        self.run.waiting(self.step, text)

    def remember(self, key: str, value: str, *, text: str) -> None:
        self.run.note("said", step=self.step.id, text=text, key=key, value=value)

    def recall(self, key: str) -> str:
        with self.run.lock:
            events = (e for e in reversed(self.run.journal.events) if e["event"] == "said")
            return next((e["value"] for e in events if (e.get("step"), e.get("key")) == (self.step.id, key)), "")

    def get_request(self, name: str) -> str | None:
        try:
            return (self.run.journal.path.parent / name).read_text().strip() or None
        except OSError:
            return None

    def say(self, text: str) -> None:
        self.run.note("said", step=self.step.id, text=text)

    def record_override(self, object: str, key: str, *, previous: str | None, value: str | None) -> None:
        self.run.lease.check()
        self.run.record_override(self.step, object, key, previous=previous, value=value)

    def override(self, object: str, key: str) -> Override | None:
        entry = self.run.active_entry(self.step.component, object, key)
        return entry.override if entry else None

    def has_override(self, object: str, key: str) -> bool:
        entry = self.run.state.ledger.get((self.step.component, object, key))
        return entry is not None and (not entry.restored or entry.kept_by is not None)

    def keep(self, object: str, key: str) -> None:
        self.run.keep(self.step, object, key)

    def release_override(self, object: str, key: str) -> None:
        self.run.release_override(self.step, object, key)
