"""The time left of a running job."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st

from bdops.core.plan import PAUSES, Plan, Step
from bdops.jobs.countdown import Countdown
from bdops.jobs.state import JobState


def plan_of(*roles: str, **args: object) -> Plan:
    steps = [
        Step(id=f"s{n}", component="zk", name=f"n{n}", instance=f"n{n}", role=role, acts=("restart",), args=args)
        for n, role in enumerate(roles)
    ]
    return Plan(command="x", cluster="prod", waves=tuple(zip(steps)), made_at="", by="me")


def test_each_kind_of_step_counts_with_its_own_time() -> None:
    before = {("zk", "quick"): [10.0], ("zk", "slow"): [300.0]}
    assert Countdown(plan_of("quick", "quick", "slow"), JobState(), before).left_s() == 320


def test_there_is_no_estimate_without_measurements_or_for_moves() -> None:
    assert Countdown(plan_of("a", "a"), JobState(), {}).left_s() is None
    assert Countdown(plan_of("a", **{PAUSES: True}), JobState(), {("zk", "a"): [5.0]}).left_s() is None


@given(st.lists(st.integers(1, 400), min_size=2, max_size=6))
def test_the_estimate_never_grows_silently(seconds: list[int]) -> None:
    now = 0.0
    countdown = Countdown(plan_of(*"a" * len(seconds)), JobState(), {("zk", "a"): [60.0]}, lambda: now)
    last = countdown.left_s()
    for n, took in enumerate(seconds):
        countdown.event({"event": "step_started", "step": f"s{n}"})
        now += took
        assert 0 <= countdown.left_s() <= last
        last = countdown.left_s()
        is_announced = countdown.event({"event": "step_done", "step": f"s{n}", "seconds": took})
        assert is_announced or countdown.left_s() <= last
        last = countdown.left_s()


def test_a_far_off_estimate_is_replaced() -> None:
    countdown = Countdown(plan_of("a", "a", "a"), JobState(), {("zk", "a"): [10.0]})
    assert countdown.left_s() == 30
    assert countdown.event({"event": "step_done", "step": "s0", "seconds": 600.0})
    assert countdown.left_s() == 1200
