"""What is left of a drain, over time."""

from __future__ import annotations

import pytest

from bdops.core import rate
from bdops.core.rate import Rate


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    now = [100.0]
    monkeypatch.setattr(rate.time, "monotonic", lambda: now[0])
    return now


def test_the_time_left_is_counted_from_when_most_was_left(clock: list[float]) -> None:
    drain = Rate(60)
    for at, left in ((100, 0), (110, 40), (120, 30)):
        clock[0] = at
        assert not drain.is_stalled(left)
    assert drain.words == ", about 30 s left"


def test_idle_work_that_does_not_decrease_is_stalled(clock: list[float]) -> None:
    drain = Rate(60)
    assert not drain.is_stalled(5)
    clock[0] += 61
    assert not drain.is_stalled(5, at_work=True)
    clock[0] += 59
    assert not drain.is_stalled(5)
    clock[0] += 2
    assert drain.is_stalled(5)
    assert drain.words == ""
