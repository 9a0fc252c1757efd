"""Sends requests for which kazoo has no call. This is the only use of its private `_call`."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from kazoo.client import KazooClient


@dataclass(frozen=True, slots=True)
class Request:
    """A request as kazoo sends it. `deserialize` gets the response packet and the offset of its body."""

    type: int
    body: bytes
    deserialize: Callable[[bytes, int], Any]

    def serialize(self) -> bytes:
        return self.body


def send(client: KazooClient, request: Request) -> Any:
    """Queue a request, and return its asynchronous result."""
    result = client.handler.async_result()
    client._call(request, result)
    return result
