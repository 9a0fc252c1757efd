"""A host with a NodeManager and a DataNode: its drain, and its maintenance. The lab needs HDFS too."""

from __future__ import annotations

import os
import signal
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.components.yarn.lab import applications, servers
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.discovery import roles_found
from tests.support.yarn import lab as kit

pytestmark = pytest.mark.lab("yarn", "hdfs")


@pytest.fixture
def both(optional_lab: Lab, optional_bdops: Bdops) -> Iterator[Lab]:
    yield optional_lab
    job_control.abort_open(optional_lab, optional_bdops)


@pytest.fixture
def unlisted_process(tmp_path: Path) -> Iterator[int]:
    """The pid of a shell that looks like the Java process of another system."""
    (java := tmp_path / "java").symlink_to("/bin/sh")
    process = subprocess.Popen([java, "-c", "sleep 1800; :", "org.example.HRegionServer"], start_new_session=True)
    yield process.pid
    os.killpg(process.pid, signal.SIGKILL)
    process.wait()


def test_maintain_drains_the_nodemanager_before_the_datanode_stops_and_warns_of_an_unlisted_process(
    both: Lab, optional_bdops: Bdops, unlisted_process: int, home: Path, tmp_path: Path, eventually
) -> None:
    lab, bdops, proof = both, optional_bdops, tmp_path / "proof"
    applications.load(lab, 1, print)
    containers = eventually(lambda: len(running := kit.containers(lab)) == 15 and running, 60)
    node = max(containers).partition("/")[0]
    before = {role: lab.pid(role, node) for role in ("nodemanager", "datanode")}
    assert None not in before.values()
    script = "".join(f"test ! -e /proc/{pid} && " for pid in before.values()) + f"touch {proof}"
    with job_control.running(lab, home, "host", "maintain", node, "--yes", "--", "sh", "-c", script) as (
        process,
        await_event,
    ):
        await_event("act_announced", act="drain")
        eventually(lambda: kit.node_states(bdops)[node] == "draining", 60)
        assert (lab.pid("datanode", node), kit.containers(lab)) == (before["datanode"], containers)
        applications.kill(lab, "")
        _, stderr = process.communicate(timeout=kit.JOB_S)
        assert process.returncode == 0, stderr
    assert proof.exists()
    plan = job_control.newest_plan(lab)
    actions = [(s.role, action) for s in plan.steps for action in s.acts if (s.instance or "").endswith(tuple(before))]
    assert [action for action in actions if action[1] == "stop"] == [("nodemanager", "stop"), ("datanode", "stop")], (
        actions
    )
    assert actions[-1][0] == "nodemanager", actions
    (warning,) = (line for line in plan.consequences if "that the inventory does not know" in line)
    assert "HRegionServer" in warning
    assert not any(known in warning for known in ("NodeManager", "DataNode", "NameNode", "QuorumPeerMain")), warning
    assert all(lab.pid(role, node) not in (None, pid) for role, pid in before.items())
    assert (kit.excluded(lab), servers.unhealthy(lab), job_control.remains(lab)) == (["", ""], None, [])


def test_drain_stops_the_nodemanager_alone_and_undrain_brings_it_back(both: Lab, optional_bdops: Bdops) -> None:
    lab, bdops = both, optional_bdops
    applications.kill(lab, "")
    storage = job_control.pids(lab, "hdfs")
    try:
        kit.done(bdops, "host", "drain", "node4")
        assert (lab.pid("nodemanager", "node4"), kit.excluded(lab)) == (None, ["node4.lab.test\n"] * 2)
        assert kit.node_states(bdops)["node4"] == "drained"
    finally:
        job_control.abort_open(lab, bdops)
        kit.done(bdops, "host", "undrain", "node4")
    assert (kit.excluded(lab), set(kit.node_states(bdops).values())) == (["", ""], {"running"})
    assert (job_control.pids(lab, "hdfs"), servers.unhealthy(lab), job_control.remains(lab)) == (storage, None, [])


def test_init_discovers_all_servers_from_one(optional_lab: Lab, optional_bdops: Bdops, tmp_path: Path) -> None:
    # Use the active one, because a standby redirects to a name that DNS cannot resolve.
    first = kit.active(optional_lab).host.address
    assert roles_found(optional_bdops, "yarn", first, tmp_path) == {"resourcemanager": 2, "nodemanager": 4}
