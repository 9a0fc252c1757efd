"""What is to move, and how far each partition has come. Pure: a state and a step's moves in, phases out.

What a partition's replicas are now, and what is being added and removed, tells all that a resume needs (KIP-455):
nothing is remembered of what was asked for before.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from bdops.components.kafka.facts.cluster import live_brokers
from bdops.components.kafka.state import KafkaState, Partition, Reassignment, partition_name, split_partition
from bdops.core.units import format_list, plural

Phase = Literal["done", "moving", "waiting", "foreign", "gone"]
"""`foreign`: its replicas are, or are becoming, neither what the plan found nor what it wants. `gone`: deleted."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PartitionMove:
    """A partition's replicas (numbers, in order of preference) before and after, and the bytes of one of them."""

    partition: str
    old: tuple[int, ...]
    new: tuple[int, ...]
    size_bytes: int

    @property
    def name(self) -> str:
        return self.partition

    @property
    def added(self) -> tuple[int, ...]:
        return tuple(b for b in self.new if b not in self.old)

    @property
    def removed(self) -> tuple[int, ...]:
        return tuple(b for b in self.old if b not in self.new)

    @property
    def copied_bytes(self) -> int:
        return self.size_bytes * len(self.added)

    @property
    def brokers(self) -> frozenset[int]:
        return frozenset((*self.old, *self.new))


@dataclass(frozen=True, slots=True, kw_only=True)
class Replicas:
    """What a plan keeps of a move."""

    old: tuple[int, ...]
    new: tuple[int, ...]
    bytes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Batch:
    """What a step that moves partitions is told: the moves by partition, and the pace (see order.MoveLimits).

    `taken_down` are instances that are left without a replica.
    """

    throttle: str
    slots: int
    one_at_a_time: bool
    watermark: float
    moves: Mapping[str, Replicas]
    taken_down: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Stand:
    """How far one partition has come. `replicas` are those that it has when nothing is in flight any more."""

    move: PartitionMove
    phase: Phase
    replicas: tuple[int, ...] = ()
    leader: int | None = None

    @property
    def has_more(self) -> bool:
        """Whether somebody has added a replica. Old metadata show one too, for a moment after a move."""
        return len(self.replicas) > max(len(self.move.old), len(self.move.new))

    @property
    def takers(self) -> tuple[int, ...]:
        return self.move.added

    @property
    def givers(self) -> tuple[int, ...]:
        """A copy comes from the leader."""
        return () if self.leader is None else (self.leader,) * len(self.move.added)


def moves_of(batch: Batch) -> tuple[PartitionMove, ...]:
    return tuple(PartitionMove(partition=n, old=m.old, new=m.new, size_bytes=m.bytes) for n, m in batch.moves.items())


def stands(state: KafkaState, moves: Sequence[PartitionMove]) -> tuple[Stand, ...]:
    """How far each move has come. Topics and reassignments must have been read."""
    wanted = {m.partition for m in moves}
    now = {name: p for t, p in state.partitions() if (name := partition_name(t.name, p.id)) in wanted}
    flying = {r.partition: r for r in state.reassignments or ()}
    return tuple(
        _stand(m, now[m.partition], flying.get(m.partition)) if m.partition in now else Stand(move=m, phase="gone")
        for m in moves
    )


def _stand(move: PartitionMove, now: Partition, flying: Reassignment | None) -> Stand:
    final = tuple(b for b in now.replicas if flying is None or b not in flying.removing)
    if not set(final) <= move.brokers or len(final) < min(len(move.old), len(move.new)):
        phase: Phase = "foreign"
    elif flying is not None:
        phase = "moving" if flying.adding or flying.removing else "waiting"
    else:
        phase = "done" if final == move.new else "waiting"
    return Stand(move=move, phase=phase, replicas=final, leader=now.leader)


def still_held(state: KafkaState, broker: int) -> str | None:
    """Why a broker is not empty, or is not known to be; None when it is.

    A broker that serves tells by its log directories. Nobody can ask one that is down: it is empty when no partition
    has a replica there.
    """
    if state.brokers is None or broker in live_brokers(state):
        mine = [d for d in state.log_dirs or () if d.broker == broker]
        held = {p for d in mine for p in (*d.replicas, *d.moving_in)}
        held -= _left_behind(state, broker, held)
        unknown = None if mine and not any(d.error for d in mine) else "its log directories cannot be read"
    else:
        held = {partition_name(t.name, p.id) for t, p in state.partitions() if broker in p.replicas}
        unknown = None if state.topics is not None else "who has which replicas cannot be read"
    return f"it still holds {plural(len(held), 'replica')}: {format_list(sorted(held), 3)}" if held else unknown


def _left_behind(state: KafkaState, broker: int, held: set[str]) -> set[str]:
    """Logs on a broker that nobody needs: it was down when they were to go, and others lead and have the partition.

    Kafka keeps them until it is restarted, or for good (KAFKA-7362). Of a topic that is not listed nothing is known: it
    may be hidden from who asks.
    """
    topics = {split_partition(name)[0] for name in held}
    return held & {
        partition_name(t.name, p.id)
        for t in state.topics or ()
        if t.name in topics
        for p in t.partitions
        if p.has_leader and broker not in p.replicas
    }


def next_replicas(stand: Stand, *, one_at_a_time: bool) -> tuple[int, ...]:
    """What is asked for next of a partition that waits: all that is wanted, or one replica exchanged."""
    now, new = stand.replicas, stand.move.new
    added = [b for b in new if b not in now]
    removed = [b for b in now if b not in new]
    if not one_at_a_time or (len(added) <= 1 and len(removed) <= 1):
        return new
    if not added:
        return tuple(b for b in now if b != removed[0])
    if not removed:
        return (*now, added[0])
    return tuple(added[0] if b == removed[0] else b for b in now)
