"""Services that speak Kafka's protocol: what they keep to themselves is no trouble, and no work for an operator.

https://github.com/Azure/azure-event-hubs-for-kafka/issues/61 https://github.com/redpanda-data/kminion/issues/267
"""

from __future__ import annotations

from dataclasses import replace

import pytest
from kafka.protocol.admin import ListGroupsResponse, ListPartitionReassignmentsResponse
from kafka.protocol.broker_version_data import BrokerVersionData
from kafka.protocol.consumer import ListOffsetsResponse, OffsetFetchResponse
from kafka.protocol.metadata import ApiVersionsResponse, MetadataResponse

from bdops.checks.model import Severity
from bdops.components.kafka.collect.collector import read_state
from bdops.components.kafka.facts.services import kept_back
from bdops.components.kafka.gates.stop import gate_facts
from bdops.components.kafka.state import KafkaState
from bdops.core.gate import Permission, evaluate
from tests.field.test_reports_kafka_brokers import old_cluster, speaking
from tests.support.answers import checks_of
from tests.support.servers import serving

EVENT_HUBS = {0: (3, 7), 1: (4, 6), 2: (1, 2), 3: (0, 5), 8: (2, 3), 9: (1, 3), 15: (0, 1), 16: (0, 1), 18: (0, 1)}
"""No DescribeCluster, DescribeQuorum, DescribeLogDirs or ListPartitionReassignments."""
REDPANDA = {**EVENT_HUBS, ListPartitionReassignmentsResponse.API_KEY: (0, 0)}


def read(known: dict[int, tuple[int, int]]) -> KafkaState:
    """A service with a topic of two partitions, and a group that has read the first one."""
    version, topic = ApiVersionsResponse.ApiVersion, MetadataResponse.MetadataResponseTopic
    committed, end = OffsetFetchResponse.OffsetFetchResponseTopic, ListOffsetsResponse.ListOffsetsTopicResponse
    partitions = [
        topic.MetadataResponsePartition(partition_index=n, leader_id=1, replica_nodes=[1], isr_nodes=[1])
        for n in (0, 1)
    ]
    offset = committed.OffsetFetchResponsePartition(partition_index=0, committed_offset=6885)
    ends = [end.ListOffsetsPartitionResponse(partition_index=n, offset=at) for n, at in enumerate((6885, 7))]
    answers = {
        ApiVersionsResponse.API_KEY: lambda: ApiVersionsResponse(
            api_keys=[version(api_key=key, min_version=low, max_version=high) for key, (low, high) in known.items()]
        ),
        MetadataResponse.API_KEY: lambda: MetadataResponse(
            brokers=[MetadataResponse.MetadataResponseBroker(node_id=1, host="hub", port=9093)],
            controller_id=1,
            topics=[topic(name="orders", partitions=partitions)],
        ),
        ListGroupsResponse.API_KEY: lambda: ListGroupsResponse(
            groups=[ListGroupsResponse.ListedGroup(group_id="app", protocol_type="consumer")]
        ),
        OffsetFetchResponse.API_KEY: lambda: OffsetFetchResponse(
            topics=[committed(name="orders", partitions=[offset])]
        ),
        ListOffsetsResponse.API_KEY: lambda: ListOffsetsResponse(topics=[end(name="orders", partitions=ends)]),
        ListPartitionReassignmentsResponse.API_KEY: lambda: ListPartitionReassignmentsResponse(topics=[]),
    }
    with serving(speaking(known, answers)) as port:
        return read_state(old_cluster(port), timeout_s=6)


def test_what_a_service_never_tells_is_not_unknown_for_ever() -> None:
    """Twelve checks were, each time, and it was told to add brokers."""
    found = checks_of(read(EVENT_HUBS))
    # Backups are on this machine, and are not read here.
    assert {c for c, r in found.items() if r.severity is not Severity.OK and "BACKUP" not in c} == set()
    assert found["KAFKA_GROUP_STOPPED"].severity is Severity.OK
    assert "KAFKA_QUORUM" not in found


def test_what_it_does_tell_is_still_asked_for() -> None:
    state = read(REDPANDA)
    assert state.reassignments == ()
    assert "reassignments" not in state.kept_back


def test_what_it_tells_others_and_not_us_is_unknown() -> None:
    """It takes the question, and refuses it: that is not the same as having nothing to tell."""
    refused = "the user lacks DescribeConfigs on the cluster"
    state = replace(read(REDPANDA), kept_back=("quorum", "terms"), unread={"broker_configs": refused})
    found = checks_of(state)["KAFKA_OFFSETS_TOPIC"]
    assert found.severity is Severity.UNKNOWN
    assert refused in found.summary


def test_where_a_group_has_no_offset_the_end_is_kept() -> None:
    """As long as nothing is written there, nobody has to have read it."""
    state = read(EVENT_HUBS)
    assert state.group_samples
    assert state.group_samples[-1].uncommitted == {"app": {"orders-1": 7}}


def test_a_stop_is_not_allowed_where_the_controllers_are_not_known() -> None:
    state = read(REDPANDA)
    assert evaluate(gate_facts(state), ["old/kafka/kafka-1"], ()).verdict is not Permission.OK


@pytest.mark.parametrize("version", [(0, 10, 2), (1, 1), (2, 8), (3, 3), (3, 9), (4, 0)])
def test_a_broker_of_apaches_keeps_nothing_back(version: tuple[int, ...]) -> None:
    assert kept_back(BrokerVersionData(version).api_versions) == frozenset()
