"""Do changes of tables, backups and restores end, and end well? Does Doris make the partitions that are due?"""

from __future__ import annotations

import re

from bdops.checks.engine import with_step
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import (
    LONG_OPEN_S,
    first_looks,
    for_failure,
    in_lines,
    in_one_line,
    load_in_the_way,
    wait_for_each_other,
    with_looks,
)
from bdops.components.doris.client.quoting import identifier
from bdops.components.doris.state import LATE, DorisState, Job
from bdops.core.units import format_duration, format_list, plural

HOUR_S = 3600
TOLD_S = 24 * HOUR_S
"""So long the summary has a job that failed."""
WAITING = ("PENDING", "WAITING_TXN")
SHOWN_BY = {
    "schema change": "SHOW ALTER TABLE COLUMN",
    "rollup": "SHOW ALTER TABLE ROLLUP",
    "index build": "SHOW BUILD INDEX",
    "backup": "SHOW BACKUP",
    "restore": "SHOW RESTORE",
    "dynamic partition": "SHOW DYNAMIC PARTITION TABLES",
    "broker load": "SHOW LOAD",
}
BY_HAND = re.compile(r"user cancel|cancell?ed by user", re.IGNORECASE)
NO_PARTITION = (
    "hold the table's `dynamic_partition.` properties against its partitions and the BEs: ranges must not overlap, and "
    "each replica needs a host. Loads fail once their partition is missing"
)
NO_VISITS = (
    "one thread of the master makes all dynamic partitions. Look for `DynamicPartitionScheduler` in its fe.log and in "
    "`jstack PID`: it may hang, or fail at one table and never reach the rest. A restart of the master ends a hang: "
    "ask `bdops doris can-stop` first.\n"
    "Loads fail once their partition is missing: `SHOW PARTITIONS FROM table` tells how long you have. To add some by "
    "hand, turn the table's `dynamic_partition.enable` off meanwhile"
)
PARTITIONS_OFF = (
    f"`{facts.DYNAMIC_PARTITIONS}` is false on the master, and loads fail once their partition is missing.\n"
    "Before you turn it on, see each table's `dynamic_partition.start`: Doris then drops the partitions that are older"
)
FOR_LOADS = "it waits for the loads that began before it: `SHOW PROC '/transactions'` leads to those that are open"
FOR_NO_LOAD = (
    "no load of {database} has been open for long. If it stays WAITING_TXN, loads are not the cause: look for its id "
    "in the master's fe.log.\n"
    "Was the master restarted since it began? Older releases may then set the table back to NORMAL: the job stands, "
    "and its cancel is refused. Then upgrade, or copy the rows into a new table"
)
INDEX_WAITS = (
    "no load of {database} has been open for long, so the build may be failing before it sends its tasks. "
    "`SHOW BUILD INDEX FROM {database}` has its id: look for that in the master's fe.log, and for a stack in fe.out.\n"
    "`CANCEL BUILD INDEX ON {table} (id)` ends it, and changes no rows"
)
FOR_TABLETS = (
    "it begins when no tablet of the table is being repaired or moved, and no other job of it runs: "
    "`bdops doris tablets --problems` shows those"
)
BEHIND_GROUPS = (
    "Their moves can hold up those of any table. `SHOW PROC '/colocation_group'` has their tables: does anybody still "
    "use them?\n"
    "`disable_colocate_balance` holds these moves until the job runs. It may hold their repairs too: turn it back"
)
LEFT_STATE = (
    "a job has left that state behind, which is a fault in Doris itself. See once more that `SHOW ALTER TABLE COLUMN`, "
    "`ROLLUP` and `SHOW RESTORE` have none at work, and save the master's fe.log.\n"
    'Only then: `ADMIN SET TABLE {table} STATUS PROPERTIES ("state" = "NORMAL")`. Old releases lack that: copy the '
    "rows into a new table, and keep this one until you have compared them"
)
HALF_RESTORED = (
    "A restore that did not end may have left the table damaged: check its rows, or restore it under another name"
)
FOR_THREADS = (
    "are others LOADING in `SHOW LOAD`? Then it waits for these: `async_loading_load_task_pool_size` limits them.\n"
    "If none is, look for its label in the master's fe.log: it may hang at listing its files, or get no transaction"
)
TO_REPOSITORY = "`SHOW REPOSITORIES` has the place and its error. With a broker, read the broker's log"
TASK_FAILS = (
    "one of its tasks has failed, and Doris repeats it until the job's timeout. Does {shown} keep that error? Then "
    "waiting does not help: `UnfinishedTasks` names the BE, whose be.WARNING has the file.\n"
    "If that file is there, and the BE has room and rights, it may be a fault in Doris: try the newest patch release"
)
CANCEL_BACKUP = "Does it stand still? `CANCEL BACKUP FROM {database}` changes no table, and lets the next backup begin"
OF_THE_MASTER = {
    "SAVE_META": "the master does this step, and no BE: see the room in its `tmp_dir`, and its fe.log",
    "UPLOAD_INFO": "the master does this step, and no BE: it writes its files into the repository and renames them. "
    f"Look for the backup's name in its fe.log. {TO_REPOSITORY}",
}
NOT_BEGUN = {
    "restore": "the master does this step: it reads the backup's metadata, and has the tablets made. Look for "
    "`backupHandler` in its fe.log: the repository may not answer, or the backup be of another release.\n"
    "While it is PENDING it has overwritten nothing, and `CANCEL RESTORE FROM {database}` is safe",
    "backup": "the master does this step, and one thread runs all its backups and restores. Look for `backupHandler` "
    "in its fe.log and in `jstack PID`.\n"
    "It may hang at a repository (`SHOW REPOSITORIES`). `CANCEL BACKUP FROM {database}` changes no table",
}
MORE_THREADS = (
    "Only slow? `alter_tablet_worker_count` in be.conf (3) limits it. More takes a restart, and loads the disks"
)
REWRITES = "A change may rewrite all rows of the table"
REWRITES_V1 = (
    "In 0.13 and 0.14 even a new column does, if the table has the old format V1: see `storage_format` in "
    "`SHOW CREATE TABLE`"
)
NOT_CONVERTED = (
    "Does it change a column's type? If a value cannot be converted, old releases try again until the timeout: then "
    "cancel it, and mend that value first"
)
OUT_OF_TIME = (
    "it ran out of time, and the table is as it was. If it got on until then, raise `alter_table_timeout_second` on "
    "the master, and run it anew"
)
BACKUP_OUT_OF_TIME = "it ran out of time. If it got on until then, run it anew with a higher property `timeout`"
IN_PARTS = "Only slow? Many tablets and versions cost more than bytes: copy large tables by partition"
READ_THE_REST = "Run the check with a longer --timeout, and without `job_databases` in the inventory"
WRITES = ("RUNNING", "DOWNLOADING")
COPIES = ("UPLOADING", "DOWNLOADING")


def _jobs(state: DorisState, limits: Limits) -> Verdict:
    jobs = [job for job in state.jobs or () if job.state and _is_of_note(state, job)]
    wrong = {job: severity for job in jobs if (severity := _severity(state, job, limits)) is not Severity.OK}
    findings = tuple(Finding(_name(job), severity, _detail(state, job)) for job, severity in wrong.items())
    failed = sum(job.state in ("CANCELLED", "ERROR", LATE) or job.kind == "table state" for job in jobs)
    summary = f"{plural(len(jobs) - failed, 'job')} under way, {failed} failed"
    if untold := {job.database: job.error for job in state.jobs or () if not job.state}:
        summary += f"; not told: some of {format_list(untold, 3)} ({next(iter(untold.values()))})"
    summary = with_looks(summary, first_looks([described(state, job) for job in jobs if job not in wrong]))
    if not findings and any(not job.state and not _has_no_such_jobs(state, job) for job in state.jobs or ()):
        return Verdict(summary, severity=Severity.UNKNOWN, hint=READ_THE_REST)
    return Verdict(summary, findings, hint=in_lines(_step(state, job) for job in wrong))


def _has_no_such_jobs(state: DorisState, unread: Job) -> bool:
    """A cluster with shared storage rejects the statements about backups, as does any that does not support them."""
    is_unsupported = bool(state.shares_storage) or "Unsupported operation" in (unread.error or "")
    return is_unsupported and unread.kind in ("backup", "restore")


def _step(state: DorisState, job: Job) -> str:
    step = for_failure(job.error, otherwise=_advice(state, job))
    if _may_have_timed_out(job):
        return f"It ran for a day, the default `timeout`, which old releases report so. Give it a longer one.\n{step}"
    groups = [group.name for group in state.colocations or () if not group.is_stable]
    if groups and _waits_for_tablets(job):
        return f"{step}\nColocation groups are not stable: {format_list(groups, 3)}.\n{BEHIND_GROUPS}"
    return step


def described(state: DorisState, job: Job) -> str:
    """How a job stands and what to do, in one line."""
    return with_step(f"{_name(job)}: {_detail(state, job)}", in_one_line(_step(state, job)))


def _name(job: Job) -> str:
    return f"{job.database}.{job.name}"


def _failed_s(state: DorisState, job: Job) -> float:
    return facts.age_s(state, job.ended_at or job.began_at)


def _is_of_note(state: DorisState, job: Job) -> bool:
    if job.state == LATE:
        every_s = facts.master_settings(state).get(facts.PARTITION_INTERVAL, "")
        return not every_s.isdecimal() or facts.age_s(state, job.began_at) >= 2 * int(every_s)
    is_by_hand = BY_HAND.search(job.error or "") and not _may_have_timed_out(job)
    return job.state != "CANCELLED" or (_failed_s(state, job) < TOLD_S and not is_by_hand)


def _may_have_timed_out(job: Job) -> bool:
    """Old releases call the timeout of a restore `user cancelled` (apache/doris#3797). Its default is a day."""
    if job.kind != "restore" or not job.began_at or not job.ended_at or not BY_HAND.search(job.error or ""):
        return False
    return 0 <= (job.ended_at - job.began_at).total_seconds() - 24 * HOUR_S < 60


def _severity(state: DorisState, job: Job, limits: Limits) -> Severity:
    if job.state in ("ERROR", LATE) or job.kind == "table state":
        return Severity.WARNING
    if job.state == "CANCELLED":
        # Whoever changes a table sees it fail. Nobody watches a backup.
        return Severity.WARNING if job.kind == "backup" or _failed_s(state, job) < HOUR_S else Severity.OK
    return limits["waits" if job.state in WAITING else "runs"].severity(facts.age_s(state, job.began_at))


def _detail(state: DorisState, job: Job) -> str:
    error = f": {job.error}" if job.error else ""
    if job.kind == "table state":
        return f"its state is {job.state}, and no such job is at work: it takes no ALTER"
    if job.state == "ERROR":
        return f"Doris cannot make or drop its partitions{error}"
    if job.state == LATE:
        return f"Doris has not looked after its dynamic partitions for {format_duration(_failed_s(state, job))}"
    if job.state == "CANCELLED":
        return f"the {job.kind} failed {format_duration(_failed_s(state, job))} ago{error}"
    progress = f" at {job.progress}" if job.progress else ""
    began = f", and began {format_duration(facts.age_s(state, job.began_at))} ago" if job.began_at else ""
    return f"the {job.kind} is {job.state}{progress}{began}{error}"


def _advice(state: DorisState, job: Job) -> str:
    if job.kind == "table state":
        step = LEFT_STATE.format(table=identifier(_name(job)))
        return f"{step}.\n{HALF_RESTORED}" if "RESTORE" in (job.state or "") else step
    if job.state == "ERROR":
        return NO_PARTITION
    if job.state == LATE:
        return PARTITIONS_OFF if facts.master_settings(state).get(facts.DYNAMIC_PARTITIONS) == "false" else NO_VISITS
    if job.state == "WAITING_TXN" and not _waits_for_tablets(job):
        load = load_in_the_way(state, job.database)
        step = f"it waits for earlier loads, and {load}" if load else _without_an_old_load(state, job)
        return in_lines((step, wait_for_each_other(state, job.database))) or step
    if job.kind == "broker load" and job.state == "PENDING":
        return FOR_THREADS
    if job.kind in NOT_BEGUN and job.state == "PENDING":
        return NOT_BEGUN[job.kind].format(database=identifier(job.database))
    if job.state in OF_THE_MASTER:
        return OF_THE_MASTER[job.state]
    if job.state != "CANCELLED" and (dead := format_list((be.name for be in facts.dead_backends(state)), 3)):
        return f"it may wait for a BE that is down: start {dead} first. `SHOW PROC '/tasks'` shows whose tasks are left"
    if _waits_for_tablets(job):
        return in_lines((FOR_TABLETS, _keeps_it_unstable(state, job.database))) or FOR_TABLETS
    shown = f"`{SHOWN_BY[job.kind]} FROM {identifier(job.database)}`"
    if job.state == "CANCELLED":
        step = f"{shown} has its id. Look for that in the master's fe.log, and for a tablet that it names in be.WARNING"
        if job.kind in ("schema change", "rollup") and (job.error or "").lower() == "timeout":
            return _with_rewrites(state, job, f"{OUT_OF_TIME}.\n{step}")
        if job.kind == "backup" and (job.error or "").startswith("[TIMEOUT"):
            return f"{BACKUP_OUT_OF_TIME}.\n{IN_PARTS}.\n{step}"
        return f"{step}.\n{HALF_RESTORED}" if job.kind == "restore" else step
    step = f"does it get on in {shown}? If not, `SHOW PROC '/tasks'` names the BE that lags: read its be.WARNING"
    step = f"{step}. {TO_REPOSITORY}.\n{IN_PARTS}" if job.state in COPIES else step
    if job.error and job.kind in NOT_BEGUN:
        step = f"{TASK_FAILS.format(shown=shown)}.\n{TO_REPOSITORY}"
    if job.kind == "backup":
        step = f"{step}.\n{CANCEL_BACKUP.format(database=identifier(job.database))}"
    full = format_list((be.name for be in state.backends or () if (be.fullest_percent or 0) >= facts.FLOOD_PERCENT), 3)
    if full and job.state in WRITES:
        return f"a disk of {full} is nearly full, and this job needs room: mend DORIS_DISK first.\n{step}"
    return (
        _with_rewrites(state, job, f"{step}.\n{MORE_THREADS}")
        if job.state == "RUNNING" and job.kind != "index build"
        else step
    )


def _waits_for_tablets(job: Job) -> bool:
    """An index build has no state PENDING: it tells this by its message (`IndexChangeJob`)."""
    if job.kind == "index build":
        return job.state == "WAITING_TXN" and "unstable" in (job.error or "")
    return job.state == "PENDING" and job.kind in ("schema change", "rollup")


def _with_rewrites(state: DorisState, job: Job, step: str) -> str:
    if job.kind != "schema change":
        return step
    oldest = min(map(facts.release, state.backends or ()), default=())
    of_v1 = f". {REWRITES_V1}" if oldest < (1, 0) else ""
    return f"{step}.\n{NOT_CONVERTED}.\n{REWRITES}{of_v1}"


def _without_an_old_load(state: DorisState, job: Job) -> str:
    is_read = state.commits is not None and any(loads.database == job.database for loads in state.loads or ())
    if is_read and facts.age_s(state, job.began_at) >= LONG_OPEN_S:
        step = INDEX_WAITS if job.kind == "index build" else FOR_NO_LOAD
        return step.format(database=identifier(job.database), table=identifier(_name(job)))
    return FOR_LOADS


def _keeps_it_unstable(state: DorisState, database: str) -> str | None:
    counts = next((db.counts for db in state.databases or () if db.name == database), {})
    if kinds := [f"{kind} {n}" for kind, n in counts.items() if kind not in ("Oversize", facts.INCONSISTENT)]:
        said = f"{database} has such tablets now ({format_list(kinds, 3)})"
        if facts.is_on(state, "disable_tablet_scheduler"):
            return f"{said}, and none is repaired while `disable_tablet_scheduler` is on"
        return f"{said}: `ADMIN REPAIR TABLE name` puts its own first"
    if state.moves:
        return "The balance keeps moving tablets: set `disable_balance` until the job runs"
    return None


CHECKS = (
    Check(
        "DORIS_JOBS",
        _jobs,
        needs=("jobs",),
        uses=("commits", "loads", "backends", "databases", "moves", "colocations"),
        thresholds=(Threshold("waits", "s", HOUR_S, None), Threshold("runs", "s", 12 * HOUR_S, None)),
    ),
)
