"""Statements that wait for something beside Hive, files that a BE cannot open, and servers on loopback addresses."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.doris import state as doris
from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.hive.facts import cluster
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.components.hive.state import Blocker, DatabaseState, HiveState, Lock, Query
from bdops.logs.matcher import LogRules, explain
from tests.field.test_hive_doris_before_an_alarm import HOUR, WELL, ago, first_be, looks
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HEALTHY, M1, S4, changed

GIB = 2**30
SEGMENT = "W0709 10:00:00.1 7 beta_rowset.cpp:55] failed to open segment. /d/data/0/12/1/02_0.dat under rowset 02"
NO_ZOOKEEPER = (
    "2020-01-01T10:00:00,000 WARN [Thread-42-SendThread({}:2181)]: zookeeper.ClientCnxn - Session 0x0 for server null, "
    "unexpected error, closing socket connection and attempting reconnect\n"
    "java.net.ConnectException: Connection refused"
)


def told(text: str, known: LogRules) -> str:
    return "\n".join(f"{one.means}: {one.advice}" for one, _, _ in explain(text.splitlines(), known))


def slow(sql: str) -> HiveState:
    return changed(HEALTHY, S4, queries=(Query(id="q", state="RUNNING", user="etl", sql=sql, elapsed_s=700),))


def first_fe(address: str, instance: str | None) -> doris.DorisState:
    first, *others = WELL.frontends or ()
    apart = (replace(fe, address=f"fe{n}:9010") for n, fe in enumerate(others, 2))
    return replace(WELL, frontends=(replace(first, address=address, instance=instance), *apart))


@pytest.mark.parametrize(
    "line",
    [
        "WARN org.apache.sentry.api.service.thrift.SentryPolicyStoreProcessor: timed out wait request for id 77",
        "ERROR RetryClientInvocationHandler: failed to execute syncNotifications",
        "ERROR Failed to sync requested HMS notifications up to the event ID: 77",
    ],
)
def test_changes_of_tables_wait_for_sentry(line: str) -> None:
    # http://coloradmin.cn/o/471126.html
    assert "SENTRY_HMS_NOTIFICATION_ID" in told(line, HIVE)


@pytest.mark.parametrize("sql", ["create database a", "CREATE TABLE a (b int)", " DROP TABLE a", "MSCK REPAIR TABLE a"])
def test_a_slow_statement_without_a_job_leads_to_the_metastore(sql: str) -> None:
    said = looks(slow(sql))
    assert "listener" in said
    assert "yarn" not in said


@pytest.mark.parametrize(
    "sql",
    [
        "CREATE TABLE a AS\nSELECT 1",
        "CREATE TABLE a STORED AS ORC AS WITH b",
        "ALTER TABLE a CONCATENATE",
        "ALTER TABLE a COMPACT 'major' AND WAIT",
        "ALTER MATERIALIZED VIEW a REBUILD",
        "TRUNCATE TABLE a COLUMNS (b)",
        "SELECT 1",
    ],
)
def test_a_slow_statement_that_may_have_a_job_leads_to_yarn(sql: str) -> None:
    assert "bdops yarn apps" in looks(slow(sql))


def test_a_lock_outlives_its_holder() -> None:
    # https://www.miaokee.com/1418086.html
    left = Lock(id=5, table="shop.t", acquired_at=ago(25 * HOUR), heard_at=ago(25 * HOUR))
    state = replace(changed(HEALTHY, M1, settings={cluster.INITIATOR: "false"}), locks=(left,))
    assert cluster.INITIATOR in (result(state, "HIVE_LOCKS").hint or "")


def test_the_driver_misreads_a_statement() -> None:
    # https://github.com/cloudera/hue/issues/1997
    error = "java.sql.SQLException: Could not set parameter at position 1 (values was 'MANAGED_TABLE')"
    assert "ConnectionDriverName" in told(error, HIVE)


def test_statements_hang_as_zookeeper_is_sought_on_the_own_host() -> None:
    # https://github.com/parrot-stream/docker-hive/issues/1
    assert "hive.zookeeper.quorum" in told(NO_ZOOKEEPER.format("localhost"), HIVE)
    assert "own host" not in told(NO_ZOOKEEPER.format("zk1"), HIVE)


def test_a_metastore_waits_for_itself_in_postgresql() -> None:
    # https://github.com/kube-reporting/metering-operator/issues/1387
    own = Blocker(pid=7, user="hive", program="PostgreSQL JDBC Driver", address="127.175.1.1", waited_s=600, waiting=1)
    state = replace(HEALTHY, database=DatabaseState(where="db", rows={"TXNS": 1}, blockers=(own,)))
    assert "autoCreateAll" in (result(state, "HIVE_DATABASE").hint or "")


def test_a_living_backend_cannot_report() -> None:
    # https://github.com/apache/doris/issues/5517
    assert "rpc_port" in (result(first_be(has_reported=False), "DORIS_BE_DOWN").hint or "")


def test_folders_of_moved_tablets_fill_a_disk() -> None:
    # https://github.com/apache/doris/issues/4400
    disks = tuple(replace(d, used_percent=88, data_bytes=250 * GIB, other_bytes=630 * GIB) for d in WELL.disks or ())
    assert "files that no tablet counts" in (result(replace(WELL, disks=disks), "DORIS_DISK").hint or "")


@pytest.mark.parametrize("line", [SEGMENT, "failed to initialize storage reader. tablet=12.1.a-b, res=-3109"])
def test_a_replica_without_its_files_counts_as_healthy(line: str) -> None:
    # https://github.com/apache/doris/issues/10720
    assert "ADMIN SET REPLICA STATUS" in told(line, DORIS)


def test_a_file_that_is_not_opened_for_a_known_reason_is_told_by_that() -> None:
    assert "cannot open" not in told(f"{SEGMENT} : Too many open files", DORIS)


def test_commits_pile_up_behind_a_backend() -> None:
    # https://github.com/apache/doris/issues/5663
    old = doris.Commit(database="shop", label="l", transaction=1, committed_at=WELL.taken_at - timedelta(hours=2))
    assert "be.WARNING" in (result(replace(WELL, commits=(old,)), "DORIS_LOADS_STUCK").hint or "")


def test_a_frontend_has_taken_the_loopback_address() -> None:
    # https://github.com/apache/doris/issues/14688
    assert "priority_networks" in (result(first_fe("127.0.0.1:9010", None), "DORIS_FE_DOWN").hint or "")
    assert "loopback" not in (result(first_fe("10.0.0.9:9010", None), "DORIS_FE_DOWN").hint or "")


def test_a_backend_has_taken_the_loopback_address() -> None:
    state = first_be(address="127.0.1.1:9050", instance=None)
    assert "priority_networks" in (result(state, "DORIS_BE_DOWN").hint or "")
