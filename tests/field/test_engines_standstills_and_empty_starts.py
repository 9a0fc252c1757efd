"""YARN, Flink and Trino: masters that take the room, jobs that begin empty, and workers that stand still."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.components.flink.state import Checkpoint
from bdops.components.trino.state import Group, Query
from bdops.components.yarn.state import App, ContainerRequest, Queue, Totals
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

GIB = trino.GIB
QUEUE = Queue(path="root.default", share_percent=100, most_percent=100)


def hint(result: CheckResult) -> str:
    assert len((result.hint or "").partition("\n")[0]) < 200
    return result.hint or ""


def app(number: int, **changes: Any) -> App:
    return replace(App(id=f"application_1_{number}", state="RUNNING", queue=QUEUE.path, age_s=1800), **changes)


def of_yarn(*apps: App, queue: Queue = QUEUE, **of_nodes: Any) -> dict[str, CheckResult]:
    nodes = tuple(replace(node, **of_nodes) for node in yarn.HEALTHY.nodes or ())
    return yarn.results(replace(yarn.HEALTHY, apps=apps, queues=(queue,), nodes=nodes, totals=Totals(total_mb=81920)))


@pytest.mark.parametrize(("masters_mb", "is_named"), [(40960, True), (10240, False), (None, False)])
def test_masters_that_have_half_of_a_full_cluster_are_named(masters_mb: int | None, is_named: bool) -> None:
    """https://github.com/microsoft/pai/issues/2376"""
    running = (app(n, containers=2, used_mb=8192) for n in range(10))
    waits = app(10, state="ACCEPTED", wants=(ContainerRequest(count=1, mb=4096),))
    queue = replace(QUEUE, used_mb=81920, masters_mb=masters_mb, masters_limit_mb=81920)
    found = of_yarn(*running, waits, queue=queue, used_mb=20480, free_mb=0)["YARN_APPS_WAITING"]
    assert ("Masters have 40.0 GiB of the 80.0 GiB" in hint(found)) is is_named
    assert ("yarn.app.mapreduce.am.resource.mb" in hint(found)) is is_named


def test_an_application_runs_and_waits_for_a_gpu() -> None:
    """https://github.com/microsoft/pai/issues/1553"""
    waits = app(1, age_s=400, containers=1, wants=(ContainerRequest(count=1, mb=1024, gpus=1),))
    assert "GPUs free" in of_yarn(waits, free_gpus=0)["YARN_APPS_STARVED"].summary


def test_a_small_cluster_has_room_for_one_master() -> None:
    """https://github.com/h2oai/h2o-3/pull/2691"""
    waits = app(2, state="ACCEPTED", diagnostics="Queue's AM resource limit exceeded")
    assert "maximum-am-resource-percent" in hint(of_yarn(app(1, containers=1), waits)["YARN_APPS_WAITING"])


def of_flink(code: str, *jobs: Any) -> CheckResult:
    return next(one for one in flink.results(flink.cluster(*jobs)) if one.code == code)


def test_a_source_of_changes_needs_checkpoints() -> None:
    """https://github.com/apache/flink-cdc/issues/2165"""
    found = of_flink("FLINK_CHECKPOINT_AGE", flink.job(interval_s=None, completed=None))
    assert "execution.checkpointing.interval" in found.summary


def test_checkpoints_expire_while_a_source_reads_a_whole_table() -> None:
    """https://github.com/apache/paimon/issues/7541"""
    expired = Checkpoint(id=2, age_s=1500, error="Checkpoint expired before completing.", late="Source: table")
    found = of_flink("FLINK_CHECKPOINT_AGE", flink.job(completed=None, failed=expired))
    assert "Source: table" in found.objects[0].detail


def test_a_new_leader_brings_an_old_job_back() -> None:
    """https://issues.apache.org/jira/browse/FLINK-10011"""
    old = replace(flink.job(age_s=300, in_state_s=300, restored=Checkpoint(id=200, age_s=300)), id="2a" * 16)
    assert "2 times" in of_flink("FLINK_JOB_MISSING", flink.job(), old).objects[0].detail
    assert "new leader" in of_flink("FLINK_JOB_RESTARTING", old).summary


@pytest.mark.parametrize(
    ("changes", "is_named"),
    [
        ({}, True),
        ({"restored": Checkpoint(id=7, age_s=600, is_savepoint=True)}, False),
        ({"age_s": 7200}, False),
        ({"checkpoints": None}, False),
        ({"batch": True}, False),
    ],
)
def test_a_young_job_without_state_is_named_where_no_earlier_run_is_known(
    changes: dict[str, Any], is_named: bool
) -> None:
    """https://github.com/lyft/flinkk8soperator/issues/201"""
    found = of_flink("FLINK_NOT_RESTORED", flink.job(**{"age_s": 600, "in_state_s": 600, **changes}))
    assert found.severity is Severity.OK
    assert ("began 10 m ago without state" in found.summary) is is_named


def query(number: int, **changes: Any) -> Query:
    idle = Query(id=f"q{number}", state="RUNNING", kind="SELECT", group="global", elapsed_s=1500, cpu_s=20)
    return replace(idle, **changes)


def runaway(*queries: Query) -> CheckResult:
    return trino.results(trino.state_of("active", "active", queries=queries))["QUERY_RUNAWAY"]


@pytest.mark.parametrize(
    ("count", "drivers", "stands"), [(30, 0, True), (30, 2, False), (30, None, False), (1, 0, False)]
)
def test_no_source_is_blamed_where_no_thread_runs_at_all(count: int, drivers: int | None, stands: bool) -> None:
    """https://github.com/trinodb/trino/issues/21512"""
    said = runaway(*(query(n, running_drivers=drivers, queued_drivers=200) for n in range(count))).summary
    assert ("thread-per-driver-scheduler-enabled" in said) is stands
    assert ("slow source" in said) is not stands


@pytest.mark.parametrize(
    ("sql", "is_narrow"),
    [
        ('SELECT * FROM "information_schema"."tables" WHERE (("table_schema" = ?) AND ("table_name" = ?))', True),
        ("SELECT * FROM information_schema.columns WHERE table_name = 'orders'", True),
        ("SELECT * FROM information_schema.columns c JOIN t ON c.table_name = t.name", False),
        ("SELECT table_name FROM information_schema.tables", False),
    ],
)
def test_a_query_for_one_tables_metadata_needs_no_filter(sql: str, is_narrow: bool) -> None:
    """https://github.com/operate-first/support/issues/1118"""
    said = hint(runaway(query(1, elapsed_s=8 * 3600, sql=sql)))
    assert ("Let its client ask for one catalog" in said) is not is_narrow
    assert ("keeps the result open" in said) is is_narrow


def test_one_query_takes_all_the_memory_of_its_group() -> None:
    """https://github.com/trinodb/trino/issues/25226"""
    group = Group(
        name="global", admits=False, running=1, most_running=100, memory_bytes=30 * GIB, most_memory_bytes=13 * GIB
    )
    queries = (query(1), query(2, state="QUEUED", queued_s=1500))
    assert "softMemoryLimit" in hint(
        trino.results(trino.state_of("active", groups=(group,), queries=queries))["QUEUED"]
    )
