"""What the page of a check says: the verdict in a sentence, and racks and hosts as a map. Pure."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from bdops.checks.model import CheckResult, Severity, worst
from bdops.checks.survey import Survey
from bdops.core.units import format_list, plural
from bdops.diagnosis.causes import Explanation, host_of

ORDER = (Severity.CRITICAL, Severity.WARNING, Severity.UNKNOWN, Severity.OK)
"""What is known to be wrong comes first."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Tile:
    """A host. `parts` are its instances by component, and `host` for the machine itself; `codes` what blames it."""

    name: str
    severity: Severity
    parts: tuple[tuple[str, Severity], ...]
    codes: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Rack:
    """The hosts of one rack of a cluster. `name` is None for those whose rack is not told."""

    cluster: str
    name: str | None
    hosts: tuple[Tile, ...]


def check_view(survey: Survey, explained: Sequence[Explanation], target: str | None = None) -> dict[str, Any]:
    """The values of the template `check`. With a `target`, `explained` and the verdict are about that alone."""
    subjects: dict[str, list[CheckResult]] = defaultdict(list)
    for result in sorted(survey.results, key=lambda r: ORDER.index(r.severity)):
        subjects[result.subject].append(result)
    racks = racks_of(survey)
    counts = Counter(r.severity for r in survey.results)
    severity, words = _about(target, survey, explained) if target else (survey.severity, verdict(survey, explained))
    return {
        "survey": survey,
        "clusters": list(dict.fromkeys(subject.partition("/")[0] for subject in subjects)),
        "target": target,
        "severity": severity,
        "verdict": words,
        "counts": [(s, counts[s]) for s in ORDER],
        "explained": explained,
        "racks": racks,
        "hosts": [tile for rack in racks for tile in rack.hosts],
        "subjects": subjects,
    }


def verdict(survey: Survey, explained: Sequence[Explanation]) -> str:
    """One sentence: how many checks are not ok, and the likely cause."""
    counts = Counter(r.severity for r in survey.results)
    wrong, unknown = counts[Severity.CRITICAL] + counts[Severity.WARNING], counts[Severity.UNKNOWN]
    total = plural(len(survey.results), "check")
    if not survey.results:
        return "Nothing was checked."
    if not wrong and not unknown:
        muted = sum(len(r.muted) for r in survey.results)
        return (
            f"{total} passed, with {plural(muted, 'finding')} muted." if muted else f"Nothing is wrong: {total} passed."
        )
    if not wrong:
        return f"{unknown} of {total} had no answer, so it is not known whether all is well."
    found = f"{wrong} of {total} found a problem"
    if cause := survey.cause:
        cluster, _, rack = cause.name.partition("/rack:")
        name = f"rack {rack} of {cluster}" if rack else f"{cause.kind} {cause.name}"
        return f"{found}; the likely cause is {name}, which explains {cause.explains} of {cause.of} findings."
    return f"{found}; {_first(explained)}." if explained else f"{found}."


def _about(target: str, survey: Survey, explained: Sequence[Explanation]) -> tuple[Severity, str]:
    if explained:
        return worst(e.severity for e in explained), f"{target} has a problem; {_first(explained)}."
    if unknown := sum(r.severity is Severity.UNKNOWN for r in survey.results):
        return Severity.UNKNOWN, f"No check blames {target}, but {plural(unknown, 'check')} had no answer."
    return Severity.OK, f"No check blames {target}."


def _first(explained: Sequence[Explanation]) -> str:
    """The worst symptom's last cause."""
    last = first = explained[0]
    while last.because:
        last = last.because[0]
    words = f"{last.code} of {format_list(last.objects, 2)}"
    if last is first:
        return f"the worst is {words}" if len(explained) > 1 else f"it is {words}"
    return f"the last known cause{' of the worst' if len(explained) > 1 else ''} is {words}"


def racks_of(survey: Survey) -> list[Rack]:
    """Every host that was checked or is blamed, with the worst finding that blames it or an instance on it.

    What no finding blames is OK only where most checks of its component had an answer; else it is UNKNOWN.
    """
    blamed: dict[str, Severity] = {}
    codes: dict[str, dict[str, None]] = defaultdict(dict)
    answers: Counter[str] = Counter()
    host = {name: place.host for name, place in survey.places.items()}
    for result in survey.results:
        answers[result.subject] += -1 if result.severity is Severity.UNKNOWN else 1
        for finding in (f for f in result.objects if f.severity is not Severity.OK):
            for name in finding.blames:
                blamed[name] = worst((blamed.get(name, Severity.OK), finding.severity))
                codes[host.setdefault(name, host_of(name))][result.code] = None
    parts: dict[str, dict[str, Severity]] = defaultdict(dict)
    for name, on in host.items():
        cluster, _, rest = name.partition("/")
        part = "host" if name == on else rest.partition("/")[0]
        severity = blamed.get(name, Severity.OK if answers[f"{cluster}/{part}"] > 0 else Severity.UNKNOWN)
        parts[on][part] = worst((parts[on].get(part, Severity.OK), severity))
    rack_of = {place.host: place.rack.partition("/rack:")[2] for place in survey.places.values() if place.rack}
    tiles: dict[tuple[str, str], list[Tile]] = defaultdict(list)
    for on in sorted(parts, key=_natural):
        cluster, _, name = on.partition("/")
        tile = Tile(
            name=name or on,
            severity=worst(parts[on].values()),
            parts=tuple(sorted(parts[on].items(), key=lambda part: part[0])),
            codes=tuple(codes[on]),
        )
        tiles[cluster, rack_of.get(on, "")].append(tile)
    return [
        Rack(cluster=cluster, name=name or None, hosts=tuple(tiles[cluster, name]))
        for cluster, name in sorted(tiles, key=lambda key: (key[0], not key[1], _natural(key[1])))
    ]


def _natural(name: str) -> list[str]:
    """node2 before node10."""
    return [piece.zfill(20) if piece.isdecimal() else piece for piece in re.split(r"(\d+)", name)]
