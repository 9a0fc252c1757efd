"""What DNS says of hosts, with a deadline: a resolver that hangs must not hold a check or a job."""

from __future__ import annotations

import socket
import threading
from collections.abc import Callable
from concurrent.futures import Future
from functools import partial
from typing import TypeVar

T = TypeVar("T")

LOOKUP_S = 3.0
"""Who has not answered by then is away: the system's own patience is 5 s for each server and try."""


def call_with_deadline(call: Callable[[], T], timeout_s: float) -> T:
    """What `call` returns, in time, for a library without deadlines: its thread is left behind, and ends with bdops.

    Raises what `call` does, and TimeoutError, which is an OSError.
    """
    answer: Future[T] = Future()

    def run() -> None:
        try:
            answer.set_result(call())
        except BaseException as e:
            answer.set_exception(e)

    threading.Thread(target=run, name="timely", daemon=True).start()
    return answer.result(timeout_s)


def reverse_lookup(address: str) -> str | None:
    """The name of an IP address; None where DNS has none, or does not answer."""
    try:
        return call_with_deadline(partial(socket.gethostbyaddr, address), LOOKUP_S)[0]
    except OSError:
        return None


def full_name(name: str) -> str | None:
    """What DNS calls a host of this name, which may be short or an alias; None where it does not tell."""
    look = partial(socket.getaddrinfo, name, None, type=socket.SOCK_STREAM, flags=socket.AI_CANONNAME)
    try:
        return call_with_deadline(look, LOOKUP_S)[0][3] or None
    except OSError:
        return None


def resolve_addresses(name: str) -> frozenset[str]:
    """The IP addresses that a host's name leads to; none where DNS does not tell."""
    try:
        found = call_with_deadline(partial(socket.getaddrinfo, name, None, type=socket.SOCK_STREAM), LOOKUP_S)
    except OSError:
        return frozenset()
    return frozenset(str(entry[4][0]) for entry in found)
