"""What the first rows of a table show. tests/lab/hive/test_sample.py has real files."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.hive.advisor.tables import lines, sample
from bdops.components.hive.advisor.tables.definition import PLAIN_SERDE
from tests.support.hive.tables import table

TEXT = replace(table(3, format="text"), serde=PLAIN_SERDE, delimiter=",")


@pytest.mark.parametrize(
    ("kind", "rows", "is_asked"),
    [
        ("parquet", [(None, 1), ("a", 2)], True),
        ("orc", [(None, 1), ("a", 2)], False),  # read by position
        ("parquet", [(None, None), ("a", 2)], False),  # both were added later
        ("parquet", [(None, 1), ("a", 2), (None, 3)], False),
    ],
)
def test_a_renamed_column_of_parquet(kind: str, rows: list[tuple[Any, ...]], is_asked: bool) -> None:
    subject = table(1, format=kind)
    assert (
        "parquet_column_renamed" in " ".join(sample.notes(subject, subject.parts[0], ("name", "age"), rows))
    ) is is_asked


@pytest.mark.parametrize(
    ("rows", "words"),
    [
        ([], None),
        ([("secret", 1), ("secret", None)], None),
        ([("ORCA", 1)], None),
        ([("a", None), *[("b", 1)] * 9] * 3, None),
        ([("a", None), ("a", None), *[("b", 1)] * 9], "halves"),
        ([("name", 1)], None),
        ([("secret|1", None)], "with '|' in it"),
        ([('{"a":"secret","b":1}', None)], "like JSON"),
        ([("secret||1", None)], "MultiDelimitSerDe"),
        ([("secret,a,b;1", None)], "with ';' in it"),
        ([("[B@1b6d3586", 1), ("oracle.sql.CLOB@4554617c", 1)], "Java objects"),
        ([("first.Last@facade", 1)], None),
        ([("??", 1), ("???", 1)], "question marks"),
        ([("??", 1), ("??", 1), ("?", 1)], None),
        ([("secret", None)], "age read only as NULL"),
        ([("name", None), ("secret", 1)], "header_read_as_row"),
        ([("ORC\0secret", None)], "begins as ORC"),
    ],
)
def test_the_note_names_the_misfit_and_no_value(rows: list[tuple[Any, ...]], words: str | None) -> None:
    output = " ".join(sample.notes(TEXT, TEXT.parts[0], ("t.name", "t.age", "t.ds"), [(*row, "0") for row in rows]))
    assert words in output if words else not output
    assert "secret" not in output


def test_commas_in_a_struct_are_not_delimiters() -> None:
    nested = replace(TEXT, columns={"a": "struct<x:int,y:int>", "b": "string"})
    assert "field.delim" not in " ".join(sample.notes(nested, TEXT.parts[0], ("a", "b"), [('{"x":1,"y":2}', None)]))


@pytest.mark.parametrize(("first", "blamed"), [("a", True), ("a|true", False)])
def test_booleans_are_not_blamed_for_a_wrong_delimiter(first: str, blamed: bool) -> None:
    flags = replace(TEXT, columns={"x": "string", "y": "boolean"})
    assert ("boolean_spelling" in " ".join(sample.notes(flags, TEXT.parts[0], ("x", "y"), [(first, None)]))) == blamed


def test_only_the_ends_of_a_plain_table_are_read() -> None:
    assert [part.name for part in sample.parts_to_read(TEXT)] == ["ds=0", "ds=2"]
    assert not sample.parts_to_read(replace(TEXT, transactional=True))


@pytest.mark.parametrize(
    ("kind", "written", "value", "words"),
    [
        ("int", "12x", None, "read as NULL"),
        ("int", r"\N", None, ""),
        ("int", "", None, ""),
        ("int", "007", 7, ""),
        ("decimal(10,0)", "25.60", "26", "fraction"),
        ("date", "2026-01-31 10:00:00", "2026-01-31", "time of day"),
        ("double", "1.5000", 1.5, ""),
    ],
)
def test_a_line_is_compared_with_its_values(kind: str, written: str, value: Any, words: str) -> None:
    rows, offset = [], 0
    for text, shown in [(written, value), ("1", 1)] * 9:
        rows.append((offset, shown, "a partition"))
        offset += len(f"{text}\r\n")
    output = " ".join(lines.losses(replace(TEXT, columns={"a": kind}), TEXT.parts[0], rows))
    assert words in output if words else not output


@pytest.mark.parametrize("end", ["\n", "\r\n"])
@pytest.mark.parametrize(
    ("written", "value", "is_lost"),
    [
        (r"C:\tmp", "C:tmp", True),
        ('"é"', "é", False),
        (r'"a\,b"', "a,b", False),
        ('"5"" disk"', '5" disk', False),
        (r'"a\\b"', r"a\b", False),
    ],
)
def test_quoted_csv_loses_backslashes(written: str, value: str, is_lost: bool, end: str) -> None:
    table = replace(TEXT, columns={"a": "string"}, serde="org.apache.hadoop.hive.serde2.OpenCSVSerde")
    rows, offset = [], 0
    for text, shown in [(written, value), ("1", "1")] * 9:
        rows.append((offset, shown))
        offset += len(f"{text}{end}".encode())
    assert lines.are_plain(table, table.parts[0])
    assert any(lines.losses(table, table.parts[0], rows)) == is_lost


def test_two_files_of_quoted_csv_may_end_their_lines_differently() -> None:
    table = replace(TEXT, columns={"a": "string"}, serde="org.apache.hadoop.hive.serde2.OpenCSVSerde")
    assert not any(lines.losses(table, table.parts[0], [(n * size, "a") for size in (2, 3) for n in range(9)]))


def test_avro_is_known_where_the_delimiter_cuts_its_mark() -> None:
    (output,) = sample.notes(replace(TEXT, delimiter=""), TEXT.parts[0], ("a", "b"), [("Obj", "avro.schema\ufffd")])
    assert "begins as Avro" in output


@pytest.mark.parametrize(
    ("kind", "values", "is_padded"),
    [("string", ("a  ", "abc"), True), ("char(3)", ("a  ", "abc"), False), ("string", (" ", "y"), False)],
)
def test_padding_counts_outside_a_char(kind: str, values: tuple[str, ...], is_padded: bool) -> None:
    output = sample.notes(replace(TEXT, columns={"a": kind}), TEXT.parts[0], ("t.a",), [(value,) for value in values])
    assert ("rtrim" in " ".join(output)) == is_padded


@pytest.mark.parametrize("deletes", [False, True])
def test_a_new_table_for_quoted_csv_comes_with_the_way_to_keep_the_files(deletes: bool) -> None:
    table = replace(TEXT, columns={"a": "string"}, delimiter=",", external=True, deletes=deletes)
    (note,) = sample.notes(table, table.parts[0], ["a"], [('"x"',)])
    assert "with OpenCSVSerde on its directory" in note
    assert ("`external.table.purge` to false" in note) == deletes
