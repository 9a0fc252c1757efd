"""Errors of Hive and Doris, and whose they are: a task's, the database's, the vectorizer's, a host's."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.components.hive.state import Lock
from bdops.logs.matcher import LogRules, explain
from bdops.render.logs import log_report
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HEALTHY, failing

NO_COLUMN = (
    "FAILED: SemanticException org.apache.hadoop.hive.ql.metadata.HiveException: The column KEY._col6:0._col0 is not "
    "in the vectorization context column map {KEY._col0=0}."
)
DEADLOCK = "WARN txn.TxnHandler - Deadlock detected in checkLock(7). Will wait 200ms try again up to 10 times.\n"
NO_WRITE = (
    "com.sleepycat.je.rep.ReplicaWriteException: (JE 18.3.12) Problem closing transaction 20. The current state is:"
)
NO_START = f"ERROR (main|1) error to open replicated environment. will exit.\n{NO_WRITE}UNKNOWN."
KILLED = '/opt/fe/bin/start_fe.sh: line 265:   162 Killed    "${JAVA}" -XX:OnOutOfMemoryError="kill -9 %p" DorisFE'
NO_HEAP = "java.lang.OutOfMemoryError: Java heap space"
STACK = "\n\tat a.B.c(B.java:1)\n"
TRACE = f"java.lang.RuntimeException: {NO_HEAP}{STACK}Caused by: {NO_HEAP}{STACK}"
VERTEX = "ERROR : Vertex failed, vertexName=Map 5, diagnostics=[TaskAttempt 0 failed, info=[Error: "
OF_SERVER = f"ERROR [pool-1] thrift.Server: broke\njava.lang.RuntimeException: no rows{STACK}Caused by: {NO_HEAP}"
TASK, SERVER = "a task of a statement ran out of heap", "its heap is full"


def rows(text: str) -> list[Any]:
    return list(log_report(text.splitlines(), HIVE, "hive").tables[0].rows)


@pytest.mark.parametrize(
    ("known", "text", "said"),
    [
        # https://cloud.tencent.com/developer/article/2001190
        (
            HIVE,
            "ClassCastException: hive.ql.io.orc.OrcStruct cannot be cast to org.apache.hadoop.io.BinaryComparable",
            "SerDe",
        ),
        # https://jianshuapi.com/p/cb200f6bd25b
        (HIVE, NO_COLUMN, "hive.vectorized.execution.enabled=false"),
        (HIVE, "FAILED: SemanticException Could not vectorize expression: f", "hive.vectorized.execution.enabled"),
        # https://github.com/apache/iceberg/issues/366
        (HIVE, DEADLOCK * 5, "take turns"),
        # Others of that family: the metastore's own words for what its database did.
        (HIVE, "ERROR txn.TxnHandler: Too many repeated deadlocks in lock(7), giving up.", "take turns"),
        (HIVE, "SQLException: ORA-00060: deadlock detected while waiting for resource", "take turns"),
        (
            HIVE,
            "ERROR txn.TxnHandler: Fatal error in lock(7). Retry limit (10) reached. Last error: x",
            "HIVE_DATABASE",
        ),
        # https://github.com/apache/doris/issues/1804
        (DORIS, "E0913 14:20:01.0 1 main.cpp:190] Doris Be http service did not start correctly, exiting", "ss -ltnp"),
        # https://github.com/apache/doris/issues/39033
        (DORIS, "Please disable swap memory before installation.", "swapoff"),
        # https://github.com/apache/doris/issues/43751
        (DORIS, KILLED, "dmesg"),
        # https://github.com/apache/doris/issues/12528
        (DORIS, NO_START, "priority_networks"),
        # https://github.com/apache/doris/issues/31079
        (DORIS, f"{NO_WRITE}REPLICA.", "statement"),
    ],
)
def test_a_log_leads_to_the_cause(known: LogRules, text: str, said: str) -> None:
    assert said in next(explain(text.splitlines(), known))[0].advice


@pytest.mark.parametrize(
    ("error", "said"),
    [
        (NO_COLUMN, "hive.vectorized.execution.enabled=false"),
        # https://github.com/cloudera/hue/issues/739
        ("SecretManager$InvalidToken: token expired or does not exist: owner=kai", "old session"),
        # https://github.com/bloomberg/chef-bach/issues/26
        ('AccessControlException: Permission denied: user=bob, access=WRITE, inode="/tmp/hive-hive"', "mode 733"),
    ],
)
def test_statements_that_fail_lead_to_the_cause(error: str, said: str) -> None:
    assert said in (result(failing(error), "HIVE_QUERIES_FAILING").hint or "")


def test_a_lock_that_a_writer_left_is_found() -> None:
    # https://github.com/apache/paimon/pull/6783
    then = HEALTHY.taken_at - timedelta(hours=1)
    left = Lock(id=7, table="db.t", waits=False, user="flink", host="tm1", acquired_at=then, heard_at=then)
    waiting = replace(left, id=9, waits=True, blocked_by=7, acquired_at=None, heard_at=HEALTHY.taken_at)
    assert "hive.txn.timeout" in (result(replace(HEALTHY, locks=(left, waiting)), "HIVE_LOCKS").hint or "")


@pytest.mark.parametrize(
    ("known", "text"),
    [
        (HIVE, DEADLOCK + "INFO a.B: served\n" * 100),
        (HIVE, "INFO physical.Vectorizer: Cannot vectorize: Could not vectorize expression (mode = PROJECTION): f"),
        (DORIS, f"{KILLED}\nstart time: Tue Jan 5 09:49:16 CST 2021"),
    ],
)
def test_what_is_over_or_does_no_harm_is_not_told(known: LogRules, text: str) -> None:
    assert not list(explain(text.splitlines(), known))


@pytest.mark.parametrize(
    ("text", "means"),
    [
        (VERTEX + TRACE, [TASK]),
        (f"{VERTEX}{TRACE}], TaskAttempt 1 failed, info=[Error: {TRACE}", [TASK]),
        (f"{VERTEX}{TRACE}, errorMessage=Cannot recover from this error:{TRACE}", [TASK]),
        (f"FATAL [main] mapred.YarnChild: Error running child : {NO_HEAP}", ["a task of MapReduce ran out of heap"]),
        (VERTEX + TRACE + OF_SERVER, [TASK, SERVER]),
        (f"{VERTEX}lost\n{OF_SERVER}", [SERVER, "a task of Tez failed"]),
    ],
)
def test_a_full_heap_is_that_of_the_process_that_ran_out(text: str, means: list[str]) -> None:
    assert [row["means"] for row in rows(text)] == means


def test_a_vague_error_is_told_once() -> None:
    [row] = rows("ERROR ql.Driver: FAILED: SemanticException [Error 10008]: Ambiguous table alias")
    assert "Ambiguous" not in row["advice"]


def test_a_vague_error_keeps_its_unknown_cause() -> None:
    [row] = rows(f"ERROR ql.Driver: FAILED: SemanticException\nCaused by: a.OddException: no moon{STACK}")
    assert "no moon" in row["advice"]


def test_a_vague_error_does_not_hide_another_after_it() -> None:
    _, last = rows("ERROR ql.Driver: FAILED: SemanticException x\nERROR a.B: no moon")
    assert "no moon" in last["advice"]
