"""Polls the process and the server's API until an action has taken effect."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from bdops.core.plan import SERVICE_ACTIONS, Step
from bdops.core.shell import quote
from bdops.core.units import format_duration
from bdops.errors import BdopsError, OperationFailed
from bdops.jobs.actions import (
    LOG_LINES,
    SHOWN_LOG_LINES,
    conclude,
)
from bdops.jobs.control import Deadline
from bdops.jobs.gating import (
    require_undisturbed,
)
from bdops.jobs.run import Run
from bdops.jobs.start_failure import cause_of_failure, lines_since
from bdops.plugin.driver import DONE, Progress, RestartRules, pending
from bdops.transport.processes import Identity
from bdops.transport.services import actions as services

ENDED_FOR_S = 15.0
"""A process that the service manager reports as ended for this long will not be restarted automatically."""


class NotBack(OperationFailed):
    """A server is not healthy in time after an action. `cause` is a line of its log."""

    cause = ""


def is_done(run: Run, step: Step, action: str) -> bool:
    """Return whether an action can be skipped. For a service action, only the process counts."""
    if action in SERVICE_ACTIONS:
        return _process_progress(run, step, action)[0].done
    definition = run.drivers[step.component].action(step, action)
    if definition.once_per_run or definition.progress is None:
        return False
    return _server_progress(run, step, action)[0].done


def _server_progress(run: Run, step: Step, action: str) -> tuple[Progress, Any]:
    """Poll the server's API. An action without a progress probe is done once it has been performed."""
    state, baseline, driver = (
        run.feeds[step.component].read(),
        run.baseline(step.component),
        run.drivers[step.component],
    )
    if action in SERVICE_ACTIONS:
        return driver.verify_started(state, step, action, baseline), state
    progress = driver.action(step, action).progress
    return progress(state, step, baseline) if progress else DONE, state


class _Ended(Progress):
    """The service manager reports that the process has exited and will not be restarted."""


def _process_progress(run: Run, step: Step, action: str) -> tuple[Progress, Identity | None]:
    """Return whether the process is as expected after a service action, and if so its identity."""
    assert step.instance is not None
    instance = run.instances[step.instance]
    planned: Mapping[str, Any] | None = run.plan.processes.get(step.instance)
    # Checking the PID is cheaper than querying the service manager.
    if action == "restart" and planned and services.planned_runs(run.pool, instance, planned):
        old = f"PID {planned['pid']}" if "pid" in planned else "one"
        return pending(f"a new process: the old {old} is still running"), None
    current = services.read_process(run.pool, instance)
    if action == "stop":
        if current.process is None and current.status.state in ("stopped", "failed"):
            return DONE, None
        return pending(f"the process to exit ({current.status.detail})"), None
    if current.status.state == "failed" or (current.process is None and current.status.state == "stopped"):
        return _Ended(done=False, waiting_for=f"the process, which has exited: {current.status.detail}"), None
    if current.process is None:
        return pending(f"the process to start ({current.status.detail})"), None
    if action == "restart" and not services.is_new_process(current.process, planned):
        return pending(f"a new process: the old {current.process} is still running"), None
    return DONE, current.process


def wait_until_done(run: Run, step: Step, action: str, rules: RestartRules) -> None:
    """Poll until an action has taken effect.

    Raises OperationFailed (NOT_BACK) at the deadline, and Disturbed if another instance goes down.
    """
    deadline = Deadline(rules.verify_timeout_s)
    # An action that prepares a service action needs only one good poll, because a gate follows it.
    later = step.acts[step.acts.index(action) + 1 :] if action in step.acts else ()
    prepares = not SERVICE_ACTIONS.isdisjoint(later)
    verification = _Verification(run, step, action, rules.stable_reads if step.instance and not prepares else 1)
    ended_at: float | None = None
    while True:
        began = time.monotonic()
        if verification.poll():
            return
        progress = verification.progress
        ended_at = (ended_at or began) if isinstance(progress, _Ended) else None
        if ended_at and time.monotonic() - ended_at >= ENDED_FOR_S:
            raise _verification_failure(run, step, action, progress, deadline)
        if action != "stop":
            require_undisturbed(run, step.component, verification.state or run.feeds[step.component].read())
        if deadline.is_over:
            raise _verification_failure(run, step, action, progress, deadline)
        if not progress.done:
            run.waiting(step, progress.waiting_for)
        run.control.wait(_pause_s(deadline, rules, took_s=time.monotonic() - began))


@dataclass(slots=True)
class _Verification:
    """The polls that verify one action. `progress` and `state` are those of the last poll.

    A service action first needs the expected process. That process must still run at the end, so that a server in a
    crash loop does not pass.
    """

    run: Run
    step: Step
    action: str
    required_polls: int
    progress: Progress = DONE
    state: Any = None
    process: Identity | None = None
    good_polls: int = 0

    def poll(self) -> bool:
        """Poll once, and return whether the action is verified."""
        self.state, self.progress = None, DONE
        try:
            if self._is_verified():
                return True
        except BdopsError as e:
            self.progress, self.good_polls = pending(f"a readable state: {e.message}"), 0
        if self.process is not None and not self.progress.done and not _still_runs(self.run, self.step, self.process):
            self.process = None
        return False

    def _is_verified(self) -> bool:
        if self.action in SERVICE_ACTIONS and self.process is None:
            self.progress, self.process = _process_progress(self.run, self.step, self.action)
            if self.action == "stop" and self.progress.done:
                return True
        if self.progress.done:
            self.progress, self.state = _server_progress(self.run, self.step, self.action)
        self.good_polls = self.good_polls + 1 if self.progress.done else 0
        if self.good_polls < self.required_polls:
            return False
        if self.process is None or _still_runs(self.run, self.step, self.process):
            return True
        self.process, self.good_polls = None, 0
        return False


def _still_runs(run: Run, step: Step, process: Identity) -> bool:
    assert step.instance is not None
    return services.still_runs(run.pool, run.instances[step.instance], process)


def _pause_s(deadline: Deadline, rules: RestartRules, *, took_s: float) -> float:
    """Return the time to the next poll. It is short at first and after cheap polls, and at most `interval_s`."""
    return min(rules.interval_s, max(0.2, 0.05 * deadline.passed_s, 2 * took_s))


def _verification_failure(run: Run, step: Step, action: str, progress: Progress, deadline: Deadline) -> OperationFailed:
    """Return the error for a failed verification, and journal the last lines of the server's log."""
    log: Sequence[str] = services.log_tail(run.pool, run.instances[step.instance], LOG_LINES) if step.instance else ()
    log = lines_since(run.log_before.get(step.id, ()), log)
    cause = cause_of_failure(log)
    error = NotBack(
        f"{step.name} is not back {format_duration(deadline.passed_s)} after its {action}; "
        f"still waiting for {progress.waiting_for}",
        where=step.name,
        hint=f"Fix the server, then run `bdops jobs resume {quote(run.job_id)}`. Its log shows: {cause}",
        code="NOT_BACK",
    )
    error.cause = cause
    conclude(run, step, action)
    run.note("log_fetched", step=step.id, lines=list(log[-SHOWN_LOG_LINES:]))
    return error
