"""YARN, Flink and Trino: long runs that end, queues without a share, commits that hang, and what a restore misses."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.components.flink.state import Failure
from bdops.components.trino.log_lines import LOG_RULES as TRINO
from bdops.components.trino.state import Query
from bdops.components.yarn.log_lines import LOG_RULES as YARN
from bdops.components.yarn.state import App, EndedApps, Queue
from bdops.logs.matcher import find_exit_cause, relevant_log_lines
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

DAY_S = 86400.0


def hint(result: CheckResult) -> str:
    assert len((result.hint or "").partition("\n")[0]) < 200
    return result.hint or ""


def failing(*apps: App) -> CheckResult:
    return yarn.results(replace(yarn.HEALTHY, ended=EndedApps(window_s=600, count=12, failed=apps)))[
        "YARN_APPS_FAILING"
    ]


def test_one_failure_counts_where_the_application_had_run_for_days() -> None:
    """https://github.com/apache/spark/pull/24412"""
    said = "exitCode: -1000 Diagnostics: token (HDFS_DELEGATION_TOKEN token 42 for ann) can't be found in cache"
    stream = App(id="application_1_7", state="FAILED", name="stream", user="ann", age_s=20 * DAY_S, diagnostics=said)
    short = replace(stream, id="application_1_9", user="bob", age_s=60, diagnostics="exited with exitCode: 1")
    found = failing(short, stream)
    assert [one.object for one in found.objects] == ["ann"]
    assert "stream had run for 20 d" in found.objects[0].detail
    assert "keytab" in hint(found)
    assert failing(short, replace(stream, age_s=None)).severity is Severity.OK


@pytest.mark.parametrize("said", ["Queue's AM resource limit exceeded", "User's AM resource limit exceeded", ""])
@pytest.mark.parametrize(("most_percent", "masters_mb", "has_none"), [(0, 0, True), (100, 0, True), (100, 512, False)])
def test_no_percent_helps_a_queue_that_has_nothing(
    said: str, most_percent: int, masters_mb: int, has_none: bool
) -> None:
    """https://github.com/apache/hadoop/pull/8618"""
    queue = Queue(path="root.auto.a", share_percent=0, most_percent=most_percent, masters_limit_mb=masters_mb)
    app = App(id="application_1_8", state="ACCEPTED", queue=queue.path, age_s=1800, diagnostics=said)
    found = yarn.results(replace(yarn.HEALTHY, queues=(queue,), apps=(app,)))["YARN_APPS_WAITING"]
    assert ("no share" in found.objects[0].detail) is has_none
    assert ("root.auto.a.capacity" in hint(found)) is has_none


def test_executors_fail_on_nodes_without_the_shuffle_service() -> None:
    """https://github.com/apache/spark/pull/4554"""
    said = "Max number of executor failures (4) reached"
    apps = (App(id=f"application_1_{n}", state="FINISHED", diagnostics=said) for n in range(7))
    assert "yarn logs" in hint(failing(*apps))


def test_a_restart_shows_that_capacities_do_not_add_up() -> None:
    """https://github.com/TOSIT-IO/tdp-collection/issues/542"""
    log = [
        "ERROR ResourceManager: Error starting ResourceManager",
        "Caused by: java.lang.IllegalArgumentException: Illegal capacity of 1.1 for children of queue root",
    ]
    found = find_exit_cause(log, YARN)
    assert found
    assert "add up to 100" in found[0].advice


@pytest.mark.parametrize(
    ("cause", "outer", "advice"),
    [
        # https://github.com/apache/iceberg/issues/5846
        (
            "java.io.FileNotFoundException: File does not exist: /db/t/metadata/41b2-00000-0-3-00003.avro",
            ("org.apache.iceberg.exceptions.NotFoundException: Failed to open input stream for file: hdfs://nn/db",),
            "expire_snapshots",
        ),
        # https://github.com/apache/flink-cdc/issues/2230
        (
            (
                "IllegalStateException: The connector is trying to read binlog starting at Struct{file=,pos=7638}, but "
                "this is no longer available on the server."
            ),
            (),
            "SHOW BINARY LOGS",
        ),
        # https://github.com/Spycsh/hesse/issues/11
        ("java.lang.OutOfMemoryError: Direct buffer memory", (), "off-heap"),
    ],
)
def test_a_job_that_fails_at_each_start(cause: str, outer: tuple[str, ...], advice: str) -> None:
    failures = tuple(Failure(age_s=5 + 30 * n, cause=cause, outer=outer) for n in range(16))
    state = flink.cluster(flink.job(state="RESTARTING", tasks_running=0, completed=None, failures=failures))
    assert advice in hint(next(r for r in flink.results(state) if r.code == "FLINK_JOB_RESTARTING"))


@pytest.mark.parametrize(("number", "advice"), [(0, "query.min-expire-age"), (1, "heap-headroom-per-node")])
def test_the_heap_of_a_coordinator_fills_with_other_things(number: int, advice: str) -> None:
    """https://github.com/trinodb/trino/issues/27776"""
    state = trino.with_server(trino.state_of("active"), number, heap_max_bytes=100, heap_used_bytes=98, full_gcs=30)
    assert advice in hint(trino.results(state)["HEAP"])


def finishing(count: int, **changes: Any) -> CheckResult:
    query = replace(Query(id="q", state="FINISHING", kind="INSERT", elapsed_s=2400, queued_s=0), **changes)
    queries = tuple(replace(query, id=f"q{n}") for n in range(count))
    return trino.results(trino.state_of("active", queries=queries))["QUERY_RUNAWAY"]


def test_writes_pile_up_at_their_commits() -> None:
    """https://github.com/trinodb/trino/issues/14298"""
    found = finishing(8)
    assert len(found.objects) == 8
    assert "jstack" in hint(found)
    assert "Do not kill" in hint(found)


@pytest.mark.parametrize(("count", "changes"), [(1, {}), (8, {"elapsed_s": 30}), (8, {"kind": "SELECT"})])
def test_one_commit_or_short_ones_or_unfetched_rows_are_no_pile(count: int, changes: dict[str, Any]) -> None:
    assert finishing(count, **changes).severity is Severity.OK


def test_the_first_of_the_errors_that_guice_lists_is_shown() -> None:
    """https://github.com/trinodb/trino/issues/25204"""
    log = [
        "2026-03-01T11:59:00.000Z\tERROR\tmain\tio.trino.server.Server\tUnable to create injector, see the following:",
        "",
        "1) [Guice/ErrorInCustomProvider]: ArithmeticException: integer overflow",
        "  at HttpClientModule.configure(HttpClientModule.java:77)",
        "",
        "2) [Guice/ErrorInCustomProvider]: IllegalStateException: a result of the first",
    ]
    for lines in (log, list(relevant_log_lines(log, TRINO))):
        found = find_exit_cause(lines, TRINO)
        assert found
        assert "integer overflow" in found[1]
    assert find_exit_cause(log[1:], TRINO) is None
