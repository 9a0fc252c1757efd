"""For tables that Spark 4.0.1 registers, bdops counts the files and suggests no Hive statement."""

from __future__ import annotations

import pytest

from bdops.components.hive.lab import warehouse
from tests.conftest import Bdops
from tests.support.hive.lab.session import Owner, owner

__all__ = ["owner"]

pytestmark = pytest.mark.thorough

SOURCES = "'spark.sql.sources"


@pytest.mark.parametrize(
    ("properties", "expected"),
    [
        (f"{SOURCES}.provider'='PARQUET'", [("SMALL_FILES", [])]),
        (f"{SOURCES}.provider'='parquet', {SOURCES}.schema.numBuckets'='200'", []),
        (f"{SOURCES}.provider'='hudi'", []),
    ],
)
def test_small_files_are_found(optional_bdops: Bdops, owner: Owner, properties: str, expected: list[object]) -> None:
    stored = f"PARTITIONED BY (ds string) STORED AS PARQUET TBLPROPERTIES ({properties})"
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('sparked')} (id int) {stored}",
        "INSERT INTO sparked PARTITION (ds='1') VALUES (1)",
    )
    [first] = warehouse.folder(owner.lab, "sparked").glob("ds=1/0*")
    for n in range(199):
        first.with_name(f"part-{n}.parquet").write_bytes(first.read_bytes())
    data = optional_bdops("hive", "tables", "shop.sparked", "--problems", "--sample", "-o", "json").json["data"]
    assert [(entry["rule"], entry["statements"]) for entry in data["problems"]] == expected
    assert not data["notes"]
    advice = optional_bdops("hive", "advise", "SELECT sum(id) FROM shop.sparked WHERE ds='1'").stdout
    assert ("repartition" in advice) is bool(expected)


def test_a_placeholder_is_named(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('sparked')} (col array<string>) STORED AS SEQUENCEFILE "
        f"LOCATION '{warehouse.folder(owner.lab, 'sparked')}/t-__PLACEHOLDER__' "
        f"TBLPROPERTIES ({SOURCES}.provider'='csv')"
    )
    assert "placeholder" in optional_bdops("hive", "tables", "shop.sparked", "--problems").stdout
