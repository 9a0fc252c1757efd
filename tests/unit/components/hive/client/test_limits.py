"""The Thrift and MySQL clients give up on an answer that drips or is too large."""

from __future__ import annotations

import struct
import time
from socket import socket

import pytest

from bdops.components.hive.client import mysql
from bdops.components.hive.client.metastore import Metastore
from bdops.components.hive.client.server import Server
from bdops.components.hive.settings import METASTORE, SERVER, Database, Settings
from bdops.core.model import Host, Instance, SecretRef
from bdops.errors import Unreachable
from tests.support.servers import Handler, serving

DRIP_S = 30
HUGE = 2**31 - 1


def sends(start: bytes, *, speaks_first: bool = False) -> Handler:
    """A server that begins an answer, and then sends one more byte every 50 ms."""

    def handle(connection: socket) -> None:
        if not speaks_first:
            connection.recv(4096)
        connection.sendall(start)
        for _ in range(DRIP_S * 20):
            time.sleep(0.05)
            connection.sendall(b"z")

    return handle


def instance(role: str, port: int) -> Instance:
    host, settings = Host(name="here", address="127.0.0.1"), Settings(port=port)
    return Instance(cluster="c", component="hive", host=host, roles=frozenset({role}), settings=settings)


def version_of_length(size: int) -> bytes:
    return b"\x80\x01\0\x02" + struct.pack(">I", 10) + b"getVersion" + struct.pack(">IBHI", 0, 11, 0, size)


@pytest.mark.parametrize(("size", "error"), [(1000, "within"), (300 << 20, "larger than")])
def test_a_metastore_call_has_a_deadline_and_a_size_limit(size: int, error: str) -> None:
    with serving(sends(version_of_length(size))) as port, Metastore(instance(METASTORE, port), timeout_s=2) as client:
        began = time.monotonic()
        with pytest.raises(Unreachable, match=error):
            client.call("getVersion")
    assert time.monotonic() - began < DRIP_S / 2


def test_a_sasl_frame_that_is_too_large_is_refused() -> None:
    logged_in = struct.pack(">BI", 5, 0)
    with serving(sends(logged_in + struct.pack(">I", HUGE))) as port, pytest.raises(Unreachable, match="larger than"):
        Server(instance(SERVER, port), timeout_s=10)


def ask_mysql(port: int, timeout_s: float) -> None:
    database = Database(kind="mysql", address="127.0.0.1", port=port, password=SecretRef(env="TEST_PASSWORD"))
    mysql.rows(database, "SELECT 1", timeout_s=timeout_s)


def test_a_mysql_answer_that_drips_ends_at_the_deadline(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TEST_PASSWORD", "not-checked")
    began = time.monotonic()
    with serving(sends(b"\xff\xff\0\0", speaks_first=True)) as port, pytest.raises(Unreachable, match="timed out"):
        ask_mysql(port, 2)
    assert time.monotonic() - began < DRIP_S / 2


def test_a_mysql_answer_that_does_not_end_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    def floods(connection: socket) -> None:
        for number in range(6):
            connection.sendall(b"\xff\xff\xff" + bytes([number]) + bytes(0xFFFFFF))

    monkeypatch.setenv("TEST_PASSWORD", "not-checked")
    with serving(floods) as port, pytest.raises(Unreachable, match="larger than"):
        ask_mysql(port, 60)
