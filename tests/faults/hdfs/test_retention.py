"""Prune never deletes the last snapshot that has a directory's files."""

from __future__ import annotations

import struct
from collections.abc import Iterator
from uuid import UUID

import pytest

from bdops.components.flink.snapshots.presence import require_present
from bdops.components.hdfs.lab import web as hdfs_web
from bdops.components.hdfs.lab.faults import active as on_active
from bdops.components.hdfs.snapshots import calls
from bdops.core.model import Deployment
from bdops.errors import OperationFailed
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.hdfs.trees import read, remove
from tests.support.retention import Snapshots

pytestmark = [pytest.mark.lab("hdfs"), pytest.mark.timeout(900)]

ROOT = "/retention"
LOST = b"the only copy of this file" * 40
FILES = [f"{ROOT}/ledger/part-{n}" for n in range(3)]


@pytest.fixture
def snapshots(lab: Lab, bdops: Bdops) -> Iterator[Snapshots]:
    for path in FILES:
        hdfs_web.write(lab, path, path.encode())
    on_active(lab, lambda n: calls.allow_snapshots(n, ROOT))
    yield Snapshots(lab, bdops, "hdfs", ROOT)
    job_control.abort_open(lab, bdops)
    remove(lab, ROOT, "/.bdops")


def names(lab: Lab) -> set[str]:
    return {snapshot.name for snapshot in on_active(lab, lambda n: calls.list_snapshots(n, ROOT))}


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


def test_the_snapshot_before_a_directory_was_emptied_and_refilled_stays(lab: Lab, snapshots: Snapshots) -> None:
    snapshots.create("original")
    for path in FILES:
        hdfs_web.delete(lab, path)
        hdfs_web.write(lab, path, path.upper().encode())
    snapshots.create("refilled")
    snapshots.prune()
    assert names(lab) == {"original", "refilled"}


@pytest.mark.thorough  # the NameNode reports corrupt blocks for a while after it
def test_a_snapshot_that_fails_its_restore_test_replaces_no_other(lab: Lab, bdops: Bdops, snapshots: Snapshots) -> None:
    snapshots.create("intact")
    hdfs_web.write(lab, f"{ROOT}/later", LOST)
    snapshots.create("damaged")
    for block in lab.folder.rglob("blk_*[0-9]"):
        if block.stat().st_size == len(LOST) and block.read_bytes() == LOST:
            block.write_bytes(LOST[::-1])
    snapshots.fail_restore_test("damaged")
    assert not on_active(lab, lambda n: list(n.listing("/.bdops/drills")))
    assert "the restore test of damaged failed" in bdops("hdfs", "check", "-o", "json", timeout_s=120).stdout
    snapshots.prune()
    assert names(lab) == {"intact", "damaged"}


def test_a_savepoint_in_hdfs_is_confirmed_only_while_it_exists(lab: Lab, snapshots: Snapshots) -> None:
    flink = Deployment(cluster=lab.name, component="flink", instances=(), settings=None)
    name = str(UUID(int=7))
    hdfs_web.write(lab, f"{ROOT}/savepoint-1/_metadata", struct.pack(">bh36sq", 6, 36, name.encode(), 5))
    with pytest.raises(OperationFailed, match="lacks its state file"):
        require_present(f"hdfs://{ROOT}/savepoint-1", flink, [lab.deployment("hdfs")])
    hdfs_web.write(lab, f"{ROOT}/savepoint-1/{name}", b"state")
    require_present(f"hdfs://{ROOT}/savepoint-1", flink, [lab.deployment("hdfs")])
    with pytest.raises(OperationFailed, match="is gone"):
        require_present(f"hdfs://{ROOT}/savepoint-2", flink, [lab.deployment("hdfs")])
