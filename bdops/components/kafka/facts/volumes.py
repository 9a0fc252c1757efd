"""The free space of each broker's volumes, for the planner and the reassignment gate.

A broker reports the size and free space behind each log directory (KIP-827), but not which directories share a volume.
That is inferred from the numbers.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from bdops.components.kafka.state import KafkaState, LogDir, partition_name

_NOISE = 0.01
"""Two samples of one busy volume differ by less than this share of its size."""
_SEPARATION_FACTOR = 4
"""Two directories are separate disks if their contents explain the difference in free space by this factor."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingReplica:
    """A replica that is still being copied. `size_bytes` is its final size, which is that of the leader's log."""

    partition: str
    broker: int
    size_bytes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Volume:
    """A broker's disk. `dirs` are the indexes of its log directories in the input list.

    `usable_bytes` is the free space minus what running copies still need, and may be negative. `guessed` means that
    empty directories of equal size were assumed to be separate disks.
    """

    broker: int
    dirs: tuple[int, ...]
    total_bytes: int
    usable_bytes: int
    guessed: bool = False

    def room_bytes(self, watermark: float) -> int:
        """Return the bytes that fit below a watermark between 0 and 1."""
        return max(0, int(self.total_bytes * watermark) - (self.total_bytes - self.usable_bytes))


def volumes(
    dirs: Sequence[LogDir], held: Sequence[Mapping[str, int]], copies: Iterable[PendingReplica]
) -> list[Volume]:
    """Return the volumes of all brokers that report every size. `held` has each directory's replica sizes.

    Offline directories are excluded, and so are cordoned ones if the broker has others.
    """
    by_broker: dict[int, list[int]] = {}
    for n, d in enumerate(dirs):
        if d.error is None:
            by_broker.setdefault(d.broker, []).append(n)
    pending = _pending_bytes(by_broker, held, copies)
    result: list[Volume] = []
    for broker, online in by_broker.items():
        usable = [n for n in online if not dirs[n].cordoned] or online
        if all(dirs[n].total_bytes and dirs[n].usable_bytes is not None for n in usable):
            sizes = {n: (dirs[n].total_bytes or 0, dirs[n].usable_bytes or 0, sum(held[n].values())) for n in usable}
            result += (_volume(broker, members, sizes, pending) for members in group_by_volume(sizes))
    return result


def _volume(
    broker: int, members: tuple[int, ...], sizes: Mapping[int, tuple[int, int, int]], pending: Mapping[int, int]
) -> Volume:
    first = sizes[members[0]]
    return Volume(
        broker=broker,
        dirs=members,
        total_bytes=max(sizes[n][0] for n in members),
        usable_bytes=min(sizes[n][1] for n in members) - sum(pending.get(n, 0) for n in members),
        guessed=not first[2] and any(n not in members and size == first for n, size in sizes.items()),
    )


def cordoned_brokers(dirs: Sequence[LogDir]) -> frozenset[int]:
    """Return the brokers that must get no new replica, because all their online directories are cordoned."""
    return frozenset(d.broker for d in dirs if d.cordoned) - {d.broker for d in dirs if not d.cordoned and not d.error}


def state_volumes(state: KafkaState) -> list[Volume]:
    """Return the volumes of a state that has log directories and topics, allowing for running copies."""
    dirs = state.log_dirs or ()
    return volumes(dirs, [d.replicas for d in dirs], pending_replicas(state))


def pending_replicas(state: KafkaState) -> list[PendingReplica]:
    """Return the replicas that are out of sync or being added, with their final sizes."""
    adding = {r.partition: r.adding for r in state.reassignments or ()}
    incomplete: dict[str, tuple[int | None, list[int]]] = {}
    for topic, p in state.partitions():
        if len(p.isr) < len(p.replicas) or adding:
            name = partition_name(topic.name, p.id)
            if brokers := incomplete_replicas(p.expected_isr, p.isr, adding.get(name, ())):
                incomplete[name] = (p.leader, brokers)
    sizes: dict[str, int] = {}
    for d in state.log_dirs or ():
        for name in incomplete.keys() & d.replicas.keys():
            if d.broker == incomplete[name][0]:
                sizes[name] = d.replicas[name]
    return [
        PendingReplica(partition=name, broker=broker, size_bytes=sizes[name])
        for name, (_, brokers) in incomplete.items()
        if name in sizes
        for broker in brokers
    ]


def incomplete_replicas(replicas: Sequence[int], in_sync: Sequence[int], adding: Sequence[int] = ()) -> list[int]:
    """Return the brokers whose replica is out of sync or being added."""
    return sorted((set(replicas) - set(in_sync)) | (set(adding) - set(in_sync)))


def group_by_volume(sizes: Mapping[int, tuple[int, int, int]]) -> list[tuple[int, ...]]:
    """Group one broker's directories by volume. `sizes` has each directory's total, free and log bytes."""
    groups: list[list[int]] = []
    for n, size in sizes.items():
        near = [g for g in groups if any(_is_same_volume(size, sizes[other]) for other in g)]
        groups = [g for g in groups if g not in near]
        groups.append([*(m for g in near for m in g), n])
    return [tuple(sorted(g)) for g in sorted(groups, key=min)]


def _is_same_volume(first: tuple[int, int, int], other: tuple[int, int, int]) -> bool:
    """Estimate whether two directories are on the same volume.

    One volume has one size and nearly the same free space in both samples, and its logs fit in its used space. Of two
    equal disks, the one with more logs has less free space. Two empty directories count as separate disks, which is the
    usual setup; the free space is read again before each batch of moves.
    """
    (total, free, held), (total_2, free_2, held_2) = first, other
    if total != total_2 or abs(free - free_2) > _NOISE * total:
        return False
    if not held + held_2 or held + held_2 > (total - min(free, free_2)) * (1 + _NOISE):
        return False
    return abs(free + held - free_2 - held_2) * _SEPARATION_FACTOR >= abs(free - free_2)


def _pending_bytes(
    by_broker: Mapping[int, Sequence[int]], held: Sequence[Mapping[str, int]], copies: Iterable[PendingReplica]
) -> dict[int, int]:
    """Return the bytes that running copies will still add to each directory."""
    pending: dict[int, int] = {}
    for copy in copies:
        indexes = by_broker.get(copy.broker, ())
        if indexes:
            # Kafka puts a new replica in the directory with the fewest replicas.
            index = next((n for n in indexes if copy.partition in held[n]), None)
            index = min(indexes, key=lambda n: len(held[n])) if index is None else index
            pending[index] = pending.get(index, 0) + max(0, copy.size_bytes - held[index].get(copy.partition, 0))
    return pending
