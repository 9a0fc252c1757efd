"""The endpoints of YARN's servers, for `bdops doctor connect`."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from bdops.components.yarn import client
from bdops.components.yarn.collect import parse
from bdops.components.yarn.settings import MANAGER, NODE, Settings
from bdops.core.model import Instance
from bdops.errors import Unreachable
from bdops.plugin.endpoints import Endpoint, Endpoints
from bdops.transport.hadoop import connections

TITLES = {MANAGER: "ResourceManager", NODE: "NodeManager"}
USUAL_PORTS = {MANAGER: (8088, 8090), NODE: (8042, 8044)}


def instance_endpoints(instance: Instance) -> Sequence[Endpoint]:
    """Return the web port, a ResourceManager's admin port, and the KDC."""
    from bdops.transport.kerberos.login import kdc_endpoint

    settings: Settings = instance.settings
    (role,) = instance.roles
    endpoints = [
        Endpoint(
            name="HTTP",
            probe=partial(_info, instance),
            address=instance.host.address,
            port=settings.http_port,
            port_key="http_port",
            usual_ports=USUAL_PORTS[role],
            system=connections.web_sign(TITLES[role]).system,
            is_http=True,
            login=connections.describe_login(settings),
            tls=settings.tls,
        )
    ]
    if role == MANAGER:
        admin = Endpoint(
            name="admin RPC",
            probe=partial(_admin, instance),
            address=instance.host.address,
            port=settings.admin_port,
            port_key="admin_port",
            usual_ports=(8033, 8141),
            system=connections.RPC_SIGN.system,
            login=connections.describe_login(settings),
            suggest_fix=connections.suggest_security_setting,
        )
        endpoints.append(admin)
    return [*endpoints, kdc_endpoint(settings.kerberos)] if settings.security == "kerberos" else endpoints


def _info(instance: Instance, timeout_s: float) -> str:
    with connections.web(instance, timeout_s=timeout_s) as web:
        try:
            if NODE in instance.roles:
                return (
                    f"Hadoop "
                    f"{parse.nodemanager(instance.name, client.request_json(web, f'{client.NODE}/info')).version}"
                )
            manager = parse.manager(instance.name, client.request_json(web, f"{client.CLUSTER}/info"))
        except KeyError:
            raise Unreachable("the response is not from YARN", where=web.where) from None
    return f"Hadoop {manager.version}, {manager.ha_state}"


def _admin(instance: Instance, timeout_s: float) -> str:
    from bdops.transport.hadoop.rpc import Protocol

    with connections.rpc(instance, instance.settings.admin_port, timeout_s=timeout_s) as connection:
        if not connection.versions(Protocol(client.ADMIN)):
            raise Unreachable(
                "this is a different Hadoop RPC port",
                where=connection.where,
                hint="Set `admin_port` to 8033, or 8141 with Ambari.",
            )
    return "responds"


ENDPOINTS = Endpoints(
    of=instance_endpoints, signatures=(connections.RPC_SIGN, *map(connections.web_sign, TITLES.values()))
)
