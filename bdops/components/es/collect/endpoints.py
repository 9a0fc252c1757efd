"""The port of Elasticsearch's nodes through which bdops goes in. The client is loaded by whoever does."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from bdops.components.es.settings import Settings
from bdops.core.model import Instance
from bdops.plugin.endpoints import HTTP_PROBE, Endpoint, Endpoints, Signature

HTTP_PORT, TRANSPORT_PORT = "Elasticsearch's HTTP port", "Elasticsearch's transport port (`port` is that of HTTP)"
SIGNS = (
    Signature(system=TRANSPORT_PORT, ask=HTTP_PROBE, answer=rb"This is not an? HTTP port"),
    Signature(
        system=HTTP_PORT,
        ask=HTTP_PROBE,
        answer=rb'(?i)"tagline"|x-elastic-product|realm="(security|opensearch)|opensearch',
    ),
)


def ports(instance: Instance) -> Sequence[Endpoint]:
    """The HTTP layer."""
    s: Settings = instance.settings
    return [
        Endpoint(
            name="HTTP",
            probe=partial(_enter, instance),
            address=instance.host.address,
            port=s.port,
            usual_ports=(9200,),
            system=HTTP_PORT,
            is_http=True,
            login="an API key" if s.api_key else s.user,
            tls=s.web_tls,
            without_tls="tls: null" if s.tls else "scheme: http",
        )
    ]


def _enter(instance: Instance, timeout_s: float) -> str:
    from bdops.components.es.client.http import Node

    node = Node(instance)
    try:
        told = node.get("_nodes/_local", {"filter_path": "nodes.*.version"}, timeout_s=timeout_s)
    finally:
        node.close()
    return ", ".join(f"version {one['version']}" for one in told.get("nodes", {}).values()) or "answers"


DOORS = Endpoints(of=ports, signatures=SIGNS)
