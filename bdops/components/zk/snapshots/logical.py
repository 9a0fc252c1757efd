"""Export a subtree as JSON, and import it through a client session.

An export is one JSON document with one znode per line, so any size can be streamed. Ephemeral znodes are counted but
not exported, because an import would make them permanent.
"""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from itertools import chain, islice
from pathlib import Path, PurePosixPath
from typing import TYPE_CHECKING, Any, TextIO

from bdops.components.zk.client.session import session
from bdops.components.zk.snapshots.diff import subtree_nodes
from bdops.components.zk.snapshots.format import Acl, Node
from bdops.core.model import Deployment
from bdops.core.report import Report
from bdops.core.timeouts import request_timeout
from bdops.errors import ConfigError, NotAuthorised, OperationFailed, StepBlocked, Unreachable, UsageError
from bdops.plugin.driver import ActionContext
from bdops.storage.atomic import atomic_create
from bdops.user_files.reading import reject_newer_version

if TYPE_CHECKING:
    from kazoo.client import KazooClient
    from kazoo.protocol.states import ZnodeStat
    from kazoo.security import ACL

FORMAT = "bdops_zk_export"
BATCH = 200
"""The number of requests in flight."""
RESPONSE_S = 30.0
MAX_LISTED = 10
MAX_LINE_CHARS = 64 << 20
TTL_KIND = re.compile(r"ttl ([1-9]\d{0,12}) ms")
"""`Node.kind` of a TTL znode."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """A znode in an export. `path` is relative to the export's root."""

    path: str
    data: bytes | None
    acl: tuple[Acl, ...]
    kind: str = "persistent"


@dataclass(slots=True)
class Exported:
    """The counts of exported and skipped znodes."""

    znodes: int = 0
    ephemerals: list[str] = field(default_factory=list)
    ephemeral_count: int = 0
    others: int = 0
    """The number of containers and TTL znodes. An import preserves their type."""

    def report(self, file: Path) -> Report:
        facts = {
            "file": str(file),
            "znodes": self.znodes,
            "ephemerals left out": self.ephemeral_count,
            "containers and TTL znodes": self.others,
            "_ephemerals": self.ephemerals,
        }
        return Report(facts=facts, summary=f"{self.znodes:,} znodes written")


def export_lines(nodes: Iterable[Node], root: str, source: str, totals: Exported) -> Iterator[bytes]:
    """Yield the export in pieces, and update `totals` along the way."""
    top = "/" + root.strip("/")
    parents: dict[str, list[list[Any]]] = {}
    subtree = subtree_nodes(_noting_parents(nodes, top, parents), root)
    first = list(islice(subtree, 1))  # All parents of the root come before it.
    head = {FORMAT: 1, "root": top, "source": source, **({"parents": parents} if parents else {})}
    yield json.dumps(head)[:-1].encode() + b', "znodes": ['
    separator = b"\n"
    for node in chain(first, subtree):
        if node.ephemeral:
            totals.ephemeral_count += 1
            if len(totals.ephemerals) < MAX_LISTED:
                totals.ephemerals.append(node.name)
            continue
        totals.znodes += 1
        totals.others += node.kind != "persistent"
        yield separator + json.dumps(_to_json(node, top), ensure_ascii=False).encode()
        separator = b",\n"
    yield b'\n], "ephemerals_left_out": %d}\n' % totals.ephemeral_count


def _noting_parents(nodes: Iterable[Node], root: str, parents: dict[str, list[list[Any]]]) -> Iterator[Node]:
    """Pass the znodes through, and record the ACL of each znode between `/` and `root` in `parents`."""
    below_root = root.encode()
    for node in nodes:
        if node.path and below_root.startswith(node.path + b"/"):
            parents[node.name] = _acl_to_json(node.acl)
        yield node


def _acl_to_json(acl: Iterable[Acl]) -> list[list[Any]]:
    return [[a.perms, a.scheme, a.id] for a in acl]


def _acl_from_json(acl: Iterable[Any]) -> tuple[Acl, ...]:
    return tuple(Acl(int(perms), str(scheme), str(id)) for perms, scheme, id in acl)


def _to_json(node: Node, top: str) -> dict[str, Any]:
    relative = node.name[len(top.rstrip("/")) :] or "/"
    body: dict[str, Any] = {"path": relative}
    if node.data is not None:
        try:
            body["data"] = node.data.decode("utf-8")
        except UnicodeDecodeError:
            body["data_base64"] = base64.b64encode(node.data).decode()
    body["acl"] = _acl_to_json(node.acl)
    if node.kind != "persistent":
        body["kind"] = node.kind
    return body


def _bounded(file: TextIO) -> Iterator[str]:
    """Yield the lines of a file. A line that is too long comes in pieces, which are not valid JSON."""
    return iter(partial(file.readline, MAX_LINE_CHARS), "")


def read_export(lines: Iterable[str], where: str) -> Iterator[Entry]:
    """Yield the znodes of an export, parents first. Raise ConfigError if it is invalid."""
    ended = False
    count = 0
    for number, line in enumerate(lines, 1):
        text = line.strip().rstrip(",")
        try:
            if number == 1:
                _header(text, where)
            elif text.startswith("]"):
                json.loads("{" + text[1:].lstrip(",") if text != "]}" else "{}")
                ended = True
            elif text:
                count += 1
                yield _entry(json.loads(text))
        except (ValueError, KeyError, TypeError, AttributeError, RecursionError) as e:
            raise ConfigError(
                f"line {number} is not valid in an export: {e}", where=where, code="EXPORT_INVALID"
            ) from None
    if not ended:
        raise ConfigError(f"the export is truncated after {count} znodes", where=where, code="EXPORT_INVALID")


@dataclass(frozen=True, slots=True)
class _Header:
    """The first line of an export. `parents` has the ACL of each znode above `root`; older exports have none."""

    root: str
    parents: Mapping[str, tuple[Acl, ...]]


def _header(line: str, where: str) -> _Header:
    head = json.loads(line.strip().removesuffix("[") + "[]}")
    reject_newer_version(head.get(FORMAT), 1, "the export", where, code="EXPORT_INVALID")
    if head.get(FORMAT) != 1:
        raise ValueError("this is not a version 1 export")
    return _Header(str(head["root"]), {path: _acl_from_json(acl) for path, acl in head.get("parents", {}).items()})


def _entry(body: Mapping[str, Any]) -> Entry:
    path = body["path"]
    bad = not isinstance(path, str) or not path.startswith("/")
    if bad or (path != "/" and {"", ".", ".."}.intersection(path[1:].split("/"))):
        raise ValueError(f"{path!r} is not a valid path")
    data = body["data"].encode() if "data" in body else None
    if "data_base64" in body:
        data = base64.b64decode(body["data_base64"], validate=True)
    acl = _acl_from_json(body["acl"])
    kind = body.get("kind", "persistent")
    if kind not in ("persistent", "container") and not TTL_KIND.fullmatch(kind):
        raise ValueError(f"{kind!r} is not a kind of znode that can be imported")
    return Entry(path=path, data=data, acl=acl, kind=kind)


def check_export(file: Path) -> tuple[str, int]:
    """Validate an export and return its root and its number of znodes."""
    try:
        with file.open(encoding="utf-8") as lines:
            head = lines.readline(MAX_LINE_CHARS)
            lines.seek(0)
            count = sum(1 for _ in read_export(_bounded(lines), str(file)))
        return _header(head, str(file)).root, count
    except OSError as e:
        raise ConfigError(f"the export cannot be read: {e.strerror or e}", where=str(file)) from None
    except UnicodeDecodeError as e:
        raise ConfigError(f"this is not an export: {e}", where=str(file), code="EXPORT_INVALID") from None


def write_new(file: Path, parts: Iterable[bytes]) -> None:
    """Write a new file atomically. Raise UsageError if it already exists."""
    exists_error = UsageError(f"{file} already exists", hint="Choose another name, or remove the file first.")
    if file.exists():
        raise exists_error
    try:
        with atomic_create(file) as out:
            out.writelines(parts)
    except FileExistsError:
        raise exists_error from None
    except OSError as e:
        raise OperationFailed(f"the file cannot be written: {e.strerror or e}", where=str(file)) from None


@dataclass(frozen=True, slots=True)
class SavedVersions:
    """The versions of the znodes in a snapshot, which has every transaction up to `zxid`.

    `others` has the mzxid and aversion of each znode that was written later, or whose ACL has ever been changed.
    """

    zxid: int
    others: Mapping[str, tuple[int, int]]

    @classmethod
    def of(cls, nodes: Iterable[Node], zxid: int) -> SavedVersions:
        return cls(zxid, {n.name: (n.mzxid, n.aversion) for n in nodes if n.mzxid > zxid or n.aversion})

    def has(self, path: str, live: ZnodeStat) -> bool:
        """Return whether the snapshot has the present data and ACL of a znode."""
        if path in self.others:
            return self.others[path] == (live.mzxid, live.aversion)
        return live.mzxid <= self.zxid and not live.aversion


@dataclass(slots=True)
class Imported:
    """The result of an import. `unsaved` lists the znodes that were skipped because the safety snapshot lacks them."""

    created: int = 0
    same: int = 0
    changed: int = 0
    left: int = 0
    left_paths: list[str] = field(default_factory=list)
    unsaved: list[str] = field(default_factory=list)

    def __str__(self) -> str:
        text = f"{self.created:,} created, {self.same:,} unchanged, {self.changed:,} overwritten"
        if self.left:
            text += f", {self.left:,} that differ were kept: {', '.join(self.left_paths)}"
        return text


def import_znodes(
    deployment: Deployment,
    file: Path,
    under: str,
    *,
    overwrite: bool,
    saved: SavedVersions | None,
    context: ActionContext,
) -> Imported:
    """Create missing znodes and, with `overwrite`, replace differing data and ACLs. Nothing is deleted.

    The import is safe to repeat. With `saved`, it overwrites only versions that the safety snapshot contains.
    """
    total = Imported()
    base = "/" + under.strip("/")
    with (
        session(deployment.instances, timeout_s=request_timeout(RESPONSE_S)) as client,
        file.open(encoding="utf-8") as lines,
    ):
        _create_parents(client, base, _header(lines.readline(MAX_LINE_CHARS), str(file)).parents)
        lines.seek(0)
        entries = read_export(_bounded(lines), str(file))
        while batch := list(islice(entries, BATCH)):
            _import_batch(client, [(_join_paths(base, e.path), e) for e in batch], overwrite, saved, total)
            context.waiting(f"znodes: {total}")
            context.wait(0)
    return total


def _create_parents(client: KazooClient, base: str, acls: Mapping[str, tuple[Acl, ...]]) -> None:
    """Create the missing znodes above `base`. A parent's ACL decides who may delete its children, so it is restored."""
    from kazoo.exceptions import NodeExistsError

    for parent in map(str, reversed(PurePosixPath(base).parents[:-1])):
        if not _exists(client, parent):
            acl = _acls(acls[parent]) if parent in acls else None
            with suppress(NodeExistsError):
                _result(client.create_async(parent, acl=acl), parent, NodeExistsError)


def _exists(client: KazooClient, path: str) -> bool:
    """From ZooKeeper 3.9.2 on, `exists` needs the READ permission of a znode that exists (ZOOKEEPER-2590)."""
    try:
        return _result(client.exists_async(path), path) is not None
    except NotAuthorised:
        return True


def count_overwritten(deployment: Deployment, file: Path, under: str) -> int:
    """Return the number of existing znodes whose data or ACL an import with `overwrite` would replace."""
    from kazoo.exceptions import NoNodeError

    count = 0
    with (
        session(deployment.instances, timeout_s=request_timeout(RESPONSE_S)) as client,
        file.open(encoding="utf-8") as lines,
    ):
        entries = read_export(_bounded(lines), str(file))
        while batch := [(_join_paths(under, entry.path), entry) for entry in islice(entries, BATCH)]:
            requests = [(path, entry, client.get_async(path), client.get_acls_async(path)) for path, entry in batch]
            for path, entry, data, acl in requests:
                with suppress(NoNodeError):
                    content, stat = _result(data, path, NoNodeError)
                    live = _LiveZnode(content, stat, _result(acl, path, NoNodeError)[0])
                    count += not live.ephemeral and not (live.has_data(entry) and live.has_acl(entry))
    return count


@dataclass(frozen=True, slots=True)
class _LiveZnode:
    """A znode as a client reads it, to be compared with an entry of an export."""

    data: bytes | None
    stat: ZnodeStat
    acl: list[ACL]

    @property
    def ephemeral(self) -> bool:
        """Clients see the owner 0 for containers and TTL znodes. A session ID may be negative."""
        return bool(self.stat.ephemeralOwner)

    def has_data(self, entry: Entry) -> bool:
        return (self.data or b"") == (entry.data or b"")

    def has_acl(self, entry: Entry) -> bool:
        return {Acl(a.perms, a.id.scheme, a.id.id) for a in self.acl} == set(entry.acl)


def _join_paths(base: str, path: str) -> str:
    return "/" + "/".join(part.strip("/") for part in (base, path) if part.strip("/"))


def _import_batch(
    client: KazooClient, batch: list[tuple[str, Entry]], overwrite: bool, saved: SavedVersions | None, total: Imported
) -> None:
    """Send all creations at once. A session's requests run in order, so parents are created first."""
    from kazoo.exceptions import NodeExistsError

    requests = [(path, entry, None if path == "/" else _create_async(client, path, entry)) for path, entry in batch]
    for path, entry, response in requests:
        try:
            if response is not None:
                _result(response, path, NodeExistsError)
                total.created += 1
                continue
        except NodeExistsError:
            pass
        _update_existing(client, path, entry, overwrite, saved, total)


def _create_async(client: KazooClient, path: str, entry: Entry) -> Any:
    from bdops.components.zk.client.create import create_container_async, create_ttl_async

    acl = _acls(entry.acl)
    if entry.kind == "container":
        return create_container_async(client, path, entry.data, acl)
    if ttl := TTL_KIND.fullmatch(entry.kind):
        return create_ttl_async(client, path, entry.data, acl, int(ttl[1]))
    return client.create_async(path, entry.data, acl=acl)


def _update_existing(
    client: KazooClient, path: str, entry: Entry, overwrite: bool, saved: SavedVersions | None, total: Imported
) -> None:
    data, stat = _result(client.get_async(path), path)
    live = _LiveZnode(data, stat, _result(client.get_acls_async(path), path)[0])
    same_data, same_acl = live.has_data(entry), live.has_acl(entry)
    if same_data and same_acl:
        total.same += 1
    elif not overwrite or live.ephemeral:
        total.left += 1
        if len(total.left_paths) < MAX_LISTED:
            total.left_paths.append(path)
    elif saved and not saved.has(path, live.stat):
        total.unsaved.append(path)
    else:
        # Conditional writes fail instead of silently discarding a concurrent change.
        if not same_data:
            _result(client.set_async(path, entry.data, version=live.stat.version), path)
        if not same_acl:
            _result(client.set_acls_async(path, _acls(entry.acl), version=live.stat.aversion), path)
        total.changed += 1


def _acls(acl: Iterable[Acl]) -> list[Any]:
    from kazoo.security import ACL, Id

    return [ACL(a.perms, Id(a.scheme, a.id)) for a in acl]


def _result(response: Any, path: str, *expected: type[Exception]) -> Any:
    """Wait for a response. Convert errors to BdopsError, except the `expected` ones."""
    from kazoo.exceptions import (
        AuthFailedError,
        ConnectionLoss,
        KazooException,
        NoAuthError,
        SessionClosedRequireSaslError,
        SessionExpiredError,
        UnimplementedError,
    )
    from kazoo.handlers.threading import KazooTimeoutError

    try:
        return response.get(timeout=request_timeout(RESPONSE_S))
    except expected:
        raise
    except UnimplementedError:
        raise StepBlocked(
            f"the server cannot create {path} as a TTL znode or container",
            hint="Set `extendedTypesEnabled=true` in zoo.cfg, restart the servers, and run `bdops jobs resume`.",
            code="ZK_IMPORT_FAILED",
        ) from None
    except (AuthFailedError, SessionClosedRequireSaslError):
        raise  # `session` translates these.
    except NoAuthError:
        raise NotAuthorised(
            f"the ACL denies reading or writing {path}",
            hint="Set `user` and `password`, or `sasl`, in the zk settings to an identity that the ACL allows.",
            code="ZK_NO_AUTH",
        ) from None
    except (KazooTimeoutError, ConnectionLoss, SessionExpiredError) as e:
        raise Unreachable(f"the session was lost at {path}: {type(e).__name__}", code="ZK_SESSION_LOST") from None
    except KazooException as e:
        raise OperationFailed(f"{path}: {type(e).__name__} {e}".strip(), code="ZK_IMPORT_FAILED") from None
