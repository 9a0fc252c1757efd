"""Tests that run against both Hive 2 and Hive 3."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from bdops.components.hive.advisor.context import INDEX_FILTER
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.tables import catalog, statements
from bdops.components.hive.client.metastore import Metastore
from bdops.components.hive.collect.collector import read_state
from bdops.components.hive.facts import cluster
from bdops.components.hive.lab import servers, warehouse
from bdops.components.hive.settings import METASTORE
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.hive.lab.session import Owner, advised
from tests.support.hive.states import result
from tests.support.labs import own_lab

BY_HAND = "'transactional'='true', 'no_auto_compaction'='true'"


def lab_of(version: str, home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    if not (attach := os.environ.get("BDOPS_TEST_LAB")):
        with own_lab(f"hive{version[0]}", [f"hive={version}"], ["hive"], home=home, state_dir=new_state_dir()) as lab:
            yield lab
    elif (lab := Lab.open(attach)).release("hive").name == version:
        yield lab
    else:
        pytest.skip("the attached lab runs another Hive")


def test_a_second_copy_with_partitions_leaves_the_first_alone(optional_lab: Lab, owner: Owner) -> None:
    source, copy, kept = map(owner.own, ("days", "days_new", "days_kept"))
    owner.run(
        "SET hive.stats.column.autogather=false",
        f"CREATE EXTERNAL TABLE {source} (id int) PARTITIONED BY (d int, h int)",
        f"INSERT INTO {source} PARTITION (d, h) VALUES (1, 2, 3), (4, 5, 6)",
    )
    with Metastore(servers.instance(optional_lab, METASTORE, "node1"), timeout_s=60) as metastore:
        (table,) = catalog.tables(metastore, warehouse.DATABASE, [source])
    copying = statements.copy(table, keys=["d"], sort_by="h")
    owner.run("SET hive.exec.dynamic.partition.mode=strict", *copying, f"ALTER TABLE {copy} RENAME TO {kept}")
    owner.run(f"INSERT OVERWRITE TABLE {source} PARTITION (d=2, h=3) VALUES (7)", *copying)
    assert sorted(owner.server.execute(f"SELECT id, d, h FROM {kept}").rows) == [(1, 2, 3), (4, 5, 6)]
    assert sorted(owner.server.execute(f"SELECT id, d, h FROM {copy}").rows) == [(4, 5, 6), (7, 2, 3)]


@pytest.mark.parametrize(("rule", "condition"), [("SWITCHED_OFF", "id = 123456"), ("HIDDEN_FILTER", "id + 1 = 123457")])
def test_a_lookup_gets_the_setting_that_it_needs(real: Hive, rule: str, condition: str) -> None:
    (tip,) = advised(real, f"SELECT code FROM orders WHERE {condition}").suggestions
    assert (tip.problem.rule, tip.proof and tip.proof.verdict) == (rule, "proved")


def test_counters_and_settings_are_read_and_raise_no_alarm(optional_lab: Lab) -> None:
    state = read_state(optional_lab.deployment("hive"), timeout_s=60)
    assert {"NEXT_TXN_ID", "MDatabase in SEQUENCE_TABLE"} <= {counter.name for counter in state.counters or ()}
    assert (state.apart, len(state.schema_versions or ())) == ((), 1)
    assert [result(state, code).objects for code in ("HIVE_DATABASE", "HIVE_SERVERS_DIFFER")] == [(), ()]
    assert not [server for server in state.servers or () if cluster.HOUSEKEEPING in server.conf]


def test_a_counter_that_is_behind_transactions_which_have_left_txns(owner: Owner) -> None:
    lab, acid = owner.lab, f"CLUSTERED BY (id) INTO 1 BUCKETS STORED AS ORC TBLPROPERTIES ({BY_HAND})"
    owner.run(f"CREATE TABLE {owner.own('past')} (id int) {acid}", "INSERT INTO past VALUES (1)")
    next_id = int(servers.sql(lab, "SELECT ntxn_next FROM next_txn_id"))
    servers.sql(lab, "UPDATE next_txn_id SET ntxn_next = (SELECT max(ctc_txnid) FROM completed_txn_components)")
    try:
        check_result = result(read_state(lab.deployment("hive"), timeout_s=60), "HIVE_DATABASE")
        assert "COMPLETED_TXN_COMPONENTS already has" in check_result.summary
    finally:
        servers.sql(lab, f"UPDATE next_txn_id SET ntxn_next = {next_id}")


def numbers(count: int) -> str:
    return f"(SELECT posexplode(split(space({count - 1}), ' ')) AS (id, blank)) n"


def test_a_moved_partition_keeps_its_updates(optional_bdops: Bdops, owner: Owner, real: Hive) -> None:
    shape = "(id int, n int) PARTITIONED BY (p int) CLUSTERED BY (id) INTO 1 BUCKETS STORED AS ORC"
    owner.run(f"CREATE TABLE {owner.own('moved')} {shape} TBLPROPERTIES ({BY_HAND})")
    owner.run(
        "ALTER TABLE moved ADD PARTITION (p=1)",
        f"ALTER TABLE moved PARTITION (p=1) SET LOCATION '{real.table('shop.moved', ()).location}/other'",
        "INSERT INTO moved PARTITION (p=1) VALUES (1, 1)",
        "UPDATE moved SET n = 7",
    )
    assert list(real.table("shop.moved", ("p=1",)).moved) == ["p=1"]
    assert "note: UPDATE" not in optional_bdops("hive", "tables", "shop.moved", "--problems").stdout
    done = optional_bdops("hive", "compact", "shop.moved", "--partition", "p=1", "--yes", timeout_s=300)
    assert done.returncode == 0, done.stderr
    assert owner.server.execute("SELECT n FROM moved").rows == ((7,),)


def test_a_copy_is_printed_only_where_it_keeps_each_letter(real: Hive, owner: Owner) -> None:
    owner.run(
        f"CREATE TABLE {owner.own('names')} STORED AS TEXTFILE AS SELECT cast('Müller' AS varchar(6)) v",
        statements.ROW_BY_ROW,
        f"CREATE TABLE {owner.own('names_new')} STORED AS ORC AS SELECT * FROM names",
    )
    is_kept = owner.server.execute("SELECT v FROM names_new").rows == (("Müller",),)
    assert bool(statements.copy(real.table("shop.names", ()))) == is_kept


def test_a_copy_is_printed_only_where_it_keeps_a_boolean_key(real: Hive, owner: Owner) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('flags')} (id int) PARTITIONED BY (k boolean)",
        "SET hive.exec.dynamic.partition.mode=nonstrict",
        statements.ROW_BY_ROW,
        f"INSERT INTO flags PARTITION (k) SELECT id, id = 1 FROM {numbers(2)}",
    )
    is_kept = sorted(owner.server.execute("SELECT id, k FROM flags").rows) == [(0, False), (1, True)]
    assert bool(statements.copy(real.table("shop.flags", ()))) == is_kept


def test_the_count_of_a_copy_sees_the_files_of_others(real: Hive, owner: Owner) -> None:
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('fed')} (id int)", "INSERT INTO fed VALUES (1)")
    new = owner.own("fed_new")
    owner.run(*statements.copy(real.table("shop.fed", ())))
    folder = real.table(f"shop.{new}", ()).location
    owner.run(f"dfs -cp {folder}/000000_0 {folder}/more")
    assert owner.server.execute(f"SELECT count(*) FROM {new}").rows == ((2,),)


def test_a_range_of_strings_in_parquet(real: Hive, owner: Owner) -> None:
    rows = f"SELECT id, concat(if(id % 2 = 0, 'ab', 'é'), id) s FROM {numbers(120_000)}"
    owner.run(f"CREATE TABLE {owner.own('rough')} STORED AS PARQUET AS {rows}")
    text = "SELECT count(*) FROM rough WHERE id + 1 = 14 AND s >= 'm'"
    is_kept = real.run(text.replace("+ 1 = 14", "= 13"), {INDEX_FILTER: "true"}).rows == ((1,),)
    assert (INDEX_FILTER in str(advised(real, text, None).suggestions)) == is_kept


@pytest.mark.parametrize("stored_as", ["ORC", "PARQUET", "TEXTFILE"])
def test_an_added_column_is_noted_where_it_can_read_as_null(real: Hive, owner: Owner, stored_as: str) -> None:
    table = owner.own("widened")
    owner.run(
        f"CREATE EXTERNAL TABLE {table} (id int) PARTITIONED BY (dt string) STORED AS {stored_as}",
        f"ALTER TABLE {table} ADD PARTITION (dt='1')",
        f"ALTER TABLE {table} ADD COLUMNS (city string)",
        f"INSERT INTO {table} PARTITION (dt='1') VALUES (1, 'Oslo')",
    )
    # Of Parquet, Hive 3 gives NULL for the first and the value for the second.
    queries = (f"SELECT city FROM {table}", f"SELECT max(city) FROM {table} WHERE id > 0")
    has_null = any(owner.server.execute(query).rows == ((None,),) for query in queries)
    noted = [any("column_missing_in_partition" in note for note in advised(real, query).notes) for query in queries]
    assert noted == [has_null, has_null] == [stored_as != "ORC"] * 2
