"""The NameNode's /fsck, and what its lines say."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from urllib.parse import quote

from bdops.errors import OperationFailed
from bdops.hadoop.http import HttpServer


def fsck(namenode: HttpServer, path: str, *options: str) -> Iterator[str]:
    """The lines of `hdfs fsck PATH -OPTION ...`. Raises OperationFailed when fsck refuses.

    A standby answers 200 and says in the text that it cannot: that is a failure too.
    """
    flags = "".join(f"&{quote(option)}=1" for option in options)
    answer = namenode.ask(f"/fsck?ugi={quote(namenode.user)}&path={quote(path)}{flags}").expect()
    for line in answer.body.decode(errors="replace").split("\n"):
        if problem := fsck_problem(line):
            raise OperationFailed(
                f"fsck of {path} failed: {problem}",
                where=namenode.where,
                hint="ask the active NameNode: `bdops hdfs status` says which one that is",
                code="HDFS_FSCK_FAILED",
            )
        yield line


def fsck_problem(line: str) -> str | None:
    """What went wrong, where this line of fsck's output says so: its exit is 200 whatever happens."""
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


def corrupt_copies(lines: Iterable[str]) -> dict[str, tuple[str, ...]]:
    """Where fsck (with -files -blocks -replicaDetails) says that copies are corrupt: host:port by block."""
    found = {}
    for line in lines:
        if block := _BLOCK.match(line):
            where = tuple(address for address, status in _REPLICA.findall(line) if status == "CORRUPT")
            if where:
                found[block[1]] = where
    return found
