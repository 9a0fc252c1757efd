"""NameNode restarts that lose a decommission, and recovery of a name directory on a replaced disk."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from bdops.checks.pages import check_text
from bdops.components.hdfs.collect.collector import read_state
from bdops.components.hdfs.lab import servers as hdfs
from bdops.components.hdfs.lab.config import USER
from bdops.components.hdfs.lab.faults import active_host, heal_exclude
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.answers import checks_of
from tests.support.hdfs.decommission import await_state, states
from tests.support.hdfs.trees import by_hand

pytestmark = [pytest.mark.lab("hdfs"), pytest.mark.thorough, pytest.mark.timeout(600)]


def standby_host(lab: Lab) -> str:
    active = active_host(lab)
    return next(host for host in hdfs.NAMENODES.values() if host != active)


def restart(lab: Lab, host: str) -> None:
    """Restart a NameNode, and wait until both NameNodes serve. DataNodes may be out of service."""
    lab.stop("namenode", host)
    lab.start("namenode", host)
    lab.wait("both NameNodes to serve", lambda: hdfs.serves(lab), 240)


def restart_to_health(lab: Lab, host: str) -> None:
    restart(lab, host)
    lab.wait("HDFS to be healthy", lambda: not hdfs.unhealthy(lab), 240)


def check(lab: Lab, code: str) -> Any:
    return checks_of(read_state(lab.deployment("hdfs"), timeout_s=60))[code]


def refresh(lab: Lab) -> None:
    for name in hdfs.NAMENODES:
        with hdfs.namenode(lab, name).connection as connection:
            hdfs.NameNode(connection).refresh_nodes()


def test_emptied_exclude_files_are_noticed_before_and_after_a_restart(lab: Lab, bdops: Bdops) -> None:
    files = [hdfs.exclude_file(lab, host) for host in hdfs.NAMENODES.values()]
    standby = standby_host(lab)
    try:
        for file in files:
            file.write_text(f"{lab.host('node4').address}:9866\n")
        refresh(lab)
        await_state(lab, "node4", "decommissioned")
        assert "hdfs.leaving.decommissioned" in check(lab, "HDFS_DATANODE_LEAVING").causes
        for file in files:
            file.write_text("")
        plan = bdops("hdfs", "restart", f"{standby}/namenode", "--dry-run", "--timeout", "60s", timeout_s=120)
        assert "forgets the decommission" in " ".join((plan.stdout + plan.stderr).split())
        restart(lab, standby)
        assert states(lab, "node4") == {"decommissioned", "normal"}
        result = check(lab, "HDFS_DATANODE_LEAVING")
        assert ["but in service on" in finding.detail for finding in result.objects] == [True]
        assert result.causes == ("hdfs.leaving.namenodes_disagree",)
    finally:
        heal_exclude(lab, None)


@contextmanager
def second_name_directory(lab: Lab, host: str) -> Iterator[Any]:
    node = hdfs.node(lab, host)
    site, directory = node.conf_dir / "hdfs-site.xml", node.folder / "name2"
    before, first = site.read_text(), node.name_dir.as_uri()
    directory.mkdir()
    site.write_text(before.replace(f"{first}<", f"{first},{directory.as_uri()}<"))
    try:
        restart_to_health(lab, host)
        yield directory
    finally:
        site.write_text(before)
        restart_to_health(lab, host)
        shutil.rmtree(directory)


def test_the_advice_brings_back_a_directory_on_a_new_disk(lab: Lab, bdops: Bdops) -> None:
    host = standby_host(lab)

    def dfsadmin(*steps: str) -> None:
        for step in steps:
            line = f"hadoop org.apache.hadoop.hdfs.tools.DFSAdmin {step}"
            by_hand(hdfs.program_file(lab, host), line, HADOOP_USER_NAME=USER)

    with second_name_directory(lab, host) as directory:
        assert bdops("hdfs", "failover", "--to", host, "--yes", timeout_s=120).returncode == 0
        shutil.rmtree(directory / "current")
        # Without `current`, the directory fails again at once.
        dfsadmin("-rollEdits", "-restoreFailedStorage true", "-rollEdits")
        assert check(lab, "HDFS_NAME_DIR_FAILED").severity.value == "critical"
        (directory / "current").mkdir()
        dfsadmin(
            *re.findall("`hdfs dfsadmin ([^`]*)`", check_text("HDFS_NAME_DIR_FAILED", {}).remedy.partition("\n")[2])
        )
        assert check(lab, "HDFS_NAME_DIR_FAILED").severity.value == "ok"
        assert (directory / "current" / "VERSION").exists()
        assert list(directory.glob("current/fsimage_*"))
        assert list(directory.glob("current/edits_inprogress_*"))
