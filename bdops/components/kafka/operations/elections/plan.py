"""Plan an unclean election: the new leader, the records that are lost, and the gate.

An unclean election (KIP-460) cannot name a broker. The controller picks the first live replica, so the list is
reordered first. A partition without a live replica gets new, empty ones through a reassignment.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial

from bdops.components.kafka.facts import leaders
from bdops.components.kafka.facts.cluster import required_in_sync, short_name
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.facts.volumes import cordoned_brokers
from bdops.components.kafka.state import (
    OFFSETS_TOPIC,
    SHARE_STATE_TOPIC,
    TRANSACTIONS_TOPIC,
    Partition,
    split_partition,
)
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.plan import GATE, Target
from bdops.core.shell import command
from bdops.core.step_arguments import as_json
from bdops.core.units import format_list, plural
from bdops.errors import Refused, StateUnknown, UsageError

ELECT_STALE, ELECT_EMPTY = "elect-stale", "elect-empty"

_INTERNAL_TOPIC_EFFECTS = {
    OFFSETS_TOPIC: "Its groups return to older offsets, or lose them",
    TRANSACTIONS_TOPIC: "Its transactions may hang afterwards: see `bdops kafka transactions`",
    SHARE_STATE_TOPIC: "Its share groups deliver records again, or lose their position",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Election:
    """The arguments of an election step: the replicas at planning time, the live ones, and the order to elect by.

    `epoch` is the leader epoch at planning time, if the brokers report it.
    """

    partition: str
    before: tuple[int, ...]
    alive: tuple[int, ...]
    order: tuple[int, ...]
    epoch: int | None = None

    def had_leader_since(self, p: Partition) -> bool:
        """Return whether it had a leader since planning.

        That raises the epoch twice; the job's reordering may raise it once.
        """
        if self.epoch is None or p.lost_in_epoch is None:
            return False
        own_change = int(self.order != self.before and self.is_in_order(p))
        return not self.epoch <= p.lost_in_epoch <= self.epoch + own_change

    def is_in_order(self, p: Partition) -> bool:
        """Return whether the partition has the planned order. During a reassignment, the leaving replicas follow it."""
        return p.replicas[: len(self.order)] == self.order


@dataclass(frozen=True, slots=True, kw_only=True)
class RemainingRecords:
    """What is known about an offline partition's records.

    `ends` and `newest_ms` are each responding replica's log end offset and newest timestamp. `committed` has the
    groups' offsets, and `groups_unread` says why some may be missing.
    """

    ends: Mapping[int, int] = field(default_factory=dict)
    newest_ms: Mapping[int, int] = field(default_factory=dict)
    committed: Mapping[str, int] = field(default_factory=dict)
    groups_unread: str = ""


def live_replicas(cluster: KafkaView, p: Partition) -> tuple[int, ...]:
    """Return the replicas that the controller may elect, in its order of preference.

    Only the controller's view counts: a broker that bdops cannot reach still has its records.
    """
    serving = {b.id for b in cluster.registered.values() if not b.fenced}
    return tuple(b for b in p.replicas if b not in p.offline and b in serving)


def offline_partitions(cluster: KafkaView, names: Sequence[str]) -> dict[str, Partition]:
    """Look up these partitions. Raises UsageError for one that does not exist, and Refused for one with a leader."""
    partitions = leaders.named_partitions(cluster.state.topics or (), names)
    if led := [name for name, p in partitions.items() if p.has_leader]:
        raise Refused(
            f"refused, nothing was changed: {format_list(led, 3)}: it has a leader",
            hint="List the offline partitions with `bdops kafka partitions --offline`.",
            code="PARTITION_HAS_LEADER",
        )
    return partitions


def parse_broker(cluster: KafkaView, broker: str) -> int:
    """Return the broker ID for `3`, `node3` or `prod/kafka/node3`. Raises UsageError."""
    known = {word: n for n, name in cluster.names.items() for word in (name, short_name(name))}
    if broker not in known and not broker.isdigit():
        raise UsageError(f"--broker {broker}: there is no such broker", hint="bdops kafka status")
    return known[broker] if broker in known else int(broker)


def stale_target(cluster: KafkaView, name: str, p: Partition, remains: RemainingRecords, broker: int | None) -> Target:
    """Plan the election of `broker`, or of the replica with the longest log.

    Raises Refused, StateUnknown or UsageError.
    """
    live = live_replicas(cluster, p)
    if not live:
        raise Refused(
            f"refused, nothing was changed: no replica of {name} is alive: they are on "
            f"{_broker_names(cluster, p.replicas)}",
            hint="Start one of them. If all are permanently lost, run "
            + command("bdops kafka leaders elect-empty", name, "--dry-run"),
            code="NO_REPLICA_ALIVE",
        )
    if broker is None:
        if len(live) > 1 and (unknown := [b for b in live if b not in remains.ends]):
            raise StateUnknown(
                f"cannot determine the longest replica of {name}: no response from {_broker_names(cluster, unknown)}",
                hint="Choose one with --broker.",
            )
        broker = max(live, key=lambda b: remains.ends.get(b, 0))
    elif broker not in live:
        raise UsageError(
            f"--broker: {_broker_names(cluster, [broker])} has no live replica of {name}",
            hint=f"Live replicas are on {_broker_names(cluster, live)}.",
        )
    order = p.replicas if broker == live[0] else (broker, *(b for b in p.replicas if b != broker))
    end, leader = remains.ends.get(broker), _broker_names(cluster, [broker])
    if end is None:
        notes = [f"{leader} will lead. All records that it had not copied will be lost; its log end offset is unknown"]
    else:
        notes = [f"{leader} will lead. All records from offset {end} on will be lost"]
        if newest_ms := remains.newest_ms.get(broker):
            notes[0] += (
                f": its newest record is from {datetime.fromtimestamp(newest_ms / 1000, UTC):%Y-%m-%d %H:%M:%S} UTC"
            )
        known = max(*remains.ends.values(), *remains.committed.values(), end) - end
        notes.append(f"That is at least {plural(known, 'record')}" if known else "Their number is unknown")
    others = (f"{_broker_names(cluster, [b])} ends at {at}" for b, at in remains.ends.items() if b != broker)
    notes += filter(None, [", ".join(others)])
    notes.append(
        f"A broker that returns ({_broker_names(cluster, [b for b in p.replicas if b not in live])}) discards them"
    )
    notes += _client_effects(cluster, name, remains, end, len(live), len(p.replicas))
    election = Election(partition=name, before=p.replicas, alive=live, order=order, epoch=p.lost_in_epoch)
    return _target(ELECT_STALE, election, notes)


def empty_targets(
    cluster: KafkaView, lost: Mapping[str, Partition], remains: Mapping[str, RemainingRecords]
) -> tuple[Target, ...]:
    """Plan new, empty replicas across racks, on the brokers with the fewest replicas. Raises Refused."""
    load = Counter(b for _, p in cluster.state.partitions() for b in p.replicas)
    cordoned = cordoned_brokers(cluster.state.disks or ())
    targets = []
    for name, p in lost.items():
        if live := live_replicas(cluster, p):
            raise Refused(
                f"refused, nothing was changed: {name} still has a replica on {_broker_names(cluster, live)}",
                hint=f"To lose less, run {command('bdops kafka leaders elect-stale', name, '--dry-run')}",
                code="REPLICA_ALIVE",
            )
        free = [
            b for b in sorted(cluster.registered.keys() - cordoned) if b not in p.replicas and leaders.is_up(cluster, b)
        ]
        if not free:
            raise Refused(
                f"refused, nothing was changed: no other broker is up that could take {name}",
                hint="bdops kafka status",
                code="NO_BROKER_FREE",
            )
        order: list[int] = []
        while free and len(order) < len(p.replicas):
            racks = Counter(cluster.registered[b].rack for b in order)
            order.append(min((racks[cluster.registered[b].rack], load[b], b) for b in free)[2])
            free.remove(order[-1])
        load.update(order)
        notes = [f"All its records will be lost. It begins again at offset 0, on {_broker_names(cluster, order)}"]
        if len(order) < len(p.replicas):
            notes.append(f"It had {len(p.replicas)} replicas, but there are not enough brokers for that many")
        notes.append(f"A broker that returns ({_broker_names(cluster, p.replicas)}) deletes its replica")
        notes += _client_effects(cluster, name, remains[name], 0, len(order), len(order))
        election = Election(partition=name, before=p.replicas, alive=(), order=tuple(order), epoch=p.lost_in_epoch)
        targets.append(_target(ELECT_EMPTY, election, notes))
    return tuple(targets)


def _client_effects(
    cluster: KafkaView, name: str, remains: RemainingRecords, end: int | None, copies: int, replicas: int
) -> Iterator[str]:
    """Describe what clients will notice."""
    topic = split_partition(name)[0]
    if topic in _INTERNAL_TOPIC_EFFECTS:
        yield _INTERNAL_TOPIC_EFFECTS[topic]
    if end is not None and (ahead := sorted(g for g, at in remains.committed.items() if at > end)):
        yield (
            f"Groups that have read further need `bdops kafka reset-offsets`, or skip new records: "
            f"{format_list(ahead, 4)}"
        )
    if remains.groups_unread:
        yield f"Some groups could not be checked: {remains.groups_unread}"
    required = required_in_sync(cluster.state, topic, replicas)
    if required is not None and copies < required:
        yield f"Writes with acks=all may fail until it has {required} replicas in sync"


def _target(action: str, election: Election, notes: Sequence[str]) -> Target:
    return Target(
        name=election.partition, acts=(GATE, action), role="lost", note=". ".join(notes), args=as_json(election)
    )


def _broker_names(cluster: KafkaView, brokers: Sequence[int]) -> str:
    return ", ".join(short_name(cluster.name(b)) for b in brokers)


def election_obstacles(election: Election, cluster: KafkaView) -> Iterator[Reason]:
    """Yield the reasons against the election. There are none once the partition has a leader or is deleted."""
    state, name = cluster.state, election.partition
    refuse = partial(Reason, verdict=Permission.REFUSE, objects=(name,))
    if missing := unknown_reason(state, ("brokers", "topics", "reassignments"), "KAFKA_ELECTION_UNREAD"):
        yield missing
        return
    p = dict(leaders.partitions(cluster)).get(name)
    if p is None or p.has_leader:
        return
    if election.had_leader_since(p):
        epochs = f"its leader epoch was {election.epoch}, and is {p.lost_in_epoch}"
        harm = f"it may have had a leader since the plan, and more records to lose ({epochs}): plan again"
        yield refuse(rule="KAFKA_ELECTION_EPOCH", harm=harm)
    live = live_replicas(cluster, p)
    if starting := [b for b in election.before if b not in live and cluster.is_starting(b)]:
        harm = f"{_broker_names(cluster, starting)} is starting, or has only just stopped: wait for it"
        yield refuse(rule="KAFKA_ELECTION_RETURNS", harm=harm, acceptable=True)
    if set(p.replicas) - {*election.before, *election.order} or not {*election.before} <= set(p.replicas):
        harm = f"its replicas are now on {_broker_names(cluster, p.replicas)}: plan again"
    elif back := [b for b in live if b in election.before and b not in election.alive]:
        harm = f"the replica on {_broker_names(cluster, back)} is back, and may have more records: plan again"
    elif cluster.is_down(planned_leader(election)):
        harm = "the planned leader is down: plan again"
    elif name in leaders.reassigning(cluster) and not election.is_in_order(p):
        harm = "another client is reassigning it, and bdops never cancels that"
    else:
        return
    yield refuse(rule="KAFKA_ELECTION_REPLICAS", harm=harm)


def is_done(election: Election, p: Partition) -> bool:
    """Return whether the partition has a leader and, if that is a new replica, no longer lists the old ones.

    The controller checks for completion only before an election, so the list must be requested again afterwards.
    """
    is_half_moved = p.leader in election.order and election.is_in_order(p) and len(p.replicas) > len(election.order)
    return p.has_leader and not is_half_moved


def planned_leader(election: Election) -> int:
    """Return the planned leader."""
    return next((b for b in election.order if b in election.alive), election.order[0])
