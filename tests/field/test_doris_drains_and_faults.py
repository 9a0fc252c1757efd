"""Decommissions that stand still, states that jobs leave behind, open loads at a stop, and faults in Doris itself."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.engine import required_fields
from bdops.checks.model import Severity
from bdops.components.doris import state as doris
from bdops.components.doris.collect.collector import read_state
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.gates.rules import gate_facts
from tests.field.test_hive_doris_before_an_alarm import HOUR, WELL, ago, first_be
from tests.field.test_hive_doris_neighbours import told
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import RELEASES, Cluster
from tests.support.doris.stand_in import served
from tests.unit.components.doris.test_doris_checks import judged, seen, set_, words, wrong

FAULT = "fault in Doris itself"
OPEN = doris.OpenLoad(transaction=7, label="flink_9", status="PRECOMMITTED", began_at=ago(3 * HOUR))
REBUILT = doris.Job(kind="rollup", database="shop", name="orders", state="RUNNING", began_at=ago(HOUR))
UNSTABLE = doris.Colocation(id="11.7", name="11_orders", is_stable=False, error="no backend")


def with_tablets(state: doris.DorisState, **counts: int) -> doris.DorisState:
    return replace(state, databases=(doris.Database(id=1, name="shop", tablets=320, counts=counts),))


def running(version: str, state: doris.DorisState) -> doris.DorisState:
    return replace(
        state,
        frontends=tuple(replace(fe, version=version) for fe in state.frontends or ()),
        backends=tuple(replace(be, version=version) for be in state.backends or ()),
    )


LEAVING = replace(with_tablets(first_be(draining=True, tablets=5), ReplicaRelocating=5), spreads=())


def test_a_decommission_has_all_its_causes_and_then_the_look() -> None:
    state = replace(LEAVING, loads=(doris.Loads(database="shop", oldest_open=OPEN),), jobs=(REBUILT,))
    found = result(replace(state, colocations=(UNSTABLE,)), "DORIS_DRAIN_STUCK")
    assert "earlier loads" in found.objects[0].detail
    places = [(found.hint or "").index(said) for said in ("flink_9", "shop.orders", "11_orders", "tablets_json", FAULT)]
    assert places == sorted(places)


def test_a_sure_cause_needs_no_look() -> None:
    off = tuple(replace(one, settings={"disable_tablet_scheduler": "true"}) for one in LEAVING.servers or ())
    hint = result(replace(LEAVING, servers=off), "DORIS_DRAIN_STUCK").hint or ""
    assert "tablets_json" not in hint
    assert FAULT not in hint


def test_tablets_that_a_job_makes_come_before_the_recycle_bin() -> None:
    found = result(replace(with_tablets(LEAVING), jobs=(REBUILT,)), "DORIS_DRAIN_STUCK")
    assert "shop.orders" in found.objects[0].detail
    assert "RECYCLE BIN" in (found.hint or "")


@pytest.mark.parametrize(
    ("repairs", "severity"),
    [
        ([doris.Repair(tablet=n, state="FINISHED", need="REPLICA_RELOCATING") for n in range(12)], Severity.OK),
        ([doris.Repair(tablet=n, state="FINISHED", need="VERSION_INCOMPLETE") for n in range(12)], Severity.WARNING),
        ([doris.Repair(tablet=7, state="FINISHED")] * 12, Severity.WARNING),
    ],
)
def test_not_all_work_of_the_scheduler_is_progress(repairs: list[doris.Repair], severity: Severity) -> None:
    assert result(replace(LEAVING, repairs=tuple(repairs)), "DORIS_DRAIN_STUCK").severity is severity


def test_a_tablet_that_is_repaired_over_and_over_is_named() -> None:
    state = replace(WELL, repairs=(doris.Repair(tablet=7, state="FINISHED"),) * 12)
    assert "the tablet 7 was repaired 12 times" in result(state, "DORIS_TABLETS_UNHEALTHY").summary
    assert "SHOW TABLET 7" in (result(with_tablets(state, VersionIncomplete=1), "DORIS_TABLETS_UNHEALTHY").hint or "")


@pytest.mark.parametrize(("holders", "is_stuck"), [(("be1", "be2", "be3", "be4"), True), (("be1", "be2"), False)])
def test_a_check_reads_the_replicas_of_tables_during_a_decommission(
    holders: tuple[str, ...], is_stuck: bool, tmp_path: Path
) -> None:
    cluster = Cluster("3.0", tables={"wide": (4, holders)}, scheduled=[("RUNNING", "", 1)])
    cluster.backends["be4"].draining = True
    with served(cluster, tmp_path) as live:
        state = read_state(live.deployment, timeout_s=30, readings=required_fields(DORIS.checks, {}))
    assert ("too few for the 4 replicas of shop.wide" in words(state)) is is_stuck


@pytest.mark.parametrize(
    ("held", "jobs", "is_left"),
    [
        ("SCHEMA_CHANGE", {"schema_change": [("CANCELLED", 9 * HOUR, "")]}, True),
        ("SCHEMA_CHANGE", {"schema_change": [("RUNNING", 60, "")]}, False),
        ("SCHEMA_CHANGE", {"schema_change": None}, False),
        ("WAITING_STABLE", {"rollup": [("PENDING", 60, "")]}, False),
        ("RESTORE", {"rollup": [("FINISHED", 60, "")]}, True),
        ("RESTORE", {"RESTORE": [("DOWNLOADING", 60, "")]}, False),
    ],
)
def test_the_state_of_a_table_is_left_behind_only_without_its_job(
    held: str, jobs: dict[str, object], is_left: bool, tmp_path: Path
) -> None:
    state = seen(tmp_path, set_(table_states={"orders": held}, jobs=jobs))
    otherwise = {"JOBS": "unknown"} if None in jobs.values() else {}
    assert wrong(state) == ({"JOBS": "warning"} if is_left else otherwise)
    assert ("ADMIN SET TABLE shop.orders" in (judged(state)["JOBS"].hint or "")) is is_left


@pytest.mark.parametrize("release", RELEASES)
def test_a_stop_names_open_loads_and_groups_are_read(release: str, tmp_path: Path) -> None:
    transactions = [("PREPARE", 900, ""), ("COMMITTED", 120, "")]
    state = seen(tmp_path, set_(transactions=transactions, groups={"11_orders": "no backend"}), release=release)
    notes = gate_facts(state).notes
    for said in ("it leads 1 open load", "load_0 of shop is PREPARE", "committed and not visible"):
        assert said in notes["prod/doris/be1/be"]
    assert "prod/doris/fe1/fe" not in notes
    assert "11_orders is not stable" in judged(state)["TABLETS_UNHEALTHY"].summary
    assert wrong(state) == {}


@pytest.mark.parametrize(("version", "is_said"), [("0.14.7", True), ("1.2.4", True), ("2.1.7", False)])
def test_an_old_release_that_crashes_is_said_to_be_at_fault(version: str, is_said: bool) -> None:
    state = running(version, first_be(started_at=ago(60)))
    hint = result(state, "DORIS_RESTARTED").hint or ""
    assert "be.out" in hint.splitlines()[0]
    assert (FAULT in hint) is is_said
    assert (FAULT in result(state, "DORIS_VERSIONS").summary) is is_said
    assert result(state, "DORIS_VERSIONS").severity is Severity.OK


def test_doris_is_not_blamed_while_a_backend_is_down() -> None:
    stuck = (doris.Commit(database="shop", transaction=7, label="a", committed_at=ago(HOUR)),)
    assert FAULT in (result(replace(WELL, commits=stuck), "DORIS_LOADS_STUCK").hint or "")
    assert FAULT not in (result(replace(first_be(alive=False), commits=stuck), "DORIS_LOADS_STUCK").hint or "")


@pytest.mark.parametrize(
    ("place", "said"),
    [
        ("clone.TabletSchedCtx.run", "drop no BE"),
        ("transaction.DatabaseTransactionMgr.commit", "SHOW TRANSACTION"),
        ("alter.RollupJobV2.run", "DORIS_JOBS"),
        ("consistency.ConsistencyChecker.run", "names the work"),
    ],
)
def test_a_fault_of_the_frontend_is_told_by_its_part(place: str, said: str) -> None:
    advice = told(
        DORIS,
        "2021-03-02 11:07:50,050 ERROR (worker|32) [Daemon.run():118] daemon thread got exception. name: worker",
        "java.lang.IllegalStateException: 10023",
        "\tat com.google.common.base.Preconditions.checkState(Preconditions.java:508)",
        f"\tat org.apache.doris.{place}(Some.java:700)",
    )
    assert said in advice
    assert FAULT in advice


@pytest.mark.parametrize(
    ("line", "said"),
    [
        (
            "tablet 20 has only one replica 21 on backend 1 and it is lost. create an empty replica to recover it",
            "gone",
        ),
        ("backend [10002] invalid situation. tablet[10023] has few replica[1], replica num setting is [1]", "trash"),
        ("detailMessage = Backend node not found. Check if any backend node is down", "be.out"),
        ("could not find related rowset for tablet 10023 txn id 44", "DORIS_LOADS_STUCK"),
        ("W0301 10:00:00.1 7 olap_scanner.cpp:1] fail to init reader.[res=-109]", "olap_define.h"),
    ],
)
def test_a_message_has_its_step(line: str, said: str) -> None:
    assert said in told(DORIS, line, line, line)


def test_nothing_to_compact_is_no_error_in_an_old_release() -> None:
    assert "olap_define" not in told(DORIS, *["W0301 10:00:00.1 7 tablet.cpp:1] pick rowsets failed. res=-2000"] * 9)


def test_a_fault_in_a_replay_is_not_blamed_on_a_load() -> None:
    stack = ("java.lang.NullPointerException", "\tat org.apache.doris.transaction.TransactionState.replay(T.java:7)")
    assert "SHOW TRANSACTION" in told(DORIS, *stack)
    assert "SHOW TRANSACTION" not in told(DORIS, *stack, "\tat org.apache.doris.persist.EditLog.loadJournal(E.java:7)")


@pytest.mark.parametrize(
    ("done", "percent", "said"), [(2, 40, "pace is not the cause"), (2000, 40, "shop had at least"), (2, 96, "room")]
)
def test_the_advice_for_compaction_follows_loads_and_disks(done: int, percent: int, said: str) -> None:
    master = next(fe for fe in WELL.frontends or () if fe.is_master)
    figures = doris.Figures(name=master.instance or "", is_master=True, compaction={"prod/doris/be1/be": 600})
    loads = doris.Loads(database="shop", done=done)
    state = replace(first_be(fullest_percent=percent), figures=(figures,), loads=(loads,))
    assert said in (result(state, "DORIS_COMPACTION").hint or "")


def test_what_waits_for_tablets_is_told_of_those_that_are_not_healthy() -> None:
    waits = replace(REBUILT, state="PENDING", began_at=ago(3 * HOUR))
    stuck = doris.Commit(database="shop", transaction=7, label="a", committed_at=ago(HOUR))
    state = replace(with_tablets(WELL, VersionIncomplete=2), jobs=(waits,), commits=(stuck,))
    assert "VersionIncomplete 2" in (result(state, "DORIS_JOBS").hint or "")
    assert "2 tablets of shop" in (result(state, "DORIS_LOADS_STUCK").hint or "")


def test_doris_is_not_blamed_for_an_error_that_is_known() -> None:
    paused = doris.RoutineLoad(name="shop.feed", paused=True, reason="Broker: Offset out of range")
    assert FAULT not in (result(replace(WELL, routine_loads=(paused,)), "DORIS_ROUTINE_LOADS").hint or "")


@pytest.mark.parametrize(("version", "is_said"), [("2.0.9", True), ("2.1.3", False), (None, False)])
def test_a_dead_backend_of_another_release_is_named(version: str | None, is_said: bool) -> None:
    state = running("2.1.7", WELL)
    first, *others = state.backends or ()
    state = replace(state, backends=(replace(first, alive=False, version=version), *others))
    assert (f"{first.name} is down, and last ran 2.0.9" in result(state, "DORIS_VERSIONS").summary) is is_said
