"""The order of a restart, what the jobs will notice of it, and when a server is back. Pure."""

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
"""The act before a stop: the jobs that will restart write a checkpoint, so that they have little to do again."""
TROUBLED_S = 60.0
"""A job that has failed so short a time before the plan is not steady, even if it runs at that moment."""


def targets(state: FlinkState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
    """What is down first; then TaskManagers, the idle ones first; standbys; the leader. YARN's servers are left out.

    So the jobs move to TaskManagers that are done, and the leader changes once.
    """
    serving = facts.serving(state)
    found = []
    for server in sorted(
        (s for s in state.expected if s.name in instances and s.name in serving), key=lambda s: s.name
    ):
        name, manages = server.name, server.role == JOBMANAGER
        hit = gates.hit_by(state, [name])
        if verb == "start" or serving[name] is False:
            rank, note = (0 if manages else 1), ("" if verb == "start" else "it is down")
        elif manages:
            leads = name == state.leader
            rank, note = (5, "it leads") if leads else (4, "a standby" if state.leader else "it may lead")
        else:
            rank, note = (3, f"runs {format_list((job.name for job in hit), 3)}") if hit else (2, "it is idle")
        found.append(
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
    return tuple(found)


def consequences(state: FlinkState, instances: Collection[str], verb: str) -> tuple[str, ...]:
    if verb == "start":
        return ()
    said = []
    jobs = facts.live_jobs(state)
    if moving := gates.hit_by(state, gates.up(state, TASKMANAGER).intersection(instances)):
        said.append(
            f"{plural(len(moving), 'job')} ({format_list((job.name for job in moving), 4)}) will restart from a new "
            "checkpoint, once for each wave of TaskManagers with their tasks"
        )
    if jobs and (leaders := gates.may_lead(state).intersection(instances)):
        why = state.unread.get("leader", "it is not known who leads")
        often = "once" if state.leader or len(leaders) == 1 else f"up to {len(leaders)} times ({why})"
        said.append(f"the leader changes {often}, and each time all jobs ({len(jobs)}) restart from their checkpoints")
    if said:
        said.append("a sink that is not exactly-once writes again what came after the checkpoint")
    return tuple(said)


def baseline(state: FlinkState) -> dict[str, Any]:
    """`wounded`: the ids of jobs that are not steady. `jobs`: by id those that must come back, with their name and
    the number of their newest checkpoint."""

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


def verify_started(state: FlinkState, instance: str, act: str, before: Mapping[str, Any]) -> Progress:
    """Whether a server serves; after a restart also whether each job runs, from a state no older than it had."""
    manages = instance in facts.expected(state, JOBMANAGER)
    own = next((jobmanager for jobmanager in state.jobmanagers or () if jobmanager.name == instance), None)
    if manages and not (own and own.setup):
        return pending(f"its answer: {own and own.error}")
    if state.jobs is None or state.taskmanagers is None:
        return pending(f"the leader's answer: {state.unread.get('jobs') or state.unread.get('taskmanagers')}")
    if not facts.serving(state)[instance]:
        return pending("it to register")
    if act != "restart" or (manages and not before.get("ha")):
        return DONE
    now = {job.id: job for job in state.jobs}
    for id, then in before.get("jobs", {}).items():
        job = now.get(id)
        # Somebody may have ended it meanwhile, or started it anew.
        if (job and job.state in ("FINISHED", "CANCELED")) or (job is None and facts.live_jobs(state, then["name"])):
            continue
        if job is None:
            return pending(f"job {then['name']}: Flink does not know it any more")
        if not job.all_tasks_running and not (job.ended and facts.live_jobs(state, job.name)):
            return pending(f"job {job.name}: it {facts.describe_activity(job)}")
        newest = facts.newest_state(job)
        if not job.ended and (newest.id if newest else 0) < then["checkpoint"]:
            return pending(
                f"job {job.name}: it had checkpoint {then['checkpoint']}, and has {newest.id if newest else 'none'}"
            )
    return DONE
