"""Weighted and hierarchical quorums, compared by brute force with ZooKeeper's own rule."""

from __future__ import annotations

from dataclasses import replace
from itertools import combinations
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bdops.checks.model import Severity
from bdops.collect.state_file import load_state
from bdops.components.zk.facts.votes import Votes
from bdops.components.zk.gates.rules import gate_facts
from bdops.components.zk.state import ZkState
from bdops.components.zk.views import reports
from bdops.core.gate import Permission, evaluate
from tests.support.answers import checks_of
from tests.support.zk.builders import Condition, change, name_of, state_of

SAVED = sorted(
    p
    for p in Path(__file__).parents[3].rglob("*.json")
    if '"component": "zk"' in (text := p.read_text())[:200] and '"bdops_backup"' not in text  # not a snapshot's record
)


def is_quorum(groups: list[dict[str, int]], up: set[str]) -> bool:
    """Apply the rule of QuorumHierarchical.containsQuorum."""
    counted = [g for g in groups if sum(g.values())]
    held = [g for g in counted if sum(w for n, w in g.items() if n in up) > sum(g.values()) // 2]
    return len(held) > len(counted) // 2


@given(st.lists(st.lists(st.integers(0, 3), min_size=1, max_size=3), min_size=1, max_size=3), st.data())
def test_the_spare_count_is_the_most_that_can_always_fail(weights: list[list[int]], data: st.DataObject) -> None:
    groups = [{f"{g}-{n}": weight for n, weight in enumerate(group)} for g, group in enumerate(weights)]
    votes = Votes(tuple(groups))
    everyone = sorted(name for group in groups for name in group)
    up = data.draw(st.sets(st.sampled_from(everyone)))
    among = data.draw(st.sets(st.sampled_from(everyone)))
    assert votes.quorum(up) == is_quorum(groups, up)
    if not is_quorum(groups, up):
        assert votes.spare(up, among) == -1
        return
    going = sorted(up & among & votes.voters)
    sizes = [n for n in range(len(going) + 1) if all(is_quorum(groups, up - set(c)) for c in combinations(going, n))]
    assert votes.spare(up, among) == max(sizes)
    assert votes.pivotal(up) == {n for n in votes.voters & up if not is_quorum(groups, up - {n})}


def weighted(*weights: int, conditions: tuple[Condition, ...] = ("leader", "follower", "follower")) -> ZkState:
    """Return an ensemble with one group and these weights."""
    state = state_of(*conditions)
    members = tuple(
        replace(s, weighted=True, members=tuple(replace(m, group=1, weight=weights[m.id - 1]) for m in s.members or ()))
        for s in state.servers or ()
    )
    return replace(state, servers=members)


def answers(state: ZkState, *numbers: int, accepted: tuple[str, ...] = ()) -> tuple[Permission, set[str]]:
    answer = evaluate(gate_facts(state), [name_of(n) for n in numbers], accepted)
    return answer.verdict, {r.rule for r in answer.reasons}


def test_a_voter_of_weight_0_is_no_spare() -> None:
    state = weighted(1, 1, 0)
    assert reports.status(state).facts["may_stop"] == 0
    quorum = checks_of(state)["ZK_QUORUM"]
    assert (quorum.severity, "2 of 2 voters in sync, 2 needed" in quorum.summary) == (Severity.WARNING, True)
    assert answers(state, 1) == (Permission.REFUSE, {"ZK_NO_SPARE"})
    assert answers(state, 3) == (Permission.OK, set())
    assert answers(state, 1, accepted=("ZK_NO_SPARE",)) == (Permission.OK, set())


def test_light_voters_may_stop_if_the_heavy_one_holds_the_quorum() -> None:
    state = weighted(3, 1, 1)
    assert answers(state, 1) == (Permission.REFUSE, {"ZK_NO_SPARE"})
    assert answers(state, 2, 3) == (Permission.OK, set())
    assert reports.status(state).facts["may_stop"] == 0


def test_a_weighted_ensemble_with_a_spare_needs_no_override() -> None:
    state = weighted(2, 2, 2)
    assert answers(state, 2) == (Permission.OK, set())
    assert answers(state, 1, 2) == (Permission.REFUSE, {"ZK_QUORUM"})
    assert reports.status(state).facts["may_stop"] == 1


def beside_a_slow_one(*weights: int) -> ZkState:
    """Return an ensemble whose last server is slow."""
    state = weighted(*weights, conditions=("leader", *["follower"] * (len(weights) - 1)))
    return change(state, len(weights), latency_avg_ms=900, requests_received=5000)


def test_light_voters_may_stop_although_a_slow_server_is_present() -> None:
    state = beside_a_slow_one(2, 1, 1, 1, 1)
    assert answers(state, 1) == (Permission.REFUSE, {"ZK_LATENCY"})
    assert answers(state, 2) == (Permission.OK, set())


def test_status_counts_no_slow_server_as_a_spare() -> None:
    state = beside_a_slow_one(1, 1, 1, 1, 1)
    assert reports.status(state).facts["may_stop"] == 1


@pytest.mark.parametrize("file", SAVED, ids=lambda p: p.stem)
def test_status_check_and_gate_agree_on_every_saved_state(file: Path) -> None:
    state = load_state(file, {"zk": ZkState})
    facts = gate_facts(state)
    status = reports.status(state).facts
    quorum = checks_of(state)["ZK_QUORUM"]
    metrics = {m.name: m.value for m in quorum.metrics}
    up = [s.name for s in state.servers or () if s.name.rpartition("/")[2] in (status["caught_up"] or ())]
    if metrics:
        assert (len(status["voters"]), len(up)) == (metrics["voters_configured"], metrics["voters_caught_up"])
    may_stop = status["may_stop"]
    alone = [evaluate(facts, [name]).verdict for name in up]
    if may_stop:
        assert quorum.severity is Severity.OK
        assert all(evaluate(facts, gone).verdict is Permission.OK for gone in combinations(up, may_stop))
        assert all(evaluate(facts, gone).verdict is not Permission.OK for gone in combinations(up, may_stop + 1))
    elif up:
        assert (Permission.UNKNOWN in alone) == (may_stop is None)
        assert set(alone) != {Permission.OK}
    against = {r.rule for name in up for r in evaluate(facts, [name]).reasons}
    if against & {"ZK_QUORUM", "ZK_NO_SPARE", "ZK_WEIGHTED", "ZK_STATE_UNREAD"}:
        assert quorum.severity is not Severity.OK
