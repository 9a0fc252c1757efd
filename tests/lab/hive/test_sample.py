"""`hive tables --sample` on files that do not fit their table, and on some that do."""

from __future__ import annotations

import gzip

import pytest

from bdops.components.hive.lab import warehouse
from tests.conftest import Bdops
from tests.support.hive.lab.session import Owner, owner

__all__ = ["owner"]

pytestmark = pytest.mark.thorough

CSV = "ROW FORMAT DELIMITED FIELDS TERMINATED BY ','"
QUOTED = "ROW FORMAT SERDE 'org.apache.hadoop.hive.serde2.OpenCSVSerde'"


def noted(bdops: Bdops, pattern: str) -> str:
    data = bdops("hive", "tables", pattern, "--problems", "--sample", "-o", "json").json["data"]
    assert all("transactional" in why for why in data["not_sampled"].values())
    assert not (data["problems"] and "Hive cannot read" in " ".join(data["notes"]))
    return " ".join(note for note in data["notes"] if note.startswith(("in the first", "Hive cannot read")))


@pytest.mark.parametrize(
    ("stored", "content", "words", "remedy"),
    [
        ("", b"ann;1\n", "with ';' in it", "SERDEPROPERTIES ('field.delim'=';')"),
        (CSV, b"Name,age\nann,1\n", "a header", "TBLPROPERTIES ('skip.header.line.count'='1')"),
        (CSV, b"ann\xe9,1\n", "not UTF-8", "SERDEPROPERTIES ('serialization.encoding'='ISO-8859-1')"),
        (CSV, b'"ann, lee",1\n', "begin with a quote", None),
        (CSV, b"ann,1,Lisbon\nmaria da silva santos,22,Lisbon\n" * 9, "at least 7 bytes that no column shows", None),
        (CSV, b"null,1,Lisbon\n" * 9, "more_fields_than_columns", None),
        (CSV, b"a\1b,1\n" + b",1\n" * 20, "default_delimiter_in_values", None),
        (QUOTED, b'"C:\\tmp",1\nann,2\n' * 9, "drops backslashes", r"SERDEPROPERTIES ('escapeChar'='\002')"),
        (CSV, b"ann,one\n", "age read only as NULL", None),
        (CSV, gzip.compress(b"ann,1\n", mtime=0), "begins as gzip", None),
        ("STORED AS PARQUET", b"ann,1\n" * 9, "Hive cannot read", None),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_misfit_is_named(
    optional_bdops: Bdops, owner: Owner, stored: str, content: bytes, words: str, remedy: str | None
) -> None:
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('misfit')} (name string, age int) {stored}")
    (warehouse.folder(owner.lab, "misfit") / "rows").write_bytes(content)
    assert words in noted(optional_bdops, "shop.misfit")
    if remedy:
        owner.run(f"ALTER TABLE misfit SET {remedy}")
        assert not noted(optional_bdops, "shop.misfit")


@pytest.mark.parametrize("file", ["rows", "rows.gz"])
def test_padding_and_compression_are_not_extra_fields(optional_bdops: Bdops, owner: Owner, file: str) -> None:
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('misfit')} (name string, price double) {CSV}")
    content = "".join(f"Ærø 東京,{n}.5000\r\n" for n in range(500)).encode()
    (warehouse.folder(owner.lab, "misfit") / file).write_bytes(gzip.compress(content) if "." in file else content)
    assert not noted(optional_bdops, "shop.misfit")


@pytest.mark.parametrize("null", ["", r"\\N", "NOTHING"])
def test_what_hive_wrote_has_lost_nothing(optional_bdops: Bdops, owner: Owner, null: str) -> None:
    kinds = ("int", "decimal(10,0)", "decimal(12,4)", "double", "float", "char(12)", "boolean", "timestamp")
    values = ", ".join(f"if(id % 20 = {n}, NULL, cast(id / 7 AS {kind})) c{n}" for n, kind in enumerate(kinds))
    owner.run(
        "SET hive.strict.timestamp.conversion=false",
        f"CREATE EXTERNAL TABLE {owner.own('misfit')} {CSV} NULL DEFINED AS '{null}' STORED AS TEXTFILE "
        f"AS SELECT {values}, current_date c FROM orders WHERE id < 200",
    )
    assert not noted(optional_bdops, "shop.misfit")


def test_healthy_tables_get_no_note(optional_bdops: Bdops) -> None:
    assert not noted(optional_bdops, "shop")


def test_the_largest_number_is_the_last_partition_and_its_error_has_no_value(
    optional_bdops: Bdops, owner: Owner
) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('misfit')} (id int) PARTITIONED BY (k bigint) STORED AS JSONFILE",
        "ALTER TABLE misfit ADD PARTITION (k=1) PARTITION (k=9) PARTITION (k=12)",
    )
    assert not noted(optional_bdops, "shop.misfit")
    (warehouse.folder(owner.lab, "misfit") / "k=12" / "rows").write_text("hunter22,bob\n")
    output = noted(optional_bdops, "shop.misfit")
    assert ("cannot read shop.misfit k=12" in output, "hunter22" in output) == (True, False)


def test_a_table_that_is_not_read_is_named(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('misfit')} (id int) PARTITIONED BY (k boolean)",
        "ALTER TABLE misfit ADD PARTITION (k=false)",
    )
    assert "rows of shop.misfit were not read" in optional_bdops("hive", "tables", "shop.misfit", "--sample").stdout


def test_a_partition_with_a_blank_in_its_name_is_listed_and_read(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('misfit')} (id int) PARTITIONED BY (t timestamp)",
        "ALTER TABLE misfit ADD PARTITION (t='2026-01-31 10:00:00')",
    )
    (folder,) = warehouse.folder(owner.lab, "misfit").glob("t=*")
    (folder / "_temporary").mkdir()
    for name in ("rows", "_temporary/rows"):
        (folder / name).write_text("one\n")
    output = " ".join(optional_bdops("hive", "tables", "shop.misfit", "--problems", "--sample").stdout.split())
    assert ("id read only as NULL" in output, "1 unfinished write with" in output) == (True, True), output
