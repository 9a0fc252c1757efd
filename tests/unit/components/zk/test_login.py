"""SASL logins, and the ways in which servers refuse them."""

from __future__ import annotations

import re
import struct
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from pathlib import Path
from socket import socket

import pytest

from bdops.components.zk.client.login import DIGEST_HOST, DIGEST_SERVICE
from bdops.components.zk.client.session import session
from bdops.components.zk.settings import Sasl, Settings
from bdops.core.model import Host, Instance, Kerberos, SecretRef
from bdops.errors import BdopsError, ConfigError, NotAuthorised, Unreachable
from bdops.transport.sasl import DigestMd5
from tests.support.servers import Handler, serving

OK, AUTH_FAILED, LOGIN_WANTED = 0, -115, -124
CHALLENGE = b'realm="zk-sasl-md5",nonce="abc",charset=utf-8,algorithm=md5-sess'
SASL, CLOSE = 102, -11

Answer = tuple[int, bytes | None]
"""An error's number, and a token."""
Answers = Callable[[int, bytes], Answer | None]
"""What a server says to the nth token of a login; None: it closes the connection."""


def zookeeper(answers: Answers) -> Handler:
    """Return a server that grants every session, handles logins as specified, and supports only `getData`."""

    def handle(connection: socket) -> None:
        stream = connection.makefile("rb")

        def read() -> bytes:
            if len(size := stream.read(4)) < 4:
                raise ConnectionError("the client has gone")
            return stream.read(struct.unpack(">i", size)[0])

        def send(body: bytes) -> None:
            connection.sendall(struct.pack(">i", len(body)) + body)

        read()
        send(struct.pack(">iiqi16s?", 0, 10_000, 7, 16, bytes(16), False))
        step = 0
        while True:
            body = read()
            xid, kind = struct.unpack_from(">ii", body)
            if kind != SASL:
                send(struct.pack(">iqi", xid, 1, LOGIN_WANTED if kind != CLOSE else OK))
                continue
            answer = answers(step, body[12:])
            if answer is None:
                return
            error, token = answer
            send(struct.pack(">iqii", xid, 0, error, -1 if token is None else len(token)) + (token or b""))
            step += 1

    return handle


def well(step: int, token: bytes) -> Answer:
    """Act as a server that accepts the user bob with the password `secret`."""
    if step == 0:
        return OK, CHALLENGE
    own = DigestMd5("bob", "secret", DIGEST_SERVICE, DIGEST_HOST)
    match = re.search(rb'cnonce="(\w+)".*response=(\w+)', token)
    assert match
    right, proof = own._response("zk-sasl-md5", "abc", match[1].decode())
    return (OK, f"rspauth={proof}".encode()) if match[2] in right else (AUTH_FAILED, None)


@pytest.fixture
def bob(tmp_path: Path) -> Sasl:
    return Sasl(mechanism="DIGEST-MD5", user="bob", password=secret(tmp_path, "secret"))


def secret(folder: Path, text: str) -> SecretRef:
    file = folder / text
    file.touch(mode=0o600)
    file.write_text(text)
    return SecretRef(file=str(file))


@contextmanager
def servers(sasl: Sasl | None, *handlers: Answers) -> Iterator[list[Instance]]:
    """Start these servers, each on its own address."""
    with ExitStack() as stack:
        addresses = [f"127.0.0.{n}" for n, _ in enumerate(handlers, start=1)]
        ports = [
            stack.enter_context(serving(zookeeper(answers), address=address))
            for answers, address in zip(handlers, addresses, strict=True)
        ]
        yield [
            Instance(
                cluster="t",
                component="zk",
                host=Host(name=f"node{n}", address=address),
                roles=frozenset({"participant"}),
                settings=Settings(client_port=port, sasl=sasl),
            )
            for n, (address, port) in enumerate(zip(addresses, ports, strict=True), start=1)
        ]


def refused(sasl: Sasl, *handlers: Answers) -> BdopsError:
    started = time.monotonic()
    with servers(sasl, *handlers) as ensemble, pytest.raises(BdopsError) as raised, session(ensemble, timeout_s=8):
        pass
    assert time.monotonic() - started < 6, "a refusal is not waited for"
    return raised.value


def test_a_password_login_succeeds(bob: Sasl) -> None:
    with servers(bob, well) as ensemble, session(ensemble, timeout_s=8) as client:
        assert client.connected


def test_an_ipv6_address_works(bob: Sasl) -> None:
    with servers(bob, well) as (connected,):
        named = replace(connected, host=replace(connected.host, address="::1"))
        with pytest.raises(Unreachable, match="no server granted a session"), session([named], timeout_s=1):
            pass


def test_a_host_name_with_capitals_works(bob: Sasl) -> None:
    """Kazoo converts host names to lowercase."""
    with servers(bob, well) as (connected,):
        named = replace(connected, host=replace(connected.host, address="LocalHost"))
        with session([named], timeout_s=4) as client:
            assert client.connected


@pytest.mark.parametrize(
    ("answers", "message", "hint"),
    [
        (lambda step, _: (OK, None), "the server has no SASL", "java.security.auth.login.config"),
        (lambda step, _: (AUTH_FAILED, None), "does not support DIGEST-MD5", "GSSAPI"),
        (lambda step, _: (LOGIN_WANTED, None), "does not support DIGEST-MD5", "GSSAPI"),
        (lambda step, _: (OK, b"garbage"), "failed to authenticate itself", ""),
        (lambda step, _: (OK, CHALLENGE) if step == 0 else (OK, None), "with this password", "sasl.user"),
    ],
)
def test_a_refusal_is_reported_with_its_reason(bob: Sasl, answers: Answers, message: str, hint: str) -> None:
    error = refused(bob, answers)
    assert isinstance(error, NotAuthorised)
    assert message in error.message
    assert hint in (error.hint or "")
    assert error.where == "t/zk/node1"


def test_a_connection_closed_during_the_login_is_retried(bob: Sasl) -> None:
    """Old servers refuse this way, and so does one that has just lost its leader."""
    cut = [True, True]
    with (
        servers(bob, lambda *args: None if cut and cut.pop() else well(*args)) as connected,
        session(connected, timeout_s=8) as it,
    ):
        assert it.connected
    with (
        servers(bob, lambda *_: None) as connected,
        pytest.raises(Unreachable, match="closed the connection during authentication"),
        session(connected, timeout_s=1),
    ):
        pass


def test_a_wrong_password_is_reported(bob: Sasl, tmp_path: Path) -> None:
    wrong = Sasl(mechanism="DIGEST-MD5", user="bob", password=secret(tmp_path, "canary"))
    error = refused(wrong, well, well)
    assert error.message == "the server does not know user 'bob' with this password"
    assert "canary" not in error.message.replace(str(tmp_path), "")


def test_missing_credentials_are_reported() -> None:
    assert isinstance(refused(Sasl(mechanism="DIGEST-MD5", user="bob"), well), ConfigError)
    keytab = Sasl(kerberos=Kerberos(keytab="/nowhere"))
    assert "the keytab cannot be used" in refused(keytab, well, well).message


def test_one_refusing_server_is_skipped_if_another_accepts(bob: Sasl) -> None:
    for _ in range(4):  # The order must not matter.
        with (
            servers(bob, well, lambda step, _: (AUTH_FAILED, None)) as ensemble,
            session(ensemble, timeout_s=8) as connected,
        ):
            assert connected.connected


def test_a_server_that_requires_a_login_is_reported() -> None:
    from bdops.components.zk.client.session import ensemble_config

    with servers(None, well) as ensemble, pytest.raises(Unreachable) as raised:
        ensemble_config(ensemble[0], timeout_s=4)
    assert raised.value.code == "ZK_IDENTITY_WANTED"
    assert "`sasl` in the zk settings" in (raised.value.hint or "")
