"""YARN, Flink and Trino: reports of operators in which the error is plain, and the step after it is not."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import CheckResult
from bdops.components.flink import state as flink_state
from bdops.components.trino import state as trino_state
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import App, EndedApps, YarnState
from bdops.logs.matcher import explain, find_exit_cause
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

RELEASED = "exitCode: -100 Failing this attempt.Diagnostics: Container released on a *lost* node"
NO_ANSWER = "Encountered too many errors talking to a worker node. (getting task status http://{}:8080/v1/task/q.2.0)"


def hint(result: CheckResult) -> str:
    assert len((result.hint or "").partition("\n")[0]) < 200
    return result.hint or ""


def failed_on(state: YarnState, number: int, said: str) -> YarnState:
    app = App(id="application_1_7", state="FAILED", node=f"node{number}.lab.test", diagnostics=said)
    return replace(state, ended=EndedApps(count=20, window_s=3600, failed=(app,)))


def of_job(code: str, **changes: Any) -> CheckResult:
    return next(r for r in flink.results(flink.cluster(flink.job(**changes))) if r.code == f"FLINK_{code}")


def of_queries(name: str, message: str | None, kind: str = "INTERNAL_ERROR", count: int = 14) -> CheckResult:
    failure = trino_state.Failure(name=name, type=kind, count=count, message=message)
    return trino.results(trino.state_of("active", ended=trino_state.Ended(total=20, failures=(failure,))))["FAILURES"]


def test_a_node_cannot_run_container_executor() -> None:
    """https://github.com/apache/hadoop/pull/6960"""
    log = [
        "WARN LinuxContainerExecutor: Exit code from container container_1_7_02_000001 startLocalizer is : -1",
        'PrivilegedOperationException: java.io.IOException: Cannot run program "/ce/container-executor": error=2',
    ]
    assert ["mode 6050" in trouble.advice for trouble, _, _ in explain(log, LOG_RULES)] == [True]
    said = "Diagnostics: Application application_1_7 initialization failed (exitCode=-1) with output: null"
    state = failed_on(yarn.changed(yarn.HEALTHY, "nodemanagers", 3, failed=140), 3, said)
    found = yarn.results(state)["YARN_NODE_FAILS_ALL"]
    assert "initialization failed" in found.objects[0].detail
    assert "container-executor" in hint(found)
    assert "yarn drain" in hint(found)


@pytest.mark.parametrize(
    ("log", "advice"),
    [
        # https://github.com/bloomberg/chef-bach/pull/200
        ("Error starting NodeManager\njava.lang.ClassNotFoundException: Class a.YarnShuffleService", "aux-services"),
        # https://github.com/DataBiosphere/toil/pull/797
        ("java.net.BindException: Problem binding to [0.0.0.0:8031] Address already in use", "ss -ltnp"),
    ],
)
def test_why_a_server_of_yarn_does_not_start(log: str, advice: str) -> None:
    found = find_exit_cause(log.splitlines(), LOG_RULES)
    assert found
    assert advice in found[0].advice


@pytest.mark.parametrize(
    ("left", "code"),
    [
        ("DECOMMISSIONED", "YARN_NODE_DRAINING"),  # https://github.com/apache/hadoop/pull/5905
        ("LOST", "YARN_NODES_LOST"),
        ("UNHEALTHY", "YARN_NODES_UNHEALTHY"),
    ],
)
def test_an_application_that_ended_with_its_node_is_named(left: str, code: str) -> None:
    state = yarn.changed(yarn.HEALTHY, "nodes", 3, state=left)

    def detail(number: int, said: str) -> str:
        return yarn.results(failed_on(state, number, said))[code].objects[0].detail

    assert "application_1_7" in detail(3, RELEASED)
    assert "application_1_7" not in detail(2, RELEASED) + detail(3, "exitCode: 1")


def test_a_savepoint_names_files_of_a_table_that_are_gone() -> None:
    """https://github.com/apache/paimon/issues/2590"""
    cause = "RuntimeException: Cannot recover from this checkpoint because some files in the snapshot were deleted"
    failures = tuple(flink_state.Failure(age_s=n, cause=cause) for n in (2, 40, 80))
    restored = flink_state.Checkpoint(age_s=1, is_savepoint=True, path="hdfs:///sp/savepoint-1")
    found = of_job("JOB_RESTARTING", failures=failures, completed=None, restored=restored)
    assert cause in found.objects[0].detail
    assert "no checkpoint between them" in found.objects[0].detail
    assert "same state" in hint(found)


def test_a_job_fails_after_the_savepoint_of_its_stop() -> None:
    """https://github.com/apache/flink-kubernetes-operator/pull/706"""
    outer = "A savepoint has been created at: s3://b/savepoint-1, but the corresponding job 1b failed during stopping."
    failure = flink_state.Failure(age_s=9, cause="TaskNotRunningException: Task is not running", outer=(outer,))
    assert "from that savepoint" in hint(of_job("JOB_FAILED", state="FAILED", tasks_running=0, failures=(failure,)))


@pytest.mark.parametrize(
    ("error", "advice"),
    [
        (
            "Failure to finalize checkpoint.",
            "high-availability.storageDir",
        ),  # https://github.com/apache/flink/pull/22793
        ("Asynchronous task checkpoint failed.", "TaskManager"),
        ("An Exception occurred while triggering the checkpoint. IO-problem detected.", "JobManager"),
        ("Trigger checkpoint failure.", "coordinator"),
        ("Not all required tasks are currently running.", "flink jobs"),
        ("Some tasks of the job have already finished and checkpointing with finished tasks", "after-tasks-finish"),
    ],
)
def test_each_reason_of_a_failed_checkpoint_has_its_place_to_look(error: str, advice: str) -> None:
    done, failed = flink_state.Checkpoint(age_s=7200, id=10), flink_state.Checkpoint(age_s=4, id=700, error=error)
    assert advice in hint(of_job("CHECKPOINT_AGE", age_s=90_000, completed=done, failed=failed))


def test_a_server_announces_an_address_that_is_not_its_own() -> None:
    """https://github.com/trinodb/trino/issues/23125"""
    assert "node.internal-address" in hint(of_queries("TOO_MANY_REQUESTS_FAILED", NO_ANSWER.format("10.5.0.2")))
    for known in ("10.0.0.0", "10.0.0.1"):
        assert "internal-address" not in hint(of_queries("TOO_MANY_REQUESTS_FAILED", NO_ANSWER.format(known)))


def test_rows_are_too_large_to_be_sent() -> None:
    """https://github.com/trinodb/trino/issues/10292"""
    assert "max-content-length" in hint(of_queries("PAGE_TOO_LARGE", "Remote page is too large"))


def test_a_query_meets_its_limit_before_it_spills() -> None:
    """https://github.com/trinodb/trino/issues/16524"""
    assert "memory-revoking-threshold" in hint(of_queries("EXCEEDED_GLOBAL_MEMORY_LIMIT", None))
