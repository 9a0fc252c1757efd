"""Files in HDFS by WebHDFS: their checksums, and the contents of small ones. The NameNode sends us to a DataNode."""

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
LONGEST_ANSWER = 1 << 20
"""Of those that are no file."""


@dataclass(frozen=True, slots=True)
class Checksum:
    """A file's checksum. Two are to be compared only if the algorithm is the same: it names the sizes of blocks."""

    algorithm: str
    value: str


@dataclass(frozen=True, slots=True)
class WebFiles:
    """The NameNodes' web servers, each to be opened, and who asks.

    `addresses` are those of DataNodes by the names that NameNodes have for them, which this machine need not know.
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
        """Which Hadoop the NameNodes are, as far as they answer."""
        found = []
        for opened in self.namenodes:
            with suppress(BdopsError), opened() as namenode:
                info, _ = namenode.bean(parse.NAMENODE_INFO)
                found.append(str(info.get("SoftwareVersion") or ""))
        return tuple(found)

    def checksum(self, path: str) -> Checksum | None:
        """Computed by a DataNode from the checksums of the blocks. None for a file that is open for writing.

        Raises OperationFailed, Unreachable.
        """
        try:
            namenode, location = self.on_active("GET", path, {"op": "GETFILECHECKSUM"}, expected=307)
            server, target = namenode.sent_to(location.headers["Location"], self.addresses)
            with server:
                answer = server.ask(target)
            if answer.status != 200:
                raise _failure("GET", path, server.where, answer.status, answer.body)
            found = json.loads(answer.body)["FileChecksum"]
        except OperationFailed as e:
            if "is under construction" in e.message:
                return None
            raise
        return Checksum(found["algorithm"], found["bytes"])

    def read(self, path: str) -> Iterator[bytes]:
        """A file's content as it comes; the DataNode checks its checksums. Raises OperationFailed, Unreachable."""
        with self._by_datanode("GET", path, {"op": "OPEN"}) as answer:
            try:
                yield from at_minimum_rate(answer.pieces(), grace_s=2 * request_timeout(TIMEOUT_S), where=path)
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
        """Create a file, in a directory that is there unless it may `overwrite`. Raises OperationFailed, Unreachable.

        The DataNode may do it after this has failed: it tries for as long as it finds no NameNode.
        """
        options: dict[str, Any] = {
            "op": "CREATE", "overwrite": str(overwrite).lower(), "createparent": str(overwrite).lower(),
            "replication": replication,
        }  # fmt: skip
        if block_bytes:
            options["blocksize"] = block_bytes
        headers = {"Content-Type": "application/octet-stream", "Content-Length": str(size_bytes)}
        with self._by_datanode("PUT", path, options, body=parts, headers=headers, expected=201) as answer:
            answer.read(LONGEST_ANSWER)

    @contextmanager
    def _by_datanode(
        self,
        method: str,
        path: str,
        options: Mapping[str, Any],
        *,
        body: Iterable[bytes] | None = None,
        headers: Mapping[str, str] | None = None,
        expected: int = 200,
    ) -> Iterator[Response]:
        """The answer of the DataNode that the active NameNode names."""
        namenode, location = self.on_active(method, path, options, expected=307)
        server, target = namenode.sent_to(location.headers["Location"], self.addresses)
        with server, server.stream(target, method=method, body=body, headers=headers) as answer:
            if answer.status != expected:
                raise _failure(method, path, server.where, answer.status, answer.read(LONGEST_ANSWER))
            yield answer

    def on_active(
        self, method: str, path: str, options: Mapping[str, Any], *, expected: int = 200
    ) -> tuple[Http, Response]:
        """The active NameNode, and its answer. Raises OperationFailed, and StateUnknown when none is active."""
        query = urlencode({**options, "user.name": self.user})
        said: list[str] = []
        for opened in self._failover.order(self.namenodes):
            with opened() as namenode:
                try:
                    with self._failover.trying(opened):
                        answer = namenode.ask(f"/webhdfs/v1{quote(path)}?{query}", method=method)
                except HttpFailed as e:
                    said.append(f"{namenode.where}: {e.message}")
                    continue
            if answer.status == expected:
                return namenode, answer
            error = _failure(method, path, namenode.where, answer.status, answer.body)
            if error.code != "HDFS_STANDBY":
                raise error
            said.append(f"{namenode.where}: standby")
        raise StateUnknown(f"no NameNode is active ({'; '.join(said)})", code="HDFS_NO_ACTIVE")


def _failure(method: str, path: str, where: str, status: int, body: bytes) -> OperationFailed:
    """What the server says is wrong, by the exception in its answer."""
    try:
        remote = json.loads(body)["RemoteException"]
        why = f"{remote['exception']}: {str(remote['message']).splitlines()[0]}"
    except (ValueError, KeyError, TypeError, IndexError):
        why = f"HTTP {status}: {body_excerpt(body)}".removesuffix(": ")
    code = "HDFS_STANDBY" if why.startswith("StandbyException") else "HDFS_WEB_FAILED"
    return OperationFailed(f"{method} {path}: {why}", where=where, code=code)


def is_open(instance: Instance, *, timeout_s: float, until: float | None = None) -> bool | None:
    """Whether a NameNode's WebHDFS lets in somebody without a ticket, who says that he is the superuser.

    None when it does not answer.
    """
    s = instance.settings
    try:
        with Http(instance.host.address, s.http_port, timeout_s=timeout_s, tls=s.web_tls, until=until) as anybody:
            answer = anybody.ask(f"/webhdfs/v1/?op=GETFILESTATUS&user.name={quote(s.user)}")
    except BdopsError:
        return None
    # A standby, and one that starts, refuse the question, and not the caller: he is in.
    if answer.status == 200 or any(word in answer.body for word in (b"StandbyException", b"RetriableException")):
        return True
    return None if answer.status >= 500 else False
