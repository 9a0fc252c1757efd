"""Faults that can be injected into the lab's Kafka. Each creates its own topics, named `fault-...`."""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from bdops.components.kafka.facts.partitions import leaderless
from bdops.components.kafka.lab import client
from bdops.components.kafka.lab import load as kafka_load
from bdops.components.kafka.lab import servers as kafka
from bdops.errors import BdopsError, OperationFailed
from bdops.lab.recipe import Faults

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

FAULTS = Faults()

RESERVE_BYTES = 6 * 2**20
"""The space that the disk-full fault leaves free, so that the broker keeps running."""

THROTTLED_RATE = 1_000_000


def broker_id(host: str) -> int:
    return kafka.node_id(host)


# Recovery


def settle(lab: Lab, timeout_s: float = 90) -> None:
    """Start or resume all servers, and wait until all replicas are in sync and the preferred replicas lead."""
    for host in kafka.HOSTS:
        lab.start(kafka.PROGRAM, host)
    lab.wait("Kafka to serve", lambda: kafka.serving(lab), timeout_s, of=[(kafka.PROGRAM, h) for h in kafka.HOSTS])
    client.await_in_sync(lab, timeout_s)


def settle_and_delete(*topics: str) -> Callable[[Lab, str | None], None]:
    """Return a heal function that also deletes the fault's topics."""

    def heal(lab: Lab, target: str | None) -> None:
        settle(lab)
        client.delete_topics(lab, topics)

    return heal


def take_down(lab: Lab, hosts: Sequence[str], *, pause: bool = False) -> None:
    """Kill or pause brokers, and wait until the controller has fenced them."""
    for host in hosts:
        if lab.pid(kafka.PROGRAM, host):
            (lab.pause if pause else lab.kill)(kafka.PROGRAM, host)
    gone = {broker_id(h) for h in hosts}
    client.wait_state(
        lab,
        f"{', '.join(hosts)} to be fenced",
        ["brokers"],
        lambda s: gone <= {b.id for b in s.brokers or () if b.fenced},
    )


# Servers


@FAULTS.add(
    "kafka-fenced",
    shows=(
        "KAFKA_SERVER_UNREACHABLE",
        "KAFKA_BROKER_FENCED",
        "KAFKA_UNDER_REPLICATED",
        "KAFKA_AT_MIN_ISR",
        "KAFKA_OFF_PREFERRED",
    ),
    heal=settle_and_delete("fault-fenced"),
)
def break_fenced(lab: Lab, target: str | None) -> None:
    """Pause a broker (SIGSTOP) until the controller fences it (default: kafka/node3)."""
    client.create_topic(lab, "fault-fenced", [[3, 1, 2], [2, 4, 3], [1, 3, 4], [4, 2, 1]])
    take_down(lab, [lab.host_of(target, "node3")], pause=True)


@FAULTS.add(
    "kafka-under-replicated",
    shows=("KAFKA_SERVER_UNREACHABLE", "KAFKA_BROKER_FENCED", "KAFKA_UNDER_REPLICATED", "KAFKA_AT_MIN_ISR"),
    heal=settle_and_delete("fault-under-replicated"),
)
def break_under_replicated(lab: Lab, target: str | None) -> None:
    """Kill a broker, so that its replicas leave the ISR (default: kafka/node4)."""
    client.create_topic(lab, "fault-under-replicated", [[3, 1, 2], [2, 4, 3], [1, 3, 4], [4, 2, 1]])
    take_down(lab, [lab.host_of(target, "node4")])


@FAULTS.add(
    "kafka-under-min-isr",
    shows=("KAFKA_UNDER_MIN_ISR", "KAFKA_UNDER_REPLICATED"),
    heal=settle_and_delete("fault-under-min-isr"),
)
def break_under_min_isr(lab: Lab, target: str | None) -> None:
    """Kill node3 and node4, so that a topic rejects writes with acks=all."""
    client.create_topic(lab, "fault-under-min-isr", [[1, 3, 4], [2, 3, 4]])
    take_down(lab, ["node3", "node4"])


@FAULTS.add(
    "kafka-leaderless", shows=("KAFKA_OFFLINE_PARTITIONS", "KAFKA_RF_LOW"), heal=settle_and_delete("fault-leaderless")
)
def break_leaderless(lab: Lab, target: str | None) -> None:
    """Kill the broker that has a topic's only replica (default: kafka/node4)."""
    host = lab.host_of(target, "node4")
    client.create_topic(lab, "fault-leaderless", [[broker_id(host)]], {"min.insync.replicas": "1"})
    take_down(lab, [host])
    client.wait_state(lab, "fault-leaderless-0 to lose its leader", ["topics"], lambda s: any(leaderless(s)))


@FAULTS.add("kafka-quorum-lost", shows=("KAFKA_QUORUM", "KAFKA_SERVER_UNREACHABLE"), heal=settle_and_delete())
def break_quorum(lab: Lab, target: str | None) -> None:
    """Kill two of three controllers. TARGET is the one that stays (default: kafka/node1).

    The remaining controller cannot be elected, and the brokers continue with stale metadata.
    """
    left = lab.host_of(target, "node1")
    for host in kafka.CONTROLLERS:
        if host != left and lab.pid(kafka.PROGRAM, host):
            lab.kill(kafka.PROGRAM, host)
    client.wait_state(
        lab, "the quorum to be lost", ["quorum"], lambda s: s.quorum is not None and s.quorum.leader_id is None
    )


# Disks


def _volume(lab: Lab) -> Path:
    host = kafka.SMALL_VOLUME_HOST
    if not lab.has_small_volume("kafka", host):
        raise OperationFailed("the disk-full fault needs a small volume, which the lab can mount only as root")
    return kafka.data_dirs(lab, host)[1]


def heal_disk_full(lab: Lab, target: str | None) -> None:
    if lab.has_small_volume("kafka", kafka.SMALL_VOLUME_HOST):
        (_volume(lab).parent / "filler").unlink(missing_ok=True)
    restart_where_offline(lab)
    settle(lab)


@FAULTS.add("kafka-disk-full", shows=("KAFKA_DISK_USE",), heal=heal_disk_full)
def break_disk_full(lab: Lab, target: str | None) -> None:
    """Fill the small volume that holds node4's second log directory."""
    folder = _volume(lab)
    usage = os.statvfs(folder)
    fill_bytes = usage.f_bavail * usage.f_frsize - RESERVE_BYTES
    with (folder.parent / "filler").open("wb") as file:
        while fill_bytes > 0:
            fill_bytes -= file.write(b"\0" * min(fill_bytes, 2**20))
        os.fsync(file.fileno())


def restart_where_offline(lab: Lab) -> None:
    """Restart the brokers with an offline log directory. Only a restart brings one back."""
    failed = {d.broker for d in client.state_of(lab, "log_dirs").log_dirs or () if d.error}
    for host in kafka.HOSTS:
        if broker_id(host) in failed:
            lab.stop(kafka.PROGRAM, host)
            lab.start(kafka.PROGRAM, host)


REMOVED = "fault-replica-removed"


def heal_replica_removed(lab: Lab, target: str | None) -> None:
    restart_where_offline(lab)
    settle(lab)
    client.delete_topics(lab, [REMOVED])


@FAULTS.add(
    "kafka-replica-removed", shows=("KAFKA_LOG_DIR_OFFLINE", "KAFKA_UNDER_REPLICATED"), heal=heal_replica_removed
)
def break_replica_removed(lab: Lab, target: str | None) -> None:
    """Delete a replica's files, so that its log directory goes offline (default: kafka/node2).

    The broker notices when it rolls the next segment.
    """
    host = lab.host_of(target, "node2")
    victim = broker_id(host)
    others = [n for n in (1, 3, 4, 2) if n != victim][:2]
    client.create_topic(lab, REMOVED, [[others[0], victim, others[1]]], {"segment.bytes": str(2**20)})
    folders = [d / f"{REMOVED}-0" for d in kafka.data_dirs(lab, host) if (d / f"{REMOVED}-0").exists()]
    if not folders:
        raise OperationFailed(f"broker {victim} has no directory for {REMOVED}-0")
    shutil.rmtree(folders[0])
    kafka_load.fill(lab, REMOVED, [0], 2500, size_bytes=1000)
    client.wait_state(
        lab,
        f"broker {victim} to notice",
        ["log_dirs"],
        lambda s: any(d.broker == victim and d.error for d in s.log_dirs or ()),
    )


# Settings and moves


def heal_throttle(lab: Lab, target: str | None) -> None:
    keys = ("leader.replication.throttled.rate", "follower.replication.throttled.rate")
    for host in kafka.HOSTS:
        client.set_configs(lab, "broker", str(broker_id(host)), dict.fromkeys(keys))
    client.delete_topics(lab, ["fault-throttle"])
    client.wait_state(
        lab,
        "the throttle to be gone",
        ["broker_configs"],
        lambda s: not any(key in configs for configs in (s.broker_configs or {}).values() for key in keys),
    )


@FAULTS.add("kafka-throttle", shows=("KAFKA_THROTTLE_LEFT",), heal=heal_throttle)
def break_throttle(lab: Lab, target: str | None) -> None:
    """Leave replication throttles on a broker and a topic (default: kafka/node3)."""
    client.create_topic(lab, "fault-throttle", [[1, 2, 3]])
    broker = broker_id(lab.host_of(target, "node3"))
    rate = str(THROTTLED_RATE)
    client.set_configs(
        lab,
        "broker",
        str(broker),
        {"leader.replication.throttled.rate": rate, "follower.replication.throttled.rate": rate},
    )
    client.set_configs(lab, "topic", "fault-throttle", {"leader.replication.throttled.replicas": "0:1,0:2"})
    client.wait_state(
        lab,
        "the throttle to be visible",
        ["broker_configs", "topic_configs"],
        lambda s: (
            "leader.replication.throttled.rate" in (s.broker_configs or {}).get(str(broker), {})
            and bool((s.topic_configs or {}).get("fault-throttle", {}).get("leader.replication.throttled.replicas"))
        ),
    )


@FAULTS.add("kafka-unclean", shows=("KAFKA_UNCLEAN_ELECTION",), heal=settle_and_delete("fault-unclean"))
def break_unclean(lab: Lab, target: str | None) -> None:
    """Enable unclean leader election on a topic."""
    client.create_topic(lab, "fault-unclean", [[1, 2, 3]], {"unclean.leader.election.enable": "true"})


@FAULTS.add("kafka-skew", shows=("KAFKA_LEADER_SKEW", "KAFKA_REPLICA_SKEW"), heal=settle_and_delete("fault-skew"))
def break_skew(lab: Lab, target: str | None) -> None:
    """Create 48 partitions that are all led by broker 1 and have no replica on broker 4."""
    client.create_topic(lab, "fault-skew", [[1, 2, 3]] * 48)


@FAULTS.add(
    "kafka-stuck-reassignment",
    shows=("KAFKA_REASSIGNMENT_STUCK", "KAFKA_BROKER_FENCED"),
    heal=settle_and_delete("fault-stuck"),
)
def break_stuck(lab: Lab, target: str | None) -> None:
    """Reassign a partition to a broker that is down (default: kafka/node4)."""
    host = lab.host_of(target, "node4")
    stays = [n for n in (1, 2, 3, 4) if n != broker_id(host)]
    client.create_topic(lab, "fault-stuck", [stays])
    take_down(lab, [host])
    client.reassign(lab, {"fault-stuck-0": [*stays[:2], broker_id(host)]})
    client.wait_state(lab, "the move to be in flight", ["reassignments"], lambda s: bool(s.reassignments))


def heal_group_stopped(lab: Lab, target: str | None) -> None:
    try:
        client.delete_group(lab, "fault-stopped")
    except BdopsError:
        # The group may already be deleted. The wait below verifies that.
        lab.say("group fault-stopped does not exist")
    client.delete_topics(lab, ["fault-group"])
    client.wait_state(
        lab, "the group to be gone", ["groups"], lambda s: all(g.name != "fault-stopped" for g in s.groups or ())
    )


@FAULTS.add("kafka-group-stopped", shows=("KAFKA_GROUP_STOPPED",), heal=heal_group_stopped)
def break_group_stopped(lab: Lab, target: str | None) -> None:
    """Leave a consumer group without members, 500 records behind on each partition."""
    client.create_topic(lab, "fault-group", [[1, 2, 3], [2, 3, 4], [3, 4, 1]])
    kafka_load.fill(lab, "fault-group", [0, 1, 2], 500)
    client.consume_until(lab, "fault-stopped", "fault-group", {0: 0, 1: 0, 2: 0})
