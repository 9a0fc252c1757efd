"""Zones and update domains that cross each other, as on Azure: each row's best place, among all there are."""

from __future__ import annotations

from itertools import combinations

import numpy as np
import pytest

from bdops.placement import single_rows
from bdops.placement.exact import propose_exact
from bdops.placement.model import Layout, Request
from tests.support.placement import brute
from tests.support.placement.small import make

Verdict = tuple[int, int, int, bool]


def _crossing(seed: int, *, factor: int, rows: int) -> Layout:
    """Nine to twelve nodes in 3 zones x 3 update domains, filled without regard to either."""
    rng = np.random.default_rng(seed)
    nodes = range(1, 10 + seed % 4)
    return make(
        rows=[rng.permutation(len(nodes))[:factor].tolist() for _ in range(rows)],
        zones=[int(rng.integers(3)) if seed % 2 else n % 3 for n in nodes],
        update=[int(rng.integers(3)) if seed % 2 else n // 3 % 3 for n in nodes],
    )


def _verdict(cluster: Layout, request: Request, row: int, members: frozenset[int]) -> Verdict:
    """What counts, the most important first: too many in zones, in update domains, moved, the leader dropped."""
    old = {int(b) for b in cluster.copies[row] if b >= 0}
    return (
        *brute.violations(cluster, request, row, members),
        len(members - old),
        brute.leader_of(cluster, row) not in members,
    )


@pytest.mark.parametrize("few_arcs", [False, True])
@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize("asked", ["more copies", "drain"])
def test_each_row_has_the_best_of_all_places(
    asked: str, seed: int, few_arcs: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    if few_arcs:
        monkeypatch.setattr(single_rows, "MAX_ARCS", 50)
    more = asked == "more copies"
    result = _crossing(seed, factor=2 if more else 3, rows=40)
    request = Request(factors={0: 3}) if more else Request(drain=frozenset({0}))
    plan = propose_exact(result, request)
    receivers = brute.receivers_of(result, request)
    for row, new in enumerate(plan.copies.tolist()):
        best = min(_verdict(result, request, row, frozenset(c)) for c in combinations(receivers, 3))
        assert _verdict(result, request, row, frozenset(new)) == best, f"row {row}"
    assert plan.optimal
