"""Services that speak Kafka's protocol and are none of Apache's brokers: what they keep to themselves."""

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

_QUESTIONS = {
    DescribeQuorumRequest: ("quorum", "terms"),
    ListPartitionReassignmentsRequest: ("reassignments", "reassignment_samples"),
    DescribeConfigsRequest: ("topic_configs", "broker_configs"),
    DescribeLogDirsRequest: ("log_dirs", "volumes", "largest_logs", "reassignment_samples"),
}
"""What is not known of a server that does not take these requests."""

_OF_APACHE = frozenset({ApiKey.LeaderAndIsr, DescribeQuorumRequest.API_KEY, UnregisterBrokerRequest.API_KEY})
"""What a broker is told by a controller with ZooKeeper, and what it passes on to one of KRaft."""


def kept_back(requests: Collection[int]) -> frozenset[str]:
    """The readings that nobody will ever tell of a service that takes requests with these keys.

    None of a broker of Apache's, however old it is. Azure Event Hubs, Redpanda and others have controllers, disks and
    copies of their own kind.
    """
    if not _OF_APACHE.isdisjoint(requests):
        return frozenset()
    return frozenset(name for asked, names in _QUESTIONS.items() if asked.API_KEY not in requests for name in names)
