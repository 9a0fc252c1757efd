"""What must move, on disks so full that few ways fit: found by trying, where the planners find none."""

from __future__ import annotations

from dataclasses import dataclass, field

import numpy as np
from numpy.typing import NDArray

from bdops.placement.capacity import disk_rooms
from bdops.placement.domains import domains, first_gone, lasting_caps, wanted_factors
from bdops.placement.model import Layout, Request

MOST_COPIES = 300
"""With more copies to place there are so many small ones that trying finds nothing that the planners do not."""
MOST_STEPS = 30_000


def squeezed(layout: Layout, request: Request, demanded: NDArray[np.bool_]) -> NDArray[np.int16] | None:
    """The rows with all that is `demanded` carried out and nothing else changed; None when no way was found."""
    where, wanted = domains(layout, request), wanted_factors(layout, request)
    start = first_gone(layout, request).copies
    caps = lasting_caps(layout.copies, wanted, where, where.zone, where.zone_sizes)
    rows = np.flatnonzero(demanded)
    width = max(layout.copies.shape[1], int(wanted.max(initial=1)))
    if int(wanted[rows].sum()) > MOST_COPIES * width:
        return None
    trial = _Trial(
        room=[disks.tolist() for disks in disk_rooms(layout, request)],
        zone=where.zone.tolist(),
        receivers=np.flatnonzero(where.receivers).tolist(),
        left=MOST_STEPS,
    )
    for row in rows[np.argsort(-layout.size_bytes[rows], kind="stable")].tolist():
        stay = [b for b in start[row].tolist() if b >= 0 and not where.leaving[b]][: int(wanted[row])]
        trial.held[row] = stay
        before = set(layout.copies[row].tolist())
        trial.copies += [(row, int(layout.size_bytes[row]), int(caps[row]), before)] * (int(wanted[row]) - len(stay))
    if len(trial.copies) > MOST_COPIES or not trial.place(0):
        return None
    copies = np.full((len(layout), width), -1, dtype=np.int16)
    copies[:, : layout.copies.shape[1]] = layout.copies
    for row, held in trial.held.items():
        copies[row] = held + [-1] * (width - len(held))
    return copies


@dataclass(kw_only=True)
class _Trial:
    """Copies to be placed, large ones first, and the room that is left on each node's disks while they are."""

    room: list[list[int]]
    zone: list[int]
    receivers: list[int]
    left: int
    copies: list[tuple[int, int, int, set[int]]] = field(default_factory=list)
    """Of each: the row, its size, how many of the row one zone may hold, and who had the row before."""
    held: dict[int, list[int]] = field(default_factory=dict)

    def place(self, number: int) -> bool:
        """Place the copies from this one on, each where the most room is, and go back where that leads nowhere."""
        if number == len(self.copies):
            return True
        row, size, cap, before = self.copies[number]
        held = self.held[row]
        for node in sorted(self.receivers, key=lambda b: -max(self.room[b])):
            disks = self.room[node]
            disk = disks.index(max(disks))
            if self.left <= 0 or disks[disk] < size:
                return False
            if node in before or node in held:
                continue
            if sum(self.zone[b] == self.zone[node] for b in held) >= cap:
                continue
            self.left -= 1
            disks[disk] -= size
            held.append(node)
            if self.place(number + 1):
                return True
            held.pop()
            disks[disk] += size
        return False
