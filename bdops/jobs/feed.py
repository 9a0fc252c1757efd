"""Shares cluster states between a job's threads, with one read at a time per component."""

from __future__ import annotations

import threading
import time
from typing import Any

from bdops.core.timeouts import collection_timeout
from bdops.errors import NotAuthorised
from bdops.plugin.driver import Driver

READ_TIMEOUT_S = 15.0


class Feed:
    """A thread-safe source of fresh states for one deployment."""

    def __init__(self, driver: Driver[Any]) -> None:
        self.driver = driver
        self._lock = threading.Lock()
        self._began = 0.0
        self._state: Any = None

    def read(self, since: float | None = None) -> Any:
        """Return a state whose read began at or after `since`, a monotonic time that defaults to now.

        Raises NotAuthorised if servers only appear to be down because our ticket has expired.
        """
        wanted = time.monotonic() if since is None else since
        with self._lock:
            if self._state is None or self._began < wanted:
                began = time.monotonic()
                state = self.driver.read(timeout_s=collection_timeout(READ_TIMEOUT_S))
                # Check before caching, or another waiting step would trust this state.
                if state.unread or self.driver.down(state):
                    self._require_ticket()
                self._state, self._began = state, began
            return self._state

    def _require_ticket(self) -> None:
        ticket = self.driver.ticket()
        if ticket and ticket.left_s <= 0:
            raise NotAuthorised(f"{ticket.what} has expired", hint=ticket.remedy, code="TICKET_ENDED")
