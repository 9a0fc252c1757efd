"""Files in the lab's HDFS that stay open for writing."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.lab.faults import active
from bdops.lab.lab import Lab

SIZE_BYTES = 400_000
"""This is more than a client buffers before it sends a packet to the DataNodes."""


@contextmanager
def being_written(lab: Lab, path: str) -> Iterator[None]:
    """Keep a single-replica file half written during the block."""
    go_on, half_sent = threading.Event(), threading.Event()

    def parts() -> Iterator[bytes]:
        yield b"x" * (SIZE_BYTES // 2)
        half_sent.set()
        go_on.wait(120)
        yield b"x" * (SIZE_BYTES // 2)

    web = WebFiles.of(lab.deployment("hdfs"))
    sizes = {"size_bytes": SIZE_BYTES, "block_bytes": 0, "replication": 1}
    writer = threading.Thread(target=lambda: web.write(path, parts(), **sizes))
    writer.start()
    try:
        assert half_sent.wait(60)
        yield
    finally:
        go_on.set()
        writer.join(60)


def holder(lab: Lab, path: str, but: str | None = None) -> str | None:
    """Return the host of a file's only replica. HDFS also lists decommissioned hosts, which `but` excludes."""

    def where(namenode: Any) -> list[str]:
        located = namenode.block_locations(path)
        blocks = [*located.blocks, located.lastBlock] if located else []
        return [d.id.ipAddr for b in blocks for d in b.locs]

    addresses = active(lab, where)
    return next((h.name for h in lab.hosts if h.address in addresses and h.name != but), None)
