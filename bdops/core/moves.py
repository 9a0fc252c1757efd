"""Schedules data moves between servers, for any system: batches, and a limit of transfers per server."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Iterator, Sequence
from typing import Protocol, TypeVar

from bdops.core.units import format_size

GROWN, GROWN_BYTES = 1.5, 1 << 30
"""A saved plan is stale if it now copies this multiple of its bytes, and at least this many bytes more."""


class MoveSpec(Protocol):
    """A planned move. `copied_bytes` covers all of its new replicas."""

    @property
    def name(self) -> str: ...
    @property
    def added(self) -> Sequence[Hashable]: ...
    @property
    def copied_bytes(self) -> int: ...


class MoveProgress(Protocol):
    """A move's phase (`waiting`, `moving` or another), and the target and source of each new replica."""

    @property
    def phase(self) -> str: ...
    @property
    def receivers(self) -> Sequence[Hashable]: ...
    @property
    def senders(self) -> Sequence[Hashable]: ...


M = TypeVar("M", bound=MoveSpec)
S = TypeVar("S", bound=MoveProgress)


def batches(moves: Iterable[M], *, max_bytes: int, max_moves: int) -> list[list[M]]:
    """Split the moves into batches. A move that exceeds a whole batch gets its own.

    Large moves come first and similar sizes stay together, so that a batch does not wait long for its last move.
    """
    finished: list[list[M]] = []
    batch: list[M] = []
    size = 0
    for move in _round_robin(moves):
        if batch and (size + move.copied_bytes > max_bytes or len(batch) >= max_moves):
            finished.append(batch)
            batch, size = [], 0
        batch.append(move)
        size += move.copied_bytes
    return [*finished, batch] if batch else finished


def _round_robin(moves: Iterable[M]) -> list[M]:
    """Order the moves by size class (powers of two), and within a class round-robin over their targets."""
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


def startable(moves: Iterable[S], *, slots: int) -> list[S]:
    """Return the waiting moves that can start, so that no server sends or receives more than `slots` replicas."""
    all_moves = list(moves)
    receiving: Counter[Hashable] = Counter()
    sending: Counter[Hashable] = Counter()
    for move in all_moves:
        if move.phase == "moving":
            receiving.update(move.receivers)
            sending.update(move.senders)
    chosen = []
    for move in all_moves:
        # A move that needs more slots than a server has runs alone.
        sends = Counter(move.senders)
        if (
            move.phase == "waiting"
            and all(receiving[server] < slots for server in move.receivers)
            and all(sending[server] + min(count, slots) <= slots for server, count in sends.items())
        ):
            receiving.update(move.receivers)
            sending.update(sends)
            chosen.append(move)
    return chosen


def grown(planned_bytes: int, now_bytes: int) -> Iterator[str]:
    """Yield a message if the moves copy far more than was planned."""
    if now_bytes > max(planned_bytes * GROWN, planned_bytes + GROWN_BYTES):
        yield f"the moves copy {format_size(now_bytes)} now, but the plan expected {format_size(planned_bytes)}"
