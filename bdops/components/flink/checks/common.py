"""What the checks of jobs share: their verdict, their notices, and the advice for a stuck job."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace

from bdops.checks.advice import Advice, Hint
from bdops.checks.engine import NOT_REPORTED
from bdops.checks.model import Finding, Metric, Severity, Threshold, Verdict
from bdops.components.flink import facts
from bdops.components.flink.state import (
    ENDING_STATES,
    FlinkState,
    Job,
)
from bdops.core.units import format_list

MINUTE_S, HOUR_S = 60, 3600
SETTLED_S = 600
"""After this time, records have passed through a job, and it is no longer a trial run."""
RECENT_S = 6 * HOUR_S
"""Events up to this age get a notice."""
MAX_NAMED_JOBS = 20


@dataclass(frozen=True, slots=True)
class JobProblem:
    """A finding about one job, with its advice."""

    finding: Finding
    advice: Sequence[Advice | Hint | None] = ()


def job_verdict(
    state: FlinkState,
    problems: Sequence[JobProblem],
    *,
    label: str,
    healthy: str,
    metrics: tuple[Metric, ...] = (),
    notices: Sequence[Advice | Hint | None] = (),
) -> Verdict:
    """Combine the problems of all jobs. The summary lists the jobs after `label`, or is `healthy` if there are none."""
    alerts = [problem for problem in problems if problem.finding.severity in (Severity.WARNING, Severity.CRITICAL)]
    unknown = [problem.finding for problem in problems if problem.finding.severity is Severity.UNKNOWN]
    unknown += [
        Finding(name, Severity.UNKNOWN, f"its jobs are unknown: {error}")
        for name, error in facts.unread_applications(state).items()
    ]
    findings = [problem.finding for problem in alerts]
    parts = [
        f"{prefix}: {format_list((finding.object for finding in group), 4)}"
        for prefix, group in ((label, findings), ("unknown", unknown))
        if group
    ]
    advice = _advice_by_severity(alerts) if alerts or not unknown else [Advice("flink.jobs.unread")]
    return Verdict("; ".join(parts) or healthy, (*findings, *unknown), metrics, advice=advice, notices=notices)


def _advice_by_severity(alerts: Sequence[JobProblem]) -> list[Advice | Hint]:
    """Return each cause once, those of critical jobs first. The advice of a log rule is addressed to its job."""
    by_id: dict[str, Advice | Hint] = {}
    for problem in sorted(alerts, key=lambda problem: problem.finding.severity is not Severity.CRITICAL):
        for advice in filter(None, problem.advice):
            needs_name = isinstance(advice, Hint) and len(alerts) > 1
            by_id.setdefault(advice.id, _addressed(advice, problem.finding.object) if needs_name else advice)
    return list(by_id.values())


def _addressed(advice: Advice | Hint, job: str) -> Hint:
    hint = advice.render() if isinstance(advice, Advice) else advice
    return replace(hint, text=f"{job}: {hint.text}")


def unknown_job(job: Job) -> JobProblem:
    return JobProblem(Finding(job.name, Severity.UNKNOWN, job.unread or NOT_REPORTED))


def highest_metric(limit: Threshold, values: Iterable[float], name: str) -> tuple[Metric, ...]:
    highest = max(values, default=None)
    return () if highest is None else (limit.metric(round(highest, 1), name),)


def job_notices(jobs: Iterable[Job], find: Callable[[Job], Iterable[Advice | Hint | None]]) -> list[Advice | Hint]:
    """Return one notice for each cause: that of the first job, followed by the names of the other affected jobs."""
    by_cause: dict[str, dict[str, Advice | Hint]] = {}
    for job in jobs:
        for notice in filter(None, find(job)):
            by_cause.setdefault(notice.id, {}).setdefault(job.name, notice)
    notices = []
    for by_job in by_cause.values():
        first, *others = by_job
        also = f"This also applies to {format_list(others, MAX_NAMED_JOBS)}."
        notices.append(append_text(by_job[first], also) if others else by_job[first])
    return notices


def append_text(notice: Advice | Hint, *sentences: str) -> Hint:
    hint = notice.render() if isinstance(notice, Advice) else notice
    return replace(hint, text=" ".join((hint.text, *sentences)))


def diagnose_stuck_job(state: FlinkState, job: Job) -> Advice:
    """Return the advice for a job that is not running all its tasks."""
    values = {"job": job.name, "state": job.state, "duration": job.in_state_s}
    if job.state in ENDING_STATES:
        return Advice("flink.stuck.task_hangs", **values)
    if job.state == "INITIALIZING":
        return Advice("flink.stuck.initializing", **values)
    if job.state == "RESTARTING":
        return Advice("flink.stuck.restarting", **values)
    if job.state == "SUSPENDED":
        return Advice("flink.stuck.suspended", **values)
    if job.tasks_waiting or job.state == "CREATED":
        return _diagnose_slot_wait(state, job)
    if job.tasks_deploying:
        return Advice("flink.stuck.deploying", **values)
    if job.tasks_initializing:
        return Advice("flink.stuck.opening", **values)
    return Advice("flink.stuck.not_started", **values)


def _diagnose_slot_wait(state: FlinkState, job: Job) -> Advice:
    if state.on_yarn or facts.is_elastic(state):
        return Advice("flink.slots.not_provisioned", job=job.name)
    if any(taskmanager.free_slots for taskmanager in facts.working_taskmanagers(state)):
        return Advice("flink.slots.do_not_fit", job=job.name)
    return Advice("flink.slots.none_free", job=job.name)


def diagnose_unfinished_stop(job: Job) -> Advice | None:
    """Return the advice for a job that still runs a minute after the savepoint of its stop."""
    savepoint = job.checkpoints.savepoint if job.checkpoints else None
    if not savepoint or not savepoint.final or savepoint.age_s > min(job.in_state_s, facts.checkpoint_age_s(job)):
        return None
    since_s = savepoint.age_s - (savepoint.took_s or 0)
    if since_s < MINUTE_S:
        return None
    return Advice("flink.stuck.stop_unfinished", job=job.name, duration=since_s, path=savepoint.path or savepoint.id)


def advise_unknown(state: FlinkState, code: str, missing_fields: Sequence[str]) -> Advice | None:
    """Point to the missing leader when that is why a check has no data."""
    return Advice("check.no_leader", subject=f"{state.cluster}/flink") if facts.lacks_leader(state) else None
