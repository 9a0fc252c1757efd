"""A remedy for a window over all rows must give the values of that window."""

from __future__ import annotations

import pytest
from sqlglot import exp, parse_one

from bdops.components.hive.advisor.one_task import _instead


@pytest.mark.parametrize(
    ("window", "words"),
    [
        ("count(*) OVER (ORDER BY day)", "a sum of counts"),
        ("count(DISTINCT id) OVER (ORDER BY day)", "where each value comes first"),
        (
            "count(DISTINCT id) OVER (ORDER BY day RANGE BETWEEN 6 PRECEDING AND CURRENT ROW)",
            "filter or aggregate in a subquery",
        ),
        ("sum(DISTINCT amount) OVER (ORDER BY day)", "filter or aggregate in a subquery"),
    ],
)
def test_totals_by_day_are_advised_only_where_they_add_up(window: str, words: str) -> None:
    window_node = parse_one(f"SELECT {window} FROM t", read="hive").find(exp.Window)
    assert window_node
    assert words in _instead(window_node)
