"""Plan under tight zone limits: solve a linear relaxation over zones, then sample copies from its solution.

If a zone must hold a copy of nearly every row, it matters which rows leave a node: those that the zone lacks. A node's
copies form a batch if the same zones are closed to them, they are in the same size class, and all or none are new. The
program moves fractions of batches between zones. Each row moves at most one copy per round, because two could close
each other's zones. Further rounds handle what remains.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement.greedy import place, place_anywhere
from bdops.placement.linear import LinearProgram, minimize
from bdops.placement.sampling import systematic
from bdops.placement.workspace import Workspace

MAX_ZONES = 12
"""With more zones there are too many sets of closed zones, and zone limits are no longer tight."""
_MAX_COLUMNS = 400_000
_MARGIN = 1e-3
"""How far inside its band each node should end, as a fraction of its share. This absorbs sampling error."""
_MAX_KIND_FRACTION = 0.98
"""The largest fraction of similar rows that may move in one round. The last few are hard to find."""
_OUT_OF_BAND = 100.0
"""The price of a byte outside a band, relative to 1 for a byte moved."""
_MIN_FRACTION = 1e-6
"""Smaller fractions of a batch are artifacts of the interior point method."""
_STAY = 1e-3
"""The price of moving an already moved copy again. It is free, but should not happen without a reason."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Batches:
    """Batches of interchangeable copies: each slot's batch, and each batch's shared properties and total bytes.

    Rows of one `kind` have copies in the same zones. `kind_bytes` sums one copy of each such row.
    """

    slots: NDArray[np.int64]
    batch: NDArray[np.int64]
    node: NDArray[np.int64]
    closed: NDArray[np.int64]
    large: NDArray[np.bool_]
    fresh: NDArray[np.bool_]
    pending: NDArray[np.bool_]
    bytes: NDArray[np.float64]
    weights: NDArray[np.float64]
    kind: NDArray[np.int64]
    kind_bytes: NDArray[np.float64]

    def __len__(self) -> int:
        return len(self.node)


def flow_round(work: Workspace, pending: NDArray[np.int64]) -> NDArray[np.int64] | None:
    """Solve, sample and place once, including the `pending` slots. Return the slots that remain unplaced.

    Return None without changing anything if the program is too large or cannot be solved.
    """
    batches = _batches(work, pending)
    zones = len(work.topology.zone_sizes)
    opened = ((batches.closed[:, None] >> np.arange(zones)) & 1) == 0
    opened &= work.topology.zone_sizes > 0
    if int(opened.sum()) > _MAX_COLUMNS:
        return None
    solved = _solve(work, batches, opened)
    if solved is None:
        return None
    flow, into = solved
    slots, target_zones = _sample(work, batches, flow)
    chosen = slots[work.flat[slots] >= 0]
    work.take(chosen)
    left = place(work, slots, into.sum(axis=0), target_zones, into[1])
    return place_anywhere(work, left)


def _batches(work: Workspace, pending: NDArray[np.int64]) -> _Batches:
    zones = len(work.topology.zone_sizes)
    resting = work.possible.copy()
    resting[pending // work.width] = False
    usable = np.append(work.topology.receivers, False)[work.copies] & resting[:, None]
    usable.reshape(-1)[pending] = True
    slots = np.flatnonzero(usable.reshape(-1))
    rows, columns = slots // work.width, slots % work.width
    closed = np.zeros(len(slots), dtype=np.int64)
    occupied = np.zeros(len(work.copies), dtype=np.int64)
    at = np.append(work.topology.zone, np.int64(-1))[work.copies]
    for zone in range(zones):
        here = (at == zone).sum(axis=1)
        occupied |= (here > 0).astype(np.int64) << zone
        others = here[rows] - (at[rows, columns] == zone)
        closed |= (others >= work.even_caps[rows]).astype(np.int64) << zone
    size = work.size[rows].astype(np.float64)
    large = work.weights[0, rows] > work.weights[0].mean()
    fresh = work.cost(slots) > 0
    node = work.flat[slots].astype(np.int64)
    key = (((node + 1) << zones | closed) << 2) | (large.astype(np.int64) << 1) | fresh
    names, batch = _numbered(key)
    count = len(names)
    kinds, kind_of = _numbered(occupied << 1 | (work.weights[0] > work.weights[0].mean()))
    kind = np.zeros(count, dtype=np.int64)
    kind[batch] = kind_of[rows]
    by_node = (names >> 2 >> zones) - 1
    return _Batches(
        slots=slots,
        batch=batch,
        node=by_node,
        closed=(names >> 2) & ((1 << zones) - 1),
        large=(names >> 1) & 1 == 1,
        fresh=names & 1 == 1,
        pending=by_node < 0,
        bytes=np.bincount(batch, weights=size, minlength=count).astype(np.float64),
        kind=kind,
        kind_bytes=np.bincount(
            kind_of[resting], weights=work.size[resting].astype(np.float64), minlength=len(kinds)
        ).astype(np.float64),
        weights=np.stack([np.bincount(batch, weights=weight[rows], minlength=count) for weight in work.weights]),
    )


def _numbered(keys: NDArray[np.int64]) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return the distinct keys in order, and each key's index among them. Keys are small, so no sort is needed."""
    there = np.zeros(int(keys.max(initial=-1)) + 1, dtype=np.bool_)
    there[keys] = True
    return np.flatnonzero(there), (np.cumsum(there) - 1)[keys]


def _solve(
    work: Workspace, batches: _Batches, opened: NDArray[np.bool_]
) -> tuple[NDArray[np.float64], NDArray[np.float64]] | None:
    """Return [batches, zones] the fraction sent to each zone, and [2, nodes] the arrivals per size class.

    The columns are the batch fractions (one per open zone), the arrivals per receiver and size class, and the deficit
    and surplus per aim and receiver. Values are scaled by the mean share to keep them near 1.
    """
    count, zones = opened.shape
    nodes = np.flatnonzero(work.topology.receivers)
    place_of = np.full(work.load.shape[1], -1, dtype=np.int64)
    place_of[nodes] = np.arange(len(nodes))
    size_scale = max(float(work.size.astype(np.float64) @ work.factors) / max(len(nodes), 1), 1.0)
    scale = np.maximum(work.shares[:, nodes].mean(axis=1), 1e-9)
    part_batch, part_zone = np.nonzero(opened)
    parts, receiver_count = len(part_batch), len(nodes)
    arrival = parts + np.arange(2 * receiver_count)
    first_slack = parts + 2 * receiver_count
    aims = len(work.aims)
    amount = batches.bytes / size_scale
    # An arriving byte is assumed to have the mean weight of its size class in each aim.
    per_byte = np.zeros((2, aims))
    for large in (0, 1):
        chosen = batches.large == bool(large)
        total = max(float(amount[chosen].sum()), 1e-12)
        per_byte[large] = batches.weights[:, chosen].sum(axis=1) / scale / total
    rows, columns, values = [part_batch], [np.arange(parts)], [np.ones(parts)]
    low = [np.where(batches.pending & opened.any(axis=1), 1.0, 0.0)]
    high = [np.ones(count)]
    # Per size class and zone, the amount sent equals the amount that arrives at the zone's nodes.
    balance = count + 2 * part_zone + batches.large[part_batch]
    rows += [balance, count + 2 * np.repeat(work.topology.zone[nodes], 2) + np.tile([0, 1], receiver_count)]
    columns += [np.arange(parts), arrival]
    values += [amount[part_batch], -np.ones(2 * receiver_count)]
    low.append(np.zeros(2 * zones))
    high.append(np.zeros(2 * zones))
    base = count + 2 * zones
    for aim in range(aims):
        line = base + aim * receiver_count
        source = place_of[batches.node[part_batch]]
        leaves = (source >= 0) & (batches.node[part_batch] >= 0)
        rows += [line + source[leaves], line + np.repeat(np.arange(receiver_count), 2)]
        columns += [np.flatnonzero(leaves), arrival]
        values += [-batches.weights[aim, part_batch[leaves]] / scale[aim], np.tile(per_byte[:, aim], receiver_count)]
        slack = first_slack + 2 * aim * receiver_count + np.arange(receiver_count)
        rows += [line + np.arange(receiver_count), line + np.arange(receiver_count)]
        columns += [slack, slack + receiver_count]
        values += [np.ones(receiver_count), -np.ones(receiver_count)]
        margin = np.minimum(_MARGIN * work.shares[aim, nodes], 0.1 * (work.high - work.low)[aim, nodes])
        margin = np.where(np.isfinite(margin), margin, 0.0)
        low.append((work.low[aim, nodes] + margin - work.load[aim, nodes]) / scale[aim])
        high.append((work.high[aim, nodes] - margin - work.load[aim, nodes]) / scale[aim])
    # Disk room.
    rows.append(base + aims * receiver_count + np.repeat(np.arange(receiver_count), 2))
    columns.append(arrival)
    values.append(np.ones(2 * receiver_count))
    low.append(np.full(receiver_count, -np.inf))
    high.append(np.minimum(work.room[nodes] / size_scale, 1e6))
    # Each row moves at most one copy per round.
    elective = np.flatnonzero(~batches.pending[part_batch])
    rows.append(base + (aims + 1) * receiver_count + batches.kind[part_batch[elective]])
    columns.append(elective)
    values.append(amount[part_batch[elective]])
    low.append(np.full(len(batches.kind_bytes), -np.inf))
    high.append(_MAX_KIND_FRACTION * batches.kind_bytes / size_scale)
    price = np.where(batches.fresh, _STAY, 1.0)
    price[batches.pending] = 0.0
    total_columns = first_slack + 2 * aims * receiver_count
    solution = minimize(
        LinearProgram(
            cost=np.concatenate(
                [
                    (price * amount)[part_batch],
                    np.full(2 * receiver_count, 1e-4),
                    np.full(2 * aims * receiver_count, _OUT_OF_BAND),
                ]
            ),
            low=np.zeros(total_columns),
            high=np.concatenate([np.ones(parts), np.full(total_columns - parts, np.inf)]),
            rows=np.concatenate(rows),
            columns=np.concatenate(columns),
            values=np.concatenate(values),
            row_low=np.concatenate(low),
            row_high=np.concatenate(high),
        ),
        method="ipm",
    )
    if solution is None:
        return None
    flow = np.zeros((count, zones))
    flow[part_batch, part_zone] = np.clip(solution[:parts], 0.0, 1.0)
    into = np.zeros((2, work.load.shape[1]))
    unit = size_scale if work.aims[0].name == "bytes" else scale[0]
    arrived = solution[arrival].reshape(receiver_count, 2)
    for large in (0, 1):
        weighs = 1.0 if work.aims[0].name == "bytes" else per_byte[large, 0]
        into[large, nodes] = np.maximum(arrived[:, large], 0.0) * weighs * unit
    return flow, into


def _sample(
    work: Workspace, batches: _Batches, flow: NDArray[np.float64]
) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return the slots to move, and the target zone of each.

    Batches are sampled in descending order of the fraction moved, from rows that are not moving yet. Each batch's
    rounding error carries over to the next one of the same node and size class.
    """
    size = work.size[batches.slots // work.width].astype(np.float64)
    order = np.lexsort((batches.slots, size, batches.batch))
    starts = np.searchsorted(batches.batch[order], np.arange(len(batches) + 1))
    part = flow.sum(axis=1)
    used = np.zeros(len(work.copies), dtype=np.bool_)
    debt: dict[tuple[int, bool], float] = {}
    behind = np.zeros((2, flow.shape[1]))
    picked, target_zones = [], []
    for number in np.lexsort((np.arange(len(batches)), -part, ~batches.pending)).tolist():
        pool = order[starts[number] : starts[number + 1]]
        if batches.pending[number]:
            chosen = pool
        else:
            if part[number] < _MIN_FRACTION:
                break
            pool = pool[~used[batches.slots[pool] // work.width]]
            # A row appears at most once in a batch.
            stratum = (int(batches.node[number]), bool(batches.large[number]))
            need = float(part[number] * batches.bytes[number]) + debt.get(stratum, 0.0)
            available = float(size[pool].sum())
            share = min(max(need / available, 0.0), 1.0) if available > 0 else 0.0
            chosen = pool[systematic(np.full(len(pool), share))]
            debt[stratum] = need - float(size[chosen].sum())
            used[batches.slots[chosen] // work.width] = True
        picked.append(batches.slots[chosen])
        to = flow[number]
        total = float(to.sum())
        opened = np.flatnonzero(to > _MIN_FRACTION)
        if total <= 0 or not len(opened):
            target_zones.append(np.full(len(chosen), -1, dtype=np.int64))
        elif len(opened) == 1:
            target_zones.append(np.full(len(chosen), opened[0], dtype=np.int64))
        else:
            target_zones.append(
                _assign_zones(size[chosen], to[opened] / total, opened, behind[int(batches.large[number])])
            )
    if not picked:
        return np.zeros(0, dtype=np.int64), np.zeros(0, dtype=np.int64)
    return np.concatenate(picked), np.concatenate(target_zones)


def _assign_zones(
    sizes: NDArray[np.float64], parts: NDArray[np.float64], opened: NDArray[np.int64], behind: NDArray[np.float64]
) -> NDArray[np.int64]:
    """Assign each copy, largest first, to the zone furthest behind its fraction. Updates `behind` in place."""
    debts, shares = behind[opened].tolist(), parts.tolist()
    target_zones = np.zeros(len(sizes), dtype=np.int64)
    for index in range(len(sizes) - 1, -1, -1):
        size = float(sizes[index])
        debts = [debt + share * size for debt, share in zip(debts, shares, strict=True)]
        most = max(range(len(debts)), key=debts.__getitem__)
        debts[most] -= size
        target_zones[index] = opened[most]
    behind[opened] = debts
    return target_zones
