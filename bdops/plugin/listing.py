"""A list that a component offers in `bdops watch`, such as partitions, shards or DataNodes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Generic, TypeVar

from bdops.core.report import Report

S = TypeVar("S")
Values = Mapping[str, Any]
"""A row of a table."""


@dataclass(frozen=True, slots=True)
class Listing(Generic[S]):
    """One list. It is the first table of `report`, which may raise BdopsError if the state lacks a field.

    `key` names a row as findings do; the default is its first cell. `servers` returns the instances that hold a row.
    `opens` names the list that a row leads to, and that list's `within` returns the parent row of each of its rows.
    """

    name: str
    report: Callable[[S], Report]
    key: Callable[[Values], str] | None = None
    servers: Callable[[S, Values], Iterable[str | None]] = lambda state, row: ()
    opens: str | None = None
    within: Callable[[Values], str] | None = None
