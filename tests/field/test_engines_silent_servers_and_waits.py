"""YARN, Flink and Trino: servers that fall silent without ending, and work that waits at a limit."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.flink.checks.failures import advice
from bdops.components.flink.log_lines import LOG_RULES as FLINK
from bdops.components.flink.state import Failure
from bdops.components.trino.state import Group, Query
from bdops.components.yarn.state import App, Queue, YarnState
from bdops.logs.matcher import explain
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

MANAGER = "org.apache.flink.runtime.resourcemanager"
SLOT_REMOVED = (
    "20/01/22 11:08:49 INFO executiongraph.ExecutionGraph: Map (1/1) (08) switched from RUNNING to FAILED.",
    "org.apache.flink.util.FlinkException: The assigned slot container_e1_1_0005_01_000002_0 was removed.",
    f"\tat {MANAGER}.slotmanager.SlotManager.removeSlot(SlotManager.java:899)",
    f"\tat {MANAGER}.ResourceManager.closeTaskManagerConnection(ResourceManager.java:845)",
)
TIMED_OUT = (
    f"\tat {MANAGER}.ResourceManager$TaskManagerHeartbeatListener.notifyHeartbeatTimeout(ResourceManager.java:1)"
)


def test_the_stack_tells_that_a_slot_went_with_a_missed_heartbeat() -> None:
    """https://github.com/DTStack/flinkStreamSQL/issues/258"""
    ((trouble, times, line),) = explain((*SLOT_REMOVED, TIMED_OUT), FLINK)
    assert ("no heartbeat" in trouble.means, times, "assigned slot" in line) == (True, 1, True)
    assert all(word in trouble.advice for word in ("garbage collection", "network", "heartbeat.timeout"))


@pytest.mark.parametrize(
    "log",
    [
        SLOT_REMOVED,
        ("JobMasterException: TaskManager with id a:1-b is no longer reachable.",),
        ("RemoteTransportException: Lost connection to task manager 'a:1'.",),
    ],
)
def test_a_taskmanager_that_a_job_has_lost_may_still_run(log: tuple[str, ...]) -> None:
    ((trouble, _, _),) = explain(log, FLINK)
    assert "ended" not in trouble.means
    assert "If it still runs" in trouble.advice


def test_a_missed_heartbeat_with_its_stack_counts_once() -> None:
    log = ("java.util.concurrent.TimeoutException: Heartbeat of TaskManager with id a:1 timed out.", TIMED_OUT)
    assert [times for _, times, _ in explain(log, FLINK)] == [1]


def test_a_source_of_changes_waits_for_a_checkpoint() -> None:
    """https://github.com/apache/flink-cdc/issues/486"""
    state = flink.cluster(flink.job(interval_s=None, completed=None))
    (said,) = (repr(r) for r in flink.results(state) if r.code == "FLINK_CHECKPOINT_AGE")
    assert "execution.checkpointing.interval" in said
    assert "CDC" in said


def test_a_library_that_gives_up_on_bad_records_leads_to_the_record() -> None:
    """https://github.com/datavane/tis/issues/441"""
    cause = "com.dtstack.chunjun.throwable.NoRestartException: the consumed count exceed the max-consumed [0]"
    failure = Failure(age_s=9, cause=cause, calls=("com.dtstack.chunjun.dirty.manager.DirtyManager.collect",))
    assert "a record" in (advice(cause, failure) or "")


def waiting_in(queue: Queue) -> YarnState:
    runs = App(id="application_1_0001", state="RUNNING", queue=queue.path, age_s=1800, used_mb=queue.used_mb)
    waits = App(id="application_1_0002", state="ACCEPTED", queue=queue.path, age_s=1500)
    return replace(yarn.HEALTHY, queues=(queue,), apps=(runs, waits))


def test_a_fair_queue_that_runs_one_application_at_a_time() -> None:
    """https://geek-questions.imtqy.com/articles/1266079/index.html"""
    state = waiting_in(Queue(path="root.default", most_apps=1, used_mb=2048, ordering="fair"))
    assert "maxRunningApps" in repr(yarn.results(state)["YARN_APPS_WAITING"])


def test_one_session_with_all_memory_is_named() -> None:
    """https://github.com/sparklyr/sparklyr/issues/1033"""
    state = waiting_in(Queue(path="root.default", used_mb=8192))
    for number in range(1, 5):
        state = yarn.changed(state, "nodes", number, used_mb=2048, free_mb=0)
    assert "The largest is application_1_0001" in repr(yarn.results(state)["YARN_APPS_WAITING"])


def test_a_lost_node_whose_nodemanager_answers() -> None:
    """https://www.zhifeiya.cn/post/2026/1/26/a80a6bd6"""
    state = yarn.changed(yarn.HEALTHY, "nodes", 3, state="LOST")
    assert "8031" in repr(yarn.results(state)["YARN_NODES_LOST"])


def test_a_resourcemanager_with_a_full_heap() -> None:
    """https://support.huaweicloud.com/intl/pt-br/usermanual-mrs/alm_18008.html"""
    assert "YARN_RM_LOAD" in yarn.not_ok(yarn.changed(yarn.HEALTHY, "managers", 2, heap_percent=96))


@pytest.mark.parametrize(
    "step",
    [
        "jstack",  # https://github.com/trinodb/trino/issues/23451: thousands of nested columns
        "metastore is slow",  # https://github.com/trinodb/trino/issues/17350: a metastore without enough CPU
    ],
)
def test_long_planning_leads_to_the_optimizer_and_to_the_metastore(step: str) -> None:
    query = Query(id="q1", state="PLANNING", elapsed_s=200, queued_s=0, catalog="lake")
    assert step in repr(trino.results(trino.state_of("active", queries=(query,)))["QUERY_RUNAWAY"])


def test_an_idle_group_that_admits_nothing_has_used_up_its_quota() -> None:
    """https://github.com/prestodb/presto/issues/11848"""
    query = Query(id="q1", state="QUEUED", group="adhoc", elapsed_s=1800, queued_s=1800)
    group = Group(name="adhoc", admits=False, running=0, most_running=10, memory_bytes=0, most_memory_bytes=trino.GIB)
    assert "hardCpuLimit" in repr(trino.results(trino.state_of("active", queries=(query,), groups=(group,)))["QUEUED"])
