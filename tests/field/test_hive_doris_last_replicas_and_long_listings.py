"""A version that no replica has, listings of partitions that load a database, and three slow queries.

The data file has what a real Hive 4.0.1 answered about the queries.
"""

from __future__ import annotations

import gzip
import json
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.facts import cluster
from bdops.components.hive.state import DatabaseLoad, DatabaseSession, DatabaseState, HiveState, Metrics, Query, Session
from bdops.logs.matcher import explain
from tests.field.test_hive_doris_before_an_alarm import WELL, looks
from tests.field.test_reports_hive_doris import result
from tests.support.hive.recorded import Recorded, printed
from tests.support.hive.states import GONE, HANGS, HEALTHY, M1, M2, S4, changed

FILE = Path(__file__).with_name("data") / "hive-windows-and-dense-files.json.gz"
SLOW = {
    # https://tracholar.github.io/wiki/hive/hive-window-function-question.html
    "SELECT id, array_search(score, cuts) FROM "
    "(SELECT id, score, percentile_approx(score, array(0.25, 0.5, 0.75)) OVER () cuts FROM scores) t": "WINDOW_OF_ALL",
}
LISTING = 'select "PARTITIONS"."PART_ID" from "PARTITIONS" inner join "TBLS" on "TBLS"."TBL_NAME" = ?'
OF_A_SCHEDULER = Session(id="s", user="ds", address="10.0.0.9", operations=0, age_s=600, idle_s=600)


def holding(count: int) -> HiveState:
    sessions, metrics = (OF_A_SCHEDULER,) * count, Metrics(connections=count)
    return changed(HEALTHY, S4, settings={cluster.THREADS: "500"}, sessions=sessions, metrics=metrics)


def busy_with(sql: str) -> HiveState:
    one = DatabaseSession(pid=7, user="hive", address="node1", elapsed_s=40, is_idle=False, sql=sql)
    load = DatabaseLoad(connections=20, most_connections=151, long_running=1, longest=(one,))
    return replace(HEALTHY, database_load=load)


@pytest.mark.parametrize(("text", "expected"), SLOW.items())
def test_a_slow_query_leads_to_its_cause(text: str, expected: str) -> None:
    hive = Recorded(json.loads(gzip.decompress(FILE.read_bytes())))
    assert expected in printed(hive, text)


def test_a_server_whose_threads_are_all_at_work_needs_more() -> None:
    # https://github.com/apache/dolphinscheduler/issues/10889
    queries = (Query(id="q", state="RUNNING", user="ds", elapsed_s=20),) * 500
    found = result(changed(holding(500), S4, queries=queries, **HANGS), "HIVE_SESSIONS")
    assert found.severity is Severity.CRITICAL
    assert cluster.THREADS in (found.hint or "")


def test_a_scheduler_that_keeps_opening_connections_is_named() -> None:
    # https://github.com/apache/dolphinscheduler/issues/11093
    assert "420 sessions of ds from 10.0.0.9" in result(holding(420), "HIVE_SESSIONS").summary


@pytest.mark.parametrize(
    "sql",
    [
        LISTING,  # https://github.com/trinodb/trino/issues/19420
        "SELECT ... FROM `PARTITIONS` `A0` LEFT OUTER JOIN `TBLS` `B0` ON `A0`.`TBL_ID` = `B0`.`TBL_ID`",
        'select ... from "public"."PART_COL_STATS" where "PARTITION_NAME" in (?)',
        'delete from "PARTITION_PARAMS" where "PART_ID" in (?)',
    ],
)
def test_a_long_statement_on_partitions_leads_to_the_client_that_asks(sql: str) -> None:
    assert "audit lines" in looks(busy_with(sql))
    slow = changed(busy_with(sql), M1, M2, canary_ms=6000)
    assert "audit lines" in (result(slow, "HIVE_METASTORE_SLOW").hint or "")


def test_another_long_statement_leads_to_its_plan_alone() -> None:
    said = looks(busy_with('select "CTC_PARTITION" from "COMPLETED_TXN_COMPONENTS"'))
    assert "`EXPLAIN`" in said
    assert "audit lines" not in said


def test_a_database_without_tables_leads_to_schematool() -> None:
    # https://github.com/iflytek/datasophon/issues/146
    state = replace(changed(HEALTHY, M1, M2, **GONE), database=DatabaseState(where="db", rows={}))
    assert "-initSchema" in (result(state, "HIVE_DATABASE").hint or "")


def test_old_open_loads_use_up_the_quota() -> None:
    # https://github.com/apache/doris/issues/28227
    oldest = doris.OpenLoad(transaction=5, label="l1", status="PREPARE", began_at=WELL.taken_at - timedelta(hours=5))
    state = replace(
        WELL,
        loads=(doris.Loads(database="shop", done=0, oldest_open=oldest),),
        quotas=(doris.Quota(database="shop", kind="transaction", limit=1000, used=1000),),
    )
    assert "transaction 5 of shop is PREPARE" in (result(state, "DORIS_QUOTA").hint or "")


def test_a_version_that_no_replica_has_is_not_repaired() -> None:
    # https://github.com/apache/doris/issues/66301
    assert DORIS.messages
    [(trouble, _, _)] = explain(["fail to find path in version_graph. spec_version: 0-51946"], DORIS.messages)
    assert "skip_missing_version" in trouble.advice
    assert "may count as healthy" in trouble.advice


def test_a_disk_with_the_only_replicas_is_kept_and_brought_back() -> None:
    # https://github.com/apache/doris/issues/32938
    first, *others = WELL.disks or ()
    lost = doris.Database(id=1, name="shop", tablets=320, counts={"Unrecoverable": 45})
    state = replace(WELL, disks=(replace(first, online=False), *others), databases=(lost,))
    assert "broken_storage_path" in (result(state, "DORIS_DISK").hint or "")
