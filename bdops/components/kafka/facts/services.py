"""Recognize services that implement only a part of the Kafka protocol, such as Azure Event Hubs and Redpanda."""

from __future__ import annotations

from collections.abc import Collection

from kafka.protocol.admin import (
    DescribeConfigsRequest,
    DescribeLogDirsRequest,
    DescribeQuorumRequest,
    ListPartitionReassignmentsRequest,
)
from kafka.protocol.api_key import ApiKey

from bdops.components.kafka.client.messages import UnregisterBrokerRequest

_FIELDS_BY_REQUEST = {
    DescribeQuorumRequest: ("quorum", "terms"),
    ListPartitionReassignmentsRequest: ("reassignments", "reassignment_samples"),
    DescribeConfigsRequest: ("topic_configs", "broker_configs"),
    DescribeLogDirsRequest: ("log_dirs", "volumes", "largest_logs", "reassignment_samples"),
}
"""The state fields that depend on each request."""

_APACHE_REQUESTS = frozenset({ApiKey.LeaderAndIsr, DescribeQuorumRequest.API_KEY, UnregisterBrokerRequest.API_KEY})
"""Every Apache broker supports at least one of these requests, in ZooKeeper or in KRaft mode."""


def unsupported_fields(requests: Collection[int]) -> frozenset[str]:
    """Return the state fields that a service with these API keys never reports. For Apache Kafka there are none."""
    if not _APACHE_REQUESTS.isdisjoint(requests):
        return frozenset()
    return frozenset(
        name for request, names in _FIELDS_BY_REQUEST.items() if request.API_KEY not in requests for name in names
    )
