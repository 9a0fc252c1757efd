"""The soak step: wait after the first wave, and pause the job if the cluster has become worse than at planning time."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import Any

from bdops.checks.model import CheckResult, Severity
from bdops.core.model import Deployment
from bdops.core.plan import SOAK, SOAK_FAILED, Plan, Step
from bdops.core.restart_command import command_of
from bdops.core.shell import quote
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.timeouts import collection_timeout
from bdops.core.units import format_duration, format_list
from bdops.errors import OperationFailed
from bdops.jobs.control import Deadline
from bdops.jobs.run import Context, Run
from bdops.registry import component
from bdops.transport.services import actions as services

CHECK_INTERVAL_S = 30.0
CONFIRM_AFTER_S = 5.0
"""A result counts only if the next poll, this much later, confirms it."""
READ_TIMEOUT_S = 30.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Soak:
    """The arguments of a soak step. `severities` has the checks that were not OK at planning time."""

    seconds: float
    expected: tuple[str, ...] = ()
    """The checks that the job itself makes worse."""
    severities: Mapping[str, Severity] = field(default_factory=dict)


def with_check_baseline(plan: Plan, deployments: Iterable[Deployment]) -> Plan:
    """Return the plan with the current check results in its soak steps."""
    soaking = {step.component for step in plan.steps if SOAK in step.acts}
    results = {d.component: run_checks(d) for d in deployments if d.component in soaking}

    def measured(step: Step) -> Step:
        if SOAK not in step.acts:
            return step
        severities = {r.code: r.severity for r in results[step.component] if r.severity is not Severity.OK}
        soak = replace(step_arguments(step, Soak), severities=severities)
        return replace(step, args={**step.args, **as_json(soak)})

    return replace(plan, waves=tuple(tuple(map(measured, wave)) for wave in plan.waves)) if soaking else plan


def run_checks(deployment: Deployment) -> list[CheckResult]:
    """Run a deployment's checks, except those that every rolling change makes worse."""
    from bdops.collect.survey import Subject, survey

    system = component(deployment.component)

    def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> Any:
        return system.in_rollout(system.read_state(deployment, timeout_s=timeout_s, readings=readings))

    checks = tuple(check for check in system.checks if not check.expected_in_rollout)
    subject = Subject(component=replace(system, checks=checks, read_state=read_state), target=deployment)
    return list(survey([subject], timeout_s=collection_timeout(READ_TIMEOUT_S), now=datetime.now(UTC)).results)


def worse_results(results: Iterable[CheckResult], soak: Soak) -> list[CheckResult]:
    """Return the results that are worse than at planning time, the worst first."""

    def is_worse(result: CheckResult) -> bool:
        return result.severity.rank > soak.severities.get(result.code, Severity.OK).rank

    worse = (result for result in results if result.code not in soak.expected and is_worse(result))
    return sorted(worse, key=lambda result: -result.severity.rank)


def soak(run: Run, step: Step) -> None:
    """Wait and watch the checks. Raises OperationFailed (SOAK_FAILED).

    A critical result ends the soak early. A warning counts only at the end, because a restart causes brief ones.
    """
    if SOAK_FAILED in run.plan.accepted and run.state.step(step.id).has_failed:
        run.note("said", step=step.id, text=f"accepted {SOAK_FAILED}")
        return
    arguments = step_arguments(step, Soak)
    deadline = Deadline(arguments.seconds)
    context = Context(run, step, "", deadline)
    restarted = [s.instance for s in run.plan.steps if s.instance and "restart" in s.acts and run.state.step(s.id).done]
    processes = {name: services.read_process(run.pool, run.instances[name]).process for name in restarted}
    suspects: Collection[str] = ()
    while True:
        _wait(context, CONFIRM_AFTER_S if suspects else min(CHECK_INTERVAL_S, deadline.left_s))
        is_last = deadline.is_over
        worse = worse_results(run_checks(run.deployments[step.component]), arguments)
        worse = [result for result in worse if is_last or result.severity is Severity.CRITICAL]
        problems = [f"{r.code} is {r.severity.value}: {r.summary}" for r in worse if r.code in suspects]
        problems += (
            f"the process of {name} has exited since its restart"
            for name, process in processes.items()
            if process is None or not services.still_runs(run.pool, run.instances[name], process)
        )
        if problems:
            raise _failure(run, step, problems)
        suspects = {result.code for result in worse}
        if is_last and not suspects:
            return


def _wait(context: Context, seconds: float) -> None:
    end = Deadline(seconds)
    while not end.is_over:
        context.waiting(f"the end of the soak, in {format_duration(context.timeout_s)}")
        context.pause_if_due()
        context.wait(min(1.0, end.left_s))


def _failure(run: Run, step: Step, problems: list[str]) -> OperationFailed:
    can_undo = all(command.undo for command in map(command_of, run.plan.steps) if command)
    first = f"Roll back with `bdops jobs undo {quote(run.job_id)}`" if can_undo else "Fix the cause and resume"
    return OperationFailed(
        f"the cluster became worse during the soak: {format_list(problems, 3)}",
        where=f"{run.plan.cluster}/{step.component}",
        hint=f"{first}, or continue with `bdops jobs resume {quote(run.job_id)} --accept-risk SOAK_FAILED`.",
        code="SOAK_FAILED",
    )
