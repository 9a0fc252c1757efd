"""Notes on how a table is declared. tests/lab/hive/test_definitions.py has them on a server."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor.tables.definition import PLAIN_SERDE, SERDES, notes
from bdops.components.hive.advisor.tables.facts import Storage
from bdops.components.hive.advisor.tables.shared_locations import Home, shared_folders
from tests.support.hive.tables import TEXT


@pytest.mark.parametrize(
    ("kind", "serde", "is_named"),
    [
        ("orc", PLAIN_SERDE, True),  # https://kpfans.com/article/MZv0NkyzWk.html
        ("text", SERDES["parquet"], True),
        ("parquet", "org.openx.data.jsonserde.JsonSerDe", True),
        ("text", "org.openx.data.jsonserde.JsonSerDe", False),
        ("orc", "com.example.OwnSerDe", False),
        ("sequence", PLAIN_SERDE, False),
    ],
)
def test_a_serde_of_another_format(kind: str, serde: str, is_named: bool) -> None:
    assert any(notes(replace(TEXT, format=kind, serde=serde))) is is_named


@pytest.mark.parametrize(("delimiter", "is_named"), [("||", True), ("§", True), ("\t", False), ("-2", False)])
def test_a_delimiter_of_several_bytes(delimiter: str, is_named: bool) -> None:
    assert any(notes(replace(TEXT, delimiter=delimiter))) is is_named


@pytest.mark.parametrize(
    ("kind", "values", "is_named"),
    [
        ("string", ("2026-01-07", "20260108"), True),
        ("string", ("2026-01-07", "2026-01-08%0D"), True),
        ("int", ("01", "1"), True),
        ("int", ("null",), True),
        ("int", ("01", "02", "10"), False),
        ("string", ("2026-01-07", "2026-01-08", "current"), False),
    ],
)
def test_values_that_a_condition_misses(kind: str, values: tuple[str, ...], is_named: bool) -> None:
    assert any(notes(replace(TEXT, keys={"k": kind}, partitions=tuple(f"k={value}" for value in values)))) is is_named


@pytest.mark.parametrize(("location", "words"), [("hdfs://old/t/k=1", "metatool"), ("hdfs://new:8020/u", "outside")])
def test_a_partition_that_stayed_behind(location: str, words: str) -> None:
    (note,) = notes(replace(TEXT, other_storage={"k=1": Storage(format="text", serde=PLAIN_SERDE, location=location)}))
    assert words in note


@pytest.mark.parametrize(
    ("other", "deletes", "is_named"),
    [("/w/a/", True, True), ("/w/a/k=1", True, True), ("/w/ab", True, False), ("/w/a", False, False)],
)
def test_a_drop_that_takes_the_files_of_another_table(other: str, deletes: bool, is_named: bool) -> None:
    assert any(shared_folders([Home("a", "hdfs://n/w/a", deletes), Home("b", f"hdfs://n{other}", False)])) is is_named
