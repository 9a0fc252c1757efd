"""The display of lag as time, and of group members."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.kafka.client.groups import Member
from bdops.components.kafka.operations.offsets.plan import GroupOffsets
from bdops.components.kafka.state import Group
from bdops.components.kafka.views.lag import (
    LagRate,
    estimate_catch_up,
    group_rate,
    lag_report,
    partition_rate,
    read_per_s,
)
from bdops.components.kafka.views.members import members_report

RUNS = Group(name="g", state="Stable", protocol="consumer")


@pytest.mark.parametrize("phase", range(5))
def test_the_rate_does_not_depend_on_where_the_commits_fall(phase: int) -> None:
    assert read_per_s([(t, (t + phase) // 5 * 500) for t in range(13)]) == 100


def test_commits_that_end_are_not_mistaken_for_a_rate_that_lasts() -> None:
    assert read_per_s([(t, min(t, 3) * 100) for t in range(16)]) == 20


@pytest.mark.parametrize(
    ("lag", "written", "read", "expected"),
    [
        (0, 5, 5, (0, "caught up")),
        (6000, 100, 300, (30, "catches up")),
        (6000, 100, 90, (None, "does not catch up")),
        (300, 100, 98, (0, "keeps up")),
        (300, 100, 102, (0, "keeps up")),
        (6000, 100, 0, (None, "no commit in 15 s")),
        (6000, 100, -50, (None, "went back")),
        (6000, None, None, (None, "not measured")),
    ],
)
def test_the_outlook(lag: int, written: float | None, read: float | None, expected: tuple[float | None, str]) -> None:
    assert estimate_catch_up(LagRate(lag=lag, written_per_s=written, read_per_s=read), RUNS, 15) == expected


def test_what_is_not_known_of_one_partition_is_not_known_of_the_group() -> None:
    known = partition_rate([(0, 5)], [(0, 50)], start=20, age_s=60)
    assert (known.lag, known.behind_s) == (30, 60)
    assert group_rate([known, partition_rate([(0, 5)], [], 0, None)]) == LagRate(lag=None)
    assert group_rate([known, partition_rate([(0, 5)], [(0, 6)], 0, age_s=-3600)]) == LagRate(lag=31)


def test_a_partition_that_stands_still_is_not_hidden_by_the_others() -> None:
    moves = LagRate(lag=9000, behind_s=5, written_per_s=0, read_per_s=100)
    report = lag_report({RUNS: {"t-0": moves, "t-1": replace(moves, read_per_s=0)}}, 15, each_partition=False)
    assert [row["outlook"] for row in report.tables[0].rows] == ["catches up; 1 partition did not move"]


def test_partitions_without_a_member_are_named_unless_a_rebalance_is_under_way() -> None:
    now = GroupOffsets(group=RUNS, committed={"t-0": 3, "old-0": 1}, topics={"t": 3, "old": 1}, ends={"t-0": 10})
    busy, idle = (Member(id=n, client=n, host="h", partitions=p) for n, p in (("a", ("t-0", "t-1")), ("b", ())))
    report = members_report([busy, idle], now)
    assert (report.facts["no member has"], report.summary) == ("old:0 t:2", "2 members, 1 without a partition")
    assert [row["lag"] for row in report.tables[0].rows] == [7, None]
    assert "no member has" not in members_report([replace(busy, partitions=None)], now).facts


def test_a_group_whose_members_have_left_is_stopped() -> None:
    still = LagRate(lag=5, written_per_s=0, read_per_s=0)
    assert estimate_catch_up(still, replace(RUNS, state="Empty"), 15) == (None, "stopped")
