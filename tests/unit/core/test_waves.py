"""Gates and waves on arbitrary facts: what may never happen, whatever the cluster looks like."""

from __future__ import annotations

import random
from itertools import combinations

from hypothesis import given
from hypothesis import strategies as st

from bdops.core.constraints import Constraints
from bdops.core.gate import (
    Budget,
    GateFacts,
    GateResult,
    Member,
    Obstacle,
    OneDomain,
    Permission,
    Pool,
    evaluate,
    worst_verdict,
)
from bdops.core.waves import Candidate, largest_safe_set, plan_waves

NAMES = tuple(f"prod/x/node{i}" for i in range(1, 9))


@st.composite
def facts(draw: st.DrawFn) -> GateFacts:
    budgets = draw(
        st.lists(
            st.builds(
                Budget,
                rule=st.sampled_from(["A", "B"]),
                members=st.frozensets(st.sampled_from(NAMES), max_size=5),
                spare=st.integers(-1, 3),
                objects=st.just(("o-1",)),
                harm=st.just("too few"),
                acceptable=st.booleans(),
            ),
            max_size=6,
        )
    )
    racks = draw(st.dictionaries(st.sampled_from(NAMES), st.sampled_from(["r1", "r2", "r3"]), max_size=8))
    obstacles = draw(st.lists(st.sampled_from(NAMES), max_size=2))
    down = draw(st.frozensets(st.sampled_from(NAMES), max_size=1))
    amounts = st.sampled_from([0, 1, 2, 3, 5, 10, 10, 10, None])
    pool = st.builds(
        Pool,
        rule=st.just("P"),
        name=st.just("workers"),
        members=st.dictionaries(st.sampled_from(NAMES), st.builds(Member, amounts, amounts)),
        at_least=st.integers(0, 3),
        fill=st.sampled_from([1.0, 0.7]),
    )
    return GateFacts(
        names=frozenset(NAMES),
        budgets=tuple(budgets),
        domains=(OneDomain(rule="R", domain_of=racks, harm="two racks", down=down),) if racks else (),
        pools=tuple(draw(st.lists(pool, max_size=2))),
        obstacles=tuple(
            Obstacle(rule="O", object=n, harm="no", verdict=Permission.WAIT, instances=frozenset({n}))
            for n in obstacles
        ),
    )


candidates = st.lists(
    st.builds(
        Candidate,
        name=st.sampled_from(NAMES),
        rank=st.integers(0, 2),
        rack=st.sampled_from([None, "r1", "r2"]),
    ),
    unique_by=lambda c: c.name,
    max_size=8,
)
modes = st.sampled_from(["auto", "serial", "rack"])


@given(candidates, facts(), modes, st.one_of(st.none(), st.integers(1, 4)), st.booleans())
def test_waves_hold_every_candidate_once_ranks_in_order_and_only_what_may_go_together(
    chosen: list[Candidate], gate: GateFacts, mode: str, limit: int | None, canary: bool
) -> None:
    waves = plan_waves(chosen, gate, mode=mode, max_parallel=limit, canary=canary)  # type: ignore[arg-type]
    flat = [name for wave in waves for name in wave]
    assert sorted(flat) == sorted(c.name for c in chosen)
    rank = {c.name: c.rank for c in chosen}
    assert [rank[n] for n in flat] == sorted(rank[n] for n in flat)
    for wave in waves:
        assert len(wave) == 1 or evaluate(gate, wave).verdict is Permission.OK
        assert len(wave) <= (1 if mode == "serial" else limit or len(chosen))
        assert mode != "rack" or len({c.rack for c in chosen if c.name in wave}) == 1
    if canary and waves:
        assert len(waves[0]) == 1


@given(candidates, facts())
def test_the_same_input_gives_the_same_waves(chosen: list[Candidate], gate: GateFacts) -> None:
    assert plan_waves(chosen, gate) == plan_waves(list(chosen), gate)


@given(st.integers(1, 8), st.integers(1, 8))
def test_without_conflicts_the_concurrency_asked_for_is_reached(count: int, limit: int) -> None:
    chosen = [Candidate(name=n) for n in NAMES[:count]]
    waves = plan_waves(chosen, GateFacts(names=frozenset(NAMES)), max_parallel=limit)
    assert len(waves) == -(-count // limit)


@given(facts(), st.lists(st.sampled_from(NAMES), unique=True, max_size=7))
def test_the_largest_safe_set_is_safe_and_none_larger_exists(gate: GateFacts, names: list[str]) -> None:
    best = largest_safe_set(names, gate)
    assert best.proved
    assert evaluate(gate, best.names).verdict is Permission.OK
    larger = combinations(names, len(best.names) + 1)
    assert all(evaluate(gate, each).verdict is not Permission.OK for each in larger)


@given(facts(), st.frozensets(st.sampled_from(NAMES)), st.sampled_from(NAMES))
def test_what_is_not_safe_does_not_become_safe_with_one_more(gate: GateFacts, names: frozenset[str], more: str) -> None:
    if names and evaluate(gate, names).verdict is not Permission.OK:
        assert evaluate(gate, names | {more}).verdict is not Permission.OK


def quorum(spare: int) -> GateFacts:
    budget = Budget(rule="Q", members=frozenset(NAMES[:3]), spare=spare, objects=("the quorum",), harm="no majority")
    return GateFacts(names=frozenset(NAMES), budgets=(budget,))


def rules(answer: GateResult) -> list[str]:
    return [r.rule for r in answer.reasons]


def test_a_quorum_with_one_to_spare_goes_one_by_one() -> None:
    assert evaluate(quorum(1), NAMES[:1]).verdict is Permission.OK
    assert evaluate(quorum(1), NAMES[:2]).verdict is Permission.REFUSE
    assert plan_waves([Candidate(name=n) for n in NAMES[:3]], quorum(1)) == tuple((n,) for n in NAMES[:3])


def test_ranks_go_by_rack_and_a_refused_instance_gets_its_own_wave() -> None:
    leader, a, b, c, refused = NAMES[:5]
    gate = GateFacts(
        names=frozenset(NAMES),
        domains=(OneDomain(rule="R", domain_of={a: "r1", b: "r1", c: "r2"}, harm="two racks"),),
        obstacles=(
            Obstacle(rule="O", object="x", harm="no", verdict=Permission.REFUSE, instances=frozenset({refused})),
        ),
    )
    chosen = [Candidate(name=leader, rank=1), *(Candidate(name=n) for n in (a, b, c, refused))]
    assert plan_waves(chosen, gate) == ((a, b), (c,), (refused,), (leader,))
    assert plan_waves(chosen, gate, canary=True)[:2] == ((a,), (b,))


def test_an_overdrawn_budget_refuses_only_its_members() -> None:
    assert evaluate(quorum(0), NAMES[:1]).verdict is Permission.REFUSE
    assert evaluate(quorum(-1), NAMES[3:]).verdict is Permission.OK


def test_only_acceptable_rules_can_be_accepted_and_stay_listed() -> None:
    hard = Budget(rule="HARD", members=frozenset(NAMES), spare=0, objects=("o",), harm="x")
    soft = Budget(rule="SOFT", members=frozenset(NAMES), spare=0, objects=("o",), harm="x", acceptable=True)
    gate = GateFacts(names=frozenset(NAMES), budgets=(hard, soft))
    answer = evaluate(gate, NAMES[:1], accepted=("HARD", "SOFT"))
    assert rules(answer) == ["HARD"]
    assert [r.rule for r in answer.accepted] == ["SOFT"]
    assert [r.override for r in evaluate(gate, NAMES[:1]).reasons] == [None, "--accept-risk SOFT"]


def test_those_down_already_keep_other_domains_up() -> None:
    racks = {NAMES[0]: "r1", NAMES[1]: "r1", NAMES[2]: "r2"}
    gate = GateFacts(
        names=frozenset(NAMES), domains=(OneDomain(rule="R", domain_of=racks, down=frozenset({NAMES[2]}), harm="x"),)
    )
    assert evaluate(gate, NAMES[:1]).verdict is Permission.REFUSE
    assert evaluate(gate, (NAMES[3],)).verdict is Permission.OK


def test_a_restarting_instance_is_no_obstacle_but_counts_as_down() -> None:
    silent = Obstacle(
        rule="S",
        object="node1",
        harm="silent",
        verdict=Permission.UNKNOWN,
        instances=frozenset(NAMES[1:]),
        about=NAMES[0],
    )
    gate = GateFacts(names=frozenset(NAMES), obstacles=(silent,))
    assert evaluate(gate, NAMES[:2]).verdict is Permission.UNKNOWN
    assert evaluate(gate, NAMES[:2], in_flight=NAMES[:1]).verdict is Permission.OK
    tight = GateFacts(names=frozenset(NAMES), obstacles=(silent,), budgets=quorum(1).budgets)
    assert evaluate(tight, NAMES[:2], in_flight=NAMES[:1]).verdict is Permission.REFUSE


def test_an_instance_that_the_state_does_not_know_is_unknown() -> None:
    assert evaluate(GateFacts(names=frozenset()), NAMES[:1]).verdict is Permission.UNKNOWN


def test_unknown_is_worse_than_a_refusal() -> None:
    assert [v.exit_code for v in (Permission.OK, Permission.WAIT, Permission.REFUSE, Permission.UNKNOWN)] == [
        0,
        1,
        2,
        3,
    ]
    assert worst_verdict([Permission.OK, Permission.UNKNOWN, Permission.WAIT]) is Permission.UNKNOWN


def test_racks_without_common_partitions_go_as_one_wave_each() -> None:
    names = [f"b{i}" for i in range(48)]
    rack = {n: f"r{i % 3}" for i, n in enumerate(names)}
    budgets = tuple(
        Budget(rule="ISR", members=frozenset(trio), spare=1, objects=(f"t-{k}",), harm="under min ISR")
        for k, trio in enumerate(zip(names[0::3], names[1::3], names[2::3], strict=True))
    ) + tuple(
        Budget(rule="ISR", members=frozenset({a, b, c}), spare=1, objects=("t",), harm="under min ISR")
        for a in names[0::3]
        for b in names[1::3][:5]
        for c in names[2::3][:5]
    )
    gate = GateFacts(names=frozenset(names), budgets=budgets)
    waves = plan_waves([Candidate(name=n, rack=rack[n]) for n in names], gate)
    assert len(waves) == 3


@given(facts(), st.permutations([*NAMES, "unknown"]), st.frozensets(st.sampled_from(["A", "B"])))
def test_the_planner_allows_exactly_what_the_gate_allows(
    gate: GateFacts, names: list[str], accepted: frozenset[str]
) -> None:
    constraints = Constraints(gate, names, accepted)
    selection = constraints.empty
    for name in names:
        is_safe = evaluate(gate, (*constraints.names_in(selection), name), accepted).verdict is Permission.OK
        assert constraints.allows(selection, name) == is_safe
        if is_safe:
            selection = constraints.add(selection, name)


def test_a_budget_for_thousands_of_instances_is_planned_and_proved() -> None:
    names = [f"dn{n}" for n in range(2000)]
    gate = GateFacts(names=frozenset(names), budgets=(Budget("COPIES", frozenset(names), 2, "no replica left"),))
    best = largest_safe_set(names, gate)
    assert (best.names, best.proved) == (("dn0", "dn1"), True)
    assert {len(wave) for wave in plan_waves([Candidate(name=name) for name in names], gate)} == {2}


def test_the_largest_set_of_a_large_pool_is_its_least_loaded_members() -> None:
    members = {f"nm{n}": Member(10, 5) if n % 2 else Member(30, 5) for n in range(2000)}
    gate = GateFacts(names=frozenset(members), pools=(Pool(rule="ROOM", name="workers", members=members),))
    best = largest_safe_set(list(members), gate)
    # 30,000 are free. All 1,000 small members take 10,000 of them, and each large one takes 30.
    assert (len(best.names), best.proved) == (1666, True)
    assert evaluate(gate, best.names).verdict is Permission.OK


def test_a_whole_rack_is_proved_to_be_the_largest_set_of_brokers() -> None:
    rng = random.Random(1)
    names = [f"b{n}" for n in range(90)]
    replicas = [frozenset(rng.choice(names[rack::3]) for rack in range(3)) for _ in range(9000)]
    gate = GateFacts(names=frozenset(names), budgets=tuple(Budget("ISR", r, 1, "under min ISR") for r in replicas))
    best = largest_safe_set(names, gate)
    assert (best.names, best.proved) == (tuple(names[::3]), True)
