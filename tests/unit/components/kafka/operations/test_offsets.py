"""Resetting consumer group offsets: positions, plans and refusals."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest

from bdops.components.kafka.operations.offsets.plan import (
    GroupOffsets,
    Position,
    Reset,
    clamp_to_logs,
    offset_targets,
    offsets_before,
    partitions,
    reset_targets,
    undo_targets,
)
from bdops.components.kafka.state import Group
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.errors import Refused, StateUnknown, UsageError

AT = datetime(2026, 12, 24, 12, tzinfo=UTC)
NOW = GroupOffsets(
    group=Group(name="billing", state="Empty", protocol="consumer"),
    committed={"orders-0": 50, "orders-1": 70, "gone-0": 3},
    topics={"orders": 3, "clicks": 1},
    starts={"orders-0": 10, "orders-1": 10, "orders-2": 10, "clicks-0": 0},
    ends={"orders-0": 100, "orders-1": 100, "orders-2": 100, "clicks-0": 0},
)


def planned(to: str, *topics: str, now: GroupOffsets = NOW) -> dict[str, int]:
    targets = reset_targets("billing", Position.parse(to, AT), partitions(now, "billing", topics), now)
    return {p: o for t in targets for p, o in step_arguments(t, Reset).offsets.items()}


@pytest.mark.parametrize(
    ("to", "offsets"),
    [
        ("earliest", {"orders-0": 10, "orders-1": 10}),
        ("latest", {"orders-0": 100, "orders-1": 100}),
        ("60", {"orders-0": 60, "orders-1": 60}),
        ("70", {"orders-0": 70}),
        ("+10", {"orders-0": 60, "orders-1": 80}),
        ("-60", {"orders-0": 10, "orders-1": 10}),
        ("100", {"orders-0": 100, "orders-1": 100}),
    ],
)
def test_a_position_is_an_offset_inside_the_log_of_each_partition_that_the_group_reads(
    to: str, offsets: dict[str, int]
) -> None:
    assert planned(to) == offsets


def test_a_time_is_the_first_record_since_and_an_unread_leader_skips_nothing() -> None:
    now = replace(NOW, since={"orders-0": 33, "orders-1": 100})
    assert planned("2h", now=now) == {"orders-0": 33, "orders-1": 100}
    with pytest.raises(StateUnknown, match="orders-1"):
        planned("2h", now=replace(now, since={"orders-0": 33}))


def test_topics_and_partitions_may_be_named_that_the_group_has_not_read() -> None:
    assert planned("earliest", "orders:1,2") == {"orders-1": 10, "orders-2": 10}
    assert planned("earliest", "clicks", "orders:0") == {"clicks-0": 0, "orders-0": 10}


@pytest.mark.parametrize(
    ("to", "topic", "expected"),
    [
        ("earliest", "order", "Did you mean orders"),
        ("earliest", "orders:3", "only 0 to 2"),
        ("earliest", "orders:x", "orders:0,2"),
        ("+5", "orders", "cannot shift orders-2"),
        ("soon", "orders", "earliest, latest"),
        ("1798099200000", "orders", "end at 100"),
        ("2027-12-24T08:00", "orders", "in the future"),
    ],
)
def test_an_invalid_position_is_explained(to: str, topic: str, expected: str) -> None:
    with pytest.raises(UsageError) as error:
        planned(to, topic)
    assert expected in f"{error.value.message} {error.value.hint}"


def test_a_group_with_members_is_refused_and_one_without_offsets_is_no_group_to_reset() -> None:
    with pytest.raises(Refused, match="Stable"):
        planned("earliest", now=replace(NOW, group=Group(name="billing", state="Stable")))
    # The coordinator knows, and refuses.
    assert planned("earliest", now=replace(NOW, group=Group(name="billing", state="Unknown")))
    with pytest.raises(UsageError, match="no committed offsets"):
        planned("earliest", now=replace(NOW, group=None, committed={}))


def test_the_plan_counts_what_is_read_again_and_skipped_and_can_be_undone() -> None:
    (target,) = reset_targets("billing", Position.parse("60", AT), ("orders-0", "orders-1", "orders-2"), NOW)
    assert target.note == (
        "3 partitions: reads 10 records again, skips 10 records, 1 partition had no offset. "
        "Offsets: orders-0 50 -> 60, orders-1 70 -> 60, orders-2 none -> 60"
    )
    step = Step(id="1", component="kafka", name=target.name, acts=target.acts, args=target.args)
    assert offsets_before([step]) == {"billing": ({"orders-0": 50, "orders-1": 70}, {"orders": None})}


def test_a_job_of_yesterday_sets_no_offset_whose_record_is_deleted_by_now() -> None:
    """A consumer would fall back to auto.offset.reset, which usually skips all records."""
    old = {"orders-0": 5, "orders-1": 70, "orders-2": 500, "orders-3": 1, "gone-0": 3}
    assert clamp_to_logs(old, NOW.topics, NOW.starts, NOW.ends) == {"orders-0": 10, "orders-1": 70, "orders-2": 100}
    with pytest.raises(StateUnknown, match="orders-1"):
        clamp_to_logs(old, NOW.topics, {"orders-0": 10, "orders-2": 10}, NOW.ends)


def test_offsets_of_deleted_partitions_are_not_mistaken_for_an_unresponsive_leader() -> None:
    fewer = replace(NOW, topics={"orders": 1})
    assert planned("earliest", now=fewer) == {"orders-0": 10}
    with pytest.raises(UsageError, match="deleted"):
        planned("earliest", now=replace(NOW, topics={"clicks": 1}))


def test_the_plan_notes_easily_missed_effects() -> None:
    """A wrong name makes a new group; Flink is no member of its group, and does not read what is committed."""

    def note(group: Group | None) -> str:
        return reset_targets("billing", Position.parse("60", AT), ("orders-0",), replace(NOW, group=group))[0].note

    assert note(NOW.group).endswith("skips 10 records. Offsets: orders-0 50 -> 60")
    assert "does not exist yet" in note(None)
    assert "Flink" in note(Group(name="billing", state="Empty", protocol=""))


def test_an_offset_that_only_some_logs_have_is_the_end_of_the_others() -> None:
    longer = replace(NOW, ends=NOW.ends | {"orders-1": 500})
    assert planned("400", now=longer) == {"orders-0": 100, "orders-1": 400}


def test_an_undo_leaves_alone_what_is_there_already() -> None:
    """The job may have ended before it set an offset, or have been taken back before."""
    (back,) = offset_targets("billing", {"orders-0": 50, "orders-1": 60}, NOW)
    assert step_arguments(back, Reset).offsets == {"orders-1": 60}
    assert back.note == "1 partition: reads 10 records again. Offsets: orders-1 70 -> 60"
    assert offset_targets("billing", {"orders-0": 50}, NOW) == ()


@pytest.mark.parametrize(
    ("then", "id", "offset", "is_recreated"),
    [("a", "b", 5, True), ("a", "a", 500, False), ("", "b", 5, False), ("a", "", 5, False), ("", "", 500, True)],
)
def test_an_undo_leaves_out_only_a_topic_that_was_recreated(
    then: str, id: str, offset: int, is_recreated: bool
) -> None:
    logs: Any = {"starts": {"t-0": 0, "u-0": 0}, "ends": {"t-0": 9, "u-0": 9}}
    now = GroupOffsets(group=None, committed={}, topics={"t": 1, "u": 1}, topic_ids={"t": id}, **logs)
    planned_targets = undo_targets("billing", {"t-0": offset, "u-0": 9}, {"t": then}, now)
    assert {target.name: bool(target.acts) for target in planned_targets} == {"t": not is_recreated, "u": True}
