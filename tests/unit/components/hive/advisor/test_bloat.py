"""Queries whose EXPLAIN alone can end a HiveServer2 are not sent."""

from __future__ import annotations

from itertools import count

import pytest

from bdops.components.hive.advisor import bloat, reading
from bdops.components.hive.advisor.sql import Statement
from tests.support.hive.queries import BAD, GOOD, nested


def chained(depth: int, step: str) -> str:
    steps = (f", w{n + 1} AS ({step.replace('@', f'w{n}')})" for n in range(depth))
    return f"WITH w0 AS (SELECT x FROM books){''.join(steps)} SELECT * FROM w{depth}"


def why(text: str, **views: str) -> str:
    (query,) = reading.queries_of(Statement(name="q", text=text, database="shop"))
    return bloat.why_not_sent(query, lambda name: views.get(name.removeprefix("shop."), "")) or ""


@pytest.mark.parametrize(
    ("text", "output"),
    [
        (nested(11), "4,194,304 terms"),
        (nested(8, "SELECT * FROM (SELECT concat(t.x, t.x, t.x, t.x) AS x FROM ({}) t) s"), "65,536 terms"),
        (chained(10, "SELECT CASE WHEN x > 1 THEN x ELSE -x END AS x FROM @"), "59,049 terms"),
        (nested(11).replace("books", "a.books JOIN b.books ON true"), "4,194,304 terms"),
        (nested(11, "SELECT concat(x, x, x, x, (SELECT max(a) FROM b)) AS x FROM ({}) t"), "4,194,304 terms"),
        (nested(6) + " OR x = 'b'" * 99, "409,500 terms"),
        (chained(11, "SELECT concat(x, x, x, x) AS y FROM @").replace(" AS (", "(x) AS ("), "4,194,304 terms"),
        (chained(9, "SELECT a.x FROM @ a LEFT SEMI JOIN @ b ON a.x = b.x"), "512 scans"),
        (" UNION ALL ".join(["SELECT x FROM books"] * 600), "600 scans"),
        (chained(10, "SELECT x FROM @ UNION ALL SELECT x FROM @"), "1,024 scans"),
        (chained(9, "SELECT a.x FROM @ a JOIN @ b ON a.x = b.x"), "512 scans"),
        (chained(9, "SELECT x FROM @ WHERE x IN (SELECT x FROM @)"), "512 scans"),
    ],
    ids=count(),
)
def test_what_multiplies_is_named(text: str, output: str) -> None:
    assert output in why(text)


@pytest.mark.parametrize(
    "text",
    [
        nested(5),
        chained(10, "SELECT x FROM @ UNION ALL SELECT x FROM @").replace("* FROM w10", "* FROM w1"),
        chained(2, "SELECT CASE " + "WHEN x = 'a' THEN 'b' " * 100 + "END AS x FROM @"),
        "WITH books AS (SELECT x FROM books) SELECT x FROM books",
        nested(11, "SELECT max(concat(x, x, x, x)) AS x FROM ({}) t"),
        chained(30, "SELECT x + 1 AS x FROM @"),
        chained(6, "SELECT x FROM @ UNION ALL SELECT x FROM @"),
        "SELECT 1 FROM books a JOIN books a ON true",
    ],
    ids=count(),
)
def test_a_query_that_is_merely_long_is_sent(text: str) -> None:
    assert not why(text)


def test_the_queries_of_the_lab_are_sent() -> None:
    assert not any(map(why, (*GOOD, *BAD.values())))


@pytest.mark.parametrize(
    ("step", "output"),
    [
        ("SELECT concat(`@`.`x`, `@`.`x`, `@`.`x`) AS `x` FROM `shop`.`@`", "59,049 terms"),
        ("SELECT `x` FROM `shop`.`@` UNION ALL SELECT `x` FROM `shop`.`@`", "1,024 scans"),
    ],
)
def test_views_multiply_too(step: str, output: str) -> None:
    views = {f"v{n + 1}": step.replace("@", f"v{n}") for n in range(10)}
    assert output in why("SELECT x FROM v10", **views)
    assert not why("SELECT x FROM v3", **views)
    assert why("SELECT x FROM (books JOIN v10 ON true)", **views)
    bare = {f"other.{name}": text.replace("`shop`.", "") for name, text in views.items()}  # As Spark keeps them.
    assert output in why("SELECT x FROM other.v10", **bare)
    assert not why("SELECT x FROM other.v10", **views)
    assert not why("WITH v10 AS (SELECT x FROM books) SELECT x FROM v10", **views)


@pytest.mark.parametrize("text", ["/* Presto View */", "SELECT x FROM shop.v", "no SQL ("])
def test_the_view_of_another_program_is_left_to_hive(text: str) -> None:
    assert not why("SELECT x FROM v", v=text)
