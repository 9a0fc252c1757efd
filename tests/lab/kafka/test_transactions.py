"""A transaction that really hangs, found and aborted; and one that is only open, left alone."""

from __future__ import annotations

import time
from collections.abc import Iterator

import pytest
from kafka.protocol.producer import ProduceRequest
from kafka.record.default_records import DefaultRecordBatchBuilder

from bdops.components.kafka.client import queries
from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import load as kafka_load
from bdops.components.kafka.snapshots.collect import opened_brokers
from bdops.lab.lab import Lab
from tests.conftest import Bdops

pytestmark = pytest.mark.lab("kafka")
TOPIC, PARTITION = "test-hanging", "test-hanging-0"
VERIFY = "transaction.partition.verification.enable"


@pytest.fixture
def topic(lab: Lab) -> Iterator[str]:
    """Led by broker 1, whose defence against writes that no coordinator knows of (KIP-890) is off."""
    kafka_client.create_topic(lab, TOPIC, [[1, 2, 3]])
    kafka_client.set_configs(lab, "broker", "1", {VERIFY: "false"})
    yield TOPIC
    kafka_client.set_configs(lab, "broker", "1", {VERIFY: None})
    kafka_client.delete_topics(lab, [TOPIC])


def write_late(lab: Lab, producer: int, age_s: float) -> bool:
    """A record of a transaction that no coordinator knows, as when it comes after its transaction has ended."""
    batch = DefaultRecordBatchBuilder(2, 0, True, producer, 3, 0, 1024)
    batch.append(0, int((time.time() - age_s) * 1000), None, b"late", [])
    entry = ProduceRequest.TopicProduceData
    data = [entry(name=TOPIC, partition_data=[entry.PartitionProduceData(index=0, records=bytes(batch.build()))])]
    request = ProduceRequest(transactional_id="test-gone", acks=-1, timeout_ms=10_000, topic_data=data)
    with opened_brokers(lab.deployment("kafka"), 30) as brokers:
        # From version 12 on, the broker notifies the coordinator itself.
        answer = brokers.connections[1].call(request, deadline=time.monotonic() + 30, max_version=9)
    return not answer.responses[0].partition_responses[0].error_code


def stable_offset(lab: Lab) -> int:
    with opened_brokers(lab.deployment("kafka"), 30) as brokers:
        return queries.stable_offsets(brokers.connections[1], [PARTITION], time.monotonic() + 30)[PARTITION]


@pytest.mark.thorough  # a producer begins a transaction, and two jobs run
def test_only_a_transaction_that_hangs_is_aborted(lab: Lab, bdops: Bdops, topic: str, eventually) -> None:
    abort = ("kafka", "transactions", "abort", PARTITION, "--yes")
    kafka_load.fill(lab, topic, [0], 5)
    eventually(lambda: write_late(lab, 900_001, 1800), 30)
    assert write_late(lab, 900_002, 0)
    with kafka_client.producer(lab, transactional_id="test-alive", transaction_timeout_ms=600_000) as out:
        out.init_transactions()
        out.begin_transaction()
        out.send(topic, partition=0, value=b"x").get(timeout=30)
        rows = bdops("kafka", "transactions", "--topic", topic, "-o", "json").json["data"]["transactions"]
        assert [(r["state"], r["start"], r["name"]) for r in rows] == [
            ("hanging", 5, None),
            ("hanging", 6, None),
            ("open", 7, "test-alive"),
        ]
        alive = bdops(*abort, "--producer", str(rows[2]["producer"]), "--accept-risk", "KAFKA_TRANSACTION_ALIVE")
        assert (alive.returncode, "it is not hanging" in alive.stderr) == (5, True), alive.stderr
        young = bdops(*abort)
        assert (young.returncode, "KAFKA_TRANSACTION_YOUNG" in young.stderr) == (5, True), young.stderr
        assert stable_offset(lab) == 5

        old = bdops(*abort, "--producer", "900001")
        assert old.returncode == 0, old.stderr
        assert stable_offset(lab) == 6
        assert bdops(*abort, "--accept-risk", "KAFKA_TRANSACTION_YOUNG").returncode == 0
        assert stable_offset(lab) == 7
        out.commit_transaction()
    eventually(lambda: stable_offset(lab) == 11, 30)
    assert bdops(*abort).stdout.endswith("nothing to do\n")
