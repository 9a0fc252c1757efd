"""What Hive and Doris wait for, and what a job or a member that is gone has left behind."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.doris.state import Job
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.logs.matcher import LogRules, explain
from bdops.render.logs import log_report
from tests.field.test_reports_hive_doris import OLAP, result
from tests.support.hive.states import HEALTHY, M1, changed

NOT_MADE = "Create replicas failed. Error: Error replicas: 10001=501, 10001=502"
TAKEN = "NodeConflictException: New or moved node:a_9010_2. It conflicts with the socket already used by the member: a"
SESSION = "org.apache.hive.service.cli.session.HiveSessionImpl.acquire"
PARKED = ("sun.misc.Unsafe.park", "java.util.concurrent.Semaphore.acquire")


def optimizer(step: str) -> str:
    stack = f"java.lang.NullPointerException\n\tat org.apache.hadoop.hive.ql.optimizer.{step}(A.java:1)"
    return f"ERROR ql.Driver: FAILED: NullPointerException null\n{stack}"


def thread(name: str, state: str, *frames: str, lock: str = "") -> str:
    stack = "".join(f"\tat {frame}(A.java:1)\n" for frame in frames)
    return f'"{name}" #7 prio=5\n   java.lang.Thread.State: {state}\n{stack}\t{lock}\n\n'


def said(text: str, known: LogRules = HIVE) -> str:
    table = log_report(text.splitlines(), known).tables[0]
    return "\n".join(f"{row['means']} ({row['times']}): {row['advice']}" for row in table.rows) or str(table.empty)


@pytest.mark.parametrize(
    ("known", "text", "words"),
    [
        # https://github.com/trinodb/trino/issues/26360
        (HIVE, "MySQLTransactionRollbackException: Lock wait timeout exceeded; try restarting", "INNODB_TRX"),
        # https://github.com/qubole/spark-acid/issues/54
        (HIVE, "NoSuchTxnException: No such transaction txnid:7", "heartbeat"),
        # https://www.twblogs.net/a/5e4f5152bd9eee101df77bae
        (HIVE, thread("Handler-1", "WAITING (parking)", *PARKED, SESSION), "a connection of its own"),
        # http://blog.51cto.com/boylook/1365451
        (HIVE, optimizer("physical.MetadataOnlyOptimizer$Dispatcher.dispatch"), "hive.optimize.metadataonly"),
        (HIVE, optimizer("SharedWorkOptimizer.transform"), "hive.optimize.shared.work"),
        # https://github.com/apache/doris/issues/66177
        (DORIS, "Table[t]'s state(WAITING_STABLE) is not NORMAL. Do not allow doing ALTER ops", "ADMIN SET TABLE"),
        # https://github.com/apache/doris/issues/2942
        (DORIS, NOT_MADE, "max_create_table_timeout_second"),
        (DORIS, "Create rollup replicas failed. Error: Error replicas:(backendId = 1, tabletId = 2)", "in time"),
        (DORIS, "Create replicas failed. Error: no room", "a full disk"),
        # https://github.com/apache/doris/issues/10410
        (DORIS, TAKEN, "older member"),
        # https://github.com/apache/doris/issues/61536
        (DORIS, "WARN failed to get fe node type from helper node: HostInfo{host='a', port=9010}.", "http_port"),
        # https://github.com/apache/doris/issues/46432
        (DORIS, "*** Query id: 77d1-b07b ***\n*** SIGSEGV address not mapped to object (@0x2e0) ***", "fe.audit.log"),
    ],
)
def test_a_log_leads_to_the_cause(known: LogRules, text: str, words: str) -> None:
    assert words in said(text, known)


def test_no_metastore_begins_compactions() -> None:
    # https://github.com/TOSIT-IO/tdp-collection/issues/797
    state = changed(HEALTHY, M1, settings={"hive.compactor.initiator.on": "false"})
    assert "in one metastore" in (result(state, "HIVE_COMPACTOR").hint or "")


def test_a_job_whose_tablets_came_late_gets_more_time() -> None:
    job = Job(kind="schema change", database="a", name="t", state="CANCELLED", error=NOT_MADE, ended_at=OLAP.taken_at)
    assert "max_create_table_timeout_second" in (result(replace(OLAP, jobs=(job,)), "DORIS_JOBS").hint or "")


BLOCKED = thread("rpc", "BLOCKED (on object monitor)", "org.a.Table.read", lock="- waiting to lock <0x1> (a org.a.T)")
HOLDER = thread("report", "RUNNABLE", "java.net.Socket.read", "org.a.Client.call", lock="- locked <0x1> (a org.a.T)")
IDLE = thread("pool-1", "WAITING (parking)", *PARKED)


@pytest.mark.parametrize("known", [HIVE, DORIS])
def test_a_long_dump_names_the_thread_that_holds_the_others_up(known: LogRules) -> None:
    told = said(HOLDER + BLOCKED * 3 + IDLE * 500, known)
    assert "Table.read (3)" in told
    assert '"report" holds it, in Client.call' in told


def test_a_thread_that_has_given_the_lock_up_does_not_hold_it() -> None:
    gave_up = thread("a", "WAITING", "org.a.B.c", lock="- waiting on <0x1> (a org.a.T)\n\t- locked <0x1> (a org.a.T)")
    assert '"report" holds it' in said(HOLDER + gave_up + BLOCKED)


def test_only_the_last_of_several_dumps_counts() -> None:
    assert "Table.read (2)" in said(f"Full thread dump OpenJDK\n{HOLDER}{BLOCKED * 2}" * 3)


def test_a_dump_in_which_nothing_waits_is_not_taken_for_an_error() -> None:
    assert "a thread dump of 3 threads" in said(HOLDER + IDLE + thread("h", "RUNNABLE", SESSION))


def test_the_stack_of_an_exception_is_no_thread_that_waits() -> None:
    assert not list(explain(["WARN a.B: closed", "java.lang.Exception", f"\tat {SESSION}(A.java:1)"], HIVE))
