"""`bdops logs` and `bdops ssh` against two real sshds, one of them behind the other as a jump host."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pexpect
import pytest

from bdops.core.model import Host
from bdops.lab.network import SSH_PORT
from bdops.transport.ssh.interactive import login_argv
from tests.support.cli import bdops, environment
from tests.support.sshd import own_address, running_sshd

GATE, INNER = own_address(1), own_address(2)
Eventually = Callable[..., object]


@pytest.fixture(scope="module")
def hosts(tmp_path_factory: pytest.TempPathFactory, eventually: Eventually) -> Iterator[tuple[Host, Host]]:
    """Each host has its own key and known_hosts."""
    with (
        running_sshd(tmp_path_factory.mktemp("gate"), GATE, eventually) as gate,
        running_sshd(tmp_path_factory.mktemp("inner"), INNER, eventually) as inner,
    ):
        yield gate, inner


@pytest.fixture
def home(tmp_path: Path, hosts: tuple[Host, Host]) -> Path:
    """A home with an inventory and a broker log on each host. SSH is disabled for `pod`."""

    def host_entry(host: Host, **more: str) -> dict[str, object]:
        ssh = {"user": host.ssh.user, "port": SSH_PORT, "keys": host.ssh.keys, "known_hosts": host.ssh.known_hosts}
        return {"address": host.address, "ssh": {**ssh, "agent": False, **more}}

    for name in ("gate", "inner"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "server.log").write_text(f"first\nsecond of {name}\n")
        (tmp_path / name / "kafka-gc.log").write_text("not this one\n")
    kafka = {"hosts": "*", "instances": {name: {"log_dir": str(tmp_path / name)} for name in ("gate", "inner")}}
    named = {
        "gate": host_entry(hosts[0]),
        "inner": host_entry(hosts[1], jump="gate"),
        "pod": {"address": "::1", "ssh": "none"},
    }
    inventory = {"version": 1, "clusters": {"prod": {"hosts": named, "components": {"kafka": kafka}}}}
    (tmp_path / "inventory.yaml").write_text(json.dumps(inventory))
    return tmp_path


def words(home: Path, *argv: str) -> list[str]:
    return ["-i", str(home / "inventory.yaml"), "--timeout", "30s", *argv]


def readers_of(file: Path) -> list[Path]:
    def reads(process: Path) -> bool:
        try:
            return os.fsencode(file) in (process / "cmdline").read_bytes()
        except OSError:
            return False

    return [process for process in Path("/proc").glob("[0-9]*") if reads(process)]


def test_a_log_tail_has_no_secrets_or_control_codes(home: Path) -> None:
    (home / "inner/server.log").write_text("old\nssl.key.password=hunter2\n\x1b[2Jgroup\n")
    done = bdops(*words(home, "logs", "kafka/inner", "-n", "2"), home=home)
    assert (done.returncode, done.stdout) == (0, "ssl.key.password=***\n\\x1b[2Jgroup\n"), done.stderr
    assert str(home / "inner/server.log") in done.stderr


def test_lines_are_prefixed_by_server_and_one_failure_stops_no_other(home: Path) -> None:
    done = bdops(*words(home, "logs", "kafka", "-n", "1"), home=home)
    assert (done.returncode, done.stdout) == (4, "gate  | second of gate\ninner | second of inner\n"), done.stderr
    assert "kubectl logs POD | bdops kafka log" in done.stderr


def test_a_missing_log_names_the_inventory_key(home: Path) -> None:
    (home / "gate/server.log").unlink()
    done = bdops(*words(home, "logs", "gate"), home=home)
    assert (done.returncode, "`log_dir`" in done.stderr) == (3, True), done.stderr


@pytest.mark.parametrize(("number", "code"), [(signal.SIGINT, 0), (signal.SIGKILL, -9)])
def test_a_log_is_followed_over_a_rotation_and_nothing_stays_on_the_host(
    home: Path, eventually: Eventually, number: int, code: int
) -> None:
    log, out = home / "inner/server.log", home / "out"
    argv = [sys.executable, "-m", "bdops", *words(home, "logs", "kafka/inner", "-f", "-n", "1")]
    with out.open("w") as file, subprocess.Popen(argv, stdout=file, env=environment(home)) as process:
        try:
            eventually(lambda: out.read_text() == "second of inner\n", 60)
            log.rename(log.with_name("server.log.1"))
            log.write_text("after the rotation\n")
            eventually(lambda: out.read_text() == "second of inner\nafter the rotation\n", 30)
            assert readers_of(log)
            process.send_signal(number)
            assert process.wait(30) == code
        finally:
            process.kill()
    eventually(lambda: not readers_of(log), 20)


def test_a_shell_through_the_jump_host_ends_with_its_own_exit_code(home: Path) -> None:
    argv = ["-m", "bdops", *words(home, "ssh", "kafka/inner")]
    child = pexpect.spawn(sys.executable, argv, env=environment(home), encoding="utf-8", timeout=60, use_poll=True)
    child.sendline("tty; echo $SSH_CONNECTION; exit 7")
    child.expect("/dev/pts/")
    child.expect(f"{INNER} {SSH_PORT}")
    child.expect(pexpect.EOF)
    child.close()
    assert child.exitstatus == 7


def test_several_hosts_and_a_host_without_ssh_are_refused(home: Path) -> None:
    many, pod = (bdops(*words(home, "ssh", name), home=home) for name in ("kafka", "pod"))
    assert (many.returncode, "bdops ssh prod/gate" in many.stderr, pod.returncode) == (2, True, 4)


def ssh(*way: Host) -> subprocess.CompletedProcess[str]:
    argv = [*login_argv(way, "-o", "BatchMode=yes"), "echo in"]
    return subprocess.run(argv, capture_output=True, text=True, timeout=60, stdin=subprocess.DEVNULL, check=False)


def test_paths_with_spaces_and_percent_signs_get_through_two_jumps(hosts: tuple[Host, Host], tmp_path: Path) -> None:
    gate, inner = hosts
    odd = tmp_path / "100%h of it's"
    odd.symlink_to(Path(gate.ssh.known_hosts).parent)
    gate = replace(gate, ssh=replace(gate.ssh, keys=(f"{odd}/id_ed25519",), known_hosts=f"{odd}/known_hosts"))
    done = ssh(gate, inner, gate)
    assert done.stdout == "in\n", done.stderr


def test_an_unknown_host_key_is_refused_also_for_the_jump_host(hosts: tuple[Host, Host]) -> None:
    gate, inner = hosts
    unknown_host = replace(gate, ssh=replace(gate.ssh, known_hosts=inner.ssh.known_hosts))
    for done in (ssh(unknown_host), ssh(inner, unknown_host)):
        assert (done.returncode, "Host key verification failed" in done.stderr) == (255, True), done.stderr
