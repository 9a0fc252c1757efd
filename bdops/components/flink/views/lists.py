"""The lists of Flink: a state in, a report out. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from bdops.components.flink import facts
from bdops.components.flink.checks.failures import describe_failure
from bdops.components.flink.facts import short_name
from bdops.components.flink.settings import TASKMANAGER
from bdops.components.flink.state import FlinkState, Job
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
    """One row a server; who leads, how many slots are free, and how the jobs are."""
    setup, working = facts.setup(state), facts.working_taskmanagers(state)
    told = state.taskmanagers is not None
    values = {
        "leader": short_name(state.leader) if state.leader else None,
        "leader not known": None if state.leader or state.on_yarn else state.unread.get("leader"),
        "ha": setup.ha if setup and not state.on_yarn else None,
        "slots": sum(one.slots or 0 for one in working) if told else None,
        "free slots": sum(one.free_slots or 0 for one in working) if told else None,
        "jobs": format_list(f"{n} {kind}" for kind, n in Counter(job.state for job in state.jobs or ()).items())
        or None,
    }
    rows = list(_servers(state))
    well = sum(row["state"] in ("leader", "standby", "up", "working") for row in rows)
    found: Status = "ok" if well == len(rows) else "warning"
    if state.jobs is None:
        found = (
            "critical" if any(jobmanager.answers is not None for jobmanager in state.jobmanagers or ()) else "unknown"
        )
    why = f"; the jobs are not known: {state.unread.get('jobs', 'not read')}" if state.jobs is None else ""
    return Report(
        status=found,
        summary=f"{well} of {plural(len(rows), 'server')} serving{why}",
        facts={name: value for name, value in values.items() if value is not None or name == "leader"},
        tables=(Table(name="servers", columns=_SERVER_COLUMNS, rows=rows),),
    )


def _servers(state: FlinkState) -> Iterator[dict[str, Any]]:
    for jobmanager in state.jobmanagers or ():
        role = "up" if not state.leader else "leader" if jobmanager.name == state.leader else "standby"
        how = role if jobmanager.answers else "unknown" if jobmanager.answers is None else "down"
        proxy = jobmanager.port_shut and f"read through YARN's proxy: {jobmanager.port_shut}"
        own = (job.name for job in facts.live_jobs(state) if job.jobmanager == jobmanager.name)
        row = {
            "server": short_name(jobmanager.name),
            "state": how,
            "version": jobmanager.version,
            "problem": jobmanager.error or proxy,
        }
        yield row | ({"jobs": format_list(own, 3) or None} if state.on_yarn else {})
    names = {job.id: job.name for job in state.jobs or ()}
    for task in sorted(state.taskmanagers or (), key=lambda task: task.instance or task.id):
        yield {
            "server": short_name(task.instance) if task.instance else task.host or task.id,
            "state": "silent" if facts.is_silent(state, task) else "working",
            "slots": task.slots,
            "free": task.free_slots,
            "jobs": format_list(dict.fromkeys(names.get(id, id) for id in task.jobs or ()), 3) or None,
            "problem": None if task.instance else "not in the inventory",
            "id": task.id,
        }
    registered = {task.instance for task in state.taskmanagers or ()}
    for name in facts.expected(state, TASKMANAGER):
        if name not in registered:
            unknown = state.taskmanagers is None
            yield {"server": short_name(name), "state": "unknown" if unknown else "lost"}


def jobs(state: FlinkState, *, ended: bool = False) -> Report:
    """One row a job that is live or declared; with `ended` also all that Flink remembers. Raises StateUnknown."""
    if state.jobs is None:
        why = state.unread.get("jobs", "not read")
        raise StateUnknown(
            f"the jobs are not known: {why}", hint=command("bdops flink status", f"{state.cluster}/flink")
        )
    last = facts.last_runs(state.jobs)
    notable = {job.id for job in last.values() if job.name in state.declared or job.state == "FAILED"}
    shown = [job for job in state.jobs if ended or not job.ended or job.id in notable]
    rows = [_job(state, job) for job in sorted(shown, key=lambda job: (job.ended, job.name, job.age_s))]
    known = {job.name for job in shown if not job.is_drill}
    rows += [{"job": name, "problem": "Flink does not know it"} for name in state.declared if name not in known]
    live = facts.live_jobs(state)
    untold = [name.removeprefix("jobs/") for name in state.unread if name.startswith("jobs/")]
    return Report(
        status="unknown" if untold else "ok",
        summary=f"{sum(job.all_tasks_running for job in live)} of {plural(len(live), 'job')} with all tasks running"
        + (" or finished" if any(job.all_tasks_running and job.tasks_finished for job in live) else "")
        + (f"; not known of {format_list(untold, 4)}" if untold else ""),
        tables=(Table(name="jobs", columns=_JOB_COLUMNS, rows=rows, empty="no jobs"),),
    )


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
