"""The ports of HDFS' servers through which bdops goes in."""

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
"""Roles with a web server, as their beans name them."""
SIGNS = (connections.RPC_SIGN, *map(connections.web_sign, SERVICES.values()))


def ports(instance: Instance) -> Sequence[Endpoint]:
    """The RPC port of its role, the web server, and the KDC."""
    s: Settings = instance.settings
    (role,) = instance.roles
    found = [_rpc(instance, role)]
    if role in SERVICES:
        found.append(_web(instance, role))
    return [*found, kdc_endpoint(s.kerberos)] if s.security == "kerberos" else found


def _status(connection: Connection) -> str:
    return NameNode(connection).service_status().state


def _version(connection: Connection) -> str:
    return f"Hadoop {DataNodeServer(connection).info().version}"


def _answers(server: Callable[[Connection], FailoverController | JournalServer], connection: Connection) -> str:
    try:
        if not server(connection).versions():
            raise _another_server(connection)
    except NotAuthorised as e:
        # With Kerberos some obey servers alone. Errors of the login itself have codes of their own.
        if e.code != NotAuthorised.default_code:
            raise
        return "answers, and takes orders of other servers alone"
    return "answers"


def _another_server(connection: Connection) -> Unreachable:
    return Unreachable(
        "this is the RPC port of another of Hadoop's servers",
        where=connection.where,
        hint="a NameNode's is 8020, that of a ZKFC 8019, of a DataNode 9867, of a JournalNode 8485",
    )


ASK: dict[str, Callable[[Connection], str]] = {
    "namenode": _status,
    "datanode": _version,
    "zkfc": partial(_answers, FailoverController),
    "journalnode": partial(_answers, JournalServer),
}


def _rpc(instance: Instance, role: str) -> Endpoint:
    s: Settings = instance.settings
    key = "ipc_port" if role == "datanode" else "rpc_port"
    port: int = getattr(s, key)
    usual = {"datanode": (9867, 50020)}.get(role) or (_default(role, key),)

    def enter(timeout_s: float) -> str:
        with connections.rpc(instance, port, timeout_s=timeout_s) as connection:
            try:
                return ASK[role](connection)
            except RemoteError as e:
                if "nknown protocol" in e.text:
                    raise _another_server(connection) from None
                return f"answers: {e.message}"  # one that throws has let us in

    return Endpoint(
        name="RPC",
        probe=enter,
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

    def enter(timeout_s: float) -> str:
        with connections.web(instance, timeout_s=timeout_s) as web:
            name = "JvmMetrics" if role == "journalnode" else f"{SERVICES[role]}Info"
            bean, _ = web.bean(f"Hadoop:service={SERVICES[role]},name={name}")
            version = bean.get("SoftwareVersion") or bean.get("Version")
            return f"Hadoop {str(version).partition(',')[0]}" if version else "answers"

    return Endpoint(
        name="HTTP",
        probe=enter,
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


DOORS = Endpoints(of=ports, signatures=SIGNS)
