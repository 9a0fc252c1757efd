"""Describes the progress of snapshots and restores, and tolerates a cluster that is briefly unreachable."""

from __future__ import annotations

import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import TypeVar

from bdops.core.units import format_duration, format_size, plural
from bdops.errors import Unreachable
from bdops.plugin.driver import ActionContext

T = TypeVar("T")
INTERVAL_S = 1.0
LOST_S = 60.0
"""A cluster may be unreachable for this long, as during an election, while it keeps copying."""


def retrying(read: Callable[[], T], context: ActionContext) -> T:
    """Call `read`, and retry while the cluster is unreachable. Raises Unreachable after `LOST_S`."""
    deadline = time.monotonic() + LOST_S
    while True:
        try:
            return read()
        except Unreachable as e:
            if time.monotonic() >= deadline:
                raise
            context.waiting(f"the cluster to respond: {e.message}")
            context.wait(INTERVAL_S)


@dataclass(slots=True)
class ProgressMeter:
    """Describes a copy's progress. The rate is measured from the first call."""

    _first: tuple[float, int] | None = None

    def describe(self, done: int, shards: int, copied_bytes: int, total_bytes: int, *, now_s: float) -> str:
        """Return a text such as `9 shards to be copied (3 done), 120 MiB of 300 MiB, 12 MiB/s, about 15 s left`."""
        text = f"{plural(shards, 'shard')} to be copied ({done} done)"
        if not total_bytes:
            return text
        text += f", {format_size(copied_bytes)} of {format_size(total_bytes)}"
        if self._first is None or copied_bytes < self._first[1]:
            self._first = now_s, copied_bytes
        since_s, since_bytes = self._first
        if copied_bytes > since_bytes and now_s > since_s:
            rate = (copied_bytes - since_bytes) / (now_s - since_s)
            text += f", {format_size(rate)}/s"
            if total_bytes > copied_bytes:
                text += f", about {format_duration((total_bytes - copied_bytes) / rate)} left"
        return text
