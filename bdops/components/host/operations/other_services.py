"""Finds processes on a host that its maintenance does not stop, and that a reboot would kill without a drain."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Sequence
from contextlib import suppress
from ipaddress import ip_address

from bdops.core.model import Host, Instance, is_ip
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError, ConfigError, Refused
from bdops.transport.java_processes import JavaProcess, read_java_processes, unmanaged_processes
from bdops.transport.processes import ServiceProcess
from bdops.transport.services.actions import READ_TIMEOUT_S, read_all_processes, service_of
from bdops.transport.ssh.pool import SshPool

SHARED = "HOST_SHARED"
RULES = {
    SHARED: "a server on the host would not be stopped, because it is in another cluster or is read-only for bdops"
}


def check_other_services(
    pool: SshPool, host: Host, stopped: Collection[str], instances: Sequence[Instance], accepted: Collection[str]
) -> tuple[str, ...]:
    """Return warnings for the plan. `stopped` names the instances that the job stops, of all `instances`.

    Raises Refused (HOST_SHARED) if another instance at the host's address may be running.
    """
    local = [instance for instance in instances if _same_machine(instance.host, host)]
    results = read_all_processes(pool, list(filter(has_service, local)))
    services = {name: result for name, result in results.items() if isinstance(result, ServiceProcess)}
    pids = {name: service.process.pid for name, service in services.items() if service.process and service.process.pid}
    down = {name for name, service in services.items() if service.status.state in ("stopped", "failed", "absent")}
    candidates = [instance.name for instance in local if instance.host.address == host.address]
    others = _not_stopped([name for name in candidates if name not in down], stopped, pids)
    return (*_shared_host_warnings(host, others, accepted), *_java_warnings(pool, host, local, set(pids.values())))


def _not_stopped(running: Sequence[str], stopped: Collection[str], pids: dict[str, int]) -> list[str]:
    # The clusters of a federation share their DataNodes, so one process can be several instances.
    stopped_pids = {pids[name] for name in stopped if name in pids}
    return [name for name in running if name not in stopped and pids.get(name) not in stopped_pids]


def _shared_host_warnings(host: Host, others: Sequence[str], accepted: Collection[str]) -> list[str]:
    if not others:
        return []
    problem = f"{format_list(others)} on {host.name} would not be drained or stopped before the command"
    if SHARED not in accepted:
        raise Refused(
            f"refused, nothing was changed: {problem}",
            hint="Stop it first with its system's `stop` command (for Doris, by hand after `bdops doris can-stop`). "
            "If the command cannot harm it, add --accept-risk HOST_SHARED.",
            code="HOST_SHARED",
        )
    return [f"WARNING: {problem}"]


def _java_warnings(pool: SshPool, host: Host, instances: Sequence[Instance], pids: set[int]) -> list[str]:
    services = [instance.service for instance in instances if instance.service]
    units = [service.unit or "" for service in services if service.manager == "systemd"]
    try:
        unknown = unmanaged_processes(read_java_processes(pool, host, timeout_s=READ_TIMEOUT_S), pids, units)
    except BdopsError as e:
        return [f"it is not known whether other Java processes run on {host.name}: {e.message}"]
    if not unknown:
        return []
    count = plural(len(unknown), "Java process", "Java processes")
    warning = (
        f"WARNING: {host.name} has {count} that the inventory does not know, and that bdops does not drain, stop or "
        f"start: {_format_processes(unknown)}"
    )
    return [warning]


def _format_processes(processes: Sequence[JavaProcess]) -> str:
    """Return a list such as `HRegionServer of hbase (pid 4711)`, with equal processes grouped."""
    pids = defaultdict(list)
    for process in sorted(processes, key=lambda j: j.pid):
        pids[f"{process.name} of {process.user}"].append(str(process.pid))
    return format_list(f"{name} (pid {format_list(numbers, 3)})" for name, numbers in pids.items())


def has_service(instance: Instance) -> bool:
    with suppress(ConfigError):
        return bool(service_of(instance))
    return False


def _same_machine(first: Host, second: Host) -> bool:
    """Return whether two hosts are one machine. All loopback addresses are, as in a lab."""
    is_local = all(is_ip(host.address) and ip_address(host.address).is_loopback for host in (first, second))
    return (first.address == second.address or is_local) and (first.ssh.port, first.ssh.jump) == (
        second.ssh.port,
        second.ssh.jump,
    )
