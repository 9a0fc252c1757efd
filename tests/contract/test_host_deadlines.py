"""`--timeout` of exec, push and pull applies in any position, even if it equals the common default of 10s."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from bdops.core.model import Host
from tests.support.cli import Ran, bdops
from tests.support.sshd import running_sshd


@pytest.fixture
def mute(tmp_path_factory: pytest.TempPathFactory, eventually: Callable[..., object]) -> Iterator[Host]:
    """A host that accepts logins, and whose commands never finish."""
    never = "ForceCommand tail --pid=$PPID -f /dev/null"
    with running_sshd(tmp_path_factory.mktemp("sshd"), "127.77.91.1", eventually, never) as sshd:
        yield sshd


@pytest.mark.thorough  # the ten seconds are waited for
def test_ten_seconds_are_ten_seconds_before_and_after_the_command(mute: Host, tmp_path: Path) -> None:
    ssh = {"user": mute.ssh.user, "port": mute.ssh.port, "keys": [*mute.ssh.keys], "known_hosts": mute.ssh.known_hosts}
    prod = {"ssh": ssh, "hosts": {"node1": {"address": mute.address}}}
    inventory = tmp_path / "inventory.yaml"
    inventory.write_text(json.dumps({"version": 1, "clusters": {"prod": prod}}))
    words = {
        "exec": ("node1", "--", "true"),
        "push": (str(inventory), "node1", str(tmp_path / "pushed"), "--yes"),
        "pull": ("node1", str(inventory), str(tmp_path / "pulled")),
    }
    lines = [
        (*begin, "-i", str(inventory), "-o", "json", *rest)
        for command, rest in words.items()
        for begin in ((command, "--timeout", "10s"), ("--timeout", "10s", command))
    ]

    def run(argv: tuple[str, ...]) -> Ran:
        return bdops(*argv, home=tmp_path, timeout_s=45)

    run(("--version",))  # the first call starts what all others share
    # Run in parallel, because each takes ten seconds.
    with ThreadPoolExecutor(len(lines)) as threads:
        for argv, done in zip(lines, threads.map(run, lines), strict=True):
            assert "hosts" in done.json["data"], (argv, done.stdout)
            (host,) = done.json["data"]["hosts"]
            assert "10 s" in host["error"]["message"], argv
