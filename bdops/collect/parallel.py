"""Queries many servers at once, so that one that hangs only delays its own result."""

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
    """The results by task name. `unread` has the reason for each missing one, and `late` those that timed out."""

    values: Mapping[str, Any]
    unread: Mapping[str, str]
    late: frozenset[str] = frozenset()


def describe_error(error: BaseException) -> str:
    """Describe an error in one line. An error that is not bdops' own includes its type."""
    if isinstance(error, BdopsError):
        return f"{error.message} ({error.where})" if error.where else error.message
    if isinstance(error, KeyError):
        return f"the server's response has no {error}; bdops may not support its version"
    text = str(error).strip().splitlines()
    return f"{type(error).__name__}: {text[0]}" if text else type(error).__name__


def read_all(
    tasks: Mapping[str, Callable[[], Any]], *, timeout_s: float, at_once: int | None = None, enough: int | None = None
) -> Collected:
    """Run the tasks concurrently, at most `at_once` at a time, until all have finished or `timeout_s` has passed.

    The wait also ends once `enough` tasks have succeeded. The threads are daemons: a late one never delays the
    process's exit, and its result is dropped.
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
    while len(values) + len(unread) < len(tasks) and len(values) != enough:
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
    """Resolve a host name to its IP addresses."""
    return frozenset(str(entry[4][0]) for entry in socket.getaddrinfo(name, None, type=socket.SOCK_STREAM))
