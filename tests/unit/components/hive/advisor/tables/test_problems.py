"""The problems of tables, and what only looks like one."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.hive.advisor.tables.extended import on_disk_in
from bdops.components.hive.advisor.tables.facts import Part, part_of
from bdops.components.hive.advisor.tables.notes import notes
from bdops.components.hive.advisor.tables.problems import (
    MIB,
    MOST_STATEMENTS,
    copy_notes,
    no_column_statistics,
    problems,
)
from tests.support.hive.tables import table

CASES = {
    "sound": (table(30), []),
    "no partition yet": (table(0), []),
    "small files": (table(files=200), ["SMALL_FILES"]),
    "many large files": (table(files=200, size_bytes=200 * 128 * MIB), []),
    "one small file in each partition": (table(500, size_bytes=MIB), []),
    "one small file in each bucket": (table(files=256, buckets=256), []),
    "deltas": (table(files=12, transactional=True), ["NOT_COMPACTED"]),
    "a few deltas of many buckets": (table(files=48, buckets=16, transactional=True), []),
    "text": (table(format="text"), ["TEXT_FORMAT"]),
    "never counted": (table(rows=None), ["NO_STATISTICS"]),
    "nothing told": (table(rows=None, files=None, size_bytes=None), ["NO_STATISTICS"]),
    "empty": (table(rows=None, files=0, size_bytes=0), []),
    "changed since": (table(accurate=False), ["STALE_STATISTICS"]),
    "grown behind Hive's back": (table(on_disk=(3, 600 * MIB)), ["STALE_STATISTICS"]),
    "old files wait for the cleaner": (table(on_disk=(3, 600 * MIB), transactional=True), []),
    "many partitions": (table(10_000), ["MANY_PARTITIONS"]),
    "Iceberg": (table(format="other", rows=None, files=900), []),
    "the most costly first": (
        table(format="text", files=200, rows=None),
        ["SMALL_FILES", "TEXT_FORMAT", "NO_STATISTICS"],
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_the_problems_of_a_table(case: str) -> None:
    given, rules = CASES[case]
    assert [problem.rule for problem in problems(given)] == rules


@pytest.mark.parametrize(("location", "copied"), [("hdfs://a/d/t", True), ("hdfs://a/d/", False), ("hdfs://a", False)])
def test_no_copy_is_put_into_the_directory_of_its_table(location: str, copied: bool) -> None:
    (problem,) = problems(replace(table(files=200), location=location, database_location="hdfs://a/d"))
    assert bool(problem.statements) == copied


def test_one_huge_partition_is_named() -> None:
    sound = table(5)
    huge = replace(sound.parts[0], name="ds=x", files=400, size_bytes=100_000 * MIB)
    (problem,) = problems(replace(sound, parts=(*sound.parts, huge)))
    assert (problem.rule, problem.what.split()[0], problem.gain) == ("SKEWED_PARTITION", "ds=x", "not measured")


def test_a_fix_covers_a_limited_number_of_partitions() -> None:
    (problem,) = problems(table(150, rows=None))
    assert len(problem.statements) == len(problem.parts) == MOST_STATEMENTS
    assert problem.statements[0] == "ANALYZE TABLE `d`.`t` PARTITION (`ds`='0') COMPUTE STATISTICS FOR COLUMNS"


def test_what_hive_does_not_know_is_not_zero() -> None:
    assert part_of("", {"numRows": "-1", "COLUMN_STATS_ACCURATE": "{"}) == Part()
    lines = "tableName:a_b totalNumberFiles:2 totalFileSize:7 tableName:axb totalNumberFiles:unknown totalFileSize:9"
    rows = [(line,) for line in lines.split()]
    assert (on_disk_in(rows, "a_b"), on_disk_in(rows, "axb"), on_disk_in(rows, "other")) == ((2, 7), None, None)


def test_two_copies_of_one_name_are_pointed_out() -> None:
    (text,) = problems(table(format="text"))
    managed = replace(text, statements=tuple(statement.replace("EXTERNAL ", "") for statement in text.statements))
    rewritten = replace(text, statements=("CREATE TABLE report AS SELECT * FROM t WHERE id = 7",))
    assert [len(list(copy_notes([text, other]))) for other in (managed, text, rewritten)] == [2, 1, 1]
    assert not any(copy_notes([rewritten]))


def test_directories_that_are_gone_share_one_note() -> None:
    (output,) = (note for note in notes(table(30, unreadable=True)) if "is gone" in note)
    assert "ds=1, ds=2" in output


def test_no_statistics_are_made_that_trino_fails_on() -> None:
    # https://github.com/trinodb/trino/issues/26214
    (problem,) = problems(replace(table(rows=None), columns={"id": "int", "at": "timestamp"}))
    assert problem.statements[0].endswith("FOR COLUMNS `id`")


@pytest.mark.parametrize(
    ("overrides", "is_found"),
    [({}, True), ({"rows": 1000}, False), ({"columns_counted": None}, False), ({"on_disk": (3, 600 * MIB)}, False)],
    ids=["never counted", "few rows", "not told", "stale rows get the same ANALYZE"],
)
def test_columns_without_statistics(overrides: dict[str, Any], is_found: bool) -> None:
    given = table(**{"rows": 100_000, "columns_counted": False, **overrides})
    assert bool([*no_column_statistics(given)]) is is_found


def test_the_columns_of_the_newest_partition_are_analyzed() -> None:
    (problem,) = no_column_statistics(table(365, columns_counted=False))
    assert ("ds=364" in problem.parts, len(problem.parts)) == (True, MOST_STATEMENTS)


def test_one_plain_partition_does_not_rule_out_gzip() -> None:
    text = table(3, format="text")
    (problem,) = problems(replace(text, parts=(*text.parts[:-1], replace(text.parts[-1], splittable=True))))
    assert "gzip" in problem.remedy
