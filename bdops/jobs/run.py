"""What all parts of a running job share: plan, journal, state, lease, feeds, and what it borrowed."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any, Protocol, runtime_checkable

from bdops.core.model import Instance
from bdops.core.plan import Plan, Step
from bdops.errors import BdopsError, OperationFailed
from bdops.jobs.control import Control, Deadline, Paused
from bdops.jobs.feed import Feed
from bdops.jobs.journal import Event, Journal
from bdops.jobs.lease import Lease
from bdops.jobs.state import JobState, OverrideEntry
from bdops.plugin.driver import Driver, Override
from bdops.transport.ssh.pool import SshPool

Waiting = Callable[[Step, str], None]
"""Told what a step is waiting for, again and again; nothing of it is in the journal."""


@runtime_checkable
class RunsJobs(Protocol):
    """An actor whose acts are jobs of their own, in the lease of this one: it is told of the run."""

    def joined(self, run: Run) -> None: ...


@dataclass(slots=True, kw_only=True)
class Run:
    """One process' carrying out of a job. `in_flight` are the steps that are being worked on."""

    job_id: str
    plan: Plan
    journal: Journal
    state: JobState
    lease: Lease
    pool: SshPool
    drivers: Mapping[str, Driver[Any]]
    instances: Mapping[str, Instance]
    control: Control
    waiting: Waiting = lambda step, what: None
    feeds: dict[str, Feed] = field(default_factory=dict)
    in_flight: dict[str, Step] = field(default_factory=dict)
    seen_down: dict[str, int] = field(default_factory=dict)
    """How many readings in a row each instance that should serve did not."""
    log_before: dict[str, tuple[str, ...]] = field(default_factory=dict)
    """By step, the tail of its instance's log just before the start."""
    lock: threading.RLock = field(default_factory=threading.RLock)
    acting: set[str] = field(default_factory=set)
    """The steps whose component is changing something right now."""
    act_ended: threading.Condition = field(default_factory=threading.Condition)
    begun_before: Mapping[str, Step] = field(init=False)
    """Each act that a former run has begun, with the last step that did."""

    def __post_init__(self) -> None:
        self.begun_before = {act: step for step in self.plan.steps for act in self.state.step(step.id).attempts}
        self.feeds = {name: Feed(actor) for name, actor in self.drivers.items()}
        for actor in self.drivers.values():
            if isinstance(actor, RunsJobs):
                actor.joined(self)

    def note(self, event: str, **fields: Any) -> Event:
        """Into the journal, and into the state. Raises OperationFailed (JOURNAL_UNWRITABLE)."""
        with self.lock:
            entry = self.journal.append(event, **fields)
            self.state.apply(entry)
            return entry

    def baseline(self, component: str) -> Mapping[str, Any]:
        return self.plan.baseline.get(component, {})

    @contextmanager
    def component_acts(self, step: Step) -> Iterator[None]:
        """Around an act of a component. Raises LeaveNow instead of beginning one when told to leave."""
        with self.act_ended:
            self.acting.add(step.id)
        try:
            self.control.check()
            yield
        finally:
            with self.act_ended:
                self.acting.discard(step.id)
                self.act_ended.notify_all()

    def await_acts(self, timeout_s: float) -> None:
        """Let the components' acts come to an end, or not: some wait for a server."""
        with self.act_ended:
            self.act_ended.wait_for(lambda: not self.acting, timeout_s)

    # -- the ledger ----------------------------------------------------------------------------------------

    def loan(self, component: str, object: str, key: str) -> OverrideEntry | None:
        found = self.state.loans.get((component, object, key))
        return found if found and not found.restored else None

    def record_override(self, step: Step, object: str, key: str, *, previous: str | None, value: str | None) -> None:
        """Into the journal before the setting is changed. A second borrower keeps the first one's `previous`."""
        with self.lock:
            loan = self.loan(step.component, object, key)
            if loan and step.id in loan.holders:
                return
            self.note(
                "borrowed",
                step=step.id,
                component=step.component,
                object=object,
                key=key,
                previous=loan.override.previous if loan else previous,
                value=loan.override.value if loan else value,
            )

    def release_override(self, step: Step, object: str, key: str) -> None:
        """The step needs it no more; restored when no other step does."""
        with self.lock:
            loan = self.loan(step.component, object, key)
            if loan is None:
                return
            if step.id in loan.holders:
                self.note("given_back", step=step.id, component=step.component, object=object, key=key)
            if not loan.holders:
                self.restore(loan)

    def keep(self, step: Step, object: str, key: str) -> None:
        """The setting stays as the step has set it, and is in the ledger no more."""
        with self.lock:
            if self.loan(step.component, object, key):
                self.note("kept", step=step.id, component=step.component, object=object, key=key)

    def restore(self, loan: OverrideEntry) -> None:
        """Put a setting back and note it, or why it is gone. Raises BdopsError when the server will not have it."""
        b = loan.override
        gone = self.drivers[b.component].restore(b)
        self.note("restored", component=b.component, object=b.object, key=b.key, **({"gone": gone} if gone else {}))

    def restore_all(self, *, closing: bool = False) -> list[tuple[Override, BdopsError]]:
        """Put back everything that is still borrowed; what could not be put back, and why.

        What an act may be about to change stays in the ledger: put back before that, it would be set after.
        `closing`: the job will not go on, so what a half done step meant to keep is put back too.
        """
        failed: list[tuple[Override, BdopsError]] = []
        with self.lock:
            half_done = [x for x in self.state.kept if closing and not self.state.step(x.kept_by or "").done]
            for loan in (*self.state.open_loans, *half_done):
                try:
                    if loan.holders & self.acting:
                        raise OperationFailed("its step is changing it at this moment", code="NOT_RESTORED")
                    self.restore(loan)
                except BdopsError as e:
                    failed.append((loan.override, e))
        return failed


@dataclass(slots=True)
class Context:
    """What an act of a component may ask of the engine: core.actor.ActContext."""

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

    def previous_step(self, act: str) -> Step | None:
        return self.run.begun_before.get(act)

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
        loan = self.run.loan(self.step.component, object, key)
        return loan.override if loan else None

    def has_override(self, object: str, key: str) -> bool:
        loan = self.run.state.loans.get((self.step.component, object, key))
        return loan is not None and (not loan.restored or loan.kept_by is not None)

    def keep(self, object: str, key: str) -> None:
        self.run.keep(self.step, object, key)

    def release_override(self, object: str, key: str) -> None:
        self.run.release_override(self.step, object, key)
