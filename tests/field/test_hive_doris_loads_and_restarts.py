"""Reports on Hive and Doris: races and locks in the metastore, full heaps, and BEs that are new or just back."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.state import Database, DorisState
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Query, Transaction, Transactions
from bdops.diagnosis.causes import unseen_notes
from bdops.logs.matcher import entries_since_start, explain, most_relevant_entry
from tests.field.test_reports_hive_doris import NO_LOCK, OLAP, result
from tests.support.hive.states import HEALTHY, NOW, S4, changed, failing

ALIVE = replace(OLAP, backends=tuple(replace(be, alive=True, error=None) for be in OLAP.backends or ()))


def advice(system: str, log: str) -> str:
    known = HIVE.messages if system == "hive" else DORIS.messages
    assert known
    return " ".join(trouble.advice for trouble, _, _ in explain(log.splitlines(), known))


def with_tablets(state: DorisState, **counts: int) -> DorisState:
    return replace(state, databases=(Database(id=11, name="shop", tablets=320, counts=counts),))


def test_a_race_for_a_scratch_table_needs_no_upgrade_of_the_schema() -> None:
    # https://jerrydata.dev/zh/2013/09/06/hive-deleteme-error
    said = advice("hive", "MySQLSyntaxErrorException: Table 'hive.DELETEME1378143540925' doesn't exist")
    assert "datanucleus.fixedDatastore" in said
    assert "upgradeSchema" not in said


def test_a_partition_that_is_being_read_cannot_be_dropped() -> None:
    # https://jishuzhan.net/article/1977927582671765505
    assert "SHOW LOCKS" in (result(failing(NO_LOCK), "HIVE_LOCKS").hint or "")


def test_wide_rows_fill_the_heap_of_a_server() -> None:
    # https://support.huaweicloud.com/trouble-mrs/mrs_03_0847.html
    assert "fetchResults" in advice("hive", "java.lang.OutOfMemoryError: Java heap space")


def test_a_vendors_limit_of_connections_is_quoted() -> None:
    # https://support.huaweicloud.com/cmpntguide-lts-mrs/zh-cn_topic_0000002339608901.html
    full = changed(HEALTHY, S4, failure="error", error="HiveSQLException: over max connections.", canary_ms=None)
    assert "over max connections" in result(full, "HIVE_SERVER_DOWN").summary


def test_reducers_that_all_work_for_hours() -> None:
    # https://cloudsqale.com/2019/11/20/apache-hive-on-tez-quick-on-the-fly-profiling-of-long-running-tasks-using-jstack-probes-and-flame-graphs/
    slow = changed(HEALTHY, S4, queries=(Query(id="q1", state="RUNNING", elapsed_s=15_000),))
    assert "the longest for 4 h" in result(slow, "HIVE_QUERY_AGE").summary
    [note] = unseen_notes(HIVE.causation, run_checks(HIVE.checks, slow, component="hive"))
    assert "jstack" in note


def test_a_server_that_has_the_wrong_port_of_hdfs() -> None:
    # https://github.com/Marcel-Jan/docker-hadoop-spark/pull/1
    log = [
        "2021-03-08 10:00:00,000 WARN [main] server.HiveServer2: Error starting HiveServer2 on attempt 1",
        "Caused by: java.net.ConnectException: Call From hive to namenode:8020 failed on connection exception",
    ]
    assert HIVE.messages
    chief = most_relevant_entry([entry for entry in entries_since_start(log, HIVE.messages) if entry.is_warning])
    assert chief
    assert "namenode:8020" in chief[0].shown


def test_an_open_transaction_keeps_the_cleaner_from_removing_anything() -> None:
    # https://github.com/apache/hive/pull/1612
    held = Transactions(newest_id=900, open=1, oldest=(Transaction(id=5, started_at=NOW - timedelta(hours=30)),))
    assert result(replace(HEALTHY, transactions=held), "HIVE_OPEN_TXN_AGE").severity is Severity.WARNING


def test_new_backends_without_known_disks_take_no_table() -> None:
    # https://github.com/apache/doris/issues/18241
    new = tuple(replace(be, tablets=0, free_bytes=None, fullest_percent=None) for be in ALIVE.backends or ())
    found = result(replace(ALIVE, backends=new, disks=()), "DORIS_DISK")
    assert found.severity is Severity.WARNING
    assert "storage_root_path" in (found.hint or "")
    assert "storage_medium" in advice("doris", "detailMessage = Failed to find 3 backends for policy: tags|medium")


def test_a_load_needs_a_majority_of_the_replicas() -> None:
    # https://github.com/apache/doris/issues/51416
    assert "majority" in advice("doris", "tablet 300274170 alive replica num 1 < quorum replica num 2")


@pytest.mark.parametrize(
    "error",
    [
        "Failed to commit txn 4, cause tablet 7 succ replica num 0 < load required replica num 1",
        "Failed to get scan range, no queryable replica found in tablet: 5. backendAlive=true, lastFailedVersion=9",
    ],
)
def test_the_only_replica_lost_versions_in_a_crash(error: str) -> None:
    # https://github.com/apache/doris/issues/55754
    assert "SHOW TABLET" in advice("doris", error)
    hint = result(with_tablets(ALIVE, Unrecoverable=2), "DORIS_TABLETS_UNHEALTHY").hint or ""
    assert "cannot repair" in hint
    assert "Start the BEs" in (result(with_tablets(OLAP, Unrecoverable=2), "DORIS_TABLETS_UNHEALTHY").hint or "")
