"""Advice in words once changed the rows of these queries when it was followed. Now it warns, or is not given."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor.examine import Hive
from tests.support.hive.lab.session import real
from tests.support.hive.recorded import printed

__all__ = ["real"]

pytestmark = pytest.mark.thorough

PAIRS = "SELECT a.id, b.id FROM orders a"
WRITTEN = "CREATE TABLE best STORED AS ORC AS SELECT amount FROM orders ORDER BY amount"
BY_DAY = "SELECT o.id FROM orders o LEFT JOIN events e ON o.id = e.id"


@pytest.mark.parametrize(
    ("advice", "safe", "harmful"),
    [
        ("Remove it, or sort", WRITTEN, f"{WRITTEN} LIMIT 200000"),
        (
            "Split that into",
            f"{PAIRS} JOIN orders b ON a.country LIKE concat('%', b.country)",
            f"{PAIRS} JOIN orders b ON a.country NOT LIKE concat('%', b.country)",
        ),
        ("Put it into the ON", f"{BY_DAY} WHERE e.ds IS NULL OR e.ds = 'x'", f"{BY_DAY} WHERE e.ds IS NULL"),
        (
            "put it in WHERE",
            "SELECT e.id FROM events e LEFT JOIN orders b ON b.id = e.id AND e.ds = '2026-01-30'",
            f"{BY_DAY} LEFT JOIN orders b ON b.id = e.id AND e.ds = '2026-01-30'",
        ),
    ],
)
def test_it_is_given_only_where_it_keeps_the_rows(real: Hive, advice: str, safe: str, harmful: str) -> None:
    assert [advice in printed(real, text, "shop") for text in (safe, harmful)] == [True, False]


@pytest.mark.parametrize(
    ("text", "warning"),
    [
        (f"{PAIRS} JOIN orders b ON a.country = b.country", "changes counts and sums"),
        (f"{PAIRS} JOIN orders b ON a.id = b.id OR a.amount = b.id", "NOT coalesce"),
        ("SELECT id FROM orders WHERE id NOT IN (SELECT id FROM events)", "not_in_subquery_with_null"),
        (
            "SELECT a.id FROM events a LEFT JOIN events b ON a.id = b.id WHERE a.ds = '2026-01-30'",
            "If this one needs only",
        ),
    ],
)
def test_the_advice_explains_how_the_rows_can_change(real: Hive, text: str, warning: str) -> None:
    assert warning in printed(real, text, "shop")
