"""The troubles that operators of Hive meet most often, and what is said of an error that bdops does not know."""

from __future__ import annotations

import subprocess
import sys
from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.hive.collect import parse
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.log_lines import LOG_RULES
from bdops.components.hive.state import Compaction, Query
from bdops.logs.matcher import explain
from bdops.render.logs import log_report
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import DATA, HEALTHY, M1, M2, NOW, S4, changed, failing, found

CLEANER = "metastore.compactor.cleaner.on"
TEZ = "FAILED: Execution Error, return code 2 from TezTask. Vertex failed, vertexName=Map 1, diagnostics=[Task failed"
ERRORS = [
    # The metastore and its database.
    ("Could not connect to meta store using any of the URIs provided.", "hive.metastore.uris"),
    ("HikariPool-1 - Connection is not available, request timed out after 30000ms.", "maxPoolSize"),
    ("TTransportException: java.net.SocketTimeoutException: Read timed out", "client.socket.timeout"),
    ("MetaException(message:Timeout when executing method: get_partitions; 600001ms exceeds", "batch"),
    ("TTransportException: MaxMessageSize reached", "max.message.size"),
    ("SQLSyntaxErrorException: Unknown column 'A0.IS_REWRITE_ENABLED' in 'field list'", "-validate"),
    ('PSQLException: ERROR: relation "TXN_WRITE_NOTIFICATION_LOG" does not exist', "-validate"),
    ("SQLException: Unknown system variable 'query_cache_size'", "JDBC driver"),
    ("Specified key was too long; max key length is 767 bytes", "latin1"),
    ("MysqlDataTruncation: Data too long for column 'PARAM_VALUE' at row 1", "widen"),
    ("Deadlock found when trying to get lock; try restarting transaction", "again"),
    # Sessions and logins.
    ("HiveSQLException: Invalid SessionHandle: SessionHandle [4b91]", "idle.session.timeout"),
    ("Connection limit per user reached (user: etl limit: 50)", "hive sessions"),
    ("Peer indicated failure: Error validating the login", "LDAP"),
    ("Peer indicated failure: GSS initiate failed", "principal"),
    ("Attempt to acquire compile lock timed out.", "HIVE_COMPILE_QUEUE"),
    # Tez and YARN.
    (f"{TEZ}, error=java.lang.OutOfMemoryError: Java heap space", "hive.tez.container.size"),
    (f"{TEZ}\nCaused by: java.lang.OutOfMemoryError: Java heap space", "hive.tez.container.size"),
    ("InvalidResourceRequestException: Invalid resource request, requested memory < 0", "maximum-allocation"),
    ("LimitExceededException: Too many counters: 1201 max=1200", "tez.counters.max"),
    ("Shuffle failed with too many fetch failures and insufficient progress", "NodeManager"),
    # Files and tables.
    ('AccessControlException: Permission denied: user=ann, access=WRITE, inode="/w"', "doAs"),
    ("DSQuotaExceededException: The DiskSpace quota of /w is exceeded", "-count -q"),
    ("The directory item limit of /tmp/hive/hive is exceeded: limit=1048576", "scratch"),
    ("FileFormatException: Malformed ORC file hdfs://nn/w/t/a.csv. Invalid postscript.", "LOAD DATA"),
    ("FileNotFoundException: File does not exist: hdfs://nn/w/t/ds=1/000000_0", "overwr"),
    ("ClassNotFoundException: Class org.openx.data.jsonserde.JsonSerDe not found", "hive.aux.jars.path"),
    ("HiveException: Unable to move source hdfs://nn/a to destination hdfs://nn/b", "encryption zone"),
    # Transactions.
    ("LockException: No record of transaction txnid:7 could be found, may have timed out", "hive.txn.timeout"),
    ("Not enough history available for (7,9).  Oldest available base: /w/t/base_0000012", "restored"),
    ("Your client does not appear to support insert-only tables.", "transactional"),
]


def hint_for(error: str) -> str:
    return result(failing(parse.root_error(error) or ""), "HIVE_QUERIES_FAILING").hint or ""


@pytest.mark.parametrize(("error", "said"), ERRORS)
def test_check_and_log_lead_to_the_same_cause(error: str, said: str) -> None:
    assert said in hint_for(error)
    assert len(hint_for(error).partition("\n")[0]) < 200
    assert HIVE.messages
    [(trouble, _, _)] = explain(error.splitlines(), HIVE.messages)
    assert said in trouble.advice


def test_an_unknown_error_is_quoted_with_its_deepest_cause_and_where_to_look() -> None:
    error = parse.root_error(f"{TEZ}\nCaused by: a.Outer: x\nCaused by: a.OddException: deep") or ""
    told = result(failing(error), "HIVE_QUERIES_FAILING")
    assert "OddException: deep" in told.summary
    assert "yarn logs" in (told.hint or "")


def test_the_deepest_cause_is_kept_where_all_is_in_one_line() -> None:
    error = f"{TEZ} {'at a.B.c(B.java:1) ' * 300}Caused by: a.Outer: x at a.B.c Caused by: a.OddException: deep"
    assert (parse.root_error(error) or "").endswith("a.OddException: deep")


def test_a_vague_warning_does_not_hide_an_unknown_error() -> None:
    lines = ["WARN a.B: java.lang.ClassNotFoundException: a.C", "ERROR a.B: odd", "a.OddException: deep"]
    [table] = log_report(lines, HIVE.messages).tables
    assert "OddException: deep" in str(list(table.rows)[-1]["advice"])


def test_errors_that_differ_in_their_ids_are_one() -> None:
    errors = ["odd", "odd", *(f"Invalid SessionHandle: SessionHandle [{n}a7f-{n}]" for n in range(3))]
    history = tuple(Query(id="q", state="ERROR", error=error, ended_at=NOW) for error in errors)
    assert "SessionHandle" in result(changed(HEALTHY, S4, history=history), "HIVE_QUERIES_FAILING").summary


def test_one_failure_is_no_alarm_and_is_quoted() -> None:
    history = (Query(id="q", state="ERROR", error="OddException: deep", ended_at=NOW),)
    told = result(changed(HEALTHY, S4, history=history), "HIVE_QUERIES_FAILING")
    assert told.severity is Severity.OK
    assert "OddException: deep" in told.summary


def test_a_compaction_gets_the_advice_for_its_error() -> None:
    failed = Compaction(table="a.t", state="failed", failures=1, error="User: hive is not allowed to impersonate ann")
    assert "proxyuser" in (result(replace(HEALTHY, compactions=(failed,)), "HIVE_COMPACTION_FAILED").hint or "")


@pytest.mark.parametrize(
    ("state", "minutes", "ended", "said"),
    [
        ("PENDING", 20, False, "async.exec.threads"),
        ("RUNNING", 7 * 60, False, "YARN"),
        ("compiling", 20, False, "partitions"),
        ("RUNNING", 60, False, None),
        ("FINISHED", 7 * 60, True, None),
    ],
)
def test_a_statement_that_does_not_get_on(state: str, minutes: int, ended: bool, said: str | None) -> None:
    query = Query(id="q7", state=state, elapsed_s=minutes * 60, ended_at=NOW if ended else None)
    query = replace(query, state="RUNNING", stage="compiling") if state == "compiling" else query
    told = result(changed(HEALTHY, S4, queries=(query,)), "HIVE_QUERY_AGE")
    assert told.severity is (Severity.WARNING if said else Severity.OK)
    assert (said or "") in (told.hint or "")


def test_an_initiator_without_a_cleaner() -> None:
    off = changed(HEALTHY, M1, M2, settings={CLEANER: "false"})
    assert found(off) == {"COMPACTOR": "warning"}
    assert found(changed(off, M2, settings={CLEANER: "true"})) == {}
    assert found(changed(off, M2, conf={})) == {}, "the other did not tell"


def test_why_finds_nothing_and_says_what_it_did_not_look_at() -> None:
    argv = [sys.executable, "-m", "bdops", "why", "--state", str(DATA / "healthy.json")]
    said = subprocess.run(argv, capture_output=True, text=True, check=True).stdout
    assert "bdops hive advise" in said
    assert "nothing that bdops could read" in said


def test_why_leads_from_a_table_without_findings_to_its_files() -> None:
    argv = [sys.executable, "-m", "bdops", "why", "shop.orders", "--state", str(DATA / "healthy.json")]
    done = subprocess.run(argv, capture_output=True, text=True, check=False)
    assert "bdops hive tables shop.orders --problems --files" in " ".join(done.stderr.split())


@pytest.mark.parametrize(
    ("frame", "setting"),
    [
        ("optimizer.SharedWorkOptimizer.transform", "hive.optimize.shared.work"),
        ("exec.vector.VectorSelectOperator.process", "hive.vectorized.execution.enabled"),
    ],
)
def test_an_exception_without_words_is_known_by_its_first_frame(frame: str, setting: str) -> None:
    lines = [
        "2024-01-01T10:00:00,000 ERROR [Thread-5] ql.Driver: it went wrong",
        "java.lang.NullPointerException",
        f"\tat org.apache.hadoop.hive.ql.{frame}(Some.java:10)",
    ]
    assert [setting in trouble.advice for trouble, _, _ in explain(lines, LOG_RULES)] == [True]
