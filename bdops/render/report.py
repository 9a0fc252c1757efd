"""Renders a report as a table, JSON or YAML."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Sequence
from datetime import UTC, datetime
from typing import Any, TextIO

from bdops.core.redaction import redact_data
from bdops.core.report import Column, Report, Table
from bdops.core.sanitize import sanitize
from bdops.errors import UsageError
from bdops.render.cells import format_cell
from bdops.render.envelope import envelope, write_envelope
from bdops.render.table import spaced, write_table
from bdops.render.text import TextWriter


def show_report(
    report: Report,
    output: str,
    *,
    command: str,
    verbose: int,
    columns: Sequence[str] = (),
    stream: TextIO | None = None,
) -> None:
    """Print a report on stdout. The format `name` prints the first column of the first table.

    `columns` selects and orders columns by key or lower-case title, including wide ones. A table with none of them is
    omitted. Raises UsageError for a column that no table has.
    """
    stream = stream or sys.stdout
    if output == "name":
        for table in report.tables[:1]:
            for row in table.rows:
                stream.write(f"{format_cell(row.get(table.columns[0].key), '')}\n")
    elif output in ("json", "yaml"):
        data: dict[str, Any] = {name.lstrip("_"): value for name, value in report.facts.items()}
        if report.summary:
            data["summary"] = report.summary
        data.update({table.name: iter(table.rows) for table in report.tables})
        write_envelope(envelope(command, report.status, data), output, stream)
    else:
        _write_text(report, TextWriter(stream), columns, verbose)


def _write_text(report: Report, page: TextWriter, columns: Sequence[str], verbose: int) -> None:
    if report.tables and columns:
        _require_columns(report.tables, columns)
    facts = {name: value for name, value in redact_data(report.facts).items() if not name.startswith("_")}
    width = max((len(name) for name in facts), default=0)
    now = datetime.now(UTC) if page.width and not verbose else None
    for name, value in facts.items():
        text = format_cell(value, "", now)
        page.line(f"{name + ':':<{width + 1}} {spaced(text) if page.width else text}", hang=width + 2)
    for table in report.tables:
        if chosen := _chosen(table, columns, verbose):
            if table.title:
                page.line(table.title)
            write_table(table, chosen, page, whole=bool(verbose or columns), now=now)
    if report.summary:
        page.line(sanitize(report.summary))


def _chosen(table: Table, names: Sequence[str], verbose: int) -> list[Column]:
    if not names:
        return [c for c in table.columns if verbose or not c.wide]
    known = {**{c.title.lower(): c for c in table.columns if c.title}, **{c.key.lower(): c for c in table.columns}}
    return [known[name] for name in names if name in known]


def _require_columns(tables: Iterable[Table], names: Sequence[str]) -> None:
    known = {c.key.lower() for t in tables for c in t.columns} | {c.title.lower() for t in tables for c in t.columns}
    for name in names:
        if name not in known:
            from difflib import get_close_matches

            near = get_close_matches(name, known, n=1)
            columns = ", ".join(dict.fromkeys(c.key for t in tables for c in t.columns))
            hint = f"Did you mean {near[0]}?" if near else f"Valid columns: {columns}"
            raise UsageError(f"there is no column {name!r}", hint=hint)
