"""Suppresses the alerts that a running job is expected to cause, until its deadline."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from bdops.checks.engine import mute_findings
from bdops.checks.model import CheckResult, Finding, MutedFinding


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedWork:
    """The instances that a job is restarting, and the names of the settings that it has overridden.

    `until` is the job's deadline for them. `removed` is an instance that the job has drained and stopped: it explains
    its own absence, but no consequences.
    """

    job: str
    by: str
    until: datetime
    instances: frozenset[str] = frozenset()
    settings: frozenset[str] = frozenset()
    removed: str | None = None

    @property
    def reason(self) -> str:
        return f"planned: job {self.job} by {self.by}"

    def explains(self, finding: Finding) -> bool:
        """Whether a finding concerns only this work."""
        if self.removed:
            return finding.blames == (self.removed,) and finding.object in (self.removed, self.removed.split("/")[-1])
        if finding.blames and self.instances.issuperset(finding.blames):
            return True
        return finding.object.rpartition(" ")[2] in self.settings


def mute_planned_work(
    results: Iterable[CheckResult], jobs: Iterable[PlannedWork], now: datetime
) -> tuple[CheckResult, ...]:
    """Mute the findings that running jobs explain, as a mute in the inventory would."""
    current = [job for job in jobs if now < job.until]

    def planned(finding: Finding) -> MutedFinding | None:
        job = next((j for j in current if j.explains(finding)), None)
        return MutedFinding(finding=finding, reason=job.reason, until=job.until) if job else None

    return tuple(mute_findings(result, planned) for result in results) if current else tuple(results)
