"""Dependencies between clusters (`uses` in the inventory)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from bdops.checks.model import CheckResult, Severity
from bdops.diagnosis.causes import CauseGraph, Problem


def used_by(clusters: Iterable[str], uses: Mapping[str, Sequence[str]]) -> list[str]:
    """Return the other clusters that these depend on, directly or not."""
    names = list(clusters)
    given = len(names)
    for cluster in names:
        names += [name for name in dict.fromkeys(uses.get(cluster, ())) if name not in names]
    return names[given:]


def unread_notes(graph: CauseGraph, problems: Iterable[Problem], results: Sequence[CheckResult]) -> list[str]:
    """Return a note for each used cluster that could not be checked and may hold the cause of a problem."""
    checked = {result.subject.partition("/")[0] for result in results}
    unknown = {
        (result.subject.partition("/")[0], result.code): result
        for result in results
        if result.severity is Severity.UNKNOWN
    }
    notes: dict[tuple[str, str], str] = {}
    for problem in (problem for problem in problems if not graph.of(problem)):
        for cluster, code in sorted(graph.sought_elsewhere(problem)):
            if result := unknown.get((cluster, code)):
                reason = f"{code} of {result.subject} could not run ({result.summary})"
            elif cluster not in checked:
                reason = "that cluster was not checked"
            else:
                continue
            notes.setdefault((problem.cluster, cluster), f"{problem.cluster} uses {cluster}, and {reason}")
    return [f"{note}. The cause may be there." for note in notes.values()]
