"""Prune never deletes the last restorable copy of a subtree."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.components.zk.client.session import session
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.retention import Snapshots

pytestmark = [pytest.mark.lab("zk"), pytest.mark.timeout(900)]

TREE = "/retention"


@pytest.fixture
def snapshots(lab: Lab, bdops: Bdops, tmp_path: Path) -> Iterator[Snapshots]:
    yield Snapshots(lab, bdops, "zk", str(tmp_path / "backups"))
    job_control.abort_open(lab, bdops)
    with session(lab.deployment("zk").instances, timeout_s=30) as client:
        client.delete(TREE, recursive=True)


def test_a_damaged_snapshot_a_wipe_and_a_restore_cost_no_last_copy(lab: Lab, snapshots: Snapshots) -> None:
    folder, instances = Path(snapshots.destination), lab.deployment("zk").instances
    with session(instances, timeout_s=30) as client:
        for number in range(20):
            client.create(f"{TREE}/{number}", b"entry", makepath=True)
    snapshots.create("intact", "damaged")
    (folder / "damaged.zksnap").write_bytes((folder / "damaged.zksnap").read_bytes()[::-1])
    snapshots.fail_restore_test("damaged")
    with session(instances, timeout_s=30) as client:
        for number in range(20):
            client.delete(f"{TREE}/{number}")
    snapshots.create("empty")
    snapshots.prune()
    assert {file.stem for file in folder.glob("*.zksnap")} == {"intact", "empty"}

    snapshots.run("restore", "intact", "--into-place")
    with session(instances, timeout_s=30) as client:
        assert len(client.get_children(TREE)) == 20
    (before,) = (file.stem for file in folder.glob("*-before-*.zksnap"))
    snapshots.create("newest")
    snapshots.prune()
    assert {file.stem for file in folder.glob("*.zksnap")} == {"intact", before, "newest"}


@pytest.mark.thorough
def test_the_snapshot_before_a_subtree_was_emptied_and_refilled_stays(lab: Lab, snapshots: Snapshots) -> None:
    for name in ("original", "refilled"):
        with session(lab.deployment("zk").instances, timeout_s=30) as client:
            client.ensure_path(TREE)
            for number in range(20):
                client.delete(f"{TREE}/{number}", recursive=True)
                client.create(f"{TREE}/{number}", name.encode())
        snapshots.create(name)
    snapshots.prune()
    assert {file.stem for file in Path(snapshots.destination).glob("*.zksnap")} == {"original", "refilled"}
