"""A rolling upgrade of a real nameservice from 3.3 to 3.5. The tests run in order, on one lab."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml

from bdops.components.hdfs.lab import servers as hdfs
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.cli import Ran
from tests.support.hdfs.jobs import compiled_clients, observed
from tests.support.upgrades import install, outcome, timed_upgrade, upgrade_argv

pytestmark = pytest.mark.lab("hdfs=3.3")

OLD, NEW = "3.3.6", "3.5.0"
UPGRADE = upgrade_argv("hdfs", "3.5", "--undo", install("hdfs", "3.3"))
FINALIZE = ("hdfs", "upgrade", "finalize", "--yes")


@pytest.fixture(scope="module")
def clients(optional_lab: Lab, tmp_path_factory: pytest.TempPathFactory) -> list[str]:
    return compiled_clients(optional_lab, tmp_path_factory.mktemp("observer"))


def succeed(bdops: Bdops, *argv: str) -> Ran:
    done = bdops(*argv, timeout_s=900)
    print(done.stdout, done.stderr)
    assert done.returncode == 0
    return done


def refusal(lab: Lab, bdops: Bdops, *argv: str) -> str:
    """Return the code with which a command is refused, and assert that it restarted nothing."""
    before = job_control.pids(lab, "hdfs")
    done = bdops(*argv, "-o", "json")
    assert (done.returncode, job_control.pids(lab, "hdfs")) == (5, before), done.stdout + done.stderr
    return str(outcome(done)[1])


def status(bdops: Bdops) -> tuple[str, dict[str, set[str]]]:
    """Return the phase, and the versions by role."""
    data = succeed(bdops, "hdfs", "upgrade", "status", "-o", "json").json["data"]
    versions: dict[str, set[str]] = {}
    for row in data["servers"]:
        versions.setdefault(row["server"].rpartition("/")[2], set()).add(row["version"])
    return data["phase"], versions


def standby_and_active(lab: Lab) -> tuple[str, str]:
    service = hdfs.nameservice(lab)
    try:
        active = hdfs.NAMENODES[service.active()]
    finally:
        service.close()
    return next(host for host in hdfs.NAMENODES.values() if host != active), active


def layouts(lab: Lab) -> set[str]:
    files = (hdfs.node(lab, host).name_dir / "current" / "VERSION" for host in hdfs.NAMENODES.values())
    return {line for file in files for line in file.read_text().split() if line.startswith("layoutVersion=")}


def restarted(lab: Lab) -> list[str]:
    events = job_control.events_of(lab, "step_done")
    return [event["instance"].split("/", 2)[2] for event in events if event.get("instance")]


def test_the_preflight_refuses_namenodes_without_a_start_command(
    optional_lab: Lab, optional_bdops: Bdops, tmp_path: Path
) -> None:
    """Without `-rollingUpgrade started`, the new NameNode exits with "old layout version -66"."""
    inventory = yaml.safe_load(optional_lab.inventory.read_text())
    instances = inventory["clusters"][optional_lab.name]["components"]["hdfs"]["instances"]
    del instances["node1/namenode"]["service"]["start_upgraded"]
    (tmp_path / "inventory.yaml").write_text(yaml.safe_dump(inventory))
    code = refusal(optional_lab, optional_bdops, "-i", str(tmp_path / "inventory.yaml"), *UPGRADE)
    assert code == "HDFS_UPGRADE_START_COMMAND"


def test_a_command_that_installs_nothing_pauses_at_the_standby(optional_lab: Lab, optional_bdops: Bdops) -> None:
    before, (standby, _) = job_control.spawns(optional_lab, "hdfs"), standby_and_active(optional_lab)
    done = optional_bdops(*upgrade_argv("hdfs", "3.5", run="true"), timeout_s=600)
    assert outcome(done) == (7, "UPGRADE_NOT_INSTALLED"), done.stderr
    assert [name for name, n in job_control.restarts(optional_lab, "hdfs", before).items() if n] == [
        f"{standby}/namenode"
    ]
    job_control.abort_open(optional_lab, optional_bdops)
    assert refusal(optional_lab, optional_bdops, "hdfs", "restart", "node4", "--yes") == "HDFS_ROLLING_UPGRADE"


def test_a_killed_upgrade_is_resumed_and_then_undone(optional_lab: Lab, optional_bdops: Bdops, home: Path) -> None:
    """The undo takes the DataNodes first. It works because the NameNodes still write the old layout."""
    with job_control.running(optional_lab, home, *UPGRADE, "--soak", "1s", "@namenode,node4") as (_, await_event):
        await_event("verified", act="run")
    succeed(optional_bdops, "jobs", "resume")
    assert status(optional_bdops) == ("mixed", {"namenode": {NEW}, "journalnode": {OLD}, "datanode": {OLD, NEW}})
    assert layouts(optional_lab) == {"layoutVersion=-66"}
    upgraded, job = restarted(optional_lab), job_control.job_folders(optional_lab)[0].name
    assert refusal(optional_lab, optional_bdops, *FINALIZE) == "UPGRADE_INCOMPLETE"

    standby, _ = standby_and_active(optional_lab)
    optional_lab.kill("namenode", standby)
    succeed(optional_bdops, "hdfs", "start", f"{standby}/namenode", "--yes")

    succeed(optional_bdops, "jobs", "undo", job, "--yes")
    assert restarted(optional_lab)[0] == "node4/datanode"
    assert sorted(restarted(optional_lab)) == sorted(upgraded)
    assert status(optional_bdops) == ("not finalized", {"namenode": {OLD}, "journalnode": {OLD}, "datanode": {OLD}})
    succeed(optional_bdops, *FINALIZE)


def test_an_upgrade_under_load_loses_no_write(optional_lab: Lab, optional_bdops: Bdops, clients: list[str]) -> None:
    before, (standby, active) = job_control.spawns(optional_lab, "hdfs"), standby_and_active(optional_lab)
    with observed(optional_lab, clients) as report:
        timed_upgrade(optional_lab, optional_bdops, UPGRADE)
        order, job = restarted(optional_lab), job_control.job_folders(optional_lab)[0].name
        assert status(optional_bdops)[0] == "not finalized"
        succeed(optional_bdops, *FINALIZE)
    print(json.dumps({**report, "violations": report["violations"][:3]}))
    assert order[:4] == [f"{host}/{role}" for host in (standby, active) for role in ("namenode", "zkfc")]
    restarts = job_control.restarts(optional_lab, "hdfs", before)
    assert restarts == {name: int(not name.endswith("journalnode")) for name in restarts}
    assert (report["violations"], report["actives"], report["most_missing"]) == ([], [active, standby], 0)
    assert report["writes"] > 25
    assert status(optional_bdops) == (
        "no upgrade in progress",
        {"namenode": {NEW}, "journalnode": {OLD}, "datanode": {NEW}},
    )
    optional_lab.wait("the new layout", lambda: layouts(optional_lab) == {"layoutVersion=-67"}, 30)
    assert refusal(optional_lab, optional_bdops, "jobs", "undo", job, "--yes") == "UPGRADE_NO_ROLLBACK"


def test_journalnodes_are_upgraded_when_they_are_selected(optional_lab: Lab, optional_bdops: Bdops) -> None:
    succeed(optional_bdops, *upgrade_argv("hdfs", "3.5", "--no-snapshot", "@journalnode"))
    phase, versions = status(optional_bdops)
    assert (phase, versions["journalnode"]) == ("no upgrade in progress", {NEW})
    optional_lab.wait("HDFS to be healthy", lambda: hdfs.unhealthy(optional_lab) is None, 90)
