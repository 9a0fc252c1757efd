"""Rows that go wrong without the cost-based optimizer. test_hazards holds the same against a real Hive."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor import hazards, optimizer
from bdops.components.hive.advisor.context import INDEX_FILTER
from bdops.components.hive.advisor.plan import Plan, without_cbo
from tests.support.hive.contexts import explained


@pytest.mark.parametrize(
    ("text", "odd", "sound"),
    [
        ("id FROM t WHERE code > {}", "2", "'2'"),
        ("id FROM v WHERE {} BETWEEN -1 AND 2", "x", "cast(x AS int)"),
        ("id FROM t WHERE id NOT IN (1, {})", "2.5", "2.0"),
        ("id FROM t WHERE id < {}", "5 / 2", "1e30"),
        ("id FROM t WHERE id < {}", "2.5BD", "2BD"),
        ("id FROM t WHERE id {} 2.5", "<", ">"),
        ("id FROM t WHERE 2.5 {} id", ">", "<"),
        ("id FROM t WHERE code > cast(2 AS {})", "int", "string"),
        ("id FROM t WHERE {} (code <> -1 + 3)", "NOT", ""),
        ("id FROM t WHERE 1 {} code", "=", "<>"),
        ("1 FROM t {} code = 1", "WHERE", "ORDER BY"),
    ],
)
def test_the_indexes_need_the_optimizer_for_a_constant_of_another_type(text: str, odd: str, sound: str) -> None:
    on = [explained(f"SELECT {text.format(form)}") for form in (odd, sound)]
    off = [replace(form, uses_cbo=False) for form in on]
    assert [any(optimizer.missing_rows(form)) for form in (*off, *on)] == [True, False, False, False]
    assert [any(optimizer.cautions(form, ["DISTRIBUTE BY"])) for form in (*on, *off)] == [True, False, False, False]
    assert [any(hazards.rewrite_hazards(form)) for form in (*off, *on)] == [True, False, False, False]
    assert [INDEX_FILTER in optimizer.turned_off(form) for form in on] == [True, False]
    unindexed = [replace(form, uses_indexes=False) for form in off]
    assert [hazards.needs_off(form, INDEX_FILTER, Plan()) for form in unindexed] == [True, False]
    assert not any(optimizer.missing_rows(unindexed[0]))


@pytest.mark.parametrize(
    ("text", "why"),
    [
        ("id FROM t SORT BY id", "the statement has SORT BY"),
        ("rank() OVER (DISTRIBUTE BY code SORT BY id) FROM t ORDER BY 1", ""),
    ],
)
def test_on_hive_3_the_reason_comes_from_the_query_text(text: str, why: str) -> None:
    seen = explained(f"SELECT {text}")
    old = replace(seen, tables={name: replace(table, before_4=True) for name, table in seen.tables.items()})
    assert (optimizer.skipped_by_optimizer(old), optimizer.skipped_by_optimizer(seen)) == (why, "")


def test_no_set_is_advised_where_a_clause_keeps_the_optimizer_off() -> None:
    plan = Plan(without_cbo=without_cbo("Plan not optimized by CBO because the statement has distribute by"))
    seen = replace(explained("SELECT id FROM t WHERE id NOT IN (SELECT id FROM v)"), uses_cbo=False)
    (by_setting,), (by_clause,) = optimizer.wrong_rows(seen), optimizer.wrong_rows(replace(seen, plan=plan))
    assert ("SET" in by_setting, "SET" in by_clause, "has distribute by" in by_clause) == (True, False, True)
    assert not without_cbo("Plan optimized by CBO.")
