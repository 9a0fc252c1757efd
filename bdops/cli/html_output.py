"""Writes the pages of `--html FILE`. This module is imported only when that option is given."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime
from itertools import chain, islice
from typing import TYPE_CHECKING, Any

from bdops.core.redaction import redact_data
from bdops.errors import BdopsError
from bdops.render.figures import KEPT_ROWS, save_report
from bdops.render.html.page import page
from bdops.storage.atomic import write_output_file

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.core.plan import Plan
    from bdops.core.report import Report
    from bdops.diagnosis.causes import Explanation
    from bdops.diagnosis.survey import Survey
    from bdops.jobs.store import Job
    from bdops.logs.evidence import LogEvidence


def write_check_page(
    session: Session,
    survey: Survey,
    whole: Collection[str],
    *,
    since: datetime | None = None,
    explained: Sequence[Explanation] | None = None,
    target: str | None = None,
    logged: Sequence[LogEvidence] = (),
) -> None:
    """Write the page of `check`, or of `why` if `explained` is given. Raises OperationFailed.

    The subjects in `whole` are compared with the last recorded run, or with the last one before `since`.
    """
    from bdops.cli.check_history import compare_with_history
    from bdops.render.html.checks import check_view

    title = "Check" if explained is None else "First look"
    if explained is None:
        explained = survey.graph.explain(survey.graph.symptoms())
    past, no_past = None, "History is kept for whole components, but only some instances were selected."
    try:
        past = compare_with_history(survey, whole, since or survey.taken_at) if whole else None
    except BdopsError as e:
        no_past = f"Unknown: {e.message}."
    _write(
        session, "check", kind=title, past=past, no_past=no_past, logged=logged, **check_view(survey, explained, target)
    )


def write_plan_page(session: Session, plan: Plan) -> None:
    """Write the page of a plan that has not started. Raises OperationFailed."""
    from bdops.jobs.saved import LEAST_DIGITS

    start = session.start_command(plan.digest[:LEAST_DIGITS]) if "plan" in session.written else None
    _write(session, "plan", kind="Plan", job=None, start=start, **_plan_values(plan))


def write_job_page(session: Session, job: Job, status: str) -> None:
    """Write the page of a job's progress. Raises OperationFailed, or ConfigError for a damaged job."""
    from bdops.jobs.journal import read_journal
    from bdops.render.html.plans import job_view

    plan, state = job.plan(), job.state()
    view = job_view(plan, read_journal(job.journal_path))
    counted = state.counted(plan.steps)
    done = sum(state.step(step.id).done for step in counted)
    job_values = {"id": job.id, "status": status, "state": state, "done": done, "of": len(counted), **view}
    _write(session, "plan", kind="Job", job=job_values, start=None, **_plan_values(plan))


def _plan_values(plan: Plan) -> dict[str, Any]:
    from bdops.core.loss import LOSS_RULES
    from bdops.jobs.saved import get_review
    from bdops.registry import COMPONENTS, component
    from bdops.render.html.plans import plan_view

    rules = LOSS_RULES | {
        r: text for c in plan.components if c in COMPONENTS for r, text in component(c).gate_rules.items()
    }
    return plan_view(plan, get_review(plan), rules)


def keep_for_page(session: Session, report: Report) -> Report:
    """Save a report's first rows for the generic page. Return an equivalent report whose rows are not consumed."""
    shown, held, cut = [], [], []
    for table in report.tables:
        rows = iter(table.rows)
        first = list(islice(rows, KEPT_ROWS + 1))
        shown.append(replace(table, rows=chain(first, rows)))
        held.append(replace(table, rows=redact_data(first[:KEPT_ROWS])))
        cut += [table.name] if len(first) > KEPT_ROWS else []
    facts = {**redact_data(report.facts), **{f"{name} on this page": f"only the first {KEPT_ROWS}" for name in cut}}
    session.shown.append((report.status, save_report(replace(report, facts=facts, tables=tuple(held)))))
    return replace(report, tables=tuple(shown))


def write_last_page(session: Session, error: BdopsError | None) -> None:
    """Write the reports or the error of a command that has no page of its own, replacing any older page.

    Raises OperationFailed, unless the command has already failed.
    """
    if error:
        with suppress(BdopsError):
            _write(session, "report", kind="Report", error=error, reports=())
    elif session.shown:
        _write(session, "report", kind="Report", error=None, reports=session.shown)
    else:
        session.say(f"no report was written: `bdops {session.command}` has none")


def _write(session: Session, template: str, **values: Any) -> None:
    assert session.html is not None
    text = page(template, command=session.command, written_at=datetime.now(UTC), **values)
    with write_output_file(session.html, "the report") as file:
        file.write(text.encode())
    if "html" not in session.written:
        session.say(f"report: {session.html}")
    session.written.add("html")
