"""DescribeConfigs for a broker or a controller, with every level of each key."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from kafka.protocol.admin import DescribeClusterRequest, DescribeConfigsRequest

from bdops.components.kafka.client import queries
from bdops.components.kafka.client.connection import Connection, raise_for
from bdops.components.kafka.facts.configs import ConfigEntry, Configs

BROKER = 4
"""The protocol's resource type, also for controllers."""
_OWN, _CLUSTER, _STATIC, _DEFAULT = 2, 3, 4, 5
"""The protocol's config sources."""
_CONTROLLERS = 2
"""The endpoint type of DescribeCluster (KIP-919)."""
_TYPED_SINCE = 3
"""The first version of DescribeConfigs that reports each key's type."""


def describe_node(connection: Connection, node: int, deadline: float, keys: Iterable[str] | None = None) -> Configs:
    """Return all settings of the connected server, or only `keys`. Controllers support this since Kafka 3.7."""
    resource = DescribeConfigsRequest.DescribeConfigsResource(
        resource_type=BROKER, resource_name=str(node), configuration_keys=None if keys is None else list(keys)
    )
    request = DescribeConfigsRequest(resources=[resource], include_synonyms=True, include_documentation=False)
    result = connection.call(request, deadline=deadline).results[0]
    raise_for(
        result.error_code,
        result.error_message,
        f"describe configuration of node {node}",
        needs="DescribeConfigs on the cluster",
    )
    has_types = connection.supports(DescribeConfigsRequest, _TYPED_SINCE)
    return {config.name: _entry(config, has_types=has_types) for config in result.configs}


def _entry(config: Any, *, has_types: bool) -> ConfigEntry:
    # The synonyms include other keys, which have entries of their own.
    levels = {
        synonym.source: "" if config.is_sensitive else synonym.value
        for synonym in config.synonyms or ()
        if synonym.name == config.name
    }
    return ConfigEntry(
        value=config.value,
        own=levels.get(_OWN),
        cluster=levels.get(_CLUSTER),
        static=levels.get(_STATIC),
        default=levels.get(_DEFAULT),
        read_only=bool(config.read_only),
        sensitive=bool(config.is_sensitive),
        known=not has_types or bool(config.config_type),
    )


def fetch_controller_id(connection: Connection, deadline: float) -> int | None:
    """Return the connected controller's ID, or None if it is not registered."""
    response = connection.call(DescribeClusterRequest(endpoint_type=_CONTROLLERS), deadline=deadline, min_version=1)
    raise_for(response.error_code, response.error_message, "describe controllers", needs="Alter on the cluster")
    return queries.fetch_broker_id(connection, [node.broker_id for node in response.brokers], deadline)
