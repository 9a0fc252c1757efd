"""Reads the jobs of one JobManager, with the details that the checks need."""

from __future__ import annotations

import time
from contextlib import suppress
from dataclasses import replace
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.flink.client.rest import Rejected, Rest
from bdops.components.flink.collect import metrics, parse
from bdops.components.flink.facts import last_runs
from bdops.components.flink.state import Checkpoint, Checkpoints, Job, Pressure, Setup
from bdops.errors import BdopsError

AT_ONCE = 6
"""The number of jobs that are queried in parallel. `rest.server.numThreads` is 4 by default."""
METRICS_WAIT_S, POLL_S = 2.5, 0.1
LATE_S = 120
PRESSED_TASKS = 3
"""The current backpressure is read for this many tasks of a job, those that have waited longest."""


def overview(rest: Rest) -> tuple[tuple[Job, ...], float | None]:
    """Return all jobs without details, and the JobManager's clock if they show it. Raises BdopsError."""
    entries = rest.get("/jobs/overview")["jobs"]
    now_ms = parse.clock_ms(entries)
    return tuple(parse.job(entry, now_ms or time.time() * 1000) for entry in entries), now_ms


def stuck_results(rest: Rest, setup: Setup) -> tuple[str, ...]:
    """See FlinkState. Raises BdopsError."""
    response = rest.find("/applications/overview") if setup.ha != "none" else None
    return parse.stuck_results(response) if response else ()


def with_details(
    rest: Rest, jobs: tuple[Job, ...], now_ms: float | None, *, until: float, restarts: bool | None, pressure: bool
) -> tuple[Job, ...]:
    """Add details to live jobs and to failed last runs, until the monotonic time `until`.

    `restarts` is the cluster's default. If it is None, the jobs' own restart strategies are not read. `pressure`
    also reads the backpressure, which may take a moment.
    """
    failed = {job.id for job in last_runs(jobs).values() if job.state == "FAILED"}
    began = time.monotonic()
    pages: dict[str, parse.Json] = {}

    def details(job: Job) -> Job:
        at_ms = now_ms + 1000 * (time.monotonic() - began) if now_ms else time.time() * 1000
        job = replace(job, failures=parse.failures(rest.get(f"/jobs/{job.id}/exceptions"), at_ms))
        if job.ended:
            return job
        job = replace(job, checkpoints=_with_late(rest, job.id, checkpoints_of(rest, job.id, at_ms)))
        job = replace(job, batch=job.batch or parse.looks_like_batch(job))
        if restarts is not None:
            job = parse.with_config(job, rest.get(f"/jobs/{job.id}/config"), restarts_by_default=restarts)
        if pressure and job.all_tasks_running and not job.batch:
            wait_until = min(began + METRICS_WAIT_S, (began + until) / 2)
            if response := _with_metrics(rest, job.id, wait_until):
                pages[job.id] = response
                job = replace(job, pressure=_pressure(rest, job.id, response), vertices=metrics.vertices(response))
        return job

    tasks = {job.id: partial(details, job) for job in jobs if not job.ended or job.id in failed}
    results = read_all(tasks, timeout_s=until - began, at_once=AT_ONCE)
    # Read last with a short timeout, since no alert needs these.
    more = {id: partial(metrics.measured, rest, job, pages[id]) for id, job in results.values.items() if job.vertices}
    more_s = min(metrics.REQUEST_TIMEOUT_S, (until - time.monotonic()) / 2)
    known = {**results.values, **(read_all(more, timeout_s=more_s, at_once=AT_ONCE).values if more_s > 0 else {})}
    return tuple(known.get(job.id) or replace(job, unread=results.unread.get(job.id)) for job in jobs)


def checkpoints_of(rest: Rest, id: str, now_ms: float) -> Checkpoints:
    """Raises BdopsError, also for an unknown job."""
    try:
        config, statistics = rest.get(f"/jobs/{id}/checkpoints/config"), rest.get(f"/jobs/{id}/checkpoints")
    except Rejected as e:
        if (
            e.status == 404 and "enabled" in e.response_text
        ):  # "Checkpointing is not enabled", "... has not been enabled"
            return Checkpoints()
        raise
    return parse.checkpoints(config, statistics, now_ms)


def _with_late(rest: Rest, id: str, checkpoints: Checkpoints) -> Checkpoints:
    """Add the task that delays the current or last checkpoint. Flink keeps the details of only a few."""
    failed, running = checkpoints.failed, checkpoints.running
    if rest.is_overloaded:
        return checkpoints
    with suppress(BdopsError, KeyError, TypeError):
        if (
            failed
            and "expired" in (failed.error or "")
            and not (checkpoints.completed and checkpoints.completed.id > failed.id)
        ):
            checkpoints = replace(checkpoints, failed=_read_late_task(rest, id, failed))
        elif running and running.age_s >= LATE_S:
            checkpoints = replace(checkpoints, running=_read_late_task(rest, id, running))
        if checkpoints.saving and checkpoints.saving.age_s >= LATE_S:
            checkpoints = replace(checkpoints, saving=_read_late_task(rest, id, checkpoints.saving))
    return checkpoints


def _read_late_task(rest: Rest, id: str, checkpoint: Checkpoint) -> Checkpoint:
    response = rest.get(f"/jobs/{id}/checkpoints/details/{checkpoint.id}")
    return replace(checkpoint, late=parse.late_task(response, rest.get(f"/jobs/{id}")))


def _with_metrics(rest: Rest, id: str, wait_until: float) -> parse.Json | None:
    """Return `/jobs/ID`, or None if its metrics are not available in time."""
    response: parse.Json
    while not parse.has_metrics(response := rest.get(f"/jobs/{id}")):
        if time.monotonic() > wait_until:
            return None
        time.sleep(POLL_S)
    return response


def _pressure(rest: Rest, id: str, response: parse.Json) -> Pressure | None:
    """Return the backpressure for `/jobs/ID`, or None if a task does not report it."""
    vertices = [v for v in response["vertices"] if v["status"] == "RUNNING"]
    # For versions without the accumulated time, the task's age is an upper bound.
    held = {
        v["id"]: s if (s := parse.spent_s(v, "backpressured")) is not None else v["duration"] / 1000 for v in vertices
    }
    busy = {parse.task_name(v): s for v in vertices if (s := parse.spent_s(v, "busy"))}
    pressure = Pressure()
    for vertex in sorted((v for v in vertices if held[v["id"]] >= 1), key=lambda v: -held[v["id"]])[:PRESSED_TASKS]:
        try:
            percent = parse.pressure_percent(rest.get(f"/jobs/{id}/vertices/{vertex['id']}/backpressure"))
        except Rejected:  # 2.3 answers 500 for a task that has just started
            return None
        if percent is None:
            return None
        if percent > pressure.percent:
            busiest = max(busy, key=busy.__getitem__, default=None)
            pressure = Pressure(
                percent=percent, held_s=held[vertex["id"]], task=parse.task_name(vertex), busiest=busiest
            )
    return pressure
