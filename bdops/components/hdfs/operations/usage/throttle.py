"""Calls that go through much of a namespace, made so that its clients do not notice."""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import TypeVar

from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.collect.active_namenode import read_quota
from bdops.components.hdfs.snapshots.calls import NO_SUCH_FILE, Entry, entry_of, page_after
from bdops.components.hdfs.state import QuotaUse
from bdops.errors import NotAuthorised, Unreachable
from bdops.transport.hadoop.rpc import RemoteError

T = TypeVar("T")
REST = 3
"""bdops rests so many times as long as a call took. A busy NameNode answers late, and is asked less."""
CALL_S = 60.0
NO_TIME = "not counted in time (--for)"


@dataclass
class Gentle:
    """The active NameNode, one call at a time. Calls raise what NameNode's do.

    `until` is the moment of monotonic() after which nothing is counted any more.
    """

    namenode: NameNode
    until: float = math.inf
    wait: Callable[[float], None] = time.sleep
    _rested_at: float = 0.0

    @property
    def is_over(self) -> bool:
        return max(time.monotonic(), self._rested_at) > self.until

    def call(self, ask: Callable[[NameNode], T]) -> T:
        self.wait(max(0.0, self._rested_at - time.monotonic()))
        began = time.monotonic()
        try:
            return ask(self.namenode)
        finally:
            self._rested_at = time.monotonic() + REST * (time.monotonic() - began)

    def entry(self, path: str) -> Entry | None:
        return self.call(lambda n: entry_of(n, path))

    def page(self, folder: str, after: bytes) -> tuple[dict[bytes, Entry], bool]:
        """Up to 1000 entries (`dfs.ls.limit`), without the places of blocks, and whether there are more."""
        return self.call(lambda n: page_after(n, folder, after))

    def entries(self, folder: str) -> Iterator[tuple[str, Entry]]:
        """What is in a directory, with whole paths; nothing when it is not there."""
        after, more = b"", True
        while more:
            page, more = self.page(folder, after)
            yield from ((below(folder, name), entry) for name, entry in page.items())
            after = next(reversed(page), after)

    def directories(self, pattern: str) -> list[str]:
        """Those that a path with `*`, `?` or `[` in its parts stands for. A path without is given as it is."""
        found = ["/"]
        for part in filter(None, pattern.split("/")):
            if any(sign in part for sign in "*?["):
                inside = (path for folder in found for path, entry in self.entries(folder) if entry.kind == "dir")
                found = [path for path in inside if fnmatchcase(path.rpartition("/")[2], part)]
            else:
                found = [below(folder, part.encode()) for folder in found]
        return found

    def count(self, path: str) -> QuotaUse | str | None:
        """Names and bytes below a directory; why they are not known; None where it is not there.

        Of one with a quota the NameNode knows them. Any other it counts, and lets clients in between
        (`dfs.content-summary.limit`). It goes on with a count that we no longer wait for: then no other is begun.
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


def below(folder: str, name: bytes) -> str:
    """The path of an entry of a directory."""
    return f"{folder.rstrip('/')}/{name.decode(errors='replace')}"
