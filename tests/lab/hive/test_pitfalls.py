"""Each pitfall note is true on a real Hive: its suggested form returns other rows, and gets no such note."""

from __future__ import annotations

from itertools import product

import pytest

from bdops.components.hive.advisor import decimals, lineage, reading
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.facts import Table
from tests.conftest import Bdops
from tests.support.hive.lab.session import Owner, owner

__all__ = ["owner"]

pytestmark = pytest.mark.thorough

WHOLE = "ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING"
AS_DAY = "from_unixtime(unix_timestamp(ds, 'yyyyMMdd'))"
OUTER = "a.id FROM pit a LEFT JOIN (SELECT id, n AS m FROM pit) b ON a.id = b.id - 1 "
NEXT = "(SELECT id + 1 AS id FROM pit)"
THREE = f"b.id, c.id FROM pit a FULL JOIN {NEXT} b ON a.id = b.id FULL JOIN {NEXT} c ON c.id = {{}}"
WEEK = "year({}), weekofyear(day) FROM (SELECT date_sub(ts, 5) AS day FROM pit) d"
PRODUCT = "cast(d AS decimal({0},2)) * cast(id AS decimal({0},2)) * cast(id / 3 AS decimal(20,14)) FROM pit"
WIDEST_FIRST = "cast(id / 3 AS decimal({0},8)) * cast(id / 7 AS decimal({0},3)) * cast(id AS decimal({0},3)) FROM pit"
FLAG = "a.id, {} FROM pit a LEFT JOIN pit b ON a.id = b.id - 1"
BY_0 = ("(id - 1)", "nullif(id - 1, 0)", "division_by_zero_not_null")
TWINS = "a.id FROM pit a JOIN pit b ON a.id = b.id WHERE a.ts = b.ts AND a.s = b.s AND a.n {} b.n"


@pytest.mark.parametrize(
    ("query", "wrong", "right", "words"),
    [
        ("id FROM pit WHERE s <> {}", "-1", "'-1'", "string_compared_with_number"),
        ("split(s, '{}')[0] FROM pit", "|", r"\\|", r"write '\\|'"),
        ("regexp_replace(s, '{}', '') FROM pit", r"\.", r"\\.", "regex_metacharacter"),
        ("id FROM pit WHERE s RLIKE '{}+'", r"\d", r"\\d", r"Write \\d"),
        ("last_value(id) OVER (ORDER BY id {}) FROM pit", "", WHOLE, "last_value_default_frame"),
        ("last_value(n{}) OVER (ORDER BY id DESC) FROM pit", "", ", true", "last_value_default_frame"),
        ("date_sub({}, 1) FROM pit", "ds", AS_DAY, "gives NULL for '20260105'"),
        ("datediff(ts, '{}') FROM pit", "2026/01/01", "2026-01-01", "needs yyyy-MM-dd"),
        (
            "id FROM pit WHERE ts {}",
            "BETWEEN '2026-01-01' AND '2026-01-05'",
            "< '2026-01-06'",
            "range_ends_at_midnight",
        ),
        ("cast(id / 4 AS decimal{}) FROM pit", "", "(18,4)", "decimal_without_size"),
        ("id FROM pit WHERE id NOT IN (5{})", ", NULL", "", "null_in_list"),
        ("id FROM pit WHERE id <> 1 {} id <> 2", "OR", "AND", "or_always_true"),
        ("id FROM pit WHERE s IS NOT NULL {} s <> '7'", "OR", "AND", "or_with_not_null"),
        ("cast(id / 3 AS decimal({},12)) * -1 FROM pit", "38", "30", "keeps 10 of 12"),
        ("round(cast(id / 3 AS decimal({},12)) * id, 12) FROM pit", "38", "27", "add up to 37"),
        (PRODUCT, "38", "8", "add up to 36"),
        ("round({} * 0.175, 2) FROM pit WHERE id = 2", "s", "cast(s AS decimal(9,2))", "string_arithmetic"),
        ("concat_ws('|', {}) FROM pit", "array(s, n)", "s, n", "as the text"),
        ("concat_ws('|', array('a', upper(n))) FROM pit {}", "", "WHERE n IS NOT NULL", "as the text"),
        ("{} FROM pit WHERE id = 2", "s * 0.5", "s * 2, if(s * 0.5 > 1, 1, 0)", "string_arithmetic"),
        (WIDEST_FIRST, "38", "9", "38 + 38 + 38 digits"),
        ("d {} FROM pit", "/ 12 * 6", "* 6 / 12", "Multiply first"),
        (THREE, "a.id", "coalesce(a.id, b.id)", "full_join_misses_key"),
        (WEEK, "day", "date_add(next_day(day, 'MO'), -4)", "year(date_add(next_day(day, 'MO'), -4))"),
        ("from_utc_timestamp(unix_timestamp(ts){}, 'EST') FROM pit", "", " * 1000", "seconds_as_milliseconds"),
        ("CASE {} NULL THEN 1 ELSE NULL END FROM pit", "n WHEN", "WHEN n IS", "never matches"),
        ("id FROM pit WHERE NOT (lower(n) {} lower('Y'))", "=", "<=>", "keeps it"),
        ("id FROM pit WHERE {}", "upper(n) <> 'Y'", "NOT (upper(n) <=> 'Y')", "keeps it"),
        ("id FROM pit WHERE n NOT LIKE 'y%' {}", "", "OR n IS NULL", "NOT LIKE drops"),
        ("s FROM pit WHERE {} >= 2", '"id"', "`id`", "quoted_column_is_string"),
        ("id FROM pit WHERE {} IS NULL", "'n'", "`n`", "quoted_column_is_string"),
        ("id FROM pit WHERE {}", "n <> 'y'", "NOT (n <=> 'y')", "keeps it"),
        (
            "id FROM (SELECT id, s AS t FROM (SELECT * FROM pit) a) b WHERE t <> {}",
            "-1",
            "'-1'",
            "string_compared_with_number",
        ),
        ("id FROM (SELECT * FROM pit) a WHERE ds <= '{}'", "2026-01-06", "20260106", "partition_date_format"),
        (OUTER + "{} m = 'x'", "WHERE", "AND", "is an inner join"),
        (OUTER + "{} a.s < upper(b.m)", "WHERE", "AND", "is an inner join"),
        (OUTER + "WHERE {} = 'x'", "trim(m)", "coalesce(m, 'x')", "is an inner join"),
        ("cast(d AS decimal({},1)) FROM pit", "3", "8", "values of 100 or more"),
        ("concat_ws(',', {}) FROM pit", "collect_list(s)", "sort_array(collect_list(struct(ts, s))).col2", "no order"),
        ("id FROM pit WHERE NOT (n LIKE 'y%' OR n LIKE 'z%') {}", "", "OR n IS NULL", "NOT LIKE drops"),
        ("{} FROM pit", "trunc(ts, 'WW')", "next_day(date_sub(ts, 7), 'MO')", "does not know 'WW'"),
        ("trunc(ts, '{}') FROM pit", "yyyy", "YYYY", "trunc_unknown_unit"),
        ("next_day(ts, '{}') FROM pit", "1", "mon", "gives NULL"),
        ("parse_url(concat('http://', s), '{}') FROM pit", "host", "HOST", "parse_url_unknown_part"),
        ("date_format(ts, '{}') FROM pit", "%Y-%m-%d", "yyyy-MM-dd", "% codes"),
        ("from_utc_timestamp(ts, '{}') FROM pit", "UTC+8", "GMT+8", "Write 'GMT+8'"),
        ("to_utc_timestamp(ts, '{}') FROM pit", "-05:00", "GMT-05:00", "Write 'GMT-05:00'"),
        ("from_utc_timestamp(ts, 'Asia/{}') FROM pit", "Beijing", "Shanghai", "zone_unknown"),
        ("id FROM pit WHERE st_contains(st_polygon(0,0, 0,4, {}), st_point(id, 3.5))", "4,0, 4,4", "4,4, 4,0", "cross"),
        ("coalesce(d / {} * 100, 0) FROM pit", "(id - 1)", "nullif(id - 1, 0)", "nullif(id - 1, 0)"),
        ("{}(d / (id - 1), 0) FROM pit", "coalesce", "nvl", "division_by_zero_not_null"),
        (
            "id FROM (SELECT id, 1 / {} r FROM pit) x WHERE r IS NULL",
            "(d - 1)",
            "nullif(d - 1, 0)",
            "division_by_zero_not_null",
        ),
        ("coalesce(r, 0) FROM pit p JOIN (SELECT id, 1 / {} r FROM pit) x USING (id)", *BY_0),
        ("coalesce(if(s <> '', 1 / {}, 0), 0) FROM pit", *BY_0),
        ("substr(ds, 2, {}) FROM pit", "-1", "length(ds) - 2", "substr_negative_length"),
        ("coalesce(1 / {} > 0, false) FROM pit", *BY_0),
        ("coalesce(cast(1 / {} AS double), 0) FROM pit", *BY_0),
        (
            "coalesce(sum(d) / {}, 0) FROM pit GROUP BY id",
            "count(n)",
            "nullif(count(n), 0)",
            "division_by_zero_not_null",
        ),
        ("id FROM pit WHERE -{} IS NULL", "s", "cast(s AS double)", "non_numeric_string_not_null"),
        ("coalesce(floor({}), 0) FROM pit", "s", "cast(s AS double)", "non_numeric_string_not_null"),
        (FLAG, "if(a.s <> b.s, 1, 0)", "if(NOT (a.s <=> b.s), 1, 0)", "unmatched_counts_as_equal"),
        (
            FLAG,
            "CASE WHEN a.s != b.s THEN 1 END",
            "CASE WHEN b.id IS NULL THEN 2 WHEN a.s != b.s THEN 1 END",
            "unmatched_counts_as_equal",
        ),
        ("""get_json_object('{{"@t": 1, "t": 2}}', {}) FROM pit""", "'$.@t'", "'$.t'", "json_path_misread"),
        ("""get_json_object('{{"a b": [1]}}', {}) FROM pit""", """'$["a b"]'""", "'$.a b[0]'", "json_path_misread"),
        (TWINS, "=", "<=>", "two NULLs"),
        ("count({}", "DISTINCT id, n) FROM pit", "*) FROM (SELECT DISTINCT id, n FROM pit) d", "either is NULL"),
    ],
)
def test_a_note_is_true(optional_bdops: Bdops, owner: Owner, query: str, wrong: str, right: str, words: str) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('pit')} (id int, s string, ts timestamp, n string, d decimal(9,2)) "
        "PARTITIONED BY (ds string)",
        "INSERT INTO pit PARTITION (ds='20260105') "
        "VALUES (1, 'ab|c.e', '2026-01-05 10:00:00', NULL, 100), (2, '7', '2026-01-04 10:00:00', 'x', 1)",
    )
    both = [f"SELECT {query.format(form)}" for form in (wrong, right)]
    assert len({frozenset(owner.measured(form).rows) for form in both}) == 2
    output = (optional_bdops("hive", "advise", form, "--database", "shop").stdout for form in both)
    assert [words in form for form in output] == [True, False]


@pytest.mark.parametrize(("value", "rows"), [("length({})", (1, 3)), ("concat({}, '|')", ("A|", "A  |"))])
def test_a_char_loses_its_blanks(optional_bdops: Bdops, owner: Owner, value: str, rows: tuple[object, ...]) -> None:
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('pit')} (c char(3))", "INSERT INTO pit VALUES ('A ')")
    both = [f"SELECT {value.format(form)} FROM pit" for form in ("c", "rpad(c, 3, ' ')")]
    assert tuple(owner.measured(form).rows[0][0] for form in both) == rows
    output = (optional_bdops("hive", "advise", form, "--database", "shop").stdout for form in both)
    assert ["rpad(c, 3, ' ')" in form for form in output] == [True, False]


def test_the_size_of_a_computed_decimal_is_hives(owner: Owner) -> None:
    columns = {"i": "int", "b": "bigint", "s": "decimal(7,2)", "m": "decimal(18,8)", "l": "decimal(38,10)"}
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('pit')} ({', '.join(map(' '.join, columns.items()))})",
    )
    values = (*columns, "100", "-1", "1.10", "0.05", "(1 - s)", "coalesce(s, 0)", "nvl(l, 0)", "(m * m)")
    terms = (f"{a} {sign} {b} c{n}" for n, (a, sign, b) in enumerate(product("sml", "*+", values)))
    text = f"SELECT {', '.join(terms)} FROM pit"
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('pit_new')} AS {text}")
    (query,) = reading.queries_of(Statement(name="q", text=text, database="shop"))
    tables = {"shop.pit": Table(database="shop", name="pit", format="text", columns=columns)}
    ((_, select),) = lineage.selects(query, tables)
    described = zip(select.tree.expressions, owner.server.execute("DESCRIBE pit_new").rows, strict=True)
    sizes = (
        (item.sql(), row[1], f"decimal{decimals.size(select, item.this)}".replace(" ", "")) for item, row in described
    )
    assert not [size for size in sizes if size[1] != size[2]]


@pytest.mark.parametrize(("key", "rows"), [("t.b = s.b", 2), ("coalesce(t.b, -1) = coalesce(s.b, -1)", 1)])
def test_a_merge_inserts_a_null_key_again(optional_bdops: Bdops, owner: Owner, key: str, rows: int) -> None:
    merge = f"MERGE INTO pit_new t USING pit s ON t.a = s.a AND {key} WHEN NOT MATCHED THEN INSERT VALUES (s.a, s.b)"
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('pit')} AS SELECT 1 a, cast(NULL AS int) b",
        f"CREATE TABLE {owner.own('pit_new')} (a int, b int) STORED AS ORC TBLPROPERTIES ('transactional'='true')",
        *[merge] * 2,
    )
    assert len(owner.measured("SELECT * FROM pit_new").rows) == rows
    assert ("merge_reinserts_null_keys" in optional_bdops("hive", "advise", merge, "--database", "shop").stdout) == (
        rows == 2
    )


@pytest.mark.parametrize("value", ["{} / 10", "sum({})", "avg({})"])
def test_a_float_shows_its_error(optional_bdops: Bdops, owner: Owner, value: str) -> None:
    owner.run(f"CREATE TABLE {owner.own('pit')} STORED AS ORC AS SELECT cast(128.2 AS float) AS w")
    for column in ("w", "cast(w AS decimal(9,1))"):
        query = f"SELECT {value.format(column)} FROM pit"
        assert ("1999" in str(owner.server.execute(query).rows)) is (column == "w")
        assert ("is a FLOAT" in optional_bdops("hive", "advise", query, "--database", "shop").stdout) is (column == "w")


def test_cents_of_a_text_lose_one(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(f"CREATE TABLE {owner.own('pit')} STORED AS ORC AS SELECT '19.99' AS price")
    for price, cents in (("price", 1998), ("cast(price AS decimal(9,2))", 1999)):
        query = f"SELECT cast({price} * 100 AS int) FROM pit"
        assert owner.server.execute(query).rows == ((cents,),)
        assert ("string_arithmetic" in optional_bdops("hive", "advise", query, "--database", "shop").stdout) is (
            cents == 1998
        )
