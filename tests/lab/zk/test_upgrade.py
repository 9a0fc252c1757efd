"""ZooKeeper 3.8 to 3.9 on a lab of its own. The tests run in order."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.components.zk.lab import servers as zk
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.cli import ran
from tests.support.upgrades import install, outcome, preflight_problems, timed_upgrade, upgrade_argv, upgrade_status

pytestmark = pytest.mark.lab("zk=3.8")

UNDO = ("--undo", install("zk", "3.8"))


@pytest.fixture(autouse=True)
def no_job_stays_open(optional_lab: Lab, optional_bdops: Bdops) -> Iterator[None]:
    yield
    job_control.abort_open(optional_lab, optional_bdops)


def return_to_old_version(lab: Lab, bdops: Bdops) -> None:
    if upgrade_status(bdops, "zk")[0] != {"3.8"}:
        done = bdops("jobs", "undo", job_control.job_folders(lab)[0].name, "--yes")
        assert done.returncode == 0, done.stderr
    assert upgrade_status(bdops, "zk")[0] == {"3.8"}


def test_a_wrong_version_is_refused_before_anything_stops(optional_lab: Lab, optional_bdops: Bdops) -> None:
    pids = job_control.pids(optional_lab, "zk")
    for to, code in (("3.99", "UPGRADE_UNKNOWN_VERSION"), ("3.7", "UPGRADE_DOWNGRADE")):
        assert outcome(optional_bdops(*upgrade_argv("zk", to))) == (5, code)
        assert optional_bdops("zk", "upgrade", "check", "--to", to).returncode == 2
    assert job_control.pids(optional_lab, "zk") == pids


@pytest.mark.parametrize(("more", "restarts"), [((), 1), (UNDO, 2)], ids=["plain", "rolled-back"])
def test_a_command_that_installs_nothing_pauses_at_the_first_server(
    optional_lab: Lab, optional_bdops: Bdops, more: tuple[str, ...], restarts: int
) -> None:
    starts = job_control.spawns(optional_lab, "zk")
    done = optional_bdops(*upgrade_argv("zk", "3.9", "--no-snapshot", *more, run="true"))
    assert outcome(done) == (7, "UPGRADE_NOT_INSTALLED")
    assert sorted(job_control.restarts(optional_lab, "zk", starts).values()) == [0, 0, restarts]


def test_one_command_upgrades_the_ensemble_under_load(optional_lab: Lab, optional_bdops: Bdops) -> None:
    lab, bdops = optional_lab, optional_bdops
    assert preflight_problems(bdops, "zk", "3.9") == {}
    starts = job_control.spawns(lab, "zk")
    hosts = ",".join(f"{lab.host(host).address}:{zk.CLIENT_PORT}" for host in zk.HOSTS)
    with job_control.observing("zk", hosts, timeout_s=90) as report:
        timed_upgrade(lab, bdops, upgrade_argv("zk", "3.9", *UNDO, soak="1s"))
    print(report)
    assert report["violations"] == []
    assert report["writes"] > 0
    assert job_control.restarts(lab, "zk", starts) == dict.fromkeys(zk.HOSTS, 1)
    assert upgrade_status(bdops, "zk")[0] == {"3.9"}

    snapshot = job_control.newest_plan(lab).steps[1].name
    listed = bdops("zk", "snapshot", "list", "-o", "json").json["data"]["snapshots"]
    assert next(row for row in listed if row["snapshot"] == snapshot)["hold"]

    again = bdops(*upgrade_argv("zk", "3.9", "--dry-run", "--detailed-exitcode"))
    assert (again.returncode, again.json["data"]["waves"]) == (0, [])


@pytest.mark.parametrize("when", ["before", "after"] if job_control.EVERY else ["before"])
def test_a_job_that_is_killed_at_every_event_runs_the_command_once_on_each_host(
    optional_lab: Lab, optional_bdops: Bdops, home: Path, tmp_path: Path, when: str
) -> None:
    lab, log = optional_lab, tmp_path / "commands"
    return_to_old_version(lab, optional_bdops)
    argv = upgrade_argv("zk", "3.9", *UNDO, run=f"echo {{host}} >>{log} && {install('zk', '3.9')}")
    job_control.killed(lab, home, when, "new", *argv)
    job, kills = job_control.job_folders(lab)[0].name, 1
    while job_control.newest_state(lab).status != "done":
        env = job_control.environment(lab, home)
        done = ran(when, "new", "jobs", "resume", job, "--yes", env=env, timeout_s=300, module="tests.support.killer")
        assert done.returncode in (-9, 0), done.stderr
        kills += done.returncode == -9
    print(f"{kills} kills")
    assert kills >= 10 * len(zk.HOSTS)
    assert Counter(log.read_text().split()) == dict.fromkeys(zk.HOSTS, 1)
    assert upgrade_status(optional_bdops, "zk")[0] == {"3.9"}
