"""Parses the dates in index names."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta

from bdops.errors import Refused

MAX_SKEW = timedelta(hours=1)
_DAY = re.compile(r"(?<!\d)((?:19|20)\d\d)([._-]?)(\d\d)\2(\d\d)(?!\d)")
_MONTH = re.compile(r"(?<!\d)(?<!\d\d[._-]\d\d[._-])((?:19|20)\d\d)[._-](\d\d)(?!\d)(?![._-]\d\d?(?!\d))")
"""This does not match part of a date in another order, or of an invalid day."""
_PARTS = dict.fromkeys(("%Y", "%G"), r"(?:19|20)\d\d") | dict.fromkeys(("%y", "%m", "%V", "%d", "%H"), r"\d\d")
_ORDERS = ("Y", "Ym", "Ymd", "YmdH", "Yj", "Ymj", "GV")


def checked_format(text: str) -> str:
    """Return a format such as `%d.%m.%Y` unchanged. Raises ValueError if it does not describe a period."""
    letters = sorted(re.findall(r"%(.?)", text.replace("%y", "%Y")))
    if letters not in [sorted(order) for order in _ORDERS]:
        raise ValueError(
            "it needs %Y or %y, and then may have %m, %d and %H, or %j for the day of the year; or %G and %V for weeks"
        )
    return text


def end_of_period(name: str, date_format: str | None = None) -> datetime | None:
    """Return the end (UTC) of the hour, day, week, month or year in a name, or None.

    The end counts because December's index is written until January. Of several dates, the latest counts. Without a
    format, days (`2026.12.24`, `2026-12-24`, `20261224`) and months (`2026.12`) are recognized.
    """
    ends = []
    for text, form in _dates(name, date_format):
        with suppress(ValueError, OverflowError):
            ends.append(_end(text, form))
    return max(ends, default=None)


def start_of_period(name: str, date_format: str | None) -> datetime | None:
    """Return the start (UTC) of the earliest date in a name, or None if it has none or a week.

    Without a format, only days count: `2027.05` may be a week, which comes long before May.
    """
    starts = []
    for text, form in _dates(name, date_format):
        if "%V" not in form and (date_format or "%d" in form):
            with suppress(ValueError):
                starts.append(_start(text, form))
    return min(starts, default=None)


def _dates(name: str, date_format: str | None) -> list[tuple[str, str]]:
    """Return the possible dates in a name, each with its format."""
    dates = []
    if date_format:
        parts = re.split(r"(%.)", date_format)
        # With fewer than three digits and no month to compare with, `2026.12.24` would be 12 January.
        known = _PARTS | {"%j": r"\d{1,3}" if "%m" in parts else r"\d{3}"}
        pattern = "".join(known.get(part) or re.escape(part) for part in parts)
        dates = [(text, date_format) for text in re.findall(rf"(?<!\d){pattern}(?!\d)", name)]
    # `%y.%m` also fits the end of `2026.10.12`, and would make it 2010.
    if not date_format or "%y" in date_format:
        dates += [(f"{year}{month}{day}", "%Y%m%d") for year, _, month, day in _DAY.findall(name)]
        dates += [(f"{year}{month}", "%Y%m") for year, month in _MONTH.findall(name)]
    return dates


def week_as_written(end: datetime, now: datetime) -> datetime:
    """Return a week's end, or its year's end for a week 1 that still exists in the last days of that year.

    Many writers combine the calendar year with the ISO week (Logstash's `YYYY.ww`), so 29 December 2025 is `2025.01`.
    """
    year, week, _ = (end - timedelta(days=1)).isocalendar()
    new_year = datetime(year + 1, 1, 1, tzinfo=UTC)
    # Where weeks begin on Sunday six days of December can be of week 1, and the writer's time zone may be ahead.
    return new_year if week == 1 and now >= new_year - timedelta(days=7) else end


def require_same_time(here: datetime, cluster: datetime) -> None:
    """Raise Refused if the clocks differ. With a wrong clock, today's indices look old or ahead."""
    if abs(here - cluster) > MAX_SKEW:
        raise Refused(
            f"the clock of this machine says {here:%Y-%m-%d %H:%M} UTC, the elected master's {cluster:%Y-%m-%d %H:%M}",
            hint="Find the wrong clock with `chronyc tracking` on both machines, and set it.",
            code="ES_INDEX_CLOCK",
        )


def require_majority_time(here: datetime, nodes: Sequence[datetime]) -> None:
    """Raise Refused unless more than half of the nodes agree with this machine's clock."""
    others = [time for time in nodes if abs(here - time) > MAX_SKEW]
    if others and 2 * len(others) >= len(nodes):
        raise Refused(
            f"this machine's clock says {here:%Y-%m-%d %H:%M} UTC, but {len(others)} of {len(nodes)} nodes have "
            f"another time, such as {others[0]:%Y-%m-%d %H:%M}",
            hint="Find the wrong clock with `chronyc tracking` on each host, and set it.",
            code="ES_INDEX_CLOCK",
        )


def _start(text: str, form: str) -> datetime:
    """Parse a date. Raises ValueError, also if the day of the year is not in the month, which strptime ignores."""
    start = datetime.strptime(text, form).replace(tzinfo=UTC)
    day = str(start.timetuple().tm_yday)
    if "%j" in form and all(text != start.strftime(form.replace("%j", day.zfill(n))) for n in (1, 2, 3)):
        raise ValueError(f"{text} is no day of the year")
    return start


def _end(text: str, form: str) -> datetime:
    if "%V" in form:
        return datetime.strptime(f"{text} 1", f"{form} %u").replace(tzinfo=UTC) + timedelta(weeks=1)
    start = _start(text, form)
    if "%H" in form:
        return start + timedelta(hours=1)
    if "%d" in form or "%j" in form:
        return start + timedelta(days=1)
    if "%m" in form:
        return (start + timedelta(days=31)).replace(day=1)
    return start.replace(year=start.year + 1)
