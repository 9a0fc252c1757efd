"""Plans that keep counts even, keep to who may hold what, and serve aims with one side."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pytest
from numpy.typing import NDArray

from bdops.placement.approximate import propose_bytes
from bdops.placement.capacity import bytes_until
from bdops.placement.figures import PlanFigures, plan_figures
from bdops.placement.model import Layout, Measure, Request
from bdops.placement.workspace import Workspace
from tests.support.placement.small import make

NODES, GB = 12, 10**9
EVEN = Request(balance=("bytes", "count"), tolerance={"bytes": 0.02, "count": 0.0}, watermark=1.0)


def even_counts(disks_gb: list[int] | None = None) -> Layout:
    """80 copies of 20 groups on each node, 93 to 188 GB."""
    rows = [[number % NODES, (number + 1 + number // NODES % 2) % NODES] for number in range(480)]
    sizes = (np.random.default_rng(1).lognormal(0, 1.2, len(rows)) * GB).astype(int).tolist()
    total = [size * GB for size in disks_gb] if disks_gb else None
    return make([node % 3 for node in range(NODES)], rows, sizes, groups=20, total_bytes=total)


def planned(layout: Layout, request: Request) -> PlanFigures:
    return plan_figures(layout, request, propose_bytes(layout, request))


def held(layout: Layout, copies: NDArray[np.int16]) -> NDArray[np.int64]:
    """[groups, nodes]"""
    result = np.zeros((len(layout.groups), NODES), dtype=np.int64)
    np.add.at(result, (layout.group_of()[:, None], copies), 1)
    return result


def test_even_counts_stay_even_when_bytes_are_balanced() -> None:
    """Single moves would spoil them, and a balancer that goes by counts would undo the plan."""
    plan = planned(even_counts(), EVEN)
    assert set(plan.after["count"]) == {80}
    assert not plan.solution.residual
    assert 0 < plan.change.moved_bytes <= 1.1 * plan.solution.bound.moved_bytes


def test_a_node_gets_no_more_of_a_group_than_it_may_hold() -> None:
    layout = even_counts()
    before = held(layout, layout.copies)
    most_held = np.full_like(before, 5)
    most_held[::2, ::2] = 0
    free, kept = (planned(layout, replace(EVEN, most_held=most)) for most in (None, most_held))
    assert (held(layout, free.solution.copies) > np.maximum(most_held, before)).any()
    assert (held(layout, kept.solution.copies) <= np.maximum(most_held, before)).all()
    assert not kept.solution.residual


def test_a_node_may_end_with_many_more_copies_than_any_had() -> None:
    layout = make([0, 1, 2], [[number % 3] for number in range(300)], [GB] * 300, total_bytes=[200 * GB] * 2 + [10**13])
    request = replace(EVEN, tolerance={"bytes": 0.2, "count": 1000.0}, most_held=np.full((1, 3), 300))
    assert planned(layout, request).after["count"].tolist() == [6, 6, 288]


@pytest.mark.parametrize("balance", [("bytes",), ("bytes", "count")], ids=",".join)
def test_no_disk_stays_over_its_limit_and_none_is_filled_up_to_a_share(balance: tuple[Measure, ...]) -> None:
    layout = even_counts([200] * 9 + [400] * 3)
    request = replace(EVEN, balance=balance, most_bytes=bytes_until(layout, 0.65))
    plan = planned(layout, request)
    over = np.maximum(plan.before["bytes"] - 0.65 * layout.nodes.total_bytes, 0).sum()
    assert (plan.after["bytes"] <= 0.65 * layout.nodes.total_bytes).all()
    assert 0 < over == pytest.approx(plan.solution.bound.moved_bytes)
    assert plan.change.moved_bytes <= 1.1 * over
    assert "count" not in balance or set(plan.after["count"]) == {80}
    assert not planned(replace(layout, copies=plan.solution.copies), request).change.moved_copies


def test_what_else_is_on_a_disk_counts_towards_its_limit() -> None:
    layout = make([0, 1, 2], [[0], [1], [2]], [100] * 3, total_bytes=[1000, 1000, 0])
    layout = replace(layout, nodes=replace(layout.nodes, usable_bytes=np.array([600, 0, 0])))
    with_other, full, unknown = bytes_until(layout, 0.8).tolist()
    assert (with_other, full) == (500, 0)
    assert unknown > 10**18


@pytest.fixture
def rule_checks(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """Record the size of each batch of candidate moves that the planner checks. They dominate its time."""
    batches: list[int] = []
    allowed_on = Workspace.allowed_on

    def counted(work: Workspace, slots: NDArray[np.int64], node: int) -> NDArray[np.bool_]:
        batches.append(slots.size)
        return allowed_on(work, slots, node)

    monkeypatch.setattr(Workspace, "allowed_on", counted)
    return batches


def with_an_empty_node() -> Layout:
    """Twenty nodes have 210 copies each."""
    rows = [[number % 20] for number in range(4200)]
    return make(list(range(21)), rows, [GB + number // 20 * 10**6 for number in range(4200)], groups=210)


def test_nodes_far_from_their_count_get_several_copies_per_search(rule_checks: list[int]) -> None:
    plan = planned(with_an_empty_node(), replace(EVEN, tolerance={"bytes": 1000.0, "count": 0.0}))
    assert plan.change.moved_copies == 200
    assert len(rule_checks) < 100


def test_nothing_is_searched_when_no_copy_may_move(rule_checks: list[int]) -> None:
    layout = even_counts()
    request = replace(EVEN, pinned=np.ones(len(layout), dtype=np.bool_), keep_spread=True)
    assert not planned(layout, request).change.moved_copies
    assert not rule_checks
