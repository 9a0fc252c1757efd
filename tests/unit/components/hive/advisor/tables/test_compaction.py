"""No statement is printed that Hive is known to carry out wrongly. tests/lab/hive/test_losses.py has the servers."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor.script import statements
from bdops.components.hive.advisor.tables import compaction, deltas, folders, listing
from bdops.components.hive.advisor.tables.compaction import cut_columns, sharers
from bdops.components.hive.advisor.tables.facts import NULL_PARTITION, Part, Table
from bdops.components.hive.advisor.tables.notes import notes
from bdops.components.hive.advisor.tables.problems import no_statistics, not_compacted


def behind(kind: str, value: str) -> Table:
    part = Part(name=f"p={value}", files=50, size_bytes=5000)
    return Table(database="d", name="t", format="orc", transactional=True, keys={"p": kind}, parts=(part,))


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        ("date", NULL_PARTITION),
        ("varchar(5)", NULL_PARTITION),
        ("string", "a%5Cb"),
        ("int", "01"),
        ("binary", "a"),
        ("tinyint", "300"),
        ("varchar(3)", "abcde"),
    ],
)
def test_a_partition_that_hive_may_not_find_again_gets_a_warning_and_no_statement(kind: str, value: str) -> None:
    table = behind(kind, value)
    assert not any(not_compacted(table))
    assert next(notes(table)).startswith(f"[compaction_loses_rows] Do not compact d.t/p={value}")


@pytest.mark.parametrize(("kind", "value"), [("string", NULL_PARTITION), ("int", "10"), ("date", "2026-01-07")])
def test_another_partition_is_compacted_and_never_rebalanced(kind: str, value: str) -> None:
    (problem,) = not_compacted(behind(kind, value))
    assert "rebalance" not in problem.remedy


@pytest.mark.parametrize("transactional", [True, False])
def test_no_file_is_to_be_moved_into_a_transactional_partition(transactional: bool) -> None:
    table = replace(behind("int", "1"), transactional=transactional)
    top = listing.Folder(location="/t", entries=(listing.Entry(name="ids.orc", size_bytes=9),))
    (note,) = folders.notes(table, top, None)
    assert ("into the directory of its partition" in note) is not transactional


@pytest.mark.parametrize("not_compared", [True, False])
def test_a_partition_of_unknown_format_is_not_called_safe(not_compared: bool) -> None:
    table = replace(behind("int", "1"), insert_only=True, not_compared=not_compared)
    assert any(compaction.lost_rows(table, table.parts[0])) is not_compared


@pytest.mark.parametrize(("on_disk", "is_lost"), [((3, 900), True), ((0, 0), False)])
def test_an_empty_listing_of_a_directory_with_files_is_not_trusted(on_disk: tuple[int, int], is_lost: bool) -> None:
    assert listing.is_lost(listing.Folder(location="/t", entries=()), Part(on_disk=on_disk)) is is_lost


@pytest.mark.parametrize(
    ("own", "foreign"),
    [
        ("bucket_00000_0 bucket_00001 bucket_00001_flush_length _orc_acid_version _tmp.1/x", ""),
        ("000000_0 000001_0_copy_1", "ids.orc"),
        ("bucket_00000_0", "000000_0 more/000000_0 bucket_00000_0.bak"),
    ],
)
def test_the_foreign_files_of_a_delta(own: str, foreign: str) -> None:
    paths = [*(f"/t/delta_1_1/{name}" for name in f"{own} {foreign}".split()), "/other/t/delta_1_1/x"]
    rows = [(f"-rw-r--r--   3 hive hive 618 2026-01-28 14:55 hdfs://ns{path}",) for path in paths]
    below = listing.entries_in(rows, "hdfs://ns/t", recursive=True)
    assert deltas.strays_inside(below) == [f"delta_1_1/{name}" for name in foreign.split()]


@pytest.mark.parametrize("old_hash", [True, False])
def test_hive_2_buckets_are_not_rehashed(old_hash: bool) -> None:
    table = replace(behind("int", "1"), insert_only=True, bucket_columns=("id",), old_hash=old_hash)
    assert any(compaction.lost_rows(table, table.parts[0])) is old_hash


@pytest.mark.parametrize("kind", ["int", "string"])
def test_no_analyze_is_planned_that_hive_fails_at(kind: str) -> None:
    assert any(no_statistics(behind(kind, NULL_PARTITION))) is (kind == "string")


@pytest.mark.parametrize(("on_disk", "is_whole"), [((1, 9), True), ((2, 20), False), (None, False)])
def test_a_recursive_listing_must_have_all_bytes(on_disk: tuple[int, int] | None, is_whole: bool) -> None:
    delta = listing.Entry(name="delta_1_1", is_folder=True, size_bytes=4096)
    below = (delta, listing.Entry(name="delta_1_1/bucket_00000", size_bytes=9))
    assert listing.is_whole(below, listing.Folder(location="/t", entries=(delta,)), Part(on_disk=on_disk)) is is_whole


@pytest.mark.parametrize("write", ["TRUNCATE t", "DROP TABLE IF EXISTS `d`.`T`", "INSERT INTO -- x\nt SELECT * FROM u"])
def test_a_script_knows_what_it_has_changed(write: str) -> None:
    assert [statement.changed for statement in statements(f"{write}; SELECT 1", database="d", name="s")] == [
        set(),
        {"t"},
    ]


@pytest.mark.parametrize(
    ("old", "new", "is_cut"),
    [
        *(("int", "bigint", False), ("bigint", "int", True), ("date", "string", False), ("bigint", "float", True)),
        *(("string", "varchar(9)", True), ("char(3)", "varchar(3)", False), ("varchar(10)", "varchar(9)", True)),
        *(("int", new, False) for new in ("double", "decimal(12,2)", "varchar(11)")),
        *(("int", new, True) for new in ("float", "decimal(11,2)", "varchar(10)", "timestamp")),
        ("bigint", "double", True),
        *(("decimal(9,2)", f"decimal({new})", new != "10,3") for new in ("10,3", "9,3", "20,1")),
    ],
)
def test_a_column_is_cut_where_its_new_type_holds_less(old: str, new: str, is_cut: bool) -> None:
    altered = Table(database="d", name="t", format="orc", columns={"a": new}, other_columns={"p=1": {"a": old}})
    assert bool(cut_columns(altered, Part(name="p=1"))) == is_cut


def test_a_partition_in_the_directory_of_another_table_is_shared() -> None:
    moved = Table(database="d", name="t", format="orc", location="/w/t", moved={"p=1": "/w/u/p=1"})
    assert sharers(moved, Part(name="p=1"), {"d.t": "/w/t", "d.u": "/w/u", "d.v": "/w/u2"}) == ["d.u"]


def test_a_last_column_that_was_dropped_is_cut() -> None:
    had = {"p=1": {"a": "int", "b": "date"}}
    altered = Table(database="d", name="t", format="orc", columns={"a": "int"}, other_columns=had)
    assert cut_columns(altered, Part(name="p=1")) == ["b (date, now dropped)"]


def test_values_that_an_insert_only_table_would_change() -> None:
    orc = replace(behind("int", "1"), insert_only=True, columns={"m": "map<string,int>"})
    text, parquet = replace(orc, format="text"), replace(orc, format="parquet")
    changed = (parquet, replace(text, charset="GBK"), replace(text, serde="OpenCSVSerde"))
    kept = (orc, replace(text, charset="utf-8"), replace(parquet, columns={"id": "int"}))
    assert [any(compaction.lost_rows(item, item.parts[0])) for item in (*changed, *kept)] == [True] * 3 + [False] * 3
