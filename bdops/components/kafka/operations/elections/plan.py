"""Who leads a partition whose in-sync replicas are gone, what is lost by that, and when it must not be done. Pure.

An unclean election (KIP-460) names no broker: the controller takes the first replica of the list that is alive. So the
list is put in order first. A partition without any such replica gets new, empty ones by a reassignment.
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

_ALSO_LOST = {
    OFFSETS_TOPIC: "Groups that are kept in it go back to older offsets, or lose them",
    TRANSACTIONS_TOPIC: "Transactions that are kept in it may hang afterwards: see `bdops kafka transactions`",
    SHARE_STATE_TOPIC: "Share groups that are kept in it deliver records again, or lose their position",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Election:
    """What a step is told: the replicas that the plan found, those that were alive, and the list to elect by.

    `epoch` is the leader epoch that the plan found; None where the brokers tell none.
    """

    partition: str
    before: tuple[int, ...]
    alive: tuple[int, ...]
    order: tuple[int, ...]
    epoch: int | None = None

    def is_another_loss(self, p: Partition) -> bool:
        """Whether it had a leader since the plan. That raises the epoch twice; our own new list may raise it once."""
        if self.epoch is None or p.lost_in_epoch is None:
            return False
        by_us = int(self.order != self.before and self.is_in_order(p))
        return not self.epoch <= p.lost_in_epoch <= self.epoch + by_us

    def is_in_order(self, p: Partition) -> bool:
        """Whether the partition has this list. While it is moved, those that leave come after it."""
        return p.replicas[: len(self.order)] == self.order


@dataclass(frozen=True, slots=True, kw_only=True)
class Remains:
    """What is known of a lost partition's records.

    `ends`: where the log of each replica that tells it ends. `newest_ms`: the time of its newest record. `committed`:
    the offsets of groups; `groups_unread` says why some groups may be missing.
    """

    ends: Mapping[int, int] = field(default_factory=dict)
    newest_ms: Mapping[int, int] = field(default_factory=dict)
    committed: Mapping[str, int] = field(default_factory=dict)
    groups_unread: str = ""


def alive(cluster: KafkaView, p: Partition) -> tuple[int, ...]:
    """The replicas that the controller may elect, in the order in which it tries them.

    By the controller's word alone: a broker that refuses bdops, behind a firewall, still has its records.
    """
    serving = {b.id for b in cluster.registered.values() if not b.fenced}
    return tuple(b for b in p.replicas if b not in p.offline and b in serving)


def without_leader(cluster: KafkaView, names: Sequence[str]) -> dict[str, Partition]:
    """These partitions. Raises UsageError for one that is not there, Refused for one that has a leader."""
    found = leaders.named_partitions(cluster.state.topics or (), names)
    if led := [name for name, p in found.items() if p.has_leader]:
        raise Refused(
            f"refused, nothing was changed: {format_list(led, 3)}: it has a leader",
            hint="`bdops kafka partitions --offline` lists those that have none",
            code="PARTITION_HAS_LEADER",
        )
    return found


def number_of(cluster: KafkaView, broker: str) -> int:
    """Of `3`, `node3` or `prod/kafka/node3`. Raises UsageError."""
    known = {word: n for n, name in cluster.names.items() for word in (name, short_name(name))}
    if broker not in known and not broker.isdigit():
        raise UsageError(f"--broker {broker}: there is no such broker", hint="bdops kafka status")
    return known[broker] if broker in known else int(broker)


def stale_target(cluster: KafkaView, name: str, p: Partition, remains: Remains, broker: int | None) -> Target:
    """The election of the replica with the longest log, or of `broker`'s. Raises Refused, StateUnknown, UsageError."""
    able = alive(cluster, p)
    if not able:
        raise Refused(
            f"refused, nothing was changed: no replica of {name} is alive: they are on {_named(cluster, p.replicas)}",
            hint="start one of them; if all are gone for good: "
            + command("bdops kafka leaders elect-empty", name, "--dry-run"),
            code="NO_REPLICA_ALIVE",
        )
    if broker is None:
        if len(able) > 1 and (silent := [b for b in able if b not in remains.ends]):
            raise StateUnknown(
                f"which replica of {name} has the most is not known: no answer from {_named(cluster, silent)}",
                hint="choose one with --broker",
            )
        broker = max(able, key=lambda b: remains.ends.get(b, 0))
    elif broker not in able:
        raise UsageError(
            f"--broker: {_named(cluster, [broker])} has no replica of {name} that is alive",
            hint=f"those that have: {_named(cluster, able)}",
        )
    order = p.replicas if broker == able[0] else (broker, *(b for b in p.replicas if b != broker))
    end, who = remains.ends.get(broker), _named(cluster, [broker])
    if end is None:
        told = [f"{who} will lead. All that it had not copied will be lost; it does not tell where its log ends"]
    else:
        told = [f"{who} will lead. All records from offset {end} on will be lost"]
        if newest_ms := remains.newest_ms.get(broker):
            told[0] += f": its newest is of {datetime.fromtimestamp(newest_ms / 1000, UTC):%Y-%m-%d %H:%M:%S} UTC"
        known = max(*remains.ends.values(), *remains.committed.values(), end) - end
        told.append(f"That is at least {plural(known, 'record')}" if known else "How many that is, nobody alive knows")
    others = (f"{_named(cluster, [b])} ends at {at}" for b, at in remains.ends.items() if b != broker)
    told += filter(None, [", ".join(others)])
    told.append(f"A broker that comes back ({_named(cluster, [b for b in p.replicas if b not in able])}) drops them")
    told += _afterwards(cluster, name, remains, end, len(able), len(p.replicas))
    election = Election(partition=name, before=p.replicas, alive=able, order=order, epoch=p.lost_in_epoch)
    return _target(ELECT_STALE, election, told)


def empty_targets(
    cluster: KafkaView, lost: Mapping[str, Partition], remains: Mapping[str, Remains]
) -> tuple[Target, ...]:
    """New, empty replicas for each, over the racks, on the brokers that have the fewest. Raises Refused."""
    load = Counter(b for _, p in cluster.state.partitions() for b in p.replicas)
    cordoned = cordoned_brokers(cluster.state.disks or ())
    targets = []
    for name, p in lost.items():
        if able := alive(cluster, p):
            raise Refused(
                f"refused, nothing was changed: {name} still has a replica on {_named(cluster, able)}",
                hint=f"that loses less: {command('bdops kafka leaders elect-stale', name, '--dry-run')}",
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
        told = [f"All its records will be lost. It begins again at offset 0, on {_named(cluster, order)}"]
        if len(order) < len(p.replicas):
            told.append(f"It had {len(p.replicas)} replicas, and there are not enough brokers for so many")
        told.append(f"A broker that comes back ({_named(cluster, p.replicas)}) deletes its copy")
        told += _afterwards(cluster, name, remains[name], 0, len(order), len(order))
        election = Election(partition=name, before=p.replicas, alive=(), order=tuple(order), epoch=p.lost_in_epoch)
        targets.append(_target(ELECT_EMPTY, election, told))
    return tuple(targets)


def _afterwards(
    cluster: KafkaView, name: str, remains: Remains, end: int | None, copies: int, replicas: int
) -> Iterator[str]:
    """What clients will notice."""
    topic = split_partition(name)[0]
    if topic in _ALSO_LOST:
        yield _ALSO_LOST[topic]
    if end is not None and (ahead := sorted(g for g, at in remains.committed.items() if at > end)):
        yield (
            f"Groups that have read further need `bdops kafka reset-offsets`, or skip new records: "
            f"{format_list(ahead, 4)}"
        )
    if remains.groups_unread:
        yield f"Not all groups could be looked at: {remains.groups_unread}"
    least = required_in_sync(cluster.state, topic, replicas)
    if least is not None and copies < least:
        yield f"Writes with acks=all may fail until it has {least} replicas in sync"


def _target(act: str, election: Election, told: Sequence[str]) -> Target:
    return Target(name=election.partition, acts=(GATE, act), role="lost", note=". ".join(told), args=as_json(election))


def _named(cluster: KafkaView, brokers: Sequence[int]) -> str:
    return ", ".join(short_name(cluster.name(b)) for b in brokers)


def against(election: Election, cluster: KafkaView) -> Iterator[Reason]:
    """Why the election must not be held now. Nothing speaks against it once the partition has a leader, or is gone."""
    state, name = cluster.state, election.partition
    refuse = partial(Reason, verdict=Permission.REFUSE, objects=(name,))
    if missing := unknown_reason(state, ("brokers", "topics", "reassignments"), "KAFKA_ELECTION_UNREAD"):
        yield missing
        return
    p = dict(leaders.partitions(cluster)).get(name)
    if p is None or p.has_leader:
        return
    if election.is_another_loss(p):
        epochs = f"its leader epoch was {election.epoch}, and is {p.lost_in_epoch}"
        harm = f"it may have had a leader since the plan, and more records to lose ({epochs}): plan again"
        yield refuse(rule="KAFKA_ELECTION_EPOCH", harm=harm)
    able = alive(cluster, p)
    if starting := [b for b in election.before if b not in able and cluster.is_starting(b)]:
        harm = f"{_named(cluster, starting)} is starting, or has only just stopped: wait for it"
        yield refuse(rule="KAFKA_ELECTION_RETURNS", harm=harm, acceptable=True)
    if set(p.replicas) - {*election.before, *election.order} or not {*election.before} <= set(p.replicas):
        harm = f"its replicas are on {_named(cluster, p.replicas)} by now: plan again"
    elif back := [b for b in able if b in election.before and b not in election.alive]:
        harm = f"the replica on {_named(cluster, back)} is back, and may have more: plan again"
    elif cluster.is_down(first_alive(election)):
        harm = "the broker that was to lead it is down: plan again"
    elif name in leaders.reassigning(cluster) and not election.is_in_order(p):
        harm = "somebody is moving its replicas, and bdops never cancels that"
    else:
        return
    yield refuse(rule="KAFKA_ELECTION_REPLICAS", harm=harm)


def is_done(election: Election, p: Partition) -> bool:
    """Whether it has a leader; and, where that is a new, empty replica, the old ones are off its list.

    The controller looks whether a move is complete before it elects, and not after: it must be told the list again.
    """
    is_half_moved = p.leader in election.order and election.is_in_order(p) and len(p.replicas) > len(election.order)
    return p.has_leader and not is_half_moved


def first_alive(election: Election) -> int:
    """Who is to lead."""
    return next((b for b in election.order if b in election.alive), election.order[0])
