"""What must move or go whatever is balanced: drains, factors, rows with too many copies in a zone."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from bdops.placement.domains import violations
from bdops.placement.rows import count_in
from bdops.placement.workspace import Work

_LEADER_STAYS = 0.02
"""How much fuller (in parts of its share) the node of another copy must be before the leader is the one to go."""


def take_forced(work: Work) -> NDArray[np.int64]:
    """Take out what must leave; returns the slots to be filled, ascending.

    Copies beyond the wanted factor go for good, in the order of `_least_needed`.
    """
    _reduce(work)
    new = _missing(work)
    leaving = np.append(work.where.leaving, False)[work.copies] & work.possible[:, None]
    slots = [np.flatnonzero(leaving.reshape(-1))]
    if len(slots[0]):
        work.take(slots[0])
    slots.append(_take_excess(work, slots[0]))
    slots.append(new)
    return np.sort(np.concatenate(slots))


def _missing(work: Work) -> NDArray[np.int64]:
    """The empty slots that rows with too few copies want filled."""
    empty = work.copies < 0
    short = np.where(work.possible, work.factors - count_in(~empty), 0)
    rows = np.flatnonzero(short > 0)
    row, column = np.nonzero(empty[rows] & (np.cumsum(empty[rows], axis=1) <= short[rows, None]))
    return rows[row] * work.width + column


def _fullness(work: Work) -> NDArray[np.float64]:
    share = np.where(work.shares[0] > 0, work.shares[0], 1.0)
    return work.load[0] / share


def _reduce(work: Work) -> None:
    surplus = count_in(work.copies >= 0) - work.factors
    rows = np.flatnonzero(surplus > 0)
    for row in rows[np.argsort(-work.size[rows], kind="stable")].tolist():
        for _ in range(int(surplus[row])):
            work.take(np.array([_least_needed(work, row)], dtype=np.int64))


def _least_needed(work: Work, row: int) -> int:
    """The slot of the copy that is to go where a row has too many: in the order of `kept_copies`.

    Of those on receivers one in excess in a zone, then the fullest, the leader's only where it is much fuller: nowhere
    when nothing is to be made even.
    """
    columns = np.flatnonzero(work.copies[row] >= 0)
    at = work.copies[row, columns]
    where, leads = work.where, at == work.leader[row]
    kind = np.select([where.leaving[at], ~work.layout.nodes.live[at], where.receivers[at]], [3, 2, 1], 0)
    zone = where.zone[at]
    crowded = np.where(kind == 1, np.maximum((zone[:, None] == zone).sum(axis=1) - work.even_caps[row], 0), 0)
    full = np.where(kind == 1, work.load[0, at] / np.maximum(work.shares[0, at], 1e-9), 0.0)
    full[leads] -= _LEADER_STAYS if kind[leads].max(initial=0) == 1 and np.isfinite(work.high).any() else np.inf
    # The last key of lexsort counts most.
    order = np.lexsort((columns, full, crowded, kind))
    return row * work.width + int(columns[order[-1]])


def _take_excess(work: Work, taken: NDArray[np.int64]) -> NDArray[np.int64]:
    """One copy per excess in a zone (then in an update domain, where another place would be better)."""
    found: list[int] = []
    rows = np.flatnonzero((violations(work.copies, work.where.zone, work.caps) > 0) & work.possible)
    for row in rows.tolist():
        while slots := _crowded(work, row, work.where.zone, int(work.caps[row])):
            work.take(np.array(slots[:1], dtype=np.int64))
            found.append(slots[0])
    if work.two_levels:
        worse = violations(work.copies, work.where.update, work.update_caps) > 0
        busy = np.unique(np.concatenate([taken, np.array(found, dtype=np.int64)]) // work.width)
        worse[busy] = False
        for row in np.flatnonzero(worse & work.possible).tolist():
            for slot in _crowded(work, row, work.where.update, int(work.update_caps[row])):
                if work.allowed(np.array([slot], dtype=np.int64)).any():
                    work.take(np.array([slot], dtype=np.int64))
                    found.append(slot)
                    break
    return np.array(found, dtype=np.int64)


def _crowded(work: Work, row: int, domain: NDArray[np.int32], cap: int) -> list[int]:
    """The slots of receivers in domains that hold more than the cap of a row, the fullest first."""
    columns = np.flatnonzero(work.copies[row] >= 0)
    at = work.copies[row, columns]
    held = np.bincount(domain[at])
    movable = (held[domain[at]] > cap) & work.where.receivers[at]
    full = _fullness(work)[at] - _LEADER_STAYS * (at == work.leader[row])
    order = np.argsort(-full, kind="stable")
    found: list[int] = (row * work.width + columns[order[movable[order]]]).tolist()
    return found
