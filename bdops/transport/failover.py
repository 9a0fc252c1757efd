"""The order in which to try interchangeable servers."""

from __future__ import annotations

import time
from collections.abc import Hashable, Iterable, Iterator
from contextlib import contextmanager
from math import inf
from typing import TypeVar

from bdops.errors import Unreachable

K = TypeVar("K", bound=Hashable)


class Failover:
    """Remembers which servers failed, so a hung server costs one timeout instead of one per call."""

    def __init__(self) -> None:
        self._failed_at: dict[Hashable, float] = {}

    def order(self, servers: Iterable[K]) -> list[K]:
        """Sort servers whose last attempt failed to the end, the most recent failure last."""
        return sorted(servers, key=lambda server: self._failed_at.get(server, -inf))

    @contextmanager
    def trying(self, server: Hashable) -> Iterator[None]:
        """Record whether the block raises Unreachable. All errors propagate."""
        try:
            yield
        except Unreachable:
            self._failed_at[server] = time.monotonic()
            raise
        self._failed_at.pop(server, None)
