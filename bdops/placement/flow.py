"""Integer minimum-cost flow, used by the planners for counts and leaders.

This wraps OR-tools' cost-scaling solver. It scales costs down to the solver's range if necessary, and reports that.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

# The solver multiplies costs by the number of vertices and adds up potentials in int64; this leaves room for the sums.
_COST_ROOM = 2**60


@dataclass(frozen=True, slots=True, kw_only=True)
class Arcs:
    """Arcs as parallel arrays: source vertex, target vertex, capacity and unit cost."""

    tail: NDArray[np.int32]
    head: NDArray[np.int32]
    capacity: NDArray[np.int64]
    cost: NDArray[np.int64]


@dataclass(frozen=True, slots=True, kw_only=True)
class Flow:
    """The flow on each arc. `proved` is False if the costs were rounded, so that it may not be optimal."""

    amount: NDArray[np.int64]
    proved: bool


def cheapest_flow(supply: NDArray[np.int64], arcs: Arcs) -> Flow | None:
    """Return the cheapest flow for the supplies (negative for demand), or None if there is none.

    The supplies must sum to zero. Costs that are too large for the solver are divided by a power of two.
    """
    from ortools.graph.python import min_cost_flow

    shift = 0
    largest = int(np.abs(arcs.cost).max(initial=0))
    while (largest >> shift) * (len(supply) + 1) >= _COST_ROOM:
        shift += 1
    while True:
        solver = min_cost_flow.SimpleMinCostFlow()
        cost = arcs.cost >> shift if shift else arcs.cost
        ids = solver.add_arcs_with_capacity_and_unit_cost(arcs.tail, arcs.head, arcs.capacity, cost)
        solver.set_nodes_supplies(np.arange(len(supply), dtype=np.int32), supply)
        status = solver.solve()
        if status == solver.OPTIMAL:
            return Flow(amount=np.asarray(solver.flows(ids), dtype=np.int64), proved=shift == 0)
        if status != solver.BAD_COST_RANGE or largest >> shift == 0:
            return None
        shift += 4


def arcs_of(*parts: tuple[NDArray[np.int64], NDArray[np.int64], NDArray[np.int64], NDArray[np.int64]]) -> Arcs:
    """Concatenate (tail, head, capacity, cost) tuples into one set of arcs."""
    tail, head, capacity, cost = (np.concatenate(columns) for columns in zip(*parts, strict=True))
    return Arcs(tail=tail.astype(np.int32), head=head.astype(np.int32), capacity=capacity, cost=cost)
