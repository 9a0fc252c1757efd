"""The alerts that this user's jobs are expected to cause: running jobs, and recent removals of servers."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from datetime import UTC, datetime, timedelta

from bdops.checks.planned_work import PlannedWork
from bdops.core.plan import EMPTY, TAKES_DOWN, Plan
from bdops.errors import BdopsError
from bdops.jobs.state import JobState
from bdops.jobs.store import Job, JobStore

NO_END = datetime.max.replace(tzinfo=UTC)
"""A job may move data for days, and needs its overrides for as long as it runs."""

ACTION_GRACE = timedelta(minutes=15)
"""The time from the last action on a server. By default an action may take 3 minutes, and its verification 10."""

REMOVAL_GRACE = timedelta(hours=24)
"""The operator has this long to delete a drained and stopped server from the inventory."""


def expected_alerts(job: str, plan: Plan, state: JobState) -> PlannedWork | None:
    """Return the instances that a job has stopped and not yet started, and its active overrides."""
    down = {
        step.instance: datetime.fromisoformat(state.step(step.id).announced_at)
        for step in plan.steps
        if step.instance and not state.step(step.id).done and TAKES_DOWN & state.step(step.id).attempts.keys()
    }
    settings = {entry.override.key.rpartition("/")[2] for entry in state.active_overrides}
    if not down and not settings:
        return None
    until = max(down.values()) + ACTION_GRACE if down else NO_END
    return PlannedWork(
        job=job, by=state.by or plan.by, until=until, instances=frozenset(down), settings=frozenset(settings)
    )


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
