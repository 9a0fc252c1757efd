"""Discovers a cluster through one of its nodes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bdops.components.es.client.errors import ONE_ADDRESS
from bdops.components.es.client.http import Node
from bdops.components.es.settings import SETTINGS
from bdops.core.model import Instance
from bdops.errors import StateUnknown
from bdops.plugin.discovery import DiscoveredServer, Discovery, reachable_address

_FILTER = ",".join(
    f"nodes.*.{part}" for part in ("name", "ip", "http", "transport_address", "roles", "attributes", "settings.path")
)
_ROLE_NAMES = {"cluster_manager": "master"}
"""OpenSearch's role names, mapped to Elasticsearch's."""
_RACK_ATTRIBUTES = ("rack", "rack_id", "zone", "availability_zone")
"""Node attributes that name a rack or zone."""


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """Return all nodes of the cluster. Raises the client's errors, and StateUnknown if no node has an address."""
    node = Node(instance)
    try:
        response = node.get("_nodes", {"filter_path": _FILTER}, timeout_s=timeout_s)
    finally:
        node.close()
    nodes = list(response.get("nodes", {}).values())
    if nodes and not any("ip" in node or "http" in node for node in nodes):
        raise StateUnknown(
            f"the cluster reports no address for its {len(nodes)} nodes: a service such as AWS hides them behind one "
            "address",
            where=node.where,
            hint=ONE_ADDRESS,
        )
    return Discovery(servers=[parse_node(node, instance.host.address) for node in nodes])


def parse_node(node: Mapping[str, Any], queried: str) -> DiscoveredServer:
    """Parse one entry of `GET _nodes`. `queried` is the address that the request was sent to."""
    known = {role.name for role in SETTINGS.roles}
    roles = [_ROLE_NAMES.get(r, r) for r in node.get("roles", ())]
    address, _, port = str(node.get("http", {}).get("publish_address", "")).rpartition("/")[2].rpartition(":")
    transport = str(node.get("transport_address", "")).rpartition(":")[2]
    paths = node.get("settings", {}).get("path", {})
    data = paths.get("data", ())
    settings = {
        "node_name": node["name"],
        "port": int(port or 9200),
        "transport_port": int(transport or 9300),
        "data_dirs": [data] if isinstance(data, str) else list(data),
        "log_dir": paths.get("logs"),
    }
    attributes = node.get("attributes", {})
    return DiscoveredServer(
        address=reachable_address((address.strip("[]"), node.get("ip", "")), queried),
        roles=[r for r in roles if r in known] or ["coordinating"],
        settings={key: value for key, value in settings.items() if value},
        rack=next((attributes[name] for name in _RACK_ATTRIBUTES if name in attributes), None),
    )
