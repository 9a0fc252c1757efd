"""Upgrades of Kafka, and disks that do not empty, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.kafka.client import queries
from bdops.components.kafka.collect.largest_logs import judged
from bdops.components.kafka.log_lines import LOG_RULES
from bdops.components.kafka.snapshots.content import quota_text
from bdops.components.kafka.state import Broker, KafkaState, LargeLog, LogDir
from bdops.logs.matcher import explain
from tests.field.test_common_kafka import GIB, OFFSETS, check, disk, said, servers
from tests.support.kafka.builders import cluster, name, partition, topic

MIB = 1 << 20
PROTOCOL = "inter.broker.protocol.version"


# An upgraded broker that the older ones do not understand


def upgrading(releases: Sequence[str], protocols: Sequence[str], late: int | None) -> KafkaState:
    """With ZooKeeper, where each broker has a release and a protocol; `late` is not in sync with the others."""
    numbers = range(1, len(releases) + 1)
    partitions = [partition(n, tuple(numbers), [b for b in numbers if b != late]) for n in range(9)]
    state = cluster(len(releases), topic("t", *partitions), controllers=(), minimum=1)
    servers = tuple(
        replace(s, by_zookeeper=True, release=r) for s, r in zip(state.servers or (), releases, strict=True)
    )
    configs = {str(n): {PROTOCOL: p} for n, p in zip(numbers, protocols, strict=True) if p}
    quorum = replace(state.quorum, by_zookeeper=True) if state.quorum else None
    return replace(state, servers=servers, broker_configs=configs, quorum=quorum)


@pytest.mark.parametrize(
    ("releases", "protocols", "setting"),
    [
        (("1.0", "1.0", "1.1"), ("1.0-IV0", "1.0-IV0", "1.1-IV0"), "1.0"),
        (("2.3", "2.3", "3.4"), ("2.3-IV1", "2.3-IV1", "3.4-IV0"), "2.3"),
        (("0.10", "0.10", "0.11"), ("0.10.2-IV0", "0.10.2-IV0", "0.11.0-IV2"), "0.10.2"),
        (("0.11", "0.11", "1.0"), ("", "", "1.0-IV0"), "0.11.0"),
    ],
)
def test_an_upgrade_does_not_go_on_while_the_new_broker_is_not_understood(
    releases: Sequence[str], protocols: Sequence[str], setting: str
) -> None:
    """The hint was to restart the others too, which leaves one replica in sync, and then none.

    https://github.com/confluentinc/cp-docker-images/issues/491
    """
    state = upgrading(releases, protocols, late=3)
    for code in ("KAFKA_UPGRADE_UNFINISHED", "KAFKA_UNDER_REPLICATED"):
        assert "restart no other broker yet: broker 3 (node3) must catch up" in said(state, code)
        assert f"set {PROTOCOL}={setting} in server.properties there" in said(state, code)


@pytest.mark.parametrize(
    ("releases", "protocols", "late"),
    [
        # As the upgrade notes want it, just restarted.
        (("1.0", "1.0", "1.1"), ("1.0-IV0",) * 3, 3),
        # It is in sync all the same.
        (("3.5", "3.5", "3.6"), ("3.5-IV2", "3.5-IV2", "3.6-IV2"), None),
        # One was started with an old version by mistake: it is that one that does not follow.
        (("2.8", "2.8", "2.3"), ("2.8-IV1", "2.8-IV1", "2.3-IV1"), 3),
        # Releases are told by requests, and may seem older than they are.
        (("2.4", "2.4", "2.7"), ("2.5-IV0",) * 3, 3),
        (("1.0", "1.0", "1.1"), ("", "", ""), 3),
    ],
)
def test_other_upgrades_just_go_on(releases: Sequence[str], protocols: Sequence[str], late: int | None) -> None:
    assert "finish the upgrade" in said(upgrading(releases, protocols, late), "KAFKA_UPGRADE_UNFINISHED")


def test_a_protocol_is_advised_that_kafka_takes() -> None:
    """Before 1.0 it has three numbers, and a broker with `0.11` does not start."""
    state = upgrading(("0.11",) * 3, ("0.10.2-IV0",) * 3, late=None)
    assert f"{PROTOCOL}=0.11.0 " in said(state, "KAFKA_UPGRADE_UNFINISHED")


# Logs

UNATTACHED = "INFO [RaftManager id=0] Completed transition to Unattached(epoch={}, voters=[0, 1, 2]) (QuorumState)"


def test_a_few_elections_are_of_every_restart() -> None:
    lines = ["INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)"] + ["INFO x"] * 99
    few = [UNATTACHED.format(n) for n in range(4)]
    assert not list(explain([*lines, *few], LOG_RULES))
    assert list(explain([*lines, *few * 5], LOG_RULES))


# Disks that a shorter retention does not empty


def small_logs(size: int, *, policy: str = "delete", large: dict[str, str] | None = None) -> KafkaState:
    """Volumes that are nearly full of six logs of one topic."""
    total = 6 * size * 100 // 95
    held = {f"events-{n}": size for n in range(6)}
    dirs = tuple(
        LogDir(broker=b, path="/data", total_bytes=total, usable_bytes=total - 6 * size, replicas=held)
        for b in (1, 2, 3)
    )
    logs = () if large is None else (LargeLog(partition="events-0", broker=1, size_bytes=size, settings=large),)
    configs = {"events": {"min.insync.replicas": "2", "cleanup.policy": policy}}
    return cluster(3, topic("events", *[(1, 2, 3)] * 6), log_dirs=dirs, largest_logs=logs, topic_configs=configs)


def test_a_log_of_one_segment_is_not_shortened_by_its_retention_alone() -> None:
    """A volume of 1 GiB was full of logs that had not filled a segment. "Shorten the retention" frees nothing then.

    https://github.com/helm/charts/issues/2648 https://github.com/strimzi/strimzi-kafka-operator/issues/11845
    """
    text = said(small_logs(150 * MIB), "KAFKA_DISK_USE")
    assert "Each log of events is smaller than one (1.0 GiB by default)" in text
    assert "segment.bytes=...,retention.ms=..." in text
    assert "--lagging" in text
    settings = {"cleanup.policy": "delete", "retention.ms": "600000", "segment.bytes": str(2 * GIB - 1)}
    assert "segment.bytes=...,retention.ms=..." in said(small_logs(3 * GIB // 2, large=settings), "KAFKA_DISK_USE")
    # The last record of each key stays, whatever the retention; but so does all that is in the segment.
    compacted = said(small_logs(150 * MIB, policy="compact"), "KAFKA_DISK_USE")
    assert "compacts whole segments" in compacted
    assert "retention.ms" not in compacted


def test_the_limit_of_size_is_for_each_partition() -> None:
    settings = {"cleanup.policy": "delete", "retention.ms": "604800000", "segment.bytes": str(GIB)}
    grows = said(small_logs(20 * GIB, large=settings | {"retention.bytes": str(25 * GIB)}), "KAFKA_DISK_USE")
    assert "of 6 partitions that is 156.0 GiB, more than the disk has" in grows
    fits = said(small_logs(20 * GIB, large=settings | {"retention.bytes": str(19 * GIB)}), "KAFKA_DISK_USE")
    assert "more than the disk" not in fits


def test_a_disk_that_others_fill_is_not_emptied_by_kafka() -> None:
    """Somebody had copied a large catalogue onto the machine.

    https://github.com/boom-astro/boom/issues/524
    """
    dirs = tuple(LogDir(broker=b, path="/data", total_bytes=1000 * GIB, usable_bytes=20 * GIB) for b in (1, 2, 3))
    held = tuple(replace(d, replicas={"alerts-0": 60 * GIB}) for d in dirs)
    text = said(cluster(3, topic("alerts", (1, 2, 3)), log_dirs=held, largest_logs=()), "KAFKA_DISK_USE")
    assert "most of what fills it is not Kafka's" in text
    # Several directories on one volume count together.
    shared = tuple(replace(d, path=f"/data/{n}", replicas={f"alerts-{n}": 300 * GIB}) for n in (0, 1) for d in dirs)
    both = cluster(3, topic("alerts", (1, 2, 3), (1, 2, 3)), log_dirs=shared, largest_logs=())
    assert "not Kafka's" not in said(both, "KAFKA_DISK_USE")


# Partitions without a leader


def test_followers_of_nobody_are_not_to_blame() -> None:
    """All brokers were stopped one by one, and two started again. The check sent people to these two.

    https://github.com/yahoo/CMAK/issues/832
    """
    lost = [partition(n, (1, 2, 3), (3,), leader=None, offline=(3,)) for n in range(3)]
    state = cluster(3, topic("t", *lost), unregistered=(3,), refused=(3,), minimum=1)
    found = check(state, "KAFKA_UNDER_REPLICATED")
    assert {f.blames for f in found.objects} == {(name(3),)}
    assert "no leader to copy from" in (found.hint or "")
    # One that is led has others to blame.
    led = replace(state, topics=(topic("t", *lost[:1], partition(1, (1, 2, 3), (2, 3))),))
    assert [f.blames for f in check(led, "KAFKA_UNDER_REPLICATED").objects] == [(name(3),), (name(1),)]


def test_all_of_kafkas_own_topics_get_more_replicas() -> None:
    """Groups were safe, and producers with transactions stood still when a broker was stopped.

    https://github.com/confluentinc/confluent-kafka-dotnet/issues/1768
    """
    own = [topic(t, (1,), (2,), (3,)) for t in (OFFSETS, "__transaction_state")]
    state = cluster(3, topic("t", (1, 2, 3)), *own, minimum=1, log_dirs=tuple(disk(b, {}) for b in (1, 2, 3)))
    assert f"set-replication 3 --topic {OFFSETS} --topic __transaction_state`" in said(state, "KAFKA_RF_LOW")
    assert check(state, "KAFKA_OFFSETS_TOPIC").severity is Severity.OK


# Servers that are gone, and still registered


def test_a_broker_that_is_gone_is_forgotten_before_the_level_rises() -> None:
    """After a scale-down each upgrade of metadata.version was refused: "5 only supports versions 1-20".

    https://github.com/strimzi/strimzi-kafka-operator/issues/11039 https://github.com/apache/kafka/pull/22191
    """
    state = servers(cluster(3, topic("t", (1, 2, 3))), metadata_version=20, metadata_newest=22)
    assert "decommission NUMBER" in said(state, "KAFKA_UPGRADE_UNFINISHED")
    # From Kafka 4.0 on it is listed.
    listed = replace(state, brokers=(*(state.brokers or ()), Broker(id=5, fenced=True)))
    assert "`bdops kafka decommission 5` first" in said(listed, "KAFKA_UPGRADE_UNFINISHED")
    # One of the inventory that is restarted may be it, where its number is not known while it is down.
    unnumbered = (replace((state.expected or ())[0], node_id=None), *(state.expected or ())[1:])
    assert "decommission 5" not in said(replace(listed, expected=unnumbered), "KAFKA_UPGRADE_UNFINISHED")


# Disks that do not empty


@pytest.mark.parametrize(
    ("copied", "settings", "severity"),
    [
        # By age alone: local.retention.bytes is -1, and nothing was said.
        (99, {}, Severity.WARNING),
        (950, {}, Severity.OK),
        (None, {}, Severity.OK),
        (99, {"remote.copy.lag.ms": "-1", "remote.copy.lag.bytes": "-1"}, Severity.OK),
        # What Kafka 4.4 has by default: who waits for either of the two does not wait.
        (99, {"remote.copy.lag.ms": "0", "remote.copy.lag.bytes": "-1"}, Severity.WARNING),
        (99, {"remote.log.copy.disable": "true"}, Severity.OK),
    ],
)
def test_a_log_that_waits_for_the_remote_storage_fills_the_disk(
    copied: int | None, settings: dict[str, str], severity: Severity
) -> None:
    """One copy to S3 hung, without an error, several times a week; the others went on.

    https://github.com/Aiven-Open/tiered-storage-for-apache-kafka/issues/820 https://github.com/apache/kafka/pull/21049
    """
    told = {
        queries.EARLIEST: 0,
        queries.LATEST: 1100,
        queries.EARLIEST_LOCAL: 100,
        queries.LATEST_TIERED: copied,
    }

    def ask(times: Mapping[str, int]) -> dict[str, tuple[int, int]]:
        return {name: (offset, -1) for name, at in times.items() if (offset := told[at]) is not None}

    tiered = {"remote.storage.enable": "true", "local.retention.bytes": "-1", "retention.ms": "1", **settings}
    logs = judged({"t-0": (1, 100 * GIB)}, {"t": tiered}, ask, 1_800_000_000_000)
    state = cluster(1, topic("t", (1,)), controllers=(1,), log_dirs=(), largest_logs=logs)
    found = check(state, "KAFKA_RETENTION")
    assert found.severity is severity
    if severity is Severity.WARNING:
        assert "100.0 GiB of 100.0 GiB wait for the remote storage" in found.objects[0].detail


def test_a_remote_storage_that_never_took_anything_is_told() -> None:
    """Its credentials were wrong from the first day on. A new leader does not know at once what is copied, either."""
    told = {queries.EARLIEST: 0, queries.LATEST: 1100, queries.EARLIEST_LOCAL: 0}

    def ask(times: Mapping[str, int]) -> dict[str, tuple[int, int]]:
        return {name: (told[at], -1) for name, at in times.items() if at in told}

    tiered = {"t": {"remote.storage.enable": "true", "retention.ms": "1"}}
    assert [log.uncopied for log in judged({"t-0": (1, 100 * GIB)}, tiered, ask, 1_800_000_000_000)] == [1.0]
    # What is no longer on the disk was copied once.
    told[queries.EARLIEST_LOCAL] = 100
    assert [log.uncopied for log in judged({"t-0": (1, 100 * GIB)}, tiered, ask, 1_800_000_000_000)] == [None]


def test_a_full_disk_is_not_relieved_by_more_moves_while_one_hangs() -> None:
    """Nothing is deleted of a partition that is on its way to another directory: it filled the disk that it was on.

    https://github.com/apache/kafka/pull/13421
    """
    dirs = (
        disk(1, {"t-0": 480 * GIB}, size=500, path="/a"),
        replace(disk(1, {}, size=500, path="/b"), moving_in={"t-0": GIB}),
        *(disk(b, {"t-0": 100 * GIB}) for b in (2, 3)),
    )
    settings = {"t": {"min.insync.replicas": "2", "cleanup.policy": "delete"}}
    state = cluster(3, topic("t", (1, 2, 3)), log_dirs=dirs, topic_configs=settings, largest_logs=())
    assert "t-0 is on its way to another directory" in said(state, "KAFKA_DISK_USE")
    assert check(state, "KAFKA_RETENTION").severity is Severity.OK


# A move to KRaft


def test_a_quota_of_all_that_became_one_of_nobody_is_seen_in_a_difference() -> None:
    """The default quota came out of the move to KRaft as that of the user without a name.

    https://github.com/apache/kafka/pull/15584
    """
    assert [quota_text({"user": name}) for name in (None, "")] == ["user (default)", "user ''"]
