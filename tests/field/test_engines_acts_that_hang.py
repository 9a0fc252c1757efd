"""YARN, Flink and Trino: stops, cancels, kills and upgrades that hang or cost more than it seems."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.cli.can_stop import stop_notes
from bdops.components.flink import gates as flink_gates
from bdops.components.flink.log_lines import LOG_RULES as FLINK
from bdops.components.flink.state import Checkpoint, Failure
from bdops.components.trino.state import Node, Query
from bdops.components.yarn import gates as yarn_gates
from bdops.components.yarn.settings import YarnRules
from bdops.components.yarn.state import App
from bdops.core.gate import Permission, evaluate
from bdops.logs.matcher import find_exit_cause
from tests.support.answers import check_of
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn


@pytest.mark.parametrize(("kind", "noted"), [("SPARK", True), ("MAPREDUCE", True), ("TEZ", True), ("LAB", False)])
def test_a_node_without_containers_may_still_serve_shuffle_files(kind: str, noted: bool) -> None:
    """https://github.com/apache/spark/pull/35683"""
    state = yarn.changed(yarn.changed(yarn.HEALTHY, "nodes", 3, containers=0), "apps", 1, kind=kind)
    facts = yarn_gates.stop_facts(state)
    assert ("shuffle" in "".join(stop_notes(facts, evaluate(facts, [yarn.nm(3)])))) is noted


def test_no_more_nodes_restart_while_the_resourcemanager_is_behind() -> None:
    """https://github.com/apache/hadoop/pull/7861"""
    assert yarn.HEALTHY.totals
    state = replace(yarn.HEALTHY, totals=replace(yarn.HEALTHY.totals, events=400_000))
    assert "NodeManagers" in (check_of(state, "YARN_RM_LOAD").hint or "")
    for facts in (yarn_gates.stop_facts(state), yarn_gates.restart_facts(state, YarnRules())):
        assert evaluate(facts, [yarn.nm(3)]).verdict is Permission.WAIT
        assert evaluate(facts, [yarn.rm(2)]).verdict is Permission.OK
    full = yarn.changed(state, "managers", 2, heap_percent=99.0)
    assert "more heap" in (check_of(full, "YARN_RM_LOAD").hint or "")
    down = yarn.changed(state, "nodemanagers", 3, **yarn.GONE)
    assert evaluate(yarn_gates.restart_facts(down, YarnRules()), [yarn.nm(3)]).verdict is Permission.OK


def test_applications_that_were_given_up_wait_at_the_maximum_of_their_queue() -> None:
    """https://github.com/apache/kyuubi/issues/1039"""
    told = (
        "Application is Activated, waiting for resources to be assigned for AM. Queue's Absolute capacity = 30.0 % ; "
        "Queue's Absolute used capacity = 30.0 % ; Queue's Absolute max capacity = 30.0 % ; "
    )
    app = App(id="application_1_9", state="ACCEPTED", user="ann", queue="root.batch", age_s=4000, diagnostics=told)
    state = yarn.changed(yarn.HEALTHY, "queues", 2, most_percent=30.0, used_percent=30.0, used_mb=2457)
    assert "maximum-capacity" in (check_of(replace(state, apps=(app,)), "YARN_APPS_WAITING").hint or "")


@pytest.mark.parametrize("state", ["CANCELLING", "FAILING"])
@pytest.mark.parametrize("batch", [False, True])
def test_a_job_that_does_not_end_is_found_before_flink_ends_its_taskmanager(state: str, batch: bool) -> None:
    """https://github.com/apache/flink-cdc/issues/72"""
    job = flink.job(state=state, in_state_s=170, tasks_running=0, batch=batch)
    assert "task.cancellation.timeout" in (check_of(flink.cluster(job), "FLINK_JOB_MISSING").hint or "")
    assert "JOB_MISSING" not in flink.wrong(flink.cluster(replace(job, in_state_s=10)))


def test_an_upgrade_whose_state_does_not_fit_goes_back_to_the_old_jar() -> None:
    """https://github.com/streamnative/pulsar-flink/issues/256"""
    cause = "StateMigrationException: The new state typeSerializer for operator state must not be incompatible."
    job = flink.job(state="RESTARTING", tasks_running=0, failures=(Failure(age_s=5, cause=cause),))
    assert "old jar" in (check_of(flink.cluster(job), "FLINK_JOB_RESTARTING").hint or "")


def test_a_job_that_finalizes_no_checkpoint_keeps_its_taskmanager() -> None:
    """https://github.com/apache/flink/pull/20091"""
    failed = Checkpoint(id=1440, age_s=20, error="Failure to finalize checkpoint.")
    state = flink.cluster(flink.job(completed=None, failed=failed))
    assert "_metadata" in (check_of(state, "FLINK_CHECKPOINT_AGE").hint or "")
    assert evaluate(flink_gates.gate_facts(state), [flink.BUSY]).verdict is Permission.WAIT


def test_a_task_that_ignores_its_cancel_ends_the_taskmanager() -> None:
    """https://github.com/apache/flink-cdc/issues/1603"""
    log = [
        "ERROR Fatal error occurred while executing the TaskManager. Shutting it down...",
        "org.apache.flink.util.FlinkRuntimeException: Task did not exit gracefully within 180 + seconds.",
    ]
    found = find_exit_cause(log, FLINK)
    assert found
    assert "where the task hung" in found[0].advice


def test_a_kill_by_sql_waits_in_the_queue_that_it_is_to_free() -> None:
    """https://github.com/trinodb/trino/pull/8194"""
    big = Query(id="q1", user="ann", state="RUNNING", group="global", sql="select 1", elapsed_s=2400)
    kill = replace(big, id="q2", state="QUEUED", sql="CALL system.runtime.kill_query('q1')", queued_s=900)
    state = trino.state_of("active", queries=(big, kill))
    assert "bdops trino kill" in (check_of(state, "TRINO_QUEUED").hint or "")


def test_a_second_coordinator_is_found_and_an_old_row_of_the_first_is_not() -> None:
    """https://github.com/trinodb/trino/issues/641"""
    state = trino.state_of("active", "active")
    other = Node(id="id9", uri="http://10.0.0.9:8080", version="476", coordinator=True, state="active")
    two = replace(state, nodes=(*(state.nodes or ()), other))
    assert trino.wrong(two) == {"COORDINATOR": "warning"}
    assert "gateway" in (check_of(two, "TRINO_COORDINATOR").hint or "")
    for old in (replace(other, uri="http://10.0.0.0:8080"), replace(other, state="inactive")):
        assert not trino.wrong(replace(state, nodes=(*(state.nodes or ()), old)))


@pytest.mark.parametrize("coordinator", ["down", "silent"])
def test_a_shutdown_hangs_where_the_coordinator_went_first(coordinator: str) -> None:
    """https://github.com/trinodb/trino/issues/26061"""
    state = trino.with_server(trino.state_of("draining", coordinator=coordinator), 1, draining_s=3000)
    assert "coordinator" in (check_of(state, "TRINO_NODE_DRAINING").hint or "")
