"""Facts about servers and jobs, shared by lists, checks, safety checks and plans."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from itertools import pairwise
from statistics import median

from bdops.components.flink.settings import JOBMANAGER, TASKMANAGER
from bdops.components.flink.state import NO_LEADER, Checkpoint, Failure, FlinkState, Job, Setup, TaskManager
from bdops.core.indexes import group_by, per_state
from bdops.core.units import format_duration

HIGH_BACKPRESSURE_PERCENT = 50
"""Flink itself calls backpressure high from this value."""
MISSED_BEATS = 3
"""A TaskManager that missed this many heartbeats counts as lost. Flink itself waits for five by default."""
RECURRING_TIMES, RECURRING_SPAN_S, DAY_S = 3, 3600, 86400
"""An error is recurring if it happened this often within a day, over at least this span."""


def short_name(name: str) -> str:
    """Return `node1/jobmanager` for `prod/flink/node1/jobmanager`."""
    return name.partition("/flink/")[2] or name


def expected(state: FlinkState, role: str) -> tuple[str, ...]:
    return tuple(server.name for server in state.expected if server.role == role)


def setup(state: FlinkState) -> Setup | None:
    """Return the leader's configuration, or else the first one that was reported."""
    ordered = sorted(state.jobmanagers or (), key=lambda jobmanager: jobmanager.name != state.leader)
    return next((jobmanager.setup for jobmanager in ordered if jobmanager.setup), None)


def setup_of(state: FlinkState, job: Job | None) -> Setup | None:
    """Return the configuration that applies to a job. On YARN, each application has its own."""
    return next(
        (jobmanager.setup for jobmanager in state.jobmanagers or () if job and jobmanager.name == job.jobmanager),
        setup(state),
    )


def is_silent(state: FlinkState, taskmanager: TaskManager) -> bool:
    return (taskmanager.silent_s or 0) > MISSED_BEATS * (setup(state) or Setup()).heartbeat_s


def working_taskmanagers(state: FlinkState) -> list[TaskManager]:
    """Return the registered TaskManagers that send heartbeats."""
    return [taskmanager for taskmanager in state.taskmanagers or () if not is_silent(state, taskmanager)]


def lost_taskmanagers(state: FlinkState) -> dict[str, str]:
    """Return the inventory's TaskManagers that are known not to work, each with the reason."""
    if state.taskmanagers is None:
        return {}
    working = {entry.instance for entry in working_taskmanagers(state)}
    silent = {taskmanager.instance: taskmanager.silent_s or 0 for taskmanager in state.taskmanagers}
    return {
        name: f"has sent no heartbeat for {format_duration(silent[name])}" if name in silent else "is not registered"
        for name in expected(state, TASKMANAGER)
        if name not in working
    }


def serving(state: FlinkState) -> Mapping[str, bool | None]:
    """Return whether each server is serving, or None if unknown. The leader reports on the TaskManagers."""
    answers = {jobmanager.name: jobmanager.answers for jobmanager in state.jobmanagers or ()}
    gone = lost_taskmanagers(state)
    return {
        **{name: answers.get(name) for name in expected(state, JOBMANAGER)},
        **{name: None if state.taskmanagers is None else name not in gone for name in expected(state, TASKMANAGER)},
    }


def live_jobs(state: FlinkState, name: str | None = None) -> list[Job]:
    """Return the jobs that have not ended, oldest first, without restore tests."""
    return list(_live_by_name(state).get(name, ()))


@per_state
def _live_by_name(state: FlinkState) -> dict[str | None, list[Job]]:
    jobs = sorted((job for job in state.jobs or () if not job.ended and not job.is_drill), key=lambda job: -job.age_s)
    return {None: jobs, **group_by(jobs, lambda job: job.name)}


def streaming_jobs(state: FlinkState) -> list[Job]:
    """Return the live jobs except batch jobs, which run their tasks in stages and write no checkpoints."""
    return [job for job in live_jobs(state) if not job.batch]


def last_runs(jobs: Iterable[Job]) -> dict[str, Job]:
    """Return the last ended job for each name that has no live job."""
    real = [job for job in jobs if not job.is_drill]
    running = {job.name for job in real if not job.ended}
    return {job.name: job for job in sorted(real, key=lambda job: -job.in_state_s) if job.name not in running}


def newest_state(job: Job) -> Checkpoint | None:
    """Return what a job would restart from: its newest checkpoint, or the state that it restored."""
    checkpoints = job.checkpoints
    return (checkpoints.completed or checkpoints.restored) if checkpoints else None


def checkpoint_age_s(job: Job) -> float:
    """Return the time since the last completed checkpoint. After a failover, this is a lower bound."""
    completed = job.checkpoints and job.checkpoints.completed
    return completed.age_s if completed else job.age_s


def checkpoint_period_s(job: Job) -> float | None:
    """Return the normal time between two checkpoints, or None if the job writes none."""
    checkpoints = job.checkpoints
    if checkpoints is None or checkpoints.interval_s is None:
        return None
    took_s = (checkpoints.completed and checkpoints.completed.took_s) or 0
    return max(checkpoints.interval_s, checkpoints.min_pause_s + took_s)


def recurring_failure(job: Job) -> tuple[Failure, float] | None:
    """Return a job's last error and its usual period in seconds, if it is recurring.

    An error stops counting after twice its period, so a burst of restarts does not count for long.
    """
    failures = sorted((f for f in job.failures or () if not f.planned and f.age_s <= DAY_S), key=lambda f: f.age_s)
    kinds = [re.sub(r"\w*\d\w*", "", f.cause) for f in failures]
    ages_s = [f.age_s for f, kind in zip(failures, kinds, strict=True) if kind == kinds[0]]
    if len(ages_s) < RECURRING_TIMES or ages_s[-1] - ages_s[0] < RECURRING_SPAN_S:
        return None
    every_s = median(older - newer for newer, older in pairwise(ages_s))
    return (failures[0], every_s) if ages_s[0] <= 2 * every_s else None


def describe_activity(job: Job) -> str:
    """Return a phrase such as `is RESTARTING` or `runs 3 of 4 tasks`."""
    if job.state == "RUNNING":
        starting = {"deploying": job.tasks_deploying, "initializing": job.tasks_initializing}
        others = "".join(f" ({count} {how})" for how, count in starting.items() if count)
        return f"runs {job.tasks_running} of {job.tasks} tasks{finished_suffix(job)}{others}"
    return f"is {job.state}"


def finished_suffix(job: Job) -> str:
    """Return ` (1 finished)`, or nothing, to follow a count of running tasks."""
    return f" ({job.tasks_finished} finished)" if job.tasks_finished else ""


def has_high_backpressure(job: Job) -> bool:
    return job.pressure is not None and job.pressure.percent >= HIGH_BACKPRESSURE_PERCENT


def describe_checkpoint_failure(checkpoint: Checkpoint) -> str:
    return f"{checkpoint.error} It waited for {checkpoint.late}" if checkpoint.late else checkpoint.error or ""


def lacks_leader(state: FlinkState) -> bool:
    return NO_LEADER in state.unread.get("jobs", "")


def is_elastic(state: FlinkState) -> bool:
    """Whether the cluster starts its own TaskManagers, or scales to all that register."""
    return (setup(state) or Setup()).elastic


def ha_identity(configuration: Setup) -> tuple[str, str]:
    """Return what the JobManagers of one cluster share. Different server lists may name the same ensemble."""
    return configuration.ha, (configuration.ha_place or "").partition("/")[2]


def count_slots(state: FlinkState) -> tuple[int, int]:
    """Return the total and the free slots of the working TaskManagers."""
    working = working_taskmanagers(state)
    return sum(taskmanager.slots or 0 for taskmanager in working), sum(
        taskmanager.free_slots or 0 for taskmanager in working
    )


def hanging_taskmanagers(state: FlinkState) -> tuple[str, ...]:
    """Return the TaskManagers that have tasks but send no heartbeats. Checkpoints and records wait for them."""
    return tuple(
        taskmanager.instance
        for taskmanager in state.taskmanagers or ()
        if taskmanager.instance and is_silent(state, taskmanager) and taskmanager.free_slots != taskmanager.slots
    )


def unread_applications(state: FlinkState) -> dict[str, str]:
    """Return the YARN applications whose jobs could not be read, each with the error."""
    return {key.removeprefix("jobs/"): error for key, error in state.unread.items() if key.startswith("jobs/")}


def result_file(state: FlinkState, job_id: str) -> str:
    """Return the default path of the result that Flink keeps until it has cleaned up after a job."""
    configuration = setup_of(state, next((job for job in state.jobs or () if job.id == job_id), None)) or Setup()
    storage, cluster = configuration.ha_storage or "STORAGE_DIR", configuration.cluster_id or "CLUSTER_ID"
    return f"{storage.rstrip('/')}/job-result-store/{cluster}/{job_id}_DIRTY.json"
