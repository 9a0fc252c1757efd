"""Checks that each job runs, runs only once, and has kept its state."""

from __future__ import annotations

import re
from collections.abc import Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.flink import facts
from bdops.components.flink.checks.common import (
    HOUR_S,
    MINUTE_S,
    RECENT_S,
    SETTLED_S,
    JobProblem,
    diagnose_stuck_job,
    diagnose_unfinished_stop,
    job_notices,
    job_verdict,
    unknown_job,
)
from bdops.components.flink.checks.failures import blamed_taskmanagers, describe_failure, failure_hints
from bdops.components.flink.state import (
    ENDING_STATES,
    FlinkState,
    Job,
)
from bdops.core.units import format_duration, format_list, plural

STUCK = Threshold("stuck", "s", 600, 1800)
ENDING = Threshold("ending", "s", 60, 1800)
"""For a job that is cancelling or failing. Flink kills the TaskManager of a hanging task after 180 s."""
RAN_FOR = Threshold("ran_for", "s", 3600, None)
"""A shorter run was most likely a trial, whose state nobody needs."""
STRAGGLER_PERCENT = 10
MAX_IDLE_APPLICATIONS = 3
JOB_FORGOTTEN = "job_forgotten"


def check_missing(state: FlinkState, limits: Limits) -> Verdict:
    live, ended = facts.live_jobs(state), facts.last_runs(state.jobs or ())
    problems = [problem for name in state.declared if (problem := _declared_job_problem(state, name, ended.get(name)))]
    problems += [
        _stuck_problem(state, job, limits)
        for job in live
        if job.state in ENDING_STATES or not (job.batch or job.all_tasks_running)
    ]
    declared = "each declared job runs once" if state.declared else "the inventory declares none"
    alerting = {problem.finding.object for problem in problems if problem.finding.severity is not Severity.OK}
    return job_verdict(
        state,
        problems,
        label="missing, stuck or duplicated",
        healthy=f"{plural(len(live), 'job')}; {declared}",
        metrics=(Metric("jobs", len(live)),),
        notices=[
            *job_notices((job for job in live if job.name not in alerting), lambda job: _live_notices(state, job)),
            *job_notices(
                (job for job in ended.values() if job.name not in alerting), lambda job: [_ended_notice(state, job)]
            ),
        ],
    )


def _declared_job_problem(state: FlinkState, name: str, last_run: Job | None) -> JobProblem | None:
    running = facts.live_jobs(state, name)
    if len(running) == 1:
        return None
    if running:
        ids = format_list(f"{job.id} (for {format_duration(job.age_s)})" for job in running)
        finding = Finding(name, Severity.CRITICAL, f"it runs {len(running)} times: {ids}")
        return JobProblem(finding, [Advice("flink.job.duplicated", job=name, count=len(running))])
    severity = Severity.UNKNOWN if facts.unread_applications(state) else Severity.CRITICAL
    if last_run:
        detail = f"not running: {last_run.state} {format_duration(last_run.in_state_s)} ago"
        return JobProblem(Finding(name, severity, detail), [diagnose_ended_job(last_run)])
    detail = "not running: Flink has no job of this name"
    # On YARN, each application has its own configuration.
    if not state.on_yarn and (setup := facts.setup(state)) and setup.ha == "none":
        finding = Finding(name, severity, f"{detail}, and without HA a restart loses all jobs", cause=JOB_FORGOTTEN)
        return JobProblem(finding, [Advice("flink.job.forgotten", job=name)])
    return JobProblem(Finding(name, severity, detail), [Advice("flink.job.not_running", job=name)])


def diagnose_ended_job(job: Job) -> Advice:
    if job.state == "FINISHED":
        return Advice("flink.job.finished", job=job.name, age=job.in_state_s)
    if job.state == "CANCELED":
        return Advice("flink.job.cancelled", job=job.name, age=job.in_state_s)
    return Advice("flink.job.failed", job=job.name)


def _stuck_problem(state: FlinkState, job: Job, limits: Limits) -> JobProblem:
    severity = limits[(ENDING if job.state in ENDING_STATES else STUCK).name].severity(job.in_state_s)
    detail = f"it {facts.describe_activity(job)}, for {format_duration(job.in_state_s)}"
    return JobProblem(Finding(job.name, severity, detail), [diagnose_stuck_job(state, job)])


def _ended_notice(state: FlinkState, job: Job) -> Advice | None:
    # In a session with other jobs, short runs come and go.
    notable = job.age_s - job.in_state_s >= HOUR_S or (job.state == "FINISHED" and len(state.jobs or ()) == 1)
    if notable and job.state != "FAILED" and not job.batch and job.in_state_s <= RECENT_S:
        return diagnose_ended_job(job)
    return None


def _live_notices(state: FlinkState, job: Job) -> Iterator[Advice | None]:
    yield _progress_notice(state, job)
    for other in state.jobs or ():
        if other.name == job.name and other.state == "FAILED" and other.age_s < job.age_s and not other.is_drill:
            yield Advice("flink.job.later_start_failed", job=job.name, id=other.id, age=other.in_state_s)
    count = sum(other.all_tasks_running and not other.batch for other in facts.live_jobs(state, job.name))
    if count > 1 and job.in_state_s >= SETTLED_S:
        yield Advice("flink.job.duplicated", job=job.name, count=count)


def _progress_notice(state: FlinkState, job: Job) -> Advice | None:
    waiting = not job.tasks_running if job.batch else not job.all_tasks_running
    if waiting and job.in_state_s >= MINUTE_S:
        advice = diagnose_stuck_job(state, job)
        # FLINK_SLOTS already raises an alert for a streaming job without a free slot.
        return advice if job.batch or advice.id != "flink.slots.none_free" else None
    if unfinished_stop := diagnose_unfinished_stop(job):
        return unfinished_stop
    left = job.tasks - job.tasks_finished
    if job.batch and job.in_state_s >= HOUR_S and 0 < 100 * left <= STRAGGLER_PERCENT * job.tasks:
        return Advice("flink.job.stragglers", job=job.name, left=left, tasks=job.tasks)
    if not job.batch and job.tasks_finished and job.in_state_s >= SETTLED_S:
        return Advice("flink.job.partly_finished", job=job.name, finished=job.tasks_finished, tasks=job.tasks)
    return None


def check_failed(state: FlinkState, limits: Limits) -> Verdict:
    problems = [
        _failed_problem(state, job) for job in facts.last_runs(state.jobs or ()).values() if job.state == "FAILED"
    ]
    return job_verdict(
        state,
        problems,
        label="failed",
        healthy="no job has failed",
        metrics=(Metric("jobs_failed", len(problems)),),
        notices=list(_idle_applications(state))[:MAX_IDLE_APPLICATIONS],
    )


def _failed_problem(state: FlinkState, job: Job) -> JobProblem:
    failure = job.failures[0] if job.failures else None
    reason = describe_failure(failure) if failure else job.unread or "the reason is unknown"
    finding = Finding(
        job.name,
        Severity.CRITICAL if job.name in state.declared else Severity.WARNING,
        f"failed {format_duration(job.in_state_s)} ago: {reason}",
        blamed_taskmanagers(state, [failure] if failure else []),
    )
    return JobProblem(finding, (failure_hints(failure) if failure else []) or [diagnose_ended_job(job)])


def _idle_applications(state: FlinkState) -> Iterator[Advice]:
    """Find the YARN applications that were started for one program, and whose jobs all ended a while ago."""
    for jobmanager in (state.jobmanagers or ()) if state.on_yarn else ():
        jobs = [job for job in state.jobs or () if job.jobmanager == jobmanager.name]
        ids = re.findall(r"application_\d+_\d+", jobmanager.name)
        if not (ids and jobs and jobmanager.setup and jobmanager.setup.dedicated and all(job.ended for job in jobs)):
            continue
        if (idle_s := min(job.in_state_s for job in jobs)) >= SETTLED_S:
            yield Advice("flink.job.idle_application", application=jobmanager.name, duration=idle_s, id=ids[-1])


def check_not_restored(state: FlinkState, limits: Limits) -> Verdict:
    """Flink reports no error if the savepoint path does not reach a job. The job just starts without state."""
    jobs = facts.streaming_jobs(state)
    problems = [problem for job in jobs if (problem := _restore_problem(state, job, limits[RAN_FOR.name]))]
    reported = {problem.finding.object for problem in problems}
    young = (
        job for job in jobs if job.name not in reported and MINUTE_S <= job.age_s <= HOUR_S and _started_empty(job)
    )
    return job_verdict(
        state,
        problems,
        label="started without state",
        healthy="no job is known to have lost its state",
        notices=job_notices(young, lambda job: [Advice("flink.state.new_and_empty", job=job.name, age=job.age_s)]),
    )


def _started_empty(job: Job) -> bool:
    checkpoints = job.checkpoints
    return bool(
        job.all_tasks_running and checkpoints and checkpoints.interval_s is not None and not checkpoints.restored
    )


def _restore_problem(state: FlinkState, job: Job, limit: Threshold) -> JobProblem | None:
    earlier = [run for run in state.jobs or () if run.name == job.name and run.ended and run.in_state_s >= job.age_s]
    if not earlier or not job.all_tasks_running:
        return None
    longest = max(earlier, key=lambda run: run.age_s - run.in_state_s)
    ran_s = longest.age_s - longest.in_state_s
    if (severity := limit.severity(ran_s)) is Severity.OK:
        return None
    if job.checkpoints is None:
        return unknown_job(job)
    if not _started_empty(job):
        return None
    detail = (
        f"started {format_duration(job.age_s)} ago without state; "
        f"the earlier run, {longest.id}, was {longest.state} after {format_duration(ran_s)}"
    )
    return JobProblem(Finding(job.name, severity, detail), [Advice("flink.state.not_restored", job=job.name)])


MISSING = Check("FLINK_JOB_MISSING", check_missing, needs=("jobs",), thresholds=(STUCK, ENDING))
FAILED = Check("FLINK_JOB_FAILED", check_failed, needs=("jobs",))
NOT_RESTORED = Check("FLINK_NOT_RESTORED", check_not_restored, needs=("jobs",), thresholds=(RAN_FOR,))
