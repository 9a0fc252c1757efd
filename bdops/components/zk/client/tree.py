"""Walks the tree of znodes with batched and pipelined reads.

The AdminServer's snapshot is no shortcut for a listing. It needs all permissions on the root, ignores the ACLs below
it, writes a file on the server, and uses up the rate limit that the next backup needs.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any, TypeVar

from bdops.components.zk.client.session import result_of
from bdops.errors import NotAuthorised, OperationFailed, Unreachable

if TYPE_CHECKING:
    from kazoo.client import KazooClient

T = TypeVar("T")

WINDOW = 1024
"""The number of znodes, next in the output, that are read together."""
REQUESTS_IN_FLIGHT, BATCHES_IN_FLIGHT, BATCH = 64, 4, 32
SAMPLE_STEP, LARGE_BYTES = 16, 16 << 10
"""A batch returns each znode's data with its stat. It is used only where every 16th znode is small."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Znode:
    """A znode. `owner` is the session (hex) of an ephemeral znode.

    `hidden` is set if its ACL denies listing its children. If the ACL also denies the stat, the numbers are None.
    """

    path: str
    children: int | None = None
    data_bytes: int | None = None
    owner: str | None = None
    modified_ms: int | None = None
    hidden: bool = False


@dataclass(slots=True)
class _Pending:
    """A znode that is not in the output yet. It is complete once its children, if it needs any, are queued."""

    path: str
    levels_left: float
    znode: Znode | None = None
    is_complete: bool = False


def walk(client: KazooClient, root: str, *, depth: int | None = None, timeout_s: float) -> Iterator[Znode]:
    """Yield `root` and the znodes below it, parents first and siblings by name. `depth` 0 is the root alone.

    Memory grows with the depth and the number of siblings, not with the size of the tree.
    Raises OperationFailed if there is no such znode, and Unreachable if the servers stop responding.
    """
    reader, root = _Reader(client, timeout_s), "/" + root.strip("/")
    stack = _with_stats(reader, [_Pending(root, float("inf") if depth is None else depth)])
    if not stack:
        raise OperationFailed(f"there is no znode {root}", hint="bdops zk tree --depth 1", code="ZK_NO_NODE")
    while stack:
        window = stack[-WINDOW:][::-1]
        del stack[-WINDOW:]
        stack += reversed(_with_children(reader, _with_stats(reader, window)))
        while stack and stack[-1].is_complete and (znode := stack.pop().znode):
            yield znode


def _with_stats(reader: _Reader, window: list[_Pending]) -> list[_Pending]:
    """Read the missing stats, and leave out the znodes that were deleted meanwhile."""
    unread = [item for item in window if item.znode is None]
    for item, znode in zip(unread, reader.znodes([item.path for item in unread]), strict=True):
        item.znode = znode
        item.is_complete = not (znode and znode.children and item.levels_left)
    return [item for item in window if item.znode]


def _with_children(reader: _Reader, window: list[_Pending]) -> list[_Pending]:
    """Insert the children of the first parents, until they fill a window."""
    parents, children = [], 0
    for item in window:
        if item.znode and not item.is_complete and children < WINDOW:
            parents.append(item.path)
            children += item.znode.children or 0
    listings = dict(zip(parents, reader.children(parents), strict=True))
    expanded = []
    for item in window:
        expanded.append(item)
        if item.znode and item.path in listings:
            names, base = listings[item.path], item.path.rstrip("/")
            item.znode, item.is_complete = replace(item.znode, hidden=True) if names is None else item.znode, True
            expanded += (_Pending(f"{base}/{name}", item.levels_left - 1) for name in sorted(names or ()))
    return expanded


class _Reader:
    """Reads many paths in batches. What a batch cannot read is requested singly, which gives the reason."""

    def __init__(self, client: KazooClient, timeout_s: float) -> None:
        self._client = client
        self._result = partial(result_of, timeout_s=timeout_s)

    def znodes(self, paths: Sequence[str]) -> list[Znode | None]:
        """Return the znode at each path, or None if it does not exist."""
        from bdops.components.zk.client.multi_read import stats_async

        znodes = dict(self._single_znodes(paths[::SAMPLE_STEP] if len(paths) > BATCH else paths))
        if all((znode.data_bytes or 0) < LARGE_BYTES for znode in znodes.values() if znode):
            unread = [path for path in paths if path not in znodes]
            znodes.update((path, _znode(path, stat)) for path, stat in self._batched(stats_async, unread))
        znodes.update(self._single_znodes([path for path in paths if path not in znodes]))
        return [znodes[path] for path in paths]

    def children(self, paths: Sequence[str]) -> list[list[str] | None]:
        """Return the names of the children of each path, or None if its ACL hides them."""
        from kazoo.exceptions import NoNodeError

        from bdops.components.zk.client.multi_read import children_async

        names = dict(self._batched(children_async, paths if len(paths) > BATCH else ()))
        unread = [path for path in paths if path not in names]
        for path, response in _pipelined(self._client.get_children_async, unread, REQUESTS_IN_FLIGHT):
            try:
                names[path] = self._result(response, path)
            except NotAuthorised:
                names[path] = None
            except NoNodeError:
                names[path] = []
        return [names[path] for path in paths]

    def _single_znodes(self, paths: Sequence[str]) -> Iterator[tuple[str, Znode | None]]:
        for path, response in _pipelined(self._client.exists_async, paths, REQUESTS_IN_FLIGHT):
            try:
                stat = self._result(response, path)
            except NotAuthorised:
                yield path, Znode(path=path, hidden=True)
            else:
                yield path, None if stat is None else _znode(path, stat)

    def _batched(self, request: Callable[..., Any], paths: Sequence[str]) -> Iterator[tuple[str, Any]]:
        """Yield the paths that batches could read, with their results."""
        if not paths or not self._supports_batches:
            return
        batches = (paths[start : start + BATCH] for start in range(0, len(paths), BATCH))
        for batch, response in _pipelined(partial(request, self._client), batches, BATCHES_IN_FLIGHT):
            results = zip(batch, self._result(response, batch[0]), strict=False)
            yield from ((path, result) for path, result in results if result is not None)

    @cached_property
    def _supports_batches(self) -> bool:
        """A server before 3.6 rejects the request and closes the connection. The session survives that."""
        from kazoo.exceptions import UnimplementedError

        from bdops.components.zk.client.multi_read import stats_async

        with suppress(UnimplementedError, Unreachable):
            self._result(stats_async(self._client, ["/"]), "/")
            return True
        with suppress(NotAuthorised, Unreachable):  # Only this request can still meet the closing connection.
            self._result(self._client.exists_async("/"), "/")
        return False


def _pipelined(request: Callable[[T], Any], items: Iterable[T], in_flight: int) -> Iterator[tuple[T, Any]]:
    """Yield each item with its asynchronous result, while the next requests are already on their way."""
    sent: deque[tuple[T, Any]] = deque()
    for item in items:
        sent.append((item, request(item)))
        if len(sent) == in_flight:
            yield sent.popleft()
    yield from sent


def _znode(path: str, stat: Any) -> Znode:
    owner = hex(stat.ephemeralOwner) if stat.ephemeralOwner else None
    return Znode(path=path, children=stat.numChildren, data_bytes=stat.dataLength, owner=owner, modified_ms=stat.mtime)
