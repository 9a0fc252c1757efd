"""Finds constant arguments that a Hive function accepts but does not understand, as seen on Hive 4.0.1.

The arguments are read from the text, because the parser changes their spelling.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import combinations, pairwise
from zoneinfo import available_timezones

from bdops.components.hive.advisor import sql
from bdops.components.hive.advisor.tables.note import Note

_UNITS = ("MONTH", "MON", "MM", "QUARTER", "Q", "YEAR", "YYYY", "YY")
_URL_PARTS = ("HOST", "PATH", "QUERY", "REF", "PROTOCOL", "FILE", "AUTHORITY", "USERINFO")
_DAYS = ("MONDAY", "TUESDAY", "WEDNESDAY", "THURSDAY", "FRIDAY", "SATURDAY", "SUNDAY")
_DAY_NAMES = {name for day in _DAYS for name in (day, day[:2], day[:3])}
BY_FORMAT = ("date_format", "from_unixtime", "unix_timestamp", "to_unix_timestamp", "add_months")
"""The functions that take a Java date format."""
_BY_ZONE = ("from_utc_timestamp", "to_utc_timestamp")
_OFFSET = re.compile(r"(?:UTC)?([+-]\d\d?(?::?\d\d)?)")
_NUMBER = re.compile(r"-?\d+(?:\.\d+)?")
_PLAIN_PATH = re.compile(r"\$(?:[\w\s:.-]|\[(?:\d+|\*)\])*", re.ASCII)
_MOST_CORNERS = 200

Point = tuple[float, float]


def notes(text: str) -> Iterator[str]:
    special = {
        "st_polygon": _check_polygon,
        "get_json_object": _check_json_path,
        "substr": _check_length,
        "substring": _check_length,
    }
    candidates = (
        special[name](args) if name in special else _check_second_argument(name, args) for name, args in _calls(text)
    )
    yield from dict.fromkeys(filter(None, candidates))


def _calls(text: str) -> Iterator[tuple[str, list[str]]]:
    """Yield each function name with its arguments, omitting the contents of inner parentheses."""
    opened: list[tuple[str, list[str]]] = []
    words = ["", "", *filter(None, sql.WORD.findall(text))]
    for before, name, word in zip(words, words[1:], words[2:], strict=False):
        if word == "(":
            # A function with a database prefix is user-defined.
            opened.append(("" if before == "." else name.lower(), [""]))
        elif opened and word == ")":
            yield opened.pop()
            if opened:
                opened[-1][1][-1] += "()"
        elif opened and word == ",":
            opened[-1][1].append("")
        elif opened:
            opened[-1][1][-1] += word


def _check_second_argument(name: str, args: Sequence[str]) -> str | None:
    if len(args) < 2 or not (quoted := re.fullmatch(r"""['"]([^'"\\$]+)['"]""", args[1])):
        return None
    value = quoted[1]
    if name == "trunc" and value not in _UNITS and value.isalpha():
        return Note("trunc_unknown_unit", value=value)
    if name == "parse_url" and value not in _URL_PARTS:
        return Note("parse_url_unknown_part", value=value, parts=", ".join(_URL_PARTS))
    if name == "next_day" and value.upper() not in _DAY_NAMES:
        return Note("next_day_unknown_day", value=value)
    if name in BY_FORMAT and re.search(r"%[YymdHis]", value):
        return Note("percent_date_format", name=name, value=value)
    if name in _BY_ZONE and (offset := _OFFSET.fullmatch(value)) and re.search("[1-9]", value):
        return Note("zone_offset_ignored", name=name, value=value, offset=offset[1])
    if name in _BY_ZONE and "/" in value and _zones() and value not in _zones():
        return Note("zone_unknown", value=value, name=name)
    return None


def _check_length(args: Sequence[str]) -> str | None:
    if len(args) == 3 and re.fullmatch(r"-[1-9]\d*", args[2]):
        return Note("substr_negative_length", length=args[2])
    return None


def _check_json_path(args: Sequence[str]) -> str | None:
    path = re.fullmatch(r"""(['"])(\$[.[].*)\1""", args[-1])
    if path and not _PLAIN_PATH.fullmatch(path[2]):
        return Note("json_path_misread", path=args[-1])
    return None


@cache
def _zones() -> frozenset[str]:
    """Return the known time zones, or none if this machine lacks the legacy names that Java still accepts."""
    known = frozenset(available_timezones())
    return known if "US/Eastern" in known else frozenset()


def _check_polygon(args: Sequence[str]) -> str | None:
    if len(args) % 2 or len(args) > 2 * _MOST_CORNERS or not all(map(_NUMBER.fullmatch, args)):
        return None
    corners = [(float(x), float(y)) for x, y in zip(args[::2], args[1::2], strict=True)]
    edges = pairwise((*corners, corners[0]))
    if any(_separates(*item, *other) and _separates(*other, *item) for item, other in combinations(edges, 2)):
        return Note("polygon_edges_cross")
    return None


def _separates(start: Point, end: Point, *points: Point) -> bool:
    """Return whether the two points lie on different sides of the line from `start` to `end`."""
    first, other = ((end[0] - start[0]) * (y - start[1]) - (end[1] - start[1]) * (x - start[0]) for x, y in points)
    return first * other < 0
