"""A channel that sends nothing after its CLOSE, as RFC 4254, 5.3 asks.

paramiko answers the server's CLOSE in a thread of its own, so our data or EOF can come after that answer. sshd then
ends the whole connection, or gives them to the next channel that has got the same number.
"""

from __future__ import annotations

import threading
from typing import TYPE_CHECKING, Any, cast

if TYPE_CHECKING:
    import paramiko

_CLOSE = 97


def in_order(channel: paramiko.Channel) -> paramiko.Channel:
    """The same channel, made safe. Call it before anything is sent."""
    channel.transport = cast("paramiko.Transport", _UntilClosed(channel.transport))
    return channel


class _UntilClosed:
    """The transport as one channel sees it."""

    def __init__(self, transport: Any) -> None:
        self._transport = transport
        self._sending = threading.RLock()
        self._is_closed = False

    def __getattr__(self, name: str) -> Any:
        return getattr(self._transport, name)

    def _send_user_message(self, message: paramiko.Message) -> None:
        with self._sending:
            if not self._is_closed:
                self._is_closed = message.asbytes()[0] == _CLOSE
                self._transport._send_user_message(message)
