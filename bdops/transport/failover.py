"""In which order to try servers that can stand in for each other."""

from __future__ import annotations

import time
from collections.abc import Hashable, Iterable, Iterator
from contextlib import contextmanager
from math import inf
from typing import TypeVar

from bdops.errors import Unreachable

K = TypeVar("K", bound=Hashable)


class Failover:
    """Remembers who did not answer, so that a server that hangs costs one timeout, and not one for each call."""

    def __init__(self) -> None:
        self._failed_at: dict[Hashable, float] = {}

    def order(self, servers: Iterable[K]) -> list[K]:
        """All of them. Those that failed at their last try come last, and the latest failure at the very end."""
        return sorted(servers, key=lambda one: self._failed_at.get(one, -inf))

    @contextmanager
    def trying(self, server: Hashable) -> Iterator[None]:
        """Notes whether the block raises Unreachable. Any error is passed on."""
        try:
            yield
        except Unreachable:
            self._failed_at[server] = time.monotonic()
            raise
        self._failed_at.pop(server, None)
