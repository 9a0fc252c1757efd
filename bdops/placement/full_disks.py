"""A backtracking search for required moves on nearly full disks, used when the planners find no solution."""

from __future__ import annotations

from dataclasses import dataclass, field

import numpy as np
from numpy.typing import NDArray

from bdops.placement.capacity import disk_rooms
from bdops.placement.domains import allowed_caps, domains, drop_lagging_copies, wanted_factors
from bdops.placement.model import Layout, Request

MAX_COPIES = 300
"""With more copies to place, there are enough small ones that backtracking does no better than the planners."""
MAX_STEPS = 30_000


def search_placement(layout: Layout, request: Request, demanded: NDArray[np.bool_]) -> NDArray[np.int16] | None:
    """Return the copies with only the `demanded` rows changed, or None if no placement was found."""
    topology, wanted = domains(layout, request), wanted_factors(layout, request)
    start = drop_lagging_copies(layout, request).copies
    caps = allowed_caps(layout.copies, wanted, topology, topology.zone, topology.zone_sizes)
    rows = np.flatnonzero(demanded)
    width = max(layout.copies.shape[1], int(wanted.max(initial=1)))
    if int(wanted[rows].sum()) > MAX_COPIES * width:
        return None
    search = _Backtracker(
        room=[disks.tolist() for disks in disk_rooms(layout, request)],
        zone=topology.zone.tolist(),
        receivers=np.flatnonzero(topology.receivers).tolist(),
        left=MAX_STEPS,
    )
    for row in rows[np.argsort(-layout.size_bytes[rows], kind="stable")].tolist():
        stay = [node for node in start[row].tolist() if node >= 0 and not topology.leaving[node]][: int(wanted[row])]
        search.held[row] = stay
        before = set(layout.copies[row].tolist())
        search.copies += [(row, int(layout.size_bytes[row]), int(caps[row]), before)] * (int(wanted[row]) - len(stay))
    if len(search.copies) > MAX_COPIES or not search.place(0):
        return None
    copies = np.full((len(layout), width), -1, dtype=np.int16)
    copies[:, : layout.copies.shape[1]] = layout.copies
    for row, held in search.held.items():
        copies[row] = held + [-1] * (width - len(held))
    return copies


@dataclass(kw_only=True)
class _Backtracker:
    """The state of the search: the copies to place, largest first, and the room left on each disk."""

    room: list[list[int]]
    zone: list[int]
    receivers: list[int]
    left: int
    copies: list[tuple[int, int, int, set[int]]] = field(default_factory=list)
    """For each copy: its row, its size, the row's zone cap, and the nodes that held the row before."""
    held: dict[int, list[int]] = field(default_factory=dict)

    def place(self, number: int) -> bool:
        """Place the copies from index `number` on, trying the nodes with the most room first."""
        if number == len(self.copies):
            return True
        row, size, cap, before = self.copies[number]
        held = self.held[row]
        for node in sorted(self.receivers, key=lambda index: -max(self.room[index])):
            disks = self.room[node]
            disk = disks.index(max(disks))
            if self.left <= 0 or disks[disk] < size:
                return False
            if node in before or node in held:
                continue
            if sum(self.zone[index] == self.zone[node] for index in held) >= cap:
                continue
            self.left -= 1
            disks[disk] -= size
            held.append(node)
            if self.place(number + 1):
                return True
            held.pop()
            disks[disk] += size
        return False
