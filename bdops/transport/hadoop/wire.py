"""The frames of Hadoop RPC: protobuf messages with their lengths."""

from __future__ import annotations

import struct
from io import BytesIO
from typing import TypeVar

from google.protobuf import proto
from google.protobuf.message import DecodeError, Message

from bdops.errors import Unreachable

M = TypeVar("M", bound=Message)

LARGEST_RESPONSE_BYTES = 128 * 1024 * 1024
"""Hadoop's `ipc.maximum.response.length`."""
CHECKED_BYTES = 4096
"""Foreign bytes can pass for a short message, so its required fields are checked. That doubles the parsing time."""


def frame(*messages: Message) -> bytes:
    """Messages, each with its varint length, under one four-byte length: what one call looks like on the wire."""
    body = BytesIO()
    for message in messages:
        proto.serialize_length_prefixed(message, body)
    return struct.pack(">I", len(body.getvalue())) + body.getvalue()


def take(stream: BytesIO, kind: type[M]) -> M:
    """The next message of a frame. Raises DecodeError when there is none of that kind."""
    start = stream.tell()
    try:
        message = proto.parse_length_prefixed(kind, stream)
    except ValueError as e:  # a truncated message
        raise DecodeError(str(e)) from None
    if message is None:
        raise DecodeError(f"no {kind.DESCRIPTOR.name} in the frame")
    if stream.tell() - start <= CHECKED_BYTES and not message.IsInitialized():
        raise DecodeError(f"{kind.DESCRIPTOR.name} lacks {', '.join(message.FindInitializationErrors())}")
    return message


def foreign_protocol(start: bytes) -> str | None:
    """What a server speaks whose first bytes are these, when it is plainly not Hadoop RPC."""
    if start[:2] in (b"\x15\x03", b"\x16\x03"):
        return "the server speaks TLS"
    if start[:4] in (b"HTTP", b"<htm", b"<!DO"):
        return "the server speaks HTTP"
    if start[:4] == b"SSH-":
        return "the server speaks SSH"
    return None


def length_of(start: bytes, where: str, largest: int = LARGEST_RESPONSE_BYTES) -> int:
    """The length of the frame that begins so. Raises Unreachable when it is none of Hadoop RPC."""
    if problem := foreign_protocol(start):
        raise Unreachable(
            f"this is no Hadoop RPC port: {problem}",
            where=where,
            hint="check the port: NameNode RPC is 8020, ZKFC 8019, DataNode IPC 9867, JournalNode RPC 8485, "
            "ResourceManager admin 8033",
        )
    (length,) = struct.unpack(">I", start)
    if length > largest:
        raise Unreachable(f"garbage instead of Hadoop RPC: a frame of {length} bytes", where=where)
    return int(length)
