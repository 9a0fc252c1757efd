"""FLINK_BACKPRESSURE: jobs that cannot keep up, and notices about records and watermarks that do not advance."""

from __future__ import annotations

import re

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.flink import facts
from bdops.components.flink.checks.common import (
    HOUR_S,
    SETTLED_S,
    JobProblem,
    highest_metric,
    job_notices,
    job_verdict,
    unknown_job,
)
from bdops.components.flink.state import (
    FlinkState,
    Job,
    Pressure,
    Vertex,
)
from bdops.core.units import format_duration

PRESSED = Threshold("pressed", "%", facts.HIGH_BACKPRESSURE_PERCENT, None)
HELD = Threshold("held", "s", 600, None)
SATURATED_PERCENT = 90
SKEW_FACTOR = 3
EPOCH_IN_SECONDS_AGE_S = 20 * 365 * facts.DAY_S
"""A watermark of this age comes from timestamps in seconds, where Flink expects milliseconds."""
MIN_RECORDS = 1000
_SINK_PART = re.compile("sink|write|commit|compact|clean", re.IGNORECASE)


def check_backpressure(state: FlinkState, limits: Limits) -> Verdict:
    pressed, held = limits[PRESSED.name], limits[HELD.name]
    jobs = [job for job in facts.streaming_jobs(state) if job.all_tasks_running]
    problems = []
    for job in jobs:
        # A job that has just started cannot have been held back for long, even if its metrics are unknown.
        if held.severity(job.pressure.held_s if job.pressure else job.in_state_s) is not Severity.OK:
            problems.append(_problem(state, job, job.pressure, pressed) if job.pressure else unknown_job(job))
    alerting = {problem.finding.object for problem in problems if problem.finding.severity is not Severity.OK}
    return job_verdict(
        state,
        problems,
        label="cannot keep up",
        healthy="no job has lasting backpressure",
        metrics=highest_metric(pressed, (job.pressure.percent for job in jobs if job.pressure), "backpressure"),
        notices=job_notices(jobs, lambda job: [None if job.name in alerting else _load_notice(job), _flow_notice(job)]),
    )


def _problem(state: FlinkState, job: Job, pressure: Pressure, limit: Threshold) -> JobProblem:
    detail = (
        f"{pressure.task or 'a task'} waits {pressure.percent:.0f} % of its time for downstream tasks, "
        f"{format_duration(pressure.held_s)} in total"
    )
    if pressure.busiest:
        detail += f"; the busiest task is {pressure.busiest}"
    finding = Finding(job.name, limit.severity(pressure.percent), detail, facts.hanging_taskmanagers(state))
    return JobProblem(finding, [_diagnose_saturation(job) or _diagnose_pressure(job, pressure)])


def _diagnose_pressure(job: Job, pressure: Pressure) -> Advice:
    busy = next((vertex.busy_percent for vertex in job.vertices or () if vertex.name == pressure.busiest), None)
    if busy and busy.most < facts.HIGH_BACKPRESSURE_PERCENT:
        return Advice("flink.backpressure.bottleneck_moved", job=job.name)
    return Advice("flink.backpressure.high", job=job.name, percent=pressure.percent)


def _diagnose_saturation(job: Job) -> Advice | None:
    """Return the advice for the first task that has a fully busy subtask."""
    for vertex in job.vertices or ():
        busy = vertex.busy_percent
        if busy is None or busy.most < SATURATED_PERCENT:
            continue
        values = {"job": job.name, "task": vertex.name, "least": busy.least, "most": busy.most}
        if vertex.parallelism == 1:
            return Advice("flink.backpressure.single_subtask", **values)
        if busy.least * SKEW_FACTOR < busy.most:
            return Advice("flink.backpressure.skewed", **values)
        return Advice("flink.backpressure.saturated", **values)
    return None


def _load_notice(job: Job) -> Advice | None:
    if saturation := _diagnose_saturation(job):
        return saturation
    return _diagnose_pressure(job, job.pressure) if job.pressure and facts.has_high_backpressure(job) else None


def _flow_notice(job: Job) -> Advice | None:
    """Report only the first stalled task, since the tasks downstream just wait for it."""
    settled = (vertex for vertex in job.vertices or () if vertex.running_s >= SETTLED_S)
    return next(
        filter(None, (_watermark_notice(job, vertex) or _records_notice(job, vertex) for vertex in settled)), None
    )


def _watermark_notice(job: Job, vertex: Vertex) -> Advice | None:
    if vertex.no_watermark and vertex.read and not vertex.written:
        return Advice("flink.watermark.missing", job=job.name, task=vertex.name)
    if (age := vertex.watermark_age_s) is None:
        return None
    if age.least <= -HOUR_S:
        return Advice("flink.watermark.in_future", job=job.name, task=vertex.name, duration=-age.least)
    if age.most >= EPOCH_IN_SECONDS_AGE_S:
        return Advice("flink.watermark.in_seconds", job=job.name, task=vertex.name)
    if age.most >= HOUR_S:
        return Advice("flink.watermark.behind", job=job.name, task=vertex.name, duration=age.most)
    return None


def _records_notice(job: Job, vertex: Vertex) -> Advice | None:
    if not vertex.feeds or vertex.written != 0 or vertex.read is None or _SINK_PART.search(vertex.name):
        return None
    if vertex.name.startswith("Source"):
        return Advice("flink.records.none_read", job=job.name, task=vertex.name, duration=vertex.running_s)
    if vertex.read >= MIN_RECORDS:
        return Advice("flink.records.none_emitted", job=job.name, task=vertex.name, count=vertex.read)
    return None


BACKPRESSURE = Check("FLINK_BACKPRESSURE", check_backpressure, needs=("jobs",), thresholds=(PRESSED, HELD))
