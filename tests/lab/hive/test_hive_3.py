"""Where Hive 3.1 differs. It needs Java 8 (docs/lab.md). The tests of Hive 4 that are imported run here too."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.context import INDEX_FILTER
from bdops.components.hive.advisor.examine import CACHE, Hive
from bdops.components.hive.advisor.plan_hazards import VECTORIZED
from bdops.components.hive.advisor.rules import BROADCAST_LIMIT
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables import catalog, statements
from bdops.components.hive.client.metastore import Metastore
from bdops.components.hive.collect.collector import read_state
from bdops.components.hive.facts import cluster
from bdops.components.hive.lab import servers, warehouse
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.lab.hive.test_acts import (
    PATIENT,
    server,
    test_a_metastore_is_not_restarted_under_a_long_ddl,
    test_a_query_is_listed_and_killed,
    test_a_snapshot_is_proved_and_a_damaged_one_is_not,
    test_no_statement_fails_in_a_rolling_restart,
)
from tests.lab.hive.test_advice import Owner, advised, owner, problems, real
from tests.lab.hive.test_buckets import test_altered_buckets_are_noted
from tests.lab.hive.test_faults import test_a_fault_is_found_and_named
from tests.lab.hive.test_followed import test_a_shared_folder_is_seen_in_any_partition
from tests.lab.hive.test_losses import test_one_delta_of_each_kind_is_too_few_for_a_minor_compaction
from tests.lab.hive.test_queues import test_one_statement_that_compiles_holds_up_all, test_statements_wait_for_a_thread
from tests.lab.hive.test_transactions import test_a_delta_that_the_metastore_does_not_know_is_seen
from tests.support.hive.states import result
from tests.support.labs import own_lab

__all__ = [
    "owner",
    "real",
    "server",
    "test_a_delta_that_the_metastore_does_not_know_is_seen",
    "test_a_fault_is_found_and_named",
    "test_a_metastore_is_not_restarted_under_a_long_ddl",
    "test_a_query_is_listed_and_killed",
    "test_a_shared_folder_is_seen_in_any_partition",
    "test_a_snapshot_is_proved_and_a_damaged_one_is_not",
    "test_altered_buckets_are_noted",
    "test_no_statement_fails_in_a_rolling_restart",
    "test_one_delta_of_each_kind_is_too_few_for_a_minor_compaction",
    "test_one_statement_that_compiles_holds_up_all",
    "test_statements_wait_for_a_thread",
]

pytestmark = pytest.mark.thorough

BY_HAND = "'transactional'='true', 'no_auto_compaction'='true'"


@pytest.fixture(scope="module")
def optional_lab(home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    yield from lab_of("3.1", home, new_state_dir)


def lab_of(version: str, home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    if not (attach := os.environ.get("BDOPS_TEST_LAB")):
        with own_lab(f"hive{version[0]}", [f"hive={version}"], ["hive"], home=home, state_dir=new_state_dir()) as one:
            yield one
    elif (one := Lab.open(attach)).release("hive").name == version:
        yield one
    else:
        pytest.skip("the attached lab runs another Hive")


def test_a_distribute_by_loses_rows_only_with_the_indexes(real: Hive, owner: Owner) -> None:
    table = owner.own("mistyped")
    owner.run(f"CREATE TABLE {table} STORED AS ORC AS SELECT 2 id, '010' code")
    text = f"SELECT id FROM {table} WHERE code > 2 DISTRIBUTE BY id"
    for value, rows in (("false", 1), ("true", 0)):
        assert len(owner.server.execute(text, conf={INDEX_FILTER: value}).rows) == rows
        found = analyze(real, Statement(name="q", text=text, database="shop", settings={INDEX_FILTER: value}))
        assert found
        assert any("has DISTRIBUTE BY" in note for note in found.notes) is (rows == 0)


def test_an_insert_still_works_after_fix(optional_bdops: Bdops, owner: Owner) -> None:
    table = f"shop.{owner.twin('visits')}"
    assert problems(optional_bdops, table, "--files")
    assert optional_bdops("hive", "tables", table, "--fix", "--files", "--yes", timeout_s=300).returncode == 0
    assert not problems(optional_bdops, table, "--files")
    owner.run(f"INSERT INTO {table} VALUES (1, 1, 'a', 1, 'de')")


def test_markers_are_no_small_files_and_a_compaction_ends_the_problem(optional_bdops: Bdops, owner: Owner) -> None:
    table = f"shop.{owner.own('marked')}"
    owner.run(f"CREATE TABLE {table} (id int) STORED AS ORC TBLPROPERTIES ({BY_HAND})")
    for is_many in (False, True):
        owner.run(*[f"INSERT INTO {table} VALUES (1)"] * 6)
        assert ((table, "NOT_COMPACTED") in problems(optional_bdops, table, "--files")) == is_many
    assert "is compacted" in optional_bdops("hive", "compact", table, "--yes", timeout_s=300).stderr
    assert (table, "NOT_COMPACTED") not in problems(optional_bdops, table)


def test_a_compaction_that_hive_skips_is_no_success(optional_bdops: Bdops, owner: Owner) -> None:
    table = f"shop.{owner.own('in_order')}"
    owner.run(
        f"CREATE TABLE {table} (id int) CLUSTERED BY (id) SORTED BY (id) INTO 1 BUCKETS STORED AS ORC"
        f" TBLPROPERTIES ({BY_HAND}, 'transactional_properties'='insert_only')",
        *[f"INSERT INTO {table} VALUES (1)"] * 2,
    )
    assert "no minor compaction" in optional_bdops("hive", "compact", table, "--minor", "--yes").stderr
    done = optional_bdops("hive", "compact", table, "--yes", timeout_s=300)
    assert done.returncode
    assert "merged none of the 2 deltas" in " ".join((done.stderr + done.stdout).split())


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


def test_a_page_that_hides_other_users_is_not_taken_for_empty(optional_lab: Lab, optional_bdops: Bdops) -> None:
    def restart(settings: dict[str, bool]) -> None:
        servers.write_site(optional_lab, SERVER, "node4", settings)
        optional_lab.kill(SERVER, "node4")
        optional_lab.start(SERVER, "node4")
        servers.await_serving(optional_lab, SERVER, ["node4"])

    try:
        restart({"hadoop.security.authorization": True})
        assert "not reported by node4" in optional_bdops("hive", "sessions", *PATIENT).stdout
    finally:
        restart({})


@pytest.mark.parametrize(("rule", "condition"), [("SWITCHED_OFF", "id = 123456"), ("HIDDEN_FILTER", "id + 1 = 123457")])
def test_a_lookup_gets_the_setting_that_it_needs(real: Hive, rule: str, condition: str) -> None:
    (tip,) = advised(real, f"SELECT code FROM orders WHERE {condition}").tips
    assert (tip.problem.rule, tip.proof and tip.proof.verdict) == (rule, "proved")


def test_a_sort_of_a_few_groups_is_no_finding(real: Hive) -> None:
    assert not advised(real, "SELECT country, sum(amount) total FROM orders GROUP BY country ORDER BY total", None).tips


@pytest.mark.parametrize("within_bytes", [None, 1 << 30])
def test_a_lookup_that_no_index_helps_is_no_finding(real: Hive, within_bytes: int | None) -> None:
    assert not advised(real, "SELECT sum(amount) FROM orders WHERE country = 'de'", within_bytes).tips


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
        found = result(read_state(lab.deployment("hive"), timeout_s=60), "HIVE_DATABASE")
        assert "COMPLETED_TXN_COMPONENTS already has" in found.summary
    finally:
        servers.sql(lab, f"UPDATE next_txn_id SET ntxn_next = {next_id}")


def numbers(count: int) -> str:
    return f"(SELECT posexplode(split(space({count - 1}), ' ')) AS (id, blank)) n"


@pytest.mark.parametrize(
    ("value", "condition", "is_safe"),
    [
        (
            "timestamp '2020-01-01 10:00:00.123456'",
            "= '2020-01-01 10:00:00.123456'",
            False,
        ),
        ("if(id = 0, cast('NaN' AS double), 5)", "< 9", False),
        ("date '1000-01-01'", "= date '1000-01-01'", False),
        ("date '2020-01-01'", "= date '2020-01-01'", True),
    ],
)
def test_the_indexes_are_advised_only_where_they_keep_the_rows(
    real: Hive, owner: Owner, value: str, condition: str, is_safe: bool
) -> None:
    owner.run(f"CREATE TABLE {owner.own('rough')} STORED AS ORC AS SELECT id, {value} v FROM {numbers(120_000)}")
    text = f"SELECT count(*) FROM rough WHERE id + 1 = 8 AND v {condition}"
    found = advised(real, text, None)
    assert (bool(found.tips), "keep_indexes_off" in str(found.notes)) == (is_safe, not is_safe)
    off, on = (real.run(text, {CACHE: "false", INDEX_FILTER: one}).rows for one in ("false", "true"))
    assert (off == on) == is_safe


def test_no_broadcast_is_advised_for_decimal_keys_of_two_scales(real: Hive, owner: Owner) -> None:
    for name, kind, count in (("cents", "10,2", 300_000), ("finer", "12,4", 120_000)):
        rows = f"SELECT cast(id AS decimal({kind})) m FROM {numbers(count)}"
        owner.run(f"CREATE TABLE {owner.own(name)} STORED AS ORC AS {rows}")
    text = "SELECT count(b.m) FROM cents a JOIN finer b ON a.m = b.m"
    (held,) = (tip.problem for tip in advised(real, text, None).tips if tip.problem.rule == "NEARLY_BROADCAST")
    assert (held.statements, "broadcast_decimal_scale" in held.remedy) == ((), True)
    conf = {CACHE: "false", BROADCAST_LIMIT: "40000000"}
    assert [real.run(text, conf | {VECTORIZED: one}).rows == ((120_000,),) for one in ("true", "false")] == [
        False,
        True,
    ]


def test_a_subquery_cuts_a_time_to_milliseconds(real: Hive, owner: Owner) -> None:
    time = "'2020-01-01 10:00:00.123456'"
    owner.run(f"CREATE TABLE {owner.own('times')} STORED AS ORC AS SELECT timestamp {time} v")
    text = f"SELECT count(*) FROM (SELECT v FROM shop.times) t WHERE v = {time}"
    assert [real.run(text, {CACHE: "false", "hive.cbo.enable": one}).rows[0][0] for one in ("true", "false")] == [0, 1]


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
    assert (INDEX_FILTER in str(advised(real, text, None).tips)) == is_kept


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
