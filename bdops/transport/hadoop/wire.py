"""Encode and decode the length-prefixed protobuf frames of Hadoop RPC."""

from __future__ import annotations

import struct
from io import BytesIO
from typing import TypeVar

from google.protobuf import proto
from google.protobuf.message import DecodeError, Message

from bdops.errors import Unreachable

M = TypeVar("M", bound=Message)

LARGEST_RESPONSE_BYTES = 128 * 1024 * 1024
"""This is the default of Hadoop's `ipc.maximum.response.length`."""
CHECKED_BYTES = 4096
"""Foreign bytes can pass for a short message, so its required fields are checked. That doubles the parsing time."""


def frame(*messages: Message) -> bytes:
    """Return one call's frame: a four-byte length, then each message with its varint length."""
    body = BytesIO()
    for message in messages:
        proto.serialize_length_prefixed(message, body)
    return struct.pack(">I", len(body.getvalue())) + body.getvalue()


def take(stream: BytesIO, kind: type[M]) -> M:
    """Return the next message of a frame. Raises DecodeError if there is none of that kind."""
    start = stream.tell()
    try:
        message = proto.parse_length_prefixed(kind, stream)
    except ValueError as e:  # The message is truncated.
        raise DecodeError(str(e)) from None
    if message is None:
        raise DecodeError(f"no {kind.DESCRIPTOR.name} in the frame")
    if stream.tell() - start <= CHECKED_BYTES and not message.IsInitialized():
        raise DecodeError(f"{kind.DESCRIPTOR.name} lacks {', '.join(message.FindInitializationErrors())}")
    return message


def foreign_protocol(start: bytes) -> str | None:
    """Name the protocol that begins with these bytes, if it is clearly not Hadoop RPC."""
    if start[:2] in (b"\x15\x03", b"\x16\x03"):
        return "the server speaks TLS"
    if start[:4] in (b"HTTP", b"<htm", b"<!DO"):
        return "the server speaks HTTP"
    if start[:4] == b"SSH-":
        return "the server speaks SSH"
    return None


def length_of(start: bytes, where: str, largest: int = LARGEST_RESPONSE_BYTES) -> int:
    """Return the length of the frame that begins with these bytes. Raises Unreachable if it is not Hadoop RPC."""
    if problem := foreign_protocol(start):
        raise Unreachable(
            f"this is not a Hadoop RPC port: {problem}",
            where=where,
            hint="Check the port. NameNode RPC is 8020, ZKFC 8019, DataNode IPC 9867, JournalNode RPC 8485, "
            "ResourceManager admin 8033.",
        )
    (length,) = struct.unpack(">I", start)
    if length > largest:
        raise Unreachable(f"garbage instead of Hadoop RPC: a frame of {length} bytes", where=where)
    return int(length)
