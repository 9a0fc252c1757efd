"""Decommissioning on a real cluster: refusal, completion, interruption and undo."""

from __future__ import annotations

import json
import signal
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.hdfs.client.servers import DataNodeServer
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.collect.collector import read_state
from bdops.components.hdfs.lab import servers as hdfs
from bdops.components.hdfs.lab.faults import active, active_host, heal_exclude
from bdops.components.hdfs.operations.decommission import steps
from bdops.components.hdfs.operations.decommission.hosts_files import COMBINED_CLASS, PROVIDER
from bdops.components.hdfs.operations.rebalance.bandwidth import Bandwidth
from bdops.lab.lab import Lab
from bdops.plugin.driver import Override
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.server_files import xml
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.hdfs import trees
from tests.support.hdfs.decommission import await_state, states
from tests.support.hdfs.open_files import being_written, holder

pytestmark = [pytest.mark.lab("hdfs"), pytest.mark.timeout(600)]
OTHERS = "somebody-elses-host\n"
LESS = ("--accept-risk", "HDFS_LEAVE_COPIES")
"""The lab has files with a copy on each DataNode."""


@pytest.fixture
def files(lab: Lab) -> Iterator[list[Path]]:
    """Return both NameNodes' exclude files, each with an unrelated entry."""
    paths = [hdfs.exclude_file(lab, host) for host in hdfs.NAMENODES.values()]
    for file in paths:
        file.write_text(OTHERS)
    yield paths
    heal_exclude(lab, None)


@pytest.fixture
def settled(lab: Lab, eventually: Callable[..., Any]) -> None:
    """Wait until there are no excess replicas.

    After a failover, HDFS keeps them until each DataNode sends a full block report. Excess erasure-coded units leave no
    target for another unit.
    """

    def rest() -> bool:
        host = active_host(lab)
        instance = next(i for i in lab.deployment("hdfs").instances if i.host.name == host and "namenode" in i.roles)
        with connections.web(instance, timeout_s=20) as http:
            bean, _ = http.bean(parse.NAMESYSTEM)
        return not bean["ExcessBlocks"] and not bean["PostponedMisreplicatedBlocks"]

    for host in hdfs.DATANODES:
        with hdfs.connection(lab, host, 9867) as connection:
            DataNodeServer(connection).trigger_block_report()
    eventually(rest, 60)


def texts(files: list[Path]) -> set[str]:
    return {file.read_text() for file in files}


def test_decommission_and_recommission(lab: Lab, bdops: Bdops, files: list[Path]) -> None:
    refused = bdops("hdfs", "decommission", "node4", "--yes")
    assert refused.returncode == 5, refused.stderr
    assert "HDFS_LEAVE_COPIES" in refused.stderr
    assert "hdfs dfs -setrep 3" in refused.stderr
    assert texts(files) == {OTHERS}

    done = bdops("hdfs", "decommission", "node4", "--yes", *LESS)
    assert done.returncode == 0, done.stderr
    await_state(lab, "node4", "decommissioned")
    assert texts(files) == {f"{OTHERS}{lab.host('node4').address}:9866\n"}

    back = bdops("hdfs", "recommission", "node4", "--yes")
    assert back.returncode == 0, back.stderr
    await_state(lab, "node4", "normal")
    assert texts(files) == {OTHERS}


def test_maintenance_needs_the_json_file(bdops: Bdops) -> None:
    refused = bdops("hdfs", "maintenance", "node4", "--for", "1h", "--yes")
    assert refused.returncode == 5, refused.stderr
    assert "CombinedHostFileManager" in refused.stderr


@pytest.fixture
def combined(lab: Lab, bdops: Bdops) -> Iterator[list[Path]]:
    """The JSON hosts files of both NameNodes, which have been restarted with them."""
    folders = [hdfs.node(lab, host).conf_dir for host in hdfs.NAMENODES.values()]
    files, sites = [f / "hosts.json" for f in folders], {f / "hdfs-site.xml": "" for f in folders}
    for file, site in zip(files, sites, strict=True):
        file.write_text("[]")
        sites[site] = site.read_text()
        more = xml({PROVIDER: COMBINED_CLASS, "dfs.hosts": str(file)}).partition("<configuration>")[2]
        site.write_text(sites[site].replace("</configuration>\n", more))
    assert bdops("hdfs", "restart", "@namenode", "--yes", timeout_s=300).returncode == 0
    yield files
    for site, text in sites.items():
        site.write_text(text)
    assert bdops("hdfs", "restart", "@namenode", "--yes", timeout_s=300).returncode == 0


@pytest.mark.thorough  # two restarts of the NameNodes
def test_maintenance_with_the_json_hosts_file(lab: Lab, bdops: Bdops, combined: list[Path]) -> None:
    def done(wanted: str, *argv: str) -> list[dict[str, Any]]:
        ran = bdops("hdfs", *argv, "--yes")
        assert ran.returncode == 0, ran.stderr
        first, second = (json.loads(file.read_text()) for file in combined)
        assert len(first) == len(second)
        await_state(lab, "node4", wanted)
        return first  # type: ignore[no-any-return]

    (entry,) = done("in_maintenance", "maintenance", "node4", "--for", "1h")
    assert entry["adminState"] == "IN_MAINTENANCE"
    assert bdops("hdfs", "can-stop", "node4/datanode").returncode == 0
    checked = bdops("hdfs", "check", "-o", "json", "--timeout", "60s")
    assert "maintenance ends in " in checked.stdout, checked.stdout
    (later,) = done("in_maintenance", "maintenance", "node4", "--for", "2h")
    assert later["maintenanceExpireTimeInMS"] - entry["maintenanceExpireTimeInMS"] >= 3600_000
    assert done("normal", "recommission", "node4") == []
    (entry,) = done("decommissioned", "decommission", "node4", *LESS)
    assert entry["adminState"] == "DECOMMISSIONED"
    assert done("normal", "recommission", "node4") == []


@pytest.mark.thorough
def test_a_writer_may_close_its_file_first(
    lab: Lab, home: Path, settled: None, files: list[Path], eventually: Callable[..., Any]
) -> None:
    """HDFS would call the DataNode decommissioned, and the writer could not close the file."""
    path = "/open-on-a-leaving-datanode"
    try:
        with ExitStack() as stack:
            with being_written(lab, path):
                host = eventually(lambda: holder(lab, path), 60)
                leaving = job_control.running(lab, home, "hdfs", "decommission", host, "--yes", *LESS)
                job, await_event = stack.enter_context(leaving)
                await_event("step_started")
                time.sleep(3)
                assert not job_control.events_of(lab, "gate_passed")
            _, err = job.communicate(timeout=120)
            assert job.returncode == 0, err
            assert "HDFS_LEAVE_WRITTEN" in err
        eventually(lambda: holder(lab, path, but=host), 60)
    finally:
        trees.remove(lab, path)


@pytest.mark.thorough  # tests/unit/jobs kills jobs at every event
def test_a_killed_job_resumes_and_a_pause_removes_its_entries(
    lab: Lab, bdops: Bdops, home: Path, settled: None, files: list[Path], eventually: Callable[..., Any]
) -> None:
    with job_control.running(lab, home, "hdfs", "decommission", "node4", "--yes", *LESS) as (job, await_event):
        await_event("borrowed", key="hosts entries")
        job.send_signal(signal.SIGKILL)
        job.wait()
    again = job_control.started(lab, home, "jobs", "resume")
    eventually(lambda: job_control.newest_state(lab).runs == 2 and states(lab, "node4") != {"normal"}, 60)
    again.send_signal(signal.SIGINT)
    eventually(lambda: job_control.signal_again(again, signal.SIGINT), 30)
    again.wait(60)
    assert texts(files) == {OTHERS}
    await_state(lab, "node4", "normal")
    done = bdops("jobs", "resume")
    assert done.returncode == 0, done.stderr
    await_state(lab, "node4", "decommissioned")
    undone = bdops("jobs", "undo", job_control.job_folders(lab)[0].name, "--yes")
    assert undone.returncode == 0, undone.stderr
    assert texts(files) == {OTHERS}


@pytest.mark.thorough
def test_an_undo_does_not_end_the_decommission_of_another_job(lab: Lab, bdops: Bdops, files: list[Path]) -> None:
    first, second = (
        bdops("hdfs", "decommission", "node4", "--yes", *LESS, "-o", "json").json["data"]["job"] for _ in range(2)
    )
    undone = bdops("jobs", "undo", second, "--yes")
    assert (undone.returncode, "not undone" in undone.stderr) == (5, True), undone.stderr

    state = read_state(lab.deployment("hdfs"), timeout_s=30)
    (rest,) = steps.targets(
        state, [e.name for e in state.expected_of("datanode") if e.host == "node4"], steps.MAINTENANCE, 60
    )
    earlier: Any = replace(rest, args={**rest.args, "already": []})
    assert [target.acts for target in steps.undo_targets(state, [earlier])] == [()]

    assert bdops("jobs", "undo", first, "--yes").returncode == 0
    await_state(lab, "node4", "normal")


def test_a_bandwidth_that_was_set_by_hand_outlasts_the_job(lab: Lab) -> None:
    bandwidth = Bandwidth(lab.deployment("hdfs"))
    usual = bandwidth.now()
    override = Override(component="hdfs", object="datanodes", key="", previous=str(usual[0]), value="5000")
    active(lab, lambda n: n.set_balancer_bandwidth(7000))
    lab.wait("the new bandwidth", lambda: bandwidth.now() == (7000, True), 60)
    assert "stays" in str(bandwidth.restore(override))
    assert bandwidth.restore(replace(override, value="7000")) is None
    lab.wait("the usual bandwidth", lambda: bandwidth.now() == usual, 60)
