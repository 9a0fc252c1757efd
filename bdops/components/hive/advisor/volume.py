"""How many bytes the scans of a statement go through. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from bdops.components.hive.advisor.explained import Explained
from bdops.components.hive.tables.facts import Table

FEW_ROWS = 1000
"""A scan that ends after so many rows counts as nothing."""


def scanned_bytes(each: Sequence[Explained]) -> Counter[str]:
    """By table, for the SELECTs of one statement, which read their FROM once. All columns count."""
    most: Counter[tuple[str, str | None]] = Counter()
    for seen in each:
        for table in (table for table in seen.tables.values() if table.is_countable):
            times = _times(seen, table)
            most |= Counter({(table.full_name, part.name): round(times * part.known_bytes) for part in table.parts})
    found: Counter[str] = Counter()
    for (name, _), size in most.items():
        found[name] += size
    return found


def is_sized(seen: Explained) -> bool:
    """Whether the bytes of all that it scans are known."""
    names = {scan.table for scan in seen.plan.scans}
    return all(
        table.is_countable
        and not table.doubted
        and all(part.on_disk or part.size_bytes is not None for part in table.parts)
        for name, table in seen.tables.items()
        if name in names
    )


def _times(seen: Explained, table: Table) -> float:
    """How often the parts are read. Several scans may each read other partitions, which their rows tell."""
    plan = seen.plan
    scans = [scan for scan in plan.scans if scan.table == table.full_name]
    rows = table.rows if all(part.rows is not None for part in table.parts) else 0
    if not scans or (plan.stops_early and plan.limit <= FEW_ROWS):
        return 0
    if plan.stops_early:
        return min(1, plan.limit / rows) if rows else 1
    if len(table.parts) == 1:
        return len(scans)
    return min(len(scans), max(1, sum(scan.rows for scan in scans) / rows)) if rows else 1
