"""Which statements hand a whole table to their client."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor import reading, rules
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.plan import Plan, Scan
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.facts import Part, Table


@pytest.mark.parametrize(
    ("text", "is_export"),
    [
        ("SELECT * FROM t", True),
        ("SELECT x.* FROM d.T x", True),
        ("SELECT id FROM t", False),
        ("SELECT * FROM t WHERE id = 1", False),
        ("SELECT * FROM v", False),
        ("SELECT * FROM (SELECT id FROM t) s", False),
        ("WITH t AS (SELECT id FROM d.t) SELECT * FROM t", False),
    ],
)
def test_only_all_rows_and_columns_of_a_table_are_an_export(text: str, is_export: bool) -> None:
    (query,) = reading.queries_of(Statement(name="q", text=text, database="d"))
    tables = {
        "d.t": Table(database="d", name="t", format="text", parts=(Part(rows=10**7, size_bytes=10**9, files=1),)),
        "d.v": Table(database="d", name="v", format="view", view_text="SELECT id FROM d.t WHERE id = 1"),
    }
    plan = Plan(scans=(Scan(table="d.t", column_statistics=None, pruned_late=False),), without_tasks=True)
    assert rules.is_export(QueryContext(query=query, plan=plan, tables=tables)) is is_export
