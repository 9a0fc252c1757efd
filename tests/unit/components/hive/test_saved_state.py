"""Checks, gates and plans of Hive, on a state that was saved from the lab and then changed."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.components.hive.client.metastore import thrift_types
from bdops.components.hive.collect import parse
from bdops.components.hive.component import COMPONENT
from bdops.components.hive.facts import cluster
from bdops.components.hive.facts.waits import has_no_job, may_wait_for_lock
from bdops.components.hive.gates.restart import gate_facts
from bdops.components.hive.operations import kill, maintenance, restart
from bdops.components.hive.settings import Database
from bdops.components.hive.snapshots.postgres import contents, driver, encoding_of, entries_in, failures
from bdops.components.hive.state import (
    Blocker,
    Compaction,
    DatabaseState,
    Discovery,
    HiveState,
    Metrics,
    Query,
    Session,
    Transactions,
    ZooKeeperLock,
)
from bdops.components.hive.views import lists
from bdops.core.gate import evaluate
from bdops.core.plan import STOP_TAKES_S
from bdops.diagnosis.causes import CauseGraph, find_problems
from bdops.errors import OperationFailed, StateUnknown, UsageError
from tests.support.hive.states import (
    DATA,
    GONE,
    HANGS,
    HEALTHY,
    M1,
    M2,
    NOW,
    OLD,
    ONLY_S3,
    S3,
    S4,
    changed,
    failing,
    measured,
    problem_severities,
    result,
)

COMPILING = (
    Query(id="q1", state="RUNNING", sql="SELECT 1", stage="compiling", elapsed_s=400),
    Query(id="op2", operation="op2", state="RUNNING", elapsed_s=70),
)
QUEUED = Compaction(table="a.b", state="initiated", queued_at=NOW - timedelta(hours=13))
LOCKED = DatabaseState(where="db", rows={"TXNS": 1}, blockers=(Blocker(pid=7, waited_s=20),))


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        (HEALTHY, {}),
        (changed(HEALTHY, M2, **GONE), {"METASTORE_DOWN": "critical"}),
        (changed(HEALTHY, M1, **GONE), {"METASTORE_DOWN": "critical", "COMPACTOR": "unknown"}),
        (changed(HEALTHY, S4, **GONE), {"SERVER_DOWN": "critical"}),
        (changed(HEALTHY, S4, failure="ours", error="wrong password"), {"SERVER_DOWN": "unknown"}),
        (changed(HEALTHY, M1, canary_ms=1500), {"METASTORE_SLOW": "warning"}),
        (ONLY_S3, {"SERVER_UNREGISTERED": "critical"}),
        (changed(HEALTHY, S4, names=("alias:10000",)), {"SERVER_UNREGISTERED": "unknown"}),
        (measured(connections=27), {"SESSIONS": "critical"}),
        (changed(measured(connections=27), S4, settings={cluster.TRANSPORT: "http"}), {}),
        (measured(old_used_bytes=90, old_max_bytes=100), {"HEAP": "warning"}),
        (measured(gc_s=300, uptime_s=600), {"HEAP": "warning"}),
        (changed(measured(waiting_to_compile=1), S4, queries=COMPILING), {"COMPILE_QUEUE": "warning"}),
        (changed(HEALTHY, S4, queries=COMPILING[:1]), {}),
        (failing("SafeModeException"), {"QUERIES_FAILING": "critical"}),
        (failing("FAILED: SemanticException [Error 10001]: Table not found"), {}),
        (replace(HEALTHY, transactions=OLD), {"OPEN_TXN_AGE": "warning"}),
        (replace(HEALTHY, compactions=(QUEUED,)), {"COMPACTION_AGE": "critical"}),
        (replace(HEALTHY, compactions=(replace(QUEUED, queued_at=None),)), {"COMPACTION_AGE": "unknown"}),
        (
            replace(HEALTHY, compactions=(replace(QUEUED, state="failed", failures=1),)),
            {"COMPACTION_FAILED": "warning"},
        ),
        (
            replace(HEALTHY, compactions=(replace(QUEUED, state="failed", failures=2),)),
            {"COMPACTION_FAILED": "critical"},
        ),
        (replace(HEALTHY, database=DatabaseState(where="db", rows={"TXNS": 600_000})), {"TXN_TABLES": "warning"}),
        (replace(HEALTHY, database=DatabaseState()), {"TXN_TABLES": "unknown"}),
        (replace(HEALTHY, database=DatabaseState(), transactions=Transactions()), {}),
        (replace(HEALTHY, database=LOCKED), {"DATABASE": "warning"}),
        (changed(HEALTHY, M1, settings={cluster.INITIATOR: "false"}), {"COMPACTOR": "critical"}),
        (changed(HEALTHY, M2, settings={cluster.INITIATOR: "true"}), {"COMPACTOR": "warning"}),
        (
            changed(
                HEALTHY,
                M1,
                M2,
                settings={cluster.INITIATOR: "true", cluster.CLEANER: "true", cluster.ELECTION: "lock"},
            ),
            {},
        ),
        (changed(HEALTHY, M1, M2, settings={cluster.INITIATOR: "true", cluster.LEADER: "node2"}), {}),
        (changed(HEALTHY, S3, S4, settings={cluster.WORKERS: "0"}), {"COMPACTOR": "critical"}),
    ],
)
def test_what_the_checks_find(state: HiveState, expected: dict[str, str]) -> None:
    assert problem_severities(state) == expected


def test_a_silent_web_port_is_unknown_and_never_zero() -> None:
    blind = changed(HEALTHY, S4, conf={}, metrics=Metrics(), sessions=None, queries=None, history=None, web_error="no")
    assert problem_severities(blind) == dict.fromkeys(
        ("SESSIONS", "HEAP", "COMPILE_QUEUE", "QUERIES_FAILING"), "unknown"
    )
    with pytest.raises(StateUnknown):
        kill.kill_targets(blind, ["absent"])
    with pytest.raises(UsageError):
        kill.kill_targets(HEALTHY, ["absent"])


def test_a_lock_in_the_database_explains_all_that_hangs() -> None:
    state = replace(changed(HEALTHY, M1, M2, S3, S4, **HANGS), database=LOCKED)
    causes = CauseGraph(find_problems(run_checks(COMPONENT.checks, state, component="hive")), COMPONENT.causation)
    for symptom in causes.explain(causes.symptoms()):
        chain = (symptom.code, symptom.because[0].code, symptom.because[0].because[0].code)
        assert chain == ("HIVE_SERVER_DOWN", "HIVE_METASTORE_DOWN", "HIVE_DATABASE")


@pytest.mark.parametrize(
    ("state", "going", "rules"),
    [
        (HEALTHY, (M1, S3), set()),
        (HEALTHY, (M1, M2), {"HIVE_LAST_METASTORE"}),
        (changed(HEALTHY, M2, **GONE), (M1,), {"HIVE_LAST_METASTORE"}),
        (changed(HEALTHY, M2, **GONE), (M2,), set()),
        (changed(HEALTHY, S3, settings={cluster.URIS: "thrift://node1:9083"}), (M1,), {"HIVE_LAST_METASTORE"}),
        (ONLY_S3, (S3,), {"HIVE_LAST_SERVER"}),
        (ONLY_S3, (S4,), set()),
        (measured(connections=30), (S4,), {"HIVE_ROOM"}),
        (replace(HEALTHY, discovery=None), (S4,), {"HIVE_UNKNOWN"}),
        (replace(HEALTHY, discovery=Discovery(path="/wrong")), (S4,), {"HIVE_UNKNOWN"}),
    ],
)
def test_what_may_go_down(state: HiveState, going: tuple[str, ...], rules: set[str]) -> None:
    assert {reason.rule for reason in evaluate(gate_facts(state), going).reasons} == rules


@pytest.mark.parametrize(
    ("sql", "state", "elapsed_s", "waits"),
    [
        ("ALTER TABLE t ADD COLUMNS (c int) CASCADE", "RUNNING", 40, True),
        ("/* nightly */ msck repair table t", "RUNNING", 40, True),
        ("-- nightly DROP DATABASE old CASCADE", "RUNNING", 40, True),
        ("CREATE TABLE t (id int) STORED AS ORC", "RUNNING", 3, True),
        ("CREATE TABLE t STORED AS ORC AS SELECT 1", "RUNNING", 40, False),
        ("SELECT 'drop table' FROM dropped", "RUNNING", 40, False),
        ("SHOW TABLES", "FINISHED", 40, False),
        ("SHOW TABLES", "RUNNING", 0.1, False),
    ],
)
def test_a_metastore_waits_for_long_ddl(sql: str, state: str, elapsed_s: float, waits: bool) -> None:
    busy = changed(HEALTHY, S4, queries=(Query(id="q", state=state, sql=sql, elapsed_s=elapsed_s),))
    verdicts = {
        name: [(r.rule, r.verdict.value) for r in evaluate(gate_facts(busy), [name]).reasons] for name in (M1, S4)
    }
    assert verdicts == {M1: [("HIVE_DDL_RUNS", "wait")] * waits, S4: []}


def test_a_server_is_drained_by_bdops_or_by_its_own_sigterm() -> None:
    def plan(state: HiveState) -> tuple[Any, ...]:
        (target,) = restart.targets(state, [S3], "restart")
        return target.acts, target.args[STOP_TAKES_S]

    closed = replace(HEALTHY, discovery=Discovery())
    assert plan(HEALTHY) == (("drain", "restart", "run-query"), 30)
    assert plan(closed) == (("restart", "run-query"), 1800)
    assert plan(changed(closed, S3, conf={}, version="3.1.3"))[0] == ("drain", "restart", "run-query")
    assert [t.name for t in restart.targets(HEALTHY, [M1, S3], "stop")] == [S3, M1]


def test_a_drain_waits_for_open_statements_and_recent_sessions_alone() -> None:
    sessions = [Session(id="s", operations=n, idle_s=s) for n, s in ((0, 3600), (1, 3600), (0, 2), (None, None))]
    assert restart.remaining_work(sessions, 60).count == 3


def test_queries_are_parsed_from_the_hive_4_format() -> None:
    queries = parse.queries(json.loads((DATA / "historical.txt").read_text()))
    assert [q.sql for q in queries if "Table not found" in (q.error or "")] == ["select * from nope"]
    assert parse.one_line("TBLPROPERTIES ('hive.sql.dbcp.password'='a b')").endswith("password'=***)")


def test_failures_in_a_row_count_over_what_the_initiator_left_out() -> None:
    same = {"dbname": "a", "tablename": "b", "partitionname": None, "type": 2, "start": None, "enqueueTime": None}
    states = ("failed", "succeeded", "failed", "failed", "did not initiate")
    (newest,) = parse.compactions(SimpleNamespace(id=n, state=s, errorMessage=s, **same) for n, s in enumerate(states))
    assert (newest.state, newest.failures, newest.error) == ("did not initiate", 2, "failed")


def test_a_dump_reports_its_rows_and_versions() -> None:
    script = (
        b'COPY public."DBS" ("DB_ID") FROM stdin;\n1\n2\n\\.\n'
        b'COPY public."VERSION" ("VER_ID", "SCHEMA_VERSION") FROM stdin;\n1\t4.0.0\n\\.\n'
        b'COPY public."NOTIFICATION_SEQUENCE" ("NNI_ID", "NEXT_EVENT_ID") FROM stdin;\n1\t43\n\\.\n'
    ).split(b"\n")
    summary = contents(script)
    assert summary
    assert (summary.rows, summary.schema_version, summary.notification_id) == ({"DBS": 2}, "4.0.0", 42)
    assert contents(script[4:]) is None
    assert (summary.lacks[0], "a row in VERSION" in summary.lacks) == ("the table TBLS", False)


@pytest.mark.parametrize(("own", "taken", "rows"), [("public", "public", 1), ('"a.b"', '"a.b"', 2), ("z", '"a.b"', 2)])
def test_the_tables_of_other_schemas_are_not_counted(own: str, taken: str, rows: int) -> None:
    script = (
        b'COPY "a.b"."DBS" ("gr\xf6\xdfe") FROM stdin;\n1\n2\n\\.\nCOPY public."DBS" (id) FROM stdin;\n1\n\\.\n'
        b'COPY z."VERSION" ("SCHEMA_VERSION") FROM stdin;\n9\n\\.\nCOPY z."TBLS" (id) FROM stdin;\n\\.\n'
    )
    summary = contents(script.split(b"\n"), own)
    assert summary
    assert (summary.schema, summary.rows, summary.schema_version, len(summary.other_schemas)) == (
        taken,
        {"DBS": rows},
        None,
        1,
    )


ENTRIES = entries_in(
    "; Selected TOC Entries:\n"
    "6; 2615 17 SCHEMA - tools hive\n"
    "2; 3079 18 EXTENSION - pg_buffercache \n"
    "41; 1259 19 TABLE public Z\f99; 0 0 EXTENSION\f hive\n"
    "42; 3256 20 POLICY public TBLS own hive\n"
    "44; 0 22 TABLE DATA public spatial_ref_sys hive\n"
    "43; 0 21 MATERIALIZED VIEW DATA public m hive\n"
)


@pytest.mark.parametrize(("text", "taken"), [("LATIN1", "LATIN1"), ("SJIS", "UTF8"), ("X'; SELECT '", "UTF8")])
def test_a_restore_test_uses_only_a_valid_database_encoding(text: str, taken: str) -> None:
    assert encoding_of(f"SET client_encoding = '{text}';\n") == taken


def test_a_name_with_a_form_feed_passes_for_no_entry() -> None:
    assert "99" not in ENTRIES


def test_a_restore_may_pass_over_all_but_the_tables_of_the_metastore() -> None:
    output = "pg_restore: from TOC entry {}; 1 2\npg_restore: error: no such role\n{}".format
    end = "pg_restore: warning: errors ignored on restore: 1"
    assert failures(output(42, end), ENTRIES, "public") == ["POLICY public TBLS own hive"]
    assert failures(output(41, end), ENTRIES, "other")
    assert failures(output(44, end), ENTRIES, "public")
    for text, schema in (
        (output(41, end), "public"),
        (output(41, end), '"public"'),
        (output(42, ""), "public"),
        ("", "public"),
    ):
        with pytest.raises(OperationFailed):
            failures(text, ENTRIES, schema)


def test_a_name_in_a_dump_passes_for_no_command_and_no_option() -> None:
    assert contents([rb"COPY \! id #.DBS (a) FROM stdin;"]) is None
    summary = contents([b'COPY "a&socketFactory=b"."DBS" (a) FROM stdin;'])
    assert summary
    assert "&" not in driver(Database(address="db"), summary, ()).url


def test_a_late_kill_reports_how_the_query_ended() -> None:
    runs, finished = (Query(id="q", state=state) for state in ("RUNNING", "FINISHED"))
    assert (kill.ended_by_itself("q", [runs], []), kill.ended_by_itself("q", None, [])) == (None, None)
    assert "what it wrote stays" in str(kill.ended_by_itself("q", [], [finished]))
    assert "may have finished" in str(kill.ended_by_itself("q", [], []))


def test_queries_come_from_the_named_servers_and_dead_ones_report_none() -> None:
    state = changed(HEALTHY, S3, S4, queries=(Query(id="q", state="RUNNING"),))
    assert [row["server"] for row in lists.queries(lists.only_servers(state, [S4])).tables[0].rows] == [
        "node4/hiveserver2"
    ]
    with pytest.raises(UsageError):
        lists.only_servers(state, [M1])
    assert "down: node3" in lists.queries(changed(state, S3, **GONE)).summary
    with pytest.raises(StateUnknown):
        lists.sessions(changed(state, S3, S4, **GONE))


def locked_in_zookeeper(minutes: float, **fields: Any) -> HiveState:
    lock = ZooKeeperLock(znode="/h/a/t/LOCK", table="a.t", acquired_at=NOW - timedelta(minutes=minutes), **fields)
    ended = Query(id="over", state="CANCELED", ended_at=NOW - timedelta(minutes=minutes))
    return replace(changed(HEALTHY, S4, history=(ended,)), zookeeper_locks=(lock,))


@pytest.mark.parametrize(
    ("state", "warns"),
    [
        (locked_in_zookeeper(60, by_hand=True), True),
        (locked_in_zookeeper(1, by_hand=True), False),
        (locked_in_zookeeper(60, by_hand=True, only_reads=True, query="over"), False),
        (locked_in_zookeeper(60, query="over"), True),
        (locked_in_zookeeper(1, query="over"), False),
        (locked_in_zookeeper(60, query="of a client that bdops does not see"), False),
    ],
)
def test_a_lock_in_zookeeper_warns_once_it_is_forgotten(state: HiveState, warns: bool) -> None:
    assert problem_severities(state) == ({"LOCKS": "warning"} if warns else {})


@pytest.mark.parametrize(
    ("id", "sql", "only_reads", "waits"),
    [
        ("q", "SELECT * FROM t", False, True),
        ("q", "SELECT * FROM t", True, False),
        ("q", "DROP TABLE t", True, True),
        ("q", "DROP TABLE other", False, False),
        ("holder", "DROP TABLE t", False, False),
    ],
)
def test_who_may_wait_for_a_lock_in_zookeeper(id: str, sql: str, only_reads: bool, waits: bool) -> None:
    state = locked_in_zookeeper(5, query="holder", only_reads=only_reads)
    assert may_wait_for_lock(state, Query(id=id, state="RUNNING", sql=sql)) == waits


def test_locks_in_zookeeper_that_were_not_read_are_not_none() -> None:
    state = changed(HEALTHY, S4, settings={cluster.LOCKS_ON: "true", cluster.TXN_MANAGER: "x.DummyTxnManager"})
    (result,) = (r for r in run_checks(COMPONENT.checks, state, component="hive") if r.code == "HIVE_LOCKS")
    assert "ZooKeeper locks not read" in result.summary


def test_a_truncate_starts_a_job_only_for_single_columns() -> None:
    statements = ("TRUNCATE TABLE t", "TRUNCATE TABLE t COLUMNS (a)")
    assert [has_no_job(Query(id="q", state="RUNNING", sql=sql)) for sql in statements] == [True, False]


def test_a_statement_that_was_closed_at_work_is_listed_as_ended() -> None:
    state = changed(HEALTHY, S4, queries=(), history=(Query(id="cut", state="RUNNING", ended_at=NOW),))
    listed = ([row["query"] for row in lists.queries(state, ended=ended).tables[0].rows] for ended in (False, True))
    assert ["cut" in ids for ids in listed] == [False, True]


@pytest.mark.parametrize(("query", "causes"), [("running", []), ("unseen", ["hive.locks.old_in_zookeeper"])])
def test_unlock_is_not_suggested_for_a_lock_that_may_be_in_use(query: str, causes: list[str]) -> None:
    state = locked_in_zookeeper(30, query=query, only_reads=True)
    state = changed(state, S4, queries=(Query(id="running", state="RUNNING"),))
    assert list(result(state, "HIVE_LOCKS").causes) == causes


@pytest.mark.parametrize(
    ("pool", "state", "queue"),
    [
        (None, "working", (7, True)),
        ("default", "succeeded", (7, False)),
        ("big", "working", (0, False)),
        (None, "did not initiate", (0, False)),
    ],
)
def test_only_the_workers_of_its_pool_move_a_queue(pool: str | None, state: str, queue: tuple[int, bool]) -> None:
    entry = thrift_types().ShowCompactResponseElement
    entries = [entry(id=1, state=state, poolName=pool, start=7), entry(id=2, state="initiated")]
    assert maintenance.queue_of(entries, 2) == ("default", *queue)
