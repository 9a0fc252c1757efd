"""YARN, Flink and Trino: which limit holds a queue, work that piles up in one place, and nodes that are out."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.engine import WORTH_A_LOOK
from bdops.components.flink.state import Checkpoint, Failure, FlinkState, Pressure
from bdops.components.trino import state as told
from bdops.components.trino.collect import parse
from bdops.components.trino.state import Query, TrinoState
from bdops.components.yarn.log_lines import LOG_RULES as YARN
from bdops.logs.matcher import explain
from tests.support.answers import check_of
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn


def said(state: Any, code: str) -> str:
    result = check_of(state, code)
    return "\n".join((result.summary, *(f.detail for f in result.objects), result.hint or ""))


def test_an_old_nodemanager_keeps_the_new_one_out() -> None:
    """https://qingshan.tk/2020/04/15/a-report-for-nodemanager-of-yarn-lost/"""
    line = "INFO failed in state INITED: IO error: lock /nm/yarn-nm-state/LOCK: Resource temporarily unavailable"
    assert "older process" in next(explain([line], YARN))[0].advice


def test_full_disks_take_all_nodes_out() -> None:
    """https://docs.azure.cn/zh-cn/articles/azure-operations-guide/hdinsight/aog-hdinsight-howto-solve-nodes-are-unhealthy-states"""
    state = yarn.HEALTHY
    for n in range(1, 5):
        state = yarn.changed(state, "nodes", n, state="UNHEALTHY", health="1/1 local-dirs are bad: /mnt/local")
    assert "90 %" in said(state, "YARN_NODES_UNHEALTHY")


def test_nodes_that_do_not_know_the_resourcemanager() -> None:
    """https://github.com/Wanghui-Huang/CQU_bigdata/issues/9"""
    assert "8031" in said(replace(yarn.HEALTHY, nodes=(yarn.HEALTHY.nodes or ())[1:2]), "YARN_NODES_LOST")


def using(*used: int) -> FlinkState:
    those = zip(flink.HEALTHY.taskmanagers or (), used, strict=True)
    return flink.cluster(taskmanagers=tuple(replace(one, slots=6, free_slots=6 - n, jobs=None) for one, n in those))


@pytest.mark.parametrize(
    ("used", "noted"), [((5, 0, 0), True), ((6, 2, 0), True), ((2, 0, 0), False), ((6, 5, 4), False)]
)
def test_slots_that_pile_up_on_one_taskmanager_are_no_alarm_but_named(used: tuple[int, ...], noted: bool) -> None:
    """https://github.com/TouK/nussknacker/issues/8558"""
    words = said(using(*used), "FLINK_SLOTS")
    assert (WORTH_A_LOOK in words and "orders" in words and "taskmanager.load-balance.mode" in words) is noted
    assert not flink.wrong(using(*used))


@pytest.mark.parametrize(("percent", "named"), [(98, True), (10, False)])
def test_backpressure_is_named_though_each_restart_resets_its_time(percent: int, named: bool) -> None:
    """http://developer.aliyun.com/article/1114464"""
    job = flink.job(
        in_state_s=400,
        completed=Checkpoint(id=7, age_s=3100),
        failed=Checkpoint(id=11, age_s=410, error="Checkpoint expired before completing."),
        failures=(Failure(age_s=410, cause="Exceeded checkpoint tolerable failure threshold."),),
        pressure=Pressure(percent=percent, held_s=350, task="Source", busiest="Sink: db"),
    )
    assert ("Sink: db" in said(flink.cluster(job), "FLINK_CHECKPOINT_SLOW")) is named


def test_a_jobmanager_without_ha_forgets_its_job() -> None:
    """https://github.com/GoogleCloudPlatform/flink-on-k8s-operator/issues/398"""
    assert "_metadata" in said(flink.cluster(setup={"ha": "none"}, jobs=()), "FLINK_JOB_MISSING")


def running(*queries: Query, **more: Any) -> TrinoState:
    return trino.state_of("active", "active", queries=queries, **more)


def test_a_select_that_is_finishing_waits_for_its_client() -> None:
    """https://github.com/trinodb/trino/issues/18467"""
    query = Query(id="q", state="FINISHING", kind="SELECT", elapsed_s=6200)
    assert "its client" in said(running(query), "TRINO_QUERY_RUNAWAY")


@pytest.mark.parametrize(("count", "crowd"), [(50, True), (2, False)])
def test_many_queries_that_plan_at_once_need_a_limit(count: int, crowd: bool) -> None:
    """https://github.com/prestodb/presto/issues/10002"""
    state = running(*(Query(id=f"q{n}", state="PLANNING", elapsed_s=200) for n in range(count)))
    assert "jstack" in said(state, "TRINO_QUERY_RUNAWAY")
    assert ("hardConcurrencyLimit" in said(state, "TRINO_QUERY_RUNAWAY")) is crowd


def test_an_abandoned_query_points_to_its_client() -> None:
    """https://github.com/trinodb/trino/issues/7480"""
    failure = told.Failure(name="ABANDONED_QUERY", type="USER_ERROR", count=1)
    assert "query.client.timeout" in said(running(ended=told.Ended(total=8, failures=(failure,))), "TRINO_FAILURES")


QUEUE = (
    Query(id="q1", state="RUNNING", group="all.adhoc", elapsed_s=200),
    Query(id="q2", state="QUEUED", group="all.adhoc", elapsed_s=900),
)


def page(path: str, **changes: Any) -> dict[str, Any]:
    """Of /v1/resourceGroupState, with the field names of Trino 476."""
    usual = {"state": "CAN_RUN", "softMemoryLimit": "10GB", "memoryUsage": "1GB", "hardConcurrencyLimit": 5}
    return {"id": path.split("."), **usual, "numRunningQueries": 1, **changes}


def test_no_limit_is_blamed_that_was_not_read() -> None:
    """https://github.com/trinodb/trino/issues/21590"""
    words = said(running(*QUEUE), "TRINO_QUEUED")
    assert "its limit is reached" not in words
    assert all(key in words for key in ("hardConcurrencyLimit", "softMemoryLimit", "hardCpuLimit"))


@pytest.mark.parametrize(
    ("own", "above", "words"),
    [
        ({"state": "CAN_QUEUE", "numRunningQueries": 5}, {}, "all.adhoc runs 5 of 5 (`hardConcurrencyLimit`)"),
        ({"state": "FULL", "memoryUsage": "11GB"}, {}, "all.adhoc has 11.0 GiB of 10.0 GiB (`softMemoryLimit`)"),
        ({"state": "CAN_QUEUE"}, {}, "all.adhoc is below its limits of queries and memory"),
        ({}, {"state": "CAN_QUEUE", "numRunningQueries": 5}, "all runs 5 of 5"),
        ({}, {}, "no group is at a limit"),
    ],
)
def test_the_limit_that_holds_a_queue_is_named(own: dict[str, Any], above: dict[str, Any], words: str) -> None:
    groups = (parse.group(page("all", **above)), parse.group(page("all.adhoc", **own)))
    assert words in said(running(*QUEUE, groups=groups), "TRINO_QUEUED")


def test_a_group_is_asked_for_by_its_parts_as_a_name_may_have_a_dot() -> None:
    listed = [
        {"state": "QUEUED", "resourceGroupId": ["all", "ann.lee"]},
        {"state": "RUNNING", "resourceGroupId": ["etl"]},
    ]
    assert parse.queued_in(listed) == (("all",), ("all", "ann.lee"))
