"""YARN, Flink and Trino: frequent errors, and causes that lie deep in a long message."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.yarn.checks.app_failures import failure_cause
from bdops.components.yarn.collect import parse
from bdops.components.yarn.state import App, EndedApps
from bdops.logs.matcher import match_entry
from bdops.registry import component
from tests.support.yarn import builders as yarn

STACK = "\n\tat org.apache.hadoop.ipc.Client.call(Client.java:1)" * 80
EXITED = "AM Container exited with  exitCode: 1\nFailing this attempt.Diagnostics: Exception from container-launch.\n"
STDERR = "Last 4096 bytes of prelaunch.err :\nLast 4096 bytes of stderr :\n"
END = "\n\nFor more detailed output, check the application tracking page"


def failed(said: str, user: str = "ann") -> App:
    return parse.app({"id": "a", "state": "FAILED", "user": user, "diagnostics": said})


@pytest.mark.parametrize(
    ("said", "cause"),
    [
        (
            f"a.YarnException: it failed{STACK}\nCaused by: a.OddException: the cause{STACK}",
            "a.OddException: the cause",
        ),
        (f"a.YarnException: it failed{STACK}\nCaused by: java.io.EOFException{STACK}", "EOFException"),
        (f"{EXITED}{'noise ' * 2000}a.OddException: the cause{STACK}{END}", "a.OddException: the cause"),
        (f"{EXITED}{STDERR}Unrecognized VM option 'Odd'{END}", "Unrecognized VM option 'Odd'"),
        (f"{EXITED}{STDERR}{END}", "exitCode: 1"),
    ],
    ids=["below a stack", "without a message", "after much output", "in stderr", "nothing in stderr"],
)
def test_the_deepest_cause_of_an_application_is_shown(said: str, cause: str) -> None:
    app = failed(said)
    assert len(app.diagnostics) <= parse.DIAGNOSTICS_CHARS
    assert cause in failure_cause(app)


@pytest.mark.parametrize(
    ("said", "users", "is_finding"),
    [("a.OddException: odd", "abc", True), ("a.OddException: odd", "aaa", False), (EXITED, "abc", False)],
)
def test_an_unknown_error_counts_when_several_users_have_it(said: str, users: str, is_finding: bool) -> None:
    ended = EndedApps(window_s=600, count=4, failed=tuple(failed(said, user) for user in users))
    assert bool(yarn.not_ok(replace(yarn.HEALTHY, ended=ended))) is is_finding


@pytest.mark.parametrize(
    ("system", "error", "advice"),
    [
        ("yarn", "Error launching appattempt_1. java.net.UnknownHostException: n3", "resolve"),
        ("yarn", "exitCode: -1000 java.io.IOException: No space left on device", "local-dirs"),
        ("yarn", "exitCode: 143 java.lang.OutOfMemoryError: Java heap space", "heap"),
        ("yarn", "Container is logging beyond the container total log limit.", "log-monitor"),
        ("yarn", "Unrecognized VM option 'UseConcMarkSweepGC'", "options"),
        ("yarn", "Error: Could not find or load main class org.apache.tez.dag.app.DAGAppMaster", "classpath"),
        ("yarn", "java.lang.NoSuchMethodError: com.google.common.base.Preconditions.checkArgument", "versions"),
        ("yarn", "SafeModeException: Cannot create directory /user/a. Name node is in safe mode.", "hdfs check"),
        ("yarn", "DSQuotaExceededException: The DiskSpace quota of /user/a is exceeded", "hdfs check"),
        ("yarn", "GSSException: No valid credentials provided (Failed to find any Kerberos tgt)", "keytab"),
        ("yarn", "Max number of executor failures (16) reached", "executors"),
        ("flink", "Connection unexpectedly closed by remote task manager 'n3/10.0.0.3:4'", "TaskManager"),
        ("flink", "TaskManager with id n3:1 is no longer reachable.", "TaskManager"),
        ("flink", "java.io.IOException: Could not load the native RocksDB library", "noexec"),
        ("flink", "AccessControlException: Permission denied: user=flink, access=WRITE", "HDFS"),
        ("flink", "SafeModeException: Cannot create file. Name node is in safe mode.", "hdfs check"),
        ("flink", "NSQuotaExceededException: The NameSpace quota of directory /flink is exceeded", "hdfs check"),
        ("flink", "The directory item limit of /flink/checkpoints is exceeded: limit=1048576", "items"),
        ("flink", "TopicAuthorizationException: Not authorized to access topics: [orders]", "ACL"),
        ("flink", "java.net.UnknownHostException: nameservice1", "HADOOP_CONF_DIR"),
        ("flink", "PKIX path building failed", "truststore"),
        ("trino", "QUERY_HAS_TOO_MANY_STAGES", "query.max-stage-count"),
        ("trino", "Query over table 'a.b' can potentially read more than 100 partitions", "max-partitions-per-scan"),
        ("trino", "Split buffering for a.b exceeded memory limit (256MB)", "max-outstanding-splits-size"),
        ("trino", "There is a mismatch between the table and partition schemas.", "type"),
        ("trino", "EXCEEDED_SCAN_LIMIT", "query.max-scan-physical-bytes"),
        ("trino", "GENERIC_INTERNAL_ERROR No spill paths configured", "spiller-spill-path"),
        ("trino", "HIVE_CANNOT_OPEN_SPLIT Permission denied: user=trino, access=READ", "impersonation"),
        ("trino", "HIVE_CANNOT_OPEN_SPLIT BlockMissingException: Could not obtain block", "hdfs check"),
        ("trino", "HIVE_FILESYSTEM_ERROR java.net.UnknownHostException: nameservice1", "hive.config.resources"),
    ],
)
def test_a_frequent_error_has_advice(system: str, error: str, advice: str) -> None:
    messages = component(system).messages
    assert messages
    trouble = match_entry(error, messages)
    assert trouble
    assert advice in trouble.advice
    assert len(trouble.advice) < 200
