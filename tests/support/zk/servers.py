"""A fake client port for four-letter commands."""

from __future__ import annotations

import socket
from typing import Any

WHITELIST = "{} is not executed because it is not in the whitelist.\n"


def words(replies: dict[str, str]) -> Any:
    """Return a handler that answers only these commands and never grants a session."""

    def handle(connection: socket.socket) -> None:
        word = connection.recv(4).decode(errors="replace")
        if not word.isalpha():
            while connection.recv(4096):
                pass
            return
        connection.sendall(replies.get(word, WHITELIST.format(word)).encode())

    return handle
