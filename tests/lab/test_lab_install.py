"""`bdops lab install` changes one host's version as a package manager would."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from bdops.components.zk.lab import servers as zk
from bdops.lab.lab import Lab
from tests.support.cli import Ran

pytestmark = pytest.mark.lab("zk=3.8")


def versions(lab: Lab) -> list[str]:
    return [str(zk.field(lab, host, "Zookeeper version"))[:3] for host in zk.HOSTS]


def test_a_host_runs_the_installed_version_from_its_next_start(
    optional_lab: Lab, optional_bdops: Callable[..., Ran]
) -> None:
    def run(*argv: str) -> None:
        done = optional_bdops(*argv)
        assert done.returncode == 0, done.stdout + done.stderr

    pid = optional_lab.pid(zk.PROGRAM, "node2")
    run("exec", "node2", "--yes", "--", "bdops", "lab", "install", "node2", "zk=3.9")
    assert (optional_lab.pid(zk.PROGRAM, "node2"), versions(optional_lab)) == (pid, ["3.8", "3.8", "3.8"])

    run("lab", "stop", "zk/node2")
    run("lab", "start", "zk/node2")
    assert versions(optional_lab) == ["3.8", "3.9", "3.8"]

    run("lab", "stop", "zk/node2")
    run("lab", "up", "zk", "--name", optional_lab.name)
    assert versions(optional_lab) == ["3.8", "3.9", "3.8"]

    run("lab", "stop", "zk/node2")
    run("lab", "install", "node2", "zk=3.8")
    assert optional_lab.pid(zk.PROGRAM, "node2") is None
    run("lab", "start", "zk/node2")
    assert versions(optional_lab) == ["3.8", "3.8", "3.8"]
