"""`host maintain` waits for a reboot. The host is a real sshd whose `cat` reads the boot ID from a file of the test."""

from __future__ import annotations

import shutil
from dataclasses import replace

import pytest

from bdops.components.host.operations import reboot
from bdops.components.host.operations.driver import HostDriver
from bdops.components.host.operations.risks import NOT_REBOOTED
from bdops.core.command_risks import requests_reboot, require_no_secret
from bdops.core.loss import SECRET_IN_PLAN
from bdops.core.model import Cluster
from bdops.errors import ExitCode, Refused
from bdops.jobs.executor import Limits, execute
from bdops.jobs.journal import Journal
from bdops.jobs.planning import Options, Part, make_plan
from bdops.jobs.run import Context
from bdops.transport.ssh.pool import SshPool
from tests.support.job_simulation import World, run_of
from tests.support.sshd import own_address, running_sshd


def script(path, text):
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)
    return str(path)


@pytest.fixture
def maintain(tmp_path, eventually, monkeypatch):
    """Returns a function that plans a command once, and runs or resumes its job."""
    monkeypatch.setattr(reboot, "POLL_S", 0.1)
    (tmp_path / "boot_id").write_text("first\n")
    (tmp_path / "bin").mkdir()
    for name in ("systemctl", "runlevel", "reboot", "shutdown"):
        script(tmp_path / "bin" / name, "exit 1")
    cat = shutil.which("cat")
    script(tmp_path / "bin" / "cat", f'case $1 in */boot_id) exec {cat} {tmp_path}/boot_id;; esac; exec {cat} "$@"')
    path = f"SetEnv PATH={tmp_path}/bin:/usr/bin:/bin"
    with running_sshd(tmp_path, own_address(62), eventually, path) as host, SshPool() as pool:
        host = replace(host, work_dir=str(tmp_path / "work"))
        driver = HostDriver(Cluster(name="sim", hosts=(host,), deployments=()), pool)
        plans = []

        def run(*argv, accepted=()):
            target = driver.command("node1", argv)
            part = Part(component="host", driver=driver, instances=(), names=(), targets=lambda *_: [target])
            plans.append(make_plan("host maintain node1", "sim", [part], pool, Options()).plan)
            journal = Journal(tmp_path / "journal.jsonl")
            job = run_of(World([]), replace(plans[0], accepted=accepted), journal)
            try:
                return execute(replace(job, drivers={"host": driver}), Limits(), {})
            finally:
                journal.close()

        yield run


def test_the_job_goes_on_only_after_a_late_reboot(maintain, tmp_path):
    late = f"setsid -f sh -c 'sleep 3; echo second >{tmp_path}/boot_id' >/dev/null 2>&1"
    outcome = maintain(script(tmp_path / "reboot", late))
    assert (outcome.exit_code, (tmp_path / "boot_id").read_text()) == (ExitCode.OK, "second\n")


@pytest.mark.parametrize("words", [("{}",), ("sh", "{}"), ("sh", "-c", "true && {};")], ids=" ".join)
def test_a_reboot_inside_a_script_is_awaited_without_systemd(maintain, tmp_path, monkeypatch, words):
    def go_down_while_the_job_waits(self, what):
        (tmp_path / "boot_id").write_text("second\n")

    monkeypatch.setattr(Context, "waiting", go_down_while_the_job_waits)
    patch = script(tmp_path / "patch.sh", script(tmp_path / "bin" / "reboot", "true"))
    outcome = maintain(*(word.format(patch) for word in words))
    assert (outcome.exit_code, (tmp_path / "boot_id").read_text()) == (ExitCode.OK, "second\n")


def test_a_script_whose_reboot_is_not_due_ends_the_job_after_the_wait(maintain, tmp_path, monkeypatch):
    monkeypatch.setattr(reboot, "SCRIPT_REBOOT_S", 0.2)
    patch = script(tmp_path / "patch.sh", f"if false; then {tmp_path}/bin/reboot; fi")
    assert maintain(patch).exit_code is ExitCode.OK


def test_a_shutdown_that_only_the_runlevel_shows_pauses_the_job(maintain, tmp_path, monkeypatch):
    monkeypatch.setattr(reboot, "REBOOT_TIMEOUT_S", 0.2)
    script(tmp_path / "bin" / "runlevel", "echo 3 6")
    assert maintain("true").exit_code is ExitCode.PAUSED


def test_the_job_pauses_without_a_reboot_and_a_resume_does_not_repeat_the_command(maintain, tmp_path, monkeypatch):
    monkeypatch.setattr(reboot, "REBOOT_TIMEOUT_S", 0.5)
    command = script(tmp_path / "reboot", f"echo ran >>{tmp_path}/runs")
    outcome = maintain(command)
    assert (outcome.exit_code, outcome.error.code) == (ExitCode.PAUSED, NOT_REBOOTED)
    assert maintain(command, accepted=(NOT_REBOOTED,)).exit_code is ExitCode.OK
    assert len((tmp_path / "runs").read_text().splitlines()) == 1


@pytest.mark.parametrize(
    ("line", "reboots"),
    [
        ("reboot", True),
        ("sudo /sbin/shutdown -r +1", True),
        ("apt-get -y upgrade && systemctl reboot", True),
        ("/opt/ops/patch-and-reboot.sh", True),
        ("test -f /var/run/reboot-required", False),
        ("/opt/reboot-tools/report --no-reboot", False),
        ("/opt/kafka/bin/controlled-shutdown", False),
    ],
)
def test_which_command_lines_name_a_reboot(line, reboots):
    assert requests_reboot(line.split()) is reboots


def test_a_command_with_a_password_is_not_written_to_a_plan():
    argv = ["mysqladmin", "--password", "canary-1", "flush-logs"]
    with pytest.raises(Refused):
        require_no_secret(argv, ())
    require_no_secret(argv, (SECRET_IN_PLAN,))
    require_no_secret(["apt-get", "-y", "upgrade"], ())
