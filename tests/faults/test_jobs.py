"""Jobs on a real ZooKeeper ensemble, with signals, competing jobs, lost connections and clock skew."""

from __future__ import annotations

import json
import os
import resource
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.jobs.journal import read_journal
from bdops.jobs.lease import Lease, LeaseHeld, LeaseLost
from bdops.lab.lab import Lab
from bdops.plugin.job_marker import LeaseOwner
from bdops.transport.ssh.pool import SshPool
from tests.conftest import Bdops
from tests.support import job_control

pytestmark = pytest.mark.lab("zk")

Eventually = Callable[..., Any]


@pytest.fixture(autouse=True)
def nothing_is_left(lab: Lab, bdops: Bdops) -> Iterator[None]:
    """Assert that the ensemble is healthy, with no open job and no files left on the hosts."""
    yield
    open_jobs = job_control.abort_open(lab, bdops)
    assert not job_control.remains(lab)
    assert not open_jobs


def running(
    lab: Lab, home: Path, eventually: Eventually, *argv: str, until: str = "act_announced"
) -> subprocess.Popen[str]:
    """Start a job, and wait until its journal has an event."""
    known = set(job_control.job_folders(lab))
    process = job_control.started(lab, home, *argv)

    def there() -> bool:
        assert process.poll() is None, process.communicate()
        new = [f for f in job_control.job_folders(lab) if f not in known and (f / "journal.jsonl").exists()]
        return any(e["event"] == until for f in new for e in read_journal(f / "journal.jsonl"))

    eventually(there, 60)
    return process


def finished(process: subprocess.Popen[str]) -> tuple[int, str]:
    _, stderr = process.communicate(timeout=240)
    assert "Traceback" not in stderr
    return process.returncode, stderr


def resume(bdops: Bdops, lab: Lab, before: dict[str, int]) -> None:
    """Resume the only open job; in the end every server has been restarted exactly once."""
    done = bdops("jobs", "resume", timeout_s=300)
    assert done.returncode == 0, done.stderr
    after = job_control.spawns(lab, "zk")
    assert {n: after[n] - before[n] for n in after} == dict.fromkeys(after, 1)


@pytest.mark.thorough  # tests/unit/jobs pauses jobs, and two signals are tried below
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
def test_one_signal_finishes_the_step_and_pauses(
    number: int, lab: Lab, home: Path, bdops: Bdops, eventually: Eventually
) -> None:
    before = job_control.spawns(lab, "zk")
    process = running(lab, home, eventually, "zk", "restart", "--yes")
    process.send_signal(number)
    code, stderr = finished(process)
    assert code == 7, stderr
    assert "bdops jobs resume" in stderr
    assert len(job_control.events_of(lab, "step_done")) == 1
    assert not job_control.remains(lab)
    resume(bdops, lab, before)


@pytest.mark.parametrize(
    ("number", "code"), [(signal.SIGINT, 130), pytest.param(signal.SIGTERM, 143, marks=pytest.mark.thorough)]
)
def test_two_signals_exit_at_once_and_the_action_is_adopted(
    number: int, code: int, lab: Lab, home: Path, bdops: Bdops, eventually: Eventually
) -> None:
    before = job_control.spawns(lab, "zk")
    process = running(lab, home, eventually, "zk", "restart", "--yes")
    process.send_signal(number)
    eventually(lambda: process.poll() is None and job_control.signal_again(process, number), 10)
    envelope, stderr = finished(process)
    assert envelope == code, stderr
    assert "bdops jobs resume" in stderr
    resume(bdops, lab, before)


@pytest.mark.thorough  # tests/lab/test_leases.py has two operators
def test_a_second_operator_sees_who_holds_the_lease(lab: Lab, home: Path, bdops: Bdops, eventually: Eventually) -> None:
    process = running(lab, home, eventually, "zk", "restart", "--yes")
    (job,) = [j for j in bdops("jobs", "list", "-o", "json").json["data"]["jobs"] if j["status"] == "running"]
    # A second operator has a separate state directory, and so sees only the lease on the hosts.
    rival = bdops("zk", "restart", "--yes", BDOPS_STATE_DIR=str(home / "rival"))
    assert rival.returncode == 75, rival.stderr
    assert job["job"] in rival.stderr
    assert f"(pid {process.pid})" in rival.stderr
    assert bdops("jobs", "resume", job["job"]).returncode == 75
    doctor = bdops("doctor", "-o", "json", BDOPS_STATE_DIR=str(home / "rival"))
    assert {"lease"} <= {r["kind"] for r in doctor.json["data"]["remains"]}
    code, stderr = finished(process)
    assert code == 0, stderr


def test_only_an_expired_lease_is_taken_over(lab: Lab) -> None:
    hosts = list({i.host.name: i.host for i in lab.deployment("zk").instances}.values())
    with SshPool(hosts) as pool:
        lease, other = (Lease(pool, "faults", hosts, LeaseOwner(job=j, command="x", by="ops")) for j in ("one", "two"))
        lease.take()
        try:
            with pytest.raises(LeaseHeld, match="job one"):
                other.take()
            lease.check()
            for host in hosts:
                # Simulate an owner that died a minute ago. The first line is the expiry by the host's clock.
                file = Path(host.work_dir) / "faults.lease"
                file.write_text("1\n" + file.read_text().split("\n", 1)[1])
            other.take()
            lease._good_until = 0.0  # as after a stop of a minute
            with pytest.raises(LeaseLost, match="job two"):
                lease.check()
        finally:
            lease.drop()
            other.check()
            other.drop()


@pytest.mark.thorough
def test_the_ssh_connection_is_cut_while_a_server_restarts(
    lab: Lab, home: Path, bdops: Bdops, eventually: Eventually
) -> None:
    before = job_control.spawns(lab, "zk")
    process = running(lab, home, eventually, "zk", "restart", "--yes")
    cut = job_control.sshd_sessions_of(process.pid)
    assert cut
    for pid in cut:
        os.kill(pid, signal.SIGKILL)
    code, stderr = finished(process)
    if code == 7:
        resume(bdops, lab, before)
    else:
        assert code == 0, stderr
        after = job_control.spawns(lab, "zk")
        assert {n: after[n] - before[n] for n in after} == dict.fromkeys(after, 1)


@pytest.mark.thorough  # tests/unit/jobs has it on a made-up system
def test_another_server_that_is_killed_pauses_the_job_and_is_named(
    lab: Lab, home: Path, bdops: Bdops, eventually: Eventually
) -> None:
    before = job_control.spawns(lab, "zk")
    process = running(lab, home, eventually, "zk", "restart", "--yes")
    first = job_control.events_of(lab, "step_started")[0]["instance"]
    victim = next(n for n in ("node3", "node2", "node1") if not first.endswith(n))
    assert bdops("lab", "kill", f"zk/{victim}", "--name", lab.name).returncode == 0
    code, stderr = finished(process)
    assert code == 7, stderr
    assert victim in stderr
    assert len(job_control.events_of(lab, "act_announced")) <= 2, "something more was taken down"
    assert bdops("lab", "up", "zk", "--name", lab.name).returncode == 0
    done = bdops("jobs", "resume", timeout_s=300)
    assert done.returncode == 0, done.stderr
    after = job_control.spawns(lab, "zk")
    assert {n: after[n] - before[n] for n in after} == dict.fromkeys(after, 1)


@pytest.mark.thorough
def test_a_paused_server_is_unknown_and_hence_refused(lab: Lab, bdops: Bdops) -> None:
    before = job_control.spawns(lab, "zk")
    assert bdops("lab", "pause", "zk/node2", "--name", lab.name).returncode == 0
    try:
        done = bdops("zk", "restart", "node1", "--yes", "-o", "json")
        assert done.returncode == 5
        assert done.json["status"] == "refused"
        assert "unknown" in {r["verdict"] for r in done.json["data"]["reasons"]}
        assert bdops("zk", "can-stop", "node1").returncode == 3
    finally:
        assert bdops("lab", "resume", "zk/node2", "--name", lab.name).returncode == 0
    assert job_control.spawns(lab, "zk") == before


def test_a_server_that_does_not_come_back_pauses_the_job_with_its_log(
    lab: Lab, home: Path, bdops: Bdops, tmp_path: Path
) -> None:
    inventory = changed_inventory(lab, tmp_path, lambda zk: zk.update(restart={"verify_timeout_s": 4}))
    config = lab.folder_of("zk", "node3") / "zoo.cfg"
    good = config.read_text()
    config.write_text(good + "\ntickTime=nonsense\n")
    try:
        done = bdops("zk", "restart", "node3", "--yes", "-i", str(inventory))
        assert done.returncode == 7, done.stderr
        assert "not back" in done.stderr
        assert any(
            "nonsense" in line or "Exception" in line for line in job_control.events_of(lab, "log_fetched")[0]["lines"]
        )
    finally:
        config.write_text(good)
    resumed = bdops("jobs", "resume", "-i", str(inventory), timeout_s=120)
    if resumed.returncode == 7:
        resumed = bdops("jobs", "resume", "-i", str(inventory), timeout_s=120)
    assert resumed.returncode == 0, resumed.stderr


def changed_inventory(lab: Lab, folder: Path, change: Callable[[dict[str, Any]], None]) -> Path:
    data = yaml.safe_load(lab.inventory.read_text())
    change(data["clusters"][lab.name]["components"]["zk"])
    path = folder / "inventory.yaml"
    path.write_text(yaml.safe_dump(data))
    return path


@pytest.mark.thorough
def test_an_inventory_that_changed_under_a_paused_job_is_refused_with_the_difference(
    lab: Lab, bdops: Bdops, tmp_path: Path
) -> None:
    paused = bdops("zk", "restart", "--yes", "--stop-after", "1")
    assert paused.returncode == 7, paused.stderr
    changed = changed_inventory(lab, tmp_path, lambda zk: zk.update(client_port=2999))
    refused = bdops("jobs", "resume", "-i", str(changed))
    assert refused.returncode == 5, refused.stderr
    assert "client_port" in refused.stderr or "2999" in refused.stderr
    done = bdops("jobs", "resume")
    assert done.returncode == 0, done.stderr


@pytest.mark.thorough  # a resume is a resume
def test_a_repeated_restart_resumes_the_paused_job(lab: Lab, bdops: Bdops) -> None:
    before = job_control.spawns(lab, "zk")
    for count in (1, 2):
        paused = bdops("zk", "restart", "--yes", "--stop-after", "1")
        assert paused.returncode == 7, paused.stderr
        assert sum(job_control.spawns(lab, "zk").values()) - sum(before.values()) == count
    assert "resumes job" in paused.stderr
    shown = bdops("zk", "restart", "--dry-run", "-o", "json")
    assert len(json.loads(shown.stdout)["data"]["waves"]) == 1, "the one that is left"
    other = bdops("zk", "stop", "node1", "--dry-run")
    assert "paused jobs" in other.stdout, "a new plan tells of it"
    done = bdops("zk", "restart", "--yes")
    assert done.returncode == 0, done.stderr
    after = job_control.spawns(lab, "zk")
    assert {n: after[n] - before[n] for n in after} == dict.fromkeys(after, 1)
    assert bdops("jobs", "abort").returncode == 2, "no job is open"


@pytest.mark.thorough  # tests/unit/jobs/test_journal.py has disks that fail
def test_a_full_disk_stops_the_job_before_the_action(
    lab: Lab, home: Path, bdops: Bdops, eventually: Eventually
) -> None:
    before = job_control.spawns(lab, "zk")
    process = running(lab, home, eventually, "zk", "restart", "--yes")
    journal = job_control.job_folders(lab)[0] / "journal.jsonl"
    # Simulate a full disk: the process cannot write another byte to any file.
    resource.prlimit(process.pid, resource.RLIMIT_FSIZE, (journal.stat().st_size, resource.RLIM_INFINITY))
    code, stderr = finished(process)
    assert code == 7, stderr
    assert "journal cannot be written" in stderr
    assert len(job_control.events_of(lab, "act_announced")) == 1
    resume(bdops, lab, before)


@pytest.mark.thorough
@pytest.mark.parametrize("skew_s", [1, 3600])
def test_an_operators_clock_may_be_wrong(
    skew_s: int, lab: Lab, home: Path, bdops: Bdops, eventually: Eventually
) -> None:
    """An hour of skew is harmless, because leases use the hosts' clocks and restarts are detected by process."""
    before = job_control.spawns(lab, "zk")
    paused = bdops("zk", "restart", "--yes", "--stop-after", "1")
    assert paused.returncode == 7, paused.stderr
    argv = [sys.executable, "-m", "tests.support.skewed", str(skew_s), "jobs", "resume"]
    process = subprocess.Popen(
        argv, cwd=job_control.ROOT, env=job_control.environment(lab, home), stderr=subprocess.PIPE, text=True
    )
    eventually(lambda: len(job_control.events_of(lab, "started")) == 2, 60)
    rival = bdops("zk", "restart", "--yes", BDOPS_STATE_DIR=str(home / "rival"))
    assert rival.returncode == 75, rival.stderr
    code, stderr = finished(process)
    assert code == 0, stderr
    after = job_control.spawns(lab, "zk")
    assert {n: after[n] - before[n] for n in after} == dict.fromkeys(after, 1)


def test_a_window_that_is_too_short_begins_nothing(lab: Lab, bdops: Bdops) -> None:
    before = job_control.spawns(lab, "zk")
    done = bdops("zk", "restart", "--yes", "--within", "1s")
    assert done.returncode == 5, done.stderr
    assert "nothing fits into the window" in done.stderr
    assert job_control.spawns(lab, "zk") == before


def test_only_stale_or_old_instances_are_restarted(lab: Lab, bdops: Bdops) -> None:
    done = bdops("zk", "restart", "--only", "not-restarted-since=365d", "--dry-run", "-o", "json")
    assert done.json["data"]["waves"] == []
    everything = bdops("zk", "restart", "--only", "not-restarted-since=2126-01-01", "--dry-run", "-o", "json")
    assert len(everything.json["data"]["waves"]) == 3
    two = bdops("zk", "restart", "--only", "node[1-2]", "--dry-run", "--detailed-exitcode", "-o", "json")
    assert two.returncode == 6
    assert {r["name"].rpartition("/")[2] for r in two.json["data"]["waves"]} == {"node1", "node2"}


def test_a_dry_run_and_an_unconfirmed_run_change_nothing(lab: Lab, bdops: Bdops) -> None:
    before = job_control.spawns(lab, "zk")
    known = job_control.job_folders(lab)
    assert bdops("zk", "restart", "--dry-run").returncode == 0
    asked = bdops("zk", "restart")
    assert asked.returncode == 2
    assert "--yes" in asked.stderr
    assert job_control.spawns(lab, "zk") == before
    assert job_control.job_folders(lab) == known


def test_stop_start_and_undo(lab: Lab, bdops: Bdops) -> None:
    stopped = bdops("zk", "stop", "node3", "--yes", "--reason", "new disk")
    assert stopped.returncode == 0, stopped.stderr
    assert job_control.pids(lab, "zk")[f"{lab.name}/zk/node3"] is None
    refused = bdops("zk", "restart", "node1", "--yes")
    assert refused.returncode == 5, refused.stderr
    job = (
        job_control.job_folders(lab)[0].name
        if "stop" in job_control.job_folders(lab)[0].name
        else job_control.job_folders(lab)[1].name
    )
    undone = bdops("jobs", "undo", job, "--yes")
    assert undone.returncode == 0, undone.stderr
    assert job_control.pids(lab, "zk")[f"{lab.name}/zk/node3"] is not None


def test_a_secret_is_in_no_plan_journal_output_or_argv(lab: Lab, home: Path, bdops: Bdops) -> None:
    from bdops.components.zk.lab import servers as zk
    from bdops.lab import security

    secret = security.password(lab, zk.SUPER)
    process = job_control.started(lab, home, "zk", "restart", "node1", "--yes", "-vv", "-o", "json")
    seen = set()
    while process.poll() is None:
        for entry in Path("/proc").iterdir():
            if entry.name.isdigit():
                try:
                    seen.add((entry / "cmdline").read_bytes())
                except OSError:
                    continue
        time.sleep(0.02)
    stdout, stderr = process.communicate()
    assert process.returncode == 0, stderr
    texts = [stdout, stderr, *(p.read_text() for p in job_control.job_folders(lab)[0].iterdir() if p.is_file())]
    assert not [t for t in texts if secret in t]
    assert not [c for c in seen if secret.encode() in c]
    assert json.loads(stdout)["data"]["done"] == 1
