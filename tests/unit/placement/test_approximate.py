"""Plans by bytes on small clusters: what always holds, and the floor against every plan there is."""

from __future__ import annotations

import itertools
from dataclasses import replace

import numpy as np
import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from numpy.typing import NDArray

from bdops.placement.approximate import propose_bytes
from bdops.placement.domains import domain_cap, domains, even_shares, wanted_factors
from bdops.placement.model import Layout, Request, Solution
from tests.support.placement import brute
from tests.support.placement.small import make
from tests.support.sampling import examples


@st.composite
def clusters(draw: st.DrawFn, most_rows: int = 40) -> tuple[Layout, Request]:
    """Any small cluster, with drains, exclusions, dead nodes, pins and new factors that can all be had."""
    count = draw(st.integers(3, 8))
    zones = draw(st.lists(st.integers(-1, 2), min_size=count, max_size=count))
    update = draw(st.lists(st.integers(-1, 2), min_size=count, max_size=count))
    number = draw(st.integers(1, most_rows))
    rows = [draw(st.permutations(range(count)))[: draw(st.integers(1, min(3, count)))] for _ in range(number)]
    sizes = draw(st.lists(st.integers(0, 1000), min_size=number, max_size=number))
    live = [True] * count
    if draw(st.booleans()):
        live[draw(st.integers(0, count - 1))] = False
    groups = draw(st.integers(1, 3))
    layout = make(zones, rows, sizes, groups=groups, update=update, live=live)
    spare = draw(st.integers(0, max(0, sum(live) - 4)))
    drained = draw(st.permutations([index for index in range(count) if live[index]]))[:spare]
    excluded = draw(st.sets(st.integers(0, count - 1), max_size=1)) - set(drained)
    room = sum(live[index] and index not in drained and index not in excluded for index in range(count))
    factors = {}
    if draw(st.booleans()):
        factors[draw(st.integers(0, groups - 1))] = draw(st.integers(1, max(1, min(3, room))))
    pinned = np.array(draw(st.lists(st.booleans(), min_size=number, max_size=number))) & draw(st.booleans())
    balance = draw(st.sampled_from([("bytes",), ("bytes", "count"), ("count",), ()]))
    request = Request(
        balance=balance,
        tolerance={measure: draw(st.sampled_from([0.05, 0.2, 0.5])) for measure in balance},
        drain=frozenset(drained),
        exclude=frozenset(excluded),
        factors=factors,
        pinned=pinned if pinned.any() else None,
    )
    return layout, request


def as_sets(copies: NDArray[np.int16]) -> list[set[int]]:
    return [{int(node) for node in row if node >= 0} for row in copies]


def bytes_moved(layout: Layout, copies: NDArray[np.int16]) -> int:
    pairs = zip(as_sets(layout.copies), as_sets(copies), layout.size_bytes.tolist(), strict=True)
    return sum(len(after - before) * size for before, after, size in pairs)


def applied(layout: Layout, solution: Solution) -> Layout:
    return replace(layout, copies=solution.copies, leader=solution.copies[:, 0].copy())


def excess(layout: Layout, request: Request, row: set[int], factor: int) -> int:
    """Copies of a row beyond the cap of their zones."""
    where = domains(layout, request)
    cap = domain_cap(factor, where.zone_sizes)
    held = np.bincount([where.zone[node] for node in row], minlength=1)
    return int(np.maximum(held - cap, 0).sum())


def out_of_band(layout: Layout, request: Request, rows: list[set[int]]) -> float:
    """By how much nodes are out of their bands of bytes, in bytes."""
    where = domains(layout, request)
    share = even_shares(layout, request, where, layout.size_bytes)
    load = np.zeros(len(share))
    for row, size in zip(rows, layout.size_bytes.tolist(), strict=True):
        load[list(row)] += size
    part = request.tolerance["bytes"]
    low, high = np.floor((1 - part) * share + 1e-6), np.ceil((1 + part) * share - 1e-6)
    out = np.maximum(np.maximum(low - load, load - high), 0.0)
    return float(out[where.receivers].sum())


@settings(max_examples=examples(60), deadline=None, suppress_health_check=[HealthCheck.too_slow])
@given(clusters())
def test_the_hard_rules_hold_whatever_is_asked(case: tuple[Layout, Request]) -> None:
    layout, request = case
    solution = propose_bytes(layout, request)
    where = domains(layout, request)
    wanted = wanted_factors(layout, request)
    for number, (before, after) in enumerate(zip(as_sets(layout.copies), as_sets(solution.copies), strict=True)):
        listed = [int(node) for node in solution.copies[number] if node >= 0]
        assert len(listed) == len(after), "a node is there twice"
        assert (solution.copies[number, : len(listed)] >= 0).all(), "a gap"
        if request.pinned is not None and request.pinned[number]:
            assert after == before
            continue
        assert all(where.receivers[node] for node in after - before)
        reach = int(where.receivers.sum()) + sum(bool(where.holding[node]) for node in before)
        if reach >= wanted[number]:
            assert len(after) == wanted[number]
            assert not any(where.leaving[node] for node in after)
            assert {node for node in after if where.holding[node]} == set(brute.kept(layout, request, number))
        if not any(where.holding[node] for node in before) and int(where.receivers.sum()) >= wanted[number]:
            assert excess(layout, request, after, int(wanted[number])) == 0


@settings(max_examples=40, deadline=None, suppress_health_check=[HealthCheck.too_slow])
@given(clusters())
def test_it_is_deterministic_and_the_second_plan_is_empty(case: tuple[Layout, Request]) -> None:
    layout, request = case
    solution = propose_bytes(layout, request)
    again = propose_bytes(layout, request)
    assert solution.copies.tobytes() == again.copies.tobytes()
    if not solution.residual:
        assert solution.bound.moved_bytes <= bytes_moved(layout, solution.copies)
        second = propose_bytes(applied(layout, solution), request)
        assert second.copies.tolist() == solution.copies.tolist()
        assert second.bound.moved_bytes == 0


@settings(max_examples=40, deadline=None, suppress_health_check=[HealthCheck.too_slow])
@given(clusters())
def test_it_never_makes_bytes_worse_when_nothing_else_is_asked(case: tuple[Layout, Request]) -> None:
    layout, request = case
    request = Request(balance=("bytes",), tolerance={"bytes": 0.1}, exclude=request.exclude)
    settled = applied(layout, propose_bytes(layout, Request(exclude=request.exclude)))
    before = out_of_band(settled, request, as_sets(settled.copies))
    solution = propose_bytes(settled, request)
    after = out_of_band(settled, request, as_sets(solution.copies))
    assert after <= before + 1e-3
    if not after < before:
        assert solution.copies.tolist() == settled.copies.tolist()


@settings(max_examples=examples(60), deadline=None, suppress_health_check=[HealthCheck.too_slow])
@given(
    zones=st.sampled_from([[0, 0, 1, 1], [0, 1, 2, 2], [-1, -1, -1, -1], [0, 0, 0, 1], [0, 1, 1, -1]]),
    rows=st.lists(st.permutations(range(4)).map(lambda order: list(order[:2])), min_size=2, max_size=5),
    sizes=st.lists(st.integers(1, 20), min_size=5, max_size=5),
    tolerance=st.sampled_from([0.1, 0.3, 0.6]),
    drain=st.sampled_from([frozenset(), frozenset({0})]),
    factor=st.sampled_from([None, 1, 3]),
)
def test_no_possible_plan_moves_less_than_the_bound(
    zones: list[int],
    rows: list[list[int]],
    sizes: list[int],
    tolerance: float,
    drain: frozenset[int],
    factor: int | None,
) -> None:
    layout = make(zones, rows, sizes[: len(rows)])
    request = Request(
        balance=("bytes",), tolerance={"bytes": tolerance}, drain=drain, factors={} if factor is None else {0: factor}
    )
    solution = propose_bytes(layout, request)
    wanted = wanted_factors(layout, request)
    receivers = [index for index in range(4) if index not in drain]
    choices = []
    for number in range(len(rows)):
        sets = [set(chosen) for chosen in itertools.combinations(receivers, int(wanted[number]))]
        choices.append([s for s in sets if not excess(layout, request, s, int(wanted[number]))])
    best: tuple[int, int] | None = None
    before = as_sets(layout.copies)
    for plan in itertools.product(*choices):
        if out_of_band(layout, request, list(plan)) == 0:
            added = [after - old for after, old in zip(plan, before, strict=True)]
            moved = sum(len(new) * size for new, size in zip(added, sizes, strict=False))
            count = sum(len(new) for new in added)
            best = (moved, count) if best is None else (min(best[0], moved), min(best[1], count))
    if best is not None:
        assert solution.bound.moved_bytes <= best[0]
        assert solution.bound.moved_copies <= best[1]
    if best is not None and not solution.residual:
        assert bytes_moved(layout, solution.copies) >= best[0]
    if not solution.residual:
        assert out_of_band(layout, request, as_sets(solution.copies)) == 0


def test_the_copy_stays_in_the_order_of_the_row() -> None:
    layout = make([0, 1, 2, 3], [[0, 1, 2]], [10])
    solution = propose_bytes(layout, Request(drain=frozenset({1})))
    assert solution.copies.tolist() == [[0, 3, 2]]
    assert solution.optimal
    assert solution.bound.moved_bytes == 10


def test_a_violation_is_not_just_moved_to_another_node() -> None:
    """Node 5 is a zone of its own: its share is 1, that of the others 0.8. One byte is too many on either."""
    layout = make([2, 1, 2, 2, 1, -1], [[2], [1, 0, 5]], [2, 1])
    solution = propose_bytes(layout, Request(balance=("bytes",), tolerance={"bytes": 0.05}))
    assert as_sets(solution.copies) == [{2}, {0, 1, 5}]
    assert solution.residual


def test_a_busy_row_is_left_alone_and_its_load_counts() -> None:
    layout = make([0, 0, 0], [[0], [0], [1], [2]], [100, 50, 100, 60])
    layout = replace(layout, busy=np.array([True, False, False, False]))
    solution = propose_bytes(layout, Request(balance=("bytes",), tolerance={"bytes": 0.1}))
    assert solution.copies[0, 0] == 0
    assert solution.copies[1, 0] == 2
    drained = propose_bytes(layout, Request(drain=frozenset({0})))
    assert [drained.copies[row, 0] == 0 for row in (0, 1)] == [True, False]


def test_the_watermark_keeps_a_full_disk_from_taking_more() -> None:
    layout = make([0, 0, 0], [[0], [0], [0], [1]], [100, 100, 100, 10], total_bytes=[1000, 125, 1000])
    solution = propose_bytes(layout, Request(balance=("bytes",), tolerance={"bytes": 0.3}))
    assert 1 not in solution.copies[:3]
    assert solution.residual == () or "watermark" not in " ".join(solution.residual)


def test_the_update_domain_is_kept_apart_where_zones_leave_a_choice() -> None:
    layout = make([0, 0, 1, 1], [[0, 2]], [10], update=[0, 1, 0, 1])
    solution = propose_bytes(layout, Request())
    (after,) = as_sets(solution.copies)
    assert after in ({1, 2}, {0, 3})


def test_rates_are_balanced_by_the_copies_that_are_cheap_to_move() -> None:
    sizes = [1000, 10] * 30
    rows = [[0]] * 40 + [[1]] * 20
    layout = make([0, 0], rows, sizes, rates=[5.0] * 60)
    solution = propose_bytes(layout, Request(balance=("bytes-in",), tolerance={"bytes-in": 0.05}))
    assert not solution.residual
    assert bytes_moved(layout, solution.copies) == 90
    assert solution.bound.moved_bytes == 84


def test_rates_that_are_not_known_are_refused() -> None:
    with pytest.raises(ValueError, match="rates"):
        propose_bytes(make([0], [[0]], [1]), Request(balance=("bytes-in",), tolerance={"bytes-in": 0.1}))


def test_a_row_leaves_its_zone_and_its_update_domain_where_one_move_does_both() -> None:
    """NodeColumns 0 and 1 share a zone, 1 and 2 an update domain: to leave node 0 would only change what is wrong."""
    solution = propose_bytes(make([0, 0, -1], [[1, 0]], [0], update=[0, 1, 1]), Request())
    assert set(solution.copies[0].tolist()) == {0, 2}


def test_a_drain_that_a_lower_factor_takes_care_of_has_a_zero_bound() -> None:
    layout = make([0, 0, 0, 1, 0, 0, 0], [[3, 1, 2]], [1000], update=[0] * 7)
    solution = propose_bytes(layout, Request(balance=(), drain=frozenset({3}), factors={0: 1}))
    assert solution.bound.moved_bytes == bytes_moved(layout, solution.copies) == 0
