"""Formats single values for display."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import datetime
from typing import Any

from bdops.core.sanitize import sanitize
from bdops.core.units import format_duration, format_size

BAR_WIDTH = 16
_MOMENT = re.compile(r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)")
_NAME = re.compile(r"[A-Za-z][A-Za-z0-9._/:-]*")


def format_cell(value: Any, unit: str, now: datetime | None = None) -> str:
    """Format a value: None as `-`, and a list with commas. With `now`, a time is shown as its age."""
    if value is None:
        return "-"
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, (list, tuple, set, frozenset)):
        items = sorted(value, key=str) if isinstance(value, (set, frozenset)) else value
        return ",".join(format_cell(item, unit, now) for item in items) or "-"
    if now and (moment := _moment(value)):
        return age((now - moment).total_seconds())
    if isinstance(value, datetime):
        return value.isoformat(sep=" ", timespec="seconds")
    if isinstance(value, (int, float)):
        return _number(value, unit)
    return sanitize(str(value))


def _number(value: float, unit: str) -> str:
    if unit == "bytes":
        return format_size(value)
    if unit == "bar":
        return bar(value)
    if unit == "s":
        return format_duration(value)
    if unit in ("ms", "%"):
        return f"{value:.0f} {unit}" if value >= 10 or value == int(value) else f"{value:.1f} {unit}"
    return str(value) if isinstance(value, int) else f"{value:.2f}".rstrip("0").rstrip(".")


def _moment(value: Any) -> datetime | None:
    """Return a value as a time with a time zone, or None."""
    if isinstance(value, str) and _MOMENT.fullmatch(value):
        try:
            return datetime.fromisoformat(value)
        except ValueError:
            return None
    return value if isinstance(value, datetime) and value.tzinfo else None


def age(seconds: float) -> str:
    """Format an age as `45s ago`, `5m ago` or `in 5m`. A unit is used once there are at least two of it."""
    size, unit = next(((s, u) for s, u in ((86400, "d"), (3600, "h"), (60, "m")) if abs(seconds) >= 2 * s), (1, "s"))
    text = f"{int(abs(seconds) // size)}{unit}"
    return f"in {text}" if seconds <= -1 else f"{text} ago"


def bar(fraction: float) -> str:
    """Draw a fraction from 0 to 1 as a bar, in eighths of a character so that small differences are visible."""
    eighths = round(min(max(fraction, 0.0), 1.0) * BAR_WIDTH * 8)
    return ("█" * (eighths // 8) + ("", *"▏▎▍▌▋▊▉")[eighths % 8]) or "·"


def folded_names(names: Sequence[str]) -> str:
    """Fold host-like names into ranges such as `prod/kafka/node[1-3]`, and list other names."""
    if not all(_NAME.fullmatch(name) for name in names):
        return ", ".join(names)
    from ClusterShell.NodeSet import RESOLVER_NOGROUP, NodeSet

    return str(NodeSet.fromlist(names, resolver=RESOLVER_NOGROUP))
