"""Pools in a gate: so many must stay, with room for the load."""

from __future__ import annotations

from typing import Any

from hypothesis import given
from hypothesis import strategies as st

from bdops.core.gate import GateFacts, Member, Permission, Pool, evaluate
from bdops.core.waves import Candidate, largest_safe_set, plan_waves


def facts(members: dict[str, Member], **more: Any) -> GateFacts:
    pool = Pool(rule="ROOM", name="workers", unit="slots", members=members, **more)
    return GateFacts(names=frozenset({*members, "master"}), pools=(pool,))


def verdict_and_harm(gate: GateFacts, *going: str, **more: Any) -> tuple[Permission, str]:
    answer = evaluate(gate, going, **more)
    return answer.verdict, "; ".join(reason.harm for reason in answer.reasons)


OK = (Permission.OK, "")


def test_idle_members_do_not_count_toward_the_minimum() -> None:
    gate = facts({"a": Member(), "b": Member(), "c": Member(), "down": Member(0)}, at_least=2)
    assert verdict_and_harm(gate, "a") == verdict_and_harm(gate, "a", "down") == OK
    assert verdict_and_harm(gate, "a", "b") == (Permission.REFUSE, "1 of 4 would remain, but 2 must")


def test_a_short_pool_does_not_block_other_instances() -> None:
    gate = facts({"a": Member(4, 4), "draining": Member(0, 3), "down": Member(0)}, at_least=2)
    assert verdict_and_harm(gate, "down") == verdict_and_harm(gate, "master") == OK
    assert verdict_and_harm(gate, "a")[0] is Permission.REFUSE


def test_the_load_of_a_large_member_does_not_fit_where_that_of_a_small_one_does() -> None:
    gate = facts({"large": Member(16, 10), "small": Member(4, 3), "other": Member(8, 2)})
    assert verdict_and_harm(gate, "small") == OK
    assert verdict_and_harm(gate, "large") == (
        Permission.REFUSE,
        "10 slots of work would have to move, but the remaining 2 have 7 slots free",
    )


def test_draining_load_and_the_reserve_need_capacity() -> None:
    members = {"a": Member(10, 3), "b": Member(10, 5)}
    assert verdict_and_harm(facts(members), "a") == OK
    assert verdict_and_harm(facts(members, fill=0.7), "a")[0] is Permission.REFUSE
    assert verdict_and_harm(facts({**members, "c": Member(0, 3)}), "a")[0] is Permission.REFUSE


def test_an_overloaded_member_does_not_reduce_free_capacity() -> None:
    assert verdict_and_harm(facts({"a": Member(4, 2), "b": Member(4, 9), "c": Member(4, 2)}), "a") == OK


def test_unreported_load_is_unknown_if_the_verdict_depends_on_it() -> None:
    gate = facts({"a": Member(8, 2), "b": Member(8, 5), "c": Member(8, None), "d": Member(8, 7)})
    assert verdict_and_harm(gate, "a") == OK
    assert verdict_and_harm(gate, "c") == (Permission.UNKNOWN, "load or capacity is unknown for c")
    assert verdict_and_harm(gate, "a", "b") == (Permission.UNKNOWN, "load or capacity is unknown for c")
    assert verdict_and_harm(gate, "a", "c", in_flight={"c"}) == OK
    assert verdict_and_harm(gate, "a", "b", "c")[0] is Permission.REFUSE


def test_capacity_limits_waves_unless_the_risk_is_accepted() -> None:
    gate = facts({name: Member(4, 2) for name in "abcdef"}, acceptable=True)
    candidates = [Candidate(name=name) for name in "abcdef"]
    assert plan_waves(candidates, gate) == (("a", "b", "c"), ("d", "e", "f"))
    assert len(plan_waves(candidates, gate, accepted={"ROOM"})) == 1
    assert len(largest_safe_set(list("abcdef"), gate).names) == 3


AMOUNTS = st.none() | st.integers(0, 8)


@given(st.dictionaries(st.sampled_from("abcdef"), st.builds(Member, AMOUNTS, AMOUNTS), min_size=1), st.integers(0, 4))
def test_the_gate_lets_every_wave_of_several_pass(members: dict[str, Member], at_least: int) -> None:
    gate = facts(members, at_least=at_least)
    for wave in plan_waves([Candidate(name=name) for name in members], gate):
        assert len(wave) == 1 or verdict_and_harm(gate, *wave) == OK
