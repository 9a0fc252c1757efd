"""Troubles of Hive that begin in ZooKeeper, HDFS, YARN or MySQL, and tablets of Doris that do not go."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.state import Repair
from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.client.server import Answer
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Compaction, DatabaseState, TableWaits
from bdops.logs.matcher import explain
from bdops.plugin.component import Component
from tests.field.test_reports_hive_doris import OLAP, result
from tests.support.hive.recorded import Recorded
from tests.support.hive.states import HEALTHY, failing, measured
from tests.unit.components.hive.advisor.test_rules import KEPT

STANDBY = "RemoteException(StandbyException): Operation category READ is not supported in state standby"


def told(component: Component[Any], *lines: str) -> str:
    assert component.messages
    return " ".join(trouble.advice for trouble, _, _ in explain(lines, component.messages))


def hint_for(error: str) -> str:
    return result(failing(error), "HIVE_QUERIES_FAILING").hint or ""


def test_a_server_that_has_used_up_its_connections_to_zookeeper() -> None:
    # https://e-com-net.com/article/1188357903657050112.htm
    closed = "WARN zookeeper.ClientCnxn - Session 0x0 for server zk1:2181, unexpected error, closing socket connection"
    assert "maxClientCnxns" in told(HIVE, closed, "java.io.IOException: Connection reset by peer")
    assert "maxClientCnxns" not in told(HIVE, closed, "java.net.ConnectException: Connection refused")
    assert "maxClientCnxns" in told(HIVE, "WARN Too many connections from /10.0.0.1 - max is 50")
    assert "maxClientCnxns" in hint_for("FAILED: Error in acquiring locks: KeeperErrorCode = ConnectionLoss for /hive")


@pytest.mark.parametrize(
    ("error", "said"),
    [
        # https://blog.gitcode.com/1b56ad142a2634540d42da9c498fc480.html: locations from before HDFS had two NameNodes.
        (f"MetaException(message:{STANDBY})", "-updateLocation"),
        # Others of these families.
        ("IllegalArgumentException: Wrong FS: hdfs://old:8020/w/t, expected: hdfs://prod", "-updateLocation"),
        ("KeeperErrorCode = Session expired for /hive", "HIVE_HEAP"),
        ("KeeperErrorCode = NoAuth for /hiveserver2", "getAcl"),
    ],
)
def test_statements_fail_for_a_neighbour(error: str, said: str) -> None:
    assert said in hint_for(error)
    assert said in told(HIVE, error)


def test_a_client_that_tries_the_standby_first_is_no_trouble() -> None:
    assert not told(HIVE, f"INFO retry.RetryInvocationHandler: {STANDBY}, while invoking getFileInfo")


def in_mysql(waits: TableWaits | None) -> CheckResult:
    database = DatabaseState(where="db", rows={"TXNS": 1}, locks_read=False, table_waits=waits)
    return result(replace(HEALTHY, database=database), "HIVE_DATABASE")


def test_sessions_of_mysql_wait_behind_a_change_of_the_metastores_tables() -> None:
    # https://www.csdndocs.com/article/4448922
    found = in_mysql(TableWaits(sessions=7, altering=3, longest_s=14207))
    assert found.severity is Severity.CRITICAL
    assert "autoCreateAll" in (found.hint or "")
    assert "INNODB_TRX" in told(HIVE, "33811831 hive Query 13351 Waiting for table metadata lock ALTER TABLE `TBLS`")
    assert "INNODB_TRX" in hint_for("Unable to fetch table t. java.net.SocketTimeoutException: Read timed out")


def test_other_waits_in_mysql_are_not_blamed_on_the_metastore() -> None:
    assert "autoCreateAll" not in (in_mysql(TableWaits(sessions=7, longest_s=90)).hint or "")
    assert in_mysql(TableWaits(sessions=1, longest_s=1)).severity is Severity.OK
    assert "PROCESS" in in_mysql(TableWaits()).summary
    assert "not read" in in_mysql(None).summary


def test_a_row_of_mysql_stays_locked() -> None:
    # https://codestudyblog.com/8ten8/80328010526.html. MySQL's usual words for that stand in for the stack.
    assert "INNODB_TRX" in told(HIVE, "java.sql.SQLException: Lock wait timeout exceeded; try restarting transaction")


def test_a_heap_that_fills_over_days() -> None:
    # https://blog.youkuaiyun.com/spark_dev/article/details/123040755
    found = result(measured(old_used_bytes=96, old_max_bytes=100), "HIVE_HEAP")
    assert found.severity is Severity.CRITICAL
    assert "stay used" in found.summary


def test_a_compaction_whose_error_names_only_its_job() -> None:
    # https://github.com/apache/hive/pull/2069: a task was preempted, and its second attempt met the first one's file.
    error = "java.io.IOException: Minor compactor job failed for a.t! Hadoop JobId: job_1_0007"
    failed = Compaction(table="a.t", state="failed", failures=1, error=error)
    assert "yarn logs" in (result(replace(HEALTHY, compactions=(failed,)), "HIVE_COMPACTION_FAILED").hint or "")
    exists = "ERROR YarnChild: FileAlreadyExistsException: /w/t/_tmp_3f/delete_delta_1_9/bucket_00000 already exists"
    assert "first attempt" in told(HIVE, exists)


class LikeOneDistinct(Recorded):
    """The plan of a query that reads the same partitions stands in."""

    ONE = "count(DISTINCT user_id)"
    REST = "FROM events WHERE ds IN ('2026-01-07', '2026-01-08')"

    def run(self, sql: str, conf: Mapping[str, str], *, log: bool = False, most_rows: int | None = None) -> Answer:
        if sql.endswith(self.REST):
            sql = f"{sql.partition('SELECT')[0]}SELECT {self.ONE} {self.REST}"
        return super().run(sql, conf, log=log, most_rows=most_rows)

    def table(self, name: str, partitions: tuple[str, ...]) -> Any:
        table = super().table(name, partitions)
        return replace(table, parts=tuple(replace(part, rows=10**8) for part in table.parts))


@pytest.mark.parametrize(
    ("columns", "rules"),
    [
        # https://topic.alibabacloud.com/a/hive39s-font-classtopic-s-color00c1deheadachefont-multi-distinct_1_13_32494461.html
        ("count(DISTINCT id), count(DISTINCT if(amount > 0, id, NULL)), count(DISTINCT user_id)", ["MANY_DISTINCTS"]),
        ("count(DISTINCT id), sum(DISTINCT id), avg(DISTINCT id)", []),
    ],
)
def test_several_distinct_counts_multiply_the_rows(columns: str, rules: list[str]) -> None:
    statement = Statement(name="q", text=f"SELECT {columns} {LikeOneDistinct.REST}", database="shop")
    found = analyze(LikeOneDistinct(KEPT), statement, prove_within_bytes=None)
    assert found
    assert [tip.problem.rule for tip in found.tips] == rules


@pytest.mark.parametrize(
    ("error", "said"),
    [
        # https://github.com/apache/doris/issues/4802: several BEs were decommissioned at once.
        ("unable to choose dest replica", "all BEs but one"),
        ("words that bdops does not know", "SHOW TABLET 500"),
    ],
)
def test_a_decommission_that_the_scheduler_cannot_end(error: str, said: str) -> None:
    backends = tuple(replace(be, alive=True, draining=be.id > 10002) for be in OLAP.backends or ())
    state = replace(OLAP, backends=backends, repairs=(Repair(tablet=500, state="PENDING", error=error),))
    assert said in (result(state, "DORIS_DRAIN_STUCK").hint or "")


def test_a_writer_that_loads_too_often() -> None:
    # https://github.com/DTStack/chunjun/issues/870
    assert "larger batches" in told(DORIS, "tablet writer write failed, tablet_id=15, txn_id=38, err=-235")


def test_tablets_pile_up_where_a_job_replaces_a_table_each_minute() -> None:
    # https://github.com/apache/doris/issues/5626
    assert "RECYCLE BIN" in DORIS.causation.unseen["doris"]
    line = "WARN failed add to meta. tablet[61], backend[28]. errCode = 2, detailMessage = db[-1] does not exist"
    assert "RECYCLE BIN" in told(DORIS, line)


def test_a_broker_that_closes_an_idle_connection_is_reached() -> None:
    # https://github.com/apache/doris/issues/9066
    line = "I0417 18:57:55.6674 12664 data_consumer.h:86] kafka error: Local: Broker transport failure, event: k1:9092"
    assert not told(DORIS, f"{line}/1: Disconnected (after 600012ms in state UP)")
    assert "advertises" in told(DORIS, f"{line}/1: Connect to ipv4#10.0.0.1:9092 failed (after 1ms in state CONNECT)")
