"""HOST_PRESSURE: whether processes wait for CPU, disk or memory."""

from __future__ import annotations

from bdops.checks.model import Finding, Limits, Severity, Verdict
from bdops.components.host.checks.common import blame, object_names, reached_hosts
from bdops.components.host.state import HostState, ObservedHost
from bdops.core.units import plural

_RESOURCES = {"cpu_waits": "CPU", "io_waits": "disk", "memory_waits": "memory"}


def check_pressure(state: HostState, limits: Limits) -> Verdict | None:
    hosts = [host for host in reached_hosts(state) if host.load is not None]
    if not hosts:
        return None
    findings = tuple(
        Finding(host.name, Severity.WARNING, detail, blame(state, host))
        for host in hosts
        if (detail := _overload(host, limits))
    )
    if findings:
        return Verdict(f"overloaded: {object_names(findings)}", findings)
    return Verdict(f"no overload on {plural(len(hosts), 'host')}")


def _overload(host: ObservedHost, limits: Limits) -> str | None:
    """Describe the overload of a host. The load average counts only if the kernel has no pressure statistics."""
    percents = {name: percent for name in _RESOURCES if (percent := getattr(host, name)) is not None}
    waits = [
        f"for {_RESOURCES[name]} {percent:.0f}%"
        for name, percent in percents.items()
        if limits[name].severity(percent) is not Severity.OK
    ]
    if waits:
        return f"processes waited {' and '.join(waits)} of the last five minutes"
    if not percents and limits["load"].severity(host.load or 0) is not Severity.OK:
        return f"the load average is {host.load:.0f} per CPU"
    return None
