"""The read requests that a snapshot needs in addition to those for the cluster state.

Each `deadline` is a `time.monotonic()` value. All functions raise Unreachable, NotAuthorised or OperationFailed.
"""

from __future__ import annotations

import base64
import uuid
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from typing import Any

from kafka.protocol.admin import (
    DescribeAclsRequest,
    DescribeClientQuotasRequest,
    DescribeConfigsRequest,
    DescribeUserScramCredentialsRequest,
    ListConfigResourcesRequest,
)
from kafka.protocol.metadata import ApiVersionsRequest

from bdops import __version__
from bdops.components.kafka.client.connection import Connection, raise_for
from bdops.components.kafka.client.queries import all_topics, named_topics
from bdops.components.kafka.snapshots.content import (
    CONFIG_RESOURCES,
    MECHANISMS,
    OPERATIONS,
    PATTERN_TYPES,
    PERMISSIONS,
    RESOURCE_TYPES,
    acl_text,
    quota_text,
)

TOPICS_AT_ONCE = 500
TOPIC, BROKER = 2, 4
SET_FOR_TOPIC, SET_FOR_BROKER, _SET_FOR_ALL_BROKERS = 1, 2, 3
"""The protocol's ConfigSource values for dynamic configs."""
_SET_FOR: Mapping[int, int] = {16: 7, 32: 8}
"""The ConfigSource values for client metrics and groups, by resource type."""
_ANY = 1
_UNKNOWN_TOPIC = 3
_NO_AUTHORIZER = 54
"""SECURITY_DISABLED."""


def describe_topics(
    connection: Connection, deadline: float, names: Collection[str] | None = None
) -> dict[str, dict[str, Any]]:
    """Return all topics, or the named ones, with IDs, replicas and leaders. Raises NotAuthorised if some are hidden."""
    result: dict[str, dict[str, Any]] = {}
    for topic in all_topics(connection, deadline) if names is None else named_topics(connection, names, deadline):
        if topic.error_code == _UNKNOWN_TOPIC:
            continue
        raise_for(topic.error_code, None, f"describe topic {topic.name}")
        result[topic.name] = {
            "id": topic_id(topic.topic_id) or "",
            "internal": bool(topic.is_internal),
            "partitions": [
                {"leader": p.leader_id if p.leader_id >= 0 else None, "replicas": list(p.replica_nodes)}
                for p in sorted(topic.partitions, key=lambda p: p.partition_index)
            ],
            "configs": {},
        }
    return result


def topic_configs(connection: Connection, topics: Iterable[str], deadline: float) -> dict[str, dict[str, str]]:
    """Return the topic-level configs of each topic."""
    return {name: overrides for name, (overrides, _) in topic_settings(connection, topics, deadline).items()}


def topic_settings(
    connection: Connection, topics: Iterable[str], deadline: float
) -> dict[str, tuple[dict[str, str], dict[str, str]]]:
    """Return (topic-level configs, effective configs) for each topic that still exists."""
    names = sorted(topics)
    actual = {}
    for at in range(0, len(names), TOPICS_AT_ONCE):
        for result in describe_configs(connection, TOPIC, names[at : at + TOPICS_AT_ONCE], deadline):
            overrides = _values(c for c in result.configs if c.config_source == SET_FOR_TOPIC)
            actual[result.resource_name] = overrides, _values(result.configs)
    return actual


def broker_configs(connection: Connection, broker: int | None, deadline: float) -> dict[str, Any]:
    """Return a broker's dynamic configs, or the cluster-wide defaults if `broker` is None.

    Only the broker itself can report its configs. Sensitive configs are returned by name only.
    """
    name = "" if broker is None else str(broker)
    source = _SET_FOR_ALL_BROKERS if broker is None else SET_FOR_BROKER
    values, secrets = _dynamic_configs(connection, BROKER, [name], source, deadline)[name]
    return {"configs": values, "secrets": secrets}


def _dynamic_configs(
    connection: Connection, kind: int, names: Iterable[str], source: int, deadline: float
) -> dict[str, tuple[dict[str, str], list[str]]]:
    actual = {}
    for result in describe_configs(connection, kind, names, deadline):
        matching = [c for c in result.configs if c.config_source == source]
        actual[result.resource_name] = _values(matching), sorted(c.name for c in matching if c.is_sensitive)
    return actual


def describe_configs(
    connection: Connection, kind: int, names: Iterable[str], deadline: float, keys: Iterable[str] | None = None
) -> list[Any]:
    """Return the raw result for each resource that exists, with these keys or all."""
    wanted = None if keys is None else list(keys)
    resource = DescribeConfigsRequest.DescribeConfigsResource
    request = DescribeConfigsRequest(
        resources=[resource(resource_type=kind, resource_name=n, configuration_keys=wanted) for n in names],
        include_synonyms=False,
        include_documentation=False,
    )
    results = [r for r in connection.call(request, deadline=deadline).results if r.error_code != _UNKNOWN_TOPIC]
    for result in results:
        what = f"describe configuration of {result.resource_name or 'all brokers'}"
        needs = f"DescribeConfigs on topic {result.resource_name}" if kind == TOPIC else None
        raise_for(result.error_code, result.error_message, what, needs=needs)
    return results


def _values(configs: Iterable[Any]) -> dict[str, str]:
    return {c.name: c.value for c in configs if not c.is_sensitive and c.value is not None}


def describe_acls(connection: Connection, deadline: float) -> dict[str, dict[str, str]] | None:
    """Return all ACLs, keyed by their text, or None if the cluster has no authorizer."""
    request = DescribeAclsRequest(
        resource_type_filter=_ANY,
        resource_name_filter=None,
        pattern_type_filter=_ANY,
        principal_filter=None,
        host_filter=None,
        operation=_ANY,
        permission_type=_ANY,
    )
    response = connection.call(request, deadline=deadline)
    if response.error_code == _NO_AUTHORIZER:
        return None
    raise_for(response.error_code, response.error_message, "describe ACLs")
    result = [
        {
            "resource_type": RESOURCE_TYPES.get(resource.resource_type, str(resource.resource_type)),
            "resource_name": resource.resource_name,
            "pattern": PATTERN_TYPES.get(resource.pattern_type, str(resource.pattern_type)),
            "principal": acl.principal,
            "host": acl.host,
            "operation": OPERATIONS.get(acl.operation, str(acl.operation)),
            "permission": PERMISSIONS.get(acl.permission_type, str(acl.permission_type)),
        }
        for resource in response.resources
        for acl in resource.acls
    ]
    return {acl_text(acl): acl for acl in result}


def describe_quotas(connection: Connection, deadline: float) -> dict[str, dict[str, Any]]:
    """Return all client quotas, keyed by their text. The name of a default entity is None."""
    response = connection.call(DescribeClientQuotasRequest(components=[], strict=False), deadline=deadline)
    raise_for(response.error_code, response.error_message, "describe client quotas")
    result = {}
    for entry in response.entries or ():
        entity = {e.entity_type: e.entity_name for e in entry.entity}
        result[quota_text(entity)] = {"entity": entity, "values": {v.key: v.value for v in entry.values}}
    return result


def scram_users(connection: Connection, deadline: float) -> dict[str, list[str]]:
    """Return each user's SCRAM mechanisms. The protocol never exposes salts or keys."""
    response = connection.call(DescribeUserScramCredentialsRequest(users=None), deadline=deadline)
    raise_for(response.error_code, response.error_message, "describe SCRAM users")
    actual = {}
    for result in response.results:
        raise_for(result.error_code, result.error_message, f"describe SCRAM user {result.user}")
        actual[result.user] = sorted(MECHANISMS.get(c.mechanism, str(c.mechanism)) for c in result.credential_infos)
    return actual


def finalized_features(connection: Connection, deadline: float) -> dict[str, int]:
    """Return the level of every finalized feature, including `metadata.version` (KIP-584)."""
    request = ApiVersionsRequest(client_software_name="bdops", client_software_version=__version__)
    response = connection.call(request, deadline=deadline)
    raise_for(response.error_code, None, "describe features")
    return {f.name: f.max_version_level for f in response.finalized_features or ()}


def config_resources(connection: Connection, deadline: float) -> dict[str, dict[str, str]]:
    """Return the configs of groups and client metrics subscriptions. Raises Unsupported before Kafka 4.1 (KIP-1142)."""
    response = connection.call(ListConfigResourcesRequest(resource_types=sorted(CONFIG_RESOURCES)), deadline=deadline)
    raise_for(response.error_code, None, "list configuration resources")
    names: dict[int, list[str]] = defaultdict(list)
    for resource in response.config_resources:
        names[resource.resource_type].append(resource.resource_name)
    return {
        f"{CONFIG_RESOURCES[kind]} {name}": values
        for kind, matching in names.items()
        if kind in CONFIG_RESOURCES
        for name, (values, _) in _dynamic_configs(connection, kind, matching, _SET_FOR[kind], deadline).items()
    }


def topic_id(value: uuid.UUID | None) -> str | None:
    """Format a topic ID as Kafka does. Topics have no ID before Kafka 2.8 (KIP-516)."""
    return base64.urlsafe_b64encode(value.bytes).decode().rstrip("=") if value and value.int else None
