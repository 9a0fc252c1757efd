"""The moves of a batch, and the phase of each.

A partition's current, adding and removing replicas show everything that a resumed job needs (KIP-455), so no earlier
request is remembered.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from bdops.components.kafka.facts.cluster import live_brokers
from bdops.components.kafka.state import KafkaState, Partition, Reassignment, partition_name, split_partition
from bdops.core.units import format_list, plural

Phase = Literal["done", "moving", "waiting", "foreign", "gone"]
"""`foreign` means that the replicas match neither the plan's start nor its goal. `gone` means deleted."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PartitionMove:
    """A partition's replicas before and after a move, in order of preference, and the size of one replica."""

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
class StoredMove:
    """A move as a plan stores it."""

    old: tuple[int, ...]
    new: tuple[int, ...]
    bytes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Batch:
    """The arguments of a step that moves partitions. MoveLimits explains the limits.

    `taken_down` lists the instances that the job drains.
    """

    throttle: str
    slots: int
    one_at_a_time: bool
    watermark: float
    moves: Mapping[str, StoredMove]
    taken_down: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveStatus:
    """The progress of one move. `replicas` are those that remain when the running reassignment finishes."""

    move: PartitionMove
    phase: Phase
    replicas: tuple[int, ...] = ()
    leader: int | None = None

    @property
    def has_more(self) -> bool:
        """Whether another client has added a replica. Stale metadata shows the same for a moment after a move."""
        return len(self.replicas) > max(len(self.move.old), len(self.move.new))

    @property
    def receivers(self) -> tuple[int, ...]:
        return self.move.added

    @property
    def senders(self) -> tuple[int, ...]:
        """The leader, once per new replica, because every copy comes from it."""
        return () if self.leader is None else (self.leader,) * len(self.move.added)


def batch_moves(batch: Batch) -> tuple[PartitionMove, ...]:
    return tuple(PartitionMove(partition=n, old=m.old, new=m.new, size_bytes=m.bytes) for n, m in batch.moves.items())


def move_statuses(state: KafkaState, moves: Sequence[PartitionMove]) -> tuple[MoveStatus, ...]:
    """Return the progress of each move. The state must have topics and reassignments."""
    wanted = {m.partition for m in moves}
    current = {name: p for t, p in state.partitions() if (name := partition_name(t.name, p.id)) in wanted}
    running = {r.partition: r for r in state.reassignments or ()}
    return tuple(
        _move_status(m, current[m.partition], running.get(m.partition))
        if m.partition in current
        else MoveStatus(move=m, phase="gone")
        for m in moves
    )


def _move_status(move: PartitionMove, current: Partition, running: Reassignment | None) -> MoveStatus:
    final = tuple(b for b in current.replicas if running is None or b not in running.removing)
    if not set(final) <= move.brokers or len(final) < min(len(move.old), len(move.new)):
        phase: Phase = "foreign"
    elif running is not None:
        phase = "moving" if running.adding or running.removing else "waiting"
    else:
        phase = "done" if final == move.new else "waiting"
    return MoveStatus(move=move, phase=phase, replicas=final, leader=current.leader)


def why_not_empty(state: KafkaState, broker: int) -> str | None:
    """Return why a broker is not known to be empty, or None if it is.

    A live broker's log directories show this. A stopped broker is empty if no partition has a replica there.
    """
    if state.brokers is None or broker in live_brokers(state):
        log_dirs = [d for d in state.log_dirs or () if d.broker == broker]
        held = {p for d in log_dirs for p in (*d.replicas, *d.moving_in)}
        held -= _stray_logs(state, broker, held)
        unknown = None if log_dirs and not any(d.error for d in log_dirs) else "its log directories cannot be read"
    else:
        held = {partition_name(t.name, p.id) for t, p in state.partitions() if broker in p.replicas}
        unknown = None if state.topics is not None else "the replica assignments cannot be read"
    return f"it still holds {plural(len(held), 'replica')}: {format_list(sorted(held), 3)}" if held else unknown


def _stray_logs(state: KafkaState, broker: int, held: set[str]) -> set[str]:
    """Return the stray logs of online partitions that were removed from a broker while it was down.

    Kafka keeps them until a restart, or forever (KAFKA-7362). Unlisted topics do not count, because they may be hidden.
    """
    topics = {split_partition(name)[0] for name in held}
    return held & {
        partition_name(t.name, p.id)
        for t in state.topics or ()
        if t.name in topics
        for p in t.partitions
        if p.has_leader and broker not in p.replicas
    }


def next_replicas(status: MoveStatus, *, one_at_a_time: bool) -> tuple[int, ...]:
    """Return the next replica list to request: the final one, or with `one_at_a_time` a single exchange."""
    current, new = status.replicas, status.move.new
    added = [b for b in new if b not in current]
    removed = [b for b in current if b not in new]
    if not one_at_a_time or (len(added) <= 1 and len(removed) <= 1):
        return new
    if not added:
        return tuple(b for b in current if b != removed[0])
    if not removed:
        return (*current, added[0])
    return tuple(added[0] if b == removed[0] else b for b in current)
