"""Sound SQL that looks like a pitfall gets no note. The real ones are tried on Hive, in the lab's test_pitfalls.py."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor import pitfalls, prove, reading
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.facts import Table


def noted(text: str) -> list[str]:
    [query] = reading.queries_of(Statement(name="q", text=text, database="shop"))
    tables = {"shop.t": Table(database="shop", name="t", format="orc", keys={"ds": "string"})}
    return [*pitfalls.notes(query), *pitfalls.dropped_nulls(query, tables)]


@pytest.mark.parametrize(
    ("text", "odd", "sound"),
    [
        ("a FROM t LATERAL VIEW json_tuple(doc, '{}') j AS a", "$.id", "$id"),
        ("year(to_date(d)), weekofyear(to_date(d)), month({}) FROM t", "e", "d"),
        ("year({}), weekofyear(d) FROM t WHERE year(d) > 2010", "d", "date_add(next_day(d, 'MO'), -4)"),
        ("concat(year(d), '-', weekofyear(d)), {} FROM t", "e", "d"),
        ("get_json_object(t.doc, '{}') FROM t", "id", "$.id"),
        ("get_json_object(a, '$.id') {} get_json_object(b, 'id')\nFROM t", ",", "--"),
        ("date_format(a, 'yyyy') {} date_format(b, 'YYYY-MM')\nFROM t", ",", "--"),
        ("* FROM t WHERE n <> {}", "'a'", "''"),
        ("* FROM t WHERE n <> 'a' {}", "", "AND n IS NOT NULL"),
        ("* FROM t WHERE {} <> 'a'", "n", "ds"),
        ("if({} <> 'a', 1, 0) FROM t", "n", "ds"),
        ("if({} <> 'a', 1, 0) FROM t", "n", "nvl(n, '')"),
        ("if(n <> {}, 1, 0) FROM t", "'a'", "m"),
        ("CASE {} WHEN n NOT IN ('a', 'b') THEN 1 ELSE 0 END FROM t", "", "WHEN n IS NULL THEN 2"),
        ("sum(CASE WHEN n <> 'a' THEN 1 ELSE 0 END) FROM t {}", "", "WHERE n IS NOT NULL"),
        ("sum(if(n <> {}, m, 0)) FROM t", "1", "0"),
        ("CASE WHEN n <> 'a' THEN {} END FROM t", "1", "n"),
        ("if(n <> 'a', 1, 0) FROM t WHERE {} IN ('a', 'b')", "m", "n"),
        ("* FROM a, b, c WHERE a.x = b.x AND a.y = b.y AND a.z = {}.z", "b", "c"),
        ("last_value(x) OVER ({} ORDER BY x) FROM t WINDOW w AS (ROWS 3 PRECEDING)", "", "w"),
        ("* FROM t WHERE NOT (n = 'a' {} m = 'b')", "OR", "AND"),
        ("* FROM t WHERE NOT ({} (n LIKE 'a%' OR n LIKE 'b%'))", "", "NOT"),
        ("{}trunc(nvl(a, b), 'WW') FROM t", "", "mine."),
        ("trunc(nvl(a, 'WW'), {}) FROM t", "'mm'", "2"),
        ("parse_url(a, {}) FROM t", "'host'", "concat('h', b)"),
        ("from_utc_timestamp(a, '{}') FROM t", "+01:00", "+00:00"),
        ("st_polygon(-1,-1, -1,1, {}) FROM t", "1,-1, 1,1", "0,0.5, 1,1, 1,-1, -1,-1"),
        ("regexp_replace(s, '.', '{}') FROM t", "", "*"),
        (r"split(s, '{}\s') FROM t", "", "\\"),
    ],
)
def test_only_the_risky_form_gets_a_note(text: str, odd: str, sound: str) -> None:
    assert [len(noted(f"SELECT {text.format(form)}")) for form in (odd, sound)] == [1, 0]


@pytest.mark.parametrize(
    ("condition", "count"),
    [("a NOT IN ('x')", 1), ("ds NOT IN ('x')", 0), ("a NOT IN ('')", 0), ("a NOT IN ('x') OR a IS NULL", 0)],
)
def test_not_in_drops_nulls(condition: str, count: int) -> None:
    assert len(noted(f"SELECT a FROM t WHERE {condition}")) == count


@pytest.mark.parametrize(
    ("where", "is_empty"),
    [
        *((item, True) for item in ("a <= 19 AND a >= 20", "a BETWEEN 1.5 AND -1", "a > 1e3 AND a < 09")),
        *(
            (item, False)
            for item in ("a < 1 OR a > 2", "a < 1 AND b > 2", "a NOT BETWEEN 2 AND 1", "a BETWEEN 9 AND 10")
        ),
    ],
)
def test_a_range_with_swapped_ends(where: str, is_empty: bool) -> None:
    assert any("swapped" in item for item in noted(f"SELECT a FROM t WHERE {where}")) == is_empty


@pytest.mark.parametrize(
    ("totals", "join", "is_lost"),
    [
        ("WITH ROLLUP", "JOIN u ON s.b = u.b", True),
        ("GROUPING SETS (a, (a, b))", "JOIN u ON s.b = u.b", True),
        ("GROUPING SETS (a, (a, b))", "JOIN u ON s.a = u.a", False),
        ("WITH ROLLUP", "LEFT JOIN u ON s.b = u.b", False),
        ("WITH ROLLUP", "JOIN u ON s.n = u.b", False),
        ("", "JOIN u ON s.b = u.b", False),
    ],
)
def test_an_inner_join_drops_totals(totals: str, join: str, is_lost: bool) -> None:
    output = noted(f"SELECT * FROM (SELECT a, b, count(*) n FROM t GROUP BY a, b {totals}) s {join}")
    assert any("rows of totals" in item for item in output) == is_lost


@pytest.mark.parametrize(
    ("condition", "count"),
    [
        ("n NOT LIKE 'a%'", 1),
        ("n NOT LIKE 'a%' AND m LIKE 'b%'", 1),
        ("n NOT LIKE 'ab%' AND n LIKE 'a%'", 0),
        ("lower(n) <> 'a' AND lower(n) IS NOT NULL", 0),
    ],
)
def test_no_note_on_null_where_another_condition_drops_it_on_purpose(condition: str, count: int) -> None:
    assert len(noted(f"SELECT a FROM t WHERE {condition}")) == count


@pytest.mark.parametrize(("vectorized", "count"), [("true", 1), ("FALSE", 0)])
def test_like_loses_rows_only_when_vectorized(vectorized: str, count: int) -> None:
    settings = {"hive.vectorized.execution.enabled": vectorized}
    text = "SELECT n FROM t WHERE n LIKE 'a_b%'"
    [query] = reading.queries_of(Statement(name="q", text=text, database="shop", settings=settings))
    tables = {"shop.t": Table(database="shop", name="t", format="orc", columns={"n": "string"})}
    assert len([*pitfalls.lost_by_like(query, tables)]) == count


@pytest.mark.parametrize(
    ("text", "is_refused"),
    [
        ("i FROM t LATERAL VIEW posexplode(split(space(datediff(b, a)), ' ')) v AS i, x", True),
        ("explode(s) FROM (SELECT split(repeat(',', n), ',') s FROM t) u", True),
        ("i FROM t LATERAL VIEW posexplode(split(space(999999), ' ')) v AS i, x", True),
        ("i FROM t LATERAL VIEW posexplode(split(space(23), ' ')) v AS i, x", False),
        ("posexplode(split(space(999999), ' '))", False),
        ("concat(x, space(n)) FROM t LATERAL VIEW explode(split(s, ',')) v AS x", False),
    ],
)
def test_a_proof_refuses_rows_that_are_made_of_a_number(text: str, is_refused: bool) -> None:
    [query] = reading.queries_of(Statement(name="q", text=f"SELECT {text}", database="shop"))
    assert prove.makes_rows_unbounded(query.tree, 10_000) is is_refused
