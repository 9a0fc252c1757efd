"""The report of `bdops hdfs quotas`."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import asdict
from typing import Any

from bdops.components.hdfs.checks.quotas import quota_usage, why_unwritable
from bdops.components.hdfs.state import QuotaUse
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_list, plural

_COLUMNS = (
    Column("path"),
    Column("used_percent", "used", "%"),
    Column("names"),
    Column("names_quota", "of"),
    Column("space_bytes", "space", "bytes"),
    Column("space_quota_bytes", "of", "bytes"),
)


def quota_list(counted: Mapping[str, QuotaUse | str], watched: Collection[str], *, over_percent: float) -> Report:
    """List the directories with a quota, the fullest first.

    A string in `counted` is the reason why a directory is unknown. `watched` are the directories that the check covers.
    """
    quotas = [use for use in counted.values() if isinstance(use, QuotaUse)]
    rows: list[dict[str, Any]] = [
        {**asdict(use), "used_percent": round(max(usage)[0], 1)} for use in quotas if (usage := quota_usage(use))
    ]
    unknown = {path: why for path, why in counted.items() if isinstance(why, str)}
    full = {use.path: reason for use in quotas if (reason := why_unwritable(use))}
    facts = _coverage_notes(quotas, watched)
    for title, reasons in (("not known", unknown), ("no room for a block", full)):
        if reasons:
            facts[title] = f"{format_list(reasons, 4)}: {next(iter(reasons.values()))}"
    shown = [r for r in rows if r["used_percent"] >= over_percent or r["path"] in full]
    shown.sort(key=lambda r: -r["used_percent"])
    near = f", {len(shown)} full or at {over_percent:g} % or more" if over_percent else ""
    return Report(
        status="unknown" if unknown else "ok",
        summary=f"{plural(len(rows), 'directory', 'directories')} with a quota{near}; space includes all replicas",
        facts=facts,
        tables=(Table(name="quotas", columns=_COLUMNS, rows=shown, empty=""),),
    )


def _coverage_notes(quotas: Collection[QuotaUse], watched: Collection[str]) -> dict[str, str]:
    notes = {}
    if without := [use.path for use in quotas if not quota_usage(use)]:
        notes["without a quota"] = format_list(without, 4)
    if unwatched := [use.path for use in quotas if quota_usage(use) and use.path not in watched]:
        notes["not checked"] = f"{format_list(unwatched, 4)}: add them to `quota_dirs` in the inventory"
    return notes
