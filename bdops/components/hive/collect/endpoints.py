"""Lists the Hive endpoints that bdops connects to."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from bdops.components.hive.client.discovery import read_discovery
from bdops.components.hive.client.metastore import Metastore
from bdops.components.hive.client.server import Server
from bdops.components.hive.collect.collector import read_database
from bdops.components.hive.collect.web import read_web
from bdops.components.hive.settings import METASTORE, Database, Settings
from bdops.core.model import Instance, Tls
from bdops.core.units import plural
from bdops.errors import NotAuthorised, Unreachable
from bdops.plugin.endpoints import Endpoint, Endpoints
from bdops.transport.kerberos.login import kdc_endpoint


def ports(instance: Instance) -> Sequence[Endpoint]:
    """Return the client port, a HiveServer2's web port, and the shared database, ZooKeeper and KDC endpoints."""
    s: Settings = instance.settings
    return [*_own_ports(instance), *_shared(s), *([kdc_endpoint(s.kerberos)] if s.has_kerberos else [])]


def _shared(s: Settings) -> Iterator[Endpoint]:
    if database := s.database:
        enter = partial(_database, database)
        yield Endpoint(name="database", probe=enter, login=database.user, shared=True)
    if s.zookeeper:
        yield Endpoint(name="zookeeper", probe=partial(_discovery, s), shared=True)


def _database(database: Database, timeout_s: float) -> str:
    reported = read_database(database, timeout_s)
    if reported.failure:
        raise (NotAuthorised if reported.failure == "ours" else Unreachable)(
            reported.error or "it failed", where=reported.where
        )
    return f"{reported.where}, {'with' if reported.rows else 'without'} a metastore's tables"


def _discovery(settings: Settings, timeout_s: float) -> str:
    discovery = read_discovery(settings, timeout_s)
    return (
        f"{plural(len(discovery.znodes), 'server')} in {discovery.path}"
        if discovery.exists
        else f"it has no {discovery.path}"
    )


def _own_ports(instance: Instance) -> Sequence[Endpoint]:
    s: Settings = instance.settings
    address = instance.host.address
    login = ((s.kerberos and s.kerberos.principal) or "whoever ran kinit") if s.auth == "kerberos" else s.user
    if METASTORE in instance.roles:
        return [
            Endpoint(name="metastore", probe=partial(_metastore, instance), address=address, port=s.port, tls=s.tls)
        ]
    clients = Endpoint(
        name="clients", probe=partial(_session, instance), address=address, port=s.port, login=login, tls=s.tls
    )
    web = Endpoint(
        name="web",
        probe=partial(_web, instance),
        address=address,
        port=s.web_port,
        port_key="web_port",
        is_http=True,
        tls=(s.tls or Tls()) if s.web_tls else None,
        with_tls="web_tls: true",
        without_tls="web_tls: false",
        disable_setting="web_port: null",
    )
    return [clients] if s.web_port is None else [clients, web]


def _metastore(instance: Instance, timeout_s: float) -> str:
    with Metastore(instance, timeout_s=timeout_s) as metastore:
        return f"a metastore with {plural(len(metastore.call('get_all_databases')), 'database')}"


def _session(instance: Instance, timeout_s: float) -> str:
    with Server(instance, timeout_s=timeout_s) as server:
        return f"Hive {server.version()}"


def _web(instance: Instance, timeout_s: float) -> str:
    reported = read_web(instance, timeout_s, ("metrics",))
    if "metrics" not in reported:
        raise Unreachable(reported["web_error"], where=instance.name)
    return "answers, without Hive's metrics" if reported["metrics"].connections is None else "reports Hive's metrics"


ENDPOINTS = Endpoints(of=ports)
