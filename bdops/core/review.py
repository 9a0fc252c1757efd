"""What the operator saw with a plan besides its steps. It is stored in the plan, so the digest covers it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from bdops.core.gate import Reason
from bdops.core.report import Column


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedTable:
    """The first rows of a table as JSON values, and the number of `more` rows.

    A pair of columns `X_before` and `X_after` is drawn as bars.
    """

    title: str
    columns: tuple[Column, ...]
    rows: tuple[Mapping[str, Any], ...]
    more: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedReport:
    """A stored report, such as a planner's, with its `facts` as text. `expected_s` is its time estimate."""

    summary: str = ""
    facts: Mapping[str, str] = field(default_factory=dict)
    sheets: tuple[SavedTable, ...] = ()
    expected_s: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Review:
    """The information shown with a plan.

    `waits` and `accepted` are the gate results at planning time. `consequences` add to the plan's own. `measured_s` is
    the duration estimated from earlier jobs. `way_back` describes what `jobs undo` does. `loss` is the warning that was
    confirmed by typing a name. `saved_digest` and `saved_by` identify the saved plan that the job came from.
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
