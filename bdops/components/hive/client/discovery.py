"""Reads Hive's service discovery and lock znodes, without authenticating to ZooKeeper."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from typing import Any

from bdops.components.hive.settings import Settings
from bdops.components.hive.state import Discovery, ZooKeeperLock
from bdops.core.units import format_duration
from bdops.errors import ConfigError, NotAuthorised, StateUnknown, Unreachable
from bdops.transport.zookeeper import zookeeper_client

MOST_ZNODES = 20_000
"""Old releases leave a znode for each partition that was ever locked."""
_LOCK = re.compile(r"LOCK-(SHARED|SEMI_SHARED|EXCLUSIVE)-\d+")


@contextmanager
def _session(settings: Settings, path: str, timeout_s: float) -> Iterator[Any]:
    from kazoo.exceptions import KazooException, NoAuthError
    from kazoo.handlers.threading import KazooTimeoutError

    where = ",".join(settings.zookeeper)
    try:
        client = zookeeper_client(where, timeout_s=timeout_s)
    except ValueError as e:
        raise ConfigError(f"`zookeeper` of Hive is no list of host:port: {e}", where=where) from None
    try:
        client.start(timeout_s)
        yield client
    except NoAuthError:
        raise NotAuthorised(f"the ACL of {path} in ZooKeeper does not allow it", where=where) from None
    except KazooTimeoutError:
        raise Unreachable(f"ZooKeeper did not answer within {format_duration(timeout_s)}", where=where) from None
    except KazooException as e:
        raise Unreachable(f"ZooKeeper failed: {type(e).__name__}", where=where) from None
    finally:
        client.stop()
        client.close()


def _path(settings: Settings) -> str:
    return "/" + settings.zookeeper_namespace.strip("/")


def read_discovery(settings: Settings, timeout_s: float) -> Discovery:
    """Read the registered servers. Raises Unreachable, NotAuthorised or ConfigError."""
    if not settings.zookeeper:
        return Discovery()
    from kazoo.exceptions import NoNodeError
    from kazoo.security import ANYONE_ID_UNSAFE, Permissions

    path = _path(settings)
    with _session(settings, path, timeout_s) as client:
        try:
            children = client.get_children_async(path).get(timeout=timeout_s)
            rules, _ = client.get_acls_async(path).get(timeout=timeout_s)
        except NoNodeError:
            return Discovery(path=path, exists=False)
    return Discovery(
        path=path,
        znodes=tuple(sorted(child for child in children if child.startswith("serverUri="))),
        removable=any(rule.id == ANYONE_ID_UNSAFE and rule.perms & Permissions.DELETE for rule in rules),
    )


def read_locks(settings: Settings, namespaces: Sequence[str], timeout_s: float) -> tuple[ZooKeeperLock, ...]:
    """Read the locks under these paths, which ZooKeeperHiveLockManager lays out as `database/table/partition/LOCK-...`.

    Raises as `read_discovery`, or StateUnknown if there are too many znodes.
    """
    from kazoo.exceptions import NoNodeError

    def answers(ask: Any, paths: Sequence[str]) -> Iterator[tuple[str, Any]]:
        for path, asked in [(path, ask(path)) for path in paths]:
            with suppress(NoNodeError):  # The lock was released in the meantime.
                yield path, asked.get(timeout=timeout_s)

    locks_read, seen = [], 0
    with _session(settings, ", ".join(namespaces), timeout_s) as client:
        for root in namespaces:
            level = [root]
            while level:
                below = [
                    f"{path}/{name}" for path, names in answers(client.get_children_async, level) for name in names
                ]
                if (seen := seen + len(below)) > MOST_ZNODES:
                    raise StateUnknown(f"{root} has more than {MOST_ZNODES:,} znodes, and bdops reads no more")
                locks = {path for path in below if _LOCK.fullmatch(path.rpartition("/")[2])}
                locks_read += [
                    _lock(root, path, *reported) for path, reported in answers(client.get_async, sorted(locks))
                ]
                level = [path for path in below if path not in locks]
    return tuple(locks_read)


def _lock(root: str, path: str, data: bytes | None, stat: Any) -> ZooKeeperLock:
    *names, name = path.removeprefix(f"{root}/").split("/")
    return ZooKeeperLock(
        znode=path,
        table=".".join(names[:2]),
        acquired_at=datetime.fromtimestamp(stat.created, UTC),
        only_reads="EXCLUSIVE" not in name,
        by_hand=not stat.ephemeralOwner,
        # The rest is the statement's text, which may hold secrets.
        query=(data or b"").partition(b":")[0].decode(errors="replace") or None,
    )


def delete_znode(settings: Settings, znode: str, timeout_s: float) -> None:
    """Delete a server's znode, which makes it exit after its last session. Raises as `read_discovery`."""
    from kazoo.exceptions import NoNodeError

    with _session(settings, _path(settings), timeout_s) as client, suppress(NoNodeError):
        client.delete_async(f"{_path(settings)}/{znode}").get(timeout=timeout_s)
