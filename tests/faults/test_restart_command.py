"""`restart --run`, `--undo` and `--soak`, and the inventory's hooks, on real servers."""

from __future__ import annotations

import pytest
import yaml

from tests.support import job_control

pytestmark = pytest.mark.lab("zk")


@pytest.fixture(autouse=True)
def nothing_is_left(lab, bdops):
    yield
    job_control.abort_open(lab, bdops)
    assert not job_control.remains(lab)


def logged(path):
    return path.read_text().splitlines()


def test_a_killed_restart_runs_its_command_once_and_is_undone_in_reverse(lab, bdops, home, tmp_path):
    log = tmp_path / "log"
    commands = "--run", f"echo run {{host}} >> {log}", "--undo", f"echo undo {{host}} >> {log}"
    assert job_control.killed(lab, home, "after", 6, "zk", "restart", *commands, "--soak", "2s", "--yes") == -9
    resumed = bdops("jobs", "resume", "--yes")
    assert resumed.returncode == 0, resumed.stderr
    hosts = [line.removeprefix("run ") for line in logged(log)]
    assert sorted(hosts) == ["node1", "node2", "node3"]
    undone = bdops("jobs", "undo", job_control.job_folders(lab)[0].name, "--yes")
    assert undone.returncode == 0, undone.stderr
    assert sorted(logged(log)[3:]) == [f"undo {host}" for host in sorted(hosts)]
    assert logged(log)[3] == f"undo {hosts[-1]}"


def test_a_server_that_does_not_start_is_rolled_back_with_the_cause_of_that_start(lab, bdops):
    config = lab.folder_of("zk", "node1") / "zoo.cfg"
    before = config.read_text()
    commands = (
        "--run",
        f"cp {config} {config}.old; echo tickTime=soon >> {config}",
        "--undo",
        f"mv {config}.old {config}",
    )
    ran = bdops("zk", "restart", "node1", *commands, "--yes")
    assert (ran.returncode, job_control.newest_state(lab).code) == (7, "NOT_BACK"), ran.stderr
    assert "soon" in job_control.newest_state(lab).why
    assert config.read_text() == before
    assert bdops("zk", "can-stop", "node2").returncode == 0


def test_a_server_that_dies_in_the_soak_pauses_the_job(lab, bdops, home, eventually):
    known = set(job_control.job_folders(lab))
    process = job_control.started(lab, home, "zk", "restart", "--soak", "8s", "--yes")
    eventually(lambda: set(job_control.job_folders(lab)) - known and job_control.steps_done(lab), 60)
    canary = job_control.newest_plan(lab).steps[0].instance.rpartition("/")[2]
    bdops("lab", "kill", f"zk/{canary}", "--name", lab.name)
    process.communicate(timeout=120)
    bdops("lab", "start", f"zk/{canary}", "--name", lab.name)
    assert (process.returncode, job_control.newest_state(lab).code) == (7, "SOAK_FAILED")
    assert len(job_control.steps_done(lab)) == 1
    resumed = bdops("jobs", "resume", "--accept-risk", "SOAK_FAILED", "--yes")
    assert resumed.returncode == 0, resumed.stderr


def test_the_abort_of_a_killed_job_calls_after_start(lab, bdops, home, tmp_path):
    log, path = tmp_path / "log", tmp_path / "inventory.yaml"
    inventory = yaml.safe_load(lab.inventory.read_text())
    inventory["clusters"][lab.name]["hooks"] = {
        name: ["sh", "-c", f'echo {name} "$0" >> {log}', "{instance}"] for name in ("before_stop", "after_start")
    }
    path.write_text(yaml.safe_dump(inventory))
    job_control.killed(lab, home, "before", "act_announced", "-i", str(path), "zk", "restart", "node1", "--yes")
    assert bdops("-i", str(path), "jobs", "abort", job_control.job_folders(lab)[0].name, "--yes").returncode == 0
    assert logged(log) == [f"{name} {lab.name}/zk/node1" for name in ("before_stop", "after_start")]


@pytest.mark.parametrize(
    ("options", "code"),
    [
        (("--undo", "true"), 2),
        (("--run", " "), 2),
        (("--run", "yum update && reboot"), 5),
        (("--run", "x --password=abc123"), 5),
    ],
)
def test_a_wrong_command_is_refused_before_a_job_exists(lab, bdops, options, code):
    jobs = job_control.job_folders(lab)
    assert bdops("zk", "restart", *options, "--yes").returncode == code
    assert job_control.job_folders(lab) == jobs
