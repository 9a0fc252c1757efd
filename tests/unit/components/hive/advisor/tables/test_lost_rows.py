"""Tables whose files or definitions give wrong, missing or duplicate rows. Most cases come from public reports."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.hive.advisor import reading, script, writing
from bdops.components.hive.advisor.tables import deltas, files, folders, listing, overview
from bdops.components.hive.advisor.tables.catalog import with_parts
from bdops.components.hive.advisor.tables.definition import PLAIN_SERDE, rows_lost_in_blocks
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from bdops.components.hive.advisor.tables.notes import called_empty, notes
from bdops.components.hive.advisor.tables.problems import text_format
from bdops.components.hive.client.metastore import CallFailed, thrift_types
from tests.support.hive.listings import BY_DAY, FLAT, folder

KILLED, AGAIN = "1b6f0c3e-52aa-4d0e-8a41-6f1f3c9d7e01", "9c2d7a44-0e3b-4f6a-b7d2-51aa0c8e4f22"


@pytest.mark.parametrize(
    ("written", "is_noted"),
    [
        pytest.param([(0, KILLED, 9000), (0, AGAIN, 9000), (1, AGAIN, 9100)], True, id="left by the first run"),
        pytest.param([(0, KILLED, 9000), (0, AGAIN, 9050)], False, id="an append"),
        pytest.param([(0, AGAIN, 9000), (1, AGAIN, 9000)], False, id="two tasks of one job"),
    ],
)
def test_one_task_with_the_same_size_in_two_jobs(written: list[tuple[int, str, int]], is_noted: bool) -> None:
    entries = (Entry(name=f"part-{task:05}-{job}.c000.snappy.parquet", size_bytes=size) for task, job, size in written)
    folder = Folder(location="hdfs://ns1/wh/t", entries=tuple(entries))
    output = " ".join(files.notes(Table(database="d", name="t", format="parquet"), folder))
    assert ("duplicate_files" in output) == is_noted


@pytest.mark.parametrize(
    ("days", "is_reported"), [((28, 28, 10), True), ((28, 28, 27), False), ((10, 20, 28), False), ((28, 10, 28), False)]
)
def test_the_last_file_is_of_an_earlier_run(days: tuple[int, ...], is_reported: bool) -> None:
    entries = (
        Entry(name=f"part-{n:05}.parquet", size_bytes=900, changed=f"2026-05-{day}") for n, day in enumerate(days)
    )
    output = files.notes(Table(database="d", name="t", format="parquet"), Folder(location="/t", entries=tuple(entries)))
    assert ["part-00002.parquet" in note for note in output] == [True] * is_reported


@pytest.mark.parametrize(
    ("skips", "files", "mib", "is_reported"),
    [(True, 1, 78, True), (True, None, 78, True), (True, 1, 30, False), (True, 100, 78, False), (False, 1, 78, False)],
)
def test_a_header_costs_a_row_of_each_block(skips: bool, files: int | None, mib: int, is_reported: bool) -> None:
    # https://github.com/apache/hive/pull/2838
    parts = (Part(files=files, size_bytes=mib << 20),)
    table = Table(database="d", name="t", format="text", skips_lines=skips, parts=parts)
    assert ("header_skipped_in_each_block" in " ".join(rows_lost_in_blocks(table))) is is_reported


@pytest.mark.parametrize("refused", [True, False])
def test_a_file_count_names_what_it_excludes(refused: bool) -> None:
    # https://github.com/apache/spark/pull/15819
    summary = overview.Overview(unlisted=["shop.t"] if refused else [])
    for report in (overview.problems_report(summary, 10), overview.tables_report(summary)):
        assert (".hive-staging" in report.summary) == refused


@pytest.mark.parametrize(("on_disk", "is_reported"), [((2, 6), True), ((1, 2), False), (None, False)])
def test_an_overwrite_leaves_the_old_files_of_a_transactional_table(
    on_disk: tuple[int, int] | None, is_reported: bool
) -> None:
    # https://github.com/isar/hive/issues/272
    part = Part(files=1, size_bytes=2, rows=1, accurate=True, on_disk=on_disk)
    table = Table(database="shop", name="t", format="text", transactional=True, parts=(part,))
    assert ("INSERT OVERWRITE" in " ".join(notes(table))) == is_reported
    assert not list(notes(replace(table, transactional=False)))


def test_a_table_with_a_note_is_not_called_free_of_problems() -> None:
    report = overview.problems_report(overview.Overview(notes=["shop.t has partitions without a folder"]), 10)
    assert report.summary.startswith("1 note to read")
    assert "no problems" not in report.tables[0].empty


COLUMNS = {"id": "int", "a": "string", "b": "string"}


class Days:
    """A metastore with three partitions. Those in `old` have these columns, the others the table's."""

    def __init__(self, old: dict[str, dict[str, str]] | None) -> None:
        self.old = old

    def call(self, name: str, *args: Any) -> Any:
        thrift = thrift_types()
        if name == "get_partition_names":
            return ["dt=1", "dt=2", "dt=3"]
        if name == "get_partitions_with_specs":
            return thrift.GetPartitionsResponse([])
        if self.old is None:
            raise CallFailed("it is not allowed")
        columns = {
            part: [thrift.FieldSchema(*item) for item in self.old.get(part, COLUMNS).items()] for part in args[2]
        }
        return [thrift.Partition([part[3:]], thrift.StorageDescriptor(cols)) for part, cols in columns.items()]


def noted(old: dict[str, dict[str, str]] | None, kind: str = "text") -> str:
    table = Table(database="d", name="t", format=kind, columns=COLUMNS, keys={"dt": "string"})
    metastore: Any = Days(old)
    return "\n".join(notes(with_parts(metastore, table)))


@pytest.mark.parametrize("part", ["dt=1", "dt=3"])
def test_a_column_was_added_without_cascade(part: str) -> None:
    # https://blog.csdn.net/mbshqqb/article/details/70408186
    note = noted({part: {"id": "int", "a": "string"}})
    assert "CASCADE" in note
    assert f"ALTER TABLE `d`.`t` PARTITION (`dt`='{part[3:]}') ADD COLUMNS (`b` string)" in note


@pytest.mark.parametrize("old", [{**COLUMNS, "id": "string"}, {"id": "int", "b": "string"}, {**COLUMNS, "c": "int"}])
@pytest.mark.parametrize("kind", ["text", "orc"])
def test_other_changes_of_columns_get_no_statement(old: dict[str, str], kind: str) -> None:
    note = noted({"dt=1": old}, kind)
    assert "CASCADE" in note
    assert "ADD COLUMNS" not in note


def test_harmless_or_unreported_columns_get_no_note() -> None:
    assert noted({}) == noted(None) == noted({"dt=1": {}}) == noted({"dt=1": {"id": "int"}}, "orc") == ""


def warned(text: str, source: str = "orc", target: str | None = None, column: str = "string") -> str:
    [query] = reading.queries_of(script.statements(text, database="d", name="q")[0])
    read = Table(database="d", name="people", format=source, columns={"address": column})
    filled = Table(database="d", name="t", format=target, columns={"address": column}) if target else None
    return "\n".join(writing.split_rows(query, [read], filled))


def test_a_copy_as_text_splits_rows_at_line_breaks() -> None:
    # https://marcel.is/how-newline-can-ruin-your-hive/
    assert "line break" in warned("CREATE TABLE t AS SELECT address FROM people")
    assert "line break" in warned("CREATE EXTERNAL TABLE t STORED AS TEXTFILE AS SELECT * FROM people")
    assert "line break" in warned("INSERT INTO t SELECT address FROM people", "parquet", "text")


def test_other_copies_split_nothing() -> None:
    assert not warned("SELECT address FROM people")
    assert not warned("CREATE TABLE t STORED AS ORC AS SELECT address FROM people")
    assert not warned("INSERT INTO t SELECT address FROM people", target="orc")
    assert not warned("INSERT INTO t SELECT address FROM people", "text", "text")
    assert not warned("CREATE TABLE t AS SELECT address FROM people", column="int")


def test_a_load_loses_the_directory_of_a_partition() -> None:
    # https://wsa.jianshu.io/p/14ef2b09671f
    data = " ".join(folders.notes(BY_DAY, folder("ds=1/"), None))
    assert "partitions_without_directory" in data
    assert "DROP" not in data


@pytest.mark.parametrize(("size", "is_named"), [(0, True), (4, True), (400, False)])
def test_a_writer_leaves_only_the_start_of_a_parquet_file(size: int, is_named: bool) -> None:
    # https://github.com/apache/hudi/issues/4184
    data = " ".join(folders.notes(replace(FLAT, format="parquet"), None, folder("a.parquet", size_bytes=size)))
    assert ("a.parquet" in data) is is_named


def test_an_old_partition_keeps_the_old_type() -> None:
    # https://github.com/prestodb/presto/issues/15627
    table = Table(database="d", name="t", format="orc", columns={"a": "bigint"}, other_columns={"d=1": {"a": "int"}})
    assert "a is int there, and bigint in the table" in " ".join(notes(table))


@pytest.mark.parametrize(("on_disk", "is_reported"), [(None, True), ((0, 0), False)])
def test_a_table_that_is_called_empty_may_not_be(on_disk: tuple[int, int] | None, is_reported: bool) -> None:
    # https://github.com/alibaba/DataX/issues/723
    part = Part(files=0, size_bytes=0, rows=0, accurate=True, on_disk=on_disk)
    assert (
        "--files" in " ".join(called_empty(Table(database="d", name="t", format="text", parts=(part,))))
    ) is is_reported


@pytest.mark.parametrize(
    ("name", "is_reported"), [("datax__a1", True), ("000000_0_copy_1", False), ("_metadata", False)]
)
def test_a_file_that_was_put_into_a_transactional_table(name: str, is_reported: bool) -> None:
    table = Table(database="d", name="t", format="text", transactional=True)
    folder = listing.Folder(location="/t", entries=(listing.Entry(name=name, size_bytes=9),))
    assert any(folders.notes(table, None, folder)) is is_reported


@pytest.mark.parametrize(
    ("insert_only", "own", "strays"),
    [(True, "delta_1_1", ["000000_0"]), (False, "base_1_v2", ["000000_0"]), (False, "delete_delta_1_1", [])],
)
def test_which_files_a_compaction_would_lose(insert_only: bool, own: str, strays: list[str]) -> None:
    # https://51cto.com/article/708739.html
    table = Table(database="d", name="t", format="orc", transactional=True, insert_only=insert_only)
    entries = (listing.Entry(name=own, is_folder=True), listing.Entry(name="000000_0", size_bytes=9))
    assert deltas.stray_files(table, listing.Folder(location="/t", entries=entries)) == strays


def test_the_text_for_null_was_changed_under_old_rows() -> None:
    # https://blog.csdn.net/zreodown/article/details/15506631
    table = Table(database="d", name="t", format="text", serde=PLAIN_SERDE, options={"serialization.null.format": ""})
    assert "IS NULL does not find" in " ".join(notes(table))


@pytest.mark.parametrize("files", [3, 4, 5])
def test_fewer_or_more_files_than_buckets(files: int) -> None:
    # https://github.com/prestodb/presto/issues/10301, https://github.com/starburstdata/facebook-presto/issues/41
    table = Table(database="d", name="t", format="orc", buckets=4, bucket_columns=("id",))
    last = listing.Folder(
        location="/t", entries=tuple(listing.Entry(name=f"00000{n}_0", size_bytes=9) for n in range(files))
    )
    output = " ".join(folders.notes(table, None, last))
    assert ("fewer_files_than_buckets" in output, "can miss rows" in output) == (files < 4, files > 4)


def test_a_copy_of_text_keeps_its_split_rows() -> None:
    # https://github.com/alibaba/DataX/issues/776
    (problem,) = text_format(Table(database="d", name="t", format="text", parts=(Part(files=1, size_bytes=1 << 25),)))
    assert "line break" in problem.remedy
