"""Where Hive 3.1 differs. It needs Java 8 (docs/lab.md). The tests of Hive 4 that are imported run here too."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.context import INDEX_FILTER
from bdops.components.hive.advisor.examine import CACHE, Hive
from bdops.components.hive.advisor.plan_hazards import VECTORIZED
from bdops.components.hive.advisor.rules import BROADCAST_LIMIT
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.lab import servers
from bdops.components.hive.settings import SERVER
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.hive.lab.bucket_cases import test_altered_buckets_are_noted
from tests.support.hive.lab.fault_cases import test_a_fault_is_found_and_named
from tests.support.hive.lab.job_cases import (
    PATIENT,
    server,
    test_a_metastore_is_not_restarted_under_a_long_ddl,
    test_a_query_is_listed_and_killed,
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
from tests.support.hive.lab.table_cases import (
    test_a_delta_that_the_metastore_does_not_know_is_seen,
    test_a_shared_directory_is_seen_in_any_partition,
    test_one_delta_of_each_kind_is_too_few_for_a_minor_compaction,
)

__all__ = [
    "owner",
    "real",
    "server",
    "test_a_copy_is_printed_only_where_it_keeps_a_boolean_key",
    "test_a_copy_is_printed_only_where_it_keeps_each_letter",
    "test_a_counter_that_is_behind_transactions_which_have_left_txns",
    "test_a_delta_that_the_metastore_does_not_know_is_seen",
    "test_a_fault_is_found_and_named",
    "test_a_lookup_gets_the_setting_that_it_needs",
    "test_a_metastore_is_not_restarted_under_a_long_ddl",
    "test_a_moved_partition_keeps_its_updates",
    "test_a_query_is_listed_and_killed",
    "test_a_range_of_strings_in_parquet",
    "test_a_second_copy_with_partitions_leaves_the_first_alone",
    "test_a_shared_directory_is_seen_in_any_partition",
    "test_a_snapshot_is_proved_and_a_damaged_one_is_not",
    "test_altered_buckets_are_noted",
    "test_an_added_column_is_noted_where_it_can_read_as_null",
    "test_counters_and_settings_are_read_and_raise_no_alarm",
    "test_no_statement_fails_in_a_rolling_restart",
    "test_one_delta_of_each_kind_is_too_few_for_a_minor_compaction",
    "test_one_statement_that_compiles_holds_up_all",
    "test_statements_wait_for_a_thread",
    "test_the_count_of_a_copy_sees_the_files_of_others",
]

pytestmark = pytest.mark.thorough


@pytest.fixture(scope="module")
def optional_lab(home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    yield from lab_of("3.1", home, new_state_dir)


def test_a_distribute_by_loses_rows_only_with_the_indexes(real: Hive, owner: Owner) -> None:
    table = owner.own("mistyped")
    owner.run(f"CREATE TABLE {table} STORED AS ORC AS SELECT 2 id, '010' code")
    text = f"SELECT id FROM {table} WHERE code > 2 DISTRIBUTE BY id"
    for value, rows in (("false", 1), ("true", 0)):
        assert len(owner.server.execute(text, conf={INDEX_FILTER: value}).rows) == rows
        analysis = analyze(real, Statement(name="q", text=text, database="shop", settings={INDEX_FILTER: value}))
        assert analysis
        assert any("has DISTRIBUTE BY" in note for note in analysis.notes) is (rows == 0)


def test_an_insert_still_works_after_fix(optional_bdops: Bdops, owner: Owner) -> None:
    table = f"shop.{owner.twin('visits')}"
    assert problems(optional_bdops, table, "--files")
    assert optional_bdops("hive", "tables", table, "--fix", "--files", "--yes", timeout_s=300).returncode == 0
    assert not problems(optional_bdops, table, "--files")
    owner.run(f"INSERT INTO {table} VALUES (1, 1, 'a', 1, 'de')")


def test_markers_are_not_small_files_and_a_compaction_ends_the_problem(optional_bdops: Bdops, owner: Owner) -> None:
    table = f"shop.{owner.own('marked')}"
    owner.run(f"CREATE TABLE {table} (id int) STORED AS ORC TBLPROPERTIES ({BY_HAND})")
    for is_many in (False, True):
        owner.run(*[f"INSERT INTO {table} VALUES (1)"] * 6)
        assert ((table, "NOT_COMPACTED") in problems(optional_bdops, table, "--files")) == is_many
    assert "is compacted" in optional_bdops("hive", "compact", table, "--yes", timeout_s=300).stderr
    assert (table, "NOT_COMPACTED") not in problems(optional_bdops, table)


def test_a_skipped_compaction_is_not_a_success(optional_bdops: Bdops, owner: Owner) -> None:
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


def test_a_page_that_hides_other_users_is_not_treated_as_empty(optional_lab: Lab, optional_bdops: Bdops) -> None:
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


def test_a_sort_of_a_few_groups_gives_no_finding(real: Hive) -> None:
    assert not advised(
        real, "SELECT country, sum(amount) total FROM orders GROUP BY country ORDER BY total", None
    ).suggestions


@pytest.mark.parametrize("within_bytes", [None, 1 << 30])
def test_a_lookup_that_no_index_helps_gives_no_finding(real: Hive, within_bytes: int | None) -> None:
    assert not advised(real, "SELECT sum(amount) FROM orders WHERE country = 'de'", within_bytes).suggestions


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
    analysis = advised(real, text, None)
    assert (bool(analysis.suggestions), "keep_indexes_off" in str(analysis.notes)) == (is_safe, not is_safe)
    off, on = (real.run(text, {CACHE: "false", INDEX_FILTER: item}).rows for item in ("false", "true"))
    assert (off == on) == is_safe


def test_no_broadcast_is_advised_for_decimal_keys_of_two_scales(real: Hive, owner: Owner) -> None:
    for name, kind, count in (("cents", "10,2", 300_000), ("finer", "12,4", 120_000)):
        rows = f"SELECT cast(id AS decimal({kind})) m FROM {numbers(count)}"
        owner.run(f"CREATE TABLE {owner.own(name)} STORED AS ORC AS {rows}")
    text = "SELECT count(b.m) FROM cents a JOIN finer b ON a.m = b.m"
    (held,) = (tip.problem for tip in advised(real, text, None).suggestions if tip.problem.rule == "NEARLY_BROADCAST")
    assert (held.statements, "broadcast_decimal_scale" in held.remedy) == ((), True)
    conf = {CACHE: "false", BROADCAST_LIMIT: "40000000"}
    assert [real.run(text, conf | {VECTORIZED: value}).rows == ((120_000,),) for value in ("true", "false")] == [
        False,
        True,
    ]


def test_a_subquery_cuts_a_time_to_milliseconds(real: Hive, owner: Owner) -> None:
    time = "'2020-01-01 10:00:00.123456'"
    owner.run(f"CREATE TABLE {owner.own('times')} STORED AS ORC AS SELECT timestamp {time} v")
    text = f"SELECT count(*) FROM (SELECT v FROM shop.times) t WHERE v = {time}"
    assert [real.run(text, {CACHE: "false", "hive.cbo.enable": value}).rows[0][0] for value in ("true", "false")] == [
        0,
        1,
    ]
