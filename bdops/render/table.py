"""Renders tables: one line per row in a pipe, or fitted to a terminal without breaking any word."""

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
"""The number of rows that determine the layout. Later rows are streamed with the same widths."""
GAP = 2
NARROWEST_TEXT = 24
"""The minimum width of a text column. Below this, the text moves under its row."""
EASY_TEXT = 48
"""Minor columns are dropped until text columns have this width."""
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
"""An item in a comma-separated list. The comma in `node[1,3]` is part of the name."""


@dataclass(frozen=True, slots=True)
class Layout:
    """The position of each column, by index: in the row with a width, on a line below the row, or omitted."""

    widths: Mapping[int, int]
    below: tuple[int, ...]
    left_out: tuple[int, ...]


def write_table(
    table: Table, columns: Sequence[Column], page: TextWriter, *, whole: bool, now: datetime | None
) -> None:
    """Write a table. With `whole`, no column is omitted and no rows are folded. With `now`, times become ages."""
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


def layout(
    columns: Sequence[Column], rows: Sequence[Sequence[str]], terminal_width: int, *, whole: bool = False
) -> Layout:
    """Fit a table into a terminal that is `room` characters wide.

    Until it fits, titles wrap, empty and then minor columns are removed, text wraps, and columns move below their row,
    long text first. Only minor columns are ever omitted, and the first column always stays.
    """
    sizes = [_measure(column, {row[i] for row in rows}) for i, column in enumerate(columns)]
    unwrapped = {i: size.unwrapped for i, size in enumerate(sizes)}
    if _fits(unwrapped, terminal_width):
        return Layout(unwrapped, (), ())
    widths = {i: size.minimum for i, size in enumerate(sizes)}
    others = list(reversed(range(1, len(columns))))
    # An empty column moves below and is not omitted, because later rows may have a value in it.
    empty = [] if whole else [i for i in others if sizes[i].is_empty]
    minor = [] if whole else [i for i in others if columns[i].minor and i not in empty]
    removed = _make_text_readable(columns, sizes, widths, (*empty, *minor), terminal_width)
    long = sorted((i for i in others if sizes[i].content > EASY_TEXT), key=lambda i: -sizes[i].content)
    for i in (*long, *others):
        if i in widths and not _fits(widths, terminal_width):
            removed.add(i)
            del widths[i]
    _distribute_spare(sizes, widths, terminal_width)
    return Layout(widths, tuple(sorted(removed - set(minor))), tuple(sorted(removed & set(minor))))


@dataclass(frozen=True, slots=True)
class _Size:
    """A column's widths: of its cells, with a one-line title, with a two-line title, and with wrapped cells."""

    content: int
    unwrapped: int
    preferred: int
    minimum: int
    is_empty: bool


def _measure(column: Column, cells: set[str]) -> _Size:
    content, title = max(map(display_width, cells)), _title(column)
    wrapped_cells = (display_width(line) for cell in cells for line in _lines(cell, NARROWEST_TEXT))
    return _Size(
        content=content,
        unwrapped=max(content, display_width(title)),
        preferred=max(content, _two_lines(title)),
        minimum=max(_two_lines(title), *wrapped_cells),
        is_empty=cells <= set(_EMPTY),
    )


def _make_text_readable(
    columns: Sequence[Column],
    sizes: Sequence[_Size],
    widths: dict[int, int],
    candidates: Iterable[int],
    terminal_width: int,
) -> set[int]:
    """Remove candidates from `widths` until text columns can be EASY_TEXT wide, and return the removed ones."""
    removed: set[int] = set()
    for i in candidates:
        is_half_a_pair = columns[i].unit == "bar" and any(columns[n].unit == "bar" for n in removed)
        readable = {n: min(sizes[n].preferred, max(sizes[n].minimum, EASY_TEXT)) for n in widths}
        if is_half_a_pair or not _fits(readable, terminal_width):
            removed.add(i)
            del widths[i]
    return removed


def _distribute_spare(sizes: Sequence[_Size], widths: dict[int, int], terminal_width: int) -> None:
    """Give the remaining space to wrapped text, smallest need first, and then to wrapped titles."""
    wrapping = sorted(
        (i for i in widths if widths[i] < sizes[i].preferred), key=lambda i: sizes[i].preferred - widths[i]
    )
    for n, i in enumerate(wrapping):
        share = max(0, terminal_width - _total(widths)) // (len(wrapping) - n)
        widths[i] = min(sizes[i].preferred, widths[i] + share)
    for i in sorted(widths, key=lambda i: sizes[i].unwrapped - widths[i]):
        if 0 < sizes[i].unwrapped - widths[i] <= terminal_width - _total(widths):
            widths[i] = sizes[i].unwrapped


def _total(widths: Mapping[int, int]) -> int:
    return sum(widths.values()) + GAP * (len(widths) - 1)


def _fits(widths: Mapping[int, int], terminal_width: int) -> bool:
    return _total(widths) <= terminal_width


def _title(column: Column) -> str:
    return column.title or column.key


def _two_lines(title: str) -> int:
    """Return the width of a title that is wrapped onto two lines."""
    words = title.split()
    return min(
        max(display_width(" ".join(words[:n])), display_width(" ".join(words[n:]))) for n in range(len(words) + 1)
    )


def _lines(cell: str, width: int) -> list[str]:
    """Wrap a cell: text at spaces, and a list after commas."""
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
    """Add a space after each comma of a long list, so that it can wrap."""
    return cell if " " in cell or len(cell) <= NARROWEST_TEXT else " ".join(_ITEM.findall(cell))


def _packed(texts: Sequence[str], width: int) -> list[str]:
    """Put as many texts on each line as fit."""
    lines: list[str] = []
    for text in texts:
        if lines and display_width(both := f"{lines[-1]}   {text}") <= width:
            lines[-1] = both
        else:
            lines.append(text)
    return lines


def _folded(rows: Iterable[Mapping[str, Any]], key: str, columns: Sequence[Column]) -> Iterator[Mapping[str, Any]]:
    """Merge consecutive rows that differ only in the column `key`."""
    for _, group in groupby(rows, key=lambda row: [row.get(c.key) for c in columns if c.key != key]):
        same = list(group)
        names = [str(row[key]) for row in same]
        if len(same) >= FOLDED_FROM and len(set(names)) == len(names):
            yield {**same[0], key: folded_names(names)}
        else:
            yield from same
