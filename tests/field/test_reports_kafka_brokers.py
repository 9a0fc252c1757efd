"""Brokers of Kafka as operators described them in public, with what is right to say of each.

The states have the brokers, copies and settings of the reports; what a report leaves out is made up, and healthy.
"""

from __future__ import annotations

import struct
import time
from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from socket import socket
from typing import Any

import pytest
from kafka.protocol.admin import ListPartitionReassignmentsResponse
from kafka.protocol.broker_version_data import BrokerVersionData
from kafka.protocol.metadata import ApiVersionsResponse, MetadataResponse

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.components.kafka.collect.collector import read_state
from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.gates.stop import gate_facts
from bdops.components.kafka.operations import restart
from bdops.components.kafka.operations.driver import KafkaActor
from bdops.components.kafka.settings import Settings
from bdops.components.kafka.state import (
    Broker,
    ExpectedServer,
    Group,
    GroupSample,
    KafkaState,
    LogDir,
    MetadataQuorum,
    Server,
)
from bdops.core.gate import GateResult, Permission, evaluate
from bdops.core.model import Deployment, Host, Instance
from tests.support.kafka.builders import cluster, name, partition, running, topic
from tests.support.servers import Handler, serving


def check(state: KafkaState, code: str) -> CheckResult:
    (found,) = run_checks([c for c in COMPONENT.checks if c.code == code], state, component="kafka")
    return found


def can_stop(state: KafkaState, *numbers: int, accept: tuple[str, ...] = ()) -> GateResult:
    return evaluate(gate_facts(state), [name(n) for n in numbers], accept)


def by_zookeeper(state: KafkaState, controller: int | None = 1, **fields: Any) -> KafkaState:
    """The same brokers, with ZooKeeper instead of a quorum of their own."""
    expected = tuple(replace(s, roles=("broker",)) for s in state.expected or ())
    quorum = MetadataQuorum(leader_id=controller, by_zookeeper=True)
    return replace(state, expected=expected, quorum=quorum, **fields)


ORDERS = topic("orders", (1, 2, 3), (2, 3, 1), (3, 1, 2))

# With ZooKeeper


def speaking(known: Mapping[int, tuple[int, int]], answers: Mapping[int, Callable[[], Any]]) -> Handler:
    """A server that takes these versions of requests, and has these answers, by the requests' keys."""

    def handle(connection: socket) -> None:
        while head := connection.recv(4):
            asked = connection.recv(*struct.unpack(">i", head))
            key, spoken, correlation = struct.unpack_from(">hhi", asked)
            answer = answers[key]()
            if spoken > known[key][1]:
                answer.error_code, spoken = 35, 0
            answer.API_VERSION = spoken
            answer.with_header(correlation_id=correlation)
            connection.sendall(answer.encode(header=True, framed=True))

    return handle


def old_broker(version: tuple[int, ...], controller: int, *, of: int = 1) -> Handler:
    """One of so many brokers of such a version, which answers what a gate asks of the cluster."""
    known = BrokerVersionData(version).api_versions
    api, node, entry = (
        ApiVersionsResponse.ApiVersion,
        MetadataResponse.MetadataResponseBroker,
        MetadataResponse.MetadataResponseTopic,
    )
    one = entry.MetadataResponsePartition(partition_index=0, leader_id=1, replica_nodes=[1], isr_nodes=[1])
    answers = {
        ApiVersionsResponse.API_KEY: lambda: ApiVersionsResponse(
            api_keys=[api(api_key=key, min_version=low, max_version=high) for key, (low, high) in known.items()]
        ),
        MetadataResponse.API_KEY: lambda: MetadataResponse(
            brokers=[node(node_id=n, host=f"kafka-{n}", port=9092) for n in range(1, of + 1)],
            controller_id=controller,
            topics=[entry(name="orders", partitions=[one])],
        ),
        ListPartitionReassignmentsResponse.API_KEY: lambda: ListPartitionReassignmentsResponse(topics=[]),
    }

    return speaking(known, answers)


def old_cluster(*ports: int) -> Deployment:
    """The inventory of brokers 1, 2, ... at these ports."""
    instances = tuple(
        Instance(
            cluster="old",
            component="kafka",
            host=Host(name=f"kafka-{n}", address="127.0.0.1"),
            roles=frozenset({"broker"}),
            settings=Settings(port=port, node_id=n),
        )
        for n, port in enumerate(ports, 1)
    )
    return Deployment(cluster="old", component="kafka", instances=instances, settings=Settings())


def read_old(version: tuple[int, ...], controller: int = 1) -> KafkaState:
    with serving(old_broker(version, controller)) as port:
        wanted = frozenset({"servers", "brokers", "quorum", "topics", "reassignments"})
        return read_state(old_cluster(port), timeout_s=4, readings=wanted)


def test_without_a_controller_nothing_is_decided_and_that_is_told() -> None:
    """After ZooKeeper had lost the sessions, two threads of a broker waited for each other: no controller any more.

    "Not known, bdops could not ask" is what each such cluster was told, the healthy ones too.
    https://github.com/apache/kafka/pull/7988
    """
    assert read_old((2, 5)).quorum == MetadataQuorum(leader_id=1, by_zookeeper=True)
    assert read_old((2, 5), controller=-1).quorum == MetadataQuorum(leader_id=None, by_zookeeper=True)
    well = by_zookeeper(cluster(3, ORDERS))
    assert {check(well, code).severity for code in ("KAFKA_QUORUM", "KAFKA_VOTER_LAG")} == {Severity.OK}
    without = by_zookeeper(cluster(3, ORDERS), controller=None)
    found = check(without, "KAFKA_QUORUM")
    assert (found.severity, "bdops zk check" in (found.hint or "")) == (Severity.CRITICAL, True)
    assert "KAFKA_QUORUM" in (check(without, "KAFKA_OFFLINE_PARTITIONS").hint or "")
    assert can_stop(without, 1).verdict is Permission.WAIT
    assert can_stop(without, 1, accept=("KAFKA_NO_CONTROLLER",)).verdict is Permission.OK


@pytest.mark.parametrize(("version", "told"), [((0, 10, 0), False), ((2, 3), False), ((2, 4), True)])
def test_old_versions_tell_brokers_and_topics(version: tuple[int, ...], told: bool) -> None:
    """Before Kafka 0.11 nothing was read: a question that could make a topic was not sent, though it names none."""
    state = read_old(version)
    assert ([b.id for b in state.brokers or ()], [t.name for t in state.topics or ()]) == ([1], ["orders"])
    assert (state.reassignments == ()) is told


def test_the_broker_that_is_the_controller_is_restarted_last() -> None:
    """In the order of their numbers each restart hit the new controller: an election at each. Here none was allowed.

    https://github.com/YelpArchive/kafka-utils/issues/150
    """
    state = by_zookeeper(cluster(3, ORDERS), volumes=())
    assert can_stop(state, 1).verdict is Permission.OK
    assert can_stop(state, 1, 2).verdict is Permission.REFUSE
    targets = restart.targets(KafkaView(state), [name(n) for n in (1, 2, 3)], "restart")
    assert ([t.name for t in targets], targets[0].leader_last) == ([name(2), name(3), name(1)], True)
    assert [restart.leads(KafkaView(state), name(n)) for n in (1, 2)] == [True, False]
    assert restart.whole(KafkaView(state), name(1), {}).done
    older = replace(state, reassignments=None)
    assert can_stop(older, 1).verdict is Permission.UNKNOWN
    assert can_stop(older, 1, accept=("KAFKA_UNREAD",)).verdict is Permission.OK


def test_what_only_the_controller_does_is_asked_of_the_broker_that_is_it() -> None:
    """Brokers with ZooKeeper pass no request on: leaders were to be elected by broker 1, which said NOT_CONTROLLER."""
    with serving(old_broker((2, 7), 2, of=2)) as one, serving(old_broker((2, 7), 2, of=2)) as two:
        actor = KafkaActor(old_cluster(one, two))
        asked = actor._with_connection(time.monotonic() + 5, lambda connection: connection.endpoint.port)
    assert asked == two


def test_brokers_may_be_restarted_while_the_cluster_moves_to_kraft() -> None:
    """The move asks for it, twice. The new controllers do not hear of brokers that still follow ZooKeeper.

    https://github.com/strimzi/proposals/pull/90
    """
    state = cluster(3, ORDERS, controllers=(11, 12, 13), apart=True, leader=11)
    assert state.quorum is not None
    servers = tuple(replace(s, by_zookeeper=s.name in {name(1), name(2), name(3)}) for s in state.servers or ())
    moving = replace(state, servers=servers, quorum=replace(state.quorum, observers=()), volumes=())
    assert [can_stop(moving, n).verdict for n in (1, 12)] == [Permission.OK, Permission.OK]
    assert restart.whole(KafkaView(moving), name(1), {}).done


def test_a_broker_that_recovers_its_logs_is_not_to_be_started_again() -> None:
    """Its host had crashed. An operator program restarted the broker each time before it had read its logs.

    https://github.com/strimzi/strimzi-kafka-operator/issues/5263
    """
    late = topic("orders", ((1, 2, 3), (1, 2)), ((2, 3, 1), (2, 1)))
    told = cluster(3, late, unregistered=(3,), refused=(3,), controllers=(1, 2), lags={3: 200})
    missing = check(told, "KAFKA_BROKER_MISSING")
    assert "leave it alone" in missing.objects[0].detail
    assert can_stop(told, 3).verdict is Permission.WAIT
    untold = by_zookeeper(told)
    assert "leave it alone" in (check(untold, "KAFKA_BROKER_MISSING").hint or "")
    assert can_stop(untold, 3).verdict is Permission.UNKNOWN
    assert can_stop(untold, 1).verdict is Permission.REFUSE


# Partitions


def test_the_broker_that_was_in_sync_last_is_the_one_to_start() -> None:
    """Broker 6 had fallen behind when 3, which led, was shut down. With both down, to start 6 helps nobody.

    https://github.com/confluentinc/librdkafka/issues/1812
    """
    before = cluster(6, topic("image", ((6, 3), (3,))), minimum=1)
    assert [can_stop(before, n).verdict for n in (3, 6)] == [Permission.WAIT, Permission.OK]
    lost = topic("image", partition(0, (6, 3), (3,), leader=None, offline=(6, 3)))
    after = cluster(6, lost, minimum=1, refused=(3, 6), fenced=(3, 6))
    (found,) = check(after, "KAFKA_OFFLINE_PARTITIONS").objects
    assert (found.blames, "last in sync: 3" in found.detail) == ((name(3),), True)


def test_a_failed_disk_with_the_only_good_copies_is_not_replaced() -> None:
    """A disk failed, with topics that have no other copy, or none in sync. (There it was the broker's only one.)

    "Replace the disk, then restart" makes empty partitions of them, and the copies that lag follow those.
    https://github.com/strimzi/strimzi-kafka-operator/issues/4844
    """
    dirs = (LogDir(broker=1, path="/data/a", error="KafkaStorageError"), LogDir(broker=1, path="/data/b"))
    alone = partition(0, (1,), leader=None, offline=(1,))
    lagging = partition(1, (1, 2), (1,), leader=None, offline=(1,))
    state = cluster(3, topic("interfaz", alone, lagging), minimum=1, log_dirs=dirs)
    for code in ("KAFKA_LOG_DIR_OFFLINE", "KAFKA_OFFLINE_PARTITIONS"):
        assert "only good copy of interfaz-0, interfaz-1" in (check(state, code).hint or "")
    safe = cluster(3, topic("interfaz", partition(0, (1, 2), (2,), offline=(1,))), minimum=1, log_dirs=dirs)
    assert "replace the disk" in (check(safe, "KAFKA_LOG_DIR_OFFLINE").hint or "")


def test_the_next_broker_waits_for_the_last_to_catch_up() -> None:
    """Broker 1 was ready again and not in sync yet, when the next was stopped: partitions went offline.

    https://github.com/strimzi/strimzi-kafka-operator/issues/3749
    """
    state = by_zookeeper(cluster(3, topic("orders", ((1, 2), (2,)), ((2, 3), (2, 3))), minimum=1))
    assert [can_stop(state, n).verdict for n in (2, 3)] == [Permission.WAIT, Permission.OK]


def test_the_followers_of_a_leader_that_is_alone_may_be_restarted_and_it_may_not() -> None:
    """One copy of three is in sync, and one is enough for writes: its broker could never be restarted.

    https://github.com/strimzi/strimzi-kafka-operator/issues/6052
    """
    state = by_zookeeper(cluster(3, topic("websocket", ((1, 2, 3), (1,)), (2, 3, 1), (3, 1, 2)), minimum=1))
    assert [can_stop(state, n).verdict for n in (1, 2, 3)] == [Permission.WAIT, Permission.OK, Permission.OK]
    assert "check the leader" in (check(state, "KAFKA_UNDER_REPLICATED").hint or "")


# Addresses and registrations


def test_brokers_that_advertise_one_address_are_not_well() -> None:
    """One address was set for all three. With ZooKeeper the others did not start; with KRaft nothing stops them.

    https://github.com/bitnami/charts/issues/1820
    """
    shared = tuple(Broker(id=n, host="192.168.1.1", port=32500) for n in (1, 2, 3))
    found = check(cluster(3, ORDERS, brokers=shared), "KAFKA_ADVERTISED_ADDRESS")
    assert (found.severity, [f.object for f in found.objects]) == (Severity.CRITICAL, ["192.168.1.1:32500"])
    own = tuple(replace(b, port=32500 + b.id) for b in shared)
    assert check(cluster(3, ORDERS, brokers=own), "KAFKA_ADVERTISED_ADDRESS").severity is Severity.OK


def test_a_broker_that_was_scaled_down_is_still_registered() -> None:
    """The next upgrade of the metadata was refused for its old version.

    https://github.com/strimzi/strimzi-kafka-operator/issues/10296
    """
    left = (*(Broker(id=n) for n in (1, 2, 3)), Broker(id=1002, fenced=True))
    found = check(cluster(3, ORDERS, brokers=left), "KAFKA_BROKER_FENCED")
    assert (found.severity, "decommission 1002" in (found.hint or "")) == (Severity.WARNING, True)


# Groups


def test_a_group_that_rebalances_for_ever_is_stalled() -> None:
    """It has members, and none has a partition; nothing is committed.

    https://github.com/confluentinc/confluent-kafka-python/issues/208
    """
    state = cluster(3, topic("BASE_GD", (1, 2, 3), (2, 3, 1)))
    samples = tuple(
        GroupSample(
            at=state.taken_at + timedelta(minutes=m - 10),
            offsets={"BASE_GD": {"BASE_GD-0": (244080, 252080 + m), "BASE_GD-1": (13100, 20100 + m)}},
        )
        for m in range(11)
    )
    group = Group(name="BASE_GD", state="PreparingRebalance", protocol="consumer")
    found = check(replace(state, groups=(group,), group_samples=samples), "KAFKA_GROUP_STALLED")
    assert (found.severity, "rebalances" in (found.hint or "")) == (Severity.CRITICAL, True)


# Ten more


def test_servers_that_came_back_under_new_numbers_are_not_taken_for_new_ones() -> None:
    """Each restart gave a broker the next number. Its replicas belong to a number that nobody has any more.

    "Start broker 1001" and "drain 1001" were the advice; both are impossible.
    https://github.com/bitnami/charts/issues/10361
    """
    gone = [partition(n, (1001 + n, 1002), (1001 + n,), leader=None, offline=(1001 + n, 1002)) for n in (0, 2)]
    state = replace(
        cluster(2, topic("orders", *gone)),
        expected=tuple(ExpectedServer(name=name(n), host=f"node{n}") for n in (1, 2)),
        brokers=tuple(Broker(id=1003 + n, host=f"node{n}", port=9092) for n in (1, 2)),
    )
    for code in ("KAFKA_OFFLINE_PARTITIONS", "KAFKA_UNDER_REPLICATED"):
        hint = check(state, code).hint or ""
        assert ("meta.properties" in hint, "drain" in hint) == (True, False)


def test_a_new_and_empty_broker_may_take_the_number_of_the_one_that_died() -> None:
    """The same, where each partition has a copy left: the old number is the shortest way, and a drain does as well."""
    state = cluster(3, topic("orders", ((1, 9), (1,)), ((2, 9), (2,))))
    hint = check(state, "KAFKA_UNDER_REPLICATED").hint or ""
    assert ("meta.properties" in hint, "bdops kafka drain 9" in hint) == (True, True)


def test_a_broker_that_sends_clients_to_their_own_hosts_is_told() -> None:
    """It is at 10.0.1.101 and advertises localhost: the first connection succeeds, and no later one.

    https://github.com/wurstmeister/kafka-docker/issues/169
    """
    server = ExpectedServer(name=name(1), host="node1", node_id=1, address="10.0.1.101")
    state = cluster(1, topic("test", (1,)), controllers=(1,), brokers=(Broker(id=1, host="localhost", port=9092),))
    found = check(replace(state, expected=(server,)), "KAFKA_ADVERTISED_ADDRESS")
    assert (found.severity, [f.object for f in found.objects]) == (Severity.WARNING, [name(1)])
    here = replace(state, expected=(replace(server, address="127.0.0.1"),))
    assert check(here, "KAFKA_ADVERTISED_ADDRESS").severity is Severity.OK


def test_brokers_that_are_clusters_of_their_own_are_not_to_be_started() -> None:
    """Three pods with the same node.id and no common quorum: each is well, alone.

    https://github.com/bitnami/containers/issues/43516
    """
    state = cluster(3, topic("a", (1,)), unregistered=(2, 3), controllers=(1,), lags={2: None, 3: None})
    found = check(state, "KAFKA_BROKER_MISSING")
    assert ("cluster of its own" in found.objects[0].detail, "node.id" in (found.hint or "")) == (True, True)


def test_where_all_replicas_are_needed_more_of_them_are_not_the_cure() -> None:
    """Three replicas, and a minimum of three: each patch of the servers stops writers. "Three replicas" was advised.

    https://repost.aws/knowledge-center/msk-avoid-disruption-during-patching
    """
    state = cluster(3, topic("pay", (1, 2, 3), (2, 3, 1)), minimum=3)
    assert "min.insync.replicas=2" in (check(state, "KAFKA_RF_LOW").hint or "")
    assert can_stop(state, 1).verdict is Permission.REFUSE
    assert can_stop(state, 1, accept=("KAFKA_REPLICAS_AT_MIN",)).verdict is Permission.OK


def test_what_stops_with_a_topic_of_kafka_itself_is_told() -> None:
    """A partition of the transactions' topic takes no writes: producers got errors that spoke of old epochs.

    https://github.com/confluentinc/librdkafka/issues/3003
    """
    state = cluster(3, topic("__transaction_state", ((1, 2, 3), (1,)), (2, 3, 1)))
    found = check(state, "KAFKA_UNDER_MIN_ISR")
    assert (found.severity, "transactions" in found.objects[0].detail) == (Severity.CRITICAL, True)


TEXT = """Topic:test-str-01       PartitionCount:2       ReplicationFactor:1     Configs:
        Topic: test-str-01      Partition: 0    Leader: 3       Replicas: 3     Isr: 3
        Topic: test-str-01      Partition: 1    Leader: 5       Replicas: 5     Isr: 5
"""


def test_writes_are_not_said_to_be_taken_where_the_minimum_is_not_told() -> None:
    """The brokers' default was two, which the tool does not print: each write with acks=all was refused.

    https://github.com/edenhill/kcat/issues/184
    """
    state = KafkaState.from_text(TEXT, "topics.txt", datetime(2026, 11, 25, tzinfo=UTC))
    assert state is not None
    found = check(state, "KAFKA_UNDER_MIN_ISR")
    assert (found.severity, "takes writes" in found.summary) == (Severity.UNKNOWN, False)
    assert "--entity-name test-str-01" in (found.hint or "")
    told = running(cluster(6, topic("test-str-01", (3,), (5,))), "3.6")
    assert "lower its minimum" in (check(told, "KAFKA_UNDER_MIN_ISR").hint or "")
    assert "are refused" in check(told, "KAFKA_RF_LOW").objects[0].detail


def test_one_of_two_controllers_is_not_stopped_unasked() -> None:
    """https://github.com/bitnami/charts/issues/20496"""
    state = cluster(2, topic("t", (1, 2)), minimum=1, controllers=(1, 2))
    assert {r.rule for r in can_stop(state, 1).reasons} == {"KAFKA_NO_SPARE_VOTER"}


def test_a_broker_that_cannot_start_may_be_restarted_while_the_others_may_not() -> None:
    """A wrong setting kept it from starting. Its restart, with the right one, waited for all to be well.

    https://github.com/strimzi/strimzi-kafka-operator/issues/3710
    """
    late = topic("orders", ((1, 2, 3), (2, 3)))
    state = cluster(3, late, leader=2, fenced=(1,), refused=(1,))
    assert [can_stop(state, n).verdict for n in (1, 2)] == [Permission.OK, Permission.REFUSE]


@pytest.mark.parametrize(
    ("committed", "end", "start", "words"),
    [(3787, 1678, 0, "beyond the log's end"), (100, 5_000_000, 5_000_000, "deleted unread")],
    ids=["beyond", "before"],
)
def test_an_offset_outside_the_log_is_neither_a_lag_nor_well(committed: int, end: int, start: int, words: str) -> None:
    """Tools showed a lag of -2109, and one of millions in an empty topic.

    https://github.com/confluentinc/kafka/issues/101 and https://github.com/redpanda-data/redpanda/issues/30624
    """
    state = cluster(3, topic("photos", (1, 2, 3)))
    sample = GroupSample(at=state.taken_at, offsets={"etl": {"photos-0": (committed, end)}}, starts={"photos-0": start})
    group = Group(name="etl", state="Stable", protocol="consumer")
    state = replace(state, groups=(group,), group_samples=(sample,))
    assert words in check(state, "KAFKA_GROUP_OUTSIDE_LOG").objects[0].detail
    assert check(state, "KAFKA_GROUP_STALLED").severity is Severity.OK


def test_a_broker_that_hangs_is_not_started_a_second_time() -> None:
    """Its network volume stood still, and the process waited for it without an end.

    https://github.com/mosip/mosip-infra/issues/1940
    """
    state = cluster(3, ORDERS)
    hangs = Server(name=name(3), error="connected, but no answer to ApiVersions", error_code="UNREACHABLE")
    found = check(replace(state, servers=(*(state.servers or ())[:2], hangs)), "KAFKA_SERVER_UNREACHABLE")
    assert "do not start a second one" in (found.hint or "")


def test_the_last_broker_that_is_in_sync_is_not_told_to_end_writes_alone() -> None:
    """Two of three had no space left. Writes were refused already: what the third one kept up was reading.

    https://github.com/strimzi/strimzi-kafka-operator/issues/7484
    """
    state = cluster(3, topic("orders", ((1, 2, 3), (1,))), refused=(2, 3), unregistered=(2, 3), controllers=())
    answer = can_stop(by_zookeeper(state), 1)
    assert answer.verdict is Permission.REFUSE
    assert any("nobody could lead it" in reason.harm for reason in answer.reasons)
    # That is true of the last one alone, and not of one that is catching up.
    late = cluster(3, topic("orders", ((1, 2, 3), (1,))), controllers=())
    for broker, last in ((1, True), (2, False)):
        harms = [reason.harm for reason in can_stop(by_zookeeper(late), broker).reasons]
        assert any("writes would be refused" in harm for harm in harms)
        assert any("nobody could lead it" in harm for harm in harms) is last
