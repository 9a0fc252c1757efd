"""Runs `check` for all components or for one: selects, checks, prints, records and notifies."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from bdops.cli.session import Session
from bdops.core.units import format_list
from bdops.errors import ConfigError, UsageError

if TYPE_CHECKING:
    from bdops.checks.planned_work import PlannedWork
    from bdops.cli.check_history import Recording
    from bdops.collect.survey import Subject
    from bdops.diagnosis.history_summary import HistorySummary
    from bdops.diagnosis.survey import Survey
    from bdops.inventory.origins import LoadedInventory
    from bdops.plugin.component import Observation

PAST_OUTPUTS = ("table", "json", "yaml")


def check_and_show(
    session: Session,
    component: str | None,
    selector: str | None,
    states: Sequence[Path] | None,
    textfile: Path | None,
    recording: Recording,
) -> None:
    """Check the servers or saved states, print the results or their changes, and set the exit code."""
    from bdops.cli import check_history as history

    session.monitoring = True
    _validate(recording, session.output, selector, states)
    receivers = [history.parse_reference(text) for text in recording.notify]
    if states:
        observation = saved_observation(states, component)
        since = history.parse_since(recording.since, observation.survey.taken_at) if recording.since else None
        whole = {result.subject for result in observation.survey.results}
    else:
        since = history.parse_since(recording.since, datetime.now(UTC)) if recording.since else None
        observation, whole = _observe(session, component, selector, needs_history=bool(recording.record or since))
    survey = observation.survey
    news = history.changes_since_last_run(survey, whole) if recording.only_changes or receivers else None
    if since:
        _show_changes(session, survey, history.compare_with_history(survey, whole, since))
    elif not recording.only_changes or (news and news.first_at is None):
        _show_results(session, survey)
    elif news:
        _show_changes(session, survey, news)
    _write_files(session, survey, whole, since, textfile)
    failed = history.notify(receivers, survey, news) if news else []
    # If no receiver got the changes, the next run must find them again. One broken receiver is no reason to repeat.
    if recording.record and (not failed or len(failed) < len(receivers)):
        history.record_run(observation, whole)
    history.require_delivered(failed, len(receivers))
    session.exit_code = survey.severity.exit_code


def _validate(recording: Recording, output: str, selector: str | None, states: Sequence[Path] | None) -> None:
    if (recording.only_changes or recording.notify) and not recording.record:
        option = "--only-changes" if recording.only_changes else "--notify"
        raise UsageError(f"{option} compares with the last recorded run", hint="Add --record.")
    if recording.only_changes and recording.since:
        raise UsageError("--only-changes cannot be combined with --since")
    if (recording.since or recording.only_changes) and output not in PAST_OUTPUTS:
        option = "--since" if recording.since else "--only-changes"
        raise UsageError(f"{option} does not support -o {output}", hint=f"Use one of {', '.join(PAST_OUTPUTS)}.")
    if states and recording.record:
        raise UsageError("a saved state cannot be recorded", hint="Omit --record or --state.")
    if states and selector:
        raise UsageError("a saved state is always checked whole", hint="Omit the selector or --state.")


def _observe(
    session: Session, component: str | None, selector: str | None, *, needs_history: bool
) -> tuple[Observation, set[str]]:
    """Check the selected servers. Also return the subjects that were checked whole."""
    from bdops.cli.check_history import recent_series, require_whole
    from bdops.collect.survey import observe

    subjects = subjects_of(session, component, selector)
    whole = {subject.label for subject in subjects if _is_whole(subject)}
    if needs_history:
        require_whole(whole)
    session.doing(f"checking {format_list((subject.label for subject in subjects), 3)}")
    now = datetime.now(UTC)
    return observe(
        subjects,
        timeout_s=session.timeout_s,
        now=now,
        planned_work=partial(running_work, session),
        read_history=recent_series,
    ), whole


def _show_results(session: Session, survey: Survey) -> None:
    from bdops.render.checks import show_survey

    show_survey(survey, session.output, command=session.command, verbose=session.verbose)


def _show_changes(session: Session, survey: Survey, changes: HistorySummary) -> None:
    from bdops.render.history import show_past

    show_past(survey, changes, session.output, command=session.command, verbose=session.verbose)


def _write_files(
    session: Session, survey: Survey, whole: set[str], since: datetime | None, textfile: Path | None
) -> None:
    if session.html:
        from bdops.cli.html_output import write_check_page

        write_check_page(session, survey, whole, since=since)
    if textfile:
        from bdops.render.prometheus import write_textfile

        write_textfile(survey, textfile)


def saved_observation(files: Sequence[Path], component: str | None = None) -> Observation:
    """Load saved states of one component, or of any, and check them. Raises the errors of `load_state`."""
    from bdops.collect.state_file import load_state
    from bdops.collect.survey import check_states
    from bdops.plugin.component import Observation
    from bdops.registry import COMPONENTS, OnDemand
    from bdops.registry import component as component_of

    types = OnDemand(lambda name: component_of(name).state, [component] if component else [*COMPONENTS, "host"])
    saved = [(component_of(state.component), state) for state in (load_state(file, types) for file in files)]
    return Observation(check_states(saved), {f"{state.cluster}/{c.name}": (c, state) for c, state in saved})


def running_work(session: Session, suspects: Sequence[Subject], timeout_s: float) -> list[PlannedWork]:
    """Return the work of this user's running jobs, and of those that hold the lease of a suspect's cluster."""
    from bdops.collect.parallel import read_all
    from bdops.jobs.expected_alerts import running_jobs
    from bdops.jobs.store import JobStore
    from bdops.storage.directories import state_dir

    work = list(running_jobs(JobStore(state_dir())))
    clusters = {subject.cluster for subject in suspects} - {job.cluster for job in work}
    if clusters:
        from bdops.jobs.published_work import published_work

        components = {subject.component.name for subject in suspects}
        tasks = {
            cluster.name: partial(published_work, cluster, components, timeout_s=timeout_s)
            for cluster in session.inventory().clusters
            if cluster.name in clusters
        }
        work += (job for jobs in read_all(tasks, timeout_s=2 * timeout_s).values.values() for job in jobs)
    return work


def _is_whole(subject: Subject) -> bool:
    """Whether every instance was selected. Hosts without any instance are never selected."""
    from bdops.core.model import Cluster

    if not subject.names or not isinstance(subject.target, Cluster):
        return not subject.names
    instances = [i for d in subject.target.deployments for i in d.instances]
    return {f"{i.cluster}/{i.host.name}" for i in instances} | {i.name for i in instances} <= subject.names


def require_checks_exist(inventory: LoadedInventory, only: str | None = None) -> None:
    """Raise ConfigError for an unknown check code in the inventory, which would silently change nothing.

    With `only`, other components are skipped, so that their checks need not be imported.
    """
    from bdops.inventory.known_checks import require_known_checks
    from bdops.registry import COMPONENTS
    from bdops.registry import component as component_of

    deployments = [d for c in inventory.clusters for d in c.deployments if only in (None, d.component)]
    mentioned: set[str] = set()
    for overrides, mutes in [(c.checks, c.mutes) for c in inventory.clusters] + [
        (d.checks, d.mutes) for d in deployments
    ]:
        mentioned.update(overrides, (mute.check for mute in mutes))
    if not mentioned:
        return
    # A code begins with its component's name; the others need not be imported, which takes a while.
    known = {*COMPONENTS, "host"}
    others = tuple(f"{name.upper()}_" for name in sorted(known - {only})) if only else ()
    named = {code.partition("_")[0].lower() for code in mentioned if not code.startswith(others)}
    named |= {only} if only else set()
    checks = {name: component_of(name).checks for name in sorted(named if named <= known else known)}
    units = {
        name: {c.code: {t.name: t.unit for t in c.thresholds} for c in definitions}
        for name, definitions in checks.items()
    }
    require_known_checks(inventory, units, only, others=others)


def subjects_of(session: Session, component: str | None, selector: str | None) -> list[Subject]:
    """Return the subjects that a selector names, with their hosts. Raises ConfigError if there are none."""
    from bdops.collect.survey import Subject
    from bdops.registry import component as component_of

    require_checks_exist(session.inventory(), component)
    selections = session.selections(component, selector)
    subjects = [
        Subject(
            component=component_of(s.deployment.component),
            target=s.deployment,
            names=frozenset() if len(s.names) == len(s.deployment.instances) else frozenset(s.names),
        )
        for s in selections
    ]
    if component is None:
        for cluster in session.inventory().clusters:
            selected = [s for s in selections if s.deployment.cluster == cluster.name]
            hosts = {
                f"{cluster.name}/{i.host.name}" for s in selected for i in s.deployment.instances if i.name in s.names
            }
            if hosts:
                # Findings about a service blame its instance, not its host: what was selected is both.
                named = frozenset(hosts).union(*(s.names for s in selected))
                everything = len(cluster.hosts) + sum(len(d.instances) for d in cluster.deployments)
                names = frozenset() if len(named) == everything else named
                subjects.append(Subject(component=component_of("host"), target=cluster, names=names))
    if not subjects:
        raise ConfigError(
            "the inventory has no components to check",
            where=session.inventory().source,
            hint='Add the components below the cluster: `components: {kafka: {hosts: "*"}}`',
            code="NOTHING_TO_CHECK",
        )
    return subjects
