"""How long a step waits while its progress is unreadable."""

from __future__ import annotations

import time

import pytest

from bdops.errors import StateUnknown
from bdops.jobs.progress_timeout import ProgressTimeout


def test_only_consecutive_failed_polls_end_a_wait(monkeypatch: pytest.MonkeyPatch) -> None:
    clock = [0.0]
    monkeypatch.setattr(time, "monotonic", lambda: clock[0])
    timeout = ProgressTimeout("the moves", limit_s=60)
    for at, unread in ((100, "down"), (150, None), (300, "down"), (360, "down")):
        clock[0] = at
        timeout.record(unread)
    clock[0] = 361
    with pytest.raises(StateUnknown, match="the moves could not be read for 1 m 1 s: refused"):
        timeout.record("refused")
