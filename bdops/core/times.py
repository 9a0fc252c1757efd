"""Parses times and daily windows from the command line, and time zones from servers."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime, time, timedelta, tzinfo

from bdops.core.units import parse_duration

ACCEPTED = (
    "yesterday, today, a time such as 14:30 or 'yesterday 14:30', a duration such as 2d or 90m, or a date such as "
    "2026-03-01 or 2026-03-01T12:00"
)
_CLOCK = re.compile(r"(?:(today|yesterday) +)?([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d))?")


def parse_moment(text: str, now: datetime) -> datetime:
    """Parse `today` or `yesterday` (at midnight), a duration before `now`, a time of day, or ISO 8601.

    `14:30` alone is the most recent such time. A time without an offset is local. Raises ValueError.
    """
    midnight = now.astimezone().replace(hour=0, minute=0, second=0, microsecond=0)
    if text == "today":
        return midnight
    if text == "yesterday":
        return _midnight_before(midnight)
    if clock := _CLOCK.fullmatch(text):
        today = datetime.combine(midnight.date(), time(int(clock[2]), int(clock[3]), int(clock[4] or 0)))
        is_yesterday = clock[1] == "yesterday" or (not clock[1] and today.astimezone() > now)
        return (today - timedelta(days=is_yesterday)).astimezone()
    try:
        before = timedelta(seconds=parse_duration(text))
    except ValueError:
        try:
            return datetime.fromisoformat(text).astimezone()
        except (ValueError, OverflowError):
            raise ValueError(f"{text!r} is not a valid time") from None
    except OverflowError:
        raise ValueError(f"{text!r} is too far in the past") from None
    try:
        return now - before
    except OverflowError:
        raise ValueError(f"{text!r} is too far in the past") from None


def _midnight_before(midnight: datetime) -> datetime:
    """The previous day can have another UTC offset, and 23 or 25 hours."""
    day_before = (midnight - timedelta(hours=12)).replace(tzinfo=None)
    return day_before.replace(hour=0).astimezone()


@dataclass(frozen=True, slots=True)
class Window:
    """A daily window in local time, such as `23:00-05:00`."""

    begins: time
    ends: time

    def left_s(self, now: datetime) -> float | None:
        """Return the seconds until the window closes, or None outside of it."""
        here = now.astimezone()
        ends_s = _next(self.ends, here)
        return ends_s if ends_s <= _next(self.begins, here) else None

    def opens_in_s(self, now: datetime) -> float:
        return _next(self.begins, now.astimezone())

    def __str__(self) -> str:
        return f"{self.begins:%H:%M}-{self.ends:%H:%M}"


def parse_window(text: str) -> Window:
    """Parse a window. Raises ValueError."""
    match = re.fullmatch(r"(\d{1,2}):(\d\d)\s*-\s*(\d{1,2}):(\d\d)", text.strip())
    try:
        window = Window(time(int(match[1]), int(match[2])), time(int(match[3]), int(match[4]))) if match else None
    except ValueError:
        window = None
    if window is None or window.begins == window.ends:
        raise ValueError(f"{text!r} is not a window: expected two times of day, such as 23:00-05:00")
    return window


def _next(at: time, now: datetime) -> float:
    """Return the seconds until the next occurrence of a time of day, across daylight saving changes."""
    day = now.replace(tzinfo=None)
    next_time = datetime.combine(day.date(), at)
    if next_time <= day:
        next_time += timedelta(days=1)
    return (next_time.astimezone() - now).total_seconds()


def java_zone(name: str) -> tzinfo | None:
    """Return the time zone for a Java name such as `Europe/Berlin` or `GMT+08:00`, or None if it is unknown."""
    from zoneinfo import ZoneInfo

    if name in ("UTC", "GMT", "Etc/UTC"):
        return UTC
    offset = re.fullmatch(r"(?:GMT|UTC)?([+-]\d\d:\d\d)", name)
    with suppress(ValueError, LookupError, OSError):
        return datetime.strptime(offset[1], "%z").tzinfo if offset else ZoneInfo(name)
    return None
