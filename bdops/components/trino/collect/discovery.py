"""Discovers a Trino cluster from its coordinator."""

from __future__ import annotations

from urllib.parse import urlsplit

from bdops.components.trino.client import Trino
from bdops.components.trino.collect import parse
from bdops.core.model import Instance
from bdops.errors import StateUnknown, UsageError
from bdops.plugin.discovery import DiscoveredServer, Discovery, reachable_address


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """Read the coordinator's node list. Raises UsageError for a worker."""
    address = instance.host.address
    with Trino(instance, timeout_s) as trino:
        if parse.info_fields(trino.get("/v1/info"))["coordinator"] is False:
            raise UsageError(
                "this is a worker, which does not know the other servers",
                where=address,
                hint="Give the coordinator's address.",
            )
        result = trino.run("SELECT * FROM system.runtime.nodes")
    if why := parse.describe_error(result):
        raise StateUnknown(f"could not list the nodes: {why}", where=address, hint="`--setting trino.user=NAME`")
    # The list has the servers' internal addresses. Clients may use others.
    servers = [DiscoveredServer(address=address, roles=("coordinator",), settings={"port": instance.settings.port})]
    workers = [node for node in parse.nodes(result.rows) if not node.coordinator and node.state != "inactive"]
    for uri in map(urlsplit, sorted({node.uri for node in workers})):
        secure = uri.scheme == "https"
        tls: dict[str, object] = {} if secure == bool(instance.settings.tls) else {"tls": {} if secure else None}
        settings = {"port": uri.port or (443 if secure else 80), **tls}
        servers.append(
            DiscoveredServer(
                address=reachable_address((uri.hostname or "",), address), roles=("worker",), settings=settings
            )
        )
    notes = ("Trino does not report `shutdown.grace-period`. Set `grace_period_s` if it is not two minutes",)
    return Discovery(servers=servers, notes=notes)
