"""Causes that stand beside a finding: old events in a full heap, groups in a queue, a Kafka behind timeouts."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Heap, HiveState, Process, Query
from tests.field.test_hive_doris_before_an_alarm import POOL, WELL, looks, with_rows
from tests.field.test_hive_doris_sound_disks_and_other_clients import said
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HEALTHY, M1, S4, changed

GROUP = doris.Colocation(id="11.7", name="11_old", is_stable=False)
FEED = doris.RoutineLoad(name="shop.feed", lag=0, committed=52_000, aborted=900)


def hint(state: HiveState | doris.DorisState, code: str) -> str:
    found = result(state, code)
    assert found.severity in (Severity.WARNING, Severity.CRITICAL)
    return found.hint or ""


def inserts(count: int) -> tuple[Query, ...]:
    sql = "INSERT INTO t SELECT * FROM s"
    return tuple(Query(id=f"q{n}", state="RUNNING", user="etl", sql=sql, elapsed_s=900) for n in range(count))


def test_a_session_that_does_not_open_leads_to_yarn() -> None:
    # https://github.com/TOSIT-IO/tdp-getting-started/issues/217
    assert "bdops yarn apps" in looks(changed(HEALTHY, S4, queries=inserts(1)))


def test_a_job_opens_a_client_for_each_line() -> None:
    # https://github.com/airbnb/reair/issues/36
    process = Process(name=M1, connections=940, clients={"10.0.0.7": 900})
    assert "900 from 10.0.0.7" in str(result(replace(HEALTHY, processes=(process,)), "HIVE_SESSIONS"))


@pytest.mark.parametrize("events", [100, 9_000_000])
def test_a_full_heap_beside_very_many_events(events: int) -> None:
    # https://github.com/apache/hive/pull/537
    heap = Heap(gc_s=900, uptime_s=4000, old_left_bytes=99, old_max_bytes=100)
    state = replace(with_rows(NOTIFICATION_LOG=events), processes=(Process(name=M1, heap=heap),))
    assert ("NOTIFICATION_LOG" in hint(state, "HIVE_HEAP").splitlines()[0]) == (events > 100)


@pytest.mark.parametrize("call", ["cleanNotificationEvents", "getNextNotification", "getPartitions"])
def test_the_stack_tells_events_from_partitions(call: str) -> None:
    advice = said(
        HIVE.messages,
        'Exception in thread "Thread-7" java.lang.OutOfMemoryError: Java heap space\n'
        "\tat org.datanucleus.api.jdo.JDOQuery.execute(JDOQuery.java:1)\n"
        f"\tat org.apache.hadoop.hive.metastore.ObjectStore.{call}(ObjectStore.java:1)",
    )
    assert ("NOTIFICATION_LOG" in advice) == ("Notification" in call)
    assert ("very many partitions" in advice) != ("Notification" in call)


def test_statements_share_one_session_of_tez() -> None:
    # https://github.com/apache/hive/pull/3581
    assert "sessions.per.default.queue" in looks(changed(HEALTHY, S4, queries=inserts(6), conf=POOL))


@pytest.mark.parametrize("error", [None, "table is unstable"])
@pytest.mark.parametrize("is_stable", [True, False])
def test_groups_that_never_rest_hold_up_the_change_of_another_table(error: str | None, is_stable: bool) -> None:
    # https://github.com/apache/doris/issues/16321
    began = WELL.taken_at.replace(year=WELL.taken_at.year - 1)
    job = doris.Job(kind="schema change", database="shop", name="t", state="PENDING", began_at=began, error=error)
    state = replace(WELL, jobs=(job,), colocations=(replace(GROUP, is_stable=is_stable),))
    assert ("11_old" in hint(state, "DORIS_JOBS")) != is_stable


def test_the_error_of_such_a_change_names_the_groups_too() -> None:
    assert "/colocation_group" in said(DORIS.messages, "errCode = 2, detailMessage = table is unstable")


def test_a_group_stays_unstable_after_a_decommission() -> None:
    # https://github.com/apache/doris/issues/3238
    assert "/colocation_group/11.7" in looks(replace(WELL, colocations=(GROUP,)))


@pytest.mark.parametrize(
    ("job", "reason", "is_named"),
    [
        (FEED, "timeout by txn manager", True),
        (FEED, "too many filtered rows", False),
        (replace(FEED, name="other.feed"), "timeout by txn manager", False),
        (replace(FEED, paused=True), "timeout by txn manager", False),
        (replace(FEED, aborted=0), "timeout by txn manager", False),
    ],
)
def test_loads_time_out_as_kafka_is_out_of_reach(job: doris.RoutineLoad, reason: str, is_named: bool) -> None:
    # https://github.com/apache/doris/pull/33372
    loads = doris.Loads(database="shop", done=0, failed=60, reason=reason, label="x")
    advice = hint(replace(WELL, loads=(loads,), routine_loads=(job,)), "DORIS_LOADS_FAILING")
    assert (job.name in advice and "Kafka" in advice) == is_named


def test_tablets_of_a_new_table_are_not_made_in_time() -> None:
    # https://github.com/apache/doris/issues/2745
    assert "be.INFO" in said(DORIS.messages, "Failed to create partition[t]. Timeout. Unfinished mark: 10016=467190")


@pytest.mark.parametrize("behind", [1, 3])
def test_a_long_base_compaction_holds_up_the_small_ones(behind: int) -> None:
    # https://github.com/apache/doris/issues/5738
    scores = {be.address: 480 if n < behind else 5 for n, be in enumerate(WELL.backends or ())}
    state = replace(WELL, figures=tuple(replace(one, compaction=scores) for one in WELL.figures or ()))
    assert "run_status" in hint(state, "DORIS_COMPACTION")


def test_a_later_error_of_the_cleaner_does_not_explain_a_full_heap() -> None:
    advice = said(
        HIVE.messages,
        "java.lang.OutOfMemoryError: Java heap space\n"
        "\tat org.apache.hadoop.hive.metastore.ObjectStore.getPartitions(ObjectStore.java:1)\n"
        "2026-01-01T10:00:00,000  WARN [CleanerThread] listener.DbNotificationListener: cleaning failed\n"
        "javax.jdo.JDOException: failed\n"
        "\tat org.apache.hadoop.hive.metastore.ObjectStore.cleanNotificationEvents(ObjectStore.java:1)",
    )
    assert "NOTIFICATION_LOG" not in advice
