"""Checks of the jobs: that they run, and once; that they do not restart, save their state, and keep up."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from bdops.checks.engine import NOT_REPORTED, WORTH_A_LOOK, with_step
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.flink import facts
from bdops.components.flink.checks import causes, notices
from bdops.components.flink.checks.causes import ENDS
from bdops.components.flink.checks.failures import NOT_KNOWN, advice, reason
from bdops.components.flink.checks.notices import LATELY_S
from bdops.components.flink.state import WITHOUT_HA, Checkpoint, Failure, FlinkState, Job
from bdops.core.units import format_duration, format_list, format_size, plural

NAMED_APPLICATIONS = 3
FIND_THE_ERROR = (
    "Give the stack of the job's page Exceptions to `bdops flink log FILE`. Once the cause is mended, `bdops flink job "
    "start JOB --dry-run` says from which state it would go on"
)
STUCK = Threshold("stuck", "s", 600, 1800)
ENDING = Threshold("ending", "s", 60, 1800)
"""For a job that is told to end. Flink ends the TaskManager of a task that hangs after 180 s: STUCK is too late."""
RESTARTS = Threshold("restarts", "", 1, 3)
AGE = Threshold("age", "s", 300, 1800)
"""Flink's Kubernetes operator takes a job for unhealthy after five minutes without a checkpoint."""
WARNING_ROUNDS, CRITICAL_ROUNDS = 3, 6
"""A job with a long interval has so many of them before the limits count."""
SLOW = Threshold("of_timeout", "%", 50, 80)
PRESSED = Threshold("pressed", "%", causes.HIGH_PERCENT, None)
HELD = Threshold("held", "s", 600, None)
RAN_FOR = Threshold("ran_for", "s", 3600, None)
"""A shorter run was most likely a try, and nobody misses its state."""
FORGOTTEN = (
    "`bdops flink job start JOB --dry-run` names the newest state that bdops knows. Look for a newer `chk-*` with a "
    "`_metadata` in the folder of this job's last id, and start `--from` that.\n"
    "To turn HA on, stop the jobs first: `bdops docs FLINK_HA_OFF`"
)
SAVEPOINT_S = 120
"""A savepoint that ended so near to a restart has to do with it."""
IN_A_LOOP = 3
"""So many restarts make a pattern."""
NO_PROGRESS = "there was no checkpoint between them"
SAME_AGAIN = "Each restart begins from the same state: waiting mends a service that is away, not a record or a setting"
TO_THE_LOG = "Give the stack of the job's page Exceptions to `bdops flink log FILE`: that tells whose code threw it"
BEFORE = "; before that: "
NONE_BEGUN = (
    "none has failed, and none is in hand: the JobManager begins none. Search its log for `Failed to trigger`. Else "
    "its thread dump shows where `Checkpoint Timer` or an IO thread hangs"
)
SOME_FINISHED = (
    "before 1.14 Flink begins no checkpoint once a task has finished: keep every source running, or update Flink.\n"
    "Later ones need `execution.checkpointing.checkpoints-after-tasks-finish.enabled`, which is on from 1.15. Is it "
    "on? Then search the JobManager's log for `Failed to trigger`, and its thread dump for `Checkpoint Timer`.\n"
    "A source with more tasks than partitions may end those without work: lower its parallelism"
)
NOT_RUNNING = ("tasks not ready", "task is closing", "Not all required tasks")
"""Why a checkpoint fails at a task that does not run. Where all others run, that is one that has finished."""
IN_HAND = (
    "one is still in hand: the job's page Checkpoints shows which subtask has not done its part, and the thread dump "
    "of that TaskManager why. Mostly it is backpressure, or a sink that hangs"
)
_OF_A_LOSS = re.compile(
    "heartbeat|no longer reachable|(remote|connection to) task manager|taskexecutor|noresourceavailable|assigned slot",
    re.IGNORECASE,
)


def _verdict(state: FlinkState, findings: Sequence[Finding], wrong: str, fine: str, *metrics: Metric) -> Verdict:
    """`wrong` is what the jobs with a finding do. On YARN the jobs of some applications may not have been told."""
    bad = [f for f in findings if f.severity in (Severity.WARNING, Severity.CRITICAL)]
    unknown = [f for f in findings if f.severity is Severity.UNKNOWN]
    unknown += [Finding(name, Severity.UNKNOWN, f"its jobs are not told: {why}") for name, why in _untold(state)]
    parts = [f"{wrong}: {format_list((f.object for f in bad), 4)}"] if bad else []
    parts += [f"not known of {format_list((f.object for f in unknown), 4)}"] if unknown else []
    return Verdict("; ".join(parts) or fine, (*bad, *unknown), metrics, hint=_advice(state, bad))


def _advice(state: FlinkState, bad: Sequence[Finding]) -> str | None:
    """What to do about each error, the gravest first. Among several jobs it says which is meant."""
    named: dict[str, str] = {}
    for finding in sorted(bad, key=lambda f: f.severity is not Severity.CRITICAL):
        failures = [f for job in state.jobs or () if job.name == finding.object for f in job.failures or ()]
        for error in reversed(finding.detail.split(BEFORE)):
            if step := advice(error, next((f for f in failures if f.cause in error and reason(f) in error), None)):
                named.setdefault(step, f"{finding.object}: " * (len(bad) > 1))
    return "\n".join(name + step for step, name in named.items()) or None


def _to_look_at(what: str, error: str, failure: Failure | None = None) -> str:
    step = advice(error, failure)
    said = f"{WORTH_A_LOOK}{what}: {error.rstrip('.')}"
    return with_step(said, " ".join(step.splitlines())) if step else said


def _untold(state: FlinkState) -> list[tuple[str, str]]:
    return [(key.removeprefix("jobs/"), why) for key, why in state.unread.items() if key.startswith("jobs/")]


def _unknown(job: Job) -> Finding:
    return Finding(job.name, Severity.UNKNOWN, job.unread or NOT_REPORTED)


def _worst(limit: Threshold, values: Iterable[float], name: str) -> tuple[Metric, ...]:
    found = max(values, default=None)
    return () if found is None else (limit.metric(round(found, 1), name),)


def _lost_ones(state: FlinkState, failures: Iterable[Failure]) -> tuple[str, ...]:
    """The lost TaskManagers, where a failure was on one that is gone, or tells of one. Other errors blame none."""
    there = {None, *(one.id for one in facts.working(state))}
    told = any(f.taskmanager not in there or _OF_A_LOSS.search(reason(f)) for f in failures)
    return tuple(facts.lost(state)) if told else ()


def _hanging(state: FlinkState) -> tuple[str, ...]:
    """The TaskManagers that are silent, still registered, and have tasks: checkpoints and records wait for them."""
    silent = (
        taskmanager
        for taskmanager in state.taskmanagers or ()
        if facts.is_silent(state, taskmanager) and taskmanager.free_slots != taskmanager.slots
    )
    return tuple(one.instance for one in silent if one.instance)


def judge_missing(state: FlinkState, limits: Limits) -> Verdict:
    ended = facts.last_runs(state.jobs or ())
    findings = []
    # On YARN each application has a configuration of its own.
    forgets = not state.on_yarn and (setup := facts.setup(state)) is not None and setup.ha == "none"
    unheard = "Flink knows no job of this name" + f", and {WITHOUT_HA} it forgets its jobs at a restart" * forgets
    for name in state.declared:
        running = facts.live(state, name)
        if len(running) > 1:
            ids = format_list(f"{job.id} (for {format_duration(job.age_s)})" for job in running)
            findings.append(Finding(name, Severity.CRITICAL, f"it runs {len(running)} times: {ids}"))
        elif not running:
            last = ended.get(name)
            why = f"{last.state} {format_duration(last.in_state_s)} ago" if last else unheard
            severity = Severity.UNKNOWN if _untold(state) else Severity.CRITICAL
            findings.append(Finding(name, severity, f"it does not run: {why}"))
    findings += [
        Finding(
            job.name,
            limits[(ENDING if job.state in ENDS else STUCK).name].severity(job.in_state_s),
            f"it {facts.doing(job)}, for {format_duration(job.in_state_s)} now",
        )
        for job in facts.live(state)
        if job.state in ENDS or not (job.batch or job.whole)
    ]
    running_now = len(facts.live(state))
    fine = f"{plural(running_now, 'job')}; " + (
        "each of the inventory runs once" if state.declared else "the inventory names none"
    )
    fine += notices.at_runs(state)
    verdict = _verdict(state, findings, "missing, stuck or there twice", fine, Metric("jobs", running_now))
    forgotten = any(WITHOUT_HA in f.detail and f.severity is Severity.CRITICAL for f in findings)
    return replace(verdict, hint=FORGOTTEN if forgotten else verdict.hint or _unstick(state, verdict.findings))


def _unstick(state: FlinkState, findings: Sequence[Finding]) -> str | None:
    """What to do where each job with a finding is stuck, or has ended. Else the check's own text holds."""
    names = [f.object for f in findings if f.severity is not Severity.UNKNOWN]
    runs, ended = [facts.live(state, name) for name in names], facts.last_runs(state.jobs or ())
    how = {ended[name].state if name in ended else "" for name in names}
    if len(how) == 1 and (by := causes.ENDED_BY.get(how.pop())):
        return (
            f"{by}.\n`bdops flink job start JOB` goes on from its newest state. "
            "After `flink stop --drain` that can give wrong results"
        )
    if not runs or any(len(those) != 1 for those in runs):
        return None
    return causes.for_stuck(state, runs[0][0])


def judge_failed(state: FlinkState, limits: Limits) -> Verdict:
    findings = [
        Finding(
            name,
            Severity.CRITICAL if name in state.declared else Severity.WARNING,
            f"it failed {format_duration(job.in_state_s)} ago: "
            + (reason(job.failures[0]) if job.failures else job.unread or "no reason is told"),
            _lost_ones(state, (job.failures or ())[:1]),
        )
        for name, job in facts.last_runs(state.jobs or ()).items()
        if job.state == "FAILED"
    ]
    verdict = _verdict(state, findings, "failed", "no job has failed", Metric("jobs_failed", len(findings)))
    if not (left := [with_step(*look) for look in notices.outliving(state)][:NAMED_APPLICATIONS]):
        return verdict
    if findings:
        return replace(verdict, hint="\n".join((verdict.hint or FIND_THE_ERROR, *left)))
    return replace(verdict, summary=verdict.summary + "".join(WORTH_A_LOOK + said for said in left))


def judge_not_restored(state: FlinkState, limits: Limits) -> Verdict:
    """Flink says nothing where the path of a savepoint does not reach it: the job just starts empty."""
    findings = []
    for job in facts.streaming(state):
        before = [j for j in state.jobs or () if j.name == job.name and j.ended and j.in_state_s >= job.age_s]
        if not before or not job.whole:
            continue
        last = max(before, key=lambda j: j.age_s - j.in_state_s)
        ran_s = last.age_s - last.in_state_s
        if (severity := limits[RAN_FOR.name].severity(ran_s)) is Severity.OK:
            continue
        if job.checkpoints is None:
            findings.append(_unknown(job))
        elif job.checkpoints.interval_s is not None and job.checkpoints.restored is None:
            detail = (
                f"it began {format_duration(job.age_s)} ago without state; "
                f"the run before it, {last.id}, was {last.state} after {format_duration(ran_s)}"
            )
            findings.append(Finding(job.name, severity, detail))
    fine = f"no job is seen to have left its state behind{notices.at_starts(state)}"
    return _verdict(state, findings, "began without state", fine)


def judge_restarting(state: FlinkState, limits: Limits) -> Verdict:
    limit, window = limits[RESTARTS.name], format_duration(state.restart_window_s)
    findings, counts = [], []
    for job in facts.streaming(state):
        if job.failures is None:
            findings.append(_unknown(job))
            continue
        recent = [f for f in job.failures if f.age_s <= state.restart_window_s and not f.planned]
        counts.append(len(recent))
        if recent:
            last = min(recent, key=lambda f: f.age_s)
            where = f" in {last.task}" if last.task else ""
            detail = f"{plural(len(recent), 'restart')} in {window}, the last{where}: {reason(last)}"
            detail += _in_common(job, recent) + _in_a_savepoint(job, last) + _behind(job, last, recent)
            findings.append(Finding(job.name, limit.severity(len(recent)), detail, _lost_ones(state, [last])))
        elif again := facts.recurring(job):
            last, every_s = again
            detail = (
                f"it restarts about every {format_duration(every_s)}, last {format_duration(last.age_s)} ago: "
                f"{reason(last)}"
            )
            findings.append(Finding(job.name, limit.severity(1), detail))
    fine = f"no job restarted in {window}{_earlier_restart(state)}{notices.at_restarts(state)}"
    verdict = _verdict(state, findings, "restarted", fine, *_worst(limit, counts, "restarts"))
    loops = any(NO_PROGRESS in f.detail and not f.blames for f in verdict.findings)
    hint = verdict.hint or f"{NOT_KNOWN}. {TO_THE_LOG}"
    restarted = {f.object for f in verdict.findings}
    if any(j.name in restarted and j.state in ENDS and j.in_state_s >= notices.LONG_S for j in facts.live(state)):
        return replace(verdict, hint=f"{causes.HANGS}\n{hint}")
    return replace(verdict, hint=f"{hint}\n{SAME_AGAIN}") if loops and NOT_KNOWN in hint else verdict


def _earlier_restart(state: FlinkState) -> str:
    """The last one; of the night before too, where it was not alone."""
    lately: list[tuple[Failure, int, str]] = []
    for job in facts.streaming(state):
        own = [f for f in job.failures or () if not f.planned and f.age_s <= facts.DAY_S]
        if own and ((last := min(own, key=lambda f: f.age_s)).age_s <= LATELY_S or len(own) > 1):
            lately.append((last, len(own), job.name))
    if not lately:
        return ""
    (last, times, name), *others = sorted(lately, key=lambda one: one[0].age_s)
    what = f"{name} restarted {format_duration(last.age_s)} ago" + f" ({times} times in a day)" * (times > 1)
    also = f"{WORTH_A_LOOK}{format_list((other[2] for other in others), notices.NAMED_JOBS)} restarted within a day too"
    return _to_look_at(what, reason(last), last) + also * bool(others)


def _behind(job: Job, last: Failure, recent: Sequence[Failure]) -> str:
    """The error before one that is mostly a result: of failed checkpoints, or of a TaskManager's end."""
    failed = job.checkpoints.failed if job.checkpoints else None
    if "tolerable failure threshold" in last.cause and failed and failed.error and "suspending" not in failed.error:
        return f"{BEFORE}{_why_failed(failed)}"
    own = [f for f in recent if not _OF_A_LOSS.search(reason(f))]
    return f"{BEFORE}{reason(min(own, key=lambda f: f.age_s))}" if own and last not in own else ""


def _why_failed(one: Checkpoint) -> str:
    return f"{one.error} It waited for {one.late}" if one.late else one.error or ""


def _in_a_savepoint(job: Job, last: Failure) -> str:
    """A stop whose savepoint fails restarts the job: whoever asked for it may think that it has stopped."""
    failed = job.checkpoints.failed if job.checkpoints else None
    near = failed and failed.is_savepoint and abs(failed.age_s - (failed.took_s or 0) - last.age_s) <= SAVEPOINT_S
    return "; a savepoint failed at that time, and the job has not stopped" if near else ""


def _in_common(job: Job, recent: Sequence[Failure]) -> str:
    """What narrows the search where the error is not known: one place, and no progress."""
    if len(recent) < IN_A_LOOP:
        return ""
    places = {f.taskmanager for f in recent}
    said = f"; each on the TaskManager {recent[0].taskmanager}" if len(places) == 1 and None not in places else ""
    stands = facts.rhythm_s(job) is not None and facts.unsaved_s(job) >= max(f.age_s for f in recent)
    return said + f"; {NO_PROGRESS}" * stands


def age_limit(limit: Threshold, rhythm_s: float) -> Threshold:
    """The limits for a job that writes a checkpoint so often."""
    return replace(
        limit,
        warning=limit.warning and max(limit.warning, WARNING_ROUNDS * rhythm_s),
        critical=limit.critical and max(limit.critical, CRITICAL_ROUNDS * rhythm_s),
    )


def judge_checkpoint_age(state: FlinkState, limits: Limits) -> Verdict:
    findings, ages, without, unfailed, hanging = [], [], [], [], _hanging(state)
    finished = set()
    for job in facts.streaming(state):
        rhythm_s = facts.rhythm_s(job)
        if job.checkpoints is None:
            findings.append(_unknown(job))
        elif rhythm_s is None:
            without.append(job.name)
        else:
            ages.append(age_s := facts.unsaved_s(job))
            failed, completed = job.checkpoints.failed, job.checkpoints.completed
            told = failed and failed.age_s <= age_s and failed.error
            why = f"; the last one failed: {_why_failed(failed)}" if failed and told else ""
            at_least = "" if completed else "at least "
            detail = f"no checkpoint for {at_least}{format_duration(age_s)}{why}"
            severity = age_limit(limits[AGE.name], rhythm_s).severity(age_s)
            if severity is not Severity.OK and job.whole:
                if stopping := causes.not_stopped(job):
                    detail += f"; it {stopping}"
                    unfailed.append(causes.NOT_STOPPED)
                elif not why and job.checkpoints.running:
                    late = job.checkpoints.running.late
                    detail += f"; the one in hand waits for {late}" if late else ""
                    unfailed.append(IN_HAND)
                elif not why and (saving := job.checkpoints.saving):
                    detail += f"; it has been writing a savepoint for {format_duration(saving.age_s)}"
                    detail += f", which waits for {saving.late}" if saving.late else ""
                    unfailed.append(notices.SAVEPOINT_WAITS)
                elif job.tasks_finished and (not why or any(sign in why for sign in NOT_RUNNING)):
                    detail += f"; {job.tasks_finished} of its {job.tasks} tasks finished"
                    finished.add(job.name)
                    unfailed.append(SOME_FINISHED)
                elif not why:
                    unfailed.append(NONE_BEGUN)
            elif severity is not Severity.OK:
                detail += f"; it {facts.doing(job)}"
                unfailed.append(causes.for_stuck(state, job))
            findings.append(Finding(job.name, severity, detail, hanging))
    fine = f"the oldest is {format_duration(max(ages))} old" if ages else "no job writes checkpoints"
    fine += f"; without checkpoints: {format_list(without, 4)}" if without and ages else ""
    metrics = _worst(limits[AGE.name], ages, "checkpoint_age")
    fine += _failed_lately(state) + notices.at_checkpoints(state)
    verdict = _verdict(state, findings, "no new checkpoint", fine, *metrics)
    if finished:
        others = _advice(state, [f for f in verdict.findings if f.object not in finished])
        return replace(verdict, hint="\n".join(filter(None, (others, SOME_FINISHED))))
    return replace(verdict, hint=verdict.hint or next(iter(unfailed), None))


def _failed_lately(state: FlinkState) -> str:
    """A savepoint or checkpoint that failed, where no other of its kind has been completed since."""
    for job in facts.streaming(state):
        if job.checkpoints and (failed := job.checkpoints.failed) and failed.error and failed.age_s <= LATELY_S:
            done = job.checkpoints.savepoint if failed.is_savepoint else job.checkpoints.completed
            if done is None or done.age_s > failed.age_s:
                kind = "savepoint" if failed.is_savepoint else "checkpoint"
                what = f"a {kind} of {job.name} failed {format_duration(failed.age_s)} ago"
                return _to_look_at(what, _why_failed(failed))
    return ""


def judge_checkpoint_slow(state: FlinkState, limits: Limits) -> Verdict:
    findings, shares, hanging = [], [], _hanging(state)
    for job in facts.streaming(state):
        found = job.checkpoints
        if found is None:
            findings.append(_unknown(job))
            continue
        done, failed = found.completed, found.failed
        took = {"the last one took": done.took_s or 0} if done else {}
        took |= {"the one in hand has taken": found.running.age_s} if found.running else {}
        if (
            failed
            and not failed.is_savepoint
            and "expired" in (failed.error or "")
            and not (done and done.id > failed.id)
        ):
            took["the last one was given up after"] = found.timeout_s
        if took and found.timeout_s:
            words = max(took, key=took.__getitem__)
            shares.append(share := 100 * took[words] / found.timeout_s)
            detail = f"{words} {format_duration(took[words])}; the timeout is {format_duration(found.timeout_s)}"
            late = next((one.late for one in (found.running, failed) if one and one.late), None)
            detail += f"; late are {late}" if late else ""
            large = done and done.size_bytes and done.size_bytes >= causes.LARGE_STATE_BYTES
            detail += f"; its state has {format_size(done.size_bytes or 0)}" if done and large else ""
            detail += _pressed(job)
            findings.append(Finding(job.name, limits[SLOW.name].severity(share), detail, hanging))
    fine = f"the slowest took {max(shares):.0f} % of its timeout" if shares else "no job has a checkpoint"
    metrics = _worst(limits[SLOW.name], shares, "checkpoint_time")
    verdict = _verdict(state, findings, "slow checkpoints", fine + notices.at_durations(state), *metrics)
    return _with_step_of_all(state, verdict, causes.for_slow_checkpoint)


def _with_step_of_all(state: FlinkState, verdict: Verdict, step_for: Callable[[Job], str | None]) -> Verdict:
    """With the step that fits each job with a finding. Where they differ the check's own text holds, which has all."""
    names = {f.object for f in verdict.findings if f.severity is not Severity.UNKNOWN}
    found = {step_for(job) for job in facts.streaming(state) if job.name in names}
    return replace(verdict, hint=verdict.hint or (found.pop() if len(found) == 1 else None))


def _pressed(job: Job) -> str:
    """Each restart begins `held` anew, so a job whose checkpoints expire may never show in FLINK_BACKPRESSURE."""
    found = job.pressure
    if not found or PRESSED.severity(found.percent) is Severity.OK:
        return ""
    busiest = f", and the busiest task is {found.busiest}" if found.busiest else ""
    return f"; it has {found.percent:.0f} % backpressure{busiest}"


def _folder(job: Job) -> str | None:
    """Where a job's checkpoints go: `hdfs:///checkpoints/JOB_ID`. None until it has one."""
    done = job.checkpoints and job.checkpoints.completed
    return (done.path.rpartition("/chk-")[0] or None) if done and done.path else None


def judge_checkpoint_folder(state: FlinkState, limits: Limits) -> Verdict:
    """A `file:` folder may be NFS: it is a finding only when a job has missed a file in it."""
    folders = [(job, folder) for job in facts.streaming(state) if (folder := _folder(job))]
    findings = [_unknown(job) for job in facts.streaming(state) if job.checkpoints is None]
    for job, folder in folders:
        others = [other.name for other, its in folders if its == folder and other is not job]
        path = re.sub(r"^\w+:(//[^/]*)?", "", folder)
        since = (f.cause for f in job.failures or () if f.age_s < facts.unsaved_s(job))
        if any("FileNotFoundException" in cause and path in cause for cause in since):
            findings.append(Finding(job.name, Severity.CRITICAL, f"it misses files of its checkpoint in {folder}"))
        elif others:
            detail = f"it shares {folder} with {format_list(others, 4)}: they can overwrite each other's checkpoints"
            findings.append(Finding(job.name, Severity.WARNING, detail))
    fine = "no two jobs share a folder"
    if local := [job.name for job, folder in folders if folder.startswith(("file:", "/"))]:
        fine += f"; {format_list(local, 4)} can restore on another host only if all hosts share the `file:` folder"
    fine += notices.at_folders(state)
    return _verdict(state, findings, "may not restore", fine)


def judge_backpressure(state: FlinkState, limits: Limits) -> Verdict:
    findings, shares, hanging = [], [], _hanging(state)
    held = limits[HELD.name]
    for job in (job for job in facts.streaming(state) if job.whole):
        found = job.pressure
        if found is None:
            # One that has just started cannot have waited for long.
            findings += [_unknown(job)] if held.severity(job.in_state_s) is not Severity.OK else []
            continue
        shares.append(found.percent)
        if held.severity(found.held_s) is not Severity.OK:
            busiest = f"; the busiest task is {found.busiest}" if found.busiest else ""
            detail = (
                f"{found.task or 'a task'} waits {found.percent:.0f} % of its time for the tasks behind it, "
                f"{format_duration(found.held_s)} in all{busiest}"
            )
            detail += f"; {full[0]}" if (full := causes.for_full(job)) else ""
            findings.append(Finding(job.name, limits[PRESSED.name].severity(found.percent), detail, hanging))
    metrics = _worst(limits[PRESSED.name], shares, "backpressure")
    fine = f"no job is held back for long{notices.at_flow(state)}"
    verdict = _verdict(state, findings, "cannot keep up", fine, *metrics)
    return _with_step_of_all(state, verdict, causes.for_backpressure)


CHECKS = (
    Check("FLINK_JOB_MISSING", judge_missing, needs=("jobs",), thresholds=(STUCK, ENDING)),
    Check("FLINK_JOB_FAILED", judge_failed, needs=("jobs",)),
    Check("FLINK_JOB_RESTARTING", judge_restarting, needs=("jobs",), thresholds=(RESTARTS,)),
    Check("FLINK_NOT_RESTORED", judge_not_restored, needs=("jobs",), thresholds=(RAN_FOR,)),
    Check("FLINK_CHECKPOINT_AGE", judge_checkpoint_age, needs=("jobs",), thresholds=(AGE,)),
    Check("FLINK_CHECKPOINT_SLOW", judge_checkpoint_slow, needs=("jobs",), thresholds=(SLOW,)),
    Check("FLINK_CHECKPOINT_FOLDER", judge_checkpoint_folder, needs=("jobs",)),
    Check("FLINK_BACKPRESSURE", judge_backpressure, needs=("jobs",), thresholds=(PRESSED, HELD)),
)
