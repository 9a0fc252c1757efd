"""Performs one action of a step: it measures the losses again, journals the action, and runs or adopts it."""

from __future__ import annotations

from bdops.core.gate import describe
from bdops.core.loss import LOSS_GREW, LossQuery
from bdops.core.plan import GATE, SERVICE_ACTIONS, SOAK, TAKES_DOWN, UPGRADED, Step
from bdops.core.restart_command import command_of
from bdops.jobs import losses
from bdops.jobs.control import Deadline
from bdops.jobs.gating import (
    LossRefused,
    pass_gate,
)
from bdops.jobs.run import Context, Run
from bdops.transport.services import actions as services
from bdops.transport.services.kubernetes import BudgetRefuses

LOG_LINES, SHOWN_LOG_LINES = 400, 20
ENGINE_ACTIONS = SERVICE_ACTIONS | {GATE, SOAK}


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


def is_undone(run: Run, step: Step, action: str) -> bool:
    undone = None if action in ENGINE_ACTIONS else run.drivers[step.component].action(step, action).undone
    return undone is not None and undone(step)


def settle(run: Run, step: Step, action: str) -> None:
    """Wait for a service action that an earlier run left on the host, and clean up after it."""
    if action in SERVICE_ACTIONS and action in run.state.step(step.id).attempts and step.instance:
        timeout_s = _action_timeout_s(run, step, action)
        services.settle_service_action(
            run.pool, run.instances[step.instance], detached_id(run, step, action), timeout_s=timeout_s
        )
        if action != "restart":  # A stop or a start is safe to repeat, and its old result must not replace a new one.
            conclude(run, step, action)


def _action_timeout_s(run: Run, step: Step, action: str) -> float:
    return run.drivers[step.component].rules.act_timeout_s + (step.stop_takes_s if action in TAKES_DOWN else 0)


def detached_id(run: Run, step: Step, action: str) -> str:
    return f"{run.job_id}.{step.id}.{action}"


def perform(run: Run, step: Step, action: str, *, restart: bool) -> None:
    """Journal an action, then perform it. A service action that is still on the host is adopted by its ID."""
    driver = run.drivers[step.component]
    _require_confirmed_losses(run, step, action)
    attempt = run.announce(step, action, from_scratch=restart)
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


def abandon(run: Run, step: Step) -> None:
    """Cancel the remaining work of a half-done step, and journal what remains. Raises BdopsError."""
    for name in step.acts:
        if name in ENGINE_ACTIONS:
            continue
        cancel = run.drivers[step.component].action(step, name).abandon
        if cancel and (remains := cancel(step)):
            run.note("said", step=step.id, text=remains)
