"""`bdops changes`: collects the timeline from the history, the journals and the servers, and notes its gaps."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bdops.cli.check_history import open_history
from bdops.cli.checking import running_work, subjects_of
from bdops.cli.session import Session
from bdops.collect.survey import Subject, observe
from bdops.core.model import Cluster, Deployment, Instance
from bdops.core.units import format_list
from bdops.diagnosis.attributes import PROCESS, StartTime, differences
from bdops.diagnosis.changes import Series, sample_of
from bdops.diagnosis.timeline import (
    Timeline,
    TimelineEvent,
    check_events,
    dated_event,
    difference_event,
    longest_gap,
    merge_events,
)
from bdops.errors import BdopsError, ConfigError
from bdops.history.store import History
from bdops.jobs.journal import read_journal
from bdops.jobs.store import Job, JobStore
from bdops.jobs.timeline import job_events
from bdops.plugin.component import Observation
from bdops.storage.directories import state_dir
from bdops.transport.processes import ServiceProcess
from bdops.transport.services.actions import read_all_processes, service_of
from bdops.transport.ssh.pool import SshPool

Unknown = dict[str, list[str]]
"""Descriptions of gaps, each with the subjects or instances that it applies to."""

ALWAYS_UNKNOWN = (
    "Jobs of other users and machines are missing. Only the journals in {folder} were read",
    "The servers do not report who made a change outside of bdops",
)
NOT_RECORDED = (
    "no run is recorded, so only the last restart is known, and no changes of checks, topics or settings. "
    "`bdops cron install` records a run every five minutes"
)


def timeline(session: Session, selector: str | None, since: datetime, now: datetime) -> Timeline:
    """Return the changes in the selected components. Nothing is recorded."""
    # Check whole components, or the omitted instances would seem to have recovered.
    subjects = [replace(subject, names=frozenset()) for subject in subjects_of(session, None, selector)]
    labels = [subject.label for subject in subjects]
    observation = observe(subjects, timeout_s=session.timeout_s, now=now, planned_work=partial(running_work, session))
    unknown: Unknown = {}
    noticed = _history_events(labels, observation, since, unknown)
    dated = _server_events(session.inventory().clusters, subjects, observation, unknown)
    events = merge_events(_job_events(JobStore(state_dir()).jobs(), labels, since, unknown), dated, noticed)
    for subject in subjects:
        _add_limits(subject, observation, unknown)
    gaps = [f"{format_list(dict.fromkeys(names))}: {text}" if names else text for text, names in unknown.items()]
    gaps += [text.format(folder=state_dir()) for text in ALWAYS_UNKNOWN]
    return Timeline(since=since, events=tuple(event for event in events if event.at >= since), unknown=tuple(gaps))


def _history_events(
    labels: Sequence[str], observation: Observation, since: datetime, unknown: Unknown
) -> list[TimelineEvent]:
    events: list[TimelineEvent] = []
    try:
        history = open_history()
        for label in labels:
            events += _recorded(history, label, observation, since, unknown)
    except BdopsError as error:
        unknown[error.message + (f"; {error.hint}" if error.hint else "")] = []
    return [event for event in events if event.subject in labels]


def _server_events(
    clusters: Sequence[Cluster], subjects: Sequence[Subject], observation: Observation, unknown: Unknown
) -> list[TimelineEvent]:
    """Return the starts and creations whose times the servers and their hosts report."""
    states = observation.states.items()
    reported = [
        dated_event(label, time) for label, (component, state) in states for time in component.changes.dated(state)
    ]
    starts = {event.objects[0]: event for event in reported if event.kind == PROCESS}
    events = [event for event in reported if event.kind != PROCESS]
    for cluster in clusters:
        deployments = [s.target for s in subjects if s.cluster == cluster.name and isinstance(s.target, Deployment)]
        events += _starts(cluster, deployments, starts, unknown)
    return events


def _recorded(
    history: History, label: str, observation: Observation, since: datetime, unknown: Unknown
) -> list[TimelineEvent]:
    """Return the changes that the recorded runs and this run noticed."""
    now = observation.survey.taken_at
    series = history.series({label}, since)
    runs = sorted({sample.at for s in series for sample in s.samples})
    if not runs:
        unknown.setdefault(NOT_RECORDED, []).append(label)
        return []
    if runs[0] > since:
        text = f"recorded runs begin at {_time(runs[0])}. Earlier changes of checks, topics and settings are unknown"
        unknown.setdefault(text, []).append(label)
    if gap := longest_gap([*runs, now]):
        text = f"no run was recorded from {_time(gap[0])} to {_time(gap[1])}. Changes in that period are unknown"
        unknown.setdefault(text, []).append(label)
    results = {r.code: sample_of(r, now) for r in observation.survey.results if r.subject == label}
    whole = [Series(label, s.code, (*s.samples, results[s.code])) if s.code in results else s for s in series]
    changed = list(history.differences(label, since))
    if label in observation.states:
        component, state = observation.states[label]
        before, attributes = history.seen(label), tuple(component.changes.attributes(state))
        changed += differences(before, attributes, now)
        first_at = min((s.first_at for s in before), default=now)
        if attributes and first_at > max(since, runs[0]):
            unknown.setdefault(f"only checks were recorded before {_time(first_at)}", []).append(label)
    return [*check_events(whole), *(difference_event(label, d) for d in changed)]


def _starts(
    cluster: Cluster, deployments: Sequence[Deployment], reported: Mapping[str, TimelineEvent], unknown: Unknown
) -> Iterator[TimelineEvent]:
    """Yield each process's start time from its host, or else from the server's own report."""
    instances = [i for d in deployments for i in d.instances]
    with SshPool(cluster.hosts) as pool:
        processes = read_all_processes(pool, [i for i in instances if _has_service(i)])
    for instance in instances:
        process, subject = processes.get(instance.name), f"{instance.cluster}/{instance.component}"
        if isinstance(process, ServiceProcess) and process.process and process.process.started_at:
            at = process.process.started_at.replace(microsecond=0)
            yield dated_event(subject, StartTime(PROCESS, instance.name, at))
        elif instance.name in reported:
            yield reported[instance.name]
        elif process is None:
            text = "restarts are unknown: the inventory has no login or no `service` for its hosts"
            unknown.setdefault(text, []).append(subject)
        else:
            reason = process.message if isinstance(process, BdopsError) else f"its service is {process.status.detail}"
            unknown.setdefault(f"the last start is unknown: {reason}", []).append(instance.name)


def _has_service(instance: Instance) -> bool:
    try:
        service_of(instance)
    except ConfigError:
        return False
    return True


def _job_events(jobs: Sequence[Job], labels: Collection[str], since: datetime, unknown: Unknown) -> list[TimelineEvent]:
    """Return the events of the jobs on these subjects, and of their child jobs."""
    timeline_events: list[TimelineEvent] = []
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
            # Testing the lock takes it, so do that only if the journal has no end.
            is_running = bool(events) and events[-1]["event"] not in ("done", "paused", "aborted") and job.is_running()
            own = job_events(job.id, plan, events, is_running=is_running)
            timeline_events += [event for event in own if event.subject in labels or event.subject == plan.cluster]
            timeline_events += _job_events(job.children(), labels, since, unknown)
    return timeline_events


def _add_limits(subject: Subject, seen: Observation, unknown: Unknown) -> None:
    """Note the data that could not be collected, and the changes that bdops cannot see in this system."""
    if subject.label not in seen.states or seen.states[subject.label][1].unread:
        text = "some data could not be collected, so the newest changes may be missing. `bdops check` shows why"
        unknown.setdefault(text, []).append(subject.label)
    if not_compared := subject.component.changes.not_compared:
        unknown.setdefault(not_compared, []).append(subject.label)


def _time(moment: datetime) -> str:
    return f"{moment.astimezone():%Y-%m-%d %H:%M}"
