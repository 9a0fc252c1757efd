"""One folder can have several addresses. tests/lab/hive/test_on_hdfs.py has the servers."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor.tables import compaction, folders, problems
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from bdops.components.hive.advisor.tables.shared_locations import Home, homes_of, shared_folders

PART = Part(name="p=1")


def at(location: str, moved: str = "") -> Table:
    own = {PART.name: moved} if moved else {}
    return Table(database="d", name="t", format="orc", transactional=True, location=location, moved=own)


@pytest.mark.parametrize(
    ("home", "other", "conditions"),
    [
        ("hdfs://nn/t", "hdfs://NN:8020/t/p=1", [False]),
        ("s3a://b/t", "s3://b/t/p=1", [False]),
        ("file:/t", "file:///t/p=1", [False]),
        ("hdfs://ns/t", "hdfs://nn:9000/t/p=1", [True]),
        ("hdfs://ns/t", "webhdfs://nn:9870/t/p=1", [True]),
        ("hdfs://ns/t", "hdfs://ns/T/p=1", []),
        ("hdfs://ns/t", "hdfs://ns/t/p=1/.snapshot/s", []),
        ("hdfs://ns/t", "file:/t/p=1", []),
        ("s3a://b/t", "s3a://c/t/p=1", []),
    ],
)
def test_a_directory_is_shared_surely_or_perhaps_or_not(home: str, other: str, conditions: list[bool]) -> None:
    notes = shared_folders([Home("d.t", home, deletes=True), Home("d.u", other, deletes=False)])
    for output in (notes, compaction.sharers(at(home), PART, {"d.u": other})):
        assert ["are one HDFS" in item for item in output] == conditions


def test_a_partition_shares_with_its_sibling_and_not_with_its_table() -> None:
    table = at("hdfs://ns/w/t", "hdfs://nn/w/t/p=1")
    locations = {"d.t": table.location, "d.t/p=1": table.moved["p=1"], "d.t/p=2": "hdfs://nn/w"}
    assert compaction.sharers(table, PART, locations) == ["d.t/p=2"]
    assert not any(shared_folders([Home("d.t", table.location, deletes=True), *homes_of(table)]))


@pytest.mark.parametrize(("moved", "may_be_sound"), [("hdfs://nn/t/p=1", True), ("hdfs://nn/t/old", False)])
def test_a_refusal_mentions_when_only_the_address_differs(moved: str, may_be_sound: bool) -> None:
    (why,) = compaction.unread_writes(at("hdfs://ns/t", moved), PART)
    assert ("no write is hidden" in why) == may_be_sound


@pytest.mark.parametrize(("below", "is_advised"), [("", True), ("/.snapshot/s", False)])
def test_analyze_cannot_write_in_a_snapshot(below: str, is_advised: bool) -> None:
    table = Table(database="d", name="t", format="orc", location=f"hdfs://ns/t{below}", parts=(Part(),))
    assert any(problems.no_statistics(table)) == is_advised


def test_only_reachable_partitions_are_fixed_and_no_copy_is_printed() -> None:
    parts = tuple(Part(name=f"p={p}", files=500, size_bytes=5000) for p in (1, 2))
    table = replace(at("hdfs://ns/t", "hdfs://old/t"), transactional=False, keys={"p": "int"}, parts=parts)
    ranked_problems = problems.problems(table.without(["hdfs://old"]))
    assert [(problem.rule, problem.parts, len(problem.statements)) for problem in ranked_problems] == [
        ("SMALL_FILES", (), 0),
        ("NO_STATISTICS", ("p=2",), 1),
    ]
    (left,) = problems.problems(table.without(["hdfs://ns"]))
    assert left.what.startswith("1,000 files")
    assert table.without(["hdfs://old"]).whole.whole.parts == parts


@pytest.mark.parametrize(("name", "may_drop"), [("p=2", True), ("p=02", False)])
def test_a_drop_goes_by_the_names_of_partitions_and_not_of_directories(name: str, may_drop: bool) -> None:
    table = replace(at("hdfs://ns/t"), keys={"p": "int"}, partitions=("p=1", name))
    top = Folder(location=table.location, entries=(Entry(name="p=02", is_folder=True, size_bytes=0, changed=""),))
    (note,) = folders.notes(folders.by_folders(table, {name: "p=02"}, {"p=02"}), top, None)
    assert ("or drop the partition" in note) == may_drop


def test_an_unreported_location_is_not_the_default_one() -> None:
    table = replace(at("hdfs://ns/t"), parts=(PART, Part(name="p=2")), unlocated=frozenset({"p=2"}))
    assert folders.placed(table) == {"p=1": "p=1"}


def test_many_partitions_on_the_directories_of_another_table_get_one_note() -> None:
    homes = [Home(f"d.{name}/p={p}", f"hdfs://ns/x/{p}", deletes=name == "t") for name in "tu" for p in range(9)]
    assert len(list(shared_folders(homes))) == 1


@pytest.mark.parametrize("guest", ["d.u", "d.u/p=2"])
@pytest.mark.parametrize("host_deletes", [False, True])
def test_each_table_that_can_delete_shared_files_is_named(guest: str, host_deletes: bool) -> None:
    (note,) = shared_folders([Home("d.t", "hdfs://ns/t", host_deletes), Home(guest, "hdfs://ns/t/p=1", deletes=True)])
    named = note.partition("OVERWRITE of")[2]
    assert ("d.t" in named, "d.u" in named) == (host_deletes, True)
