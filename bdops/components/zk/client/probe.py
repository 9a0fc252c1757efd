"""Tests a write through one server. The znode is ephemeral, so a killed bdops leaves nothing behind."""

from __future__ import annotations

import secrets
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from bdops.components.zk.client.session import session
from bdops.core.model import Instance
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError, ConfigError, NotAuthorised, OperationFailed, Unreachable

if TYPE_CHECKING:
    from kazoo.client import KazooClient

PREFIX = "bdops-probe-"
SESSION_S = 10.0
"""The longest that a probe's session, and with it its znode, outlives a bdops that was killed."""


def verify_write(instance: Instance, *, under: str, timeout_s: float) -> str:
    """Create, read and delete an ephemeral znode below `under`, in one session on this one server.

    Returns the znode's path. Raises NotAuthorised (ZK_NO_AUTH), ConfigError (ZK_NO_NODE: there is no `under`),
    Unreachable (ZK_SESSION_LOST: the session did not survive; ZK_NO_SESSION) and OperationFailed
    (ZK_PROBE_FAILED: what is read is not what was written).
    """
    path = f"{under.rstrip('/')}/{PREFIX}{instance.host.name}-{secrets.token_hex(4)}"
    value = instance.name.encode()
    with session([instance], timeout_s=min(request_timeout(SESSION_S), timeout_s)) as client:
        owner = client.client_id[0]
        await_result(client.create_async(path, value, ephemeral=True), path, timeout_s)
        read, stat = await_result(client.get_async(path), path, timeout_s)
        if read != value or stat.ephemeralOwner != owner:
            raise OperationFailed(
                f"the znode {path} has {read!r} of session {stat.ephemeralOwner:#x}, where {value!r} of session "
                f"{owner:#x} was written",
                where=instance.name,
                code="ZK_PROBE_FAILED",
            )
        await_result(client.delete_async(path), path, timeout_s)
        if await_result(client.exists_async(path), path, timeout_s) is not None:
            raise OperationFailed(
                f"the znode {path} is still there after its deletion", where=instance.name, code="ZK_PROBE_FAILED"
            )
        if not client.connected or client.client_id[0] != owner:
            raise Unreachable(
                f"session {owner:#x} did not survive a write", where=instance.name, code="ZK_SESSION_LOST"
            )
    return path


def may_create(instances: Sequence[Instance], *, under: str, timeout_s: float) -> bool:
    """Return whether the user may create a znode below `under`.

    Nothing is created: the transaction has a second operation that always fails, and ACLs are checked first.
    """
    from kazoo.exceptions import NoAuthError

    root = "/" + under.strip("/")
    with session(instances, timeout_s=timeout_s) as client:
        transaction = client.transaction()
        transaction.create(f"{root.rstrip('/')}/{PREFIX}", ephemeral=True, sequence=True)
        transaction.check(root, 2**31 - 1)
        created, _ = await_result(transaction.commit_async(), root, timeout_s)
    return not isinstance(created, NoAuthError)


def read_probes(instances: Sequence[Instance], *, under: str, timeout_s: float) -> dict[str, str]:
    """Map the path of each existing probe to its session ID."""
    root = "/" + under.strip("/")
    with session(instances, timeout_s=timeout_s) as client:
        names = await_result(client.get_children_async(root), root, timeout_s)
        probes = {}
        for name in sorted(n for n in names if n.startswith(PREFIX)):
            path = f"{root.rstrip('/')}/{name}"
            if stat := await_result(client.exists_async(path), path, timeout_s):
                probes[path] = f"{stat.ephemeralOwner:#x}"
    return probes


def delete_probe(instances: Sequence[Instance], path: str, *, timeout_s: float) -> None:
    """Delete a probe; nothing happens when it is gone. Raises what `verify_write` does."""
    assert path.rpartition("/")[2].startswith(PREFIX), path

    def delete(client: KazooClient) -> None:
        await_result(client.delete_async(path), path, timeout_s)

    with session(instances, timeout_s=timeout_s) as client:
        _unless_gone(delete, client)


def _unless_gone(action: Callable[[KazooClient], None], client: KazooClient) -> None:
    try:
        action(client)
    except ConfigError as e:
        if e.code != "ZK_NO_NODE":
            raise


def await_result(pending: Any, path: str, timeout_s: float) -> Any:
    """Return the result of an asynchronous call, translating kazoo's errors."""
    from kazoo.exceptions import (
        AuthFailedError,
        ConnectionLoss,
        KazooException,
        NoAuthError,
        NoNodeError,
        SessionClosedRequireSaslError,
        SessionExpiredError,
    )
    from kazoo.handlers.threading import KazooTimeoutError

    error: BdopsError
    try:
        return pending.get(timeout=timeout_s)
    except NoAuthError:
        error = NotAuthorised(
            f"the ACL does not allow writing {path}",
            hint="Set `user` and `password`, or `sasl`. Or set `restart.probe_under` to a writable znode, or "
            "`restart.verify_write` to false.",
            code="ZK_NO_AUTH",
        )
    except NoNodeError:
        error = ConfigError(
            f"there is no znode {path}, or none above it",
            hint="Set `restart.probe_under` to an existing znode.",
            code="ZK_NO_NODE",
        )
    except (AuthFailedError, SessionClosedRequireSaslError):
        raise  # `session` translates these.
    except (KazooTimeoutError, ConnectionLoss, SessionExpiredError) as e:
        error = Unreachable(f"the session was lost at {path}: {type(e).__name__}", code="ZK_SESSION_LOST")
    except KazooException as e:
        error = OperationFailed(f"{path}: {type(e).__name__} {e}".strip(), code="ZK_PROBE_FAILED")
    raise error
