"""Prune never deletes the last snapshot that has a directory's files."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from bdops.components.hdfs.lab import web as hdfs_web
from bdops.components.hdfs.lab.faults import active as on_active
from bdops.components.hdfs.snapshots import calls
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.faults import jobs
from tests.faults.retention import Snapshots
from tests.hdfs_trees import read, remove

pytestmark = [pytest.mark.lab("hdfs"), pytest.mark.timeout(900)]

ROOT = "/retention"
FILES = [f"{ROOT}/ledger/part-{n}" for n in range(3)]


@pytest.fixture
def snapshots(lab: Lab, bdops: Bdops) -> Iterator[Snapshots]:
    for path in FILES:
        hdfs_web.write(lab, path, path.encode())
    on_active(lab, lambda n: calls.allow_snapshots(n, ROOT))
    yield Snapshots(lab, bdops, "hdfs", ROOT)
    jobs.abort_open(lab, bdops)
    remove(lab, ROOT, "/.bdops")


def names(lab: Lab) -> set[str]:
    return {snapshot.name for snapshot in on_active(lab, lambda n: calls.snapshots_of(n, ROOT))}


def test_a_wipe_and_renames_cost_no_last_copy(lab: Lab, snapshots: Snapshots) -> None:
    snapshots.create("older", "full")
    for path in FILES:
        hdfs_web.delete(lab, path)
    snapshots.create("empty", "newest")
    snapshots.run("rename", "older", "renamed")
    on_active(lab, lambda n: calls.rename_snapshot(n, ROOT, "empty", "renamed-by-hand"))
    snapshots.prune()
    assert names(lab) == {"full", "newest"}
    assert read(lab, f"{ROOT}/.snapshot/full/ledger/part-0") == FILES[0].encode()

    snapshots.run("release", "full")
    snapshots.prune()
    assert names(lab) == {"newest"}
