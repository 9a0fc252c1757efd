"""Moves of data from server to server, of any system: cut into batches, and begun as the servers' slots allow. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Iterator, Sequence
from typing import Protocol, TypeVar

from bdops.core.units import format_size

GROWN, GROWN_BYTES = 1.5, 1 << 30
"""A saved plan no longer holds when it copies so many times its bytes, and at least so many more."""


class MoveSpec(Protocol):
    """What is copied, and to whom: the bytes are those of all its new copies."""

    @property
    def name(self) -> str: ...
    @property
    def added(self) -> Sequence[Hashable]: ...
    @property
    def copied_bytes(self) -> int: ...


class MoveProgress(Protocol):
    """How far a move has come (`waiting`, `moving`, or else), and which server takes, and gives, each of its copies."""

    @property
    def phase(self) -> str: ...
    @property
    def takers(self) -> Sequence[Hashable]: ...
    @property
    def givers(self) -> Sequence[Hashable]: ...


M = TypeVar("M", bound=MoveSpec)
S = TypeVar("S", bound=MoveProgress)


def batches(moves: Iterable[M], *, max_bytes: int, max_moves: int) -> list[list[M]]:
    """The moves in their order, cut where a batch is full. One that is larger than a whole batch is one by itself.

    Large ones come first, and those of like size next to each other, so that a batch does not wait long for its last
    one; what copies nothing is last. Within that, servers take turns.
    """
    found: list[list[M]] = []
    batch: list[M] = []
    size = 0
    for move in _taking_turns(moves):
        if batch and (size + move.copied_bytes > max_bytes or len(batch) >= max_moves):
            found.append(batch)
            batch, size = [], 0
        batch.append(move)
        size += move.copied_bytes
    return [*found, batch] if batch else found


def _taking_turns(moves: Iterable[M]) -> list[M]:
    """The largest first, in classes of powers of two; within a class the busiest servers take turns."""
    classes: dict[int, list[M]] = {}
    for move in moves:
        classes.setdefault(move.copied_bytes.bit_length(), []).append(move)
    ordered: list[M] = []
    for key in sorted(classes, reverse=True):
        by_target: dict[Hashable, list[M]] = {}
        for move in sorted(classes[key], key=lambda m: (-m.copied_bytes, m.name)):
            by_target.setdefault(move.added[0] if move.added else None, []).append(move)
        queues = sorted(by_target.values(), key=lambda q: (-len(q), q[0].name))
        while queues:
            for queue in queues:
                ordered.append(queue.pop(0))
            queues = [q for q in queues if q]
    return ordered


def startable(found: Iterable[S], *, slots: int) -> list[S]:
    """Those that wait and may begin now: no server takes in, or gives, more than `slots` copies at a time.

    What copies nothing needs no slot.
    """
    every = list(found)
    taking: Counter[Hashable] = Counter()
    giving: Counter[Hashable] = Counter()
    for one in every:
        if one.phase == "moving":
            taking.update(one.takers)
            giving.update(one.givers)
    chosen = []
    for one in every:
        # What needs more slots of a server than there are goes alone.
        gives = Counter(one.givers)
        if (
            one.phase == "waiting"
            and all(taking[server] < slots for server in one.takers)
            and all(giving[server] + min(count, slots) <= slots for server, count in gives.items())
        ):
            taking.update(one.takers)
            giving.update(gives)
            chosen.append(one)
    return chosen


def grown(planned_bytes: int, now_bytes: int) -> Iterator[str]:
    """In words, that moves copy far more than their plan says; nothing where they do not."""
    if now_bytes > max(planned_bytes * GROWN, planned_bytes + GROWN_BYTES):
        yield f"the moves copy {format_size(now_bytes)} now, and the plan says {format_size(planned_bytes)}"
