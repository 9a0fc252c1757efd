"""Reads the certificate of each TLS listener of ZooKeeper's servers, with a handshake."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import partial

from bdops.checks.expiry import ListenerCertificate
from bdops.collect.parallel import read_all
from bdops.components.zk.settings import Settings
from bdops.components.zk.state import Server, ZkState
from bdops.core.model import Deployment
from bdops.transport.port_probe import listener_certificate

_HANDSHAKE_S = 2.0
_FRAGILE_ELECTION_PORT = re.compile(r"3\.[0-5]\.|$")
"""Before 3.6, connections from other programs can make a server stop listening on it (ZOOKEEPER-3320)."""


def tls_ports(settings: Settings, server: Server, values: Mapping[str, str | None]) -> dict[str, int]:
    """Return the ports that are known to use TLS, by listener. `values` are the server's settings."""
    ports: dict[str, object] = {
        "secure": values.get("secureClientPort"),
        "metrics": values.get("metricsProvider.httpsPort"),
    }
    if settings.tls or values.get("client.portUnification") == "true":
        ports["client"] = settings.client_port
        if ports["secure"] == str(settings.client_port):
            del ports["secure"]
    if settings.admin_tls or values.get("admin.portUnification") == "true":
        ports["admin"] = settings.admin_port
    # The AdminServer presents the quorum's certificate. The election port logs a warning for every handshake.
    has_quorum_tls = values.get("sslQuorum") == "true" and server.mode != "standalone"
    if has_quorum_tls and not ports.get("admin") and not _FRAGILE_ELECTION_PORT.match(server.version or ""):
        ports["quorum"] = settings.election_port
    return {listener: int(str(port)) for listener, port in ports.items() if str(port).isdigit()}


def read_certificates(deployment: Deployment, state: ZkState, *, timeout_s: float) -> tuple[ListenerCertificate, ...]:
    """Return the certificates of the listeners that complete a handshake. Servers that are down are skipped."""
    servers = {server.name: server for server in state.servers or () if server.serving is not False}
    running = {server.name: server.settings for server in state.server_settings or ()}
    # A file that has changed may name a port that does not use TLS yet.
    files = {file.name: file.entries for file in state.settings_files or () if not file.changed}
    timeout_s = min(timeout_s, _HANDSHAKE_S)
    tasks = {}
    for instance in (i for i in deployment.instances if i.name in servers and timeout_s > 0):
        name, address, tls = instance.name, instance.host.address, instance.settings.tls
        values = {**files.get(name, {}), **{key: setting.value for key, setting in running.get(name, {}).items()}}
        for listener, port in tls_ports(instance.settings, servers[name], values).items():
            read = partial(listener_certificate, name, listener, address, port, tls, timeout_s=timeout_s)
            tasks[f"{name}:{listener}"] = read
    certificates = read_all(tasks, timeout_s=timeout_s).values
    return tuple(certificates[name] for name in tasks if name in certificates)
