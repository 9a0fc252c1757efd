"""A step that cannot read how far its work is waits for a while, and not for ever."""

from __future__ import annotations

import time
from dataclasses import dataclass, field

from bdops.core.units import format_duration
from bdops.errors import StateUnknown

PROGRESS_TIMEOUT_S = 600.0
"""Long enough for the election of a master, or a failover, on a large cluster."""


@dataclass
class ProgressTimeout:
    """Whether a step can still read `what` it waits for. No answer is no standstill, but the wait needs an end."""

    what: str
    limit_s: float = field(default_factory=lambda: PROGRESS_TIMEOUT_S)
    _lost_at: float | None = field(default=None, init=False)

    def require(self, unread: str | None) -> None:
        """Take down a reading: why it failed, or None. Raises StateUnknown once they have all failed for `blind_s`."""
        if unread is None:
            self._lost_at = None
        elif self._lost_at is None:
            self._lost_at = time.monotonic()
        elif (lost_s := time.monotonic() - self._lost_at) > self.limit_s:
            raise StateUnknown(
                f"{self.what} could not be read for {format_duration(lost_s)}: {unread}",
                hint="the servers may go on with the work. Find the cause by `bdops why`",
                code="PROGRESS_UNKNOWN",
            )
