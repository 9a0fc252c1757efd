"""What the SSH layer refuses before it opens a connection."""

from __future__ import annotations

import socket
import threading
import time
from pathlib import Path

import pytest

from bdops.core.model import Host, Ssh
from bdops.errors import ConfigError, Unreachable
from bdops.transport.ssh.pool import MAX_CONNECTS, PhaseTimeout, SshPool
from tests.support.sshd import Silent


def host(name: str, jump: str | None) -> Host:
    return Host(name=name, address="127.0.0.1", ssh=Ssh(port=1, jump=jump, agent=False))


def test_a_jump_host_cycle_is_a_configuration_error() -> None:
    hosts = [host("a", "b"), host("b", "c"), host("c", "b")]
    with SshPool(hosts) as pool, pytest.raises(ConfigError, match="a -> b -> c -> b"):
        pool.run(hosts[0], ["true"], timeout_s=2)


@pytest.mark.parametrize("jump", ["user@", "user@host:port", ":22"])
def test_an_invalid_jump_host_is_a_configuration_error(jump: str) -> None:
    with SshPool() as pool, pytest.raises(ConfigError, match="user@host:port"):
        pool.run(host("a", jump), ["true"], timeout_s=2)


def test_the_jump_hosts_own_settings_come_from_the_ssh_config(tmp_path: Path) -> None:
    config = tmp_path / "config"
    config.write_text("Host bastion\n  HostName 127.0.0.9\n  Port 1\n  User jumper\nHost *\n  ProxyJump bastion\n")
    behind = Host(name="a", address="127.0.0.1", ssh=Ssh(port=1, jump="bastion", agent=False, config=str(config)))
    with SshPool([behind]) as pool, pytest.raises(Unreachable) as caught:
        pool.run(behind, ["true"], timeout_s=2)
    assert (caught.value.code, caught.value.where) == ("SSH_REFUSED", "127.0.0.9:1")


def test_concurrent_connects_are_limited(tmp_path: Path) -> None:
    with Silent().running() as server, SshPool() as pool:
        known = tmp_path / "known_hosts"
        hosts = [
            Host(
                name=f"n{i}",
                address="127.0.0.1",
                # A different user forces a separate connection.
                ssh=Ssh(user=f"u{i}", port=server.port, agent=False, known_hosts=str(known), connect_timeout_s=0.5),
            )
            for i in range(2 * MAX_CONNECTS)
        ]
        errors: list[Exception] = []

        def ask(host: Host) -> None:
            try:
                pool.run(host, ["true"], timeout_s=30)
            except Unreachable as e:
                errors.append(e)

        threads = [threading.Thread(target=ask, args=(host,)) for host in hosts]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join(60)
    assert server.seen == len(errors) == len(hosts)
    assert all(isinstance(e, PhaseTimeout) and e.phase == "ssh banner" for e in errors)
    # If another thread was reading from a connection, the kernel closes it a moment after its owner does.
    assert MAX_CONNECTS // 2 <= server.most <= MAX_CONNECTS * 1.25


def test_a_timeout_while_waiting_for_a_slot_names_that_phase() -> None:
    with Silent().running() as server, SshPool() as pool:
        hosts = [
            Host(
                name=f"n{i}",
                address="127.0.0.1",
                ssh=Ssh(user=f"u{i}", port=server.port, agent=False, connect_timeout_s=5),
            )
            for i in range(MAX_CONNECTS + 4)
        ]
        phases: list[str] = []

        def ask(host: Host, timeout_s: float) -> None:
            try:
                pool.run(host, ["true"], timeout_s=timeout_s)
            except PhaseTimeout as e:
                phases.append(e.phase)

        first = [threading.Thread(target=ask, args=(host, 4)) for host in hosts[:MAX_CONNECTS]]
        late = [threading.Thread(target=ask, args=(host, 0.5)) for host in hosts[MAX_CONNECTS:]]
        for thread in first:
            thread.start()
        deadline = time.monotonic() + 3
        while server.most < MAX_CONNECTS and time.monotonic() < deadline:
            time.sleep(0.02)
        for thread in late:
            thread.start()
        for thread in (*first, *late):
            thread.join(60)
    assert phases.count("waiting for a slot to connect") == len(late)
    assert phases.count("ssh banner") == len(first)


def test_a_server_that_falls_silent_after_its_banner_is_a_timeout_in_the_key_exchange() -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:

        def greet() -> None:
            client, _ = listener.accept()
            with client:
                client.sendall(b"SSH-2.0-OpenSSH_9.2\r\n")
                while client.recv(4096):
                    pass

        thread = threading.Thread(target=greet)
        thread.start()
        ssh = Ssh(port=listener.getsockname()[1], agent=False, connect_timeout_s=0.5)
        with SshPool() as pool, pytest.raises(PhaseTimeout) as caught:
            pool.run(Host(name="n", address="127.0.0.1", ssh=ssh), ["true"], timeout_s=10)
        thread.join(10)
    assert caught.value.phase == "key exchange"
