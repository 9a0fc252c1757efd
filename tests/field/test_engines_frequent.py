"""YARN, Flink and Trino: frequent troubles, and what is said of errors that bdops does not know."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.flink.state import Checkpoint, Failure
from bdops.components.trino import state as trino_state
from bdops.components.yarn.state import App, EndedApps
from bdops.logs.matcher import find_exit_cause, relevant_log_lines
from bdops.registry import component
from bdops.render.logs import log_report
from tests.field.test_engines_next_steps import hint, of_job, of_queries
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

STACK = ("java.lang.RuntimeException: outer", "\tat a.B.c(B.java)", "Caused by: a.OddException: deep")
PAUSE = "INFO JvmPauseMonitor: Detected pause in JVM or host machine"


@pytest.mark.parametrize(
    ("system", "line"),
    [
        ("yarn", "ERROR NodeManager: Error starting NodeManager"),
        ("yarn", "FATAL ResourceManager: Error starting ResourceManager"),
        ("flink", "ERROR ClusterEntrypoint [] - Could not start cluster entrypoint Standalone."),
        ("flink", "ERROR ClusterEntrypoint [] - Fatal error occurred in the cluster entrypoint."),
        ("flink", "ERROR TaskManagerRunner [] - Fatal error occurred while executing the TaskManager."),
        ("flink", "ERROR TaskManagerRunner [] - Terminating TaskManagerRunner with exit code 1."),
        ("flink", "ERROR FatalExitExceptionHandler [] - FATAL: Thread 'a' produced an uncaught exception. Stopping"),
        ("trino", "2026-03-01T12:00:00.000Z\tERROR\tmain\tio.trino.server.Server\touter"),
    ],
)
def test_an_unknown_end_is_told_by_its_deepest_cause(system: str, line: str) -> None:
    known = component(system).messages
    assert known
    found = find_exit_cause(relevant_log_lines([line, *STACK], known), known)
    assert found
    assert "OddException: deep" in found[1]
    found = find_exit_cause(
        relevant_log_lines([line, *STACK, "Caused by: a.BindException: Address already in use"], known), known
    )
    assert found
    assert "ss -ltnp" in found[0].advice


def test_a_warning_with_an_exception_is_shown_where_there_is_no_error() -> None:
    def said(*lines: str) -> str:
        return log_report(lines, component("yarn").messages).tables[0].empty or ""

    assert "OddException: deep" in said("WARN Thing: it failed", *STACK)
    assert "137" not in said("WARN Thing: it failed", *STACK)
    assert "deep" not in said("ERROR Thing: graver", "WARN Thing: it failed", *STACK)
    assert "deep" in said("WARN Thing: it failed", *STACK, *["WARN Thing: nothing is thrown"] * 2)


def test_a_known_message_does_not_hide_an_unknown_error() -> None:
    known = component("yarn").messages
    assert "OddException: deep" in log_report([*[PAUSE] * 3, "ERROR Thing: it failed", *STACK], known).summary
    for explained in (["ERROR Most of the disks failed"], ["ERROR Thing: it failed", "a.Error: Too many open files"]):
        assert "not know" not in log_report([*[PAUSE] * 3, *explained], known).summary


def failing(*said: str) -> str:
    apps = tuple(App(id=f"a{n}", state="FAILED", diagnostics=one) for one in said for n in range(12))
    ended = EndedApps(window_s=600, count=len(apps), failed=apps)
    return hint(yarn.results(replace(yarn.HEALTHY, ended=ended))["YARN_APPS_FAILING"])


@pytest.mark.parametrize(
    ("said", "advice"),
    [
        ("exitCode: -1000 Diagnostics: Failed to download resource { { hdfs://a/b.jar, 1, FILE, null }", "no log"),
        ("exitCode: -1000 Diagnostics: java.io.IOException: odd", "no log"),
        ("exitCode: 143 Container killed on request. Exit code is 143", "SIGTERM"),
        ("exitCode: 13 Exception from container-launch", "Spark"),
        ("AccessControlException: Permission denied: user=ann, access=WRITE, inode=/user", "/user"),
        ("token (HDFS_DELEGATION_TOKEN token 74 for ann) can't be found in cache", "keytab"),
    ],
)
def test_what_applications_fail_of(said: str, advice: str) -> None:
    assert advice in failing(said)


def test_each_cause_of_failed_applications_gets_its_advice() -> None:
    said = failing("Diagnostics: User anna not found", "submitted by user ann to unknown queue: etl")
    assert "id USER" in said
    assert "yarn queues" in said


@pytest.mark.parametrize(
    ("cause", "advice"),
    [
        ("NoResourceAvailableException: Could not acquire the minimum required resources.", "yarn apps"),
        ("PartitionNotFoundException: Partition a#0@b not found.", "request-backoff.max"),
        ("AskTimeoutException: Ask timed out on [Actor[a]] after [10000 ms]", "pekko.ask.timeout"),
        ("IOException: Timeout triggered when requesting exclusive buffers", "memory.network"),
        ("ClassNotFoundException: org.a.B", "lib"),
        ("IOException: Failed to fetch BLOB a/b from jm:40001", "blob.server.port"),
        ("TimeoutException: Timeout expired while fetching topic metadata", "advertised.listeners"),
        ("RecordTooLargeException: The message is 2000000 bytes when serialized", "max.request.size"),
        ("Exception: Container is running beyond physical memory limits.", "jvm-overhead"),
        ("Exception: Container released on a *lost* node", "yarn nodes"),
        ("BackendBuildingException: Caught unexpected exception.", "state"),
    ],
)
def test_what_jobs_fail_of(cause: str, advice: str) -> None:
    assert advice in hint(of_job("JOB_RESTARTING", failures=(Failure(age_s=60, cause=cause),)))


def test_an_unknown_error_of_a_job_comes_with_the_taskmanager_whose_log_has_it() -> None:
    failures = tuple(Failure(age_s=n, cause="OddException: deep", taskmanager="w3:41-ab") for n in (20, 90, 200))
    found = of_job("JOB_RESTARTING", failures=failures, completed=Checkpoint(age_s=5))
    assert "each on the TaskManager w3:41-ab" in found.objects[0].detail
    assert "no checkpoint" not in found.objects[0].detail


@pytest.mark.parametrize(
    ("name", "message", "advice"),
    [
        ("HIVE_FILE_NOT_FOUND", "Partition location does not exist: hdfs://a/t/d=1", "sync_partition_metadata"),
        ("HIVE_CANNOT_OPEN_SPLIT", "FileNotFoundException: File does not exist: /t/part-1", "replaced"),
        ("HIVE_BAD_DATA", "Malformed ORC file", "format"),
        ("HIVE_FILESYSTEM_ERROR", "Access Denied (Service: S3, Status Code: 403)", "every server"),
        ("HIVE_METASTORE_ERROR", "GSS initiate failed", "kinit"),
        ("JDBC_ERROR", "FATAL: sorry, too many clients already", "connections"),
        ("SERVER_SHUTTING_DOWN", None, "grace-period"),
        ("REMOTE_TASK_ERROR", None, "uptime"),
        ("EXCHANGE_MANAGER_NOT_CONFIGURED", None, "exchange-manager.properties"),
    ],
)
def test_what_queries_fail_of(name: str, message: str | None, advice: str) -> None:
    assert advice in hint(of_queries(name, message, "EXTERNAL"))


@pytest.mark.parametrize(
    ("name", "advice"),
    [
        ("PERMISSION_DENIED", "access control"),
        ("CATALOG_NOT_FOUND", "trino catalogs"),
        ("QUERY_REJECTED", "selector"),
        ("ABANDONED_QUERY", "query.client.timeout"),
    ],
)
def test_an_error_of_users_that_most_queries_get_may_be_the_clusters(name: str, advice: str) -> None:
    found = of_queries(name, None, "USER_ERROR", count=18)
    assert found.severity.value == "warning"
    assert advice in hint(found)
    assert of_queries(name, None, "USER_ERROR", count=9).severity.value == "ok"
    assert of_queries("SYNTAX_ERROR", None, "USER_ERROR", count=18).severity.value == "ok"


def test_each_error_of_queries_gets_its_advice() -> None:
    names = ("OUT_OF_SPILL_SPACE", "QUERY_QUEUE_FULL")
    failures = tuple(trino_state.Failure(name=name, type="INSUFFICIENT_RESOURCES", count=5) for name in names)
    said = hint(
        trino.results(trino.state_of("active", ended=trino_state.Ended(total=20, failures=failures)))["FAILURES"]
    )
    assert "spiller-spill-path" in said
    assert "QUERY_QUEUE_FULL: Their resource group" in said
