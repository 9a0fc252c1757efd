"""Creates containers and TTL znodes, for which kazoo has no call. This is the only use of its private `_call`."""

from __future__ import annotations

import struct
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from kazoo.protocol.serialization import Create2

if TYPE_CHECKING:
    from kazoo.client import KazooClient
    from kazoo.security import ACL

# ZooDefs.OpCode and CreateMode of ZooKeeper 3.5.3 and later.
OP_CREATE_CONTAINER, OP_CREATE_TTL = 19, 21
MODE_CONTAINER, MODE_PERSISTENT_WITH_TTL = 4, 5


@dataclass(frozen=True, slots=True)
class _Request:
    """A request as kazoo sends it. The server answers both kinds like a `create2`."""

    type: int
    body: bytes

    def serialize(self) -> bytes:
        return self.body

    def deserialize(self, answer: bytes, offset: int) -> Any:
        return Create2.deserialize(answer, offset)


def create_container_async(client: KazooClient, path: str, data: bytes | None, acl: Sequence[ACL]) -> Any:
    """Create a znode that the server deletes after its last child is gone."""
    return _send(client, _Request(OP_CREATE_CONTAINER, bytes(Create2(path, data, acl, MODE_CONTAINER).serialize())))


def create_ttl_async(client: KazooClient, path: str, data: bytes | None, acl: Sequence[ACL], ttl_ms: int) -> Any:
    """Create a znode that the server deletes when it has no children and was not changed for `ttl_ms`."""
    body = bytes(Create2(path, data, acl, MODE_PERSISTENT_WITH_TTL).serialize()) + struct.pack(">q", ttl_ms)
    return _send(client, _Request(OP_CREATE_TTL, body))


def _send(client: KazooClient, request: _Request) -> Any:
    result = client.handler.async_result()
    client._call(request, result)
    return result
