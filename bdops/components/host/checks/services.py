"""HOST_SERVICE: whether each instance's service manager and its API agree that it is running."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Finding, Limits, Metric, Severity, Verdict
from bdops.components.host.checks.common import NO_HOST_READ, object_names, reached_hosts, worst_findings
from bdops.components.host.state import HostService, HostState
from bdops.core.units import plural

NOT_SERVING = "host.service.not_serving"
"""The process is running but does not serve. Only the checks of its own system can say why."""
STOPPED = "host.service.stopped"
ABSENT = "host.service.absent"
IN_TRANSITION = "host.service.in_transition"
UNMANAGED = "host.service.unmanaged"
STATUS_UNKNOWN = "host.service.status_unknown"
API_UNKNOWN = "host.service.api_unknown"

_HEADLINES = {
    NOT_SERVING: "running but not serving",
    STOPPED: "not running",
    ABSENT: "unknown to the service manager",
    IN_TRANSITION: "starting or stopping",
    UNMANAGED: "running outside the service manager",
    STATUS_UNKNOWN: "in an unknown state",
    API_UNKNOWN: "running, with an unknown API status",
}


def check_services(state: HostState, limits: Limits) -> Verdict:
    hosts = reached_hosts(state)
    services = [service for host in hosts for service in host.services or ()]
    if not services:
        return Verdict("the inventory names no services") if hosts else NO_HOST_READ
    serving = state.serving or {}
    findings = tuple(filter(None, (evaluate_service(service, serving.get(service.instance)) for service in services)))
    running = sum(service.state == "running" for service in services)
    metrics = (Metric("services_running", running),)
    return Verdict(_summary(findings, len(services)), findings, metrics, advice=[_diagnose(findings)])


def evaluate_service(service: HostService, serving: bool | None) -> Finding | None:
    """Compare the service manager's state with the API's. `serving` is None if the latter is unknown."""
    if service.state == "running" and serving:
        return None
    severity, cause, detail = _classify(service, serving)
    name = service.instance.partition("/")[2] or service.instance
    return Finding(name, severity, detail, (service.instance,), cause=cause)


def _classify(service: HostService, serving: bool | None) -> tuple[Severity, str, str]:
    status = f"the service manager says: {service.detail or service.state}"
    if service.state == "unknown":
        return Severity.UNKNOWN, STATUS_UNKNOWN, status
    if service.state == "absent":
        return Severity.CRITICAL, ABSENT, service.detail or "the service manager does not know this service"
    if service.state in ("starting", "stopping"):
        return Severity.WARNING, IN_TRANSITION, status
    if service.state == "running" and serving is None:
        return Severity.UNKNOWN, API_UNKNOWN, f"{status}; the status of its API is unknown"
    if service.state == "running":
        return Severity.CRITICAL, NOT_SERVING, f"{status}, but its API does not serve"
    if serving:
        return Severity.WARNING, UNMANAGED, f"{status}, but its API serves"
    return Severity.CRITICAL, STOPPED, status


def _summary(findings: Sequence[Finding], total: int) -> str:
    if not (bad := worst_findings(findings)):
        return f"{total} of {plural(total, 'service')} running"
    cause = bad[0].cause or STATUS_UNKNOWN
    same = [finding for finding in bad if finding.cause == cause]
    verb = "is" if len(same) == 1 else "are"
    return f"{len(same)} of {plural(total, 'service')} {verb} {_HEADLINES[cause]}: {object_names(same)}"


def _diagnose(findings: Sequence[Finding]) -> Advice | None:
    if any(finding.cause == STATUS_UNKNOWN for finding in worst_findings(findings)):
        return Advice("host.service.status_unknown")
    if {finding.cause for finding in findings} == {UNMANAGED}:
        return Advice("host.service.unmanaged")
    # The details quote the `Result` property of systemd.
    details = " ".join(finding.detail for finding in findings)
    if "result oom-kill" in details:
        return Advice("host.service.oom_killed")
    if "result start-limit-hit" in details:
        return Advice("host.service.start_limit_hit")
    return Advice("host.service.resources") if "result resources" in details else None
