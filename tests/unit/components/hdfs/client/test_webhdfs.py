"""WebHDFS against small servers: a standby, an active NameNode, and the DataNode that it names."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from functools import partial
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from bdops.components.hdfs.client.webhdfs import Checksum, WebFiles
from bdops.components.hdfs.settings import Settings
from bdops.core.model import Tls
from bdops.errors import OperationFailed, StateUnknown
from bdops.transport.hadoop.http import HttpServer
from tests.support.servers import serving, silent

FILES: dict[str, bytes] = {}


class Hadoop(BaseHTTPRequestHandler):
    """The role is `standby`, `datanode`, or the address that an active NameNode redirects to."""

    protocol_version = "HTTP/1.1"

    def answer(self, status: int, body: bytes = b"", **headers: str) -> None:
        self.send_response(status)
        for name, value in {**headers, "Content-Length": str(len(body))}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def failure(self, status: int, exception: str, message: str) -> None:
        remote = {"exception": exception, "javaClassName": "x", "message": message}
        self.answer(status, json.dumps({"RemoteException": remote}).encode())

    def do_GET(self) -> None:
        role: str = self.server.role  # type: ignore[attr-defined]
        path, _, query = self.path.partition("?")
        name = path.removeprefix("/webhdfs/v1")
        if role == "standby":
            self.failure(403, "StandbyException", "Operation category READ is not supported in state standby")
        elif "op=MKDIRS" in query:
            self.answer(200, b'{"boolean": true}')
        elif role != "datanode":
            self.answer(307, Location=f"{role}{self.path}&namenoderpcaddress=nn%3A8020")
        elif self.command == "PUT":
            FILES[name] = self.rfile.read(int(self.headers["Content-Length"]))
            self.answer(201)
        elif name not in FILES:
            self.failure(404, "FileNotFoundException", f"File does not exist: {name}\nat a.b")
        elif "op=GETFILECHECKSUM" in query:
            self.answer(200, json.dumps({"FileChecksum": {"algorithm": "MD5", "bytes": "ab", "length": 1}}).encode())
        else:
            self.answer(200, FILES[name])

    do_PUT = do_GET

    def log_message(self, format: str, *args: object) -> None:
        """Do not log requests."""


@contextmanager
def server(role: str) -> Iterator[int]:
    made = ThreadingHTTPServer(("127.0.0.1", 0), Hadoop)
    made.role = role  # type: ignore[attr-defined]
    threading.Thread(target=made.serve_forever, args=(0.01,), daemon=True).start()
    try:
        yield made.server_port
    finally:
        made.shutdown()
        made.server_close()


@pytest.fixture
def web() -> Iterator[WebFiles]:
    """The first NameNode hangs up, the second is a standby."""
    with ExitStack() as stack:
        datanode = stack.enter_context(server("datanode"))
        active = stack.enter_context(server(f"http://127.0.0.1:{datanode}"))
        standby = stack.enter_context(server("standby"))
        gone = stack.enter_context(serving(lambda connection: None))
        ports = (gone, standby, active)
        yield WebFiles(
            tuple(partial(HttpServer, "127.0.0.1", port, user="hdfs", timeout_s=20) for port in ports), "hdfs"
        )


def test_files_are_written_and_read_through_the_datanode_that_is_named(web: WebFiles) -> None:
    path, data = "/a b/ü%2F#?", b"x" * 700_000
    web.write(path, iter([data[:10], data[10:]]), size_bytes=len(data), block_bytes=1 << 20, replication=2)
    assert b"".join(web.read(path)) == data
    assert web.checksum(path) == Checksum("MD5", "ab")
    web.on_active("PUT", "/folder", {"op": "MKDIRS"})


def test_a_datanodes_error_is_reported(web: WebFiles) -> None:
    with pytest.raises(OperationFailed, match=r"GET /none: FileNotFoundException: File does not exist: /none$"):
        list(web.read("/none"))


def test_nobody_is_active(web: WebFiles) -> None:
    with (
        serving(silent) as hung,
        pytest.raises(StateUnknown, match=r"no answer to /webhdfs/v1/x within 2 s; http://127.0.0.1:\d+: standby"),
    ):
        list(
            WebFiles((partial(HttpServer, "127.0.0.1", hung, user="hdfs", timeout_s=2), web.namenodes[1]), "hdfs").read(
                "/x"
            )
        )


def test_a_namenode_that_hangs_is_waited_for_once(web: WebFiles) -> None:
    tries = []

    def hung() -> HttpServer:
        tries.append(port)
        return HttpServer("127.0.0.1", port, user="hdfs", timeout_s=0.5)

    with serving(silent) as port:
        slow = replace(web, namenodes=(hung, *web.namenodes))
        for _ in range(2):
            slow.write("/x", [b"a"], size_bytes=1, block_bytes=0, replication=1, overwrite=True)
    assert len(tries) == 1


def test_tls_has_an_older_name() -> None:
    assert Settings(ca_file="/x.pem").web_tls is None
    assert Settings(http_scheme="https", ca_file="/x.pem").web_tls == Tls(ca="/x.pem")
    assert Settings(http_scheme="https", tls=Tls(ca="/y.pem")).web_tls == Tls(ca="/y.pem")
