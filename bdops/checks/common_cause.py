"""The common cause: from many findings to the instance, host or rack that explains most of them.

Forty under-replicated partitions that share broker 3 are one problem, and its name is broker 3.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass

from bdops.checks.model import CheckResult, Finding, Severity

ENOUGH = 0.6
"""A candidate is a common cause when it explains at least this share of the findings that blame anything."""
NEARLY_ALL = 0.9
ENOUGH_CRITICAL = 3
"""Fewer critical findings than this are no outage that would need a name."""
BY_LOG = "_SERVER_LOG"
"""How the codes of the checks end that tell a server's trouble by its own log."""
INSTANCE, HOST, RACK = range(3)
KINDS = ("instance", "host", "rack")


Blamed = tuple[str, Finding, frozenset[str]]
"""A check's code, a finding of it, and the places that may explain that."""


@dataclass(frozen=True, slots=True)
class Place:
    """Where an instance is: its host and rack, both named with their cluster (`prod/node3`, `prod/rack:r2`)."""

    host: str
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Cause:
    """`name` is an instance, a host or a rack; it explains `explains` of `of` findings, from the checks `codes`."""

    name: str
    kind: str
    explains: int
    of: int
    codes: tuple[str, ...]


def common_cause(results: Iterable[CheckResult], places: Mapping[str, Place]) -> Cause | None:
    """The narrowest place that explains nearly all that any place does; None when there is none.

    `places` maps instance names to where they are. A finding that blames several instances is explained by
    any of them. A host counts for findings of two or more of its instances, and comes before each of them when
    all of them are hit. A rack counts only when all in it is hit, each instance or else its host, and nearly nothing
    outside of it is: servers with the same fault do not make a bad rack while others in it are well, nor does a fault
    of all where there is only one. Findings that blame nothing do not count. Where several places of one kind explain
    the same, none of them is the cause.

    Where nothing explains most of them, the critical ones may still have a cause: a rack that is away is one, whatever
    warnings there are of other hosts. But a rack is none where the log of a server in it could be read and tells one.
    """
    where = {**{place.host: place for place in places.values()}, **places}
    blamed = [
        (result.code, finding, _explainers(finding, where))
        for result in results
        if result.severity is not Severity.OK
        for finding in result.objects
        if finding.severity is not Severity.OK and finding.blames
    ]
    critical = [b for b in blamed if b[1].severity is Severity.CRITICAL]
    hit = {name for _, finding, _ in blamed for name in finding.blames}
    ruled_out = {place.rack for name, place in places.items() if place.rack and not hit & {name, place.host}}
    ruled_out |= _racks_of_one_role(places) - {place.rack for place in places.values() if place.host in hit}
    best = _best(blamed, places, ruled_out)
    if best is None and len(critical) >= ENOUGH_CRITICAL:
        best = _best(critical, places, ruled_out)
    if best is None:
        return None
    if _breadth(best) == RACK and any(code.endswith(BY_LOG) and best in names for code, _, names in blamed):
        return None
    explained = [code for code, _, names in blamed if best in names]
    return Cause(
        name=best,
        kind=KINDS[_breadth(best)],
        explains=len(explained),
        of=len(blamed),
        codes=tuple(sorted(set(explained))),
    )


def _racks_of_one_role(places: Mapping[str, Place]) -> set[str]:
    """Those that have all servers of a role, and no others: a fault of that role would pass for one of the rack."""
    pairs = {(place.rack, (*name.split("/")[:2], *name.split("/")[3:])) for name, place in places.items()}
    roles, racks = Counter(rack for rack, _ in pairs), Counter(role for _, role in pairs)
    return {rack for rack, role in pairs if rack and roles[rack] == racks[role] == 1}


def _best(blamed: Sequence[Blamed], places: Mapping[str, Place], ruled_out: Collection[str]) -> str | None:
    """The place that explains these findings, by the rules of `common_cause`; none of the racks `ruled_out`."""
    if len(blamed) < 2:
        return None
    covered = Counter(name for _, _, names in blamed for name in names)
    direct = {name for _, finding, _ in blamed for name in finding.blames}
    all_below, hit_below = _below(places, places), _below(direct, places)
    # How many there are in each cluster; a host without one is as good as one.
    racks = Counter(name.partition("/")[0] for name in {place.rack or place.host for place in places.values()})

    def counts(name: str) -> bool:
        if covered[name] < 2 or covered[name] < ENOUGH * len(blamed):
            return False
        if _breadth(name) == RACK:
            all_hit = name not in ruled_out and len(all_below[name]) >= 2 and hit_below[name] == all_below[name]
            return all_hit and racks[name.partition("/")[0]] > 1 and covered[name] >= NEARLY_ALL * len(blamed)
        return name in direct or len(hit_below[name]) >= 2

    def narrowness(name: str) -> int:
        whole = _breadth(name) == HOST and len(hit_below.get(name, ())) >= 2 and hit_below[name] == all_below[name]
        return INSTANCE if whole else _breadth(name) + 1

    candidates = [name for name in covered if counts(name)]
    if not candidates:
        return None
    enough = NEARLY_ALL * max(covered[name] for name in candidates)
    groups: dict[int, list[str]] = {}
    for name in candidates:
        if covered[name] >= enough:
            groups.setdefault(narrowness(name), []).append(name)
    return next((names[0] for _, names in sorted(groups.items()) if len(names) == 1), None)


def _explainers(finding: Finding, places: Mapping[str, Place]) -> frozenset[str]:
    """What is blamed, and where that is; `places` has the hosts too."""
    names = set(finding.blames)
    for name in finding.blames:
        if place := places.get(name):
            names.add(place.host)
            if place.rack:
                names.add(place.rack)
    return frozenset(names)


def _below(names: Iterable[str], places: Mapping[str, Place]) -> dict[str, set[str]]:
    """The instances among these by their host, and their hosts by their rack; a host may be here by its own name."""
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
