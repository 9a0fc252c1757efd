"""The sum of one run of checks."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime

from bdops.checks.common_cause import Cause, Place, common_cause
from bdops.checks.model import CheckResult, Severity, worst


@dataclass(frozen=True, slots=True, kw_only=True)
class Outage:
    """No server of a system answers. `errors` says why, by server; `codes` are the checks that say no more than so."""

    errors: Mapping[str, str]
    codes: tuple[str, ...]

    @classmethod
    def of(cls, errors: Mapping[str, str | None], *codes: str) -> Outage | None:
        """None unless there are servers, and each has a reason why it was not reached."""
        silent = {name: error for name, error in errors.items() if error}
        return cls(errors=silent, codes=codes) if silent and len(silent) == len(errors) else None


@dataclass(frozen=True, slots=True, kw_only=True)
class Survey:
    """The results of one run in the order of what was checked, the worst severity and the common cause."""

    results: tuple[CheckResult, ...]
    severity: Severity
    cause: Cause | None
    taken_at: datetime
    places: Mapping[str, Place] = field(default_factory=dict)
    """Where each instance is that was asked about."""
    uses: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """By cluster, the other clusters that it uses."""
    causes_elsewhere: tuple[str, ...] = ()
    """In words, the findings that have their cause in a cluster that theirs uses."""
    silent: Mapping[str, Outage] = field(default_factory=dict)
    """By subject, where several were asked and no system answers; else empty."""


def summarize_results(results: Iterable[CheckResult], where: Mapping[str, Place], taken_at: datetime) -> Survey:
    """Sum up results. `where` says on which host and rack each instance is.

    A run without any check is UNKNOWN: nothing was looked at.
    """
    found = tuple(results)
    return Survey(
        results=found,
        severity=worst(r.severity for r in found) if found else Severity.UNKNOWN,
        cause=common_cause(found, where),
        taken_at=taken_at,
        places=where,
    )
