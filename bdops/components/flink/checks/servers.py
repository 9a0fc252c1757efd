"""Checks of the cluster itself: JobManagers, their HA, TaskManagers and slots."""

from __future__ import annotations

from bdops.checks.engine import WORTH_A_LOOK, with_step
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.flink import facts
from bdops.components.flink.checks import causes, notices
from bdops.components.flink.facts import short
from bdops.components.flink.log_lines import LOG_RULES
from bdops.components.flink.settings import JOBMANAGER, TASKMANAGER
from bdops.components.flink.state import NO_LEADER, FlinkState, JobManager
from bdops.core.units import format_duration, format_list, plural
from bdops.logs.check import advice_from_logs, hint_from_logs, log_check
from bdops.logs.matcher import find_exit_cause, find_rule, split_runs
from bdops.logs.rules import LogRule

LOST = Threshold("lost", "%", 0, 50)
FREE = Threshold("free", "", 0, None, bad="below")
SLOT_WAIT_S = 10.0
"""Slots that are there are given within a second or two."""
PILED_SLOTS = 4
"""So many more slots in use on one TaskManager than on another, and at least twice as many, are worth a look."""
SPREAD = (
    "Flink fills one TaskManager first. If it is short of CPU, set `taskmanager.load-balance.mode: SLOTS` (before "
    "1.19 `cluster.evenly-spread-out-slots: true`). That needs a restart of the JobManagers, which without HA "
    "forget their jobs: stop those first with `bdops flink job stop`. Busy subtasks beside idle "
    "ones are another matter: too few partitions, or a hot key"
)
SILENT = (
    "it was there a moment ago: it stands still in garbage collection, was killed (`dmesg`), or its host is cut off. "
    "Its log and its process show which.\nFlink gives it up at `heartbeat.timeout`, and its jobs restart. If it has "
    "ended: `bdops flink start HOST`"
)
TOO_FEW = (
    "no TaskManager is lost: the jobs need more slots than there are. Add one, stop a job, or lower the job's "
    "parallelism. Each slot sharing group needs its own slots"
)
ALL_IN_USE = "no TaskManager is lost, and all slots are in use (`bdops flink status`): add one, or stop a job"
NONE_REGISTERED = (
    "no TaskManager is registered. If one runs, its log says why it does not reach the JobManager: compare "
    "`jobmanager.rpc.address` and the settings of HA. Else start one"
)
LEADER = "the leader"
WAITS_IN_YARN = (
    "`bdops yarn check` says what an application waits for: its queue, or room for its master. If it ran before, "
    "`yarn logs -applicationId ID` has why its JobManager ended"
)


def _blames(state: FlinkState, one: JobManager) -> tuple[str, ...]:
    return () if state.on_yarn else (one.name,)


def judge_jobmanagers(state: FlinkState, limits: Limits) -> Verdict:
    assert state.jobmanagers is not None
    every = state.jobmanagers
    up = [one for one in every if one.answers]
    covered = not state.on_yarn and (state.jobs is not None or any(one.answers is None for one in every))
    findings = [
        Finding(
            short(one.name),
            Severity.UNKNOWN if one.answers is None else Severity.WARNING if covered else Severity.CRITICAL,
            one.error or "it does not answer",
            _blames(state, one),
        )
        for one in every
        if not one.answers
    ]
    findings += (
        Finding(short(one.name), Severity.WARNING, f"it may be cut off from the leader: {one.cut_off}", (one.name,))
        for one in every
        if one.cut_off
    )
    summary = f"{len(up)} of {plural(len(every), 'JobManager')} up"
    if state.on_yarn:
        findings += [Finding(one.name, Severity.CRITICAL, one.error) for one in up if one.error]
        summary = summary if every else "no Flink application runs on YARN"
    elif up and state.jobs is None and (why := state.unread.get("jobs")):
        text = NO_LEADER if NO_LEADER in why else f"the leader does not tell its jobs: {why}"
        findings.insert(0, Finding(LEADER, Severity.CRITICAL, text))
        summary = f"{text}; {summary}"
    summary += "" if findings else notices.at_versions(state)
    hint = hint_from_logs(state.logs, LOG_RULES, [one.name for one in every if one.answers is False])
    if state.on_yarn and any(one.answers is False for one in every):
        hint = WAITS_IN_YARN
    return Verdict(summary, tuple(findings), (Metric("jobmanagers_up", len(up)),), hint=hint)


def judge_ha(state: FlinkState, limits: Limits) -> Verdict | None:
    assert state.jobmanagers is not None
    told = [(jobmanager, jobmanager.setup) for jobmanager in state.jobmanagers if jobmanager.setup]
    if not told:
        why = state.unread.get("jobs", "no JobManager tells its configuration")
        return Verdict(f"not known: {why}", severity=Severity.UNKNOWN) if state.jobmanagers else None
    several = len(facts.expected(state, JOBMANAGER)) > 1
    harm = "it is a cluster of its own, and no standby" if several else "all its jobs are gone when it stops"
    findings = [
        Finding(
            short(one.name),
            Severity.CRITICAL if several else Severity.WARNING,
            f"HA is off: {harm}",
            _blames(state, one),
        )
        for one, setup in told
        if setup.ha == "none"
    ]
    if findings:
        return Verdict(f"HA is off on {plural(len(findings), 'JobManager')}", tuple(findings))
    # Two lists of servers may name one ensemble; two paths are two clusters.
    if several and len({(setup.ha, (setup.ha_place or "").partition("/")[2]) for _, setup in told}) > 1:
        apart = (Finding(short(o.name), Severity.CRITICAL, f"its HA is at {s.ha_place}", (o.name,)) for o, s in told)
        return Verdict("the JobManagers are not one cluster: each has its HA in another place", tuple(apart))
    return Verdict(f"HA is on, by {format_list(sorted({setup.ha for _, setup in told}))}")


def result_file(state: FlinkState, id: str) -> str:
    """Where Flink keeps the result of a job that it has not cleaned up after, unless `job-result-store.*` says else."""
    setup = facts.setup_of(state, next((job for job in state.jobs or () if job.id == id), None))
    storage, cluster = (setup and setup.ha_storage) or "STORAGE_DIR", (setup and setup.cluster_id) or "CLUSTER_ID"
    return f"{storage.rstrip('/')}/job-result-store/{cluster}/{id}_DIRTY.json"


def judge_failover(state: FlinkState, limits: Limits) -> Verdict:
    findings = tuple(
        Finding(
            id,
            Severity.CRITICAL,
            f"it failed before it ran, and its result ends each new leader: {result_file(state, id)}",
        )
        for id in state.stuck_results or ()
    )
    if findings:
        return Verdict(f"no JobManager can take over, because of {plural(len(findings), 'failed job')}", findings)
    return Verdict("no result of a failed job is in the way of a new leader")


def why_left_out(state: FlinkState) -> dict[str, tuple[LogRule, str]]:
    """Of the TaskManagers whose logs tell of no end, why they do not register."""
    told = {}
    for log in state.logs or ():
        run = split_runs(log.lines or (), LOG_RULES)[-1]
        ended = find_exit_cause(run, LOG_RULES) or any(LOG_RULES.stopped in line for line in run)
        if not ended and (found := find_rule(run, LOG_RULES.group("not_serving"))):
            told[log.name] = found
    return told


def judge_taskmanagers(state: FlinkState, limits: Limits) -> Verdict | None:
    assert state.taskmanagers is not None
    expected, lost = facts.expected(state, TASKMANAGER), facts.lost(state)
    working = facts.working(state)
    count = Metric("taskmanagers", len(working))
    if not expected:
        summary = f"{plural(len(working), 'TaskManager')} registered; the inventory names none"
        return Verdict(summary + notices.at_taskmanagers(state), metrics=(count,))
    share = 100 * len(lost) / len(expected)
    severity = limits[LOST.name].severity(share)
    findings = [Finding(short(name), severity, f"it {why}", (name,)) for name, why in lost.items()]
    strangers = [one.host or one.id for one in working if one.instance is None]
    summary = f"{len(expected) - len(lost)} of {plural(len(expected), 'TaskManager')} working"
    summary += f"; not in the inventory: {format_list(strangers, 4)}" if strangers else ""
    summary += "" if lost else notices.at_taskmanagers(state)
    hint = hint_from_logs(state.logs, LOG_RULES, lost) or advice_from_logs(why_left_out(state))
    if lost and strangers and not hint:
        hint = "Is one of those that the inventory does not have the same host by another name? Then set `server_name`"
    if lost and not hint and lost.keys() <= {taskmanager.instance for taskmanager in state.taskmanagers}:
        hint = SILENT
    metrics = (count, limits[LOST.name].metric(round(share, 1), "taskmanagers_lost"))
    return Verdict(summary, tuple(findings) if severity is not Severity.OK else (), metrics, hint=hint)


def judge_slots(state: FlinkState, limits: Limits) -> Verdict:
    working, lost = facts.working(state), tuple(facts.lost(state))
    if any(one.slots is None or one.free_slots is None for one in working):
        return Verdict("not known: a TaskManager's slots are not told", severity=Severity.UNKNOWN)
    total, free = sum(one.slots or 0 for one in working), sum(one.free_slots or 0 for one in working)
    findings = [
        Finding(
            job.name,
            Severity.CRITICAL,
            f"{job.tasks_waiting or 'its'} tasks wait for slots, for {format_duration(job.in_state_s)} now",
            lost,
        )
        for job in facts.streaming(state)
        # The adaptive scheduler has no tasks before it has slots.
        if not free and (job.tasks_waiting or job.state == "CREATED") and job.in_state_s >= SLOT_WAIT_S
    ]
    setup = facts.setup(state)
    hint = None
    if findings and not lost:
        hint = causes.NONE_COMES if setup and setup.elastic else TOO_FEW if facts.expected(state, TASKMANAGER) else None
    severity = Severity.OK if setup and setup.elastic else limits[FREE.name].severity(free)
    if severity is not Severity.OK and not findings:
        findings.append(Finding("slots", severity, "no job could move if a TaskManager failed", lost))
        if not lost and facts.expected(state, TASKMANAGER):
            hint = ALL_IN_USE
    if findings and not working and not facts.expected(state, TASKMANAGER):
        hint = hint or NONE_REGISTERED
    metrics = (limits[FREE.name].metric(free, "slots_free"), Metric("slots", total))
    summary = f"{free} of {plural(total, 'slot')} free" + ("" if findings else _piled(state))
    return Verdict(summary, tuple(findings), metrics, hint=hint)


def _piled(state: FlinkState) -> str:
    used = {one: (one.slots or 0) - (one.free_slots or 0) for one in facts.working(state)}
    most = max(used, key=used.__getitem__, default=None)
    least = min((one for one in used if one.free_slots), key=used.__getitem__, default=None)
    if not most or not least or used[most] < max(used[least] + PILED_SLOTS, 2 * used[least]):
        return ""
    said = f"{used[most]} slots are in use on {most.host or most.id}, and {used[least]} on {least.host or least.id}"
    jobs = format_list((job.name for job in facts.live(state)), 8)
    return with_step(WORTH_A_LOOK + said + f"; the cluster runs {jobs}" * bool(jobs), SPREAD)


CHECKS = (
    Check("FLINK_JOBMANAGER", judge_jobmanagers, needs=("jobmanagers",), uses=("jobs", "logs")),
    log_check("FLINK_SERVER_LOG", LOG_RULES, Severity.WARNING, running=why_left_out),
    Check("FLINK_HA_OFF", judge_ha, needs=("jobmanagers",)),
    Check("FLINK_FAILOVER", judge_failover, needs=("stuck_results",)),
    Check("FLINK_TASKMANAGERS", judge_taskmanagers, needs=("taskmanagers",), uses=("logs",), thresholds=(LOST,)),
    Check("FLINK_SLOTS", judge_slots, needs=("taskmanagers", "jobs"), thresholds=(FREE,)),
)
