"""Which state of a job is the newest, and which savepoints must be kept."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from bdops.components.flink import facts
from bdops.components.flink.snapshots.catalog import BESIDE, FINAL, JOB, JOB_ID, PATH, STARTED_AS, of_job
from bdops.components.flink.snapshots.create import final_path
from bdops.components.flink.snapshots.restore import same_place
from bdops.components.flink.state import Job
from bdops.snapshots.record import SnapshotRecord, newest_good


@dataclass(frozen=True, slots=True)
class Newest:
    """A job's newest state. `path` is None if it is unavailable or unknown, and `description` then says why.

    `run` is the ID of the last known run, which left the state at `path`.
    """

    description: str
    path: str | None = None
    run: str | None = None


def newest_state(records: Sequence[SnapshotRecord], runs: Sequence[Job]) -> Newest | None:
    """Return a stopped job's newest state, from its savepoints and the ended runs that Flink remembers."""
    record = newest_good(records)
    runs = _relevant_runs(records, record, runs)
    stopped_run = record.state.get(JOB_ID) if record and record.state.get(FINAL) else None
    for run in runs:
        if run.checkpoints and (path := final_path(run.checkpoints)):
            return Newest(f"the savepoint with which it stopped, {path}", path, run.id)
        if run.id == stopped_run:
            break  # For some seconds after the stop, Flink's cache still reports the earlier checkpoints.
        if state := _state_of_run(run):
            return state
    return _state_of_record(record, runs) if record else None


def _relevant_runs(records: Sequence[SnapshotRecord], newest: SnapshotRecord | None, runs: Sequence[Job]) -> list[Job]:
    """Return the runs that may be newer than the newest savepoint, the last one first."""
    runs = sorted((run for run in runs if not run.is_drill), key=lambda run: run.in_state_s)
    # A JobManager remembers only the runs that ended while it led, so the list may know a later run.
    if newest is None or newest.state.get(JOB_ID) in {run.id for run in runs}:
        return runs
    earlier = {record.state.get(JOB_ID) for record in records if record.taken_at < newest.taken_at}
    return [run for run in runs if run.id not in earlier]


def _state_of_run(run: Job) -> Newest | None:
    if (checkpoints := run.checkpoints) is None:
        return None
    if checkpoints.completed:
        if path := checkpoints.completed.path:
            return Newest(f"the last checkpoint of its run {run.id}, {path}", path, run.id)
        return Newest(f"it ended {run.state} as {run.id}, and its checkpoints were not kept")
    if checkpoints.restored and checkpoints.interval_s is None:
        return Newest(f"it ended {run.state} as {run.id}, and wrote no checkpoints")
    if checkpoints.restored and (path := checkpoints.restored.path):
        return Newest(f"the state that its run {run.id} started from, {path}", path, run.id)
    return None


def _state_of_record(record: SnapshotRecord, runs: Sequence[Job]) -> Newest:
    if not record.state.get(FINAL):
        return Newest(f"it kept running after its last savepoint, {record.id}")
    # At this point, any run that Flink remembers has left no state.
    if (started := record.state.get(STARTED_AS)) and started not in {run.id for run in runs}:
        return Newest(f"it resumed from its last savepoint, {record.id}, as {started}, which Flink has forgotten")
    path = record.state[PATH]
    return Newest(f"the savepoint with which it stopped, {path}", path, started or record.state.get(JOB_ID))


def concurrent_states(records: Sequence[SnapshotRecord], runs: Sequence[Job]) -> dict[str, Newest]:
    """Return the newest state of the last run and of each run that overlapped it, or nothing if it ran alone."""
    ids = _concurrent_ids(records, runs)
    if len(ids) < 2:
        return {}
    stops = [replace(r, state={**r.state, FINAL: True}) if r.state.get(BESIDE) else r for r in records]
    return {
        id: newest_state([r for r in stops if r.state.get(JOB_ID) == id], [run for run in runs if run.id == id])
        or Newest("its state is unknown")
        for id in sorted(ids)
    }


def _concurrent_ids(records: Sequence[SnapshotRecord], runs: Sequence[Job]) -> set[str]:
    with_state = [run for run in runs if newest_state((), (run,))]
    newest, record = newest_state(records, runs), newest_good(records)
    last = next((run for run in with_state if newest_state((), (run,)) == newest), None)
    last_id = last.id if last else record.state.get(JOB_ID) if record else None
    ids = {run.id for run in with_state if last and run.in_state_s < last.age_s and last.in_state_s < run.age_s}
    for other in records:
        together = {other.state.get(JOB_ID, ""), *other.state.get(BESIDE, ())}
        if last_id in together:
            ids |= together
    return ids


def run_ids(records: Sequence[SnapshotRecord], jobs: Iterable[Job], name: str, own: str = "") -> tuple[str, ...]:
    """Return the IDs of a job's runs in the list or in Flink. The run `own` counts only once it has a savepoint."""
    states = [record.state for record in of_job(records, name)]
    begun = {job.id for job in jobs if job.name == name and not job.is_drill} | {s.get(STARTED_AS) for s in states}
    return tuple(sorted(id for id in (begun - {own}) | {s.get(JOB_ID) for s in states} if id))


def own_path(record: SnapshotRecord, records: Sequence[SnapshotRecord]) -> str | None:
    """Return the directory to delete with a record. If two records share one, it is deleted with the last."""
    path: str | None = record.state.get(PATH)
    return None if any(r.id != record.id and same_place(r.state.get(PATH), path) for r in records) else path


def why_needed(record: SnapshotRecord, records: Sequence[SnapshotRecord], live: Sequence[Job] | None) -> str | None:
    """Return why a savepoint must be kept. `live` is None if Flink could not be queried."""
    if not record.good:
        return None
    if live is None:
        return "it is unknown whether a job needs it"
    name = record.state.get(JOB, "")
    for job in live:
        restored = job.checkpoints and job.checkpoints.restored
        if job.id == record.state.get(STARTED_AS) or (restored and same_place(restored.path, record.state.get(PATH))):
            return f"job {job.id} was started from it"
        if job.name == name and not (job.all_tasks_running or facts.newest_state(job)):
            return f"job {job.id} is starting, and has not reported its state yet"
    runs = any(job.name == name and not job.is_drill for job in live)
    return (
        f"it is the newest savepoint of {name}, which is not running"
        if not runs and record == newest_good(of_job(records, name))
        else None
    )
