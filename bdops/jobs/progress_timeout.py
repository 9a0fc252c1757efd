"""Limits how long a step waits while it cannot read its progress."""

from __future__ import annotations

import time
from dataclasses import dataclass, field

from bdops.core.units import format_duration
from bdops.errors import StateUnknown

PROGRESS_TIMEOUT_S = 600.0
"""This is long enough for a master election or a failover on a large cluster."""


@dataclass
class ProgressTimeout:
    """Tracks for how long the progress of `what` has been unreadable."""

    what: str
    limit_s: float = field(default_factory=lambda: PROGRESS_TIMEOUT_S)
    _lost_at: float | None = field(default=None, init=False)

    def record(self, error: str | None) -> None:
        """Record a poll's error, or None for a success. Raises StateUnknown once polls have failed for `limit_s`."""
        if error is None:
            self._lost_at = None
        elif self._lost_at is None:
            self._lost_at = time.monotonic()
        elif (lost_s := time.monotonic() - self._lost_at) > self.limit_s:
            raise StateUnknown(
                f"{self.what} could not be read for {format_duration(lost_s)}: {error}",
                hint="The work may still be running on the servers. Find the cause with `bdops why`.",
                code="PROGRESS_UNKNOWN",
            )
