"""The progress and remaining time of jobs, for observers such as `bdops watch`."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from bdops.core.plan import Plan
from bdops.errors import BdopsError
from bdops.jobs.forecast import measured, rest_s
from bdops.jobs.state import JobState
from bdops.jobs.store import Job, JobStore


@dataclass(frozen=True, slots=True, kw_only=True)
class JobEstimate:
    """A job's progress. `wave` counts from 1, and `left_s` is None until a step has been measured."""

    job: str
    command: str
    cluster: str
    status: str
    wave: int
    waves: int
    done: int
    steps: int
    current: tuple[str, ...]
    left_s: float | None
    why: str | None


def estimate_job(job: str, plan: Plan, state: JobState, status: str) -> JobEstimate:
    """Estimate a job's remaining time from its own finished steps.

    `status` is the displayed status, which is `interrupted` for a running job that holds no lock.
    """
    waves = [steps for wave in plan.waves if (steps := state.counted(wave))]
    counted = state.counted(plan.steps)
    left = [[s for s in steps if not state.step(s.id).done] for steps in waves]
    open_waves = [number for number, steps in enumerate(left, start=1) if steps]
    return JobEstimate(
        job=job,
        command=plan.command,
        cluster=plan.cluster,
        status=status,
        wave=open_waves[0] if open_waves else len(waves),
        waves=len(waves),
        done=sum(state.step(s.id).done for s in counted),
        steps=len(counted),
        current=tuple(
            f"{s.name}: {state.step(s.id).last_announced or 'safety check'}"
            for s in plan.steps
            if state.step(s.id).started and not state.step(s.id).done
        ),
        left_s=rest_s(plan, state, {}) if measured(plan.steps, state) else None,
        why=state.why,
    )


Stamp = tuple[int, int] | None
"""A journal's modification time and size, or None if it does not exist yet."""


class OpenJobs:
    """The unfinished jobs, for frequent polling. A journal is reread only after it has changed."""

    def __init__(self, store: JobStore) -> None:
        self._store = store
        self._over: dict[str, Stamp] = {}
        self._open: dict[str, tuple[Stamp, Plan, JobState]] = {}

    def newest(self) -> Iterator[JobEstimate | tuple[Job, BdopsError]]:
        """Yield the newest job first. An unreadable job is included, because it may have left changes behind."""
        for job in self._store.jobs():
            stamp = _stamp(job)
            if job.id in self._over and self._over[job.id] == stamp:
                continue
            try:
                plan, state = self._read(job, stamp)
            except BdopsError as e:
                yield job, e
                continue
            if state.is_over:
                self._over[job.id] = stamp
                self._open.pop(job.id, None)
                continue
            status = state.status if state.status != "running" or job.is_running() else "interrupted"
            yield estimate_job(job.id, plan, state, status)

    def _read(self, job: Job, stamp: Stamp) -> tuple[Plan, JobState]:
        known = self._open.get(job.id)
        if known is None or known[0] != stamp:
            known = self._open[job.id] = stamp, known[1] if known else job.plan(), job.state()
        return known[1], known[2]


def _stamp(job: Job) -> Stamp:
    try:
        status = job.journal_path.stat()
    except OSError:
        return None
    return status.st_mtime_ns, status.st_size
