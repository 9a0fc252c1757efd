"""The reports of `bdops flink status` and `bdops flink jobs`."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from bdops.components.flink import facts
from bdops.components.flink.checks.failures import describe_failure
from bdops.components.flink.facts import short_name
from bdops.components.flink.settings import TASKMANAGER
from bdops.components.flink.state import FlinkState, Job, JobManager
from bdops.core.report import Column, Report, Status, Table
from bdops.core.shell import command
from bdops.core.units import format_list, plural
from bdops.errors import StateUnknown

_SERVER_COLUMNS = (
    Column("server"), Column("state"), Column("slots"), Column("free"), Column("jobs"),
    Column("version", minor=True), Column("problem"), Column("id", wide=True),
)  # fmt: skip
_JOB_COLUMNS = (
    Column("job"), Column("state"), Column("tasks"), Column("in_state_s", "for", "s"), Column("restarts"),
    Column("checkpoint_age_s", "checkpoint", "s"), Column("state_bytes", "size", "bytes", minor=True),
    Column("backpressure_percent", "held back", "%", minor=True), Column("id"), Column("problem"),
    Column("application", wide=True), Column("restored_from", wide=True),
)  # fmt: skip


def status(state: FlinkState) -> Report:
    rows = [*(_jobmanager_row(state, jobmanager) for jobmanager in state.jobmanagers or ()), *_taskmanager_rows(state)]
    serving = sum(row["state"] in ("leader", "standby", "up", "working") for row in rows)
    result: Status = "ok" if serving == len(rows) else "warning"
    summary = f"{serving} of {plural(len(rows), 'server')} serving"
    if state.jobs is None:
        is_known = any(jobmanager.answers is not None for jobmanager in state.jobmanagers or ())
        result = "critical" if is_known else "unknown"
        summary += f"; the jobs are unknown: {state.unread.get('jobs', 'not read')}"
    table = Table(name="servers", columns=_SERVER_COLUMNS, rows=rows)
    return Report(status=result, summary=summary, facts=_cluster_facts(state), tables=(table,))


def _cluster_facts(state: FlinkState) -> dict[str, Any]:
    setup = facts.setup(state)
    slots, free = (None, None) if state.taskmanagers is None else facts.count_slots(state)
    job_states = Counter(job.state for job in state.jobs or ())
    optional = {
        "leader not known": None if state.leader or state.on_yarn else state.unread.get("leader"),
        "ha": setup.ha if setup and not state.on_yarn else None,
        "slots": slots,
        "free slots": free,
        "jobs": format_list(f"{count} {name}" for name, count in job_states.items()) or None,
    }
    leader = short_name(state.leader) if state.leader else None
    return {"leader": leader, **{name: value for name, value in optional.items() if value is not None}}


def _jobmanager_row(state: FlinkState, jobmanager: JobManager) -> dict[str, Any]:
    role = "up" if not state.leader else "leader" if jobmanager.name == state.leader else "standby"
    proxy_note = jobmanager.port_shut and f"read through YARN's proxy: {jobmanager.port_shut}"
    row = {
        "server": short_name(jobmanager.name),
        "state": {True: role, False: "down", None: "unknown"}[jobmanager.answers],
        "version": jobmanager.version,
        "problem": jobmanager.error or proxy_note,
    }
    if state.on_yarn:
        own_jobs = (job.name for job in facts.live_jobs(state) if job.jobmanager == jobmanager.name)
        row["jobs"] = format_list(own_jobs, 3) or None
    return row


def _taskmanager_rows(state: FlinkState) -> Iterator[dict[str, Any]]:
    names = {job.id: job.name for job in state.jobs or ()}
    registered = sorted(state.taskmanagers or (), key=lambda taskmanager: taskmanager.instance or taskmanager.id)
    for taskmanager in registered:
        yield {
            "server": short_name(taskmanager.instance or taskmanager.host or taskmanager.id),
            "state": "silent" if facts.is_silent(state, taskmanager) else "working",
            "slots": taskmanager.slots,
            "free": taskmanager.free_slots,
            "jobs": format_list(dict.fromkeys(names.get(id, id) for id in taskmanager.jobs or ()), 3) or None,
            "problem": None if taskmanager.instance else "not in the inventory",
            "id": taskmanager.id,
        }
    instances = {taskmanager.instance for taskmanager in registered}
    for name in facts.expected(state, TASKMANAGER):
        if name not in instances:
            yield {"server": short_name(name), "state": "unknown" if state.taskmanagers is None else "lost"}


def jobs(state: FlinkState, *, ended: bool = False) -> Report:
    """List the live, declared and failed jobs, or with `ended` all that Flink remembers. Raises StateUnknown."""
    if state.jobs is None:
        hint = command("bdops flink status", f"{state.cluster}/flink")
        raise StateUnknown(f"the jobs are unknown: {state.unread.get('jobs', 'not read')}", hint=hint)
    last_runs = facts.last_runs(state.jobs).values()
    notable = {job.id for job in last_runs if job.name in state.declared or job.state == "FAILED"}
    shown = [job for job in state.jobs if ended or not job.ended or job.id in notable]
    rows = [_job(state, job) for job in sorted(shown, key=lambda job: (job.ended, job.name, job.age_s))]
    known = {job.name for job in shown if not job.is_drill}
    rows += [{"job": name, "problem": "unknown to Flink"} for name in state.declared if name not in known]
    return Report(
        status="unknown" if facts.unread_applications(state) else "ok",
        summary=_jobs_summary(state),
        tables=(Table(name="jobs", columns=_JOB_COLUMNS, rows=rows, empty="no jobs"),),
    )


def _jobs_summary(state: FlinkState) -> str:
    live = facts.live_jobs(state)
    complete = [job for job in live if job.all_tasks_running]
    summary = f"{len(complete)} of {plural(len(live), 'job')} with all tasks running"
    if any(job.tasks_finished for job in complete):
        summary += " or finished"
    if unread := facts.unread_applications(state):
        summary += f"; unknown: {format_list(unread, 4)}"
    return summary


def _job(state: FlinkState, job: Job) -> dict[str, Any]:
    completed, restored = (job.checkpoints.completed, job.checkpoints.restored) if job.checkpoints else (None, None)
    failures = [f for f in job.failures or () if not f.planned and (job.ended or f.age_s <= state.restart_window_s)]
    again = facts.recurring_failure(job)
    return {
        "job": f"{job.name} (drill)" if job.is_drill else job.name,
        "state": job.state,
        "tasks": None if job.ended else f"{job.tasks_running}/{job.tasks}{facts.finished_suffix(job)}",
        "in_state_s": round(job.in_state_s),
        "restarts": None if job.ended or job.failures is None else len(failures),
        "checkpoint_age_s": round(completed.age_s) if completed else None,
        "state_bytes": completed.size_bytes if completed else None,
        "backpressure_percent": job.pressure.percent if job.pressure else None,
        "id": job.id,
        "problem": describe_failure(failures[0]) if failures else describe_failure(again[0]) if again else job.unread,
        "application": job.jobmanager,
        "restored_from": restored.path if restored else None,
    }
