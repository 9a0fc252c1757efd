"""The result of a command, as data that one renderer prints in any output format."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

Status = Literal["ok", "warning", "critical", "unknown", "failed", "refused", "paused"]
Unit = Literal["", "bytes", "s", "ms", "%", "bool", "time", "bar"]
"""The display format of a cell. `bar` draws a fraction from 0 to 1."""


@dataclass(frozen=True, slots=True)
class Column:
    """A column's key in the rows, its title (default: the key), and its unit."""

    key: str
    title: str = ""
    unit: Unit = ""
    wide: bool = False
    """Shown in a table only with `-v`; always in JSON and YAML."""
    minor: bool = False
    """Omitted if the terminal is too narrow. Other columns move to a line below their row."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Table:
    """Rows with the same columns. `rows` can be a generator, which is rendered as a stream."""

    name: str
    columns: tuple[Column, ...]
    rows: Iterable[Mapping[str, Any]]
    title: str | None = None
    empty: str = "none"
    """The text for a table without rows."""
    fold: str = ""
    """The key of a name column. On a terminal, rows that differ only in it are merged, as in `node[1-9]`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """The result of a command. In JSON, `data` holds `facts` and each table's rows under its name."""

    status: Status = "ok"
    summary: str = ""
    facts: Mapping[str, Any] = field(default_factory=dict)
    """Single values by name; shown in a table output as `name: value` lines unless the name starts with `_`."""
    tables: tuple[Table, ...] = ()


@dataclass(frozen=True, slots=True)
class Series:
    """A Prometheus metric. The keys of `values` are the values of `labels`, in the same order."""

    name: str
    about: str
    labels: tuple[str, ...]
    values: Mapping[tuple[str, ...], float]
