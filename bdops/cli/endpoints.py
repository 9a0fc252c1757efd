"""Which doors `bdops doctor connect` goes to: SSH of each host, and the ports of each server."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from bdops.cli.session import Session

if TYPE_CHECKING:
    from bdops.collect.probes import ProbeTarget
    from bdops.core.model import Host, Instance
    from bdops.plugin.endpoints import Endpoint, ProbeResult, Signature
    from bdops.transport.ssh.pool import SshPool


def visits(session: Session, selector: str | None) -> list[ProbeResult]:
    """What came of each door of the servers that a selector names, and of their hosts. Raises UsageError."""
    from bdops.collect.probes import probe_all
    from bdops.inventory.selectors import select_cluster_hosts
    from bdops.plugin.endpoints import ProbeResult
    from bdops.transport.ssh.pool import SshPool, queue_time_s

    inventory = session.inventory()
    hosts = select_cluster_hosts(inventory, selector, cluster=session.cluster)
    closed = [ProbeResult(subject=f"{c}/host", server=h.name, door="SSH", state="none") for c, h in hosts if h.ssh.none]
    open_ones = [(c, h) for c, h in hosts if not h.ssh.none]
    waiting_s = queue_time_s(len(open_ones), session.timeout_s)
    with SshPool(h for c in inventory.clusters for h in c.hosts) as pool:
        # Those of SSH come last: they take turns, and hold nobody up there.
        callers = [*_servers(session, selector), *_hosts(open_ones, pool, waiting_s)]
        found = probe_all(callers, signs(), timeout_s=session.timeout_s, waiting_s=waiting_s)
    ssh = len(callers) - len(open_ones)
    return sorted([*closed, *found[ssh:], *found[:ssh]], key=lambda v: v.subject.partition("/")[0])


def signs() -> list[Signature]:
    """By which the ports of all systems are known."""
    from bdops.registry import COMPONENTS, component

    return [sign for name in COMPONENTS if (doors := component(name).endpoints) for sign in doors.signatures]


def _hosts(hosts: list[tuple[str, Host]], pool: SshPool, waiting_s: float) -> Iterator[ProbeTarget]:
    from bdops.collect.probes import ProbeTarget, ssh_endpoint

    for cluster, host in hosts:
        yield ProbeTarget(f"{cluster}/host", host.name, ssh_endpoint(host, pool, waiting_s=waiting_s))


def _servers(session: Session, selector: str | None) -> Iterator[ProbeTarget]:
    """The doors of the selected servers; one that they share comes once."""
    from bdops.collect.probes import ProbeTarget

    for selection in session.selections(None, selector):
        shared = set()
        for instance in selection.deployment.instances:
            if instance.name not in selection.names:
                continue
            subject, server = selection.deployment.name, instance.name.split("/", 2)[2]
            for door in doors_of(instance):
                if not door.shared:
                    yield ProbeTarget(subject, server, door)
                elif (key := (door.name, door.address, door.port, door.login)) not in shared:
                    shared.add(key)
                    yield ProbeTarget(subject, "", door)


def doors_of(instance: Instance) -> list[Endpoint]:
    """As the component tells them, else the ports of its roles."""
    from bdops.collect.probes import port_endpoints
    from bdops.registry import component, settings

    if own := component(instance.component).endpoints:
        return list(own.of(instance))
    keys = {key for role in settings(instance.component).roles if role.name in instance.roles for key in role.ports}
    return port_endpoints({key: getattr(instance.settings, key) for key in sorted(keys)}, instance.host.address)
