"""One run of checks with its diagnosis. `check`, `why`, `watch` and the HTML report all show this diagnosis."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cached_property

from bdops.checks.common_cause import Cause, Place, common_cause
from bdops.checks.model import CheckResult, Severity, worst
from bdops.checks.outage import Outage
from bdops.checks.planned_work import PlannedWork
from bdops.diagnosis.causes import Causation, CauseGraph, find_problems
from bdops.diagnosis.changes import Series
from bdops.diagnosis.incidents import Incident, group_incidents

ReadHistory = Callable[[Collection[str]], Sequence[Series]]
"""Returns the recorded results of some subjects. They show when each finding began."""


@dataclass(frozen=True)
class Survey:
    """Check results in the order in which they were run. The diagnosis is computed on first use.

    `places` locates each selected instance, `uses` lists by cluster the other clusters that it depends on, and
    `outages` has the subjects of which no server responds. `planned_work` is what running jobs were seen doing.
    """

    results: tuple[CheckResult, ...]
    taken_at: datetime
    places: Mapping[str, Place] = field(default_factory=dict)
    causation: Causation = field(default_factory=Causation)
    uses: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    outages: Mapping[str, Outage] = field(default_factory=dict)
    read_history: ReadHistory | None = None
    planned_work: tuple[PlannedWork, ...] = ()

    @cached_property
    def severity(self) -> Severity:
        """The worst severity. A run without any check is UNKNOWN."""
        return worst(result.severity for result in self.results) if self.results else Severity.UNKNOWN

    @cached_property
    def graph(self) -> CauseGraph:
        failing = {result.subject for result in self.results if result.severity is not Severity.OK}
        history = self.read_history(failing) if self.read_history and failing else ()
        subjects = {result.subject for result in self.results}
        return CauseGraph(find_problems(self.results, history), self.causation, self.uses, subjects)

    @cached_property
    def incidents(self) -> tuple[Incident, ...]:
        """The problems grouped by root cause, the worst first."""
        return group_incidents(self.results, self.graph, self.causation, self.outages)

    @cached_property
    def cause(self) -> Cause | None:
        """The instance, host or rack behind the worst incident. Findings of other incidents cannot change it."""
        if not self.incidents:
            return None
        parts = self.incidents[0].parts
        cause = common_cause([replace(part.result, objects=part.findings) for part in parts], self.places)
        findings = (finding for result in self.results for finding in result.objects)
        return cause and replace(cause, of=sum(bool(f.blames) and f.severity is not Severity.OK for f in findings))

    @property
    def nothing_responds(self) -> bool:
        """Whether several systems were checked and none responds. The cause is then likely on this machine's side."""
        others = (r for r in self.results if r.subject not in self.outages and not r.subject.endswith("/host"))
        return len(self.outages) > 1 and all(result.severity is not Severity.OK for result in others)
