"""Checks of the cluster itself: JobManagers, high availability, TaskManagers and slots."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.flink import facts
from bdops.components.flink.checks.common import MINUTE_S
from bdops.components.flink.facts import short_name
from bdops.components.flink.log_lines import LOG_RULES
from bdops.components.flink.settings import JOBMANAGER, TASKMANAGER
from bdops.components.flink.state import (
    NO_LEADER,
    FlinkState,
    Job,
    JobManager,
)
from bdops.core.units import format_duration, format_list, plural
from bdops.logs.check import exit_hint, log_check, log_hints
from bdops.logs.matcher import find_exit_cause, find_rule, split_runs
from bdops.logs.rules import LogRule

LOST = Threshold("lost", "%", 0, 50)
FREE = Threshold("free", "", 0, None, bad="below")
SLOT_WAIT_S = 10.0
"""Available slots are assigned within a second or two."""
UNEVEN_SLOTS = 4
METASPACE_PERCENT, GC_PERCENT = 90, 25
LEADER_MISSING, SINGLE_JOBMANAGER = "no_leader", "single_jobmanager"


def _blames(state: FlinkState, jobmanager: JobManager) -> tuple[str, ...]:
    return () if state.on_yarn else (jobmanager.name,)


def check_jobmanagers(state: FlinkState, limits: Limits) -> Verdict:
    jobmanagers = state.jobmanagers or ()
    up = [jobmanager for jobmanager in jobmanagers if jobmanager.answers]
    findings = _unreachable_jobmanagers(state)
    summary = f"{len(up)} of {plural(len(jobmanagers), 'JobManager')} up"
    if state.on_yarn:
        findings += [
            Finding(jobmanager.name, Severity.CRITICAL, jobmanager.error) for jobmanager in up if jobmanager.error
        ]
        summary = summary if jobmanagers else "no Flink application is running on YARN"
    elif up and state.jobs is None and "jobs" in state.unread:
        findings.insert(0, _leader_finding(state))
        summary = f"{findings[0].detail}; {summary}"
    return Verdict(
        summary,
        tuple(findings),
        (Metric("jobmanagers_up", len(up)),),
        advice=[_diagnose_jobmanagers(state)] if findings else [],
        notices=[_version_notice(state)],
    )


def _unreachable_jobmanagers(state: FlinkState) -> list[Finding]:
    jobmanagers = state.jobmanagers or ()
    may_have_leader = state.jobs is not None or any(jobmanager.answers is None for jobmanager in jobmanagers)
    down_severity = Severity.WARNING if may_have_leader and not state.on_yarn else Severity.CRITICAL
    down = [
        Finding(
            short_name(jobmanager.name),
            Severity.UNKNOWN if jobmanager.answers is None else down_severity,
            jobmanager.error or "not responding",
            _blames(state, jobmanager),
        )
        for jobmanager in jobmanagers
        if not jobmanager.answers
    ]
    cut_off = [
        Finding(
            short_name(standby.name),
            Severity.WARNING,
            f"may be cut off from the leader: {standby.cut_off}",
            (standby.name,),
        )
        for standby in jobmanagers
        if standby.cut_off
    ]
    return down + cut_off


def _leader_finding(state: FlinkState) -> Finding:
    if facts.lacks_leader(state):
        return Finding("the leader", Severity.CRITICAL, NO_LEADER, cause=LEADER_MISSING)
    return Finding("the leader", Severity.CRITICAL, f"the leader does not report its jobs: {state.unread['jobs']}")


def _diagnose_jobmanagers(state: FlinkState) -> Advice | Hint:
    jobmanagers = state.jobmanagers or ()
    down = [jobmanager.name for jobmanager in jobmanagers if jobmanager.answers is False]
    if down and state.on_yarn:
        return Advice("flink.jobmanager.waits_in_yarn")
    if down:
        return exit_hint(state.logs, LOG_RULES, down) or Advice("flink.jobmanager.down", server=down[0])
    if facts.lacks_leader(state):
        return Advice("flink.jobmanager.no_leader")
    if any(jobmanager.cut_off for jobmanager in jobmanagers):
        return Advice("flink.jobmanager.cut_off")
    if any(jobmanager.answers is None for jobmanager in jobmanagers):
        return Advice("check.query_failed", target=f"{state.cluster}/flink")
    return Advice("flink.jobmanager.not_reporting")


def _version_notice(state: FlinkState) -> Advice | None:
    """Report mixed minor versions. On YARN, each application brings its own version."""
    versions = sorted({jobmanager.version for jobmanager in state.jobmanagers or () if jobmanager.version})
    mixed = len({tuple(version.split(".")[:2]) for version in versions}) > 1
    return Advice("flink.jobmanager.mixed_versions", versions=versions) if mixed and not state.on_yarn else None


def check_ha(state: FlinkState, limits: Limits) -> Verdict | None:
    setups = {jobmanager: jobmanager.setup for jobmanager in state.jobmanagers or () if jobmanager.setup}
    if not setups:
        reason = state.unread.get("jobs", "no JobManager reports its configuration")
        advice = [Advice("flink.ha.unknown")]
        return Verdict(f"unknown: {reason}", severity=Severity.UNKNOWN, advice=advice) if state.jobmanagers else None
    several = len(facts.expected(state, JOBMANAGER)) > 1
    if off := [
        _ha_off(state, jobmanager, several=several) for jobmanager, setup in setups.items() if setup.ha == "none"
    ]:
        return Verdict(f"HA is off on {plural(len(off), 'JobManager')}", tuple(off), advice=[Advice("flink.ha.off")])
    if several and len({facts.ha_identity(setup) for setup in setups.values()}) > 1:
        findings = tuple(
            Finding(
                short_name(jobmanager.name), Severity.CRITICAL, f"its HA is at {setup.ha_place}", (jobmanager.name,)
            )
            for jobmanager, setup in setups.items()
        )
        summary = "the JobManagers are separate clusters, because their HA settings differ"
        return Verdict(summary, findings, advice=[Advice("flink.ha.differs")])
    return Verdict(f"HA is on, using {format_list(sorted({setup.ha for setup in setups.values()}))}")


def _ha_off(state: FlinkState, jobmanager: JobManager, *, several: bool) -> Finding:
    name, blames = short_name(jobmanager.name), _blames(state, jobmanager)
    if several:
        return Finding(name, Severity.CRITICAL, "HA is off, so it is a separate cluster and not a standby", blames)
    detail = "HA is off, so all its jobs are lost when it stops"
    return Finding(name, Severity.WARNING, detail, blames, cause=SINGLE_JOBMANAGER)


def check_failover(state: FlinkState, limits: Limits) -> Verdict:
    files = {job_id: facts.result_file(state, job_id) for job_id in state.stuck_results or ()}
    if not files:
        return Verdict("no result of a failed job blocks a failover")
    findings = tuple(
        Finding(job_id, Severity.CRITICAL, f"failed before it ran, and its result crashes each new leader: {file}")
        for job_id, file in files.items()
    )
    summary = f"no JobManager can take over, because of {plural(len(findings), 'failed job')}"
    return Verdict(summary, findings, advice=[Advice("flink.failover.dirty_result")])


def registration_errors(state: FlinkState) -> dict[str, tuple[LogRule, str]]:
    """Return the log rule and line that show why each running TaskManager does not register."""
    errors = {}
    for log in state.logs or ():
        last_run = split_runs(log.lines or (), LOG_RULES)[-1]
        exited = find_exit_cause(last_run, LOG_RULES) or any(LOG_RULES.stopped in line for line in last_run)
        if not exited and (match := find_rule(last_run, LOG_RULES.group("not_serving"))):
            errors[log.name] = match
    return errors


def check_taskmanagers(state: FlinkState, limits: Limits) -> Verdict:
    expected, lost = facts.expected(state, TASKMANAGER), facts.lost_taskmanagers(state)
    working = facts.working_taskmanagers(state)
    count, notices = Metric("taskmanagers", len(working)), list(_taskmanager_notices(state))
    if not expected:
        summary = f"{plural(len(working), 'TaskManager')} registered; the inventory lists none"
        return Verdict(summary, metrics=(count,), notices=notices)
    percent = 100 * len(lost) / len(expected)
    severity = limits[LOST.name].severity(percent)
    findings = tuple(Finding(short_name(name), severity, f"it {reason}", (name,)) for name, reason in lost.items())
    unlisted = [taskmanager.host or taskmanager.id for taskmanager in working if taskmanager.instance is None]
    summary = f"{len(expected) - len(lost)} of {plural(len(expected), 'TaskManager')} working"
    if unlisted:
        summary += f"; not in the inventory: {format_list(unlisted, 4)}"
    return Verdict(
        summary,
        () if severity is Severity.OK else findings,
        (count, limits[LOST.name].metric(round(percent, 1), "taskmanagers_lost")),
        advice=[_diagnose_lost(state, list(lost), unlisted)] if lost else [],
        notices=notices,
    )


def _diagnose_lost(state: FlinkState, lost: Sequence[str], unlisted: Sequence[str]) -> Advice | Hint:
    if logged := exit_hint(state.logs, LOG_RULES, lost) or next(iter(log_hints(registration_errors(state))), None):
        return logged
    if unlisted:
        return Advice("flink.taskmanager.other_name")
    if set(lost) <= {taskmanager.instance for taskmanager in state.taskmanagers or ()}:
        return Advice("flink.taskmanager.no_heartbeat", servers=[short_name(name) for name in lost])
    return Advice("flink.taskmanager.down", server=lost[0])


def _taskmanager_notices(state: FlinkState) -> Iterator[Advice]:
    silent = [taskmanager.id for taskmanager in state.taskmanagers or () if facts.is_silent(state, taskmanager)]
    if silent and not facts.lost_taskmanagers(state):
        yield Advice("flink.taskmanager.no_heartbeat", servers=silent)
    if leaked := _hosts_with_leaked_slots(state):
        yield Advice("flink.taskmanager.leaked_slots", hosts=leaked)
    if state.jvms and (state.jvms.metaspace_percent or 0) >= METASPACE_PERCENT:
        yield Advice("flink.taskmanager.metaspace", percent=state.jvms.metaspace_percent)
    if state.jvms and (state.jvms.gc_percent or 0) >= GC_PERCENT:
        yield Advice("flink.taskmanager.garbage_collection", percent=state.jvms.gc_percent)


def _hosts_with_leaked_slots(state: FlinkState) -> list[str]:
    working = facts.working_taskmanagers(state)
    idle = state.jobs is not None and all(job.ended and job.in_state_s >= MINUTE_S for job in state.jobs)
    if not idle or any(taskmanager.free_slots is None for taskmanager in working):
        return []
    return [taskmanager.host or taskmanager.id for taskmanager in working if taskmanager.used_slots > 0]


def check_slots(state: FlinkState, limits: Limits) -> Verdict:
    working, lost = facts.working_taskmanagers(state), tuple(facts.lost_taskmanagers(state))
    if any(taskmanager.slots is None or taskmanager.free_slots is None for taskmanager in working):
        advice = Advice("check.not_reported", code="FLINK_SLOTS", subject=f"{state.cluster}/flink")
        return Verdict("unknown: a TaskManager does not report its slots", severity=Severity.UNKNOWN, advice=[advice])
    total, free = facts.count_slots(state)
    waiting = [] if free else [job for job in facts.streaming_jobs(state) if _waits_for_slots(job)]
    findings = [
        Finding(
            job.name,
            Severity.CRITICAL,
            f"{job.tasks_waiting or 'its'} tasks wait for slots, for {format_duration(job.in_state_s)}",
            lost,
        )
        for job in waiting
    ]
    severity = Severity.OK if facts.is_elastic(state) else limits[FREE.name].severity(free)
    if severity is not Severity.OK and not findings:
        findings.append(Finding("slots", severity, "no job could move if a TaskManager failed", lost))
    return Verdict(
        f"{free} of {plural(total, 'slot')} free",
        tuple(findings),
        (limits[FREE.name].metric(free, "slots_free"), Metric("slots", total)),
        advice=[_diagnose_slots(state, waiting)],
        notices=[_uneven_slots_notice(state)],
    )


def _waits_for_slots(job: Job) -> bool:
    # With the adaptive scheduler, a job has no tasks until it has slots.
    return bool(job.tasks_waiting or job.state == "CREATED") and job.in_state_s >= SLOT_WAIT_S


def _diagnose_slots(state: FlinkState, waiting: Sequence[Job]) -> Advice:
    if lost := facts.lost_taskmanagers(state):
        return Advice("flink.taskmanager.down", server=next(iter(lost)))
    if waiting and facts.is_elastic(state):
        return Advice("flink.slots.not_provisioned", job=waiting[0].name)
    if not facts.working_taskmanagers(state):
        return Advice("flink.slots.no_taskmanager")
    return Advice("flink.slots.none_free", job=waiting[0].name) if waiting else Advice("flink.slots.no_spare")


def _uneven_slots_notice(state: FlinkState) -> Advice | None:
    working = facts.working_taskmanagers(state)
    most = max((taskmanager.used_slots for taskmanager in working), default=0)
    least = min((taskmanager.used_slots for taskmanager in working if taskmanager.free_slots), default=None)
    if least is None or most < max(least + UNEVEN_SLOTS, 2 * least):
        return None
    return Advice("flink.slots.uneven", most=most, least=least)


CHECKS = (
    Check("FLINK_JOBMANAGER", check_jobmanagers, needs=("jobmanagers",), uses=("jobs", "logs")),
    log_check("FLINK_SERVER_LOG", LOG_RULES, Severity.WARNING, running=registration_errors),
    Check("FLINK_HA_OFF", check_ha, needs=("jobmanagers",)),
    Check("FLINK_FAILOVER", check_failover, needs=("stuck_results",)),
    Check("FLINK_TASKMANAGERS", check_taskmanagers, needs=("taskmanagers",), uses=("logs",), thresholds=(LOST,)),
    Check("FLINK_SLOTS", check_slots, needs=("taskmanagers", "jobs"), thresholds=(FREE,)),
)
