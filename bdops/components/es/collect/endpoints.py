"""The endpoint that `bdops doctor connect` probes on each node. The client is only imported for a probe."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from bdops.components.es.settings import Settings
from bdops.core.model import Instance
from bdops.plugin.endpoints import Endpoint, Endpoints, http_signature

HTTP_PORT, TRANSPORT_PORT = "Elasticsearch's HTTP port", "Elasticsearch's transport port (`port` must be the HTTP port)"
SIGNATURES = (
    http_signature(TRANSPORT_PORT, "/", rb"This is not an? HTTP port"),
    http_signature(HTTP_PORT, "/", rb'(?i)"tagline"|x-elastic-product|realm="(security|opensearch)|opensearch'),
)


def endpoints(instance: Instance) -> Sequence[Endpoint]:

    settings: Settings = instance.settings
    return [
        Endpoint(
            name="HTTP",
            probe=partial(_probe, instance),
            address=instance.host.address,
            port=settings.port,
            usual_ports=(9200,),
            system=HTTP_PORT,
            is_http=True,
            login="an API key" if settings.api_key else settings.user,
            tls=settings.web_tls,
            without_tls="tls: null" if settings.tls else "scheme: http",
        )
    ]


def _probe(instance: Instance, timeout_s: float) -> str:
    from bdops.components.es.client.http import Node

    node = Node(instance)
    try:
        response = node.get("_nodes/_local", {"filter_path": "nodes.*.version"}, timeout_s=timeout_s)
    finally:
        node.close()
    return ", ".join(f"version {info['version']}" for info in response.get("nodes", {}).values()) or "responds"


ENDPOINTS = Endpoints(of=endpoints, signatures=SIGNATURES)
