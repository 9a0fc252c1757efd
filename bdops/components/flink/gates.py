"""The safety checks for stopping servers: no job loses its state, and each finds a leader and slots again.

A server that is known to be down may always be restarted.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from pathlib import PurePosixPath
from urllib.parse import urlsplit

from bdops.components.flink import facts
from bdops.components.flink.checks.checkpoints import AGE, age_limit
from bdops.components.flink.checks.jobs import ENDING, STUCK
from bdops.components.flink.settings import JOBMANAGER, TASKMANAGER
from bdops.components.flink.state import ENDING_STATES, FlinkState, Job, TaskManager
from bdops.core.gate import SERVER_RUNS_RULE, Budget, GateFacts, Member, Obstacle, Permission, Pool
from bdops.core.indexes import per_state
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list

UNKNOWN, NO_STANDBY, JOBS_LOST, NO_TAKEOVER = (
    "FLINK_UNKNOWN",
    "FLINK_NO_STANDBY",
    "FLINK_JOBS_LOST",
    "FLINK_NO_TAKEOVER",
)
MAX_PARALLELISM = "FLINK_MAX_PARALLELISM"
NO_ROOM, UNSTEADY, CHECKPOINT_OLD = "FLINK_NO_ROOM", "FLINK_JOB_UNSTEADY", "FLINK_CHECKPOINT_OLD"
NO_CHECKPOINTS, NO_RESTART = "FLINK_NO_CHECKPOINTS", "FLINK_NO_RESTART"
TWICE, OLD_STATE, LOCAL_STATE = "FLINK_JOB_TWICE", "FLINK_OLD_STATE", "FLINK_LOCAL_STATE"
REPLACED, SAVING = "FLINK_JOB_REPLACED", "FLINK_SAVEPOINT_IN_HAND"
STATE_UNCONFIRMED, DRILL_COMMITS = "FLINK_STATE_UNCONFIRMED", "FLINK_DRILL_COMMITS"

READINGS = frozenset({"jobmanagers", "leader", "taskmanagers", "jobs", "stuck_results"})

RULES = {
    **SERVER_RUNS_RULE,
    UNKNOWN: "the jobs, their checkpoints or the TaskManagers could not be read",
    NO_STANDBY: "no other JobManager responds, so all jobs are stalled until this one is back",
    JOBS_LOST: "HA is off, so a JobManager forgets all its jobs when it stops",
    NO_TAKEOVER: "the result of a failed job would crash each new leader (Flink 2.3)",
    MAX_PARALLELISM: "an upgrade asks for more subtasks than the state of a task can be split into",
    NO_ROOM: "there are not enough free slots for the jobs",
    UNSTEADY: "a job is not running all its tasks",
    CHECKPOINT_OLD: "a job's last checkpoint is old, so it would repeat all work since then",
    SAVING: "a job is writing a savepoint, which would fail",
    NO_CHECKPOINTS: "a job writes no checkpoints, so it would lose its state",
    NO_RESTART: "a job has no restart strategy, so it would fail permanently",
    LOCAL_STATE: "a job's state may be on local disks, so it could not restore on another host",
    TWICE: "a job with the same name is running, so it would be duplicated",
    REPLACED: "the planned job has ended, and another with its name has run since",
    OLD_STATE: "the job has newer state than it would start from, so it would repeat or lose work",
    STATE_UNCONFIRMED: "Flink has forgotten the job's last known run, so a later run with newer state is not ruled out",
    DRILL_COMMITS: "the job of a restore test has a sink that can commit or abort the real job's transactions",
}


def up(state: FlinkState, role: str) -> frozenset[str]:
    """Return the servers with this role that are not known to be down."""
    serving = facts.serving(state)
    return frozenset(name for name in facts.expected(state, role) if serving[name] is not False)


def may_lead(state: FlinkState) -> frozenset[str]:
    """Return the leader, or all candidates if it is unknown."""
    return frozenset({state.leader}) if state.leader else up(state, JOBMANAGER)


def holders(state: FlinkState) -> dict[str, set[str]]:
    """Return the inventory's TaskManagers on which each job has, or may have, slots."""
    live = {job.id: job for job in facts.live_jobs(state)}
    by_job: dict[str, set[str]] = defaultdict(set)
    for taskmanager in facts.working_taskmanagers(state):
        for job in _held_by(taskmanager, live):
            by_job[job.id] |= {taskmanager.instance} if taskmanager.instance else set()
    return by_job


def _held_by(taskmanager: TaskManager, jobs: Mapping[str, Job]) -> list[Job]:
    """A TaskManager that does not report its jobs may hold any, unless all its slots are free."""
    if taskmanager.jobs is not None:
        return sorted((jobs[id] for id in dict.fromkeys(taskmanager.jobs) if id in jobs), key=lambda job: -job.age_s)
    return [] if taskmanager.slots is not None and taskmanager.free_slots == taskmanager.slots else list(jobs.values())


def affected_jobs(state: FlinkState, instances: Collection[str]) -> list[Job]:
    """Return the jobs that restart when these servers stop."""
    leads, on = bool(may_lead(state).intersection(instances)), holders(state)
    return [job for job in facts.live_jobs(state) if leads or on[job.id].intersection(instances)]


def old_checkpoint(job: Job) -> str | None:
    """Describe a job's last checkpoint if it is too old."""
    period_s, age_s = facts.checkpoint_period_s(job), facts.checkpoint_age_s(job)
    if period_s is None or age_s < (age_limit(AGE, period_s).warning or 0):
        return None
    return f"it has completed no checkpoint for {format_duration(age_s)}"


def unshared_folder(state: FlinkState, job: Job) -> PurePosixPath | None:
    """Return the `file:` directory of a job's last checkpoint, unless it is declared as shared."""
    last = (job.checkpoints.completed or job.checkpoints.restored) if job.checkpoints else None
    if not (path := unshared(state, last.path) if last and last.path else None):
        return None
    return path.parent if path.name.startswith("savepoint-") else path.parent.parent


def unshared(state: FlinkState, place: str) -> PurePosixPath | None:
    """Return the path of a `file:` URL, unless it is declared as shared. NFS looks like a local disk."""
    url = urlsplit(place)
    path = PurePosixPath(url.path)
    is_local = url.scheme in ("", "file") and path.is_absolute() and _has_several_hosts(state)
    return path if is_local and not any(map(path.is_relative_to, state.shared_dirs)) else None


@per_state
def _has_several_hosts(state: FlinkState) -> bool:
    return state.on_yarn or len({server.host for server in state.expected}) > 1


def gate_facts(state: FlinkState, wounded: Collection[str] = ()) -> GateFacts:
    """`wounded` are the IDs of jobs that were unhealthy at planning time. The safety check does not wait for them."""
    names = frozenset(server.name for server in state.expected)
    if state.on_yarn:  # Flink has no process on those hosts, so YARN's safety checks apply.
        return GateFacts(names=names)
    jobmanagers, taskmanagers = up(state, JOBMANAGER), up(state, TASKMANAGER)
    obstacles = []
    if missing := [name for name in ("jobs", "taskmanagers", "stuck_results") if getattr(state, name) is None]:
        why = state.unread.get(missing[0], "not read")
        # A failover makes the jobs unknown for a short time.
        verdict = Permission.WAIT if state.jobs is None and facts.setup(state) else Permission.UNKNOWN
        obstacles.append(Obstacle(UNKNOWN, missing[0], why, verdict, jobmanagers | taskmanagers, acceptable=True))
        return GateFacts(names=names, obstacles=tuple(obstacles))
    unsteady = [job for job in facts.streaming_jobs(state) if not job.all_tasks_running and job.id not in wounded]
    obstacles += [
        Obstacle(
            UNSTEADY,
            job.name,
            f"it {facts.describe_activity(job)}{_stuck_note(job)}",
            Permission.WAIT,
            jobmanagers | taskmanagers,
            acceptable=True,
        )
        for job in unsteady
    ]
    obstacles += [
        *_leader_obstacles(state),
        *_job_obstacles(state),
        *_unmatched_obstacles(state),
        *_silent_obstacles(state),
    ]
    return GateFacts(
        names=names,
        obstacles=tuple(obstacles),
        budgets=tuple(_standby(state, jobmanagers)),
        # While a job moves, it may have slots in both places.
        pools=(_slots(state, Permission.WAIT if unsteady else Permission.REFUSE),),
        notes=_restart_notes(state),
    )


def _stuck_note(job: Job) -> str:
    """Add advice if waiting is unlikely to help."""
    since = f", for {format_duration(job.in_state_s)}"
    if job.state in ENDING_STATES and job.in_state_s >= (ENDING.warning or 0):
        step = "a restart of that task's TaskManager ends it, and restarts the other jobs there"
        return f"{since}: a task hangs. Take a thread dump; {step}"
    return f"{since}: see `{command('bdops why', job.id)}`" if job.in_state_s >= (STUCK.warning or 0) else ""


def _restart_notes(state: FlinkState) -> dict[str, str]:
    """Describe, for each server, the jobs that its stop affects."""
    on, leaders = holders(state), may_lead(state)
    hit: dict[str, list[Job]] = defaultdict(list)
    for job in facts.live_jobs(state):
        for name in leaders | on[job.id]:
            hit[name].append(job)
    again = "a sink that is not exactly-once repeats its later output"
    return {
        name: f"{format_list((job.name for job in jobs), 4)} may restart from the last checkpoint{_rewind_note(jobs)}, "
        f"and {again}"
        for name, jobs in hit.items()
    }


def _rewind_note(jobs: Collection[Job]) -> str:
    """Say how far back, if a long interval makes that far without breaking a rule."""
    age_s = max((facts.checkpoint_age_s(job) for job in jobs if facts.checkpoint_period_s(job)), default=0.0)
    return f" (up to {format_duration(age_s)} back)" if age_s >= (AGE.warning or 0) else ""


def _standby(state: FlinkState, jobmanagers: frozenset[str]) -> Iterator[Budget]:
    setup = facts.setup(state)
    if facts.live_jobs(state) and setup and setup.ha != "none":
        path = (setup.ha_place or "").partition("/")[2]
        setups = (
            jobmanager.setup for jobmanager in state.jobmanagers or () if jobmanager.setup and not jobmanager.cut_off
        )
        ready = sum(s.ha == setup.ha and (s.ha_place or "").partition("/")[2] == path for s in setups)
        # Stopping a JobManager that is not ready costs no redundancy.
        members = frozenset(o.name for o in state.jobmanagers or () if o.setup and not o.cut_off) & jobmanagers
        harm = f"{ready} of {len(state.jobmanagers or ())} can lead, and one must stay, or the jobs are stalled"
        yield Budget(NO_STANDBY, members | may_lead(state), ready - 1, harm, ("the JobManagers",), acceptable=True)


def _leader_obstacles(state: FlinkState) -> Iterator[Obstacle]:
    jobs = format_list((job.name for job in facts.live_jobs(state)), 4)
    without_ha = frozenset(
        jobmanager.name for jobmanager in state.jobmanagers or () if jobmanager.setup and jobmanager.setup.ha == "none"
    )
    if jobs and without_ha:
        harm = "HA is off, so they would be lost. Stop each with `bdops flink job stop` first"
        yield Obstacle(JOBS_LOST, jobs, harm, Permission.REFUSE, without_ha, acceptable=True)
    setup = facts.setup(state)
    has_standby = setup and setup.ha != "none" and len(facts.expected(state, JOBMANAGER)) > 1
    if jobs and setup and has_standby and (folder := unshared(state, setup.ha_storage or "")):
        harm = f"another JobManager finds them only if all hosts share {folder}. If they do, add it to shared_dirs"
        yield Obstacle(LOCAL_STATE, jobs, harm, Permission.UNKNOWN, may_lead(state), acceptable=True)
    for id in state.stuck_results or ():
        harm = f"its result would crash each new leader. First remove {facts.result_file(state, id)}"
        yield Obstacle(NO_TAKEOVER, f"failed job {id}", harm, Permission.REFUSE, may_lead(state), acceptable=True)


def _unmatched_obstacles(state: FlinkState) -> Iterator[Obstacle]:
    """A TaskManager that seems down may be working under an address that the inventory lacks."""
    busy = [
        o.id
        for o in facts.working_taskmanagers(state)
        if not o.instance and (o.slots is None or o.free_slots != o.slots)
    ]
    missing = facts.lost_taskmanagers(state).keys() - {taskmanager.instance for taskmanager in state.taskmanagers or ()}
    if busy and missing:
        harm = "the host of these tasks is unknown, and may be this one"
        yield Obstacle(UNKNOWN, format_list(busy, 3), harm, Permission.UNKNOWN, frozenset(missing), acceptable=True)


def _silent_obstacles(state: FlinkState) -> Iterator[Obstacle]:
    """Until Flink drops it, a TaskManager may wake from a long GC pause, and its jobs continue."""
    frail = {job.id: job for job in facts.live_jobs(state) if not _can_recover(state, job)}
    for taskmanager in state.taskmanagers or ():
        held = [job.name for job in _held_by(taskmanager, frail)]
        if taskmanager.instance and held and facts.is_silent(state, taskmanager):
            harm = (
                "its TaskManager sends no heartbeats but may recover, and a stop may lose the job or its state. "
                "Flink drops that TaskManager after `heartbeat.timeout`"
            )
            yield Obstacle(
                UNKNOWN, format_list(held, 3), harm, Permission.WAIT, frozenset({taskmanager.instance}), acceptable=True
            )


def _can_recover(state: FlinkState, job: Job) -> bool:
    saves = job.checkpoints is not None and job.checkpoints.interval_s is not None
    return saves and job.restarts is not False and not unshared_folder(state, job)


def _job_obstacles(state: FlinkState) -> Iterator[Obstacle]:
    on, leaders = holders(state), may_lead(state)
    for job in facts.live_jobs(state):
        hit = leaders | on[job.id]
        if job.checkpoints is None:
            harm = f"its checkpoints are unknown: {job.unread or 'not read'}"
            yield Obstacle(UNKNOWN, job.name, harm, Permission.UNKNOWN, hit, acceptable=True)
        elif job.checkpoints.interval_s is None:
            harm = "it is a batch job, and would do its work again" if job.batch else "it would lose its state"
            yield Obstacle(NO_CHECKPOINTS, job.name, harm, Permission.REFUSE, hit, acceptable=True)
        elif old := old_checkpoint(job):
            yield Obstacle(CHECKPOINT_OLD, job.name, old, Permission.WAIT, hit, acceptable=True)
        if job.checkpoints and (saving := job.checkpoints.saving):
            harm = f"it has been writing a savepoint for {format_duration(saving.age_s)}, and that would fail"
            yield Obstacle(SAVING, job.name, harm, Permission.WAIT, hit, acceptable=True)
        if folder := unshared_folder(state, job):
            harm = f"it can restore on another host only if all hosts share {folder}. If they do, add it to shared_dirs"
            yield Obstacle(LOCAL_STATE, job.name, harm, Permission.UNKNOWN, hit, acceptable=True)
        if job.restarts is False:
            harm = "it has no restart strategy, and would fail permanently"
            yield Obstacle(NO_RESTART, job.name, harm, Permission.REFUSE, frozenset(on[job.id]), acceptable=True)


def _slots(state: FlinkState, verdict: Permission) -> Pool:
    """A host may run several TaskManagers as one service, which stop together."""
    members = dict.fromkeys(facts.lost_taskmanagers(state), Member(capacity=0))
    for taskmanager in facts.working_taskmanagers(state):
        name = taskmanager.instance or taskmanager.id
        before = members.get(name, Member(capacity=0))
        if (
            taskmanager.slots is None
            or taskmanager.free_slots is None
            or before.capacity is None
            or before.load is None
        ):
            members[name] = Member(None, None)
        else:
            members[name] = Member(
                before.capacity + taskmanager.slots, before.load + taskmanager.slots - taskmanager.free_slots
            )
    return Pool(
        rule=NO_ROOM, name="TaskManagers", unit="slots", members=members, at_least=0, verdict=verdict, acceptable=True
    )
