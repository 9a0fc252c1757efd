"""Following the advice of `hive tables` literally keeps the rows of unusual tables."""

from __future__ import annotations

import json
import shutil
from dataclasses import replace
from typing import Any

import pytest

from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.prove import restrict_to
from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.lab import warehouse
from bdops.components.hive.lab.servers import WAREHOUSE_URI
from tests.conftest import Bdops
from tests.support.hive.lab.acid import fetched
from tests.support.hive.lab.session import Owner, owner, real
from tests.support.hive.lab.table_cases import made, test_a_shared_directory_is_seen_in_any_partition
from tests.support.hive.recorded import printed

__all__ = ["owner", "real", "test_a_shared_directory_is_seen_in_any_partition"]

pytestmark = pytest.mark.thorough

ODD = f"{WAREHOUSE_URI}/external/shop.db/odd"
PURGE = "TBLPROPERTIES ('external.table.purge'='true')"


def table_report(bdops: Bdops) -> dict[str, Any]:
    return bdops("hive", "tables", "shop.odd", "--problems", "--files", "-o", "json").json["data"]


def ids(owner: Owner, table: str = "odd") -> list[int]:
    return sorted((row[0] for row in owner.measured(f"SELECT id FROM {table}").rows), key=str)


def test_a_number_in_two_spellings_is_copied_and_not_dropped(optional_bdops: Bdops, owner: Owner) -> None:
    made(owner, "(id int) PARTITIONED BY (m int)", "m=01", "m=1")
    assert "are one partition to Hive" in " ".join(table_report(optional_bdops)["notes"])
    owner.run("SET hive.typecheck.on.insert=false", "ALTER TABLE odd ADD PARTITION (m='01') PARTITION (m='1')")
    owner.run("SET hive.typecheck.on.insert=true", f"CREATE TABLE {owner.own('odd_new')} AS SELECT * FROM odd")
    assert "Do not drop" in " ".join(table_report(optional_bdops)["notes"])
    assert ids(owner, "odd_new") == [0, 1]
    owner.run("ALTER TABLE odd DROP PARTITION (m='01')")
    assert ids(owner) == [0], "Hive has dropped the other one"


def test_a_partition_of_another_format_is_not_overwritten(optional_bdops: Bdops, owner: Owner) -> None:
    made(owner, "(id int) PARTITIONED BY (m int)", "m=1")
    owner.run("MSCK REPAIR TABLE odd", "ALTER TABLE odd SET FILEFORMAT ORC")
    owner.run("INSERT OVERWRITE TABLE odd PARTITION (m) SELECT * FROM odd")
    assert ids(owner) != [0], "Hive reads ORC as text"
    (note,) = (note for note in table_report(optional_bdops)["notes"] if "declared as text" in note)
    assert "Do not overwrite" in note
    owner.run(note.rpartition(": ")[2])
    assert ids(owner) == [0]


@pytest.mark.parametrize("delimiter", ["\t", "\1", ";", "'"])
def test_a_partition_gets_the_delimiter_of_its_table(optional_bdops: Bdops, owner: Owner, delimiter: str) -> None:
    made(owner, "(id int, s string) PARTITIONED BY (m int) ROW FORMAT DELIMITED FIELDS TERMINATED BY '|'", "m=1")
    (warehouse.folder(owner.lab, "odd") / "m=1" / "rows").write_text(f"7{delimiter}a\n")
    owner.run("MSCK REPAIR TABLE odd", f"ALTER TABLE odd SET SERDEPROPERTIES ('field.delim'='\\{ord(delimiter):03o}')")
    owner.run("ANALYZE TABLE odd COMPUTE STATISTICS")
    from_cron = ("hive", "tables", "shop.odd", "--problems", "--detailed-exitcode")
    assert (fetched(owner, "odd"), optional_bdops(*from_cron).returncode) == ([(None, None, 1)], 6)
    (note,) = table_report(optional_bdops)["notes"]
    owner.run(note.rpartition(": ")[2], "ANALYZE TABLE odd COMPUTE STATISTICS")
    assert (fetched(owner, "odd"), optional_bdops(*from_cron).returncode) == ([(7, "a", 1)], 0)


def test_a_copy_reads_each_partition_by_its_own_delimiter(real: Hive, owner: Owner) -> None:
    made(owner, "(id int, s string) PARTITIONED BY (m int) ROW FORMAT DELIMITED FIELDS TERMINATED BY '|'")
    owner.own("odd_new")
    owner.run("INSERT INTO odd VALUES (7, 'a', 1)", "ALTER TABLE odd SET SERDEPROPERTIES ('field.delim'=',')")
    owner.run("INSERT INTO odd VALUES (8, 'b', 2)", *statements.copy(real.table("shop.odd", ())))
    assert fetched(owner, "odd_new") == fetched(owner, "odd") == [(7, "a", 1), (8, "b", 2)]


@pytest.mark.parametrize(("charset", "word"), [("ISO-8859-1", "Müller"), ("GBK", "中文")])
def test_a_copy_keeps_the_letters_of_another_charset(
    optional_bdops: Bdops, real: Hive, owner: Owner, charset: str, word: str
) -> None:
    made(owner, f"(s string) TBLPROPERTIES ('serialization.encoding'='{charset}')", "")
    (warehouse.folder(owner.lab, "odd") / "rows").write_text(f"{word}\n", encoding=charset)
    assert owner.measured("SELECT max(s) FROM odd").rows != ((word,),), "a job ignores the charset"
    assert f"has the charset {charset}" in " ".join(table_report(optional_bdops)["notes"])
    owner.own("odd_new")
    owner.run(*statements.copy(real.table("shop.odd", ())))
    assert fetched(owner, "odd_new") == [(word,)]


def test_the_copy_of_many_partitions_is_written(real: Hive, owner: Owner) -> None:
    made(owner, "(id int) PARTITIONED BY (m int)", *(f"m={n}" for n in range(110)))
    owner.own("odd_new")
    owner.run("MSCK REPAIR TABLE odd")
    owner.run(*statements.copy(real.table("shop.odd", ())))
    assert len(ids(owner, "odd_new")) == 110


def test_no_copy_is_offered_that_cannot_be_read(real: Hive, owner: Owner) -> None:
    made(owner, "(id int, t timestamp with local time zone)", "")
    assert statements.copy(real.table("shop.odd", ())) == ()


@pytest.mark.parametrize(
    ("definition", "folder", "is_offered"),
    [
        ("(id int, t timestamp with local time zone)", "", True),
        ("(ids array<int>)", "", True),
        ("(id int) PARTITIONED BY (d date)", "d=__HIVE_DEFAULT_PARTITION__", False),
        ("(id int) PARTITIONED BY (d char(4))", "d=ab", False),
        ("(id int) PARTITIONED BY (d char(2))", "d=ab", True),
    ],
)
def test_each_analyze_runs(optional_bdops: Bdops, owner: Owner, definition: str, folder: str, is_offered: bool) -> None:
    made(owner, definition, folder)
    if folder:
        owner.run("MSCK REPAIR TABLE odd")
    offered = [statement for entry in table_report(optional_bdops)["problems"] for statement in entry["statements"]]
    owner.run(*offered)
    assert bool(offered) == is_offered


def test_a_struct_with_keywords_is_added_to_a_partition(optional_bdops: Bdops, owner: Owner) -> None:
    made(owner, "(id int) PARTITIONED BY (m int)", "m=1")
    owner.run("MSCK REPAIR TABLE odd", "ALTER TABLE odd ADD COLUMNS (s struct<`date`:decimal(4,1),`end`:int>)")
    (note,) = table_report(optional_bdops)["notes"]
    owner.run(note.rpartition(": ")[2])
    assert table_report(optional_bdops)["notes"] == []


@pytest.mark.parametrize(("keys", "above"), [("m int", ""), ("y int, m int", "y=2026/")])
def test_directories_with_leading_zeros_are_their_partitions(
    optional_bdops: Bdops, owner: Owner, keys: str, above: str
) -> None:
    made(owner, f"(id int) PARTITIONED BY ({keys})", f"{above}m=01", f"{above}m=02")
    owner.run("MSCK REPAIR TABLE odd")
    assert (ids(owner), table_report(optional_bdops)["notes"]) == ([0, 1], [])


def test_no_partition_without_a_directory_is_analyzed(optional_bdops: Bdops, owner: Owner) -> None:
    made(owner, "(id int) PARTITIONED BY (m int)", *(f"m={n}" for n in range(9)))
    owner.run("MSCK REPAIR TABLE odd", "ANALYZE TABLE odd COMPUTE STATISTICS NOSCAN")
    for n in range(8):
        shutil.rmtree(warehouse.folder(owner.lab, "odd") / f"m={n}")
    assert [len(entry["statements"]) for entry in table_report(optional_bdops)["problems"]] == [1]


def test_no_alter_is_offered_that_takes_the_types_of_a_json_table(optional_bdops: Bdops, owner: Owner) -> None:
    made(owner, "(id int) PARTITIONED BY (m int)")
    serde = "SET SERDE 'org.apache.hadoop.hive.serde2.JsonSerDe'"
    owner.run("ALTER TABLE odd ADD PARTITION (m=1)", "ALTER TABLE odd ADD COLUMNS (n int)")
    owner.run(f"ALTER TABLE odd {serde}", f"ALTER TABLE odd PARTITION (m=1) {serde}")
    (note,) = table_report(optional_bdops)["notes"]
    assert "ADD COLUMNS" not in note
    owner.run("ALTER TABLE odd PARTITION (m=1) ADD COLUMNS (n int)")
    assert "column_types_lost" in " ".join(table_report(optional_bdops)["notes"])


@pytest.mark.parametrize(
    ("kind", "first", "other"), [("bigint", "1", "2"), ("decimal(5,2)", "1.5", "2.5"), ("boolean", "false", "true")]
)
def test_a_proof_selects_the_partition_that_it_means(
    real: Hive, owner: Owner, kind: str, first: str, other: str
) -> None:
    made(owner, f"(id int) PARTITIONED BY (k {kind})", f"k={first}", f"k={other}")
    owner.run("MSCK REPAIR TABLE odd")
    assert ids(owner, f"odd WHERE {restrict_to(real.table('shop.odd', (f'k={first}',)))}") == [0]


def test_a_copy_keeps_a_decimal_key(real: Hive, owner: Owner) -> None:
    owner.run(
        "SET hive.exec.dynamic.partition.mode=nonstrict",
        f"CREATE EXTERNAL TABLE {owner.own('odd')} (id int) PARTITIONED BY (d decimal(5,2)) STORED AS ORC",
        "INSERT INTO odd PARTITION (d) VALUES (1, 1.5), (2, 19), (3, 0.25), (4, 0.07)",
    )
    assert "misread the partition key d" in printed(real, "SELECT sum(d * id) FROM odd", "shop")
    owner.own("odd_new")
    owner.run(*statements.copy(real.table("shop.odd", ())))
    assert sorted(fetched(owner, "odd_new")) == sorted(fetched(owner, "odd"))


@pytest.mark.parametrize(
    ("kind", "is_kept"),
    [("boolean", False), ("varchar(25)", False), ("char(2)", False), ("varchar(26)", True), ("int", True)],
)
def test_a_copy_is_offered_only_where_it_keeps_a_null_key(real: Hive, owner: Owner, kind: str, is_kept: bool) -> None:
    made(owner, f"(id int) PARTITIONED BY (k {kind})")
    owner.own("odd_new")
    owner.run("INSERT INTO odd VALUES (1, NULL), (2, NULL)")
    table = real.table("shop.odd", ())
    owner.run(*statements.copy(replace(table, partitions=())))
    assert (real.table("shop.odd_new", ()).partitions == table.partitions) == bool(statements.copy(table)) == is_kept


def test_a_copy_keeps_the_nulls_in_an_array_of_parquet(real: Hive, owner: Owner) -> None:
    values = "array(if(i = 1, NULL, i), 7) a FROM (SELECT explode(array(1, 2)) i) t"
    owner.run(f"CREATE TABLE {owner.own('odd')} STORED AS PARQUET AS SELECT {values}")
    assert ("[0,7]",) in owner.measured("SELECT a FROM odd").rows
    assert "a NULL inside a" in printed(real, "INSERT INTO odd SELECT * FROM odd", "shop")
    owner.own("odd_new")
    owner.run(*statements.copy(real.table("shop.odd", ())))
    assert ("[null,7]",) in fetched(owner, "odd_new")


@pytest.mark.parametrize("folder", ["", "m=1"])
def test_a_delimiter_in_tblproperties(optional_bdops: Bdops, owner: Owner, real: Hive, folder: str) -> None:
    made(owner, f"(id int, s string) {'PARTITIONED BY (m int)' * bool(folder)} TBLPROPERTIES ('field.delim'=',')")
    (home := warehouse.folder(owner.lab, "odd") / folder).mkdir(exist_ok=True)
    (home / "rows.csv").write_text("7,a\n")
    owner.run("MSCK REPAIR TABLE odd")
    assert (fetched(owner, "odd")[0][:2], table_report(optional_bdops)["notes"]) == ((7, "a"), [])
    parts = (folder,) if folder else ()
    copy = statements.copy(real.table("shop.odd", parts))
    owner.own("odd_new")
    owner.run(f"ALTER TABLE odd {'PARTITION (m=1)' * bool(folder)} SET SERDEPROPERTIES ('field.delim'='|')")
    assert ids(owner) == [7]
    owner.run(*copy)
    assert ids(owner, "odd_new") == [None], "the copy has gone by the other delimiter"
    assert not statements.copy(real.table("shop.odd", parts))
    assert "conflicting_serde_options" in " ".join(table_report(optional_bdops)["notes"])


def schema(default: int) -> str:
    fields = [{"name": "s", "type": ["null", "string"]}, {"name": "id", "type": "int", "default": default}]
    return f"('avro.schema.literal'='{json.dumps({'type': 'record', 'name': 'odd', 'fields': fields})}')"


@pytest.mark.parametrize(
    ("definition", "row", "changes"),
    [
        ("(a string, b string)", "'1,x', 'y'", ["SET TBLPROPERTIES ('serialization.format'=',')"]),
        ("(s string) STORED AS AVRO", "'a'", [f"SET SERDEPROPERTIES {schema(1)}", f"SET TBLPROPERTIES {schema(2)}"]),
        ("(id int) PARTITIONED BY (m int)", "7, 1", ["ADD PARTITION (m=2) LOCATION 'm=1'"]),
        ("(id int) PARTITIONED BY (m int)", "7, 2", ["ADD PARTITION (m=1) LOCATION '.'"]),
    ],
    ids=["delimiter", "avro", "one-folder", "outer-folder"],
)
def test_no_copy_where_hives_readers_disagree(
    owner: Owner, real: Hive, definition: str, row: str, changes: list[str]
) -> None:
    made(owner, definition)
    owner.own("odd_new")
    owner.run(f"INSERT INTO odd VALUES ({row})")
    copy = statements.copy(real.table("shop.odd", ()))
    owner.run(*(f"ALTER TABLE odd {change}" for change in changes), *copy)
    assert fetched(owner, "odd_new") != fetched(owner, "odd")
    assert not statements.copy(real.table("shop.odd", ("m=1", "m=2") if "PARTITIONED" in definition else ()))


def test_not_in_loses_rows_without_the_optimizer(optional_bdops: Bdops, owner: Owner) -> None:
    made(owner, "(id int)")
    owner.run("INSERT INTO odd VALUES (1), (NULL)")
    text = "SELECT a.id FROM odd a WHERE a.id NOT IN (SELECT b.id FROM odd b WHERE b.id > 5)"
    for value, rows in (("true", 2), ("false", 1)):
        assert len(owner.server.execute(text, conf={"hive.cbo.enable": value}).rows) == rows
        done = optional_bdops("hive", "advise", f"SET hive.cbo.enable={value}; {text}", "--database", "shop")
        assert ("NOT IN can lose rows" in done.stdout + done.stderr) == (rows == 1)


def test_an_optimizer_that_is_off_before_the_script_is_seen(owner: Owner, real: Hive) -> None:
    owner.undo.callback(real.run, "SET hive.cbo.enable=true", {})
    real.run("SET hive.cbo.enable=false", {})
    text = "SELECT a.id FROM tiny a WHERE a.user_id NOT IN (SELECT b.id FROM tiny b)"
    assert "NOT IN can lose rows" in printed(real, text, "shop")


def test_new_data_must_stay_outside_a_partition_on_the_tables_directory(
    optional_bdops: Bdops, owner: Owner, real: Hive
) -> None:
    made(owner, "(id int) PARTITIONED BY (m int)", "", "m=2")
    owner.run(f"ALTER TABLE odd ADD PARTITION (m=1) LOCATION '{real.table('shop.odd', ()).location}'")
    assert "partition_overlaps_others" in str(table_report(optional_bdops))
    owner.run("ALTER TABLE odd ADD PARTITION (m=2)")
    assert fetched(owner, "odd") == [(0, 1), (1, 1), (1, 2)]


@pytest.mark.parametrize(("kind", "gone"), [("double", "1"), ("decimal(4,1)", "1.0")])
def test_no_drop_is_advised_that_hits_a_second_spelling(
    optional_bdops: Bdops, owner: Owner, kind: str, gone: str
) -> None:
    made(owner, "(id int) PARTITIONED BY (m string)", "m=1", "m=1.0")
    owner.run("MSCK REPAIR TABLE odd", f"ALTER TABLE odd PARTITION COLUMN (m {kind})")
    shutil.rmtree(warehouse.folder(owner.lab, "odd") / f"m={gone}")
    output = " ".join(table_report(optional_bdops)["notes"])
    assert ("two spellings" in output, "or drop the partition" in output) == (True, False)
    owner.run(f"ALTER TABLE odd DROP PARTITION (m='{gone}')")
    assert not fetched(owner, "odd")


def test_a_partition_that_can_delete_another_table(optional_bdops: Bdops, owner: Owner) -> None:
    made(owner, "(id int)", ".")
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('odd_new')} (id int) PARTITIONED BY (m int) {PURGE}",
        f"ALTER TABLE odd_new ADD PARTITION (m=1) LOCATION '{ODD}'",
    )
    assert "shop.odd_new can delete them" in optional_bdops("hive", "tables", "shop.odd*", "--problems").stdout
    owner.run("ALTER TABLE odd_new DROP PARTITION (m=1)")
    assert not fetched(owner, "odd")


def test_the_old_table_is_dropped_and_the_new_one_keeps_its_rows(optional_bdops: Bdops, owner: Owner) -> None:
    made(owner, f"(id int) PARTITIONED BY (m int) {PURGE}", "m=01", "m=1")
    assert "first set its `external.table.purge` to false" in " ".join(table_report(optional_bdops)["notes"])
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('odd_new')} (id int) PARTITIONED BY (m string) LOCATION '{ODD}'",
        "MSCK REPAIR TABLE odd_new",
        f"ALTER TABLE odd SET {PURGE.replace('true', 'false')}",
        "DROP TABLE odd",
    )
    assert ids(owner, "odd_new") == [0, 1]


def test_a_partition_in_the_directory_of_a_failed_write_is_read(optional_bdops: Bdops, owner: Owner) -> None:
    made(owner, "(id int) PARTITIONED BY (m int)", "_temporary/0/m=1")
    owner.run(f"ALTER TABLE odd ADD PARTITION (m=1) LOCATION '{ODD}/_temporary/0/m=1'")
    output = " ".join(table_report(optional_bdops)["notes"])
    assert ("partition_in_staging_directory" in output, "No query reads" in output, fetched(owner, "odd")) == (
        True,
        False,
        [(0, 1)],
    )


def test_partitions_that_were_not_looked_at_are_not_called_gone(optional_bdops: Bdops, owner: Owner) -> None:
    made(owner, f"(id int) PARTITIONED BY (m int) LOCATION '{ODD}/own'", "own/m=9", *map(str, range(6)))
    owner.run(
        "MSCK REPAIR TABLE odd", *(f"ALTER TABLE odd ADD PARTITION (m={m}) LOCATION '{ODD}/{m}'" for m in range(6))
    )
    output = " ".join(table_report(optional_bdops)["notes"])
    assert ("did not check: m=5" in output, "drop the partition" in output) == (True, False)


def test_an_empty_directory_whose_name_is_padded_is_not_gone(optional_bdops: Bdops, owner: Owner) -> None:
    made(owner, "(id int) PARTITIONED BY (c char(3))")
    owner.run("ALTER TABLE odd ADD PARTITION (c='US')")
    assert "is gone" not in " ".join(table_report(optional_bdops)["notes"])


def test_a_second_copy_gets_a_name_of_its_own(real: Hive, owner: Owner) -> None:
    owner.run(f"CREATE TABLE {owner.own('twice')} STORED AS ORC AS SELECT 1 AS id")
    for name in (owner.own("twice_new"), owner.own("twice_new2")):
        owner.run(*statements.copy(real.table("shop.twice", ())))
        assert owner.server.execute(f"SELECT id FROM {name}").rows == ((1,),)
