"""YARN, Flink and Trino: errors that an API tells lead to their cause, and so does trouble that is slow or quiet."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import CheckResult
from bdops.components.flink import state as flink_state
from bdops.components.trino.collect import parse
from bdops.components.trino.log_lines import LOG_RULES as TRINO_MESSAGES
from bdops.components.trino.state import NO_WORKERS, Catalog, Ended, Failure, Query
from bdops.components.yarn import state as yarn_state
from bdops.logs.matcher import explain
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

EXECUTOR = "Linux Container Executor reached unrecoverable exception"
LAUNCH = "Application application_1_1 failed 2 times due to Error launching appattempt_1_1_000002. Got exception: "
TOO_LATE = (
    "org.apache.hadoop.yarn.exceptions.YarnException: Unauthorized request to start container. This token is expired. "
    "current time is {} found 1658242289457 Note: System times on machines may be out of sync. Check system time and "
    "time zones. at a.B.c(B.java)"
)
DIRECT = "OutOfMemoryError: Direct buffer memory."


def hint(result: CheckResult) -> str:
    first = (result.hint or "").partition("\n")[0]
    assert len(first) < 200
    return first


@pytest.mark.parametrize(
    ("health", "advice"),
    [
        (EXECUTOR, "yarn restart"),  # https://github.com/apache/hadoop/pull/8474
        (f"1/1 local-dirs are bad: /data/nm;{EXECUTOR}", "yarn restart"),
        ("Node health script timed out", "health script"),
        ("ERROR: no route to the gateway", "health script"),
        ("1/1 local-dirs are bad: /data/nm", "make room"),
    ],
)
def test_an_unhealthy_node_gets_the_advice_for_its_reason(health: str, advice: str) -> None:
    state = yarn.changed(yarn.HEALTHY, "nodes", 3, state="UNHEALTHY", health=health)
    assert advice in hint(yarn.results(state)["YARN_NODES_UNHEALTHY"])


@pytest.mark.parametrize(
    ("said", "advice"),
    [
        # https://github.com/microsoft/azure-tools-for-java/issues/2552
        ("Queue's AM resource limit exceeded.", "maximum-am-resource-percent"),
        # https://github.com/apache/hadoop/pull/8208
        ("Scheduler has assigned a container for AM, waiting for AM container to be launched", "amlauncher"),
        ("AM container is launched, waiting for AM container to Register with RM", "yarn logs"),
    ],
)
def test_what_to_do_for_an_application_that_waits(said: str, advice: str) -> None:
    state = yarn.changed(yarn.HEALTHY, "apps", 1, state="ACCEPTED", age_s=900, diagnostics=said)
    assert advice in hint(yarn.results(state)["YARN_APPS_WAITING"])


def failing(said: str) -> CheckResult:
    apps = tuple(yarn_state.App(id=f"a{n}", state="FAILED", diagnostics=said.format(n)) for n in range(12))
    ended = yarn_state.EndedApps(window_s=600, count=20, failed=apps)
    return yarn.results(replace(yarn.HEALTHY, ended=ended))["YARN_APPS_FAILING"]


def test_masters_that_are_launched_too_late_are_one_finding() -> None:
    """https://github.com/apache/hadoop/pull/8208"""
    found = failing(LAUNCH + TOO_LATE)
    assert ["token is expired" in one.detail for one in found.objects] == [True]
    assert "amlauncher" in hint(found)
    assert "clocks" in hint(found)


@pytest.mark.parametrize(
    ("said", "advice"),
    [
        (LAUNCH + "java.net.ConnectException: Connection refused", "never started"),
        ("Failed to renew token: Kind: HDFS_DELEGATION_TOKEN", "renewer"),
        ("InvalidAuxServiceException: The auxService:mapreduce_shuffle does not exist", "aux-services"),
        ("Diagnostics: User anna not found", "id USER"),
        ("java.lang.OutOfMemoryError: Java heap space", "yarn logs"),
    ],
)
def test_what_to_do_for_applications_that_fail(said: str, advice: str) -> None:
    assert advice in hint(failing(said))


def test_a_long_exception_is_not_lost_behind_the_first_words() -> None:
    assert "IOException: no way" in failing(LAUNCH * 2 + "java.io.IOException: no way" + " x" * 200).objects[0].detail


def test_no_nodemanager_has_registered() -> None:
    """https://github.com/yahoo/CaffeOnSpark/issues/24"""
    assert "8031" in (yarn.results(replace(yarn.HEALTHY, nodes=()))["YARN_NODES_LOST"].hint or "")


def of_job(code: str, cause: str, *ages_s: float, **changes: object) -> CheckResult:
    failures = tuple(flink_state.Failure(age_s=age_s, cause=cause.format(age_s)) for age_s in ages_s)
    state = flink.cluster(flink.job(failures=failures, **changes))
    return next(one for one in flink.results(state) if one.code == f"FLINK_{code}")


def test_a_job_that_restarts_every_hour() -> None:
    """https://github.com/zipline-ai/chronon/pull/370"""
    found = of_job("JOB_RESTARTING", DIRECT + " {} bytes", 1500, 5100, 8700, 12300)
    assert found.severity.value == "warning"
    assert "about every 1 h" in found.objects[0].detail
    assert "off-heap.size" in hint(found)


@pytest.mark.parametrize(
    "ages_s",
    [(1500, 5100), (1500, 1510, 1520, 1530), (9000, 12600, 16200), (1500, 1510, 1520, 9000), (1500, 90000, 180000)],
    ids=["twice", "a burst that is over", "it has stopped", "a burst and one more", "days apart"],
)
def test_old_restarts_without_a_rhythm_are_no_finding(ages_s: tuple[float, ...]) -> None:
    assert of_job("JOB_RESTARTING", DIRECT, *ages_s).severity.value == "ok"


@pytest.mark.parametrize(
    ("cause", "advice"),
    [
        # https://go.mail-archive.com/user@flink.apache.org/msg54492.html
        ("TimeoutException: Attempt 3 timed out after 1000ms", "dstl.dfs.upload.timeout"),
        # https://github.com/apache/flink/pull/3776
        ("RemoteException: token (HDFS_DELEGATION_TOKEN token 74 for flink) can't be found in cache", "keytab"),
        ("FlinkRuntimeException: Exceeded checkpoint tolerable failure threshold.", "checkpoints"),
        ("IOException: Insufficient number of network buffers", "memory.network"),
        ("OutOfMemoryError: Metaspace", "jvm-metaspace"),
        ("OutOfMemoryError: Java heap space", "process.size"),
        ("TimeoutException: Heartbeat of TaskManager with id a timed out.", "garbage collection"),
    ],
)
def test_the_error_of_a_job_leads_to_its_advice(cause: str, advice: str) -> None:
    assert advice in hint(of_job("JOB_RESTARTING", cause, 60))
    assert advice in hint(of_job("JOB_FAILED", cause, 60, state="FAILED", tasks_running=0))


def test_a_catalog_that_the_workers_lack() -> None:
    """https://github.com/trinodb/trino/issues/23242"""
    failure = Failure(name="NO_NODES_AVAILABLE", type="INTERNAL_ERROR", count=12, sql="select * from hive.s.t")
    catalogs = (Catalog(name="hive", probe="ok"),)
    state = trino.state_of("active", catalogs=catalogs, ended=Ended(total=40, failures=(failure,)))
    found = trino.results(state)["FAILURES"]
    assert "catalog hive" in found.objects[0].detail
    assert "every worker" in hint(found)


@pytest.mark.parametrize("more", [{}, {"nodes": None, "unread": {"nodes": NO_WORKERS}}])
def test_a_worker_whose_clock_is_hours_behind(more: dict[str, Any]) -> None:
    """https://github.com/trinodb/trino/issues/3518"""
    state = trino.with_server(trino.state_of("unlisted", **more), 0, clock_offset_s=0)
    assert "clock" in (trino.results(state)["WORKERS"].hint or "")
    found = trino.results(trino.with_server(state, 1, clock_offset_s=-43200))["WORKERS"]
    assert "12 h behind" in found.objects[0].detail
    assert "chronyc" in hint(found)


def test_a_worker_that_gets_work_is_not_outside_for_its_clock() -> None:
    state = trino.with_server(trino.state_of("active"), 0, clock_offset_s=0)
    assert not trino.wrong(trino.with_server(state, 1, clock_offset_s=400))


@pytest.mark.parametrize(("date", "offset_s"), [("Sun, 01 Mar 2026 11:50:00 GMT", -600), ("soon", None), (None, None)])
def test_a_clock_is_read_from_the_date_of_an_answer(date: str | None, offset_s: float | None) -> None:
    assert parse.clock_offset_s(date, trino.NOW) == offset_s


@pytest.mark.parametrize(
    ("thrown", "advice"),
    [
        ("ExpiredJwtException: JWT expired at 2020-04-22T22:45:45Z.", "clocks"),
        ("SignatureException: JWT signature does not match", "shared-secret"),
    ],
)
def test_an_expired_token_is_not_a_wrong_secret(thrown: str, advice: str) -> None:
    lines = ["ERROR http-worker-65 Internal authentication failed", f"io.jsonwebtoken.{thrown}"]
    [(trouble, _, _)] = explain(lines, TRINO_MESSAGES)
    assert advice in trouble.advice


def behind(state: str, kind: str, waited_s: float) -> CheckResult:
    held = (Query(id=f"q{n}", state=state, kind=kind, group="ann", source="superset", elapsed_s=280) for n in range(5))
    queries = (*held, Query(id="w", state="QUEUED", group="ann", elapsed_s=waited_s))
    return trino.results(trino.state_of("active", queries=queries))["QUEUED"]


def test_queries_whose_clients_do_not_fetch_fill_their_group() -> None:
    """https://github.com/stackabletech/superset-operator/issues/661"""
    found = behind("FINISHING", "SELECT", 200)
    assert found.severity.value == "warning"
    assert "superset" in found.objects[0].detail
    assert "query.client.timeout" in hint(found)


@pytest.mark.parametrize("how", [("RUNNING", "SELECT", 200), ("FINISHING", "INSERT", 200), ("FINISHING", "SELECT", 5)])
def test_a_short_wait_or_one_behind_work_is_no_finding(how: tuple[str, str, float]) -> None:
    assert behind(*how).severity.value == "ok"
