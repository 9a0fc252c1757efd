"""The error codes of topics and partitions in an answer to Metadata."""

from __future__ import annotations

from typing import Any

import pytest
from kafka.protocol.metadata import MetadataResponse

from bdops.components.kafka.client.queries import parse_topics
from bdops.errors import BdopsError, NotAuthorised, OperationFailed

Entry = MetadataResponse.MetadataResponseTopic


def orders(error_code: int = 0, leader: int = 1) -> Any:
    entry = Entry.MetadataResponsePartition(
        error_code=error_code, partition_index=0, leader_id=leader, replica_nodes=[1, 2], isr_nodes=[1, 2]
    )
    return Entry(name="orders", partitions=[entry])


@pytest.mark.parametrize(("code", "error"), [(29, NotAuthorised), (5, OperationFailed), (-1, OperationFailed)])
def test_a_topic_with_an_error_is_not_one_without_partitions(code: int, error: type[BdopsError]) -> None:
    with pytest.raises(error, match="describe topic payments"):
        parse_topics([orders(), Entry(name="payments", error_code=code, partitions=[])])


def test_a_topic_that_is_being_deleted_is_left_out() -> None:
    assert [t.name for t in parse_topics([orders(), Entry(name="old", error_code=3, partitions=[])])] == ["orders"]


@pytest.mark.parametrize(("code", "led"), [(72, True), (5, False)])
def test_a_leader_without_our_listener_differs_from_no_leader(code: int, led: bool) -> None:
    (topic,) = parse_topics([orders(code, leader=-1)])
    assert [(p.leader, p.led_unseen) for p in topic.partitions] == [(None, led)]
