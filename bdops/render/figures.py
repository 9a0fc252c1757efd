"""Converts a report to the form that is stored with a plan or shown on an HTML page."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import islice

from bdops.core.report import Report
from bdops.core.review import SavedReport, SavedTable
from bdops.render.cells import format_cell
from bdops.render.values import plain

KEPT_ROWS = 2000
"""The number of rows that are stored per table."""


def save_report(report: Report) -> SavedReport:
    """Return a storable copy of a report. Streamed tables are omitted, because reading would consume them."""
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
