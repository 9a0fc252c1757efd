"""Selects the endpoints that `bdops doctor connect` tests: SSH on each host, and each server's ports."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from bdops.cli.session import Session

if TYPE_CHECKING:
    from bdops.collect.probes import ProbeTarget
    from bdops.core.model import Host, Instance
    from bdops.plugin.endpoints import Endpoint, ProbeResult, Signature
    from bdops.transport.ssh.pool import SshPool


def probe_selection(session: Session, selector: str | None) -> list[ProbeResult]:
    """Probe the endpoints of the selected servers and their hosts. Raises UsageError."""
    from bdops.collect.probes import probe_all
    from bdops.inventory.selectors import select_cluster_hosts
    from bdops.plugin.endpoints import ProbeResult
    from bdops.transport.ssh.pool import SshPool, queue_time_s

    inventory = session.inventory()
    hosts = select_cluster_hosts(inventory, selector, cluster=session.cluster)
    without_ssh = [
        ProbeResult(subject=f"{c}/host", server=h.name, door="SSH", state="none") for c, h in hosts if h.ssh.none
    ]
    with_ssh = [(c, h) for c, h in hosts if not h.ssh.none]
    waiting_s = queue_time_s(len(with_ssh), session.timeout_s)
    with SshPool(h for c in inventory.clusters for h in c.hosts) as pool:
        # SSH goes last, because its connections queue and would delay the others.
        targets = [*_servers(session, selector), *_hosts(with_ssh, pool, waiting_s)]
        results = probe_all(targets, all_signatures(), timeout_s=session.timeout_s, waiting_s=waiting_s)
    ssh = len(targets) - len(with_ssh)
    return sorted([*without_ssh, *results[ssh:], *results[:ssh]], key=lambda v: v.subject.partition("/")[0])


def all_signatures() -> list[Signature]:
    """Return the signatures that identify each system's ports."""
    from bdops.registry import COMPONENTS, component

    return [
        signature
        for name in COMPONENTS
        if (endpoints := component(name).endpoints)
        for signature in endpoints.signatures
    ]


def _hosts(hosts: list[tuple[str, Host]], pool: SshPool, waiting_s: float) -> Iterator[ProbeTarget]:
    from bdops.collect.probes import ProbeTarget, ssh_endpoint

    for cluster, host in hosts:
        yield ProbeTarget(f"{cluster}/host", host.name, ssh_endpoint(host, pool, waiting_s=waiting_s))


def _servers(session: Session, selector: str | None) -> Iterator[ProbeTarget]:
    """Yield the selected servers' endpoints. A shared endpoint appears once."""
    from bdops.collect.probes import ProbeTarget

    for selection in session.selections(None, selector):
        shared = set()
        for instance in selection.deployment.instances:
            if instance.name not in selection.names:
                continue
            subject, server = selection.deployment.name, instance.name.split("/", 2)[2]
            for endpoint in instance_endpoints(instance):
                if not endpoint.shared:
                    yield ProbeTarget(subject, server, endpoint)
                elif (key := (endpoint.name, endpoint.address, endpoint.port, endpoint.login)) not in shared:
                    shared.add(key)
                    yield ProbeTarget(subject, "", endpoint)


def instance_endpoints(instance: Instance) -> list[Endpoint]:
    """Return an instance's endpoints as its component defines them, or else the ports of its roles."""
    from bdops.collect.probes import port_endpoints
    from bdops.registry import component, settings

    if own := component(instance.component).endpoints:
        return list(own.of(instance))
    keys = {key for role in settings(instance.component).roles if role.name in instance.roles for key in role.ports}
    return port_endpoints({key: getattr(instance.settings, key) for key in sorted(keys)}, instance.host.address)
