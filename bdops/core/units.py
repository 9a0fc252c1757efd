"""Parses and formats sizes, durations and percentages. KiB is 1024 bytes, and kB is 1000."""

from __future__ import annotations

import re
from collections.abc import Iterable

_SIZES = {
    "": 1, "b": 1, "kb": 10**3, "mb": 10**6, "gb": 10**9, "tb": 10**12, "pb": 10**15,
    "kib": 2**10, "mib": 2**20, "gib": 2**30, "tib": 2**40, "pib": 2**50,
}  # fmt: skip
_SECONDS = {"ms": 0.001, "s": 1.0, "m": 60.0, "h": 3600.0, "d": 86400.0, "w": 604800.0}
_NUMBER = r"(\d+(?:\.\d+)?)\s*"
MAX_SIZE_BYTES = 2**63
MAX_DURATION_YEARS = 1000
"""A date that far from today is still one that `datetime` can hold."""
MAX_TIMEOUT_S = 86400
"""Sockets take at most 2**31 ms, which is 24 days, and some deadlines are multiples of the timeout."""
MAX_PERCENT = 10**6


def parse_size(text: str) -> int:
    """Parse a size such as `10GB`, `1.5 GiB` or `4096` into bytes. Raises ValueError."""
    match = re.fullmatch(_NUMBER + r"([a-zA-Z]*)", text.strip())
    if not match or match[2].lower() not in _SIZES:
        raise ValueError(f"{text!r} is not a size: expected a number with B, kB, MB, GB, TB or KiB, MiB, GiB, TiB")
    return int(_at_most(float(match[1]) * _SIZES[match[2].lower()], MAX_SIZE_BYTES, "a size is at most 8192 PiB"))


def parse_rate(text: str) -> int:
    """Parse a rate such as `80MB/s` or `80MB` into bytes per second. Raises ValueError."""
    return parse_size(text.strip().removesuffix("/s"))


def parse_duration(text: str) -> float:
    """Parse a duration such as `500ms`, `1h30m` or `2d` into seconds. Raises ValueError."""
    parts = re.findall(_NUMBER + r"(ms|[smhdw])", text.strip())
    if not parts or not re.fullmatch(rf"(?:{_NUMBER}(?:ms|[smhdw])\s*)+", text.strip()):
        raise ValueError(f"{text!r} is not a duration: expected numbers with ms, s, m, h, d or w, such as 1h30m")
    seconds = sum(float(number) * _SECONDS[unit] for number, unit in parts)
    return _at_most(seconds, MAX_DURATION_YEARS * 366 * 86400, f"a duration is at most {MAX_DURATION_YEARS} years")


def parse_timeout(text: str) -> float:
    """Parse a request timeout into seconds. It is a duration of at most one day."""
    return _at_most(parse_duration(text), MAX_TIMEOUT_S, "a timeout is at most 1d")


def parse_age(text: str) -> float:
    """Parse the age at which data is deleted. `6m` raises ValueError, because it could mean months."""
    if re.fullmatch(_NUMBER + "m", text.strip()):
        raise ValueError(f"{text} may be minutes or months: write it in s, h, d or w")
    return parse_duration(text)


def parse_percent(text: str) -> float:
    """Parse `85%` into 85.0. Raises ValueError without the percent sign."""
    match = re.fullmatch(_NUMBER + "%", text.strip())
    if not match:
        raise ValueError(f"{text!r} is not a percentage: expected a number with %, such as 85%")
    return _at_most(float(match[1]), MAX_PERCENT, f"a percentage is at most {MAX_PERCENT}%")


def _at_most(value: float, limit: float, rule: str) -> float:
    if value > limit:
        raise ValueError(f"the number is too large: {rule}")
    return value


def format_size(size_bytes: float) -> str:
    """Format a size as in `1.5 GiB`."""
    value = float(size_bytes)
    for unit in ("B", "KiB", "MiB", "GiB", "TiB"):
        if abs(value) < 1024:
            return f"{value:.0f} B" if unit == "B" else f"{value:.1f} {unit}"
        value /= 1024
    return f"{value:.1f} PiB"


def format_duration(seconds: float) -> str:
    """Format a duration with at most two units, as in `350 ms` or `2 h 5 m`."""
    if seconds < 0:
        return f"-{format_duration(-seconds)}"
    if seconds < 1:
        return f"{seconds * 1000:.0f} ms"
    whole = round(seconds)
    for size, unit, small_size, small in ((86400, "d", 3600, "h"), (3600, "h", 60, "m"), (60, "m", 1, "s")):
        if whole >= size:
            rest = whole % size // small_size
            return f"{whole // size} {unit}" + (f" {rest} {small}" if rest else "")
    return f"{whole} s"


def format_list(names: Iterable[str], limit: int = 6) -> str:
    """Format names as in `a, b, c and 4 more`."""
    every = list(names)
    more = len(every) - limit
    return ", ".join(every[:limit]) + (f" and {more} more" if more > 0 else "")


def plural(count: int, noun: str, plural_noun: str | None = None) -> str:
    """Format a count with its noun, as in `1 broker` or `3 brokers`."""
    return f"{count} {noun if count == 1 else plural_noun or noun + 's'}"
