"""Advice in words is given only where it keeps the result."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor import keys, partitions, reading, results, rules
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.plan import Flow, Plan, Scan
from bdops.components.hive.advisor.sql import Origin, Statement
from bdops.components.hive.advisor.tables.facts import NULL_PARTITION, Part, Table

TABLE = Table(database="d", name="r", format="orc", columns={"id": "int"}, keys={"p": "string"}, partitions=("p=1",))
FLOW = Flow(
    source="a",
    target="b",
    kind="shuffle",
    tables=("d.r",),
    keys="",
    rows=9,
    size_bytes=9,
    counted=False,
    work="join",
    limit=None,
)


def shuffled(text: str) -> QueryContext:
    (query,) = reading.queries_of(Statement(name="q", text=text, database="d"))
    scan = Scan(table="d.r", column_statistics=False, pruned_late=False)
    return QueryContext(
        query=query, plan=Plan(scans=(scan,), flows=(FLOW,), joins=1, shuffle_joins=1), tables={"d.r": TABLE}
    )


@pytest.mark.parametrize(
    ("values", "text"),
    [
        (("9", "11", "0", NULL_PARTITION), "from p=0 to p=11"),
        (("10%3A00",), "have them: p=10:00,"),
        (("a%0D",), "have them: p=a%0D,"),
    ],
)
def test_partitions_are_shown_as_a_condition_needs_them(values: tuple[str, ...], text: str) -> None:
    table = replace(TABLE, partitions=tuple(f"p={value}" for value in values))
    assert text in partitions.why_none(table, [Scan(table="d.r", column_statistics=None, pruned_late=False)])
    assert partitions.why_none(table, []).startswith("[no_rows_needed]")


@pytest.mark.parametrize(("condition", "keeps"), [("r.p IS NOT NULL", False), ("nvl(r.p, 'a') = 'a'", True)])
def test_is_not_null_keeps_no_nulls(condition: str, keeps: bool) -> None:
    seen = shuffled(f"SELECT * FROM s LEFT JOIN r ON s.k = r.id WHERE {condition}")
    assert ("keeps NULLs" in str(partitions.why_all(seen.query, seen.tables, TABLE))) == keeps


@pytest.mark.parametrize(
    ("condition", "is_counted"),
    [("a.n > b.n", True), ("b.n = 7", True), ("a.n = b.n", False), ("a.n IN (b.n)", False), ("b.id > 0", False)],
)
def test_a_key_is_counted_if_all_its_rows_are_shuffled(condition: str, is_counted: bool) -> None:
    text = f"SELECT 1 FROM a JOIN b ON a.id = b.id WHERE {condition}"
    (query,) = reading.queries_of(Statement(name="q", text=text, database="d"))
    large = (Part(name="", files=1, size_bytes=2**30, rows=10**7, accurate=True),)
    table = Table(database="d", name="", format="orc", columns={"id": "int", "n": "int"}, parts=large)
    tables = {f"d.{name}": replace(table, name=name) for name in "ab"}
    scans = tuple(Scan(table=name, column_statistics=False, pruned_late=False) for name in tables)
    seen = QueryContext(query=query, plan=Plan(scans=scans, joins=1, shuffle_joins=1), tables=tables)
    assert any(key.table.name == "a" for key in keys.shuffled(seen)) is is_counted


@pytest.mark.parametrize("clause", ["ON a.p = b.p OR a.id = b.id", "WHERE a.p = b.p OR a.id = b.id"])
def test_the_remedy_of_a_cross_product_fits_its_condition(clause: str) -> None:
    assert "cannot join by an OR" in rules.key_for_join(shuffled(f"SELECT 1 FROM r a JOIN r b {clause}"))[0]


def test_a_count_of_no_rows_rules_nothing_out() -> None:
    assert "not ruled out" in keys.spread(keys.Key((Origin(TABLE, "r", "id"),)), 0, 0, 0)


def test_a_range_of_timestamps_has_no_sure_unit() -> None:
    seen = shuffled("SELECT count(*) OVER (ORDER BY id RANGE 60 PRECEDING) FROM r")
    timed = replace(seen, tables={"d.r": replace(TABLE, columns={"id": "timestamp"})})
    assert ["unix_timestamp" in " ".join(map(str, results.notes(item))) for item in (timed, seen)] == [True, False]


@pytest.mark.parametrize(("order", "words"), [("p DESC", "p >="), ("r.p, id", "p <="), ("id, p", None), ("s.p", None)])
def test_a_limit_needs_few_partitions_only_in_the_order_of_their_key(order: str, words: str | None) -> None:
    seen = shuffled(f"SELECT id FROM r ORDER BY {order} LIMIT 9")
    cause = partitions.why_all(seen.query, seen.tables, TABLE)
    assert cause and words in cause.remedy if words else not cause
