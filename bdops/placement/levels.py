"""Express zones and update domains as the levels of a placement problem."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from bdops.placement import domains as rules
from bdops.placement.model import Layout
from bdops.placement.placement import LIMIT, DomainLevel
from bdops.placement.task import Task


def levels_of(
    layout: Layout, topology: rules.Domains, task: Task, *, step: int
) -> tuple[tuple[DomainLevel, ...], tuple[DomainLevel, ...]]:
    """Return the nested levels, widest first, and the levels that cross them.

    Exceeding an update domain's room costs more than `step`. Exceeding a zone's costs more than any gain in update
    domains. A row that fits without excess may not exceed either.
    """
    beyond_update = min(2 * step, int(LIMIT) - 1)
    beyond_zone = min(beyond_update * (int(task.factors.max(initial=0)) + 2), int(LIMIT) - 1)
    zone_of, zone_room = _rooms(layout, task, topology, topology.zone, topology.zone_sizes)
    update_of, update_room = _rooms(layout, task, topology, topology.update, topology.update_sizes)
    pairs = np.unique(np.stack([zone_of, update_of]), axis=1)
    if pairs.shape[1] == len(np.unique(update_of)):
        order = ((zone_of, zone_room, beyond_zone), (update_of, update_room, beyond_update))
    elif pairs.shape[1] == len(np.unique(zone_of)):
        order = ((update_of, update_room, beyond_update), (zone_of, zone_room, beyond_zone))
    else:
        tight = _fit(task, zone_of, zone_room, zone_of, zone_room) < task.need
        zone = DomainLevel(of=zone_of, room=zone_room, price=np.where(tight, np.int64(beyond_zone), LIMIT))
        price = np.full(len(task.rows), beyond_update, dtype=np.int64)
        return (zone,), (DomainLevel(of=update_of, room=update_room, price=price),)
    (wide_of, wide_room, _), (narrow_of, narrow_room, _) = order
    tight = _fit(task, wide_of, wide_room, narrow_of, narrow_room) < task.need
    return tuple(
        DomainLevel(of=of, room=room, price=np.where(tight, np.int64(price), LIMIT)) for of, room, price in order
    ), ()


def places(levels: tuple[DomainLevel, ...], open_: NDArray[np.bool_]) -> NDArray[np.int64]:
    """Return how many copies of each row can be placed over open arcs within the hard limits of nested levels."""
    count = open_.astype(np.int64)
    unit = np.arange(open_.shape[1])
    for level in reversed(levels):
        merged = np.zeros_like(level.room)
        for number in np.unique(unit):
            merged[:, level.of[np.flatnonzero(unit == number)[0]]] += count[:, number]
        count = np.where((level.price < LIMIT)[:, None], merged, np.minimum(merged, level.room))
        unit = level.of
    return np.asarray(count.sum(axis=1))


def _rooms(
    layout: Layout, task: Task, topology: rules.Domains, domain: NDArray[np.int32], sizes: NDArray[np.int64]
) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return each receiver's domain, and each row's room per domain: its cap minus the copies kept there."""
    caps = rules.spread_caps(layout.copies[task.rows], task.factors, topology, domain, sizes)[:, None]
    if not topology.repair:
        copies = layout.copies[task.rows]
        stays = (copies >= 0) & ~topology.leaving[copies]
        most = rules.allowed_caps(copies, task.factors, topology, domain, sizes)[:, None]
        caps = np.clip(_in_domains(copies, stays, domain, len(sizes)), caps, most)
    taken = _in_domains(layout.copies[task.rows], task.kept, domain, len(sizes))
    return domain[task.receivers].astype(np.int64), np.maximum(caps - taken, 0)


def _in_domains(
    copies: NDArray[np.int16], which: NDArray[np.bool_], domain: NDArray[np.int32], domains: int
) -> NDArray[np.int64]:
    """Count [rows, domains] the marked copies in each domain."""
    out = np.zeros((len(copies), domains), dtype=np.int64)
    row, column = np.nonzero(which)
    np.add.at(out, (row, domain[copies[row, column]]), 1)
    return out


def _fit(
    task: Task,
    wide_of: NDArray[np.int64],
    wide_room: NDArray[np.int64],
    narrow_of: NDArray[np.int64],
    narrow_room: NDArray[np.int64],
) -> NDArray[np.int64]:
    """Return how many copies of each row fit within both levels."""
    narrow = np.minimum(narrow_room, np.bincount(narrow_of, minlength=narrow_room.shape[1]))
    wide = np.zeros_like(wide_room)
    for receiver in np.unique(narrow_of, return_index=True)[1]:
        wide[:, wide_of[receiver]] += narrow[:, narrow_of[receiver]]
    return np.minimum(wide, wide_room).sum(axis=1)
