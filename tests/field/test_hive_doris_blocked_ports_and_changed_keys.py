"""Ports that a host blocks, bucket columns that were changed, changes of tables under a new master, missing classes."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.doris import state as doris
from bdops.components.doris.gates.stop_notes import stop_notes
from bdops.components.doris.log_lines import LOG_RULES as OF_DORIS
from bdops.components.hive.log_lines import LOG_RULES as OF_HIVE
from bdops.logs.matcher import LogRules, describe_error, explain
from tests.field.test_hive_doris_before_an_alarm import WELL
from tests.field.test_hive_doris_odd_names_and_new_disks import noted
from tests.field.test_reports_hive_doris import result

OTHER_COLUMNS = "errCode = 2, detailMessage = Cannot assign hash distribution with different distribution cols."
NO_LOAD = "no load of shop"
TOLD = [
    # https://github.com/apache/doris/issues/27686
    (OF_DORIS, "RpcException: (10.0.0.3)[THRIFT_RPC_ERROR]failed to send brpc batch, error=Host is down", "firewall"),
    (OF_DORIS, "socket.cpp:1195] Fail to wait EPOLLOUT of fd=568: Connection timed out [110]", "firewall"),
    (OF_DORIS, "[E112]Not connected to 10.0.0.3:8060 yet", "firewall"),
    # https://github.com/apache/doris/issues/14121
    (OF_DORIS, "data_consumer.h:94] kafka error: Local: Broker transport failure", "keep it paused"),
    # https://github.com/apache/doris/issues/3889
    (OF_DORIS, "ERROR errors while publish version to all backends\njava.util.NoSuchElementException", "a fault of"),
    # https://github.com/apache/doris/issues/28226
    (OF_DORIS, f"dynamic add partition failed: {OTHER_COLUMNS}", "DISTRIBUTED BY"),
    # https://github.com/apache/doris/issues/20405
    (OF_DORIS, "[INTERNAL_ERROR]distributed column not found, column =k1", "DISTRIBUTED BY"),
    (OF_DORIS, "errCode = 2, detailMessage = Table[orders] is not under SCHEMA_CHANGE.", "SHOW ALTER TABLE COLUMN"),
    # https://github.com/stackabletech/trino-operator/issues/783
    (
        OF_HIVE,
        "ERROR MetaException(message:org.apache.hadoop.hive.metastore.SerDeStorageSchemaReader class not found)",
        "metastore-site.xml",
    ),
    # https://github.com/cjuexuan/mynote/issues/45
    (
        OF_HIVE,
        "Task has been rejected by ExecutorService 11 times till timedout, reason: RejectedExecutionException",
        "which client keeps them",
    ),
    # https://github.com/mattshma/bigdata/issues/11
    (OF_HIVE, "java.sql.BatchUpdateException: Incorrect string value: '\\xE5' for column 'COMMENT' at row 1", "latin1"),
    # https://github.com/rcongiu/Hive-JSON-Serde/issues/176
    (OF_HIVE, "MetaException(message:java.lang.ClassNotFoundException Class a.JsonSerDe not found)", "metastores too"),
]


def with_job(state: str, kind: doris.JobKind = "schema change", error: str | None = None) -> doris.DorisState:
    began_at = WELL.taken_at - timedelta(hours=3)
    job = doris.Job(kind=kind, database="shop", name="orders", state=state, began_at=began_at, error=error)
    return replace(WELL, jobs=(job,), commits=(), loads=(doris.Loads(database="shop", done=5),))


def hint(state: doris.DorisState) -> str:
    return result(state, "DORIS_JOBS").hint or ""


def told_of_a_change(state: doris.DorisState) -> list[bool]:
    """For each FE whose stop is told of it, whether that is the master."""
    notes = stop_notes(state)
    return [fe.is_master for fe in state.frontends or () if "shop.orders" in notes.get(fe.instance or "", "")]


@pytest.mark.parametrize(("known", "error", "words"), TOLD)
def test_an_error_leads_to_its_cause(known: LogRules, error: str, words: str) -> None:
    found = describe_error(error, known)
    assert found
    assert words in found.advice


def test_partitions_that_are_not_made_lead_to_the_bucket_columns() -> None:
    # https://github.com/apache/doris/issues/19981
    assert "DISTRIBUTED BY" in hint(with_job("ERROR", "dynamic partition", OTHER_COLUMNS))
    ((found, _, _),) = explain([f"WARN dynamic add partition failed: {OTHER_COLUMNS}"], OF_DORIS)
    assert "DISTRIBUTED BY" in found.advice


@pytest.mark.parametrize("job", ["PENDING", "WAITING_TXN", "RUNNING"])
@pytest.mark.parametrize("kind", ["schema change", "rollup"])
def test_the_stop_of_the_master_names_a_change_of_a_table(job: str, kind: doris.JobKind) -> None:
    # https://github.com/apache/doris/pull/19838
    assert told_of_a_change(with_job(job, kind)) == [True]


def test_a_change_that_has_ended_does_not_matter_to_a_stop() -> None:
    assert told_of_a_change(with_job("CANCELLED")) == []


def test_a_change_that_waits_for_no_load_leads_to_the_restart() -> None:
    # https://github.com/apache/doris/pull/19838
    said = hint(with_job("WAITING_TXN"))
    assert NO_LOAD in said
    assert "restarted" in said


def test_loads_that_were_not_read_or_are_old_stay_the_cause() -> None:
    waits = with_job("WAITING_TXN")
    old = doris.OpenLoad(transaction=7, label="feed", status="PREPARE", began_at=WELL.taken_at - timedelta(hours=4))
    for loads in (None, (), (doris.Loads(database="shop", oldest_open=old),)):
        assert NO_LOAD not in hint(replace(waits, loads=loads))
    assert NO_LOAD not in hint(replace(waits, commits=None))


def test_a_partition_with_braces_is_dropped_by_its_plain_value() -> None:
    # https://blog.youkuaiyun.com/qq_32066409/article/details/110632559
    assert "DROP PARTITION (`ds`='{{yyMMdd}')" in noted("201122", "%7B%7ByyMMdd}")
