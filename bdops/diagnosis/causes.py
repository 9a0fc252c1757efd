"""From symptom to cause: which finding explains which, over components, with the evidence of each link. Pure.

A link is made of what two findings have in common: an instance or the host that it runs on, an object that both name,
or a rule that one trouble of a whole cluster brings the other about. The table of `Causation` says what can explain
what. The order of events makes no link, but a finding that began after a symptom is not its cause. A link is evidence,
and no proof.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field, replace
from enum import IntEnum, auto
from functools import cached_property
from typing import TYPE_CHECKING, Literal

from bdops.checks.model import CheckResult, Finding, Severity
from bdops.checks.survey import Survey
from bdops.diagnosis.changes import Sample, Series
from bdops.diagnosis.onset import Onset, recorded_onset
from bdops.logs.check import hint_about

if TYPE_CHECKING:
    from bdops.logs.evidence import LogEvidence

By = Literal["place", "object", "cluster", "named", "uses"]

_TOKEN = re.compile(r"[\w./-]+[\w/]")
_PART = re.compile(r"-\d+$|\[.*")
"""What makes a partition of a topic's name, and a shard of an index's."""
_RESOURCE_ERROR = re.compile(
    r"space|disk|quota|read-only|input/output|I/O|volume|director|folder|damaged|corrupt|cut off|EOF|memory|heap"
    r"|open files|time[d ]*out|pause|slow|session",
    re.IGNORECASE,
)
"""Words in a server's last error that a full, failed or overloaded resource can produce."""


class Tier(IntEnum):
    """How far from the machine a check looks. A cause is of a lower tier than what it explains."""

    MACHINE = auto()
    RESOURCES = auto()
    """Disks and memory, as the server sees them."""
    STORAGE = auto()
    SETTINGS = auto()
    LOG = auto()
    """A server's own log tells why it ended, its service manager only that it did."""
    PROCESS = auto()
    SERVER = auto()
    """The server, asked itself."""
    MEMBERSHIP = auto()
    """The server, as the others see it."""
    QUORUM = auto()
    LEADER = auto()
    FOLLOWERS = auto()
    REDUNDANCY = auto()
    DATA = auto()
    SERVICE = auto()
    CLIENTS = auto()


@dataclass(frozen=True, slots=True)
class ExternalDependency:
    """Checks of a component that another one stands on, and by which evidence their findings explain one of that.

    `named`: the symptom's detail names the cause's object, or what that is a part of (a partition's topic).
    `sign`: a regular expression that the symptom's detail matches, in any case.
    Without either, a critical finding explains a symptom that nothing else does.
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
    """An application, a job or a query that somebody asks about. `said` is how it is, and begins with its name.

    `names`: by which findings may call it, its id first; none for one that the state does not have.
    `is_well`: by its own state, whatever the checks find.
    """

    names: tuple[str, ...]
    said: str
    is_well: bool

    def is_named_in(self, text: str) -> bool:
        """By its id: a name may be a common word."""
        return bool(self.names) and self.names[0] in _TOKEN.findall(text)


@dataclass(frozen=True, kw_only=True)
class Causation:
    """What can explain what, by the codes of checks. A component says it of its own; `all_causation` joins them.

    Codes that are `alone` explain nothing and are explained by nothing. Of the others:
    - those up to Tier.MEMBERSHIP explain what blames the same instance, or an instance on the same host;
    - `same_place` maps a code to those above that tier that explain it when they blame just that instance;
    - `same_object` maps a code to those that explain it when they name the same object;
    - `cluster_wide` maps a code to those that explain it by being critical in the same cluster, or by being not ok at
      all, if they are in `any_severity`;
    - `used` maps a code to what explains it in the same cluster or in one that its cluster `uses`, whatever the tier.
    Those in `only_critical` explain something while they are critical alone: a disk that is 82 % full stops no broker.
    Those in `together` are about one of many like nodes: nodes whose own causes say the same are told as one fault.
    `repeats` maps a code to the end of a detail that only says again what it explains: it takes the hint of that,
    and counts only where no other cause is found.
    A warning of Tier.SETTINGS explains a missing server only if it is in `keeps_servers_out`.
    `shown_by` maps a code to a regular expression: it explains only a symptom whose detail matches, in any case.
    `unseen` has, by a component's name, what none of its checks looks at and how to look: said where nothing is found.
    """

    tiers: Mapping[Tier, tuple[str, ...]] = field(default_factory=dict)
    alone: frozenset[str] = frozenset()
    same_place: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    same_object: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    cluster_wide: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    used: Mapping[str, tuple[ExternalDependency, ...]] = field(default_factory=dict)
    only_critical: frozenset[str] = frozenset()
    any_severity: frozenset[str] = frozenset()
    together: frozenset[str] = frozenset()
    repeats: Mapping[str, str] = field(default_factory=dict)
    keeps_servers_out: frozenset[str] = frozenset()
    shown_by: Mapping[str, str] = field(default_factory=dict)
    unseen: Mapping[str, str] = field(default_factory=dict)

    @cached_property
    def tier_of(self) -> Mapping[str, Tier]:
        """The tier of each code that has one."""
        return {code: tier for tier, codes in self.tiers.items() for code in codes}


def merge_causation(parts: Iterable[Causation]) -> Causation:
    """What the components say, as one table: the cause may be in another component than the symptom."""
    found = list(parts)
    return Causation(
        tiers={tier: tuple(code for part in found for code in part.tiers.get(tier, ())) for tier in Tier},
        alone=frozenset().union(*(part.alone for part in found)),
        same_place={code: causes for part in found for code, causes in part.same_place.items()},
        same_object={code: causes for part in found for code, causes in part.same_object.items()},
        cluster_wide={code: causes for part in found for code, causes in part.cluster_wide.items()},
        used={code: causes for part in found for code, causes in part.used.items()},
        only_critical=frozenset().union(*(part.only_critical for part in found)),
        any_severity=frozenset().union(*(part.any_severity for part in found)),
        together=frozenset().union(*(part.together for part in found)),
        repeats={code: words for part in found for code, words in part.repeats.items()},
        keeps_servers_out=frozenset().union(*(part.keeps_servers_out for part in found)),
        shown_by={code: sign for part in found for code, sign in part.shown_by.items()},
        unseen={name: words for part in found for name, words in part.unseen.items()},
    )


@dataclass(frozen=True, slots=True)
class Problem:
    """One finding of a check that is not ok (or the check itself, where it names no objects)."""

    subject: str
    code: str
    object: str
    severity: Severity
    detail: str
    blames: tuple[str, ...] = ()
    hint: str | None = None
    onset: Onset = field(default_factory=Onset)
    unaffected: tuple[str, ...] = ()

    @property
    def cluster(self) -> str:
        return self.subject.partition("/")[0]


@dataclass(frozen=True, slots=True)
class Link:
    """What explains something, and by what: `via` is the place, the object or the cluster that both have.

    Of a link to a system that is used, `via` is what the symptom names of it (`named`), or that system (`uses`).

    `alike` say the same as the cause, of other parts of the same object: all shards of one index.
    """

    cause: Problem
    by: By
    via: str
    alike: tuple[Problem, ...] = ()

    @property
    def causes(self) -> tuple[Problem, ...]:
        return tuple(sorted((self.cause, *self.alike), key=lambda p: p.object))


@dataclass(frozen=True, slots=True, kw_only=True)
class Explanation:
    """Problems of one check that have the same causes, and those. `via` is what each of `because` has in common.

    `logged` is what the logs say of the servers that they blame.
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

    @property
    def evidence(self) -> tuple[str, ...]:
        """In words, what links each of its causes to it: `both: prod/node3`. Nothing where the cause's name says it."""
        words = {"named": "named above: {}", "uses": "no evidence but that {} is used"}
        return tuple(
            words.get(by, "both: {}").format(via) if via and (by in words or via not in cause.objects) else ""
            for cause, via, by in zip(self.because, self.via, self.by, strict=True)
        )

    @property
    def shown_hints(self) -> tuple[str, ...]:
        """Those of its last causes, or its own where it has no cause."""
        if self.because:
            return tuple(hint for one in self.because for hint in one.shown_hints)
        return (self.hint,) if self.hint else ()

    @property
    def depth(self) -> int:
        return 1 + max((one.depth for one in self.because), default=0)


def find_problems(results: Iterable[CheckResult], history: Iterable[Series] = ()) -> tuple[Problem, ...]:
    """What is wrong in the results of checks. What could not be read is not wrong: see `CheckResult.severity`."""
    samples = {(series.subject, series.code): series.samples for series in history}
    found = []
    for result in results:
        if result.severity in (Severity.OK, Severity.UNKNOWN) and not any(_is_wrong(f) for f in result.objects):
            continue
        wrong = [f for f in result.objects if _is_wrong(f)]
        if not wrong:
            wrong = [Finding(result.subject, result.severity, result.summary)]
        past = samples.get((result.subject, result.code), ())
        for f in wrong:
            onset = _onset(f, result.subject, past)
            fields = (f.object, f.severity, f.detail, f.blames, result.hint, onset, f.unaffected)
            found.append(Problem(result.subject, result.code, *fields))
    return tuple(found)


def _onset(finding: Finding, subject: str, samples: Sequence[Sample]) -> Onset:
    if finding.since:
        return Onset(finding.since, finding.since)
    return recorded_onset(samples, None if finding.object == subject else finding.object) if samples else Onset()


def host_of(name: str) -> str:
    """`prod/node3` of the instance `prod/kafka/node3`; a host is its own."""
    parts = name.split("/")
    return f"{parts[0]}/{parts[2]}" if len(parts) > 2 else name


class CauseGraph:
    """The causes of each of some problems, found by what they share; made once, asked as often as wanted.

    `uses` has by cluster the other clusters that it uses. `subjects` are all that were checked (`prod/zk`).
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
        self._in_hand: set[Problem] = set()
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
        self._logged: dict[str, set[str]] = defaultdict(set)
        for problem in problems:
            self._by_code[problem.cluster, problem.code].append(problem)
            if causation.tier_of.get(problem.code) is Tier.LOG:
                self._logged[problem.subject].update(problem.blames)
        self._links: dict[Problem, tuple[Link, ...]] = {}

    @classmethod
    def in_survey(cls, survey: Survey, causation: Causation, *, history: Iterable[Series] = ()) -> CauseGraph:
        """Of all that a run of checks has found. `history` has earlier runs, which show when each finding began."""
        return cls(find_problems(survey.results, history), causation, survey.uses, {r.subject for r in survey.results})

    def of(self, problem: Problem) -> tuple[Link, ...]:
        """The nearest causes: what it names itself of a system that it uses, else the same object's, else one for each
        place that is blamed, else the cluster's, else a used system that is out of order."""
        if problem not in self._links and problem not in self._in_hand:
            self._in_hand.add(problem)
            found = self._used(problem, evident=True) or self._find(problem) or self._used(problem, evident=False)
            self._in_hand.remove(problem)
            self._links[problem] = found
        return self._links.get(problem, ())

    def symptoms(self, among: Sequence[Problem] | None = None) -> tuple[Problem, ...]:
        """Those of these problems (None: of all) that explain no other one of them: where the looking begins."""
        problems = self.problems if among is None else among
        causes: set[Problem] = set()
        todo = list(problems)
        while todo:
            new = {cause for link in self.of(todo.pop()) for cause in link.causes} - causes
            causes |= new
            todo += new
        return tuple(p for p in problems if p not in causes)

    def sought_elsewhere(self, problem: Problem) -> set[tuple[str, str]]:
        """The checks of used clusters, as (cluster, code), that could explain a problem."""
        rules = [
            *self._rules.used.get(problem.code, ()),
            ExternalDependency(self._rules.cluster_wide.get(problem.code, ())),
        ]
        return {
            (cluster, code)
            for rule in rules
            if re.search(rule.sign, problem.detail, re.IGNORECASE)
            for code in rule.codes
            for cluster in self._clusters(problem, code, evident=rule.is_evident)
            if cluster != problem.cluster
        }

    def explain(self, problems: Iterable[Problem]) -> tuple[Explanation, ...]:
        """The problems with their causes, down to the last ones; like ones together, the worst and deepest first."""
        groups: dict[Hashable, list[Problem]] = defaultdict(list)
        for problem in problems:
            groups[self._shape(problem)].append(problem)
        found = [self._explained(group) for group in groups.values()]
        return tuple(sorted(found, key=lambda e: (-e.severity.rank, -e.depth, e.subject, e.code, e.objects)))

    def _shape(self, problem: Problem) -> Hashable:
        """Equal for problems that are told together: of one check, and for the same reasons.

        Where the reason is another finding about the same object, that one may differ in its object too.
        """
        if problem.code in self._rules.together:
            return problem.subject, problem.code, problem.severity, self._reasons_anywhere(problem)
        reasons = tuple(
            (link.by, self._shape(link.cause)) if link.by == "object" else (link.by, link.via, link.cause)
            for link in self.of(problem)
        )
        return problem.subject, problem.code, problem.severity, reasons

    def _reasons_anywhere(self, problem: Problem) -> Hashable:
        """Equal for problems whose causes say the same, each of its own place."""
        return tuple(
            (link.cause.code, link.cause.severity, _gist(link.cause), self._reasons_anywhere(link.cause))
            if link.by == "place"
            else link
            for link in self.of(problem)
        )

    def _explained(self, group: Sequence[Problem]) -> Explanation:
        first = group[0]
        links = [self.of(problem) for problem in group]
        details = list(dict.fromkeys(p.detail for p in group))
        # Two faults of one object are both told: neither is an example of the other.
        whole = len(details) == 1 or (len(details) <= 3 and all(p.object == first.object for p in group))
        blamed = {name for problem in group for name in problem.blames}
        columns = list(zip(*links, strict=True))
        return Explanation(
            subject=first.subject,
            code=first.code,
            severity=first.severity,
            objects=tuple(dict.fromkeys(p.object for p in group)),
            detail="; ".join(details) if whole else f"for example {first.object}: {first.detail}",
            hint=first.hint and hint_about(first.hint, blamed, logged=self._logged[first.subject]),
            via=tuple(map(_via, columns)),
            by=tuple(link.by for link in links[0]),
            because=tuple(self._as_cause(self._behind(column), first) for column in columns),
            blames=tuple(sorted(blamed)),
        )

    def _behind(self, links: Sequence[Link]) -> Explanation:
        """The causes of like links, as one."""
        causes = list(dict.fromkeys(cause for link in links for cause in link.causes))
        return self._explained(causes) if links[0].by == "place" else self.explain(causes)[0]

    def _as_cause(self, cause: Explanation, of: Problem) -> Explanation:
        return replace(cause, hint=of.hint) if of.hint and self._repeats(cause) else cause

    def _find(self, problem: Problem) -> tuple[Link, ...]:
        tier = self._rules.tier_of.get(problem.code)
        if tier is None:
            return ()
        if (same := self._same_object(problem, tier)) is not None:
            return (same,)
        links = []
        for place in problem.blames:
            candidates = [(p, place) for p in self._by_place.get(place, ())]
            for code in self._rules.same_place.get(problem.code, ()):
                others = self._by_code.get((problem.cluster, code), ())
                candidates += [(p, place) for p in others if p.blames == (place,)]
            if host_of(place) != place:
                on_host = self._by_place.get(host_of(place), ())
                candidates += [(p, host_of(place)) for p in on_host if place not in p.unaffected]
            if nearest := self._nearest(problem, tier, candidates):
                links.append(Link(nearest[0], "place", nearest[1]))
        # One cause may be to blame for several places, as a host is for its instances.
        found = sorted({link.cause: link for link in links}.values(), key=lambda x: (x.cause.code, x.cause.object))
        telling = tuple(link for link in found if self.of(link.cause) or not self._repeats(link.cause))
        return telling or self._of_cluster(problem, tier) or tuple(found)

    def _repeats(self, cause: Problem | Explanation) -> bool:
        """Whether it only says again what it explains."""
        words = self._rules.repeats.get(cause.code)
        return bool(words and cause.detail.endswith(words))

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
        alike = [p for p, name in candidates if p != cause and name == via and self._shape(p) == shape]
        alike = [p for p in alike if self._can_cause(p, problem)]
        return Link(cause, "object", via, tuple(dict.fromkeys(alike)))

    def _of_cluster(self, problem: Problem, tier: int) -> tuple[Link, ...]:
        candidates = [
            (p, p.cluster)
            for code in self._rules.cluster_wide.get(problem.code, ())
            for p in self._within_reach(problem, code, evident=False)
        ]
        nearest = self._nearest(problem, tier, candidates)
        if nearest is None:
            return ()
        cause, cluster = nearest
        others = (p for p, _ in candidates if p != cause and p.code == cause.code and p.code in self._rules.together)
        alike = tuple(p for p in others if self._shape(p) == self._shape(cause) and self._can_cause(p, problem))
        if cluster == problem.cluster:
            return (Link(cause, "cluster", cluster, alike),)
        return (Link(cause, "uses", cause.subject, alike),)

    def _used(self, problem: Problem, *, evident: bool) -> tuple[Link, ...]:
        """By the first of its rules that finds something, of those with evidence or of those without."""
        for rule in self._rules.used.get(problem.code, ()):
            sign = re.search(rule.sign, problem.detail, re.IGNORECASE)
            if rule.is_evident != evident or sign is None:
                continue
            for code in rule.codes:
                candidates = self._within_reach(problem, code, evident=evident)
                found = _named(problem.detail, candidates) if rule.named else [(p, sign[0]) for p in candidates]
                # A symptom that names its cause is better evidence than the order of events.
                found = [(p, via) for p, via in found if evident or not p.onset.is_after(problem.onset)]
                found = [(p, via) for p, via in found if not self._leads_back(p)]
                if found:
                    cause, via = max(found, key=lambda pair: pair[0].severity.rank)
                    shape = self._shape(cause)
                    alike = tuple(p for p, name in found if p != cause and name == via and self._shape(p) == shape)
                    return (Link(cause, "named", via, alike) if evident else Link(cause, "uses", cause.subject, alike),)
        return ()

    def _within_reach(self, problem: Problem, code: str, *, evident: bool) -> list[Problem]:
        """The findings of a check that may explain a problem. Without evidence it takes a critical one."""
        return [
            p
            for cluster in self._clusters(problem, code, evident=evident)
            for p in self._by_code.get((cluster, code), ())
            if p.severity is Severity.CRITICAL or (self._explains(p) if evident else code in self._rules.any_severity)
        ]

    def _clusters(self, problem: Problem, code: str, *, evident: bool) -> tuple[str, ...]:
        """Where a check may explain a problem. Without evidence, a cluster that has that system uses its own."""
        subject = f"{problem.cluster}/{_system(code)}"
        if not evident and (subject == problem.subject or subject in self._subjects):
            return (problem.cluster,)
        return tuple(dict.fromkeys((problem.cluster, *self._uses.get(problem.cluster, ()))))

    def _leads_back(self, cause: Problem) -> bool:
        """Links to a used system ignore the tiers, so one could close a circle."""
        return cause in self._in_hand or any(self._leads_back(p) for link in self.of(cause) for p in link.causes)

    def _nearest(
        self, problem: Problem, tier: int, candidates: Sequence[tuple[Problem, str]]
    ) -> tuple[Problem, str] | None:
        tiers = self._rules.tier_of
        below = [c for c in candidates if c[0].code in tiers and tiers[c[0].code] < tier and c[0] != problem]
        below = [c for c in below if self._can_cause(c[0], problem)]
        # Of two as near, the system's own finding says more than its host's.
        return max(
            below,
            key=lambda c: (tiers[c[0].code], c[0].severity.rank, c[0].subject == problem.subject, c[0].object),
            default=None,
        )

    def _can_cause(self, cause: Problem, effect: Problem) -> bool:
        """Whether a finding of a lower tier can produce the effect, and did not begin after it."""
        sign = self._rules.shown_by.get(cause.code, "")
        if cause.onset.is_after(effect.onset) or not re.search(sign, effect.detail, re.IGNORECASE):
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
        """Whether the process is gone. A busy host makes a server slow, but does not end it."""
        if problem.code in self._rules.repeats:
            return not self._repeats(problem)
        return "connection refused" in problem.detail.lower()

    def _explains(self, problem: Problem) -> bool:
        return problem.severity is Severity.CRITICAL or problem.code not in self._rules.only_critical


def matching(problems: Iterable[Problem], target: str) -> tuple[Problem, ...]:
    """The problems that a word means: a cluster, `cluster/component`, a code, an object, or a place.

    A host or an instance may be without its cluster and component (`node3`), an object is named whole.
    """
    found = tuple(problems)
    for is_meant in (
        lambda p: target in (p.cluster, p.subject, p.code),
        lambda p: p.object == target,
        lambda p: target in p.blames or any(host_of(name) == target for name in p.blames),
        lambda p: any(name.endswith(f"/{target}") or f"/{target}/" in name for name in p.blames),
        lambda p: p.object.partition("[")[0] == target,
    ):
        if chosen := tuple(p for p in found if is_meant(p)):
            return chosen
    return ()


def blamed_in(explained: Sequence[Explanation]) -> list[str]:
    """The places that explanations blame: of the worst first, and of each its last causes first."""
    return list(dict.fromkeys(name for one in explained for name in (*blamed_in(one.because), *one.blames)))


def with_logs(
    explained: Sequence[Explanation], logged: Sequence[LogEvidence]
) -> tuple[tuple[Explanation, ...], tuple[LogEvidence, ...]]:
    """What each server has logged below the first and deepest finding that blames it; and what is left over."""
    from bdops.logs.evidence import merge_evidence

    left = list(logged)

    def placed(one: Explanation) -> Explanation:
        because = tuple(map(placed, one.because))
        own = [said for said in left if said.servers[0] in one.blames]
        left[:] = [said for said in left if said not in own]
        return replace(one, because=because, logged=merge_evidence(own))

    return tuple(map(placed, explained)), merge_evidence(left)


def _named(detail: str, candidates: Sequence[Problem]) -> list[tuple[Problem, str]]:
    """Those whose object the detail names, each with that name. A topic stands for its partitions, and an index for its
    shards, if the detail speaks of one (its name may be a common word) and names no part of it."""
    names = set(_TOKEN.findall(detail))
    wholes = names - {_PART.sub("", name) for name in names if _PART.search(name)}
    wholes = wholes if re.search("topic|index", detail, re.IGNORECASE) else set()
    exact = [(p, p.object) for p in candidates if p.object in names]
    return exact or [(p, whole) for p in candidates if (whole := _PART.sub("", p.object)) in wholes]


def _via(links: Sequence[Link]) -> str:
    """What like links go by; nothing where each has an object or a place of its own."""
    first = links[0]
    own = len(links) > 1 and (first.by == "object" or any(link.via != first.via for link in links))
    return "" if own else first.via


def _gist(problem: Problem) -> str:
    """A detail without its numbers and the name of its host."""
    detail = problem.detail
    for place in problem.blames:
        detail = detail.replace(host_of(place).rpartition("/")[2], "")
    return re.sub(r"\d+", "", detail)


def _system(code: str) -> str:
    return code.partition("_")[0].lower()


def _is_wrong(finding: Finding) -> bool:
    return finding.severity in (Severity.WARNING, Severity.CRITICAL)


def unseen_notes(causation: Causation, results: Iterable[CheckResult]) -> list[str]:
    """What no check looks at, of each system that was checked."""
    names = dict.fromkeys(result.subject.rpartition("/")[2] for result in results)
    return [causation.unseen[name] for name in names if name in causation.unseen]
