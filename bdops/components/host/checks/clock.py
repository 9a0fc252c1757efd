"""HOST_CLOCK_SKEW: how far each host's clock is from the others."""

from __future__ import annotations

from collections.abc import Mapping
from statistics import median

from bdops.checks.model import Finding, Limits, Severity, Threshold, Verdict
from bdops.components.host.checks.common import blame, object_names, reached_hosts, worst_findings
from bdops.components.host.state import HostState, ObservedHost
from bdops.core.units import format_duration, plural

_MAJORITY_HOSTS = 3


def check_clock_skew(state: HostState, limits: Limits) -> Verdict:
    threshold = limits["clock_skew"]
    hosts = reached_hosts(state)
    offsets = {host: host.clock_offset_s for host in hosts if host.clock_offset_s is not None}
    findings = [
        Finding(host.name, Severity.UNKNOWN, "`date` returned no time", blame(state, host))
        for host in hosts
        if host not in offsets
    ]
    if not offsets:
        return Verdict("no host reported its time", tuple(findings), severity=Severity.UNKNOWN)
    reference_s = _reference_offset_s(offsets)
    skews = {host: _skew_s(offset_s - reference_s, host.clock_error_s or 0.0) for host, offset_s in offsets.items()}
    for host, skew_s in skews.items():
        if (severity := threshold.severity(skew_s)) is not Severity.OK:
            side = "ahead of" if offsets[host] > reference_s else "behind"
            detail = f"the clock is {format_duration(skew_s)} {side} the other hosts"
            findings.append(Finding(host.name, severity, detail, blame(state, host)))
    findings += _local_clock_findings(offsets, reference_s, threshold)
    largest_s = max(skews.values())
    return Verdict(_summary(findings, largest_s, len(offsets)), tuple(findings), (threshold.metric(largest_s),))


def _reference_offset_s(offsets: Mapping[ObservedHost, float]) -> float:
    """Return the median offset. With fewer than three hosts, this machine's clock breaks the tie."""
    return median([*offsets.values(), *([0.0] if len(offsets) < _MAJORITY_HOSTS else [])])


def _skew_s(difference_s: float, uncertainty_s: float) -> float:
    return max(0.0, abs(difference_s) - uncertainty_s)


def _local_clock_findings(
    offsets: Mapping[ObservedHost, float], reference_s: float, threshold: Threshold
) -> list[Finding]:
    skew_s = _skew_s(reference_s, median(host.clock_error_s or 0.0 for host in offsets))
    if threshold.severity(skew_s) is Severity.OK:
        return []
    side = "behind" if reference_s > 0 else "ahead of"
    return [Finding("this machine", Severity.WARNING, f"the clock is {format_duration(skew_s)} {side} the hosts")]


def _summary(findings: list[Finding], largest_s: float, hosts: int) -> str:
    if not (bad := worst_findings(findings)):
        return f"the clocks of {plural(hosts, 'host')} are within {format_duration(largest_s)} of their median"
    problem = "the time is unknown" if bad[0].severity is Severity.UNKNOWN else "the clock is wrong"
    return f"{problem} on {object_names(bad)}"
