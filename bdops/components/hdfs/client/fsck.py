"""Run the NameNode's /fsck, and parse its output."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple
from urllib.parse import quote

from bdops.errors import OperationFailed
from bdops.transport.hadoop.http import HttpServer


def fsck(namenode: HttpServer, path: str, *options: str) -> Iterator[str]:
    """Yield the lines of `hdfs fsck PATH -OPTION ...`.

    Raises OperationFailed if fsck fails, as it does on a standby.
    """
    flags = "".join(f"&{quote(option)}=1" for option in options)
    return _lines(namenode, path, flags)


def _lines(namenode: HttpServer, path: str, query: str) -> Iterator[str]:
    response = namenode.ask(f"/fsck?ugi={quote(namenode.user)}&path={quote(path)}{query}").expect()
    for line in response.body.decode(errors="replace").split("\n"):
        if problem := fsck_problem(line):
            raise OperationFailed(
                f"fsck of {path} failed: {problem}",
                where=namenode.where,
                hint="Use the active NameNode, which `bdops hdfs status` shows.",
                code="HDFS_FSCK_FAILED",
            )
        yield line


def fsck_problem(line: str) -> str | None:
    """Return the line if it reports a failure. The HTTP status of fsck is always 200."""
    if line.startswith("Operation category ") or "StandbyException" in line:
        return line.strip()
    if line.startswith("Path '") and line.rstrip().endswith("does not exist"):
        return line.strip()
    if line.startswith("Fsck on path ") and line.rstrip().endswith("FAILED"):
        return line.strip()
    if line.startswith(("Access denied", "org.apache.hadoop.security.AccessControlException")):
        return line.strip()
    return None


_BLOCK = re.compile(r"^\d+\. \S+:(blk_-?\d+_\d+) len=")
_REPLICA = re.compile(r"DatanodeInfoWithStorage\[([^,\]]+),[^\]]*\]\(([A-Z_ ]+)\)")


def corrupt_replicas(lines: Iterable[str]) -> dict[str, tuple[str, ...]]:
    """Return the DataNodes (host:port) with corrupt replicas by block, from `-files -blocks -replicaDetails`."""
    locations = {}
    for line in lines:
        if block := _BLOCK.match(line):
            where = tuple(address for address, status in _REPLICA.findall(line) if status == "CORRUPT")
            if where:
                locations[block[1]] = where
    return locations


class BlockOwner(NamedTuple):
    """The file that a block belongs to, and the number of replicas or erasure-coded units that it should have."""

    file: str
    replicas: int


BLOCKS_PER_REQUEST = 1000
"""The IDs are part of the URL, and the NameNode accepts 64 KiB of request headers."""
_OWNER = re.compile(r"^Block Id: blk_(-?\d+)\nBlock belongs to: (.*?)\nNo\. of Expected Replica: (\d+)$", re.M | re.S)
_DELETED = re.compile(r"^Block blk_(-?\d+) does not exist$", re.M)


def block_owners(namenode: HttpServer, blocks: Sequence[int]) -> dict[int, BlockOwner]:
    """Look up blocks by ID, as `hdfs fsck -blockId` does. Deleted blocks are left out. Raises BdopsError."""
    owners: dict[int, BlockOwner] = {}
    for start in range(0, len(blocks), BLOCKS_PER_REQUEST):
        batch = blocks[start : start + BLOCKS_PER_REQUEST]
        query = "&blockId=" + "+".join(f"blk_{block}" for block in batch)
        text = "\n".join(_lines(namenode, "/", query))
        owners |= {int(block): BlockOwner(file, int(replicas)) for block, file, replicas in _OWNER.findall(text)}
        if unanswered := set(batch).difference(owners, map(int, _DELETED.findall(text))):
            raise OperationFailed(
                f"fsck does not report the file of blk_{min(unanswered)}", where=namenode.where, code="HDFS_FSCK_FAILED"
            )
    return owners
