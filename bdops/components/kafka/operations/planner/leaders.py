"""Which replica of each row comes first: leaders made even with the fewest leader changes.

Sets of replicas do not change. Rows that may be led by the same brokers and are led by the same one now are alike, so
they are one node of a flow: class of rows -> broker -> sink. Being outside the band has a price instead of a limit,
since even leaders may be impossible; what is left is told. Rates per leader are no flow: a local search evens them out.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from bdops.components.kafka.operations.planner.rates import even_rates
from bdops.components.kafka.operations.planner.second_replicas import order_seconds
from bdops.placement import domains as rules
from bdops.placement.cycle_canceling import has_negative_cycle
from bdops.placement.flow import Flow, arcs_of, cheapest_flow
from bdops.placement.load_prices import priced
from bdops.placement.model import Layout, Request
from bdops.placement.placement import LIMIT, Slots
from bdops.placement.rows import any_in, count_in, pad_to_width

GRADES = 40
"""Steps of distance from the band that have a price each: 1, 1, ... near it, then 1, 2, 4, ... replicas."""

MOST_CLASSES = 40_000
"""Classes of rows up to which each is a node of the flow. With more, the flow is over brokers alone."""

_ROUNDS = 12
"""So many flows over brokers are tried. Two or three are enough where brokers share many partitions."""

_MOST_CLASSES_AT_ALL = 500_000
"""Up to here the flow of all classes is the last resort. Beyond, it takes minutes, and the result stays unproved."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaderPlacement:
    """Rows with their leaders first. `changes` counts leaders that differ from those now (`layout.leader`).

    `least_changes` is a proved floor of the changes for leaders as even as these. `optimal`: no placement is
    more even, and none as even changes fewer leaders. `residual`: what is not even, one sentence each.
    """

    replicas: NDArray[np.int16]
    changes: int
    least_changes: int
    optimal: bool
    residual: tuple[str, ...] = ()


def place_leaders(layout: Layout, replicas: NDArray[np.int16], request: Request) -> LeaderPlacement:
    """The rows of a plan ([rows, width], sets as they shall be) in the order that puts their leaders first.

    With "leaders" in `request.balance` their number is made even over the receivers, within its tolerance; with
    "bytes-in" the rate of the rows that each leads. With neither only rows that the plan changes, or whose first must
    not lead, are ordered: the leader stays where it can. Draining, dead and excluded brokers lead where no other can.
    """
    where = rules.domains(layout, request)
    free = rules.free_rows(layout, request)
    current = rules.current_leaders(layout)
    able = _able(layout, replicas, where, free)
    even = "leaders" in request.balance
    if even or "bytes-in" in request.balance:
        rows = np.flatnonzero(free)
    else:
        width = max(layout.copies.shape[1], replicas.shape[1])
        same = (pad_to_width(layout.copies, width) == pad_to_width(replicas, width)).all(axis=1)
        rows = np.flatnonzero(free & ~(same & able[:, 0]))
    first = np.zeros(len(replicas), dtype=np.int64)
    residual: list[str] = []
    loads = np.bincount(
        replicas[np.setdiff1d(np.arange(len(replicas)), rows, assume_unique=True), 0], minlength=len(layout.nodes)
    )
    low, high = _band(len(replicas), where.receivers, request.tolerance.get("leaders", 0.0))
    proved = True
    if len(rows):
        first[rows], proved = _chosen(
            replicas[rows], able[rows], current[rows], loads, where.receivers, low, high, even
        )
    placed = _to_front(replicas, first)
    if "bytes-in" in request.balance and layout.bytes_in is not None:
        placed, told = even_rates(layout, placed, _able_sorted(placed, replicas, able), current, request, where, free)
        residual += told
        proved = False
    if even:
        residual += _uneven(layout, placed, where.receivers, low, high)
        if request.pinned is not None:
            residual += _led_by_one(layout, placed[:, 0], current)
    if request.survive_loss:
        placed, told = order_seconds(layout, placed, where, free)
        residual += told
    changes = int((placed[:, 0] != current).sum())
    forced = int((~any_in(able & (replicas == current[:, None])) & free).sum())
    return LeaderPlacement(
        replicas=placed,
        changes=changes,
        least_changes=changes if proved else forced,
        optimal=proved,
        residual=tuple(residual),
    )


def _led_by_one(layout: Layout, leader: NDArray[np.int16], current: NDArray[np.int16]) -> list[str]:
    """Topics that one broker is to lead whole, where several do now.

    Where few topics may change, a broker that leads too little gets all that these have, and their traffic with it.
    """
    topics = np.flatnonzero(np.diff(layout.first))
    first = layout.first[topics]
    if not len(topics):
        return []
    one = np.minimum.reduceat(leader, first) == np.maximum.reduceat(leader, first)
    several = np.minimum.reduceat(current, first) < np.maximum.reduceat(current, first)
    found = topics[one & several & (np.diff(layout.first)[topics] > 3)]
    return [
        f"broker {layout.nodes.ids[leader[layout.first[n]]]} will lead all partitions of {layout.groups[n]}, and get"
        " all that is written to it: more topics to choose from (--topic) spread that"
        for n in found[:3].tolist()
    ]


def _able_sorted(placed: NDArray[np.int16], replicas: NDArray[np.int16], able: NDArray[np.bool_]) -> NDArray[np.bool_]:
    """`able` of the columns of `replicas`, for the same rows in another order."""
    out = np.zeros_like(able)
    for column in range(replicas.shape[1]):
        out |= (placed == replicas[:, column, None]) & able[:, column, None]
    return out & (placed >= 0)


def _able(
    layout: Layout, replicas: NDArray[np.int16], where: rules.Domains, free: NDArray[np.bool_]
) -> NDArray[np.bool_]:
    """Which replicas of each row may lead: receivers, else live ones, else any; of rows not free the first alone."""
    there = replicas >= 0
    able = there & where.may_lead[replicas]
    for fallback in (
        there & layout.nodes.live[replicas] & ~where.leaving[replicas],
        there & layout.nodes.live[replicas],
        there,
    ):
        none = ~any_in(able)
        able[none] = fallback[none]
    able[~free] = False
    able[~free, 0] = True
    return able


def _band(rows: int, receivers: NDArray[np.bool_], tolerance: float) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    share = np.where(receivers, rows / max(int(receivers.sum()), 1), 0.0)
    return rules.band(share, receivers, tolerance)


def _chosen(
    replicas: NDArray[np.int16],
    able: NDArray[np.bool_],
    current: NDArray[np.int16],
    loads: NDArray[np.int64],
    receivers: NDArray[np.bool_],
    low: NDArray[np.int64],
    high: NDArray[np.int64],
    even: bool,
) -> tuple[NDArray[np.int64], bool]:
    """The column of the leader of each row, and whether no choice is better."""
    brokers = len(loads)
    candidates = np.sort(np.where(able, replicas, np.int16(brokers)), axis=1)
    stays = any_in(able & (replicas == current[:, None]))
    leader = np.where(stays, current, np.int16(brokers))
    sets = np.concatenate([candidates, leader[:, None]], axis=1)
    first_of, members = _classes(sets, brokers + 1)
    classes = _Classes(candidates=candidates[first_of], leader=leader[first_of], size=np.bincount(members))
    out = priced(low, high, loads, most=len(replicas), units=GRADES // 2, grades=GRADES // 2)
    # Others lead only what no receiver can lead, so there is nothing to make even among them.
    price = np.where(receivers[:, None], out.price, 0)
    # A cycle of exchanges passes each broker once and saves at most that many changes, or that many prices.
    worth, each = (brokers + 2, 1) if even else (1, 2 * int(np.abs(price).max(initial=1)) + 1)
    led, proved = _led(classes, replace(out, price=price * worth), each)
    # Within a class the rows are handed out in their order, those that change nothing first.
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
    """Alike rows: who may lead them (padded with the number of brokers), who does (padding: must change), how many."""

    candidates: NDArray[np.int16]
    leader: NDArray[np.int16]
    size: NDArray[np.int64]


def _led(classes: _Classes, out: Slots, each: int) -> tuple[NDArray[np.int64], bool]:
    """How many rows of each class each candidate leads [classes, width], a change costing `each`; and is it proved.

    Of very many classes leaders are handed over from broker to broker until no cycle of exchanges makes it cheaper.
    """
    if len(classes.size) > MOST_CLASSES:
        led = np.zeros(classes.candidates.shape, dtype=np.int64)
        led[np.arange(len(led)), (classes.candidates == classes.leader[:, None]).argmax(axis=1)] = classes.size
        for turn in range(_ROUNDS):
            _hand_over(classes, out, each, led, turn)
            if not _can_improve(classes, out, each, led):
                return led, True
        if len(classes.size) > _MOST_CLASSES_AT_ALL:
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
    """Make `led` as cheap as it gets when each row is offered to one other of its candidates.

    With one offer a row, all that go from one broker to another at one cost are one arc, and any flow can be carried
    out. The first turn offers rows to who leads least, later ones to whom chance picks, with a fixed seed.
    """
    brokers = len(out.least)
    load, able = _load(classes, led, brokers), count_in(classes.candidates < brokers)
    of_class, column = np.nonzero((led > 0) & (able > 1)[:, None])
    if turn:
        step = np.random.default_rng(turn).integers(1, able[of_class])
        other = (column + step) % able[of_class]
    else:
        leads = np.append(load, LIMIT)[classes.candidates[of_class]]
        leads[np.arange(len(column)), column] = LIMIT
        other = leads.argmin(axis=1)
    giver, taker = classes.candidates[of_class, column], classes.candidates[of_class, other]
    # 0: one change fewer, 1: as many, 2: one more.
    kind = 1 + (giver == classes.leader[of_class]).astype(np.int8) - (taker == classes.leader[of_class])
    key = (giver.astype(np.int64) * brokers + taker) * 3 + kind
    order = np.argsort(key, kind="stable")
    rows = led[of_class, column][order]
    first = np.flatnonzero(np.diff(key[order], prepend=-1))
    one, ends = order[first], np.concatenate([[0], np.cumsum(rows)])
    capacity = np.diff(ends[first], append=ends[-1])
    flow = _cheapest(out, load, (giver[one], taker[one], capacity, (kind[one].astype(np.int64) - 1) * each))
    # What flows on an arc are its first rows.
    until = np.repeat(ends[first] + flow.amount[: len(first)], np.diff(first, append=len(rows)))
    handed = np.clip(until - ends[:-1], 0, rows)
    some, handed = order[handed > 0], handed[handed > 0]
    led[of_class[some], column[some]] -= handed
    np.add.at(led, (of_class[some], other[some]), handed)


def _cheapest(out: Slots, supply: NDArray[np.int64], arcs: tuple[Any, Any, Any, Any]) -> Flow:
    """The cheapest flow of leaders over these arcs, and on through the brokers' slots. Brokers are the first nodes."""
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
    """Whether some cycle of exchanges of leaders, of any class, makes this cheaper."""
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
    """A row of each class of equal rows, and the class of each row. Entries are below `base`."""
    if sets.shape[1] * base.bit_length() < 63:
        key = np.zeros(len(sets), dtype=np.int64)
        for column in range(sets.shape[1]):
            key = key * base + sets[:, column]
        _, first_of, members = np.unique(key, return_index=True, return_inverse=True)
    else:
        _, first_of, members = np.unique(sets, axis=0, return_index=True, return_inverse=True)
    return first_of, members.reshape(-1)


def _to_front(replicas: NDArray[np.int16], first: NDArray[np.int64]) -> NDArray[np.int16]:
    """Rows with the replica in the column `first` moved to the front, the others in their order."""
    out = replicas.copy()
    rows = np.flatnonzero(first > 0)
    columns = np.arange(replicas.shape[1])[None, :]
    rank = np.where(columns == first[rows, None], -1, columns)
    out[rows] = np.take_along_axis(replicas[rows], np.argsort(rank, axis=1, kind="stable"), axis=1)
    return out


def _uneven(
    layout: Layout,
    placed: NDArray[np.int16],
    receivers: NDArray[np.bool_],
    low: NDArray[np.int64],
    high: NDArray[np.int64],
) -> list[str]:
    load = np.bincount(placed[:, 0], minlength=len(receivers))
    off = np.flatnonzero(receivers & ((load < low) | (load > high)))
    return [
        f"broker {layout.nodes.ids[broker]} leads {load[broker]} partitions, outside of {low[broker]} to"
        f" {high[broker]}: its replicas permit no better"
        for broker in off
    ]
