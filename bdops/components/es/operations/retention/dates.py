"""The date in the name of an index. Pure."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta

from bdops.errors import Refused

MOST_SKEW = timedelta(hours=1)
_DAY = re.compile(r"(?<!\d)((?:19|20)\d\d)([._-]?)(\d\d)\2(\d\d)(?!\d)")
_MONTH = re.compile(r"(?<!\d)(?<!\d\d[._-]\d\d[._-])((?:19|20)\d\d)[._-](\d\d)(?!\d)(?![._-]\d\d?(?!\d))")
"""Not a part of a date in another order, or of a day that does not exist."""
_PARTS = dict.fromkeys(("%Y", "%G"), r"(?:19|20)\d\d") | dict.fromkeys(("%y", "%m", "%V", "%d", "%H"), r"\d\d")
_ORDERS = ("Y", "Ym", "Ymd", "YmdH", "Yj", "Ymj", "GV")


def checked_format(text: str) -> str:
    """A format such as `%d.%m.%Y`, as it is. Raises ValueError for one that does not name a period."""
    letters = sorted(re.findall(r"%(.?)", text.replace("%y", "%Y")))
    if letters not in [sorted(order) for order in _ORDERS]:
        raise ValueError(
            "it needs %Y or %y, and then may have %m, %d and %H, or %j for the day of the year; or %G and %V for weeks"
        )
    return text


def end_of_period(name: str, date_format: str | None = None) -> datetime | None:
    """When the hour, day, week, month or year in a name ended (UTC); None where it has none.

    The end, because the index of December is written until January. Of several dates the latest counts. Without a
    format: a day (`2026.12.24`, `2026-12-24`, `20261224`) or a month (`2026.12`).
    """
    ends = []
    for text, form in _dates(name, date_format):
        with suppress(ValueError, OverflowError):
            ends.append(_end(text, form))
    return max(ends, default=None)


def start_of_period(name: str, date_format: str | None) -> datetime | None:
    """When the earliest date in a name begins (UTC); None where it has none, or a week.

    Without a format only days count: `2027.05` may be a week, which comes long before May.
    """
    starts = []
    for text, form in _dates(name, date_format):
        if "%V" not in form and (date_format or "%d" in form):
            with suppress(ValueError):
                starts.append(_start(text, form))
    return min(starts, default=None)


def _dates(name: str, date_format: str | None) -> list[tuple[str, str]]:
    """What looks like a date in a name, each with its format."""
    found = []
    if date_format:
        parts = re.split(r"(%.)", date_format)
        # With fewer than three digits and no month to compare with, `2026.12.24` would be 12 January.
        known = _PARTS | {"%j": r"\d{1,3}" if "%m" in parts else r"\d{3}"}
        pattern = "".join(known.get(part) or re.escape(part) for part in parts)
        found = [(text, date_format) for text in re.findall(rf"(?<!\d){pattern}(?!\d)", name)]
    # `%y.%m` also fits the end of `2026.10.12`, and would make it 2010.
    if not date_format or "%y" in date_format:
        found += [(f"{year}{month}{day}", "%Y%m%d") for year, _, month, day in _DAY.findall(name)]
        found += [(f"{year}{month}", "%Y%m") for year, month in _MONTH.findall(name)]
    return found


def week_as_written(end: datetime, now: datetime) -> datetime:
    """The end of a week, or of its year for a week 1 that is still there in the last days of that year.

    Many writers join the calendar's year with the ISO week (Logstash's `YYYY.ww`): 29 December 2025 is `2025.01` then.
    """
    year, week, _ = (end - timedelta(days=1)).isocalendar()
    new_year = datetime(year + 1, 1, 1, tzinfo=UTC)
    # Where weeks begin on Sunday six days of December can be of week 1, and the writer's time zone may be ahead.
    return new_year if week == 1 and now >= new_year - timedelta(days=7) else end


def require_same_time(here: datetime, cluster: datetime) -> None:
    """Raises Refused where the clocks differ: by the wrong one the indices of today are old, or ahead."""
    if abs(here - cluster) > MOST_SKEW:
        raise Refused(
            f"the clock of this machine says {here:%Y-%m-%d %H:%M} UTC, the elected master's {cluster:%Y-%m-%d %H:%M}",
            hint="no index has a sure age until the wrong one is set: `chronyc tracking` on both",
            code="ES_INDEX_CLOCK",
        )


def require_majority_time(here: datetime, nodes: Sequence[datetime]) -> None:
    """Raise Refused unless more than half of the nodes agree with this machine's clock."""
    others = [time for time in nodes if abs(here - time) > MOST_SKEW]
    if others and 2 * len(others) >= len(nodes):
        raise Refused(
            f"this machine's clock says {here:%Y-%m-%d %H:%M} UTC, but {len(others)} of {len(nodes)} nodes have "
            f"another time, such as {others[0]:%Y-%m-%d %H:%M}",
            hint="Find the wrong clock with `chronyc tracking` on each host, and set it.",
            code="ES_INDEX_CLOCK",
        )


def _start(text: str, form: str) -> datetime:
    """Raises ValueError, also for a day of the year that is not in the month beside it: strptime heeds only the day."""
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
