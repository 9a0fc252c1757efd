"""Kerberos logins to a real sshd, with a real KDC."""

from __future__ import annotations

import os
import signal
import socket
import subprocess
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from dataclasses import replace
from functools import partial
from typing import Any

import pytest

from bdops.core.model import Host, Kerberos, Ssh
from bdops.errors import NotAuthorised
from bdops.lab import hosts, kdc
from bdops.lab.lab import Lab
from bdops.lab.network import SSH_PORT
from bdops.transport.ssh.pool import SshPool
from tests.support import requirements
from tests.support.realm import running_realm

SSHD = hosts.find_sshd() or "sshd"
ME = hosts.user()


def has_gssapi() -> bool:
    """Some distributions package it separately."""
    try:
        done = subprocess.run([SSHD, "-T", "-f", "/dev/null", "-o", "GSSAPIAuthentication=yes"], capture_output=True)
    except OSError:
        return False
    return b"gssapiauthentication yes" in done.stdout


def answers(address: str) -> bool:
    with socket.create_connection((address, SSH_PORT), timeout=1):
        return True


OPTIONS = {
    "node1": ["GSSAPIAuthentication=yes"],
    "node2": [],
    "node3": ["GSSAPIAuthentication=yes", "AuthenticationMethods=gssapi-with-mic,publickey"],
    "node4": ["GSSAPIAuthentication=yes"],
}


@pytest.fixture(scope="module")
def realm(tmp_path_factory: pytest.TempPathFactory, eventually: Callable[..., object]) -> Iterator[Lab]:
    """A KDC with two users, and the sshds of four hosts. node4 has another host's keys."""
    if not has_gssapi():
        requirements.missing("no sshd with GSSAPI here")
    with (
        running_realm(tmp_path_factory.mktemp("kdc"), ["host"], [ME, "stranger"], eventually) as running,
        ExitStack() as servers,
    ):
        hosts.prepare_hosts(running.folder, running.hosts)
        for name, options in OPTIONS.items():
            host = running.host(name)
            env = {
                **os.environ,
                "KRB5_CONFIG": str(kdc.config_file(running)),
                "KRB5_KTNAME": str(kdc.keytab(running, name)),
            }
            argv = [SSHD, "-D", "-E", str(host.logs / "sshd.log"), "-f", str(host.sshd_config)]
            argv += [f"-o{each}" for each in (*options, "GSSAPIStrictAcceptorCheck=no", "LogLevel=DEBUG1")]
            server = servers.enter_context(subprocess.Popen(argv, env=env))
            servers.callback(server.terminate)
            eventually(partial(answers, host.address), 20)
        kdc.administer(running, "change_password -randkey host/node4.lab.test")
        yield running


def who(realm: Lab, name: str = ME) -> Kerberos:
    return Kerberos(
        principal=f"{name}@{kdc.REALM}", keytab=str(kdc.keytab(realm, name)), krb5_conf=str(kdc.config_file(realm))
    )


def host(realm: Lab, name: str = "node1", **changes: Any) -> Host:
    """With a ticket, and without a key."""
    ssh = Ssh(
        port=SSH_PORT,
        known_hosts=str(hosts.known_hosts(realm.folder)),
        keys=("/nowhere",),
        agent=False,
        gssapi=True,
        kerberos=who(realm),
        server_name=kdc.host_name(name),
    )
    return Host(name=name, address=realm.host(name).address, ssh=replace(ssh, **changes))


def output_of(host: Host, *argv: str) -> str:
    with SshPool() as pool:
        return pool.run(host, argv, timeout_s=20).stdout


def why_not(host: Host) -> NotAuthorised:
    with SshPool() as pool, pytest.raises(NotAuthorised) as raised:
        pool.run(host, ["true"], timeout_s=20)
    return raised.value


def test_a_ticket_is_accepted(realm: Lab) -> None:
    assert output_of(host(realm), "echo", "in") == "in\n"


def test_the_ticket_is_delegated_on_request(realm: Lab) -> None:
    for delegate in (True, False):
        assert (
            bool(output_of(host(realm, gssapi_delegate=delegate), "sh", "-c", "echo $KRB5CCNAME").strip()) == delegate
        )


def test_a_host_that_accepts_tickets_is_mentioned_in_the_error(realm: Lab) -> None:
    for name, taken in (("node1", True), ("node2", False)):
        assert ("ssh.gssapi" in (why_not(host(realm, name, gssapi=False)).hint or "")) == taken


def test_a_ticket_from_kinit_is_accepted(realm: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KRB5CCNAME", f"FILE:{realm.folder}/cache")
    monkeypatch.setenv("KRB5_CONFIG", str(kdc.config_file(realm)))
    subprocess.run(["kinit", "-k", "-t", kdc.keytab(realm, ME), ME], check=True, timeout=60)
    assert output_of(host(realm, kerberos=None), "echo", "in") == "in\n"


def test_a_silent_kdc_leaves_time_for_the_keys(realm: Lab) -> None:
    server = int((kdc.folder(realm) / "kdc.pid").read_text())
    os.kill(server, signal.SIGSTOP)
    try:
        me = host(realm, server_name="node5.lab.test", keys=(str(hosts.client_key(realm.folder)),), connect_timeout_s=3)
        assert output_of(me, "echo", "in") == "in\n"
    finally:
        os.kill(server, signal.SIGCONT)


@pytest.mark.parametrize(
    ("name", "changes", "message"),
    [
        ("node1", {"kerberos": None}, "no-cache)): run `kinit`, or set `kerberos.keytab`"),
        (
            "node1",
            {"server_name": "nn9.lab.test"},
            "of this host (Server host/nn9.lab.test@LAB.TEST not found",
        ),
        ("node1", {"kerberos": "stranger"}, f"the ticket is valid, but not for {ME}"),
        ("node2", {}, "the server accepts only publickey"),
        ("node3", {}, "accepted; the server also requires publickey"),
        ("node4", {}, "the host rejects the ticket: Key version is not available: Compare the"),
    ],
)
def test_a_failed_login_gives_the_reason_and_falls_back_to_keys(
    realm: Lab, monkeypatch: pytest.MonkeyPatch, name: str, changes: dict[str, Any], message: str
) -> None:
    monkeypatch.setenv("KRB5CCNAME", f"FILE:{realm.folder}/no-cache")
    if changes.get("kerberos"):
        changes["kerberos"] = who(realm, changes["kerberos"])
    error = why_not(host(realm, name, **changes))
    assert message in error.message
    key = str(hosts.client_key(realm.folder))
    assert output_of(host(realm, name, keys=(key,), **changes), "echo", "in") == "in\n"
