"""What a person was told of a plan beside its steps. It is kept in the plan, so the plan's digest covers it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from bdops.core.gate import Reason
from bdops.core.report import Column


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedTable:
    """A table that is kept: its first rows as JSON values, and how many `more` there were.

    Two columns `X_before` and `X_after` are drawn as bars.
    """

    title: str
    columns: tuple[Column, ...]
    rows: tuple[Mapping[str, Any], ...]
    more: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedReport:
    """A report that is kept, such as a planner's. `facts` are in words. `expected_s`: None where it tells no time."""

    summary: str = ""
    facts: Mapping[str, str] = field(default_factory=dict)
    sheets: tuple[SavedTable, ...] = ()
    expected_s: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Review:
    """`waits` and `accepted` are what the gates said when the plan was made (see jobs.planning.Planned).

    `consequences` come beside the plan's own. `measured_s`: how long it takes by earlier jobs; None: never measured.
    `way_back` says what `jobs undo` does. `loss` is the warning before which a name is typed.
    `saved_digest` and `saved_by` are those of the saved plan that a job was started from.
    """

    figures: SavedReport | None = None
    consequences: tuple[str, ...] = ()
    waits: tuple[Reason, ...] = ()
    accepted: tuple[Reason, ...] = ()
    measured_s: float | None = None
    way_back: tuple[str, ...] = ()
    loss: str | None = None
    saved_digest: str | None = None
    saved_by: str | None = None
