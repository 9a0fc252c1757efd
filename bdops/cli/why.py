"""What `bdops why` answers: what is checked for it, which findings a word means, and what is said beside them."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

from bdops.checks.engine import STEP
from bdops.checks.model import CheckResult, Severity
from bdops.checks.survey import Survey
from bdops.cli.session import Session
from bdops.cli.why_logs import BY_HAND, by_hand, from_hosts, is_called
from bdops.core.shell import command
from bdops.diagnosis.causes import (
    CauseGraph,
    Explanation,
    Problem,
    Work,
    find_problems,
    host_of,
    matching,
    unseen_notes,
    with_logs,
)
from bdops.diagnosis.changes import Series
from bdops.diagnosis.dependencies import unread_notes, used_by
from bdops.errors import BdopsError, UsageError
from bdops.logs.evidence import LogEvidence
from bdops.plugin.component import Observation
from bdops.registry import causation
from bdops.render.summary import cause_words
from bdops.render.why import LOOK, unknown_notes, worth_a_look

HISTORY = timedelta(days=1)


@dataclass(frozen=True, slots=True, kw_only=True)
class Answer:
    """Symptoms with their causes, and what is `logged` by servers that no finding blames.

    `read` are the logs that were looked into; `unread` has why each of the others was not.
    `unanswered` are the systems asked about of which no check has an answer.
    `troubled` are those that have findings, none of which names the job or query that was asked about.
    """

    survey: Survey
    explained: tuple[Explanation, ...]
    logged: tuple[LogEvidence, ...]
    notes: tuple[str, ...]
    read: tuple[str, ...]
    unread: Mapping[str, str]
    unanswered: tuple[str, ...]
    troubled: tuple[str, ...]


def answer(
    session: Session, target: str | None, *, states: Sequence[Path], logs: Sequence[Path], no_logs: bool
) -> Answer:
    """Check the saved states, or without any the servers, and explain what `target` means. Raises UsageError."""
    seen, only_used = (_saved(session, states), []) if states else _live(session, target)
    survey, results = seen.survey, seen.survey.results
    links = causation({r.subject for r in results})
    causes = CauseGraph.in_survey(survey, links, history=() if states else _history(results))
    meant = _meant(causes, target, but=only_used)
    work = _work(seen, target) if target and not meant else []
    meant = meant or [p for p in causes.problems if any(_is_about(p, subject, one) for subject, one in work)]
    if not meant and target and not work:
        _require_known(session, target, seen, live=not states)
    is_whole = target is None or any(target in (r.subject, r.subject.partition("/")[0]) for r in results)
    explained = causes.explain(causes.symptoms(meant))
    subjects, servers = _scope(session, seen, target, meant, but=only_used, live=not states)
    if work and not meant and not is_whole:
        subjects = {subject for subject, _ in work}
        servers = {name for name in servers if name.startswith(tuple(f"{subject}/" for subject in subjects))}
    notes = worth_a_look(r for r in results if r.subject in subjects and (is_whole or target == r.code))
    if target and not is_whole and (hosts := {name.split("/")[2] for name in servers if is_called(name, target)}):
        notes += [look for look in worth_a_look(r for r in results if r.subject in subjects) if _tells(look, hosts)]
    notes = [_without_told_step(note, explained) for note in notes]
    troubled = [] if meant else sorted({subject for subject, _ in work} & {p.subject for p in causes.problems})
    notes += [] if meant else _of_work(work, results)
    notes += [f"{name} has findings that do not name it: `{command('bdops why', name)}`" for name in troubled]
    notes += _without_answer(session, results, None if is_whole or work else target)
    unanswered = [] if explained else _unanswered([r for r in results if r.subject in subjects])
    notes += [f"{r.subject}: no check has an answer: {r.summary}{f'. {r.hint}' if r.hint else ''}" for r in unanswered]
    notes += unread_notes(causes, meant, results)
    looked = by_hand([str(log) for log in logs], seen)
    if not states and not no_logs:
        looked += from_hosts(session, seen, explained, problems=causes.problems, meant=servers, but=looked.read)
    elif not explained and not logs and any(not subject.endswith("/host") for subject in subjects):
        notes.append(f"the logs of servers that run were not read: {BY_HAND}")
    explained, logged = with_logs(explained, looked.logged)
    notes += looked.notes
    if not explained and not (logs and any(one.means for one in logged)):
        # First: they are long and always the same, and would push what was seen off the screen.
        unseen = unseen_notes(links, (r for r in results if r.subject in subjects))
        has_lead = any(note.startswith(LOOK) for note in notes)
        notes[:0] = map(_folded, unseen) if has_lead and not session.verbose else unseen
    if states and not session.named_inventory and len(_clusters(survey)) > 1:
        notes.append("the states are of several clusters: with -i INVENTORY, causes are followed along `uses`")
    if is_whole and survey.cause and survey.cause.kind == "rack":
        # What a whole rack shares (its power, its switch, its zone) is no finding of any server.
        notes = [cause_words(survey.cause), *notes]
    return Answer(
        survey=survey,
        explained=explained,
        logged=logged,
        notes=tuple(dict.fromkeys(notes)),
        read=looked.read,
        unread=looked.unread,
        unanswered=tuple(r.subject for r in unanswered),
        troubled=tuple(troubled),
    )


def _history(results: Sequence[CheckResult]) -> Sequence[Series]:
    """Return what `check --record` has recorded about the subjects with findings. It shows when each finding began."""
    from bdops.cli.check_history import opened_history

    subjects = {problem.subject for problem in find_problems(results)}
    try:
        return opened_history().series(subjects, datetime.now(UTC) - HISTORY) if subjects else ()
    except BdopsError:  # A diagnosis is most needed when a disk is full or a file is damaged.
        return ()


def _meant(causes: CauseGraph, target: str | None, *, but: Sequence[str]) -> Sequence[Problem]:
    """The problems that a word means. Those of clusters that are only used count where it means no others."""
    problems = [p for p in causes.problems if p.cluster not in but]
    return (matching(problems, target) or matching(causes.problems, target)) if target else problems


def _work(seen: Observation, target: str) -> list[tuple[str, Work]]:
    """The applications and jobs that a word names, each with its subject. A cluster that lacks it yields to others."""
    found = [(subject, work) for subject, (one, state) in seen.states.items() for work in one.work(state, target)]
    return [each for each in found if each[1].names] or found


def _is_about(problem: Problem, subject: str, work: Work) -> bool:
    return problem.subject == subject and (problem.object in work.names or work.is_named_in(problem.detail))


def _tells(look: str, names: Collection[str]) -> bool:
    return any(re.search(rf"(?<![\w-]){re.escape(name)}(?![\w-])", look) for name in names)


def _of_work(work: Sequence[tuple[str, Work]], results: Sequence[CheckResult]) -> list[str]:
    """How each is that no finding is about."""
    notes = []
    for subject, one in work:
        looks = [look for look in worth_a_look(r for r in results if r.subject == subject) if _tells(look, one.names)]
        notes += [f"{subject}: {one.said}", *looks] if one.is_well else [f"{LOOK}{subject}: {one.said}"]
    return notes


def _without_told_step(look: str, explained: Sequence[Explanation]) -> str:
    """Its step is left out if a hint above has each of its sentences."""
    said, _, step = look.partition(STEP)
    hints = (hint for one in explained for hint in one.shown_hints)
    return said if step and any(all(part in hint for part in step.split(". ")) for hint in hints) else look


def _folded(unseen: str) -> str:
    """A list of what was not looked at, in one line. A note that is no list stays."""
    head, *items = unseen.split("\n- ")
    return f"{head} {len(items)} other places and symptoms; -v lists them" if items else unseen


def _without_answer(session: Session, results: Sequence[CheckResult], only: str | None) -> list[str]:
    """Notes on the checks that have no answer: of all, or of those that `only` names."""
    unknown = [
        (r.subject, r.code, r.summary)
        for r in results
        if r.severity is Severity.UNKNOWN and only in (None, r.code, r.subject)
    ]
    if unknown and only is None and not session.verbose:
        checks = "1 check has" if len(unknown) == 1 else f"{len(unknown)} checks have"
        return [f"{checks} no answer, and a cause may hide there: -v names them"]
    return unknown_notes(unknown)


def _unanswered(results: Sequence[CheckResult]) -> list[CheckResult]:
    """One result of each system that has told nothing, as when it refuses the login. Hosts may take none."""
    answered = {r.subject for r in results if r.severity is not Severity.UNKNOWN or r.subject.endswith("/host")}
    return [*{r.subject: r for r in reversed(results) if r.subject not in answered}.values()]


def _instances(session: Session, seen: Observation, *, live: bool) -> dict[str, str]:
    """The subject of each instance: by the inventory, or by what saved states tell."""
    if live:
        deployments = (d for c in session.inventory().clusters for d in c.deployments)
        return {i.name: f"{d.cluster}/{d.component}" for d in deployments for i in d.instances}
    told = ((name, subject) for subject, (one, state) in seen.states.items() for name in one.serving(state))
    return {name: subject for name, subject in told if name.startswith(f"{subject}/")}


def _scope(
    session: Session, seen: Observation, target: str | None, meant: Sequence[Problem], *, but: Sequence[str], live: bool
) -> tuple[set[str], set[str]]:
    """The subjects that a word is about, and their servers: of a host or an instance those alone.

    Without a word it is all that was checked, `but` the clusters that are only used.
    """
    results = seen.survey.results
    checked = {r.subject for r in results}
    subject_of = _instances(session, seen, live=live)
    if target is None:
        subjects = {subject for subject in checked if subject.partition("/")[0] not in but}
    else:
        subjects = {r.subject for r in results if target in (r.code, r.subject, r.subject.partition("/")[0])}
        named = {name for name, subject in subject_of.items() if subject in checked and is_called(name, target)}
        if named and not subjects:
            return {subject_of[name] for name in named}, named
    subjects = subjects or {p.subject for p in meant} or checked
    return subjects, {name for name, subject in subject_of.items() if subject in subjects}


def _saved(session: Session, states: Sequence[Path]) -> Observation:
    """Saved states do not tell which cluster uses which. An inventory that is named does."""

    from bdops.cli.checking import saved_observation

    seen = saved_observation(states)
    if not session.inventory_path and not (session.named_inventory and len(_clusters(seen.survey)) > 1):
        return seen
    return replace(seen, survey=replace(seen.survey, uses={c.name: c.uses for c in session.inventory().clusters}))


def _clusters(survey: Survey) -> set[str]:
    return {result.subject.partition("/")[0] for result in survey.results}


def _live(session: Session, target: str | None) -> tuple[Observation, list[str]]:
    """Everything of the clusters is checked, and of those that they use; these are named too."""

    from bdops.cli.checking import subjects_of
    from bdops.collect.survey import observe

    cluster = (target or "").partition("/")[0]
    clusters = {c.name: c for c in session.inventory().clusters}
    # No selector: a cluster may have the name of a component.
    only = session.cluster or (cluster if cluster in clusters else None)
    subjects = subjects_of(replace(session, cluster=only), None, None)
    used = used_by({s.cluster for s in subjects}, {name: c.uses for name, c in clusters.items()})
    for name in used:
        if clusters[name].deployments:
            subjects += subjects_of(replace(session, cluster=name), None, None)
    return observe(subjects, timeout_s=session.timeout_s, now=datetime.now(UTC)), used


def _require_known(session: Session, target: str, seen: Observation, *, live: bool) -> None:
    """Raise UsageError for a word that means nothing; one that means something which is well passes."""
    from difflib import get_close_matches

    results = seen.survey.results
    objects = {f.object for r in results for f in r.objects} | {n for r in results for f in r.objects for n in f.blames}
    known = {r.code for r in results} | {r.subject for r in results} | {r.subject.partition("/")[0] for r in results}
    if live:
        for cluster in session.inventory().clusters:
            hosts = {h.name for h in cluster.hosts}
            known |= hosts | {f"{cluster.name}/{name}" for name in hosts}
    for name in _instances(session, seen, live=live):
        known |= {name, host_of(name), name.split("/")[2]}
    if target in known:
        return
    likely = [target.upper()] if target.upper() in known else get_close_matches(target, [*known, *objects], n=1)
    hint = f"did you mean {likely[0]}?" if likely else "`bdops why` without it explains everything"
    if re.fullmatch(r"\w+\.\w+", target) and any(r.subject.endswith("/hive") for r in results):
        tables = command("bdops hive tables", target, "--problems", "--files")
        hint += f"\nIs it a table of Hive? `{tables}` looks at how it is stored"
    raise UsageError(f"no check, cluster, host or instance, and nothing that is wrong, is called {target!r}", hint=hint)
