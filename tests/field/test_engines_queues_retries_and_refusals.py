"""YARN, Flink and Trino: servers that do not start, work that is not tried again, and requests that are refused."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import CheckResult
from bdops.components.flink.state import Failure as JobFailure
from bdops.components.trino import log_lines as trino_log
from bdops.components.trino.checks.failures import next_step
from bdops.components.trino.state import Catalog, Ended, Failure
from bdops.components.yarn import log_lines as yarn_log
from bdops.logs.matcher import explain
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino

NO_START = "2026-03-01 12:00:00,000 FATAL ResourceManager: Error starting ResourceManager\njava.lang."
NO_NODES = Failure(name="NO_NODES_AVAILABLE", type="INTERNAL_ERROR", count=1, message="No nodes available to run query")


@pytest.mark.parametrize(
    ("log", "advice"),
    [
        # https://github.com/GoogleCloudDataproc/initialization-actions/issues/996
        ("ResourceHandlerException: Failed to create cgroup at /sys/fs/cgroup/devices/yarn/c_1", "must own"),
        # https://github.com/GoogleCloudDataproc/initialization-actions/issues/946
        ("ResourceHandlerException: Unexpected: Cannot create yarn cgroup Subsystem:devices", "reboot"),
        # https://github.com/saltstack-formulas/hadoop-formula/issues/18
        (f"{NO_START}IllegalStateException: Queue configuration missing child queue names for root", "root.queues"),
        # https://github.com/GoogleCloudDataproc/bdutil/issues/70
        (f"{NO_START}IllegalArgumentException: Illegal capacity of -1.0 for node-label=a", "capacity-scheduler.xml"),
        ("Failed to re-init queues : Queue configuration missing child queue names for root", "root.queues"),
        (f"{NO_START}IllegalArgumentException: Queue maximum allocation cannot be larger than the", "yarn-site.xml"),
        ("IOException: Invalid PlacementRule inputs which contains duplicate rule strings", "queue-placement-rules"),
    ],
)
def test_a_log_of_yarn_leads_to_the_setting(log: str, advice: str) -> None:
    assert advice in next(explain(log.splitlines(), yarn_log.LOG_RULES))[0].advice


def test_two_jobmanagers_without_ha() -> None:
    """https://github.com/bitnami/charts/issues/32887"""
    state = flink.cluster(setup={"ha": "none", "ha_place": None, "ha_storage": None, "rpc_address": "jobmanager"})
    assert flink.wrong(state)["HA_OFF"] == "critical"


def test_tasks_do_not_find_their_partitions() -> None:
    """https://github.com/apache/flink/pull/6103"""
    failures = tuple(
        JobFailure(age_s=n, cause="PartitionNotFoundException: Partition a@b not found.") for n in (3, 60, 130)
    )
    found = next(r for r in flink.results(flink.cluster(flink.job(failures=failures))) if "RESTARTING" in r.code)
    assert "request-backoff.max" in (found.hint or "")


def test_a_job_has_no_folder_for_checkpoints() -> None:
    """https://github.com/tobilg/mesos-framework-boilerplate/issues/1"""
    cause = "IllegalConfigurationException: The configuration does not specify the checkpoint directory"
    job = flink.job(state="FAILED", tasks_running=0, failures=(JobFailure(age_s=9, cause=cause),))
    found = next(r for r in flink.results(flink.cluster(job)) if r.code == "FLINK_JOB_FAILED")
    assert cause in found.objects[0].detail


def failed_at(connector: str, *workers: str, count: int = 1) -> CheckResult:
    ended = Ended(total=20, failures=(replace(NO_NODES, catalog="a", count=count),))
    state = trino.state_of(*workers, ended=ended, catalogs=(Catalog(name="a", connector=connector),))
    return trino.results(state)["FAILURES"]


@pytest.mark.parametrize(("connector", "is_bound"), [("tpch", True), ("memory", True), ("jmx", True), ("hive", False)])
def test_work_that_is_bound_to_a_lost_worker_is_not_tried_again(connector: str, is_bound: bool) -> None:
    """https://github.com/trinodb/trino/issues/19137"""
    assert ("retry-policy" in failed_at(connector, "active", "down").objects[0].detail) is is_bound


def test_the_advice_for_no_nodes_has_bound_work_too() -> None:
    assert "retry-policy" in next_step(NO_NODES)
    assert "retry-policy" not in failed_at("tpch", "active", "active", count=15).objects[0].detail


def test_a_worker_lacks_a_catalog() -> None:
    """https://github.com/trinodb/trino/issues/2518"""
    said = "Unable to create class TaskInfo from JSON response: [No handle resolver for connector: hive"
    assert "etc/catalog" in next_step(replace(NO_NODES, name="REMOTE_TASK_ERROR", message=said))


@pytest.mark.parametrize(
    ("said", "advice"),
    [
        ("Basic authentication or X-Trino-User must be sent", "X-Trino-User"),
        ("Basic authentication or X-Trino-Original-User or X-Trino-User must be sent", "X-Trino-User"),
        ("Error 403 Forbidden: Management only resource", "system_information"),
        ("> PUT /v1/info/state HTTP/1.1\n> Host: node2:8080\n< HTTP/1.1 403 Forbidden", "system_information"),
        ("Error 403 Forbidden: Internal only resource", "shared-secret"),
        ("Error 403 Forbidden: Authentication over HTTP is not enabled", "https"),
    ],
)
def test_a_refused_request_says_what_it_lacks(said: str, advice: str) -> None:
    """https://github.com/trinodb/trino/issues/18495"""
    assert advice in next(explain(said.splitlines(), trino_log.LOG_RULES))[0].advice


def test_a_shutdown_that_was_taken_is_no_refusal() -> None:
    said = ["> PUT /v1/info/state HTTP/1.1", "< HTTP/1.1 200 OK", "> GET /ui HTTP/1.1", "< HTTP/1.1 403 Forbidden"]
    assert not list(explain(said, trino_log.LOG_RULES))
