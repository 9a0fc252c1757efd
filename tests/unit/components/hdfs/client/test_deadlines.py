"""Hadoop's HTTP exchanges end at their deadline, and `--timeout` extends the fixed deadlines."""

from __future__ import annotations

import threading
import time
from dataclasses import replace
from functools import partial
from itertools import count
from socket import socket

import pytest

from bdops.components.hdfs.client import webhdfs
from bdops.components.hdfs.client.fsck import fsck
from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.core.timeouts import using_timeout
from bdops.errors import Unreachable
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.http import HttpServer, at_minimum_rate, parse_beans
from tests.support.answers import deployment_of
from tests.support.servers import answers, serving

pytestmark = pytest.mark.timeout(60)


def drips_a_body(connection: socket) -> None:
    connection.recv(4096)
    connection.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 100000\r\n\r\n")
    while not threading.Event().wait(0.02):
        connection.sendall(b"z")


def test_a_dripping_fsck_ends_at_the_deadline() -> None:
    with serving(drips_a_body) as port, pytest.raises(Unreachable):
        list(fsck(HttpServer("127.0.0.1", port, user="hdfs", timeout_s=0.5), "/"))


def test_a_dripping_checksum_ends_at_the_deadline() -> None:
    with serving(drips_a_body) as datanode:
        redirect = f"HTTP/1.1 307 Moved\r\nLocation: http://127.0.0.1:{datanode}/f\r\nContent-Length: 0\r\n\r\n"
        with serving(answers(redirect)) as namenode, pytest.raises(Unreachable) as late:
            WebFiles((partial(HttpServer, "127.0.0.1", namenode, user="hdfs", timeout_s=2),), "hdfs").checksum("/f")
    assert str(datanode) in str(late.value.where)


def test_a_dripping_file_ends(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(webhdfs, "TIMEOUT_S", 0.1)
    with serving(drips_a_body) as datanode:
        redirect = f"HTTP/1.1 307 Moved\r\nLocation: http://127.0.0.1:{datanode}/f\r\nContent-Length: 0\r\n\r\n"
        with serving(answers(redirect)) as namenode, pytest.raises(Unreachable, match="per second"):
            list(WebFiles((partial(HttpServer, "127.0.0.1", namenode, user="hdfs", timeout_s=30),), "hdfs").read("/f"))


def test_a_long_transfer_above_the_minimum_rate_completes() -> None:
    parts = [b"z" * 20_000] * 500
    assert list(at_minimum_rate(parts, grace_s=60, where="dn", clock=count().__next__)) == parts


def test_a_deeply_nested_answer_is_no_crash() -> None:
    with pytest.raises(Unreachable):
        parse_beans(b"[" * 200_000, where="nn1")


def test_the_timeout_option_extends_a_fixed_deadline() -> None:
    def slow(connection: socket) -> None:
        time.sleep(0.5)
        answers("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok")(connection)

    with serving(slow) as port:
        (model,) = deployment_of("hdfs", {"nameservice": "a", "roles": {"namenode": {"hosts": ["node1"]}}}).instances
        settings = replace(model.settings, http_port=port)
        namenode = replace(model, host=replace(model.host, address="127.0.0.1"), settings=settings)
        with pytest.raises(Unreachable):
            connections.web(namenode, timeout_s=0.1).ask("/")
        with using_timeout(30):
            assert connections.web(namenode, timeout_s=0.1).ask("/").body == b"ok"
