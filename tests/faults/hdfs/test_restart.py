"""Rolling restarts of a real nameservice under client load, with and without faults."""

from __future__ import annotations

import json
import os
import signal
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.hdfs.client.connect import await_heartbeat, nameservice
from bdops.components.hdfs.client.namenode import DataNodeReport, NameNode
from bdops.components.hdfs.lab import servers as hdfs
from bdops.components.hdfs.operations.driver import HdfsDriver
from bdops.lab.lab import Lab
from bdops.transport.ssh.pool import SshPool
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.hdfs.actions import SHUTDOWN, RecordingContext
from tests.support.hdfs.jobs import assert_nothing_is_left, compiled_clients, observed
from tests.support.hdfs.observer import listens

pytestmark = [pytest.mark.lab("hdfs"), pytest.mark.timeout(600)]


@pytest.fixture(scope="module")
def clients(lab: Lab, tmp_path_factory: pytest.TempPathFactory) -> list[str]:
    return compiled_clients(lab, tmp_path_factory.mktemp("observer"))


def active_of(lab: Lab) -> str:
    """The host of the active NameNode."""
    service = hdfs.nameservice(lab)
    try:
        return hdfs.NAMENODES[service.active()]
    finally:
        service.close()


def standby_of(lab: Lab) -> str:
    return next(host for host in hdfs.NAMENODES.values() if host != active_of(lab))


def assert_unnoticed(report: job_control.Observed) -> None:
    """Assert the invariants of every restart, as the clients and the sampler observed them."""
    assert report["violations"] == []
    assert report["most_active"] == 1
    assert report["fewest_namenodes"] >= 1
    assert report["fewest_journalnodes"] >= 2
    assert report["fewest_datanodes"] >= len(hdfs.DATANODES) - 1
    assert report["most_missing"] == 0


def await_healthy(lab: Lab) -> None:
    lab.wait("HDFS to be healthy", lambda: hdfs.unhealthy(lab) is None, 90)


@pytest.mark.parametrize("whole", [False, pytest.param(True, marks=pytest.mark.thorough)])
def test_a_restart_under_load_loses_nothing_and_fails_nobody(
    lab: Lab, bdops: Bdops, clients: list[str], whole: bool
) -> None:
    """Restart the active NameNode's host, which has every role, or all eleven servers."""
    before, active = job_control.spawns(lab, "hdfs"), active_of(lab)
    chosen = hdfs.DATANODES if whole else (active,)
    began = time.monotonic()
    with observed(lab, clients) as report:
        done = bdops("hdfs", "restart", ",".join(chosen), "--yes", "--reason", "the proof", timeout_s=500)
        took_s = time.monotonic() - began
    print(f"hdfs restart: {took_s:.1f} s; {json.dumps(report)}")
    assert done.returncode == 0, done.stderr
    restarted = job_control.restarts(lab, "hdfs", before)
    assert restarted == {name: int(name.partition("/")[0] in chosen) for name in restarted}
    assert sum(restarted.values()) == (11 if whole else 4)
    assert_nothing_is_left(lab)
    assert_unnoticed(report)
    other = next(host for host in hdfs.NAMENODES.values() if host != active)
    assert report["actives"] == [active, other], "one failover, the wanted one"
    assert report["writes"] > 25
    assert report["records"] > 100
    assert report["samples"] > 50


def test_a_datanode_shuts_down_just_after_a_heartbeat(lab: Lab) -> None:
    """A heartbeat during shutdown can report a negative load, which makes all other DataNodes look too busy."""
    deployment, address = lab.deployment("hdfs"), lab.host("node4").address
    step = replace(SHUTDOWN, instance=f"{lab.name}/hdfs/node4/datanode")
    driver = HdfsDriver(deployment, SshPool())
    with nameservice(deployment, timeout_s=20) as client:

        def report() -> DataNodeReport:
            return next(r for r in client.on_active(NameNode.datanode_reports) if r.address == address)

        await_heartbeat(deployment, report().uuid, timeout_s=20)
        heard_before = report().last_contact_ms
        try:
            driver.action(step, "shutdown-upgrade").perform(step, RecordingContext())
            assert report().last_contact_ms > heard_before
        finally:
            lab.stop("datanode", "node4")
            lab.start("datanode", "node4")
    lab.wait("node4 to serve", lambda: listens(f"{address}:9867"), 120)
    await_healthy(lab)


@pytest.mark.thorough
def test_a_busy_writer_on_another_host_outlasts_one_datanode(lab: Lab, bdops: Bdops, clients: list[str]) -> None:
    """Restarting all four fails the writer with "Failed to replace a bad datanode", so that plan has a warning."""
    assert "a writer excludes" in bdops("hdfs", "restart", "@datanode", "--dry-run", "-o", "json").stdout
    with observed(lab, [clients[0], "-Dobserver.remote=true", *clients[1:]]) as report:
        done = bdops("hdfs", "restart", "node3/datanode", "--yes", timeout_s=300)
    assert done.returncode == 0, done.stderr
    assert_unnoticed(report)


@pytest.mark.thorough
def test_a_restart_that_is_killed_half_way_is_resumed_under_load(
    lab: Lab, home: Path, bdops: Bdops, clients: list[str]
) -> None:
    """The job is killed after a DataNode's shutdown request, and before its service is started."""
    before = job_control.spawns(lab, "hdfs")
    with observed(lab, clients) as report:
        with job_control.running(lab, home, "hdfs", "restart", "@datanode", "--yes") as (_, await_event):
            await_event("act_ended", step="0002", act="shutdown-upgrade")
        done = bdops("jobs", "resume", timeout_s=300)
    print(f"hdfs restart, killed and resumed: {json.dumps(report)}")
    assert done.returncode == 0, done.stderr
    assert {n for name, n in job_control.restarts(lab, "hdfs", before).items() if name.endswith("datanode")} == {1}
    assert_nothing_is_left(lab)
    assert_unnoticed(report)


@pytest.mark.thorough  # tests/unit/jobs has it on a made-up system
def test_another_datanode_that_dies_meanwhile_pauses_the_job_and_is_named(lab: Lab, home: Path, bdops: Bdops) -> None:
    before = job_control.spawns(lab, "hdfs")
    with job_control.running(lab, home, "hdfs", "restart", "node1/datanode,node4/datanode", "--yes") as (
        process,
        await_event,
    ):
        await_event("verified", step="0001", act="shutdown-upgrade")
        lab.kill("datanode", "node3")
        _, err = process.communicate(timeout=120)
    assert process.returncode == 7, err
    assert f"{lab.name}/hdfs/node3/datanode" in err
    assert "bdops jobs resume" in err
    started = {name: n for name, n in job_control.restarts(lab, "hdfs", before).items() if n}
    assert started in ({}, {"node1/datanode": 1})
    lab.start("datanode", "node3")
    lab.wait("node3 to serve", lambda: listens(f"{lab.host('node3').address}:9867"), 90)
    done = bdops("jobs", "resume", timeout_s=300)
    assert done.returncode == 0, done.stderr
    after = {name: n for name, n in job_control.restarts(lab, "hdfs", before).items() if n}
    assert after == {"node1/datanode": 1, "node3/datanode": 1, "node4/datanode": 1}
    assert_nothing_is_left(lab)
    await_healthy(lab)


@contextmanager
def paused(lab: Lab, instance: str) -> Iterator[None]:
    """Suspend an instance (`host/process`) with SIGSTOP during the block."""
    pid = job_control.pids(lab, "hdfs")[f"{lab.name}/hdfs/{instance}"]
    assert pid is not None
    os.kill(pid, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(pid, signal.SIGCONT)


@pytest.mark.parametrize(
    ("role", "asked"),
    [
        ("datanode", "node4/datanode"),
        pytest.param("journalnode", "node2/journalnode", marks=pytest.mark.thorough),
        pytest.param("zkfc", "node4/datanode", marks=pytest.mark.thorough),
    ],
)
def test_nothing_stops_while_a_server_hangs(lab: Lab, bdops: Bdops, role: str, asked: str) -> None:
    before = job_control.spawns(lab, "hdfs")
    victim = f"{standby_of(lab) if role == 'zkfc' else 'node3'}/{role}"
    with paused(lab, victim):
        answer = bdops("--timeout", "5", "hdfs", "can-stop", asked, "-o", "json")
        refused = bdops("hdfs", "restart", asked, "--yes", "-o", "json")
    assert answer.returncode == 3
    assert refused.returncode == 5, (refused.stdout, refused.stderr)
    assert "HDFS_SILENT" in json.dumps(refused.json["errors"])
    assert victim in json.dumps(refused.json["errors"])
    assert set(job_control.restarts(lab, "hdfs", before).values()) == {0}
    await_healthy(lab)


@pytest.mark.thorough
def test_the_active_namenode_never_stops_while_the_standby_hangs(lab: Lab, bdops: Bdops) -> None:
    before, standby, active = job_control.spawns(lab, "hdfs"), standby_of(lab), active_of(lab)
    with paused(lab, f"{standby}/namenode"):
        answer = bdops("--timeout", "4", "hdfs", "can-stop", "node4/datanode", "-o", "json")
        refused = bdops("hdfs", "restart", "node4/datanode", "--yes", "-o", "json")
        accepted = bdops("hdfs", "restart", f"{active}/namenode", "--yes", "--accept-risk", "HDFS_SILENT", "-o", "json")
        failover = bdops("hdfs", "failover", "--yes", "-o", "json")
    assert answer.returncode == 3
    for done, rule in ((refused, "HDFS_SILENT"), (accepted, "HDFS_STANDBY"), (failover, "HDFS_STANDBY")):
        assert done.returncode == 5, (done.stdout, done.stderr)
        assert rule in json.dumps(done.json["errors"])
        assert standby in json.dumps(done.json["errors"])
    assert set(job_control.restarts(lab, "hdfs", before).values()) == {0}
    await_healthy(lab)


@pytest.mark.thorough
def test_only_the_servers_whose_configuration_changed_are_stale(lab: Lab, bdops: Bdops) -> None:
    """Only hdfs-site.xml is compared by its values."""
    (hdfs.node(lab, "node4").conf_dir / "core-site.xml").touch()
    planned = bdops("hdfs", "restart", "node3,node4", "--only", "stale", "--dry-run", "-o", "json")
    assert planned.returncode == 0, planned.stderr
    assert "node4/datanode" in planned.stdout
    done = bdops("hdfs", "restart", "node4", "--only", "stale", "--yes")
    assert done.returncode == 0, done.stderr
    assert (
        "node4/datanode" not in bdops("hdfs", "restart", "node4", "--only", "stale", "--dry-run", "-o", "json").stdout
    )


@pytest.mark.parametrize("name", ["hdfs-site.xml", "core-site.xml"])
def test_a_broken_configuration_file_blocks_a_restart(lab: Lab, bdops: Bdops, name: str, tmp_path: Path) -> None:
    path = hdfs.node(lab, "node4").conf_dir / name
    kept, plan = path.rename(path.with_suffix(".kept")), str(tmp_path / "plan.json")
    try:
        unread = bdops("hdfs", "restart", "node4", "--dry-run", "--plan-out", plan, "-o", "json")
        path.write_text("<configuration>a&b=c</configuration>")
        refused = bdops("hdfs", "restart", "node4", "--yes")
        saved = bdops("jobs", "start", plan, "--yes")
    finally:
        kept.rename(path)
    assert "since the plan was made: BROKEN_CONFIG" in saved.stderr
    assert (unread.returncode, f"is not checked: {path} cannot be read" in unread.stdout) == (0, True), unread.stderr
    assert (refused.returncode, "BROKEN_CONFIG" in refused.stderr) == (5, True), refused.stderr


def test_a_failover_there_and_back(lab: Lab, bdops: Bdops) -> None:
    first, second = active_of(lab), standby_of(lab)
    assert bdops("hdfs", "failover", "--dry-run").returncode == 0
    assert active_of(lab) == first
    for host in (second, first):
        done = bdops("hdfs", "failover", "--to", host, "--yes")
        assert done.returncode == 0, done.stderr
        assert active_of(lab) == host
    assert bdops("hdfs", "failover", "--to", first, "--yes").returncode == 0
    assert active_of(lab) == first
    wrong = bdops("hdfs", "failover", "--to", "node4", "--yes", "-o", "json")
    assert wrong.returncode == 2
    assert_nothing_is_left(lab)
