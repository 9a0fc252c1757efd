"""The notes on what lies in a table's folder. The lines of `dfs` have the form that Hive 4.0.1 gave."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor.tables import deltas, folders, listing, statements
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from bdops.components.hive.advisor.tables.notes import notes
from tests.support.hive.listings import AT, BY_DAY, FLAT, folder


def test_a_listing_has_only_the_lines_of_its_own_directory() -> None:
    lines = (
        "Found 3 items",
        "drwxrwx---+  - etl Domain Users    0 2026-01-05 20:00 hdfs://ns1/wh/t/.hive-staging_1",
        "-rw-r--r--   3 etl hadoop      1558 2026-01-06 07:30 hdfs://ns1/wh/t/a b.gz",
        "-rw-r--r--   3 etl hadoop         1 2026-01-06 07:30 hdfs://ns1/wh/t2/other",
    )
    assert listing.entries_in([(line,) for line in lines], AT) == (
        Entry(name=".hive-staging_1", is_folder=True, changed="2026-01-05"),
        Entry(name="a b.gz", size_bytes=1558, changed="2026-01-06"),
    )


def test_writes_beyond_the_last_id_are_unknown() -> None:
    there = folder("base_-9223372036854775808/", "base_0000004_v0000900/", "delete_delta_0000005_0000006/")
    assert deltas.unknown_writes(FLAT, there, 6) is None
    assert "has delete_delta_0000005_0000006 in" in str(deltas.unknown_writes(FLAT, there, 5))


@pytest.mark.parametrize(("last", "before_4", "repairs"), [(0, False, True), (1, False, False), (0, True, False)])
def test_msck_takes_over_only_a_table_of_hive_4_without_writes(last: int, before_4: bool, repairs: bool) -> None:
    output = deltas.unknown_writes(replace(FLAT, before_4=before_4), folder("delta_0000002_0000002_0000/"), last)
    assert ("MSCK" in str(output)) == repairs


@pytest.mark.parametrize("name", ["base_0000005_v0000090/", "delta_0000001_0000005_v0000090/"])
def test_an_unknown_directory_that_has_older_rows_too_is_not_moved_away(name: str) -> None:
    assert "move them out" not in str(deltas.unknown_writes(FLAT, folder(name), 4))
    assert "move them out" in str(deltas.unknown_writes(FLAT, folder("delta_0000005_0000005_0000/"), 4))


@pytest.mark.parametrize(("files", "is_few"), [(70, True), (5000, False)])
def test_thousands_of_tiny_files_in_a_large_table_are_not_called_few(files: int, is_few: bool) -> None:
    large = Part(name="ds=1/h=0", files=9000, size_bytes=9000 << 28, rows=10**9, accurate=True)
    tiny = Part(name="ds=2/h=0", files=files, size_bytes=files << 10, rows=10**6, accurate=True)
    (output,) = (note for note in notes(replace(BY_DAY, parts=(large, tiny))) if "fewer tasks" in note)
    assert ("too few" in output) == is_few


def test_sizes_are_without_replicas() -> None:
    assert listing.bytes_in([(f"10  30  {AT}/_temporary",), (f"5  {AT}/_tmp.x",)], AT) == 15
    assert listing.bytes_in([], AT) is None


@pytest.mark.parametrize(
    "location", ["", "-R", "hdfs://a/b\nc", "hdfs://a/b' c", "hdfs://a/*", "hdfs://a/${x}", "hdfs://a/b\\c"]
)
def test_an_unsafe_location_is_not_passed_to_dfs(location: str) -> None:
    assert statements.list_folder(location) is None
    assert statements.measure(location, ["_temporary"]) is None


@pytest.mark.parametrize(
    ("table", "files", "words"),
    [
        # https://github.com/apache/spark/pull/15819
        (FLAT, folder("000000_0", ".hive-staging_1/"), "1 unfinished write"),
        # https://github.com/trinodb/trino/issues/6485
        (FLAT, folder("HIVE_UNION_SUBDIR_1/"), "A UNION ALL"),
        (FLAT, folder("a._COPYING_"), "files_being_written"),
        (FLAT, folder("a.gz", size_bytes=1 << 30), "unsplittable_file"),
        (replace(FLAT, format="parquet"), folder("a", size_bytes=0), "0 bytes"),
        (FLAT, folder("000000_0", "small.gz", "_SUCCESS", ".a.tmp", "_impala_insert_staging/"), None),
        (replace(FLAT, format="parquet"), folder("_SUCCESS", size_bytes=0), None),
        (replace(FLAT, transactional=True), folder("base_0000001/", "delta_0000002_0000002/"), None),
    ],
)
def test_the_files_of_a_table(table: Table, files: Folder, words: str | None) -> None:
    output = " ".join(folders.notes(table, None, files))
    assert words in output if words else not output


@pytest.mark.parametrize(
    ("top", "last_at", "words"),
    [
        (folder("ds=1/", "ds=2%3A0/", "_SUCCESS"), f"{AT}/ds=2%3A0/h=0", None),
        (folder("ds=1/", "ds=2%3A0/", "ds=3/"), f"{AT}/ds=2%3A0/h=0", "no query reads: ds=3"),
        (folder("ds=2%3A0/"), f"{AT}/ds=2%3A0/h=0", "PARTITION (`ds`='1', `h`='0')"),
        (folder("2026/"), f"{AT}/2026/01/02", None),
        (folder(), "s3a://elsewhere/2", None),
    ],
)
def test_the_directories_of_partitions(top: Folder, last_at: str, words: str | None) -> None:
    output = " ".join(folders.notes(BY_DAY, top, folder(at=last_at)))
    assert words in output if words else not output


def test_markers_of_a_transactional_table_are_not_old_files() -> None:
    part = Part(files=1, size_bytes=777, rows=8, accurate=True, on_disk=(2, 778))
    assert not list(notes(replace(FLAT, format="orc", transactional=True, parts=(part,))))


def test_very_many_empty_partitions_are_named() -> None:
    parts = [Part(name=f"ds={n}/h=0", files=0, size_bytes=0, rows=0, accurate=True) for n in range(1500)]
    parts[-1] = replace(parts[-1], on_disk=(0, 0))
    table = replace(BY_DAY, partitions=tuple(part.name for part in parts), parts=tuple(parts))
    assert "1,500 partitions of shop.t empty" in " ".join(notes(table))


def test_a_directory_may_have_a_blank_in_its_name() -> None:
    assert statements.measure("hdfs://a/b c", ["x", "y"]) == "dfs -du -s 'hdfs://a/b c/x' 'hdfs://a/b c/y'"
    assert listing.bytes_in([("4  12  hdfs://a/b c/x",)], "hdfs://a/b c") == 4


@pytest.mark.parametrize(("name", "is_enough"), [("delta_3_3_0/", True), ("delete_delta_3_3_0/", False)])
def test_loading_the_missing_rows_brings_no_delete_back(name: str, is_enough: bool) -> None:
    output = deltas.unknown_writes(replace(BY_DAY, transactional=True), folder(name), 2)
    assert output
    assert ("Load only the missing rows" in output) == is_enough
