"""YARN, Flink and Trino: reports of operators in which one setting is missing, misspelt or at its default."""

from __future__ import annotations

import io
import json
from collections.abc import Iterable
from dataclasses import replace

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.components.flink import log_lines as flink_lines
from bdops.components.flink import state as flink_state
from bdops.components.trino import log_lines as trino_lines
from bdops.components.trino import state as trino_state
from bdops.components.yarn import log_lines as yarn_lines
from bdops.components.yarn.checks import app_pending
from bdops.components.yarn.collect import parse
from bdops.components.yarn.state import App, Queue, YarnState
from bdops.diagnosis.causes import Causation, CauseGraph, find_problems
from bdops.logs.matcher import LogRules, ServerLog, explain, relevant_log_lines
from bdops.render.why import write_why
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

NO_START = "ERROR NodeManager: Error starting NodeManager\n"
NO_HANDLERS = (
    f"{NO_START}YarnRuntimeException: Failed to initialize container executor\n"
    "Caused by: java.io.IOException: Failed to bootstrap configured resource subsystems!"
)
NO_WAY = "INFO  TaskExecutor [] - Could not resolve ResourceManager address akka.tcp://flink@jm:6123/user/rpc"
TOO_MANY = "Max requests queued per destination 1024 exceeded for HttpDestination[Origin@1[http://{}]]"


def logs(name: str, text: str, known: LogRules) -> tuple[ServerLog, ...]:
    return (ServerLog(name=name, lines=tuple(relevant_log_lines(text.splitlines(), known))),)


def why(results: Iterable[CheckResult]) -> str:
    problems, stream = find_problems(results), io.StringIO()
    write_why(CauseGraph(problems, Causation()).explain(problems), (), verbose=0, stream=stream)
    return stream.getvalue()


def flink_hint(state: flink_state.FlinkState, code: str) -> str:
    return next(r.hint or "" for r in flink.results(state) if r.code == code)


def test_a_resourcemanager_that_hangs_is_not_to_be_started() -> None:
    """https://github.com/microsoft/pai/issues/2364"""
    one = replace((yarn.HEALTHY.managers or ())[1], error="timed out", error_kind="silent", ha_state=None)
    found = yarn.results(replace(yarn.HEALTHY, managers=(one,)))
    assert "jstack" in str(found["YARN_RM_DOWN"].hint)
    assert "ZooKeeper" not in str(found["YARN_RM_ACTIVE"].hint)


@pytest.mark.parametrize(
    ("log", "advice"),
    [
        # https://github.com/apache/submarine/issues/198
        (f"ResourceHandlerException: Controller devices not mounted. You either\n{NO_HANDLERS}", "cgroups.mount"),
        (f"ResourceHandlerException: Unexpected: Cannot create yarn cgroup\n{NO_HANDLERS}", "reboot"),
        (NO_HANDLERS, "cgroups"),
        # https://github.com/iflytek/datasophon/issues/587
        (f"{NO_START}java.lang.RuntimeException: java.lang.ClassNotFoundException: Class a.Exector not found", "spelt"),
    ],
)
def test_why_a_nodemanager_does_not_start(log: str, advice: str) -> None:
    state = yarn.changed(yarn.changed(yarn.HEALTHY, "nodemanagers", 3, **yarn.GONE), "nodes", 3, state="SHUTDOWN")
    found = yarn.results(replace(state, logs=logs(yarn.nm(3), log, yarn_lines.LOG_RULES)))
    assert advice in str(found["YARN_NODES_LOST"].hint)


def at_its_share(user: str, **queue: float) -> tuple[YarnState, App]:
    """The user `core` has all of the queue's share, and the nodes have room."""
    assert yarn.HEALTHY.totals
    runs = App(id="a1", state="RUNNING", user="core", queue="default", used_mb=90_000)
    waits = App(id="a2", state="ACCEPTED", user=user, queue="default", age_s=1800, diagnostics="It is Activated")
    full = Queue(path="root.default", share_percent=90, most_percent=100, used_percent=90, used_mb=90_000)
    totals = replace(yarn.HEALTHY.totals, total_mb=100_000)
    return replace(yarn.HEALTHY, apps=(runs, waits), queues=(replace(full, **queue),), totals=totals), waits


def test_one_user_gets_no_more_than_the_share_of_the_queue() -> None:
    """https://github.com/microsoft/pai/issues/190"""
    found = yarn.results(at_its_share("core", user_limit_factor=1)[0])["YARN_APPS_WAITING"]
    assert "the user's limit" in found.objects[0].detail
    assert "root.default.user-limit-factor" in str(found.hint)


@pytest.mark.parametrize(
    ("user", "queue"),
    [
        ("other", {"user_limit_factor": 1}),
        ("core", {"user_limit_factor": 2}),
        ("core", {"user_limit_factor": -1}),
        ("core", {}),
    ],
)
def test_a_limit_that_is_not_reached_or_not_told_is_not_blamed(user: str, queue: dict[str, float]) -> None:
    state, app = at_its_share(user, **queue)
    assert app_pending.Reasons(state).of(app) is app_pending.UNTOLD


def test_the_factor_is_read_from_a_real_answer() -> None:
    queues = parse.queues(json.loads((yarn.DATA / "server/scheduler.json").read_text()))
    assert all(q.user_limit_factor for q in queues)


def test_a_key_is_twice_in_the_configuration() -> None:
    """https://github.com/bitnami/charts/issues/25457"""
    log = "[ERROR] Could not get JVM parameters and dynamic configurations properly.\nfound duplicate key a.b"
    state = flink.cluster(without=(flink.IDLE,), logs=logs(flink.IDLE, log, flink_lines.LOG_RULES))
    assert "once" in flink_hint(state, "FLINK_TASKMANAGERS")


@pytest.mark.parametrize(
    ("later", "named"),
    [
        ("", True),  # https://github.com/bitnami/containers/issues/71057
        ("Could not register at the ResourceManager within the specified maximum registration duration", True),
        ("Successful registration at resource manager", False),
        ("RECEIVED SIGNAL 15", False),
        ("java.lang.OutOfMemoryError: Metaspace", False),
    ],
)
def test_a_jobmanager_that_listens_on_its_own_host_alone(later: str, named: bool) -> None:
    state = flink.cluster(without=(flink.IDLE,), logs=logs(flink.IDLE, f"{NO_WAY}\n{later}", flink_lines.LOG_RULES))
    for code in ("FLINK_TASKMANAGERS", "FLINK_SERVER_LOG"):
        assert ("jobmanager.bind-host" in flink_hint(state, code)) is named


def test_taskmanagers_that_call_themselves_localhost() -> None:
    cause = "RemoteTransportException: Connecting to remote task manager 'localhost/127.0.0.1:40123' has failed."
    failures = tuple(flink_state.Failure(age_s=n, cause=cause) for n in (2, 40, 80, 130))
    assert "taskmanager.host" in flink_hint(flink.cluster(flink.job(failures=failures)), "FLINK_JOB_RESTARTING")


def test_a_writer_fills_the_heap() -> None:
    """https://github.com/DataSQRL/sqrl/issues/780"""
    cause = "java.lang.OutOfMemoryError: Java heap space"
    failures = tuple(flink_state.Failure(age_s=n, cause=cause) for n in (2, 40, 80, 130))
    assert "process.size" in flink_hint(flink.cluster(flink.job(failures=failures)), "FLINK_JOB_RESTARTING")


def test_a_coordinator_without_its_discovery_server() -> None:
    """https://github.com/prestodb/presto/issues/22046"""
    log = ["ERROR Cannot connect to discovery server for refresh (presto/general): Lookup failed with status code 404"]
    assert ["discovery-server.enabled" in t.advice for t, _, _ in explain(log, trino_lines.LOG_RULES)] == [True]
    for workers in ((), ("unlisted",)):
        state = trino.state_of(*workers, nodes=None, unread={"nodes": trino_state.NO_WORKERS})
        assert "discovery-server.enabled" in str(trino.results(state)["WORKERS"].hint)


@pytest.mark.parametrize(
    ("address", "advice"),
    [
        ("10.0.0.2:8080", "scheduler.http-client"),  # https://github.com/trinodb/trino/issues/26352
        ("opa.svc:8081", "opa.http-client"),  # https://github.com/trinodb/trino/issues/25628
    ],
)
def test_too_many_requests_for_one_address(address: str, advice: str) -> None:
    failure = trino_state.Failure(name="ANY", type="INTERNAL_ERROR", count=14, message=TOO_MANY.format(address))
    state = trino.state_of("active", ended=trino_state.Ended(total=30, window_s=600, failures=(failure,)))
    assert advice in str(trino.results(state)["FAILURES"].hint)


def test_why_names_a_loaded_resourcemanager_once() -> None:
    state = yarn.changed(yarn.HEALTHY, "managers", 2, heap_percent=96.0, gc_s_per_min=35.0)
    (line,) = (line for line in why(yarn.results(state).values()).splitlines() if "YARN_RM_LOAD " in line)
    assert line.startswith("CRITICAL")
    assert line.endswith("its heap is 96% full; it collects garbage for 35 s a minute")


def test_the_lines_of_a_hint_stand_below_each_other_and_pass_for_nothing_else() -> None:
    found = yarn.results(yarn.HEALTHY)["YARN_RM_LOAD"]
    found = replace(found, severity=Severity.WARNING, summary="a\nb", hint="first\nOK second\x1b[2J\r")
    assert why([found]).splitlines()[:-1] == [
        "WARNING  prod/yarn YARN_RM_LOAD prod/yarn: a\\nb",
        "  hint: first",
        "        OK second\\x1b[2J\\r",
    ]
