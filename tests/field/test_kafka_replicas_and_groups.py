"""Kafka clusters in trouble as operators described them in public, with what is right to say of each.

What a report leaves out is made up, and healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from kafka.protocol.metadata import MetadataResponse

from bdops.checks.model import Severity
from bdops.components.kafka.client.queries import partition_of
from bdops.components.kafka.gates.stop import gate_facts
from bdops.components.kafka.operations.planner.tool_formats import read_reassignment
from bdops.components.kafka.state import Broker, Group, GroupSample, KafkaState, LogDir, MetadataQuorum
from bdops.core.gate import GateResult, evaluate
from bdops.errors import ConfigError
from tests.support.answers import check_of
from tests.support.kafka.builders import cluster, name, partition, running, topic

GIB = 1 << 30


def can_stop(state: KafkaState, number: int) -> GateResult:
    return evaluate(gate_facts(state), [name(number)], ())


def told(replicas: list[int], in_sync: list[int]) -> MetadataResponse:
    """A partition as a server tells of it."""
    entry = MetadataResponse.MetadataResponseTopic.MetadataResponsePartition
    return entry(partition_index=0, leader_id=in_sync[0], replica_nodes=replicas, isr_nodes=in_sync)


# Copies that are none


def test_a_broker_in_sync_that_has_no_replica_is_no_copy() -> None:
    """Three were in sync, and one of them was no replica: the third copy was missing, and all seemed well.

    https://github.com/cruise-control-for-kafka/cruise-control/issues/1504
    """
    text = "Topic: venice\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,4\n"
    state = KafkaState.from_text(text, "topics.txt", datetime(2026, 11, 25, tzinfo=UTC))
    assert state is not None
    (found,) = check_of(state, "KAFKA_UNDER_REPLICATED").objects
    assert found.detail == "2 of 3 replicas in sync; missing: 3"
    assert partition_of(told([1, 2, 3], [1, 2, 4])).isr == (1, 2)


def test_a_broker_that_is_named_three_times_has_one_copy() -> None:
    """A tool wrote a plan with the same broker three times, and ZooKeeper took it.

    https://github.com/pinterest/DoctorK/issues/18
    """
    state = cluster(4, topic("MyTopic1", partition_of(told([2, 2, 2], [2])), partition(1, (1, 2, 3))))
    assert "1 replica" in check_of(state, "KAFKA_RF_LOW").objects[0].detail
    assert "set-replication 3" in (check_of(state, "KAFKA_RF_UNEVEN").hint or "")
    assert check_of(state, "KAFKA_UNDER_REPLICATED").severity is Severity.OK
    assert {r.rule for r in can_stop(state, 2).reasons} == {"KAFKA_SINGLE_REPLICA"}
    row = {"topic": "MyTopic1", "partition": 0, "replicas": [2, 2, 2]}
    with pytest.raises(ConfigError, match="twice"):
        read_reassignment({"version": 1, "partitions": [row]}, "plan.json")


# Brokers


def test_brokers_that_were_removed_with_the_only_copies_are_to_be_started_again() -> None:
    """Controllers became brokers too, and the old brokers were removed. "Decommission 100" was the advice.

    https://github.com/bitnami/charts/issues/31596
    """
    lost = [partition(n, (100 + n,), (100 + n,), leader=None, offline=(100 + n,)) for n in range(3)]
    old = tuple(Broker(id=100 + n, fenced=True) for n in range(3))
    state = cluster(3, topic("first_topic", *lost), brokers=(*(Broker(id=n) for n in (1, 2, 3)), *old))
    hint = check_of(state, "KAFKA_BROKER_FENCED").hint or ""
    assert ("decommission" in hint, "`bdops kafka drain 100,101,102`" in hint) == (False, True)
    empty = replace(state, topics=(topic("first_topic", (1, 2, 3)),))
    assert "decommission 100" in (check_of(empty, "KAFKA_BROKER_FENCED").hint or "")
    # With ZooKeeper, and once they are unregistered, no broker is fenced: it is just not there.
    forgotten = cluster(3, topic("first_topic", lost[0], ((1, 2, 100), (1, 2)), (2, 3)))
    for code in ("KAFKA_OFFLINE_PARTITIONS", "KAFKA_UNDER_REPLICATED"):
        assert "only good copies on broker 100. Start it again" in (check_of(forgotten, code).hint or "")


def test_a_move_that_was_broken_off_leaves_more_copies_than_were_meant() -> None:
    """A broker died while replicas were moved. Most partitions had four replicas then; three were meant.

    https://github.com/mesos/kafka/issues/20
    """
    state = cluster(6, topic("TESTING", (5, 1, 2, 3), (4, 6, 1, 2), (1, 2, 3)))
    hint = check_of(state, "KAFKA_RF_UNEVEN").hint or ""
    assert ("set-replication 4" in hint, "set 3" in hint) == (True, True)


def test_leaders_that_fled_from_a_restarted_broker_are_elected_back() -> None:
    """After its restart a broker led 10 partitions, and the others 130 and 180.

    https://github.com/banzaicloud/koperator/issues/239
    """
    moved = [partition(n, (3, 1, 2), leader=(3, 1, 2, 2)[n % 4]) for n in range(40)]
    state = cluster(3, topic("t", *moved, *(partition(40 + n, (1 + n % 2, 3)) for n in range(60))))
    found = check_of(state, "KAFKA_LEADER_SKEW")
    assert (found.severity, "leaders elect" in (found.hint or "")) == (Severity.WARNING, True)


def test_while_brokers_follow_zookeeper_the_new_controllers_are_not_all_there_is() -> None:
    """The move to KRaft hung: its controllers elected none of them. ZooKeeper's controller went on.

    https://github.com/strimzi/strimzi-kafka-operator/issues/12929
    """
    state = cluster(3, topic("t", (1, 2, 3)), controllers=(6, 7, 8), apart=True)
    brokers = {name(n) for n in (1, 2, 3)}
    servers = tuple(replace(s, by_zookeeper=s.name in brokers) for s in state.servers or ())
    moving = replace(state, servers=servers, quorum=MetadataQuorum(leader_id=None))
    found = check_of(moving, "KAFKA_QUORUM")
    assert (found.severity, "move to KRaft" in found.summary) == (Severity.CRITICAL, True)


def test_the_topic_that_fills_a_disk_is_named() -> None:
    """The only broker stopped with a full disk. No group was behind: records were just kept too long.

    https://github.com/getsentry/self-hosted/issues/3691
    """
    held = {"ingest-events-0": 40 * GIB, "ingest-events-1": 20 * GIB, "events-0": 18 * GIB}
    disk = LogDir(broker=1, path="/data", total_bytes=100 * GIB, usable_bytes=GIB, replicas=held)
    found = check_of(cluster(1, topic("events", (1,)), controllers=(1,), log_dirs=(disk,)), "KAFKA_DISK_USE")
    assert found.severity is Severity.CRITICAL
    assert "60.0 GiB of that in topic ingest-events" in found.objects[0].detail


# Groups


def test_offsets_of_partitions_that_are_no_more_are_nobody_s_lag() -> None:
    """A topic was deleted and made anew with fewer partitions: the lag of its groups was unknown from then on.

    https://github.com/seglo/kafka-lag-exporter/issues/478
    """
    state = cluster(3, topic("events", (1, 2, 3), partition(1, (2, 3), (2,), leader=None)))
    group = Group(name="etl", state="Stable", protocol="consumer")

    def judged(offsets: dict[str, tuple[int, int | None]]) -> Severity:
        sample = GroupSample(at=state.taken_at, offsets={"etl": offsets})
        return check_of(replace(state, groups=(group,), group_samples=(sample,)), "KAFKA_GROUP_STALLED").severity

    assert judged({"events-0": (10, 10), "events-72": (100, None), "deleted-0": (1, None)}) is Severity.OK
    assert judged({"events-0": (10, 10), "events-1": (100, None)}) is Severity.UNKNOWN


def test_two_partitions_that_nobody_gets_on_with_are_told_of_a_group_that_works() -> None:
    """https://github.com/confluentinc/librdkafka/issues/3250"""
    state = cluster(3, topic("payments-raw", *[(1, 2, 3)] * 6))
    samples = tuple(
        GroupSample(
            at=state.taken_at + timedelta(minutes=m - 10),
            offsets={
                "PAYMENTS_WORKER": {
                    f"payments-raw-{n}": (3839 + m, 3839 + m) if n < 4 else (1589, 2600 + m) for n in range(6)
                }
            },
        )
        for m in range(11)
    )
    group = Group(name="PAYMENTS_WORKER", state="Stable", protocol="consumer", left=())
    found = check_of(replace(state, groups=(group,), group_samples=samples), "KAFKA_GROUP_STALLED")
    assert (found.severity, found.objects[0].detail[:19]) == (Severity.CRITICAL, "2 of 6 partitions, ")


def test_groups_that_can_never_work_are_told() -> None:
    """One broker, and the offsets' topic was to have three replicas. Consumers waited for ever, without an error.

    https://github.com/xtdb/xtdb/pull/5632
    """
    factor = "offsets.topic.replication.factor"
    state = cluster(1, topic("tx-log", (1,)), controllers=(1,), broker_configs={"1": {factor: "3"}, "": {}})
    found = check_of(state, "KAFKA_OFFSETS_TOPIC")
    assert (found.severity, f"{factor}=1" in (found.hint or "")) == (Severity.WARNING, True)
    assert check_of(replace(state, broker_configs={"1": {factor: "1"}}), "KAFKA_OFFSETS_TOPIC").severity is Severity.OK
    there = replace(state, topics=(topic("__consumer_offsets", (1,)),), broker_configs=None)
    assert check_of(there, "KAFKA_OFFSETS_TOPIC").severity is Severity.OK
    # A broker that is restarted is not one too few.
    three = cluster(3, topic("t", (1, 2, 3)), unregistered=(3,), broker_configs={"1": {factor: "3"}})
    assert check_of(three, "KAFKA_OFFSETS_TOPIC").severity is Severity.OK


# Kafka's own topics before they are there


@pytest.mark.parametrize(
    ("topic_name", "settings", "healthy"),
    [
        (
            "__consumer_offsets",
            {"offsets.topic.replication.factor": "1", "min.insync.replicas": "2"},
            {"offsets.topic.replication.factor": "3", "min.insync.replicas": "2"},
        ),
        (
            "__transaction_state",
            {"transaction.state.log.replication.factor": "1", "transaction.state.log.min.isr": "2"},
            {"transaction.state.log.replication.factor": "3", "transaction.state.log.min.isr": "2"},
        ),
    ],
)
def test_a_topic_that_will_take_no_writes_is_told_before_it_is_made(
    topic_name: str, settings: dict[str, str], healthy: dict[str, str]
) -> None:
    """All consumers with a group failed: its topic was made with one replica, and two had to be in sync.

    https://github.com/Yolean/kubernetes-kafka/issues/139
    """
    factor = {"offsets.topic.replication.factor": "3"}

    def of(values: dict[str, str]) -> KafkaState:
        configs = {str(n): {**factor, **values} for n in (1, 2, 3)}
        return running(cluster(3, topic("t", (1, 2, 3)), broker_configs=configs), "3.6")

    found = check_of(of(settings), "KAFKA_OFFSETS_TOPIC")
    assert found.objects[0].object == topic_name
    assert f"--topic {topic_name}" in (found.hint or "")
    assert check_of(of(healthy), "KAFKA_OFFSETS_TOPIC").severity is Severity.OK
