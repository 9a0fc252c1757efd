"""Choose each row's first replica, balancing leaders with the fewest leader changes.

The replica sets do not change. Rows with the same candidates and the same current leader form one class, and the flow
runs class -> broker -> sink. Leaving the band has a price instead of being forbidden, because a perfect balance may be
impossible. Write rates cannot be modeled as a flow, so `rates` balances them by local search.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from bdops.components.kafka.operations.planner.rates import balance_rates
from bdops.components.kafka.operations.planner.second_replicas import order_second_replicas
from bdops.placement import domains as rules
from bdops.placement.cycle_canceling import has_negative_cycle
from bdops.placement.flow import Flow, arcs_of, cheapest_flow
from bdops.placement.load_prices import priced
from bdops.placement.model import Layout, Request
from bdops.placement.placement import LIMIT, Slots
from bdops.placement.rows import any_in, count_in, pad_to_width

GRADES = 40
"""The number of priced steps away from the band: 1, 1, ... near it, then 1, 2, 4, ... replicas."""

MAX_FLOW_CLASSES = 40_000
"""Up to this many classes, each is a node of the flow. Beyond it, the flow has only brokers."""

_ROUNDS = 12
"""The number of broker-level flows to try. Two or three suffice when brokers share many partitions."""

_MAX_FALLBACK_CLASSES = 500_000
"""The limit for falling back to the full flow. Beyond it that takes minutes, so the result stays unproven."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaderPlacement:
    """Rows with their leaders first.

    `changes` counts the leaders that differ from `layout.leader`, and `least_changes` is a lower bound for this
    balance. `optimal` means that no placement is more balanced, or equally balanced with fewer changes. `residual`
    describes what remains unbalanced.
    """

    replicas: NDArray[np.int16]
    changes: int
    least_changes: int
    optimal: bool
    residual: tuple[str, ...] = ()


def place_leaders(layout: Layout, replicas: NDArray[np.int16], request: Request) -> LeaderPlacement:
    """Order the replicas of each planned row [rows, width] so that its leader comes first.

    With "leaders" in `request.balance`, this balances the leader counts, and with "bytes-in" the leaders' write rates.
    Otherwise it orders only the rows that change or whose first replica must not lead, and keeps the leader if
    possible. Draining, dead and excluded brokers lead only if no other can.
    """
    domains = rules.domains(layout, request)
    free = rules.free_rows(layout, request)
    current = rules.current_leaders(layout)
    eligible = _eligible(layout, replicas, domains, free)
    even = "leaders" in request.balance
    if even or "bytes-in" in request.balance:
        rows = np.flatnonzero(free)
    else:
        width = max(layout.copies.shape[1], replicas.shape[1])
        same = (pad_to_width(layout.copies, width) == pad_to_width(replicas, width)).all(axis=1)
        rows = np.flatnonzero(free & ~(same & eligible[:, 0]))
    first = np.zeros(len(replicas), dtype=np.int64)
    residual: list[str] = []
    loads = np.bincount(
        replicas[np.setdiff1d(np.arange(len(replicas)), rows, assume_unique=True), 0], minlength=len(layout.nodes)
    )
    low, high = _band(len(replicas), domains.receivers, request.tolerance.get("leaders", 0.0))
    proved = True
    if len(rows):
        first[rows], proved = _choose_leaders(
            replicas[rows], eligible[rows], current[rows], loads, domains.receivers, low, high, even
        )
    placed = _to_front(replicas, first)
    if "bytes-in" in request.balance and layout.bytes_in is not None:
        placed, notes = balance_rates(
            layout, placed, _permute_eligible(placed, replicas, eligible), current, request, domains, free
        )
        residual += notes
        proved = False
    if even:
        residual += _imbalance_notes(layout, placed, domains.receivers, low, high)
        if request.pinned is not None:
            residual += _single_leader_notes(layout, placed[:, 0], current)
    if request.survive_loss:
        placed, notes = order_second_replicas(layout, placed, domains, free)
        residual += notes
    changes = int((placed[:, 0] != current).sum())
    forced = int((~any_in(eligible & (replicas == current[:, None])) & free).sum())
    return LeaderPlacement(
        replicas=placed,
        changes=changes,
        least_changes=changes if proved else forced,
        optimal=proved,
        residual=tuple(residual),
    )


def _single_leader_notes(layout: Layout, leader: NDArray[np.int16], current: NDArray[np.int16]) -> list[str]:
    """Warn of topics that would be led entirely by one broker.

    When few topics may change, an underloaded broker gets all their partitions, and all their traffic.
    """
    topics = np.flatnonzero(np.diff(layout.first))
    first = layout.first[topics]
    if not len(topics):
        return []
    single = np.minimum.reduceat(leader, first) == np.maximum.reduceat(leader, first)
    several = np.minimum.reduceat(current, first) < np.maximum.reduceat(current, first)
    affected = topics[single & several & (np.diff(layout.first)[topics] > 3)]
    return [
        f"broker {layout.nodes.ids[leader[layout.first[n]]]} will lead all partitions of "
        f"{layout.groups[n]} and receive all its writes: select more topics with --topic to spread them"
        for n in affected[:3].tolist()
    ]


def _permute_eligible(
    placed: NDArray[np.int16], replicas: NDArray[np.int16], eligible: NDArray[np.bool_]
) -> NDArray[np.bool_]:
    """Permute the mask `eligible` from the column order of `replicas` to that of `placed`."""
    out = np.zeros_like(eligible)
    for column in range(replicas.shape[1]):
        out |= (placed == replicas[:, column, None]) & eligible[:, column, None]
    return out & (placed >= 0)


def _eligible(
    layout: Layout, replicas: NDArray[np.int16], domains: rules.Domains, free: NDArray[np.bool_]
) -> NDArray[np.bool_]:
    """Mark the replicas that may lead: receivers, else live ones, else any. In a fixed row only the first may."""
    present = replicas >= 0
    eligible = present & domains.may_lead[replicas]
    for fallback in (
        present & layout.nodes.live[replicas] & ~domains.leaving[replicas],
        present & layout.nodes.live[replicas],
        present,
    ):
        none = ~any_in(eligible)
        eligible[none] = fallback[none]
    eligible[~free] = False
    eligible[~free, 0] = True
    return eligible


def _band(rows: int, receivers: NDArray[np.bool_], tolerance: float) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    share = np.where(receivers, rows / max(int(receivers.sum()), 1), 0.0)
    return rules.band(share, receivers, tolerance)


def _choose_leaders(
    replicas: NDArray[np.int16],
    eligible: NDArray[np.bool_],
    current: NDArray[np.int16],
    loads: NDArray[np.int64],
    receivers: NDArray[np.bool_],
    low: NDArray[np.int64],
    high: NDArray[np.int64],
    even: bool,
) -> tuple[NDArray[np.int64], bool]:
    """Return each row's leader column, and whether the choice is optimal."""
    brokers = len(loads)
    candidates = np.sort(np.where(eligible, replicas, np.int16(brokers)), axis=1)
    stays = any_in(eligible & (replicas == current[:, None]))
    leader = np.where(stays, current, np.int16(brokers))
    sets = np.concatenate([candidates, leader[:, None]], axis=1)
    first_of, members = _classes(sets, brokers + 1)
    classes = _Classes(candidates=candidates[first_of], leader=leader[first_of], size=np.bincount(members))
    out = priced(low, high, loads, most=len(replicas), units=GRADES // 2, grades=GRADES // 2)
    # Other brokers lead only what no receiver can, so they need no balancing.
    price = np.where(receivers[:, None], out.price, 0)
    # An exchange cycle visits each broker once, so it saves at most that many changes or prices.
    worth, each = (brokers + 2, 1) if even else (1, 2 * int(np.abs(price).max(initial=1)) + 1)
    led, proved = _assign_classes(classes, replace(out, price=price * worth), each)
    # Within a class, assign the leaders that need no change first.
    change = classes.candidates != classes.leader[:, None]
    order = np.argsort(change, axis=1, kind="stable")
    leaders = np.repeat(
        np.take_along_axis(classes.candidates, order, axis=1).ravel(),
        np.take_along_axis(led, order, axis=1).ravel(),
    )
    chosen = np.empty(len(replicas), dtype=np.int16)
    chosen[np.argsort(members, kind="stable")] = leaders
    return (replicas == chosen[:, None]).argmax(axis=1), proved


@dataclass(frozen=True, slots=True, kw_only=True)
class _Classes:
    """Classes of equivalent rows: their candidates, current leader and size.

    The broker count pads, and means "none".
    """

    candidates: NDArray[np.int16]
    leader: NDArray[np.int16]
    size: NDArray[np.int64]


def _assign_classes(classes: _Classes, out: Slots, each: int) -> tuple[NDArray[np.int64], bool]:
    """Return how many rows of each class each candidate leads [classes, width], and whether that is optimal.

    A leader change costs `each`. With very many classes, leaders are handed from broker to broker until no exchange
    cycle lowers the cost.
    """
    if len(classes.size) > MAX_FLOW_CLASSES:
        led = np.zeros(classes.candidates.shape, dtype=np.int64)
        led[np.arange(len(led)), (classes.candidates == classes.leader[:, None]).argmax(axis=1)] = classes.size
        for turn in range(_ROUNDS):
            _hand_over(classes, out, each, led, turn)
            if not _can_improve(classes, out, each, led):
                return led, True
        if len(classes.size) > _MAX_FALLBACK_CLASSES:
            return led, False
    brokers = len(out.least)
    of_class, column = np.nonzero(classes.candidates < brokers)
    broker = classes.candidates[of_class, column].astype(np.int64)
    change = (broker != classes.leader[of_class]) * each
    supply = np.concatenate([np.zeros(brokers, dtype=np.int64), classes.size])
    flow = _cheapest(out, supply, (brokers + of_class, broker, classes.size[of_class], change))
    led = np.zeros(classes.candidates.shape, dtype=np.int64)
    led[of_class, column] = flow.amount[: len(broker)]
    return led, flow.proved


def _hand_over(classes: _Classes, out: Slots, each: int, led: NDArray[np.int64], turn: int) -> None:
    """Improve `led` by offering each row to one other candidate.

    With one offer per row, all rows that move between two brokers at one cost form a single arc, and any flow is
    realizable. The first turn offers rows to the least loaded candidate, and later turns to a seeded random one.
    """
    brokers = len(out.least)
    load, eligible = _load(classes, led, brokers), count_in(classes.candidates < brokers)
    of_class, column = np.nonzero((led > 0) & (eligible > 1)[:, None])
    if turn:
        step = np.random.default_rng(turn).integers(1, eligible[of_class])
        other = (column + step) % eligible[of_class]
    else:
        leads = np.append(load, LIMIT)[classes.candidates[of_class]]
        leads[np.arange(len(column)), column] = LIMIT
        other = leads.argmin(axis=1)
    giver, taker = classes.candidates[of_class, column], classes.candidates[of_class, other]
    # 0: one change fewer, 1: the same number, 2: one more.
    kind = 1 + (giver == classes.leader[of_class]).astype(np.int8) - (taker == classes.leader[of_class])
    key = (giver.astype(np.int64) * brokers + taker) * 3 + kind
    order = np.argsort(key, kind="stable")
    rows = led[of_class, column][order]
    first = np.flatnonzero(np.diff(key[order], prepend=-1))
    representative, ends = order[first], np.concatenate([[0], np.cumsum(rows)])
    capacity = np.diff(ends[first], append=ends[-1])
    flow = _cheapest(
        out,
        load,
        (giver[representative], taker[representative], capacity, (kind[representative].astype(np.int64) - 1) * each),
    )
    # The flow on an arc takes its first rows.
    until = np.repeat(ends[first] + flow.amount[: len(first)], np.diff(first, append=len(rows)))
    handed = np.clip(until - ends[:-1], 0, rows)
    some, handed = order[handed > 0], handed[handed > 0]
    led[of_class[some], column[some]] -= handed
    np.add.at(led, (of_class[some], other[some]), handed)


def _cheapest(out: Slots, supply: NDArray[np.int64], arcs: tuple[Any, Any, Any, Any]) -> Flow:
    """Solve the minimum-cost flow over these arcs and the brokers' slots. The brokers are the first nodes."""
    brokers, sink = len(out.least), len(supply)
    slots = [
        (np.arange(brokers), np.full(brokers, sink), out.size[:, slot], out.price[:, slot])
        for slot in range(out.size.shape[1])
    ]
    flow = cheapest_flow(np.append(supply, -supply.sum()), arcs_of(arcs, *slots))
    assert flow is not None, "leaders are always possible"
    return flow


def _load(classes: _Classes, led: NDArray[np.int64], brokers: int) -> NDArray[np.int64]:
    load = np.bincount(classes.candidates.ravel(), weights=led.ravel(), minlength=brokers + 1)
    return np.rint(load[:brokers]).astype(np.int64)


def _can_improve(classes: _Classes, out: Slots, each: int, led: NDArray[np.int64]) -> bool:
    """Return whether any exchange cycle lowers the cost."""
    brokers = len(out.least)
    weight = np.full((brokers + 1, brokers + 1), LIMIT, dtype=np.int64)
    change = (classes.candidates != classes.leader[:, None]).astype(np.int8)
    for source in range(led.shape[1]):
        leads = np.flatnonzero(led[:, source])
        for target in set(range(led.shape[1])) - {source}:
            rows = leads[classes.candidates[leads, target] < brokers]
            pair = classes.candidates[rows, source].astype(np.int64) * len(weight) + classes.candidates[rows, target]
            more = (change[rows, target] - change[rows, source]).astype(np.int64) * each
            np.minimum.at(weight.reshape(-1), pair, more)
    load = _load(classes, led, brokers)
    price, room = out.next_price(load)
    weight[:-1, -1] = np.where(room, price, LIMIT)
    price, may_leave = out.last_price(load)
    weight[-1, :-1] = np.where(may_leave, -price, LIMIT)
    return has_negative_cycle(weight)


def _classes(sets: NDArray[np.int16], base: int) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return a representative of each class of equal rows, and each row's class. Entries must be below `base`."""
    if sets.shape[1] * base.bit_length() < 63:
        key = np.zeros(len(sets), dtype=np.int64)
        for column in range(sets.shape[1]):
            key = key * base + sets[:, column]
        _, first_of, members = np.unique(key, return_index=True, return_inverse=True)
    else:
        _, first_of, members = np.unique(sets, axis=0, return_index=True, return_inverse=True)
    return first_of, members.reshape(-1)


def _to_front(replicas: NDArray[np.int16], first: NDArray[np.int64]) -> NDArray[np.int16]:
    """Move the replica in column `first` of each row to the front."""
    out = replicas.copy()
    rows = np.flatnonzero(first > 0)
    columns = np.arange(replicas.shape[1])[None, :]
    rank = np.where(columns == first[rows, None], -1, columns)
    out[rows] = np.take_along_axis(replicas[rows], np.argsort(rank, axis=1, kind="stable"), axis=1)
    return out


def _imbalance_notes(
    layout: Layout,
    placed: NDArray[np.int16],
    receivers: NDArray[np.bool_],
    low: NDArray[np.int64],
    high: NDArray[np.int64],
) -> list[str]:
    load = np.bincount(placed[:, 0], minlength=len(receivers))
    off = np.flatnonzero(receivers & ((load < low) | (load > high)))
    return [
        f"broker {layout.nodes.ids[broker]} leads {load[broker]} partitions, outside of {low[broker]} to "
        f"{high[broker]}: its replicas allow no better balance"
        for broker in off
    ]
