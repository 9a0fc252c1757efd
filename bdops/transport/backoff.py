"""Back-off for HTTP servers that are overloaded, so that a check from cron does not add to their load."""

from __future__ import annotations

import math
import time
from contextlib import suppress

from bdops.core.units import format_duration
from bdops.transport.http_errors import TimedOut

OVERLOADED = (429, 503)
FIRST_PAUSE_S, MAX_PAUSE_S = 0.1, 2.0
"""Without a Retry-After header, the pause doubles with each rejection in a row."""
MAX_RETRY_AFTER_S = 60.0
"""A longer Retry-After is shortened, so that a job notices in time that a server has recovered."""

_retry_after: dict[str, float] = {}
"""By server, when its Retry-After ends (time.monotonic). It holds for all clients of this process."""


class Overloaded(TimedOut):
    """A request was not sent, because the pause after the server's last rejection outlasts the deadline."""


class Backoff:
    """When one client may send its next request to one server. Threads may share it.

    `is_overloaded` stays true once the server has rejected a request or let one time out. A collector then leaves out
    the requests that only add detail.
    """

    def __init__(self, where: str) -> None:
        self.is_overloaded = False
        self._where = where
        self._pause_s = 0.0
        self._pause_ends = -math.inf

    def record(self, status: int, retry_after: str | None) -> None:
        """Take note of a response."""
        if status not in OVERLOADED:
            self._pause_s = 0.0
            return
        self.is_overloaded = True
        self._pause_s = min(MAX_PAUSE_S, 2 * self._pause_s or FIRST_PAUSE_S)
        self._pause_ends = time.monotonic() + self._pause_s
        if seconds := _seconds(retry_after):
            _retry_after[self._where] = time.monotonic() + min(seconds, MAX_RETRY_AFTER_S)

    def wait(self, page: str, left_s: float) -> None:
        """Sleep until the pause is over. Raises Overloaded at once if that would take `left_s` or longer."""
        pause_s = max(self._pause_ends, _retry_after.get(self._where, -math.inf)) - time.monotonic()
        if pause_s >= left_s:
            raise Overloaded(
                f"the server is overloaded or unavailable (HTTP 429 or 503), so {page} was not requested",
                where=self._where,
                hint=f"Try again in {format_duration(math.ceil(pause_s))}.",
            )
        if pause_s > 0:
            time.sleep(pause_s)


def _seconds(retry_after: str | None) -> float:
    """The header is a number of seconds or a date (RFC 9110). An invalid one counts as absent."""
    from urllib3 import Retry
    from urllib3.exceptions import InvalidHeader

    with suppress(InvalidHeader, ValueError, OverflowError):
        return Retry().parse_retry_after(retry_after or "0")
    return 0.0
