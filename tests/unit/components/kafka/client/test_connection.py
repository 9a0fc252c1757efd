"""A server cannot make a connection wait beyond its deadline, or allocate what it merely announces."""

from __future__ import annotations

import struct
import time
import tracemalloc
from socket import socket

import pytest
from kafka.protocol.metadata import ApiVersionsRequest, ApiVersionsResponse

from bdops.components.kafka.client.connection import Endpoint, connect
from bdops.components.kafka.settings import Security
from bdops.errors import Unreachable
from tests.support.servers import serving

MIB = 2**20


def second_request_fails(size: int, *, drip: bool = False) -> str:
    """Return the error for a server that announces a response of this size, and never completes it."""

    def handle(client: socket) -> None:
        version = struct.unpack_from(">h", client.recv(4096), 6)[0]
        api = ApiVersionsResponse.ApiVersion(api_key=ApiVersionsRequest.API_KEY, min_version=0, max_version=0)
        body = struct.pack(">i", 1) + ApiVersionsResponse(api_keys=[api]).encode(version=version)
        client.sendall(struct.pack(">i", len(body)) + body)
        client.recv(4096)
        client.sendall(struct.pack(">i", size))
        while drip:
            client.sendall(b"x")
            time.sleep(0.02)

    with serving(handle) as port:
        connection = connect(Endpoint("test", "127.0.0.1", port), Security(), deadline=time.monotonic() + 30)
        with pytest.raises(Unreachable) as error:
            connection.call(ApiVersionsRequest(), deadline=time.monotonic() + (0.5 if drip else 30))
        connection.close()
    return error.value.message


def test_a_response_above_the_limit_is_refused() -> None:
    assert "exceeds the limit of 128" in second_request_fails(400 * MIB)


def test_an_announced_size_is_not_allocated() -> None:
    tracemalloc.start()
    try:
        assert "closed the connection" in second_request_fails(100 * MIB)
        assert tracemalloc.get_traced_memory()[1] < 20 * MIB
    finally:
        tracemalloc.stop()


def test_a_dripping_response_ends_at_the_deadline() -> None:
    assert "no answer to ApiVersions" in second_request_fails(MIB, drip=True)
