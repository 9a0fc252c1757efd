"""Flink and Trino: an error that bdops has no entry for gets the next step of its family, and a single one is told."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.collect.state_file import save_state
from bdops.components.flink.collect import parse as flink_parse
from bdops.components.flink.state import Checkpoint
from bdops.components.flink.state import Failure as JobFailure
from bdops.components.trino.checks.failures import known_error
from bdops.components.trino.checks.queries import COMMITS_HANG
from bdops.components.trino.collect import parse as trino_parse
from bdops.components.trino.state import Catalog, Ended, Failure, Query, TrinoState
from bdops.logs.matcher import explain, find_exit_cause, relevant_log_lines
from bdops.registry import component
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino

NOT_OF_USERS = """
    TOO_MANY_REQUESTS_FAILED PAGE_TOO_LARGE PAGE_TRANSPORT_ERROR PAGE_TRANSPORT_TIMEOUT NO_NODES_AVAILABLE
    REMOTE_TASK_ERROR COMPILER_ERROR REMOTE_TASK_MISMATCH SERVER_SHUTTING_DOWN FUNCTION_IMPLEMENTATION_MISSING
    REMOTE_BUFFER_CLOSE_FAILED SERVER_STARTING_UP FUNCTION_IMPLEMENTATION_ERROR INVALID_PROCEDURE_DEFINITION
    PROCEDURE_CALL_FAILED AMBIGUOUS_FUNCTION_IMPLEMENTATION ABANDONED_TASK CORRUPT_SERIALIZED_IDENTITY CORRUPT_PAGE
    OPTIMIZER_TIMEOUT OUT_OF_SPILL_SPACE REMOTE_HOST_GONE CONFIGURATION_INVALID CONFIGURATION_UNAVAILABLE
    INVALID_RESOURCE_GROUP SERIALIZATION_ERROR REMOTE_TASK_FAILED EXCHANGE_MANAGER_NOT_CONFIGURED CATALOG_NOT_AVAILABLE
    CATALOG_STORE_ERROR GENERIC_INSUFFICIENT_RESOURCES EXCEEDED_GLOBAL_MEMORY_LIMIT QUERY_QUEUE_FULL EXCEEDED_TIME_LIMIT
    CLUSTER_OUT_OF_MEMORY EXCEEDED_CPU_LIMIT EXCEEDED_SPILL_LIMIT EXCEEDED_LOCAL_MEMORY_LIMIT ADMINISTRATIVELY_PREEMPTED
    EXCEEDED_SCAN_LIMIT EXCEEDED_TASK_DESCRIPTOR_STORAGE_CAPACITY UNSUPPORTED_TABLE_TYPE
    HIVE_METASTORE_ERROR HIVE_CURSOR_ERROR HIVE_TABLE_OFFLINE HIVE_CANNOT_OPEN_SPLIT HIVE_FILE_NOT_FOUND
    HIVE_PARTITION_OFFLINE HIVE_BAD_DATA HIVE_PARTITION_SCHEMA_MISMATCH HIVE_INVALID_PARTITION_VALUE
    HIVE_INVALID_METADATA HIVE_INVALID_VIEW_DATA HIVE_DATABASE_LOCATION_ERROR HIVE_PATH_ALREADY_EXISTS
    HIVE_FILESYSTEM_ERROR HIVE_UNSUPPORTED_FORMAT HIVE_PARTITION_READ_ONLY HIVE_TOO_MANY_OPEN_PARTITIONS
    HIVE_CONCURRENT_MODIFICATION_DETECTED HIVE_FILE_MISSING_COLUMN_NAMES HIVE_WRITER_OPEN_ERROR HIVE_WRITER_CLOSE_ERROR
    HIVE_WRITER_DATA_ERROR HIVE_INVALID_BUCKET_FILES HIVE_EXCEEDED_PARTITION_LIMIT HIVE_WRITE_VALIDATION_FAILED
    HIVE_PARTITION_DROPPED_DURING_QUERY HIVE_TABLE_READ_ONLY HIVE_PARTITION_NOT_READABLE HIVE_TABLE_DROPPED_DURING_QUERY
    HIVE_CORRUPTED_COLUMN_STATISTICS HIVE_EXCEEDED_SPLIT_BUFFERING_LIMIT HIVE_UNKNOWN_COLUMN_STATISTIC_TYPE
    HIVE_TABLE_LOCK_NOT_ACQUIRED HIVE_VIEW_TRANSLATION_ERROR HIVE_PARTITION_NOT_FOUND HIVE_INVALID_TIMESTAMP_COERCION
    ICEBERG_INVALID_METADATA ICEBERG_INVALID_PARTITION_VALUE ICEBERG_BAD_DATA ICEBERG_CANNOT_OPEN_SPLIT
    ICEBERG_WRITER_OPEN_ERROR ICEBERG_FILESYSTEM_ERROR ICEBERG_CURSOR_ERROR ICEBERG_COMMIT_ERROR ICEBERG_CATALOG_ERROR
    ICEBERG_MISSING_METADATA ICEBERG_UNSUPPORTED_VIEW_DIALECT DELTA_LAKE_INVALID_SCHEMA DELTA_LAKE_INVALID_TABLE
    DELTA_LAKE_BAD_DATA DELTA_LAKE_BAD_WRITE DELTA_LAKE_FILESYSTEM_ERROR JDBC_ERROR JDBC_NON_TRANSIENT_ERROR
"""
NO_ANSWER = "Encountered too many errors talking to a worker node. (http://10.0.0.1:8080/v1/task/q.2.0)"
EXPIRED = "Checkpoint expired before completing."


def hint(result: CheckResult) -> str:
    assert len((result.hint or "").partition("\n")[0]) < 200
    return result.hint or ""


def asked(folder: Path, state: Any, *command: str) -> str:
    """What a command says of a state, in one line. It must find nothing wrong."""
    save_state(state, saved := folder / "state.json")
    argv = [sys.executable, "-m", "bdops", *command, "--state", str(saved)]
    return " ".join(subprocess.run(argv, capture_output=True, text=True, check=True).stdout.split())


def failing(name: str, message: str | None = None, kind: str = "EXTERNAL", count: int = 14) -> TrinoState:
    failure = Failure(name=name, type=kind, count=count, message=message)
    return trino.state_of("active", ended=Ended(total=20, failures=(failure,)))


def running(**told: Any) -> CheckResult:
    query = Query(**{"id": "q1", "state": "RUNNING", "kind": "SELECT", "elapsed_s": 5000, "cpu_s": 9000, **told})
    return trino.results(trino.state_of("active", queries=(query,)))["QUERY_RUNAWAY"]


def of_job(code: str, **changes: Any) -> CheckResult:
    return next(r for r in flink.results(flink.cluster(flink.job(**changes))) if r.code == f"FLINK_{code}")


def restarted(*stacks: str, **changes: Any) -> CheckResult:
    entries = [{"timestamp": 1000 * (100 - n), "stacktrace": stack} for n, stack in enumerate(stacks)]
    failures = flink_parse.failures({"exceptionHistory": {"entries": entries}}, 110_000)
    return of_job("JOB_RESTARTING", failures=failures, **changes)


def test_each_code_of_trino_that_is_not_a_users_has_a_family() -> None:
    assert [code for code in NOT_OF_USERS.split() if not known_error(code)] == []


@pytest.mark.parametrize(
    ("name", "message", "step"),
    [
        ("JDBC_ERROR", 'FATAL: password authentication failed for user "trino"', "user and password"),
        ("JDBC_ERROR", "Communications link failure: ConnectException: Connection refused", "nc -vz"),
        ("JDBC_ERROR", "ERROR: operator does not exist: uuid = text", "database's log"),
        ("HIVE_CANNOT_OPEN_SPLIT", "Error opening Hive split s3://b/f: Read timed out", "same time"),
        ("HIVE_CANNOT_OPEN_SPLIT", "Error opening Hive split s3://b/f: Unsupported type", "same file"),
        ("HIVE_METASTORE_ERROR", "Failed connecting to Hive metastore: [m:9083]: GSS initiate failed", "kinit"),
        ("ICEBERG_FILESYSTEM_ERROR", "Failed to list: Unable to load credentials from any provider", "keys or role"),
        ("PINOT_EXCEPTION", "segment 7 is unavailable", "its own log"),
    ],
)
def test_the_message_of_a_query_says_more_than_its_code(name: str, message: str, step: str) -> None:
    assert step in hint(trino.results(failing(name, message))["FAILURES"])


def test_a_catalog_that_fails_gets_the_step_of_its_family() -> None:
    broken = Catalog(name="shop", connector="mysql", probe="failed", error="JDBC_ERROR: Access denied for user 'x'")
    assert "password" in hint(trino.results(trino.state_of("active", catalogs=(broken,)))["CATALOG"])


@pytest.mark.parametrize(("uptime_s", "step"), [(90, "dmesg"), (90_000, "did not end")])
def test_the_uptime_of_a_worker_tells_whether_it_ended(uptime_s: int, step: str) -> None:
    state = trino.with_server(failing("TOO_MANY_REQUESTS_FAILED", NO_ANSWER, "INTERNAL_ERROR"), 1, uptime_s=uptime_s)
    assert step in hint(trino.results(state)["FAILURES"])


def test_one_failed_query_is_no_alarm_and_is_told(tmp_path: Path) -> None:
    said = asked(tmp_path, failing("HIVE_INVALID_BUCKET_FILES", "Hive table is corrupt", count=1), "why")
    assert "Hive table is corrupt" in said
    assert "Write the partition anew" in said


def test_a_typing_error_is_only_in_the_list_of_failures(tmp_path: Path) -> None:
    state = failing("SYNTAX_ERROR", "line 1:8: mismatched input", "USER_ERROR", count=2)
    assert "mismatched input" not in asked(tmp_path, state, "why")
    assert "mismatched input" in asked(tmp_path, state, "trino", "failures", "-o", "json")


def test_the_class_and_the_end_of_a_querys_deepest_cause_are_kept() -> None:
    cause = {"type": "java.net.UnknownHostException", "message": "lake"}
    said = trino_parse.message({"message": f"Failed to open hdfs://lake/{'a/' * 400}: no way", "cause": cause})
    assert said.endswith("no way (UnknownHostException)")


@pytest.mark.parametrize(
    ("told", "step"),
    [
        ({"blocked": ("WAITING_FOR_MEMORY",)}, "kill the largest"),
        ({"cpu_s": 2}, "which stage waits"),
        ({"state": "FINISHING"}, "its client"),
        ({"state": "PLANNING"}, "optimizer"),
        ({"state": "STARTING"}, "not handed out"),
        ({}, "Ask its owner"),
    ],
)
def test_a_long_query_gets_the_step_for_what_it_waits_for(told: dict[str, Any], step: str) -> None:
    assert step in hint(running(**told))


def test_a_commit_counts_by_its_own_time() -> None:
    write = {"state": "FINISHING", "kind": "INSERT", "elapsed_s": 1500}
    assert running(**write, finishing_s=1400).hint == COMMITS_HANG
    assert running(**write, finishing_s=3).severity is Severity.OK


def test_a_query_that_idles_within_the_limits_is_named() -> None:
    found = running(elapsed_s=900, cpu_s=0.5)
    assert (found.severity, "hardly used the CPU" in found.summary) == (Severity.OK, True)


def test_a_worker_that_came_back_alone_is_named_and_a_long_start_is_not_waited_for() -> None:
    state = trino.with_server(trino.with_server(trino.state_of("active"), 0, uptime_s=90_000), 1, uptime_s=120)
    assert "node1 started 2 m ago" in trino.results(state)["WORKERS"].summary
    assert "jstack" in hint(trino.results(trino.with_server(state, 0, starting=True))["COORDINATOR"])


SERVER = "2026-03-01T12:00:00.000Z\tERROR\tmain\tio.trino.server.Server\t"
ENTRYPOINT = "2026-03-01 12:00:00,000 ERROR ClusterEntrypoint [] - Fatal error occurred in the cluster entrypoint."


@pytest.mark.parametrize(
    ("system", "log", "means"),
    [
        ("trino", ["Unrecognized VM option 'UseBiasedLocking'"], "jvm.config"),
        ("trino", ["ERROR: Config file is missing: /etc/trino/config.properties"], "launcher"),
        ("trino", [SERVER, "java.lang.IllegalStateException: Access control 'ranger' is not registered"], "not loaded"),
        ("trino", [SERVER, "java.lang.IllegalArgumentException: Connector 'hive' is already registered"], "twice"),
        ("trino", [SERVER, "java.lang.IllegalArgumentException: Invalid JSON file '/etc/rules.json'"], "rules"),
        (
            "trino",
            [SERVER, "java.lang.IllegalStateException: Catalog configuration a does not contain connector.name"],
            "which plugin",
        ),
        (
            "flink",
            [ENTRYPOINT, "Caused by: FlinkException: Could not retrieve checkpoint 7 from state handle under /07."],
            "its HA names",
        ),
        ("flink", ["# A fatal error has been detected by the Java Runtime Environment:"], "Java itself crashed"),
    ],
)
def test_a_start_that_fails(system: str, log: list[str], means: str) -> None:
    known = component(system).messages
    assert known
    found = find_exit_cause(list(relevant_log_lines(log, known)), known)
    assert found
    assert means in found[0].means


@pytest.mark.parametrize(
    ("system", "line"),
    [
        ("trino", "INFO QueryMonitor TIMELINE: Query 20260301_120000_00001_abcde :: FAILED (SYNTAX_ERROR) :: elapsed"),
        ("trino", "WARN RequestErrorTracker Error getting task status: java.net.ConnectException: Connection refused"),
        ("trino", "INFO main Bootstrap s3.max-connections 500 500 Authentication failed requests are retried"),
        ("flink", "WARN Remote connection to [null] failed with java.net.ConnectException: Connection refused"),
        ("flink", "INFO JobManager for job 1 with leader id 2 lost leadership."),
        (
            "flink",
            "INFO PostgresReplicationConnection - Obtained valid replication slot ReplicationSlot [active=false]",
        ),
        ("flink", "INFO Failed to trigger checkpoint for job 1 since Periodic checkpoint scheduler is running."),
    ],
)
def test_what_a_healthy_server_logs_has_no_family(system: str, line: str) -> None:
    known = component(system).messages
    assert known
    assert list(explain([line] * 20, known)) == []


@pytest.mark.parametrize(
    ("stack", "step"),
    [
        ("java.lang.IllegalArgumentException: Key group 7 is not in KeyGroupRange{0, 3}", "key selector"),
        ("java.lang.ClassCastException: class a.b.Row cannot be cast to class a.b.Row (loader)", "keep one"),
        ("java.lang.ClassCastException: class a.b.Row cannot be cast to class a.b.RowData", "does not know"),
        ("java.lang.NoClassDefFoundError: Could not initialize class a.B", "static part"),
        ("org.rocksdb.RocksDBException: block checksum mismatch: stored = 1", "older one"),
        (f"java.io.FileNotFoundException: s3://b/cp/{'a1' * 16}/shared/f", "cleanup"),
        ("org.apache.iceberg.exceptions.NotFoundException: File does not exist: /t/m.avro", "expire_snapshots"),
        ("java.io.IOException: Failed to deserialize consumer record due to\nCaused by: a.BadException: x", "skip"),
        ("java.io.IOException: Writing records to JDBC failed.\nCaused by: java.io.EOFException: x", "database's log"),
        ("java.net.SocketTimeoutException: Read timed out", "host and port"),
        ("a.TimeoutException: 60000ms\n\tat org.apache.kafka.clients.Fetcher.poll(Fetcher.java:1)", "kafka check"),
        (
            "java.lang.Exception: Diagnostics:\nContainer is running beyond virtual memory limits.\n\tat a.B.c(B)",
            "vmem",
        ),
    ],
)
def test_the_error_of_a_job_gets_the_step_of_its_family(stack: str, step: str) -> None:
    assert step in hint(restarted(stack))


def test_a_known_wrapper_does_not_hide_the_family_of_its_cause() -> None:
    said = hint(restarted("a.FlinkException: Could not restore keyed state backend\nCaused by: a.KrbException: no"))
    assert "Delete nothing" in said
    assert "keytab" in said


def test_an_unknown_error_is_shown_with_the_code_that_threw_it() -> None:
    stack = (
        "java.lang.NullPointerException\n\tat java.base/java.util.Objects.x(O.java:1)\n\tat com.shop.P.map(P.java:42)"
    )
    assert "thrown at com.shop.P.map(P.java:42)" in restarted(stack).objects[0].detail


def test_the_error_before_a_lost_taskmanager_is_told_first() -> None:
    found = restarted(
        "a.TimeoutException: Heartbeat of TaskManager with id t timed out.", "OutOfMemoryError: Metaspace"
    )
    assert "jvm-metaspace" in hint(found).partition("\n")[0]


def test_a_job_that_fails_of_its_checkpoints_is_told_why_they_do() -> None:
    failed = Checkpoint(id=99, age_s=620, error=EXPIRED, late="1 of 4 subtasks of Sink: orders")
    found = restarted("a.FlinkRuntimeException: Exceeded checkpoint tolerable failure threshold.", failed=failed)
    assert "1 of 4 subtasks of Sink: orders" in found.objects[0].detail
    assert "start delay" in hint(found).partition("\n")[0]


def test_a_checkpoint_that_was_given_up_is_told_after_the_error_of_its_job() -> None:
    given_up = "Checkpoint Coordinator is suspending."
    known = component("flink").messages
    assert known
    log = [f"WARN CheckpointException: {given_up}", "Caused by: java.sql.SQLException: Duplicate entry '7'"]
    first, second = (trouble for trouble, _, _ in explain(log, known))
    assert "refuses a record" in first.means
    assert "FLINK_JOB_RESTARTING" in second.advice


def test_the_first_late_task_holds_up_a_checkpoint() -> None:
    tasks = {name: {"num_subtasks": 4, "num_acknowledged_subtasks": n} for name, n in (("c", 0), ("b", 3), ("a", 4))}
    vertices = [{"id": name, "name": name.upper()} for name in "abc"]
    assert flink_parse.late_task({"tasks": tasks}, {"vertices": vertices}) == "1 of 4 subtasks of B"


def test_a_job_without_checkpoints_and_without_a_failed_one() -> None:
    old = {"completed": Checkpoint(age_s=4000), "failed": None, "age_s": 9000, "in_state_s": 9000, "restored": None}
    assert "begins none" in hint(of_job("CHECKPOINT_AGE", **old))
    assert "in hand" in hint(of_job("CHECKPOINT_AGE", **old, running=Checkpoint(age_s=3900)))


def test_a_failed_savepoint_and_an_earlier_restart_are_no_alarm_and_are_told(tmp_path: Path) -> None:
    failed = Checkpoint(age_s=900, is_savepoint=True, error="Failure to finalize checkpoint.")
    job = flink.job(failed=failed, savepoint=None, failures=(JobFailure(age_s=4000, cause="KryoException: x"),))
    said = asked(tmp_path, flink.cluster(job), "why")
    assert "Kryo cannot follow" in said
    assert "_metadata" in said
