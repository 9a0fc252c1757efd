"""YARN, Flink and Trino: groups far above their limit, applications that outlive their job, and nodes that are out."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.engine import WORTH_A_LOOK
from bdops.checks.model import Severity
from bdops.components.flink.state import ExpectedServer, Failure, FlinkState, Job, JobManager, Setup
from bdops.components.trino import state as told
from bdops.components.trino.collect import parse
from bdops.components.trino.state import Ended, Group, Query, TrinoState
from bdops.components.trino.views import watch
from tests.support.answers import check_of
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.trino.builders import GIB
from tests.support.yarn import builders as yarn

APPLICATION = "orders/application_1652000000000_0001"


@pytest.mark.parametrize(
    ("health", "step"),
    [
        ("1/1 local-dirs usable space is low [ /tmp/nm : used space above threshold of 90.0% ]", "per-disk-percentage"),
        ("1/1 local-dirs have errors: [ /var/nm : Cannot create directory: /var/nm ]", "findmnt"),
    ],
)
def test_an_unhealthy_node_gets_the_step_for_its_folders(health: str, step: str) -> None:
    """https://github.com/INSATunisia/TP-BigData/issues/2 https://github.com/microsoft/pai/issues/2647"""
    state = yarn.changed(yarn.HEALTHY, "nodes", 3, state="UNHEALTHY", health=health)
    assert step in (check_of(state, "YARN_NODES_UNHEALTHY").hint or "")


def test_a_node_that_a_new_resourcemanager_never_heard_of_is_missed() -> None:
    """https://issues.apache.org/jira/browse/YARN-11730"""
    state = yarn.changed(yarn.HEALTHY, "nodemanagers", 4, **yarn.GONE)
    found = check_of(replace(state, nodes=(state.nodes or ())[:3]), "YARN_NODES_LOST")
    assert found.severity is Severity.WARNING
    assert "node4" in str(found)


@pytest.mark.parametrize(
    ("cause", "call", "step"),
    [
        ("java.io.EOFException", "org.apache.flink.core.memory.DataInputDeserializer.readBoolean", "since the state"),
        ("StateMigrationException: The new state typeSerializer must not be incompatible.", "", "old jar"),
    ],
)
def test_a_new_connector_cannot_read_the_state_of_the_old(cause: str, call: str, step: str) -> None:
    """https://github.com/apache/flink-cdc/issues/3048 https://github.com/streamnative/pulsar-flink/issues/460"""
    failures = tuple(Failure(age_s=20 * n, cause=cause, thrown_at=call or None, calls=(call,)) for n in range(6))
    job = flink.job(state="RESTARTING", tasks_running=0, failures=failures)
    assert step in (check_of(flink.cluster(job), "FLINK_JOB_RESTARTING").hint or "")


def on_yarn(*jobs: Job, dedicated: bool = True) -> FlinkState:
    return replace(
        flink.HEALTHY,
        expected=(ExpectedServer(name="prod/flink/node1/resourcemanager", host="node1", role="resourcemanager"),),
        jobmanagers=(JobManager(name=APPLICATION, setup=Setup(dedicated=dedicated)),),
        jobs=tuple(replace(job, jobmanager=APPLICATION) for job in jobs),
        taskmanagers=None,
        declared=(),
    )


@pytest.mark.parametrize("end", ["FAILED", "FINISHED", "CANCELED"])
def test_an_application_that_outlives_its_job_is_named(end: str) -> None:
    """https://github.com/DataLinkDC/dinky/issues/487"""

    def said(state: FlinkState) -> str:
        result = check_of(state, "FLINK_JOB_FAILED")
        return f"{result.summary} {result.hint}"

    job = flink.job(state=end, in_state_s=1800, tasks_running=0)
    assert "bdops yarn kill application_1652000000000_0001" in said(on_yarn(job))
    assert ("job start" in said(on_yarn(job))) is (end == "FAILED")
    assert "yarn kill" not in said(on_yarn(job, dedicated=False))
    assert "yarn kill" not in said(on_yarn(replace(job, in_state_s=20)))
    assert "yarn kill" not in said(on_yarn(job, flink.job(id="b" * 32, name="next")))
    assert "yarn kill" not in said(on_yarn())


def with_queries(*queries: Query, groups: tuple[Group, ...] | None = None) -> TrinoState:
    return replace(trino.state_of("active", "active"), queries=queries, groups=groups)


@pytest.mark.parametrize(("limit_gib", "named"), [(1, True), (5, False), (50, False)])
def test_queries_that_start_together_take_a_group_far_above_its_memory(limit_gib: int, named: bool) -> None:
    """https://github.com/trinodb/trino/issues/25093"""
    queries = (Query(id=f"q{n}", state="RUNNING", group="all.low", elapsed_s=30, memory_bytes=GIB) for n in range(6))
    group = Group(name="all.low", admits=limit_gib > 6, running=6, most_running=100, memory_bytes=6 * GIB)
    state = with_queries(*queries, groups=(replace(group, most_memory_bytes=limit_gib * GIB),))
    result = check_of(state, "TRINO_QUEUED")
    assert result.severity is Severity.OK
    assert (WORTH_A_LOOK in result.summary and "hardConcurrencyLimit" in result.summary) is named


def test_the_groups_with_much_memory_are_read_without_a_queue() -> None:
    listed = [
        {"state": state, "resourceGroupId": ["all", name], "queryStats": {"totalMemoryReservation": size}}
        for state, name, size in [*[("RUNNING", "low", "600MB")] * 2, ("RUNNING", "bi", "5MB"), ("FAILED", "x", "9GB")]
    ]
    assert parse.groups_to_read(listed) == (("all",), ("all", "low"))


def test_a_coordinator_that_alone_has_another_version_is_the_one_to_look_at() -> None:
    """https://github.com/prestodb/presto/issues/3382"""
    state = trino.state_of("active", "active")
    odd = trino.with_server(state, 0, version="testversion")
    assert "coordinator alone" in (check_of(odd, "TRINO_VERSION_SKEW").hint or "")
    assert "coordinator alone" not in (check_of(trino.state_of("active", "old"), "TRINO_VERSION_SKEW").hint or "")


def test_a_catalog_that_only_the_coordinator_has() -> None:
    """https://github.com/trinodb/trino/issues/14361"""
    failure = told.Failure(name="NO_NODES_AVAILABLE", type="INTERNAL_ERROR", count=3, catalog="lake")
    state = replace(with_queries(), ended=Ended(total=5, failures=(failure,)))
    assert "on every worker" in (check_of(state, "TRINO_FAILURES").hint or "")


def test_results_that_are_left_open_are_named_before_trino_gives_them_up() -> None:
    """https://github.com/trinodb/trino/issues/16397"""
    query = Query(id="q", state="FINISHING", kind="SELECT", user="app", elapsed_s=250, finishing_s=240)
    queries = [replace(query, id=f"q{n}") for n in range(3)]
    assert "its client" in watch.work(with_queries(query), "q")[0].said
    result = check_of(with_queries(*queries), "TRINO_QUERY_RUNAWAY")
    assert result.severity is Severity.OK
    assert "3 queries of app" in result.summary
    for calm in (queries[:2], [replace(q, finishing_s=5) for q in queries]):
        assert WORTH_A_LOOK not in check_of(with_queries(*calm), "TRINO_QUERY_RUNAWAY").summary
