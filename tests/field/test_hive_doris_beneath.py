"""Troubles whose cause lies beneath Hive and Doris: in the metastore's database, in threads, files and the CPU."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import CheckResult
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.advisor import reports
from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.client.metastore import thrift_types
from bdops.components.hive.collect import parse
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.log_lines import LOG_RULES
from bdops.logs.matcher import explain
from bdops.plugin.component import Component
from bdops.render.logs import log_report
from tests.field.test_reports_hive_doris import OLAP, locked, ms_ago, result
from tests.support.hive import recorded
from tests.support.hive.queries import BAD
from tests.support.hive.states import HEALTHY, M1, S3, S4, changed, failing

MINOR, MAJOR = 1, 2
REFUSED_BY_THE_DATABASE = [
    # https://blg.robot-house.us/posts/why-are-you-like-this/: after a failover the counter was behind its table.
    ("Duplicate entry '5121' for key 'PRIMARY'", "SEQUENCE_TABLE"),
    # https://github.com/apache/hive/pull/484: a metastore had left a transaction open in MySQL.
    ("Lock wait timeout exceeded; try restarting transaction", "INNODB_TRX"),
    # Others of that family.
    ("Duplicate entry '77' for key 'NOTIFICATION_LOG.NOTIFICATION_LOG_EVENT_ID'", "NOTIFICATION_SEQUENCE"),
    ('duplicate key value violates unique constraint "NOTIFICATION_LOG_pkey"', "SEQUENCE_TABLE"),
    ("The MySQL server is running with the --read-only option so it cannot execute this statement", "primary"),
    ("cannot execute INSERT in a read-only transaction", "primary"),
    ("The table 'PARTITION_PARAMS' is full", "disk"),
    ("Incorrect string value: '\\xE4\\xB8' for column 'PARAM_VALUE' at row 1", "character set"),
]
UNREAD = "failed to initialize storage reader. tablet=22.12.de41-e1cf, res={}, backend=10.0.0.1"
LOGS = [
    # https://github.com/chuqbach/Big-Data-Installation/issues/2
    (HIVE, "java.lang.RuntimeException: Error initializing notification event poll", "hadoop.proxyuser"),
    # https://github.com/dataease/dataease/issues/5869: the BE never started, on a CPU without AVX2.
    (DORIS, "There is no scanNode Backend available.[10003: not alive]", "be.out"),
    (DORIS, "start_be.sh: line 245: 12 Illegal instruction (core dumped) doris_be", "avx2"),
    # https://github.com/apache/doris/issues/5936: the tablets of a view that was being built were not compacted.
    (DORIS, "tablet writer write failed, tablet_id=15, txn_id=38, err=-235", "SHOW ALTER TABLE"),
    # https://github.com/apache/doris/issues/3270
    (DORIS, UNREAD.format(-230), "tablet_rowset_stale_sweep_time_sec"),
    # Others of these families.
    (DORIS, "*** Query id: 66dc-b45c ***\n*** SIGILL illegal operand (@0x55) received by PID 12", "avx2"),
    (DORIS, UNREAD.format(-214), "SHOW TABLET"),
    (DORIS, UNREAD.format("[NOT_IMPLEMENTED_ERROR]"), "be.INFO"),
    (DORIS, "tablet 110 has few replicas: 1, alive backends: [10003]", "DORIS_BE_DOWN"),
    (DORIS, "disk 4711 on backend 10003 exceed limit usage", "DORIS_DISK"),
    *((HIVE, f"ERROR metastore.RetryingHMSHandler: {text}", said) for text, said in REFUSED_BY_THE_DATABASE),
]


@pytest.mark.parametrize(("component", "text", "said"), LOGS)
def test_a_message_leads_to_the_cause(component: Component[Any], text: str, said: str) -> None:
    assert component.messages
    [(trouble, _, _)] = explain(text.splitlines(), component.messages)
    assert said in trouble.advice


@pytest.mark.parametrize(("cause", "said"), REFUSED_BY_THE_DATABASE)
def test_statements_fail_for_what_the_database_refuses(cause: str, said: str) -> None:
    error = parse.root_error(f"FAILED: Execution Error, return code 1\nCaused by: java.sql.SQLException: {cause}")
    assert said in (result(failing(error or ""), "HIVE_QUERIES_FAILING").hint or "")


def test_a_name_that_is_taken_is_no_fault_of_a_counter() -> None:
    taken = failing("Duplicate entry 'orders-2' for key 'UNIQUETABLE'")
    assert "SEQUENCE_TABLE" not in (result(taken, "HIVE_QUERIES_FAILING").hint or "")


def test_a_server_that_hangs_and_tells_no_statements_is_asked_for_its_threads() -> None:
    # https://community.cloudera.com/t5/Community-Articles/Hiveserver2-Hung-issues-in-Compilation-Phase/ta-p/248566
    hangs = changed(HEALTHY, S4, failure="silent", queries=None, sessions=None, history=None)
    for state in (hangs, changed(hangs, S3, failure="refused")):
        hint = result(state, "HIVE_SERVER_DOWN").hint or ""
        assert "jstack" in hint
        assert "compil" in hint
    for state in (changed(hangs, M1, failure="silent"), changed(HEALTHY, S4, failure="refused")):
        assert "jstack" not in (result(state, "HIVE_SERVER_DOWN").hint or "")


def failed(kind: int | None, error: str | None) -> CheckResult:
    told = {"dbname": "shop", "tablename": "t", "type": kind, "state": "failed", "errorMessage": error}
    entries = [thrift_types().ShowCompactResponseElement(id=n, **told) for n in (1, 2)]
    return result(replace(HEALTHY, compactions=parse.compactions(entries)), "HIVE_COMPACTION_FAILED")


def test_a_minor_compaction_fails_on_files_that_were_loaded() -> None:
    # https://github.com/apache/hive/pull/3000
    found = failed(MINOR, "java.lang.NullPointerException")
    assert "minor" in found.summary
    assert "LOAD DATA" in (found.hint or "")
    for other in (failed(MAJOR, "NullPointerException"), failed(None, "NullPointerException"), failed(MINOR, "denied")):
        assert "LOAD DATA" not in (other.hint or "")


def test_a_failed_compaction_without_an_error_leads_to_the_workers_log() -> None:
    assert "log" in (failed(MAJOR, None).hint or "")


def test_the_lock_of_an_earlier_run_keeps_a_commit_waiting() -> None:
    # https://github.com/apache/iceberg/issues/9654
    found = locked({"lastheartbeat": ms_ago(300), "acquiredat": ms_ago(300)}, {"state": 2, "blockedByExtId": 1})
    assert "no heartbeat" in found.summary
    assert "hive.compactor.initiator.on" in (found.hint or "")


def test_a_join_by_or_has_no_key() -> None:
    # https://ithy.com/article/hive-query-opt-yl7cipws. The recorded plan of another join without a key stands in.
    text = "SELECT max(o.amount + t.amount) FROM orders o LEFT JOIN tiny t ON o.id = t.id OR o.user_id = t.user_id"
    hive = recorded.Recorded({key.replace(BAD["CROSS_PRODUCT"], text): v for key, v in recorded.load().items()})
    found = analyze(hive, Statement(name="q", text=text, database="shop"))
    assert found
    assert any("cannot join by an OR" in line for line, _ in reports.lines(found))


def test_a_high_compaction_score_may_come_from_a_view_that_is_being_built() -> None:
    # https://github.com/apache/doris/issues/5936
    figures = tuple(replace(one, compaction=dict.fromkeys(one.compaction or (), 501)) for one in OLAP.figures or ())
    assert "SHOW ALTER TABLE" in (result(replace(OLAP, figures=figures), "DORIS_COMPACTION").hint or "")


def test_the_summary_of_mapreduce_is_no_cause() -> None:
    lines = (
        "Error during job, obtaining debugging information...",
        "FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.mr.MapRedTask",
        "MapReduce Jobs Launched: ",
        "Stage-Stage-1: Map: 1  Reduce: 1   HDFS Read: 0 HDFS Write: 0 FAIL",
        "Total MapReduce CPU Time Spent: 0 msec",
    )
    (row,) = log_report(lines, LOG_RULES, "hive").tables[0].rows
    assert row["advice"].startswith("Code 2")
