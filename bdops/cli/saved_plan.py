"""The plan of a changing command from a saved state (`--state`): judged as that of a job, and only shown."""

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

_STEPS = (Column("step"), Column("acts"), Column("note"))


def show_plan(
    session: Session,
    targets: Sequence[Target],
    reasons: Iterable[Reason],
    accepted: Collection[str],
    report: Report,
    *,
    unseen: str | None = None,
) -> None:
    """Show a report with the steps, and what they would wait for. Raises Refused as the plan of a job does.

    `unseen`: what only the cluster tells, and may still speak against it.
    """
    judged = gate_result((), dict.fromkeys(reasons), accepted)
    if against := [r for r in judged.reasons if r.verdict is not Permission.WAIT]:
        raise refusal(against)
    told = {"waits for": judged.reasons, "accepted": judged.accepted}
    facts = {**report.facts, **{word: "; ".join(map(describe, some)) for word, some in told.items() if some}}
    if unseen:
        facts["not in a saved state"] = unseen
    rows = [{"step": t.name, "acts": list(t.acts), "note": t.note} for t in targets]
    steps = (Table(name="steps", columns=_STEPS, rows=rows),) if rows else ()
    session.show(replace(report, facts=facts, tables=(*steps, *report.tables)))
