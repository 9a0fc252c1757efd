"""A list that a component offers to whoever looks around in `bdops watch`: partitions, shards, DataNodes."""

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
    """`report` makes the list of a state: its first table. It may raise BdopsError where the state lacks a reading.

    `key`: what a row is called, as findings call it; by default its first cell. `servers`: the instances that hold it.
    `opens` names the list that a row leads to, and `within` of that one says to which row each of its own belongs.
    """

    name: str
    report: Callable[[S], Report]
    key: Callable[[Values], str] | None = None
    servers: Callable[[S, Values], Iterable[str | None]] = lambda state, row: ()
    opens: str | None = None
    within: Callable[[Values], str] | None = None
