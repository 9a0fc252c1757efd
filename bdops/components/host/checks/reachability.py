"""HOST_REACHABLE: whether bdops can log in to each host."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Finding, Limits, Metric, Severity, Verdict
from bdops.components.host.checks.common import all_hosts, blame, object_names, worst_findings
from bdops.components.host.state import HostState, ObservedHost
from bdops.core.units import plural

_INCONCLUSIVE = {"SSH_AUTH", "SSH_NO_NAME", "HOST_KEY_UNKNOWN", "SSH_SHELL", "SSH_NOT_ASKED", "CONFIG_INVALID"}
"""Errors that do not show whether the host is healthy."""
_NO_RESPONSE = {"SSH_TIMEOUT", "SSH_NO_ROUTE", "SSH_NOT_ASKED"}
_MANY_HOSTS = 3
"""This many hosts are unlikely to be down at once."""


def check_reachable(state: HostState, limits: Limits) -> Verdict:
    hosts = all_hosts(state)
    findings = tuple(
        Finding(host.name, _severity(host), host.error, blame(state, host)) for host in hosts if host.error is not None
    )
    reached = len(hosts) - len(findings)
    summary = f"{reached} of {plural(len(hosts), 'host')} reached by SSH"
    if failed := worst_findings(findings):
        summary = f"SSH fails on {len(failed)} of {plural(len(hosts), 'host')}: {object_names(failed)}"
    return Verdict(summary, findings, (Metric("hosts_reached", reached),), advice=[_diagnose(hosts)])


def _severity(host: ObservedHost) -> Severity:
    return Severity.UNKNOWN if host.error_code in _INCONCLUSIVE else Severity.CRITICAL


def _diagnose(hosts: Sequence[ObservedHost]) -> Advice | Hint | None:
    if len(hosts) >= _MANY_HOSTS and all(host.error_code in _NO_RESPONSE for host in hosts):
        return Advice("host.reachable.none_responds")
    return next((Hint("host.reachable.ssh_error", host.hint) for host in hosts if host.error and host.hint), None)
