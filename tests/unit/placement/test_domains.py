"""Zone caps, violations and even shares."""

from dataclasses import replace

import numpy as np
import pytest

from bdops.placement.domains import band, capacities, domain_cap, domains, even_shares, row_caps, violations
from bdops.placement.model import Request
from tests.support.placement.small import make


@pytest.mark.parametrize(
    ("factor", "sizes", "cap"),
    [(3, [4, 4, 4], 1), (3, [4, 4], 2), (4, [3, 1], 3), (3, [5], 3), (1, [1, 1], 1), (5, [1, 1], 5), (3, [2, 0, 2], 2)],
)
def test_the_cap_is_the_lowest_under_which_the_row_fits(factor: int, sizes: list[int], cap: int) -> None:
    assert domain_cap(factor, np.array(sizes)) == cap


def test_copies_beyond_the_cap_are_counted_once_each() -> None:
    layout = make([0, 0, 0, 1, 2], [[0, 1, 2], [0, 3, 4], [0, 3, 1]])
    where = domains(layout, Request())
    caps = row_caps(layout.factors, where.zone_sizes)
    assert violations(layout.copies, where.zone, caps).tolist() == [2, 0, 1]


def test_nodes_without_a_zone_are_domains_of_their_own() -> None:
    layout = make([-1, 0, -1], [[0, 2]])
    assert sorted(domains(layout, Request()).zone.tolist()) == [0, 1, 2]


def test_a_zone_at_its_cap_leaves_the_rest_to_the_others() -> None:
    layout = make([0, 0, 0, 0, 1, 2], [[0, 4, 5]] * 12)
    where = domains(layout, Request())
    shares = even_shares(layout, Request(), where, np.ones(12))
    assert shares.tolist() == [3.0, 3.0, 3.0, 3.0, 12.0, 12.0]


def test_shares_of_mixed_factors_are_even_where_the_caps_permit() -> None:
    layout = make([0, 0, 1], [[0, 2], [2], [2], [2]])
    where = domains(layout, Request())
    shares = even_shares(layout, Request(), where, np.ones(4))
    assert shares.sum() == pytest.approx(5.0)
    assert shares == pytest.approx([5 / 3] * 3)


def test_what_an_excluded_node_holds_counts_against_its_zone() -> None:
    layout = make([0, 0, 1, 1], [[0, 2], [0, 3], [1, 2], [1, 3]])
    request = Request(exclude=frozenset({0}))
    shares = even_shares(layout, request, domains(layout, request), np.ones(4))
    assert shares == pytest.approx([0.0, 2.0, 2.0, 2.0])


def test_a_band_of_no_tolerance_is_floor_and_ceiling() -> None:
    low, high = band(np.array([2.5, 3.0000000001, 0.0]), np.array([True, True, False]), 0.0)
    assert low.tolist() == [2, 3, 0]
    assert high.tolist() == [3, 3, 0]


def test_a_node_with_disks_twice_as_large_has_twice_the_bytes() -> None:
    layout = make([-1, -1, -1], [[0]] * 8, [10] * 8, total_bytes=[400, 400, 800])
    where = domains(layout, Request())
    assert even_shares(layout, Request(), where, layout.size_bytes, by_capacity=True) == pytest.approx([20, 20, 40])
    assert even_shares(layout, Request(), where, layout.size_bytes) == pytest.approx([80 / 3] * 3)


def test_capacities_count_only_where_each_is_known() -> None:
    layout = make([-1, -1, -1], [[0]], total_bytes=[400, 0, 800])
    assert capacities(layout, domains(layout, Request())).tolist() == [1, 1, 1]
    without = Request(exclude=frozenset({1}))
    assert capacities(layout, domains(layout, without)) == pytest.approx([2 / 3, 0, 4 / 3])


def test_a_dead_node_takes_nothing() -> None:
    layout = make([0, 1, 2], [[0]])
    layout = replace(layout, nodes=replace(layout.nodes, live=np.array([True, False, True])))
    assert domains(layout, Request()).receivers.tolist() == [True, False, True]
