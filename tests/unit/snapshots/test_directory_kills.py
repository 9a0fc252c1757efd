"""A process is killed before each of its file system calls in turn, and the next process must finish the work."""

from __future__ import annotations

import errno
import os
import sys
from collections.abc import Callable
from itertools import count
from pathlib import Path

import pytest

from bdops.snapshots.directory import SnapshotDirectory
from tests.support.snapshot_directory import NEW, WHOLE, folder, made, step, written

KILLED = 9
Work = Callable[[SnapshotDirectory], object]


def create(where: SnapshotDirectory) -> None:
    if not where.created("one").done:
        where.create(NEW, lambda asked: written(where, asked))


def abort(where: SnapshotDirectory) -> None:
    if not where.created("one").done:
        where.discard_unfinished("one")


def remove(where: SnapshotDirectory) -> None:
    if not where.removed("one").done:
        where.remove("one")


def remove_on_a_full_disk(where: SnapshotDirectory) -> None:
    def refuse(event: str, args: tuple[int, ...]) -> None:
        if event == "open" and args[2] & os.O_CREAT:
            raise OSError(errno.ENOSPC, "No space left on device")

    sys.addaudithook(refuse)  # Only ever in the child.
    remove(where)


def abort_removal(where: SnapshotDirectory) -> None:
    if abandon := where.deletion(lambda step, context: None).abandon:
        abandon(step())


def is_killed(work: Work, where: SnapshotDirectory, at: int) -> bool:
    """`os._exit` runs no `finally`, as after SIGKILL."""
    if pid := os.fork():
        code = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
        assert code in (0, KILLED)
        return code == KILLED
    calls = count()

    def end(event: str, _: object) -> None:
        if event in ("open", "os.rename", "os.remove") and next(calls) == at:
            os._exit(KILLED)

    try:
        sys.addaudithook(end)
        work(where)
        os._exit(0)
    finally:
        os._exit(1)


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
@pytest.mark.parametrize(
    ("first", "then", "ends"),
    [
        (create, create, [WHOLE]),
        (create, abort, [WHOLE, []]),
        (remove, remove, [[]]),
        (remove, abort_removal, [WHOLE, []]),
        (remove_on_a_full_disk, remove, [[]]),
    ],
)
def test_no_temporary_files_remain_after_a_kill(first: Work, then: Work, ends: list[list[str]], tmp_path: Path) -> None:
    for at in count():
        where = folder(tmp_path / str(at))
        made(where, "other" if first is create else "one")
        where.remove("other")
        if not is_killed(first, where, at):
            break
        then(where)
        assert sorted(file.name for file in where.folder.iterdir()) in ends, at
        assert all(record.good for record in where.records())
    assert at > 5
