"""Groups, settings and advice of Kafka, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

import struct
import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import partial
from socket import socket

import pytest
from kafka.protocol.admin import DescribeProducersResponse, DescribeTransactionsResponse, ListTransactionsResponse
from kafka.protocol.broker_version_data import BrokerVersionData
from kafka.protocol.consumer import ListOffsetsRequest, ListOffsetsResponse
from kafka.protocol.metadata import ApiVersionsResponse

from bdops.checks.model import Severity
from bdops.components.kafka.checks.causation import CAUSATION
from bdops.components.kafka.checks.coordinators import coordinator_partition
from bdops.components.kafka.client.connection import Endpoint, connect
from bdops.components.kafka.client.queries import EARLIEST, LATEST
from bdops.components.kafka.collect.largest_logs import judged
from bdops.components.kafka.collect.sampling import Sampler
from bdops.components.kafka.log_lines import LOG_RULES
from bdops.components.kafka.settings import Security
from bdops.components.kafka.state import Group, GroupSample, KafkaState, LogDir, OpenTransaction, Term, Topic
from bdops.diagnosis.causes import CauseGraph, find_problems
from bdops.logs.matcher import explain, find_exit_cause
from tests.field.test_common_kafka import GIB, OFFSETS, check, disk, large_log, said
from tests.support.kafka.builders import cluster, partition, running, topic
from tests.support.servers import serving

TRANSACTIONS = "__transaction_state"


def own_topic(name: str, *late: int) -> Topic:
    """One of Kafka's own, of 50 partitions; broker 1 is late with some."""
    return topic(name, *[((3, 1), (3,)) if n in late else (3, 1) for n in range(50)])


def behind(state: KafkaState, group: Group, *, commits: bool = False) -> KafkaState:
    """The state with a group that was behind for half an hour, and commits still, or for ten minutes did."""
    samples = tuple(
        GroupSample(
            at=state.taken_at - timedelta(minutes=m),
            offsets={group.name: {"tracks-0": (1000 - (m if commits else max(m, 20)), 9000 - 2 * m)}},
        )
        for m in reversed(range(30))
    )
    return replace(state, groups=(group,), group_samples=samples)


# Groups and transactions that Kafka does not serve


@pytest.mark.parametrize(
    ("group", "partition"),
    [
        ("LocalizeTracks", 25),
        ("stl-jss-product-event-reader-group", 45),
        ("test_consumer", 7),
        ("kale_scheduler_local", 47),
        ("", 0),
        ("polygenelubricants", 0),
    ],
)
def test_the_partition_that_keeps_a_group_is_known(group: str, partition: int) -> None:
    """As the logs of four clusters tell it. The last name has the lowest number there is as its hash.

    https://github.com/confluentinc/librdkafka/issues/2722 https://github.com/ClickHouse/ClickHouse/issues/33433
    https://github.com/spreedly/kaffe/issues/92 https://github.com/confluentinc/confluent-kafka-go/issues/638
    """
    assert coordinator_partition(group, 50) == partition


@pytest.mark.parametrize(
    ("code", "state", "protocol"),
    [
        ("KAFKA_GROUP_STALLED", "PreparingRebalance", "consumer"),
        ("KAFKA_GROUP_STALLED", "Stable", "consumer"),
        ("KAFKA_GROUP_STOPPED", "Empty", "consumer"),
        ("KAFKA_GROUP_SILENT", "Empty", ""),
    ],
)
def test_a_group_whose_offsets_cannot_be_written_is_not_at_fault(code: str, state: str, protocol: str) -> None:
    """It rebalanced without end, and was told to fetch less. One broker was late with the partition that keeps it.

    https://github.com/confluentinc/librdkafka/issues/2722
    """
    group = Group(name="LocalizeTracks", state=state, protocol=protocol)
    tracks = topic("tracks", (2, 3))
    late = behind(cluster(3, tracks, own_topic(OFFSETS, 25)), group)
    assert "LocalizeTracks is not at fault: it cannot join or commit before __consumer_offsets-25" in said(late, code)
    problems = find_problems([check(late, c) for c in (code, "KAFKA_UNDER_MIN_ISR")])
    causes = CauseGraph(problems, CAUSATION).of(next(p for p in problems if p.code == code))
    assert [(c.cause.code, c.via) for c in causes] == [("KAFKA_UNDER_MIN_ISR", "__consumer_offsets-25")]
    # Another partition that is late has nothing to do with it.
    other = behind(cluster(3, tracks, own_topic(OFFSETS, 24)), group)
    assert "at fault" not in said(other, code)


def test_a_group_that_commits_is_just_slow() -> None:
    state = cluster(3, topic("tracks", (2, 3)), own_topic(OFFSETS, 25))
    slow = behind(state, Group(name="LocalizeTracks", state="Stable", protocol="consumer"), commits=True)
    assert "at fault" not in said(slow, "KAFKA_GROUP_LAGGING")


def test_a_transaction_that_cannot_end_is_not_its_producers_fault() -> None:
    state = cluster(3, topic("t", (2, 3)), own_topic(TRANSACTIONS, 25))
    begun = state.taken_at - timedelta(hours=2)
    found = OpenTransaction(partition="t-0", producer=7, start=100, since=begun, held=9, name="LocalizeTracks")
    state = replace(state, group_samples=(GroupSample(at=state.taken_at, offsets={}, transactions=(found,)),))
    assert "before __transaction_state-25 takes writes again" in said(state, "KAFKA_TRANSACTION_OPEN")


def one_of_two(connection: socket, *, about_ids: int = 105) -> None:
    """A broker that leads t-0, where a transaction is open from 100 on that another broker coordinates.

    about_ids: the error code for an id that it does not have: not found, or 53, not authorised.
    """
    known = BrokerVersionData((3, 6)).api_versions
    api, producers = ApiVersionsResponse.ApiVersion, DescribeProducersResponse.TopicResponse
    open_one = producers.PartitionResponse.ProducerState(
        producer_id=7,
        producer_epoch=0,
        last_sequence=1,
        last_timestamp=1,
        coordinator_epoch=0,
        current_txn_start_offset=100,
    )
    offsets = ListOffsetsResponse.ListOffsetsTopicResponse

    def end(asked: ListOffsetsRequest) -> ListOffsetsResponse:
        at = 0 if asked.topics[0].partitions[0].timestamp == -2 else 100 if asked.isolation_level else 9000
        told = offsets.ListOffsetsPartitionResponse(partition_index=0, error_code=0, offset=at, timestamp=-1)
        return ListOffsetsResponse(topics=[offsets(name="t", partitions=[told])])

    while head := connection.recv(4):
        asked = connection.recv(*struct.unpack(">i", head))
        key, spoken, correlation = struct.unpack_from(">hhi", asked)
        if key == ApiVersionsResponse.API_KEY:
            answer = ApiVersionsResponse(
                api_keys=[api(api_key=k, min_version=low, max_version=high) for k, (low, high) in known.items()]
            )
        elif key == ListOffsetsResponse.API_KEY:
            answer = end(ListOffsetsRequest.decode(asked, version=spoken, header=True))
        elif key == DescribeProducersResponse.API_KEY:
            told = producers.PartitionResponse(partition_index=0, error_code=0, active_producers=[open_one])
            answer = DescribeProducersResponse(topics=[producers(name="t", partitions=[told])])
        elif key == DescribeTransactionsResponse.API_KEY:
            nothing = DescribeTransactionsResponse.TransactionState(
                error_code=about_ids,
                transactional_id="any",
                transaction_state="",
                transaction_timeout_ms=0,
                transaction_start_time_ms=0,
                producer_id=0,
                producer_epoch=0,
                topics=[],
            )
            answer = DescribeTransactionsResponse(transaction_states=[nothing])
        else:
            answer = ListTransactionsResponse(error_code=0, unknown_state_filters=[], transaction_states=[])
        answer.API_VERSION = min(spoken, known[key][1])
        answer.with_header(correlation_id=correlation)
        connection.sendall(answer.encode(header=True, framed=True))


@pytest.mark.parametrize(
    ("coordinator", "unread"),
    [(1, None), (2, "transactions/broker 2"), (None, "transactions/__transaction_state-0")],
)
def test_a_transaction_hangs_only_when_every_coordinator_says_so(coordinator: int | None, unread: str | None) -> None:
    """Its coordinator did not answer bdops, or had lost its partition; and bdops said how to abort it.

    KIP-664
    """
    own = topic(TRANSACTIONS, partition(0, (1, 2), leader=coordinator))
    sampler = sampled(own)
    told = sampler.found["group_samples"][-1].transactions
    assert [t.hanging for t in told] == ([] if unread else [True])
    assert [key for key in sampler.unread if key.startswith("transactions")] == ([unread] if unread else [])


def sampled(own: Topic, about_ids: int = 105) -> Sampler:
    """What is found of a group that the open transaction holds back."""
    with serving(partial(one_of_two, about_ids=about_ids)) as port:
        deadline = time.monotonic() + 3
        connection = connect(Endpoint("old/kafka/node1", "127.0.0.1", port), Security(), deadline=deadline)
        found = {"groups": (Group(name="etl", state="Empty"),), "topics": (topic("t", (1, 2)), own)}
        sampler = Sampler("old", {1: connection}, found, {}, deadline)
        sampler.sample({"etl": {"t-0": 100}})
        connection.close()
    return sampler


def test_a_transaction_that_the_user_may_not_see_does_not_hang() -> None:
    """Kafka leaves such ones out of its list, and bdops said how to abort one that was written to a second ago."""
    sampler = sampled(topic(TRANSACTIONS, (1, 2)), about_ids=53)
    found = sampler.found
    assert not found["group_samples"][-1].transactions
    state = replace(cluster(2, controllers=(1,)), unread=sampler.unread, **found)
    result = check(state, "KAFKA_TRANSACTION_OPEN")
    assert (result.severity, "not known: " in result.summary) == (Severity.UNKNOWN, True)
    assert "lacks Describe on all transactional ids" in result.summary


# What looks worse, or better, than it is


def test_logs_of_unknown_partitions_may_be_the_only_copies() -> None:
    """ZooKeeper had lost its data. The hint was to restart the brokers, which removes the logs."""
    state = cluster(3, log_dirs=tuple(disk(b, {"orders-0": 40 * GIB}) for b in (1, 2, 3)))
    for seen in (state, replace(state, brokers=(state.brokers or ())[:2])):
        result = check(seen, "KAFKA_LOG_LEFT")
        assert "has forgotten its topics" in result.summary
        assert "they may be the only copies" in (result.hint or "")
        assert "restart" not in (result.hint or "").lower()


def test_a_tiered_topic_with_default_settings_is_well() -> None:
    state = cluster(1, topic("t", (1,)), controllers=(1,), log_dirs=())
    for local in ("-2", "-1"):
        log = large_log([], **{"remote.storage.enable": "true", "local.retention.bytes": local})
        assert check(replace(state, largest_logs=(log,)), "KAFKA_RETENTION").severity is Severity.OK


def test_a_leader_that_changes_between_two_questions_makes_no_record_overdue() -> None:
    """The broker answers for the partition up to some question, or from one on."""

    def overdue(answered: range) -> float | None:
        asked = iter(range(9))

        def ask(times: Mapping[str, int]) -> dict[str, tuple[int, int]]:
            at = {EARLIEST: 0, LATEST: 1000}.get(times["t-0"], 10)
            return {"t-0": (at, -1)} if next(asked) in answered else {}

        return judged({"t-0": (1, 100 * GIB)}, {"t": {"retention.ms": "1000"}}, ask, 10**12)[0].overdue

    assert overdue(range(9)) == 0.01
    assert [overdue(r) for r in (range(0), range(1), range(2), range(1, 9), range(2, 9))] == [None] * 5


def test_one_outage_is_no_controller_that_changes_again_and_again() -> None:
    """A cold start took seventy elections, and the check warned for an hour."""
    state = cluster(3, topic("t", (1, 2, 3)))
    epochs = (10, 10, 80, 80, 80)
    terms = tuple(
        Term(at=state.taken_at - timedelta(minutes=5 * n), leader_id=1, epoch=e) for n, e in enumerate(reversed(epochs))
    )
    assert check(replace(state, terms=terms[::-1]), "KAFKA_QUORUM").severity is Severity.OK


def test_a_broker_that_was_started_again_was_not_told_to_stop() -> None:
    """It was starting, and the check said to start it."""
    start = "INFO Registered kafka:type=kafka.Log4jController MBean"
    told = "INFO Terminating process due to signal SIGTERM"
    assert find_exit_cause([start, told, start], LOG_RULES) is None
    assert find_exit_cause([start, start, told], LOG_RULES)
    # One that ends again and again may just have begun anew.
    assert find_exit_cause([start, "java.net.BindException: Address already in use", start], LOG_RULES)


# Settings that run, and explain what is seen


def stopped(kept_minutes: int | None) -> KafkaState:
    settings = {} if kept_minutes is None else {"offsets.retention.minutes": str(kept_minutes)}
    state = cluster(3, topic("tracks", (2, 3)), own_topic(OFFSETS), broker_configs={"1": settings, "": {}})
    return behind(state, Group(name="billing", state="Empty", protocol="consumer"))


def test_offsets_that_are_soon_forgotten_are_told() -> None:
    """A consumer paused for some minutes, and read everything again. By default Kafka remembers for a day or a week.

    https://github.com/confluentinc/librdkafka/issues/1442 https://github.com/Parsely/pykafka/issues/504 (KIP-186)
    """
    assert "forgotten after 2 m" in said(stopped(2), "KAFKA_OFFSETS_TOPIC")
    for usual in (1440, 10080, None):
        assert check(stopped(usual), "KAFKA_OFFSETS_TOPIC").severity is Severity.OK
    # Until when the application is to be up again.
    assert "forgets where it was 1 d after it stopped" in said(stopped(1440), "KAFKA_GROUP_STOPPED")
    assert "forgets" not in said(stopped(None), "KAFKA_GROUP_STOPPED")


def full_disk(brokers: int = 1, **settings: str) -> KafkaState:
    """Broker 1 is 96 % full, nearly all of it one topic; the others have room."""
    log = replace(large_log([], **settings), partition="replays-0")
    dirs = tuple(disk(b, {"replays-0": 960 * GIB if b == 1 else GIB}) for b in range(1, brokers + 1))
    return cluster(brokers, topic("replays", (1,)), controllers=(1,), log_dirs=dirs, largest_logs=(log,))


@pytest.mark.parametrize(
    ("settings", "words"),
    [
        ({"retention.bytes": "-1"}, "replays keeps records of the last 2 d, without a limit of size"),
        ({"retention.bytes": str(25 * GIB)}, "records of the last 2 d, up to 25.0 GiB a partition"),
        ({"retention.ms": "-1", "retention.bytes": "-1"}, "replays keeps records of any age, without a limit of size"),
        ({"cleanup.policy": "compact"}, "replays is compacted: it keeps the last record of each key"),
    ],
)
def test_a_full_disk_comes_with_the_retention_that_runs(settings: dict[str, str], words: str) -> None:
    """25 GB were set in a file that the broker never saw, and the disk filled up.

    https://github.com/getsentry/self-hosted/issues/3258
    """
    text = said(full_disk(**settings), "KAFKA_DISK_USE")
    assert words in text
    assert "rebalance" not in text
    assert "Other brokers have room: `bdops kafka rebalance`" in said(full_disk(3, **settings), "KAFKA_DISK_USE")


def led_by_two(*, setting: str = "false", apart: bool = False) -> KafkaState:
    """After a restart in waves broker 2 leads what broker 1 is meant to."""
    moved = topic("orders", *[partition(n, (1, 2, 3), leader=2) for n in range(20)])
    configs = {str(b): {"auto.leader.rebalance.enable": setting} for b in (1, 2, 3)}
    controllers = (4, 5, 6) if apart else (1, 2, 3)
    return cluster(3, moved, controllers=controllers, apart=apart, leader=controllers[0], broker_configs=configs)


def test_leaders_that_never_go_back_by_themselves() -> None:
    """https://www.netdata.cloud/guides/kafka/kafka-leadership-imbalance/"""
    assert "do it after each restart" in said(led_by_two(), "KAFKA_OFF_PREFERRED")
    assert "after each restart" not in said(led_by_two(setting="true"), "KAFKA_OFF_PREFERRED")
    # The controllers' own setting is what counts, and no broker tells that.
    assert "after each restart" not in said(led_by_two(apart=True), "KAFKA_OFF_PREFERRED")


# Advice that can be followed


def described(*rows: Sequence[int]) -> KafkaState:
    text = "".join(
        f"\tTopic: t{n}\tPartition: 0\tLeader: {r[0]}\tReplicas: {','.join(map(str, r))}\tIsr: {r[0]}\n"
        for n, r in enumerate(rows)
    )
    state = KafkaState.from_text(text, "topics.txt", cluster(1).taken_at)
    assert state is not None
    return state


def test_one_replica_is_no_more_than_one() -> None:
    """`set-replication 1` was to give a topic with one replica more. The text tells of no other broker.

    https://github.com/confluentinc/kafka/issues/98
    """
    assert "Where there is another broker, `bdops kafka set-replication 2" in said(
        described((1,), (1,)), "KAFKA_RF_LOW"
    )
    assert "`bdops kafka set-replication 2 --topic t1`" in said(described((1, 2), (2,)), "KAFKA_RF_LOW")


def test_the_topic_that_lacks_replicas_gets_them() -> None:
    """The other has one on each broker, and no more can be had."""
    state = cluster(2, topic(OFFSETS, (1, 2)), topic("t", (1,)), controllers=(1,), minimum={OFFSETS: 2, "t": 1})
    assert "`bdops kafka set-replication 2 --topic t`" in said(state, "KAFKA_RF_LOW")


def test_two_replicas_are_enough_where_one_may_be_missing() -> None:
    """Two brokers with two copies of everything were warned of a loss that one broker's death does not bring."""
    pair = topic("t", (1, 2), (2, 1))
    assert check(cluster(2, pair, controllers=(1,), minimum=1), "KAFKA_RF_LOW").severity is Severity.OK
    assert "set-replication 3 --topic t" in said(cluster(3, pair), "KAFKA_RF_LOW")


def test_one_broker_cannot_have_two_replicas_in_sync() -> None:
    state = running(cluster(1, topic("t", (1,)), controllers=(1,)), "3.6")
    assert "--add-config min.insync.replicas=1`" in said(state, "KAFKA_UNDER_MIN_ISR")
    three = running(cluster(3, topic("t", (1,))), "3.6")
    assert "Give it more" in said(three, "KAFKA_UNDER_MIN_ISR")


def test_an_election_of_leaders_that_lead_already_evens_nothing_out() -> None:
    state = cluster(3, topic("t", *[(1, 2, 3)] * 20, *[(2, 3, 1)] * 5, *[(3, 1, 2)] * 5))
    assert "an election changes nothing" in said(state, "KAFKA_LEADER_SKEW")
    assert "Elect the preferred leaders first" in said(led_by_two(), "KAFKA_LEADER_SKEW")


def test_even_brokers_with_uneven_disks_send_each_other_nothing() -> None:
    """https://github.com/strimzi/strimzi-kafka-operator/issues/7227"""

    def dirs(*sizes: tuple[int, int]) -> tuple[LogDir, ...]:
        return tuple(
            disk(b, {f"t-{b}{n}": size * GIB}, path=f"/d{n}")
            for b, of in enumerate(sizes, 1)
            for n, size in enumerate(of)
        )

    topics = topic("t", (1,), (2,), (3,))
    within = cluster(3, topics, log_dirs=dirs((300, 50), (300, 50), (300, 50)))
    assert "rebalance" not in said(within, "KAFKA_DISK_SKEW")
    across = cluster(3, topics, log_dirs=dirs((300, 50), (30, 5), (30, 5)))
    assert "`bdops kafka rebalance`, and `bdops kafka disks`" in said(across, "KAFKA_DISK_SKEW")


# A broker that got another address


@pytest.mark.parametrize(
    "line",
    [
        "java.io.IOException: Connection to 10.9.3.75:9092 (id: 1 rack: null) failed",
        "java.io.IOException: Connection to kafka-1.internal:9092 (id: 1 rack: eu-1a) failed.",
        "java.io.IOException: Connection to kafka-1:9092 (id: 1 rack: null isFenced: false) failed.",
        "WARN Connection to node 1 (kafka-1/10.9.3.75:9092) could not be established. Node may not be available.",
    ],
)
def test_a_broker_that_is_called_at_its_old_address(line: str) -> None:
    """It was replaced, with the same number on another host, and the others never copied from it again.

    https://github.com/d2iq-archive/dcos-kafka-service/issues/276
    """
    head = (
        "[2016-10-13 23:32:31,327] WARN [ReplicaFetcherThread-0-1], Error in fetch (kafka.server.ReplicaFetcherThread)"
    )
    ((trouble, _, shown),) = explain([head, line], LOG_RULES)
    assert "it keeps the old address" in trouble.advice
    assert "Connection to" in shown


def test_the_others_are_looked_at_where_one_leader_is_followed_by_nobody() -> None:
    rows = [(1, 2, 3), (2, 3, 1), (3, 1, 2)]
    state = cluster(3, topic("t", *[(r, (1,)) if r[0] == 1 else (r, r) for r in rows]))
    assert "Has it got a new address?" in said(state, "KAFKA_UNDER_REPLICATED")
