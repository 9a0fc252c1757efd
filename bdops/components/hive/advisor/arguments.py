"""Constant arguments that a function of Hive takes without an error, and does not understand. Seen on Hive 4.0.1.

They are read from the text, because the parser changes their spelling.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import combinations, pairwise
from zoneinfo import available_timezones

from bdops.components.hive.advisor import sql

_UNITS = ("MONTH", "MON", "MM", "QUARTER", "Q", "YEAR", "YYYY", "YY")
_URL_PARTS = ("HOST", "PATH", "QUERY", "REF", "PROTOCOL", "FILE", "AUTHORITY", "USERINFO")
_DAYS = ("MONDAY", "TUESDAY", "WEDNESDAY", "THURSDAY", "FRIDAY", "SATURDAY", "SUNDAY")
_DAY_NAMES = {name for day in _DAYS for name in (day, day[:2], day[:3])}
BY_FORMAT = ("date_format", "from_unixtime", "unix_timestamp", "to_unix_timestamp", "add_months")
"""The functions that take a format of Java."""
_BY_ZONE = ("from_utc_timestamp", "to_utc_timestamp")
_OFFSET = re.compile(r"(?:UTC)?([+-]\d\d?(?::?\d\d)?)")
_NUMBER = re.compile(r"-?\d+(?:\.\d+)?")
_PLAIN_PATH = re.compile(r"\$(?:[\w\s:.-]|\[(?:\d+|\*)\])*", re.ASCII)
_MOST_CORNERS = 200

Point = tuple[float, float]


def notes(text: str) -> Iterator[str]:
    """Of a query's text, each once."""
    special = {"st_polygon": _of_polygon, "get_json_object": _of_path, "substr": _of_length, "substring": _of_length}
    found = (special[name](args) if name in special else _of_second(name, args) for name, args in _calls(text))
    yield from dict.fromkeys(filter(None, found))


def _calls(text: str) -> Iterator[tuple[str, list[str]]]:
    """Each name before a bracket, with its arguments. What an inner bracket holds is left out of these."""
    opened: list[tuple[str, list[str]]] = []
    words = ["", "", *filter(None, sql.WORD.findall(text))]
    for before, name, word in zip(words, words[1:], words[2:], strict=False):
        if word == "(":
            # With a database before it, the function is somebody's own.
            opened.append(("" if before == "." else name.lower(), [""]))
        elif opened and word == ")":
            yield opened.pop()
            if opened:
                opened[-1][1][-1] += "()"
        elif opened and word == ",":
            opened[-1][1].append("")
        elif opened:
            opened[-1][1][-1] += word


def _of_second(name: str, args: Sequence[str]) -> str | None:
    if len(args) < 2 or not (quoted := re.fullmatch(r"""['"]([^'"\\$]+)['"]""", args[1])):
        return None
    value = quoted[1]
    if name == "trunc" and value not in _UNITS and value.isalpha():
        return (
            f"trunc does not know '{value}', and gives NULL or the day itself. It takes 'MM', 'Q' and 'YYYY', in "
            "capitals. For a day write to_date(d), and for the Monday of a week next_day(date_sub(d, 7), 'MO')"
        )
    if name == "parse_url" and value not in _URL_PARTS:
        return f"parse_url gives NULL for '{value}'. It takes {', '.join(_URL_PARTS)}, in capitals"
    if name == "next_day" and value.upper() not in _DAY_NAMES:
        return f"next_day gives NULL for '{value}'. It takes the English name of a day, such as 'MO'"
    if name in BY_FORMAT and re.search(r"%[YymdHis]", value):
        return f"{name} does not know the % codes of '{value}'. Write the letters as in 'yyyy-MM-dd HH:mm:ss'"
    if name in _BY_ZONE and (offset := _OFFSET.fullmatch(value)) and re.search("[1-9]", value):
        return f"{name} does not know the zone '{value}', and takes UTC. Write 'GMT{offset[1]}'"
    if name in _BY_ZONE and "/" in value and _zones() and value not in _zones():
        return f"'{value}' is not in this machine's list of zones, and {name} takes UTC for a zone that Java lacks"
    return None


def _of_length(args: Sequence[str]) -> str | None:
    if len(args) == 3 and re.fullmatch(r"-[1-9]\d*", args[2]):
        return (
            f"substr takes a length, and for {args[2]} it gives '' or other letters. To leave out the end of a text, "
            "work the length out from length(text)"
        )
    return None


def _of_path(args: Sequence[str]) -> str | None:
    path = re.fullmatch(r"""(['"])(\$[.[].*)\1""", args[-1])
    if path and not _PLAIN_PATH.fullmatch(path[2]):
        return (
            f"get_json_object misreads the path {args[-1]}, and gives NULL or another value. Its keys may have only "
            "ASCII letters, digits, spaces, _, - and :, without quotes. json_tuple takes any key"
        )
    return None


@cache
def _zones() -> frozenset[str]:
    """Empty where this machine lacks the old names, which Java still knows."""
    known = frozenset(available_timezones())
    return known if "US/Eastern" in known else frozenset()


def _of_polygon(args: Sequence[str]) -> str | None:
    if len(args) % 2 or len(args) > 2 * _MOST_CORNERS or not all(map(_NUMBER.fullmatch, args)):
        return None
    corners = [(float(x), float(y)) for x, y in zip(args[::2], args[1::2], strict=True)]
    edges = pairwise((*corners, corners[0]))
    if any(_separates(*one, *other) and _separates(*other, *one) for one, other in combinations(edges, 2)):
        return "two edges of an ST_Polygon cross, so it covers another area. List its corners in order around it"
    return None


def _separates(start: Point, end: Point, *points: Point) -> bool:
    """Whether the two points lie on different sides of the line from `start` to `end`."""
    one, other = ((end[0] - start[0]) * (y - start[1]) - (end[1] - start[1]) * (x - start[0]) for x, y in points)
    return one * other < 0
