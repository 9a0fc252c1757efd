"""Runs one step: its actions in order, its hooks, and the rollback of a failed command."""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import replace

from bdops.core.model import Hooks
from bdops.core.plan import EMPTY, GATE, SERVICE_ACTIONS, SOAK, TAKES_DOWN, Step
from bdops.core.restart_command import RUN, RestartCommand, command_of, rollback_step
from bdops.core.shell import quote
from bdops.errors import BdopsError, OperationFailed
from bdops.jobs import commands
from bdops.jobs.actions import (
    conclude,
    is_undone,
    perform,
    settle,
)
from bdops.jobs.gating import (
    GateRefused,
    pass_gate,
    pass_gate_and_files,
    require_stop_timeout,
)
from bdops.jobs.hooks import HOOK
from bdops.jobs.run import Run
from bdops.jobs.soak import soak
from bdops.jobs.verification import NotBack, is_done, wait_until_done

NO_ROLLBACK_CODES = frozenset({"ACT_TIMEOUT", "LEASE_LOST", "JOURNAL_UNWRITABLE", "HOOK_FAILED"})
"""After these errors a command is still running, or the change is not the cause."""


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
    if RUN in run.state.step(step.id).attempts or _is_down(run, step):
        # A server that is down has nothing to hand over. If its process runs, its stop still needs the gate.
        undoing = replace(undoing, acts=undoing.acts[undoing.acts.index("restart") :])
    try:
        _run_actions(run, undoing)
    except (OperationFailed, GateRefused) as e:
        e.message = f"the rollback failed: {e.message}. It began because {failure['message']}"
        raise
    run.note("rolled_back", step=step.id, key=commands.key(run, undoing))
    return OperationFailed(
        f"{step.name} was rolled back and is healthy. The change failed: {failure['message']}",
        where=step.name,
        hint=f"Fix the cause and run `bdops jobs resume {quote(run.job_id)}`, or undo the whole job with "
        f"`bdops jobs undo {quote(run.job_id)}`.",
        code=failure["code"],
    )


def _is_down(run: Run, step: Step) -> bool:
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


def _needs_new_drain(run: Run, step: Step, action: str) -> bool:
    """Return whether to drain again. If an earlier run did not finish the stop, data may have returned."""
    if action != EMPTY or "stop" not in step.acts:
        return False
    settle(run, step, "stop")
    return not is_done(run, step, "stop")


def _repeat_undone_actions(run: Run, step: Step, actions: Sequence[str]) -> None:
    """Repeat actions whose effect was lost. No gate follows, since the server could restart during its wait."""
    for action in (action for action in actions if is_undone(run, step, action)):
        run.note("said", step=step.id, text=f"{step.name} is accepting work again, so its {action} is repeated")
        perform(run, step, action, restart=True)
        run.note("verified", step=step.id, act=action, already=False)
