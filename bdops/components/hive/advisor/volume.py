"""Estimates how many bytes the scans of a statement read."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.tables.facts import Table

FEW_ROWS = 1000
"""A scan that stops after this many rows counts as reading nothing."""


def scanned_bytes(each: Sequence[QueryContext]) -> Counter[str]:
    """Return the bytes per table for the SELECTs of one statement, which share their FROM. All columns count."""
    most: Counter[tuple[str, str | None]] = Counter()
    for seen in each:
        for table in (table for table in seen.tables.values() if table.is_countable):
            times = _times(seen, table)
            most |= Counter({(table.full_name, part.name): round(times * part.known_bytes) for part in table.parts})
    sizes: Counter[str] = Counter()
    for (name, _), size in most.items():
        sizes[name] += size
    return sizes


def is_sized(ctx: QueryContext) -> bool:
    """Return whether the size of everything that the query scans is known."""
    names = {scan.table for scan in ctx.plan.scans}
    return all(
        table.is_countable
        and not table.doubted
        and all(part.on_disk or part.size_bytes is not None for part in table.parts)
        for name, table in ctx.tables.items()
        if name in names
    )


def _times(ctx: QueryContext, table: Table) -> float:
    """Estimate how often the partitions are read. Row estimates show if several scans read different partitions."""
    plan = ctx.plan
    scans = [scan for scan in plan.scans if scan.table == table.full_name]
    rows = table.rows if all(part.rows is not None for part in table.parts) else 0
    if not scans or (plan.stops_early and plan.limit <= FEW_ROWS):
        return 0
    if plan.stops_early:
        return min(1, plan.limit / rows) if rows else 1
    if len(table.parts) == 1:
        return len(scans)
    return min(len(scans), max(1, sum(scan.rows for scan in scans) / rows)) if rows else 1
