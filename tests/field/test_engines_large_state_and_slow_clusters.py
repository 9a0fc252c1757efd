"""YARN, Flink and Trino: submissions that do not get through, state that is too large to send, and slow clusters."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.model import CheckResult
from bdops.components.flink import state as flink_state
from bdops.components.flink.log_lines import LOG_RULES as FLINK
from bdops.components.trino import state as trino_state
from bdops.components.trino.checks import causation
from bdops.components.yarn.log_lines import LOG_RULES as YARN
from bdops.components.yarn.state import App, EndedApps
from bdops.logs.matcher import LogRules, explain
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

IO_PROBLEM = "An Exception occurred while triggering the checkpoint. IO-problem detected."
OVER_2_GB = "Caused by: java.io.IOException: Serialization failed because the record length would exceed 2GB"
NOT_DEPLOYED = "Cannot deploy task Source: a (1/8) - TaskManager (tm1) not responding after a rpcTimeout of 10000 ms"
STILL_IN = (
    "INFO YarnClientImpl: Application submission is not finished, submitted application application_1_1 is still in"
)


def hint(result: CheckResult) -> str:
    assert len((result.hint or "").partition("\n")[0]) < 200
    return result.hint or ""


def advice(known: LogRules, *lines: str) -> str:
    return "\n".join(f"{trouble.means}: {trouble.advice}" for trouble, _, _ in explain(lines, known))


def of_job(code: str, job: flink_state.Job) -> CheckResult:
    return next(r for r in flink.results(flink.cluster(job)) if r.code == f"FLINK_{code}")


def in_a_loop(cause: str, *outer: str) -> CheckResult:
    failures = tuple(flink_state.Failure(age_s=n, cause=cause, outer=outer) for n in (5, 30, 55, 80, 105))
    return of_job("JOB_RESTARTING", flink.job(failures=failures, completed=None))


@pytest.mark.parametrize(
    ("said", "step"),
    [
        # https://github.com/iflytek/datasophon/issues/74
        ("submitted by user root application rejected by placement rules.", "queue-mappings"),
        # https://github.com/jupyterhub/yarnspawner/issues/19
        ("submitted by user anna to unknown queue: hub", "bdops yarn queues"),
        # https://github.com/microsoft/pai/issues/1151
        ("Container [pid=1] is running beyond virtual memory limits.", "vmem-check-enabled"),
    ],
)
def test_applications_fail_for_a_setting_of_the_cluster(said: str, step: str) -> None:
    failed = tuple(App(id=f"application_1_{n}", state="FAILED", user="root", diagnostics=said) for n in range(3))
    state = replace(yarn.HEALTHY, ended=EndedApps(window_s=600, count=5, failed=failed))
    assert step in hint(yarn.results(state)["YARN_APPS_FAILING"])


def test_an_application_is_never_stored() -> None:
    """https://github.com/microsoft/pai/issues/1274"""
    app = App(id="application_1_1", state="NEW_SAVING", queue="default", age_s=40_000)
    assert "state store" in hint(yarn.results(replace(yarn.HEALTHY, apps=(app,)))["YARN_APPS_WAITING"])


@pytest.mark.parametrize(("state", "step"), [("NEW_SAVING", "bdops zk check"), ("NEW", "tokens")])
def test_the_log_of_a_client_whose_submission_hangs(state: str, step: str) -> None:
    told = advice(YARN, *[f"{STILL_IN} {state}"] * 20)
    assert step in told
    assert "\n" not in told


def test_one_slow_submission_in_a_long_log_is_no_trouble() -> None:
    assert not advice(YARN, f"{STILL_IN} NEW_SAVING", *["INFO Client: all is well"] * 100)


def test_a_task_is_too_large_to_be_sent_to_its_taskmanager() -> None:
    """https://example-a.com/answer/75411382"""
    found = in_a_loop("TimeoutException: Invocation of [TaskExecutorGateway.submitTask] timed out.", NOT_DEPLOYED)
    assert "OversizedPayloadException" in hint(found)


@pytest.mark.parametrize(
    "line",
    [
        "akka.remote.OversizedPayloadException: Discarding oversized payload sent to Actor[tm1]",
        "org.apache.pekko.remote.OversizedPayloadException: Discarding oversized payload sent to Actor[tm1]",
        "RpcException: The method requestJob's result size 12000000 exceeds the maximum size 10485760 .",
    ],
)
def test_each_way_to_say_that_a_message_is_too_large(line: str) -> None:
    assert "pekko.framesize" in advice(FLINK, line)


def test_union_state_grows_with_each_restore() -> None:
    """https://github.com/apache/paimon/issues/1732"""
    told = hint(in_a_loop("IOException: The rpc invocation size 15728640 exceeds the maximum akka framesize."))
    assert "framesize" in told
    assert "union" in told


def test_a_source_has_more_splits_than_a_checkpoint_can_hold() -> None:
    """https://github.com/apache/iceberg/issues/14463"""
    job = flink.job(completed=None, failed=flink_state.Checkpoint(id=40, age_s=10, error=IO_PROBLEM))
    assert "source" in hint(of_job("CHECKPOINT_AGE", job))
    told = advice(FLINK, f"org.apache.flink.CheckpointException: {IO_PROBLEM}", "\tat a.B.c(B.java:1)", OVER_2_GB)
    assert "splits" in told
    assert "hot key" not in told
    assert "could not create the folder" not in told


def test_a_large_value_of_a_task_is_not_blamed_on_a_source() -> None:
    assert "hot key" in advice(FLINK, "java.lang.Exception: Could not materialize checkpoint 4", OVER_2_GB)


def test_all_queries_are_slower_under_load_after_an_upgrade() -> None:
    """https://blog.gitcode.com/d1dbec4337e2107a1527d6e50cc025f4.html

    One reading cannot show it. What `why` says when it finds nothing leads to the page that has the cause.
    """
    source = Path(causation.__file__)
    assert "bdops docs TRINO_QUERY_RUNAWAY" in source.read_text()
    page = source.with_name("checks.md").read_text().partition("## TRINO_QUERY_RUNAWAY")[2].partition("\n## ")[0]
    assert "thread-per-driver-scheduler-enabled" in page


def test_the_storage_of_exchanges_refuses_a_checksum() -> None:
    """https://blog.gitcode.com/a5400dcde0e205615eebcf9d0da59ea6.html"""
    said = "S3Exception: The provided 'x-amz-content-sha256' header does not match what was computed."
    failure = trino_state.Failure(name="GENERIC_INTERNAL_ERROR", type="INTERNAL_ERROR", count=14, message=said)
    found = trino.results(trino.state_of("active", ended=trino_state.Ended(total=40, failures=(failure,))))["FAILURES"]
    assert said in found.objects[0].detail
    assert "Trino's issues" in hint(found)


def test_no_worker_joins_a_coordinator_with_internal_tls() -> None:
    """https://github.com/trinodb/trino/issues/14218"""
    told = hint(trino.results(trino.state_of("unlisted", "unlisted"))["WORKERS"])
    assert "discovery.uri" in told
    assert "internal-communication.https.required" in told
