"""Groups the findings of a run of checks into incidents: one root cause with all of its effects."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from bdops.checks.advice import Hint
from bdops.checks.model import CheckResult, Finding, Severity, worst
from bdops.checks.outage import Outage
from bdops.diagnosis.causes import Causation, CauseGraph, Problem, Tier, host_of

CheckKey = tuple[str, str]
"""A subject and a check code."""

_CLUSTER_TIERS = (Tier.QUORUM, Tier.LEADER)
_UNRELATED_TO_QUORUM = ("backup.", "check.crashed")


@dataclass(frozen=True, slots=True)
class Part:
    """The findings of one check that belong to an incident. `is_whole` means that the check has no others."""

    result: CheckResult
    severity: Severity
    findings: tuple[Finding, ...]
    advice: tuple[Hint, ...]
    tier: Tier | None = None
    is_whole: bool = True
    problems: tuple[Problem, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Incident:
    """A root cause and its consequences.

    `headline` is the check that says which server is down, if there is one, and otherwise `root`. `causes` lead from
    the root to the headline, and `effects` follow from it, the worst first. `unknown` has the checks that could not
    run because of this incident.
    """

    root: Part
    headline: Part
    causes: tuple[Part, ...] = ()
    effects: tuple[Part, ...] = ()
    unknown: tuple[Part, ...] = ()

    @property
    def parts(self) -> tuple[Part, ...]:
        return (*self.causes, self.headline, *self.effects, *self.unknown)

    @property
    def severity(self) -> Severity:
        return worst(part.severity for part in (*self.causes, self.headline, *self.effects))

    @property
    def advice(self) -> tuple[Hint, ...]:
        """The root's advice, with the headline's warnings.

        A component knows more about its own server and disk than a host check does, so its advice comes first.
        """
        if self.root.tier is Tier.PROCESS:
            return self.headline.advice
        local = (part for part in self.parts if part.tier in (Tier.RESOURCES, Tier.STORAGE))
        first = [hint for part in local for hint in part.advice] if self.root.tier is Tier.MACHINE else []
        return tuple(
            dict.fromkeys((*first, *self.root.advice, *(hint for hint in self.headline.advice if hint.warning)))
        )


def group_incidents(
    results: Sequence[CheckResult], graph: CauseGraph, causation: Causation, outages: Mapping[str, Outage]
) -> tuple[Incident, ...]:
    """Return the incidents of these results, the worst first. Every result that is not OK is in at least one."""
    by_key = {(result.subject, result.code): result for result in results}
    incidents = [
        _incident(root, members, by_key, causation)
        for (root, _), members in _group_by_root(graph, by_key, causation).items()
    ]
    incidents.sort(key=_importance)
    unexplained: dict[Hashable, list[Part]] = defaultdict(list)
    explained: dict[int, list[Part]] = defaultdict(list)
    down = [_unavailable(incident) for incident in incidents]
    owners = {
        (part.result.subject, part.result.code): n for n, incident in enumerate(incidents) for part in incident.parts
    }
    for part in filter(None, map(_unknown_part, results)):
        named = owners.get((part.result.subject, causation.defers_to.get(part.result.cause or "", "")))
        owner = next((n for n, incident in enumerate(incidents) if _explains(incident, down[n], part, outages)), named)
        if owner is None:
            unexplained[part.result.subject, part.result.cause].append(part)
        else:
            explained[owner].append(part)
    incidents = [replace(incident, unknown=tuple(explained[n])) for n, incident in enumerate(incidents)]
    incidents += [Incident(root=first, headline=first, unknown=tuple(rest)) for first, *rest in unexplained.values()]
    return tuple(sorted(incidents, key=_importance))


def _importance(incident: Incident) -> tuple[int, int, int]:
    return -incident.severity.rank, -len(incident.parts), incident.root.tier or len(Tier) + 1


def _group_by_root(
    graph: CauseGraph, results: Mapping[CheckKey, CheckResult], causation: Causation
) -> dict[tuple[CheckKey, str], dict[CheckKey, list[Problem]]]:
    """Group the problems by the check of their root cause, and then by their own check."""
    groups: dict[tuple[CheckKey, str], dict[CheckKey, list[Problem]]] = defaultdict(lambda: defaultdict(list))
    roots: dict[Hashable, tuple[CheckKey, str]] = {}
    # A quorum or a leader is one fact about the whole cluster. It goes with the first of its findings that has a cause.
    cluster_wide = [problem for problem in graph.problems if causation.tier_of.get(problem.code) in _CLUSTER_TIERS]
    anchors = {(problem.subject, problem.code): problem for problem in reversed(cluster_wide) if graph.of(problem)}
    for problem in graph.problems:
        key = (problem.subject, problem.code)
        if results[key].severity is Severity.OK:
            continue
        # Thousands of partitions can blame the same brokers. One of them is enough to find the root.
        kind = (key, problem.severity, problem.cause, problem.blames or problem.object)
        if kind not in roots:
            root = graph.root_of(anchors.get(key, problem))
            roots[kind] = ((root.subject, root.code), _system_of(root))
        groups[roots[kind]][key].append(problem)
    return groups


def _system_of(problem: Problem) -> str:
    """Return the kind of server that a host check blames. A stopped broker and a stopped NameNode are two incidents."""
    if not problem.subject.endswith("/host") or not problem.blames or problem.blames[0].count("/") < 2:
        return ""
    _, component, _, *process = problem.blames[0].split("/")
    return "/".join((component, *process))


def _incident(
    root_key: CheckKey,
    members: Mapping[CheckKey, Sequence[Problem]],
    results: Mapping[CheckKey, CheckResult],
    causation: Causation,
) -> Incident:
    parts = {key: _part(results[key], problems, causation) for key, problems in members.items()}
    ordered = sorted(parts.values(), key=_depth)
    root = parts.get(root_key, ordered[0])
    headline = _headline(root, ordered)
    others = [part for part in ordered if part is not headline]
    first_effect = 0 if headline is root else _depth(headline)
    effects = sorted((part for part in others if _depth(part) >= first_effect), key=_effect_order)
    causes = tuple(part for part in others if _depth(part) < first_effect)
    return Incident(root=root, headline=headline, causes=causes, effects=tuple(effects))


def _depth(part: Part) -> int:
    return part.tier or 0


def _headline(root: Part, parts: Sequence[Part]) -> Part:
    """Prefer the check that names the failed server, unless its host is down or several systems are affected."""
    servers = [part for part in parts if part.tier in (Tier.SERVER, Tier.MEMBERSHIP)]
    is_local = len({part.result.subject for part in servers}) == 1 and root.result.code != "HOST_REACHABLE"
    return servers[0] if is_local and _depth(root) < Tier.SERVER else root


def _effect_order(part: Part) -> tuple[bool, int, int, int]:
    """Put last what only repeats that a server is down. At equal severity, effects on the data matter most."""
    return _depth(part) <= Tier.MEMBERSHIP, -part.severity.rank, abs(_depth(part) - Tier.DATA), _depth(part)


def _part(result: CheckResult, problems: Sequence[Problem], causation: Causation) -> Part:
    restates = causation.repeats.get(result.code, "")
    problems = sorted(problems, key=lambda problem: (-problem.severity.rank, problem.cause == restates))
    findings = tuple(problem.finding for problem in problems if problem.finding)
    is_whole = len(findings) == sum(f.severity in (Severity.WARNING, Severity.CRITICAL) for f in result.objects)
    advice_by_cause = {problem.cause: problem.advice for problem in problems}
    advice = tuple(dict.fromkeys(hint for hints in advice_by_cause.values() for hint in hints))
    severity = problems[0].severity
    # A check can set its own severity, above or below that of its findings.
    if result.severity is not Severity.UNKNOWN and (is_whole or severity.rank > result.severity.rank):
        severity = result.severity
    return Part(result, severity, findings, advice, causation.tier_of.get(result.code), is_whole, tuple(problems))


def _unknown_part(result: CheckResult) -> Part | None:
    if result.severity is not Severity.UNKNOWN:
        return None
    findings = tuple(finding for finding in result.objects if finding.severity is Severity.UNKNOWN)
    return Part(result, Severity.UNKNOWN, findings, result.advice, is_whole=not findings)


def _unavailable(incident: Incident) -> set[str]:
    """Return the instances and hosts that an incident has taken down."""
    parts = (part for part in incident.parts if _is_outage(part))
    return {name for part in parts for finding in part.findings for name in finding.blames}


def _is_outage(part: Part) -> bool:
    return part.result.code == "HOST_REACHABLE" or Tier.LOG <= _depth(part) <= Tier.MEMBERSHIP


def _explains(incident: Incident, down: set[str], unknown: Part, outages: Mapping[str, Outage]) -> bool:
    """Whether a check is unknown because of this incident."""
    if unknown.findings and all(_is_down(finding.blames or (finding.object,), down) for finding in unknown.findings):
        return True
    subject = unknown.result.subject
    local = [part for part in incident.parts if part.result.subject == subject and part.severity is Severity.CRITICAL]
    if subject in outages:
        return any(part.result.code in outages[subject].codes for part in local)
    is_related = not (unknown.result.cause or "").startswith(_UNRELATED_TO_QUORUM)
    return is_related and any(part.tier in _CLUSTER_TIERS for part in local)


def _is_down(names: Iterable[str], down: set[str]) -> bool:
    return all(name in down or host_of(name) in down for name in names)
