"""Helpers that the host checks share."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.checks.model import Finding, Severity, Verdict, worst
from bdops.components.host.state import HostState, ObservedHost
from bdops.core.units import format_list

NO_HOST_READ = Verdict("no host could be read", severity=Severity.UNKNOWN)


def all_hosts(state: HostState) -> tuple[ObservedHost, ...]:
    """Return the observed hosts, and a host with an error for each expected one that the state lacks."""
    observed = state.hosts or ()
    names = {host.name for host in observed}
    absent = (host.name for host in state.expected or () if host.name not in names)
    return (*observed, *(ObservedHost(name=name, error="not in the state", error_code="SSH_SHELL") for name in absent))


def reached_hosts(state: HostState) -> tuple[ObservedHost, ...]:
    return tuple(host for host in all_hosts(state) if host.error is None)


def blame(state: HostState, host: ObservedHost) -> tuple[str, ...]:
    return (f"{state.cluster}/{host.name}",)


def worst_findings(findings: Sequence[Finding]) -> list[Finding]:
    severity = worst(finding.severity for finding in findings)
    return [finding for finding in findings if finding.severity is severity]


def object_names(findings: Sequence[Finding]) -> str:
    return format_list(dict.fromkeys(finding.object for finding in findings), 3)
