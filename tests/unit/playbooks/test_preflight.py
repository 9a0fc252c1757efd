"""A playbook prompts once, and its dry run finds a missing login or permission on a real sshd."""

from __future__ import annotations

import json
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pexpect
import pytest

from bdops.commands.operations import operations
from bdops.components.es.client import permissions as es
from bdops.components.kafka.client import permissions as kafka
from bdops.core.model import Host
from bdops.errors import StateUnknown
from bdops.playbooks.load import load_playbook
from bdops.playbooks.planning import ClusterContext, first_questions, plan_targets, resolve_parameters
from bdops.storage.resources import shipped_playbooks
from tests.support.cli import bdops, environment
from tests.support.playbooks import planned
from tests.support.sshd import own_address, running_sshd


@pytest.mark.parametrize(
    ("between", "asked"),
    [
        ("{do: check}", ["a", "b"]),
        ("{do: zk restart, when: 1 > 2}", ["a", "b"]),
        ("{do: zk restart}", ["a"]),
        ("{do: exec, with: {selector: x, command: [reboot]}}", ["a"]),
        ("{wait_for: {at_most: ok}}", ["a"]),
        ("{approve: c, when: results.seen.failed}", ["a"]),
        ("{approve: c, plan_late: look first}", ["a"]),
    ],
)
def test_questions_come_first_unless_something_happens_before_them(tmp_path: Path, between: str, asked: Any) -> None:
    steps = planned(tmp_path, f"steps: [{{do: check, register: seen}}, {{approve: a}}, {between}, {{approve: b}}]")
    assert first_questions(steps) == asked  # type: ignore[arg-type]


@pytest.mark.parametrize("name", shipped_playbooks())
def test_no_shipped_playbook_asks_again(name: str) -> None:
    book = load_playbook(shipped_playbooks()[name], operations())
    servers = [("zk", ""), ("hdfs", "namenode"), ("hdfs", "datanode"), ("kafka", ""), ("es", "")]
    around = ClusterContext(
        cluster="prod",
        components=("zk", "kafka", "hdfs", "es"),
        hosts=lambda _: [{"name": "n"}],
        instances=lambda _: [
            {"name": f"{c}/{p}", "host": "n", "component": c, "process": p, "roles": ["broker"]} for c, p in servers
        ],
    )
    given = [f"{p.name}=n" for p in book.parameters if p.default is None]
    steps = plan_targets(book, resolve_parameters(book, given), around, operations())
    assert len(first_questions(steps)) == sum(s.acts == ("approve",) for s in steps)  # type: ignore[arg-type]


@pytest.fixture(scope="module")
def host(tmp_path_factory: pytest.TempPathFactory, eventually: Callable[..., object]) -> Iterator[Host]:
    with running_sshd(tmp_path_factory.mktemp("sshd"), own_address(3), eventually) as sshd:
        yield sshd


def run(folder: Path, host: Host, steps: str, *, work_dir: Path | None = None, **ssh: Any) -> list[str]:
    """Return the arguments that run a playbook with these steps on the host."""
    ssh_settings = {
        "user": host.ssh.user,
        "port": host.ssh.port,
        "keys": host.ssh.keys,
        "known_hosts": host.ssh.known_hosts,
    }
    node = {"address": host.address, "ssh": {**ssh_settings, "agent": False, **ssh}}
    cluster = {"work_dir": str(work_dir or folder / "work"), "hosts": {"node1": node}}
    (folder / "inventory.yaml").write_text(json.dumps({"version": 1, "clusters": {"prod": cluster}}))
    (folder / "book.yaml").write_text(f"version: 1\nhelp: A test.\nsteps: [{steps}]\n")
    return ["run", str(folder / "book.yaml"), "-i", str(folder / "inventory.yaml"), "--timeout", "30s"]


def touch(file: Path, more: str = "") -> str:
    return f"{{name: touch it, do: exec, with: {{selector: node1, command: [touch, {file}]{more}}}}}"


def test_one_yes_is_enough(host: Host, tmp_path: Path) -> None:
    steps = f"{{approve: 'Is it dead?'}}, {{approve: 'Really?'}}, {touch(tmp_path / 'done')}, {{say: Now sleep.}}"
    argv = ["-m", "bdops", *run(tmp_path, host, steps)]
    child = pexpect.spawn(sys.executable, argv, env=environment(tmp_path), encoding="utf-8", timeout=90, use_poll=True)
    child.expect_exact("- Is it dead?\r\n- Really?\r\nIf yes to all, run this plan? [y/N]")
    child.sendline("y")
    assert child.expect_exact([pexpect.EOF, "[y/N]"]) == 0
    assert "Now sleep." in child.before
    child.close()
    assert (child.exitstatus, (tmp_path / "done").exists()) == (0, True)


def test_a_dry_run_finds_what_is_missing_and_does_nothing(host: Host, tmp_path: Path) -> None:
    done = tmp_path / "done"
    (tmp_path / "a file").touch()
    for argv, code, expected in (
        (lambda: run(tmp_path, host, touch(done)), 0, "logins and permissions: 2 ok"),
        (lambda: run(tmp_path, host, touch(done), user="stranger"), 4, "needed for: touch it"),
        (lambda: run(tmp_path, host, touch(done), work_dir=tmp_path / "a file/x"), 4, "may not write to"),
        (lambda: run(tmp_path, host, touch(done, ", sudo: true").replace("[touch", "[no-such")), 4, "sudo does not"),
        (lambda: run(tmp_path, host, touch(done), port=1), 0, "not known: node1: connection refused"),
    ):
        ran = bdops(*argv(), "--dry-run", home=tmp_path)
        assert (ran.returncode, expected in ran.stdout) == (code, True), (ran.stdout, ran.stderr)
    assert not done.exists()
    assert not (tmp_path / "work").exists()


def test_missing_permissions_are_parsed_from_server_responses() -> None:
    describe, alter = frozenset({8, 10}), frozenset({7, 8, 10})
    assert kafka.missing_acls("drain", describe) == "the user needs the ACL Alter and AlterConfigs on Cluster"
    assert (kafka.missing_acls("restart", alter), kafka.missing_acls("snapshot create", describe)) == (None, None)
    assert "`manage`" in (es.missing_privilege(200, {"has_all_requested": False, "cluster": {"manage": False}}) or "")
    assert es.missing_privilege(200, {"cluster": {"manage": True}}) is None
    with pytest.raises(StateUnknown):
        es.missing_privilege(400, {"error": "no handler found for uri"})
