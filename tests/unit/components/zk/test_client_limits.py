"""Every ZooKeeper client has a deadline for the whole exchange, and a size limit."""

from __future__ import annotations

import gzip
import io
import socket
import struct
import time
import tracemalloc
from collections.abc import Callable

import pytest

from bdops.components.zk.client import four_letter
from bdops.components.zk.client.admin import AdminServer
from bdops.components.zk.client.session import ensemble_config
from bdops.components.zk.client.transfer import Endpoint, snapshot_stream
from bdops.components.zk.settings import Settings
from bdops.components.zk.snapshots.format import Damaged, summarize
from bdops.core.model import Host, Instance
from bdops.errors import Unreachable
from tests.support.servers import Handler, http, serving
from tests.support.zk.snapshots import node, written

pytestmark = pytest.mark.timeout(60)
CONNECTED = struct.pack(">iiiqi16s?", 37, 0, 4000, 7, 16, bytes(16), False)
HEADER = b"ZKSN" + struct.pack(">iq", 2, -1)


def endless(head: bytes, piece: bytes, pause_s: float = 0.0) -> Handler:
    def handle(connection: socket.socket) -> None:
        connection.recv(4096)
        connection.sendall(head)
        while True:
            time.sleep(pause_s)
            connection.sendall(piece)

    return handle


def read_config(port: int) -> None:
    host, settings = Host(name="node1", address="127.0.0.1"), Settings(client_port=port)
    ensemble_config(Instance(cluster="c", component="zk", host=host, roles=frozenset(), settings=settings), timeout_s=1)


def peak_mib(call: Callable[[], object], error: type[Exception]) -> float:
    tracemalloc.start()
    try:
        with pytest.raises(error):
            call()
        return tracemalloc.get_traced_memory()[1] / 2**20
    finally:
        tracemalloc.stop()


def test_an_endless_answer_to_a_four_letter_command_is_an_error() -> None:
    with serving(endless(b"", b"zk_x\t1\n" * 100_000)) as port, pytest.raises(Unreachable, match="larger than"):
        four_letter.send_command("mntr", ("127.0.0.1", port), timeout_s=40)


def test_deeply_nested_json_from_the_admin_server_is_an_error() -> None:
    with (
        serving(http({"monitor": "[" * 200_000})) as port,
        AdminServer(("127.0.0.1", port), "/commands", timeout_s=20) as admin,
        pytest.raises(Unreachable, match="not from an AdminServer"),
    ):
        admin.ask("monitor")


@pytest.mark.parametrize("head", [b"", CONNECTED], ids=["handshake", "answer"])
def test_a_dripping_server_does_not_hold_a_session(head: bytes) -> None:
    with serving(endless(head + struct.pack(">i", 1 << 20), b"z", 0.05)) as port, pytest.raises(Unreachable):
        read_config(port)


def test_a_session_does_not_read_a_packet_of_any_size() -> None:
    with serving(endless(CONNECTED + struct.pack(">i", 2**31 - 1), bytes(1 << 20), 0.01)) as port:
        assert peak_mib(lambda: read_config(port), Unreachable) < 32


def test_a_dripping_snapshot_ends_at_the_deadline() -> None:
    head = b"HTTP/1.1 200 OK\r\nContent-Length: 1000000\r\n\r\n"
    with (
        serving(endless(head, b"z", 0.01)) as port,
        pytest.raises(Unreachable),
        snapshot_stream(Endpoint(address=("127.0.0.1", port)), timeout_s=0.1) as stream,
    ):
        stream.read(1_000_000)


def test_a_compressed_snapshot_is_unpacked_in_pieces() -> None:
    packed = gzip.compress(bytes(64 << 20), compresslevel=1)
    assert peak_mib(lambda: summarize(io.BytesIO(packed)), Damaged) < 16
    large = written([node(""), node("/a", bytes(5 << 20))])
    assert summarize(io.BytesIO(gzip.compress(large))) == summarize(io.BytesIO(large))


@pytest.mark.parametrize(
    ("body", "message"),
    [
        (struct.pack(">i", 1 << 27), "sessions"),
        (struct.pack(">iiqi", 0, 1, 1, 2**31 - 1), "entries"),
        (struct.pack(">iiqiii", 0, 1, 1, 1, 31, 200 << 20), "ACLs take"),
        (struct.pack(">iiqiii", 0, 1, 1, 1, 31, 1) + b"\xff", "decode"),
    ],
)
def test_a_snapshot_with_an_oversized_or_invalid_table_is_refused(body: bytes, message: str) -> None:
    with pytest.raises(Damaged, match=message):
        summarize(io.BytesIO(HEADER + body))
