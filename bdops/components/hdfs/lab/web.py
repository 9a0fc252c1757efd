"""WebHDFS helpers that write the lab's sample data and faults."""

from __future__ import annotations

from typing import TYPE_CHECKING
from urllib.parse import quote, urlencode

from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.lab import config
from bdops.transport.http import Http

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

TIMEOUT_S = 20.0


def write(lab: Lab, path: str, data: bytes, *, replication: int = 3, block_size_bytes: int = 1 << 20) -> None:
    """Create a file, or replace it."""
    _files(lab).write(
        path,
        [data],
        size_bytes=len(data),
        block_bytes=block_size_bytes,
        replication=replication,
        overwrite=True,
    )


def make_directory(lab: Lab, path: str) -> None:
    _files(lab).on_active("PUT", path, {"op": "MKDIRS"})


def delete(lab: Lab, path: str) -> None:
    """Delete a path recursively, if it exists."""
    _files(lab).on_active("DELETE", path, {"op": "DELETE", "recursive": "true"})


def read_at(lab: Lab, host: str, path: str) -> bytes:
    """Read a file through one DataNode, which prefers its own replica and reports it if it is corrupt."""
    query = urlencode({"op": "OPEN", "user.name": config.USER, "namenoderpcaddress": config.NAMESERVICE, "offset": 0})
    with Http(lab.host(host).address, 9864, timeout_s=TIMEOUT_S) as datanode:
        return datanode.ask(f"/webhdfs/v1{quote(path)}?{query}").expect().body


def _files(lab: Lab) -> WebFiles:
    return WebFiles.of(lab.deployment("hdfs"))
