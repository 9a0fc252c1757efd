"""A server on a loopback port that speaks enough of Kafka's protocol for a check, and records its requests."""

from __future__ import annotations

import struct
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from socket import socket
from typing import Any

from kafka.protocol.admin import DescribeClusterRequest, DescribeClusterResponse, ListGroupsRequest, ListGroupsResponse
from kafka.protocol.metadata import ApiVersionsRequest, ApiVersionsResponse, MetadataRequest, MetadataResponse

Responder = Callable[[Any], Any]
"""Returns the response to a request, or None to stay silent."""

_DESCRIBE = 8
_DEFAULTS: Mapping[Any, Responder] = {
    DescribeClusterRequest: lambda _: DescribeClusterResponse(cluster_id="fake", authorized_operations={_DESCRIBE}),
    MetadataRequest: lambda _: MetadataResponse(),
    ListGroupsRequest: lambda _: ListGroupsResponse(),
}


@dataclass
class FakeBroker:
    """A handler for `tests.support.servers.serving`. `responders` adds request types, or replaces their responses."""

    responders: Mapping[Any, Responder] = field(default_factory=dict)
    received: list[str] = field(default_factory=list)

    def __call__(self, client: socket) -> None:
        responders = {**_DEFAULTS, **self.responders}
        apis = [ApiVersionsResponse.ApiVersion(api_key=t.API_KEY, max_version=t.max_version) for t in responders]
        responders[ApiVersionsRequest] = lambda _: ApiVersionsResponse(api_keys=apis)
        types = {kind.API_KEY: kind for kind in responders}
        stream = client.makefile("rb")
        while head := stream.read(4):
            frame = stream.read(int.from_bytes(head))
            key, version, correlation = struct.unpack_from(">hhi", frame)
            kind = types[key]
            self.received.append(kind.__name__.removesuffix("Request"))
            if (response := responders[kind](kind.decode(frame, version=version, header=True))) is not None:
                response.API_VERSION = version
                response.with_header(correlation_id=correlation)
                client.sendall(response.encode(header=True, framed=True))
