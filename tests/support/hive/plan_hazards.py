"""Tests of plan hazards that run against both recorded plans and a real Hive."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.plan_hazards import BUCKET_JOIN, SCRATCH
from bdops.components.hive.advisor.rules import BROADCAST_LIMIT
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.problems import Problem
from bdops.components.hive.advisor.tables.statements import VECTORIZED
from tests.support.hive import recorded
from tests.support.hive.recorded import Recorded, printed

FILE = recorded.FILE.with_name("plan-hazards-4.0.1.json.gz")


BY_BUCKETS = "SELECT count(*), sum(v + w) FROM {} b JOIN pairs p ON b.x = p.x AND b.y = p.y"


EITHER = "SELECT sum(if(id > 3 OR t > 1, 1, 0)), max(s) FROM sales a LEFT JOIN rates b ON a.k = b.k"


QUERIES = (
    ("SELECT sum(wide * coalesce(short, 0)) FROM prices", VECTORIZED, True),
    ("SELECT sum((short + short) / wide) FROM prices", VECTORIZED, True),
    ("SELECT round(nvl(sum(short), 0), 1) FROM prices GROUP BY id ORDER BY 1", VECTORIZED, True),
    ("SELECT count(id) FROM prices WHERE amount > rate", VECTORIZED, True),
    ("SELECT sum(least(short, short + short)) FROM prices", VECTORIZED, True),
    ("SELECT sum(trunc(short + short, 1)) FROM prices", VECTORIZED, True),
    ("SELECT sum(least(short + short, short)) FROM prices WHERE short > rate", VECTORIZED, False),
    ("SELECT sum(wide * short), sum(round(short, 1)) FROM prices", VECTORIZED, False),
    ("SELECT sum(coalesce(short, 0) * (wide + 1)) FROM prices", VECTORIZED, False),
    (BY_BUCKETS.format("by_yx"), BUCKET_JOIN, True),
    (BY_BUCKETS.format("by_xy"), BUCKET_JOIN, False),
    (BY_BUCKETS.format("by_yx") + " AND v = w", BUCKET_JOIN, True),
    (BY_BUCKETS.format("by_xy") + " AND v = w", BUCKET_JOIN, False),
)


WRITES = (
    "UPDATE ledger SET id = CASE WHEN id = 1 THEN 7 ELSE id END, short = {} -- as agreed\nWHERE id >= 0",
    (
        "MERGE INTO ledger USING (SELECT id + 9 n, short s FROM prices) p ON id = n "
        "WHEN NOT MATCHED THEN INSERT VALUES (n, {})"
    ),
)


ZEROING = (WRITES[0].format("round(short + short, 1)"), WRITES[1].format("round(s + s, 1)"))


BROADCASTS = (
    ("SELECT sum(r * if(t = 1, m, 0)) FROM sales a JOIN rates b ON a.k = b.k", 10_000_000, VECTORIZED),
    (BY_BUCKETS.format("by_yx"), 300_000, BUCKET_JOIN),
    (f"{EITHER} WHERE cast(s AS int) > 0", 4_000_000, SCRATCH),
)


def problems(hive: Recorded, text: str, settings: dict[str, str]) -> dict[str, Problem]:
    analysis = analyze(hive, Statement(name="q", text=text, database="plans", settings=settings))
    assert analysis
    return {tip.problem.rule: tip.problem for tip in analysis.suggestions}


@pytest.mark.parametrize(("text", "switch", "is_wrong"), QUERIES)
def test_a_plan_that_gives_wrong_rows_is_named(hive: Recorded, text: str, switch: str, is_wrong: bool) -> None:
    assert (f"{switch}=false" in printed(hive, text, "plans")) == is_wrong


def test_the_values_of_an_update_or_a_merge_are_looked_at(hive: Recorded) -> None:
    assert all(VECTORIZED in printed(hive, text, "plans") for text in ZEROING)
    assert not any("decimals" in printed(hive, text.format("1"), "plans") for text in WRITES)


def test_an_insert_has_tasks_where_its_select_has_none(hive: Recorded) -> None:
    text = "SELECT round(short + short, 1) FROM prices"
    output = (printed(hive, form, "plans") for form in (text, f"INSERT INTO prices (wide) {text}"))
    assert [VECTORIZED in form for form in output] == [False, True]


@pytest.mark.parametrize(("text", "limit", "switch"), BROADCASTS)
def test_a_broadcast_is_advised_only_where_it_keeps_the_rows(
    hive: Recorded, text: str, limit: int, switch: str
) -> None:
    held = problems(hive, text, {BROADCAST_LIMIT: str(limit)})["NEARLY_BROADCAST"]
    assert (held.statements, switch in held.remedy) == ((), True)
    off = {"hive.auto.convert.join": "false", BROADCAST_LIMIT: "40000000"}
    assert ["SWITCHED_OFF" in problems(hive, text, off | more) for more in ({}, {switch: "false"})] == [False, True]
