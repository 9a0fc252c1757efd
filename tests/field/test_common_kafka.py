"""What operators of Kafka meet most often, with what is right to say of it. What a report leaves out is healthy."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.components.kafka.client.queries import EARLIEST, LATEST
from bdops.components.kafka.collect.collector import READINGS
from bdops.components.kafka.collect.history import Observation, read_history, write_history
from bdops.components.kafka.collect.largest_logs import judged, largest
from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.facts.versions import release_of_level, release_of_requests
from bdops.components.kafka.gates.stop import gate_facts
from bdops.components.kafka.operations.planner.from_state import source_of
from bdops.components.kafka.state import (
    Broker,
    Group,
    GroupSample,
    KafkaState,
    LargeLog,
    LogDir,
    MetadataQuorum,
    OpenTransaction,
    Reassignment,
    ReassignmentSample,
    Server,
    Term,
    with_observers,
)
from bdops.core.gate import Permission, evaluate
from bdops.core.model import CheckOverride
from tests.support.kafka.builders import cluster, name, partition, topic

GIB = 1 << 30
OFFSETS = "__consumer_offsets"


def check(state: KafkaState, code: str, override: CheckOverride | None = None) -> CheckResult:
    """The check asked alone, when a live cluster is read for no more than it needs and uses."""
    (one,) = (c for c in COMPONENT.checks if c.code == code)
    unread: dict[str, Any] = dict.fromkeys(READINGS - {*one.needs, *one.uses})
    read = replace(state, **unread)
    (found,) = run_checks([one], read, component="kafka", overrides={code: override} if override else {})
    return found


def said(state: KafkaState, code: str) -> str:
    """All that an operator reads of a check that is not ok."""
    found = check(state, code)
    assert found.severity is not Severity.OK, found.summary
    return " ".join([found.summary, *(o.detail or "" for o in found.objects), found.hint or ""])


# Observers of Confluent Server

MULTI_REGION = (
    "Topic: async\tPartitionCount: 1\tReplicationFactor: 4\tConfigs: min.insync.replicas=1,"
    'confluent.placement.constraints={"version":1,"replicas":[{"count":2,"constraints":{"rack":"west"}}],'
    '"observers":[{"count":2,"constraints":{"rack":"east"}}]}\n'
)


@pytest.mark.parametrize(
    ("header", "column"), [(MULTI_REGION, ""), ("", "\tObservers: 3,4"), ("", "\tLiveObservers: 3,4")]
)
def test_observers_are_not_to_be_in_sync(header: str, column: str) -> None:
    """They copy from another region, and were under-replicated for ever.

    https://docs.confluent.io/platform/current/multi-dc-deployments/multi-region.html
    """
    rows = f"\tTopic: async\tPartition: 0\tLeader: 2\tReplicas: 2,1,3,4\tIsr: 2,1\tOffline: {column}\n"
    header = header or "Topic: async\tPartitionCount: 1\n"
    state = KafkaState.from_text(header + rows, "topics.txt", datetime(2026, 12, 1, tzinfo=UTC))
    assert state is not None
    assert check(state, "KAFKA_UNDER_REPLICATED").severity is Severity.OK
    late = KafkaState.from_text(header + rows.replace("Isr: 2,1", "Isr: 2"), "topics.txt", state.taken_at)
    assert late is not None
    assert "1 of 2 replicas in sync; missing: 1" in said(late, "KAFKA_UNDER_REPLICATED")


def test_observers_hold_up_no_restart() -> None:
    topics = (topic("async", ((1, 2, 3, 4), (1, 2))),)
    settings = {"async": {"min.insync.replicas": "1", "confluent.placement.constraints": '{"observers":[{"count":2}]}'}}
    state = cluster(4, *with_observers(topics, settings), topic_configs=settings)
    assert {evaluate(gate_facts(state), [name(n)], ()).verdict for n in (1, 3)} == {Permission.OK}
    # One that was promoted is in sync, and counts.
    promoted = replace(topics[0].partitions[0], isr=(1, 3), observers=(3, 4))
    assert promoted.to_sync == (1, 2, 3)


# Disks that fill up


def disk(broker: int, replicas: Mapping[str, int], *, size: int = 1000, path: str = "/data") -> LogDir:
    free = (size * GIB) - sum(replicas.values())
    return LogDir(broker=broker, path=path, total_bytes=size * GIB, usable_bytes=free, replicas=dict(replicas))


def test_offsets_that_grow_are_compacted_and_not_cut() -> None:
    """Partitions of 500 GB, with no error. "Shorten the retention of the largest topic" loses the groups' offsets.

    https://github.com/kafka-dev/kafka/issues/75
    """
    dirs = tuple(disk(b, {f"{OFFSETS}-0": 950 * GIB}) for b in (1, 2, 3))
    state = cluster(3, topic(OFFSETS, (1, 2, 3)), log_dirs=dirs)
    assert "do not shorten the retention of __consumer_offsets" in said(state, "KAFKA_DISK_USE")
    assert "950.0 GiB: it is not compacted" in said(state, "KAFKA_COMPACTION")
    off = {str(b): {"log.cleaner.enable": "false"} for b in (1, 2, 3)}
    assert "set log.cleaner.enable=true" in said(replace(state, broker_configs=off), "KAFKA_COMPACTION")
    deletes = {OFFSETS: {"min.insync.replicas": "2", "cleanup.policy": "delete"}}
    assert "cleanup.policy=compact" in said(replace(state, topic_configs=deletes), "KAFKA_COMPACTION")


def test_the_broker_whose_log_cleaner_has_stopped_is_named() -> None:
    """https://www.netdata.cloud/guides/kafka/kafka-broker-out-of-disk/"""
    sizes = {1: GIB // 10, 2: 60 * GIB, 3: GIB // 10}
    dirs = tuple(disk(b, {"customers-0": size}) for b, size in sizes.items())
    compacted = {"customers": {"min.insync.replicas": "2", "cleanup.policy": "compact"}}
    state = cluster(3, topic("customers", (1, 2, 3)), log_dirs=dirs, topic_configs=compacted)
    assert "the log cleaner has stopped on broker 2 (node2)" in said(state, "KAFKA_COMPACTION")
    # One that is still being copied is smaller, and large logs that are alike are just large.
    copying = replace(state, topics=(topic("customers", ((1, 2, 3), (2,))),))
    alike = replace(state, log_dirs=tuple(disk(b, {"customers-0": 60 * GIB}) for b in (1, 2, 3)))
    assert {check(s, "KAFKA_COMPACTION").severity for s in (copying, alike)} == {Severity.OK}


def test_a_limit_of_compacted_logs_that_is_taken_away_warns_of_none() -> None:
    """`warning: null` in the inventory; one of the copies is on a broker that did not tell its sizes."""
    dirs = (disk(1, {f"{OFFSETS}-0": 950 * GIB}),)
    state = cluster(3, topic(OFFSETS, (1, 2, 3), (2, 3)), log_dirs=dirs)
    assert check(state, "KAFKA_COMPACTION").severity is Severity.WARNING
    none = CheckOverride(limits={"size": (None, None)})
    assert check(state, "KAFKA_COMPACTION", none).severity is Severity.OK


def test_one_full_directory_of_several_is_evened_out_within_the_broker() -> None:
    """https://github.com/strimzi/kafka-quotas-plugin/issues/2"""
    dirs = (disk(1, {"orders-0": 930 * GIB}, path="/d1"), disk(1, {"orders-1": GIB}, path="/d2"))
    state = cluster(1, topic("orders", (1,), (1,)), controllers=(1,), log_dirs=dirs)
    assert "`bdops kafka disks`" in said(state, "KAFKA_DISK_USE")


def test_a_larger_disk_may_hold_more() -> None:
    dirs = tuple(disk(b, {f"t-{b}": size * GIB // 2}, size=size) for b, size in ((1, 1000), (2, 1000), (3, 4000)))
    state = cluster(3, topic("t", (1,), (1,), (2,), (3,)), log_dirs=dirs)
    assert check(state, "KAFKA_DISK_SKEW").severity is Severity.OK
    alike = tuple(replace(d, total_bytes=1000 * GIB) for d in dirs)
    assert check(replace(state, log_dirs=alike), "KAFKA_DISK_SKEW").severity is Severity.WARNING


DAY_MS = 86_400_000
NOW_MS = 1_800_000_000_000


def large_log(times_ms: list[int], **settings: str) -> LargeLog:
    """What is found of a log of 100 GiB whose records have these times, asked as a broker answers."""

    def ask(times: Mapping[str, int]) -> dict[str, tuple[int, int]]:
        ((of, at),) = times.items()
        if at in (EARLIEST, LATEST):
            return {of: (0 if at == EARLIEST else len(times_ms), -1)}
        stay = [(n, t) for n, t in enumerate(times_ms) if t >= at]
        return {of: stay[0]} if stay else {}

    found = {"cleanup.policy": "delete", "retention.ms": str(2 * DAY_MS), "segment.bytes": str(GIB)} | settings
    (log,) = judged({"t-0": (1, 100 * GIB)}, {"t": found}, ask, NOW_MS)
    return log


def test_records_that_outlive_their_retention_are_told_with_the_cause() -> None:
    """Two days were to be kept, and five were there: a producer sent microseconds, which Kafka takes for the future.

    https://github.com/apache/kafka/pull/4473 https://github.com/bitnami/containers/issues/78629
    """
    state = cluster(1, topic("t", (1,)), controllers=(1,), log_dirs=())
    days = [NOW_MS - n * DAY_MS for n in (5, 4, 3, 2, 1, 0)]
    future = large_log([*days, NOW_MS * 1000])
    assert "a producer sends wrong times" in said(replace(state, largest_logs=(future,)), "KAFKA_RETENTION")
    kept = large_log(days)
    assert (kept.overdue, kept.ahead_until) == (0.5, None)
    assert "50.0 GiB of 100.0 GiB are older than its retention of 2 d" in said(
        replace(state, largest_logs=(kept,)), "KAFKA_RETENTION"
    )
    well = (
        large_log(days[3:]),
        large_log(days, **{"retention.ms": "-1"}),
        large_log(days, **{"cleanup.policy": "compact"}),
    )
    assert check(replace(state, largest_logs=well), "KAFKA_RETENTION").severity is Severity.OK


def test_segments_that_the_remote_storage_does_not_take_stay_on_the_disk() -> None:
    """https://github.com/Aiven-Open/tiered-storage-for-apache-kafka/issues/596"""
    log = large_log([], **{"remote.storage.enable": "true", "local.retention.bytes": str(4 * GIB)})
    state = cluster(1, topic("t", (1,)), controllers=(1,), log_dirs=(), largest_logs=(log,))
    assert "RemoteLogManager" in said(state, "KAFKA_RETENTION")


def test_the_largest_logs_are_asked_of_their_leaders() -> None:
    topics = (
        topic("a", (1, 2), (2, 1)),
        topic("small", (1, 2)),
        topic("gone", partition(0, (1, 2), (1,), leader=None)),
    )
    held = {"a-0": 3 * GIB, "a-1": 5 * GIB, "small-0": 5, "gone-0": 9 * GIB, "deleted-0": 9 * GIB}
    assert largest([disk(1, held), disk(2, held)], topics) == {"a-1": (2, 5 * GIB)}


def test_logs_of_deleted_topics_and_broken_off_moves_are_found() -> None:
    """https://github.com/apache/kafka/pull/7741"""
    dirs = (disk(1, {"orders-0": GIB, "old-0": 40 * GIB}), disk(2, {"orders-0": GIB}), disk(3, {"orders-0": GIB}))
    state = cluster(3, topic("orders", (1, 2, 3)), log_dirs=dirs)
    assert "40.0 GiB in 1 log that it is to have no copy of: old-0" in said(state, "KAFKA_LOG_LEFT")
    # A deletion ends when all brokers that had a copy are up.
    down = replace(state, brokers=(state.brokers or ())[:2])
    assert "Start broker 3 (node3). Delete no znodes" in said(down, "KAFKA_LOG_LEFT")
    assert check(replace(state, log_dirs=dirs[1:]), "KAFKA_LOG_LEFT").severity is Severity.OK


def test_a_topic_that_is_marked_for_deletion_is_not_to_be_led_again() -> None:
    """https://github.com/airbnb/kafkat/issues/4"""
    text = (
        "Topic: old\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \tMarkedForDeletion: true\n"
        "\tTopic: old\tPartition: 0\tLeader: none\tReplicas: 3\tIsr: 3\tMarkedForDeletion: true\n"
        "Topic: new\tPartitionCount: 1\n"
        "\tTopic: new\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n"
    )
    state = KafkaState.from_text(text, "topics.txt", datetime(2026, 12, 1, tzinfo=UTC))
    assert state is not None
    assert check(state, "KAFKA_OFFLINE_PARTITIONS").severity is Severity.OK
    assert "start those that are down" in said(state, "KAFKA_LOG_LEFT")


# Upgrades, certificates


def servers(state: KafkaState, **fields: Any) -> KafkaState:
    return replace(state, servers=tuple(replace(s, **fields) for s in state.servers or ()))


def test_an_upgrade_that_nobody_finished_is_told() -> None:
    """https://github.com/strimzi/strimzi-kafka-operator/pull/9420"""
    state = servers(cluster(3, topic("t", (1, 2, 3))), metadata_version=14, metadata_newest=21)
    assert "`kafka-features.sh upgrade --metadata 3.9`" in said(state, "KAFKA_UPGRADE_UNFINISHED")
    assert check(servers(state, metadata_version=21), "KAFKA_UPGRADE_UNFINISHED").severity is Severity.OK
    one = (replace((state.servers or ())[0], metadata_newest=14), *(state.servers or ())[1:])
    assert "speaks Kafka 3.6, and others 3.9" in said(replace(state, servers=one), "KAFKA_UPGRADE_UNFINISHED")
    old = servers(cluster(3, quorum=MetadataQuorum(leader_id=1, by_zookeeper=True)), by_zookeeper=True, release="2.8")
    left = replace(old, broker_configs={"1": {"inter.broker.protocol.version": "2.3-IV1"}})
    assert "inter.broker.protocol.version=2.8" in said(left, "KAFKA_UPGRADE_UNFINISHED")
    assert (release_of_level(7), release_of_level(99), release_of_requests({10_000: (0, 1)})) == ("3.3", None, None)


def test_a_move_to_kraft_that_stopped_half_way_names_who_is_left() -> None:
    """https://github.com/bitnami/containers/issues/54066"""
    state = cluster(3, topic("t", (1, 2, 3)), controllers=(6, 7, 8), apart=True, leader=6)
    half = tuple(replace(s, by_zookeeper=s.name in (name(2), name(3))) for s in state.servers or ())
    text = said(replace(state, servers=half), "KAFKA_UPGRADE_UNFINISHED")
    assert ("2 brokers to go" in text, "leave ZooKeeper running" in text) == (True, True)


def test_certificates_are_renewed_before_they_run_out() -> None:
    """All replicas fell out of sync at the minute in which they did.

    https://github.com/strimzi/strimzi-kafka-operator/issues/8878
    """
    state = cluster(3, topic("t", (1, 2, 3)))
    since, until = state.taken_at - timedelta(days=360), state.taken_at + timedelta(days=5)
    late = servers(state, certificate_from=since, certificate_until=until)
    assert "runs out on 2026-11-30, in 5 d" in said(late, "KAFKA_CERTIFICATE")
    # One of a day's life that is renewed every eight hours is well.
    short = servers(state, certificate_from=state.taken_at, certificate_until=state.taken_at + timedelta(days=1))
    assert check(short, "KAFKA_CERTIFICATE").severity is Severity.OK
    error = "the server's certificate is not accepted: certificate has expired"
    over = replace(state, servers=(Server(name=name(1), error=error, error_code="UNREACHABLE"),))
    assert "renew the certificates" in said(over, "KAFKA_SERVER_UNREACHABLE")


@pytest.mark.parametrize("by_zookeeper", [False, True])
def test_a_controller_that_changes_again_and_again_is_told(by_zookeeper: bool) -> None:
    state = cluster(3, topic("t", (1, 2, 3)))
    if by_zookeeper:
        state = replace(state, quorum=MetadataQuorum(leader_id=1, by_zookeeper=True))
    terms = tuple(
        Term(at=state.taken_at - timedelta(minutes=5 * n), leader_id=n % 2, epoch=None if by_zookeeper else 90 - n)
        for n in reversed(range(9))
    )
    assert "elected anew 8 times in 40 m" in said(replace(state, terms=terms), "KAFKA_QUORUM")
    # A rolling restart needs a few.
    assert check(replace(state, terms=terms[:4]), "KAFKA_QUORUM").severity is Severity.OK


def test_who_was_the_controller_is_remembered(tmp_path: Path) -> None:
    now = datetime(2026, 12, 1, tzinfo=UTC)
    write_history(
        tmp_path / "window", [Observation(at=now, controller=(2, 7)), Observation(at=now + timedelta(minutes=1))]
    )
    found = read_history(tmp_path / "window", now + timedelta(minutes=2))
    assert [o.controller for o in found] == [(2, 7), None]


def test_a_group_whose_members_come_and_go_gets_more_time() -> None:
    """https://github.com/ClickHouse/ClickHouse/issues/33433"""
    state = cluster(3, topic("events", (1, 2, 3)))
    samples = tuple(
        GroupSample(at=state.taken_at - timedelta(minutes=m), offsets={"etl": {"events-0": (100, 9000 - m)}})
        for m in reversed(range(15))
    )
    groups = (Group(name="etl", state="PreparingRebalance", protocol="consumer"),)
    assert "max.poll.records" in said(replace(state, groups=groups, group_samples=samples), "KAFKA_GROUP_STALLED")


# Replicas and topics of Kafka's own


def test_a_broker_that_is_up_and_stays_late_is_restarted_alone() -> None:
    """Its follower had given up on the partition after an error.

    https://github.com/apache/kafka/pull/6716 https://issues.apache.org/jira/browse/KAFKA-2729
    """
    state = cluster(3, topic("t", ((1, 2, 3), (1, 2)), ((2, 3, 1), (1, 2)), (1, 2)))
    assert "broker 3 (node3) is up. If it was just started, wait" in said(state, "KAFKA_UNDER_REPLICATED")
    down = replace(state, brokers=(state.brokers or ())[:2])
    assert "is up" not in said(down, "KAFKA_UNDER_REPLICATED")


def test_brokers_that_are_late_together_are_not_restarted() -> None:
    """https://github.com/strimzi/strimzi-kafka-operator/issues/8878"""
    late = topic("t", *[((b, b % 6 + 1, (b + 1) % 6 + 1), (b,)) for b in range(1, 7)])
    state = cluster(6, late)
    for code in ("KAFKA_UNDER_REPLICATED", "KAFKA_UNDER_MIN_ISR"):
        assert "what they share" in said(state, code)
    racks = {b: "west" if b < 4 else "east" for b in range(1, 7)}
    cut_off = cluster(6, topic("t", ((1, 2, 4), (1, 2)), ((2, 3, 5), (2, 3)), ((3, 1, 6), (3, 1))), racks=racks)
    assert "all in rack east" in said(cut_off, "KAFKA_UNDER_REPLICATED")
    throttled = {"t": {"min.insync.replicas": "2", "follower.replication.throttled.replicas": "0:4,1:5"}}
    assert "doctor --fix" in said(replace(cut_off, topic_configs=throttled), "KAFKA_UNDER_REPLICATED")
    # Who does not answer is no broker that is up.
    silent = cluster(3, topic("t", ((1, 2, 3), (1, 2))), silent=(3,))
    assert "is up" not in said(silent, "KAFKA_UNDER_REPLICATED")


def test_a_directory_that_went_offline_may_just_be_full() -> None:
    """https://www.data-dynamics.io/en/blog/kafka-disk-full-incident-response"""
    held = {"t-0": 950 * GIB}
    dirs = (disk(1, held), disk(2, held), LogDir(broker=3, path="/data", error="KafkaStorageError"))
    state = cluster(3, topic("t", ((1, 2, 3), (1, 2))), log_dirs=dirs)
    assert "may be full, and not broken" in said(state, "KAFKA_LOG_DIR_OFFLINE")


def test_what_keeps_somebodys_move_from_getting_on_is_named() -> None:
    """https://github.com/cruise-control-for-kafka/cruise-control/issues/1167"""
    move = Reassignment(partition="t-0", adding=(4,), removing=(3,))
    state = cluster(4, topic("t", ((1, 2, 3, 4), (1, 2, 3))), reassignments=(move,))
    at = [state.taken_at - timedelta(minutes=m) for m in (40, 20, 0)]
    samples = tuple(ReassignmentSample(at=t, copied_bytes={"t-0": GIB}) for t in at)
    stuck = replace(state, reassignment_samples=samples, log_dirs=(disk(4, {"t-0": GIB}),))
    slow = {"4": {"follower.replication.throttled.rate": "1000"}, "": {}}
    assert "a throttle is set (broker 4 (node4): 1000 B/s" in said(
        replace(stuck, broker_configs=slow), "KAFKA_REASSIGNMENT_STUCK"
    )
    full = replace(stuck, log_dirs=(disk(4, {"t-0": 1000 * GIB}),))
    assert "a disk of broker 4 (node4) is full" in said(full, "KAFKA_REASSIGNMENT_STUCK")
    failed = replace(stuck, log_dirs=(LogDir(broker=4, path="/data", error="KafkaStorageError"),))
    assert "see KAFKA_LOG_DIR_OFFLINE" in said(failed, "KAFKA_REASSIGNMENT_STUCK")


def test_a_state_that_was_made_by_hand_has_no_inventory_to_compare_with() -> None:
    state = cluster(3, topic("t", (1, 2, 3)), expected=None)
    assert check(state, "KAFKA_QUORUM").severity is Severity.OK


def test_a_new_and_empty_broker_gets_replicas_and_no_election() -> None:
    state = cluster(4, topic("t", *[(1, 2, 3), (2, 3, 1), (3, 1, 2)] * 10))
    assert "`bdops kafka rebalance` brings some" in said(state, "KAFKA_LEADER_SKEW")
    two = replace(state, brokers=(*(state.brokers or ()), Broker(id=5)))
    assert "on brokers 4 (node4), 5 yet" in said(two, "KAFKA_LEADER_SKEW")


def test_a_broker_that_got_an_empty_disk_is_left_to_fill_it() -> None:
    """https://github.com/strimzi/strimzi-kafka-operator/issues/8078"""
    topics = topic("t", *[((1, 2, 3), (1, 2))] * 5, *[((3, 1, 2), (1, 2))] * 5)
    held = {"t-0": 400 * GIB}
    state = cluster(3, topics, log_dirs=(disk(1, held), disk(2, held), disk(3, {"t-0": GIB})))
    assert {check(state, code).severity for code in ("KAFKA_DISK_SKEW", "KAFKA_LEADER_SKEW")} == {Severity.OK}


def test_a_broker_that_recovers_is_waited_for() -> None:
    state = cluster(3, topic("t", ((1, 2, 3), (1, 2))), fenced=(3,))
    assert "A restart begins its recovery anew" in said(state, "KAFKA_BROKER_FENCED")
    gone = cluster(3, topic("t", ((1, 2, 3), (1, 2))), fenced=(3,), refused=(3,))
    assert "Start or wake that broker" in said(gone, "KAFKA_BROKER_FENCED")


def test_a_transaction_that_hangs_comes_with_the_command_that_ends_it() -> None:
    """KIP-664"""
    state = cluster(3, topic("t", (1, 2, 3)))
    since = state.taken_at - timedelta(days=2)
    hanging = OpenTransaction(partition="t-0", producer=7, start=100, since=since, held=9000, hanging=True)
    sample = GroupSample(at=state.taken_at, offsets={}, transactions=(hanging,))
    text = said(replace(state, group_samples=(sample,)), "KAFKA_TRANSACTION_OPEN")
    assert "bdops kafka transactions abort t-0" in text


def test_the_offsets_topic_is_the_first_to_get_more_copies() -> None:
    """Its one replica was on the broker that died, and all groups of that partition stopped.

    https://github.com/confluentinc/librdkafka/issues/2136
    """
    text = (
        "\tTopic: MCC\tPartition: 0\tLeader: 145\tReplicas: 147\tIsr: 147\n"
        f"\tTopic: {OFFSETS}\tPartition: 0\tLeader: -1\tReplicas: 103\tIsr: 103\n"
        f"\tTopic: {OFFSETS}\tPartition: 1\tLeader: 145\tReplicas: 145\tIsr: 145\n"
    )
    state = KafkaState.from_text(text, "topics.txt", datetime(2026, 12, 1, tzinfo=UTC))
    assert state is not None
    assert f"`bdops kafka set-replication 3 --topic {OFFSETS}`" in said(state, "KAFKA_RF_LOW")
    assert "groups that are kept in it cannot join or commit" in said(state, "KAFKA_OFFLINE_PARTITIONS")


def test_transactions_that_can_never_begin_are_told() -> None:
    """https://github.com/Apicurio/apicurio-registry/issues/1147"""
    factors = {"offsets.topic.replication.factor": "1", "transaction.state.log.replication.factor": "3"}
    state = cluster(2, topic(OFFSETS, (1,)), controllers=(1,), broker_configs={"1": factors, "": {}})
    assert "initTransactions waits" in said(state, "KAFKA_OFFSETS_TOPIC")
    # A laboratory, with the default.
    one = cluster(1, topic(OFFSETS, (1,)), controllers=(1,), broker_configs={"1": factors, "": {}})
    assert check(one, "KAFKA_OFFSETS_TOPIC").severity is Severity.OK
    three = cluster(3, topic(OFFSETS, (1, 2, 3)), broker_configs={"1": factors})
    assert check(three, "KAFKA_OFFSETS_TOPIC").severity is Severity.OK


def test_a_plan_tells_which_topics_are_placed_by_rules_that_it_does_not_know() -> None:
    """https://docs.confluent.io/platform/current/multi-dc-deployments/multi-region.html"""
    settings = {"async": {"min.insync.replicas": "1", "confluent.placement.constraints": '{"observers":[{"count":1}]}'}}
    state = cluster(3, topic("async", (1, 2, 3)), topic_configs=settings, log_dirs=())
    assert any(w.startswith("async: Confluent Server places") for w in source_of(state).warnings)
