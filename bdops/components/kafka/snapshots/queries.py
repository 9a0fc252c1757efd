"""What a snapshot asks of Kafka servers, beyond what a state has: one function a question.

`deadline` is of time.monotonic() everywhere. All raise Unreachable, NotAuthorised or OperationFailed.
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
_TOPIC, _BROKER = 2, 4
_SET_FOR_TOPIC, _SET_FOR_BROKER, _SET_FOR_ALL_BROKERS = 1, 2, 3
"""ConfigSource of the protocol: what was set for the resource itself, not in a file nor by default."""
_SET_FOR: Mapping[int, int] = {16: 7, 32: 8}
"""Likewise of client metrics and groups, by their resource types."""
_ANY = 1
_UNKNOWN_TOPIC = 3
_NO_AUTHORIZER = 54
"""SECURITY_DISABLED."""


def described_topics(
    connection: Connection, deadline: float, names: Collection[str] | None = None
) -> dict[str, dict[str, Any]]:
    """All topics, or the named ones, with IDs, replicas and leaders. Raises NotAuthorised when some are hidden."""
    found: dict[str, dict[str, Any]] = {}
    for topic in all_topics(connection, deadline) if names is None else named_topics(connection, names, deadline):
        if topic.error_code == _UNKNOWN_TOPIC:
            continue
        raise_for(topic.error_code, None, f"describe topic {topic.name}")
        found[topic.name] = {
            "id": topic_id(topic.topic_id) or "",
            "internal": bool(topic.is_internal),
            "partitions": [
                {"leader": p.leader_id if p.leader_id >= 0 else None, "replicas": list(p.replica_nodes)}
                for p in sorted(topic.partitions, key=lambda p: p.partition_index)
            ],
            "configs": {},
        }
    return found


def topic_configs(connection: Connection, topics: Iterable[str], deadline: float) -> dict[str, dict[str, str]]:
    """What was set for each topic itself."""
    return {name: own for name, (own, _) in topic_settings(connection, topics, deadline).items()}


def topic_settings(
    connection: Connection, topics: Iterable[str], deadline: float
) -> dict[str, tuple[dict[str, str], dict[str, str]]]:
    """Of each topic what was set for itself, and all that is in force for it. One that is gone is left out."""
    names = sorted(topics)
    found = {}
    for at in range(0, len(names), TOPICS_AT_ONCE):
        for result in _described_configs(connection, _TOPIC, names[at : at + TOPICS_AT_ONCE], deadline):
            own = _values(c for c in result.configs if c.config_source == _SET_FOR_TOPIC)
            found[result.resource_name] = own, _values(result.configs)
    return found


def broker_configs(connection: Connection, broker: int | None, deadline: float) -> dict[str, Any]:
    """What was set for a broker while it ran, which it alone answers, or (None) for all; of secrets the names."""
    name = "" if broker is None else str(broker)
    source = _SET_FOR_ALL_BROKERS if broker is None else _SET_FOR_BROKER
    values, secrets = _set_for(connection, _BROKER, [name], source, deadline)[name]
    return {"configs": values, "secrets": secrets}


def _set_for(
    connection: Connection, kind: int, names: Iterable[str], source: int, deadline: float
) -> dict[str, tuple[dict[str, str], list[str]]]:
    found = {}
    for result in _described_configs(connection, kind, names, deadline):
        mine = [c for c in result.configs if c.config_source == source]
        found[result.resource_name] = _values(mine), sorted(c.name for c in mine if c.is_sensitive)
    return found


def _described_configs(connection: Connection, kind: int, names: Iterable[str], deadline: float) -> list[Any]:
    resource = DescribeConfigsRequest.DescribeConfigsResource
    request = DescribeConfigsRequest(
        resources=[resource(resource_type=kind, resource_name=n, configuration_keys=None) for n in names],
        include_synonyms=False,
        include_documentation=False,
    )
    results = [r for r in connection.call(request, deadline=deadline).results if r.error_code != _UNKNOWN_TOPIC]
    for result in results:
        what = f"describe configuration of {result.resource_name or 'all brokers'}"
        needs = f"DescribeConfigs on topic {result.resource_name}" if kind == _TOPIC else None
        raise_for(result.error_code, result.error_message, what, needs=needs)
    return results


def _values(configs: Iterable[Any]) -> dict[str, str]:
    return {c.name: c.value for c in configs if not c.is_sensitive and c.value is not None}


def described_acls(connection: Connection, deadline: float) -> dict[str, dict[str, str]] | None:
    """All ACLs by their texts; None when the cluster has no authorizer."""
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
    found = [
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
    return {acl_text(acl): acl for acl in found}


def described_quotas(connection: Connection, deadline: float) -> dict[str, dict[str, Any]]:
    """All client quotas by their texts. An entity's name is None where it is the default of its kind."""
    response = connection.call(DescribeClientQuotasRequest(components=[], strict=False), deadline=deadline)
    raise_for(response.error_code, response.error_message, "describe client quotas")
    found = {}
    for entry in response.entries or ():
        entity = {e.entity_type: e.entity_name for e in entry.entity}
        found[quota_text(entity)] = {"entity": entity, "values": {v.key: v.value for v in entry.values}}
    return found


def scram_users(connection: Connection, deadline: float) -> dict[str, list[str]]:
    """Each user's mechanisms. The protocol never hands out salts and keys, and the iterations are left out."""
    response = connection.call(DescribeUserScramCredentialsRequest(users=None), deadline=deadline)
    raise_for(response.error_code, response.error_message, "describe SCRAM users")
    found = {}
    for result in response.results:
        raise_for(result.error_code, result.error_message, f"describe SCRAM user {result.user}")
        found[result.user] = sorted(MECHANISMS.get(c.mechanism, str(c.mechanism)) for c in result.credential_infos)
    return found


def finalised_features(connection: Connection, deadline: float) -> dict[str, int]:
    """The level of every finalised feature, `metadata.version` among them (KIP-584)."""
    request = ApiVersionsRequest(client_software_name="bdops", client_software_version=__version__)
    response = connection.call(request, deadline=deadline)
    raise_for(response.error_code, None, "describe features")
    return {f.name: f.max_version_level for f in response.finalized_features or ()}


def config_resources(connection: Connection, deadline: float) -> dict[str, dict[str, str]]:
    """The configs of groups and of client metrics subscriptions (KIP-1142). Raises Unsupported before Kafka 4.1."""
    response = connection.call(ListConfigResourcesRequest(resource_types=sorted(CONFIG_RESOURCES)), deadline=deadline)
    raise_for(response.error_code, None, "list configuration resources")
    names: dict[int, list[str]] = defaultdict(list)
    for resource in response.config_resources:
        names[resource.resource_type].append(resource.resource_name)
    return {
        f"{CONFIG_RESOURCES[kind]} {name}": values
        for kind, mine in names.items()
        if kind in CONFIG_RESOURCES
        for name, (values, _) in _set_for(connection, kind, mine, _SET_FOR[kind], deadline).items()
    }


def topic_id(value: uuid.UUID | None) -> str | None:
    """A topic's id as Kafka writes it; None where it has none (before Kafka 2.8, KIP-516)."""
    return base64.urlsafe_b64encode(value.bytes).decode().rstrip("=") if value and value.int else None
