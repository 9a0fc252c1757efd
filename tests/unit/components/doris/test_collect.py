"""Unusual responses of Doris, taken from its source code."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import cast

import pytest
from mysql_mimic import ResultSet, packets
from mysql_mimic.connection import Connection

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.doris import facts
from bdops.components.doris.checks import CHECKS
from bdops.components.doris.collect import parse
from bdops.components.doris.state import Repair
from bdops.components.doris.views import lists
from tests.support.doris.builders import collect, configure, gate_verdict, problems, results_by_code

PARTITIONS = "DYNAMIC PARTITION TABLES"
SHARED = configure("be1 be2 be3 be4", tag='{"cloud_unique_id": "1"}')


def test_the_row_of_totals_is_no_database(tmp_path: Path) -> None:
    """GlobalTransactionMgr.getDbInfo, since 2.0."""
    state = collect(tmp_path)
    assert ([load.database for load in state.loads or ()], state.commits, state.jobs) == (["shop"], (), ())


def test_shared_storage_has_jobs_and_no_replicas_to_lose(tmp_path: Path) -> None:
    """CloudGlobalTransactionMgr."""
    state = collect(tmp_path, SHARED, configure(wrong={"Unrecoverable": [3]}))
    assert state.jobs == ()
    assert Severity.CRITICAL not in {check.severity for check in run_checks(CHECKS, state, component="doris")}


def test_shared_storage_shows_no_lost_tablets(tmp_path: Path) -> None:
    """Its FE judges them as if they had replicas: https://github.com/apache/doris/pull/60944"""
    report = lists.tablets(collect(tmp_path, SHARED, configure(wrong={"Unrecoverable": [3]})))
    assert (report.status, report.tables[0].rows) == ("ok", [{"database": "shop", "tablets": 320}])
    assert "shared storage" in report.summary


def test_shared_storage_lists_no_loads_and_that_is_no_problem(tmp_path: Path) -> None:
    assert problems(collect(tmp_path, SHARED)) == {}


def test_a_decommission_with_shared_storage_gets_no_advice_on_replicas(tmp_path: Path) -> None:
    result = results_by_code(
        collect(tmp_path, SHARED, configure("be4", draining=True), configure(wrong={"Unrecoverable": [3]}))
    )
    assert result["DRAIN_STUCK"].severity is Severity.UNKNOWN
    assert result["DRAIN_STUCK"].cause == "doris.drain.shared_storage"


@pytest.mark.parametrize(
    ("ago_s", "error", "zone", "states"),
    [
        (5, "Range is intersected with range", "Asia/Shanghai", ["ERROR"]),
        (5, "Table[orders]'s state is not NORMAL.", "Asia/Shanghai", []),
        (8 * 3600 + 5, "", "UTC", []),
        (8 * 3600 + 5, "", "Asia/Shanghai", ["LATE"]),
        (6 * 3600, "", "UTC", ["LATE"]),
    ],
)
def test_dynamic_partitions(tmp_path: Path, ago_s: float, error: str, zone: str, states: list[str]) -> None:
    """DynamicPartitionScheduler resets its state after an error, and may write its time in the zone of its Java."""
    state = collect(tmp_path, configure(jobs={PARTITIONS: [("NORMAL", ago_s, error)]}, java_zone=zone))
    assert [job.state for job in state.jobs or ()] == states


def test_a_dead_fe_on_the_host_of_the_master() -> None:
    """FrontendsProcNode calls each FE on its own host alive."""
    row = {"Host": "fd00::1", "EditLogPort": "9010", "Role": "FOLLOWER", "IsMaster": "false", "Join": "true"}
    result = parse.frontend({**row, "Alive": "true", "ErrMsg": "Connection refused"}, lambda *_: None, None)
    assert (result.alive, result.address) == (False, "[fd00::1]:9010")
    assert parse.frontend({**row, "Alive": "true", "ErrMsg": "Read timed out"}, lambda *_: None, None).alive


def test_the_row_of_a_missing_replica_is_short(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """MetadataViewer.getTabletStatus, since 2.1. The stand-in's library has to be made to send such a row."""
    usual = Connection.write_text_resultset

    async def as_they_are(self: Connection, answer: ResultSet) -> None:
        rows = cast("list[list[str]]", answer.rows)
        if all(len(row) == len(answer.columns) for row in rows):
            await usual(self, answer)
            return
        heads = (packets.make_column_definition_41(self.server_charset, name=column.name) for column in answer.columns)
        for packet in (
            packets.make_column_count(self.capabilities, len(answer.columns)),
            *heads,
            *(() if self.deprecate_eof() else (self.eof(),)),
            *(packets.make_text_resultset_row(row, answer.columns[: len(row)]) for row in rows),
            self.ok_or_eof(),
        ):
            await self.stream.write(packet)

    monkeypatch.setattr(Connection, "write_text_resultset", as_they_are)
    state = collect(tmp_path, configure(views={"orders": "MISSING"}))
    assert (problems(state), gate_verdict(state, "be1")) == ({"TABLETS_UNHEALTHY": "warning"}, "wait TABLETS_SHORT")
    assert problems(replace(state, views=None, unread={"views": "no answer"})) == {"TABLETS_UNHEALTHY": "unknown"}


def test_colocated_tablets_on_a_dead_or_dropped_be_are_called_healthy(tmp_path: Path) -> None:
    """Tablet.getColocateHealth."""
    whole = configure(groups={"g": ""})
    assert lists.tablets(collect(tmp_path, whole)).status == "ok"
    for change, name in (
        (configure("be4", runs=False), "be4/be"),
        (configure(dropped_backends=(77,)), "the dropped BE 77"),
    ):
        report = lists.tablets(state := collect(tmp_path, whole, change))
        assert (report.status, f"has buckets on {name}" in report.summary) == ("warning", True)
        assert problems(state)


def test_unknown_colocation_groups_block_the_stop_of_a_be(tmp_path: Path) -> None:
    state = collect(tmp_path, configure(groups={"g": ""}))
    (group,) = state.colocations or ()
    late = replace(state, colocations=(replace(group, backends=None),))
    for variant in (late, replace(state, colocations=None, unread={"colocations": "no answer"})):
        assert (gate_verdict(variant, "be1"), gate_verdict(variant, "fe1")) == ("unknown REPLICAS_UNKNOWN", "ok")
        assert "groups not read" in lists.tablets(variant).summary
        assert "groups not read" in results_by_code(variant)["TABLETS_UNHEALTHY"].summary


def test_the_group_of_a_dropped_database_holds_up_no_be(tmp_path: Path) -> None:
    """ColocateTableCheckerAndBalancer passes over it."""
    state = collect(tmp_path, configure(groups={"g": ""}, dropped_backends=(77,), database_of_groups=12))
    assert (problems(state), gate_verdict(state, "be1")) == ({}, "ok")


@pytest.mark.parametrize(("release", "answer"), [("1.2", "unknown LOSSES_UNKNOWN"), ("3.0", "ok")])
def test_an_fe_that_reports_no_settings_may_be_in_recovery(tmp_path: Path, release: str, answer: str) -> None:
    state = collect(tmp_path, release=release)
    servers = tuple(
        replace(server, settings=None) if "fe1" in server.name else server for server in state.servers or ()
    )
    assert [gate_verdict(replace(state, servers=servers), name) for name in ("fe1", "fe3")] == [answer, "ok"]


def test_a_rollback_is_no_failed_load(tmp_path: Path) -> None:
    """TransactionEntry.abortTransaction."""
    state = collect(tmp_path, configure(ended=[("ABORTED", 30, "user rollback")] * 6))
    assert [load.failed for load in state.loads or ()] == [0]


def test_an_old_release_counts_no_colocated_tablet_as_lost(tmp_path: Path) -> None:
    """Tablet.getColocateHealthStatus, and TabletSchedCtx.chooseSrcReplica."""
    state = collect(tmp_path, configure(wrong={"ColocateMismatch": [5]}), release="1.2")
    assert (problems(state), "counts no colocated tablet" in lists.tablets(state).summary) == ({}, True)
    failed = Repair(tablet=5, state="CANCELLED", error="unable to find source replica", need="COLOCATE_MISMATCH")
    lost = replace(state, repairs=(failed,))
    assert (problems(lost), lists.tablets(lost).status) == ({"TABLETS_UNHEALTHY": "critical"}, "critical")
    ended, running, due = (replace(failed, state=how, error=None) for how in ("FINISHED", "RUNNING", "PENDING"))
    queued = replace(due, error="waiting for source replica's slot")
    for repairs in ((failed, ended), (running, failed), (queued,), (due, ended, failed)):
        assert bool(problems(replace(state, repairs=repairs))) is (due in repairs)
    for groups in ({}, {"g": ""}):
        behind = collect(tmp_path, configure(wrong={"VersionIncomplete": [5]}, groups=groups), release="1.2")
        assert facts.may_hide_lost_colocated_tablets(behind) is bool(groups)


def test_a_be_in_its_graceful_stop_is_a_warning(tmp_path: Path) -> None:
    """Backend.isQueryAvailable."""
    state = collect(tmp_path, configure("be1", stopping=True))
    assert (problems(state), lists.status(state).status) == ({"BE_DOWN": "warning"}, "warning")
    assert results_by_code(state)["BE_DOWN"].cause == "doris.be_down.stopping"
