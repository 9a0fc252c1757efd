"""Which log directories share a disk, and what fits on it."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from bdops.components.kafka.facts.volumes import PendingReplica, group_by_volume, state_volumes, volumes
from bdops.components.kafka.state import KafkaState, LogDir, Partition, Reassignment, Topic
from bdops.placement.packing import packed

T = 1_000_000


@pytest.mark.parametrize(
    ("figures", "disks"),
    [
        # Empty directories of equal size cannot be distinguished, so they count as separate disks.
        ([(4 * T, 4 * T, 0)] * 4, 4),
        # One busy volume, read twice: it cannot be that each of two disks lost what the other one holds.
        ([(4 * T, 2 * T, 900_000), (4 * T, 2 * T - 17, 1_050_000)], 1),
        ([(4 * T, 2 * T, 900_000), (4 * T, 2 * T - 17, 0)], 1),
        ([(4 * T, 2 * T, 900_000), (4 * T, 2 * T, 900_000)], 1),
        # Two disks with as much on them: both together hold more than is used of one.
        ([(4 * T, 2 * T, 1_990_000), (4 * T, 2 * T, 1_990_000)], 2),
        # Nearly empty disks: the one that holds more has less that is free.
        ([(4 * T, 3_800_000 - 10_000, 10_000), (4 * T, 3_800_000 - 100, 0)], 2),
        ([(4 * T, 2 * T, 0), (3 * T, 2 * T, 5)], 2),
        ([(4 * T, 2 * T, 0), (4 * T, 3 * T, 5)], 2),
    ],
)
def test_directories_of_one_volume_count_once(figures: list[tuple[int, int, int]], disks: int) -> None:
    assert len(group_by_volume(dict(enumerate(figures)))) == disks


def test_a_volume_has_the_size_of_one_of_its_directories_and_what_is_guessed_is_marked() -> None:
    def dirs(broker: int, *free: int) -> list[LogDir]:
        return [LogDir(broker=broker, path=f"/{n}", total_bytes=100, usable_bytes=f) for n, f in enumerate(free)]

    disks = volumes([*dirs(1, 40, 40), *dirs(2, 90, 90)], [{"t-0": 20}, {"t-1": 30}, {}, {}], ())
    assert [(v.broker, v.dirs, v.total_bytes, v.usable_bytes, v.guessed) for v in disks] == [
        (1, (0, 1), 100, 40, False),
        (2, (2,), 100, 90, True),
        (2, (3,), 100, 90, True),
    ]
    assert disks[0].room_bytes(0.85) == 25
    assert disks[0].room_bytes(0.5) == 0


def test_what_is_offline_is_no_disk_and_one_size_that_is_unknown_leaves_the_broker_unknown() -> None:
    broken = LogDir(broker=1, path="/x", error="I/O", total_bytes=100, usable_bytes=90)
    fine = LogDir(broker=1, path="/y", total_bytes=100, usable_bytes=50)
    silent = LogDir(broker=2, path="/z")
    assert [v.dirs for v in volumes([broken, fine, silent], [{}, {}, {}], ())] == [(1,)]


def test_copies_under_way_take_the_size_that_they_will_have() -> None:
    """A replica of which a tenth is there, and one that has not begun: both will be as large as their leaders' logs."""
    state = KafkaState(
        cluster="c",
        taken_at=datetime(2026, 12, 1, tzinfo=UTC),
        topics=(
            Topic(
                name="t",
                partitions=(
                    Partition(id=0, leader=1, replicas=(1, 2), isr=(1,)),
                    Partition(id=1, leader=1, replicas=(1, 3, 2), isr=(1, 3)),
                    Partition(id=2, leader=1, replicas=(1, 2), isr=(1, 2)),
                ),
            ),
        ),
        reassignments=(Reassignment(partition="t-1", adding=(2,), removing=(3,)),),
        log_dirs=(
            LogDir(broker=1, path="/d", total_bytes=1000, usable_bytes=500, replicas={"t-0": 100, "t-1": 70, "t-2": 9}),
            LogDir(broker=2, path="/d", total_bytes=1000, usable_bytes=500, replicas={"t-0": 10, "t-2": 1}),
        ),
    )
    assert [v.usable_bytes for v in state_volumes(state)] == [500, 500 - 90 - 70]


def test_a_copy_that_has_not_begun_goes_where_kafka_puts_it() -> None:
    dirs = [LogDir(broker=1, path=f"/{n}", total_bytes=100 + n, usable_bytes=50) for n in range(2)]
    disks = volumes(
        dirs, [{"a-0": 1, "a-1": 1}, {"b-0": 40}], [PendingReplica(partition="c-0", broker=1, size_bytes=30)]
    )
    assert [v.usable_bytes for v in disks] == [50, 20]


def test_replicas_go_where_the_most_room_is_left() -> None:
    assert packed([50, 30], [30, 20, 20, 10, 10]) == [0, 1, 0, 1, -1]
    assert packed([], [0]) == [-1]
