"""Suppresses the alerts that a running job is expected to cause, until its deadline."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Any

from bdops.checks.engine import mute_findings
from bdops.checks.model import CheckResult, Finding, MutedFinding, Severity


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedWork:
    """The instances that a job has stopped, the hosts that it may reboot, and the settings that it has overridden.

    `until` is the job's deadline for them. `removed` is an instance that the job has drained and stopped: it explains
    its own absence, but no consequences.
    """

    job: str
    by: str
    until: datetime
    cluster: str = ""
    instances: frozenset[str] = frozenset()
    hosts: frozenset[str] = frozenset()
    settings: frozenset[str] = frozenset()
    removed: str | None = None

    @property
    def reason(self) -> str:
        return f"planned: job {self.job} by {self.by}"

    @property
    def names(self) -> frozenset[str]:
        return self.instances | self.hosts | self.settings

    def explains(self, subject: str, finding: Finding) -> bool:
        """Whether a finding about `subject`, such as `prod/kafka`, concerns only this work."""
        if self.removed:
            return finding.blames == (self.removed,) and finding.object in (self.removed, self.removed.split("/")[-1])
        if finding.blames and all(name in self.instances or name in self.hosts for name in finding.blames):
            return True
        return self.cluster == subject.partition("/")[0] and finding.object.rpartition(" ")[2] in self.settings

    def as_json(self) -> dict[str, Any]:
        """Return the form in which a lease stores the work."""
        names = {key: sorted(getattr(self, key)) for key in _SETS}
        return {"job": self.job, "by": self.by, "until": self.until.isoformat(), "cluster": self.cluster, **names}

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> PlannedWork:
        """Parse the output of `as_json`, ignoring unknown keys. Raises KeyError, TypeError or ValueError."""
        until = datetime.fromisoformat(data["until"])
        if until.tzinfo is None:
            raise ValueError("the deadline has no time zone")
        names: dict[str, Any] = {key: frozenset(map(str, data[key])) for key in _SETS}
        return cls(job=str(data["job"]), by=str(data["by"]), until=until, cluster=str(data["cluster"]), **names)


_SETS = ("instances", "hosts", "settings")


def mute_planned_work(
    results: Iterable[CheckResult], jobs: Iterable[PlannedWork], now: datetime, never: Collection[str] = ()
) -> tuple[CheckResult, ...]:
    """Mute the findings that running jobs explain, as a mute in the inventory would.

    The critical findings of the checks and cause IDs in `never` are never muted, whoever has caused them.
    """
    current = [job for job in jobs if now < job.until]

    def planned(result: CheckResult, finding: Finding) -> MutedFinding | None:
        if finding.severity is Severity.CRITICAL and (result.code in never or finding.cause in never):
            return None
        job = next((j for j in current if j.explains(result.subject, finding)), None)
        return MutedFinding(finding=finding, reason=job.reason, until=job.until) if job else None

    return tuple(mute_findings(result, partial(planned, result)) for result in results) if current else tuple(results)
