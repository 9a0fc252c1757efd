"""Runs one step. For each action it probes, checks the gate, journals, performs and verifies."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from bdops.core import gate
from bdops.core.gate import GateResult, Permission, describe, evaluate
from bdops.core.loss import LOSS_GREW, LossQuery
from bdops.core.model import Hooks
from bdops.core.plan import EMPTY, GATE, SERVICE_ACTIONS, SOAK, TAKES_DOWN, UPGRADED, Step
from bdops.core.restart_command import RUN, RestartCommand, command_of, rollback_step
from bdops.core.shell import quote
from bdops.core.units import format_duration
from bdops.errors import BdopsError, ExitCode, OperationFailed, Refused
from bdops.jobs import commands, losses
from bdops.jobs.control import Deadline
from bdops.jobs.hooks import HOOK
from bdops.jobs.run import Context, Run
from bdops.jobs.soak import soak
from bdops.jobs.start_failure import cause_of_failure, lines_since
from bdops.jobs.stop_checks import check_next_start, check_stop_timeout, startup_warnings
from bdops.plugin.driver import DONE, Progress, RestartRules, pending
from bdops.transport.processes import Identity
from bdops.transport.services import actions as services
from bdops.transport.services.kubernetes import BudgetRefuses
from bdops.transport.services.stop_timeouts import stop_timeout

DOWN_POLLS = 2
"""An instance counts as down after this many consecutive polls. A single failure may be transient."""
UNKNOWN_FOR_S = 5.0
"""An unknown gate is retried for this long, and at least once, because a poll can fail in a JVM pause."""
FRESH_FOR_S = 3.0
"""The gate runs again if checking the host's files took longer than this."""
ENDED_FOR_S = 15.0
"""A process that the service manager reports as ended for this long will not be restarted automatically."""
LOG_LINES, SHOWN_LOG_LINES = 400, 20
ENGINE_ACTIONS = SERVICE_ACTIONS | {GATE, SOAK}
NO_ROLLBACK_CODES = frozenset({"ACT_TIMEOUT", "LEASE_LOST", "JOURNAL_UNWRITABLE", "HOOK_FAILED"})
"""After these errors a command is still running, or the change is not the cause."""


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


class NotBack(OperationFailed):
    """A server is not healthy in time after an action. `cause` is a line of its log."""

    cause = ""


class Disturbed(BdopsError):
    """An instance outside the current steps went down, so the job stops no further instances."""

    exit_code = ExitCode.PAUSED
    default_code = "DISTURBED"


def run_step(run: Run, step: Step) -> None:
    """Run or resume a step. Raises BdopsError on failure, and ExitRequested if the job must exit."""
    began = time.monotonic()
    run.note("step_started", step=step.id, name=step.name, instance=step.instance)
    if not run.state.step(step.id).rollback:
        try:
            _run_actions(run, step)
        except OperationFailed as e:
            if not _can_roll_back(run, step, e):
                raise
            _begin_rollback(run, step, e)
    if run.state.step(step.id).rollback:
        raise _roll_back(run, step)
    _call_after_start(run, step)
    run.note(
        "step_done",
        step=step.id,
        instance=step.instance,
        left_down="stop" in step.acts,
        seconds=round(time.monotonic() - began, 3),
    )


def _run_actions(run: Run, step: Step) -> None:
    for index, action in enumerate(step.acts):
        if action == GATE:
            pass_gate(run, step, action, run.drivers[step.component].rules)
        elif action == SOAK:
            soak(run, step)
        elif action == "restart" and (command := command_of(step)):
            _restart_with_command(run, step, command)
        elif (
            action not in run.state.step(step.id).verified
            or action in SERVICE_ACTIONS
            or _needs_new_drain(run, step, action)
        ):
            _run_action(run, step, index)


def _run_action(run: Run, step: Step, index: int) -> None:
    action = step.acts[index]
    already = is_done(run, step, action)
    if already:
        settle(run, step, action)
    else:
        _prepare(run, step, index)
        is_retry = action in run.state.step(step.id).attempts
        perform(run, step, action, restart=is_retry and is_undone(run, step, action))
    # A new process shows that the action ran, but not that the server is healthy.
    if not already or action in SERVICE_ACTIONS:
        wait_until_done(run, step, action, run.drivers[step.component].rules)
    run.note("verified", step=step.id, act=action, already=already)
    conclude(run, step, action)


def _prepare(run: Run, step: Step, index: int) -> None:
    """Pass the safety checks for an action that stops a server, or that comes before its stop."""
    action = step.acts[index]
    if index <= step.last_gated and action != EMPTY:
        pass_gate_and_files(run, step, action)
        if _call_before_stop(run, step):
            pass_gate(run, step, action, run.drivers[step.component].rules)
    if action in TAKES_DOWN:
        if step.stop_takes_s:
            require_stop_timeout(run, step)
        _repeat_undone_actions(run, step, step.acts[:index])


def _restart_with_command(run: Run, step: Step, command: RestartCommand) -> None:
    """Stop the server, run the command, start the server and verify it."""
    rules = run.drivers[step.component].rules
    if RUN not in run.state.step(step.id).verified:
        settle(run, step, "stop")
        if not commands.has_begun(run, step) and not is_done(run, step, "stop"):
            if not _is_down_in_rollback(run, step):
                _prepare(run, step, step.acts.index("restart"))
            perform(run, step, "stop", restart=False)
            wait_until_done(run, step, "stop", rules)
        commands.run_command(run, step, command)
    commands.forget(run, step)
    settle(run, step, "start")
    # A package's scripts may have started the server.
    if not is_done(run, step, "start"):
        perform(run, step, "start", restart=False)
    wait_until_done(run, step, "restart", rules)
    run.note("verified", step=step.id, act="restart", already=False)


def _can_roll_back(run: Run, step: Step, error: OperationFailed) -> bool:
    """Return whether the step has an undo command, and failed in or after its own command."""
    command, progress = command_of(step), run.state.step(step.id)
    has_run = RUN in progress.attempts or RUN in progress.verified
    return bool(command and command.undo) and has_run and error.code not in NO_ROLLBACK_CODES


def _begin_rollback(run: Run, step: Step, error: OperationFailed) -> None:
    commands.forget(run, step)
    message = f"{error.message}. Its log shows: {error.cause}" if isinstance(error, NotBack) else error.message
    run.note("rollback_started", step=step.id, key=commands.key(run, step), code=error.code, message=message)


def _roll_back(run: Run, step: Step) -> BdopsError:
    """Restart the server with the undo command, and return the error that pauses the job.

    The step is then new again, so a resumed job repeats it from its first action.
    """
    failure, undoing = run.state.step(step.id).rollback, rollback_step(step)
    assert failure is not None
    if RUN in run.state.step(step.id).attempts or _is_down_in_rollback(run, step):
        # A server that is down has nothing to hand over.
        undoing = replace(undoing, acts=undoing.acts[undoing.acts.index("restart") :])
    try:
        _run_actions(run, undoing)
    except OperationFailed as e:
        e.message = f"the rollback failed: {e.message}. It began because {failure['message']}"
        raise
    run.note("rolled_back", step=step.id, key=commands.key(run, undoing))
    job = quote(run.job_id)
    return OperationFailed(
        f"{step.name} was rolled back and is healthy. The change failed: {failure['message']}",
        where=step.name,
        hint=f"Fix the cause and run `bdops jobs resume {job}`, or undo the whole job with `bdops jobs undo {job}`.",
        code=failure["code"],
    )


def _is_down_in_rollback(run: Run, step: Step) -> bool:
    """Return whether a rollback concerns a server that does not serve. Stopping it needs no gate."""
    if not run.state.step(step.id).rollback:
        return False
    driver = run.drivers[step.component]
    return is_done(run, step, "stop") or step.instance in driver.down(run.feeds[step.component].read())


def _call_before_stop(run: Run, step: Step) -> bool:
    """Record the hooks in the ledger and call the first, unless that is done. Return whether a command ran."""
    hooks = run.hooks(step.component)
    if step.instance is None or hooks == Hooks():
        return False
    if run.active_entry(step.component, step.instance, HOOK) and HOOK in run.state.step(step.id).verified:
        return False
    run.record_override(step, step.instance, HOOK, previous=None, value="before_stop")
    run.call_hook("before_stop", step.component, step.instance)
    run.note("verified", step=step.id, act=HOOK, already=False)
    return bool(hooks.before_stop)


def _call_after_start(run: Run, step: Step) -> None:
    """Call the hook for a server that is healthy again. For one that stays stopped, the job that starts it does."""
    if step.instance is None or SERVICE_ACTIONS.isdisjoint(step.acts):
        return
    if "stop" in step.acts:
        if not any(s.instance == step.instance and "start" in s.acts for s in run.plan.steps):
            run.keep(step, step.instance, HOOK)
    elif entry := run.active_entry(step.component, step.instance, HOOK):
        run.restore(entry)
    else:
        run.call_hook("after_start", step.component, step.instance)


def _require_confirmed_losses(run: Run, step: Step, action: str) -> None:
    """Measure the action's losses again. Raises LossRefused unless the confirmed plan covers them."""
    query = LossQuery(
        step, run.plan.steps, begun=action in run.state.step(step.id).attempts, accepted=run.plan.accepted
    )
    # The plan lists the losses of a command's stop and start under its restart.
    planned = "restart" if action in SERVICE_ACTIONS and command_of(step) else action
    measured = losses.measure(run.drivers[step.component], planned if action == "stop" else action, query)
    answer = losses.evaluate_action(run.plan, step, planned, measured)
    if answer.reasons:
        raise LossRefused(step, answer)
    for reason in answer.accepted:
        if reason.rule == LOSS_GREW:
            run.note("said", step=step.id, text=f"accepted {describe(reason)}")


def _needs_new_drain(run: Run, step: Step, action: str) -> bool:
    """Return whether to drain again. If an earlier run did not finish the stop, data may have returned."""
    if action != EMPTY or "stop" not in step.acts:
        return False
    settle(run, step, "stop")
    return not is_done(run, step, "stop")


def is_undone(run: Run, step: Step, action: str) -> bool:
    undone = None if action in ENGINE_ACTIONS else run.drivers[step.component].action(step, action).undone
    return undone is not None and undone(step)


def _repeat_undone_actions(run: Run, step: Step, actions: Sequence[str]) -> None:
    """Repeat actions whose effect was lost. No gate follows, since the server could restart during its wait."""
    for action in (action for action in actions if is_undone(run, step, action)):
        run.note("said", step=step.id, text=f"{step.name} is accepting work again, so its {action} is repeated")
        perform(run, step, action, restart=True)
        run.note("verified", step=step.id, act=action, already=False)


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


def settle(run: Run, step: Step, action: str) -> None:
    """Wait for a service action that an earlier run left on the host, and clean up after it."""
    if action in SERVICE_ACTIONS and action in run.state.step(step.id).attempts and step.instance:
        timeout_s = _action_timeout_s(run, step, action)
        services.settle_service_action(
            run.pool, run.instances[step.instance], detached_id(run, step, action), timeout_s=timeout_s
        )


def _action_timeout_s(run: Run, step: Step, action: str) -> float:
    return run.drivers[step.component].rules.act_timeout_s + (step.stop_takes_s if action in TAKES_DOWN else 0)


def detached_id(run: Run, step: Step, action: str) -> str:
    return f"{run.job_id}.{step.id}.{action}"


def perform(run: Run, step: Step, action: str, *, restart: bool) -> None:
    """Journal an action, then perform it. A service action that is still on the host is adopted by its ID."""
    driver = run.drivers[step.component]
    _require_confirmed_losses(run, step, action)
    attempt = run.announce(step, action, anew=restart)
    timeout_s = _action_timeout_s(run, step, action)
    action_id = detached_id(run, step, action)
    if action in SERVICE_ACTIONS:
        assert step.instance is not None
        if action != "stop":
            run.log_before[step.id] = services.log_tail(run.pool, run.instances[step.instance], LOG_LINES)
        _run_service_action(run, step, action, timeout_s)
    else:
        with run.running_action(step):
            driver.action(step, action).perform(step, Context(run, step, action_id, Deadline(timeout_s), attempt))
    run.note("act_ended", step=step.id, act=action)


def _run_service_action(run: Run, step: Step, action: str, timeout_s: float) -> None:
    """Run a service action, and wait while a disruption budget refuses it.

    The gate runs again before each attempt, because a budget opens when a pod is ready, and not when it has caught up.
    """
    assert step.instance is not None
    rules, command = run.drivers[step.component].rules, command_of(step)
    is_upgraded = command.start_upgraded if command else step.args.get(UPGRADED)
    deadline, peers = Deadline(rules.verify_timeout_s), len(run.in_flight)
    while True:
        try:
            return services.run_service_action(
                run.pool,
                run.instances[step.instance],
                services.START_UPGRADED if action == "start" and is_upgraded else action,
                detached_id(run, step, action),
                timeout_s=timeout_s,
                say=lambda text: run.waiting(step, text),
                planned=run.plan.processes.get(step.instance),
            )
        except BudgetRefuses as e:
            if len(run.in_flight) < peers:  # The budget admits the steps of the wave in turn.
                deadline, peers = Deadline(rules.verify_timeout_s), len(run.in_flight)
            if deadline.is_over or run.control.pause.is_set():
                raise
            run.waiting(step, f"a disruption budget: {e.message}")
        run.control.wait(rules.interval_s)
        pass_gate(run, step, action, rules)
        run.lease.check()


def conclude(run: Run, step: Step, action: str) -> None:
    if action in SERVICE_ACTIONS and step.instance:
        services.conclude_service_action(run.instances[step.instance], detached_id(run, step, action))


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


def abandon(run: Run, step: Step) -> None:
    """Cancel the remaining work of a half-done step, and journal what remains. Raises BdopsError."""
    for name in step.acts:
        if name in ENGINE_ACTIONS:
            continue
        cancel = run.drivers[step.component].action(step, name).abandon
        if cancel and (remains := cancel(step)):
            run.note("said", step=step.id, text=remains)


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
