"""Tracks the remaining work of a drain, to estimate its end and to detect a stall."""

from __future__ import annotations

import time
from dataclasses import dataclass, field

from bdops.core.units import format_duration


@dataclass
class Rate:
    """The remaining work over time. It is stalled if nothing has changed for `stalled_s`."""

    stalled_s: float
    _left: int | None = field(default=None, init=False)
    _changed_at: float = field(default=0.0, init=False)
    _most: tuple[float, int] = field(default=(0.0, 0), init=False)
    """The time and amount of the peak. Servers count the work only after a delay."""

    def is_stalled(self, left: int, *, at_work: bool = False) -> bool:
        """Record the remaining work. `at_work` means that the servers are busy although it has not decreased."""
        now = time.monotonic()
        if left >= self._most[1]:
            self._most = now, left
        if at_work or left != self._left:
            self._left, self._changed_at = left, now
        return now - self._changed_at > self.stalled_s

    @property
    def words(self) -> str:
        """A suffix such as `, about 12 m left`, or "" while there is no estimate."""
        began, most = self._most
        left = self._left or 0
        if left >= most:
            return ""
        return f", about {format_duration((time.monotonic() - began) * left / (most - left))} left"
