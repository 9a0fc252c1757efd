"""Reading many servers at once, so that one that hangs costs its own reading and not the run."""

from __future__ import annotations

import socket
import threading
import time
from collections import deque
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from queue import Empty, SimpleQueue
from typing import Any

from bdops.core.units import format_duration
from bdops.errors import BdopsError


@dataclass(frozen=True, slots=True)
class Collected:
    """`values` holds what was read in time; `unread` why each of the others was not, by the same names.

    late: those of `unread` that did not answer in time; the others did, or failed here.
    """

    values: Mapping[str, Any]
    unread: Mapping[str, str]
    late: frozenset[str] = frozenset()


def describe_error(error: BaseException) -> str:
    """One line for people: an error of ours as it is, another with its type."""
    if isinstance(error, BdopsError):
        return f"{error.message} ({error.where})" if error.where else error.message
    if isinstance(error, KeyError):
        return f"the server's answer has no {error}: its version may be one that bdops does not know"
    text = str(error).strip().splitlines()
    return f"{type(error).__name__}: {text[0]}" if text else type(error).__name__


def read_all(tasks: Mapping[str, Callable[[], Any]], *, timeout_s: float, at_once: int | None = None) -> Collected:
    """Call all tasks at once, or so many; return when all have answered or `timeout_s` has passed.

    A task that fails or is late is in `unread` with the reason. Threads are daemons: a late one never
    delays the end of the process, and what it returns is dropped.
    """
    done: SimpleQueue[tuple[str, Any, BaseException | None]] = SimpleQueue()

    waiting = deque(tasks.items())

    def call() -> None:
        with suppress(IndexError):
            while True:
                name, task = waiting.popleft()
                try:
                    done.put((name, task(), None))
                except BaseException as e:
                    done.put((name, None, e))

    for number in range(min(at_once or len(tasks), len(tasks))):
        threading.Thread(target=call, name=f"read {number}", daemon=True).start()
    values: dict[str, Any] = {}
    unread: dict[str, str] = {}
    deadline = time.monotonic() + timeout_s
    while len(values) + len(unread) < len(tasks):
        try:
            name, value, error = done.get(timeout=max(0.0, deadline - time.monotonic()))
        except Empty:
            waiting.clear()
            break
        if error is None:
            values[name] = value
        else:
            unread[name] = describe_error(error)
    late = [name for name in tasks if name not in values and name not in unread]
    unread |= dict.fromkeys(late, f"no answer within {format_duration(timeout_s)}")
    return Collected(values, unread, frozenset(late))


def addresses_of(name: str) -> frozenset[str]:
    """The IP addresses that a host's name leads to."""
    return frozenset(str(entry[4][0]) for entry in socket.getaddrinfo(name, None, type=socket.SOCK_STREAM))
