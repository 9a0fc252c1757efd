"""Checks, of everything or of one component: what is asked for, judged, shown, recorded and told."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING

from bdops.cli.session import Session
from bdops.core.units import format_list
from bdops.errors import ConfigError, UsageError

if TYPE_CHECKING:
    from bdops.checks.planned_work import PlannedWork
    from bdops.cli.check_history import Recording
    from bdops.collect.survey import Subject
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
    """Run checks live or on saved states, show them or what changed in them, and set the plugin's exit code."""
    from bdops.cli.check_history import (
        keep,
        news_of,
        notify,
        parse_reference,
        parse_since,
        past_of,
        require_taken,
        require_whole,
    )  # fmt: skip
    from bdops.collect.survey import observe
    from bdops.render.checks import show_survey

    session.monitoring = True
    now = datetime.now(UTC)
    if (recording.only_changes or recording.notify) and not recording.record:
        option = "--only-changes" if recording.only_changes else "--notify"
        raise UsageError(f"{option} compares with the last recorded run", hint="give --record as well")
    receivers = [parse_reference(text) for text in recording.notify]
    if recording.only_changes and (recording.since or session.output not in PAST_OUTPUTS):
        raise UsageError(f"--only-changes is not for --since, and for -o {', '.join(PAST_OUTPUTS)}")
    if recording.record and states:
        raise UsageError("a saved state is not recorded: leave out --record or --state")
    if recording.since and session.output not in PAST_OUTPUTS:
        raise UsageError(f"--since is not for -o {session.output}", hint=f"choose one of {', '.join(PAST_OUTPUTS)}")
    if states:
        if selector:
            raise UsageError("a saved state is checked whole: give either a selector or --state")
        seen = saved_observation(states, component)
        since = parse_since(recording.since, seen.survey.taken_at) if recording.since else None
        whole = {r.subject for r in seen.survey.results}
    else:
        since = parse_since(recording.since, now) if recording.since else None
        subjects = subjects_of(session, component, selector)
        whole = {s.label for s in subjects if _is_whole(s)}
        if recording.record or since:
            require_whole(whole)
        session.doing(f"checking {format_list((s.label for s in subjects), 3)}")
        seen = observe(subjects, timeout_s=session.timeout_s, now=now, in_hand=in_hand)
    result = seen.survey
    news = news_of(result, whole) if recording.only_changes or receivers else None
    if since or recording.only_changes:
        from bdops.render.history import show_past

        past = past_of(result, whole, since) if since else news
        if past and past.first_at is None and not since:
            show_survey(result, session.output, command=session.command, verbose=session.verbose)
        elif past:
            show_past(result, past, session.output, command=session.command, verbose=session.verbose)
    else:
        show_survey(result, session.output, command=session.command, verbose=session.verbose)
    if session.html:
        from bdops.cli.html_output import write_check_page

        write_check_page(session, result, whole, since=since)
    if textfile:
        from bdops.render.prometheus import write_textfile

        write_textfile(result, textfile)
    failed = notify(receivers, result, news) if news else []
    if recording.record and (not failed or len(failed) < len(receivers)):
        # What could be told to nobody is new in the next run again; one broken receiver is no reason to repeat it.
        keep(seen, whole)
    require_taken(failed, len(receivers))
    session.exit_code = result.severity.exit_code


def saved_observation(files: Sequence[Path], component: str | None = None) -> Observation:
    """Saved states and their checks, of one component or (None) of any. Raises what `load_state` does."""
    from bdops.collect.state_file import load_state
    from bdops.collect.survey import check_states
    from bdops.plugin.component import Observation
    from bdops.registry import COMPONENTS, OnDemand
    from bdops.registry import component as component_of

    types = OnDemand(lambda name: component_of(name).state, [component] if component else [*COMPONENTS, "host"])
    saved = [(component_of(state.component), state) for state in (load_state(file, types) for file in files)]
    return Observation(check_states(saved), {f"{state.cluster}/{c.name}": (c, state) for c, state in saved})


def in_hand() -> tuple[PlannedWork, ...]:
    """What running jobs of this user have in hand: that is no alarm."""
    from bdops.jobs.expected_alerts import running_jobs
    from bdops.jobs.store import JobStore
    from bdops.storage.directories import state_dir

    return running_jobs(JobStore(state_dir()))


def _is_whole(subject: Subject) -> bool:
    """Whether all of it was selected. Of a cluster's hosts those that nothing runs on are never selected."""
    from bdops.core.model import Cluster

    if not subject.names or not isinstance(subject.target, Cluster):
        return not subject.names
    instances = [i for d in subject.target.deployments for i in d.instances]
    return {f"{i.cluster}/{i.host.name}" for i in instances} | {i.name for i in instances} <= subject.names


def require_checks_exist(inventory: LoadedInventory, only: str | None = None) -> None:
    """Raise ConfigError for a check that the inventory speaks of and that is none: it would silently change nothing.

    With `only`, the sections and codes of other components are left out: their checks would have to be imported.
    """
    from bdops.inventory.known_checks import require_known_checks
    from bdops.registry import COMPONENTS
    from bdops.registry import component as component_of

    deployments = [d for c in inventory.clusters for d in c.deployments if only in (None, d.component)]
    spoken_of: set[str] = set()
    for checks_there, mutes in [(c.checks, c.mutes) for c in inventory.clusters] + [
        (d.checks, d.mutes) for d in deployments
    ]:
        spoken_of.update(checks_there, (mute.check for mute in mutes))
    if not spoken_of:
        return
    # A code begins with its component's name; the others need not be imported, which takes a while.
    known = {*COMPONENTS, "host"}
    others = tuple(f"{name.upper()}_" for name in sorted(known - {only})) if only else ()
    named = {code.partition("_")[0].lower() for code in spoken_of if not code.startswith(others)}
    named |= {only} if only else set()
    checks = {name: component_of(name).checks for name in sorted(named if named <= known else known)}
    units = {name: {c.code: {t.name: t.unit for t in c.thresholds} for c in found} for name, found in checks.items()}
    require_known_checks(inventory, units, only, others=others)


def subjects_of(session: Session, component: str | None, selector: str | None) -> list[Subject]:
    """What a selector wants checked, the hosts with it: one subject at least.

    Raises what the inventory and the selector do, and ConfigError where there is nothing to check.
    """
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
            mine = [s for s in selections if s.deployment.cluster == cluster.name]
            hosts = {f"{cluster.name}/{i.host.name}" for s in mine for i in s.deployment.instances if i.name in s.names}
            if hosts:
                # Findings about a service blame its instance, not its host: what was selected is both.
                named = frozenset(hosts).union(*(s.names for s in mine))
                everything = len(cluster.hosts) + sum(len(d.instances) for d in cluster.deployments)
                names = frozenset() if len(named) == everything else named
                subjects.append(Subject(component=component_of("host"), target=cluster, names=names))
    if not subjects:
        raise ConfigError(
            "the inventory names no components: there is nothing to check",
            where=session.inventory().source,
            hint='say what runs there, below the cluster: `components: {kafka: {hosts: "*"}}`',
            code="NOTHING_TO_CHECK",
        )
    return subjects
