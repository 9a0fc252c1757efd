"""Whether something that is to come to nothing gets less: how long it will take, and whether it stands still."""

from __future__ import annotations

import time
from dataclasses import dataclass, field

from bdops.core.units import format_duration


@dataclass
class Rate:
    """What is left of a drain, over time. It stands still when nothing has changed for more than `stalled_s`."""

    stalled_s: float
    _left: int | None = field(default=None, init=False)
    _changed_at: float = field(default=0.0, init=False)
    _most: tuple[float, int] = field(default=(0.0, 0), init=False)
    """When most was left, and how much: servers count what is to be moved only after a while."""

    def is_stalled(self, left: int, *, at_work: bool = False) -> bool:
        """Take down what is left now. `at_work`: the servers move something, though nothing has got less yet."""
        now = time.monotonic()
        if left >= self._most[1]:
            self._most = now, left
        if at_work or left != self._left:
            self._left, self._changed_at = left, now
        return now - self._changed_at > self.stalled_s

    @property
    def words(self) -> str:
        """`, about 12 m left`, if it goes on as it did; nothing while that cannot be told."""
        began, most = self._most
        left = self._left or 0
        if left >= most:
            return ""
        return f", about {format_duration((time.monotonic() - began) * left / (most - left))} left"
