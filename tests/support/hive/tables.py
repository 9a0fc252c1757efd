"""Builds table metadata without a server."""

from __future__ import annotations

from concurrent.futures import Future
from typing import Any

from bdops.components.hive.advisor.tables import overview
from bdops.components.hive.advisor.tables.definition import PLAIN_SERDE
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


def seen(one: Table) -> overview.Overview:
    answer: Future[Table] = Future()
    answer.set_result(one)
    return overview._overview([(one, answer)], None, lambda _: None)


def notes(one: Table) -> str:
    return " ".join(overview.note_lines(seen(one), 20))


TEXT = Table(database="d", name="t", format="text", serde=PLAIN_SERDE, location="hdfs://new/t")
