"""States that were saved from the lab during real faults, and healthy ones that resemble them."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.hive.advisor.timeline import slow_steps
from bdops.components.hive.checks.causation import CAUSATION
from bdops.components.hive.checks.compactions import diagnose_cleaner
from bdops.components.hive.component import COMPONENT
from bdops.components.hive.facts import cluster, stages, waits
from bdops.components.hive.gates.restart import gate_facts
from bdops.components.hive.state import (
    Compaction,
    HiveState,
    Lock,
    Query,
    Server,
    Transaction,
    Transactions,
    ZooKeeperLock,
)
from bdops.components.hive.views import lists
from bdops.core.gate import Permission, evaluate
from bdops.diagnosis.causes import CauseGraph, find_problems
from tests.support.hive.states import (
    HANGS,
    HEALTHY,
    M1,
    M2,
    NOW,
    S4,
    advice_ids,
    changed,
    failing,
    measured,
    result,
    saved,
)


@pytest.mark.parametrize(
    ("name", "code", "cause"),
    [
        ("slow-database", "HIVE_SERVER_DOWN", "hive.server.waits_for_metastore"),
        ("very-slow-database", "HIVE_METASTORE_DOWN", "hive.metastore.all_hang"),
        ("cleaner-is-off", "HIVE_CLEANING_AGE", "hive.cleaner.off"),
        ("failures-no-longer-listed", "HIVE_QUERIES_FAILING", "hive.failures.beyond_history"),
    ],
)
def test_a_real_fault_is_diagnosed(name: str, code: str, cause: str) -> None:
    assert cause in result(saved(name), code).causes


@pytest.mark.parametrize(
    ("name", "symptom", "cause"),
    [
        ("slow-database", "HIVE_SERVER_DOWN", "HIVE_METASTORE_SLOW"),
        ("cleaner-is-off", "HIVE_CLEANING_AGE", "HIVE_COMPACTOR"),
    ],
)
def test_why_links_a_real_symptom_to_its_cause(name: str, symptom: str, cause: str) -> None:
    graph = CauseGraph(find_problems(run_checks(COMPONENT.checks, saved(name), component="hive")), CAUSATION)
    explained = graph.explain(problem for problem in graph.problems if problem.code == symptom)
    assert cause in {because.code for problem in explained for because in problem.because}


def test_a_server_that_waits_for_a_slow_metastore_is_not_down() -> None:
    answer = evaluate(gate_facts(saved("slow-database")), {"prod/hive/node3/hiveserver2"})
    assert answer.verdict is Permission.UNKNOWN


def test_a_drop_waits_for_its_table_and_not_for_the_database() -> None:
    state = saved("drop-waits-for-a-reader")
    (drop,) = (q for s in state.servers or () for q in s.queries or () if q.sql.startswith("drop"))
    assert (lock := waits.asked_lock(state, drop))
    assert (lock.table, lock.blocked_by) == ("ck.l", 83)


def aged(state: HiveState, by_s: float) -> HiveState:
    servers = (
        replace(s, queries=tuple(replace(q, elapsed_s=(q.elapsed_s or 0) + by_s) for q in s.queries or ()))
        for s in state.servers or ()
    )
    return replace(state, servers=tuple(servers), taken_at=state.taken_at + timedelta(seconds=by_s))


def test_the_query_list_shows_who_waits_for_a_lock() -> None:
    rows = lists.queries(saved("drop-waits-for-a-reader")).tables[0].rows
    assert [row["stage"] for row in rows] == [stages.RUNNING, *[waits.FOR_A_LOCK] * 3]


def test_why_leads_from_a_waiting_statement_to_the_holder_of_the_lock() -> None:
    state = aged(replace(saved("drop-waits-for-a-reader"), transactions=None), 700)
    causes = CauseGraph(find_problems(run_checks(COMPONENT.checks, state, component="hive")), CAUSATION)
    (late,) = causes.explain(problem for problem in causes.problems if problem.code == "HIVE_QUERY_AGE")
    assert (len(late.objects), "waiting for a lock on ck.l" in late.detail) == (3, True)
    assert [(cause.code, cause.objects) for cause in late.because] == [("HIVE_LOCKS", ("ck.l",))]


@pytest.mark.parametrize(("stage", "is_reported"), [("compiled", True), ("executing", False)])
def test_a_wait_in_zookeeper_is_reported_before_it_is_an_alarm(stage: Any, is_reported: bool) -> None:
    lock = ZooKeeperLock(znode="/z/db/sales/LOCK-EXCLUSIVE-0", table="db.sales", acquired_at=NOW - timedelta(minutes=1))
    query = Query(id="q", state="RUNNING", stage=stage, sql="SELECT * FROM db.sales", elapsed_s=20)
    state = replace(changed(HEALTHY, S4, queries=(query,)), zookeeper_locks=(lock,))
    check_result = result(state, "HIVE_LOCKS")
    assert (check_result.severity, "hive.locks.old_in_zookeeper" in check_result.causes) == (Severity.OK, is_reported)
    assert (lists.queries(state).tables[0].rows[0]["stage"] == waits.MAYBE_FOR_A_LOCK) is is_reported


def test_a_running_statement_is_not_mistaken_for_the_waiter_of_its_user() -> None:
    state = replace(HEALTHY, locks=(Lock(id=2, table="db.sales", waits=True, user="etl"),))
    query = Query(id="q", state="RUNNING", stage="executing", user="etl", sql="SELECT * FROM db.sales")
    assert not waits.may_wait_for_lock(state, query)


def test_statements_behind_a_lock_are_not_sent_to_yarn_or_to_more_threads() -> None:
    queries = tuple(
        Query(id=f"q{n}", state="RUNNING", stage="compiled", sql="SELECT 1", elapsed_s=120) for n in range(12)
    )
    locks = tuple(Lock(id=n, table="db.t", waits=True, query=item.id) for n, item in enumerate(queries))
    state = replace(changed(measured(waiting_for_a_thread=1), S4, queries=queries), locks=locks)
    causes = result(state, "HIVE_QUERY_AGE").causes
    assert not {"hive.query.many_slow", "hive.query.waits_for_thread"} & {*causes}


@pytest.mark.parametrize(
    ("cleaned_after", "cause"), [(845, "older_transaction"), (844, "no_older_transaction"), (None, "maybe_transaction")]
)
def test_a_transaction_that_began_during_a_compaction_blocks_the_cleaner(cleaned_after: int | None, cause: str) -> None:
    began = NOW - timedelta(days=2)
    later = Transaction(id=844, started_at=began + timedelta(seconds=4))
    state = replace(HEALTHY, transactions=Transactions(newest_id=900, open=1, oldest=(later,)))
    compaction = Compaction(table="a.t", state="ready for cleaning", uncleaned_since=began, cleaned_after=cleaned_after)
    assert advice_ids(diagnose_cleaner(state, compaction))[0] == f"hive.cleaner.{cause}"


@pytest.mark.parametrize(
    ("fields", "severity"),
    [
        ({"old_used_bytes": 96, "old_max_bytes": 100, "has_g1": True}, Severity.WARNING),
        ({"old_used_bytes": 96, "old_max_bytes": 100, "has_g1": True, "since_full_s": 60}, Severity.CRITICAL),
        ({"last_full_s": 40, "since_full_s": 60}, Severity.CRITICAL),
        ({"last_full_s": 40, "since_full_s": 6000}, Severity.OK),
    ],
)
def test_a_heap_is_evaluated_by_its_last_full_collection(fields: dict[str, object], severity: Severity) -> None:
    assert result(measured(**fields), "HIVE_HEAP").severity is severity


def test_a_web_port_timeout_right_after_a_full_collection_is_a_warning() -> None:
    state = measured(since_full_s=0.5)
    assert result(state, "HIVE_HEAP").severity is Severity.OK
    assert result(changed(state, S4, web_timed_out=True), "HIVE_HEAP").severity is Severity.WARNING


@pytest.mark.parametrize(("open_files", "severity"), [(6000, Severity.OK), (9000, Severity.WARNING)])
def test_many_open_files_for_few_connections_suggest_a_leak(open_files: int, severity: Severity) -> None:
    files = result(measured(open_files=open_files, max_open_files=10_000, connections=2), "HIVE_OPEN_FILES")
    assert files.severity is severity
    assert ("hive.open_files.leak" in files.causes) == (severity is Severity.OK)


def last_server(state: HiveState) -> Server:
    return (state.servers or ())[-1]


def test_a_cleaner_that_goes_by_write_ids_blames_no_other_transaction() -> None:
    state = changed(HEALTHY, M1, M2, settings={cluster.BY_WRITE_IDS: "true"})
    compaction = Compaction(table="a.t", state="ready for cleaning", uncleaned_since=NOW, cleaned_after=10**6)
    assert advice_ids(diagnose_cleaner(HEALTHY, compaction))[0] == "hive.cleaner.older_transaction"
    assert advice_ids(diagnose_cleaner(state, compaction)) == ["hive.cleaner.table_not_locked"]


@pytest.mark.parametrize(
    ("error", "severity"),
    [
        ("AlreadyExistsException(message:Table hive.ck.p already exists)", Severity.OK),
        ('MetaException(message:duplicate key value: Key ("TBL_ID")=(12) already exists.)', Severity.CRITICAL),
    ],
)
def test_a_duplicate_id_is_not_a_user_error(error: str, severity: Severity) -> None:
    state = failing(f"FAILED: Execution Error, return code 40000 from org.apache.hadoop.hive.ql.ddl.DDLTask. {error}")
    assert result(state, "HIVE_QUERIES_FAILING").severity is severity


@pytest.mark.parametrize(
    ("sql", "in_line", "severity"),
    [
        ("INSERT OVERWRITE TABLE db.sales SELECT 1", 0, Severity.WARNING),
        ("INSERT OVERWRITE TABLE db.sales SELECT 1", 1, Severity.OK),
        ("INSERT INTO report SELECT * FROM db.sales", 0, Severity.OK),
    ],
)
def test_a_shared_lock_keeps_only_writers_of_its_table_waiting(sql: str, in_line: int, severity: Severity) -> None:
    since = NOW - timedelta(minutes=30)
    lock = ZooKeeperLock(znode="/z/db/sales/LOCK-SHARED-0", table="db.sales", acquired_at=since, only_reads=True)
    query = Query(id="q", state="RUNNING", stage="compiled", sql=sql, elapsed_s=90)
    state = replace(changed(measured(waiting_for_a_thread=in_line), S4, queries=(query,)), zookeeper_locks=(lock,))
    assert result(state, "HIVE_LOCKS").severity is severity


def test_one_slow_metastore_and_one_fast_one_do_not_excuse_a_silent_server() -> None:
    state = changed(changed(HEALTHY, M1, canary_ms=1100), S4, **HANGS)
    assert result(state, "HIVE_SERVER_DOWN").cause == "hive.server.hangs"


@pytest.mark.parametrize(("conf", "is_jammed"), [({}, False), ({cluster.COMPILES_IN_PARALLEL: "false"}, True)])
def test_a_long_compile_is_a_jam_only_where_one_compiles_at_a_time(conf: dict[str, str], is_jammed: bool) -> None:
    query = Query(id="q", state="RUNNING", stage="compiling", sql="SELECT 1", elapsed_s=90)
    assert stages.is_jammed(last_server(changed(HEALTHY, S4, conf=conf, queries=(query,)))) is is_jammed


def test_a_young_statement_without_a_stage_may_be_the_one_that_waits_for_a_thread() -> None:
    old = Query(id="old", state="RUNNING", stage="compiled", sql="DROP TABLE t", elapsed_s=700)
    young = Query(id="young", state="RUNNING", sql="SELECT 1", elapsed_s=0.3)
    server = last_server(changed(measured(waiting_for_a_thread=1), S4, queries=(old, young)))
    assert stages.stage_of(server, old) == stages.RUNNING


def test_the_summary_of_an_old_release_counts_seconds() -> None:
    lines = ["VERTICES TOTAL_TASKS FAILED_ATTEMPTS KILLED_TASKS DURATION_SECONDS", "Reducer 2 9 0 0 7200.50 10 1 5 5"]
    assert [rule.meaning for rule, _, _ in slow_steps(lines)] == ["Reducer 2 took longest: 2 h"]
