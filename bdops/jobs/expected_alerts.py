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
"""A job may move data for days, and needs what it has borrowed as long as it runs."""

PATIENCE = timedelta(minutes=15)
"""From the last act on a server: an act may take 3 minutes and its proof 10, by the engine's own rules."""

REMOVAL_GRACE = timedelta(hours=24)
"""The operator has this long to delete a drained and stopped server from the inventory."""


def expected_alerts(job: str, plan: Plan, state: JobState) -> PlannedWork | None:
    """Pure. The instances that steps have taken down and not yet brought back, and the open loans."""
    down = {
        step.instance: datetime.fromisoformat(state.step(step.id).announced_at)
        for step in plan.steps
        if step.instance and not state.step(step.id).done and TAKES_DOWN & state.step(step.id).attempts.keys()
    }
    settings = {loan.override.key.rpartition("/")[2] for loan in state.open_loans}
    if not down and not settings:
        return None
    until = max(down.values()) + PATIENCE if down else NO_END
    return PlannedWork(
        job=job, by=state.by or plan.by, until=until, instances=frozenset(down), settings=frozenset(settings)
    )


def running_jobs(store: JobStore) -> tuple[PlannedWork, ...]:
    """Return what running jobs and recent removals explain. A job that cannot be read explains nothing."""
    found = []
    for job in store.unended():
        for each in _running(job):
            try:
                found.append(expected_alerts(each.id, each.plan(), each.state()))
            except BdopsError:
                continue
    return (*filter(None, found), *_recent_removals(store, datetime.now(UTC)))


def _recent_removals(store: JobStore, now: datetime) -> tuple[PlannedWork, ...]:
    """Return the servers that jobs have recently drained and stopped."""
    jobs = []
    for job in reversed(store.jobs()):
        with suppress(BdopsError, OSError):
            # A drain can take days, so the time in the job's name does not show when it ended.
            if now - datetime.fromtimestamp(job.journal_path.stat().st_mtime, UTC) < REMOVAL_GRACE:
                jobs += [(each.id, each.plan(), each.state()) for each in (job, *reversed(job.children()))]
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
    """The job, and those of a playbook's steps, while its lock is held."""
    if job.is_over() or not job.is_running():
        return []
    return [job, *(child for child in job.children() if not child.is_over())]
