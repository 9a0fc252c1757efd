"""Routine loads that never read, chores that load a database, and clients that a stop cuts off."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.gates.rules import gate_facts as doris_facts
from bdops.components.hive.gates.restart import gate_facts
from bdops.components.hive.state import Metrics, Session
from bdops.core.gate import evaluate
from bdops.logs.matcher import explain
from tests.field.test_hive_doris_before_an_alarm import HOUR, WELL, looks, running, with_rows
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HEALTHY, M1, M2, S4, changed

KEPT = Session(id="s", user="hue", operations=0, age_s=600, idle_s=30)
ABANDONED = "WARN 37 ROUTINE_LOAD_TASK=fa-b6, error_msg={task has been abandoned when scheduling task}"


def reading(**fields: Any) -> doris.DorisState:
    return replace(WELL, routine_loads=(doris.RoutineLoad(name="shop.feed", **fields),))


def working(kind: doris.JobKind, state: str) -> doris.DorisState:
    began_at = WELL.taken_at - timedelta(hours=3)
    return replace(WELL, jobs=(doris.Job(kind=kind, database="shop", name="t", state=state, began_at=began_at),))


@pytest.mark.parametrize(("table", "is_named"), [("COMPLETED_TXN_COMPONENTS", True), ("TXNS", False)])
def test_a_housekeeper_searches_a_large_table_again_and_again(table: str, is_named: bool) -> None:
    # https://github.com/apache/hive/pull/4970
    hint = result(with_rows(**{table: 3_000_000}), "HIVE_TXN_TABLES").hint or ""
    assert ("metastore.compaction.housekeeper.interval" in hint) is is_named


def test_slow_metastores_lead_to_their_database() -> None:
    # http://jsp.net/index.php/2021/05/06/ (Hive is slow, whichever servers get the traffic)
    assert "database" in (result(changed(HEALTHY, M1, M2, canary_ms=6000), "HIVE_METASTORE_SLOW").hint or "")


def test_a_stop_cuts_off_even_one_client_that_keeps_its_session() -> None:
    # https://github.com/cloudera/hue/issues/1184
    assert "must connect again" in gate_facts(changed(HEALTHY, S4, sessions=(KEPT,))).notes[S4]
    assert S4 not in gate_facts(changed(HEALTHY, S4, sessions=(replace(KEPT, age_s=2),))).notes


def test_a_long_statement_does_not_hide_the_sessions() -> None:
    note = gate_facts(running(1, sessions=(KEPT,) * 4)).notes[S4]
    assert "a statement has run" in note
    assert "4 sessions" in note


def test_idle_sessions_take_all_threads() -> None:
    # https://community.cloudera.com/t5/Community-Articles/Making-single-HiveServer2-instance-handle-more-than-500/m-p/248743
    state = changed(HEALTHY, S4, sessions=(replace(KEPT, idle_s=24 * HOUR),) * 30, metrics=Metrics(connections=30))
    assert result(state, "HIVE_SESSIONS").severity is Severity.CRITICAL


def test_two_replicas_take_no_load_while_one_is_down() -> None:
    # https://github.com/apache/doris/issues/24993
    state = replace(WELL, spreads=(doris.Spread(table="shop.t", replicas=2),))
    assert "DORIS_WRITE_MAJORITY" in {one.rule for one in evaluate(doris_facts(state), {"prod/doris/be1/be"}).reasons}


def test_a_job_that_never_read_and_tells_no_lag_leads_to_its_offsets() -> None:
    # https://github.com/apache/doris/issues/3853
    said = looks(reading(committed=0, aborted=8759))
    assert "8,759" in said
    assert "OFFSET_END" in said


@pytest.mark.parametrize(("lag", "committed", "aborted"), [(0, 0, 8759), (None, 9, 8759), (None, 0, 2), (0, 0, 0)])
def test_a_quiet_topic_and_a_new_job_are_not_worth_a_look(lag: int | None, committed: int, aborted: int) -> None:
    assert looks(reading(lag=lag, committed=committed, aborted=aborted)) == ""


@pytest.mark.parametrize(("lag", "committed", "aborted"), [(50_000, 12, 400), (33, 0, 0)])
def test_tasks_without_a_backend_lead_to_the_master(lag: int, committed: int, aborted: int) -> None:
    # https://github.com/apache/doris/issues/3482
    assert "`BeId` is -1" in looks(reading(lag=lag, committed=committed, aborted=aborted))


def test_abandoned_tasks_lead_to_the_master_and_a_few_are_usual() -> None:
    assert DORIS.messages
    [(trouble, _, _)] = explain([ABANDONED], DORIS.messages)
    assert "`BeId`" in trouble.advice
    assert trouble.times > 1


def test_a_dropped_partition_keeps_its_room() -> None:
    # https://github.com/apache/doris/issues/7615
    state = replace(WELL, disks=tuple(replace(disk, used_percent=88) for disk in WELL.disks or ()))
    assert "recycle bin" in (result(state, "DORIS_DISK").hint or "").splitlines()[0]


def test_a_backup_that_stands_still_leads_to_a_backend() -> None:
    # https://github.com/apache/doris/issues/3057
    assert "be.WARNING" in looks(working("backup", "SNAPSHOTING"))


def test_a_schema_change_waits_for_a_repair() -> None:
    # https://github.com/apache/doris/issues/3105
    assert "repaired" in (result(working("schema change", "PENDING"), "DORIS_JOBS").hint or "")
