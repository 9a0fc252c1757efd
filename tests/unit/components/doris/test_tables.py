"""Tables that Doris reports as normal: stalled dynamic partitions, single replicas, and materialized views."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.components.doris.collect import parse, parse_jobs
from bdops.components.doris.state import DorisState
from bdops.components.doris.views import lists
from tests.support.doris.answers import ZONE, Cluster
from tests.support.doris.builders import causes, read, result

HOUR = 3600


def visited(hours: float, folder: Path, **settings: str) -> DorisState:
    state = read(Cluster("3.0", jobs={"DYNAMIC PARTITION TABLES": [("NORMAL", hours * HOUR, "")]}), folder)
    servers = (
        replace(server, settings={**server.settings, **settings}) if server.settings else server
        for server in state.servers or ()
    )
    return replace(state, servers=tuple(servers))


def test_a_scheduler_that_stalls_is_a_warning(tmp_path: Path) -> None:
    outcome = result(visited(30, tmp_path), "DORIS_JOBS")
    assert (outcome.severity, [finding.object for finding in outcome.objects]) == (Severity.WARNING, ["shop.orders"])
    assert outcome.cause == "doris.jobs.partition_scheduler_stalled"


def test_a_scheduler_that_is_switched_off_does_not_hang(tmp_path: Path) -> None:
    state = visited(30, tmp_path, dynamic_partition_enable="false")
    assert causes(state, "DORIS_JOBS") == ("doris.settings.dynamic_partitions_disabled",)


@pytest.mark.parametrize(("hours", "every_s"), [(0.1, "600"), (2, "600"), (20, "86400")])
def test_a_long_round_is_no_problem(hours: float, every_s: str, tmp_path: Path) -> None:
    outcome = result(visited(hours, tmp_path, dynamic_partition_check_interval_seconds=every_s), "DORIS_JOBS")
    assert (outcome.severity, outcome.causes) == (Severity.OK, ())


@pytest.mark.parametrize(("enabled", "visit"), [("true", "N/A"), ("false", "2020-01-01 00:00:00")])
def test_a_table_that_need_not_be_visited_is_not_late(enabled: str, visit: str, tmp_path: Path) -> None:
    row = {"TableName": "t", "Enable": enabled, "State": "NORMAL", "LastSchedulerTime": visit}
    assert not parse_jobs.partition_jobs("dynamic partition", "d", [row], ZONE, now=visited(0, tmp_path).taken_at)


@pytest.mark.parametrize(("replicas", "least"), [(320, [320]), (600, [40]), (960, []), (0, [])])
def test_tablets_with_one_replica_are_counted(replicas: int, least: list[int], tmp_path: Path) -> None:
    tables = lists.tablets(read(Cluster("3.0", usage={"ReplicaCount": replicas}), tmp_path)).tables
    assert [row["at_least"] for table in tables if table.name == "single_replicas" for row in table.rows] == least


@pytest.mark.parametrize(
    ("replica", "status", "text"),
    [
        ("OK", "ok", "0 unrecoverable"),
        ("DEAD", "warning", "replica: shop.orders"),
        (None, "unknown", "not read: shop.orders"),
    ],
)
def test_the_tablets_of_a_view_are_checked(replica: str | None, status: str, text: str, tmp_path: Path) -> None:
    state = read(Cluster("3.0", views={"orders": replica}), tmp_path)
    checked, listed = result(state, "DORIS_TABLETS_UNHEALTHY"), lists.tablets(state)
    assert (checked.severity.name.lower(), listed.status) == (status, status)
    assert text in checked.summary
    assert text in listed.summary


def test_a_view_without_a_good_replica_is_critical(tmp_path: Path) -> None:
    replicas = [("1", "DEAD"), ("1", "MISSING"), ("2", "DROP"), ("3", "OK"), ("3", "DEAD"), ("4", "OK")]
    view = parse.view("shop.sums", [{"TabletId": tablet, "Status": status} for tablet, status in replicas])
    assert (view.unhealthy, view.lost) == (3, 1)
    outcome = result(replace(read(Cluster("3.0"), tmp_path), views=(view,)), "DORIS_TABLETS_UNHEALTHY")
    assert (outcome.severity, outcome.cause) == (Severity.CRITICAL, "doris.tablets.view")
