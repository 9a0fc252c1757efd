"""States for a job's threads: one reading at a time per component, shared by all who asked before it began."""

from __future__ import annotations

import threading
import time
from typing import Any

from bdops.core.timeouts import collection_timeout
from bdops.errors import NotAuthorised
from bdops.plugin.driver import Driver

READ_TIMEOUT_S = 15.0


class Feed:
    """Fresh states of one deployment. Safe to use from several threads."""

    def __init__(self, driver: Driver[Any]) -> None:
        self.driver = driver
        self._lock = threading.Lock()
        self._began = 0.0
        self._state: Any = None

    def read(self, since: float | None = None) -> Any:
        """A state whose reading began at or after `since` (time.monotonic(); default: now).

        Raises NotAuthorised when servers are silent because our own ticket has ended: they are not down.
        """
        wanted = time.monotonic() if since is None else since
        with self._lock:
            if self._state is None or self._began < wanted:
                began = time.monotonic()
                state = self.driver.read(timeout_s=collection_timeout(READ_TIMEOUT_S))
                # Kept only then: another step that waits here would take it for what is true.
                if state.unread or self.driver.down(state):
                    self._require_ticket()
                self._state, self._began = state, began
            return self._state

    def _require_ticket(self) -> None:
        ticket = self.driver.ticket()
        if ticket and ticket.left_s <= 0:
            raise NotAuthorised(f"{ticket.what} has ended", hint=ticket.remedy, code="TICKET_ENDED")
