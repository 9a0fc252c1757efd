"""Reads several znodes with one `multiRead` request (ZooKeeper 3.6, ZOOKEEPER-3402).

The server checks the ACL of each znode, and returns an error for that znode alone.
"""

from __future__ import annotations

import struct
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from kazoo.protocol.serialization import GetChildren, GetData, MultiHeader, int_struct, stat_struct, write_string
from kazoo.protocol.states import ZnodeStat

from bdops.components.zk.client.raw import Request, send

if TYPE_CHECKING:
    from kazoo.client import KazooClient

OP_MULTI_READ = 22
_HEADER = struct.Struct("!i?i")
_END = bytes(MultiHeader(-1, True, -1).serialize())
_NO_WATCH = b"\0"


def stats_async(client: KazooClient, paths: Sequence[str]) -> Any:
    """Request the stat of each path; None stands for an error. The server also sends the data, which is dropped."""
    return _send(client, GetData.type, paths)


def children_async(client: KazooClient, paths: Sequence[str]) -> Any:
    """Request the names of the children of each path; None stands for an error."""
    return _send(client, GetChildren.type, paths)


def _send(client: KazooClient, operation: int, paths: Sequence[str]) -> Any:
    header = _HEADER.pack(operation, False, -1)
    body = b"".join(header + write_string(path) + _NO_WATCH for path in paths)
    return send(client, Request(OP_MULTI_READ, body + _END, parse_response))


def parse_response(packet: bytes, offset: int) -> list[ZnodeStat | list[str] | None]:
    """Return one result for each operation of a response."""
    results: list[ZnodeStat | list[str] | None] = []
    while True:
        operation, is_done, _ = _HEADER.unpack_from(packet, offset)
        if is_done:
            return results
        (number,) = int_struct.unpack_from(packet, offset + _HEADER.size)  # A length, a count or an error code.
        offset += _HEADER.size + int_struct.size
        if operation == GetData.type:
            offset += max(0, number) + stat_struct.size
            results.append(ZnodeStat._make(stat_struct.unpack_from(packet, offset - stat_struct.size)))
        elif operation == GetChildren.type:
            names, offset = _parse_names(packet, offset, number)
            results.append(names)
        else:
            results.append(None)


def _parse_names(packet: bytes, offset: int, count: int) -> tuple[list[str], int]:
    names = []
    for _ in range(count):
        start = offset + int_struct.size
        offset = start + max(0, int_struct.unpack_from(packet, offset)[0])
        names.append(packet[start:offset].decode())
    return names, offset
