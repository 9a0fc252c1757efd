"""What can be broken in the lab's Kafka, and healed again. A fault brings its own topics, named `fault-...`."""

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
"""What a full disk leaves free, so that the broker itself does not fail in the middle of a demo."""

THROTTLED_RATE = 1_000_000


def number(host: str) -> int:
    return kafka.node_id(host)


# Healing: everything ends in the same state.


def settle(lab: Lab, timeout_s: float = 90) -> None:
    """Start or wake what does not run, and return when every replica is in sync and preferred leaders lead."""
    for host in kafka.HOSTS:
        lab.start(kafka.PROGRAM, host)
    lab.wait("Kafka to serve", lambda: kafka.serving(lab), timeout_s, of=[(kafka.PROGRAM, h) for h in kafka.HOSTS])
    client.await_in_sync(lab, timeout_s)


def settle_and_delete(*topics: str) -> Callable[[Lab, str | None], None]:
    """A heal that also takes the fault's topics away."""

    def heal(lab: Lab, target: str | None) -> None:
        settle(lab)
        client.delete_topics(lab, topics)

    return heal


def down(lab: Lab, hosts: Sequence[str], *, pause: bool = False) -> None:
    """Kill or pause brokers; returns when the controllers have fenced them."""
    for host in hosts:
        if lab.pid(kafka.PROGRAM, host):
            (lab.pause if pause else lab.kill)(kafka.PROGRAM, host)
    gone = {number(h) for h in hosts}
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
    """A broker that hangs (SIGSTOP) until the controllers fence it (default: kafka/node3)."""
    client.create_topic(lab, "fault-fenced", [[3, 1, 2], [2, 4, 3], [1, 3, 4], [4, 2, 1]])
    down(lab, [lab.host_of(target, "node3")], pause=True)


@FAULTS.add(
    "kafka-under-replicated",
    shows=("KAFKA_SERVER_UNREACHABLE", "KAFKA_BROKER_FENCED", "KAFKA_UNDER_REPLICATED", "KAFKA_AT_MIN_ISR"),
    heal=settle_and_delete("fault-under-replicated"),
)
def break_under_replicated(lab: Lab, target: str | None) -> None:
    """A broker killed, and its replicas missing from every in-sync set (default: kafka/node4)."""
    client.create_topic(lab, "fault-under-replicated", [[3, 1, 2], [2, 4, 3], [1, 3, 4], [4, 2, 1]])
    down(lab, [lab.host_of(target, "node4")])


@FAULTS.add(
    "kafka-under-min-isr",
    shows=("KAFKA_UNDER_MIN_ISR", "KAFKA_UNDER_REPLICATED"),
    heal=settle_and_delete("fault-under-min-isr"),
)
def break_under_min_isr(lab: Lab, target: str | None) -> None:
    """Two brokers killed, and a topic that takes no writes any more (node3 and node4)."""
    client.create_topic(lab, "fault-under-min-isr", [[1, 3, 4], [2, 3, 4]])
    down(lab, ["node3", "node4"])


@FAULTS.add(
    "kafka-leaderless", shows=("KAFKA_OFFLINE_PARTITIONS", "KAFKA_RF_LOW"), heal=settle_and_delete("fault-leaderless")
)
def break_leaderless(lab: Lab, target: str | None) -> None:
    """A topic with one replica, whose broker is killed (default: kafka/node4)."""
    host = lab.host_of(target, "node4")
    client.create_topic(lab, "fault-leaderless", [[number(host)]], {"min.insync.replicas": "1"})
    down(lab, [host])
    client.wait_state(lab, "fault-leaderless-0 to lose its leader", ["topics"], lambda s: any(leaderless(s)))


@FAULTS.add("kafka-quorum-lost", shows=("KAFKA_QUORUM", "KAFKA_SERVER_UNREACHABLE"), heal=settle_and_delete())
def break_quorum(lab: Lab, target: str | None) -> None:
    """Two of three controllers killed; TARGET is the one left (default: kafka/node1).

    The third cannot lead, and the brokers that are left live on what they knew.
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
        raise OperationFailed("a full disk needs a small volume, and only root can have the lab mount one")
    return kafka.data_dirs(lab, host)[1]


def heal_disk_full(lab: Lab, target: str | None) -> None:
    if lab.has_small_volume("kafka", kafka.SMALL_VOLUME_HOST):
        (_volume(lab).parent / "filler").unlink(missing_ok=True)
    restart_where_offline(lab)
    settle(lab)


@FAULTS.add("kafka-disk-full", shows=("KAFKA_DISK_USE",), heal=heal_disk_full)
def break_disk_full(lab: Lab, target: str | None) -> None:
    """The small volume of node4's second log directory filled up."""
    folder = _volume(lab)
    usage = os.statvfs(folder)
    fill_bytes = usage.f_bavail * usage.f_frsize - RESERVE_BYTES
    with (folder.parent / "filler").open("wb") as file:
        while fill_bytes > 0:
            fill_bytes -= file.write(b"\0" * min(fill_bytes, 2**20))
        os.fsync(file.fileno())


def restart_where_offline(lab: Lab) -> None:
    """A log directory that failed comes back at a start alone."""
    failed = {d.broker for d in client.state_of(lab, "log_dirs").log_dirs or () if d.error}
    for host in kafka.HOSTS:
        if number(host) in failed:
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
    """A replica's folder removed under a running broker, which then loses the directory (default: kafka/node2).

    It notices when it wants a new segment file there.
    """
    host = lab.host_of(target, "node2")
    victim = number(host)
    others = [n for n in (1, 3, 4, 2) if n != victim][:2]
    client.create_topic(lab, REMOVED, [[others[0], victim, others[1]]], {"segment.bytes": str(2**20)})
    folders = [d / f"{REMOVED}-0" for d in kafka.data_dirs(lab, host) if (d / f"{REMOVED}-0").exists()]
    if not folders:
        raise OperationFailed(f"broker {victim} has no folder of {REMOVED}-0")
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
        client.set_configs(lab, "broker", str(number(host)), dict.fromkeys(keys))
    client.delete_topics(lab, ["fault-throttle"])
    client.wait_state(
        lab,
        "the throttle to be gone",
        ["broker_configs"],
        lambda s: not any(key in configs for configs in (s.broker_configs or {}).values() for key in keys),
    )


@FAULTS.add("kafka-throttle", shows=("KAFKA_THROTTLE_LEFT",), heal=heal_throttle)
def break_throttle(lab: Lab, target: str | None) -> None:
    """Replication throttles left behind on a broker and a topic (default: kafka/node3)."""
    client.create_topic(lab, "fault-throttle", [[1, 2, 3]])
    broker = number(lab.host_of(target, "node3"))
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
        "the throttle to be known",
        ["broker_configs", "topic_configs"],
        lambda s: (
            "leader.replication.throttled.rate" in (s.broker_configs or {}).get(str(broker), {})
            and bool((s.topic_configs or {}).get("fault-throttle", {}).get("leader.replication.throttled.replicas"))
        ),
    )


@FAULTS.add("kafka-unclean", shows=("KAFKA_UNCLEAN_ELECTION",), heal=settle_and_delete("fault-unclean"))
def break_unclean(lab: Lab, target: str | None) -> None:
    """A topic with unclean leader election on."""
    client.create_topic(lab, "fault-unclean", [[1, 2, 3]], {"unclean.leader.election.enable": "true"})


@FAULTS.add("kafka-skew", shows=("KAFKA_LEADER_SKEW", "KAFKA_REPLICA_SKEW"), heal=settle_and_delete("fault-skew"))
def break_skew(lab: Lab, target: str | None) -> None:
    """A topic of 48 partitions that broker 1 leads alone and broker 4 has no replica of."""
    client.create_topic(lab, "fault-skew", [[1, 2, 3]] * 48)


@FAULTS.add(
    "kafka-stuck-reassignment",
    shows=("KAFKA_REASSIGNMENT_STUCK", "KAFKA_BROKER_FENCED"),
    heal=settle_and_delete("fault-stuck"),
)
def break_stuck(lab: Lab, target: str | None) -> None:
    """A partition that is moved to a broker which is down (default: kafka/node4)."""
    host = lab.host_of(target, "node4")
    stays = [n for n in (1, 2, 3, 4) if n != number(host)]
    client.create_topic(lab, "fault-stuck", [stays])
    down(lab, [host])
    client.reassign(lab, {"fault-stuck-0": [*stays[:2], number(host)]})
    client.wait_state(lab, "the move to be in flight", ["reassignments"], lambda s: bool(s.reassignments))


def heal_group_stopped(lab: Lab, target: str | None) -> None:
    try:
        client.delete_group(lab, "fault-stopped")
    except BdopsError:
        # Gone already: what counts is that the list does not have it.
        lab.say("group fault-stopped was not there")
    client.delete_topics(lab, ["fault-group"])
    client.wait_state(
        lab, "the group to be gone", ["groups"], lambda s: all(g.name != "fault-stopped" for g in s.groups or ())
    )


@FAULTS.add("kafka-group-stopped", shows=("KAFKA_GROUP_STOPPED",), heal=heal_group_stopped)
def break_group_stopped(lab: Lab, target: str | None) -> None:
    """A consumer group without members, 500 records behind on each partition."""
    client.create_topic(lab, "fault-group", [[1, 2, 3], [2, 3, 4], [3, 4, 1]])
    kafka_load.fill(lab, "fault-group", [0, 1, 2], 500)
    client.consume_until(lab, "fault-stopped", "fault-group", {0: 0, 1: 0, 2: 0})
