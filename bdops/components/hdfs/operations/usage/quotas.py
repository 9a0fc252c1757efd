"""The list of quotas. Pure."""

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
    """The directories with a quota, the fullest first. A text in `counted` is why one is not known.

    `watched` are those that the check looks at.
    """
    told = [use for use in counted.values() if isinstance(use, QuotaUse)]
    rows: list[dict[str, Any]] = [
        {**asdict(use), "used_percent": round(max(quota_usage(use))[0], 1)} for use in told if quota_usage(use)
    ]
    facts: dict[str, Any] = {}
    if without := [use.path for use in told if not quota_usage(use)]:
        facts["without a quota"] = format_list(without, 4)
    if unwatched := [row["path"] for row in rows if row["path"] not in watched]:
        facts["not checked"] = f"{format_list(unwatched, 4)}: add them to `quota_dirs` of the inventory"
    if unknown := {path: why for path, why in counted.items() if isinstance(why, str)}:
        facts["not known"] = f"{format_list(unknown, 4)}: {next(iter(unknown.values()))}"
    if full := {use.path: reason for use in told if (reason := why_unwritable(use))}:
        facts["no room for a block"] = f"{format_list(full, 4)}: {next(iter(full.values()))}"
    shown = [r for r in rows if r["used_percent"] >= over_percent or r["path"] in full]
    shown.sort(key=lambda r: -r["used_percent"])
    near = f", {len(shown)} full or at {over_percent:g} % or more" if over_percent else ""
    return Report(
        status="unknown" if unknown else "ok",
        summary=f"{plural(len(rows), 'directory', 'directories')} with a quota{near}; space counts all copies",
        facts=facts,
        tables=(Table(name="quotas", columns=_COLUMNS, rows=shown, empty=""),),
    )
