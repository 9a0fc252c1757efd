"""The SSH probe against a real sshd."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

import pytest

from bdops.collect.probes import ProbeTarget, probe_all, ssh_endpoint
from bdops.core.model import Host
from bdops.lab.hosts import user
from bdops.lab.network import SSH_PORT
from bdops.plugin.endpoints import ProbeResult
from bdops.transport.ssh.pool import SshPool
from tests.support.probing import visit
from tests.support.sshd import own_address, running_sshd

ADDRESS = own_address(1)


@pytest.fixture(scope="module")
def host(tmp_path_factory: pytest.TempPathFactory, eventually: Callable[..., object]) -> Iterator[Host]:
    with running_sshd(tmp_path_factory.mktemp("sshd"), ADDRESS, eventually) as sshd:
        yield sshd


def of_ssh(host: Host) -> ProbeResult:
    with SshPool([host]) as pool:
        caller = ProbeTarget("prod/host", host.name, ssh_endpoint(host, pool, waiting_s=0))
        return probe_all([caller], (), timeout_s=10, waiting_s=0)[0]


def test_a_successful_login(host: Host) -> None:
    result = of_ssh(host)
    assert (result.state, result.login, result.name) == ("open", user(), "prod/node1"), result


@pytest.mark.parametrize(
    ("ssh", "message", "hint"),
    [
        ({"known_hosts": "/dev/null"}, "the host key is not known", "then accept it"),
        ({"keys": ("/nowhere",)}, "; key /nowhere", "Set ssh.user and ssh.keys"),
        ({"port": 1}, "nothing listens there", "that this is its port"),
    ],
)
def test_a_failed_login(host: Host, ssh: dict[str, object], message: str, hint: str) -> None:
    result = of_ssh(replace(host, ssh=replace(host.ssh, **ssh)))  # type: ignore[arg-type]
    assert result.state == "shut"
    assert message in result.said
    assert hint in (result.hint or "")


def test_an_ssh_port_given_for_another_server(host: Host) -> None:
    result = visit("es", SSH_PORT, address=ADDRESS)
    assert (result.state, result.said) == ("shut", "this is an sshd")
