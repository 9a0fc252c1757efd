"""Clusters that use others: which of them a look at one must take in, and what is to be said of causes there. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence

from bdops.checks.model import CheckResult, Severity
from bdops.core.units import format_list
from bdops.diagnosis.causes import CauseGraph, Problem


def used_by(clusters: Iterable[str], uses: Mapping[str, Sequence[str]]) -> list[str]:
    """The other clusters that these use, and those that they use in turn; each once, in a circle too."""
    found = list(clusters)
    given = len(found)
    for cluster in found:
        found += [name for name in dict.fromkeys(uses.get(cluster, ())) if name not in found]
    return found[given:]


def causes_elsewhere(causes: CauseGraph) -> tuple[str, ...]:
    """A line for each check whose findings have their cause in another cluster."""
    found: dict[tuple[str, str], dict[str, None]] = defaultdict(dict)
    for problem in causes.problems:
        for link in causes.of(problem):
            if link.cause.cluster != problem.cluster:
                pair = (f"{problem.subject} {problem.code}", f"{link.cause.subject} {link.cause.code}")
                found[pair] |= dict.fromkeys(cause.object for cause in link.causes)
    return tuple(f"likely cause of {one}: {cause} {format_list(names, 3)}" for (one, cause), names in found.items())


def unread_notes(causes: CauseGraph, problems: Iterable[Problem], results: Sequence[CheckResult]) -> list[str]:
    """A line for each used cluster that may have the cause of one of these problems, and did not tell."""
    checked = {result.subject.partition("/")[0] for result in results}
    unknown = {(r.subject.partition("/")[0], r.code): r for r in results if r.severity is Severity.UNKNOWN}
    notes: dict[tuple[str, str], str] = {}
    for problem in (p for p in problems if not causes.of(p)):
        for cluster, code in sorted(causes.sought_elsewhere(problem)):
            if result := unknown.get((cluster, code)):
                what = f"{result.subject} has no answer to {code} ({result.summary})"
            elif cluster not in checked:
                what = "nothing of that was checked"
            else:
                continue
            notes.setdefault((problem.cluster, cluster), f"{problem.cluster} uses {cluster}, and {what}")
    return [f"{note}: the cause may be there" for note in notes.values()]
