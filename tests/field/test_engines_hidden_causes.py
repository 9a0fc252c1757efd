"""YARN, Flink and Trino: reports of operators, and causes that are not where the trouble shows."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import CheckResult
from bdops.components.flink import state as flink_state
from bdops.components.flink.collect import parse
from bdops.components.trino.state import Ended, Failure, TrinoState
from bdops.components.yarn import facts
from bdops.components.yarn import state as yarn_state
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.diagnosis.causes import CauseGraph, find_problems
from bdops.logs.matcher import ServerLog, explain, relevant_log_lines
from bdops.registry import component
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

STANDBYS = yarn.changed(yarn.HEALTHY, "managers", 2, ha_state="standby")
NO_FILE = "ERROR AdminService: Error on refreshAll during transition to Active\njava.io.FileNotFoundException: /exclude"
NO_HA = {"ha": "none", "ha_place": None, "ha_storage": None}
DAY_S = 86400


def hint(result: CheckResult) -> str:
    first = (result.hint or "").partition("\n")[0]
    assert len(first) < 200
    return first


def causes(system: str, results: Any, code: str) -> list[str]:
    problems = find_problems(results)
    found = CauseGraph(problems, component(system).causation)
    return [link.cause.code for p in problems if p.code == code for link in found.of(p)]


def with_log(state: yarn_state.YarnState, name: str, text: str) -> yarn_state.YarnState:
    return replace(state, logs=(ServerLog(name=name, lines=tuple(relevant_log_lines(text.splitlines(), LOG_RULES))),))


def test_resourcemanagers_take_turns_for_their_long_collections() -> None:
    """https://support.huaweicloud.com/intl/zh-cn/cmpntguide-lts-mrs/mrs_01_2084.html"""
    state = yarn.changed(yarn.HEALTHY, "managers", 2, heap_percent=96.0, gc_s_per_min=35.0)
    assert "more heap" in hint(yarn.results(state)["YARN_RM_LOAD"])


def test_a_master_on_a_node_that_fetches_no_files() -> None:
    """https://github.com/apache/hadoop/pull/7239"""
    said = "AM container is launched, waiting for AM container to Register with RM"
    state = yarn.changed(yarn.HEALTHY, "apps", 1, state="ACCEPTED", age_s=1500, node="node3.lab.test", diagnostics=said)
    found = yarn.results(state)["YARN_APPS_WAITING"]
    assert "NodeManager's log on node3.lab.test" in hint(found)
    assert found.objects[0].blames == (yarn.nm(3),)
    log = ["ERROR localizer.ResourceLocalizationService: Error: Shutting down", "java.lang.NullPointerException"]
    assert ["yarn restart" in trouble.advice for trouble, _, _ in explain(log, LOG_RULES)] == [True]


def failing(said: str, count: int, of: int) -> CheckResult:
    apps = tuple(yarn_state.App(id=f"a{n}", state="FAILED", diagnostics=said) for n in range(count))
    ended = yarn_state.EndedApps(window_s=600, count=of, failed=apps)
    return yarn.results(replace(yarn.HEALTHY, ended=ended))["YARN_APPS_FAILING"]


@pytest.mark.parametrize(
    ("said", "advice"),
    [
        ("AM Container exited with exitCode: 127", "JAVA_HOME"),  # https://github.com/Angel-ML/angel/issues/265
        ("AM Container exited with exitCode: 126", "noexec"),
        ("AM Container exited with exitCode: 134", "hs_err"),
        ("exitCode: 1 java.lang.UnsupportedClassVersionError: a/B", "newer Java"),
    ],
)
def test_most_applications_of_a_quiet_cluster_fail_of_one_known_cause(said: str, advice: str) -> None:
    assert advice in hint(failing(said, 6, 10))


@pytest.mark.parametrize("how", [("exitCode: 1", 6, 10), ("exitCode: 127", 2, 2), ("exitCode: 127", 6, 100)])
def test_a_few_failures_are_no_finding(how: tuple[str, int, int]) -> None:
    assert not failing(*how).objects


def test_no_nodemanager_runs() -> None:
    """https://github.com/aalkilani/spark-kafka-cassandra-applying-lambda-architecture/issues/11"""
    gone = tuple(replace(one, **yarn.GONE) for one in yarn.HEALTHY.nodemanagers or ())
    state = yarn.changed(replace(yarn.HEALTHY, nodes=(), nodemanagers=gone), "apps", 1, state="ACCEPTED", age_s=900)
    assert causes("yarn", yarn.results(state).values(), "YARN_APPS_WAITING") == ["YARN_NODES_LOST"]
    assert "start it" in hint(yarn.results(state)["YARN_NODES_LOST"])


def test_a_lost_node_that_the_inventory_lacks_is_not_to_be_started() -> None:
    state = replace(yarn.HEALTHY, nodes=(*(yarn.HEALTHY.nodes or ()), yarn_state.Node(id="spot7:8041", state="LOST")))
    said = hint(yarn.results(state)["YARN_NODES_LOST"])
    assert "on purpose" in said
    assert "start it" not in said
    assert "start it" in hint(yarn.results(yarn.changed(state, "nodemanagers", 1, **yarn.GONE))["YARN_NODES_LOST"])


def test_whose_logs_are_read_while_they_run() -> None:
    assert facts.idle_servers(yarn.HEALTHY) == []
    assert facts.idle_servers(replace(STANDBYS, nodes=None)) == [yarn.rm(1), yarn.rm(2)]
    assert facts.idle_servers(replace(yarn.HEALTHY, nodes=(yarn.HEALTHY.nodes or ())[1:])) == [yarn.nm(1)]


@pytest.mark.parametrize(
    ("log", "advice"),
    [
        (NO_FILE, "names the file"),
        ("ERROR Failed to load/recover state\njava.lang.NullPointerException", "Do not format"),
        ("WARN Exception handling the winning of election\nCaused by: a.NoAuthException: NoAuth", "deepest cause"),
    ],
)
def test_the_log_of_a_standby_tells_why_none_is_active(log: str, advice: str) -> None:
    found = yarn.results(with_log(STANDBYS, yarn.rm(1), log))
    assert advice in (found["YARN_RM_ACTIVE"].hint or "")
    assert causes("yarn", found.values(), "YARN_RM_ACTIVE") == ["YARN_SERVER_LOG"]


@pytest.mark.parametrize(
    "log",
    [
        f"{NO_FILE}\nINFO Transitioned to active state",
        f"{NO_FILE}\nSTARTUP_MSG: Starting ResourceManager",
        "WARN java.net.BindException: Address already in use",
        "ERROR RMStateStore has been fenced",
    ],
)
def test_what_is_over_or_only_follows_is_not_why_none_is_active(log: str) -> None:
    assert yarn.not_ok(with_log(STANDBYS, yarn.rm(1), log)) == {"YARN_RM_ACTIVE": "critical"}


def test_the_log_of_a_nodemanager_that_runs_tells_why_it_has_not_registered() -> None:
    state = replace(yarn.HEALTHY, nodes=(yarn.HEALTHY.nodes or ())[1:])
    found = yarn.results(with_log(state, yarn.nm(1), "INFO Retrying connect to server: 0.0.0.0/0.0.0.0:8031"))
    assert "yarn.resourcemanager.hostname" in (found["YARN_NODES_LOST"].hint or "")


def restarting(*thrown: str, without: tuple[str, ...] = ()) -> CheckResult:
    entry = {"timestamp": 0, "stacktrace": "\n\tat a.B.c(B.java:1)\nCaused by: ".join(thrown)}
    failures = parse.failures({"exceptionHistory": {"entries": [entry]}}, 5000)
    state = flink.cluster(flink.job(failures=failures * 3), without=without)
    return next(one for one in flink.results(state) if one.code == "FLINK_JOB_RESTARTING")


@pytest.mark.parametrize(
    ("thrown", "advice"),
    [
        # https://github.com/apache/flink-connector-kafka/pull/225
        (["a.InvalidPidMappingException: no such producer"], "transactional.id.expiration.ms"),
        # https://github.com/j3-signalroom/apache_flink-kickstarter/issues/787
        (["a.KafkaException: The transaction timeout is larger than the maximum value"], "transaction.max.timeout.ms"),
        (["a.Exception: no start", "a.StateMigrationException: other type", "java.io.EOFException"], "old jar"),
        (["a.Exception: Exceeded checkpoint tolerable failure threshold", "a.ProducerFencedException: x"], "prefix"),
    ],
)
def test_the_deepest_known_message_of_a_stack_gives_the_advice(thrown: list[str], advice: str) -> None:
    assert advice in hint(restarting(*thrown))


def test_an_outer_message_says_what_was_being_done() -> None:
    found = restarting(
        "a.JobException: Recovery is suppressed by NoRestartBackoffTimeStrategy",
        "a.CompletionException: a.IOException: Cannot write to the table orders",
        "a.IOException: Cannot write to the table orders",
        "java.net.SocketTimeoutException: Read timed out",
    )
    assert "Read timed out (in IOException: Cannot write to the table orders)" in found.objects[0].detail


def test_an_outer_message_tells_of_a_lost_taskmanager() -> None:
    thrown = ("a.RemoteTransportException: Lost connection to task manager 'node4'", "a.IOException: Connection reset")
    assert restarting(*thrown, without=(flink.IDLE,)).objects[0].blames == (flink.IDLE,)


def forgotten(setup: Any) -> tuple[CheckResult, ...]:
    state: flink_state.FlinkState = flink.cluster(setup=setup)
    one = tuple(e for e in state.expected if e.name != flink.STANDBY)
    return flink.results(replace(state, jobs=(), expected=one, jobmanagers=(state.jobmanagers or ())[:1]))


def test_a_job_is_gone_with_a_jobmanager_without_ha() -> None:
    """https://github.com/GoogleCloudPlatform/flink-on-k8s-operator/issues/447"""
    found = forgotten(NO_HA)
    assert causes("flink", found, "FLINK_JOB_MISSING") == ["FLINK_HA_OFF"]
    assert "--from" in hint(next(one for one in found if one.code == "FLINK_JOB_MISSING"))
    assert causes("flink", forgotten(None), "FLINK_JOB_MISSING") == []


def test_a_job_that_was_cancelled_is_not_missing_for_lack_of_ha() -> None:
    found = flink.results(flink.cluster(flink.job(state="CANCELED"), setup=NO_HA))
    assert causes("flink", found, "FLINK_JOB_MISSING") == []


def test_trino_has_no_rolling_upgrade() -> None:
    """https://github.com/trinodb/trino/issues/17514"""
    found = trino.results(trino.state_of("old", "old"))
    assert set(causes("trino", found.values(), "TRINO_WORKERS")) == {"TRINO_VERSION_SKEW"}


def failed(name: str, message: str, *uptimes_s: float) -> CheckResult:
    failure = Failure(name=name, type="INTERNAL_ERROR", count=18, message=message)
    state: TrinoState = trino.state_of("active", "active", ended=Ended(total=20, failures=(failure,)))
    for number, uptime_s in enumerate(uptimes_s):
        state = trino.with_server(state, number, uptime_s=uptime_s)
    return trino.results(state)["FAILURES"]


def test_the_coordinator_alone_was_restarted_with_another_retry_policy() -> None:
    """https://github.com/trinodb/trino/issues/27431"""
    error = ("GENERIC_INTERNAL_ERROR", "arraycopy: last source index 890 out of bounds for byte[767]")
    assert "restart @worker" in hint(failed(*error, 600, DAY_S, DAY_S))
    for uptimes_s in ((DAY_S, DAY_S + 30, DAY_S), ()):
        assert "stack" in hint(failed(*error, *uptimes_s))


def test_a_worker_came_back_in_the_middle_of_queries() -> None:
    """https://github.com/trinodb/trino/issues/21735"""
    found = failed("PAGE_TRANSPORT_TIMEOUT", "no answer of https://10.0.0.2:8443/v1/task/1", DAY_S, DAY_S, 420)
    assert found.objects[0].blames == (trino.name_of(2),)
    assert "uptime" in hint(found)
