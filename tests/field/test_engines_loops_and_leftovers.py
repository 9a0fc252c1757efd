"""YARN, Flink and Trino: reports of masters in a loop, nodes that refuse work, and what is left over."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import CheckResult
from bdops.components.flink.state import Failure as JobFailure
from bdops.components.trino.state import Ended, Failure, Memory, Query
from bdops.components.yarn import state as yarn_state
from bdops.components.yarn.collect import parse
from bdops.logs.matcher import ServerLog
from tests.support.answers import check_of
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

GIB = trino.GIB
OLD_QUERY = "20260301_090000_00007_aaaaa"


def failing(said: str) -> CheckResult:
    apps = tuple(parse.app({"id": f"a{n}", "state": "FAILED", "diagnostics": said}) for n in range(3))
    ended = yarn_state.EndedApps(window_s=600, count=3, failed=apps)
    return check_of(replace(yarn.HEALTHY, ended=ended), "YARN_APPS_FAILING")


def not_started(*thrown: str) -> CheckResult:
    state = yarn.changed(replace(yarn.HEALTHY, nodes=(yarn.HEALTHY.nodes or ())[1:]), "nodemanagers", 1, **yarn.GONE)
    log = ServerLog(name=yarn.nm(1), lines=("ERROR NodeManager: Error starting NodeManager", *thrown))
    return check_of(replace(state, logs=(log,)), "YARN_SERVER_LOG")


def test_a_nodemanager_cannot_write_to_its_recovery_folder() -> None:
    """https://github.com/microsoft/pai/issues/2660"""
    found = failing(
        "Error launching appattempt_1_1_2. Got exception: java.io.IOException: org.iq80.leveldb.DBException: "
        "IO error: /var/yarn-nm-state/000021.log: No such file or directory"
    )
    assert "000021.log" in found.objects[0].detail
    assert "yarn.nodemanager.recovery.dir" in (found.hint or "")


def test_a_folder_of_configuration_is_not_that_of_root() -> None:
    """https://github.com/TOSIT-IO/tdp-collection/issues/727"""
    found = not_started(
        "a.YarnRuntimeException: Failed to initialize container executor",
        "Caused by: ExitCodeException exitCode=24: File /etc/hadoop/conf.rm must be owned by root",
    )
    assert "conf.rm" in found.objects[0].detail


def test_a_local_folder_has_the_wrong_mode() -> None:
    """https://github.com/MuhammadBilalYar/Hadoop-On-Window/issues/23"""
    found = not_started("a.YarnRuntimeException: Permissions incorrectly set for dir /d/filecache, should be rwxr-xr-x")
    assert "/d/filecache" in found.objects[0].detail


def test_the_folder_of_an_application_cannot_be_made() -> None:
    """https://github.com/apache/hadoop/pull/8184"""
    found = failing(
        "AM Container exited with  exitCode: -1000\nFailing this attempt.Diagnostics: Application application_1_1 "
        "initialization failed (exitCode=255) with output: main : command provided 0\nmain : run as user is ann\n"
        "main : requested yarn user is ann\nCan't create directory /d/usercache/ann/appcache/application_1_1 - "
        "Permission denied\nDid not create any app directories\n\nFor more detailed output, check the page"
    )
    assert ": Can't create directory /d/usercache/ann" in found.objects[0].detail
    assert "namei -l" in (found.hint or "")


def test_a_taskmanager_gives_up_and_its_process_stays() -> None:
    """https://github.com/lyft/flinkk8soperator/issues/212"""
    log = ServerLog(name=flink.BUSY, lines=("a.FlinkRuntimeException: Task did not exit gracefully within 180 + s",))
    found = check_of(flink.cluster(without=(flink.BUSY,), logs=(log,)), "FLINK_SERVER_LOG")
    assert "process is still there" in (found.hint or "")


def test_a_job_has_no_direct_memory() -> None:
    """https://github.com/apache/fluss/issues/2236"""
    failures = (JobFailure(age_s=30, cause="java.lang.OutOfMemoryError: Direct buffer memory"),) * 3
    assert "off-heap" in (check_of(flink.cluster(flink.job(failures=failures)), "FLINK_JOB_RESTARTING").hint or "")


@pytest.mark.parametrize("now", ["ACCEPTED", "RUNNING"])
def test_the_master_of_flink_is_started_without_an_end(now: str) -> None:
    """https://github.com/apache/flink/pull/26809"""
    state = yarn.changed(yarn.HEALTHY, "apps", 1, state=now, age_s=7200, attempt_age_s=12, restarts=60)
    assert yarn.not_ok(state) == {"YARN_APPS_RESTARTING": "warning"}
    assert "60 times" in check_of(state, "YARN_APPS_RESTARTING").objects[0].detail
    assert not yarn.not_ok(yarn.changed(state, "apps", 1, restarts=2))


def test_only_the_attempts_of_the_last_hour_are_restarts() -> None:
    app = {"startedTime": 0, "elapsedTime": 7_200_000}
    attempts = [{"startTime": 1000 * s} for s in (0, 100, 7000, 7100)]
    assert parse.restarts(app, {"appAttempts": {"appAttempt": attempts}}) == 2
    assert parse.restarts({**app, "elapsedTime": 5}, {"appAttempts": {"appAttempt": attempts[:1]}}) == 0


@pytest.mark.parametrize(
    ("container", "number"), [("container_e07_17_0001_12_000001", 12), ("container_17_0001_01_000001", 1), ("", 1)]
)
def test_the_container_of_a_master_tells_its_attempt(container: str, number: int) -> None:
    assert parse.attempt_number({"amContainerLogs": f"http://n:8042/node/containerlogs/{container}/ann"}) == number


def test_an_exchange_has_too_many_partitions() -> None:
    """https://github.com/trinodb/trino/issues/23756"""
    said = "Max number of output partitions exceeded for exchange 'e-3'. Allowed: 50. Requested: 200."
    failure = Failure(name="CONFIGURATION_INVALID", type="INTERNAL_ERROR", count=8, message=said)
    found = check_of(trino.state_of("active", ended=Ended(total=20, failures=(failure,))), "TRINO_FAILURES")
    assert "exchange.max-output-partition-count" in (found.hint or "")


def holding(query: str, gib: int, **more: object) -> CheckResult:
    memory = Memory(max_bytes=10 * GIB, reserved_bytes=gib * GIB, by_query={query: gib * GIB})
    state = replace(trino.state_of("active", "active"), **more)  # type: ignore[arg-type]
    return check_of(trino.with_server(state, 2, memory=memory), "TRINO_MEMORY")


def test_a_query_that_was_killed_goes_on_at_a_worker() -> None:
    """https://github.com/trinodb/trino/issues/7409"""
    found = holding(OLD_QUERY, 6)
    assert OLD_QUERY in found.objects[0].detail
    assert "trino restart" in (found.hint or "")


def test_what_is_small_or_young_or_may_still_run_is_not_left_over() -> None:
    assert not holding(OLD_QUERY, 1).objects
    assert not holding("20260301_115950_00007_aaaaa", 6).objects
    assert not holding(OLD_QUERY, 6, hidden="no right").objects
    assert not holding(OLD_QUERY, 6, queries=(Query(id=OLD_QUERY, state="RUNNING"),)).objects


def test_a_node_id_is_malformed() -> None:
    """https://github.com/Lewuathe/docker-trino-cluster/issues/8"""
    log = ServerLog(name=trino.name_of(1), lines=("1) Error: Invalid configuration property node.id: is malformed",))
    assert "node.id" in check_of(trino.state_of("down", "active", logs=(log,)), "TRINO_SERVER_LOG").objects[0].detail
