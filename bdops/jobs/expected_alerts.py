"""The alerts that jobs are expected to cause: running jobs, and this user's recent removals of servers."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from datetime import UTC, datetime, timedelta

from bdops.checks.planned_work import PlannedWork
from bdops.core.plan import EMPTY, TAKES_DOWN, Plan, Step
from bdops.errors import BdopsError
from bdops.jobs.hooks import HOOK
from bdops.jobs.state import JobState, StepState
from bdops.jobs.store import Job, JobStore

NO_END = datetime.max.replace(tzinfo=UTC)
"""A job may move data for days, and needs its overrides for as long as it runs."""

ACTION_GRACE = timedelta(minutes=15)
"""The time from the last action on a server. By default an action may take 3 minutes, and its verification 10."""

HOST_GRACE = timedelta(minutes=45)
"""The time from the start of a command on a host, or of its reboot. The job waits 30 minutes for a reboot."""

REMOVAL_GRACE = timedelta(hours=24)
"""The operator has this long to delete a drained and stopped server from the inventory."""


def expected_alerts(job: str, plan: Plan, state: JobState) -> PlannedWork | None:
    """Return the instances that a job has stopped and not yet started, its current hosts, and its active overrides."""
    announced = [
        (step, progress) for step in plan.steps if (progress := state.steps.get(step.id)) and progress.attempts
    ]
    instances = {step.instance for step, progress in announced if step.instance and _is_stopping(step, progress)}
    if state.stopped:
        instances |= state.stopped & {step.instance for step in plan.steps if {"start", "restart"} & set(step.acts)}
    hosts = {step.name for step, progress in announced if step.component == "host" and not progress.done}
    # A server that was down before the job is a real problem until the job has repaired it.
    instances -= set(plan.down)
    keys = {entry.override.key.rpartition("/")[2] for entry in state.active_overrides}
    settings = {key for key in keys if key != HOOK and not key.isdigit()}  # Numbered keys name no setting.
    if not (instances or hosts or settings):
        return None
    until = NO_END
    if instances or hosts:
        last_action = max(
            (progress.announced_at for _, progress in announced), default=state.started_at or plan.made_at
        )
        until = datetime.fromisoformat(last_action) + (HOST_GRACE if hosts else ACTION_GRACE)
    return PlannedWork(
        job=job,
        by=state.by or plan.by,
        until=until,
        cluster=plan.cluster,
        instances=frozenset(filter(None, instances)),
        hosts=frozenset(hosts),
        settings=frozenset(settings),
    )


def _is_stopping(step: Step, progress: StepState) -> bool:
    """Whether a step has begun to take its instance out of service, as by moving its leaders. A drain has not."""
    if progress.done or step.last_gated < 0:
        return False
    return EMPTY not in step.acts or not TAKES_DOWN.isdisjoint(progress.attempts)


def running_jobs(store: JobStore) -> tuple[PlannedWork, ...]:
    """Return what running jobs and recent removals explain. A job that cannot be read explains nothing."""
    work = []
    for job in store.unended():
        for member in _running(job):
            try:
                work.append(expected_alerts(member.id, member.plan(), member.state()))
            except BdopsError:
                continue
    return (*filter(None, work), *_recent_removals(store, datetime.now(UTC)))


def _recent_removals(store: JobStore, now: datetime) -> tuple[PlannedWork, ...]:
    """Return the servers that jobs have recently drained and stopped."""
    jobs = []
    for job in reversed(store.jobs()):
        with suppress(BdopsError, OSError):
            # A drain can take days, so the time in the job's name does not show when it ended.
            if now - datetime.fromtimestamp(job.journal_path.stat().st_mtime, UTC) < REMOVAL_GRACE:
                jobs += [(member.id, member.plan(), member.state()) for member in (job, *reversed(job.children()))]
    return removals(jobs)


def removals(jobs: Iterable[tuple[str, Plan, JobState]]) -> tuple[PlannedWork, ...]:
    """Return the servers that were drained and stopped, and that no later job has touched. The oldest job is first."""
    removed: dict[str, PlannedWork] = {}
    for job, plan, state in jobs:
        for step in plan.steps:
            progress = state.step(step.id)
            if step.instance is None or not progress.started:
                continue
            removed.pop(step.instance, None)
            if progress.done and {EMPTY, "stop"} <= set(step.acts):
                until = datetime.fromisoformat(progress.announced_at or plan.made_at) + REMOVAL_GRACE
                by = state.by or plan.by
                removed[step.instance] = PlannedWork(job=job, by=by, until=until, removed=step.instance)
    return tuple(removed.values())


def _running(job: Job) -> list[Job]:
    """Return the job and its unfinished child jobs, if its lock is held."""
    if job.is_over() or not job.is_running():
        return []
    return [job, *(child for child in job.children() if not child.is_over())]
