"""Requests to older Kafka servers: what their version cannot carry is never left out without a word.

Case of an operator: on Kafka 2.8 every consumer group had "lag 0, ok" and backups had no offsets, as OffsetFetch 7 has
no `groups` (KIP-709). The other rows are its siblings, from Kafka's message schemas.
"""

from __future__ import annotations

import uuid
from dataclasses import replace
from typing import Any

import pytest
from kafka.protocol.admin import (
    AlterPartitionReassignmentsRequest,
    DeleteTopicsRequest,
    DescribeClusterRequest,
    ListConfigResourcesRequest,
)
from kafka.protocol.consumer import OffsetFetchRequest
from kafka.protocol.metadata import ApiVersionsRequest, FindCoordinatorRequest

from bdops.checks.model import Severity
from bdops.components.kafka.client.connection import lost_field
from bdops.components.kafka.operations.planner.from_state import source_of
from bdops.components.kafka.state import LogDir
from tests.support.answers import check_of
from tests.support.kafka.builders import cluster, topic

GROUP = OffsetFetchRequest.OffsetFetchRequestGroup(group_id="shipping", topics=None, version=9)
BY_ID = DeleteTopicsRequest.DeleteTopicState(name=None, topic_id=uuid.uuid4())

LOST = [
    (OffsetFetchRequest(groups=[GROUP]), 7, "groups"),
    (FindCoordinatorRequest(key_type=0, coordinator_keys=["shipping"]), 3, "coordinator_keys"),
    (AlterPartitionReassignmentsRequest(allow_replication_factor_change=False), 0, "allow_replication_factor_change"),
    (DeleteTopicsRequest(topics=[BY_ID]), 5, "topics"),
    (ListConfigResourcesRequest(resource_types=[32]), 0, "resource_types"),
    (DescribeClusterRequest(include_fenced_brokers=True), 1, "include_fenced_brokers"),
]
CARRIED = [
    (OffsetFetchRequest(groups=[GROUP]), 9),
    (OffsetFetchRequest(groups=[GROUP]), 8),  # The member's epoch may be left out there.
    (OffsetFetchRequest(group_id="shipping", topics=None), 7),
    (FindCoordinatorRequest(key_type=0, key="shipping"), 3),
    (AlterPartitionReassignmentsRequest(allow_replication_factor_change=True), 0),
    (ApiVersionsRequest(client_software_name="bdops", client_software_version="1"), 0),
]


@pytest.mark.parametrize(("request_", "version", "field"), LOST, ids=lambda x: type(x).__name__)
def test_a_field_that_an_older_server_lacks_is_found_before_it_is_sent(request_: Any, version: int, field: str) -> None:
    assert lost_field(request_, version) == field


@pytest.mark.parametrize(("request_", "version"), CARRIED, ids=lambda x: type(x).__name__)
def test_what_the_version_carries_or_may_leave_out_is_sent(request_: Any, version: int) -> None:
    assert lost_field(request_, version) is None


THROTTLED = {"": {}, "1": {"leader.replication.throttled.rate": "1000000"}}


@pytest.mark.parametrize("unread", ["reassignments", "log_dirs"])
def test_a_throttle_is_not_called_left_behind_where_it_is_not_known_what_moves(unread: str) -> None:
    """In ZooKeeper mode reassignments were not read, and the throttle of a running one was told to be removed."""
    replicas = {"orders": {"leader.replication.throttled.replicas": "0:1"}}
    state = cluster(4, topic("orders", (1, 2)), broker_configs=THROTTLED, topic_configs=replicas, log_dirs=())
    assert check_of(state, "KAFKA_THROTTLE_LEFT").severity is Severity.WARNING
    found = check_of(replace(state, **{unread: None}), "KAFKA_THROTTLE_LEFT")
    assert found.severity is Severity.UNKNOWN
    assert "left behind" not in found.summary


def test_volumes_of_unknown_size_are_not_0_percent_full() -> None:
    """Brokers before Kafka 3.3 do not tell how large their volumes are (KIP-827)."""
    found = check_of(cluster(1, log_dirs=(LogDir(broker=1, path="/data"),)), "KAFKA_DISK_USE")
    assert found.severity is Severity.UNKNOWN
    assert "0 %" not in found.summary


def test_a_plan_names_the_brokers_whose_room_is_not_checked() -> None:
    """Before Kafka 3.3 (KIP-827): a plan that fills a disk looked like one that was checked."""
    held = tuple(LogDir(broker=b, path="/data", replicas={"orders-0": 10}) for b in (1, 2, 3))
    told = replace(held[0], total_bytes=1000, usable_bytes=900)
    state = cluster(3, topic("orders", [1, 2], [2, 3]), log_dirs=(told, *held[1:]))
    assert [w for w in source_of(state).warnings if "size of their disks" in w and "broker 2, 3:" in w]
