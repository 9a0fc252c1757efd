"""Parse Doris's results on loads and jobs. Columns are read by name, as in `parse.py`."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime, timedelta, tzinfo

from bdops.components.doris.client.sql import Row
from bdops.components.doris.collect.parse import database_name, timestamp
from bdops.components.doris.facts import FRESH_S, LOADS_WINDOW
from bdops.components.doris.state import LATE, OFFSET_END, Commit, Job, JobKind, Loads, OpenLoad, RoutineLoad
from bdops.core.redaction import redact

LOCKING_JOBS: dict[str, tuple[JobKind, ...]] = {
    "SCHEMA_CHANGE": ("schema change",),
    "ROLLUP": ("rollup",),
    "WAITING_STABLE": ("schema change", "rollup"),
    "RESTORE": ("restore",),
    "RESTORE_WITH_LOAD": ("restore",),
}
"""The table states other than NORMAL, with the kinds of job that set each."""
MAX_SCHEDULER_ROUND = timedelta(hours=3)
"""The partition scheduler visits each table every ten minutes, but a round at midnight can take much longer."""
HEAD_CHARS, TAIL_CHARS = 250, 350
"""A long error keeps both ends. Each server that forwards it adds a prefix, so the cause is at the end."""
_STACK = re.compile(r"\s0# .*|\n[ \t]+@ +0x.*", re.DOTALL)
_FRAME = re.compile(r"\n[ \t]*(?:at |\.{3} \d+ more)[^\n]*")
_NO_FAILURE = re.compile(
    r"no load data|no partitions have data|user (?:abort|cancel|rollback)|cancell?ed by user", re.IGNORECASE
)
"""A routine load of an idle topic always ends like this, and Flink aborts its open loads at each start."""


def one_line(text: str) -> str | None:
    """Return an error without its stack trace and secrets."""
    line = redact(" ".join(_STACK.sub("", _FRAME.sub("", text)).split()))
    if len(line) > HEAD_CHARS + TAIL_CHARS:
        return f"{line[:HEAD_CHARS]} ... {line[-TAIL_CHARS:]}"
    return line or None


def oldest_commit(database: str, rows: Iterable[Row], zone: tzinfo) -> Commit | None:
    """Find the oldest COMMITTED transaction. Raises ValueError for an unreadable time."""
    committed = [row for row in rows if row["TransactionStatus"] == "COMMITTED"]
    if not committed:
        return None
    row = min(committed, key=lambda candidate: (candidate["CommitTime"], int(candidate["TransactionId"])))
    if (at := timestamp(row["CommitTime"], zone)) is None:
        raise ValueError(f"no time: {row['CommitTime']!r}")
    return Commit(
        database=database,
        transaction=int(row["TransactionId"]),
        label=row["Label"],
        committed_at=at,
        waiting=len(committed),
        error=one_line(row.get("ErrMsg", "")),
    )


def loads(database: str, running: Sequence[Row], ended: Iterable[Row], zone: tzinfo, now: datetime) -> Loads:
    """Summarize a database's transactions. The master lists the newest first."""
    since = (now - LOADS_WINDOW).astimezone(zone).strftime("%Y-%m-%d %H:%M:%S")
    recent = [row for row in ended if row["FinishTime"] >= since]
    failed = [row for row in recent if row["TransactionStatus"] == "ABORTED" and not _NO_FAILURE.search(row["Reason"])]
    by_reason: dict[str, list[Row]] = {}
    for row in failed:
        by_reason.setdefault(re.sub(r"[\da-f-]*\d[\da-f-]*", "", row["Reason"][:HEAD_CHARS]), []).append(row)
    coordinators = Counter(row.get("Coordinator", "") for row in running if row["TransactionStatus"] != "COMMITTED")
    typical = max(by_reason.values(), key=len)[0] if by_reason else None
    return Loads(
        database=database,
        done=sum(row["TransactionStatus"] == "VISIBLE" for row in recent),
        failed=len(failed),
        reason=one_line(typical["Reason"]) if typical else None,
        label=typical["Label"] if typical else None,
        failed_at=timestamp(typical["FinishTime"], zone) if typical else None,
        oldest_open=next(iter(sorted(_open_loads(running, zone), key=lambda load: load.began_at)), None),
        led_by=None if "" in coordinators else tuple(sorted(coordinators.items())),
    )


def _open_loads(rows: Iterable[Row], zone: tzinfo) -> Iterator[OpenLoad]:
    for row in rows:
        if (status := row["TransactionStatus"]) != "COMMITTED" and (at := timestamp(row["PrepareTime"], zone)):
            yield OpenLoad(transaction=int(row["TransactionId"]), label=row["Label"], status=status, began_at=at)


def routine_loads(rows: Sequence[Row], zone: tzinfo | None) -> list[RoutineLoad]:
    """Omit the properties, which may hold passwords. A cancelled job counts until it is recreated."""
    newest = {f"{database_name(row)}.{row['Name']}": row for row in sorted(rows, key=_recency)}
    parsed = {name: _routine_load(name, row, zone) for name, row in newest.items() if row["State"] != "STOPPED"}
    return [load for name, load in parsed.items() if load.cancelled_at or newest[name]["State"] != "CANCELLED"]


def _recency(row: Row) -> tuple[bool, str]:
    return row["State"] not in ("STOPPED", "CANCELLED"), row.get("EndTime", "")


def _routine_load(name: str, row: Row, zone: tzinfo | None) -> RoutineLoad:
    offsets = {int(n): _next_offset(last) for n, last in re.findall(r'"(\d+)" *: *"(\w+)"', row.get("Progress", ""))}
    # Doris writes -1 where it does not know the end of a partition. At OFFSET_END it counts all records as lag.
    reported = re.findall(r'"(\d+)" *: *(-?\d+)', row.get("Lag", ""))
    known = ((offsets.get(int(partition)), int(lag)) for partition, lag in reported if int(lag) >= 0)
    # It counts from -2 at OFFSET_BEGINNING (KafkaProgress.getLag).
    lags = [max(0, lag - 2) if at == "OFFSET_BEGINNING" else lag for at, lag in known if at != OFFSET_END]
    tasks = dict(re.findall(r'"(committed|aborted)TaskNum" *: *(\d+)', row.get("Statistic", "")))
    return RoutineLoad(
        name=name,
        paused=row["State"] == "PAUSED",
        paused_at=timestamp(row["PauseTime"], zone),
        reason=one_line(row["ReasonOfStateChanged"]),
        cancelled_at=timestamp(row.get("EndTime", ""), zone) if row["State"] == "CANCELLED" else None,
        error=one_line(row.get("OtherMsg", "")),
        lag=sum(lags) if lags else None,
        past_the_end=tuple(int(partition) for partition, lag in reported if int(lag) < -1),
        committed=int(tasks["committed"]) if "committed" in tasks else None,
        aborted=int(tasks["aborted"]) if "aborted" in tasks else None,
        offsets=tuple(sorted(offsets.items())),
    )


def _next_offset(last: str) -> str:
    """`Progress` has the last record that was read (`KafkaProgress`)."""
    return str(int(last) + 1) if last.isdigit() else "0" if last == "OFFSET_ZERO" else last


def alter_jobs(kind: JobKind, database: str, rows: Iterable[Row], zone: tzinfo) -> list[Job]:
    """Return the running jobs, and each table's last job if it failed. A job has one row per index."""
    by_id = {int(row["JobId"]): row for row in rows}
    last = {by_id[number]["TableName"]: number for number in sorted(by_id)}
    return [
        Job(
            kind=kind,
            database=database,
            name=row["TableName"],
            state=row["State"],
            began_at=timestamp(row["CreateTime"].partition(".")[0], zone),
            ended_at=timestamp(row.get("FinishTime", row.get("FinishedTime", "")).partition(".")[0], zone),
            progress=row.get("Progress") or None,
            error=one_line(row["Msg"]),
        )
        for number, row in by_id.items()
        if row["State"] != "FINISHED" and (row["State"] != "CANCELLED" or last[row["TableName"]] == number)
    ]


def index_builds(kind: JobKind, database: str, rows: Iterable[Row], zone: tzinfo) -> list[Job]:
    """Each partition has its own job. Keep a table's oldest job in each state, and its newest failed one."""
    by_partition: dict[tuple[str, str], list[Row]] = {}
    for row in rows:
        by_partition.setdefault((row["PartitionName"], row["AlterInvertedIndexes"]), []).append(row)
    jobs = [job for partition_rows in by_partition.values() for job in alter_jobs(kind, database, partition_rows, zone)]
    selected: dict[tuple[str, str | None], Job] = {}
    for job in sorted(jobs, key=lambda build: build.began_at.timestamp() if build.began_at else 0):
        if job.state == "CANCELLED" or (job.name, job.state) not in selected:
            selected[job.name, job.state] = job
    return list(selected.values())


def locked_tables(rows: Iterable[Row]) -> dict[str, str]:
    """Return the state of each table that currently accepts no ALTER."""
    return {row["TableName"]: row["State"] for row in rows if row["State"] in LOCKING_JOBS}


def has_active_job(jobs: Iterable[Job], table: str, state: str) -> bool:
    """Whether a job can explain the table's state. A restore does not report its tables."""
    active = (job for job in jobs if job.kind in LOCKING_JOBS[state] and job.state != "CANCELLED")
    return any(job.kind == "restore" or job.name in (table, "*") for job in active)


def backup_jobs(kind: JobKind, database: str, rows: Iterable[Row], zone: tzinfo) -> list[Job]:
    """Return the last backup or restore, unless it succeeded."""
    row = max(rows, key=lambda candidate: int(candidate["JobId"]), default=None)
    if row is None or row["State"] == "FINISHED":
        return []
    job = Job(
        kind=kind,
        database=database,
        name=row["SnapshotName" if kind == "backup" else "Label"],
        state=row["State"],
        began_at=timestamp(row["CreateTime"], zone),
        ended_at=timestamp(row["FinishedTime"], zone),
        error=one_line(f"{row['Status'].removeprefix('[OK]')} {row['TaskErrMsg']}"),
    )
    return [job]


def waiting_loads(kind: JobKind, database: str, rows: Iterable[Row], zone: tzinfo) -> list[Job]:
    """Return the broker load that has waited longest. It may have no transaction yet."""
    waiting = sorted((row for row in rows if row["Type"] == "BROKER"), key=lambda row: row["CreateTime"])
    return [
        Job(
            kind=kind,
            database=database,
            name=row["Label"],
            state=row["State"],
            began_at=timestamp(row["CreateTime"], zone),
        )
        for row in waiting[:1]
    ]


def partition_jobs(
    kind: JobKind, database: str, rows: Iterable[Row], zone: tzinfo, *, now: datetime, java_zone: tzinfo | None = None
) -> list[Job]:
    """Return the tables whose dynamic partitions fail, or have not been maintained for long.

    `LastSchedulerTime` is N/A until this master first visits a table, and always where CCR creates the partitions. New
    releases write it in `java_zone`. Creating and dropping share one `State`, so a drop can hide an error.
    """
    jobs = []
    for row in (row for row in rows if row["Enable"] == "true"):
        job = Job(kind=kind, database=database, name=row["TableName"], state=row["State"])
        either = (timestamp(row.get("LastSchedulerTime", ""), candidate) for candidate in (zone, java_zone))
        visit = max((at for at in either if at and at - now < timedelta(seconds=FRESH_S)), default=None)
        actions = ("Create", "Drop") if job.state == "ERROR" else ("Create",)  # The error of a drop may be long over.
        messages = (row.get(f"Last{action}PartitionMsg", "") for action in actions)
        error = one_line(" ".join(candidate for candidate in messages if candidate != "N/A"))
        if job.state == "ERROR" or (error and "state is not NORMAL" not in error):
            jobs.append(replace(job, state="ERROR", error=error))
        elif visit and now - visit >= MAX_SCHEDULER_ROUND:
            jobs.append(replace(job, state=LATE, began_at=visit))
    return jobs
