"""YARN, Flink and Trino: reports of operators on stops, on starts that fail, and on clusters that stand still."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from bdops.checks.model import CheckResult
from bdops.cli.can_stop import stop_notes
from bdops.components.flink import state as flink_state
from bdops.components.flink.log_lines import LOG_RULES as FLINK
from bdops.components.trino import state as trino_state
from bdops.components.yarn.gates import stop_facts
from bdops.components.yarn.log_lines import LOG_RULES as YARN
from bdops.core.gate import evaluate
from bdops.logs.matcher import find_exit_cause
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.trino.builders import GIB
from tests.support.yarn import builders as yarn


def of_job(code: str, **changes: Any) -> CheckResult:
    return next(r for r in flink.results(flink.cluster(flink.job(**changes))) if r.code == f"FLINK_{code}")


def test_a_resourcemanager_cannot_write_its_labels_to_hdfs() -> None:
    """https://github.com/microsoft/pai/issues/133"""
    log = [
        "FATAL resourcemanager.ResourceManager: Error starting ResourceManager",
        "ServiceStateException: File /yarn/node-labels/mirror could only be replicated to 0 nodes",
    ]
    found = find_exit_cause(log, YARN)
    assert found
    assert "bdops hdfs check" in found[0].advice


def test_a_dead_node_is_in_no_list_after_a_failover() -> None:
    """https://github.com/apache/hadoop/pull/7049"""
    state = yarn.changed(yarn.HEALTHY, "nodemanagers", 4, **yarn.GONE)
    found = yarn.results(replace(state, nodes=(state.nodes or ())[:3]))["YARN_NODES_LOST"]
    assert "does not know it" in found.objects[0].detail


def test_a_nodemanager_without_recovery_may_stop_only_after_a_drain() -> None:
    """https://github.com/Sunbird-Obsrv/sunbird-data-pipeline/pull/58"""
    facts = stop_facts(yarn.with_setting(yarn.HEALTHY, "nodemanagers", 3, "yarn.nodemanager.recovery.enabled", "false"))
    (note,) = stop_notes(facts, evaluate(facts, [yarn.nm(3)]))
    assert "drain" in note
    assert "yarn.nodemanager.recovery.enabled=true" in note


def test_a_jobmanager_does_not_find_one_server_of_zookeeper() -> None:
    """https://github.com/apache/flink/pull/11938"""
    log = ["ERROR Could not start cluster entrypoint X.", "Caused by: java.net.UnknownHostException: zk3"]
    found = find_exit_cause(log, FLINK)
    assert found
    assert "getent hosts" in found[0].advice
    assert "zk3" in found[1]


def test_a_job_in_a_loop_is_not_told_to_start() -> None:
    """https://github.com/lightbend/cloudflow/issues/817"""
    failures = tuple(flink_state.Failure(age_s=n, cause="IllegalArgumentException: bad record") for n in (1, 5, 9))
    loop: dict[str, Any] = {"state": "RESTARTING", "tasks_running": 0, "completed": None, "failures": failures}
    assert "same state" in (of_job("JOB_RESTARTING", **loop).hint or "")
    assert "FLINK_JOB_RESTARTING" in (of_job("JOB_MISSING", **loop).hint or "")


def test_a_source_fails_in_the_savepoint_of_a_stop() -> None:
    """https://github.com/apache/flink-cdc/issues/1302"""
    failure = flink_state.Failure(age_s=60, cause="FlinkRuntimeException: the source is closed", task="Source: mysql")
    failed = flink_state.Checkpoint(age_s=61, is_savepoint=True, error="Task has failed.")
    detail = of_job("JOB_RESTARTING", failures=(failure,), failed=failed).objects[0].detail
    assert "Source: mysql" in detail
    assert "savepoint" in detail


def test_a_killed_query_keeps_its_memory() -> None:
    """https://github.com/trinodb/trino/issues/13394"""
    memory = trino_state.Memory(max_bytes=10 * GIB, reserved_bytes=9 * GIB, by_query={"20220727_082315_1_a": 9 * GIB})
    found = trino.results(trino.with_server(trino.state_of("active", "active"), 2, memory=memory))["MEMORY"]
    assert "trino restart" in (found.hint or "")


def test_all_workers_stand_still_in_full_collections() -> None:
    """https://github.com/trinodb/trino/issues/5505"""
    state = trino.state_of("active", "active", "active", used_gib=4)
    for number in (1, 2, 3):
        state = trino.with_server(state, number, heap_max_bytes=100 * GIB, heap_used_bytes=99 * GIB)
    assert trino.wrong(state) == {"HEAP": "warning"}


def test_spilled_pages_cannot_be_read() -> None:
    """https://github.com/trinodb/trino/issues/13288"""
    said = "Failed to read spilled pages"
    failure = trino_state.Failure(name="GENERIC_INTERNAL_ERROR", type="INTERNAL_ERROR", count=8, message=said)
    found = trino.results(trino.state_of("active", ended=trino_state.Ended(total=40, failures=(failure,))))["FAILURES"]
    assert "spiller-spill-path" in (found.hint or "")


def test_a_query_that_plans_holds_up_the_queue_of_another_group() -> None:
    """https://github.com/trinodb/trino/issues/27704"""
    plans = trino_state.Query(id="q0", state="PLANNING", group="etl", elapsed_s=900, queued_s=0)
    waits = trino_state.Query(id="q1", state="QUEUED", group="bi", elapsed_s=800, queued_s=800)
    found = trino.results(trino.state_of("active", queries=(plans, waits)))
    assert found["QUERY_RUNAWAY"].objects[0].object == "q0"
    assert "TRINO_QUERY_RUNAWAY" in (found["QUEUED"].hint or "")
