"""Compare a cluster's ACLs and quotas with a file."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from bdops.components.kafka.operations.access.file import Access, Acls, Quotas, format_limit
from bdops.components.kafka.operations.access.plan import quota_changes
from bdops.components.kafka.operations.topics.file import DEFAULT
from bdops.core.report import Column, Report, Table
from bdops.core.units import plural

Row = dict[str, Any]


def with_access(report: Report, wanted: Access, live: Access, *, whole: bool) -> Report:
    """Add a table for each section of the file. With `whole`, each entry that the file lacks is a difference."""
    if wanted.acls is not None and live.acls is not None:
        rows = list(_acl_rows(wanted.acls, live.acls, whole=whole))
        report = _extended(report, "ACL", rows, 0 if whole else len(live.acls.keys() - wanted.acls.keys()))
    if wanted.quotas is not None and live.quotas is not None:
        rows = list(_quota_rows(wanted.quotas, live.quotas, whole=whole))
        report = _extended(report, "quota", rows, 0 if whole else len(live.quotas.keys() - wanted.quotas.keys()))
    return report


def _extended(report: Report, noun: str, rows: list[Row], unlisted: int) -> Report:
    summary = f"{plural(len(rows), 'difference') if rows else 'no difference'} in the {noun}s"
    if unlisted:
        summary += f" ({unlisted} not in the file)"
    table = Table(name=f"{noun.lower()}s", columns=tuple(map(Column, rows[0] if rows else ())), rows=rows, empty="")
    return replace(
        report,
        status="warning" if rows and report.status == "ok" else report.status,
        summary="; ".join(filter(None, (report.summary, summary))),
        tables=(*report.tables, table),
    )


def _acl_rows(wanted: Acls, live: Acls, *, whole: bool) -> Iterator[Row]:
    for text in sorted(wanted.keys() - live.keys()):
        yield {"acl": text, "cluster": None, "file": "there", "apply": "creates it"}
    for text in sorted(live.keys() - wanted.keys()) if whole else ():
        yield {"acl": text, "cluster": "there", "file": None, "apply": "leaves it: `--delete acl=TEXT` deletes it"}


def _quota_rows(wanted: Quotas, live: Quotas, *, whole: bool) -> Iterator[Row]:
    for text in sorted(wanted.keys() | live.keys() if whole else wanted):
        for change in quota_changes({text: wanted[text]} if text in wanted else {}, live):
            for key, value in sorted(change.changes.items()):
                yield _quota_row(text, key, change.previous[key], str(format_limit(key, value)), "changes it")
        values = live.get(text, {}).get("values", {})
        for key in sorted(values.keys() - wanted.get(text, {}).get("values", {}).keys()):
            left = f"leaves it: add it to the file, with the value `{DEFAULT}` to remove it"
            yield _quota_row(text, key, values[key], None, left)


def _quota_row(text: str, key: str, current: float | None, file: str | None, apply: str) -> Row:
    return {"quota": text, "what": key, "cluster": str(format_limit(key, current)), "file": file, "apply": apply}
