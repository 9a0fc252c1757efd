"""A channel that sends nothing after its CLOSE, as RFC 4254, section 5.3 requires.

paramiko answers the server's CLOSE in its own thread, so data or an EOF can follow that answer. sshd then closes the
whole connection, or delivers them to the next channel with the same number.
"""

from __future__ import annotations

import threading
from typing import TYPE_CHECKING, Any, cast

if TYPE_CHECKING:
    import paramiko

_CLOSE = 97


def stop_sending_after_close(channel: paramiko.Channel) -> paramiko.Channel:
    """Make a channel drop messages after its CLOSE. Call this before anything is sent."""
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
