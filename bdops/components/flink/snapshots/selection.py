"""Which state of a job is its newest, and which savepoints must stay. Pure."""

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
    """`path` is None where the newest state cannot be had or is not known. `words` say what it is, or why not.

    `run` is the id of the last known run, which left the state at `path`.
    """

    words: str
    path: str | None = None
    run: str | None = None


def newest_state(records: Sequence[SnapshotRecord], runs: Sequence[Job]) -> Newest | None:
    """Of one job that does not run, by its savepoints and the ended runs that Flink remembers, with their checkpoints.

    None: nothing is known of it at all.
    """
    runs = sorted((run for run in runs if not run.is_drill), key=lambda run: run.in_state_s)
    record = newest_good(records)
    # Each JobManager remembers only the runs that ended while it led: the list may know of a later one.
    if record and record.state.get(JOB_ID) not in {run.id for run in runs}:
        earlier = {other.state.get(JOB_ID) for other in records if other.taken_at < record.taken_at}
        runs = [run for run in runs if run.id not in earlier]
    for run in runs:
        found = run.checkpoints
        if found and (path := final_path(found)):
            return Newest(f"the savepoint with which it stopped, {path}", path, run.id)
        if record and record.state.get(FINAL) and record.state.get(JOB_ID) == run.id:
            break  # It stopped with that. For some seconds Flink's cache still tells the checkpoints from before.
        if found and found.completed:
            if path := found.completed.path:
                return Newest(f"the last checkpoint of its run {run.id}, {path}", path, run.id)
            return Newest(f"it ended {run.state} as {run.id}, and its checkpoints were not kept")
        if found and found.restored and found.interval_s is None:
            return Newest(f"it ended {run.state} as {run.id}, and wrote no checkpoints")
        if found and found.restored and found.restored.path:
            return Newest(f"what its run {run.id} started from, {found.restored.path}", found.restored.path, run.id)
    if record is None:
        return None
    if not record.state.get(FINAL):
        return Newest(f"it worked on after its last savepoint, {record.id}")
    # A run that Flink remembers, and that is not named above, has done nothing.
    if (started := record.state.get(STARTED_AS)) and started not in {run.id for run in runs}:
        return Newest(f"it went on from its last savepoint, {record.id}, as {started}, which Flink has forgotten")
    path = record.state[PATH]
    return Newest(f"the savepoint with which it stopped, {path}", path, started or record.state.get(JOB_ID))


def rivals(records: Sequence[SnapshotRecord], runs: Sequence[Job]) -> dict[str, Newest]:
    """By id the newest state of each job that ran beside the last one of a name, and of that; nothing for one alone."""
    worked = [run for run in runs if newest_state((), (run,))]
    newest, record = newest_state(records, runs), newest_good(records)
    last = next((run for run in worked if newest_state((), (run,)) == newest), None)
    id = last.id if last else record.state.get(JOB_ID) if record else None
    ids = {run.id for run in worked if last and run.in_state_s < last.age_s and last.in_state_s < run.age_s}
    for one in records:
        together = {one.state.get(JOB_ID, ""), *one.state.get(BESIDE, ())}
        ids |= together if id in together else set()
    if len(ids) < 2:
        return {}
    stops = [replace(r, state={**r.state, FINAL: True}) if r.state.get(BESIDE) else r for r in records]
    return {
        id: newest_state([r for r in stops if r.state.get(JOB_ID) == id], [run for run in runs if run.id == id])
        or Newest("nothing is known of its state")
        for id in sorted(ids)
    }


def run_ids(records: Sequence[SnapshotRecord], jobs: Iterable[Job], name: str, own: str = "") -> tuple[str, ...]:
    """The runs of a job that the list or Flink knows of. The run `own` counts only when it has been saved."""
    states = [record.state for record in of_job(records, name)]
    begun = {job.id for job in jobs if job.name == name and not job.is_drill} | {s.get(STARTED_AS) for s in states}
    return tuple(sorted(id for id in (begun - {own}) | {s.get(JOB_ID) for s in states} if id))


def own_path(record: SnapshotRecord, records: Sequence[SnapshotRecord]) -> str | None:
    """The folder that goes with a record. Two stops of one run note the same one: it goes with the last of them."""
    path: str | None = record.state.get(PATH)
    return None if any(r.id != record.id and same_place(r.state.get(PATH), path) for r in records) else path


def why_needed(record: SnapshotRecord, records: Sequence[SnapshotRecord], live: Sequence[Job] | None) -> str | None:
    """Why a savepoint must not be deleted, by the jobs that have not ended; `live` None: Flink could not be asked."""
    if not record.good:
        return None
    if live is None:
        return "Flink does not tell whether a job needs it"
    name = record.state.get(JOB, "")
    for job in live:
        restored = job.checkpoints and job.checkpoints.restored
        if job.id == record.state.get(STARTED_AS) or (restored and same_place(restored.path, record.state.get(PATH))):
            return f"job {job.id} was started from it"
        if job.name == name and not (job.all_tasks_running or facts.newest_state(job)):
            return f"job {job.id} is starting, and does not tell yet from what"
    runs = any(job.name == name and not job.is_drill for job in live)
    return (
        f"it is the newest of {name}, which does not run"
        if not runs and record == newest_good(of_job(records, name))
        else None
    )
