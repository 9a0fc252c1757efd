"""YARN, Flink and Trino: work that looks well and is not, and single failures that a stopped worker explains."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.flink.log_lines import LOG_RULES as FLINK
from bdops.components.flink.state import Failure, Job
from bdops.components.trino import gates as trino_gates
from bdops.components.trino import state as of_trino
from bdops.components.yarn.collect import parse
from bdops.components.yarn.log_lines import LOG_RULES as YARN
from bdops.components.yarn.state import YarnState
from bdops.core.gate import evaluate
from bdops.logs.matcher import find_exit_cause, match_entry
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn


def test_a_full_queue_is_named_as_why_an_application_stays_accepted() -> None:
    """https://github.com/Angel-ML/angel/issues/1065"""
    state = yarn.changed(yarn.HEALTHY, "queues", 3, most_percent=60.0, used_percent=60.0)
    state = yarn.changed(state, "apps", 1, state="ACCEPTED", age_s=10_000, containers=0)
    assert "maximum-capacity" in str(yarn.results(state)["YARN_APPS_WAITING"].hint)


def starved(label: str = "", mb: int = 1024, count: int = 3, age_s: float = 7200) -> YarnState:
    """The first application has only its master. YARN lists a request for the host, and again for any host."""
    request = {"capability": {"memory": mb, "vCores": 1}, "nodeLabelExpression": label, "numContainers": count}
    page = {"app": {"resourceRequests": [{**request, "resourceName": name} for name in ("node1", "*")]}}
    return yarn.changed(yarn.HEALTHY, "apps", 1, containers=1, age_s=age_s, wants=parse.container_requests(page))


def test_a_master_whose_labelled_containers_never_come_is_found() -> None:
    """https://github.com/prestodb/presto-yarn/issues/33: all nodes had labels, and stood empty."""
    found = yarn.results(yarn.changed(starved("worker"), "nodes", 1, labels=("worker",)))["YARN_APPS_STARVED"]
    assert "3 containers" in found.objects[0].detail
    assert "root.default.accessible-node-labels.worker.capacity" in str(found.hint)


@pytest.mark.parametrize(
    ("state", "advice"),
    [
        (starved("gpu"), "replaceLabelsOnNode"),
        (starved(mb=4096), "smaller containers"),
        (starved(mb=2048), "who uses the memory"),
        (yarn.changed(starved(), "queues", 3, most_percent=20.0, used_percent=20.0), "maximum-capacity"),
        (yarn.changed(starved(), "queues", 3, share_percent=5.0, user_limit_factor=1.0), "raise yarn.scheduler"),
        (starved(), "cores"),
    ],
)
def test_what_keeps_containers_from_a_master_is_named(state: YarnState, advice: str) -> None:
    assert advice in str(yarn.results(state)["YARN_APPS_STARVED"].hint)


@pytest.mark.parametrize("state", [starved(count=0), starved(age_s=60), yarn.HEALTHY])
def test_an_idle_or_young_master_is_not_starved(state: YarnState) -> None:
    assert "YARN_APPS_STARVED" not in yarn.not_ok(state)


@pytest.mark.parametrize(("memory_s", "alone"), [(3_600_000, True), (9_000_000, False), (5000, False)])
def test_only_a_master_that_has_long_been_alone_is_asked_what_it_wants(memory_s: int, alone: bool) -> None:
    told = {"state": "RUNNING", "runningContainers": 1, "allocatedMB": 1000, "elapsedTime": 3_610_000}
    assert parse.runs_only_master({**told, "memorySeconds": memory_s}) is alone


def test_a_native_library_that_ends_a_nodemanager_is_quoted() -> None:
    """https://github.com/MuhammadBilalYar/Hadoop-On-Window/issues/27"""
    log = ["ERROR Error starting NodeManager", "java.lang.UnsatisfiedLinkError: org.apache.hadoop.io.nativeio.NativeIO"]
    assert "UnsatisfiedLinkError" in str(find_exit_cause(log, YARN))


def test_a_label_that_the_queue_may_not_use_is_known() -> None:
    """https://github.com/prestodb/presto-yarn/issues/59"""
    error = "InvalidResourceRequestException: Invalid resource request, queue=root.default doesn't have permission to "
    found = match_entry(error + "access all labels in resource request. labelExpression of resource request=w", YARN)
    assert found
    assert "label" in found.advice


def test_state_that_the_new_jar_cannot_read_leads_back_to_the_old_jar() -> None:
    """https://go.mail-archive.com/user@flink.apache.org/msg54314.html"""
    cause = "org.apache.flink.util.StateMigrationException: For heap backends, the new state serializer ..."
    job = flink.job(failures=tuple(Failure(age_s=20 * n, cause=cause, planned=False) for n in range(1, 9)))
    assert any("old jar" in str(r.hint) for r in flink.results(flink.cluster(job)))


def earlier(**changes: Any) -> Job:
    return replace(flink.ORDERS, **{"id": "f" * 32, "state": "CANCELED", "in_state_s": 400, **changes})


@pytest.mark.parametrize("ended", ["CANCELED", "FAILED", "FINISHED"])
def test_a_job_that_began_without_the_state_of_its_last_run_is_found(ended: str) -> None:
    """https://github.com/apache/flink-cdc/issues/1105: the path was set where Flink does not read it."""
    state = flink.cluster(earlier(state=ended), flink.job(age_s=300, in_state_s=300))
    assert flink.wrong(state) == {"NOT_RESTORED": "warning"}


@pytest.mark.parametrize(
    ("before", "now"),
    [
        (earlier(), flink.job(age_s=300, restored=flink.ORDERS.checkpoints and flink.ORDERS.checkpoints.completed)),
        (earlier(), flink.job(age_s=300, interval_s=None, completed=None)),
        (earlier(), flink.job(age_s=5, state="INITIALIZING", completed=None)),
        (earlier(age_s=500), flink.job(age_s=300)),
        (earlier(name="other"), flink.job(age_s=300)),
        (earlier(), flink.job(age_s=90_000)),
    ],
    ids=["restored", "no checkpoints", "starts", "a short try", "another job", "its twin was stopped"],
)
def test_other_starts_lose_no_state(before: Job, now: Job) -> None:
    assert "NOT_RESTORED" not in flink.wrong(flink.cluster(before, now))


def test_classes_that_ended_jobs_leave_behind_are_named() -> None:
    """https://github.com/DTStack/chunjun/issues/215"""
    log = ["ERROR Fatal error occurred while executing the TaskManager.", "java.lang.OutOfMemoryError: Metaspace."]
    assert "jvm-metaspace.size" in str(find_exit_cause(log, FLINK))


def failed(name: str, message: str, count: int = 1) -> of_trino.Ended:
    return of_trino.Ended(
        total=12, failures=(of_trino.Failure(name=name, type="INTERNAL_ERROR", count=count, message=message),)
    )


def test_one_query_that_fails_while_a_worker_shuts_down_is_told() -> None:
    """https://github.com/trinodb/trino/issues/2621"""
    ended = failed("NO_NODES_AVAILABLE", "No nodes available to run query")
    found = trino.results(trino.state_of("draining", "active", ended=ended))["FAILURES"]
    assert found.objects[0].blames == (trino.name_of(1),)
    assert "shutdown.grace-period" in str(found.hint)
    assert "FAILURES" not in trino.wrong(trino.state_of("active", "active", ended=ended))


@pytest.mark.parametrize(("worker", "told"), [(1, True), (2, False)])
def test_one_failure_counts_where_it_names_the_worker_that_is_gone(worker: int, told: bool) -> None:
    ended = failed("REMOTE_HOST_GONE", f"Remote host is gone: http://10.0.0.{worker}:8080/v1/task/x")
    assert ("FAILURES" in trino.wrong(trino.state_of("down", "active", ended=ended))) is told


def test_a_coordinator_does_not_wait_for_its_queries_so_bdops_does() -> None:
    """https://github.com/stackabletech/trino-operator/issues/797"""
    state = trino.state_of("active", queries=(of_trino.Query(id="q1", state="RUNNING", elapsed_s=17),))
    assert "TRINO_QUERIES_RUNNING" in str(evaluate(trino_gates.gate_facts(state), (trino.name_of(0),)))


@pytest.mark.parametrize(
    ("said", "advice"),
    [
        ("400: No handle resolver for connector: hive", "etc/catalog"),
        ("400: Unknown handle id: hive:io.trino.plugin.hive.HiveTableHandle", "etc/catalog"),
        ("500: No catalog 'hive'", "etc/catalog"),
        ("401: Unauthorized", "shared-secret"),
        ("500: odd", "refused"),
    ],
)
def test_a_worker_that_refuses_its_task_has_not_run_out_of_memory(said: str, advice: str) -> None:
    """https://github.com/trinodb/trino/issues/12064 is the first."""
    message = f"Expected response code from http://10.0.0.1:8080/v1/task/x to be 200, but was {said}"
    state = trino.state_of("active", ended=failed("REMOTE_TASK_ERROR", message, 12))
    assert advice in str(trino.results(state)["FAILURES"].hint)
