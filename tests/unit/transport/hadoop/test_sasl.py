"""Interrupted and malformed SASL logins to Hadoop servers, with a fake Kerberos context."""

from __future__ import annotations

import socket
import time
from typing import Any, cast

import pytest

from bdops.components.hdfs.client.servers import DataNodeServer
from bdops.components.hdfs.client.webhdfs import allows_anonymous
from bdops.components.hdfs.collect.collector import Server, read_journalnode, read_router
from bdops.components.hdfs.settings import Settings
from bdops.core.model import Host, Instance
from bdops.errors import BdopsError, ConfigError, Unreachable
from bdops.transport.hadoop import rpc
from bdops.transport.hadoop.proto import ipc_pb2 as ipc
from bdops.transport.hadoop.rpc import Channel, Connection
from bdops.transport.hadoop.sasl import PREAMBLE, authenticate
from bdops.transport.hadoop.wire import frame
from bdops.transport.kerberos.gssapi import Context, GssError
from bdops.transport.kerberos.login import KerberosLogin
from tests.support.hdfs.servers import exact, read_frame
from tests.support.servers import Handler, answers, serving, silent

Message = ipc.RpcSaslProto
HEADER = ipc.RpcResponseHeaderProto(callId=rpc.SASL_CALL_ID, status=ipc.RpcResponseHeaderProto.SUCCESS)
OFFER = Message(
    state=Message.NEGOTIATE,
    auths=[Message.SaslAuth(method="KERBEROS", mechanism="GSSAPI", protocol="hdfs", serverId="nn1")],
)
GARBAGE = b"\0\0\0\x05\x03garb"


class Played:
    """A Kerberos context whose token is `yes`, and which wraps messages with `*`."""

    complete = True

    def context(self, service: str, host: str) -> tuple[Context, bytes]:
        return cast(Context, self), b"yes"

    def wrap(self, data: bytes, *, encrypted: bool) -> bytes:
        return b"*" + data

    def unwrap(self, data: bytes) -> tuple[bytes, bool]:
        if data[:1] != b"*":
            raise GssError(9 << 16, 0)
        return data[1:], True

    def most_bytes(self, token_bytes: int, *, encrypted: bool) -> int:
        return max(0, token_bytes - 1)


def login(channel: Channel, *about: Any) -> Channel:
    return authenticate(channel, cast(KerberosLogin, Played()), lambda name: True, *about)


def responds(*messages: ipc.RpcSaslProto | bytes) -> Handler:
    """Return a server that sends one of these responses per request, and then nothing."""

    def handle(peer: socket.socket) -> None:
        exact(peer, len(PREAMBLE))
        for message in messages:
            read_frame(peer)
            peer.sendall(message if isinstance(message, bytes) else frame(HEADER, message))
        silent(peer)

    return handle


def challenge(token: bytes) -> ipc.RpcSaslProto:
    return Message(state=Message.CHALLENGE, token=token)


SUCCESS = Message(state=Message.SUCCESS)
PRIVACY = challenge(b"*\x04\0\xff\xff")


@pytest.mark.parametrize(
    ("messages", "why"),
    [
        ((GARBAGE,), "garbage"),
        ((OFFER, GARBAGE), "garbage"),
        ((OFFER, challenge(b"*")), "no known protection"),
        ((OFFER, challenge(b"*\0\0\0\0")), "no known protection"),
        ((OFFER, challenge(b"*\x04\0\0\0"), SUCCESS), "too small"),
        ((OFFER, PRIVACY, SUCCESS, GARBAGE), "garbage"),
        ((OFFER, PRIVACY, SUCCESS, Message(state=Message.WRAP, token=b"unsealed")), "not protected"),
    ],
)
def test_garbage_during_the_login_is_an_error(messages: tuple[Any, ...], why: str) -> None:
    with serving(responds(*messages)) as port, pytest.raises(Unreachable, match=why):
        DataNodeServer(Connection("127.0.0.1", port, user="", timeout_s=5, login=login)).info()


def test_a_dripping_response_times_out() -> None:
    def drips(peer: socket.socket) -> None:
        exact(peer, len(PREAMBLE))
        for byte in frame(HEADER, OFFER):
            peer.sendall(bytes([byte]))
            time.sleep(0.2)

    began = time.monotonic()
    with serving(drips) as port, pytest.raises(Unreachable, match="within 500 ms"):
        DataNodeServer(Connection("127.0.0.1", port, user="", timeout_s=0.5, login=login)).info()
    assert time.monotonic() - began < 2


def test_the_next_call_logs_in_again_after_a_local_failure(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(rpc, "IDLE_LIMIT_S", float("inf"))
    tried = []

    def no_keytab(channel: Channel, *about: Any) -> Channel:
        tried.append(channel)
        raise ConfigError("the keytab cannot be used")

    with serving(silent) as port, Connection("127.0.0.1", port, user="", timeout_s=0.5, login=no_keytab) as client:
        for _ in range(2):
            with pytest.raises(BdopsError):
                DataNodeServer(client).info()
    assert len(tried) == 2


def instance(**ports: int) -> Instance:
    host, settings = Host(name="nn1", address="127.0.0.1"), Settings(security="kerberos", **ports)
    return Instance(cluster="c", component="hdfs", host=host, roles=frozenset({"namenode"}), settings=settings)


def page(status: str, body: str = "") -> Handler:
    return answers(f"HTTP/1.1 {status}\r\nContent-Length: {len(body)}\r\n\r\n{body}")


def test_a_journalnode_that_rejects_the_login_has_an_error() -> None:
    """A rejected login affects NameNodes too. A denied call only means that the JournalNode serves NameNodes alone."""
    refusal = ipc.RpcResponseHeaderProto(
        callId=rpc.SASL_CALL_ID,
        status=ipc.RpcResponseHeaderProto.FATAL,
        exceptionClassName="javax.security.sasl.SaslException",
        errorMsg="GSS initiate failed",
    )
    bean = '{"beans": [{"LastPromisedEpoch": 3, "LastWrittenTxId": 7, "TxnsWritten": 7}]}'
    with serving(responds(frame(refusal))) as port, serving(page("200 OK", bean)) as web:
        journalnode = instance(rpc_port=port, http_port=web)
        state = read_journalnode(Server(journalnode, "journalnode", 5, time.monotonic() + 5), "ns")
    assert "rejected the Kerberos login" in (state.error or "")


def test_a_router_is_queried_with_a_ticket(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(KerberosLogin, "negotiate", lambda self, host: (f"Negotiate {host}", host))
    bean = '{"beans": [{"RouterStatus": "RUNNING", "Nameservices": "{}"}]}'

    def router(peer: socket.socket) -> None:
        while asked := peer.recv(65536):
            answer = (
                ("200 OK", bean) if b"Negotiate 127.0.0.1" in asked else ("401 No\r\nWWW-Authenticate: Negotiate", "")
            )
            peer.sendall(f"HTTP/1.1 {answer[0]}\r\nContent-Length: {len(answer[1])}\r\n\r\n{answer[1]}".encode())

    with serving(router) as port:
        assert read_router(f"127.0.0.1:{port}", Settings(security="kerberos"), 5).status == "RUNNING"


@pytest.mark.parametrize(
    ("server", "is_it"),
    [
        (page("200 OK", "{}"), True),
        (page("403 Forbidden", '{"RemoteException": {"exception": "StandbyException"}}'), True),
        (page("401 Unauthorized"), False),
        (page("503 Busy"), None),
        (silent, None),
    ],
)
def test_anonymous_webhdfs_access_is_detected(server: Handler, is_it: bool | None) -> None:
    with serving(server) as port:
        began = time.monotonic()
        assert allows_anonymous(instance(http_port=port), timeout_s=5, until=began + 0.5) is is_it
        assert time.monotonic() - began < 2
