"""What Flink's actions destroy: running jobs, and state that a start leaves behind."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.flink import facts, gates
from bdops.components.flink.snapshots.arguments import Starting
from bdops.components.flink.state import FlinkState, Job
from bdops.core.loss import Loss

FROM_CHECKPOINT = "it restarts from its last checkpoint, and a sink that is not exactly-once repeats later output"


def interrupted_jobs(state: FlinkState, instance: str) -> Iterator[Loss]:
    """Yield the jobs whose tasks end when the server stops."""
    if state.on_yarn or facts.serving(state).get(instance) is False:
        return
    if state.jobs is None:
        yield Loss(object=f"jobs on {instance}", kind="terminated", amount=None, unit="tasks", rule=gates.UNKNOWN)
    for job in gates.affected_jobs(state, [instance]):
        rule = _why_permanent(state, job, instance)
        yield Loss(
            object=f"job {job.name}",
            kind="terminated",
            amount=job.tasks or None,
            unit="tasks",
            recovery=None if rule else FROM_CHECKPOINT,
            rule=rule or gates.CHECKPOINT_OLD,
        )


def _why_permanent(state: FlinkState, job: Job, instance: str) -> str | None:
    """Return the rule under which the job does not come back with its state, or None if it does."""
    if any(
        server.name == instance and server.setup and server.setup.ha == "none" for server in state.jobmanagers or ()
    ):
        return gates.JOBS_LOST
    if job.checkpoints is None:
        return gates.UNKNOWN
    if job.checkpoints.interval_s is None:
        return gates.NO_CHECKPOINTS
    return gates.NO_RESTART if job.restarts is False and instance in gates.holders(state)[job.id] else None


def forgotten_runs(state: FlinkState, starting: Starting) -> Iterator[Loss]:
    """Yield the state of a later run that Flink may have forgotten, as it has forgotten the last known run.

    Flink forgets ended jobs after `jobstore.expiration-time`, and when the leader changes.
    """
    remembered = {job.id for job in state.jobs or ()}
    if starting.previous_run and remembered.isdisjoint((starting.previous_run, starting.launch.job_id)):
        yield Loss(
            object=f"newer state of job {starting.launch.job}, if it ran again after {starting.previous_run}, "
            "which Flink has forgotten",
            kind="overwritten",
            amount=None,
            unit="bytes",
            announced_by=("start",) if starting.named else (),
            rule=gates.STATE_UNCONFIRMED,
        )


def state_left_behind(starting: Starting) -> Iterator[Loss]:
    """Yield the state that the new run of a job does not restore."""
    job, source = starting.launch.job, starting.path or starting.id
    if starting.older:
        yield Loss(
            object=f"newer state of job {job}", kind="overwritten", amount=None, unit="bytes", rule=gates.OLD_STATE
        )
    if starting.launch.drop_state and source:
        yield Loss(
            object=f"state of the operators that the jar of job {job} lacks",
            kind="deleted",
            amount=None,
            unit="bytes",
            recovery=f"start the old jar from {source}",
        )
