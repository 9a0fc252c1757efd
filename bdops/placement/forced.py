"""The moves that are required regardless of balancing: drains, factor changes and zone violations."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from bdops.placement.domains import violations
from bdops.placement.rows import count_in
from bdops.placement.workspace import Workspace

_LEADER_STAYS = 0.02
"""How much fuller, as a fraction of its share, the leader's node must be before the leader is the copy to go."""


def take_forced(work: Workspace) -> NDArray[np.int64]:
    """Remove the copies that must leave, and return the slots to fill in ascending order.

    Copies beyond the wanted factor are dropped, in the order of `_least_needed`.
    """
    _reduce(work)
    new = _missing(work)
    leaving = np.append(work.topology.leaving, False)[work.copies] & work.possible[:, None]
    slots = [np.flatnonzero(leaving.reshape(-1))]
    if len(slots[0]):
        work.take(slots[0])
    slots.append(_take_excess(work, slots[0]))
    slots.append(new)
    return np.sort(np.concatenate(slots))


def _missing(work: Workspace) -> NDArray[np.int64]:
    """Return the empty slots to fill in rows that have too few copies."""
    empty = work.copies < 0
    short = np.where(work.possible, work.factors - count_in(~empty), 0)
    rows = np.flatnonzero(short > 0)
    row, column = np.nonzero(empty[rows] & (np.cumsum(empty[rows], axis=1) <= short[rows, None]))
    return rows[row] * work.width + column


def _fullness(work: Workspace) -> NDArray[np.float64]:
    share = np.where(work.shares[0] > 0, work.shares[0], 1.0)
    return work.load[0] / share


def _reduce(work: Workspace) -> None:
    surplus = count_in(work.copies >= 0) - work.factors
    rows = np.flatnonzero(surplus > 0)
    for row in rows[np.argsort(-work.size[rows], kind="stable")].tolist():
        for _ in range(int(surplus[row])):
            work.take(np.array([_least_needed(work, row)], dtype=np.int64))


def _least_needed(work: Workspace, row: int) -> int:
    """Return the slot to drop from a row that has too many copies, in the order of `kept_copies`.

    Among receivers, a copy over a zone cap goes first, then the one on the fullest node. The leader goes only if its
    node is much fuller and something is being balanced.
    """
    columns = np.flatnonzero(work.copies[row] >= 0)
    at = work.copies[row, columns]
    topology, leads = work.topology, at == work.leader[row]
    kind = np.select([topology.leaving[at], ~work.layout.nodes.live[at], topology.receivers[at]], [3, 2, 1], 0)
    zone = topology.zone[at]
    crowded = np.where(kind == 1, np.maximum((zone[:, None] == zone).sum(axis=1) - work.even_caps[row], 0), 0)
    full = np.where(kind == 1, work.load[0, at] / np.maximum(work.shares[0, at], 1e-9), 0.0)
    full[leads] -= _LEADER_STAYS if kind[leads].max(initial=0) == 1 and np.isfinite(work.high).any() else np.inf
    # lexsort's last key is the primary one.
    order = np.lexsort((columns, full, crowded, kind))
    return row * work.width + int(columns[order[-1]])


def _take_excess(work: Workspace, taken: NDArray[np.int64]) -> NDArray[np.int64]:
    """Remove the copies over a zone cap, then those over an update domain cap that have somewhere better to go."""
    result: list[int] = []
    rows = np.flatnonzero((violations(work.copies, work.topology.zone, work.caps) > 0) & work.possible)
    for row in rows.tolist():
        while slots := _crowded(work, row, work.topology.zone, int(work.caps[row])):
            work.take(np.array(slots[:1], dtype=np.int64))
            result.append(slots[0])
    if work.two_levels:
        worse = violations(work.copies, work.topology.update, work.update_caps) > 0
        busy = np.unique(np.concatenate([taken, np.array(result, dtype=np.int64)]) // work.width)
        worse[busy] = False
        for row in np.flatnonzero(worse & work.possible).tolist():
            for slot in _crowded(work, row, work.topology.update, int(work.update_caps[row])):
                if work.allowed(np.array([slot], dtype=np.int64)).any():
                    work.take(np.array([slot], dtype=np.int64))
                    result.append(slot)
                    break
    return np.array(result, dtype=np.int64)


def _crowded(work: Workspace, row: int, domain: NDArray[np.int32], cap: int) -> list[int]:
    """Return a row's slots on receivers in domains over the cap, fullest node first."""
    columns = np.flatnonzero(work.copies[row] >= 0)
    at = work.copies[row, columns]
    held = np.bincount(domain[at])
    movable = (held[domain[at]] > cap) & work.topology.receivers[at]
    full = _fullness(work)[at] - _LEADER_STAYS * (at == work.leader[row])
    order = np.argsort(-full, kind="stable")
    result: list[int] = (row * work.width + columns[order[movable[order]]]).tolist()
    return result
