"""A table: in a pipe a line for each row, on a terminal made to fit. No word is ever broken or cut."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import chain, groupby, islice, zip_longest
from typing import Any

from bdops.core.redaction import Verbatim, redact_data
from bdops.core.report import Column, Table
from bdops.core.sanitize import sanitize
from bdops.render.cells import folded_names, format_cell
from bdops.render.text import BOLD, DIM, GREEN, RED, YELLOW, TextWriter, display_width, wrapped

STREAM_AFTER_ROWS = 500
"""A table is laid out by its first rows; those that follow are printed as they come, at the same widths."""
GAP = 2
NARROWEST_TEXT = 24
"""Sentences in a narrower column are hard to read: they go below their row."""
EASY_TEXT = 48
"""Minor columns go until sentences have this width."""
FOLDED_FROM = 3

_EMPTY = ("-", "")
_TO_THE_RIGHT = ("bytes", "s", "ms", "%")
_STATES = ("state", "status", "condition", "verdict")
_PAINTS = {
    **dict.fromkeys(("ok", "up", "done", "live", "green", "good", "online"), GREEN),
    **dict.fromkeys(("paused", "interrupted", "yellow", "lagging", "under-replicated", "partial", "wait"), YELLOW),
    **dict.fromkeys(("down", "dead", "failed", "red", "offline", "damaged", "unassigned", "refuse"), RED),
}
_ITEM = re.compile(r"(?:\[[^\]]*\]|[^,])+,*|,+")
"""Of a list with commas; those in `node[1,3]` are a part of the name."""


@dataclass(frozen=True, slots=True)
class Layout:
    """Where each column is, by its number: in the row with a width, on a line below the row, or left out."""

    widths: Mapping[int, int]
    below: tuple[int, ...]
    left_out: tuple[int, ...]


def write_table(
    table: Table, columns: Sequence[Column], page: TextWriter, *, whole: bool, now: datetime | None
) -> None:
    """Write the rows. `whole`: no column is left out and no rows are folded. With `now`, times are shown as ages."""
    folds = page.width and table.fold and not whole
    source = _folded(table.rows, table.fold, columns) if folds else table.rows
    rows = ([format_cell(row.get(c.key), c.unit, now) for c in columns] for row in map(redact_data, source))
    first = list(islice(rows, STREAM_AFTER_ROWS))
    if not first:
        if table.empty:
            page.line(sanitize(table.empty, lines=True))
    elif page.width:
        _write_fitted(columns, layout(columns, first, page.width, whole=whole), chain(first, rows), page)
    else:
        titles = [_title(c).upper() for c in columns]
        widths = [max(len(titles[i]), *(len(row[i]) for row in first)) for i in range(len(columns))]
        for row in chain((titles,), first, rows):
            cells = (cell.ljust(width) for cell, width in zip(row, widths, strict=True))
            page.stream.write(Verbatim("  ".join(cells).rstrip() + "\n"))


def layout(columns: Sequence[Column], rows: Sequence[Sequence[str]], room: int, *, whole: bool = False) -> Layout:
    """Fit a table into `room` columns. Pure.

    Until it fits: titles take two lines, empty columns go, minor ones go, text wraps, and then columns move below
    their row, sentences first. So nothing is lost that is not marked as minor. The first column always stays.
    """
    numbers = range(len(columns))
    cells = [{row[i] for row in rows} for i in numbers]
    titles = [_title(c) for c in columns]
    full = [max(map(display_width, cells[i])) for i in numbers]
    titled = {i: max(full[i], display_width(titles[i])) for i in numbers}
    if _fits(titled, room):
        return Layout(titled, (), ())
    wanted = {i: max(full[i], _two_lines(titles[i])) for i in numbers}
    least = {
        i: max(_two_lines(titles[i]), *(display_width(x) for cell in cells[i] for x in _lines(cell, NARROWEST_TEXT)))
        for i in numbers
    }
    widths = dict(least)
    others = list(reversed(numbers[1:]))
    empty = [i for i in others if cells[i] <= set(_EMPTY)]
    minor = [] if whole else [i for i in others if columns[i].minor and i not in empty]
    long = sorted((i for i in others if full[i] > EASY_TEXT), key=lambda i: -full[i])
    gone: list[int] = []
    if not whole:
        # Rows that come later may have something in an empty column: so it goes below, and is not left out.
        for i in (*empty, *minor):
            is_half_a_pair = columns[i].unit == "bar" and any(columns[n].unit == "bar" for n in gone)
            if is_half_a_pair or not _fits({n: min(wanted[n], max(least[n], EASY_TEXT)) for n in widths}, room):
                gone.append(i)
                del widths[i]
    for i in (*long, *others):
        if i in widths and not _fits(widths, room):
            gone.append(i)
            del widths[i]
    # What is left of the room goes to text that wraps, the shortest first, and then to the titles.
    for most in (wanted, titled):
        growing = sorted((i for i in widths if widths[i] < most[i]), key=lambda i: most[i] - widths[i])
        for n, i in enumerate(growing):
            spare = max(0, room - _total(widths))
            if most is wanted:
                widths[i] = min(most[i], widths[i] + spare // (len(growing) - n))
            elif most[i] - widths[i] <= spare:
                widths[i] = most[i]
    return Layout(widths, tuple(sorted(set(gone) - set(minor))), tuple(sorted(set(gone) & set(minor))))


def _total(widths: Mapping[int, int]) -> int:
    return sum(widths.values()) + GAP * (len(widths) - 1)


def _fits(widths: Mapping[int, int], room: int) -> bool:
    return _total(widths) <= room


def _title(column: Column) -> str:
    return column.title or column.key


def _two_lines(title: str) -> int:
    """The width of a title on two lines."""
    words = title.split()
    return min(
        max(display_width(" ".join(words[:n])), display_width(" ".join(words[n:]))) for n in range(len(words) + 1)
    )


def _lines(cell: str, width: int) -> list[str]:
    """Sentences break at spaces, and lists after commas."""
    if display_width(cell) <= width or " " in cell:
        return wrapped(cell, width)
    lines = [""]
    for item in _ITEM.findall(cell):
        if lines[-1] and display_width(lines[-1] + item) > width:
            lines.append("")
        lines[-1] += item
    return lines


def _write_fitted(columns: Sequence[Column], fit: Layout, rows: Iterable[Sequence[str]], page: TextWriter) -> None:
    def write(parts: Sequence[Sequence[str]], paints: Sequence[str]) -> None:
        for line in zip_longest(*parts, fillvalue=""):
            cells = []
            for (i, width), text, paint in zip(fit.widths.items(), line, paints, strict=True):
                pad, painted = " " * (width - display_width(text)), page.painted(text, paint)
                cells.append(pad + painted if columns[i].unit in _TO_THE_RIGHT else painted + pad)
            page.stream.write(Verbatim((" " * GAP).join(cells).rstrip() + "\n"))

    titles = [wrapped(_title(columns[i]).upper(), width) for i, width in fit.widths.items()]
    height = max(map(len, titles))
    write([[""] * (height - len(title)) + title for title in titles], [BOLD] * len(titles))
    for row in rows:
        paints = [_PAINTS.get(row[i].lower(), "") if columns[i].key in _STATES else "" for i in fit.widths]
        write([_lines(row[i], width) for i, width in fit.widths.items()], paints)
        below = [f"{_title(columns[i])}: {spaced(row[i])}" for i in fit.below if row[i] not in _EMPTY]
        for text in _packed(below, (page.width or 0) - GAP):
            page.line(" " * GAP + text)
    if fit.left_out:
        names = dict.fromkeys("bars" if columns[i].unit == "bar" else columns[i].key for i in fit.left_out)
        page.line(f"-v also shows: {', '.join(names)}", paint=DIM)


def spaced(cell: str) -> str:
    """A long list with a space after each comma, so that a line can break there."""
    return cell if " " in cell or len(cell) <= NARROWEST_TEXT else " ".join(_ITEM.findall(cell))


def _packed(texts: Sequence[str], width: int) -> list[str]:
    """As many texts on a line as fit it whole."""
    lines: list[str] = []
    for text in texts:
        if lines and display_width(both := f"{lines[-1]}   {text}") <= width:
            lines[-1] = both
        else:
            lines.append(text)
    return lines


def _folded(rows: Iterable[Mapping[str, Any]], key: str, columns: Sequence[Column]) -> Iterator[Mapping[str, Any]]:
    """Rows in a run that differ in the column `key` alone, as one."""
    for _, group in groupby(rows, key=lambda row: [row.get(c.key) for c in columns if c.key != key]):
        same = list(group)
        names = [str(row[key]) for row in same]
        if len(same) >= FOLDED_FROM and len(set(names)) == len(names):
            yield {**same[0], key: folded_names(names)}
        else:
            yield from same
