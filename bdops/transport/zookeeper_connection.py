"""A kazoo connection with a deadline and a size limit for each packet. It overrides kazoo's private methods.

kazoo allocates any announced length, gives each `recv` a new timeout, and waits for its thread without a limit.
"""

from __future__ import annotations

import socket
import ssl
import time
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from kazoo.exceptions import ConnectionDropped
from kazoo.protocol.connection import ConnectionHandler

if TYPE_CHECKING:
    from kazoo.client import KazooClient

MAX_PACKET_BYTES = 128 << 20
"""ZooKeeper's own client accepts 1 MB by default (`jute.maxbuffer`)."""
CHUNK_BYTES = 1 << 20


class LimitedConnection(ConnectionHandler):
    """Drops the connection if a packet is too large, or takes longer than `timeout_s` and kazoo's own timeout."""

    def __init__(self, client: KazooClient, *, timeout_s: float, **options: Any) -> None:
        super().__init__(client, client._conn_retry.copy(), logger=client.logger, **options)
        self._timeout_s = timeout_s

    def _read(self, length: int, timeout: float) -> bytes:
        if not 0 <= length <= MAX_PACKET_BYTES:
            raise ConnectionDropped(f"the server announces a packet of {length:,} bytes")
        deadline = time.monotonic() + max(timeout, self._timeout_s)
        packet = bytearray()
        with self._socket_error_handling():
            while len(packet) < length:
                self._await_data(min(timeout, deadline - time.monotonic()))
                with suppress(ssl.SSLWantReadError, ssl.SSLWantWriteError):
                    if not (chunk := self._socket.recv(min(CHUNK_BYTES, length - len(packet)))):
                        raise ConnectionDropped("socket connection broken")
                    packet += chunk
        return bytes(packet)

    def _await_data(self, timeout_s: float) -> None:
        is_buffered = isinstance(self._socket, ssl.SSLSocket) and self._socket.pending() > 0
        if timeout_s <= 0 or not (is_buffered or self.handler.select([self._socket], [], [], timeout_s)[0]):
            raise self.handler.timeout_exception("socket time-out during read")

    def stop(self, timeout: float | None = None) -> bool:
        """Close the socket if the server does not confirm the end of the session in time."""
        if not self.connection_stopped.wait(self._timeout_s) and (open_socket := self._socket) is not None:
            with suppress(OSError):
                open_socket.shutdown(socket.SHUT_RDWR)
        return bool(super().stop(timeout))


def limit_connection(client: KazooClient, *, timeout_s: float) -> None:
    """Give a client that is not started yet a LimitedConnection."""
    client._connection = LimitedConnection(client, timeout_s=timeout_s)
