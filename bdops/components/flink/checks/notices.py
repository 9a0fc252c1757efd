"""What is no alarm, and what an operator would point at: the ends of summaries that `why` shows. Pure."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator

from bdops.checks.engine import WORTH_A_LOOK, with_step
from bdops.components.flink import facts
from bdops.components.flink.checks import causes
from bdops.components.flink.checks.failures import advice, reason
from bdops.components.flink.state import FlinkState, Job, Vertex
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list, format_size, plural

Look = tuple[str, str]
"""What is seen, and what to do."""
LONG_S = 60
"""For what takes seconds when all is well: to start tasks, or to write a checkpoint."""
SETTLED_S = 600
"""By then records have come through a job, and it is more than a try."""
HOUR_S = 3600
LATELY_S = 6 * HOUR_S
"""What happened so long ago is still named, though it is no alarm."""
YEARS_S = 20 * 365 * facts.DAY_S
"""A watermark that is so old was made of seconds where Flink takes milliseconds."""
HUGE_STATE_BYTES = 100 << 30
OFTEN_FAILED, OFTEN_PERCENT = 5, 20
SOME_RECORDS = 1000
METASPACE_PERCENT, GC_PERCENT = 90, 25
NAMED_JOBS = 20
LAST_PERCENT = 10
"""So few tasks of a batch job that are left after an hour are stragglers."""
_WRITES = re.compile("sink|write|commit|compact|clean", re.IGNORECASE)
"""The parts of a sink are tasks that pass on little or nothing."""

STRAGGLERS = (
    "compare the records of that task's subtasks on the job's page: one with far more has a hot key. Else its thread "
    "dump shows what it waits for"
)
PART_ENDED = "a source that has finished reads no more. If its input has no end, its TaskManager's log says why it did"
NO_RESTARTS = (
    "the first error ends it for good: set `restart-strategy.type`, unless the job sets its own. "
    "Turn checkpoints on first, or each restart loses its state"
)
SILENT = "it has ended, was started anew, or stands still. Flink keeps it until `heartbeat.timeout`: see its log"
NO_JOB = (
    "slots come free some seconds after a job has ended. If they stay, a task of it hangs: see that TaskManager's "
    "thread dump, and restart it"
)
VERSIONS = "one cluster needs one version: a standby of another may not recover the jobs. Finish the upgrade"
OUTLIVES = (
    "it keeps its container, mostly for a client that never fetched the result. Ask its owner whether its program "
    "has more to do: a kill ends that too. If not, note the job's last checkpoint and error, which are forgotten with "
    "it, then `{kill}`"
)
NEVER_RAN = "the job's page Exceptions has why: give that stack to `bdops flink log FILE`. The earlier run goes on"
IN_TMP = "move `execution.checkpointing.dir` to storage that all hosts share: hosts and pods clear /tmp"
TWICE = "if they do the same, all is written twice: stop the wrong one with `bdops flink job stop ID`"
NO_CHECKPOINTS = (
    "set `execution.checkpointing.interval`. Without it a restart loses its state, and sinks that commit with a "
    "checkpoint (files, Hive, Iceberg, Paimon, Hudi) show no data. Nor does a Kafka source commit offsets by default, "
    "and a parallel CDC source waits for ever after its snapshot. "
    "Also set `state.checkpoints.dir` to shared storage: in the JobManager's heap, a state over 5 MB fails"
)
SAVEPOINT_WAITS = (
    "the job's page Checkpoints shows which subtask it waits for: backpressure, a sink that hangs, or large state. It "
    "goes on when the client has timed out: do not cancel the job meanwhile"
)
FAIL_OFTEN = "the job's page Checkpoints has the last ones with their reasons, and the JobManager's log all"
NEW_LEADER = (
    "if nobody started it then, a new leader recovered it: the log of the JobManager that led before says why it "
    "ended or lost the lead"
)
BEGAN_EMPTY = (
    "nothing, if it is new. Else no savepoint's path has reached it: `state.savepoints.dir` only says where they are "
    "written. Keep the earlier run's savepoint or last checkpoint, and see `bdops docs FLINK_NOT_RESTORED`"
)
RESCALED = "the adaptive scheduler restarts a job when slots come or go: the JobManager's log at that time tells"
TOLD_TO_STOP = (
    "if nobody restarted it, see who sent the signal: an evicted pod (`kubectl get events`), YARN's preemption, or "
    "the host's service manager"
)
NOTHING_READ = (
    "see whether its input has new records (`bdops kafka lag`), and where it starts: at `latest` it skips what is "
    "there. Else a filter or a format in that task drops all, or it cannot connect: its TaskManager's log tells"
)
NOTHING_PASSED = (
    "a filter or a join matches nothing, or a window has not closed yet: see that task's watermarks and its "
    "`numLateRecordsDropped` on the job's page"
)
_IDLE = "Set idleness only if that partition has no lag: what it sends later may be dropped as late"
NO_WATERMARK = (
    "nothing, if it works in processing time. In event time no window closes so. Mostly a partition or a subtask of "
    "the source is idle: set `withIdleness` (SQL: `table.exec.source.idle-timeout`). Else the source has no watermark "
    f"strategy. {_IDLE}"
)
OLD_WATERMARK = (
    "windows close so late, and state grows. If it moves, the job catches up (`bdops kafka lag`). If it stands, a "
    f"partition is stuck, or idle: see `withIdleness` (SQL: `table.exec.source.idle-timeout`). {_IDLE}"
)
IN_SECONDS = "its timestamps seem to be seconds or zero: Flink takes milliseconds since 1970"
EARLY_WATERMARK = (
    "a record with a wrong time makes all after it late: see `numLateRecordsDropped`. Whole hours are a time zone: "
    "SQL's TIMESTAMP without one only looks so, and drops nothing"
)
METASPACE = (
    "each job that was started leaves classes behind where a driver or a thread holds them. Restart the TaskManagers "
    "before it is full: their jobs go back to their last checkpoints, and without one lose their state. Move JDBC "
    "drivers to `lib/`, or raise `taskmanager.memory.jvm-metaspace.size`"
)
COLLECTS = (
    "its tasks stand still meanwhile, and it may miss heartbeats. Each TaskManager's page Metrics shows which it is. "
    "Keep large state in RocksDB, or give it more heap or fewer slots"
)


def of_each(state: FlinkState, jobs: Iterable[Job], looks: Callable[[FlinkState, Job], Iterable[Look]]) -> str:
    """One look for each thing to do: of the first job in full, and the others by name, so that `why JOB` finds it."""
    by_step: dict[str, dict[str, str]] = {}
    for job in jobs:
        for said, step in looks(state, job):
            by_step.setdefault(step, {}).setdefault(job.name, said)
    text = ""
    for step, seen in by_step.items():
        (name, said), *others = seen.items()
        also = f"; likewise {format_list((other for other, _ in others), NAMED_JOBS)}" if others else ""
        text += _worded(f"{name} {said}{also}", step)
    return text


def _worded(said: str, step: str) -> str:
    return with_step(WORTH_A_LOOK + said, " ".join(step.splitlines()))


def at_runs(state: FlinkState) -> str:
    """Jobs that are slow to start, run twice, or have ended after a long run."""
    return of_each(state, (*facts.live(state), *facts.last_runs(state.jobs or ()).values()), _run)


def _run(state: FlinkState, job: Job) -> Iterator[Look]:
    since = format_duration(job.in_state_s)
    if job.ended:
        ran_s = job.age_s - job.in_state_s
        # In a session with other jobs short ones come and go.
        notable = ran_s >= HOUR_S or (job.state == "FINISHED" and len(state.jobs or ()) == 1)
        if job.state in causes.ENDED_BY and not job.batch and notable and job.in_state_s <= LATELY_S:
            yield f"was {job.state} {since} ago, after a run of {format_duration(ran_s)}", causes.ENDED_BY[job.state]
        return
    waits = not job.tasks_running if job.batch else not job.whole
    left = job.tasks - job.tasks_finished
    if waits and job.in_state_s >= LONG_S:
        # That no slot is free is an alarm of FLINK_SLOTS.
        if (step := causes.for_stuck(state, job)) != causes.NO_SLOT or job.batch:
            yield f"{facts.doing(job)}, for {since} now", step
    elif stopping := causes.not_stopped(job):
        yield stopping, causes.NOT_STOPPED
    elif job.batch and job.in_state_s >= HOUR_S and 0 < 100 * left <= LAST_PERCENT * job.tasks:
        yield f"has {left} of its {job.tasks} tasks left after {since}", STRAGGLERS
    elif not job.batch and job.tasks_finished and job.in_state_s >= SETTLED_S:
        yield facts.doing(job), PART_ENDED
    for other in state.jobs or ():
        if other.name == job.name and other.state == "FAILED" and other.age_s < job.age_s and not other.is_drill:
            yield f"has a later start that failed {format_duration(other.in_state_s)} ago, {other.id}", NEVER_RAN
    same = [other.id for other in facts.live(state, job.name) if other.whole and not other.batch]
    if len(same) > 1 and job.in_state_s >= SETTLED_S:
        yield f"runs {len(same)} times: {format_list(same, 4)}", TWICE


def at_restarts(state: FlinkState) -> str:
    """Restarts that FLINK_JOB_RESTARTING does not count: those without an error, and those of batch jobs."""
    return of_each(state, facts.live(state), _restart)


def _restart(state: FlinkState, job: Job) -> Iterator[Look]:
    setup = facts.setup_of(state, job)
    if not job.batch and (job.restarts is False or (job.restarts is None and setup and not setup.restarts)):
        yield "has no restart strategy" + " from the cluster" * (job.restarts is None), NO_RESTARTS
    if job.failures is None:
        return
    lately = sorted((f for f in job.failures if f.age_s <= LATELY_S), key=lambda f: f.age_s)
    restored = job.checkpoints.restored if job.checkpoints else None
    if lately:
        last, ago = lately[0], format_duration(lately[0].age_s)
        if last.planned:
            times = sum(f.planned for f in lately)
            again = f" ({times} times in {format_duration(LATELY_S)})" * (times > 1)
            where = f"the TaskManager {last.taskmanager}" if last.taskmanager else "a TaskManager"
            yield f"restarted {ago} ago, because {where} was told to stop{again}", TOLD_TO_STOP
        elif job.batch:
            step = advice(reason(last), last) or "give the stack of the job's page Exceptions to `bdops flink log FILE`"
            yield f"has run tasks again after {plural(len(lately), 'error')}, the last {ago} ago: {reason(last)}", step
    elif restored and not restored.is_savepoint and job.age_s <= HOUR_S:
        yield f"began {format_duration(job.age_s)} ago from checkpoint {restored.id}", NEW_LEADER
    elif job.whole and job.in_state_s <= HOUR_S <= job.age_s - job.in_state_s:
        yield f"began to run anew {format_duration(job.in_state_s)} ago, and no error is told", RESCALED


def at_starts(state: FlinkState) -> str:
    """Young jobs that have restored nothing. A cluster that was made anew knows of no run before them."""
    return of_each(state, facts.streaming(state), _start)


def _start(state: FlinkState, job: Job) -> Iterator[Look]:
    found = job.checkpoints
    if found and found.interval_s is not None and not found.restored and job.whole and LONG_S <= job.age_s <= HOUR_S:
        yield f"began {format_duration(job.age_s)} ago without state", BEGAN_EMPTY


def at_checkpoints(state: FlinkState) -> str:
    """Jobs without checkpoints, and those of which many fail."""
    return of_each(state, facts.streaming(state), _checkpoints)


def _checkpoints(state: FlinkState, job: Job) -> Iterator[Look]:
    found = job.checkpoints
    if found is None:
        return
    if found.interval_s is None and job.age_s >= SETTLED_S:
        yield "writes no checkpoints", NO_CHECKPOINTS
    failed, begun, last = found.count_failed or 0, found.count_begun or 0, found.failed
    if last and "suspending" in (last.error or ""):  # a restart has ended it
        return
    if failed >= OFTEN_FAILED and 100 * failed >= OFTEN_PERCENT * begun and last and last.age_s <= LATELY_S:
        said = f"has lost {failed} of its {begun} checkpoints, the last {format_duration(last.age_s)} ago"
        yield said + f": {last.error}" * bool(last.error), advice(last.error or "") or FAIL_OFTEN


def at_folders(state: FlinkState) -> str:
    """Checkpoints in /tmp."""
    return of_each(state, facts.streaming(state), _folder)


def _folder(state: FlinkState, job: Job) -> Iterator[Look]:
    done = job.checkpoints.completed if job.checkpoints else None
    if done and re.match(r"(file:)?/+tmp/", done.path or ""):
        yield f"has its last checkpoint in {done.path}", IN_TMP


def at_durations(state: FlinkState) -> str:
    """Checkpoints and savepoints that are far from their timeout, and long or large."""
    return of_each(state, facts.streaming(state), _durations)


def _durations(state: FlinkState, job: Job) -> Iterator[Look]:
    found = job.checkpoints
    if found is None:
        return
    step = causes.for_slow_checkpoint(job) or "the job's page Checkpoints shows which subtask takes the time"
    if (saving := found.saving) and saving.age_s >= LONG_S:
        yield f"has been writing a savepoint for {format_duration(saving.age_s)}{_late(saving.late)}", SAVEPOINT_WAITS
    elif (running := found.running) and running.late:
        yield f"has been writing a checkpoint for {format_duration(running.age_s)}{_late(running.late)}", step
    elif done := found.completed:
        took_s, size = done.took_s or 0, done.size_bytes or 0
        if took_s >= max(LONG_S, (found.interval_s or 0) / 2) or size >= HUGE_STATE_BYTES:
            of = f" of {format_size(size)}" if size else ""
            yield f"took {format_duration(took_s)} for its last checkpoint{of}", step


def _late(late: str | None) -> str:
    return f"; late are {late}" if late else ""


def at_flow(state: FlinkState) -> str:
    """Jobs that run, and whose records or watermarks do not come through, or only just."""
    return of_each(state, (job for job in facts.streaming(state) if job.whole), _flow)


def _flow(state: FlinkState, job: Job) -> Iterator[Look]:
    if full := causes.for_full(job):
        yield f"is at its limit: {full[0]}", full[1]
    elif job.pressure and causes.is_pressed(job):
        said = f"has {job.pressure.percent:.0f} % backpressure"
        busiest = f", and the busiest task is {job.pressure.busiest}" if job.pressure.busiest else ""
        yield said + busiest, "it passes if the job only catches up. Else see the thread dump of its busiest task"
    # Those behind the first task that stands only wait for it.
    settled = (vertex for vertex in job.vertices or () if vertex.running_s >= SETTLED_S)
    if first := next(filter(None, (_watermark(vertex) or _records(vertex) for vertex in settled)), None):
        yield first


def _watermark(vertex: Vertex) -> Look | None:
    if vertex.no_watermark and vertex.read and not vertex.written:
        return f"has no watermark at a subtask of {vertex.name}", NO_WATERMARK
    if (age := vertex.watermark_age_s) is None:
        return None
    if age.least <= -HOUR_S:
        return f"has a watermark {format_duration(-age.least)} in the future at {vertex.name}", EARLY_WATERMARK
    if age.most >= HOUR_S:
        said = f"has a watermark that is {format_duration(age.most)} behind at {vertex.name}"
        return said, IN_SECONDS if age.most >= YEARS_S else OLD_WATERMARK
    return None


def _records(vertex: Vertex) -> Look | None:
    if not vertex.feeds or vertex.written != 0 or vertex.read is None or _WRITES.search(vertex.name):
        return None
    span = format_duration(vertex.running_s)
    if vertex.name.startswith("Source"):
        return f"has had no record from {vertex.name} in {span}", NOTHING_READ
    if vertex.read >= SOME_RECORDS:
        return f"has passed on none of {vertex.read:,} records at {vertex.name} in {span}", NOTHING_PASSED
    return None


def at_versions(state: FlinkState) -> str:
    """JobManagers of one cluster in several minor versions. On YARN each application brings its own."""
    versions = sorted({jobmanager.version for jobmanager in state.jobmanagers or () if jobmanager.version})
    if state.on_yarn or len({tuple(version.split(".")[:2]) for version in versions}) < 2:
        return ""
    return _worded(f"the JobManagers run {format_list(versions)}", VERSIONS)


def at_taskmanagers(state: FlinkState) -> str:
    """Those that are silent though none of the inventory is lost, slots of no job, and memory that runs out."""
    said = ""
    if silent := [taskmanager.id for taskmanager in state.taskmanagers or () if facts.is_silent(state, taskmanager)]:
        said += _worded(f"no heartbeat comes from {format_list(silent, 4)}", SILENT)
    used = [one.host or one.id for one in facts.working(state) if (one.free_slots or 0) < (one.slots or 0)]
    told = all(one.free_slots is not None for one in facts.working(state))
    if used and told and state.jobs is not None and all(job.ended and job.in_state_s >= LONG_S for job in state.jobs):
        said += _worded(f"no job runs, and slots are in use on {format_list(used, 4)}", NO_JOB)
    return said + _at_jvms(state)


def _at_jvms(state: FlinkState) -> str:
    if (jvms := state.jvms) is None:
        return ""
    said = ""
    if (jvms.metaspace_percent or 0) >= METASPACE_PERCENT:
        said += _worded(f"the Metaspace of a TaskManager is {jvms.metaspace_percent:.0f} % full", METASPACE)
    if (jvms.gc_percent or 0) >= GC_PERCENT:
        said += _worded(f"a TaskManager spends {jvms.gc_percent:.0f} % of its time collecting garbage", COLLECTS)
    return said


def outliving(state: FlinkState) -> Iterator[Look]:
    """The applications on YARN that are there for one program, and whose jobs have all ended a while ago."""
    for one in (state.jobmanagers or ()) if state.on_yarn else ():
        jobs = [job for job in state.jobs or () if job.jobmanager == one.name]
        named = re.findall(r"application_\d+_\d+", one.name)
        if not (named and jobs and one.setup and one.setup.dedicated and all(job.ended for job in jobs)):
            continue
        if (idle_s := min(job.in_state_s for job in jobs)) >= SETTLED_S:
            said = f"{one.name} still runs in YARN, {format_duration(idle_s)} after its last job ended"
            yield said, OUTLIVES.format(kill=command("bdops yarn kill", named[-1]))
