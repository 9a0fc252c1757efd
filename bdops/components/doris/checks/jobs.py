"""DORIS_JOBS: schema changes, backups, restores, broker loads and dynamic partitions that stall or fail."""

from __future__ import annotations

import re
from collections.abc import Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import MAX_NOTICES, advise_blocking_load, advise_error, append_error
from bdops.components.doris.client.quoting import identifier
from bdops.components.doris.state import (
    LATE,
    DorisState,
    Job,
)
from bdops.core.units import format_duration, format_list, plural

HOUR_S = 3600
DAY_S = 24 * HOUR_S
WAITING = ("PENDING", "WAITING_TXN")
SHOW_STATEMENTS = {
    "schema change": "SHOW ALTER TABLE COLUMN",
    "rollup": "SHOW ALTER TABLE ROLLUP",
    "index build": "SHOW BUILD INDEX",
    "backup": "SHOW BACKUP",
    "restore": "SHOW RESTORE",
    "dynamic partition": "SHOW DYNAMIC PARTITION TABLES",
    "broker load": "SHOW LOAD",
}
CANCELLED_BY_USER = re.compile(r"user cancel|cancell?ed by user", re.IGNORECASE)


def check_jobs(state: DorisState, limits: Limits) -> Verdict:
    severities = {
        job: _severity(state, job, limits) for job in state.jobs or () if job.state and _is_relevant(state, job)
    }
    failing = [job for job, severity in severities.items() if severity is not Severity.OK]
    findings = tuple(Finding(job_name(job), severities[job], describe_job(state, job)) for job in failing)
    unread = [job for job in state.jobs or () if not job.state]
    summary = _summary(list(severities), unread)
    notices = [_notice(job) for job in severities if job not in failing][:MAX_NOTICES]
    if not findings and not all(_is_unsupported(state, job) for job in unread):
        return Verdict(summary, severity=Severity.UNKNOWN, advice=[Advice("doris.jobs.unread")], notices=notices)
    return Verdict(
        summary, findings, advice=[advice for job in failing for advice in diagnose_job(state, job)], notices=notices
    )


def _summary(jobs: Sequence[Job], unread: Sequence[Job]) -> str:
    failed = sum(job.state in ("CANCELLED", "ERROR", LATE) or job.kind == "table state" for job in jobs)
    summary = f"{plural(failed, 'job')} failed, {len(jobs) - failed} in progress"
    if unread:
        summary += (
            f"; some jobs of {format_list(dict.fromkeys(job.database for job in unread), 3)} are unknown "
            f"({unread[0].error})"
        )
    return summary


def _notice(job: Job) -> Advice:
    if job.state == "CANCELLED":
        return Advice("doris.jobs.failed_earlier", kind=job.kind, job=job_name(job), error=job.error or "unknown")
    return Advice("doris.jobs.in_progress", kind=job.kind, job=job_name(job), state=job.state)


def _is_unsupported(state: DorisState, unread: Job) -> bool:
    """Whether the cluster has no backups at all, as with shared storage."""
    return unread.kind in ("backup", "restore") and (
        state.shares_storage or "Unsupported operation" in (unread.error or "")
    )


def job_name(job: Job) -> str:
    return f"{job.database}.{job.name}"


def _ended_s(state: DorisState, job: Job) -> float:
    return facts.age_s(state, job.ended_at or job.began_at)


def _is_relevant(state: DorisState, job: Job) -> bool:
    if job.state == LATE:
        interval = facts.master_settings(state).get(facts.PARTITION_INTERVAL, "")
        return not interval.isdecimal() or facts.age_s(state, job.began_at) >= 2 * int(interval)
    by_user = CANCELLED_BY_USER.search(job.error or "") and not _restore_timed_out(job)
    return job.state != "CANCELLED" or (_ended_s(state, job) < DAY_S and not by_user)


def _restore_timed_out(job: Job) -> bool:
    """Old releases report the default timeout of a restore, one day, as `user cancelled` (apache/doris#3797)."""
    if job.kind != "restore" or not job.began_at or not job.ended_at:
        return False
    return 0 <= (job.ended_at - job.began_at).total_seconds() - DAY_S < 60


def _severity(state: DorisState, job: Job, limits: Limits) -> Severity:
    if job.state in ("ERROR", LATE) or job.kind == "table state":
        return Severity.WARNING
    if job.state == "CANCELLED":
        # Whoever alters a table sees it fail, but nobody watches a backup.
        return Severity.WARNING if job.kind == "backup" or _ended_s(state, job) < HOUR_S else Severity.OK
    return limits["waits" if job.state in WAITING else "runs"].severity(facts.age_s(state, job.began_at))


def describe_job(state: DorisState, job: Job) -> str:
    if job.kind == "table state":
        return f"the table is in state {job.state} without such a job, so it accepts no ALTER"
    if job.state == "ERROR":
        return append_error("Doris cannot create or drop its dynamic partitions", job.error)
    if job.state == LATE:
        return f"Doris has not maintained its dynamic partitions for {format_duration(_ended_s(state, job))}"
    if job.state == "CANCELLED":
        return append_error(f"the {job.kind} failed {format_duration(_ended_s(state, job))} ago", job.error)
    progress = f" at {job.progress}" if job.progress else ""
    began = f", and began {format_duration(facts.age_s(state, job.began_at))} ago" if job.began_at else ""
    return append_error(f"the {job.kind} is {job.state}{progress}{began}", job.error)


def diagnose_job(state: DorisState, job: Job) -> list[Advice | Hint | None]:
    if job.kind == "table state":
        damaged = Advice("doris.jobs.restore_unfinished") if "RESTORE" in (job.state or "") else None
        return [Advice("doris.jobs.table_state", table=identifier(job_name(job))), damaged]
    if job.state == LATE:
        disabled = facts.master_settings(state).get(facts.DYNAMIC_PARTITIONS) == "false"
        return [
            Advice("doris.settings.dynamic_partitions_disabled")
            if disabled
            else Advice("doris.jobs.partition_scheduler_stalled")
        ]
    if job.state == "ERROR":
        return [advise_error(job.error) or Advice("doris.jobs.partition_error")]
    if job.state == "CANCELLED":
        cause = advise_error(job.error) or Advice("doris.jobs.failed", statement=_show_statement(job))
        return [cause, Advice("doris.jobs.restore_unfinished") if job.kind == "restore" else None]
    return [advise_error(job.error), _diagnose_stalled(state, job)]


def _diagnose_stalled(state: DorisState, job: Job) -> Advice:
    if job.state == "WAITING_TXN" and not _waits_for_tablets(job):
        return advise_blocking_load(state, job.database) or Advice("doris.jobs.waits_for_loads")
    if job.kind == "broker load":
        return Advice("doris.jobs.load_pending")
    if job.kind in ("backup", "restore") and job.state in ("PENDING", "SAVE_META", "UPLOAD_INFO"):
        return Advice("doris.jobs.stalled_on_master")
    if dead := [be.name for be in facts.dead_backends(state)]:
        return Advice("doris.jobs.backend_down", servers=dead)
    if _waits_for_tablets(job):
        return Advice("doris.jobs.waits_for_tablets")
    return Advice("doris.jobs.slow", statement=_show_statement(job))


def _show_statement(job: Job) -> str:
    return f"{SHOW_STATEMENTS[job.kind]} FROM {identifier(job.database)}"


def _waits_for_tablets(job: Job) -> bool:
    """An index build has no PENDING state, and reports the wait in its message (`IndexChangeJob`)."""
    if job.kind == "index build":
        return job.state == "WAITING_TXN" and "unstable" in (job.error or "")
    return job.state == "PENDING" and job.kind in ("schema change", "rollup")


CHECKS = (
    Check(
        "DORIS_JOBS",
        check_jobs,
        needs=("jobs",),
        uses=("commits", "loads", "backends"),
        thresholds=(Threshold("waits", "s", HOUR_S, None), Threshold("runs", "s", 12 * HOUR_S, None)),
    ),
)
