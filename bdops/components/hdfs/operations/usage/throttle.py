"""A throttled NameNode client for scans of a namespace, so that other clients do not notice them."""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import TypeVar

from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.collect.active_namenode import read_quota
from bdops.components.hdfs.snapshots.calls import NO_SUCH_FILE, Entry, get_entry, list_page
from bdops.components.hdfs.state import QuotaUse
from bdops.errors import NotAuthorised, Unreachable
from bdops.transport.hadoop.rpc import RemoteError

T = TypeVar("T")
PAUSE_FACTOR = 3
"""The pause after a call is this multiple of its duration, so a busy NameNode receives fewer calls."""
CALL_S = 60.0
NO_TIME = "not counted in time (--for)"


@dataclass
class ThrottledNameNode:
    """Calls the active NameNode with pauses. Nothing is counted after the monotonic time `until`."""

    namenode: NameNode
    until: float = math.inf
    wait: Callable[[float], None] = time.sleep
    _next_call_at: float = 0.0

    @property
    def is_over(self) -> bool:
        return max(time.monotonic(), self._next_call_at) > self.until

    def call(self, request: Callable[[NameNode], T]) -> T:
        self.wait(max(0.0, self._next_call_at - time.monotonic()))
        began = time.monotonic()
        try:
            return request(self.namenode)
        finally:
            self._next_call_at = time.monotonic() + PAUSE_FACTOR * (time.monotonic() - began)

    def entry(self, path: str) -> Entry | None:
        return self.call(lambda n: get_entry(n, path))

    def page(self, folder: str, after: bytes) -> tuple[dict[bytes, Entry], bool]:
        """Return up to 1000 entries (`dfs.ls.limit`) without block locations, and whether there are more."""
        return self.call(lambda n: list_page(n, folder, after))

    def entries(self, folder: str) -> Iterator[tuple[str, Entry]]:
        """Yield the entries of a directory with their full paths, or nothing if it does not exist."""
        after, more = b"", True
        while more:
            page, more = self.page(folder, after)
            yield from ((child_path(folder, name), entry) for name, entry in page.items())
            after = next(reversed(page), after)

    def directories(self, pattern: str) -> list[str]:
        """Expand `*`, `?` and `[` in a path to directories. A path without them is returned unchanged."""
        paths = ["/"]
        for part in filter(None, pattern.split("/")):
            if any(wildcard in part for wildcard in "*?["):
                inside = (path for folder in paths for path, entry in self.entries(folder) if entry.kind == "dir")
                paths = [path for path in inside if fnmatchcase(path.rpartition("/")[2], part)]
            else:
                paths = [child_path(folder, part.encode()) for folder in paths]
        return paths

    def count(self, path: str) -> QuotaUse | str | None:
        """Return the names and bytes below a directory, the reason why they are unknown, or None if it does not exist.

        Without a quota the NameNode must count them, and yields its lock meanwhile (`dfs.content-summary.limit`). It
        continues a count that has timed out, so no further count is started then.
        """
        if self.is_over:
            return NO_TIME
        try:
            return self.call(lambda n: read_quota(n, path))
        except RemoteError as e:
            if e.exception.endswith((NO_SUCH_FILE, ".ParentNotDirectoryException")):
                return None
            raise
        except NotAuthorised as e:
            return e.message
        except Unreachable as e:
            self.until = 0.0
            return e.message


def child_path(folder: str, name: bytes) -> str:
    """Return the path of a directory entry."""
    return f"{folder.rstrip('/')}/{name.decode(errors='replace')}"
