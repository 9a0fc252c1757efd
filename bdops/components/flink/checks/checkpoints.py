"""Checks of the age, duration and directory of the jobs' checkpoints."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.flink import facts
from bdops.components.flink.checks.common import (
    MINUTE_S,
    RECENT_S,
    SETTLED_S,
    JobProblem,
    diagnose_stuck_job,
    diagnose_unfinished_stop,
    highest_metric,
    job_notices,
    job_verdict,
    unknown_job,
)
from bdops.components.flink.checks.failures import message_hints, with_hints
from bdops.components.flink.state import (
    Checkpoints,
    FlinkState,
    Job,
)
from bdops.core.units import format_duration, format_list, format_size

AGE = Threshold("age", "s", 300, 1800)
"""Flink's Kubernetes operator considers a job unhealthy after five minutes without a checkpoint."""
WARNING_PERIODS, CRITICAL_PERIODS = 3, 6
SLOW = Threshold("of_timeout", "%", 50, 80)
LARGE_STATE_BYTES, HUGE_STATE_BYTES = 1 << 30, 100 << 30
FREQUENT_FAILURES, FREQUENT_FAILURE_PERCENT = 5, 20
TASK_NOT_RUNNING = ("tasks not ready", "task is closing", "Not all required tasks")
"""Flink's reasons for a checkpoint that failed at a task that is not running, such as a finished one."""


def age_limit(limit: Threshold, period_s: float) -> Threshold:
    """Raise the limits for a job with a long time between its checkpoints."""
    return replace(
        limit,
        warning=limit.warning and max(limit.warning, WARNING_PERIODS * period_s),
        critical=limit.critical and max(limit.critical, CRITICAL_PERIODS * period_s),
    )


def check_age(state: FlinkState, limits: Limits) -> Verdict:
    jobs, limit = facts.streaming_jobs(state), limits[AGE.name]
    problems = [problem for job in jobs if (problem := _age_problem(state, job, limit))]
    ages = [facts.checkpoint_age_s(job) for job in jobs if facts.checkpoint_period_s(job) is not None]
    without = [job.name for job in jobs if job.checkpoints and job.checkpoints.interval_s is None]
    summary = f"the oldest checkpoint is {format_duration(max(ages))} old" if ages else "no job writes checkpoints"
    if without and ages:
        summary += f"; without checkpoints: {format_list(without, 4)}"
    alerting = {problem.finding.object for problem in problems}
    return job_verdict(
        state,
        problems,
        label="no recent checkpoint",
        healthy=summary,
        metrics=highest_metric(limit, ages, "checkpoint_age"),
        notices=job_notices((job for job in jobs if job.name not in alerting), lambda job: [_failure_notice(job)]),
    )


def _age_problem(state: FlinkState, job: Job, limit: Threshold) -> JobProblem | None:
    if job.checkpoints is None:
        return unknown_job(job)
    period_s, age_s = facts.checkpoint_period_s(job), facts.checkpoint_age_s(job)
    if period_s is None or (severity := age_limit(limit, period_s).severity(age_s)) is Severity.OK:
        return None
    failed = job.checkpoints.failed
    error = facts.describe_checkpoint_failure(failed) if failed and failed.error and failed.age_s <= age_s else None
    observation, advice = _diagnose_age(state, job, job.checkpoints, error)
    evidence = (
        f"no checkpoint for {'' if job.checkpoints.completed else 'at least '}{format_duration(age_s)}",
        error and f"the last one failed: {error}",
        observation,
    )
    finding = Finding(job.name, severity, "; ".join(filter(None, evidence)), facts.hanging_taskmanagers(state))
    # Finished tasks explain the error itself, so the advice for its message would mislead.
    hints = [] if advice.id == "flink.checkpoint.tasks_finished" else message_hints(error)
    return JobProblem(finding, hints or [advice])


def _diagnose_age(
    state: FlinkState, job: Job, checkpoints: Checkpoints, error: str | None
) -> tuple[str | None, Advice]:
    """Return the evidence for why no checkpoint completes, and the advice."""
    if not job.all_tasks_running:
        return f"it {facts.describe_activity(job)}", diagnose_stuck_job(state, job)
    if unfinished_stop := diagnose_unfinished_stop(job):
        return "it still runs after the savepoint of its stop", unfinished_stop
    if not error and (running := checkpoints.running):
        evidence = running.late and f"the current one waits for {running.late}"
        return evidence, Advice("flink.checkpoint.in_progress", job=job.name, duration=running.age_s)
    if not error and (saving := checkpoints.saving):
        evidence = "a savepoint is in progress" + (f", and waits for {saving.late}" if saving.late else "")
        return evidence, Advice("flink.checkpoint.savepoint_in_progress", job=job.name, duration=saving.age_s)
    if job.tasks_finished and (not error or any(reason in error for reason in TASK_NOT_RUNNING)):
        return f"{job.tasks_finished} of its {job.tasks} tasks finished", Advice("flink.checkpoint.tasks_finished")
    return None, Advice("flink.checkpoint.failing") if error else Advice("flink.checkpoint.not_triggered")


def _failure_notice(job: Job) -> Advice | Hint | None:
    """Report a job that writes no checkpoints, loses many, or has not recovered from a failed one."""
    if (checkpoints := job.checkpoints) is None:
        return None
    if checkpoints.interval_s is None and job.age_s >= SETTLED_S:
        return Advice("flink.checkpoint.disabled", job=job.name)
    failed = checkpoints.failed
    if not failed or failed.age_s > RECENT_S:
        return None
    error = facts.describe_checkpoint_failure(failed).rstrip(".") or "no reason given"
    if _fails_often(checkpoints) and "suspending" not in error:  # A restart suspends the current checkpoint.
        counts = {"failed": checkpoints.count_failed, "total": checkpoints.count_begun}
        return with_hints(
            Advice("flink.checkpoint.fails_often", job=job.name, error=error, **counts), message_hints(error)
        )
    kind, completed = (
        ("savepoint", checkpoints.savepoint) if failed.is_savepoint else ("checkpoint", checkpoints.completed)
    )
    if not failed.error or (completed and completed.age_s <= failed.age_s):
        return None
    notice = Advice("flink.checkpoint.last_failed", kind=kind, job=job.name, age=failed.age_s, error=error)
    return with_hints(notice, message_hints(error))


def _fails_often(checkpoints: Checkpoints) -> bool:
    failed, begun = checkpoints.count_failed or 0, checkpoints.count_begun or 0
    return failed >= FREQUENT_FAILURES and 100 * failed >= FREQUENT_FAILURE_PERCENT * begun


def check_duration(state: FlinkState, limits: Limits) -> Verdict:
    jobs, limit = facts.streaming_jobs(state), limits[SLOW.name]
    problems, percents = [], []
    for job in jobs:
        if job.checkpoints is None:
            problems.append(unknown_job(job))
        elif job.checkpoints.timeout_s and (longest := _longest_duration(job.checkpoints)):
            label, duration_s = longest
            percents.append(100 * duration_s / job.checkpoints.timeout_s)
            detail = "; ".join((f"{label} {format_duration(duration_s)}", *_duration_evidence(job, job.checkpoints)))
            finding = Finding(job.name, limit.severity(percents[-1]), detail, facts.hanging_taskmanagers(state))
            problems.append(JobProblem(finding, [_diagnose_duration(job, duration_s)]))
    alerting = {problem.finding.object for problem in problems if problem.finding.severity is not Severity.OK}
    return job_verdict(
        state,
        problems,
        label="slow checkpoints",
        healthy=f"the slowest took {max(percents):.0f} % of its timeout" if percents else "no job has a checkpoint",
        metrics=highest_metric(limit, percents, "checkpoint_time"),
        notices=job_notices((job for job in jobs if job.name not in alerting), lambda job: [_duration_notice(job)]),
    )


def _longest_duration(checkpoints: Checkpoints) -> tuple[str, float] | None:
    """Return the longest of the last completed, the current and the last expired checkpoint, with its label."""
    completed, failed = checkpoints.completed, checkpoints.failed
    durations = []
    if completed:
        durations.append(("the last one took", completed.took_s or 0))
    if checkpoints.running:
        durations.append(("the current one has taken", checkpoints.running.age_s))
    expired = failed if failed and not failed.is_savepoint and "expired" in (failed.error or "") else None
    if expired and not (completed and completed.id > expired.id):
        durations.append(("the last one expired after", checkpoints.timeout_s))
    return max(durations, key=lambda duration: duration[1], default=None)


def _duration_evidence(job: Job, checkpoints: Checkpoints) -> Iterator[str]:
    yield f"the timeout is {format_duration(checkpoints.timeout_s)}"
    if late := next(
        (checkpoint.late for checkpoint in (checkpoints.running, checkpoints.failed) if checkpoint and checkpoint.late),
        None,
    ):
        yield f"waiting for {late}"
    if (size := _state_bytes(job) or 0) >= LARGE_STATE_BYTES:
        yield f"its state is {format_size(size)}"
    # Each restart resets the total time under backpressure, so FLINK_BACKPRESSURE may never report this job.
    if job.pressure and facts.has_high_backpressure(job):
        yield f"it has {job.pressure.percent:.0f} % backpressure"
        if job.pressure.busiest:
            yield f"the busiest task is {job.pressure.busiest}"


def _state_bytes(job: Job) -> int | None:
    return job.checkpoints.completed.size_bytes if job.checkpoints and job.checkpoints.completed else None


def _diagnose_duration(job: Job, duration_s: float) -> Advice:
    size = _state_bytes(job)
    if facts.has_high_backpressure(job):
        return Advice("flink.slow_checkpoint.backpressure", job=job.name, duration=duration_s)
    if size is not None and size >= LARGE_STATE_BYTES:
        return Advice("flink.slow_checkpoint.large_state", job=job.name, size=size)
    if size is not None and job.pressure:
        return Advice("flink.slow_checkpoint.small_state", job=job.name, duration=duration_s)
    return Advice("flink.checkpoint.in_progress", job=job.name, duration=duration_s)


def _duration_notice(job: Job) -> Advice | None:
    """Report checkpoints and savepoints that are long or large, although far from their timeout."""
    if (checkpoints := job.checkpoints) is None:
        return None
    if (saving := checkpoints.saving) and saving.age_s >= MINUTE_S:
        return Advice("flink.checkpoint.savepoint_in_progress", job=job.name, duration=saving.age_s)
    if (running := checkpoints.running) and running.late:
        return _diagnose_duration(job, running.age_s)
    took_s = (checkpoints.completed.took_s or 0) if checkpoints.completed else 0
    if took_s >= max(MINUTE_S, (checkpoints.interval_s or 0) / 2) or (_state_bytes(job) or 0) >= HUGE_STATE_BYTES:
        return _diagnose_duration(job, took_s)
    return None


def check_directory(state: FlinkState, limits: Limits) -> Verdict:
    """A `file:` directory may be on NFS, so it is a finding only after a job failed to find a file in it."""
    jobs = facts.streaming_jobs(state)
    directories = [(job, directory) for job in jobs if (directory := _directory(job))]
    problems = [unknown_job(job) for job in jobs if job.checkpoints is None]
    for job, directory in directories:
        others = [
            other.name for other, other_directory in directories if other_directory == directory and other is not job
        ]
        if _misses_files(job, directory):
            finding = Finding(job.name, Severity.CRITICAL, f"files of its checkpoint are missing in {directory}")
            problems.append(JobProblem(finding, [Advice("flink.directory.files_missing")]))
        elif others:
            detail = f"shares {directory} with {format_list(others, 4)}, so they can overwrite each other's checkpoints"
            problems.append(JobProblem(Finding(job.name, Severity.WARNING, detail), [Advice("flink.directory.shared")]))
    summary = "no two jobs share a checkpoint directory"
    if local := [job.name for job, directory in directories if directory.startswith(("file:", "/"))]:
        summary += (
            f"; {format_list(local, 4)} can restore on another host only if all hosts share the `file:` directory"
        )
    return job_verdict(
        state, problems, label="may not restore", healthy=summary, notices=job_notices(jobs, _tmp_notice)
    )


def _directory(job: Job) -> str | None:
    """Return the job's checkpoint directory, such as `hdfs:///checkpoints/JOB_ID`, once it has a checkpoint."""
    completed = job.checkpoints and job.checkpoints.completed
    return (completed.path.rpartition("/chk-")[0] or None) if completed and completed.path else None


def _misses_files(job: Job, directory: str) -> bool:
    path = re.sub(r"^\w+:(//[^/]*)?", "", directory)
    causes = (failure.cause for failure in job.failures or () if failure.age_s < facts.checkpoint_age_s(job))
    return any("FileNotFoundException" in cause and path in cause for cause in causes)


def _tmp_notice(job: Job) -> Iterator[Advice]:
    completed = job.checkpoints.completed if job.checkpoints else None
    if completed and re.match(r"(file:)?/+tmp/", completed.path or ""):
        yield Advice("flink.directory.in_tmp", job=job.name)


CHECKS = (
    Check("FLINK_CHECKPOINT_AGE", check_age, needs=("jobs",), thresholds=(AGE,)),
    Check("FLINK_CHECKPOINT_SLOW", check_duration, needs=("jobs",), thresholds=(SLOW,)),
    Check("FLINK_CHECKPOINT_FOLDER", check_directory, needs=("jobs",)),
)
