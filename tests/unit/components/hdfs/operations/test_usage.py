"""The age of trash checkpoints, and the throttling of namespace walks."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from bdops.components.hdfs.operations.usage import empty_trash
from bdops.components.hdfs.operations.usage.small_files import count_files, small_files_report
from bdops.components.hdfs.operations.usage.throttle import NO_TIME, PAUSE_FACTOR, ThrottledNameNode
from bdops.components.hdfs.operations.usage.trash import Checkpoint, Trash, checkpoint_time
from bdops.components.hdfs.snapshots.calls import Entry
from bdops.core.step_arguments import step_arguments
from bdops.core.times import java_zone


@pytest.mark.parametrize(
    ("name", "zone", "hour"),
    [
        ("261224100000", "GMT+08:00", 2),
        ("2612241000", "UTC", 10),
        ("261224100000-1", "UTC", 10),
        ("261224100000", "", 22),
    ],
)
def test_a_checkpoint_is_dated_in_the_zone_of_the_namenode(name: str, zone: str, hour: int) -> None:
    assert checkpoint_time(name, java_zone(zone)) == datetime(2026, 12, 24, hour, tzinfo=UTC)


@pytest.mark.parametrize("name", ["Current", "20261224", "261324100000", "261224100000.bak"])
def test_other_names_are_no_checkpoints(name: str) -> None:
    assert checkpoint_time(name, UTC) is None


def test_a_slow_call_causes_a_long_pause_and_the_time_limit_holds(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    clock, rests = [100.0], list[float]()
    monkeypatch.setattr("time.monotonic", lambda: clock[0])
    nobody: Any = None
    gentle = ThrottledNameNode(nobody, until=109, wait=rests.append)
    for _ in range(2):
        gentle.call(lambda _: clock.__setitem__(0, clock[0] + 2))
    assert rests == [0, 2 * PAUSE_FACTOR]
    assert gentle.count("/") == NO_TIME


def test_a_huge_directory_does_not_hide_later_ones() -> None:
    def entry(kind: str) -> Entry:
        return Entry(kind=kind, inode=1, size_bytes=1, modified_ms=0, block_bytes=0, replication=3)

    class TenPages:
        pages = 0

        @property
        def is_over(self) -> bool:
            return self.pages >= 10

        def page(self, folder: str, after: bytes) -> tuple[dict[bytes, Entry], bool]:
            self.pages += 1
            if folder == "/":
                return {b"a": entry("dir"), b"z": entry("dir")}, False
            return {after + b"x": entry("file")}, folder == "/a"

    source: Any = TenPages()
    report = small_files_report(
        count_files(source, "/", depth=1, small_bytes=5, on_progress=print), small_bytes=5, top=5
    )
    assert [(r["path"], r["small"], r["complete"]) for r in report.tables[0].rows] == [
        ("/a", 8, False),
        ("/z", 1, True),
    ]
    assert "time was over" in report.facts


def test_current_is_deleted_later_only_as_the_plan_found_it() -> None:
    seen, path = datetime(2026, 12, 24, tzinfo=UTC), "/user/a/.Trash"
    then = Checkpoint(path=f"{path}/Current", inode=7, names=5, space_bytes=900)

    def planned(heap: Checkpoint) -> empty_trash.EmptyTrashArgs:
        target = empty_trash.target(Trash(user="a", path=path, checkpoints=(heap,)), seen, checkpoint=False)
        return step_arguments(target, empty_trash.EmptyTrashArgs)

    args, uncounted = planned(then), replace(then, names=None, space_bytes=None)
    assert empty_trash.describe_change(args, then) is None
    assert "5 names, and has" in str(empty_trash.describe_change(args, replace(then, names=6)))
    assert empty_trash.describe_change(args, replace(then, space_bytes=901))
    assert empty_trash.describe_change(args, uncounted)
    assert empty_trash.describe_change(planned(uncounted), uncounted)
    assert (
        empty_trash.describe_change(args, None)
        is empty_trash.describe_change(args, replace(then, inode=8, names=6))
        is None
    ), "it stays"
    assert [args.is_late(seen + timedelta(minutes=n)) for n in (5, 61)] == [False, True]
    assert not planned(replace(then, path=f"{path}/261201000000")).is_late(seen + timedelta(days=9))


def test_only_checkpoints_older_than_the_limit_are_due() -> None:
    checkpoints = tuple(
        Checkpoint(path=f"/user/a/.Trash/{name}", inode=1, made_at=checkpoint_time(name, UTC))
        for name in ("261225050000", "261225070000", "Current")
    )
    trash = Trash(user="a", path="/user/a/.Trash", checkpoints=checkpoints)
    due = empty_trash.select_due(trash, datetime(2026, 12, 25, 12, tzinfo=UTC), older_than_s=6 * 3600, current=False)
    assert due.checkpoints == checkpoints[:1]
