"""Fetch and parse `hdfs dfsadmin -metasave`, the NameNode's list of the blocks that need repair.

The NameNode writes the list into its log directory while it holds the namespace's read lock. The cost depends on the
number of listed blocks, not on the number of files. bdops fetches the file over SSH and removes it.
"""

from __future__ import annotations

import posixpath
import re
import secrets
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from typing import IO

from bdops.components.hdfs.client.namenode import ActiveNameNode
from bdops.components.hdfs.collect import parse as jmx
from bdops.errors import BdopsError, StateUnknown

PREFIX = "bdops-metasave-"
# Parameters: the log directory and the NameNode's process ID. The script proves that the file can be removed later. It
# also removes the file of a bdops process that was killed.
_PREPARE = f"""\
fail() {{ echo "$1" >&2; exit 1; }}
grep -qas NameNode "/proc/$2/cmdline" || fail "the NameNode is not process $2 on this host; it may run in a container"
[ -d "$1" ] && [ -w "$1" ] || fail "$(id -un) cannot write to $1"
[ ! -k "$1" ] || [ -O "/proc/$2" ] || [ "$(id -u)" = 0 ] || fail "$(id -un) cannot remove the NameNode's files in $1"
find "$1/" -maxdepth 1 -type f -name '{PREFIX}*' -mmin +10 -delete
"""
# Parameter: the file. It is unlinked before the transfer, so a lost connection leaves nothing behind.
_TAKE = 'command exec <"$1"; opened=$?; rm -f -- "$1"; [ "$opened" = 0 ] && exec cat'

_QUEUE = re.compile(r"Metasave: Blocks (?:waiting for \w+|currently missing): (\d+)\n")
_QUEUED = re.compile(r"(.*): blk_(-?\d+)_\d+(?: MISSING)? \(replicas: ", re.DOTALL)
_PENDING = re.compile(r"blk_(-?\d+)_\d+ StartTime: ")
_CORRUPT = re.compile(r"Block=(?:blk_)?(-?\d+).*?\tNode=([^\t]+)\t")
_END = "Metasave: Number of datanodes: "


@dataclass
class Metasave:
    """The blocks that need repair, by block ID.

    `queued` maps blocks that wait for reconstruction to their files, most urgent first. `pending` blocks are being
    reconstructed. `corrupt` maps blocks to the DataNodes (host:port) that have a corrupt replica.
    """

    queued: dict[int, str] = field(default_factory=dict)
    pending: list[int] = field(default_factory=list)
    corrupt: dict[int, set[str]] = field(default_factory=dict)


def parse(text: Iterable[str]) -> Metasave:
    """Parse the lines of a metasave file. Raises StateUnknown if the file is truncated or has an unknown format."""
    saved, queues, lines = Metasave(), 0, iter(text)
    for line in lines:
        if queue := _QUEUE.fullmatch(line):
            queues += 1
            saved.queued.update(_queued(lines, int(queue[1])))
        elif pending := _PENDING.match(line):
            saved.pending.append(int(pending[1]))
        elif corrupt := _CORRUPT.match(line):
            saved.corrupt.setdefault(int(corrupt[1]), set()).add(corrupt[2])
        elif line.startswith(_END) and queues:
            return saved
    raise StateUnknown("the NameNode's metasave file is incomplete")


def _queued(lines: Iterator[str], count: int) -> Iterator[tuple[int, str]]:
    """Read the entries of one queue. A file name may contain line breaks."""
    entry = ""
    while count and (line := next(lines, "")):
        entry += line
        if match := _QUEUED.match(entry):
            yield int(match[2]), match[1]
        elif not entry.startswith("Block "):  # "Block ... is Null" is a block that was just deleted.
            continue
        entry, count = "", count - 1


def fetch(active: ActiveNameNode, *, max_blocks: int, timeout_s: float) -> Metasave:
    """Return the NameNode's list. Raises StateUnknown if it would exceed `max_blocks`, and what SSH and RPC raise."""
    if active.instance.host.ssh.none:
        raise StateUnknown("the inventory allows no SSH to the NameNode's host")
    if (listed := _listed_blocks(active)) > max_blocks:
        raise StateUnknown(f"metasave would list {listed} blocks and hold the NameNode's lock for too long")
    runtime, _ = active.http.bean(jmx.RUNTIME)
    with tempfile.TemporaryFile() as copy:
        _download(active, runtime, copy, timeout_s)
        copy.seek(0)
        return parse(line.decode(errors="replace") for line in copy)


def _listed_blocks(active: ActiveNameNode) -> int:
    """Estimate the file's size in entries. A block that waits for deletion costs about a tenth of the others."""
    counts = active.rpc.replicated_blocks(), active.rpc.ec_block_groups()
    return sum(c.low_redundancy + c.missing + c.corrupt + c.pending_deletion // 10 for c in counts if c)


def _download(active: ActiveNameNode, runtime: jmx.Bean, copy: IO[bytes], timeout_s: float) -> None:
    from bdops.transport.services.managers import with_sudo  # A healthy cluster needs no SSH.
    from bdops.transport.ssh.pool import SshPool

    server, name = active.instance, PREFIX + secrets.token_hex(8)
    directory, pid = jmx.log_directory(runtime), str(runtime.get("Name")).partition("@")[0]
    path = posixpath.join(directory, name)

    def keep(stream: str, data: bytes) -> None:
        if stream == "stdout":
            copy.write(data)

    with SshPool([i.host for i in active.deployment.instances]) as pool:

        def run(script: str, *arguments: str) -> None:
            argv: tuple[str, ...] = ("sh", "-c", script, "sh", *arguments)
            argv = with_sudo(argv) if server.service and server.service.sudo else argv
            done = pool.run(server.host, argv, timeout_s=timeout_s, max_output_bytes=4096, on_output=keep)
            if done.exit_status:
                why = done.stderr.strip() or f"exit {done.exit_status}"
                raise StateUnknown(f"cannot fetch the metasave file: {why}", where=server.host.name)

        run(_PREPARE, directory, pid)
        try:
            active.rpc.meta_save(name)
            run(_TAKE, path)
        except BaseException:
            with suppress(BdopsError):
                run('rm -f -- "$1"', path)
            raise
