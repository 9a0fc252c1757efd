"""Finds the instance, host or rack that most findings blame.

Forty under-replicated partitions that share broker 3 are one problem: broker 3.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass

from bdops.checks.model import CheckResult, Finding, Severity

ENOUGH = 0.6
"""The share of the findings that a common cause must explain."""
NEARLY_ALL = 0.9
ENOUGH_CRITICAL = 3
"""The fewest critical findings that can have a common cause of their own."""
BY_LOG = "_SERVER_LOG"
"""The suffix of the checks that diagnose a server from its log."""
INSTANCE, HOST, RACK = range(3)
KINDS = ("instance", "host", "rack")


Blamed = tuple[str, Finding, frozenset[str]]
"""A check code, one of its findings, and the places that could explain the finding."""


@dataclass(frozen=True, slots=True)
class Place:
    """An instance's host and rack, as in `prod/node3` and `prod/rack:r2`."""

    host: str
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Cause:
    """An instance, host or rack that explains `explains` out of `of` findings, from the checks `codes`."""

    name: str
    kind: str
    explains: int
    of: int
    codes: tuple[str, ...]


def common_cause(results: Iterable[CheckResult], places: Mapping[str, Place]) -> Cause | None:
    """Return the narrowest place that explains nearly as many findings as any other, or None.

    `places` locates the instances. A finding that blames several instances is explained by any of them. A host needs
    findings on two of its instances, and takes precedence if all of them are affected. A rack must be affected
    completely, with almost no findings elsewhere, and no server in it may have logged another cause. If several
    places of one kind explain the same findings, none is the cause.

    If no place explains most findings, the critical findings are tried alone.
    """
    blamed = _blamed(results, places)
    critical = [entry for entry in blamed if entry[1].severity is Severity.CRITICAL]
    ruled_out = _ruled_out_racks(blamed, places)
    best = _best(blamed, places, ruled_out)
    if best is None and len(critical) >= ENOUGH_CRITICAL:
        best = _best(critical, places, ruled_out)
    if best is None:
        return None
    codes = [code for code, _, names in blamed if best in names]
    if _breadth(best) == RACK and any(code.endswith(BY_LOG) for code in codes):
        return None
    return Cause(
        name=best, kind=KINDS[_breadth(best)], explains=len(codes), of=len(blamed), codes=tuple(sorted(set(codes)))
    )


def _blamed(results: Iterable[CheckResult], places: Mapping[str, Place]) -> list[Blamed]:
    with_hosts = {**{place.host: place for place in places.values()}, **places}
    return [
        (result.code, finding, _explainers(finding, with_hosts))
        for result in results
        if result.severity is not Severity.OK
        for finding in result.objects
        if finding.severity is not Severity.OK and finding.blames
    ]


def _ruled_out_racks(blamed: Sequence[Blamed], places: Mapping[str, Place]) -> set[str]:
    affected = {name for _, finding, _ in blamed for name in finding.blames}
    partly_healthy = {place.rack for name, place in places.items() if place.rack and not affected & {name, place.host}}
    with_failed_host = {place.rack for place in places.values() if place.host in affected}
    return partly_healthy | (_racks_of_one_role(places) - with_failed_host)


def _racks_of_one_role(places: Mapping[str, Place]) -> set[str]:
    """Return the racks that hold exactly the servers of one role. A fault of that role looks like a rack's."""
    pairs = {(place.rack, (*name.split("/")[:2], *name.split("/")[3:])) for name, place in places.items()}
    roles, racks = Counter(rack for rack, _ in pairs), Counter(role for _, role in pairs)
    return {rack for rack, role in pairs if rack and roles[rack] == racks[role] == 1}


def _best(blamed: Sequence[Blamed], places: Mapping[str, Place], ruled_out: Collection[str]) -> str | None:
    """Return the place that explains these findings, by the rules of `common_cause`."""
    covered = Counter(name for _, _, names in blamed for name in names)
    direct = {name for _, finding, _ in blamed for name in finding.blames}
    members, affected = _below(places, places), _below(direct, places)
    # A host without a rack counts as a rack of its own.
    racks = Counter(name.partition("/")[0] for name in {place.rack or place.host for place in places.values()})
    complete = {name for name, names in affected.items() if len(names) >= 2 and names == members[name]}

    def qualifies(name: str) -> bool:
        if _breadth(name) != RACK:
            return name in direct or len(affected[name]) >= 2
        is_alone = racks[name.partition("/")[0]] > 1 and covered[name] >= NEARLY_ALL * len(blamed)
        return is_alone and name in complete and name not in ruled_out

    least = max(2, ENOUGH * len(blamed))
    return _narrowest({name: count for name, count in covered.items() if count >= least and qualifies(name)}, complete)


def _narrowest(candidates: Mapping[str, int], complete: Collection[str]) -> str | None:
    """Choose among the candidates with nearly the most findings. A `complete` host comes before its instances."""
    enough = NEARLY_ALL * max(candidates.values(), default=0)
    groups: dict[int, list[str]] = defaultdict(list)
    for name, count in candidates.items():
        if count >= enough:
            groups[-1 if _breadth(name) == HOST and name in complete else _breadth(name)].append(name)
    return next((names[0] for _, names in sorted(groups.items()) if len(names) == 1), None)


def _explainers(finding: Finding, places: Mapping[str, Place]) -> frozenset[str]:
    """Return the blamed instances and hosts, with their hosts and racks."""
    names = set(finding.blames)
    for name in finding.blames:
        if place := places.get(name):
            names.add(place.host)
            if place.rack:
                names.add(place.rack)
    return frozenset(names)


def _below(names: Iterable[str], places: Mapping[str, Place]) -> dict[str, set[str]]:
    """Group instances by their host, and their hosts by their rack."""
    racks = {place.host: place.rack for place in places.values()}
    below: dict[str, set[str]] = defaultdict(set)
    for name in names:
        place = places.get(name) or (Place(name, racks[name]) if name in racks else None)
        if place is None:
            continue
        if place.host != name:
            below[place.host].add(name)
        if place.rack:
            below[place.rack].add(place.host)
    return below


def _breadth(name: str) -> int:
    """INSTANCE (`prod/kafka/node3`), HOST (`prod/node3`) or RACK (`prod/rack:r2`)."""
    if "/rack:" in name:
        return RACK
    return HOST if name.count("/") == 1 else INSTANCE
