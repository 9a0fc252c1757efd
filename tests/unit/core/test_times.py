from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from bdops.core.times import parse_moment, parse_window

NOW = datetime(2026, 3, 1, 12, tzinfo=UTC)


def test_a_duration_is_in_the_past_and_a_date_can_be_in_the_future() -> None:
    assert parse_moment("7d", NOW) == NOW - timedelta(days=7)
    assert parse_moment("2126-01-01T00:00Z", NOW) == datetime(2126, 1, 1, tzinfo=UTC)


@pytest.mark.parametrize("text", ["", "someday", "99999999w", "-3d", "25:00"])
def test_an_invalid_time_is_rejected(text: str) -> None:
    with pytest.raises(ValueError, match="time"):
        parse_moment(text, NOW)


@pytest.mark.parametrize(("clock", "left_h"), [("23:00", 6), ("04:00", 1), ("05:00", None), ("14:00", None)])
def test_a_window_over_midnight_ends_on_the_next_day(clock: str, left_h: float | None) -> None:
    window = parse_window("23:00-05:00")
    now = datetime.fromisoformat(f"2026-03-03T{clock}").astimezone()
    assert window.left_s(now) == (None if left_h is None else left_h * 3600)
    assert 0 < window.opens_in_s(now) <= 24 * 3600


@pytest.mark.parametrize("text", ["23:00", "25:00-05:00", "03:00-03:00", "night"])
def test_an_invalid_window_is_rejected(text: str) -> None:
    with pytest.raises(ValueError, match="not a window"):
        parse_window(text)


@pytest.mark.parametrize(
    ("text", "meant"),
    [("9:30", "03T09:30"), ("23:15", "02T23:15"), ("11:00:20", "03T11:00:20"), ("yesterday 09:30", "02T09:30")],
)
def test_a_time_of_the_day_is_the_last_one_that_the_clock_showed(text: str, meant: str) -> None:
    now = datetime.fromisoformat("2026-03-03T12:00").astimezone()
    assert parse_moment(text, now) == datetime.fromisoformat(f"2026-03-{meant}").astimezone()
