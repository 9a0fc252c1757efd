"""What to do where replicas are not in sync and their brokers are up: nothing is to be started there."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection

from bdops.components.kafka.facts.cluster import (
    broker_label,
    describe_brokers,
    instance_names,
    live_brokers,
    replica_counts,
)
from bdops.components.kafka.facts.versions import PROTOCOL, order, protocol_of
from bdops.components.kafka.state import KafkaState, partition_name
from bdops.core.shell import command

_FEW = 2
_PART = 0.1
_THROTTLED = "follower.replication.throttled.replicas"
_FOLLOWER_RATE = "follower.replication.throttled.rate"
_DIRS_RATE = "replica.alter.log.dirs.io.max.bytes.per.second"


def catching_up(state: KafkaState) -> frozenset[int]:
    """Brokers of which a good part of the replicas is not in sync: what they hold, and lead, is not what they will."""
    late = Counter(
        b for _, p in state.partitions() if len(p.isr) < len(p.replicas) for b in p.to_sync if b not in p.isr
    )
    meant = replica_counts(state) if late else late
    return frozenset(b for b, count in late.items() if count >= _PART * meant[b])


def not_understood(state: KafkaState) -> tuple[tuple[int, ...], str]:
    """Brokers that are late, and speak to the others as a newer Kafka than one of them knows; and what that one knows.

    With ZooKeeper an upgraded broker does so unless inter.broker.protocol.version was set before, as Kafka's upgrade
    notes want it: the older brokers refuse its fetches. A broker knows at least what it speaks itself.
    """
    names = instance_names(state)
    releases = {s.name: s.release for s in state.servers or () if s.by_zookeeper and s.release}
    spoken = {int(b): c[PROTOCOL] for b, c in (state.broker_configs or {}).items() if b and c.get(PROTOCOL)}
    known = [max(spoken.get(b, ""), releases[n], key=order) for b, n in names.items() if n in releases]
    oldest = min(known, key=order, default="")
    ahead = tuple(b for b, protocol in sorted(spoken.items()) if known and order(protocol) > order(oldest))
    late = catching_up(state) if ahead else frozenset()
    return tuple(b for b in ahead if b in late), protocol_of(oldest)


def hint_of_protocol(state: KafkaState) -> str | None:
    """What to do before an upgrade goes on: each further restart would leave fewer replicas in sync."""
    ahead, known = not_understood(state)
    if not ahead:
        return None
    who = describe_brokers(ahead, instance_names(state))
    return (
        f"restart no other broker yet: {who} must catch up first. If that does not happen, the older ones do not "
        f"understand the newer: set {PROTOCOL}={known} in server.properties there, and restart. Then upgrade the "
        "others likewise, and raise that setting last"
    )


def hint_of_late(state: KafkaState, missing: Collection[int]) -> str | None:
    """`missing` are the brokers that replicas are missing on. None where one is down, or has lost a disk."""
    names = instance_names(state)
    silent = {s.name for s in state.servers or () if s.error}
    up = {b for b in live_brokers(state) if names.get(b) not in silent}
    if not missing or not up.issuperset(missing):
        return None
    if not {b for _, p in state.partitions() for b in p.offline}.isdisjoint(missing):
        return None
    if state.reassignments == () and _are_throttled(state, missing):
        return (
            "a throttle that was left behind slows them down: `bdops doctor --fix` removes it, see KAFKA_THROTTLE_LEFT"
        )
    if _are_slowed_by_moves(state):
        return (
            "the throttle of the moves under way holds these replicas back too, as their topics list them for it. "
            "Raise it (`bdops jobs throttle`, or `kafka-reassign-partitions.sh --execute --additional` with a higher "
            "--throttle), see KAFKA_REASSIGNMENT_STUCK. To restart them does not help"
        )
    if hint := hint_of_protocol(state):
        return hint
    if hint := _of_moves_without_limit(state, missing):
        return hint
    if len(missing) == 1:
        late = next(iter(missing))
        return _of_one(state, late) + _of_controller(state, late)
    return _of_rack(state, missing) or _of_many(missing, up)


def _are_throttled(state: KafkaState, late: Collection[int]) -> bool:
    """Whether a topic lists replicas of these brokers (`partition:broker`), or all, for a throttle."""
    listed = {entry for c in (state.topic_configs or {}).values() for entry in c.get(_THROTTLED, "").split(",")}
    return "*" in listed or not {str(b) for b in late}.isdisjoint(entry.rpartition(":")[2] for entry in listed)


def _are_slowed_by_moves(state: KafkaState) -> bool:
    """Whether replicas that are late, and are not moved, are listed for a throttle while others are being moved."""
    moved = {r.partition for r in state.reassignments or ()}
    configs = state.topic_configs or {}
    throttled = {topic: set(c[_THROTTLED].split(",")) for topic, c in configs.items() if c.get(_THROTTLED)}
    for topic, p in state.partitions() if moved else ():
        listed = throttled.get(topic.name)
        if not listed or len(p.isr) >= len(p.to_sync) or partition_name(topic.name, p.id) in moved:
            continue
        if listed == {"*"} or any(f"{p.id}:{b}" in listed for b in p.to_sync if b not in p.isr):
            return True
    return False


def _of_moves_without_limit(state: KafkaState, late: Collection[int]) -> str | None:
    """A move takes all that disks and network give. Between directories the throttle of KIP-73 does not hold."""
    if (configs := state.broker_configs) is None:
        return None

    def without(rate: str, brokers: set[int]) -> list[int]:
        return [
            b for b in sorted(brokers) if b in late and rate not in {**configs.get("", {}), **configs.get(str(b), {})}
        ]

    names = instance_names(state)
    if busy := without(_DIRS_RATE, {d.broker for d in state.log_dirs or () if d.moving_in}):
        limit = ("--entity-name", busy[0], "--add-config", f"{_DIRS_RATE}=50000000")
        return (
            f"moves between the directories of {describe_brokers(busy, names)} have no limit, and may take "
            f"all that the disks "
            "give. Limit them, and restart no broker\n"
            f"`{command('kafka-configs.sh --alter --entity-type brokers', *limit)}`, and so for each broker"
        )
    if busy := without(_FOLLOWER_RATE, {b for r in state.reassignments or () for b in r.adding}):
        return (
            f"the moves to {describe_brokers(busy, names)} have no throttle, and may take all that disks "
            f"and network give. "
            "Set one, and restart no broker\n"
            "`bdops jobs throttle`, or `kafka-reassign-partitions.sh --execute --additional` with --throttle"
        )
    return None


def _of_controller(state: KafkaState, late: int) -> str:
    """With ZooKeeper a broker knows what it has from the controller alone, which may have stopped work (KAFKA-13407).

    After a trouble of ZooKeeper the znode may name one that does nothing. Who was restarted since is in sync nowhere.
    """
    if not (state.quorum and state.quorum.by_zookeeper) or any(late in p.isr for _, p in state.partitions()):
        return ""
    return (
        ". It is in sync nowhere: does its log tell of no copying at all? Then the controller does not tell it what it "
        "has. Delete the znode `/controller` alone, so that another one is elected, and restart no other broker before"
    )


def _of_one(state: KafkaState, late: int) -> str:
    """It catches up, or it has given up on some partitions.

    A follower that met an error leaves the partition alone until it is restarted (KIP-461). With ZooKeeper a broker
    that lost its session could go on with old versions for ever ("Cached zkVersion", KAFKA-2729).
    """
    return (
        f"broker {broker_label(late, instance_names(state))} is up. If it was just started, wait: it "
        f"catches up. If the "
        "number does not fall, its log says why (marked as failed, Cached zkVersion, no space). Then restart that "
        "broker alone, after `bdops kafka can-stop`. Does it fall and rise? Then its disk or network is too slow"
    )


def _of_rack(state: KafkaState, missing: Collection[int]) -> str | None:
    """Several brokers of one rack, and of no other: it is what they share."""
    racks = {b.id: b.rack for b in state.brokers or ()}
    theirs = {racks.get(b) for b in missing}
    if len(theirs) != 1 or None in theirs or len(set(racks.values())) < _FEW:
        return None
    return (
        f"the brokers are up, and all in rack {theirs.pop()}: look at the network between that rack and the others. "
        "Restart none of them"
    )


def _of_many(missing: Collection[int], up: Collection[int]) -> str | None:
    """So many at once have no trouble of their own."""
    if len(missing) <= _FEW or 2 * len(missing) < len(up):
        return None
    return (
        "many brokers are late at once, and all are up: look at what they share (the network between them, the load, "
        "full or slow disks, expired certificates). Restart none before you know: that would make it worse"
    )
