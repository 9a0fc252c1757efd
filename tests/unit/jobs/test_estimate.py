from __future__ import annotations

import os
from dataclasses import replace
from pathlib import Path

from bdops.core.plan import Plan, Step
from bdops.jobs.estimate import JobEstimate, OpenJobs, estimate_job
from bdops.jobs.journal import Journal
from bdops.jobs.state import JobState, replay
from bdops.jobs.store import Job, JobStore

AT = "2026-03-01T12:00:00+00:00"
STEPS = [Step(id=f"s{n}", component="zk", name=f"node{n}", acts=("restart",), role="server") for n in range(1, 6)]
PLAN = Plan(
    command="zk restart",
    cluster="prod",
    made_at=AT,
    by="ops",
    waves=((STEPS[0],), (STEPS[1], STEPS[2]), (STEPS[3], STEPS[4])),
)


def state(*done: tuple[str, float], current: str | None = None) -> JobState:
    events: list[dict[str, object]] = [{"event": "started", "at": AT, "by": "ops"}]
    for step, seconds in done:
        events += [{"event": "step_started", "at": AT, "step": step}]
        events += [{"event": "step_done", "at": AT, "step": step, "seconds": seconds}]
    if current:
        events += [{"event": "step_started", "at": AT, "step": current}]
        events += [{"event": "act_announced", "at": AT, "step": current, "act": "restart", "attempt": 1}]
    return replay(events)


def test_there_is_no_estimate_before_the_first_measurement() -> None:
    job_estimate = estimate_job("j", PLAN, state(), "running")
    assert (job_estimate.wave, job_estimate.waves, job_estimate.done, job_estimate.steps, job_estimate.left_s) == (
        1,
        3,
        0,
        5,
        None,
    )


def test_the_estimate_is_one_step_duration_per_remaining_wave() -> None:
    job_estimate = estimate_job("j", PLAN, state(("s1", 60), ("s2", 100), current="s3"), "running")
    assert (job_estimate.wave, job_estimate.done, job_estimate.current) == (2, 2, ("node3: restart",))
    assert job_estimate.left_s == 2 * 80


def test_at_the_end_nothing_is_left() -> None:
    job_estimate = estimate_job("j", PLAN, state(*((s.id, 10.0) for s in STEPS)), "done")
    assert (job_estimate.wave, job_estimate.done, job_estimate.left_s, job_estimate.current) == (3, 5, 0, ())


def test_a_failure_handler_counts_only_once_started() -> None:
    mail = Step(id="s9", component="zk", name="mail", acts=("run",), role="on failure", phase="failure")
    plan = replace(PLAN, waves=(*PLAN.waves, (mail,)))
    job_estimate = estimate_job("j", plan, state(*((s.id, 10.0) for s in STEPS)), "running")
    assert (job_estimate.wave, job_estimate.waves, job_estimate.done, job_estimate.steps, job_estimate.left_s) == (
        3,
        3,
        5,
        5,
        0,
    )
    job_estimate = estimate_job("j", plan, state(("s1", 60), current="s9"), "running")
    assert (job_estimate.waves, job_estimate.steps) == (4, 6)


def a_job(store: JobStore, *events: str) -> Job:
    job = store.create(PLAN)
    note(job, *events)
    return job


def note(job: Job, *events: str) -> None:
    journal = Journal(job.journal_path)
    for event in events:
        journal.append(event, by="ops", step="s1", why="")
    journal.close()


def spoil(job: Job) -> None:
    """Corrupt a journal without changing its size or mtime, so that rereading it would fail."""
    file_stat = job.journal_path.stat()
    job.journal_path.write_bytes(b"x" * file_stat.st_size)
    os.utime(job.journal_path, ns=(file_stat.st_atime_ns, file_stat.st_mtime_ns))


def test_a_journal_that_has_not_changed_is_not_read_again(tmp_path: Path) -> None:
    jobs = OpenJobs(JobStore(tmp_path))
    over, paused = a_job(JobStore(tmp_path), "started", "done"), a_job(JobStore(tmp_path), "started", "paused")
    (first,) = jobs.newest()
    assert isinstance(first, JobEstimate)
    assert (first.job, first.status) == (paused.id, "paused")
    spoil(over)
    spoil(paused)
    assert list(jobs.newest()) == [first]


def test_new_progress_and_the_end_of_a_job_are_noticed(tmp_path: Path) -> None:
    jobs = OpenJobs(JobStore(tmp_path))
    job = a_job(JobStore(tmp_path), "started", "step_started")
    assert [o.done for o in jobs.newest() if isinstance(o, JobEstimate)] == [0]
    note(job, "step_done")
    assert [o.done for o in jobs.newest() if isinstance(o, JobEstimate)] == [1]
    note(job, "done")
    assert list(jobs.newest()) == []


def test_an_unreadable_journal_is_reported_every_time(tmp_path: Path) -> None:
    jobs = OpenJobs(JobStore(tmp_path))
    job = a_job(JobStore(tmp_path), "started", "paused")
    job.journal_path.write_bytes(b"x\n" + job.journal_path.read_bytes())
    for _ in range(2):
        ((unreadable, error),) = (o for o in jobs.newest() if isinstance(o, tuple))
        assert (unreadable, error.code) == (job, "JOURNAL_DAMAGED")
