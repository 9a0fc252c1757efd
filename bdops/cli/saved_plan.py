"""Shows a plan that was made from a saved state (`--state`). It is evaluated like a job's plan, but never run."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from bdops.core.gate import Permission, Reason, describe, gate_result
from bdops.core.plan import Target
from bdops.core.report import Column, Report, Table
from bdops.jobs.planning import refusal

if TYPE_CHECKING:
    from bdops.cli.session import Session

_STEPS = (Column("step"), Column("acts", "actions"), Column("note"))


def show_plan(
    session: Session,
    targets: Sequence[Target],
    reasons: Iterable[Reason],
    accepted: Collection[str],
    report: Report,
    *,
    unseen: str | None = None,
) -> None:
    """Show a report with its steps and waits. Raises Refused like `make_plan`.

    `unseen` names the conditions that only the live cluster can confirm.
    """
    result = gate_result((), dict.fromkeys(reasons), accepted)
    if refusals := [r for r in result.reasons if r.verdict is not Permission.WAIT]:
        raise refusal(refusals)
    groups = {"waits for": result.reasons, "accepted": result.accepted}
    facts = {**report.facts, **{label: "; ".join(map(describe, group)) for label, group in groups.items() if group}}
    if unseen:
        facts["not in a saved state"] = unseen
    rows = [{"step": t.name, "acts": list(t.acts), "note": t.note} for t in targets]
    steps = (Table(name="steps", columns=_STEPS, rows=rows),) if rows else ()
    session.show(replace(report, facts=facts, tables=(*steps, *report.tables)))
