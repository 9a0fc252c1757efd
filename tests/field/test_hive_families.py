"""Errors of Hive by their family, hints that follow the state, and advice where no rule fits."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.checks.engine import WORTH_A_LOOK
from bdops.checks.model import Severity
from bdops.components.hive.advisor.advise import Analysis, analyze
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.client.server import Answer
from bdops.components.hive.collect import parse
from bdops.components.hive.collect.collector import _table_waits
from bdops.components.hive.facts import cluster
from bdops.components.hive.gates.restart import gate_facts
from bdops.components.hive.log_lines import LOG_RULES
from bdops.components.hive.settings import Database
from bdops.components.hive.state import (
    Compaction,
    Discovery,
    HiveState,
    Lock,
    Query,
    Session,
    Transaction,
    Transactions,
)
from bdops.core.model import SecretRef
from bdops.logs.matcher import explain
from tests.field.test_reports_hive_doris import result
from tests.support.hive import recorded
from tests.support.hive.recorded import Recorded
from tests.support.hive.states import GONE, HANGS, HEALTHY, M1, M2, NOW, S3, S4, changed, failing, found, measured

KEPT = recorded.load()
CODE = "Error: Error while processing statement: FAILED: Execution Error, return code"
EXEC = "org.apache.hadoop.hive.ql.exec"
STACK = f"\n\tat {EXEC}.tez.TezProcessor.run(TezProcessor.java:250)" * 4
VERTEX = (
    "Vertex failed, vertexName=Map 1, vertexId=vertex_1700000000000_0042_1_00, diagnostics=[Task failed, "
    "taskId=task_1700000000000_0042_1_00_000000, diagnostics=[TaskAttempt 0 failed, info=["
)
TEZ = f"{CODE} 2 from {EXEC}.tez.TezTask. {VERTEX}"
ROW = f"{TEZ}Error: java.lang.RuntimeException: Hive Runtime Error while processing row{STACK}\nCaused by: "
NO_HEAP = "Caused by: java.lang.OutOfMemoryError: Java heap space"
OPEN = "Error: Could not open client transport with JDBC Uri: jdbc:hive2://h:10000: "
ERRORS = [
    (f"{CODE} 1 from {EXEC}.tez.TezTask (state=08S01,code=1)", "Failed to execute tez graph"),
    (f"{CODE} 2 from {EXEC}.mr.MapRedTask", "yarn logs"),
    (f"{CODE} 3 from {EXEC}.mr.MapredLocalTask", "hive.auto.convert.join"),
    (f"{CODE} 1 from {EXEC}.MoveTask", "quota"),
    (f"{CODE} 1 from {EXEC}.StatsTask", "rows may be there"),
    (f"{CODE} 1 from {EXEC}.DDLTask", "MSCK"),
    (f"{CODE} 1 from {EXEC}.OddTask", "HiveServer2's log"),
    (f"Error: Java heap space\n\n{CODE} 2 from {EXEC}.mr.MapRedTask", "mapreduce.map.memory.mb"),
    (
        f"{ROW}java.lang.NullPointerException\n\tat {EXEC}.vector.expressions.A.b(A.java:3){STACK}",
        "bug of this release",
    ),
    (f"{ROW}java.lang.ClassCastException: a.LongWritable cannot be cast to a.IntWritable{STACK}", "CASCADE"),
    (f"{ROW}a.SerDeException: Row is not a valid JSON Object{STACK}\nCaused by: a.OddException: 7", "whole object"),
    (f"{ROW}java.io.EOFException: Unexpected end of input stream{STACK}", "fsck"),
    (
        f"ERROR : Status: Failed\nERROR : {VERTEX}{STACK}\n\tat {EXEC}.vector.A.b(A.java:1)\n{NO_HEAP}{STACK}",
        "hive.tez.container.size",
    ),
    (f"{TEZ}{'Container failed. ' * 20}It is running beyond physical memory limits. Killing it.", "80 %"),
    (f"{TEZ}{'Container failed. ' * 20}It is running beyond virtual memory limits. Killing it.", "vmem"),
    ("Application application_1_2 submitted by user ann to unknown queue: etl", "tez.queue.name"),
    (f"{OPEN}java.net.ConnectException: Connection refused (state=08S01,code=0)", "ss -ltnp"),
    (f"{OPEN}Peer indicated failure: Unsupported mechanism type PLAIN", "principal="),
    (f"{OPEN}GSS initiate failed\nCaused by: KrbException: Clock skew too great (37)", "NTP"),
    ("RuntimeException: Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient", "uris"),
    ('MetaException(message:UnsupportedFileSystemException: No FileSystem for scheme "s3")', "hadoop-aws"),
    ("javax.jdo.JDODataStoreException: Insert failed\nCaused by: java.sql.SQLException: odd", "-validate"),
    ("Cannot delete or update a parent row: a foreign key constraint fails", "snapshot"),
    (
        "SemanticException [Error 10265]: not allowed on an ACID table a.t with a non-ACID transaction manager",
        "DbTxnManager",
    ),
    ("FAILED: Error in acquiring locks: Error communicating with the metastore", "tables for transactions"),
    ("java.io.IOException: Could not find status of job:job_1_2", "JobHistory"),
    ("java.lang.NoSuchMethodError: org.apache.hadoop.fs.A.b()V", "one version"),
    ("ClassCastException: class a.AppClassLoader cannot be cast to class java.net.URLClassLoader", "JAVA_HOME"),
    ("Error: java.io.IOException: java.lang.RuntimeException: serious problem (state=,code=0)", "empty or foreign"),
]


def hint(state: HiveState, code: str) -> str:
    said = result(state, f"HIVE_{code}").hint or ""
    assert len(said.partition("\n")[0]) < 200
    return said


def remark(state: HiveState, code: str) -> str:
    told = result(state, f"HIVE_{code}")
    assert told.severity is Severity.OK
    return told.summary.partition(WORTH_A_LOOK)[2]


@pytest.mark.parametrize(("error", "said"), ERRORS)
def test_an_error_gets_the_next_step_of_its_family(error: str, said: str) -> None:
    assert said in hint(failing(parse.root_error(error) or ""), "QUERIES_FAILING")
    assert said in next(explain(error.splitlines(), LOG_RULES))[0].advice


def test_a_full_heap_of_beeline_is_not_that_of_a_server() -> None:
    lines = ["java.lang.OutOfMemoryError: Java heap space", "\tat a.B.c(B.java:1)"]
    [(trouble, _, _)] = explain([*lines, "\tat org.apache.hive.beeline.BufferedRows.<init>(B.java:4)"], LOG_RULES)
    assert "--incremental" in trouble.advice


def test_a_wrapper_shows_its_deepest_cause() -> None:
    [(_, _, line)] = explain(f"{ROW}a.OddException: deep{STACK}".splitlines(), LOG_RULES)
    assert line.endswith("OddException: deep")


@pytest.mark.parametrize("between", ["Caused by: ", "errorMessage=Cannot recover from this error:"])
def test_the_cause_in_one_long_line_is_quoted_without_its_stack(between: str) -> None:
    error = f"{TEZ}{STACK} {between}a.b.OddException: deep{STACK}".replace("\n", " ")
    assert (parse.root_error(error) or "").partition(" at ")[0].endswith("a.b.OddException: deep")


def test_a_password_beside_a_known_message_is_not_kept() -> None:
    error = f"{TEZ}{'x ' * 200}password='a long secret' No FileSystem for scheme s3"
    assert "secret" not in (parse.root_error(error) or "")


@pytest.mark.parametrize(
    "line",
    [
        "ERROR metastore.RetryingHMSHandler: AlreadyExistsException(message:Database default already exists)",
        "INFO metastore.ObjectStore: Falling back to ORM path due to direct SQL failure (this is not an error): x",
        "INFO common.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 1200ms",
        "INFO org.apache.hadoop.hive.ql.exec.vector.VectorMapOperator: RECORDS_IN_Map_1:7",
        "INFO org.apache.hadoop.hive.ql.optimizer.ColumnPrunerProcFactory: RS 3 oldColExprMap",
        "INFO ql.Driver: Starting task [Stage-0:DDL] in serial mode: DDLTask, TezTask, MoveTask, StatsTask",
        "Container exited with a non-zero exit code 143.",
    ],
)
def test_a_line_of_a_healthy_server_is_no_trouble(line: str) -> None:
    assert not list(explain([line], LOG_RULES))


@pytest.mark.parametrize(
    ("state", "code", "said"),
    [
        (changed(HEALTHY, M2, **GONE), "METASTORE_DOWN", "Nothing listens"),
        (changed(HEALTHY, M2, **HANGS), "METASTORE_DOWN", "jstat"),
        (changed(HEALTHY, S4, **GONE), "SERVER_DOWN", "still tries to start"),
        (changed(HEALTHY, M1, M2, S4, **HANGS), "SERVER_DOWN", "metastore first"),
        (changed(HEALTHY, S4, failure="error", error="Failed to open new session: null"), "SERVER_DOWN", "scratch"),
        (changed(HEALTHY, M1, canary_ms=5000), "METASTORE_SLOW", "database is not the cause"),
        (changed(HEALTHY, M1, M2, canary_ms=5000), "METASTORE_SLOW", "its database first"),
        (measured(connections=29), "SESSIONS", "have no session"),
    ],
)
def test_a_hint_follows_how_a_server_fails(state: HiveState, code: str, said: str) -> None:
    assert said in hint(state, code)


def test_a_full_heap_is_put_down_to_what_the_state_has() -> None:
    full = measured(old_used_bytes=98, old_max_bytes=100)
    assert "200 sessions" in hint(changed(full, S4, sessions=tuple(Session(id=str(n)) for n in range(200))), "HEAP")
    assert "q7" in hint(
        changed(full, S4, queries=(Query(id="q7", state="RUNNING", stage="compiling", elapsed_s=300),)), "HEAP"
    )


def test_what_is_no_alarm_is_still_said() -> None:
    assert "started 3 m" in remark(measured(uptime_s=180), "SERVER_DOWN")
    assert "versions differ" in remark(changed(HEALTHY, M1, version="3.1.3"), "METASTORE_DOWN")
    old = Query(id="q", state="ERROR", error="Too many counters: 121", ended_at=NOW - timedelta(hours=2))
    assert "tez.counters.max" in remark(changed(HEALTHY, S4, history=(old,)), "QUERIES_FAILING")
    assert "5,000 aborted" in remark(replace(HEALTHY, transactions=Transactions(aborted=5000)), "OPEN_TXN_AGE")


def test_a_server_that_refuses_everybody_gets_advice() -> None:
    denied = changed(failing("HiveAccessControlException Permission denied: user [a]"), S3, history=())
    assert "Ranger" in remark(denied, "QUERIES_FAILING")


def test_a_long_statement_is_held_against_the_locks() -> None:
    query = Query(id="q7", state="RUNNING", user="ann", sql="DROP TABLE shop.t", elapsed_s=3000)
    locks = (Lock(id=1, table="shop.t", user="bob"), Lock(id=2, table="shop.t", user="ann", waits=True))
    state = changed(HEALTHY, S4, queries=(query,))
    assert "starts no job" in remark(state, "QUERY_AGE")
    assert "lock on shop.t" in remark(replace(state, locks=locks), "QUERY_AGE")
    assert "behind lock 1 of bob" in remark(replace(state, locks=locks), "LOCKS")


@pytest.mark.parametrize(("transaction", "is_lost"), [(5, True), (26, False), (27, False)])
def test_a_lock_whose_transaction_is_gone(transaction: int, is_lost: bool) -> None:
    held = Lock(id=1, table="a.t", transaction=transaction, acquired_at=NOW - timedelta(hours=2))
    state = replace(HEALTHY, locks=(held, Lock(id=2, table="a.t", waits=True, blocked_by=1)))
    assert ("not open any more" in hint(state, "LOCKS")) is is_lost


def test_a_compaction_that_waits_is_put_down_to_its_workers() -> None:
    queued = Compaction(table="a.t", state="initiated", queued_at=NOW - timedelta(hours=2))
    state = replace(HEALTHY, compactions=(queued,))
    assert "more workers do not help" in hint(state, "COMPACTION_AGE")
    assert "above 0" in hint(changed(state, S3, S4, settings={cluster.WORKERS: "0"}), "COMPACTION_AGE")
    busy = Compaction(table="a.u", state="working", started_at=NOW)
    assert "raise" in hint(replace(state, compactions=(queued, busy)), "COMPACTION_AGE")


def test_the_transaction_that_holds_the_cleaner_is_named() -> None:
    left = Compaction(table="a.t", state="ready for cleaning", uncleaned_since=NOW - timedelta(days=2))
    older = Transactions(newest_id=9, open=1, oldest=(Transaction(id=7, started_at=NOW - timedelta(days=3)),))
    assert "TRANSACTIONS 7" in hint(replace(HEALTHY, compactions=(left,), transactions=older), "CLEANING_AGE")
    assert "ABORT" not in hint(replace(HEALTHY, compactions=(left,)), "CLEANING_AGE")


def test_a_healthy_hive_stays_ok() -> None:
    assert found(HEALTHY) == {}
    assert not any(remark(HEALTHY, code) for code in ("SERVER_DOWN", "QUERIES_FAILING", "COMPACTION_FAILED"))


def test_an_initiator_that_is_on_in_a_metastore_that_does_not_lead() -> None:
    assert "leader.hostname" in hint(changed(HEALTHY, M1, M2, settings={cluster.LEADER: "gone"}), "COMPACTOR")


def test_znodes_that_lead_clients_nowhere() -> None:
    assert "clients are sent to it" in remark(changed(HEALTHY, S4, **HANGS), "SERVER_UNREGISTERED")
    anywhere = Discovery(path="/hs2", znodes=("serverUri=0.0.0.0:10000;version=4",))
    assert "bind.host" in result(replace(HEALTHY, discovery=anywhere), "HIVE_SERVER_UNREGISTERED").summary


def test_statements_that_nobody_closes_and_one_that_took_long() -> None:
    assert "900 statements" in remark(changed(HEALTHY, S4, sessions=(Session(id="s", operations=900),)), "HEAP")
    slow = Query(id="q7", state="FINISHED", elapsed_s=14_400, ended_at=NOW)
    assert "q7 took 4 h" in remark(changed(HEALTHY, S4, history=(slow,)), "QUERY_AGE")


def test_a_stop_says_that_it_costs_a_long_statement() -> None:
    state = changed(HEALTHY, S4, queries=(Query(id="q7", state="RUNNING", elapsed_s=7200),))
    assert "2 h" in gate_facts(state).notes[S4]


def test_mysql_is_not_asked_for_its_waits_when_the_time_is_up(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HIVE_DB_PASSWORD", "x")
    assert _table_waits(Database(kind="mysql", port=1, password=SecretRef(env="HIVE_DB_PASSWORD")), -0.1) is None


class Like(Recorded):
    """The plan of a recorded query over the same tables stands in."""

    def __init__(self, text: str) -> None:
        super().__init__(KEPT)
        self.text = text

    def run(self, sql: str, conf: Mapping[str, str], *, log: bool = False, most_rows: int | None = None) -> Answer:
        return super().run(f"EXPLAIN {sql.split()[1]} {self.text}" if sql.startswith("EXPLAIN") else sql, conf)

    def table(self, name: str, partitions: tuple[str, ...]) -> Table:
        """`t`, the target of the inserts, is like the table that they read."""
        return super().table("shop.orders" if name == "shop.t" else name, partitions)


def advised(text: str, like: str = "SELECT sum(amount) FROM orders WHERE country = 'de'") -> Analysis:
    said = analyze(Like(like), Statement(name="q", text=text, database="shop"))
    assert said
    return said


@pytest.mark.parametrize(
    ("text", "rules"),
    [
        ("SELECT row_number() OVER (ORDER BY id) FROM orders", ["WINDOW_OF_ALL"]),
        ("SELECT row_number() OVER (PARTITION BY country ORDER BY id) FROM orders", []),
        ("SELECT rank() OVER w FROM orders WINDOW w AS (PARTITION BY country ORDER BY id)", []),
        ("SELECT rank() OVER (ORDER BY sum(amount)) FROM orders GROUP BY country", []),
        ("SELECT rank() OVER (ORDER BY amount) FROM orders WHERE id = 7", []),
        ("SELECT 1 FROM orders a JOIN orders b ON a.code = b.id", []),
        ("SELECT 1 FROM orders a JOIN orders b ON a.user_id = b.id", []),
        (
            "SELECT * FROM (SELECT count(DISTINCT id), count(DISTINCT code), count(DISTINCT amount) FROM orders) t",
            ["MANY_DISTINCTS"],
        ),
    ],
)
def test_rules_on_the_shape_of_a_query(text: str, rules: list[str]) -> None:
    assert [tip.problem.rule for tip in advised(text).tips] == rules


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("SELECT 1 FROM orders a JOIN orders b ON a.code = b.id", "makes doubles of both"),
        ("SELECT id FROM orders WHERE id NOT IN (SELECT user_id FROM orders)", "NOT EXISTS"),
        ("SELECT x FROM orders LATERAL VIEW explode(split(code, 'a')) t AS x", "Without OUTER"),
    ],
)
def test_a_note_warns_of_wrong_rows(text: str, said: str) -> None:
    assert said in " ".join(advised(text).notes)
    assert said not in " ".join(advised("INSERT INTO t PARTITION (ds='1') SELECT id FROM orders").notes)


def test_a_slow_show_tables_leads_to_the_number_of_tables() -> None:
    # https://mail-archive.com/issues@hive.apache.org/msg254378.html
    query = Query(id="q7", state="RUNNING", stage="executing", sql="SHOW TABLES IN big", elapsed_s=700)
    assert "tens of thousands of tables" in remark(changed(HEALTHY, S4, queries=(query,)), "QUERY_AGE")
