"""A port that speaks otherwise than the inventory says is not down; one that hangs or drops all its clients is.

The servers here answer with the bytes that those of Hive 4.0.1 answered with (tests/lab/hive/test_secure.py).
"""

from __future__ import annotations

import socketserver
import struct
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import pytest

from bdops.components.hive.collect.collector import read_state
from bdops.components.hive.settings import METASTORE, SERVER, Settings
from bdops.components.hive.state import HiveState
from bdops.components.hive.views import lists
from bdops.core.model import Deployment, Host, Instance
from tests.support.hive.states import found

Reply = Callable[[bytes], bytes | None]
"""What a server says to a client's first bytes before it closes; None: it waits for more."""
REFUSAL = b"Unsupported mechanism type PLAIN"


def kerberos(heard: bytes) -> bytes:
    return struct.pack(">BI", 3, len(REFUSAL)) + REFUSAL if heard[0] == 1 else b""


def drops_passwords(heard: bytes) -> bytes:
    return b"" if b"PLAIN" in heard else kerberos(heard)


def nosasl(heard: bytes) -> bytes | None:
    return b"\x80\x01\0\x03" if heard[0] == 0x80 else None


def http(heard: bytes) -> bytes:
    return b"HTTP/1.1 400 Illegal character\r\n\r\n"


def tls(heard: bytes) -> bytes:
    return b"\x15\x03\x03\0\x02\x02\x50"


def read(reply: Reply, role: str, **told: Any) -> HiveState:
    class Handler(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            with suppress(OSError):
                said = reply(self.request.recv(4096) or b"?")
                if said is not None:
                    self.request.sendall(said)
                    self.request.shutdown(1)
                while self.request.recv(4096):
                    pass

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        settings = Settings(port=server.server_address[1], web_port=None, **told)
        host = Host(name="sql1", address="127.0.0.1")
        one = Instance(cluster="c", component="hive", host=host, roles=frozenset({role}), settings=settings)
        try:
            return read_state(
                Deployment(cluster="c", component="hive", instances=(one,), settings=settings), timeout_s=4
            )
        finally:
            server.shutdown()


@pytest.mark.parametrize(
    ("reply", "role", "told", "said"),
    [
        (kerberos, METASTORE, {}, "set `auth: kerberos`"),
        (kerberos, SERVER, {}, "set `auth: kerberos`"),
        (kerberos, SERVER, {"auth": "nosasl"}, "it wants a login"),
        (kerberos, SERVER, {"http_path": "cliservice"}, "`http_path: null`"),
        (drops_passwords, SERVER, {}, "closes the connection at our login"),
        (nosasl, SERVER, {}, "set `auth: nosasl`"),
        (http, SERVER, {}, "set `http_path`"),
        (http, METASTORE, {}, "which bdops does not to a metastore"),
        (tls, METASTORE, {}, "set `tls`"),
        (tls, SERVER, {}, "set `tls`"),
    ],
)
def test_what_the_port_wants_is_told(reply: Reply, role: str, told: dict[str, Any], said: str) -> None:
    state = read(reply, role, **told)
    assert said in ((state.servers or ())[0].error or "")
    assert "critical" not in found(state).values()
    assert lists.status(state).summary == "c/hive: bdops did not get into 1 server"


@pytest.mark.parametrize("reply", [lambda heard: None, lambda heard: b""], ids=["hangs", "drops"])
def test_a_server_that_tells_nothing_is_down(reply: Reply) -> None:
    assert found(read(reply, SERVER))["SERVER_DOWN"] == "critical"


def test_a_server_that_ends_after_the_login_is_not_suspected_of_tls() -> None:
    (server,) = read(lambda heard: struct.pack(">BI", 5, 0), SERVER).servers or ()
    assert "closed the connection at OpenSession" in (server.error or "")
    assert "TLS" not in (server.error or "")
