"""What stands out in a running Hive or Doris before it is an alarm, what a stop costs, and work that is named."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.gates.rules import gate_facts as doris_facts
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.facts import cluster
from bdops.components.hive.gates.restart import gate_facts
from bdops.components.hive.state import Compaction, DatabaseState, HiveState, Lock, Query, Transaction, Transactions
from bdops.render.why import worth_a_look
from tests.field.test_reports_hive_doris import OLAP, result
from tests.support.hive.states import HEALTHY, M1, M2, NOW, S3, S4, changed, measured

HOUR = 3600
POOL = {cluster.TEZ_POOL: "true", cluster.TEZ_QUEUES: "etl", cluster.TEZ_SESSIONS: "1"}
WELL = replace(
    OLAP,
    servers=tuple(replace(s, answers=True, error=None, settings={}) for s in OLAP.servers or ()),
    backends=tuple(
        replace(be, address=f"be{n}:9050", alive=True, error=None, draining=False, fullest_percent=40)
        for n, be in enumerate(OLAP.backends or (), 1)
    ),
    disks=tuple(replace(disk, used_percent=40) for disk in OLAP.disks or ()),
    databases=(doris.Database(id=1, name="shop", tablets=320),),
    repairs=(),
)
LAGGING = replace(WELL, routine_loads=(doris.RoutineLoad(name="shop.feed", lag=400_000, committed=20, aborted=900),))


def ago(seconds: int) -> datetime:
    return NOW - timedelta(seconds=seconds)


def running(
    count: int, state: str = "RUNNING", elapsed_s: int = 200, sql: str = "DROP TABLE shop.t", **fields: Any
) -> HiveState:
    one = Query(id="q", state=state, user="etl", sql=sql, elapsed_s=elapsed_s)
    one = replace(one, state="RUNNING", stage="compiling") if state == "compiling" else one
    return changed(HEALTHY, S4, queries=tuple(replace(one, id=f"q{n}") for n in range(count)), **fields)


def compacting(state: HiveState, seconds: int) -> HiveState:
    one = Compaction(table="shop.t", state="working", started_at=ago(seconds), worker="node4-61")
    return replace(state, compactions=(one,))


def open_for(state: HiveState, seconds: int) -> HiveState:
    oldest = (Transaction(id=7, user="etl", started_at=ago(seconds)),)
    return replace(state, transactions=Transactions(newest_id=9, open=1, oldest=oldest))


def with_rows(**rows: int) -> HiveState:
    return replace(HEALTHY, database=DatabaseState(where="db", rows={"TXNS": 1, **rows}))


def first_be(**fields: Any) -> doris.DorisState:
    first, *others = WELL.backends or ()
    return replace(WELL, backends=(replace(first, **fields), *others))


def looks(state: HiveState | doris.DorisState) -> str:
    checks = (HIVE if isinstance(state, HiveState) else DORIS).checks
    results = run_checks(checks, state, component=state.component)
    assert [r.summary for r in results if r.severity in (Severity.WARNING, Severity.CRITICAL)] == []
    return "\n".join(worth_a_look(results))


@pytest.mark.parametrize(
    "state",
    [HEALTHY, WELL, running(2), running(3, sql="SELECT 1"), compacting(HEALTHY, 600), with_rows(PARTITIONS=900_000)],
)
def test_a_usual_cluster_has_nothing_worth_a_look(state: HiveState | doris.DorisState) -> None:
    assert looks(state) == ""


@pytest.mark.parametrize(
    ("state", "words"),
    [
        (running(25), "`bdops yarn apps`"),
        (running(3), "3 statements on metadata"),
        (running(3, elapsed_s=900), "3 statements on metadata"),
        (running(2, "PENDING"), "async.exec.threads"),
        (running(2, sql="SELECT count(*) FROM t", settings=POOL), "pool of Tez sessions has 1"),
        (running(1, "compiling"), "q0 has been compiling"),
        (compacting(measured(uptime_s=1000), 2000), "node4/hiveserver2 has restarted since"),
        (open_for(running(1, "FINISHED", 5 * HOUR), 5 * HOUR), "Have its client close it"),
        (with_rows(NOTIFICATION_LOG=60_000_000), "timetolive"),
        (replace(with_rows(COMPLETED_TXN_COMPONENTS=200_000), compactions=()), "`Initiator`"),
        (changed(HEALTHY, S4, settings={cluster.URIS: "thrift://old:9083,thrift://node2:9083"}), "old:9083"),
        (changed(HEALTHY, M1, M2, version="3.1.3"), "newer calls fail"),
        (first_be(version="3.0.8-rc01"), "be1/be runs 3.0.8"),
        (first_be(tablets=0, group="etl"), "the group etl"),
        (first_be(address="127.0.0.1:9050"), "priority_networks"),
        (replace(WELL, repairs=(doris.Repair(tablet=1, state="CANCELLED", error="Connection refused"),) * 20), "8040"),
        (LAGGING, "900 of its tasks were aborted"),
    ],
)
def test_what_stands_out_is_told_and_pages_nobody(state: HiveState | doris.DorisState, words: str) -> None:
    assert words in looks(state)


def test_an_old_transaction_of_a_compaction_is_not_to_be_aborted() -> None:
    hint = result(open_for(compacting(HEALTHY, 30 * HOUR), 30 * HOUR), "HIVE_OPEN_TXN_AGE").hint or ""
    assert "the compaction of shop.t" in hint
    assert "ABORT" not in hint


def test_no_transaction_is_blamed_for_the_cleaner_where_none_is_older() -> None:
    left = Compaction(table="shop.t", state="ready for cleaning", queued_at=ago(72 * HOUR))
    assert "none holds the cleaner" in (result(replace(HEALTHY, compactions=(left,)), "HIVE_CLEANING_AGE").hint or "")


@pytest.mark.parametrize(
    ("error", "setting"),
    [
        ("submitted by user hive to unknown queue: a", "hive.compactor.job.queue"),
        ("java.lang.OutOfMemoryError: Java heap space", "compactor.mapreduce.map.memory.mb"),
    ],
)
def test_compactions_have_settings_of_their_own(error: str, setting: str) -> None:
    failed = Compaction(table="shop.t", state="failed", failures=1, error=error)
    hint = result(replace(HEALTHY, compactions=(failed,)), "HIVE_COMPACTION_FAILED").hint or ""
    assert setting in hint


def test_connections_that_all_work_are_no_leak() -> None:
    figures = tuple(replace(one, connections=1020) for one in WELL.figures or ())
    servers = tuple(replace(s, settings={"qe_max_connection": "1024"}) for s in WELL.servers or ())
    busy = replace(WELL, figures=figures, servers=servers, queries=(doris.Queries(name=figures[0].name, running=900),))
    assert "no leak" in (result(busy, "DORIS_CONNECTIONS").hint or "")


@pytest.mark.parametrize(
    ("state", "server", "words"),
    [
        (HEALTHY, M1, "it alone runs the initiator"),
        (running(9, elapsed_s=30), S4, "9 statements"),
        (compacting(HEALTHY, 60), S4, "it compacts shop.t"),
        (changed(HEALTHY, S3, settings={cluster.WORKERS: "0"}), S4, "it alone has workers"),
        (measured(old_used_bytes=99, old_max_bytes=100), S3, "heap is nearly full"),
        (changed(HEALTHY, M1, canary_ms=9000), M2, "takes seconds"),
    ],
)
def test_a_yes_of_hive_says_what_the_stop_costs(state: HiveState, server: str, words: str) -> None:
    assert words in gate_facts(state).notes[server]
    assert set(gate_facts(HEALTHY).notes) == {M1}


def test_a_yes_of_doris_names_the_master_and_a_full_neighbour() -> None:
    told = tuple(replace(one, settings={"recover_with_empty_tablet": "false"}) for one in WELL.servers or ())
    assert set(doris_facts(replace(WELL, servers=told)).notes) == {"prod/doris/fe2/fe"}
    assert "be1/be is nearly full" in doris_facts(first_be(fullest_percent=97)).notes["prod/doris/be2/be"]


def test_a_statement_that_is_named_tells_whose_lock_it_waits_for() -> None:
    locks = (Lock(id=1, table="shop.t", user="bi"), Lock(id=2, table="shop.t", user="etl", waits=True, blocked_by=1))
    state = replace(running(1), locks=locks)
    assert "behind lock 1 of bi" in HIVE.work(state, "q0")[0].said
    assert "waits behind lock 1 of bi" in HIVE.work(state, "shop.t")[0].said


def test_a_routine_load_is_found_with_and_without_its_database() -> None:
    assert DORIS.work(LAGGING, "feed") == DORIS.work(LAGGING, "shop.feed") != []


def test_a_word_that_names_nothing_is_left_to_other_systems() -> None:
    assert not HIVE.work(HEALTHY, "orders.eu")
    assert not DORIS.work(LAGGING, "orders.eu")
