"""DNS lookups with a deadline, so a hung resolver cannot block a check or a job."""

from __future__ import annotations

import socket
import threading
from collections.abc import Callable
from concurrent.futures import Future
from functools import partial
from typing import TypeVar

T = TypeVar("T")

LOOKUP_S = 3.0
"""Shorter than the system resolver's timeout, which is 5 s per server and attempt."""


def call_with_deadline(call: Callable[[], T], timeout_s: float) -> T:
    """Run `call` in a daemon thread, for libraries without timeouts. The thread is abandoned on timeout.

    Raises the errors of `call`, and TimeoutError, which is an OSError.
    """
    answer: Future[T] = Future()

    def run() -> None:
        try:
            answer.set_result(call())
        except BaseException as e:
            answer.set_exception(e)

    threading.Thread(target=run, name="deadline", daemon=True).start()
    return answer.result(timeout_s)


def reverse_lookup(address: str) -> str | None:
    """Return the name of an IP address, or None if the lookup fails."""
    try:
        return call_with_deadline(partial(socket.gethostbyaddr, address), LOOKUP_S)[0]
    except OSError:
        return None


def full_name(name: str) -> str | None:
    """Return the canonical name for a short name or alias, or None if the lookup fails."""
    lookup = partial(socket.getaddrinfo, name, None, type=socket.SOCK_STREAM, flags=socket.AI_CANONNAME)
    try:
        return call_with_deadline(lookup, LOOKUP_S)[0][3] or None
    except OSError:
        return None


def resolve_addresses(name: str) -> frozenset[str]:
    """Return the IP addresses of a host name, or none if the lookup fails."""
    try:
        entries = call_with_deadline(partial(socket.getaddrinfo, name, None, type=socket.SOCK_STREAM), LOOKUP_S)
    except OSError:
        return frozenset()
    return frozenset(str(entry[4][0]) for entry in entries)
