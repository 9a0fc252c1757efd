"""YARN, Flink and Trino: folders of another owner, events that are not published, and clients that stay closed."""

from __future__ import annotations

import pytest

from bdops.components.flink import log_lines as flink_log
from bdops.components.flink.state import Failure as JobFailure
from bdops.components.trino import log_lines as trino_log
from bdops.components.trino.checks.failures import next_step
from bdops.components.trino.state import Failure
from bdops.components.yarn import log_lines as yarn_log
from bdops.components.yarn.checks.app_failures import advice_for, failure_cause
from bdops.components.yarn.state import App
from bdops.logs.matcher import LogRules, explain
from tests.support.flink import builders as flink

UNPUBLISHED = "18/12/25 11:34:14 ERROR TimelineServiceV1Publisher: Error when publishing entity [YARN_APPLICATION,a]"
CLOSED = "java.lang.IllegalStateException: Connection pool shut down"


def advice_in(log: str, known: LogRules) -> str:
    return "\n".join(trouble.advice for trouble, _, _ in explain(log.splitlines(), known))


@pytest.mark.parametrize(
    ("said", "advice"),
    [
        ("Permission mismatch for /data/nm for caller uid: 1004, owner uid: 1005", "NodeManager's user"),
        ("Error checking file stats for /data/nm -1 No such file or directory", "NodeManager's user"),
        ("Path /data/nm/usercache/hive/appcache has permission 700 but needs permission 750", "namei"),
    ],
)
def test_container_executor_refuses_a_folder(said: str, advice: str) -> None:
    """https://github.com/iflytek/datasophon/issues/550"""
    told = f"AM Container exited with  exitCode: -1000\nmain : requested yarn user is hive\n{said}.\n"
    app = App(
        id="application_1_1", state="FAILED", user="hive", queue="a", name="b", kind="TEZ", age_s=9, diagnostics=told
    )
    assert failure_cause(app) == said
    assert advice in advice_for(app)
    assert advice in advice_in(said, yarn_log.LOG_RULES)


@pytest.mark.parametrize(
    "log",
    [
        "RuntimeException: Failed to connect to timeline server. Connection retries limit exceeded",
        f"{UNPUBLISHED}\njava.net.ConnectException: Connection refused",
    ],
)
def test_a_timeline_server_is_out_of_reach(log: str) -> None:
    """https://github.com/bloomberg/chef-bach/issues/887"""
    assert "Start the timeline server" in advice_in(log, yarn_log.LOG_RULES)


@pytest.mark.parametrize(
    ("rest", "advice"), [("\njava.lang.NullPointerException", "YARN-6827"), (", server side error code: 7", "refuses")]
)
def test_a_timeline_server_that_runs_need_not_be_started(rest: str, advice: str) -> None:
    """https://github.com/microsoft/pai/issues/1936"""
    said = advice_in(UNPUBLISHED + rest, yarn_log.LOG_RULES)
    assert advice in said
    assert "Start the timeline server" not in said


def test_a_running_container_has_no_exit_status_yet() -> None:
    """https://github.com/keedio/buildoop/issues/65"""
    line = '2014-03-31 23:23:52,237 INFO NodeStatusUpdaterImpl: state: C_RUNNING diagnostics: "" exit_status: -1000'
    assert not advice_in(line, yarn_log.LOG_RULES)


def test_a_savepoint_has_state_without_an_operator() -> None:
    """https://github.com/apache/streampark/issues/2172"""
    line = "IllegalStateException: Cannot map checkpoint/savepoint state for operator e30c to the new program"
    assert "`uid`" in advice_in(line, flink_log.LOG_RULES)


def test_a_client_without_keys_asks_the_metadata_service() -> None:
    """https://github.com/DataSQRL/sqrl/issues/425"""
    log = "Fail to retrieve token\ncom.amazonaws.SdkClientException: Failed to connect to service endpoint:"
    assert "s3.access-key" in advice_in(log, flink_log.LOG_RULES)


@pytest.mark.parametrize("cause", [CLOSED, "java.io.IOException: s3a://bucket: FileSystem is closed!"])
def test_a_closed_client_outlives_the_restarts_of_a_job(cause: str) -> None:
    """https://github.com/apache/paimon/issues/5998"""
    job = flink.job(failures=tuple(JobFailure(age_s=n, cause=cause) for n in (3, 60, 130)))
    found = next(r for r in flink.results(flink.cluster(job)) if r.code == "FLINK_JOB_RESTARTING")
    assert "restart the server" in (found.hint or "")
    assert "restart the server" in advice_in(f"Caused by: {cause}", flink_log.LOG_RULES)


def test_a_catalog_has_a_closed_client() -> None:
    assert "restart" in next_step(
        Failure(name="GENERIC_INTERNAL_ERROR", type="INTERNAL_ERROR", count=2, message=CLOSED)
    )


@pytest.mark.parametrize(
    ("log", "advice"),
    [
        # https://github.com/trinodb/trino/issues/19758
        ("Query 1 failed: Exchange manager must be configured for the failure recovery capabilities", "large result"),
        # https://github.com/trinodb/trino/issues/14136
        ("1) Defunct property 'experimental.spill-order-by' (class FeaturesConfig) cannot be configured.", "Take the"),
        # https://github.com/trinodb/trino/issues/22006
        ("Query exceeded per-node memory limit of 100MB [Top Consumers: {LazyOutputBuffer=59MB}]", "Not all can spill"),
    ],
)
def test_an_error_of_trino_leads_to_the_setting(log: str, advice: str) -> None:
    assert advice in advice_in(log, trino_log.LOG_RULES)
