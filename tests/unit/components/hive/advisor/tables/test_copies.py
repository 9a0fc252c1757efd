"""The printed copies of tables with odd keys. tests/lab/hive/test_followed.py runs them."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor import hazards, plan_hazards, reading
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.plan import Plan, Scan
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables import (
    compaction,
    definition,
    folders,
    notes,
    overview,
    problems,
    shared_locations,
    statements,
)
from bdops.components.hive.advisor.tables.facts import NULL_PARTITION, Part, Storage, Table, free_suffix
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.paths import sharing

TABLE = Table(database="d", name="t", format="orc", columns={"id": "int"})


@pytest.mark.parametrize(("size", "is_misread"), [("5,2", True), ("18,10", True), ("19,2", False), ("8,0", False)])
def test_a_decimal_key_is_read_row_by_row(size: str, is_misread: bool) -> None:
    table = replace(TABLE, keys={"k": f"decimal({size})"})
    assert statements.ROW_BY_ROW in statements.copy(table)
    assert any("decimal key k" in note for note in definition.notes(table)) == is_misread
    (query,) = reading.queries_of(Statement(name="q", text="SELECT * FROM t", database="d"))
    seen = QueryContext(query=query, plan=Plan(), tables={"d.t": table})
    assert plan_hazards.are_possible(seen) == is_misread
    scans = [Scan(table="d.t", column_statistics=None, pruned_late=False, row_by_row=value) for value in (False, True)]
    assert not any(plan_hazards.rewrite_notes(seen, Plan(scans=(scans[0],), without_tasks=True)))
    assert [any(plan_hazards.rewrite_notes(seen, Plan(scans=(scan,)))) for scan in scans] == [is_misread, False]


@pytest.mark.parametrize(("kind", "is_lost"), [("boolean", True), ("varchar(25)", True), ("varchar(26)", False)])
def test_no_copy_makes_a_value_of_a_null_key(kind: str, is_lost: bool) -> None:
    table = replace(TABLE, keys={"k": kind, "ak": "int"}, partitions=(f"k=true/ak={NULL_PARTITION}",))
    assert statements.copy(table)
    table = replace(table, partitions=(f"k={NULL_PARTITION}/ak=1",))
    assert (not statements.copy(table)) == any("would keep" in note for note in definition.notes(table)) == is_lost


def test_a_key_that_becomes_a_column_moves() -> None:
    names = tuple(f"y={n}/d={NULL_PARTITION}" for n in range(problems.MANY_PARTITIONS))
    table = replace(TABLE, keys={"y": "int", "d": "string"}, partitions=names, parts=(Part(size_bytes=9),))
    (problem,) = problems.many_partitions(table)
    assert ("d comes before y" in problem.remedy, NULL_PARTITION in problem.remedy) == (True, True)


def test_a_column_without_a_type_gets_no_copy() -> None:
    table = replace(TABLE, format="avro", columns={"n": "void"}, parts=(Part(files=500, size_bytes=900),))
    (problem,) = problems.small_files(table)
    assert (problem.statements, "type void" in problem.remedy) == ((), True)
    assert list(problems.copy_notes([problem])) == [Note("manual_copy")]


@pytest.mark.parametrize(
    ("text", "kind", "is_misread"),
    [
        ("INSERT INTO u SELECT * FROM t", "map<string,int>", True),
        ("INSERT INTO u SELECT v[0] FROM t", "array<double>", True),
        ("INSERT INTO u SELECT count(*) FROM t", "array<double>", False),
        ("INSERT INTO u SELECT * FROM t", "map<int,string>", False),
        ("INSERT INTO u SELECT /* why */ 1 FROM t", "array<int>", False),
        ("INSERT INTO u SELECT /* why */ * FROM t", "array<int>", True),
        ("SELECT * FROM t", "array<int>", False),
    ],
)
def test_nulls_in_nested_parquet(text: str, kind: str, is_misread: bool) -> None:
    tables = {"d.t": replace(TABLE, format="parquet", columns={"v": kind})}
    plan = Plan(scans=(Scan(table="d.t", column_statistics=None, pruned_late=False),), without_tasks=True)
    for settings in ({}, {statements.VECTORIZED: "false"}):
        (query,) = reading.queries_of(Statement(name="q", text=text, database="d", settings=settings))
        assert any(plan_hazards.notes(QueryContext(query=query, plan=plan, tables=tables))) == (
            is_misread and not settings
        )


def test_parquet_partitions_of_another_kind_of_table_count_too() -> None:
    table = replace(TABLE, columns={"v": "array<int>"}, other_storage={"p=1": Storage(format="parquet")})
    (query,) = reading.queries_of(Statement(name="q", text="SELECT v FROM t", database="d"))
    assert plan_hazards.are_possible(QueryContext(query=query, plan=Plan(), tables={"d.t": table}))


def test_a_copy_that_a_note_advises_gets_its_warning() -> None:
    table = replace(TABLE, keys={"p": "string"}, partitions=("p=2026-1-1", "p=2026-01-02"))
    assert list(problems.copy_notes([], definition.notes(table))) == [Note("manual_copy")]
    shown = overview.note_lines(overview.Overview(notes=["a", "b", "c", Note("manual_copy")]), 1)
    assert shown == ["note: a", f"note: {Note('manual_copy')}", "and 2 more notes (--top)"]


@pytest.mark.parametrize(("kind", "own", "differ"), [("text", "|", True), ("text", ",", False), ("orc", "|", False)])
def test_no_rows_are_rewritten_where_two_delimiters_disagree(kind: str, own: str, differ: bool) -> None:
    table = replace(
        TABLE,
        format=kind,
        serde=definition.SERDES[kind],
        options={"field.delim": own},
        table_options={"field.delim": "44"},
    )
    assert (not statements.copy(table), any(definition.notes(table))) == (differ, differ)
    assert any(compaction.lost_rows(replace(table, insert_only=True), Part())) == differ


@pytest.mark.parametrize(("stored", "kind"), [("parquet", "array<string>"), ("text", "map<string,array<int>>")])
def test_hive_3_misreads_more_nested_types(stored: str, kind: str) -> None:
    (query,) = reading.queries_of(Statement(name="q", text="SELECT v FROM t", database="d"))
    for is_old in (True, False):
        table = replace(TABLE, format=stored, columns={"v": kind}, before_4=is_old)
        assert plan_hazards.are_possible(QueryContext(query=query, plan=Plan(), tables={"d.t": table})) == is_old


def test_the_fields_of_a_struct_are_quoted_whole() -> None:
    table = replace(TABLE, columns={"v": "struct<a b:decimal(9,2),$c:int>"}, keys={"p": "int"}, before_4=True)
    assert "struct<`a b`:decimal(9,2),`$c`:int>" in " ".join(statements.copy(table))


def test_a_union_gets_no_copy() -> None:
    assert not statements.copy(replace(TABLE, columns={"v": "uniontype<int,string>"}))


def test_a_remedy_names_the_unchecked_partitions() -> None:
    table = replace(TABLE, format="text", keys={"m": "int"}, partitions=("m=1",), parts=(Part(name="m=1"),))
    assert not statements.copy(replace(table, not_compared=True))
    assert "hive tables d.t --problems" in problems.with_reason("", replace(table, partitions=("m=1", "m=2")))
    table = replace(table, partly_compared=True)
    assert not problems.with_reason("", table)
    assert "own value for field.delim" in problems.with_reason("", replace(table, table_options={"field.delim": "\1"}))


def test_directories_are_shared_however_they_are_spelled() -> None:
    locations = {"a": "hdfs://n:8020/t/1", "b": "hdfs://n/t/1-x", "c": "hdfs://n/t/1/x/", "d": "hdfs://n/t/10"}
    assert sharing(locations) == ("a", "c")


def test_shared_partitions_get_no_compaction_and_no_rewrite() -> None:
    parts = tuple(Part(name=f"m={n}", files=50, size_bytes=900) for n in (1, 2, 3))
    table = replace(TABLE, transactional=True, keys={"m": "int"}, parts=parts, sharing=("m=1", "m=2"))
    assert [problem.parts for problem in problems.not_compacted(table)] == [("m=3",)]
    (query,) = reading.queries_of(Statement(name="q", text="SELECT * FROM t", database="d"))
    (why,) = hazards.rewrite_hazards(QueryContext(query=query, plan=Plan(), tables={"d.t": table}))
    assert "hive tables d.t --problems" in why, "only that knows the safe way for a transactional table"


def test_a_partition_is_compared_by_its_real_directory() -> None:
    locations = {"d.t": "/t", "d.t/m=1": "/t/old", "d.u/m=5": "/t/old", "d.u/m=6": "/t/m=1"}
    table = replace(TABLE, location="/t", moved={"m=1": "/t/old"})
    assert compaction.sharers(table, Part(name="m=1"), locations) == ["d.u/m=5"]


@pytest.mark.parametrize(("transactional", "text"), [(False, "are one partition"), (True, "can delete them unread")])
def test_where_msck_fails_or_does_harm(transactional: bool, text: str) -> None:
    table = replace(TABLE, transactional=transactional, keys={"m": "int"}, partitions=("m=1",))
    entries = tuple(Entry(name=name, is_folder=True, size_bytes=0, changed="") for name in ("m=1", "m=01"))
    assert text in " ".join(folders.notes(table, Folder(location="/t", entries=entries), None))


def test_a_drop_would_delete_the_partition_of_another_table() -> None:
    guest = replace(TABLE, location="/t", deletes=True, moved={"m=1": "/s", "m=2": "/t/old"})
    (note,) = shared_locations.shared_folders(
        (shared_locations.Home("d.s", "/s", deletes=True), *shared_locations.homes_of(guest))
    )
    assert "directory of d.s also has the files of d.t/m=1" in note


@pytest.mark.parametrize(
    ("major", "is_noted", "is_conditional"), [(2, False, False), (3, True, True), (4, True, False)]
)
def test_only_a_direct_insert_loses_the_writes_of_a_moved_partition(
    major: int, is_noted: bool, is_conditional: bool
) -> None:
    table = replace(TABLE, transactional=True, moved={"m=1": "/x"}, before_3=major < 3, before_4=major < 4)
    text = "".join(notes.notes(table))
    assert ("writes_to_moved_partition_lost" in text, "applies only if" in text) == (is_noted, is_conditional)
    assert any(compaction.lost_rows(table, Part(name="m=1"), minor=True)) == (major == 4)
    assert not any(compaction.lost_rows(replace(table, insert_only=True), Part(name="m=1")))


def test_a_copy_is_not_written_into_a_table_that_has_its_name() -> None:
    suffix = free_suffix("t", {"t_new", "t_new2", "other_new3"})
    table = replace(TABLE, keys={"k": "int"}, before_4=True, copy_suffix=suffix)
    *_, create, insert = copy = statements.copy(table)
    assert ("`t_new3` " in create, "`t_new3` " in insert, free_suffix("u", {"t_new"})) == (True, True, "_new")
    problem = problems.Problem(rule="SMALL_FILES", table="d.t", what="", remedy="", cost_bytes=0, statements=copy)
    other = replace(problem, statements=statements.copy(table, properties={"a": "b"}))
    assert "2 remedies create d.t_new3." in str(list(problems.copy_notes([problem, other])))
