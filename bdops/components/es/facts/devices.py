"""Finds the distinct disks behind a node's data paths. Each path reports the size of its whole disk."""

from __future__ import annotations

import re

from bdops.components.es.state import Disk, Server

_TOLERANCE = 0.001
"""Paths are sampled at different moments, so their free space may differ by this fraction of the disk."""


def distinct_disks(server: Server) -> tuple[Disk, ...]:
    """Return one data path for each disk, so that sizes can be added. A path without a mount counts as a disk."""
    distinct: list[Disk] = []
    for disk in sorted(server.disks or (), key=lambda d: d.available_bytes):
        if not any(_is_same_disk(disk, other) for other in distinct):
            distinct.append(disk)
    return tuple(distinct)


def _is_same_disk(first: Disk, second: Disk) -> bool:
    """Return whether two paths share their space. Directories with quotas share a device, but not their space."""
    if not first.mount or not second.mount or _device(first.mount) != _device(second.mount):
        return False
    difference = abs(first.available_bytes - second.available_bytes)
    return first.total_bytes == second.total_bytes and difference <= _TOLERANCE * first.total_bytes


def _device(mount: str) -> str:
    """Return the device in `/data (/dev/sdb1)`. A container may mount one device in several places."""
    match = re.search(r"\((/dev/[^)]+)\)$", mount)
    return match[1] if match else mount
