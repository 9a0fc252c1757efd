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
    with running_sshd(tmp_path_factory.mktemp("sshd"), ADDRESS, eventually) as one:
        yield one


def of_ssh(host: Host) -> ProbeResult:
    with SshPool([host]) as pool:
        caller = ProbeTarget("prod/host", host.name, ssh_endpoint(host, pool, waiting_s=0))
        return probe_all([caller], (), timeout_s=10, waiting_s=0)[0]


def test_a_successful_login(host: Host) -> None:
    found = of_ssh(host)
    assert (found.state, found.login, found.name) == ("open", user(), "prod/node1"), found


@pytest.mark.parametrize(
    ("ssh", "said", "hint"),
    [
        ({"known_hosts": "/dev/null"}, "the host key is not known", "then accept it"),
        ({"keys": ("/nowhere",)}, "; key /nowhere", "Set ssh.user and ssh.keys"),
        ({"port": 1}, "nothing listens there", "that this is its port"),
    ],
)
def test_a_failed_login(host: Host, ssh: dict[str, object], said: str, hint: str) -> None:
    found = of_ssh(replace(host, ssh=replace(host.ssh, **ssh)))  # type: ignore[arg-type]
    assert found.state == "shut"
    assert said in found.said
    assert hint in (found.hint or "")


def test_an_ssh_port_given_for_another_server(host: Host) -> None:
    found = visit("es", SSH_PORT, address=ADDRESS)
    assert (found.state, found.said) == ("shut", "this is an sshd")
