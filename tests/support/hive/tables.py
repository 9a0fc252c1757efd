"""Builds table metadata without a server."""

from __future__ import annotations

from typing import Any

from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.problems import (
    MIB,
)


def table(count: int = 1, *, format: str = "orc", transactional: bool = False, buckets: int = 1, **told: Any) -> Table:
    numbers = {"files": 1, "size_bytes": 200 * MIB, "rows": 1000, "accurate": True, **told}
    parts = tuple(Part(name=f"ds={n}", **numbers) for n in range(count))
    return Table(
        database="d",
        name="t",
        format=format,
        transactional=transactional,
        buckets=buckets,
        keys={"ds": "string"},
        partitions=tuple(part.name for part in parts),
        parts=parts,
    )
