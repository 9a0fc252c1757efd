"""Evaluates the safety checks of a running job, and waits while they say so."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from bdops.core import gate
from bdops.core.gate import GateResult, Permission, describe, evaluate
from bdops.core.plan import EMPTY, TAKES_DOWN, Step
from bdops.core.shell import quote
from bdops.core.units import format_duration
from bdops.errors import BdopsError, ExitCode, Refused
from bdops.jobs.control import Deadline
from bdops.jobs.run import Run
from bdops.jobs.stop_checks import check_next_start, check_stop_timeout, startup_warnings
from bdops.plugin.driver import RestartRules
from bdops.transport.services.stop_timeouts import stop_timeout

DOWN_POLLS = 2
"""An instance counts as down after this many consecutive polls. A single failure may be transient."""
UNKNOWN_FOR_S = 5.0
"""An unknown gate is retried for this long, and at least once, because a poll can fail in a JVM pause."""
FRESH_FOR_S = 3.0
"""The gate runs again if checking the host's files took longer than this."""


class GateRefused(Refused):
    """The gate refused an action, or did not allow it in time.

    `answer` has the reasons, and `overrides` the options that accept them.
    """

    default_code = "GATE_REFUSED"

    def __init__(self, step: Step, answer: GateResult, waited_s: float) -> None:
        first = answer.reasons[0]
        self.overrides = sorted({r.override for r in answer.reasons if r.override})
        waited = f" after waiting {format_duration(waited_s)}" if waited_s >= 1 else ""
        verb = "stop" if step.instance or step.together else "begin"
        super().__init__(
            f"a safety check refused to {verb} {step.name}{waited}: {describe(first)}"
            + (f", and {len(answer.reasons) - 1} more" if len(answer.reasons) > 1 else ""),
            hint=f"To accept this risk, add {' '.join(self.overrides)}" if self.overrides else None,
            where=step.name,
            code=first.rule,
        )
        self.answer = answer


class LossRefused(GateRefused):
    """An action would destroy something that the operator has not confirmed."""

    def __init__(self, step: Step, answer: GateResult) -> None:
        super().__init__(step, answer, 0)
        more = f", and {len(answer.reasons) - 1} more" if len(answer.reasons) > 1 else ""
        self.message = f"{step.name} stopped before an unconfirmed loss: {describe(answer.reasons[0])}{more}"


class Disturbed(BdopsError):
    """An instance outside the current steps went down, so the job stops no further instances."""

    exit_code = ExitCode.PAUSED
    default_code = "DISTURBED"


def require_stop_timeout(run: Run, step: Step) -> None:
    """Raise GateRefused if the stop timeout is too short. The planner's check may be days old."""
    assert step.instance is not None
    answer = check_stop_timeout(step, stop_timeout(run.pool, run.instances[step.instance]), run.plan.accepted)
    if answer.reasons:
        raise GateRefused(step, answer, 0)


def pass_gate_and_files(run: Run, step: Step, action: str) -> None:
    """Pass the gate, then check the server's files, which may have been broken since planning."""
    driver = run.drivers[step.component]
    state = pass_gate(run, step, action, driver.rules)
    fresh = Deadline(FRESH_FOR_S)
    if step.instance and step.instance not in (down := driver.down(state)):
        starts = driver.check_startup([step.instance])
        answer = check_next_start(step, starts, down, run.plan.accepted)
        if answer.reasons:
            raise GateRefused(step, answer, 0)
        if action in TAKES_DOWN and EMPTY not in step.acts:
            for text in startup_warnings(starts, down):
                run.note("said", step=step.id, text=text)
        if fresh.is_over:
            pass_gate(run, step, action, driver.rules)


def pass_gate(run: Run, step: Step, action: str, rules: RestartRules) -> Any:
    """Poll the gate until it allows the action, and return that state.

    Raises GateRefused if it refuses or waits too long, and Disturbed if another instance goes down.
    """
    deadline = Deadline(rules.gate_timeout_s)
    unknown: Deadline | None = None
    while True:
        run.drivers[step.component].focus((step.instance,) if step.instance else step.together)
        state = run.feeds[step.component].read()
        require_undisturbed(run, step.component, state)
        answer = evaluate_step(run, step, state)
        if answer.verdict is Permission.OK:
            run.note("gate_passed", step=step.id, act=action, accepted=[r.rule for r in answer.accepted])
            return state
        unknown = (unknown or Deadline(UNKNOWN_FOR_S)) if answer.verdict is Permission.UNKNOWN else None
        may_wait = answer.verdict is Permission.WAIT or (unknown is not None and not unknown.is_over)
        if not may_wait or deadline.is_over:
            raise GateRefused(step, answer, deadline.passed_s)
        run.waiting(step, f"a safety check: {describe(answer.reasons[0])}")
        run.control.wait(rules.interval_s)


def evaluate_step(run: Run, step: Step, state: Any) -> GateResult:
    """Evaluate whether the step's instance may stop now, together with the component's other running steps."""
    own = {step.instance} if step.instance else set(step.together)
    if not own:
        reasons = run.drivers[step.component].obstacles(step, run.plan.steps)
        return gate.gate_result((step.name,), reasons, run.plan.accepted)
    facts = run.drivers[step.component].gate(state, run.baseline(step.component))
    with run.lock:
        others = {
            s.instance for s in run.in_flight.values() if s.component == step.component and s.instance is not None
        }
    answer = evaluate(facts, own | others, run.plan.accepted, in_flight=others - own)
    # The other instances' reasons belong to their own gates. An instance that is already down must not wait for them.
    return replace(answer, reasons=tuple(r for r in answer.reasons if own.intersection(r.instances)))


def require_undisturbed(run: Run, component: str, state: Any) -> None:
    """Raise Disturbed if an instance is down that was up at planning time and that the job did not stop."""
    down = run.drivers[component].down(state)
    with run.lock:
        expected = {s.instance for s in run.in_flight.values()} | run.state.stopped | set(run.plan.down)
        expected |= {name for s in run.plan.steps for name in s.taken_down}
        for name in list(run.seen_down):
            if name not in down:
                del run.seen_down[name]
        unexpected: dict[str, str] = {}
        for name, reason in down.items():
            if name not in expected:
                run.seen_down[name] = run.seen_down.get(name, 0) + 1
                if run.seen_down[name] >= DOWN_POLLS:
                    unexpected[name] = reason
    if unexpected:
        named = "; ".join(f"{name}: {reason}" for name, reason in sorted(unexpected.items()))
        raise Disturbed(
            f"{', '.join(sorted(unexpected))} went down unexpectedly during the job: {named}",
            where=", ".join(sorted(unexpected)),
            hint=f"Fix the server, then run `bdops jobs resume {quote(run.job_id)}`.",
        )
