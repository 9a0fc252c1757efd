"""The disks behind a node's data paths: each path tells the size and the room of the whole disk. Pure."""

from __future__ import annotations

import re

from bdops.components.es.state import Disk, Server

_APART = 0.001
"""Paths are not looked at in the same moment: by so much of the disk their room may differ."""


def devices(server: Server) -> tuple[Disk, ...]:
    """One data path for each disk of a node, for sums. A path that does not tell its mount counts as a disk."""
    found: list[Disk] = []
    for disk in sorted(server.disks or (), key=lambda d: d.available_bytes):
        if not any(_same(disk, other) for other in found):
            found.append(disk)
    return tuple(found)


def _same(one: Disk, other: Disk) -> bool:
    """Folders with quotas share a device, and have each their own room."""
    if not one.mount or not other.mount or _device(one.mount) != _device(other.mount):
        return False
    apart = abs(one.available_bytes - other.available_bytes)
    return one.total_bytes == other.total_bytes and apart <= _APART * one.total_bytes


def _device(mount: str) -> str:
    """Of `/data (/dev/sdb1)`: a container has one device at several places. Names such as `tmpfs` tell nothing."""
    found = re.search(r"\((/dev/[^)]+)\)$", mount)
    return found[1] if found else mount
