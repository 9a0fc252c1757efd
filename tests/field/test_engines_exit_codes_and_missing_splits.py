"""YARN, Flink and Trino: containers that tell only a code, queries without splits, and queues that no limit holds."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.flink.checks.failures import advice
from bdops.components.flink.collect import parse
from bdops.components.flink.log_lines import LOG_RULES as FLINK
from bdops.components.flink.state import Failure
from bdops.components.trino import state as of_trino
from bdops.components.trino.checks.resource_groups import limit_reached
from bdops.components.trino.facts.queries import held_up
from bdops.components.trino.state import Ended, Group, Query
from bdops.components.yarn.log_lines import LOG_RULES as YARN
from bdops.components.yarn.state import App
from bdops.logs.matcher import explain, match_entry
from tests.support.answers import check_of
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn


def said(state: Any, code: str) -> str:
    result = check_of(state, code)
    return "\n".join((result.summary, *(f.detail for f in result.objects), result.hint or ""))


def accepted(diagnostics: str, **more: Any) -> str:
    app = App(id="application_1_0009", state="ACCEPTED", queue="root.default", age_s=1200, diagnostics=diagnostics)
    return said(replace(yarn.HEALTHY, apps=(replace(app, **more),)), "YARN_APPS_WAITING")


def test_masters_have_all_that_the_queue_lets_them() -> None:
    """https://github.com/raster-foundry/raster-foundry/issues/1897"""
    assert "maximum-am-resource-percent" in accepted("Queue's AM resource limit exceeded.")


def test_masters_have_containers_and_are_not_launched() -> None:
    """https://github.com/apache/hadoop/pull/5241"""
    words = "Scheduler has assigned a container for AM, waiting for AM container to be launched"
    assert "amlauncher.thread-count" in accepted(words, containers=1)


def test_a_master_that_drops_its_containers_is_no_fault_of_the_cluster() -> None:
    """https://github.com/dask/dask-yarn/issues/48"""
    assert not yarn.not_ok(yarn.changed(yarn.HEALTHY, "apps", 1, containers=1, wants=(), age_s=1200))


def failed_with(code: int) -> str:
    return (
        f"java.lang.Exception: Container container_1_0001_01_000002 marked as failed.\n Exit code:{code}.\n"
        " Diagnostics: a.b.Main\n\nContainer killed on request. Exit code is 143\n"
        "Container exited with a non-zero exit code 143."
    )


@pytest.mark.parametrize(
    ("error", "words"),
    [
        (failed_with(-103), "vmem-check-enabled"),
        (failed_with(-104), "jvm-overhead"),
        (failed_with(-106), "NodeManager"),
        (failed_with(-109), "container-log-monitor"),
        (failed_with(-1000), "never ran"),
        ("Container c was preempted by yarn. Diagnostics: ", "bdops yarn queues"),
        ("Container c is failed because threshold number of the nodemanager-local-directories or", "disk"),
    ],
)
def test_flink_goes_by_the_code_of_yarn_and_not_by_that_of_the_process(error: str, words: str) -> None:
    """https://github.com/apache/hudi/issues/9339"""
    assert words in (advice(parse.root_cause(error)) or "")
    assert words in next(explain(error.splitlines(), FLINK))[0].advice


@pytest.mark.parametrize("form", ["exitCode: {}", "Exit status: {}. Diagnostics: x", "Exit code:{}."])
@pytest.mark.parametrize(
    ("code", "words"), [(-101, "disks"), (-102, "give way"), (-103, "virtual"), (-104, "more memory"), (-109, "logs")]
)
def test_yarn_knows_its_codes_as_each_framework_tells_them(form: str, code: int, words: str) -> None:
    known = match_entry(form.format(code), YARN)
    assert known
    assert words in known.means


@pytest.mark.parametrize("code", [0, 103, -105, -1030])
def test_other_codes_are_not_taken_for_these(code: int) -> None:
    assert not match_entry(f"Exit code:{code}.", FLINK)
    assert not match_entry(f"Exit status: {code}.", YARN)


def test_a_job_restarts_for_a_binlog_that_is_gone() -> None:
    """https://github.com/apache/flink-cdc/issues/442"""
    cause = "The connector is trying to read binlog starting at X, but this is no longer available on the server."
    job = flink.job(failures=tuple(Failure(age_s=10 + 60 * n, cause=cause) for n in range(10)))
    assert "SHOW BINARY LOGS" in said(flink.cluster(job), "FLINK_JOB_RESTARTING")


def test_a_sink_shows_nothing_without_checkpoints() -> None:
    """https://github.com/apache/hudi/issues/9381"""
    assert "Hudi" in said(flink.cluster(flink.job(interval_s=None, completed=None)), "FLINK_CHECKPOINT_AGE")


@pytest.mark.parametrize("plans", [False, True])
def test_a_queue_below_all_limits_blames_planning_only_where_a_query_plans(plans: bool) -> None:
    """https://github.com/prestodb/presto/issues/11881"""
    queries = (
        Query(id="q1", state="QUEUED", group="ann", elapsed_s=1200),
        Query(id="q2", state="PLANNING" if plans else "RUNNING", group="bob", elapsed_s=1300),
    )
    groups = (Group(name="ann", admits=True, running=0, most_running=10),)
    _, step = limit_reached(trino.state_of("active", queries=queries, groups=groups), "ann") or ("", "")
    assert ("q2" in step) is ("planning" in step) is plans
    assert "hardCpuLimit" in step


def step_for(**told: Any) -> str:
    query = Query(id="q1", state="RUNNING", elapsed_s=900, queued_drivers=0, **told)
    return (held_up(trino.state_of("active", queries=(query,)), query) or ("", ""))[1]


def test_a_file_that_cannot_be_split() -> None:
    """https://github.com/prestodb/presto/issues/4967"""
    assert "one split" in step_for(cpu_s=850, running_drivers=1)


@pytest.mark.parametrize("kind", ["SELECT", "INSERT"])
@pytest.mark.parametrize("cpu_s", [3, 5000])
def test_a_query_without_work_on_any_worker_leads_to_the_coordinator(kind: str, cpu_s: int) -> None:
    """https://github.com/trinodb/trino/issues/25637"""
    assert "on the coordinator" in step_for(kind=kind, cpu_s=cpu_s, running_drivers=0)


@pytest.mark.parametrize("drivers", [4, None])
def test_a_thread_that_may_wait_for_its_source_leads_to_the_worker(drivers: int | None) -> None:
    assert "that worker" in step_for(cpu_s=3, running_drivers=drivers)


def test_a_pod_is_killed_before_its_shutdown_has_ended() -> None:
    """https://github.com/trinodb/charts/issues/308"""
    message = "Encountered too many errors talking to a worker node. (http://10.0.0.9:8080/v1/task/q.1.0)"
    failure = of_trino.Failure(name="TOO_MANY_REQUESTS_FAILED", type="INTERNAL_ERROR", count=3, message=message)
    state = trino.state_of("active", "active", ended=Ended(total=30, failures=(failure,)))
    assert "wait for the end" in said(state, "TRINO_FAILURES")
