"""Rebalance plans are legal, nearly minimal, and leave nothing for a second plan."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

import pytest

from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.shard_copies import by_shard
from bdops.components.es.operations.rebalance.goals import Goal
from bdops.components.es.operations.rebalance.moves import ShardMove
from bdops.components.es.operations.rebalance.plan import (
    DISK_DECIDER,
    plan_around_refusals,
    plan_rebalance,
    simulate_refusals,
)
from bdops.components.es.operations.rebalance.report import plan_report
from bdops.components.es.state import EsState, Index, Shard
from bdops.errors import Refused
from tests.support.es import states
from tests.support.es.clusters import GB, after, cluster, sized
from tests.support.es.states import copies

CLUSTERS: Mapping[str, Mapping[str, Any]] = {
    "three zones": {"zones": (4, 4, 4)},
    "zones of unequal size": {"zones": (6, 4, 2), "seed": 2},
    "two replicas in three zones": {"zones": (5, 5, 5), "replicas": 2, "seed": 3},
    "disks of two sizes": {"zones": (4, 4, 4), "larger": 0.4, "seed": 4},
    "no replicas": {"zones": (5,), "replicas": 0, "seed": 5},
}


def small(**options: Any) -> EsState:
    return cluster(copies=60 * sum(options["zones"]), disk_gb=2500, **options)


def counts(state: EsState) -> Counter[str | None]:
    return Counter(shard.node for shard in state.shards or ())


def misplaced(state: EsState) -> list[str]:
    """The copies that Elasticsearch would not have let there."""
    rules, names = Allocation(state), []
    for held in by_shard(state.shards or ()).values():
        for copy in held:
            rest = [other for other in held if other is not copy]
            if rules.answers(copy, rest, [copy.node or ""]).get(copy.node or "", "taken") is not None:
                names.append(copy.name)
    return names


@pytest.mark.parametrize("name", CLUSTERS)
def test_disks_are_evened_out_and_nothing_is_left_for_a_second_plan(name: str) -> None:
    state = small(**CLUSTERS[name])
    plan = plan_rebalance(state, Goal())
    ((_, figures),) = plan.parts
    assert figures.imbalance(after=True, measure="bytes") <= 0.0501
    least, held = figures.solution.bound.moved_bytes, figures.before["bytes"].sum()
    assert least <= figures.change.moved_bytes <= 1.1 * least + 0.005 * held
    done = after(state, plan.moves)
    assert max(counts(done).values()) - min(counts(done).values()) <= 3
    assert not misplaced(done)
    assert plan_rebalance(done, Goal()).moves == ()


def test_the_first_plan_moves_no_copy_within_a_zone_that_has_too_many() -> None:
    """The cluster refuses such moves, and each refusal costs a whole new plan."""
    state = small(zones=(9,), larger=0.3)
    zoned = tuple(replace(m, attributes={"zone": f"z{n % 3}"}) for n, m in enumerate(state.members or ()))
    state = replace(state, members=zoned)
    moves = plan_rebalance(state, Goal()).moves
    assert moves
    assert not simulate_refusals(state, moves)


RACKS = {"node1": "r1", "node2": "r1", "node3": "r2"}


def in_racks(shards: Sequence[Shard], sizes: Mapping[str, int]) -> EsState:
    """Three nodes in two racks, on disks of unknown size, which have room."""
    state = sized(states.cluster(RACKS, shards), sizes)
    members = tuple(replace(m, attributes={"zone": RACKS[m.name]}) for m in state.members or ())
    return replace(state, members=members, servers=tuple(replace(s, disks=None) for s in state.servers or ()))


def test_shards_of_nearly_one_size_are_not_exchanged() -> None:
    sizes = {"a": 3600, "b": 3601, "c": 3602, "d": 3599, "e": 2, "f": 2, "g": 2, "h": 2}
    nodes = ["node1", "node1", "node1", "node3", "node3", "node2", "node2", "node2"]
    shards = [s for index, node in zip(sizes, nodes, strict=True) for s in copies(index, 0, [node])]
    moves = plan_rebalance(in_racks(shards, sizes), Goal(tolerance=0.3)).moves
    assert len([m for m in moves if m.size_bytes > 3000 * GB]) == 1


def test_a_node_with_nothing_to_exchange_still_gets_a_large_shard() -> None:
    shards = [s for n in range(8) for s in copies(f"both-{n}", 0, ["node1" if n < 4 else "node2", "node3"])]
    shards += [s for n in range(4) for s in (*copies(f"large-{n}", 0, ["node1"]), *copies(f"small-{n}", 0, ["node2"]))]
    sizes = {s.index: 100 if s.index.startswith("large") else 1 for s in shards}
    moves = plan_rebalance(in_racks(shards, sizes), Goal(tolerance=0.6)).moves
    assert {m.target for m in moves if m.index.startswith("large")} == {"node2", "node3"}


def test_an_index_is_not_crowded_together() -> None:
    state = small(zones=(4, 4, 4))
    done = after(state, plan_rebalance(state, Goal()).moves)
    most = [Counter((s.index, s.node) for s in of.shards or ()) for of in (state, done)]
    for index in state.indices or ():
        before, now = (max(n for (name, _), n in held.items() if name == index.name) for held in most)
        assert now <= before


def test_shards_keep_to_their_tiers_and_filters() -> None:
    state = small(zones=(6, 6))
    names = [m.name for m in state.members or ()]
    warm = set(names[::2])
    members = [replace(m, roles=("data_warm",) if m.name in warm else ("data_hot",)) for m in state.members or ()]
    homes = {s.index: s.node in warm for s in state.shards or ()}
    shards = [s for s in state.shards or () if (s.node in warm) is homes[s.index]]
    sizes = [s for s in state.sizes or () if (s.node in warm) is homes[s.index]]
    indices = [Index(name=i, tiers=("data_warm" if home else "data_hot",)) for i, home in homes.items()]
    state = replace(state, members=members, shards=tuple(shards), sizes=tuple(sizes), indices=tuple(indices))
    plan = plan_rebalance(state, Goal())
    assert len(plan.parts) == 2
    assert plan.moves
    assert all((move.source in warm) is (move.target in warm) for move in plan.moves)


def test_the_plan_avoids_refused_moves_except_for_disks_that_it_empties() -> None:
    state = small(zones=(4, 4, 4))
    first = plan_rebalance(state, Goal()).moves
    refused, full = first[:3], first[3]

    def ask(moves: Sequence[ShardMove]) -> dict[ShardMove, tuple[str, str]]:
        return {m: (DISK_DECIDER if m == full else "filter", "no") for m in moves if m in (*refused, full)}

    plan, (note,) = plan_around_refusals(state, Goal(), ask)
    assert {(m.index, m.shard) for m in refused}.isdisjoint((m.index, m.shard) for m in plan.moves)
    assert plan.moves
    assert "3 moves that the cluster refuses" in note
    assert plan_around_refusals(state, Goal(), lambda moves: {full: (DISK_DECIDER, "no")})[0].moves == first


def test_bytes_alone_cost_no_more_and_elasticsearch_undoes_a_part_either_way() -> None:
    state = small(zones=(4, 4, 4))
    both, disks = plan_rebalance(state, Goal()), plan_rebalance(state, Goal(balance=("disk",)))
    assert sum(m.size_bytes for m in disks.moves) <= sum(m.size_bytes for m in both.moves)
    assert both.undone
    assert disks.undone


def test_shards_without_any_copy_are_nothing_to_move() -> None:
    """An index is red, and another one lies where its filter does not want it."""
    state = small(zones=(5,), replicas=0)
    lost, away = copies("lost", 0, [None, None]), copies("away", 0, ["elsewhere"])
    indices = [*(state.indices or ()), Index(name="lost"), Index(name="away")]
    state = replace(state, shards=(*(state.shards or ()), *lost, *away), indices=tuple(indices))
    assert {move.index for move in plan_rebalance(state, Goal()).moves}.isdisjoint({"lost", "away"})


def fullest(state: EsState) -> float:
    return max(1 - d.available_bytes / d.total_bytes for s in state.servers or () for d in s.disks or ())


def mean_fullness(state: EsState) -> float:
    disks = [d for s in state.servers or () for d in s.disks or ()]
    return 1 - sum(d.available_bytes for d in disks) / sum(d.total_bytes for d in disks)


def test_until_moves_only_what_brings_the_fullest_disks_down() -> None:
    state = small(zones=(4, 4, 4))
    asked = Goal(until=(fullest(state) + mean_fullness(state)) / 2)
    plan = plan_rebalance(state, asked)
    done = after(state, plan.moves)
    assert fullest(done) <= (asked.until or 0)
    disks = [d for s in state.servers or () for d in s.disks or ()]
    over = sum(max(0.0, d.total_bytes * (1 - (asked.until or 0)) - d.available_bytes) for d in disks)
    assert over <= plan.moved_bytes <= 1.2 * over
    assert not misplaced(done)
    assert plan_rebalance(done, asked).moves == ()


def test_until_is_refused_if_total_space_is_insufficient() -> None:
    state = small(zones=(4, 4, 4))
    with pytest.raises(Refused, match="more than fits below"):
        plan_rebalance(state, Goal(until=mean_fullness(state) - 0.01))


@pytest.mark.parametrize("until", [False, True])
def test_a_budget_is_kept_and_a_larger_one_balances_better(until: bool) -> None:
    state = small(zones=(4, 4, 4))
    asked = Goal(until=mean_fullness(state) + 0.01 if until else None)
    whole = plan_rebalance(state, asked).moved_bytes
    budgets = (0, whole // 4, whole // 2)
    plans = [plan_rebalance(state, replace(asked, max_move_bytes=budget)) for budget in budgets]
    assert all(budget / 2 <= plan.moved_bytes <= budget for plan, budget in zip(plans, budgets, strict=True))
    reached = [fullest(after(state, plan.moves)) for plan in plans]
    assert reached[0] > reached[1] > reached[2]
    assert "the full goal needs" in plans[1].notes[-1]


def test_busy_shards_are_traded_for_small_quiet_ones() -> None:
    homes = {"busy": "node1", "large": "node2", "tiny": "node2", "small": "node3", "huge": "node3"}
    shards = [s for i, node in homes.items() for s in copies(i, 0, [node])]
    shards += [s for name in ("busy2", "busy3") for s in copies(name, 0, ["node1"])]
    shards += [*copies("rest2", 0, ["node2"]), *copies("rest3", 0, ["node3"])]
    sizes = dict.fromkeys((s.index for s in shards), 20) | {"tiny": 1, "small": 2}
    loads = {(name, 0): 0.5 for name in ("busy", "busy2", "busy3")}
    moves = plan_rebalance(in_racks(shards, sizes), Goal(loads=loads)).moves
    assert sorted(m.target for m in moves if m.index.startswith("busy")) == ["node2", "node3"]
    assert {m.index for m in moves if m.target == "node1"} == {"tiny", "small"}


def test_a_bound_of_less_than_a_shard_gives_no_exact_percentage() -> None:
    state = small(zones=(4, 4, 4))
    report = plan_report(plan_rebalance(state, Goal(until=fullest(state) - 1e-5)), state, keep=False)
    assert report.facts["_gap"] > 1
    assert report.facts["_above the bound"].startswith("over 100%")


def test_a_plan_starts_with_change_risk_and_duration_and_shows_solver_details_only_when_verbose() -> None:
    state = small(zones=(4, 4, 4))
    plan = plan_rebalance(state, Goal())
    brief, verbose = (
        [name for name in plan_report(plan, state, keep=False, verbose=flag).facts if not name.startswith("_")]
        for flag in (False, True)
    )
    assert brief[:2] == ["to move", "at risk"]
    assert "time" in brief[2]
    assert set(brief) < set(verbose)
    assert [name for name in brief if "bound" in name] == []
