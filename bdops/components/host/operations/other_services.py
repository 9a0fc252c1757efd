"""What runs on a host and is not stopped by its maintenance: a reboot would kill it without a gate or a drain."""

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
RULES = {SHARED: "a server on the host would not be stopped: one of another cluster, or one that bdops only looks at"}


def bystanders(
    pool: SshPool, host: Host, stopped: Collection[str], everybody: Sequence[Instance], accepted: Collection[str]
) -> tuple[str, ...]:
    """Warnings for the plan. `stopped` are the instances that the job stops, `everybody` all of the inventory.

    Raises Refused (HOST_SHARED) for an instance at the host's address that may run and is not stopped.
    """
    there = [i for i in everybody if _one_machine(i.host, host)]
    asked = [i for i in there if _has_service(i)]
    told = {name: one for name, one in read_all_processes(pool, asked).items() if isinstance(one, ServiceProcess)}
    pids = {name: one.process.pid for name, one in told.items() if one.process}
    # The clusters of a federation have their DataNodes in common.
    ours = {pids[name] for name in stopped if name in pids}
    down = {name for name, one in told.items() if one.status.state in ("stopped", "failed", "absent")}
    others = [
        i.name
        for i in there
        if i.host.address == host.address and i.name not in (*stopped, *down) and pids.get(i.name) not in ours
    ]
    warnings = []
    if others:
        what = f"{format_list(others)} on {host.name} would not be drained or stopped before the command"
        if SHARED not in accepted:
            raise Refused(
                f"refused, nothing was changed: {what}",
                hint="stop that first, with the `stop` of its own system (Doris has none: ask `bdops doris can-stop`, "
                "and stop it by hand); if the command does it no harm: --accept-risk HOST_SHARED",
                code="HOST_SHARED",
            )
        warnings.append(f"WARNING: {what}")
    units = [i.service.unit or "" for i in there if i.service and i.service.manager == "systemd"]
    try:
        if unknown := unmanaged_processes(
            read_java_processes(pool, host, timeout_s=READ_TIMEOUT_S), set(pids.values()), units
        ):
            warnings.append(
                f"WARNING: {host.name} has {plural(len(unknown), 'Java process', 'Java processes')} that the inventory "
                f"does not know, and that bdops does not drain, stop or start: {_named(unknown)}"
            )
    except BdopsError as e:
        warnings.append(f"it is not known whether other Java processes run on {host.name}: {e.message}")
    return tuple(warnings)


def _named(javas: Sequence[JavaProcess]) -> str:
    """`HRegionServer of hbase (pid 4711)`, like ones together."""
    pids = defaultdict(list)
    for java in sorted(javas, key=lambda j: j.pid):
        pids[f"{java.name} of {java.user}"].append(str(java.pid))
    return format_list(f"{name} (pid {format_list(found, 3)})" for name, found in pids.items())


def _has_service(instance: Instance) -> bool:
    with suppress(ConfigError):
        return bool(service_of(instance))
    return False


def _one_machine(one: Host, other: Host) -> bool:
    """All loopback addresses are one machine, as those of a lab are."""
    is_local = all(is_ip(h.address) and ip_address(h.address).is_loopback for h in (one, other))
    return (one.address == other.address or is_local) and (one.ssh.port, one.ssh.jump) == (
        other.ssh.port,
        other.ssh.jump,
    )
