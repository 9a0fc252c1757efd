"""Hosts are read in turns, over short-lived connections."""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.components.host.collect import collector
from bdops.components.host.state import ObservedHost
from bdops.core.model import Cluster, Host, Ssh
from bdops.transport.ssh.pool import MAX_CONNECTS, queue_time_s
from tests.support.sshd import Silent


def test_hosts_that_were_not_read_in_time_are_not_reported_as_down(tmp_path: Path) -> None:
    with Silent().running() as server:
        ssh = Ssh(port=server.port, agent=False, known_hosts=str(tmp_path / "none"))
        hosts = tuple(Host(name=f"n{i}", address="127.0.0.1", ssh=ssh_of(ssh, i)) for i in range(4 * MAX_CONNECTS))
        state = collector.read_state(Cluster(name="c", hosts=hosts, deployments=()), timeout_s=0.5)
    codes = [host.error_code for host in state.hosts or ()]
    assert codes[:MAX_CONNECTS] == ["SSH_TIMEOUT"] * MAX_CONNECTS
    assert codes[-1] == collector.NOT_ASKED


def ssh_of(ssh: Ssh, number: int) -> Ssh:
    """A user of its own makes it a connection of its own."""
    return Ssh(user=f"u{number}", port=ssh.port, agent=False, known_hosts=ssh.known_hosts)


@pytest.mark.parametrize(("hosts", "expected_s"), [(3, 0), (32, 0), (33, 10), (100, 10), (1000, 100)])
def test_many_hosts_get_more_time(hosts: int, expected_s: float) -> None:
    assert queue_time_s(hosts, 10.0) == expected_s


def test_a_connection_is_closed_when_its_host_has_answered(monkeypatch: pytest.MonkeyPatch) -> None:
    released: list[str] = []
    monkeypatch.setattr(collector, "read_host", lambda pool, host, *_, timeout_s: ObservedHost(name=host.name))
    monkeypatch.setattr(collector.SshPool, "release", lambda self, host: released.append(host.name))
    hosts = tuple(Host(name=f"n{i}", address="127.0.0.1") for i in range(3))
    collector.read_state(Cluster(name="c", hosts=hosts, deployments=()), timeout_s=5)
    assert sorted(released) == ["n0", "n1", "n2"]
