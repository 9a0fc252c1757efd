"""YARN, Flink and Trino: room behind a label, finished sources, single slow queries, workers scaled away."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.flink.state import Checkpoint, Failure
from bdops.components.trino import state as told
from bdops.components.trino.component import COMPONENT as TRINO
from bdops.components.trino.state import Query, TrinoState
from bdops.components.yarn.state import App, ContainerRequest, YarnState
from tests.support.answers import check_of
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

QUERY = "20260301_113500_00001_abcde"
HOLDER = App(id="application_1_0001", state="RUNNING", queue="root.default", containers=4, used_mb=4096)


def said(state: Any, code: str) -> str:
    result = check_of(state, code)
    return "\n".join((result.summary, *(f.detail for f in result.objects), result.hint or ""))


def asking(state: str, label: str | None, *, core_mb: int, others_mb: int) -> YarnState:
    """The first node has the label CORE. The sizes are what is free of 4 GiB."""
    nodes = tuple(
        replace(node, labels=() if n else ("CORE",), free_mb=free, used_mb=4096 - free)
        for n, (node, free) in enumerate(zip(yarn.HEALTHY.nodes or (), (core_mb, *[others_mb] * 3), strict=True))
    )
    app = App(
        id="application_1_0002",
        state=state,
        queue="root.default",
        age_s=1800,
        label=label,
        containers=int(state == "RUNNING"),
        wants=(ContainerRequest(count=1, mb=2048, label=label),),
    )
    return replace(yarn.HEALTHY, nodes=nodes, apps=(HOLDER, app))


def test_a_master_waits_for_its_label_beside_empty_nodes() -> None:
    """https://repost.aws/ja/knowledge-center/emr-troubleshoot-stuck-yarn-application"""
    words = said(asking("ACCEPTED", "CORE", core_mb=0, others_mb=4096), "YARN_APPS_WAITING")
    assert "no node with the label CORE has room" in words
    assert "Nodes without a label could take it" in words
    assert "could take it" not in said(asking("ACCEPTED", "CORE", core_mb=0, others_mb=0), "YARN_APPS_WAITING")


@pytest.mark.parametrize(("state", "code"), [("ACCEPTED", "YARN_APPS_WAITING"), ("RUNNING", "YARN_APPS_STARVED")])
def test_room_behind_a_label_is_named_to_who_asks_for_none(state: str, code: str) -> None:
    assert "Nodes with the label CORE could take it" in said(asking(state, None, core_mb=4096, others_mb=0), code)


def test_a_job_waits_in_a_full_cluster() -> None:
    """https://github.com/apache/streampark/issues/2574"""
    words = said(asking("ACCEPTED", None, core_mb=0, others_mb=0), "YARN_APPS_WAITING")
    assert f"The largest is {HOLDER.id}" in words


def test_the_only_application_has_nobody_to_wait_for() -> None:
    """https://github.com/flokkr/runtime-compose/issues/1"""
    state = asking("RUNNING", None, core_mb=0, others_mb=1024)
    assert "add nodes" not in said(state, "YARN_APPS_STARVED")
    state = replace(state, apps=(state.apps or ())[1:])
    assert "add nodes" not in said(state, "YARN_APPS_STARVED"), "YARN counts three: the others are hidden"
    words = said(replace(state, totals=state.totals and replace(state.totals, apps_running=1)), "YARN_APPS_STARVED")
    assert "add nodes" in words
    assert "kill" not in words


def test_a_job_restarts_at_a_snapshot_that_has_expired() -> None:
    """https://github.com/apache/paimon/issues/9533"""
    cause = "org.apache.paimon.table.source.OutOfRangeException: Snapshot 120 does not exist or has expired"
    job = flink.job(failures=tuple(Failure(age_s=3 + 20 * n, cause=cause) for n in range(16)))
    assert "expires its snapshots" in said(flink.cluster(job), "FLINK_JOB_RESTARTING")


def declined(error: str, finished: int) -> str:
    failed = Checkpoint(id=4, age_s=20, error=error)
    job = flink.job(tasks=5, tasks_running=5 - finished, tasks_finished=finished, completed=None, failed=failed)
    return said(flink.cluster(job), "FLINK_CHECKPOINT_AGE")


@pytest.mark.parametrize("finished", [0, 2])
def test_a_sink_declines_each_checkpoint(finished: int) -> None:
    """https://github.com/streamnative/pulsar-flink/issues/324"""
    words = declined("Checkpoint was declined.", finished)
    assert "a sink could not flush" in words
    assert "keep every source running" not in words


@pytest.mark.parametrize(
    "error", ["Checkpoint was declined (tasks not ready)", "Not all required tasks are currently running."]
)
def test_sources_without_a_partition_have_finished(error: str) -> None:
    """https://github.com/streamnative/pulsar-flink/pull/59"""
    assert "2 of its 5 tasks finished" in declined(error, 2)
    assert "keep every source running" in declined(error, 2)
    assert "keep every source running" not in declined(error, 0)


def test_a_restart_without_ha_forgets_the_jobs() -> None:
    """https://github.com/DTStack/chunjun/issues/745"""
    assert "without HA" in said(replace(flink.cluster(setup={"ha": "none"}), jobs=()), "FLINK_JOB_MISSING")


def running(state: str, elapsed_s: float, cpu_s: float) -> TrinoState:
    return trino.state_of("active", queries=(Query(id=QUERY, state=state, elapsed_s=elapsed_s, cpu_s=cpu_s),))


def test_a_minute_of_planning_is_worth_a_look() -> None:
    """https://github.com/trinodb/trino/issues/18424"""
    assert "many partitions" in said(running("PLANNING", 70, 0), "TRINO_QUERY_RUNAWAY")
    assert not trino.wrong(running("PLANNING", 70, 0))
    assert QUERY not in said(running("PLANNING", 10, 0), "TRINO_QUERY_RUNAWAY")


def test_a_scan_stands_after_it_has_read_a_little() -> None:
    """https://github.com/Alluxio/alluxio/issues/15251"""
    assert "the source is slow or locked" in said(running("RUNNING", 1500, 20), "TRINO_QUERY_RUNAWAY")
    assert not trino.wrong(running("RUNNING", 1500, 20))
    assert QUERY not in said(running("RUNNING", 1500, 9000), "TRINO_QUERY_RUNAWAY")


@pytest.mark.parametrize(
    ("state", "cpu_s", "words", "is_well"),
    [
        ("PLANNING", 0, "jstack", False),
        ("RUNNING", 0, "hardly used the CPU", False),
        ("RUNNING", 900, "Ask again", True),
        ("QUEUED", 0, "resource group", False),
        ("WAITING_FOR_RESOURCES", 0, "workers", False),
    ],
)
def test_why_takes_a_query(state: str, cpu_s: float, words: str, is_well: bool) -> None:
    (found,) = TRINO.work(running(state, 70, cpu_s), QUERY)
    assert (found.names, words in found.said, found.is_well) == ((QUERY,), True, is_well)


def test_why_takes_a_query_that_has_failed_or_is_gone_and_no_other_word() -> None:
    failure = told.Failure(name="EXCEEDED_TIME_LIMIT", type="INSUFFICIENT_RESOURCES", count=1, query=QUERY)
    state = trino.state_of("active", ended=told.Ended(total=1, failures=(failure,)))
    assert "EXCEEDED_TIME_LIMIT" in TRINO.work(state, QUERY)[0].said
    assert not TRINO.work(trino.state_of("active"), QUERY)[0].names
    assert "not known" in TRINO.work(trino.state_of("active", coordinator="down"), QUERY)[0].said
    assert not TRINO.work(state, "orders")


def test_workers_are_scaled_away_under_their_queries() -> None:
    """https://github.com/trinodb/trino/issues/22483"""
    message = "Encountered too many errors talking to a worker node. (http://10.0.0.9:8080/v1/task/1/results/0/0)"
    failure = told.Failure(name="PAGE_TRANSPORT_TIMEOUT", type="INTERNAL_ERROR", count=6, message=message)
    state = trino.state_of("active", ended=told.Ended(total=30, failures=(failure,)))
    assert "preStop" in said(state, "TRINO_FAILURES")
