"""Read, write and checksum files through WebHDFS. The NameNode redirects each request to a DataNode."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from functools import partial
from typing import Any
from urllib.parse import quote, urlencode

from bdops.components.hdfs.collect import parse
from bdops.core.model import Deployment, Instance
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError, OperationFailed, StateUnknown
from bdops.transport.failover import Failover
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.http import HttpServer, at_minimum_rate
from bdops.transport.http import Http, Response
from bdops.transport.http_errors import HttpFailed, body_excerpt

TIMEOUT_S = 60.0
MAX_RESPONSE_BYTES = 1 << 20
"""This limits responses other than file contents."""


@dataclass(frozen=True, slots=True)
class Checksum:
    """A file's checksum. Checksums are comparable only with the same algorithm, whose name includes the block size."""

    algorithm: str
    value: str


@dataclass(frozen=True, slots=True)
class WebFiles:
    """A WebHDFS client for a nameservice.

    `addresses` maps the NameNodes' names for DataNodes to addresses, because this machine may not resolve those names.
    """

    namenodes: tuple[Callable[[], HttpServer], ...]
    user: str
    addresses: Mapping[str, str] = field(default_factory=dict)
    _failover: Failover = field(default_factory=Failover, init=False, compare=False)

    @classmethod
    def of(cls, deployment: Deployment) -> WebFiles:
        names = {i.settings.server_name: i.host.address for i in deployment.instances if i.settings.server_name}
        servers = [i for i in deployment.instances if "namenode" in i.roles]
        namenodes = tuple(partial(connections.web, i, timeout_s=TIMEOUT_S) for i in servers)
        return cls(namenodes, deployment.settings.user, names)

    def versions(self) -> tuple[str, ...]:
        """Return the Hadoop versions of the NameNodes that respond."""
        versions = []
        for opened in self.namenodes:
            with suppress(BdopsError), opened() as namenode:
                info, _ = namenode.bean(parse.NAMENODE_INFO)
                versions.append(str(info.get("SoftwareVersion") or ""))
        return tuple(versions)

    def checksum(self, path: str) -> Checksum | None:
        """Return a file's checksum, or None if it is open for writing. Raises OperationFailed or Unreachable."""
        try:
            namenode, location = self.on_active("GET", path, {"op": "GETFILECHECKSUM"}, expected=307)
            server, target = namenode.sent_to(location.headers["Location"], self.addresses)
            with server:
                response = server.ask(target)
            if response.status != 200:
                raise _failure("GET", path, server.where, response.status, response.body)
            checksum = json.loads(response.body)["FileChecksum"]
        except OperationFailed as e:
            if "is under construction" in e.message:
                return None
            raise
        return Checksum(checksum["algorithm"], checksum["bytes"])

    def read(self, path: str) -> Iterator[bytes]:
        """Stream a file's content, which the DataNode verifies. Raises OperationFailed or Unreachable."""
        with self._request_datanode("GET", path, {"op": "OPEN"}) as response:
            try:
                yield from at_minimum_rate(response.pieces(), grace_s=2 * request_timeout(TIMEOUT_S), where=path)
            except HttpFailed as e:
                raise OperationFailed(f"{path} cannot be read: {e.message}", code="HDFS_READ_FAILED") from None

    def write(
        self,
        path: str,
        parts: Iterable[bytes],
        *,
        size_bytes: int,
        block_bytes: int,
        replication: int,
        overwrite: bool = False,
    ) -> None:
        """Create a file. Its directory must exist, unless `overwrite` is set. Raises OperationFailed or Unreachable.

        The file may still appear after a failure, because the DataNode retries for as long as it finds no NameNode.
        """
        options: dict[str, Any] = {
            "op": "CREATE", "overwrite": str(overwrite).lower(), "createparent": str(overwrite).lower(),
            "replication": replication,
        }  # fmt: skip
        if block_bytes:
            options["blocksize"] = block_bytes
        headers = {"Content-Type": "application/octet-stream", "Content-Length": str(size_bytes)}
        with self._request_datanode("PUT", path, options, body=parts, headers=headers, expected=201) as response:
            response.read(MAX_RESPONSE_BYTES)

    @contextmanager
    def _request_datanode(
        self,
        method: str,
        path: str,
        options: Mapping[str, Any],
        *,
        body: Iterable[bytes] | None = None,
        headers: Mapping[str, str] | None = None,
        expected: int = 200,
    ) -> Iterator[Response]:
        """Follow the active NameNode's redirect, and yield the DataNode's response."""
        namenode, location = self.on_active(method, path, options, expected=307)
        server, target = namenode.sent_to(location.headers["Location"], self.addresses)
        with server, server.stream(target, method=method, body=body, headers=headers) as response:
            if response.status != expected:
                raise _failure(method, path, server.where, response.status, response.read(MAX_RESPONSE_BYTES))
            yield response

    def on_active(
        self, method: str, path: str, options: Mapping[str, Any], *, expected: int = 200
    ) -> tuple[Http, Response]:
        """Return the active NameNode and its response. Raises OperationFailed, or StateUnknown when none is active."""
        query = urlencode({**options, "user.name": self.user})
        failures: list[str] = []
        for opened in self._failover.order(self.namenodes):
            with opened() as namenode:
                try:
                    with self._failover.trying(opened):
                        response = namenode.ask(f"/webhdfs/v1{quote(path)}?{query}", method=method)
                except HttpFailed as e:
                    failures.append(f"{namenode.where}: {e.message}")
                    continue
            if response.status == expected:
                return namenode, response
            error = _failure(method, path, namenode.where, response.status, response.body)
            if error.code != "HDFS_STANDBY":
                raise error
            failures.append(f"{namenode.where}: standby")
        raise StateUnknown(f"no NameNode is active ({'; '.join(failures)})", code="HDFS_NO_ACTIVE")


def _failure(method: str, path: str, where: str, status: int, body: bytes) -> OperationFailed:
    """Convert the exception in an error response."""
    try:
        remote = json.loads(body)["RemoteException"]
        why = f"{remote['exception']}: {str(remote['message']).splitlines()[0]}"
    except (ValueError, KeyError, TypeError, IndexError):
        why = f"HTTP {status}: {body_excerpt(body)}".removesuffix(": ")
    code = "HDFS_STANDBY" if why.startswith("StandbyException") else "HDFS_WEB_FAILED"
    return OperationFailed(f"{method} {path}: {why}", where=where, code=code)


def allows_anonymous(instance: Instance, *, timeout_s: float, until: float | None = None) -> bool | None:
    """Return whether WebHDFS accepts the superuser's name without a Kerberos ticket, or None without a response."""
    s = instance.settings
    try:
        with Http(instance.host.address, s.http_port, timeout_s=timeout_s, tls=s.web_tls, until=until) as anonymous:
            response = anonymous.ask(f"/webhdfs/v1/?op=GETFILESTATUS&user.name={quote(s.user)}")
    except BdopsError:
        return None
    # A standby or a starting NameNode rejects the operation only after it has accepted the caller.
    if response.status == 200 or any(word in response.body for word in (b"StandbyException", b"RetriableException")):
        return True
    return None if response.status >= 500 else False
