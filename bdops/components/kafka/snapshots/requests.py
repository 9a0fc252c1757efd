"""The write requests of a restore. Each one tolerates changes that have already been made.

Each `deadline` is a `time.monotonic()` value. All functions raise Unreachable, NotAuthorised or OperationFailed.
"""

from __future__ import annotations

import base64
import time
import uuid
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from kafka.protocol.admin import (
    AlterClientQuotasRequest,
    CreateAclsRequest,
    CreatePartitionsRequest,
    CreateTopicsRequest,
    DeleteAclsRequest,
    DeleteTopicsRequest,
)
from kafka.protocol.consumer import OffsetCommitRequest
from kafka.protocol.metadata import FindCoordinatorRequest

from bdops.components.kafka.client.connection import Connection, raise_for
from bdops.components.kafka.snapshots.content import (
    OPERATIONS,
    PATTERN_TYPES,
    PERMISSIONS,
    RESOURCE_TYPES,
    acl_text,
    code_of,
    quota_text,
)
from bdops.components.kafka.state import by_topic
from bdops.errors import OperationFailed

_GONE = {3, 100}
"""UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID."""
_EXISTS = 36
"""TOPIC_ALREADY_EXISTS."""
_NO_COORDINATOR_YET = {14, 15, 16}
"""COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR. All three are transient."""
_HAS_MEMBERS = {22, 25, 27, 113}
"""ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID, REBALANCE_IN_PROGRESS, STALE_MEMBER_EPOCH: only a member may commit."""


def create_topics(
    connection: Connection, topics: Mapping[str, Any], deadline: float, *, validate_only: bool = False
) -> None:
    """Create topics. If a topic's `assignment` has empty lists, the controller chooses `factor` replicas."""
    entry = CreateTopicsRequest.CreatableTopic

    def creatable(name: str, body: Mapping[str, Any]) -> Any:
        placed = [list(r) for r in body["assignment"]] if body["assignment"][0] else []
        return entry(
            name=name,
            num_partitions=-1 if placed else len(body["assignment"]),
            replication_factor=-1 if placed else body["factor"],
            assignments=[
                entry.CreatableReplicaAssignment(partition_index=n, broker_ids=r) for n, r in enumerate(placed)
            ],
            configs=[entry.CreatableTopicConfig(name=k, value=v) for k, v in body["configs"].items()],
        )

    request = CreateTopicsRequest(
        topics=[creatable(name, body) for name, body in topics.items()],
        timeout_ms=_remaining_ms(deadline),
        validate_only=validate_only,
    )
    for topic in connection.call(request, deadline=deadline).topics:
        if topic.error_code != _EXISTS:
            raise_for(
                topic.error_code,
                topic.error_message,
                f"create topic {topic.name}",
                needs=f"Create on topic {topic.name}",
            )


def add_partitions(
    connection: Connection, topics: Mapping[str, Any], deadline: float, *, validate_only: bool = False
) -> None:
    """Grow topics to `to` partitions. If `assignment` is None, the controller places the new ones."""
    entry = CreatePartitionsRequest.CreatePartitionsTopic

    def grown(name: str, body: Mapping[str, Any]) -> Any:
        placed = body["assignment"]
        new = None if placed is None else [entry.CreatePartitionsAssignment(broker_ids=list(r)) for r in placed]
        return entry(name=name, count=body["to"], assignments=new)

    request = CreatePartitionsRequest(
        topics=[grown(name, body) for name, body in topics.items()],
        timeout_ms=_remaining_ms(deadline),
        validate_only=validate_only,
    )
    for topic in connection.call(request, deadline=deadline).results:
        if topic.error_code in _GONE:
            continue
        raise_for(
            topic.error_code,
            topic.error_message,
            f"add partitions to {topic.name}",
            needs=f"Alter on topic {topic.name}",
        )


def delete_topics(connection: Connection, ids: Mapping[str, str | None], deadline: float) -> None:
    """Delete topics by ID, so that a recreated topic is safe. Before Kafka 2.8 they are deleted by name."""
    names = {uuid.UUID(bytes=base64.urlsafe_b64decode(id + "==")): name for name, id in ids.items() if id}
    if len(names) == len(ids) and connection.supports(DeleteTopicsRequest, 6):
        topics = [DeleteTopicsRequest.DeleteTopicState(name=None, topic_id=id) for id in names]
        response = connection.call(
            DeleteTopicsRequest(topics=topics, timeout_ms=_remaining_ms(deadline)), deadline=deadline
        )
    else:
        request = DeleteTopicsRequest(topic_names=list(ids), timeout_ms=_remaining_ms(deadline))
        response = connection.call(request, deadline=deadline, max_version=5)
    for topic in response.responses:
        if topic.error_code not in _GONE:
            name = names.get(topic.topic_id, topic.name)
            raise_for(topic.error_code, topic.error_message, f"delete topic {name}", needs=f"Delete on topic {name}")


def create_acls(connection: Connection, acls: Sequence[Mapping[str, str]], deadline: float) -> None:
    entry = CreateAclsRequest.AclCreation
    creations = [
        entry(
            resource_type=kind,
            resource_name=acl["resource_name"],
            resource_pattern_type=pattern,
            principal=acl["principal"],
            host=acl["host"],
            operation=operation,
            permission_type=permission,
        )
        for acl in acls
        for kind, pattern, operation, permission in (_codes(acl),)
    ]
    response = connection.call(CreateAclsRequest(creations=creations), deadline=deadline)
    _raise_for_acls(acls, response.results, "create")


def delete_acls(connection: Connection, acls: Sequence[Mapping[str, str]], deadline: float) -> None:
    """Delete exactly these ACLs, by setting every field of the filter."""
    entry = DeleteAclsRequest.DeleteAclsFilter
    filters = [
        entry(
            resource_type_filter=kind,
            resource_name_filter=acl["resource_name"],
            pattern_type_filter=pattern,
            principal_filter=acl["principal"],
            host_filter=acl["host"],
            operation=operation,
            permission_type=permission,
        )
        for acl in acls
        for kind, pattern, operation, permission in (_codes(acl),)
    ]
    response = connection.call(DeleteAclsRequest(filters=filters), deadline=deadline)
    _raise_for_acls(acls, response.filter_results, "delete")


def _codes(acl: Mapping[str, str]) -> tuple[int, int, int, int]:
    """Return the protocol codes of the resource type, pattern type, operation and permission."""
    return (
        code_of(RESOURCE_TYPES, acl["resource_type"]),
        code_of(PATTERN_TYPES, acl["pattern"]),
        code_of(OPERATIONS, acl["operation"]),
        code_of(PERMISSIONS, acl["permission"]),
    )


def _raise_for_acls(acls: Sequence[Mapping[str, str]], results: Iterable[Any], verb: str) -> None:
    for acl, result in zip(acls, results, strict=True):
        raise_for(result.error_code, result.error_message, f"{verb} ACL: {acl_text(acl)}", needs="Alter on the cluster")


def alter_quotas(
    connection: Connection, quotas: Sequence[Mapping[str, Any]], deadline: float, *, validate_only: bool = False
) -> None:
    """Change client quotas. A value of None in `changes` removes that quota."""
    entry = AlterClientQuotasRequest.EntryData
    request = AlterClientQuotasRequest(
        entries=[
            entry(
                entity=[entry.EntityData(entity_type=k, entity_name=v) for k, v in quota["entity"].items()],
                ops=[
                    entry.OpData(key=k, value=0.0 if v is None else float(v), remove=v is None)
                    for k, v in quota["changes"].items()
                ],
            )
            for quota in quotas
        ],
        validate_only=validate_only,
    )
    for quota, result in zip(quotas, connection.call(request, deadline=deadline).entries, strict=True):
        action = f"set the quota of {quota_text(quota['entity'])}"
        raise_for(result.error_code, result.error_message, action, needs="AlterConfigs on the cluster")


def coordinator(connection: Connection, group: str, deadline: float) -> int:
    """Return the ID of a group's coordinator, waiting until there is one."""
    # Before Kafka 3.0 (KIP-699), the request and the response cover a single group.
    is_batched = connection.supports(FindCoordinatorRequest, 4)
    key_fields = {"coordinator_keys": [group]} if is_batched else {"key": group}
    while True:
        response = connection.call(FindCoordinatorRequest(key_type=0, **key_fields), deadline=deadline)
        entry = response.coordinators[0] if is_batched else response
        if entry.error_code not in _NO_COORDINATOR_YET:
            raise_for(entry.error_code, entry.error_message, f"find the coordinator of group {group}")
            return int(entry.node_id)
        time.sleep(min(0.3, max(0.0, deadline - time.monotonic())))


def commit_offsets(connection: Connection, group: str, offsets: Mapping[str, int], deadline: float) -> bool:
    """Commit offsets for an inactive group. Return False if the coordinator has moved or is not ready.

    Raises OperationFailed (GROUP_HAS_MEMBERS) if the group has active members.
    """
    entry = OffsetCommitRequest.OffsetCommitRequestTopic
    request = OffsetCommitRequest(
        group_id=group,
        generation_id_or_member_epoch=-1,
        member_id="",
        topics=[
            entry(
                name=topic,
                partitions=[
                    entry.OffsetCommitRequestPartition(partition_index=n, committed_offset=o, committed_metadata="")
                    for n, o in partitions
                ],
            )
            for topic, partitions in by_topic(offsets).items()
        ],
    )
    # Version 10 identifies topics only by ID (KIP-848).
    response = connection.call(request, deadline=deadline, max_version=9)
    codes = {p.error_code for topic in response.topics for p in topic.partitions}
    if codes & _NO_COORDINATOR_YET:
        return False
    if codes & _HAS_MEMBERS:
        raise OperationFailed(
            f"group {group} has active members, so its offsets were not changed",
            where=group,
            hint="Stop its consumers first.",
            code="GROUP_HAS_MEMBERS",
        )
    for topic in response.topics:
        for p in topic.partitions:
            if p.error_code not in _GONE:
                raise_for(
                    p.error_code, None, f"commit the offset of {topic.name}-{p.partition_index} for group {group}"
                )
    return True


def config_changes(resources: Iterable[Mapping[str, Any]]) -> str:
    """Describe config changes with their previous values, for the journal."""
    return "; ".join(
        f"{r['name'] or 'all brokers'}: {key} was {r['previous'][key]}, becomes {value}"
        for r in resources
        for key, value in r["changes"].items()
    )


def _remaining_ms(deadline: float) -> int:
    return max(1, int((deadline - time.monotonic()) * 1000))
