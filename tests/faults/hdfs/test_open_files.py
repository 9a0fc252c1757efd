"""Drills and restores on a real HDFS, while a file is open for writing."""

from __future__ import annotations

import socket
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from bdops.components.hdfs.lab import config
from bdops.components.hdfs.lab import web as hdfs_web
from bdops.components.hdfs.lab.faults import active as on_active
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.hdfs.snapshots import FILES, IN_ROOT, ROOT, a_directory, ok, snapshot
from tests.support.hdfs.trees import read
from tests.support.plan_files import UNCHECKED, saved

__all__ = ["a_directory"]

pytestmark = [pytest.mark.lab("hdfs"), pytest.mark.timeout(900)]


@contextmanager
def held_open(lab: Lab, path: str) -> Iterator[None]:
    """Keep a file open with an append whose data never arrives."""
    asked = f"/webhdfs/v1{path}?op=APPEND&user.name={config.USER}&namenoderpcaddress={config.NAMESERVICE}"
    with socket.create_connection((lab.host("node1").address, 9864)) as writer:
        writer.sendall(f"POST {asked} HTTP/1.1\r\nHost: node1\r\nContent-Length: 10\r\n\r\n".encode())
        lab.wait("the file to be open", lambda: on_active(lab, lambda n: n.is_open(path)), 60)
        yield


def test_a_live_file_that_is_open_fails_no_drill_and_is_named_by_a_comparison(lab: Lab, bdops: Bdops) -> None:
    ok(bdops, "create", "--name", "one")
    with held_open(lab, f"{ROOT}/day-0/part-000"):
        done = bdops("hdfs", "snapshot", "drill", "one", "--files", "12", *IN_ROOT, "--yes", timeout_s=240)
        compared = bdops("hdfs", "snapshot", "restore", "one", "--in-place", "--compare", *IN_ROOT)
    assert (done.returncode, "0 differ; 11 also compared" in done.stderr) == (0, True), done.stderr
    assert (compared.returncode, "1 differ: day-0/part-000: open for writing" in compared.stderr) == (1, True)


def test_a_file_that_is_open_is_not_replaced(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    snapshot(lab, "one")
    hdfs_web.write(lab, path := min(FILES), b"bad")
    argv = ("hdfs", "snapshot", "restore", "one", "--in-place", "--overwrite", path.removeprefix(ROOT), *IN_ROOT)
    start = saved(bdops, tmp_path, *argv)
    with held_open(lab, path):
        for alone in ((), ("--path", path.removeprefix(ROOT))):
            refused = bdops(*argv, *alone, "--yes", timeout_s=240)
            assert (refused.returncode, "is open for writing" in refused.stderr) == (5, True), refused.stderr
        late = bdops(*start, *UNCHECKED, timeout_s=240)
        assert (read(lab, path), "is open for writing" in late.stderr) == (b"bad", True), late.stderr


def test_a_restore_reports_files_that_were_open_in_its_snapshot(lab: Lab, bdops: Bdops) -> None:
    with held_open(lab, min(FILES)):
        ok(bdops, "create", "--name", "one")
    planned = bdops("hdfs", "snapshot", "restore", "one", "--to", "/copy/all", *IN_ROOT, "--dry-run")
    assert "1 file was open for writing" in planned.stdout + planned.stderr
