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


def table(
    count: int = 1, *, format: str = "orc", transactional: bool = False, buckets: int = 1, **overrides: Any
) -> Table:
    numbers = {"files": 1, "size_bytes": 200 * MIB, "rows": 1000, "accurate": True, **overrides}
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


def seen(subject: Table) -> overview.Overview:
    answer: Future[Table] = Future()
    answer.set_result(subject)
    return overview._overview([(subject, answer)], None, lambda _: None)


def notes(subject: Table) -> str:
    return " ".join(overview.note_lines(seen(subject), 20))


TEXT = Table(database="d", name="t", format="text", serde=PLAIN_SERDE, location="hdfs://new/t")
