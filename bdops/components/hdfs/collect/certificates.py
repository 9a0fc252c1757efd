"""Read the certificate of each HTTPS listener of a nameservice, with a handshake."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial

from bdops.checks.expiry import ListenerCertificate
from bdops.collect.parallel import read_all
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.state import HdfsState
from bdops.core.model import Deployment
from bdops.core.server_settings import UNSET, Setting
from bdops.server_settings.collect import AT_ONCE
from bdops.transport.port_probe import listener_certificate

HANDSHAKE_S = 2.0
HTTPS_ADDRESSES = {
    "namenode": ("dfs.namenode.https-address", 9871),
    "journalnode": ("dfs.journalnode.https-address", 8481),
    "datanode": ("dfs.datanode.https.address", 9865),
}
"""The key of each role's HTTPS address, and its default port."""


def https_port(role: str, settings: Mapping[str, Setting]) -> int | None:
    """Return the HTTPS port that a server has beside its HTTP port, if it has one."""
    if (settings.get("dfs.http.policy", UNSET).value or "").upper() != "HTTP_AND_HTTPS":
        return None
    key, default = HTTPS_ADDRESSES[role]
    port = (settings.get(key, UNSET).value or "").rpartition(":")[2]
    return int(port) if port.isdigit() else default


def https_listeners(deployment: Deployment, state: HdfsState) -> Iterator[tuple[str, str, int]]:
    """Yield the name, address and port of each listener, except those of servers that are known not to respond.

    A DataNode whose settings were not read is taken to have the port of the others.
    """
    view = HdfsView(state)
    roles = {i.name: role for i in deployment.instances for role in i.roles if role in HTTPS_ADDRESSES}
    servers = (server for server in state.server_settings or () if server.error is None and server.name in roles)
    ports = {server.name: https_port(roles[server.name], server.settings) for server in servers}
    usual = {roles[name]: port for name, port in ports.items() if port}
    for instance in deployment.instances:
        if instance.name in roles and view.availability(instance.name) not in ("down", "silent"):
            second = ports.get(instance.name, usual.get(roles[instance.name]))
            if port := instance.settings.http_port if instance.settings.web_tls else second:
                yield instance.name, instance.host.address, port
    for router in deployment.settings.routers if deployment.settings.web_tls else ():
        host, _, port_text = router.rpartition(":")
        if port_text.isdigit():
            yield router, host, int(port_text)


def read_certificates(deployment: Deployment, state: HdfsState, *, timeout_s: float) -> tuple[ListenerCertificate, ...]:
    """Return the certificates of the listeners that complete a handshake in time."""
    tls, handshake_s = deployment.settings.web_tls, min(timeout_s, HANDSHAKE_S)
    tasks = {
        name: partial(listener_certificate, name, "", address, port, tls, timeout_s=handshake_s)
        for name, address, port in https_listeners(deployment, state)
    }
    certificates = read_all(tasks, timeout_s=timeout_s, at_once=AT_ONCE).values
    return tuple(certificates[name] for name in tasks if name in certificates)
