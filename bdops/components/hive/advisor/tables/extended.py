"""Parses the output of SHOW TABLE EXTENDED, which queries the file system."""

from __future__ import annotations

from collections.abc import Iterable, Sequence


def on_disk_in(rows: Iterable[Sequence[str | None]], table: str) -> tuple[int, int] | None:
    """Return the table's file count and size, or None if they are `unknown`."""
    text = _properties(rows, table)
    files, size = text.get("totalNumberFiles", ""), text.get("totalFileSize", "")
    return (int(files), int(size)) if files.isdecimal() and size.isdecimal() else None


def is_unreadable_in(rows: Iterable[Sequence[str | None]], table: str) -> bool:
    """SHOW TABLE EXTENDED reports `unknown` after any file system error."""
    return _properties(rows, table).get("totalNumberFiles") == "unknown"


def location_in(rows: Iterable[Sequence[str | None]], table: str) -> str:
    """Return the reported directory, or ""."""
    return _properties(rows, table).get("location", "")


def _properties(rows: Iterable[Sequence[str | None]], table: str) -> dict[str, str]:
    """Return the table's fields. The output may include other tables, because `_` is a wildcard in LIKE."""
    text, about = {}, ""
    for key, _, value in ((row[0] or "").partition(":") for row in rows):
        about = value.strip() if key == "tableName" else about
        if about == table:
            text[key] = value if key == "location" else value.strip()  # A CHAR key pads its directory's name.
    return text
