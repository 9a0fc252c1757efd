"""`bdops changes`: every source of the time line is asked, and each says what it could not tell."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from bdops.cli.check_history import opened_history
from bdops.cli.checking import in_hand, subjects_of
from bdops.cli.session import Session
from bdops.collect.survey import Subject, observe
from bdops.core.model import Cluster, Deployment, Instance
from bdops.core.units import format_list
from bdops.diagnosis.changes import Series, sample_of
from bdops.diagnosis.timeline import (
    Timeline,
    TimelineEvent,
    check_events,
    dated_events,
    difference_events,
    longest_gap,
    merge_events,
)
from bdops.errors import BdopsError, ConfigError
from bdops.history.store import History
from bdops.jobs.journal import read_journal
from bdops.jobs.store import Job, JobStore
from bdops.jobs.timeline import job_events
from bdops.plugin.changes import PROCESS, StartTime, differences
from bdops.plugin.component import Observation
from bdops.storage.directories import state_dir
from bdops.transport.processes import ServiceProcess
from bdops.transport.services.actions import read_all_processes, service_of
from bdops.transport.ssh.pool import SshPool

Unknown = dict[str, list[str]]
"""Sentences about what is not known, each with the subjects or instances that it is true of."""

ALWAYS_UNKNOWN = (
    "Jobs of other users or other machines are not here: bdops reads the journals in {folder}",
    "The servers do not tell who changed something without bdops",
)
NOT_RECORDED = (
    "no run was recorded, so changes of checks, topics and settings are not known, and of restarts only the last. "
    "`bdops cron install` records a run every five minutes"
)


def timeline(session: Session, selector: str | None, since: datetime, now: datetime) -> Timeline:
    """What changed in the components that a selector touches. Nothing is recorded. Raises what `subjects_of` does."""
    # Whole components: findings about some instances alone would read as if the others had got well.
    subjects = [replace(s, names=frozenset()) for s in subjects_of(session, None, selector)]
    labels = {s.label for s in subjects}
    seen = observe(subjects, timeout_s=session.timeout_s, now=now, in_hand=in_hand)
    unknown: Unknown = {}
    noticed: list[TimelineEvent] = []
    try:
        history = opened_history()
        for subject in subjects:
            noticed += _recorded(history, subject.label, seen, since, unknown)
    except BdopsError as e:
        unknown[e.message + (f"; {e.hint}" if e.hint else "")] = []
    dated = [dated_events(label, d) for label, (c, state) in seen.states.items() for d in c.changes.dated(state)]
    told = {h.objects[0]: h for h in dated if h.kind == PROCESS}
    dated = [h for h in dated if h.kind != PROCESS]
    for cluster in session.inventory().clusters:
        mine = [s.target for s in subjects if s.cluster == cluster.name and isinstance(s.target, Deployment)]
        dated += _starts(cluster, mine, told, unknown)
    by_jobs = _of_jobs(JobStore(state_dir()).jobs(), labels, since, unknown)
    found = merge_events(by_jobs, dated, (h for h in noticed if h.subject in labels))
    for subject in subjects:
        _add_limits(subject, seen, unknown)
    sentences = [f"{format_list(dict.fromkeys(of))}: {text}" if of else text for text, of in unknown.items()]
    sentences += [text.format(folder=state_dir()) for text in ALWAYS_UNKNOWN]
    return Timeline(since=since, happenings=tuple(h for h in found if h.at >= since), unknown=tuple(sentences))


def _recorded(
    history: History, label: str, seen: Observation, since: datetime, unknown: Unknown
) -> list[TimelineEvent]:
    """What recorded runs noticed, with this run as the last of them."""
    now = seen.survey.taken_at
    series = history.series({label}, since)
    runs = sorted({sample.at for s in series for sample in s.samples})
    if not runs:
        unknown.setdefault(NOT_RECORDED, []).append(label)
        return []
    if runs[0] > since:
        text = f"recorded runs begin at {_time(runs[0])}. Earlier changes of checks, topics and settings are not known"
        unknown.setdefault(text, []).append(label)
    if gap := longest_gap([*runs, now]):
        text = f"no run was recorded from {_time(gap[0])} to {_time(gap[1])}. What came and went then is not known"
        unknown.setdefault(text, []).append(label)
    results = {r.code: sample_of(r, now) for r in seen.survey.results if r.subject == label}
    whole = [Series(label, s.code, (*s.samples, results[s.code])) if s.code in results else s for s in series]
    found = list(history.differences(label, since))
    if label in seen.states:
        component, state = seen.states[label]
        before, traits = history.seen(label), tuple(component.changes.traits(state))
        found += differences(before, traits, now)
        first_at = min((s.first_at for s in before), default=now)
        if traits and first_at > max(since, runs[0]):
            unknown.setdefault(f"only checks were recorded before {_time(first_at)}", []).append(label)
    return [*check_events(whole), *(difference_events(label, d) for d in found)]


def _starts(
    cluster: Cluster, deployments: Sequence[Deployment], told: Mapping[str, TimelineEvent], unknown: Unknown
) -> Iterator[TimelineEvent]:
    """When each process began, by its host. Where that does not tell, by what the server has `told`."""
    instances = [i for d in deployments for i in d.instances]
    with SshPool(cluster.hosts) as pool:
        found = read_all_processes(pool, [i for i in instances if _has_service(i)])
    for instance in instances:
        answer, subject = found.get(instance.name), f"{instance.cluster}/{instance.component}"
        if isinstance(answer, ServiceProcess) and answer.process:
            at = answer.process.started_at.replace(microsecond=0)
            yield dated_events(subject, StartTime(PROCESS, instance.name, at))
        elif instance.name in told:
            yield told[instance.name]
        elif answer is None:
            text = "restarts are not known: the inventory has no login or no `service` for its hosts"
            unknown.setdefault(text, []).append(subject)
        else:
            why = answer.message if isinstance(answer, BdopsError) else f"its service is {answer.status.detail}"
            unknown.setdefault(f"the last start is not known: {why}", []).append(instance.name)


def _has_service(instance: Instance) -> bool:
    try:
        service_of(instance)
    except ConfigError:
        return False
    return True


def _of_jobs(jobs: Sequence[Job], labels: Collection[str], since: datetime, unknown: Unknown) -> list[TimelineEvent]:
    """Of the jobs on these subjects, and of the jobs that are steps of them. A playbook's may be about any."""
    found: list[TimelineEvent] = []
    for job in jobs:
        try:
            if job.journal_path.stat().st_mtime < since.timestamp():
                continue
            plan, events = job.plan(), read_journal(job.journal_path)
        except FileNotFoundError:
            continue  # it never began
        except (BdopsError, OSError):
            unknown.setdefault("the job's journal or plan could not be read", []).append(job.id)
            continue
        about = {f"{plan.cluster}/{'host' if name == 'playbook' else name}" for name in plan.components}
        if not about.isdisjoint(labels):
            # Whether it runs is told by taking its lock: only where the journal has no end.
            is_running = bool(events) and events[-1]["event"] not in ("done", "paused", "aborted") and job.is_running()
            mine = job_events(job.id, plan, events, is_running=is_running)
            found += [h for h in mine if h.subject in labels or h.subject == plan.cluster]
            found += _of_jobs(job.children(), labels, since, unknown)
    return found


def _add_limits(subject: Subject, seen: Observation, unknown: Unknown) -> None:
    """What could not be read now, and what of the system bdops never sees."""
    if subject.label not in seen.states or seen.states[subject.label][1].unread:
        text = "not all could be read now, so the newest changes may be missing. `bdops check` says why"
        unknown.setdefault(text, []).append(subject.label)
    if blind := subject.component.changes.blind:
        unknown.setdefault(blind, []).append(subject.label)


def _time(moment: datetime) -> str:
    return f"{moment.astimezone():%Y-%m-%d %H:%M}"
