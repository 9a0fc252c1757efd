"""A rewrite keeps the same rows, and a statement that writes never reaches Hive."""

from __future__ import annotations

import sqlite3
from collections import Counter
from dataclasses import replace

import pytest

from bdops.components.hive.advisor import prove, reading, rewrites, rules, script, sql
from bdops.components.hive.advisor.sql import Origin, Query, Statement
from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.advisor.tables.facts import NULL_PARTITION, Part, Table
from bdops.errors import UsageError

T = Table(
    database="d",
    name="t",
    format="orc",
    columns={"i": "int", "b": "bigint", "s": "string", "f": "double", "c": "char(5)", "ts": "timestamp"},
    keys={"ds": "string"},
    parts=(Part(name="ds=1"), Part(name="ds=it%27s")),
)
TABLES = {"d.t": T}


def query(text: str) -> Query:
    (parsed_query,) = reading.queries_of(Statement(name="q", text=text, database="d"))
    return parsed_query


def rewritten(text: str) -> str:
    return sql.edited(text, (item.edit for item in rewrites.hidden_filters(query(text), TABLES)))


SAME = {
    "cast(i AS string) = '12'": "i = 12",
    "'-12' = CAST(T.I as STRING)": "T.I = -12",
    "`i` + 1 = 0": "`i` = -1",
    "(b - 5 = 7) AND s = 'i + 1 = 2'": "(b = 12) AND s = 'i + 1 = 2'",
    "substr(s, 1, 2) = 'az'": "(s >= 'az' AND s < 'a{')",
}


@pytest.mark.parametrize(("old", "new"), SAME.items())
def test_a_rewrite_keeps_the_same_rows_and_the_rest_of_the_text(old: str, new: str) -> None:
    head = "SELECT  rowid, /* kept */ s FROM t WHERE "
    assert rewritten(head + old) == head + new
    database = sqlite3.connect(":memory:")
    database.execute("CREATE TABLE t (i int, b int, s text)")
    words = (None, "", "a", "az", "azé", "az\U0001f600", "a{", "AZ", "i + 1 = 2")
    database.executemany("INSERT INTO t VALUES (?, ?, ?)", [(n, n, s) for n in (None, -12, -1, 0, 12) for s in words])
    as_text = old.replace("AS string", "AS text").replace("as STRING", "AS text")
    assert database.execute(head + as_text).fetchall() == database.execute(head + new).fetchall() != []


@pytest.mark.parametrize(
    "condition",
    [
        "cast(i AS string) = '012'",
        "cast(i AS string) = '-0'",
        "cast(i AS string) = 12",
        "cast(i AS varchar(2)) = '12'",
        "cast(i AS varchar(2)) /* as string) */ = '12'",
        "cast(b AS int) = 12",
        "cast(s AS int) = 7",
        "cast(f AS string) = '1'",
        "cast(ts AS date) = '2026-01-01'",
        "i + 1 > 5",
        "i + 1 = 2147483648",
        "i - 2147483647 = 5",
        "i + 0.5 = 2",
        "i + 1 = '2'",
        "f + 1 = 2",
        "1 - i = 2",
        "i * 2 = 4",
        "substr(s, 1, 3) = 'ab'",
        "substr(s, 2, 2) = 'ab'",
        "substr(s, 1, 2) = 12",
        "substr(c, 1, 2) = 'ab'",
        "substr(ds, 1, 2) = '20'",
        "NOT i + 1 = 2",
        "other.i + 1 = 2",
    ],
)
def test_what_could_change_a_row_is_not_rewritten(condition: str) -> None:
    assert rewritten(text := f"SELECT s FROM t WHERE {condition}") == text


def split(text: str) -> str:
    return sql.edited(text, (item.edit for item in rewrites.split_ors(query(text), TABLES)))


@pytest.mark.parametrize(
    "text",
    [
        "SELECT * FROM t WHERE i = 1 OR ds = 'a'",
        "SELECT x.i FROM t AS x WHERE b = 1 AND ((x.ds IN ('a', 'b')) OR x.i BETWEEN 2 AND 3)",
        "SELECT u.n, t.i FROM u LEFT JOIN t ON u.n = t.b WHERE t.ds = 'a' OR t.i = 2",
    ],
)
def test_an_or_that_is_split_gives_each_row_as_often_as_before(text: str) -> None:
    database = sqlite3.connect(":memory:")
    database.executescript("CREATE TABLE t (i, b, ds); CREATE TABLE u (n); INSERT INTO u VALUES (1), (2), (NULL)")
    rows = [(i, b, ds) for i in (None, 1, 2) for b in (None, 1) for ds in (None, "a", "c")]
    database.executemany("INSERT INTO t VALUES (?, ?, ?)", rows * 2)
    assert "UNION ALL" in split(text)
    assert Counter(database.execute(split(text))) == Counter(database.execute(text)) != Counter()


@pytest.mark.parametrize(
    "text",
    [
        "SELECT * FROM t WHERE i = 1 OR b = 2",
        "SELECT * FROM t WHERE i = 1 OR ds = 7",
        "SELECT * FROM t WHERE i IS NULL OR ds = 'a'",
        "SELECT * FROM t WHERE i = rand() OR ds = 'a'",
        "SELECT * FROM t WHERE i = 1 OR ds = 'a' OR b = 2",
        "SELECT * FROM t WHERE NOT (i = 1 OR ds = 'a')",
        "SELECT * FROM t WHERE i IN (SELECT 1) OR ds = 'a'",
        "SELECT * FROM t x, t y WHERE x.i = 1 OR y.ds = 'a'",
        "SELECT * FROM t TABLESAMPLE (1 ROWS) WHERE i = 1 OR ds = 'a'",
        "SELECT INPUT__FILE__NAME FROM t WHERE i = 1 OR ds = 'a'",
        "SELECT * FROM a_view v LEFT SEMI JOIN t ON v.b = t.b WHERE i = 1 OR ds = 'a'",
        "SELECT * FROM (SELECT * FROM t) v LEFT ANTI JOIN t ON v.b = t.b WHERE i = 1 OR ds = 'a'",
        "SELECT * FROM t FULL JOIN a_view USING (ds) WHERE i = 1 OR ds = 'a'",
    ],
)
def test_any_other_or_stays(text: str) -> None:
    assert split(text) == text


@pytest.mark.parametrize(
    ("kind", "partition", "value", "splits"),
    [("tinyint", "1", 127, True), ("tinyint", "1", 128, False), ("int", "1", 2**31, False), ("int", "x", 1, False)],
)
def test_no_split_where_a_number_does_not_fit_the_key(kind: str, partition: str, value: int, splits: bool) -> None:
    tables = {"d.t": replace(T, keys={"ds": kind}, partitions=(f"ds={partition}",))}
    assert any(rewrites.split_ors(query(f"SELECT * FROM t WHERE i = 1 OR ds = {value}"), tables)) == splits


def test_a_name_that_only_resembles_the_table_is_kept() -> None:
    for text in (
        "WITH T AS (SELECT f AS i FROM d.t) SELECT * FROM t WHERE i + 1 = 2",
        "SELECT * FROM (SELECT f AS i FROM t) t WHERE t.i + 1 = 2",
        "SELECT * FROM elsewhere.t WHERE i + 1 = 2",
        "SELECT * FROM (SELECT f AS i FROM t) v LEFT SEMI JOIN t ON v.i = t.b WHERE cast(i AS string) = '1'",
    ):
        assert rewritten(text) == text


@pytest.mark.parametrize(
    ("subquery", "expected"),
    [
        ("SELECT max(ds) FROM t", True),
        ("select MAX(x.ds) m from d.t x", True),
        ("SELECT max(ds) FROM t WHERE i = 1", False),
        ("SELECT max(ds) FROM t WHERE ds < '5'", True),
        ("SELECT max(ds) FROM t x WHERE x.ds < t.ds", False),
        ("SELECT max(ds) FROM t GROUP BY i", False),
        ("SELECT max(ds) FROM t TABLESAMPLE (1 ROWS)", False),
        ("SELECT max(ds) FROM t LATERAL VIEW explode(array()) e AS x", False),
        ("SELECT max(s) FROM t", False),
        ("SELECT min(ds) FROM t", False),
    ],
)
def test_only_the_plain_largest_key_is_the_newest_partition(subquery: str, expected: bool) -> None:
    text = f"SELECT 1 FROM t WHERE (ds = ({subquery}))"
    pieces = [text[item.start : item.end] for item in rewrites.newest_by_subquery(query(text), TABLES)]
    assert pieces == [f"({subquery})"] * expected


@pytest.mark.parametrize(("test", "new"), [("=", "= '9'"), ("IN", "IN ('9')"), ("NOT IN", None)])
def test_the_newest_value_takes_the_place_of_its_subquery(test: str, new: str | None) -> None:
    text = f"SELECT 1 FROM t WHERE ds {test} (SELECT max(ds) FROM t)"
    flaws = [rules.newest_finding(item, "'9'") for item in rewrites.newest_by_subquery(query(text), TABLES)]
    assert [sql.edited(text, flaw.edits) for flaw in flaws] == ([f"SELECT 1 FROM t WHERE ds {new}"] if new else [])


def test_the_newest_of_all_is_not_put_in_for_the_newest_of_some() -> None:
    text = "SELECT 1 FROM t WHERE ds = (SELECT max(ds) FROM t WHERE ds < '5')"
    (newest,) = rewrites.newest_by_subquery(query(text), TABLES)
    assert not rules.newest_finding(newest, "'9'").edits


@pytest.mark.parametrize(
    ("kind", "values", "downwards"),
    [
        ("string", ("9", "10"), ["'9'", "'10'"]),
        ("int", ("9", "10"), ["10", "9"]),
        ("date", ("2026-01-02",), ["DATE '2026-01-02'"]),
        ("string", ("9", NULL_PARTITION), []),
        ("int", ("9", "x"), []),
        ("timestamp", ("2026-01-02 00%3A00%3A00",), []),
    ],
)
def test_keys_are_ordered_by_their_type(kind: str, values: tuple[str, ...], downwards: list[str]) -> None:
    table = replace(T, keys={"ds": kind}, partitions=tuple(f"ds={value}" for value in values))
    assert rewrites.values_downwards(Origin(table, "t", "ds")) == downwards


@pytest.mark.parametrize(
    ("text", "read"),
    [
        ("INSERT OVERWRITE TABLE x PARTITION (a='select') SELECT i FROM t", "SELECT i FROM t"),
        ("WITH w AS (SELECT 1) INSERT INTO x SELECT * FROM w", "WITH w AS (SELECT 1) SELECT * FROM w"),
        (
            "CREATE TABLE x STORED AS ORC AS WITH w AS (SELECT 1) SELECT * FROM w",
            "WITH w AS (SELECT 1) SELECT * FROM w",
        ),
        ("INSERT OVERWRITE DIRECTORY '/x' SELECT 1", "SELECT 1"),
        (
            "INSERT OVERWRITE DIRECTORY 'select' ROW FORMAT SERDE 's' WITH SERDEPROPERTIES ('a'='b') SELECT 1",
            "SELECT 1",
        ),
        ("CREATE TABLE x (i int) AS (SELECT 1)", "(SELECT 1)"),
        (
            "FROM t INSERT INTO x SELECT /*+ MAPJOIN(t) */ t.`from` GROUP BY 1",
            "SELECT /*+ MAPJOIN(t) */ t.`from` FROM t GROUP BY 1",
        ),
        ("DELETE FROM t WHERE i IN (SELECT 1)", "SELECT 1 FROM t WHERE i IN (SELECT 1)"),
        ("UPDATE t SET s = 'where' WHERE i = 1", "SELECT * FROM t WHERE i = 1"),
        (
            "MERGE INTO t USING u ON t.i = CASE WHEN u.a THEN 1 END WHEN MATCHED THEN DELETE",
            "SELECT * FROM t JOIN u ON t.i = CASE WHEN u.a THEN 1 END",
        ),
    ],
)
def test_hive_gets_only_the_part_that_reads(text: str, read: str) -> None:
    assert " ".join(query(text).text.split()) == read


@pytest.mark.parametrize(
    "text",
    [
        "WITH w AS (SELECT 1) DELETE FROM t",
        "ANALYZE SELECT * FROM t",
        "SELECT 1 INTO x FROM t",
        "SELECT 1; DROP TABLE t",
        "SELECT '${hiveconf:x}'",
        "SELECT 'open",
        "SELECT (((( FROM t INSERT INTO x SELECT 1",
        "DELETE FROM t; DROP TABLE t",
    ],
)
def test_anything_that_may_not_be_a_select_is_rejected(text: str) -> None:
    with pytest.raises(UsageError):
        query(text)


def test_a_script_chooses_its_database_and_harmless_settings() -> None:
    text = "USE Shop; SET hive.map.aggr=true;\nSET hive.exec.pre.hooks=Evil; SET hive.b=org.Evil;"
    text += "\n-- why; not\nSELECT ';'; DROP TABLE t"
    *_, select, drop = script.statements(text, database="d", name="f")
    assert (select.name, select.text, select.database) == ("f:4", "SELECT ';'", "shop")
    assert select.settings == {"hive.map.aggr": "true"}
    assert drop.name == "f:4#2"
    assert not reading.queries_of(drop)


def test_a_proof_is_restricted_to_some_partitions_wherever_the_table_appears() -> None:
    text = "SELECT * FROM t LEFT JOIN d.`t` x ON t.i = x.i WHERE t.s IN (SELECT s FROM t)"
    some = "(SELECT * FROM `d`.`t` WHERE (`ds`='1') OR (`ds`='it\\'s'))"
    assert sql.edited(text, prove.narrowing(query(text), TABLES)) == (
        f"SELECT * FROM {some} `t` LEFT JOIN {some} x ON t.i = x.i WHERE t.s IN (SELECT s FROM {some} `t`)"
    )


def test_code_of_its_own_is_seen() -> None:
    assert "transform" in sql.calls("FROM t MAP a USING 'rm -r x' AS b")
    assert {"reflect", "f"} <= sql.calls("SELECT `Reflect` /**/ ('a'), db.f(1)")
    assert sql.calls("SELECT `db.F`(1)") == {"f"}
    assert "transform" not in sql.calls("SELECT 'transform(' FROM a JOIN b USING (i)")


def test_results_are_compared_with_their_types_nulls_and_counts_in_any_order() -> None:
    assert prove.same_rows([(1, None), (0.1 + 0.2, "a")], [(0.3, "a"), (1, None)])
    for other in ([(None,)], [("1",)], [(1.0,)], [(True,)], [(1,), (1,)], []):
        assert prove.same_rows([(1,)], other) is False
    long = [(1,)] * (prove.MOST_ROWS + 1)
    assert prove.same_rows(long, long) is None


def test_a_value_cannot_leave_its_quotes() -> None:
    assert statements.literal("a'\\${x}") == r"'a\'\\\044{x}'"


U = replace(T, name="u", keys={"day": "date"}, partitions=("day=2026-01-01", "day=2026-01-02"))
JOINED = "SELECT t.i FROM t LEFT JOIN u ON t.i = u.i WHERE "


@pytest.mark.parametrize(
    ("condition", "added"),
    [
        ("(t.ds = '1' AND t.b < u.b) OR (u.b > 1 AND t.ds IN ('2', '3'))", "t.ds = '1' OR t.ds IN ('2', '3')"),
        ("day = DATE'2026-01-01' AND t.b = 1 OR day = '2026-01-02'", "day = DATE'2026-01-01' OR day = '2026-01-02'"),
        ("t.ds = '1' AND u.b = 1 AND t.ds IN ('1') OR t.ds = '2'", "t.ds = '1' AND t.ds IN ('1') OR t.ds = '2'"),
        pytest.param("(t.ds = '1' AND t.b < u.b) OR u.b > 1", None, id="one side has no key"),
        pytest.param("(t.ds = '1' AND u.b = 1) OR NOT (t.ds = '2' AND u.b = 2)", None, id="below a NOT"),
        pytest.param("(t.ds = '1' AND u.b = 1) OR (t.ds = '2' OR u.b = 2)", None, id="below another OR"),
        pytest.param("(t.ds = '1' AND u.b = 1) OR (t.ds = u.s AND u.b = 2)", None, id="a value of the other table"),
        pytest.param("(t.ds = 1 AND u.b = 1) OR (t.ds = 2 AND u.b = 2)", None, id="a number for a text"),
        pytest.param("(t.ds = '1' AND t.b = 1) OR (t.ds = '2' AND t.b = 2)", None, id="Hive sees that itself"),
    ],
)
def test_an_or_over_a_join_gets_what_all_its_sides_say_of_a_key(condition: str, added: str | None) -> None:
    text = f"{JOINED}t.i > 0 AND ({condition})"
    edits = [item.edit for item in rewrites.implied_keys(query(text), {**TABLES, "d.u": U})]
    assert sql.edited(text, edits) == (f"{JOINED}t.i > 0 AND (({condition}) AND ({added}))" if added else text)
