"""The jobs of one JobManager, with what the checks ask of each."""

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
"""Jobs that are asked about together. A JobManager answers with four threads by default (`rest.server.numThreads`)."""
METRICS_WAIT_S, POLL_S = 2.5, 0.1
LATE_S = 120
PRESSED_TASKS = 3
"""Of a job so many are asked how they are now: those that have waited longest."""


def overview(rest: Rest) -> tuple[tuple[Job, ...], float | None]:
    """All jobs without their details, and the JobManager's clock where they tell it. Raises BdopsError."""
    told = rest.get("/jobs/overview")["jobs"]
    now_ms = parse.clock_ms(told)
    return tuple(parse.job(one, now_ms or time.time() * 1000) for one in told), now_ms


def stuck_results(rest: Rest, setup: Setup) -> tuple[str, ...]:
    """See FlinkState. Raises BdopsError."""
    told = rest.find("/applications/overview") if setup.ha != "none" else None
    return parse.stuck_results(told) if told else ()


def with_details(
    rest: Rest, jobs: tuple[Job, ...], now_ms: float | None, *, until: float, restarts: bool | None, pressure: bool
) -> tuple[Job, ...]:
    """The jobs with what is told by `until` (time.monotonic) of those that are live, or failed last of their name.

    `restarts`: whether the cluster restarts jobs by default; None: each job is not asked for its own rule.
    `pressure`: whether backpressure is read, which may take a moment.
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
        job = replace(job, batch=job.batch or parse.takes_turns(job))
        if restarts is not None:
            job = parse.with_config(job, rest.get(f"/jobs/{job.id}/config"), restarts_by_default=restarts)
        if pressure and job.all_tasks_running and not job.batch:
            wait_until = min(began + METRICS_WAIT_S, (began + until) / 2)
            if told := _with_metrics(rest, job.id, wait_until):
                pages[job.id] = told
                job = replace(job, pressure=_pressure(rest, job.id, told), vertices=metrics.vertices(told))
        return job

    asked = {job.id: partial(details, job) for job in jobs if not job.ended or job.id in failed}
    found = read_all(asked, timeout_s=until - began, at_once=AT_ONCE)
    # Last, and briefly: no check needs these.
    more = {id: partial(metrics.measured, rest, job, pages[id]) for id, job in found.values.items() if job.vertices}
    more_s = min(metrics.ASK_S, (until - time.monotonic()) / 2)
    known = {**found.values, **(read_all(more, timeout_s=more_s, at_once=AT_ONCE).values if more_s > 0 else {})}
    return tuple(known.get(job.id) or replace(job, unread=found.unread.get(job.id)) for job in jobs)


def checkpoints_of(rest: Rest, id: str, now_ms: float) -> Checkpoints:
    """Raises BdopsError, also for a job that is not known."""
    try:
        config, told = rest.get(f"/jobs/{id}/checkpoints/config"), rest.get(f"/jobs/{id}/checkpoints")
    except Rejected as e:
        if e.status == 404 and "enabled" in e.said:  # "Checkpointing is not enabled", "... has not been enabled"
            return Checkpoints()
        raise
    return parse.checkpoints(config, told, now_ms)


def _with_late(rest: Rest, id: str, found: Checkpoints) -> Checkpoints:
    """With the task that holds up the checkpoint in hand, or the last one. Flink keeps the details of a few only."""
    failed, running = found.failed, found.running
    if rest.is_overloaded:
        return found
    with suppress(BdopsError, KeyError, TypeError):
        if failed and "expired" in (failed.error or "") and not (found.completed and found.completed.id > failed.id):
            found = replace(found, failed=_asked_late(rest, id, failed))
        elif running and running.age_s >= LATE_S:
            found = replace(found, running=_asked_late(rest, id, running))
        if found.saving and found.saving.age_s >= LATE_S:
            found = replace(found, saving=_asked_late(rest, id, found.saving))
    return found


def _asked_late(rest: Rest, id: str, one: Checkpoint) -> Checkpoint:
    told = rest.get(f"/jobs/{id}/checkpoints/details/{one.id}")
    return replace(one, late=parse.late_task(told, rest.get(f"/jobs/{id}")))


def _with_metrics(rest: Rest, id: str, wait_until: float) -> parse.Json | None:
    """`/jobs/ID`; None where its numbers are not there in time."""
    told: parse.Json
    while not parse.has_metrics(told := rest.get(f"/jobs/{id}")):
        if time.monotonic() > wait_until:
            return None
        time.sleep(POLL_S)
    return told


def _pressure(rest: Rest, id: str, told: parse.Json) -> Pressure | None:
    """Of `/jobs/ID`; None where a task does not tell it."""
    vertices = [v for v in told["vertices"] if v["status"] == "RUNNING"]
    # A version that does not add the time up: it is as long as the task runs, at the most.
    held = {
        v["id"]: s if (s := parse.spent_s(v, "backpressured")) is not None else v["duration"] / 1000 for v in vertices
    }
    busy = {parse.task_name(v): s for v in vertices if (s := parse.spent_s(v, "busy"))}
    found = Pressure()
    for vertex in sorted((v for v in vertices if held[v["id"]] >= 1), key=lambda v: -held[v["id"]])[:PRESSED_TASKS]:
        try:
            percent = parse.pressure_percent(rest.get(f"/jobs/{id}/vertices/{vertex['id']}/backpressure"))
        except Rejected:  # 2.3 answers 500 for a task that has just started
            return None
        if percent is None:
            return None
        if percent > found.percent:
            busiest = max(busy, key=busy.__getitem__, default=None)
            found = Pressure(percent=percent, held_s=held[vertex["id"]], task=parse.task_name(vertex), busiest=busiest)
    return found
