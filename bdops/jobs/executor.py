"""Runs a plan wave by wave, until it is done, a gate refuses, or a pause is requested."""

from __future__ import annotations

import threading
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import chain, takewhile

from bdops.core.gate import Permission, evaluate
from bdops.core.plan import COMMAND, SOAK, Phase, Step
from bdops.core.restart_command import command_of
from bdops.core.shell import quote
from bdops.core.units import format_duration, plural
from bdops.core.waves import Candidate, plan_waves
from bdops.errors import BdopsError, ExitCode, FailedCleanly, OperationFailed, StillRunning
from bdops.jobs import forecast
from bdops.jobs.actions import abandon
from bdops.jobs.control import Deadline, ExitRequested, Paused
from bdops.jobs.gating import GateRefused, LossRefused
from bdops.jobs.independent import Streak, first_failure
from bdops.jobs.run import Run
from bdops.jobs.steps import run_step
from bdops.plugin.driver import Override

RESTORE_TIMEOUT_S = 30.0
HALTING_CODES = frozenset({"PAUSED_ON_REQUEST", "NOT_APPROVED", "LEASE_LOST", "JOURNAL_UNWRITABLE"})
"""The error codes after which no further step runs, not even a failure handler."""
EXIT_TIMEOUT_S = 10.0
"""How long an exiting job waits for running actions, so that none changes a setting after it is restored."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """The result of a run. `error` is why it did not finish, and `left` has the overrides that were not restored."""

    exit_code: ExitCode
    error: BdopsError | None = None
    left: tuple[tuple[Override, BdopsError], ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Limits:
    """The limits at which a run pauses: a number of steps, or a time window that the next wave would exceed.

    `accepted` has the risks accepted for this run in addition to the plan's. `within_s` counts from the Unix time
    `set_at`, so that slow planning or a late confirmation does not extend the window.
    """

    stop_after: int | None = None
    within_s: float | None = None
    accepted: tuple[str, ...] = ()
    set_at: float = field(default_factory=time.time, compare=False)

    @property
    def left_s(self) -> float | None:
        """The seconds left in the window, or None without a window."""
        return None if self.within_s is None else max(0.0, self.set_at + self.within_s - time.time())


def execute(run: Run, limits: Limits, history: Mapping[forecast.Kind, list[float]]) -> Outcome:
    """Run the rest of the plan. The caller holds the lease. This always restores the overrides and drops the lease.

    `before` has the step durations of earlier jobs, to forecast what fits the window.
    """
    left: list[tuple[Override, BdopsError]] = []
    try:
        try:
            error = _run_phases(run, limits, history)
        except ExitRequested:
            error = BdopsError("exited immediately on request", code="INTERRUPTED")
            error.exit_code = ExitCode.TERMINATED if run.control.signal == 15 else ExitCode.INTERRUPTED
        except BdopsError as e:
            error = e
        left = _restore_overrides(run)
    finally:
        run.lease.drop()
    # Journal the end last, so that a job that reads as finished has left nothing on the hosts.
    return _record_outcome(run, error, left)


def _record_outcome(run: Run, error: BdopsError | None, left: list[tuple[Override, BdopsError]]) -> Outcome:
    if error is None and not left:
        run.note("done")
        return Outcome(exit_code=ExitCode.OK)
    if error is None:
        override, cause = left[0]
        error = OperationFailed(
            f"{plural(len(left), 'setting')} could not be restored: {override.object} {override.key}: {cause.message}",
            hint=f"Try again with `bdops jobs resume {quote(run.job_id)}`.",
            code="NOT_RESTORED",
        )
    if isinstance(error, GateRefused) and not isinstance(error, LossRefused) and not run.state.has_acted:
        run.note("aborted", why=error.message, code=error.code)
        return Outcome(exit_code=ExitCode.REFUSED, error=error)
    if isinstance(error, FailedCleanly) and not left and "playbook" not in run.plan.components:
        run.note("aborted", why=error.message, code=error.code)
        return Outcome(exit_code=ExitCode.FAILED, error=error)
    try:
        run.note("paused", why=error.message, code=error.code, hint=error.hint, where=error.where)
    except BdopsError as e:
        # The pause cannot be journaled, but the existing journal is enough for a resume.
        error = e
    signalled = error.exit_code in (ExitCode.INTERRUPTED, ExitCode.TERMINATED)
    return Outcome(exit_code=error.exit_code if signalled else ExitCode.PAUSED, error=error, left=tuple(left))


def _restore_overrides(run: Run) -> list[tuple[Override, BdopsError]]:
    """Restore all overrides, with a timeout in case a server hangs. Return those that failed."""
    failed: list[tuple[Override, BdopsError]] = []
    # A child job restores its own overrides, and needs as much time for that as any job.
    has_child = any(run.state.step(step).child for step in list(run.acting))
    run.wait_for_actions(EXIT_TIMEOUT_S + (EXIT_TIMEOUT_S + RESTORE_TIMEOUT_S if has_child else 0))
    if not run.state.active_overrides:
        return failed
    worker = threading.Thread(target=lambda: failed.extend(run.restore_all()), name="restore", daemon=True)
    worker.start()
    worker.join(RESTORE_TIMEOUT_S)
    if worker.is_alive():
        timeout = OperationFailed(f"no response within {format_duration(RESTORE_TIMEOUT_S)}", code="NOT_RESTORED")
        return [(entry.override, timeout) for entry in run.state.active_overrides]
    return failed


def _run_phases(run: Run, limits: Limits, history: Mapping[forecast.Kind, list[float]]) -> BdopsError | None:
    """Run the normal steps, the failure handlers if needed, and the final steps. Returns like `_run_waves`.

    A requested pause runs neither the handlers nor the final steps. A handler's own failure is journaled, and neither
    hides the original error nor skips the later handlers.
    """
    _reopen(run)
    try:
        paused = _run_waves(run, _phase_waves(run, ""), limits, history)
    except BdopsError as e:
        if run.control.signals_seen or e.code in HALTING_CODES or isinstance(e, Paused):
            raise
        for wave in (*_phase_waves(run, "failure"), *_phase_waves(run, "end")):
            with suppress(BdopsError):
                _run_waves(run, [wave], Limits(), history)
        raise
    return paused or _run_waves(run, _phase_waves(run, "end"), limits, history)


def _phase_waves(run: Run, phase: Phase) -> list[list[Step]]:
    return [list(wave) for wave in run.plan.waves if wave[0].phase == phase]


def _reopen(run: Run) -> None:
    """Reset the handlers that an earlier failure started, so that they run again after the next failure."""
    if all(run.state.step(s.id).done for s in run.plan.steps if not s.phase):
        return
    for step in run.plan.steps:
        if step.phase and run.state.step(step.id).started:
            if not run.state.step(step.id).done:
                abandon(run, step)
            run.note("reopened", step=step.id)


def _run_waves(
    run: Run, waves: list[list[Step]], limits: Limits, history: Mapping[forecast.Kind, list[float]]
) -> BdopsError | None:
    """Run waves and return the reason for a pause, or None if all are done.

    Raises a step's error. The error of an independent step is raised at the end.
    """
    if all(step.group for wave in waves for step in wave):
        # Steps that failed before go last, or a resume would never get past them.
        waves.sort(key=lambda wave: any(run.state.step(step.id).failure for step in wave))
    failed: dict[str, BdopsError] = {}
    try:
        paused = _run_each_wave(run, waves, limits, history, failed)
    except Paused as e:
        if not failed:
            raise
        paused = e
    if not failed:
        return paused
    raise first_failure(run.plan.steps, run.state, failed, paused)


def _run_each_wave(
    run: Run,
    waves: list[list[Step]],
    limits: Limits,
    history: Mapping[forecast.Kind, list[float]],
    failed: dict[str, BdopsError],
) -> BdopsError | None:
    """Run waves like `_run_waves`, and collect the errors of independent steps in `failed`."""
    window = None if (left_s := limits.left_s) is None else Deadline(left_s)
    allowed = limits.stop_after
    deferred: set[str] = set()
    streak = Streak()
    while waves:
        wave = [step for step in waves.pop(0) if not (run.state.step(step.id).done or streak.rules_out(step))]
        wave = _put_needed_first(run, wave, waves)
        wave, later = _put_leaders_last(run, wave, waves, deferred)
        if later:
            waves.insert(_position_after_peers(later, waves), later)
        if not wave:
            if later and SOAK in waves[0][0].acts:
                # The whole first wave was deferred, so the soak follows the next one.
                waves.insert(1, waves.pop(0))
            continue
        # The starts of a batch may depend on each other, so it is never narrowed. Its gates wait instead.
        now, rest = (wave, []) if wave[0].batch else _narrow(run, wave[: allowed or None])
        unit = forecast.first_unit([now, *waves])
        is_limited = not _is_inside_batch(run, now[0])
        run.control.window = window if is_limited else None
        if reason := _reason_to_pause(run, unit, allowed if is_limited else None, run.control.window, history):
            return reason
        behind = [step for step in wave if step not in now]
        if rest or behind:
            waves.insert(0, behind)
        failed |= _run_wave(run, now)
        for step in now:
            streak.add(step, worked=step.id not in failed)
        if allowed is not None and len(unit) == 1:
            allowed -= now[0].batch[1] if now[0].batch else sum(_counts_toward_limit(run, step) for step in now)
    return None


def _counts_toward_limit(run: Run, step: Step) -> bool:
    """In a job that changes servers with a command, `--stop-after` counts only them, and not a preparation."""
    return SOAK not in step.acts and (bool(step.instance) or not any(COMMAND in s.args for s in run.plan.steps))


def _is_inside_batch(run: Run, step: Step) -> bool:
    """Return whether the step's batch has begun to act, so that a pause would leave servers stopped."""
    return bool(step.batch) and any(run.state.step(s.id).attempts for s in run.plan.steps if s.batch == step.batch)


def _stops_job(step: Step, error: BdopsError) -> bool:
    """Return whether an error stops the job. An unreachable server always does, since the step may be the cause."""
    is_local = isinstance(error, (OperationFailed, GateRefused)) and not isinstance(error, StillRunning)
    return not (step.group and is_local) or error.code in HALTING_CODES


def _reason_to_pause(
    run: Run,
    unit: Sequence[Sequence[Step]],
    allowed: int | None,
    window: Deadline | None,
    history: Mapping[forecast.Kind, list[float]],
) -> BdopsError | None:
    error: BdopsError | None = None
    # A failed step pauses its wave, but not the steps that handle the failure.
    if run.control.pause.is_set() and not (unit[0][0].phase and not run.control.signals_seen):
        error = run.control.on_request()
    elif allowed is not None and allowed <= 0:
        error = BdopsError("paused at the limit of --stop-after", code="STOP_AFTER")
    elif window is not None and window.is_over:
        error = BdopsError("paused at the end of the window", code="WINDOW_ENDS")
    elif window is not None:
        needed_s = forecast.unit_needed_s(unit, forecast.measured(run.plan.steps, run.state), history)
        if needed_s > window.left_s:
            error = BdopsError(
                f"the next wave is expected to take {format_duration(needed_s)}, and the window ends in "
                f"{format_duration(window.left_s)}",
                code="WINDOW_ENDS",
            )
    if error:
        error.exit_code = ExitCode.PAUSED
        error.hint = f"bdops jobs resume {quote(run.job_id)}"
    return error


def _put_needed_first(run: Run, wave: list[Step], waves: list[list[Step]]) -> list[Step]:
    """Return the wave to run now. If the driver needs a later restart first, take it out and put `wave` back.

    Only restarts with a command change their order, and none passes another kind of step, such as a soak.
    """

    def is_movable(step: Step) -> bool:
        is_fresh = not run.state.step(step.id).started
        return step.component == wave[0].component and is_fresh and command_of(step) is not None

    if not wave or not all(map(is_movable, wave)):
        return wave
    later = {s.instance: s for s in takewhile(is_movable, chain.from_iterable(waves)) if s.instance}
    if not later:
        return wave
    needed = later.get(run.drivers[wave[0].component].needed_next([*(s.instance or "" for s in wave), *later]) or "")
    if needed is None:
        return wave
    waves[:] = filter(None, (wave, *([step for step in steps if step is not needed] for steps in waves)))
    for step in wave:
        run.note("deferred", step=step.id, name=step.name, why=f"the cluster needs {needed.name} first")
    return [needed]


def _put_leaders_last(
    run: Run, wave: list[Step], waves: Sequence[Sequence[Step]], deferred: set[str]
) -> tuple[list[Step], list[Step]]:
    """Split a wave into the steps to run now, and current leaders that must wait for their peers.

    Each step is deferred at most once, so that moving leadership cannot stall the job. A step that only starts an
    instance keeps its place.
    """
    now: list[Step] = []
    later: list[Step] = []
    for step in wave:
        fresh = step.leader_last and step.last_gated >= 0 and not run.state.step(step.id).started
        if fresh and step.instance and step.id not in deferred and _has_pending_peers(run, step, (wave, *waves)):
            state = run.feeds[step.component].read()
            if run.drivers[step.component].leads(state, step.instance):
                later.append(step)
                continue
        now.append(step)
    for step in later:
        deferred.add(step.id)
        run.note("deferred", step=step.id, name=step.name, why="it is the leader")
    return now, later


def _has_pending_peers(run: Run, step: Step, waves: Sequence[Sequence[Step]]) -> bool:
    return any(
        _kind(s) == _kind(step) and s.instance != step.instance and not run.state.step(s.id).done
        for wave in waves
        for s in wave
    )


def _kind(step: Step) -> tuple[str, str, bool]:
    return step.component, step.role, step.leader_last and step.last_gated >= 0


def _position_after_peers(steps: Sequence[Step], waves: Sequence[Sequence[Step]]) -> int:
    kinds = {_kind(s) for s in steps}
    return max((i + 1 for i, wave in enumerate(waves) if any(_kind(s) in kinds for s in wave)), default=0)


def _narrow(run: Run, wave: Sequence[Step]) -> tuple[list[Step], list[Step]]:
    """Split a wave into the steps that may stop together according to a fresh state, and the rest.

    Half-done steps always continue. Their gate runs again, together with the others.
    """
    started = [s for s in wave if run.state.step(s.id).started]
    fresh = [s for s in wave if s not in started]
    if started or len(fresh) < 2:
        return (started, fresh) if started else (fresh, [])
    component = fresh[0].component
    run.drivers[component].focus([s.instance for s in fresh if s.instance and s.last_gated >= 0])
    state = run.feeds[component].read()
    facts = run.drivers[component].gate(state, run.baseline(component))
    names = {s.instance or s.name: s for s in fresh}
    if evaluate(facts, names, run.plan.accepted).verdict is Permission.OK:
        return fresh, []
    first = plan_waves([Candidate(name=n) for n in names], facts, accepted=run.plan.accepted)[0]
    return [names[n] for n in first], [s for n, s in names.items() if n not in first]


def _run_wave(run: Run, wave: Sequence[Step]) -> dict[str, BdopsError]:
    """Run the steps of a wave in parallel. Return the errors of independent steps by step ID.

    Raises the first other error, after all steps have ended.
    """
    failed: dict[str, BdopsError] = {}
    errors: list[BaseException] = []
    with run.lock:
        run.in_flight.update({s.id: s for s in wave})

    def fail(step: Step, error: BdopsError) -> None:
        if _stops_job(step, error):
            errors.append(error)
            run.control.ask_to_pause(error.message)
        else:
            failed[step.id] = error
        _note_failure(run, step, error)

    def work(step: Step) -> None:
        try:
            run_step(run, step)
        except (ExitRequested, Paused) as e:
            errors.append(e)
        except BdopsError as e:
            fail(step, e)
        except Exception as e:
            # A bug must be reported and pause the job, not end the thread silently.
            fail(step, BdopsError(f"internal error: {type(e).__name__}: {e}", code="BUG", where=step.name))
        finally:
            with run.lock:
                run.in_flight.pop(step.id, None)

    run.note("wave_started", steps=[s.id for s in wave], names=[s.name for s in wave])
    threads = [threading.Thread(target=work, args=(step,), name=f"step {step.id}", daemon=True) for step in wave]
    for thread in threads:
        thread.start()
    for thread in threads:
        # Join in slices, so that signal handlers can run.
        while thread.is_alive():
            thread.join(0.2)
            if run.control.leave.is_set():
                raise ExitRequested
    if errors:
        raise next((e for e in errors if isinstance(e, ExitRequested)), errors[0])
    return failed


def _note_failure(run: Run, step: Step, error: BdopsError) -> None:
    # If the journal cannot be written, the next write reports that.
    with suppress(BdopsError):
        run.note("step_failed", step=step.id, name=step.name, code=error.code, message=error.message, hint=error.hint)
