"""FLINK_JOB_RESTARTING: jobs that restart after errors."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.flink import facts
from bdops.components.flink.checks.common import (
    HOUR_S,
    MINUTE_S,
    RECENT_S,
    JobProblem,
    diagnose_stuck_job,
    highest_metric,
    job_notices,
    job_verdict,
    unknown_job,
)
from bdops.components.flink.checks.failures import (
    blamed_taskmanagers,
    describe_failure,
    failure_hints,
    is_taskmanager_loss,
    message_hints,
    with_hints,
)
from bdops.components.flink.state import (
    ENDING_STATES,
    Failure,
    FlinkState,
    Job,
)
from bdops.core.units import format_duration, plural

RESTARTS = Threshold("restarts", "", 1, 3)
RELATED_SAVEPOINT_S = 120
"""A savepoint that failed this close to a restart is related to it."""
MIN_PATTERN_RESTARTS = 3


def check_restarting(state: FlinkState, limits: Limits) -> Verdict:
    limit, jobs = limits[RESTARTS.name], facts.streaming_jobs(state)
    problems = [problem for job in jobs if (problem := _problem(state, job, limit))]
    alerting = {problem.finding.object for problem in problems if problem.finding.severity is not Severity.OK}
    counts = (len(_unplanned(job, state.restart_window_s)) for job in jobs if job.failures is not None)
    others = (job for job in facts.live_jobs(state) if job.name not in alerting)
    return job_verdict(
        state,
        problems,
        label="restarted",
        healthy=f"no job restarted in {format_duration(state.restart_window_s)}",
        metrics=highest_metric(limit, counts, "restarts"),
        notices=job_notices(
            others, lambda job: [_earlier_error(job), _strategy_notice(state, job), _other_restart(job)]
        ),
    )


def _unplanned(job: Job, within_s: float) -> list[Failure]:
    """Return the job's recent failures, newest first, except those from a TaskManager that was stopped on purpose."""
    failures = (failure for failure in job.failures or () if failure.age_s <= within_s and not failure.planned)
    return sorted(failures, key=lambda failure: failure.age_s)


def _problem(state: FlinkState, job: Job, limit: Threshold) -> JobProblem | None:
    if job.failures is None:
        return unknown_job(job)
    if recent := _unplanned(job, state.restart_window_s):
        return _recent_restarts(state, job, recent, limit)
    if not (recurring := facts.recurring_failure(job)):
        return None
    last, period_s = recurring
    detail = (
        f"restarts about every {format_duration(period_s)}, last {format_duration(last.age_s)} ago: "
        f"{describe_failure(last)}"
    )
    advice: Sequence[Advice | Hint] = failure_hints(last) or [Advice("flink.restarts.unknown_error", job=job.name)]
    return JobProblem(Finding(job.name, limit.severity(1), detail), advice)


def _recent_restarts(state: FlinkState, job: Job, recent: Sequence[Failure], limit: Threshold) -> JobProblem:
    last, window = recent[0], format_duration(state.restart_window_s)
    task = f" in {last.task}" if last.task else ""
    earlier_error, earlier_hints = _underlying_error(job, recent)
    evidence = [
        f"{plural(len(recent), 'restart')} in {window}, the last{task}: {describe_failure(last)}",
        *_patterns(job, recent),
        earlier_error and f"before that: {earlier_error}",
    ]
    blames = blamed_taskmanagers(state, [last])
    advice: list[Advice | Hint] = [*earlier_hints, *failure_hints(last)]
    if not advice:
        advice.append(Advice("flink.restarts.unknown_error", job=job.name))
        if _makes_no_progress(job, recent) and not blames:
            advice.append(Advice("flink.restarts.same_state"))
    if job.state in ENDING_STATES and job.in_state_s >= MINUTE_S:
        advice.insert(0, diagnose_stuck_job(state, job))
    return JobProblem(Finding(job.name, limit.severity(len(recent)), "; ".join(filter(None, evidence)), blames), advice)


def _underlying_error(job: Job, recent: Sequence[Failure]) -> tuple[str | None, list[Hint]]:
    """If the last error follows from failed checkpoints or a lost TaskManager, return the one before, with advice."""
    failed = job.checkpoints.failed if job.checkpoints else None
    if (
        "tolerable failure threshold" in recent[0].cause
        and failed
        and failed.error
        and "suspending" not in failed.error
    ):
        return facts.describe_checkpoint_failure(failed), message_hints(failed.error)
    own = next((failure for failure in recent if not is_taskmanager_loss(failure)), None)
    return (describe_failure(own), failure_hints(own)) if own and own is not recent[0] else (None, [])


def _patterns(job: Job, recent: Sequence[Failure]) -> Iterator[str]:
    """Describe what narrows the search for the cause."""
    places = {failure.taskmanager for failure in recent}
    if len(recent) >= MIN_PATTERN_RESTARTS and len(places) == 1 and None not in places:
        yield f"all on the TaskManager {recent[0].taskmanager}"
    if _makes_no_progress(job, recent):
        yield "no checkpoint completed between them"
    # A stop whose savepoint fails restarts the job, while the operator may believe that it has stopped.
    failed = job.checkpoints.failed if job.checkpoints else None
    if (
        failed
        and failed.is_savepoint
        and abs(failed.age_s - (failed.took_s or 0) - recent[0].age_s) <= RELATED_SAVEPOINT_S
    ):
        yield "a savepoint failed at that time, and the job has not stopped"


def _makes_no_progress(job: Job, recent: Sequence[Failure]) -> bool:
    return (
        len(recent) >= MIN_PATTERN_RESTARTS
        and facts.checkpoint_period_s(job) is not None
        and facts.checkpoint_age_s(job) >= recent[-1].age_s
    )


def _earlier_error(job: Job) -> Hint | None:
    """Report one restart within the last hours, or several within a day."""
    failures = _unplanned(job, RECENT_S if job.batch else facts.DAY_S)
    if not failures or (len(failures) == 1 and failures[0].age_s > RECENT_S):
        return None
    last = failures[0]
    error = describe_failure(last).rstrip(".")
    notice = Advice("flink.restarts.earlier", job=job.name, count=len(failures), age=last.age_s, error=error)
    return with_hints(notice, failure_hints(last))


def _strategy_notice(state: FlinkState, job: Job) -> Advice | None:
    setup = facts.setup_of(state, job)
    restarts = setup.restarts if job.restarts is None and setup else job.restarts
    return Advice("flink.restarts.no_strategy", job=job.name) if restarts is False and not job.batch else None


def _other_restart(job: Job) -> Advice | None:
    """Report a restart without an error: after a TaskManager's shutdown, a failover, or rescaling."""
    if job.failures is None:
        return None
    last = min(job.failures, key=lambda failure: failure.age_s, default=None)
    if last and last.age_s <= RECENT_S:
        return Advice("flink.restarts.taskmanager_stopped", job=job.name, age=last.age_s) if last.planned else None
    restored = job.checkpoints.restored if job.checkpoints else None
    if restored and not restored.is_savepoint and job.age_s <= HOUR_S:
        return Advice("flink.restarts.recovered", job=job.name, age=job.age_s, checkpoint=restored.id)
    if job.all_tasks_running and job.in_state_s <= HOUR_S <= job.age_s - job.in_state_s:
        return Advice("flink.restarts.rescaled", job=job.name, age=job.in_state_s)
    return None


RESTARTING = Check("FLINK_JOB_RESTARTING", check_restarting, needs=("jobs",), thresholds=(RESTARTS,))
