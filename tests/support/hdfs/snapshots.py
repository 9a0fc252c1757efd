"""A snapshottable directory in the lab's HDFS, and helpers for the snapshot commands."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from bdops.components.hdfs.lab import web as hdfs_web
from bdops.components.hdfs.lab.faults import active as on_active
from bdops.components.hdfs.snapshots import calls
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.hdfs.trees import remove, take_snapshot

ROOT, NOTES = "/snapped", "/.bdops"


FILES = {f"{ROOT}/day-{n % 3}/part-{n:03}": bytes([n]) * (1000 + 300_000 * (n % 5)) for n in range(12)}


IN_ROOT = ("--destination", ROOT)


@pytest.fixture(autouse=True)
def a_directory(lab: Lab, bdops: Bdops) -> Iterator[None]:
    """Create a snapshottable directory with files for each test, and remove it afterwards."""
    remove(lab, ROOT, "/copy", NOTES)
    for path, data in FILES.items():
        hdfs_web.write(lab, path, data)
    on_active(lab, lambda n: calls.allow_snapshots(n, ROOT))
    yield
    if job_control.job_folders(lab) and job_control.newest_state(lab).status not in ("done", "aborted"):
        bdops("jobs", "abort", timeout_s=120)
    assert not drills(lab)
    remove(lab, ROOT, "/copy", NOTES)


def snapshot(lab: Lab, name: str) -> None:
    take_snapshot(lab, ROOT, name)


def drills(lab: Lab) -> list[str]:
    """Return the directories that restore tests left behind."""
    return [e.name for e in on_active(lab, lambda n: list(n.listing(f"{NOTES}/drills")))]


def ok(bdops: Bdops, *argv: str, at: tuple[str, ...] = IN_ROOT) -> None:
    done = bdops("hdfs", "snapshot", *argv, *at, "--yes", timeout_s=240)
    assert done.returncode == 0, done.stderr
