"""A report as it is kept with a plan, or put on a page. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import islice

from bdops.core.report import Report
from bdops.core.review import SavedReport, SavedTable
from bdops.render.report import format_cell
from bdops.render.values import plain

KEPT_ROWS = 2000
"""Of a table that is kept with a plan or put on a page."""


def save_report(report: Report) -> SavedReport:
    """A report as it is kept. Tables whose rows come one by one are left out: reading them would use them up."""
    sheets = [
        SavedTable(
            title=table.title or table.name.replace("_", " "),
            columns=table.columns,
            rows=tuple({c.key: plain(row.get(c.key)) for c in table.columns} for row in islice(table.rows, KEPT_ROWS)),
            more=max(0, len(table.rows) - KEPT_ROWS),
        )
        for table in report.tables
        if isinstance(table.rows, Sequence) and table.rows
    ]
    return SavedReport(
        summary=report.summary,
        facts={name: format_cell(value, "") for name, value in report.facts.items() if not name.startswith("_")},
        sheets=tuple(sheets),
        expected_s=report.facts.get("_expected_s", report.facts.get("_seconds")),
    )
