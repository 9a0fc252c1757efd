"""The endpoints of HDFS servers that `bdops doctor connect` probes."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.client.servers import DataNodeServer, FailoverController, JournalServer
from bdops.components.hdfs.settings import SETTINGS, Settings
from bdops.core.model import Instance
from bdops.errors import NotAuthorised, Unreachable
from bdops.plugin.endpoints import Endpoint, Endpoints
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.http import OLDER_PORTS
from bdops.transport.hadoop.rpc import Connection, RemoteError
from bdops.transport.kerberos.login import kdc_endpoint

SERVICES = {"namenode": "NameNode", "datanode": "DataNode", "journalnode": "JournalNode"}
"""These roles have a web server. The values are their JMX service names."""
SIGNATURES = (connections.RPC_SIGN, *map(connections.web_sign, SERVICES.values()))


def instance_endpoints(instance: Instance) -> Sequence[Endpoint]:
    """Return the instance's RPC port, its web server, and the KDC."""
    s: Settings = instance.settings
    (role,) = instance.roles
    endpoints = [_rpc(instance, role)]
    if role in SERVICES:
        endpoints.append(_web(instance, role))
    return [*endpoints, kdc_endpoint(s.kerberos)] if s.security == "kerberos" else endpoints


def _status(connection: Connection) -> str:
    return NameNode(connection).service_status().state


def _version(connection: Connection) -> str:
    return f"Hadoop {DataNodeServer(connection).info().version}"


def _probe_versions(server: Callable[[Connection], FailoverController | JournalServer], connection: Connection) -> str:
    try:
        if not server(connection).versions():
            raise _another_server(connection)
    except NotAuthorised as e:
        # With Kerberos, some servers accept calls only from other servers. Login errors have their own codes.
        if e.code != NotAuthorised.default_code:
            raise
        return "responds, but accepts calls only from other servers"
    return "responds"


def _another_server(connection: Connection) -> Unreachable:
    return Unreachable(
        "this is the RPC port of another Hadoop server",
        where=connection.where,
        hint="The default ports are 8020 (NameNode), 8019 (ZKFC), 9867 (DataNode) and 8485 (JournalNode).",
    )


RPC_PROBES: dict[str, Callable[[Connection], str]] = {
    "namenode": _status,
    "datanode": _version,
    "zkfc": partial(_probe_versions, FailoverController),
    "journalnode": partial(_probe_versions, JournalServer),
}


def _rpc(instance: Instance, role: str) -> Endpoint:
    s: Settings = instance.settings
    key = "ipc_port" if role == "datanode" else "rpc_port"
    port: int = getattr(s, key)
    usual = {"datanode": (9867, 50020)}.get(role) or (_default(role, key),)

    def probe(timeout_s: float) -> str:
        with connections.rpc(instance, port, timeout_s=timeout_s) as connection:
            try:
                return RPC_PROBES[role](connection)
            except RemoteError as e:
                if "nknown protocol" in e.text:
                    raise _another_server(connection) from None
                return f"responds: {e.message}"  # An exception shows that the login succeeded.

    return Endpoint(
        name="RPC",
        probe=probe,
        address=instance.host.address,
        port=port,
        port_key=key,
        usual_ports=usual,
        system=connections.RPC_SIGN.system,
        login=connections.describe_login(s),
        suggest_fix=connections.suggest_security_setting,
    )


def _default(role: str, key: str) -> int:
    return next(int(r.defaults[key]) for r in SETTINGS.roles if r.name == role)


def _web(instance: Instance, role: str) -> Endpoint:
    s: Settings = instance.settings
    usual = _default(role, "http_port")

    def probe(timeout_s: float) -> str:
        with connections.web(instance, timeout_s=timeout_s) as web:
            name = "JvmMetrics" if role == "journalnode" else f"{SERVICES[role]}Info"
            bean, _ = web.bean(f"Hadoop:service={SERVICES[role]},name={name}")
            version = bean.get("SoftwareVersion") or bean.get("Version")
            return f"Hadoop {str(version).partition(',')[0]}" if version else "responds"

    return Endpoint(
        name="HTTP",
        probe=probe,
        address=instance.host.address,
        port=s.http_port,
        port_key="http_port",
        usual_ports=(usual, usual + 1, *(OLDER_PORTS[p] for p in (usual, usual + 1) if p in OLDER_PORTS)),
        system=connections.web_sign(SERVICES[role]).system,
        is_http=True,
        login=connections.describe_login(s),
        tls=s.web_tls,
        without_tls="tls: null" if s.tls else "http_scheme: http",
    )


ENDPOINTS = Endpoints(of=instance_endpoints, signatures=SIGNATURES)
