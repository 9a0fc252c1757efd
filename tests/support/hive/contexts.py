"""Builds a query context without a server."""

from __future__ import annotations

from bdops.components.hive.advisor import (
    reading,
)
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.plan import Plan
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.facts import Table


def explained(text: str, view: str = "SELECT id, code x FROM d.t") -> QueryContext:
    (query,) = reading.queries_of(Statement(name="q", text=text, database="d"))
    tables = {
        "d.t": Table(database="d", name="t", format="orc", columns={"id": "bigint", "code": "string"}),
        "d.v": Table(database="d", name="v", format="view", columns={"id": "bigint", "x": "string"}, view_text=view),
    }
    return QueryContext(query=query, plan=Plan(anti_joins="IS NULL" in text or "NOT EXISTS" in text), tables=tables)
