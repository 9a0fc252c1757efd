"""Answers `bdops why`: runs the checks, selects the problems that the target names, and reads the relevant logs."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from difflib import get_close_matches
from pathlib import Path

from bdops.checks.model import CheckResult, Severity
from bdops.cli.check_history import recent_series
from bdops.cli.checking import saved_observation, subjects_of
from bdops.cli.log_evidence import LOG_OPTION_HINT, LogSurvey, evidence_from_files, evidence_from_hosts, is_called
from bdops.cli.session import Session
from bdops.collect.survey import observe
from bdops.core.shell import command
from bdops.core.units import plural
from bdops.diagnosis.answer import Answer
from bdops.diagnosis.causes import Explanation, Problem, Work, host_of, matching, unseen_notes, with_logs
from bdops.diagnosis.dependencies import unread_notes, used_by
from bdops.diagnosis.survey import Survey
from bdops.errors import UsageError
from bdops.plugin.component import Observation
from bdops.render.summary import describe_cause


@dataclass(frozen=True, slots=True, kw_only=True)
class _Scope:
    """What a target selects. `is_whole` means a cluster, a component or everything. `work` has jobs by subject."""

    target: str | None
    is_whole: bool
    problems: Sequence[Problem]
    work: Sequence[tuple[str, Work]]
    subjects: set[str]
    servers: set[str]


def diagnose(
    session: Session, target: str | None, *, states: Sequence[Path], logs: Sequence[Path], no_logs: bool
) -> tuple[Survey, Answer]:
    """Check the saved states, or else the servers, and explain the target. Raises UsageError for an unknown target."""
    observation, dependencies = (_observe_files(session, states), []) if states else _observe_servers(session, target)
    survey = observation.survey
    instances = _saved_instances(observation) if states else _inventory_instances(session)
    scope = _select(observation, instances, target, dependencies)
    if target and not scope.problems and not scope.work:
        _require_known(target, survey, instances, () if states else _inventory_hosts(session))
    explanations = survey.graph.explain(survey.graph.symptoms(scope.problems))
    log_report = evidence_from_files([str(log) for log in logs], observation)
    notes = []
    if not states and not no_logs:
        problems = survey.graph.problems
        log_report += evidence_from_hosts(
            session, observation, explanations, problems=problems, meant=scope.servers, but=log_report.read
        )
    elif not explanations and not logs:
        notes.append(f"The server logs were not read. {LOG_OPTION_HINT}")
    if states and not session.named_inventory and len(_clusters(survey)) > 1:
        notes.append("The states are from several clusters. Add -i INVENTORY to follow causes along `uses`.")
    return survey, _answer(survey, scope, explanations, log_report, notes)


def _answer(
    survey: Survey, scope: _Scope, explanations: Sequence[Explanation], log_report: LogSurvey, notes: Sequence[str]
) -> Answer:
    explanations, logged = with_logs(explanations, log_report.logged)
    in_scope = [result for result in survey.results if result.subject in scope.subjects]
    unavailable = [] if explanations else _unavailable(in_scope)
    notes = [*_work_notes(scope, survey), *_unknown_notes(survey, scope, unavailable), *notes]
    details = [*log_report.notes, *_unknown_checks(survey.results, scope)]
    if not explanations:
        notes += log_report.notes
        details += unseen_notes(survey.causation, in_scope)
    asked = frozenset(scope.problems)
    return Answer(
        taken_at=survey.taken_at,
        asked=asked,
        incidents=tuple(i for i in survey.incidents if any(not asked.isdisjoint(part.problems) for part in i.parts)),
        explanations=explanations,
        logged=logged,
        read=log_report.read,
        unread=log_report.unread,
        unavailable=tuple(result.subject for result in unavailable),
        notes=tuple(dict.fromkeys(notes)),
        notices=tuple(dict.fromkeys(_notices(in_scope, scope))),
        details=tuple(detail for detail in dict.fromkeys(details) if detail not in notes),
    )


def _observe_files(session: Session, states: Sequence[Path]) -> Observation:
    """Check saved states. Only an inventory knows which cluster uses which."""
    observation = saved_observation(states)
    if not session.inventory_path and not (session.named_inventory and len(_clusters(observation.survey)) > 1):
        return observation
    uses = {cluster.name: cluster.uses for cluster in session.inventory().clusters}
    return replace(observation, survey=replace(observation.survey, uses=uses))


def _observe_servers(session: Session, target: str | None) -> tuple[Observation, list[str]]:
    """Check the selected clusters and the clusters that they use. Also return the names of the latter."""
    first_word = (target or "").partition("/")[0]
    clusters = {cluster.name: cluster for cluster in session.inventory().clusters}
    # The target is not used as a selector, because a cluster can have the name of a component.
    selected = session.cluster or (first_word if first_word in clusters else None)
    subjects = subjects_of(replace(session, cluster=selected), None, None)
    dependencies = used_by({s.cluster for s in subjects}, {name: cluster.uses for name, cluster in clusters.items()})
    for name in dependencies:
        if clusters[name].deployments:
            subjects += subjects_of(replace(session, cluster=name), None, None)
    now = datetime.now(UTC)
    return observe(subjects, timeout_s=session.timeout_s, now=now, read_history=recent_series), dependencies


def _inventory_instances(session: Session) -> dict[str, str]:
    """Return the subject of each instance in the inventory."""
    deployments = (deployment for cluster in session.inventory().clusters for deployment in cluster.deployments)
    return {instance.name: f"{d.cluster}/{d.component}" for d in deployments for instance in d.instances}


def _inventory_hosts(session: Session) -> set[str]:
    clusters = session.inventory().clusters
    return {
        name for cluster in clusters for host in cluster.hosts for name in (host.name, f"{cluster.name}/{host.name}")
    }


def _saved_instances(observation: Observation) -> dict[str, str]:
    """Return the subject of each instance in the saved states."""
    return {
        name: subject
        for subject, (component, state) in observation.states.items()
        for name in component.serving(state)
        if name.startswith(f"{subject}/")
    }


def _cluster_of(subject: str) -> str:
    return subject.partition("/")[0]


def _clusters(survey: Survey) -> set[str]:
    return {_cluster_of(result.subject) for result in survey.results}


def _select(
    observation: Observation, instances: dict[str, str], target: str | None, dependencies: Sequence[str]
) -> _Scope:
    """Resolve the target. Clusters that were checked only as dependencies count if nothing else matches."""
    survey = observation.survey
    checked = {result.subject for result in survey.results}
    own = [problem for problem in survey.graph.problems if problem.cluster not in dependencies]
    if target is None:
        subjects = {subject for subject in checked if _cluster_of(subject) not in dependencies}
        servers = _servers_of(subjects, instances)
        return _Scope(target=None, is_whole=True, problems=own, work=(), subjects=subjects, servers=servers)
    problems = matching(own, target) or matching(survey.graph.problems, target)
    work = [] if problems else _find_work(observation, target)
    problems = problems or _problems_of_work(survey.graph.problems, work)
    is_whole = target in checked or target in _clusters(survey)
    fallback = {problem.subject for problem in problems} or {subject for subject, _ in work} or checked
    subjects, servers = _named_subjects(survey.results, instances, target, fallback)
    return _Scope(target=target, is_whole=is_whole, problems=problems, work=work, subjects=subjects, servers=servers)


def _named_subjects(
    results: Sequence[CheckResult], instances: dict[str, str], target: str, fallback: set[str]
) -> tuple[set[str], set[str]]:
    """Return the subjects that a target names, and their servers. A host or an instance selects only itself."""
    subjects = {
        result.subject for result in results if target in (result.code, result.subject, _cluster_of(result.subject))
    }
    checked = {result.subject for result in results}
    servers = {name for name in _servers_of(checked, instances) if is_called(name, target)}
    if servers and not subjects:
        return {instances[name] for name in servers}, servers
    return subjects or fallback, _servers_of(subjects or fallback, instances)


def _servers_of(subjects: Collection[str], instances: dict[str, str]) -> set[str]:
    return {name for name, subject in instances.items() if subject in subjects}


def _find_work(observation: Observation, target: str) -> list[tuple[str, Work]]:
    """Return the applications, jobs and queries that the target names. Clusters that have one take precedence."""
    states = observation.states.items()
    matches = [(subject, work) for subject, (component, state) in states for work in component.work(state, target)]
    return [(subject, work) for subject, work in matches if work.names] or matches


def _problems_of_work(problems: Sequence[Problem], work: Sequence[tuple[str, Work]]) -> tuple[Problem, ...]:
    return tuple(
        problem
        for problem in problems
        if any(
            problem.subject == subject and (problem.object in item.names or item.is_named_in(problem.detail))
            for subject, item in work
        )
    )


def _work_notes(scope: _Scope, survey: Survey) -> list[str]:
    """Describe the jobs that no finding names, and point to other findings of their systems."""
    if scope.problems:
        return []
    failing = sorted({subject for subject, _ in scope.work} & {problem.subject for problem in survey.graph.problems})
    return [
        *(f"{subject}: {work.said}" for subject, work in scope.work),
        *(f"{subject} has other problems: `{command('bdops why', subject)}`" for subject in failing),
    ]


def _notices(results: Sequence[CheckResult], scope: _Scope) -> list[str]:
    """Return the notices that concern the target."""
    names = [name for _, work in scope.work for name in work.names]
    names += [name.split("/")[2] for name in scope.servers if scope.target and is_called(name, scope.target)]
    pattern = re.compile(rf"(?<![\w-])({'|'.join(map(re.escape, names))})(?![\w-])")
    return [
        f"Notice: {result.subject} {result.code}: {notice}"
        for result in results
        for notice in result.notices
        if scope.is_whole or scope.target == result.code or (names and pattern.search(notice.text))
    ]


def _unavailable(results: Sequence[CheckResult]) -> list[CheckResult]:
    """Return one result of each system of which no check could run. Hosts need not allow logins."""
    available = {r.subject for r in results if r.severity is not Severity.UNKNOWN or r.subject.endswith("/host")}
    return list({result.subject: result for result in reversed(results) if result.subject not in available}.values())


def _unknown_notes(survey: Survey, scope: _Scope, unavailable: Sequence[CheckResult]) -> list[str]:
    """Say where a cause may have gone unnoticed. Checks that an incident made unknown need no mention."""
    notes = [f"{result.subject}: {result.summary}. {result.hint or ''}".strip() for result in unavailable]
    unknown = [part.result for i in survey.incidents if i.severity is Severity.UNKNOWN for part in i.parts]
    if own := [
        result for result in survey.results if result.code == scope.target and result.severity is Severity.UNKNOWN
    ]:
        notes += _unknown_checks(own, scope)
    elif unknown and not unavailable:
        notes.append(f"{plural(len(unknown), 'check')} could not run, so the diagnosis may be incomplete.")
    if scope.is_whole and survey.cause and survey.cause.kind == "rack":
        # No server has a finding about the power or the switch that a rack shares.
        notes.insert(0, describe_cause(survey.cause))
    return notes + unread_notes(survey.graph, scope.problems, survey.results)


def _unknown_checks(results: Sequence[CheckResult], scope: _Scope) -> list[str]:
    return [
        f"UNKNOWN {result.subject} {result.code}: {result.summary}"
        for result in results
        if result.severity is Severity.UNKNOWN and (scope.is_whole or result.subject in scope.subjects)
    ]


def _require_known(target: str, survey: Survey, instances: Collection[str], hosts: Collection[str]) -> None:
    """Raise UsageError unless the target names a check, cluster, host or instance."""
    known = {name for result in survey.results for name in (result.code, result.subject, _cluster_of(result.subject))}
    known.update(hosts, (alias for name in instances for alias in (name, host_of(name), name.split("/")[2])))
    if target in known:
        return
    objects = {name for result in survey.results for f in result.objects for name in (f.object, *f.blames)}
    similar = [target.upper()] if target.upper() in known else get_close_matches(target, [*known, *objects], n=1)
    if similar:
        hint = f"Did you mean {similar[0]}?"
    elif re.fullmatch(r"\w+\.\w+", target) and any(name.endswith("/hive") for name in known):
        hint = f"If it is a Hive table, run `{command('bdops hive tables', target, '--problems', '--files')}`."
    else:
        hint = "Run `bdops why` without a target to explain all problems."
    raise UsageError(f"{target!r} is not a check, cluster, host, instance or object with a problem", hint=hint)
