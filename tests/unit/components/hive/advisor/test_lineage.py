"""Columns are followed through subqueries, WITH and views. test_everyday_sql holds the same against a real Hive."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor import (
    hazards,
    hidden_nulls,
    lineage,
    optimizer,
    results,
    rewrites,
    sql,
    writing,
)
from bdops.components.hive.advisor.context import Issue
from bdops.components.hive.advisor.plan import Plan, Scan
from bdops.components.hive.advisor.tables.facts import NULL_PARTITION, Part, Table
from bdops.components.hive.advisor.tables.problems import Problem
from tests.support.hive.contexts import explained

FULL_JOINS = "SELECT 1 FROM t FULL JOIN v ON t.id = v.id FULL JOIN v w ON w.id = coalesce(t.id, v.id)"
ORPHANS = "SELECT t.id FROM t LEFT JOIN (SELECT * FROM v WHERE x = 'a') b ON b.x = t.code WHERE b.id IS NULL {}"
EXPLODED = "SELECT id, x FROM d.t LATERAL VIEW explode(array(1, 2)) e AS x"


@pytest.mark.parametrize(
    ("text", "columns"),
    [
        ("WITH w AS (SELECT id code, code id FROM t) SELECT id, code FROM w", ["code", "id"]),
        ("WITH t AS (SELECT 1.5 id) SELECT id FROM t", [None]),
        ("SELECT * FROM (SELECT id + 1 id, v.x FROM v) s", [None, "code"]),
        ("SELECT id FROM (SELECT id FROM t UNION ALL SELECT 1.5) s", [None]),
        ("SELECT id, code FROM t FULL JOIN unknown USING (id)", [None, "code"]),
        ("SELECT * FROM t LEFT SEMI JOIN v ON t.id = v.id", ["id", "code"]),
        ("SELECT * FROM t, unknown", []),
    ],
)
def test_a_column_has_an_origin_only_where_its_type_is_sure(text: str, columns: list[str | None]) -> None:
    seen = explained(text)
    *_, (_, outermost) = lineage.selects(seen.query, seen.tables)
    assert [item.origin and item.origin.column for _, item in outermost.result()] == columns


@pytest.mark.parametrize(
    ("text", "wrong", "right", "words"),
    [
        (EXPLODED + " WHERE x = {}", "id", "1", "HIVE-29084"),
        (EXPLODED.replace("VIEW", "VIEW {}") + " WHERE x = id", "", "OUTER", "HIVE-29084"),
        (f"SELECT 1 FROM ({EXPLODED} {{}}) s WHERE x = id", "", "LIMIT 9", "HIVE-29084"),
        (f"SELECT 1 FROM (SELECT 1 a, 2 b UNION ALL {EXPLODED}) s WHERE a = {{}}", "b", "1", "HIVE-29084"),
        ("SELECT sum(cast(x AS decimal({},12))) * -1 FROM v", "30", "26", "decimal_product_loses_scale"),
        ("SELECT concat(round(sum(id) / {}, 4) * 100, '%') FROM v", "count(*)", "3.0", "round_before_multiplication"),
        ("SELECT cast(100 * round(id / 3, 4) AS {}) FROM v", "string", "decimal(9,2)", "round_before_multiplication"),
        ("SELECT id FROM t WHERE code >= {} -- 2026-01-01", "2026-01-31", "'2026-01-31'", "unquoted_date"),
        ("SELECT id FROM t WHERE code >= {}", "2000/10/02", "2000/10/2", "unquoted_date"),
        ("SELECT cast(x AS decimal({},12)) * id FROM v", "38", "18", "keeps 6 of 12"),
        ("SELECT cast(cast(x AS decimal(38,12)) * id AS decimal(38,{})) FROM v", "12", "6", "keeps 6 of 12"),
        ("SELECT cast(sum(if(x = 'a', {}, 0)) AS decimal) FROM v", "1.5", "1", "decimal_without_size"),
        ("SELECT cast(x AS decimal(9,2)) / 12 * {} FROM v", "6", "100", "Multiply first"),
        ("SELECT cast(x AS {}) / 12 * id FROM v", "decimal(9,2)", "int", "Multiply first"),
        ("SELECT round(cast(x AS decimal(9,2)) / 12 * id, {}) FROM v", "8", "2", "Multiply first"),
        (
            "SELECT 1 FROM t FULL JOIN v ON t.id = v.id FULL JOIN v w ON w.id = {}",
            "t.id",
            "coalesce(t.id, v.id)",
            "Join by coalesce(t.id, v.id)",
        ),
        (
            "SELECT 1 FROM t {} JOIN v ON t.id = v.id FULL JOIN v w ON w.id = t.id",
            "FULL",
            "LEFT",
            "full_join_misses_key",
        ),
        ("SELECT {} / cast(x AS decimal(9,2)) * 86400 FROM v", "1.5", "id", "Multiply first"),
        ("SELECT cast(x AS decimal(9,2)) / {} * id FROM v", "3", "(0.5)", "Multiply first"),
        ("SELECT {}(cast(x AS decimal(9,2)) / 12 * 6) FROM v", "floor", "round", "Multiply first"),
        (FULL_JOINS + " FULL JOIN v z ON z.id = coalesce(t.id, v.id{})", "", ", w.id", "coalesce(t.id, v.id, w.id)"),
        (
            "SELECT 1 FROM t FULL JOIN v ON t.id = v.id FULL JOIN v w ON w.id = t.id {}",
            "",
            "WHERE t.id > 0",
            "full_join_misses_key",
        ),
        ("SELECT 1 FROM v WHERE x <> '' OR x IS {} NULL", "NOT", "", "or_with_not_null"),
        (
            "SELECT 1 FROM t LEFT JOIN v ON v.id = t.id AND {}.id > 7 WHERE v.id IS NULL",
            "t",
            "v",
            "anti_join_one_sided",
        ),
        (ORPHANS, "", "AND code = 'a'", "without a match"),
        ("SELECT id FROM t WHERE NOT EXISTS (SELECT 1 FROM v WHERE v.{} = 7 AND v.id = t.id)", "id", "x", "a match"),
        ("SELECT sum(id) OVER (ORDER BY {} RANGE 6 PRECEDING) FROM v", "x", "id", "range_frame_on_string"),
        ("SELECT sum(id) OVER (ORDER BY x RANGE {} PRECEDING) FROM v", "6", "UNBOUNDED", "range_frame_on_string"),
        (
            "SELECT sum(id) OVER (ORDER BY id {} BETWEEN 7 PRECEDING AND 1 PRECEDING) FROM t",
            "range",
            "ROWS",
            "A RANGE ends at",
        ),
        (
            "SELECT sum(id) OVER (ORDER BY id RANGE BETWEEN 1 {} AND 7 FOLLOWING) FROM t",
            "FOLLOWING",
            "PRECEDING",
            "starts at",
        ),
        ("SELECT to_date('20260131{}') FROM t", "12", "", "substr(..., 1, 8)"),
        ("SELECT 1 FROM t JOIN v ON t.id = v.{}", "x", "id", "join_as_doubles"),
        ("SELECT 1 FROM t LEFT {} JOIN v ON t.id = v.id AND t.code = 'a'", "", "SEMI", "keeps them"),
        ("SELECT id, count(*) FROM t WHERE id IN ({}) GROUP BY id WITH ROLLUP", "7", "7, 8", "totals"),
        ("SELECT id FROM t WHERE t.id = 7 GROUP BY id, code GROUPING SETS (id, ({}))", "code", "id, code", "totals"),
        ("SELECT id FROM t WHERE id = floor({}) GROUP BY id WITH ROLLUP", "7", "rand() * 9", "totals"),
        ("SELECT {} FROM t WHERE id = 7 GROUP BY cube(id)", "id", "if(grouping(id) = 1, NULL, id)", "totals"),
    ],
)
def test_a_note_comes_only_where_it_applies(text: str, wrong: str, right: str, words: str) -> None:
    output = [" ".join(map(str, results.notes(explained(text.format(form))))) for form in (wrong, right)]
    assert [words in form for form in output] == [True, False]


@pytest.mark.parametrize(
    ("view", "count"),
    [
        (f"SELECT 1 id, 2 x UNION ALL {EXPLODED}", 1),
        ("SELECT a.id, b.code x FROM d.t a JOIN d.t b ON a.id = b.code", 1),
        ("SELECT a.id, b.code x FROM d.t a LEFT JOIN d.t b ON a.id = b.id WHERE b.code = 'a'", 0),
    ],
)
def test_a_view_is_blamed_only_for_what_nobody_means(view: str, count: int) -> None:
    assert len(list(results.notes(explained("SELECT 1 FROM v WHERE id = x", view)))) == count


def test_a_condition_above_a_view_is_rewritten_only_if_it_reaches_the_files() -> None:
    seen = explained("SELECT x FROM v WHERE v.id + 1 = 8")
    (hidden,) = rewrites.hidden_filters(seen.query, seen.tables)
    filters = ("((id + 1L) = 8L)", "id is not null", "((paid + 1L) = 8L)")
    scans = [Scan(table="d.t", column_statistics=True, pruned_late=False, filter=form) for form in filters]
    assert (hidden.edit.text, [hidden.reaches([scan]) for scan in scans]) == ("v.id = 7", [True, False, False])


@pytest.mark.parametrize(
    ("text", "unsafe", "safe"),
    [
        ("SELECT id FROM t GROUP BY id {}", "WITH CUBE", ""),
        ("SELECT id FROM t WHERE {} (EXISTS (SELECT 1 FROM v))", "NOT", ""),
        ("SELECT 1 FROM (SELECT x FROM t LEFT JOIN v USING (id)) s WHERE {}", "x IS NULL", "x IS NOT NULL"),
        ("MERGE INTO t USING v ON t.id = v.id WHEN {}", "NOT MATCHED THEN INSERT VALUES (1, x)", "MATCHED THEN DELETE"),
        ("WITH a AS (SELECT id FROM {}), t AS (SELECT id FROM t) SELECT id FROM a", "t", "v"),
    ],
)
def test_no_rewrite_is_given_where_hive_could_change_the_rows(text: str, unsafe: str, safe: str) -> None:
    flaw = Issue(Problem(rule="HIDDEN_FILTER", table="d.t", what="", remedy="", cost_bytes=1), (sql.Edit(0, 0, ""),))
    left = [hazards.guarded(explained(text.format(form)), [flaw])[0] for form in (unsafe, safe)]
    assert [form.has_new_form for form in left] == [False, True]


def test_a_rewrite_does_not_run_into_the_next_word() -> None:
    seen = explained("SELECT 1 FROM t WHERE'7'=cast(id AS string)AND true")
    (hidden,) = rewrites.hidden_filters(seen.query, seen.tables)
    assert sql.edited(seen.query.text, [hidden.edit]) == "SELECT 1 FROM t WHERE id = 7 AND true"


def test_a_switch_that_may_keep_the_rows_right_stays_off() -> None:
    cases = ((EXPLODED, Plan()), ("SELECT 1 FROM t", Plan(anti_joins=True)), ("SELECT 1 FROM t", Plan()))
    assert [hazards.needs_off(explained(text), "hive.cbo.enable", plan) for text, plan in cases] == [True, True, False]


@pytest.mark.parametrize("is_view", [True, False])
def test_an_unparsed_query_is_checked_by_its_tokens(is_view: bool) -> None:
    def check(rest: str) -> tuple[bool, bool]:
        text = f"SELECT id, _UTF8 'cube' x FROM d.t {rest}"
        assert sql.tree_of(text) is None
        seen = explained("SELECT id FROM v", text) if is_view else explained(text)
        return any(hazards.rewrite_hazards(seen)), hazards.needs_off(seen, "hive.cbo.enable", Plan())

    rests = ("", "GROUP BY id WITH ROLLUP", "LATERAL VIEW explode(array(1)) e AS y")
    assert list(map(check, rests)) == [(False, False), (True, False), (False, True)]


def test_a_condition_on_the_left_of_an_anti_join_gets_one_note() -> None:
    seen = explained("SELECT 1 FROM t LEFT JOIN v ON v.id = t.id AND t.code = 'a' WHERE v.id IS NULL")
    (note,) = results.notes(seen)
    assert "can then lose rows" in str(note)


@pytest.mark.parametrize(
    ("text", "nullable", "never"),
    [
        ("SELECT n FROM (SELECT {}(id) n FROM t GROUP BY code) c", "sum", "count"),
        ("SELECT n FROM (SELECT * FROM t {} JOIN (SELECT count(*) n FROM t) c ON n = id) j", "LEFT", ""),
        ("SELECT sum(id) FROM t WHERE id IS NOT NULL {}", "", "GROUP BY code"),
        ("SELECT id FROM t WHERE id IS NOT NULL GROUP BY id {}", "WITH ROLLUP", ""),
        ("SELECT id FROM t WHERE id IS NOT NULL {} code = 'a'", "OR", "AND"),
        ("SELECT coalesce(id, {}) FROM t", "code", "-1"),
        ("SELECT n FROM (SELECT 1 n {}) u", "UNION ALL SELECT id FROM t", ""),
    ],
)
def test_expressions_that_are_never_null(text: str, nullable: str, never: str) -> None:
    both = (explained(text.format(form)) for form in (nullable, never))
    assert [len(lineage.nullable(form.query, form.tables, form.query.tree.expressions)) for form in both] == [1, 0]


def test_a_flag_with_three_values_has_one_for_no_match() -> None:
    text = "SELECT if(t.code <> v.x, 'changed', {}) FROM t LEFT JOIN v ON t.id = v.id".format
    both = (explained(text(form)) for form in ("'same'", "if(v.x = t.code, 'same', 'new')"))
    assert [any("unmatched_counts_as_equal" in str(note) for note in results.notes(form)) for form in both] == [
        True,
        False,
    ]


@pytest.mark.parametrize(
    ("text", "odd", "sound"),
    [
        ("coalesce(1 / {}, 0) FROM t", "id", "100"),
        ("coalesce({}) FROM t", "1 / id, 0", "id, 1 / id"),
        ("coalesce(1 / id, 0) FROM t WHERE {} > 0", "code", "id"),
        ("coalesce(sum(id) / count(*), 0) FROM t {}", "", "GROUP BY code"),
        ("id FROM t WHERE {} IS NOT NULL", "1 / id", "round(1 / id)"),
        ("coalesce(1 / id, 0) FROM t WHERE code = 'a' {} id > 1", "OR", "AND"),
        ("coalesce(1 / t.id, 0) FROM t WHERE {}", "id IS NOT NULL", "NOT abs(id) <=> 0"),
        ("if(id = 0, 0, {}, 0) FROM t", "1), coalesce(1 / id", "coalesce(1 / id, 0)), nvl(id"),
        ("coalesce(1 / n, 0) FROM (SELECT {} n FROM t) x", "id", "nullif(id, 0)"),
        ("coalesce(floor(code), 0) FROM (SELECT {} code FROM t) x", "code", "cast(code AS double)"),
        ("* FROM (WITH t AS (SELECT 1 / {} q FROM t) SELECT coalesce(q, 0) FROM t) x", "id", "2"),
        ("coalesce(1 {} id, 0) FROM t", "/", "DIV"),
        ("{}(1 / id, 0) FROM t", "COALESCE", "nvl"),
        ("coalesce(id / {}, 0) FROM t", "0.0", "1e1000000000000000000000"),
        ("id FROM t WHERE -{} IS NULL", "code", "id"),
        ("coalesce(q, 0) FROM t {} JOIN (SELECT 1 / id q FROM t) x ON true", "", "LEFT"),
        ("coalesce(q, 0) FROM (SELECT 1 / id q FROM t) x {} JOIN t ON true", "LEFT", "RIGHT"),
        ("coalesce(q, 0) FROM (SELECT * FROM t {} JOIN (SELECT 1 / id q FROM t) x ON true) y", "RIGHT", "FULL"),
        ("q FROM (SELECT 1 q UNION ALL SELECT 1 / {} FROM t) x WHERE isnull(q)", "id", "2"),
        ("coalesce(if({} > 0, 1 / id, 0), 0) FROM t", "code", "id"),
        ("coalesce(CASE {} WHEN 0 THEN 0 ELSE 1 / id END, 0) FROM t", "code", "id"),
        ("coalesce(if({} = 0, 0, if(code = '', 0, 1 / id)), 0) FROM t", "code", "id"),
        ("coalesce(1 / id {}, false) FROM t", "> 1", "IN (1, 2)"),
        ("coalesce(cast(1 / id AS {}), 0) FROM t", "double", "float"),
        ("coalesce(1 / (id + {}), 0) FROM t", "length(code)", "1"),
        ("coalesce(1 / (id * 100), 0) FROM t {}", "", "WHERE id > 0"),
        ("coalesce(1 / nvl(id, {}), 0) FROM t", "0", "1"),
        ("coalesce(CASE WHEN id IS NULL OR {} = 0 THEN NULL ELSE 1 / id END, 0) FROM t", "code", "id"),
        ("coalesce(1 / t.id, 0) FROM t JOIN v ON code = x AND {} > 0", "x", "t.id"),
        ("coalesce(1 / n, 0) FROM t LEFT JOIN (SELECT {} n FROM t) x ON true", "id", "nullif(id, 0)"),
        ("coalesce(1 / t.id, 0) FROM t {} JOIN v ON code = x AND t.id > 0", "LEFT", ""),
        ("if(code = 'a' {} id > 1, coalesce(1 / id, 0), 0) FROM t", "OR", "AND"),
        ("isnull(if(isnull(1 / {}), 1, NULL)) FROM t", "id", "2"),
    ],
)
def test_the_optimizer_stays_off_where_it_would_overlook_a_null(text: str, odd: str, sound: str) -> None:
    both = [explained(f"SELECT {text.format(form)}") for form in (odd, sound)]
    assert [any(hidden_nulls.notes(form)) for form in both] == [True, False]
    assert [hazards.needs_off(form, optimizer.CBO, Plan()) for form in both] == [True, False]


def test_a_division_in_a_view_is_named_as_the_views() -> None:
    (note,) = hidden_nulls.notes(explained("SELECT coalesce(x, 0) FROM v", view="SELECT id, 1 / id x FROM d.t"))
    assert "by nullif(id, 0) in the view" in note


@pytest.mark.parametrize(
    ("text", "odd", "sound"),
    [
        ("v b ON {} WHERE b.x IS NULL", "nvl(t.code, '') = nvl(b.x, '')", "t.code = lower(b.x)"),
        ("v b ON t.code {} b.x WHERE x IS NULL", "<=>", "="),
        ("v b USING (id) WHERE NOT isnotnull(b.{})", "x", "id"),
        ("v b ON t.id = b.id AND b.x IS {} NULL WHERE isnull(b.x)", "", "NOT"),
        ("(SELECT id, {} found FROM v) b ON t.id = b.id WHERE NOT (found IS NOT NULL)", "x", "1"),
        ("v b ON t.id = length({}) WHERE b.id IS NULL", "b.x", "b.id"),
    ],
)
def test_a_match_can_have_a_null_unless_its_on_rules_that_out(text: str, odd: str, sound: str) -> None:
    both = (explained(f"SELECT t.id FROM t LEFT JOIN {text.format(form)}") for form in (odd, sound))
    assert [any(hazards.lost_nulls(replace(form, plan=Plan(anti_joins=True)))) for form in both] == [True, False]


DAILY = Table(database="d", name="t", format="orc", columns={"id": "int", "tags": "array<int>"}, keys={"ds": "string"})


@pytest.mark.parametrize(
    ("rest", "words"),
    [
        ("PARTITION (ds='1') SELECT 1, array(1)", None),
        ("PARTITION (ds='1') SELECT 1, array(1), '1'", "has 3 columns, not the 2"),
        ("PARTITION (ds) SELECT 1, array(1)", "has 2 columns, not the 3"),
        ("PARTITION (ds='1') (id) SELECT 1", None),
        ("/* today's (all) */ PARTITION (/* day */ ds='1') SELECT 1, array(1)", None),
        ("PARTITION (ds='1') SELECT * FROM v", None),
        ("PARTITION (ds='1') SELECT 1, NULL", "a bare NULL does not fit tags"),
    ],
)
def test_an_insert_must_fit_its_table(rest: str, words: str | None) -> None:
    refused = writing.refusals(replace(explained(f"INSERT INTO t {rest}"), target=DAILY))
    assert [words and words in note for note in refused] == ([True] if words else [])


@pytest.mark.parametrize(
    ("condition", "day", "is_noted"),
    [("ds >= '2026'", NULL_PARTITION, True), ("ds >= '2026'", "2027", False), ("ds < '2026'", NULL_PARTITION, False)],
)
def test_the_partition_for_null_sorts_after_all_dates(condition: str, day: str, is_noted: bool) -> None:
    table = replace(DAILY, parts=(Part(name=f"ds={day}"),))
    seen = replace(explained(f"SELECT id FROM t WHERE {condition}"), tables={"d.t": table})
    assert any("for a NULL ds" in str(note) for note in results.notes(seen)) is is_noted
