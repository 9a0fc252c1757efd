"""Checks that are the same for several components. The component supplies the measurements."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from bdops.checks.model import Finding, Severity, Threshold, Verdict
from bdops.core.units import format_list


@dataclass(frozen=True, slots=True)
class Usage:
    """How much of a limited resource one instance uses. `metric` names the percentage in the result."""

    instance: str
    used: float
    limit: float
    metric: str

    @property
    def percent(self) -> float:
        return 100 * self.used / self.limit


def usage_verdict(
    usages: Sequence[Usage],
    threshold: Threshold,
    noun: str,
    *,
    unknown: Sequence[Finding] = (),
    format_limit: Callable[[float], str] = "{:.0f}".format,
) -> Verdict:
    """Evaluate each instance's usage, in percent of its limit. `unknown` has the instances without a measurement."""
    findings = [
        Finding(
            usage.instance,
            severity,
            f"{noun} usage is {usage.percent:.0f}% of {format_limit(usage.limit)}",
            (usage.instance,),
        )
        for usage in usages
        if (severity := threshold.severity(usage.percent)) is not Severity.OK
    ]
    metrics = tuple(threshold.metric(round(usage.percent, 1), usage.metric) for usage in usages)
    if findings:
        summary = f"{noun} usage is high on {format_list(finding.object for finding in findings)}"
    elif unknown or not usages:
        summary = f"{noun} usage is unknown on {format_list(finding.object for finding in unknown) or 'all servers'}"
    else:
        summary = f"{noun} usage is at most {max(usage.percent for usage in usages):.0f}%"
    return Verdict(summary, (*findings, *unknown), metrics)
