"""Finds data in text lines that the table does not show, and that a copy of the table would lose.

Hive reports the offset of each line, so a line's length can be compared with its values without access to the file.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise, takewhile
from typing import Any

from bdops.components.hive.advisor.tables.definition import PLAIN_SERDE
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.note import Note
from bdops.core.units import format_list, plural

_PADDING = 4
"""The extra bytes that a number or time may have in a file compared with Hive's output, as in 1.50000."""
_FEWEST = 3
_CSV = "OpenCSVSerde"
_CSV_SIGNS = {"separatorChar": ",", "quoteChar": '"', "escapeChar": '"'}
_TEXTS = ("string", "varchar")
_SHORT = "The last column is NULL there too. If the writer omits empty fields, later ones move left."


@dataclass(frozen=True, slots=True)
class _Line:
    """`spare` is the line's bytes beyond its values and delimiters. `nulls` are the columns that read as NULL."""

    spare: int
    nulls: tuple[str, ...]


def are_plain(table: Table, part: Part) -> bool:
    """Return whether a line in the files is about as long as its values."""
    storage = table.other_storage.get(part.name, table.storage)
    is_flat = not any("<" in kind or kind == "binary" for kind in table.columns.values())
    return storage.format == "text" and storage.serde.endswith((PLAIN_SERDE, _CSV)) and is_flat


def losses(table: Table, part: Part, rows: Sequence[Sequence[Any]]) -> Iterator[Note]:
    """Each row starts with its offset in the file.

    In a compressed file the offset does not advance, so it is skipped.
    """
    pairs = list(pairwise(rows))
    if any(0 < row[0] == after[0] for row, after in pairs):
        return
    storage = table.other_storage.get(part.name, table.storage)
    if is_csv := storage.serde.endswith(_CSV):
        signs = ("\ufffd", "\\", *(storage.options.get(name, usual) for name, usual in _CSV_SIGNS.items()))
        first_file = takewhile(lambda pair: pair[0][0] < pair[1][0], pairs)
        pairs = [pair for pair in first_file if not any(sign in str(part) for sign in signs for part in pair[0])]
    null = storage.options.get("serialization.null.format", r"\N")
    lines = [_line(after[0] - row[0], row[1:], table.columns, null) for row, after in pairs if after[0] > row[0]]
    if is_csv:
        yield from _dropped_signs(lines)
    elif len(spare := sorted(line.spare for line in lines if not line.nulls)) >= _FEWEST:
        yield from [*_more_fields(spare, table.columns)] or _cut_values(spare, table.columns)
        yield from _unread_values([line for line in lines if line.spare > spare[-1]], table.columns)


def _line(size: int, values: Sequence[Any], types: Mapping[str, str], null: str) -> _Line:
    own = dict(zip(types, values, strict=False))  # Partition keys come last, and are not in the file.
    shown = sum(len((null if value is None else str(value)).encode()) + 1 for value in own.values())
    return _Line(size - shown, tuple(name for name, value in own.items() if value is None))


def _dropped_signs(lines: Sequence[_Line]) -> Iterator[Note]:
    """Check quoted CSV whose values need no escaping. Quotes come in pairs, and all lines end alike."""
    odd = Counter(line.spare % 2 for line in lines if not line.nulls)
    if min(odd[0], odd[1]) >= _FEWEST:
        yield Note("csv_serde_drops_bytes")


def _more_fields(spare: Sequence[int], types: Mapping[str, str]) -> Iterator[Note]:
    allowed = len("\r") + _PADDING * sum(not kind.startswith(_TEXTS) for kind in types.values())
    if (usual := spare[len(spare) // 4]) > allowed:
        yield Note("more_fields_than_columns", bytes=usual, columns=plural(len(types), "column"))


def _cut_values(spare: Sequence[int], types: Mapping[str, str]) -> Iterator[Note]:
    padded = sum(kind.startswith(("float", "double", "timestamp")) for kind in types.values())
    lost = spare[-_FEWEST] - _PADDING * padded
    for pattern, least, how in (
        (r"decimal\(\d+,0\)", len(".5"), "A DECIMAL without a scale rounds fractions away"),
        ("date", len(" 23:59"), "A DATE drops the time of day"),
    ):
        if lost >= least and (names := [name for name, kind in types.items() if re.fullmatch(pattern, kind)]):
            yield Note("values_truncated_by_type", how=how, columns=format_list(names, 3))


def _unread_values(longer: Sequence[_Line], types: Mapping[str, str]) -> Iterator[Note]:
    nulls = Counter(name for line in longer for name in line.nulls if not types[name].startswith(_TEXTS))
    if names := [name for name, times in nulls.items() if times >= _FEWEST]:
        note = Note("unparsed_values", columns=format_list(names, 3))
        ends_early = all([*types][-1] in line.nulls[1:] for line in longer if names[0] in line.nulls)
        yield note.followed_by(_SHORT if ends_early else None)
