"""Rows and files that stay behind, a driver that asks the wrong catalog, and a join on a constant.

The data file has what a real Hive 4.0.1 answered.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import DatabaseLoad, DatabaseSession, TableWaits
from bdops.logs.matcher import explain
from bdops.plugin.component import Component
from tests.field.test_hive_doris_before_an_alarm import WELL, looks, with_rows
from tests.field.test_reports_hive_doris import result
from tests.support.hive.recorded import Recorded, load, printed
from tests.support.hive.states import HEALTHY, M1, M2, changed

FILE = Path(__file__).with_name("data") / "hive-constant-keys.json.gz"
GIB = 1 << 30


def told(component: Component[Any], line: str) -> str:
    [(trouble, _, _)] = explain(line.splitlines(), component.messages)
    return f"{trouble.means}: {trouble.advice}"


@pytest.mark.parametrize(
    ("text", "said"),
    [
        # http://technicaltidbit.blogspot.com/2013_04_01_archive.html
        ("SELECT a.x FROM a JOIN b ON a.one = b.one WHERE a.y <= b.y", "17,600,000,000 pairs"),
        # http://cloudsqale.com/author/dmtolpeko/ (JSON in one gzip file; each task writes into each partition)
        ("SELECT count(DISTINCT payload) FROM raw", "one task reads each alone"),
        ("SELECT event, sum(y) FROM ev GROUP BY event", "SMALL_FILES"),
    ],
)
def test_a_slow_query_is_told_its_cause(text: str, said: str) -> None:
    hive = Recorded(load(FILE))
    assert said in printed(hive, text)


@pytest.mark.parametrize(("table", "is_named"), [("DELETEME1472008582981", True), ("TBLS", False)])
def test_clients_wait_for_a_scratch_table(table: str, is_named: bool) -> None:
    # https://github.com/datanucleus/datanucleus-rdbms/issues/101
    assert HEALTHY.database
    waiting = DatabaseSession(pid=7, user="hive", elapsed_s=1476, sql=f"SHOW FULL COLUMNS FROM `{table}` FROM `hive`")
    state = replace(
        HEALTHY,
        database=replace(HEALTHY.database, locks_read=False, table_waits=TableWaits(sessions=5, longest_s=1476)),
        database_load=DatabaseLoad(long_running=5, longest=(waiting,)),
    )
    hint = result(state, "HIVE_DATABASE").hint or ""
    assert "SHOW FULL PROCESSLIST" in hint
    assert ("hive.metastore.uris" in hint) is is_named


def test_aborted_transactions_without_a_partition_outlast_compactions() -> None:
    # https://github.com/qubole/spark-acid/issues/76
    assert HEALTHY.transactions
    state = replace(
        changed(HEALTHY, M1, M2, version="3.1.2"), transactions=replace(HEALTHY.transactions, aborted=12_000)
    )
    assert "TC_PARTITION" in looks(state)
    assert "while their files are there" in looks(state)


@pytest.mark.parametrize("table", ["TXN_COMPONENTS", "COMPLETED_TXN_COMPONENTS"])
def test_rows_without_a_partition_fill_a_table(table: str) -> None:
    assert "no partition" in (result(with_rows(**{table: 30_000_000}), "HIVE_TXN_TABLES").hint or "")


def test_zookeeper_takes_no_more_connections_of_a_host() -> None:
    # https://cnblogs.com/panfeng412/archive/2013/03/23/hiveserver2-too-many-zookeeper-connections-issues.html
    line = (
        "WARN zookeeper.ClientCnxn (ClientCnxn.java:run(1089)) - Session 0x0 for server zk1/10.0.0.5:2181, "
        "unexpected error, closing socket connection and attempting reconnect\n"
        "java.io.IOException: Connection reset by peer"
    )
    assert "maxClientCnxns" in told(HIVE, line)


@pytest.mark.parametrize(
    "error",
    [
        # https://github.com/bitsondatadev/trino-getting-started/issues/46
        "Unknown column 'RESERVED' in 'where clause'",
        "Unknown column 'RESERVED' in 'WHERE'",
    ],
)
def test_a_driver_that_takes_mariadb_for_mysql_needs_no_new_schema(error: str) -> None:
    said = told(HIVE, f"java.sql.SQLSyntaxErrorException: {error}")
    assert "useInformationSchema=false" in said
    assert "-upgradeSchema" not in said


def test_a_column_of_the_metastore_still_leads_to_the_schema() -> None:
    assert "-upgradeSchema" in told(HIVE, "java.sql.SQLException: Unknown column 'A0.OWNER_TYPE' in 'field list'")


@pytest.mark.parametrize(
    ("trash_bytes", "said"),
    [
        (225 * GIB, "ADMIN CLEAN TRASH"),  # https://github.com/apache/doris/issues/5574
        (0, "SHOW CATALOG RECYCLE BIN"),  # https://github.com/apache/doris/issues/28043
    ],
)
def test_what_is_deleted_keeps_its_room(trash_bytes: int, said: str) -> None:
    state = replace(
        WELL,
        backends=tuple(
            replace(be, fullest_percent=92, free_bytes=20 * GIB, trash_bytes=trash_bytes) for be in WELL.backends or ()
        ),
        disks=tuple(replace(disk, used_percent=92, free_bytes=20 * GIB) for disk in WELL.disks or ()),
    )
    assert said in (result(state, "DORIS_DISK").hint or "")


def test_a_truncate_finds_no_disk_of_the_medium() -> None:
    # https://github.com/apache/doris/issues/26253
    line = (
        "errCode = 2, detailMessage = Failed to find enough backend, please check the replication num,"
        "replication tag and storage medium."
    )
    assert "counts as HDD" in told(DORIS, line)
