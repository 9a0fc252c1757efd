"""The notes of `hive tables` on table definitions are true on a real Hive."""

from __future__ import annotations

import pytest

from bdops.components.hive.client.server import StatementFailed
from bdops.components.hive.lab import servers
from tests.conftest import Bdops
from tests.support.hive.lab.notes import table_notes
from tests.support.hive.lab.session import Owner, owner

__all__ = ["owner"]

pytestmark = pytest.mark.thorough

ORC = "org.apache.hadoop.hive.ql.io.orc.Orc"
SHOP = f"{servers.WAREHOUSE_URI}/external/shop.db"


def test_the_statement_for_a_wrong_serde_repairs_the_table(optional_bdops: Bdops, owner: Owner) -> None:
    name, formats = owner.own("misread"), f"INPUTFORMAT '{ORC}InputFormat' OUTPUTFORMAT '{ORC}OutputFormat'"
    owner.run(f"CREATE EXTERNAL TABLE {name} (id bigint) STORED AS {formats} LOCATION '{SHOP}/tiny'")
    with pytest.raises(StatementFailed, match="ClassCastException"):
        owner.run(text := f"SELECT id FROM {name} LIMIT 1")
    (note,) = table_notes(optional_bdops, name)
    owner.run(note.rpartition(": ")[2], text)
    assert table_notes(optional_bdops, name) == []


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ("SET FILEFORMAT ORC", "declared as text"),
        ("SET SERDEPROPERTIES ('field.delim'=',')", "older than the table's delimiter ','"),
        (f"SET LOCATION '{SHOP}/elsewhere'", "partition_outside_table"),
    ],
)
def test_an_alter_leaves_the_partitions_behind(optional_bdops: Bdops, owner: Owner, change: str, words: str) -> None:
    name = owner.own("altered")
    owner.run(f"CREATE EXTERNAL TABLE {name} (id int) PARTITIONED BY (d int)", f"INSERT INTO {name} VALUES (1, 1)")
    assert table_notes(optional_bdops, name) == []
    owner.run(f"ALTER TABLE {name} {change}")
    assert words in " ".join(table_notes(optional_bdops, name))


@pytest.mark.parametrize(
    ("stored", "change", "is_read"),
    [
        ("", "'serialization.format'='9'", False),
        (r"ROW FORMAT DELIMITED FIELDS TERMINATED BY '\t'", "'field.delim'='9'", True),
    ],
)
def test_a_delimiter_may_be_given_by_its_code(
    optional_bdops: Bdops, owner: Owner, stored: str, change: str, is_read: bool
) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('coded')} (id int, s string) PARTITIONED BY (d int) {stored}",
        "INSERT INTO coded PARTITION (d=1) VALUES (1, 'x')",
        f"ALTER TABLE coded SET SERDEPROPERTIES ({change})",
    )
    assert ("delimiter" in " ".join(table_notes(optional_bdops, "coded"))) != is_read
    assert (owner.measured("SELECT s FROM coded").rows == (("x",),)) == is_read


def test_a_drop_takes_the_rows_of_a_table_in_the_same_directory(optional_bdops: Bdops, owner: Owner) -> None:
    first, second = owner.own("shared_a"), owner.own("shared_b")
    owner.run(
        f"CREATE TABLE {first} AS SELECT 1 id", f"CREATE EXTERNAL TABLE {second} (id int) LOCATION '{SHOP}/{first}'"
    )
    (note,) = table_notes(optional_bdops, "shared_*")
    assert f"shop.{first} also has the files of shop.{second}" in note
    assert owner.server.execute(f"SELECT id FROM {second}").rows == ((1,),)
    owner.run(f"DROP TABLE {first}")
    assert owner.server.execute(f"SELECT id FROM {second}").rows == ()


def test_old_columns_are_found_between_repaired_partitions(optional_bdops: Bdops, owner: Owner) -> None:
    # https://twblogs.net/a/5cbeb9b1bd9eee3aed781f0e
    name = owner.own("widened")
    owner.run(
        f"CREATE EXTERNAL TABLE {name} (id int) PARTITIONED BY (d int)",
        f"ALTER TABLE {name} ADD PARTITION (d=2) PARTITION (d=3)",
        f"ALTER TABLE {name} ADD COLUMNS (code string)",
        f"ALTER TABLE {name} ADD PARTITION (d=1) PARTITION (d=4)",
    )
    (note,) = (note for note in table_notes(optional_bdops, name) if "other columns" in note)
    assert "d=2" in note
    assert "d=3" in note
