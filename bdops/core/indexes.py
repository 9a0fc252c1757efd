"""Indexes over a state, so that a rule which runs for each object does not scan all other objects."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import wraps
from typing import TypeVar

K = TypeVar("K")
S = TypeVar("S")
T = TypeVar("T")


def group_by(items: Iterable[T], key: Callable[[T], K]) -> dict[K, list[T]]:
    """Return the items by their key, in their order."""
    groups: dict[K, list[T]] = {}
    for item in items:
        groups.setdefault(key(item), []).append(item)
    return groups


def per_state(derive: Callable[[S], T]) -> Callable[[S], T]:
    """Cache a function of a frozen state for the last state that it got. Callers must not change the result.

    `functools.cache` does not fit: it would hash the whole state at each call, and keep every state of a `watch`.
    """
    last: tuple[S, T] | None = None

    @wraps(derive)
    def cached(state: S) -> T:
        nonlocal last
        entry = last
        if entry is None or entry[0] is not state:
            last = entry = state, derive(state)
        return entry[1]

    return cached
