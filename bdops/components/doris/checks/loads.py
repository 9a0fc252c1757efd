"""Do loads succeed and become visible, do routine loads run, and is there room in the quotas?"""

from __future__ import annotations

import re
from collections.abc import Container, Iterator
from itertools import islice

from bdops.checks.engine import with_step
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import (
    LONG_OPEN_S,
    SEND_AGAIN,
    first_looks,
    for_error,
    for_failure,
    in_lines,
    in_one_line,
    load_in_the_way,
    wait_for_each_other,
    with_looks,
)
from bdops.components.doris.checks.notices import still_heartbeats
from bdops.components.doris.client.quoting import identifier, literal
from bdops.components.doris.state import DorisState, Loads, OpenLoad, RoutineLoad
from bdops.core.units import format_duration, format_list, format_size, plural

BY_HAND = "pauses routine load job"
"""In the reason of one that somebody has paused, after the user's name."""
THEN_RESUME = "Then `RESUME ROUTINE LOAD FOR database.job`."
CANCELLED_S = 24 * 3600
MUCH_LAG = 1_000_000
SOME_LAG = 10_000
SLOW_PUBLISH_S = 60
"""Twice the default of `publish_version_timeout_second`."""
FEW_FAILED = 5
"""Fewer loads or tasks that fail may be one person's tries."""
UNKNOWN_PAUSE = (
    "`SHOW ROUTINE LOAD FOR database.job` has more in `OtherMsg` and `ErrorLogUrls`. Look for its id in the master's "
    "fe.log, and in be.WARNING of the BEs."
)
LOST_REASON = (
    "has the master changed or restarted since the pause? Older releases then lose the reason, and the job does not "
    "resume by itself.\nLook for its id in fe.log of the FE that was master then: a person may have paused it."
)
NO_RESUME = "While a BE is down, Doris may resume no job by itself (`max_tolerable_backend_down_num`): start {dead}."
MAKE_ANEW = "a job that was cancelled cannot be resumed: most often its table was dropped or replaced. Make it anew"
FROM_PROGRESS = (
    "from `Progress` in `SHOW ALL ROUTINE LOAD FOR database.job`: add 1 to each number, and write 0 for OFFSET_ZERO. "
    "OFFSET_END would skip records now: ask Kafka for the offset at the old job's start"
)
ONLY_THOSE = (
    "Such a job reads only the partitions that it names: add any that the topic has got since, and make it anew when "
    "the topic gets more"
)
FEW_PARTITIONS = 32
"""The offsets of more would fill the screen."""
NO_BACKEND = (
    "If `BeId` is -1 for long, the master hands out none: compare the tasks of all jobs with "
    "`max_routine_load_task_num_per_be`, see DORIS_QUOTA, and look for `RoutineLoadTaskScheduler` in its fe.log"
)
NO_TASK_BEGINS = f"is it new? Else `SHOW ROUTINE LOAD TASK WHERE JobName = 'job'` lists its tasks. {NO_BACKEND}"
GIVE_OFFSETS = (
    "Then pause it, give it `kafka_partitions`, and `kafka_offsets` as numbers, with `ALTER ROUTINE LOAD`, and "
    "resume it. Records before those offsets are skipped, and any that the table has already come twice"
)
AT_THE_END = f"`Progress` in `SHOW ROUTINE LOAD` still OFFSET_END? {GIVE_OFFSETS}"
STAYS_AT_THE_END = f"has its topic got records since the job was made? {GIVE_OFFSETS}"
NEVER_READ = f"is its topic empty? Else, is {AT_THE_END}. Without OFFSET_END, be.WARNING has the error of its tasks"
NO_TASK_ENDS = (
    "`SHOW ROUTINE LOAD TASK WHERE JobName = 'job'` names the BEs of its tasks, and their be.WARNING has the error. "
    f"Each BE must reach every broker by the name that it advertises. {NO_BACKEND}"
)
PAST_THE_END = (
    "does `Progress` in `SHOW ROUTINE LOAD` move? Then the FE only knows an old end. Else the offset was mistyped, or "
    "the topic was made anew: PAUSE, set `kafka_partitions` and `kafka_offsets` by ALTER ROUTINE LOAD, and RESUME. "
    "Rows can then come twice"
)
LAGS = (
    "does `Lag` in `SHOW ROUTINE LOAD` fall? If not, raise `desired_concurrent_number`, up to the topic's partitions, "
    "and `max_batch_size`. Tasks that fail are in DORIS_LOADS_FAILING"
)
ON_A_DEAD_BACKEND = (
    "Start that first (DORIS_BE_DOWN). Do only some partitions lag in `SHOW ROUTINE LOAD`? An old release may leave "
    "their tasks on a dead BE: see `BeId` in `SHOW ROUTINE LOAD TASK WHERE JobName = 'job'`"
)
RESUME_IN_TIME = "`RESUME ROUTINE LOAD FOR database.job`, before Kafka deletes what it has not read"
NO_ROWS = (
    "do rows not arrive? `Statistic` in `SHOW ROUTINE LOAD` counts those that were unselected or wrong, and `Progress` "
    "has the partitions that it reads. Was its topic changed, or made anew? Then it may wait for the old one's "
    "offsets. A table with a UNIQUE or AGGREGATE KEY merges the rows of a key. A quiet topic aborts tasks too"
)
IF_A_BROKER_LOAD = (
    "Is it a broker load? Then see whether `ScannedRows` rises in `SHOW LOAD`. If not, read be.WARNING of its "
    "`Unfinished backends`. Old releases also hang on a table that has no partitions yet (`SHOW PARTITIONS`)"
)
SECOND_PHASE = (
    "its writer, often a Flink job, commits it at its next checkpoint: see whether those succeed. If it is aborted or "
    "runs out of time (`stream_load_default_precommit_timeout_second`), its rows are lost"
)
UNKNOWN_FAILURE = (
    "`SHOW TRANSACTION FROM database WHERE label = 'label'` names the server that led the load. Look for the label in "
    "its log, and for the load's id in be.WARNING of the BEs"
)
BAD_ROWS = re.compile(r"DATA_QUALITY_ERROR|too many filtered rows|ETL_QUALITY_UNSATISFIED|quality not good enough")
MISSES_A_REPLICA = re.compile(r"-215\b|few replicas|replica num|failed to get tablet|TABLET_MISSING")
MOVED_AWAY = (
    "Doris is moving tablets, and may have dropped a replica under these loads. Is their tablet in `SHOW PROC "
    f"'/cluster_balance/history_tablets'`? Then a new try should work.\n{SEND_AGAIN}.\n"
    "`disable_balance` on the master holds the balance while long loads run: turn it back afterwards"
)
TIMED_OUT = re.compile(r"time ?out|timed out", re.IGNORECASE)
WITHIN_DORIS = re.compile(r"brpc|\[E1008\]|RPC call is timed out|add batch|tablet writer|lock timeout")
"""Rows were on their way to a BE, or waited for a lock, so their source is not what timed out."""
NO_KAFKA = (
    "Does `abortedTaskNum` in `SHOW ROUTINE LOAD` rise? Then see whether the FEs and BEs reach Kafka. While they do "
    "not, `PAUSE ROUTINE LOAD`: older releases keep making tasks, which can starve queries. Resume it before Kafka "
    "deletes what it has not read"
)
NOT_PUBLISHED = (
    "no BE is down. `SHOW PROC '/tasks'` shows which BE has PUBLISH_VERSION left: look for the transaction's id in its "
    "be.WARNING. Do not load the rows again: they may come twice.\n"
    "Keep their source until they are visible.\n"
    "Does a BE keep the task, and log no error? It may wait for a disk or a tablet's lock: take `pstack` of that BE, "
    "and give it to `bdops doris log`. A tablet with thousands of rowsets holds its lock for long.\n"
    "If no BE has that task, look for the id in the master's fe.log. Does that name a tablet? "
    "`SHOW TABLET id` leads to its replicas: a majority of them needs all earlier versions"
)
AFTER_UPGRADE = (
    "Did it begin with an upgrade to 2.0? Tablets that 1.2 has restored carry the wrong partition id (issue 37076)"
)
OPEN_LOADS = (
    "`SHOW PROC '/transactions/DBID/running'` shows the open loads. COMMITTED: see DORIS_LOADS_STUCK. PRECOMMITTED: a "
    "Flink job has left them. PREPARE: many small loads, so batch them.\n"
    "Each task of a routine load needs one too: run fewer, or raise `max_running_txn_num_per_db`. A database with "
    "a limit of its own needs `ALTER DATABASE name SET TRANSACTION QUOTA`"
)
AT_THE_LIMIT = {"data": "loads are", "replica": "new tables and partitions are", "transaction": "new loads are"}


def _commits(state: DorisState, limits: Limits) -> Verdict:
    dead = tuple(name for be in state.backends or () if not be.alive and be.tablets for name in be.blames)
    ages = {commit: max(0.0, (state.taken_at - commit.committed_at).total_seconds()) for commit in state.commits or ()}
    findings = []
    for one, age_s in sorted(ages.items(), key=lambda pair: -pair[1]):
        if (severity := limits["age"].severity(age_s)) is not Severity.OK:
            detail = (
                f"{plural(one.waiting, 'load')} committed and not visible, the oldest for {format_duration(age_s)}: "
                f"transaction {one.transaction} ({one.label})"
            )
            findings.append(Finding(one.database, severity, detail + (f": {one.error}" if one.error else ""), dead))
    summary = f"loads do not become visible in {plural(len(findings), 'database')}"
    metric = limits["age"].metric(round(max(ages.values(), default=0)))
    is_whole = state.backends and not facts.dead_backends(state)
    is_before_2 = all(() < facts.release(be) < (2, 0) for be in state.backends or ())
    steps = (*_holds_up_commits(state, findings), NOT_PUBLISHED, *(() if is_before_2 else (AFTER_UPGRADE,)))
    hint = in_lines(steps) if is_whole else None
    slow = [
        f"{one.database} has {plural(one.waiting, 'load')} committed and not visible, the oldest for "
        f"{format_duration(age_s)}. `SHOW PROC '/tasks'` shows which BE is behind with PUBLISH_VERSION"
        for one, age_s in ages.items()
        if age_s >= SLOW_PUBLISH_S
    ]
    good = with_looks("no load waits long to become visible", first_looks(slow))
    return Verdict(summary if findings else good, tuple(findings), (metric,), hint=hint)


def _holds_up_commits(state: DorisState, findings: list[Finding]) -> Iterator[str]:
    """What the state shows of the usual causes."""
    yield from filter(None, (wait_for_each_other(state, found.object) for found in findings))
    yield from filter(None, (for_error(found.detail) for found in findings))
    if silent := [be.name for be, _ in facts.overdue_reports(state)]:
        yield f"no reports come from {format_list(silent, 3)}, which may not reach the master: see DORIS_BE_DOWN"
    for db in state.databases or ():
        behind = db.counts.get("VersionIncomplete", 0) + db.counts.get(facts.LOST, 0)
        if behind and any(found.object == db.name for found in findings):
            yield f"replicas miss versions in {plural(behind, 'tablet')} of {db.name}: see DORIS_TABLETS_UNHEALTHY"


def _failing(state: DorisState, limits: Limits) -> Verdict:
    read = [load for load in state.loads or () if load.done is not None]
    if state.loads and not read:
        return Verdict("not known: there was no time to ask; give it a longer --timeout", severity=Severity.UNKNOWN)
    shares = {one: 100 * one.failed / (one.failed + (one.done or 0)) for one in read if one.failed >= FEW_FAILED}
    wrong = {one: how for one, share in shares.items() if (how := limits["failed"].severity(share)) is not Severity.OK}
    findings = tuple(Finding(one.database, how, _failures(one), _missed(state, one)) for one, how in wrong.items())
    dead = any(found.blames for found in findings)
    failed, done = sum(one.failed for one in read), sum(one.done or 0 for one in read)
    window = format_duration(facts.LOADS_WINDOW.total_seconds())
    summary = f"{failed:,} of {plural(failed + done, 'load')} failed in the last {window}"
    if unread := len(state.loads or ()) - len(read):
        summary += f"; no time to ask for {plural(unread, 'database')}"
    summary = with_looks(summary, islice(_of_note(state, read, wrong), 3))
    steps = [for_failure(one.reason, otherwise=UNKNOWN_FAILURE) for one in wrong]
    moved = not dead and any(move.state == "FINISHED" for move in state.moves or ())
    if moved and any(MISSES_A_REPLICA.search(one.reason or "") for one in wrong):
        steps.insert(0, MOVED_AWAY)
    hint = in_lines(steps if dead else (*filter(None, (_timed_out_tasks(state, one) for one in wrong)), *steps))
    metrics = (limits["failed"].metric(round(max(shares.values(), default=0))),)
    if unread and not findings:
        return Verdict(summary, (), metrics, severity=Severity.UNKNOWN, hint="Run the check with a longer --timeout")
    return Verdict(summary, findings, metrics, hint=hint)


def _missed(state: DorisState, loads: Loads) -> tuple[str, ...]:
    """The dead BEs that may be why these loads fail: not for bad rows, and none that was still heard afterwards."""
    dead = () if BAD_ROWS.search(loads.reason or "") else facts.dead_backends(state)
    gone = (be for be in dead if not (be.heard_at and loads.failed_at and be.heard_at > loads.failed_at))
    return tuple(name for be in gone for name in be.blames)


def _timed_out_tasks(state: DorisState, loads: Loads) -> str | None:
    """Each task of a routine load is a load. A job that cannot ask Kafka may still run, and tell no lag."""
    running = (job for job in state.routine_loads or () if not job.paused and not job.cancelled_at)
    names = [job.name for job in running if job.name.startswith(f"{loads.database}.") and job.aborted != 0]
    if not names or not TIMED_OUT.search(loads.reason or "") or WITHIN_DORIS.search(loads.reason or ""):
        return None
    return f"they may be tasks of a routine load: {format_list(names, 3)}.\n{NO_KAFKA}"


def _of_note(state: DorisState, loads: list[Loads], alarmed: Container[Loads]) -> Iterator[str]:
    for one in sorted(loads, key=lambda one: -one.failed):
        if one.failed and one not in alarmed:
            step = in_one_line(for_failure(one.reason, otherwise=UNKNOWN_FAILURE))
            yield with_step(f"in {one.database} {_failures(one)}", step)
        if (load := one.oldest_open) and facts.age_s(state, load.began_at) >= LONG_OPEN_S:
            yield still_open(state, one.database, load)


def still_open(state: DorisState, database: str, load: OpenLoad) -> str:
    """Of a load that is not committed."""
    age = format_duration(facts.age_s(state, load.began_at))
    said = f"the load {load.label} of {database} is {load.status} for {age}"
    which = f"{identifier(database)} WHERE label = {literal(load.label)}"
    look = UNKNOWN_FAILURE.replace("database WHERE label = 'label'", which)
    return with_step(said, SECOND_PHASE if load.status == "PRECOMMITTED" else f"{look}. {IF_A_BROKER_LOAD}")


def _for_lag(state: DorisState) -> str:
    """A dead BE comes first, and more tasks do not make up for it."""
    dead = [be.name for be in facts.dead_backends(state)]
    return f"a BE is down: {format_list(dead, 3)}. {ON_A_DEAD_BACKEND}" if dead else LAGS


def _make_anew(load: RoutineLoad) -> str:
    """OFFSET_END would be a later record now, so it is not handed on."""
    if not 0 < len(load.offsets) <= FEW_PARTITIONS or load.at_end:
        return f"{MAKE_ANEW}, {FROM_PROGRESS}. {ONLY_THOSE}"
    partitions, offsets = (",".join(map(str, column)) for column in zip(*load.offsets, strict=True))
    begin = f'"kafka_partitions" = "{partitions}", "kafka_offsets" = "{offsets}"'
    return f"{MAKE_ANEW}. To go on where {load.name} ended: `{begin}`. {ONLY_THOSE}"


def stays_at_the_end(load: RoutineLoad) -> bool:
    """It was to begin at the end of its topic, and has read nothing since."""
    return 0 < load.at_end == len(load.offsets)


def how_it_reads(state: DorisState, load: RoutineLoad) -> str:
    """How a routine load stands and what to do, in one line."""
    if load.paused or load.cancelled_at:
        said = f"{load.name} is {'cancelled' if load.cancelled_at else 'paused'}: {load.reason or 'it tells no reason'}"
        return with_step(said, _make_anew(load) if load.cancelled_at else RESUME_IN_TIME)
    lag = "does not tell its lag" if load.lag is None else f"has {load.lag:,} records to read"
    said = f"{load.name} {lag}" + (f", and its last error was: {load.error}" if load.error else "")
    step = _for_lag(state) if load.lag else NO_ROWS
    if stays_at_the_end(load) and not load.error:
        said = f"{load.name} has read nothing, and is still at OFFSET_END in {plural(load.at_end, 'partition')}"
        step = f"{STAYS_AT_THE_END}. If that does not help: {NO_TASK_ENDS}"
    elif load.past_the_end and not load.lag and not load.error:
        said = f"{load.name} has an offset past the end of partition {format_list(map(str, load.past_the_end), 3)}"
        step = PAST_THE_END
    elif _mostly_aborts(load):
        said, step = f"{said}; {load.aborted:,} of its tasks were aborted, {load.committed:,} committed", NO_TASK_ENDS
    elif _never_read(load):
        ended = f"all {load.aborted:,} of its tasks were aborted" if load.aborted else "none of its tasks has ended"
        said = f"{said}; {ended}"
        tasks = NO_TASK_ENDS if load.aborted else NO_TASK_BEGINS
        step = NEVER_READ if load.lag is None else f"{tasks}. Is {AT_THE_END}"
    return with_step(said, in_one_line(for_failure(load.error, otherwise=step)))


def _mostly_aborts(load: RoutineLoad) -> bool:
    """The tasks of a quiet topic are aborted too, but that has no lag."""
    return (load.lag or 0) >= SOME_LAG and load.committed is not None and (load.aborted or 0) > load.committed


def _never_read(load: RoutineLoad) -> bool:
    """No task was committed, and it is not known that the topic is quiet."""
    if load.committed != 0:
        return False
    return (load.aborted or 0) >= FEW_FAILED if load.lag is None else load.lag > 0


def _stands_out(load: RoutineLoad) -> bool:
    if load.paused or load.cancelled_at:
        return False
    # A job that reads overtakes the end that the FE has cached, so that alone is no sign.
    if stays_at_the_end(load) or _never_read(load) or (load.past_the_end and not load.committed):
        return True
    return bool(load.lag and (load.error or load.lag >= MUCH_LAG or _mostly_aborts(load)))


def _failures(loads: Loads) -> str:
    count = f"{loads.failed:,} of {plural(loads.failed + (loads.done or 0), 'load')}"
    example = f", such as {loads.label}" if loads.label else ""
    return f"{count} failed{example}: {loads.reason or 'it tells no reason'}"


def _routine_loads(state: DorisState, limits: Limits) -> Verdict | None:
    jobs = [load for load in state.routine_loads or () if facts.age_s(state, load.cancelled_at) < CANCELLED_S]
    if not jobs:
        return None
    paused = [job for job in jobs if job.paused]
    summary = f"{len(paused)} of {plural(len(jobs), 'routine load')} paused"
    by_hand = [one.name for one in paused if BY_HAND in (one.reason or "")]
    looks = [f"paused by a person: {format_list(by_hand, 3)}"] if by_hand else []
    if (last := max(jobs, key=lambda one: one.lag or 0)).lag:
        summary += f"; {last.name} is {last.lag:,} records behind"
    looks += (how_it_reads(state, one) for one in islice(filter(_stands_out, jobs), 2))
    summary = with_looks(summary, looks)
    found = list(filter(None, (_of_routine_load(state, job, limits["lag"]) for job in jobs if job.name not in by_hand)))
    metrics = (Metric("paused", len(paused)), limits["lag"].metric(last.lag or 0))
    # With several jobs, each step is said once for all of them.
    name = identifier(found[0][0].object) if len(found) == 1 else "database.job"
    hint = in_lines(step.replace("FOR database.job", f"FOR {name}") for _, step in found)
    return Verdict(summary, tuple(one for one, _ in found), metrics, hint=hint)


def _of_routine_load(state: DorisState, load: RoutineLoad, lag: Threshold) -> tuple[Finding, str] | None:
    reason = load.reason or load.error or "it tells no reason"
    if load.cancelled_at:
        ago = format_duration(facts.age_s(state, load.cancelled_at))
        return Finding(load.name, Severity.WARNING, f"cancelled {ago} ago: {reason}"), _make_anew(load)
    if load.paused:
        since = f" for {format_duration(since_s)}" if (since_s := facts.age_s(state, load.paused_at)) >= 1 else ""
        advice = for_failure(load.reason, load.error, otherwise=UNKNOWN_PAUSE)
        if not load.reason:
            advice = f"{advice}\n{LOST_REASON}" if load.error else f"{LOST_REASON}\n{advice}"
        if dead := format_list((be.name for be in state.backends or () if not be.alive), 3):
            advice = f"{advice}\n{NO_RESUME.format(dead=dead)}"
        return Finding(load.name, Severity.WARNING, f"paused{since}: {reason}"), f"{advice}\n{THEN_RESUME}"
    error = f"; its last error was: {load.error}" if load.error else ""
    # The tasks of a quiet topic are aborted too.
    if load.lag and load.committed == 0 and (load.aborted or 0) >= FEW_FAILED:
        detail = f"it runs, but all {load.aborted} tasks were aborted, and {load.lag:,} records wait{error}"
        return Finding(load.name, Severity.WARNING, detail), for_failure(load.error, otherwise=NO_TASK_ENDS)
    if load.lag and (severity := lag.severity(load.lag)) is not Severity.OK:
        step = for_failure(load.error, otherwise=_for_lag(state))
        return Finding(load.name, severity, f"{load.lag:,} records behind{error}"), step
    return None


def _quotas(state: DorisState, limits: Limits) -> Verdict | None:
    if not state.quotas:
        return None
    shares = {quota: 100 * quota.used / quota.limit for quota in state.quotas or () if quota.limit > 0}
    findings = []
    for one, share in shares.items():
        if (severity := limits["used"].severity(share)) is not Severity.OK:
            used, limit = (format_size(n) if one.kind == "data" else f"{n:,}" for n in (one.used, one.limit))
            detail = f"{used} of its {one.kind} quota of {limit}: at the limit {AT_THE_LIMIT[one.kind]} refused"
            findings.append(Finding(one.database, severity, detail))
    most = round(max(shares.values(), default=0))
    full = [one for one, share in shares.items() if limits["used"].severity(share) is not Severity.OK]
    hint = None
    if full and all(one.kind == "transaction" for one in full):
        hint = in_lines((OPEN_LOADS, still_heartbeats(state), load_in_the_way(state, full[0].database)))
    return Verdict(f"at most {most} % of a quota is used", tuple(findings), (limits["used"].metric(most),), hint=hint)


CHECKS = (
    Check(
        "DORIS_LOADS_STUCK",
        _commits,
        needs=("commits",),
        uses=("backends", "databases", "jobs"),
        thresholds=(Threshold("age", "s", 300, 1800),),
    ),
    Check(
        "DORIS_LOADS_FAILING",
        _failing,
        needs=("loads",),
        uses=("backends", "moves", "routine_loads"),
        thresholds=(Threshold("failed", "%", 25, None),),
    ),
    Check(
        "DORIS_ROUTINE_LOADS",
        _routine_loads,
        needs=("routine_loads",),
        thresholds=(Threshold("lag", "", 100_000_000, None),),
    ),
    Check(
        "DORIS_QUOTA",
        _quotas,
        needs=("quotas",),
        uses=("commits", "loads", "backends"),
        thresholds=(Threshold("used", "%", 85, 98),),
    ),
)
