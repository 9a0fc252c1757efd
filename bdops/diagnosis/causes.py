"""Links findings to the findings that cause them, across components.

Two findings can be linked if they share an instance, a host or an object, or if a rule says that a cluster-wide problem
causes the other. `Causation` lists which check can explain which. Timing never creates a link, but a finding that began
after a symptom is not its cause. A link is evidence, not proof.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence
from dataclasses import KW_ONLY, asdict, dataclass, field, replace
from enum import IntEnum, auto
from functools import cached_property, reduce
from operator import or_
from typing import TYPE_CHECKING, Any, Literal

from bdops.checks.advice import Hint
from bdops.checks.model import CheckResult, Finding, Severity
from bdops.diagnosis.changes import Sample, Series
from bdops.diagnosis.onset import Onset, recorded_onset

if TYPE_CHECKING:
    from bdops.logs.evidence import LogEvidence

UNKNOWN_ONSET = Onset()
By = Literal["place", "object", "cluster", "named", "uses"]

_FAILING = (Severity.WARNING, Severity.CRITICAL)
_TOKEN = re.compile(r"[\w./-]+[\w/]")
_PART = re.compile(r"-\d+$|\[.*")
"""The suffix of a partition in a topic, or of a shard in an index."""
_RESOURCE_ERROR = re.compile(
    r"space|disk|quota|read-only|input/output|I/O|volume|director|folder|damaged|corrupt|cut off|EOF|memory|heap"
    r"|open files|time[d ]*out|pause|slow|session",
    re.IGNORECASE,
)
"""Words in a server's last error that a full, failed or overloaded resource can produce."""


class Tier(IntEnum):
    """A check's distance from the machine. A cause has a lower tier than its effect."""

    MACHINE = auto()
    RESOURCES = auto()
    """Disks and memory, as the server reports them."""
    STORAGE = auto()
    SETTINGS = auto()
    LOG = auto()
    """The server's log shows why it exited. The service manager only knows that it did."""
    PROCESS = auto()
    SERVER = auto()
    """The server's own API."""
    MEMBERSHIP = auto()
    """The server as the rest of the cluster sees it."""
    QUORUM = auto()
    LEADER = auto()
    FOLLOWERS = auto()
    REDUNDANCY = auto()
    DATA = auto()
    SERVICE = auto()
    CLIENTS = auto()


@dataclass(frozen=True, slots=True)
class ExternalDependency:
    """Checks of another component that can explain a symptom, and the evidence that is required.

    `named` requires that the symptom's detail names the cause's object, or its topic or index. `sign` is a
    case-insensitive regular expression for the symptom's cause ID, or for the server's words in its detail. Without
    either, a critical finding explains a symptom that has no other cause.
    """

    codes: tuple[str, ...]
    _: KW_ONLY
    named: bool = False
    sign: str = ""

    @property
    def is_evident(self) -> bool:
        return self.named or bool(self.sign)


@dataclass(frozen=True, slots=True, kw_only=True)
class Work:
    """An application, job or query that `why` was asked about.

    `names` are the names that findings can use for it, the ID first; they are empty if the state does not contain it.
    `said` describes its state, and `is_well` says whether that state is healthy.
    """

    names: tuple[str, ...]
    said: str
    is_well: bool

    def is_named_in(self, text: str) -> bool:
        """Only the ID counts, because a name can be a common word."""
        return bool(self.names) and self.names[0] in _TOKEN.findall(text)


@dataclass(frozen=True, kw_only=True)
class Causation:
    """The rules for which check can explain which, by check code. Each component declares its own."""

    tiers: Mapping[Tier, tuple[str, ...]] = field(default_factory=dict)
    """Checks up to Tier.MEMBERSHIP explain findings that blame the same instance, or an instance on the same host."""
    alone: frozenset[str] = frozenset()
    """Checks that neither explain nor are explained."""
    same_place: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """By symptom, checks above Tier.MEMBERSHIP that explain it if they blame exactly the same instance."""
    same_object: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """By symptom, checks that explain it if they name the same object."""
    cluster_wide: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """By symptom, checks that explain it if they are critical anywhere in the cluster."""
    used: Mapping[str, tuple[ExternalDependency, ...]] = field(default_factory=dict)
    """By symptom, checks of other components that explain it, in the same cluster or a used one, whatever the tier."""
    only_critical: frozenset[str] = frozenset()
    """Checks whose warnings explain nothing. A disk that is 82% full does not stop a broker."""
    any_severity: frozenset[str] = frozenset()
    """Checks in `cluster_wide` whose warnings count too."""
    together: frozenset[str] = frozenset()
    """Checks of interchangeable workers. Workers that fail for the same reason are reported as one problem."""
    repeats: Mapping[str, str] = field(default_factory=dict)
    """By check, the cause ID of findings that only restate their symptom. They count if there is no other cause."""
    keeps_servers_out: frozenset[str] = frozenset()
    """Checks of Tier.SETTINGS whose warnings can explain a missing server."""
    shown_by: Mapping[str, str] = field(default_factory=dict)
    """By check, a pattern like `ExternalDependency.sign` that a symptom must match to be explained by it."""
    defers_to: Mapping[str, str] = field(default_factory=dict)
    """By the cause ID of a result, even an UNKNOWN one, the check of the same subject that explains it."""
    never_planned: frozenset[str] = frozenset()
    """Checks and cause IDs whose critical findings a job never mutes: outages, and faults that no stop causes."""
    unseen: Mapping[str, str] = field(default_factory=dict)
    """By component, a note on what its checks do not cover."""

    @cached_property
    def tier_of(self) -> Mapping[str, Tier]:
        return {code: tier for tier, codes in self.tiers.items() for code in codes}


def merge_causation(causations: Iterable[Causation]) -> Causation:
    """Combine the components' rules, because a cause can be in another component than its symptom."""
    parts = list(causations)
    merged: dict[str, Any] = {
        name: reduce(or_, (getattr(part, name) for part in parts), empty) for name, empty in asdict(Causation()).items()
    }
    merged["tiers"] = {tier: tuple(code for part in parts for code in part.tiers.get(tier, ())) for tier in Tier}
    return Causation(**merged)


@dataclass(frozen=True, slots=True)
class Problem:
    """A warning or critical finding, or a whole check if it names no objects. `cause` is the finding's cause ID."""

    subject: str
    code: str
    object: str
    severity: Severity
    detail: str
    blames: tuple[str, ...] = ()
    advice: tuple[Hint, ...] = field(default=(), compare=False)
    onset: Onset = field(default=UNKNOWN_ONSET, compare=False)
    unaffected: tuple[str, ...] = field(default=(), compare=False)
    cause: str | None = field(default=None, compare=False)
    finding: Finding | None = field(default=None, compare=False)

    @property
    def cluster(self) -> str:
        return self.subject.partition("/")[0]

    def search(self, pattern: str) -> re.Match[str] | None:
        """Match a pattern of `Causation` against the detail and the cause ID."""
        return re.search(pattern, self.detail, re.IGNORECASE) or re.search(pattern, self.cause or "")


@dataclass(frozen=True, slots=True)
class Link:
    """A problem's cause, and the place, object or cluster that they share (`via`).

    For a dependency, `via` is the name in the symptom (`named`) or the used system (`uses`). `alike` are equivalent
    causes in other parts of the same object, such as the other shards of an index.
    """

    cause: Problem
    by: By
    via: str
    alike: tuple[Problem, ...] = ()

    @property
    def causes(self) -> tuple[Problem, ...]:
        return tuple(sorted((self.cause, *self.alike), key=lambda problem: problem.object))


@dataclass(frozen=True, slots=True, kw_only=True)
class Explanation:
    """Problems of one check that have the same causes.

    `via` and `by` describe the link to each entry of `because`. `logged` is the log evidence of the blamed servers.
    """

    subject: str
    code: str
    severity: Severity
    objects: tuple[str, ...]
    detail: str
    hint: str | None
    via: tuple[str, ...] = ()
    by: tuple[By, ...] = ()
    because: tuple[Explanation, ...] = ()
    blames: tuple[str, ...] = ()
    logged: tuple[LogEvidence, ...] = ()
    cause: str | None = None

    @property
    def evidence(self) -> tuple[str, ...]:
        """Describe each link, as in `both: prod/node3`. The text is empty if the cause's name shows it."""
        words = {"named": "named above: {}", "uses": "assumed, because {} is used"}
        return tuple(
            words.get(by, "both: {}").format(via) if via and (by in words or via not in cause.objects) else ""
            for cause, via, by in zip(self.because, self.via, self.by, strict=True)
        )

    @property
    def depth(self) -> int:
        return 1 + max((explanation.depth for explanation in self.because), default=0)


def find_problems(results: Iterable[CheckResult], history: Iterable[Series] = ()) -> tuple[Problem, ...]:
    """Return the warning and critical findings. An unknown finding is not a problem."""
    samples = {(series.subject, series.code): series.samples for series in history}
    return tuple(
        problem for result in results for problem in _problems(result, samples.get((result.subject, result.code), ()))
    )


def _problems(result: CheckResult, samples: Sequence[Sample]) -> list[Problem]:
    subject, code = result.subject, result.code
    findings = [finding for finding in result.objects if finding.severity in _FAILING]
    if not findings:
        onset = recorded_onset(samples, None)
        whole = Problem(subject, code, subject, result.severity, result.summary, (), result.advice, onset)
        return [whole] if result.severity in _FAILING else []
    # Advice with the ID of one finding's cause does not apply to the findings with other causes.
    causes = {finding.cause for finding in findings}
    advice = {
        cause: tuple(hint for hint in result.advice if hint.id == cause or hint.id not in causes) or result.advice
        for cause in causes
    }
    return [
        Problem(
            subject,
            code,
            f.object,
            f.severity,
            f.detail,
            f.blames,
            advice[f.cause],
            _onset(f, subject, samples),
            f.unaffected,
            f.cause,
            f,
        )
        for f in findings
    ]


def _onset(finding: Finding, subject: str, samples: Sequence[Sample]) -> Onset:
    if finding.since:
        return Onset(finding.since, finding.since)
    return recorded_onset(samples, None if finding.object == subject else finding.object) if samples else UNKNOWN_ONSET


def host_of(name: str) -> str:
    """Return the host of an instance, such as `prod/node3` for `prod/kafka/node3`. A host is returned as it is."""
    parts = name.split("/")
    return f"{parts[0]}/{parts[2]}" if len(parts) > 2 else name


class CauseGraph:
    """Finds and caches the causes of problems.

    `uses` lists by cluster the other clusters that it uses. `subjects` are all subjects that were checked.
    """

    def __init__(
        self,
        problems: Sequence[Problem],
        causation: Causation,
        uses: Mapping[str, Sequence[str]] | None = None,
        subjects: Collection[str] = (),
    ) -> None:
        self.problems = problems
        self._uses = uses or {}
        self._subjects = subjects
        self._visiting: set[Problem] = set()
        self._rules = causation
        self._by_place: dict[str, list[Problem]] = defaultdict(list)
        self._by_object: dict[tuple[str, str], list[Problem]] = defaultdict(list)
        self._by_code: dict[tuple[str, str], list[Problem]] = defaultdict(list)
        for problem in problems:
            tier = causation.tier_of.get(problem.code)
            if tier is None or not self._explains(problem):
                continue
            if tier <= Tier.MEMBERSHIP:
                for place in problem.blames:
                    self._by_place[place].append(problem)
            self._by_object[problem.subject, problem.object].append(problem)
            # A shard is named by its index: logs[0] replica.
            index, bracket, _ = problem.object.partition("[")
            if bracket:
                self._by_object[problem.subject, index].append(problem)
        for problem in problems:
            self._by_code[problem.cluster, problem.code].append(problem)
        self._links: dict[Problem, tuple[Link, ...]] = {}

    def of(self, problem: Problem) -> tuple[Link, ...]:
        """Return a problem's direct causes.

        The first kind that exists wins: a check or a dependency that the problem names, the same object, each blamed
        place, the whole cluster, and a dependency that is down.
        """
        if problem not in self._links and problem not in self._visiting:
            self._visiting.add(problem)
            links = self._deferred(problem) or self._used(problem, evident=True) or self._find(problem)
            links = links or self._used(problem, evident=False)
            self._visiting.remove(problem)
            self._links[problem] = links
        return self._links.get(problem, ())

    def root_of(self, problem: Problem) -> Problem:
        """Follow the worst cause at each step, and return the last one."""
        while links := self.of(problem):
            problem = max((link.cause for link in links), key=lambda cause: cause.severity.rank)
        return problem

    def symptoms(self, among: Sequence[Problem] | None = None) -> tuple[Problem, ...]:
        """Return those of the problems (default: all) that do not explain another one of them."""
        problems = self.problems if among is None else among
        causes: set[Problem] = set()
        todo = list(problems)
        while todo:
            new = {cause for link in self.of(todo.pop()) for cause in link.causes} - causes
            causes |= new
            todo += new
        return tuple(problem for problem in problems if problem not in causes)

    def sought_elsewhere(self, problem: Problem) -> set[tuple[str, str]]:
        """Return the checks of used clusters, as (cluster, code), that could explain a problem."""
        rules = [
            *self._rules.used.get(problem.code, ()),
            ExternalDependency(self._rules.cluster_wide.get(problem.code, ())),
        ]
        return {
            (cluster, code)
            for rule in rules
            if problem.search(rule.sign)
            for code in rule.codes
            for cluster in self._clusters(problem, code, evident=rule.is_evident)
            if cluster != problem.cluster
        }

    def explain(self, problems: Iterable[Problem]) -> tuple[Explanation, ...]:
        """Return the problems with their chains of causes, grouped, the worst and longest chains first."""
        groups: dict[Hashable, list[Problem]] = defaultdict(list)
        for problem in problems:
            groups[self._shape(problem)].append(problem)
        explanations = [self._explained(group) for group in groups.values()]
        return tuple(
            sorted(
                explanations,
                key=lambda explanation: (
                    -explanation.severity.rank,
                    -explanation.depth,
                    explanation.subject,
                    explanation.code,
                    explanation.objects,
                ),
            )
        )

    def _shape(self, problem: Problem) -> Hashable:
        """Return a key that is equal for problems of one check with the same causes.

        If the cause is another finding about the same object, the objects can differ.
        """
        if problem.code in self._rules.together:
            return problem.subject, problem.code, problem.severity, self._reasons_anywhere(problem)
        reasons = tuple(
            (link.by, self._shape(link.cause)) if link.by == "object" else (link.by, link.via, link.cause)
            for link in self.of(problem)
        )
        return problem.subject, problem.code, problem.severity, reasons

    def _reasons_anywhere(self, problem: Problem) -> Hashable:
        """Return a key that is equal for problems with equivalent causes in different places."""
        return tuple(
            (link.cause.code, link.cause.severity, _gist(link.cause), self._reasons_anywhere(link.cause))
            if link.by == "place"
            else link
            for link in self.of(problem)
        )

    def _explained(self, group: Sequence[Problem]) -> Explanation:
        first = group[0]
        links = [self.of(problem) for problem in group]
        details = list(dict.fromkeys(problem.detail for problem in group))
        # Show all faults of one object, since neither is an example of the other.
        whole = len(details) == 1 or (len(details) <= 3 and all(problem.object == first.object for problem in group))
        blamed = {name for problem in group for name in problem.blames}
        columns = list(zip(*links, strict=True))
        return Explanation(
            subject=first.subject,
            code=first.code,
            severity=first.severity,
            objects=tuple(dict.fromkeys(problem.object for problem in group)),
            detail="; ".join(details) if whole else f"for example {first.object}: {first.detail}",
            hint="\n".join(map(str, first.advice)) or None,
            cause=first.advice[0].id if first.advice else None,
            via=tuple(map(_via, columns)),
            by=tuple(link.by for link in links[0]),
            because=tuple(self._as_cause(column, first) for column in columns),
            blames=tuple(sorted(blamed)),
        )

    def _behind(self, links: Sequence[Link]) -> Explanation:
        """Merge the causes of equivalent links."""
        causes = list(dict.fromkeys(cause for link in links for cause in link.causes))
        return self._explained(causes) if links[0].by == "place" else self.explain(causes)[0]

    def _as_cause(self, links: Sequence[Link], effect: Problem) -> Explanation:
        """Explain a cause. One that only restates its effect takes the effect's advice."""
        cause = self._behind(links)
        if not effect.advice or not self._repeats(links[0].cause):
            return cause
        return replace(cause, hint="\n".join(map(str, effect.advice)), cause=effect.advice[0].id)

    def _deferred(self, problem: Problem) -> tuple[Link, ...]:
        code = self._rules.defers_to.get(problem.advice[0].id, "") if problem.advice else ""
        cause = next(iter(self._by_code.get((problem.cluster, code), ())), None)
        return (Link(cause, "cluster", problem.cluster),) if cause and not self._leads_back(cause) else ()

    def _find(self, problem: Problem) -> tuple[Link, ...]:
        tier = self._rules.tier_of.get(problem.code)
        if tier is None:
            return ()
        if (same := self._same_object(problem, tier)) is not None:
            return (same,)
        links = []
        for place in problem.blames:
            candidates = [(problem, place) for problem in self._by_place.get(place, ())]
            for code in self._rules.same_place.get(problem.code, ()):
                others = self._by_code.get((problem.cluster, code), ())
                candidates += [(problem, place) for problem in others if problem.blames == (place,)]
            if host_of(place) != place:
                on_host = self._by_place.get(host_of(place), ())
                candidates += [(problem, host_of(place)) for problem in on_host if place not in problem.unaffected]
            if nearest := self._nearest(problem, tier, candidates):
                links.append(Link(nearest[0], "place", nearest[1]))
        # One cause can cover several places, as a host does for its instances.
        distinct = sorted(
            {link.cause: link for link in links}.values(), key=lambda link: (link.cause.code, link.cause.object)
        )
        informative = tuple(link for link in distinct if self.of(link.cause) or not self._repeats(link.cause))
        return informative or self._cluster_wide(problem, tier) or tuple(distinct)

    def _repeats(self, cause: Problem) -> bool:
        """Whether the finding only restates its symptom."""
        return cause.cause is not None and cause.cause == self._rules.repeats.get(cause.code)

    def _same_object(self, problem: Problem, tier: int) -> Link | None:
        codes = self._rules.same_object.get(problem.code, ())
        names = [problem.object, *_TOKEN.findall(problem.detail)] if codes else []
        candidates = [
            (p, name) for name in names for p in self._by_object.get((problem.subject, name), ()) if p.code in codes
        ]
        nearest = self._nearest(problem, tier, candidates)
        if nearest is None:
            return None
        cause, via = nearest
        shape = self._shape(cause)
        alike = [
            problem
            for problem, name in candidates
            if problem != cause and name == via and self._shape(problem) == shape
        ]
        alike = [p for p in alike if self._can_cause(p, problem)]
        return Link(cause, "object", via, tuple(dict.fromkeys(alike)))

    def _cluster_wide(self, problem: Problem, tier: int) -> tuple[Link, ...]:
        candidates = [
            (p, p.cluster)
            for code in self._rules.cluster_wide.get(problem.code, ())
            for p in self._within_reach(problem, code, evident=False)
        ]
        nearest = self._nearest(problem, tier, candidates)
        if nearest is None:
            return ()
        cause, cluster = nearest
        others = (
            problem
            for problem, _ in candidates
            if problem != cause and problem.code == cause.code and problem.code in self._rules.together
        )
        alike = tuple(p for p in others if self._shape(p) == self._shape(cause) and self._can_cause(p, problem))
        if cluster == problem.cluster:
            return (Link(cause, "cluster", cluster, alike),)
        return (Link(cause, "uses", cause.subject, alike),)

    def _used(self, problem: Problem, *, evident: bool) -> tuple[Link, ...]:
        """Apply the first dependency rule that finds a cause, among the rules with or without evidence."""
        for rule in self._rules.used.get(problem.code, ()):
            sign = problem.search(rule.sign)
            if rule.is_evident != evident or sign is None:
                continue
            for code in rule.codes:
                candidates = self._within_reach(problem, code, evident=evident)
                matches = (
                    _named(problem.detail, candidates) if rule.named else [(problem, sign[0]) for problem in candidates]
                )
                # A symptom that names its cause is better evidence than the order of events.
                matches = [(p, via) for p, via in matches if evident or not p.onset.is_after(problem.onset)]
                matches = [(problem, via) for problem, via in matches if not self._leads_back(problem)]
                if matches:
                    cause, via = max(matches, key=lambda pair: pair[0].severity.rank)
                    shape = self._shape(cause)
                    alike = tuple(
                        problem
                        for problem, name in matches
                        if problem != cause and name == via and self._shape(problem) == shape
                    )
                    return (Link(cause, "named", via, alike) if evident else Link(cause, "uses", cause.subject, alike),)
        return ()

    def _within_reach(self, problem: Problem, code: str, *, evident: bool) -> list[Problem]:
        """Return a check's findings that can explain a problem. Without evidence, they must be critical."""
        return [
            problem
            for cluster in self._clusters(problem, code, evident=evident)
            for problem in self._by_code.get((cluster, code), ())
            if problem.severity is Severity.CRITICAL
            or (self._explains(problem) if evident else code in self._rules.any_severity)
        ]

    def _clusters(self, problem: Problem, code: str, *, evident: bool) -> tuple[str, ...]:
        """Return the clusters in which a check can explain a problem.

        Without evidence, a cluster that runs the system itself is assumed to use its own.
        """
        subject = f"{problem.cluster}/{_system(code)}"
        if not evident and (subject == problem.subject or subject in self._subjects):
            return (problem.cluster,)
        return tuple(dict.fromkeys((problem.cluster, *self._uses.get(problem.cluster, ()))))

    def _leads_back(self, cause: Problem) -> bool:
        """Whether a link would close a cycle. That is possible because dependencies ignore the tiers."""
        return cause in self._visiting or any(
            self._leads_back(problem) for link in self.of(cause) for problem in link.causes
        )

    def _nearest(
        self, problem: Problem, tier: int, candidates: Sequence[tuple[Problem, str]]
    ) -> tuple[Problem, str] | None:
        tiers = self._rules.tier_of
        below = [c for c in candidates if c[0].code in tiers and tiers[c[0].code] < tier and c[0] != problem]
        below = [c for c in below if self._can_cause(c[0], problem)]
        # Within a tier, the system's own finding is more informative than its host's.
        return max(
            below,
            key=lambda c: (tiers[c[0].code], c[0].severity.rank, c[0].subject == problem.subject, c[0].object),
            default=None,
        )

    def _can_cause(self, cause: Problem, effect: Problem) -> bool:
        """Whether a finding of a lower tier can produce the effect, and did not begin after it."""
        sign = self._rules.shown_by.get(cause.code, "")
        if cause.onset.is_after(effect.onset) or not effect.search(sign):
            return False
        cause_tier, effect_tier = self._rules.tier_of[cause.code], self._rules.tier_of[effect.code]
        if cause_tier > Tier.SETTINGS or not Tier.LOG <= effect_tier <= Tier.QUORUM:
            return True
        if cause.code in self._rules.same_object.get(effect.code, ()):
            return True
        if cause_tier is Tier.SETTINGS:
            # A throttle, an exclusion or a decommission moves data. It stops no server.
            return cause.severity is Severity.CRITICAL or cause.code in self._rules.keeps_servers_out
        if effect_tier is Tier.LOG:
            return bool(_RESOURCE_ERROR.search(effect.detail))
        return cause.severity is Severity.CRITICAL or cause_tier is Tier.STORAGE or not self._has_ended(effect)

    def _has_ended(self, problem: Problem) -> bool:
        """Whether the process is gone. A busy host slows a server down, but does not stop it."""
        if problem.code in self._rules.repeats:
            return not self._repeats(problem)
        return "connection refused" in problem.detail.lower()

    def _explains(self, problem: Problem) -> bool:
        return problem.severity is Severity.CRITICAL or problem.code not in self._rules.only_critical


def matching(problems: Iterable[Problem], target: str) -> tuple[Problem, ...]:
    """Return the problems that a target names: a cluster, a subject, a code, an object, a host or an instance.

    A host or an instance can be given by its short name (`node3`).
    """
    candidates = tuple(problems)
    for matches in (
        lambda problem: target in (problem.cluster, problem.subject, problem.code),
        lambda problem: problem.object == target,
        lambda problem: target in problem.blames or any(host_of(name) == target for name in problem.blames),
        lambda problem: any(name.endswith(f"/{target}") or f"/{target}/" in name for name in problem.blames),
        lambda problem: problem.object.partition("[")[0] == target,
    ):
        if chosen := tuple(problem for problem in candidates if matches(problem)):
            return chosen
    return ()


def blamed_in(explanations: Sequence[Explanation]) -> list[str]:
    """Return the blamed places, from the worst explanation and from its root cause first."""
    return list(
        dict.fromkeys(
            name for explanation in explanations for name in (*blamed_in(explanation.because), *explanation.blames)
        )
    )


def with_logs(
    explanations: Sequence[Explanation], logged: Sequence[LogEvidence]
) -> tuple[tuple[Explanation, ...], tuple[LogEvidence, ...]]:
    """Attach each server's log evidence to the deepest explanation that blames it. Also return the rest."""
    from bdops.logs.evidence import merge_evidence

    remaining = list(logged)

    def placed(explanation: Explanation) -> Explanation:
        because = tuple(map(placed, explanation.because))
        own = [evidence for evidence in remaining if evidence.servers[0] in explanation.blames]
        remaining[:] = [evidence for evidence in remaining if evidence not in own]
        return replace(explanation, because=because, logged=merge_evidence(own))

    return tuple(map(placed, explanations)), merge_evidence(remaining)


def _named(detail: str, candidates: Sequence[Problem]) -> list[tuple[Problem, str]]:
    """Return the candidates whose object the detail names, each with that name.

    A topic or an index stands for its parts if the detail mentions a topic or an index, and names no single part.
    """
    names = set(_TOKEN.findall(detail))
    wholes = names - {_PART.sub("", name) for name in names if _PART.search(name)}
    wholes = wholes if re.search("topic|index", detail, re.IGNORECASE) else set()
    exact = [(problem, problem.object) for problem in candidates if problem.object in names]
    return exact or [(problem, whole) for problem in candidates if (whole := _PART.sub("", problem.object)) in wholes]


def _via(links: Sequence[Link]) -> str:
    """Return what equivalent links share, or "" if each has its own object or place."""
    first = links[0]
    own = len(links) > 1 and (first.by == "object" or any(link.via != first.via for link in links))
    return "" if own else first.via


def _gist(problem: Problem) -> str:
    """Return the detail without numbers and host names."""
    detail = problem.detail
    for place in problem.blames:
        detail = detail.replace(host_of(place).rpartition("/")[2], "")
    return re.sub(r"\d+", "", detail)


def _system(code: str) -> str:
    return code.partition("_")[0].lower()


def unseen_notes(causation: Causation, results: Iterable[CheckResult]) -> list[str]:
    """Return the notes on what the checks of these results do not cover."""
    names = dict.fromkeys(result.subject.rpartition("/")[2] for result in results)
    return [causation.unseen[name] for name in names if name in causation.unseen]
