"""Computes the bars of before-and-after charts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from bdops.core.report import Column
from bdops.core.review import SavedTable
from bdops.render.cells import format_cell

ALL_BARS = 24
"""Up to this many rows each get bars. Larger tables get a profile, and bars for the rows that change most."""
MOST_CHANGED = 8


@dataclass(frozen=True, slots=True, kw_only=True)
class Bar:
    """One row. `before` and `after` are formatted values, and the widths are percentages of the chart's scale."""

    name: str
    before: str
    after: str
    before_width: float
    after_width: float


@dataclass(frozen=True, slots=True, kw_only=True)
class Profile:
    """All rows, largest first, as the points of a line in a 1000 by 100 box, with their formatted range."""

    points: tuple[tuple[int, float], ...]
    least: str
    most: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Chart:
    """One metric of `count` rows. `profiles` has before and after if there are too many rows for bars."""

    title: str
    count: int
    bars: tuple[Bar, ...]
    profiles: tuple[Profile, ...] = ()


def table_charts(sheet: SavedTable) -> list[Chart]:
    """Return a chart for each pair of columns `X_before` and `X_after` that has a nonzero value."""
    return [
        _chart(sheet, column, rows)
        for column, after in _pairs(sheet.columns)
        if (rows := [(r, r[column.key], r[after]) for r in sheet.rows if None not in (r[column.key], r[after])])
        and any(before or after for _, before, after in rows)
    ]


def heading(column: Column) -> str:
    """Return a column title that is clear on its own: `bytes after`, where the terminal shows `after`."""
    is_paired = column.key.endswith(("_before", "_after"))
    return column.title if column.title and not is_paired else column.key.replace("_", " ")


def _pairs(columns: Sequence[Column]) -> Iterator[tuple[Column, str]]:
    keys = {c.key for c in columns}
    for column in columns:
        if column.key.endswith("_before") and (after := f"{column.key.removesuffix('before')}after") in keys:
            yield column, after


def _chart(sheet: SavedTable, column: Column, rows: Sequence[tuple[Mapping[str, Any], float, float]]) -> Chart:
    # Every scale starts at 0, so that bar lengths are proportional.
    scale = max(100 if column.unit == "%" else 0, *(max(before, after) for _, before, after in rows)) or 1
    many = len(rows) > ALL_BARS
    changed = (row for row in rows if row[1] != row[2])
    chosen = sorted(changed, key=lambda row: -abs(row[2] - row[1]))[:MOST_CHANGED] if many else rows
    bars = tuple(
        Bar(
            name=_name(sheet, row),
            before=format_cell(before, column.unit),
            after=format_cell(after, column.unit),
            before_width=round(100 * before / scale, 2),
            after_width=round(100 * after / scale, 2),
        )
        for row, before, after in chosen
    )
    sides = ([row[1] for row in rows], [row[2] for row in rows]) if many else ()
    profiles = tuple(_profile(values, scale, column.unit) for values in sides)
    return Chart(title=column.title or column.key, count=len(rows), bars=bars, profiles=profiles)


def _name(sheet: SavedTable, row: Mapping[str, Any]) -> str:
    """Label a row with its first column, and its second if that is text, as in `broker 3 · r1`."""
    first, second = (row[c.key] for c in sheet.columns[:2])
    name = f"{sheet.columns[0].key} {first}" if isinstance(first, int) else str(first)
    return f"{name} · {second}" if isinstance(second, str) else name


def _profile(values: Sequence[float], scale: float, unit: str) -> Profile:
    ordered = sorted(values, reverse=True)
    step = 1000 / len(ordered)
    points = tuple(
        (round(x * step), round(100 - 96 * value / scale, 1)) for n, value in enumerate(ordered) for x in (n, n + 1)
    )
    return Profile(points=points, least=format_cell(ordered[-1], unit), most=format_cell(ordered[0], unit))
