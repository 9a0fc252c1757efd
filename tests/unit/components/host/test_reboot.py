"""`host maintain` waits for a reboot. The host is a real sshd whose `cat` reads the boot ID from a file of the test."""

from __future__ import annotations

import shutil
from dataclasses import replace
from itertools import count

import pytest

from bdops.components.host.operations import reboot
from bdops.components.host.operations.driver import HostDriver
from bdops.components.host.operations.only_if import is_due
from bdops.components.host.operations.risks import NOT_REBOOTED
from bdops.core.command_risks import requests_reboot, require_no_secret
from bdops.core.loss import SECRET_IN_PLAN
from bdops.core.model import Cluster
from bdops.errors import ExitCode, Refused, StateUnknown
from bdops.jobs.executor import Limits, execute
from bdops.jobs.planning import Options, Part, make_plan
from bdops.jobs.run import Context
from bdops.transport.ssh.pool import SshPool
from tests.support.job_simulation import Killed, MortalJournal, World, run_of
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
        stand_in = script(tmp_path / "stand-in", f"echo reboot >>{tmp_path}/runs; {boot(tmp_path)}")
        host = replace(host, reboot_command=(stand_in,))
        driver = HostDriver(Cluster(name="sim", hosts=(host,), deployments=()), pool)
        plans = []

        def run(*argv, accepted=(), then_reboot=False, dies_at=None):
            target = driver.command("node1", argv, then_reboot=then_reboot)
            part = Part(component="host", driver=driver, instances=(), names=(), targets=lambda *_: [target])
            plans.append(make_plan("host maintain node1", "sim", [part], pool, Options()).plan)
            world = World([])
            journal = MortalJournal(tmp_path / "journal.jsonl", world, dies_at)
            job = run_of(world, replace(plans[0], accepted=accepted), journal)
            try:
                return execute(replace(job, drivers={"host": driver}), Limits(), {})
            except Killed:
                return None
            finally:
                journal.close()

        run.pool, run.host = pool, host
        yield run


def boot(folder):
    """Return the shell commands of a reboot that also clears the work directory."""
    return f"cat /proc/sys/kernel/random/uuid >{folder}/new; mv {folder}/new {folder}/boot_id; rm -rf {folder}/work"


@pytest.mark.thorough
@pytest.mark.timeout(600)
@pytest.mark.filterwarnings("ignore::pytest.PytestUnhandledThreadExceptionWarning")
def test_killed_at_each_journal_line_the_command_and_the_reboot_run_once(maintain, tmp_path):
    command = script(tmp_path / "patch", f"echo patch >>{tmp_path}/runs")
    for moment in count(2):
        for name in ("runs", "journal.jsonl"):
            (tmp_path / name).unlink(missing_ok=True)
        if maintain(command, then_reboot=True, dies_at=moment):
            break
        assert maintain(command, then_reboot=True).exit_code is ExitCode.OK
        assert (tmp_path / "runs").read_text().split() == ["patch", "reboot"], moment
    assert moment > 20
    assert not (tmp_path / "work").exists()


def test_a_command_that_reboots_by_itself_is_not_followed_by_a_second_reboot(maintain, tmp_path):
    own_reboot = script(tmp_path / "own-reboot", boot(tmp_path))
    command = script(tmp_path / "patch", f"echo patch >>{tmp_path}/runs; {own_reboot}")
    assert maintain(command, then_reboot=True).exit_code is ExitCode.OK
    assert (tmp_path / "runs").read_text().split() == ["patch"]


def test_a_crash_during_the_command_is_a_failure(maintain, tmp_path):
    outcome = maintain(script(tmp_path / "patch", boot(tmp_path)), then_reboot=True)
    assert (outcome.exit_code, outcome.error.code) == (ExitCode.PAUSED, "COMMAND_FAILED")


def test_a_shutdown_that_is_already_scheduled_is_refused(maintain, tmp_path, monkeypatch):
    monkeypatch.setattr(reboot, "SCHEDULED", script(tmp_path / "scheduled", ""))
    with pytest.raises(Refused) as refusal:
        maintain("true")
    assert refusal.value.code == "SHUTDOWN_SCHEDULED"


def test_a_failed_reboot_pauses_the_job_and_a_resume_repeats_only_the_reboot(maintain, tmp_path):
    command, working = script(tmp_path / "patch", f"echo patch >>{tmp_path}/runs"), (tmp_path / "stand-in").read_text()
    script(tmp_path / "stand-in", "echo Access denied; exit 1")
    outcome = maintain(command, then_reboot=True)
    assert (outcome.exit_code, outcome.error.code) == (ExitCode.PAUSED, "COMMAND_FAILED")
    (tmp_path / "stand-in").write_text(working)
    assert maintain(command, then_reboot=True).exit_code is ExitCode.OK
    assert (tmp_path / "runs").read_text().split() == ["patch", "reboot"]


def test_a_reboot_before_the_hosts_turn_does_not_count(maintain, tmp_path):
    assert maintain(then_reboot=True, dies_at=2) is None
    (tmp_path / "boot_id").write_text("after a crash\n")
    assert maintain(then_reboot=True).exit_code is ExitCode.OK
    assert (tmp_path / "runs").read_text().split() == ["reboot"]


def test_a_reboot_that_cannot_work_is_refused_in_the_plan(maintain):
    for command, boot_id, code in (
        ((), "first", "HOST_IS_LOCAL"),
        (("/no/such/command",), "first", "CANNOT_REBOOT"),
        (("true",), "", "CANNOT_REBOOT"),
    ):
        with pytest.raises(Refused) as refusal:
            reboot.reboot_command(maintain.pool, replace(maintain.host, reboot_command=command), boot_id)
        assert refusal.value.code == code


def test_only_a_silent_exit_1_skips_a_host(maintain):
    assert [is_due(maintain.pool, maintain.host, test) for test in ("true", "test -e /no/such/file")] == [True, False]
    for test in ("no-such-command", "test (", "echo 'a password is required' >&2; exit 1"):
        with pytest.raises(StateUnknown):
            is_due(maintain.pool, maintain.host, test)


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
