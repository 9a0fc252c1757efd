"""The order of a restart, its effect on jobs, and its verification."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from bdops.components.flink import facts, gates
from bdops.components.flink.settings import JOBMANAGER, TASKMANAGER
from bdops.components.flink.state import FlinkState, Job
from bdops.core.plan import Target
from bdops.core.units import format_list, plural
from bdops.plugin.driver import DONE, Progress, pending

CHECKPOINT = "checkpoint"
"""The action before a stop. The affected jobs write a checkpoint, so that they repeat little work."""
TROUBLED_S = 60.0
"""A job that failed this recently counts as unhealthy, even if it is running at planning time."""


def targets(state: FlinkState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
    """Order the servers: those that are down, idle TaskManagers, busy ones, standbys, and the leader.

    That way, jobs move to restarted TaskManagers, and the leader changes only once. YARN's servers are skipped.
    """
    serving = facts.serving(state)
    ordered = []
    for server in sorted(
        (s for s in state.expected if s.name in instances and s.name in serving), key=lambda s: s.name
    ):
        name, manages = server.name, server.role == JOBMANAGER
        hit = gates.affected_jobs(state, [name])
        if verb == "start" or serving[name] is False:
            rank, note = (0 if manages else 1), ("" if verb == "start" else "it is down")
        elif manages:
            leads = name == state.leader
            rank, note = (5, "it leads") if leads else (4, "a standby" if state.leader else "it may lead")
        else:
            rank, note = (3, f"runs {format_list((job.name for job in hit), 3)}") if hit else (2, "it is idle")
        ordered.append(
            Target(
                name=name,
                instance=name,
                acts=(verb,) if rank < 2 else (CHECKPOINT, verb),
                rank=rank,
                rack=server.rack,
                role=server.role,
                leader_last=manages and rank > 1,
                note=note,
            )
        )
    return tuple(ordered)


def consequences(state: FlinkState, instances: Collection[str], verb: str) -> tuple[str, ...]:
    if verb == "start":
        return ()
    effects = []
    jobs = facts.live_jobs(state)
    if moving := gates.affected_jobs(state, gates.up(state, TASKMANAGER).intersection(instances)):
        effects.append(
            f"{plural(len(moving), 'job')} ({format_list((job.name for job in moving), 4)}) will restart from a new "
            "checkpoint, once for each wave of TaskManagers with their tasks"
        )
    if jobs and (leaders := gates.may_lead(state).intersection(instances)):
        why = state.unread.get("leader", "the leader is unknown")
        often = "once" if state.leader or len(leaders) == 1 else f"up to {len(leaders)} times ({why})"
        effects.append(
            f"the leader changes {often}, and each time all jobs ({len(jobs)}) restart from their checkpoints"
        )
    if effects:
        effects.append("a sink that is not exactly-once repeats its output since the checkpoint")
    return tuple(effects)


def baseline(state: FlinkState) -> dict[str, Any]:
    """Record the unhealthy jobs (`wounded`), and the name and newest checkpoint of each job that must recover."""

    def is_steady(job: Job) -> bool:
        return job.all_tasks_running and not any(f.age_s < TROUBLED_S and not f.planned for f in job.failures or ())

    jobs, setup = facts.streaming_jobs(state), facts.setup(state)
    return {
        "wounded": [job.id for job in jobs if not is_steady(job)],
        "ha": bool(setup and setup.ha != "none"),
        "jobs": {
            job.id: {"name": job.name, "checkpoint": newest.id if (newest := facts.newest_state(job)) else 0}
            for job in jobs
            if is_steady(job) and facts.checkpoint_period_s(job) and job.restarts is not False
        },
    }


def verify_started(state: FlinkState, instance: str, action: str, before: Mapping[str, Any]) -> Progress:
    """Wait until the server is serving and, after a restart, each job runs from state that is no older than before."""
    manages = instance in facts.expected(state, JOBMANAGER)
    own = next((jobmanager for jobmanager in state.jobmanagers or () if jobmanager.name == instance), None)
    if manages and not (own and own.setup):
        return pending(f"its response: {own and own.error}")
    if state.jobs is None or state.taskmanagers is None:
        return pending(f"the leader's response: {state.unread.get('jobs') or state.unread.get('taskmanagers')}")
    if not facts.serving(state)[instance]:
        return pending("its registration")
    if action != "restart" or (manages and not before.get("ha")):
        return DONE
    problems = (_recovery_problem(state, job_id, **recorded) for job_id, recorded in before.get("jobs", {}).items())
    problem = next(filter(None, problems), None)
    return pending(problem) if problem else DONE


def _recovery_problem(state: FlinkState, job_id: str, name: str, checkpoint: int) -> str | None:
    """Describe a job that has not recovered. Someone may also have ended it, or started it again."""
    job = next((job for job in state.jobs or () if job.id == job_id), None)
    if job is None:
        return None if facts.live_jobs(state, name) else f"job {name}: Flink no longer knows it"
    if job.ended and (job.state != "FAILED" or facts.live_jobs(state, job.name)):
        return None
    if not job.all_tasks_running:
        return f"job {job.name}: it {facts.describe_activity(job)}"
    newest = facts.newest_state(job)
    if (newest.id if newest else 0) < checkpoint:
        return f"job {job.name}: it had checkpoint {checkpoint}, and has {newest.id if newest else 'none'}"
    return None
