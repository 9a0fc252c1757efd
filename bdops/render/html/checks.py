"""The values of the HTML check report: the verdict, and a map of racks and hosts."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from bdops.checks.model import CheckResult, Severity, worst
from bdops.core.units import format_list, plural
from bdops.diagnosis.causes import Explanation, host_of
from bdops.diagnosis.survey import Survey
from bdops.render.incidents import headline
from bdops.render.summary import describe_cause

ORDER = (Severity.CRITICAL, Severity.WARNING, Severity.UNKNOWN, Severity.OK)
"""Known problems come first."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Tile:
    """A host. `parts` has the severity of each component on it, and `codes` the checks that blame it."""

    name: str
    severity: Severity
    parts: tuple[tuple[str, Severity], ...]
    codes: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Rack:
    """The hosts of one rack. `name` is None for hosts without a rack."""

    cluster: str
    name: str | None
    hosts: tuple[Tile, ...]


def check_view(survey: Survey, explained: Sequence[Explanation], target: str | None = None) -> dict[str, Any]:
    """Return the values for the `check` template. With a `target`, the verdict covers only that target."""
    subjects: dict[str, list[CheckResult]] = defaultdict(list)
    for result in sorted(survey.results, key=lambda result: ORDER.index(result.severity)):
        subjects[result.subject].append(result)
    racks = racks_of(survey)
    counts = Counter(result.severity for result in survey.results)
    severity, words = _about(target, survey, explained) if target else (survey.severity, verdict(survey))
    return {
        "survey": survey,
        "clusters": list(dict.fromkeys(subject.partition("/")[0] for subject in subjects)),
        "target": target,
        "severity": severity,
        "verdict": words,
        "counts": [(severity, counts[severity]) for severity in ORDER],
        "explained": explained,
        "racks": racks,
        "hosts": [tile for rack in racks for tile in rack.hosts],
        "subjects": subjects,
    }


def verdict(survey: Survey) -> str:
    """Return the page's heading: the worst incident, as `check` prints it."""
    if not survey.results:
        return "Nothing was checked."
    if survey.incidents:
        others = len(survey.incidents) - 1
        rack = f"; {describe_cause(survey.cause)}" if survey.cause and survey.cause.kind == "rack" else ""
        return headline(survey.incidents[0]) + rack + (f", and {plural(others, 'other problem')}" if others else "")
    muted = sum(len(result.muted) for result in survey.results)
    passed = f"{plural(len(survey.results), 'check')} passed"
    return f"{passed}, with {plural(muted, 'finding')} muted." if muted else f"No problems found: {passed}."


def _about(target: str, survey: Survey, explained: Sequence[Explanation]) -> tuple[Severity, str]:
    if explained:
        root = explained[0]
        while root.because:
            root = root.because[0]
        cause = f"{root.code} of {format_list(root.objects, 2)}"
        return worst(explanation.severity for explanation in explained), f"{target} has a problem: {cause}."
    if unknown := sum(result.severity is Severity.UNKNOWN for result in survey.results):
        return Severity.UNKNOWN, f"No check blames {target}, but {plural(unknown, 'check')} could not run."
    return Severity.OK, f"No check blames {target}."


def racks_of(survey: Survey) -> list[Rack]:
    """Return every host that was checked or blamed, by rack."""
    rack_of = {place.host: place.rack.partition("/rack:")[2] for place in survey.places.values() if place.rack}
    tiles: dict[tuple[str, str], list[Tile]] = defaultdict(list)
    for host, tile in sorted(_tiles(survey).items(), key=lambda item: _natural(item[0])):
        tiles[host.partition("/")[0], rack_of.get(host, "")].append(tile)
    return [
        Rack(cluster=cluster, name=name or None, hosts=tuple(tiles[cluster, name]))
        for cluster, name in sorted(tiles, key=lambda key: (key[0], not key[1], _natural(key[1])))
    ]


def _tiles(survey: Survey) -> dict[str, Tile]:
    """Color each host by the worst finding that blames it. Without one it is OK only if most checks could run."""
    blamed: dict[str, Severity] = {}
    codes: dict[str, dict[str, None]] = defaultdict(dict)
    known: Counter[str] = Counter()
    hosts = {name: place.host for name, place in survey.places.items()}
    for result in survey.results:
        known[result.subject] += -1 if result.severity is Severity.UNKNOWN else 1
        for finding in (finding for finding in result.objects if finding.severity is not Severity.OK):
            for name in finding.blames:
                blamed[name] = worst((blamed.get(name, Severity.OK), finding.severity))
                codes[hosts.setdefault(name, host_of(name))][result.code] = None
    parts: dict[str, dict[str, Severity]] = defaultdict(dict)
    for name, host in hosts.items():
        cluster, _, rest = name.partition("/")
        part = "host" if name == host else rest.partition("/")[0]
        severity = blamed.get(name, Severity.OK if known[f"{cluster}/{part}"] > 0 else Severity.UNKNOWN)
        parts[host][part] = worst((parts[host].get(part, Severity.OK), severity))
    return {
        host: Tile(
            name=host.partition("/")[2] or host,
            severity=worst(severities.values()),
            parts=tuple(sorted(severities.items(), key=lambda item: item[0])),
            codes=tuple(codes[host]),
        )
        for host, severities in parts.items()
    }


def _natural(name: str) -> list[str]:
    """Return a sort key that puts node2 before node10."""
    return [piece.zfill(20) if piece.isdecimal() else piece for piece in re.split(r"(\d+)", name)]
