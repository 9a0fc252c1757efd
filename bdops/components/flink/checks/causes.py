"""What to do about a job that is stuck, slow or held back, by what the state shows of it. Pure."""

from __future__ import annotations

from bdops.components.flink import facts
from bdops.components.flink.state import FlinkState, Job, Vertex
from bdops.core.units import format_duration

ENDS = ("CANCELLING", "FAILING")
HIGH_PERCENT = 50
"""From so much backpressure on Flink calls it high."""
FULL_PERCENT, SKEW_TIMES = 90, 3
"""A subtask that is so busy can do no more. The work is uneven where another has less than a third of that."""
LARGE_STATE_BYTES = 1 << 30
STOP_S = 60
"""After its last savepoint a job ends within seconds."""
HANGS = (
    "a task does not end: the thread dump of its TaskManager shows where. After `task.cancellation.timeout`, unless "
    "that is 0, Flink ends that TaskManager. Its other jobs restart then"
)
STUCK_IN = {
    **dict.fromkeys(ENDS, HANGS),
    "INITIALIZING": "the JobManager still sets it up: it reads the savepoint or checkpoint, or waits for that storage. "
    "Its log and its thread dump show which. Do not start it a second time",
    "RESTARTING": "FLINK_JOB_RESTARTING has its error, and FLINK_SLOTS says whether it has room. It can write no "
    "savepoint now: before a cancel see that its checkpoints are kept",
    "SUSPENDED": "its JobManager has lost the lead, and the next leader recovers it: see `bdops flink status`, and "
    "`bdops zk status` for their ZooKeeper. Do not start it a second time",
}
"""For a job that is there and does not run. To start it would make two."""
TASKS_WAIT = (
    "its tasks wait for slots (FLINK_SLOTS; on YARN `bdops yarn queues`), or restore their state: the log of their "
    "TaskManager shows how far. A restart begins that anew"
)
OPENING = (
    "its tasks have their slots. They restore their state, or wait in `open()` for a database or a broker: the thread "
    "dump of their TaskManager shows which. A restart begins that anew"
)
DEPLOYING = (
    "its tasks have their slots, and fetch the job's jar: their TaskManager's log shows whether it reaches the "
    "JobManager's `blob.server.port` and the storage of HA. Its thread dump shows where it waits"
)
NONE_COMES = (
    "this cluster gets TaskManagers as it needs them, and too few have come: see the pods that are Pending "
    "(`kubectl describe pod`), or the queue (`bdops yarn queues`).\n"
    "If they start and do not register, their log says why"
)
NO_SLOT = "its tasks wait for slots, and none is free: `bdops flink status` shows which job uses them"
SLOTS_DO_NOT_FIT = (
    "slots are free, and it does not get them: it needs more than there are (each slot sharing group has its own), or "
    "larger ones. The JobManager's log says what it asks for"
)
ENDED_BY = {
    "FINISHED": "it was stopped with a savepoint, or all its sources came to their end (a file, a bounded offset): "
    "search the JobManager's log for `stop-with-savepoint`",
    "CANCELED": "a person or a tool cancelled it: the JobManager's log has when. Its checkpoints went with it, unless "
    "they are set to RETAIN_ON_CANCELLATION",
}
SKEWED = (
    "the work is uneven, so more slots will hardly help. Behind a keyBy it is a hot key: aggregate in two steps, or "
    "split that key.\nAt a source: too few or uneven partitions. Equal records on each: a slow host"
)
SATURATED = (
    "all its subtasks are busy: its thread dump or flame graph shows with what. Where it waits for a database or a "
    "service, look there. Else give it more: `bdops flink job upgrade JOB --parallelism N`"
)
ALONE = (
    "its thread dump shows what it is busy with. A higher parallelism helps only if that task can have one: not "
    "windowAll, a global aggregate, or a source with one partition or one binlog"
)
NOT_THE_BUSIEST = (
    "the task that was busiest over the whole run is not busy now. On the job's page follow the backpressure to the "
    "first task that has none: its thread dump shows what it waits for"
)
NOT_STOPPED = (
    "the savepoint is whole: keep its path. A task does not end, mostly a source that does not stop or a sink that "
    "commits: see its thread dump. After a cancel the job can start from that savepoint"
)
PRESSED_CHECKPOINT = (
    "its barriers wait behind records: end the backpressure at the busiest task, or set "
    "`execution.checkpointing.unaligned.enabled`. Savepoints are always aligned"
)
LARGE_CHECKPOINT = (
    "its state is large: use incremental checkpoints (RocksDB), or raise `execution.checkpointing.timeout`.\n"
    "The job's page Checkpoints shows whose state it is. State that only grows lacks a TTL (`table.exec.state.ttl` "
    "in SQL), or waits for a watermark. "
    "Ask its owner first: a TTL deletes state and can change results. Older savepoints may not restore with it"
)
SMALL_CHECKPOINT = (
    "its state is small, and it has no backpressure now. See the late subtask on the job's page Checkpoints: a long "
    "sync part is a sink that flushes, a long async part slow storage.\n"
    "A long start delay is a task that blocks, or backpressure that comes and goes"
)


def for_stuck(state: FlinkState, job: Job) -> str:
    """For a job that does not run all its tasks."""
    if job.state in STUCK_IN:
        return STUCK_IN[job.state]
    if job.tasks_waiting or job.state == "CREATED":
        if state.on_yarn or ((setup := facts.setup(state)) and setup.elastic):
            return NONE_COMES
        return SLOTS_DO_NOT_FIT if any(one.free_slots for one in facts.working(state)) else NO_SLOT
    return DEPLOYING if job.tasks_deploying else OPENING if job.tasks_initializing else TASKS_WAIT


def is_pressed(job: Job) -> bool:
    return job.pressure is not None and job.pressure.percent >= HIGH_PERCENT


def for_slow_checkpoint(job: Job) -> str | None:
    """None where the state does not tell the usual causes apart."""
    if is_pressed(job):
        return PRESSED_CHECKPOINT
    done = job.checkpoints.completed if job.checkpoints else None
    if done is None or done.size_bytes is None:
        return None
    if done.size_bytes >= LARGE_STATE_BYTES:
        return LARGE_CHECKPOINT
    return SMALL_CHECKPOINT if job.pressure else None


def not_stopped(job: Job) -> str | None:
    """That a job still runs after the savepoint of its stop, in words; None where it has none, or has gone on since."""
    last = job.checkpoints.savepoint if job.checkpoints else None
    if last is None or not last.final or last.age_s > min(job.in_state_s, facts.unsaved_s(job)):
        return None
    if (since_s := last.age_s - (last.took_s or 0)) < STOP_S:
        return None
    return f"has not ended {format_duration(since_s)} after the savepoint of its stop, {last.path or last.id}"


def for_backpressure(job: Job) -> str | None:
    """None where the subtasks were not asked."""
    if full := for_full(job):
        return full[1]
    busiest = job.pressure.busiest if job.pressure else None
    now = next((vertex.busy_percent for vertex in job.vertices or () if vertex.name == busiest), None)
    return NOT_THE_BUSIEST if now and now.most < HIGH_PERCENT else None


def for_full(job: Job) -> tuple[str, str] | None:
    """What a job's task with a subtask that can do no more shows, and what to do; None without one."""
    return next(filter(None, map(_full, job.vertices or ())), None)


def _full(vertex: Vertex) -> tuple[str, str] | None:
    busy = vertex.busy_percent
    if busy is None or busy.most < FULL_PERCENT:
        return None
    if vertex.parallelism == 1:
        return f"the only subtask of {vertex.name} is {busy.most:.0f} % busy", ALONE
    if busy.least * SKEW_TIMES < busy.most:
        return f"one subtask of {vertex.name} is {busy.most:.0f} % busy, and another {busy.least:.0f} %", SKEWED
    return f"each subtask of {vertex.name} is {busy.least:.0f} % busy or more", SATURATED
