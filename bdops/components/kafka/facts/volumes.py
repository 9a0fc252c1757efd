"""What room a broker's disks have: which log directories share one, what is still to come, where new replicas fit.

The planner, the gate of moves and what begins them all ask here. Pure. A broker tells size and free bytes of the volume
behind each log directory (KIP-827), not which directories share one; that is judged from the figures (`_share`).
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from bdops.components.kafka.state import KafkaState, LogDir, partition_name

_NOISE = 0.01
"""Two readings of one busy volume differ by less than this part of it."""
_FOLLOWS = 4
"""Free bytes follow what two directories hold when taking that into account explains the difference so much better."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Copy:
    """A replica that a broker does not have whole yet: `size_bytes` is what it will have, that of the leader's log."""

    partition: str
    broker: int
    size_bytes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Volume:
    """A disk of a broker, and the log directories on it (their places in the list that was asked about).

    `usable_bytes` is what is free less what copies under way will still take; it may be below 0. `guessed`: nothing
    tells whether these are disks of their own, as they are alike and empty.
    """

    broker: int
    dirs: tuple[int, ...]
    total_bytes: int
    usable_bytes: int
    guessed: bool = False

    def room_bytes(self, watermark: float) -> int:
        """What may be added until that part of it is used."""
        return max(0, int(self.total_bytes * watermark) - (self.total_bytes - self.usable_bytes))


def volumes(dirs: Sequence[LogDir], held: Sequence[Mapping[str, int]], copies: Iterable[Copy]) -> list[Volume]:
    """The volumes of all brokers that tell their sizes. `held` is what each directory has: partition -> bytes.

    Offline directories are none, nor are cordoned ones beside an open one. A broker of which one size is not known
    has no volumes here: its room is not known.
    """
    by_broker: dict[int, list[int]] = {}
    for n, d in enumerate(dirs):
        if d.error is None:
            by_broker.setdefault(d.broker, []).append(n)
    to_come = _to_come(by_broker, held, copies)
    found = []
    for broker, online in by_broker.items():
        mine = [n for n in online if not dirs[n].cordoned] or online
        if any(not dirs[n].total_bytes or dirs[n].usable_bytes is None for n in mine):
            continue
        figures = {n: (dirs[n].total_bytes or 0, dirs[n].usable_bytes or 0, sum(held[n].values())) for n in mine}
        for members in together(figures):
            total = max(figures[n][0] for n in members)
            usable = min(figures[n][1] for n in members) - sum(to_come.get(n, 0) for n in members)
            alike = [n for n in mine if n not in members and figures[n] == figures[members[0]]]
            found.append(
                Volume(
                    broker=broker,
                    dirs=members,
                    total_bytes=total,
                    usable_bytes=usable,
                    guessed=bool(alike) and not figures[members[0]][2],
                )
            )
    return found


def cordoned_brokers(dirs: Sequence[LogDir]) -> frozenset[int]:
    """Return the brokers that must get no new replica, because all their online directories are cordoned."""
    return frozenset(d.broker for d in dirs if d.cordoned) - {d.broker for d in dirs if not d.cordoned and not d.error}


def volumes_of(state: KafkaState) -> list[Volume]:
    """The volumes of a state, what is being copied now taken off. Log directories and topics must have been read."""
    dirs = state.log_dirs or ()
    return volumes(dirs, [d.replicas for d in dirs], copies_under_way(state))


def copies_under_way(state: KafkaState) -> list[Copy]:
    """The replicas that are not in sync, or are being added, with the size that they will have."""
    adding = {r.partition: r.adding for r in state.reassignments or ()}
    late: dict[str, tuple[int | None, list[int]]] = {}
    for topic, p in state.partitions():
        if len(p.isr) < len(p.replicas) or adding:
            name = partition_name(topic.name, p.id)
            if brokers := behind(p.to_sync, p.isr, adding.get(name, ())):
                late[name] = (p.leader, brokers)
    sizes: dict[str, int] = {}
    for d in state.log_dirs or ():
        for name in late.keys() & d.replicas.keys():
            if d.broker == late[name][0]:
                sizes[name] = d.replicas[name]
    return [
        Copy(partition=name, broker=broker, size_bytes=sizes[name])
        for name, (_, brokers) in late.items()
        if name in sizes
        for broker in brokers
    ]


def behind(replicas: Sequence[int], in_sync: Sequence[int], adding: Sequence[int] = ()) -> list[int]:
    """The brokers that do not have a partition whole yet: not in sync, or being added."""
    return sorted((set(replicas) - set(in_sync)) | (set(adding) - set(in_sync)))


def together(figures: Mapping[int, tuple[int, int, int]]) -> list[tuple[int, ...]]:
    """Directories of one broker by the volume that they share. `figures`: its size, what is free, what they hold."""
    groups: list[list[int]] = []
    for n, mine in figures.items():
        near = [g for g in groups if any(_share(mine, figures[other]) for other in g)]
        groups = [g for g in groups if g not in near]
        groups.append([*(m for g in near for m in g), n])
    return [tuple(sorted(g)) for g in sorted(groups, key=min)]


def _share(one: tuple[int, int, int], other: tuple[int, int, int]) -> bool:
    """Whether two directories are on one volume, as far as it can be told.

    One volume has one size, and what is free there changes little between two readings. It cannot hold more than is
    used of it. On two disks that are alike the one that holds more has less that is free. Where both are empty nothing
    tells: they are taken for two, as nobody makes two directories on one disk without need, and what is free is
    read again before each batch of moves.
    """
    (total, free, held), (total_2, free_2, held_2) = one, other
    if total != total_2 or abs(free - free_2) > _NOISE * total:
        return False
    if not held + held_2 or held + held_2 > (total - min(free, free_2)) * (1 + _NOISE):
        return False
    return abs(free + held - free_2 - held_2) * _FOLLOWS >= abs(free - free_2)


def _to_come(
    by_broker: Mapping[int, Sequence[int]], held: Sequence[Mapping[str, int]], copies: Iterable[Copy]
) -> dict[int, int]:
    """What each directory will still get of copies under way."""
    found: dict[int, int] = {}
    for copy in copies:
        mine = by_broker.get(copy.broker, ())
        if mine:
            # One that has not begun yet goes where Kafka puts it: to the directory with the fewest replicas.
            at = next((n for n in mine if copy.partition in held[n]), None)
            at = min(mine, key=lambda n: len(held[n])) if at is None else at
            found[at] = found.get(at, 0) + max(0, copy.size_bytes - held[at].get(copy.partition, 0))
    return found
