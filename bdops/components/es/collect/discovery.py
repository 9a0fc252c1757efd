"""An Elasticsearch cluster as one of its nodes tells of it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bdops.components.es.client.errors import ONE_ADDRESS
from bdops.components.es.client.http import Node
from bdops.components.es.settings import SETTINGS
from bdops.core.model import Instance
from bdops.errors import StateUnknown
from bdops.plugin.discovery import DiscoveredServer, Discovery, reachable_address

WANTED = ",".join(
    f"nodes.*.{part}" for part in ("name", "ip", "http", "transport_address", "roles", "attributes", "settings.path")
)
OTHER_NAMES = {"cluster_manager": "master"}
"""OpenSearch's, by what Elasticsearch calls it."""
RACKS = ("rack", "rack_id", "zone", "availability_zone")
"""Attributes that say where a node is."""


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """All nodes of the cluster. Raises what the node's client does, and StateUnknown where no node has an address."""
    node = Node(instance)
    try:
        answer = node.get("_nodes", {"filter_path": WANTED}, timeout_s=timeout_s)
    finally:
        node.close()
    nodes = list(answer.get("nodes", {}).values())
    if nodes and not any("ip" in node or "http" in node for node in nodes):
        raise StateUnknown(
            f"the cluster does not say where its {len(nodes)} nodes are: a service such as AWS hides them behind one "
            "address",
            where=node.where,
            hint=ONE_ADDRESS,
        )
    return Discovery(servers=[found(node, instance.host.address) for node in nodes])


def found(node: Mapping[str, Any], asked: str) -> DiscoveredServer:
    """One entry of `GET _nodes`, of the node that was `asked` or another one. Pure."""
    known = {role.name for role in SETTINGS.roles}
    roles = [OTHER_NAMES.get(r, r) for r in node.get("roles", ())]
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
        address=reachable_address((address.strip("[]"), node.get("ip", "")), asked),
        roles=[r for r in roles if r in known] or ["coordinating"],
        settings={key: value for key, value in settings.items() if value},
        rack=next((attributes[name] for name in RACKS if name in attributes), None),
    )
