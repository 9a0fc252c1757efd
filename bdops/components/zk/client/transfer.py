"""Downloads and restores snapshots through the AdminServer (ZooKeeper 3.9).

Both commands need an identity with all permissions on the root znode, and `serializeLastProcessedZxid.enabled`.
"""

from __future__ import annotations

import ssl
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any, BinaryIO, TypeVar

from bdops.components.zk.client.wire import describe_http_error, tls_context
from bdops.components.zk.settings import Settings
from bdops.core.model import Instance, Tls
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError, ConfigError, NotAuthorised, OperationFailed, Unreachable
from bdops.plugin.driver import ActionContext
from bdops.transport.http import Http, Response
from bdops.transport.http_errors import HttpFailed, LoginRefused

T = TypeVar("T")

MAX_ERROR_BYTES = 64 << 10
TRANSFER_TIMEOUTS = 30
"""A whole transfer may take this many times the timeout of one response."""
RATE_LIMIT_S = 330.0
"""A little more than the AdminServer's own limit, which is five minutes by default."""


class RateLimited(OperationFailed):
    """The AdminServer's rate limit applies (`admin.rateLimiterIntervalInMS`, five minutes by default)."""

    default_code = "ZK_RATE_LIMITED"


@dataclass(frozen=True, slots=True, kw_only=True)
class Endpoint:
    """An AdminServer and its credentials. `identity` is `user:password`, and must never be printed."""

    address: tuple[str, int]
    path: str = "/commands"
    identity: str | None = None
    tls: ssl.SSLContext | None = None

    @property
    def where(self) -> str:
        return f"{self.address[0]}:{self.address[1]}{self.path.rstrip('/')}"

    def __repr__(self) -> str:
        return f"Endpoint({self.where})"


def endpoint_of(instance: Instance) -> Endpoint:
    """Return an instance's AdminServer. Raises ConfigError if it has none, or a secret cannot be read."""
    settings: Settings = instance.settings
    if settings.admin_port is None:
        raise ConfigError(
            "snapshots go through the AdminServer, and the inventory says that it is off",
            where=instance.name,
            hint="Set admin.enableServer=true in zoo.cfg, and `admin_port` in the inventory.",
            code="ZK_NO_ADMIN",
        )
    identity = None
    if settings.user is not None and settings.password is not None:
        from bdops.transport.secrets import reveal

        identity = f"{settings.user}:{reveal(settings.password)}"
    tls = None
    if settings.admin_tls:
        tls = tls_context(settings.tls or Tls())
    return Endpoint(
        address=(instance.host.address, settings.admin_port), path=settings.admin_path, identity=identity, tls=tls
    )


class SnapshotStream:
    """A snapshot being downloaded. `started_zxid` is the last transaction when the server began to write it."""

    def __init__(self, response: Response, endpoint: Endpoint, timeout_s: float) -> None:
        self._response, self._endpoint, self._timeout_s = response, endpoint, timeout_s
        self.started_zxid = response.headers.get("last_zxid")
        size = response.headers.get("snapshot_size")
        self.size_bytes = int(size) if size and size.isdigit() else None

    def read(self, size: int, /) -> bytes:
        """Raises Unreachable when the server stops in the middle."""
        try:
            return self._response.read(size)
        except HttpFailed as e:
            where = self._endpoint.where
            if not isinstance(e.cause, OSError):
                raise Unreachable("the snapshot download was interrupted", where=where, code="ZK_CLOSED") from None
            raise describe_http_error(e, where=where, asked="snapshot", timeout_s=self._timeout_s) from None


@contextmanager
def snapshot_stream(endpoint: Endpoint, *, timeout_s: float) -> Iterator[SnapshotStream]:
    """Have the server write a snapshot, and read it. `timeout_s` is for each wait; see TRANSFER_TIMEOUTS.

    Raises Unreachable, NotAuthorised, RateLimited, and OperationFailed with what the server lacks.
    """
    with _request(endpoint, "GET", "snapshot?streaming=true", timeout_s=timeout_s) as response:
        yield SnapshotStream(response, endpoint, timeout_s)


def post_restore(endpoint: Endpoint, file: BinaryIO, size_bytes: int, *, timeout_s: float) -> None:
    """Replace all data of one server with a snapshot. Raises as `snapshot_stream` does."""
    headers = {"Content-Type": "application/octet-stream", "Content-Length": str(size_bytes)}
    with _request(endpoint, "POST", "restore", timeout_s=timeout_s, body=file, headers=headers) as response:
        response.read(MAX_ERROR_BYTES)


@contextmanager
def _request(
    endpoint: Endpoint,
    method: str,
    command: str,
    *,
    timeout_s: float,
    body: BinaryIO | None = None,
    headers: Mapping[str, str] | None = None,
) -> Iterator[Response]:
    name = command.partition("?")[0]
    login = f"digest {endpoint.identity}"
    timeout_s = request_timeout(timeout_s)
    http = Http(
        *endpoint.address,
        timeout_s=timeout_s,
        tls=endpoint.tls,
        login=(lambda _: login) if endpoint.identity else None,
        until=time.monotonic() + TRANSFER_TIMEOUTS * timeout_s,
    )
    target = f"{endpoint.path.rstrip('/')}/{command}"
    try:
        with http, http.stream(target, method=method, body=body, headers=headers) as response:
            if response.status != 200:
                raise refusal(name, response.status, response.read(MAX_ERROR_BYTES), endpoint.where)
            yield response
    except (HttpFailed, LoginRefused) as e:
        raise describe_http_error(e, where=endpoint.where, asked=name, timeout_s=timeout_s) from None


def retry_rate_limited(call: Callable[[], T], what: str, context: ActionContext) -> T:
    """Retry `call` while the server's rate limit applies. Raises RateLimited at the deadline."""
    deadline = time.monotonic() + RATE_LIMIT_S
    while True:
        try:
            return call()
        except RateLimited:
            if time.monotonic() > deadline:
                raise
            context.waiting(f"{what}: its rate is limited")
            context.wait(5.0)


def refusal(command: str, status: int, body: bytes, where: str) -> BdopsError:
    """Translate an AdminServer's error response."""
    message = _error_message(body)
    if status in (401, 403):
        return NotAuthorised(
            f"the AdminServer does not allow a {command}: {message or f'HTTP {status}'}",
            where=where,
            hint="Set `user` and `password` to a digest identity with all permissions on the root znode. "
            "`sasl` does not apply here.",
            code="ZK_NO_AUTH",
        )
    if status == 429:
        return RateLimited(
            f"the AdminServer rate-limits the {command} command",
            where=where,
            hint="Wait, or lower admin.rateLimiterIntervalInMS in zoo.cfg.",
        )
    hints = {
        404: f"The {command} command needs ZooKeeper 3.9.",
        503: f"Check that the server is serving, and that zoo.cfg has admin.{command}.enabled=true.",
        500: "Set serializeLastProcessedZxid.enabled=true in zoo.cfg, and see the server's log.",
    }
    return OperationFailed(
        f"the AdminServer refuses the {command}: HTTP {status}" + (f", {message}" if message else ""),
        where=where,
        hint=hints.get(status, "See the server's log."),
        code="ZK_COMMAND_FAILED",
    )


def _error_message(body: bytes) -> str | None:
    import json

    try:
        data: Any = json.loads(body)
    except (ValueError, RecursionError):
        return None
    error = data.get("error") if isinstance(data, dict) else None
    return str(error) if error else None
