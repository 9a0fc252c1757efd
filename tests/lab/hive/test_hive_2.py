"""Where Hive 2.3 differs. It needs Java 8 (docs/lab.md). The imported tests of later versions run here too."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from bdops.components.hive.advisor.context import INDEX_FILTER
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.client.server import StatementFailed
from bdops.components.hive.lab import warehouse
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.hive.lab.bucket_cases import test_altered_buckets_are_noted
from tests.support.hive.lab.job_cases import (
    PATIENT,
    server,
    test_a_metastore_is_not_restarted_under_a_long_ddl,
    test_a_snapshot_is_proved_and_a_damaged_one_is_not,
    test_no_statement_fails_in_a_rolling_restart,
)
from tests.support.hive.lab.old_version_cases import (
    BY_HAND,
    lab_of,
    numbers,
    test_a_copy_is_printed_only_where_it_keeps_a_boolean_key,
    test_a_copy_is_printed_only_where_it_keeps_each_letter,
    test_a_counter_that_is_behind_transactions_which_have_left_txns,
    test_a_lookup_gets_the_setting_that_it_needs,
    test_a_moved_partition_keeps_its_updates,
    test_a_range_of_strings_in_parquet,
    test_a_second_copy_with_partitions_leaves_the_first_alone,
    test_an_added_column_is_noted_where_it_can_read_as_null,
    test_counters_and_settings_are_read_and_raise_no_alarm,
    test_the_count_of_a_copy_sees_the_files_of_others,
)
from tests.support.hive.lab.queue_cases import (
    test_one_statement_that_compiles_holds_up_all,
    test_statements_wait_for_a_thread,
)
from tests.support.hive.lab.session import Owner, advised, owner, problems, real
from tests.support.hive.lab.table_cases import test_a_shared_directory_is_seen_in_any_partition
from tests.support.hive.queries import BAD, GOOD

__all__ = [
    "owner",
    "real",
    "server",
    "test_a_copy_is_printed_only_where_it_keeps_a_boolean_key",
    "test_a_copy_is_printed_only_where_it_keeps_each_letter",
    "test_a_counter_that_is_behind_transactions_which_have_left_txns",
    "test_a_lookup_gets_the_setting_that_it_needs",
    "test_a_metastore_is_not_restarted_under_a_long_ddl",
    "test_a_moved_partition_keeps_its_updates",
    "test_a_range_of_strings_in_parquet",
    "test_a_second_copy_with_partitions_leaves_the_first_alone",
    "test_a_shared_directory_is_seen_in_any_partition",
    "test_a_snapshot_is_proved_and_a_damaged_one_is_not",
    "test_altered_buckets_are_noted",
    "test_an_added_column_is_noted_where_it_can_read_as_null",
    "test_counters_and_settings_are_read_and_raise_no_alarm",
    "test_no_statement_fails_in_a_rolling_restart",
    "test_one_statement_that_compiles_holds_up_all",
    "test_statements_wait_for_a_thread",
    "test_the_count_of_a_copy_sees_the_files_of_others",
]

pytestmark = pytest.mark.thorough

BUCKETS = "(id int) CLUSTERED BY (id) INTO 1 BUCKETS STORED AS ORC"
NOT_HERE = (
    "NEWEST_BY_SUBQUERY",
    "CROSS_PRODUCT",
    "COUNT_BY_SCAN",
    "NOT_COMPACTED",
    "NO_STATISTICS",
    "NEARLY_BROADCAST",
)
"""Hive 2 rejects two of these queries itself, and answers the count from statistics. The uncompacted table has too few
files here, missing statistics show as STALE_STATISTICS, and NEARLY_BROADCAST is missed."""


@pytest.fixture(scope="module")
def optional_lab(home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    yield from lab_of("2.3", home, new_state_dir)


@pytest.mark.parametrize("rule", [rule for rule in BAD if rule not in NOT_HERE])
def test_a_bad_query_is_found(real: Hive, rule: str) -> None:
    assert rule in [tip.problem.rule for tip in advised(real, BAD[rule]).suggestions if tip.stands]


def test_good_queries_get_no_advice(real: Hive) -> None:
    assert [text for text in GOOD if "> (SELECT" not in text and advised(real, text, None).suggestions] == []


def test_tables_are_found_through_a_view_and_a_shared_alias(real: Hive, owner: Owner) -> None:
    owner.run("CREATE OR REPLACE VIEW lines_seen AS SELECT * FROM raw r")
    owner.undo.callback(owner.run, "DROP VIEW lines_seen")
    text = " UNION ALL ".join(f"SELECT sum(amount) s FROM {name} a" for name in ("lines_seen", "clicks", "events"))
    rules = {tip.problem.rule for tip in advised(real, text, None).suggestions}
    assert rules == {"TEXT_FORMAT", "SMALL_FILES", "ALL_PARTITIONS"}


def test_a_converted_table_keeps_its_rows(optional_bdops: Bdops, owner: Owner) -> None:
    table = f"shop.{owner.own('converted')}"
    owner.run(f"CREATE TABLE {table} {BUCKETS}", *(f"INSERT INTO {table} VALUES ({n})" for n in (1, 2)))
    owner.run(f"ALTER TABLE {table} SET TBLPROPERTIES ({BY_HAND})")
    assert "originals_lost_by_compaction" in optional_bdops("hive", "tables", table, "--problems", "--files").stdout
    done = optional_bdops("hive", "compact", table, "--yes", timeout_s=300)
    assert sorted(owner.server.execute(f"SELECT id FROM {table}").rows) == [(1,), (2,)]
    assert "HIVE_ROWS_LOST" in done.stderr + done.stdout


def test_deltas_are_counted_and_a_compaction_ends_the_problem(optional_bdops: Bdops, owner: Owner) -> None:
    table = f"shop.{owner.own('twelve')}"
    owner.run(f"CREATE TABLE {table} {BUCKETS} TBLPROPERTIES ({BY_HAND})", *[f"INSERT INTO {table} VALUES (1)"] * 12)
    assert (table, "NOT_COMPACTED") in problems(optional_bdops, table, "--files")
    assert "is compacted" in optional_bdops("hive", "compact", table, "--yes", timeout_s=300).stderr
    assert (table, "NOT_COMPACTED") not in problems(optional_bdops, table)


@pytest.mark.parametrize("kind", ["EXTERNAL TABLE", "TABLE"])
def test_a_count_stays_right_after_fix(optional_bdops: Bdops, owner: Owner, kind: str) -> None:
    folder = warehouse.folder(owner.lab, table := owner.own("fed"))
    folder.mkdir()
    (folder / "a").write_text("1\n")
    owner.run(f"CREATE {kind} {table} (id int) LOCATION '{folder.as_uri()}'")
    done = optional_bdops("hive", "tables", f"shop.{table}", "--fix", "--files", "--yes", timeout_s=300)
    shutil.copy(folder / "a", folder / "b")
    assert owner.server.execute(f"SELECT count(*) FROM {table}").rows == ((2,),)
    assert "does not analyze" in done.stdout + done.stderr


def test_no_setting_is_advised_that_loses_rows_of_parquet(real: Hive, owner: Owner) -> None:
    table = owner.own("padded")
    owner.run(f"CREATE TABLE {table} STORED AS PARQUET AS SELECT id, cast('ab' AS char(5)) c FROM orders")
    assert not advised(real, f"SELECT id FROM {table} WHERE id + 1 = 13 AND c = 'ab'", None).suggestions


def test_an_error_comes_without_its_stack(owner: Owner) -> None:
    with pytest.raises(StatementFailed, match="must be bucketed") as failed:
        owner.run(f"CREATE TABLE {owner.own('flat')} (id int) STORED AS ORC TBLPROPERTIES ({BY_HAND})")
    assert "\n" not in failed.value.message


def test_a_reading_puts_no_error_into_the_log(optional_lab: Lab, optional_bdops: Bdops) -> None:
    (log,) = optional_lab.host("node2").logs.glob("metastore*.log")
    before = log.stat().st_size
    assert "2.x or older" in optional_bdops("hive", "status", *PATIENT).stdout
    assert b"ConfigValSecurityException" not in log.read_bytes()[before:]


@pytest.mark.parametrize(
    ("kind", "condition", "is_safe"),
    [("PARQUET", "(p = 7 OR v = 1)", False), ("PARQUET", "p = 7", True), ("ORC", "c IN ('ab', 'x')", False)],
)
def test_the_indexes_are_advised_only_where_they_keep_the_rows(
    real: Hive, owner: Owner, kind: str, condition: str, is_safe: bool
) -> None:
    owner.run(
        f"CREATE TABLE {owner.own('rough')} (id int, v int, c {'char(5)' if kind == 'ORC' else 'string'}) "
        f"PARTITIONED BY (p int) STORED AS {kind}",
        *(f"INSERT INTO rough PARTITION (p = {p}) SELECT id, 0, 'ab' FROM {numbers(120_000)}" for p in (7, 8)),
    )
    text = f"SELECT count(*) FROM rough WHERE id + 1 = 8 AND {condition}"
    assert (INDEX_FILTER in str(advised(real, text, None).suggestions)) == is_safe
    off, on = (real.run(text.replace("+ 1 = 8", "= 7"), {INDEX_FILTER: value}).rows for value in ("false", "true"))
    assert (off == on) == is_safe


# It comes last: the restart ends the connection that `real` keeps for the whole module.
@pytest.mark.parametrize("cure", ["SHOW TABLES", "SELECT * FROM shop.raw LIMIT 1"])
def test_after_a_restart_of_the_metastores_a_query_needs_a_table(
    optional_bdops: Bdops, owner: Owner, cure: str
) -> None:
    session = owner.server
    session.execute("SELECT 1")
    done = optional_bdops("hive", "restart", "node1,node2", "--yes", *PATIENT, timeout_s=600)
    assert (done.returncode, "`SELECT 1`" in done.stdout) == (0, True), done.stdout + done.stderr
    for _ in range(2):
        with pytest.raises(StatementFailed, match="Error in acquiring locks"):
            session.execute("SELECT 1")
    session.execute(cure)
    assert session.execute("SELECT 1").rows == ((1,),)
