"""On the plans of a real Hive 4.0.1. tests/lab/hive/test_plan_hazards.py records them, and compares the rows."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor import hazards, indexes, plan_hazards, reading
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.plan import Plan, plan_of
from bdops.components.hive.advisor.rules import BROADCAST_LIMIT
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.facts import Table
from tests.support.hive import recorded
from tests.support.hive.plan_hazards import (
    BROADCASTS,
    FILE,
    QUERIES,
    problems,
    test_a_broadcast_is_advised_only_where_it_keeps_the_rows,
    test_a_plan_that_gives_wrong_rows_is_named,
    test_an_insert_has_tasks_where_its_select_has_none,
    test_the_values_of_an_update_or_a_merge_are_looked_at,
)
from tests.support.hive.recorded import Recorded, printed

__all__ = [
    "test_a_broadcast_is_advised_only_where_it_keeps_the_rows",
    "test_a_plan_that_gives_wrong_rows_is_named",
    "test_an_insert_has_tasks_where_its_select_has_none",
    "test_the_values_of_an_update_or_a_merge_are_looked_at",
]


@pytest.fixture(scope="module")
def hive() -> Recorded:
    return Recorded(recorded.load(FILE))


def test_decimals_that_were_not_looked_at_are_not_called_right(hive: Recorded) -> None:
    refusing = {key: {"failed": "no"} if "VECTORIZATION" in key else item for key, item in hive.kept.items()}
    for key in [key for key in refusing if "VECTORIZATION" in key]:
        as_text = key.replace("FORMATTED ", "").replace('"hive.query.', '"hive.explain.user": "false", "hive.query.')
        refusing[as_text] = {"failed": "no"}
    assert "decimals_not_checked" in printed(Recorded(refusing), QUERIES[0][0], "plans")
    text, limit, _ = BROADCASTS[0]
    assert not problems(Recorded(refusing), text, {BROADCAST_LIMIT: str(limit)})["NEARLY_BROADCAST"].statements


def test_the_values_of_each_clause_of_a_merge_are_selected() -> None:
    text = (
        "MERGE INTO t USING s ON t.id = s.id WHEN MATCHED AND x = 0 THEN DELETE WHEN MATCHED THEN UPDATE SET "
        "a = CASE WHEN NOT b THEN f(1, 2) END, b = x = ',' WHEN NOT MATCHED THEN INSERT (a, b) VALUES (x, y)"
    )
    (query,) = reading.queries_of(Statement(name="q", text=text, database="d"))
    assert " ".join(reading.with_values(query, query.text).split()) == (
        "SELECT CASE WHEN NOT b THEN f(1, 2) END , x = ',' ,struct (x, y) FROM t RIGHT JOIN s ON t.id = s.id"
    )


def on_hive_3(plan: Plan, kind: str, text: str = "SELECT v FROM t") -> QueryContext:
    """tests/lab/hive/test_hive_3.py has the following on a server."""
    query, *_ = reading.queries_of(Statement(name="q", text=text, database="d"))
    table = Table(database="d", name="t", format="orc", columns={"v": kind}, before_4=True)
    return QueryContext(query=query, plan=plan, tables={"d.t": table}, uses_indexes=False)


@pytest.mark.parametrize(
    ("kind", "unsafe", "safe"),
    [
        ("double", "(v < 9.0D)", "(vat < 9)"),
        ("timestamp", "(v > TIMESTAMP'2020-01-01 10:00:00')", "v is not null"),
        ("char(5)", "(v) IN ('ab', 'x')", "(id = 7)"),
        ("date", "(v = DATE'0001-01-01')", "(v = DATE'2020-01-01')"),
    ],
)
def test_old_indexes_stay_off_for_a_condition_that_they_can_get_wrong(kind: str, unsafe: str, safe: str) -> None:
    plans = (plan_of({"Stage-1": {"Filter Operator": {"predicate:": form}}}) for form in (unsafe, safe))
    assert [on_hive_3(plan, kind).unsafe_for_indexes for plan in plans] == [["v"], []]
    several = f"FROM t INSERT INTO a SELECT 1 INSERT INTO b SELECT 1 WHERE {unsafe}"
    assert on_hive_3(Plan(), kind, several).unsafe_for_indexes == ["v"]


@pytest.mark.parametrize(
    ("mode", "size", "count"), [("vectorized", "12,4", 1), ("vectorized", "12,2", 0), ("", "12,4", 0)]
)
def test_decimal_keys_of_two_scales_are_named(mode: str, size: str, count: int) -> None:
    keys = dict.fromkeys("01", f"_col0 (type: decimal({size}))")
    vertex = {"Execution mode:": mode, "Map Join Operator": {"keys:": keys}}
    plan = plan_of({"Stage-1": {"Tez": {"Vertices:": {"Map 1": vertex}}}})
    assert len(list(plan_hazards.notes(on_hive_3(plan, "decimal(10,2)")))) == count


def test_a_time_that_hive_3_may_cut_holds_a_rewrite() -> None:
    texts = (f"SELECT v FROM t WHERE v = '2020-01-01 10:00:00.123{rest}'" for rest in ("456", "000"))
    assert [any(hazards.rewrite_hazards(on_hive_3(Plan(), "timestamp", text))) for text in texts] == [True, False]


@pytest.mark.parametrize(("kind", "names"), [("parquet", ["p"]), ("orc", [])])
def test_hive_2_looks_for_a_partition_key_in_parquet(kind: str, names: list[str]) -> None:
    table = Table(database="d", name="t", format=kind, keys={"p": "int"}, before_3=True, before_4=True)
    assert list(indexes.unsafe_columns(["((p = 7) or (v = 1))"], [table])) == names


def test_a_fault_that_both_plans_have_holds_the_new_one() -> None:
    seen = on_hive_3(Plan(wrong_decimals=True), "decimal(10,2)")
    assert any(plan_hazards.rewrite_notes(seen, seen.plan))
