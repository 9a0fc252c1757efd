"""Creates containers and TTL znodes, for which kazoo has no call."""

from __future__ import annotations

import struct
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from kazoo.protocol.serialization import Create2

from bdops.components.zk.client.raw import Request, send

if TYPE_CHECKING:
    from kazoo.client import KazooClient
    from kazoo.security import ACL

# ZooDefs.OpCode and CreateMode of ZooKeeper 3.5.3 and later.
OP_CREATE_CONTAINER, OP_CREATE_TTL = 19, 21
MODE_CONTAINER, MODE_PERSISTENT_WITH_TTL = 4, 5


def create_container_async(client: KazooClient, path: str, data: bytes | None, acl: Sequence[ACL]) -> Any:
    """Create a znode that the server deletes after its last child is gone."""
    body = bytes(Create2(path, data, acl, MODE_CONTAINER).serialize())
    return send(client, Request(OP_CREATE_CONTAINER, body, Create2.deserialize))


def create_ttl_async(client: KazooClient, path: str, data: bytes | None, acl: Sequence[ACL], ttl_ms: int) -> Any:
    """Create a znode that the server deletes when it has no children and was not changed for `ttl_ms`."""
    body = bytes(Create2(path, data, acl, MODE_PERSISTENT_WITH_TTL).serialize()) + struct.pack(">q", ttl_ms)
    return send(client, Request(OP_CREATE_TTL, body, Create2.deserialize))
