"""Finds other processes on a host before its maintenance, through a real sshd."""

from __future__ import annotations

import json
import os
import signal
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from bdops.core.model import Host
from bdops.transport.java_processes import JavaProcess, read_java_processes, unmanaged_processes
from bdops.transport.ssh.pool import SshPool
from tests.support.cli import Ran, bdops
from tests.support.sshd import running_sshd

Start = Callable[..., int]


@pytest.fixture(scope="module")
def host(tmp_path_factory: pytest.TempPathFactory, eventually: Callable[..., object]) -> Iterator[Host]:
    with running_sshd(tmp_path_factory.mktemp("sshd"), "127.77.32.1", eventually) as ssh_host:
        yield ssh_host


@pytest.fixture
def start(tmp_path: Path) -> Iterator[Start]:
    """Start a shell named `java` with these arguments and return its PID. `$JAVA` is that program."""
    java = tmp_path / "java"
    java.symlink_to("/bin/sh")
    started: list[subprocess.Popen[bytes]] = []

    def start_process(*words: str, script: str = "sleep 600; :", program: Path = java) -> int:
        env = {**os.environ, "JAVA": str(java)}
        started.append(subprocess.Popen([program, "-c", script, *words], env=env, start_new_session=True))
        return started[-1].pid

    yield start_process
    for process in started:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()


def test_a_java_process_is_unmanaged_unless_it_is_known_or_has_a_known_ancestor(
    host: Host, start: Start, eventually: Callable[..., Any]
) -> None:
    known = start("org.example.NodeManager", script='"$JAVA" -c "sleep 600; :" org.example.Container; :')
    by_class = start("-Dpassword=secret", "org.apache.hadoop.hbase.HRegionServer", "not.a.Secret")
    by_jar = start("-jar", "/opt/my app/agent.jar", "not.a.Secret")
    no_java = start("java", "org.example.Script", program=Path("/bin/sh"))
    with SshPool([host]) as pool:

        def own_processes() -> list[JavaProcess]:
            ours = {known, by_class, by_jar, no_java}
            return [j for j in read_java_processes(pool, host, timeout_s=60) if ours & {j.pid, *j.parents}]

        # Between its fork and its exec a child looks like its parent.
        javas = eventually(lambda: unmanaged if len(unmanaged := own_processes()) == 4 else None, 60)
    assert {j.pid: j.name for j in unmanaged_processes(javas, {known}, ())} == {
        by_class: "HRegionServer",
        by_jar: "agent.jar",
    }


def test_a_container_that_outlived_its_nodemanager_is_known_by_its_unit() -> None:
    container = JavaProcess(pid=7, user="yarn", name="YarnChild", parents=(1,), unit="nodemanager.service")
    assert unmanaged_processes([container], {5}, ["nodemanager"]) == []
    assert unmanaged_processes([container], {5}, ["datanode"]) == [container]


def maintain(host: Host, folder: Path, pid: int | None, *words: str) -> Ran:
    """Plan maintenance for a host on which another cluster has a server with this process."""
    ssh = {"user": host.ssh.user, "port": host.ssh.port, "keys": [*host.ssh.keys], "known_hosts": host.ssh.known_hosts}
    status = ["true" if pid else "false"]
    service = {"manager": "commands", "start": ["true"], "stop": ["true"], "status": status, "pid": ["echo", str(pid)]}
    both = {"ssh": ssh, "hosts": {"node1": {"address": host.address}}, "work_dir": str(folder / "work")}
    clusters = {"prod": both, "other": {**both, "components": {"zk": {"hosts": "node1", "service": service}}}}
    (folder / "inventory.yaml").write_text(json.dumps({"version": 1, "clusters": clusters}))
    asked = ("-i", str(folder / "inventory.yaml"), "-c", "prod", "--dry-run", "-o", "json")
    return bdops("host", "maintain", "node1", *asked, *words, "--", "true", home=folder)


def test_the_plan_warns_of_an_unmanaged_process(host: Host, start: Start, tmp_path: Path) -> None:
    start("org.example.HRegionServer")
    done = maintain(host, tmp_path, None)
    assert done.returncode == 0, done.stdout
    assert "that the inventory does not know" in done.stdout


def test_a_server_of_another_cluster_is_refused_or_accepted(host: Host, start: Start, tmp_path: Path) -> None:
    pid = start("org.example.OtherServer")
    refused = maintain(host, tmp_path, pid)
    assert (refused.returncode, "HOST_SHARED" in refused.stdout) == (5, True), refused.stdout
    accepted = maintain(host, tmp_path, pid, "--accept-risk", "HOST_SHARED")
    assert accepted.returncode == 0, accepted.stdout
    assert "WARNING: other/zk/node1 on node1 would not be drained" in accepted.stdout
    assert "OtherServer" not in accepted.stdout
