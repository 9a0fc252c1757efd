"""Members of share and streams groups, which kafka-python cannot be: one heartbeat joins, and another leaves."""

from __future__ import annotations

import socket
import struct
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from bdops.components.kafka.lab import client
from bdops.components.kafka.snapshots.collect import opened_brokers
from bdops.lab.lab import Lab

SHARE_HEARTBEAT, STREAMS_HEARTBEAT = (76, 1), (88, 0)
"""API key and version."""
JOIN, LEAVE = 0, -1
NULL = NO_TAGS = b"\0"
EMPTY = b"\1"
NULL_STRUCT, STRUCT = b"\xff", b"\1"


def string(text: str) -> bytes:
    return bytes([len(text) + 1]) + text.encode()


def array(item: bytes) -> bytes:
    return b"\2" + item


def int32(number: int) -> bytes:
    return struct.pack(">i", number)


@contextmanager
def share_member(lab: Lab, group: str, topic: str) -> Iterator[None]:
    """Keep a member in a share group, for at most its session timeout of 45 seconds."""
    with _member(lab, group, SHARE_HEARTBEAT, lambda epoch: NULL + (array(string(topic)) if epoch == JOIN else NULL)):
        yield


@contextmanager
def streams_member(lab: Lab, group: str, topic: str) -> Iterator[None]:
    """Keep a member in a streams group whose topology reads the topic."""

    def fields(epoch: int) -> bytes:
        subtopology = string("0") + array(string(topic)) + EMPTY * 5 + NO_TAGS
        topology = STRUCT + int32(0) + array(subtopology) + NO_TAGS
        tasks = topology + EMPTY * 3 if epoch == JOIN else NULL_STRUCT + NULL * 3
        return int32(0) + NULL * 2 + int32(30_000) + tasks + string("process") + NULL_STRUCT + EMPTY + NULL * 2 + b"\0"

    with _member(lab, group, STREAMS_HEARTBEAT, fields):
        yield


@contextmanager
def _member(lab: Lab, group: str, api: tuple[int, int], fields: Callable[[int], bytes]) -> Iterator[None]:
    with opened_brokers(lab.deployment("kafka"), 10) as brokers:
        endpoint = brokers.coordinator(group, time.monotonic() + 30)[1].endpoint

    def heartbeat(epoch: int) -> None:
        header = struct.pack(">hhih", *api, 1, -1) + NO_TAGS
        request = header + string(group) + string("member") + int32(epoch) + fields(epoch) + NO_TAGS
        with socket.create_connection((endpoint.address, endpoint.port), 30) as sock, sock.makefile("rb") as stream:
            sock.sendall(int32(len(request)) + request)
            response = stream.read(struct.unpack(">i", stream.read(4))[0])
        assert struct.unpack_from(">h", response, 9) == (0,), response

    heartbeat(JOIN)
    try:
        yield
    finally:
        heartbeat(LEAVE)
        client.delete_group(lab, group)
