"""One step: for each act probe, gate, announce, act, verify. All that a resume needs to know is in the journal."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from bdops.core import gate
from bdops.core.gate import GateResult, Permission, describe, evaluate
from bdops.core.loss import LOSS_GREW, LossQuery
from bdops.core.plan import EMPTY, GATE, SERVICE_ACTIONS, TAKES_DOWN, Step
from bdops.core.shell import quote
from bdops.core.units import format_duration
from bdops.errors import BdopsError, ExitCode, OperationFailed, Refused
from bdops.jobs import losses
from bdops.jobs.control import Deadline
from bdops.jobs.run import Context, Run
from bdops.jobs.start_failure import cause_of_failure, lines_since
from bdops.jobs.stop_checks import start_answer, start_words, stop_answer
from bdops.plugin.driver import DONE, Progress, RestartRules, pending
from bdops.transport.processes import ProcessIdentity
from bdops.transport.services import actions as services
from bdops.transport.services.stop_timeouts import stop_timeout

DOWN_READINGS = 2
"""An instance that should serve is taken for down after so many readings in a row; one alone may be a hiccup."""
UNKNOWN_FOR_S = 5.0
"""A gate that cannot tell is asked again for so long, and at least once: a reading can fail in a server's pause."""
FRESH_FOR_S = 3.0
"""A gate is asked once more if the host then took so long to show its files."""
ENDED_FOR_S = 15.0
"""A process that is gone so long, by its service manager, does not come back by itself."""
LOG_LINES, SHOWN_LOG_LINES = 400, 20


class GateRefused(Refused):
    """The gate before an act said no, or did not say yes in time.

    `answer` has the reasons, `overrides` the options that accept them.
    """

    default_code = "GATE_REFUSED"

    def __init__(self, step: Step, answer: GateResult, waited_s: float) -> None:
        first = answer.reasons[0]
        self.overrides = sorted({r.override for r in answer.reasons if r.override})
        waited = f" for {format_duration(waited_s)}" if waited_s >= 1 else ""
        what = f"to take {step.name} down" if step.instance or step.together else f"to begin {step.name}"
        super().__init__(
            f"the gate refuses{waited} {what}: {describe(first)}"
            + (f", and {len(answer.reasons) - 1} more" if len(answer.reasons) > 1 else ""),
            hint=f"if that is acceptable: {' '.join(self.overrides)}" if self.overrides else None,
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
    """An instance that is no part of the steps in hand went down: nothing more is taken down."""

    exit_code = ExitCode.PAUSED
    default_code = "DISTURBED"


def carry_out_step(run: Run, step: Step) -> None:
    """Do what is left of a step. Raises BdopsError when it cannot be finished; LeaveNow when told to leave."""
    began = time.monotonic()
    actor = run.drivers[step.component]
    run.note("step_started", step=step.id, name=step.name, instance=step.instance)
    for index, act in enumerate(step.acts):
        if act == GATE:
            pass_gate(run, step, act, actor.rules)
            continue
        if act in run.state.step(step.id).verified and act not in SERVICE_ACTIONS and not _empty_again(run, step, act):
            continue
        already = _is_done(run, step, act)
        if already:
            settle(run, step, act)
        else:
            if index <= step.last_gated and act != EMPTY:
                _pass_gate_and_files(run, step, act)
            if act in TAKES_DOWN and step.stop_takes_s:
                _require_patient_manager(run, step)
            if act in TAKES_DOWN:
                _repeat_what_is_undone(run, step, step.acts[:index])
            _perform(run, step, act, anew=act in run.state.step(step.id).attempts and _is_undone(run, step, act))
        # A new process says that the act was done, not that the server is whole again.
        if not already or act in SERVICE_ACTIONS:
            _wait_until_done(run, step, act, actor.rules)
        run.note("verified", step=step.id, act=act, already=already)
    run.note(
        "step_done",
        step=step.id,
        instance=step.instance,
        left_down="stop" in step.acts,
        seconds=round(time.monotonic() - began, 3),
    )


def _require_confirmed_losses(run: Run, step: Step, act: str) -> None:
    """Measure the action's losses again. Raises LossRefused unless the confirmed plan covers them."""
    query = LossQuery(step, run.plan.steps, begun=act in run.state.step(step.id).attempts, accepted=run.plan.accepted)
    measured = losses.measure(run.drivers[step.component], act, query)
    answer = losses.judge_action(run.plan, step, act, measured)
    if answer.reasons:
        raise LossRefused(step, answer)
    for reason in answer.accepted:
        if reason.rule == LOSS_GREW:
            run.note("said", step=step.id, text=f"accepted {describe(reason)}")


def _empty_again(run: Run, step: Step, act: str) -> bool:
    """Whether EMPTY is due once more: a former run did not get to the end of the stop, so data may have come back."""
    if act != EMPTY or "stop" not in step.acts:
        return False
    settle(run, step, "stop")
    return not _is_done(run, step, "stop")


def _is_undone(run: Run, step: Step, act: str) -> bool:
    undone = None if act == GATE or act in SERVICE_ACTIONS else run.drivers[step.component].act(step, act).undone
    return undone is not None and undone(step)


def _repeat_what_is_undone(run: Run, step: Step, acts: Sequence[str]) -> None:
    """No gate comes after it: while that waits, a service manager could start the server once more."""
    for act in (act for act in acts if _is_undone(run, step, act)):
        run.note("said", step=step.id, text=f"{step.name} takes work again: its {act} is repeated")
        _perform(run, step, act, anew=True)
        run.note("verified", step=step.id, act=act, already=False)


def _require_patient_manager(run: Run, step: Step) -> None:
    """Raises GateRefused. The plan has asked too, but that may be days ago."""
    assert step.instance is not None
    answer = stop_answer(step, stop_timeout(run.pool, run.instances[step.instance]), run.plan.accepted)
    if answer.reasons:
        raise GateRefused(step, answer, 0)


def _pass_gate_and_files(run: Run, step: Step, act: str) -> None:
    """Raises as `pass_gate`. A file may have been broken since the plan, or while the gate waited."""
    actor = run.drivers[step.component]
    state = pass_gate(run, step, act, actor.rules)
    fresh = Deadline(FRESH_FOR_S)
    if step.instance and step.instance not in (down := actor.down(state)):
        starts = actor.check_startup([step.instance])
        answer = start_answer(step, starts, down, run.plan.accepted)
        if answer.reasons:
            raise GateRefused(step, answer, 0)
        if act in TAKES_DOWN and EMPTY not in step.acts:
            for text in start_words(starts, down):
                run.note("said", step=step.id, text=text)
        if fresh.is_over:
            pass_gate(run, step, act, actor.rules)


def pass_gate(run: Run, step: Step, act: str, rules: RestartRules) -> Any:
    """Ask the gate, until it says ok, or refuses, or has said `wait` for too long. Raises GateRefused, Disturbed.

    Returns the state that it said ok to.
    """
    deadline = Deadline(rules.gate_timeout_s)
    unknown: Deadline | None = None
    while True:
        run.drivers[step.component].focus((step.instance,) if step.instance else step.together)
        state = run.feeds[step.component].read()
        look_for_disturbance(run, step.component, state)
        answer = answer_for(run, step, state)
        if answer.verdict is Permission.OK:
            run.note("gate_passed", step=step.id, act=act, accepted=[r.rule for r in answer.accepted])
            return state
        unknown = (unknown or Deadline(UNKNOWN_FOR_S)) if answer.verdict is Permission.UNKNOWN else None
        patient = answer.verdict is Permission.WAIT or (unknown is not None and not unknown.is_over)
        if not patient or deadline.is_over:
            raise GateRefused(step, answer, deadline.passed_s)
        run.waiting(step, f"the gate: {describe(answer.reasons[0])}")
        run.control.wait(rules.interval_s)


def answer_for(run: Run, step: Step, state: Any) -> GateResult:
    """May this step's instance go down now, with those others of its component that are being worked on?"""
    asked = {step.instance} if step.instance else set(step.together)
    if not asked:
        reasons = run.drivers[step.component].obstacles(step, run.plan.steps)
        return gate.gate_result((step.name,), reasons, run.plan.accepted)
    facts = run.drivers[step.component].gate(state, run.baseline(step.component))
    with run.lock:
        others = {
            s.instance for s in run.in_flight.values() if s.component == step.component and s.instance is not None
        }
    answer = evaluate(facts, asked | others, run.plan.accepted, in_flight=others - asked)
    # What is said of the others alone their own gates see. One that is down already must not wait for them.
    return replace(answer, reasons=tuple(r for r in answer.reasons if asked.intersection(r.instances)))


def look_for_disturbance(run: Run, component: str, state: Any) -> None:
    """Raises Disturbed when an instance is down that is not down on purpose and was not down before."""
    down = run.drivers[component].down(state)
    with run.lock:
        mine = {s.instance for s in run.in_flight.values()} | run.state.stopped | set(run.plan.down)
        mine |= {name for s in run.plan.steps for name in s.taken_down}
        for name in list(run.seen_down):
            if name not in down:
                del run.seen_down[name]
        news: dict[str, str] = {}
        for name, why in down.items():
            if name not in mine:
                run.seen_down[name] = run.seen_down.get(name, 0) + 1
                if run.seen_down[name] >= DOWN_READINGS:
                    news[name] = why
    if news:
        named = "; ".join(f"{name}: {why}" for name, why in sorted(news.items()))
        raise Disturbed(
            f"{', '.join(sorted(news))} went down meanwhile, and is no part of what is being restarted: {named}",
            where=", ".join(sorted(news)),
            hint=f"repair it, then `bdops jobs resume {quote(run.job_id)}`",
        )


def settle(run: Run, step: Step, act: str) -> None:
    """See an act that a former run announced to its end on the host, and remove what it left there."""
    if act in SERVICE_ACTIONS and act in run.state.step(step.id).attempts and step.instance:
        timeout_s = _act_timeout_s(run, step, act)
        services.settle_service_action(
            run.pool, run.instances[step.instance], _act_id(run, step, act), timeout_s=timeout_s
        )


def _act_timeout_s(run: Run, step: Step, act: str) -> float:
    return run.drivers[step.component].rules.act_timeout_s + (step.stop_takes_s if act in TAKES_DOWN else 0)


def _act_id(run: Run, step: Step, act: str) -> str:
    return f"{run.job_id}.{step.id}.{act}"


def _perform(run: Run, step: Step, act: str, *, anew: bool) -> None:
    """Announce, then act. A service act that a former run left on the host is adopted there: it has the same id."""
    actor = run.drivers[step.component]
    _require_confirmed_losses(run, step, act)
    run.lease.check()
    run.control.check()
    attempt = run.state.step(step.id).attempts.get(act, 0) + 1
    run.note("act_announced", step=step.id, act=act, attempt=attempt, **({"anew": True} if anew else {}))
    timeout_s = _act_timeout_s(run, step, act)
    act_id = _act_id(run, step, act)
    if act in SERVICE_ACTIONS:
        assert step.instance is not None
        if act != "stop":
            run.log_before[step.id] = services.log_tail(run.pool, run.instances[step.instance], LOG_LINES)
        services.run_service_action(
            run.pool,
            run.instances[step.instance],
            act,
            act_id,
            timeout_s=timeout_s,
            say=lambda text: run.waiting(step, text),
        )
    else:
        with run.component_acts(step):
            actor.act(step, act).perform(step, Context(run, step, act_id, Deadline(timeout_s), attempt))
    run.note("act_ended", step=step.id, act=act)


def _is_done(run: Run, step: Step, act: str) -> bool:
    """The probe: whether the act need not be done (again). Of a service act the process alone tells."""
    if act in SERVICE_ACTIONS:
        return _process_progress(run, step, act)[0].done
    own = run.drivers[step.component].act(step, act)
    if own.once_per_run or own.progress is None:
        return False
    return _server_progress(run, step, act)[0].done


def _server_progress(run: Run, step: Step, act: str) -> tuple[Progress, Any]:
    """By a fresh reading of the server's own API. An act that nothing shows is done once it was carried out."""
    state, baseline, actor = run.feeds[step.component].read(), run.baseline(step.component), run.drivers[step.component]
    if act in SERVICE_ACTIONS:
        return actor.verify_started(state, step, act, baseline), state
    progress = actor.act(step, act).progress
    return progress(state, step, baseline) if progress else DONE, state


def abandon(run: Run, step: Step) -> None:
    """Cancel what is still going on of a step that is half done, and note what stands of it. Raises BdopsError."""
    for name in step.acts:
        if name == GATE or name in SERVICE_ACTIONS:
            continue
        cancel = run.drivers[step.component].act(step, name).abandon
        if cancel and (stands := cancel(step)):
            run.note("said", step=step.id, text=stands)


class _Ended(Progress):
    """The service manager says that the process has ended, and does not start it again."""


def _process_progress(run: Run, step: Step, act: str) -> tuple[Progress, ProcessIdentity | None]:
    """Whether the process is the one that it should be after the act (or gone), and then which it is."""
    assert step.instance is not None
    instance = run.instances[step.instance]
    planned: Mapping[str, Any] | None = run.plan.processes.get(step.instance)
    # Cheap, where to ask the service manager means to start a program of it.
    if act == "restart" and planned and services.planned_runs(run.pool, instance, planned):
        return pending(f"a new process: {planned['pid']} is the old one"), None
    found = services.read_process(run.pool, instance)
    if act == "stop":
        if found.process is None and found.status.state in ("stopped", "failed"):
            return DONE, None
        return pending(f"its process ends ({found.status.detail})"), None
    if found.process is None and found.status.state in ("stopped", "failed"):
        return _Ended(done=False, waiting_for=f"a process; it has ended: {found.status.detail}"), None
    if found.process is None:
        return pending(f"its process starts ({found.status.detail})"), None
    if act == "restart" and not services.is_new_process(found.process, planned):
        return pending(f"a new process: {found.process.pid} is the old one"), None
    return DONE, found.process


def _wait_until_done(run: Run, step: Step, act: str, rules: RestartRules) -> None:
    """Verify. Raises OperationFailed (NOT_BACK) at the deadline, Disturbed when another instance goes down.

    Of a service act the process is looked at first, until it is the one that it should be, and again at the end:
    a server that comes and goes is not back. What prepares for a service act is seen once: a gate reads anew after it.
    """
    deadline = Deadline(rules.verify_timeout_s)
    prepares = any(later in SERVICE_ACTIONS for later in step.acts[step.acts.index(act) + 1 :])
    readings = rules.stable_reads if step.instance and not prepares else 1
    process: ProcessIdentity | None = None
    in_a_row = 0
    ended_at: float | None = None
    while True:
        began = time.monotonic()
        state = None
        try:
            progress = DONE
            if act in SERVICE_ACTIONS and process is None:
                progress, process = _process_progress(run, step, act)
                if act == "stop" and progress.done:
                    return
            if progress.done:
                progress, state = _server_progress(run, step, act)
            in_a_row = in_a_row + 1 if progress.done else 0
            if in_a_row >= readings:
                if process is None or _still_runs(run, step, process):
                    return
                process, in_a_row = None, 0
        except BdopsError as e:
            progress, in_a_row = pending(f"it cannot be seen: {e.message}"), 0
        if process is not None and not progress.done and not _still_runs(run, step, process):
            process = None
        ended_at = (ended_at or began) if isinstance(progress, _Ended) else None
        if ended_at and time.monotonic() - ended_at >= ENDED_FOR_S:
            raise not_back(run, step, act, progress, deadline)
        if act != "stop":
            look_for_disturbance(run, step.component, state or run.feeds[step.component].read())
        if deadline.is_over:
            raise not_back(run, step, act, progress, deadline)
        if not progress.done:
            run.waiting(step, progress.waiting_for)
        run.control.wait(_pause_s(deadline, rules, took_s=time.monotonic() - began))


def _still_runs(run: Run, step: Step, process: ProcessIdentity) -> bool:
    assert step.instance is not None
    return services.still_runs(run.pool, run.instances[step.instance], process)


def _pause_s(deadline: Deadline, rules: RestartRules, *, took_s: float) -> float:
    """Short at first and where a reading is cheap, for servers that are quick; `interval_s` at the most."""
    return min(rules.interval_s, max(0.2, 0.05 * deadline.passed_s, 2 * took_s))


def not_back(run: Run, step: Step, act: str, progress: Progress, deadline: Deadline) -> OperationFailed:
    """The error of a verify that did not come true, with the last lines of the instance's log."""
    log: Sequence[str] = services.log_tail(run.pool, run.instances[step.instance], LOG_LINES) if step.instance else ()
    log = lines_since(run.log_before.get(step.id, ()), log)
    error = OperationFailed(
        f"{step.name} is not back {format_duration(deadline.passed_s)} after its {act}; "
        f"still waiting for: {progress.waiting_for}",
        where=step.name,
        hint=f"repair it, then `bdops jobs resume {quote(run.job_id)}`; its log says: {cause_of_failure(log)}",
        code="NOT_BACK",
    )
    run.note("log_fetched", step=step.id, lines=list(log[-SHOWN_LOG_LINES:]))
    return error
