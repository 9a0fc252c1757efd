"""Disk capacity during a move, when old and new copies coexist, and which parts of a plan fit."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement.figures import loads_before
from bdops.placement.model import Layout, Request
from bdops.placement.packing import packed
from bdops.placement.rows import added, pad_to_width

_UNKNOWN = np.int64(2**62)


def room_under(watermark: float, total_bytes: NDArray[np.int64], usable_bytes: NDArray[np.int64]) -> NDArray[np.int64]:
    """Return the bytes that each volume can take before reaching `watermark`. Unknown sizes count as unlimited."""
    room = np.maximum(np.floor(total_bytes * watermark).astype(np.int64) - (total_bytes - usable_bytes), 0)
    return np.where(total_bytes > 0, room, _UNKNOWN)


def bytes_until(layout: Layout, part: float) -> NDArray[np.int64]:
    """Return [nodes] the bytes of copies at which each node's disks reach the usage `part`, such as 0.8.

    Other data on the disks counts towards the usage. The result is meant for `Request.most_bytes`.
    """
    nodes = layout.nodes
    other = np.maximum(nodes.total_bytes - nodes.usable_bytes - loads_before(layout)["bytes"].astype(np.int64), 0)
    return room_under(part, nodes.total_bytes, nodes.total_bytes - other)


def disk_rooms(layout: Layout, request: Request) -> list[NDArray[np.int64]]:
    """Return the bytes that may be added to each disk of each node, in the order of `_disks`.

    A node counts as one disk if its directories are unknown or its size was overridden.
    """
    nodes, dirs = layout.nodes, layout.data_dirs
    rooms = list(room_under(request.watermark, nodes.total_bytes, nodes.usable_bytes)[:, None])
    if dirs is not None:
        room = room_under(request.watermark, dirs.total_bytes, dirs.usable_bytes)
        for node, places in _disks(layout).items():
            rooms[node] = room[places]
    return rooms


def _disks(layout: Layout) -> dict[int, NDArray[np.int64]]:
    """Return, for each node with known disks, the data directory with the fewest copies on each disk."""
    nodes, dirs = layout.nodes, layout.data_dirs
    if dirs is None:
        return {}
    held = np.zeros(len(dirs), dtype=np.int64)
    if layout.dirs is not None:
        held = np.bincount(layout.dirs[layout.dirs >= 0], minlength=len(dirs))
    order = np.lexsort((held, dirs.volume))
    volume, first = np.unique(dirs.volume[order], return_index=True)
    places = order[first][volume >= 0]
    total = np.zeros(len(nodes), dtype=np.int64)
    np.add.at(total, dirs.node[places], dirs.total_bytes[places])
    known = np.flatnonzero((total == nodes.total_bytes) & (total > 0))
    return {int(node): places[dirs.node[places] == node] for node in known}


def disk_room(layout: Layout, request: Request) -> NDArray[np.int64]:
    """Return the bytes that may be added to each node, over all its disks."""
    room = np.array([disks.sum() for disks in disk_rooms(layout, request)], dtype=np.int64)
    return room if layout.promised is None else np.maximum(room - layout.promised, 0)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Arrival:
    """The new copies of one node: row, column, size and assigned disk (-1 if none has room)."""

    node: int
    row: NDArray[np.int64]
    column: NDArray[np.int64]
    size: NDArray[np.int64]
    disk: NDArray[np.int64]


def _arrivals(
    layout: Layout, request: Request, copies: NDArray[np.int16], first: NDArray[np.bool_] | None = None
) -> Iterator[_Arrival]:
    """Assign each node's new copies to its disks, largest first, each to the disk with the most room."""
    width = max(layout.copies.shape[1], copies.shape[1])
    new = pad_to_width(copies, width)
    row, column = np.nonzero(added(pad_to_width(layout.copies, width), new))
    at, size = new[row, column], layout.size_bytes[row]
    last = np.zeros(len(row), dtype=np.bool_) if first is None else ~first[row]
    order = np.lexsort((row, -size, last, at))
    row, column, at, size = row[order], column[order], at[order], size[order]
    starts = np.searchsorted(at, np.arange(len(layout.nodes) + 1))
    for node, room in enumerate(disk_rooms(layout, request)):
        span = slice(int(starts[node]), int(starts[node + 1]))
        sizes = size[span]
        if not len(sizes):
            continue
        if len(room) == 1 and sizes.sum() <= room[0]:
            disk = np.zeros(len(sizes), dtype=np.int64)
        else:
            disk = np.array(packed(room.tolist(), sizes.tolist()), dtype=np.int64)
        yield _Arrival(node=node, row=row[span], column=column[span], size=sizes, disk=disk)


def without_room(
    layout: Layout, request: Request, copies: NDArray[np.int16], first: NDArray[np.bool_]
) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return the rows with a new copy that fits no disk of its node, and those nodes.

    Rows marked in `first` get room before the others, and large rows before small ones.
    """
    short = [(a.node, a.row[a.disk < 0]) for a in _arrivals(layout, request, copies, first) if (a.disk < 0).any()]
    rows = np.concatenate([np.zeros(0, dtype=np.int64), *(rows for _, rows in short)])
    return np.unique(rows), np.array([node for node, _ in short], dtype=np.int64)


def new_dirs(layout: Layout, request: Request, copies: NDArray[np.int16]) -> NDArray[np.int32]:
    """Return [rows, width] the data directory for each new copy on a node with several disks, else -1."""
    out = np.full((len(copies), max(layout.copies.shape[1], copies.shape[1])), -1, dtype=np.int32)
    disks = _disks(layout)
    for arrival in _arrivals(layout, request, copies):
        if len(disks.get(arrival.node, ())) > 1:
            out[arrival.row, arrival.column] = np.where(arrival.disk >= 0, disks[arrival.node][arrival.disk], -1)
    return out


def peak_disk_usage(layout: Layout, request: Request, copies: NDArray[np.int16]) -> list[float | None]:
    """Return the peak usage of each node's fullest disk during a plan, or None where it is unknown."""
    nodes, dirs, disks = layout.nodes, layout.data_dirs, _disks(layout)
    total, usable = list(nodes.total_bytes[:, None]), list(nodes.usable_bytes[:, None])
    if dirs is not None:
        for node, places in disks.items():
            total[node], usable[node] = dirs.total_bytes[places], dirs.usable_bytes[places]
    used = [a - b for a, b in zip(total, usable, strict=True)]
    for arrival in _arrivals(layout, request, copies):
        used[arrival.node] = used[arrival.node] + np.bincount(
            np.maximum(arrival.disk, 0), weights=arrival.size, minlength=len(used[arrival.node])
        )
    return [float((a / b).max()) if b.all() else None for a, b in zip(used, total, strict=True)]
