"""A pause restores overrides, and a resumed step that still needs one sets it again."""

from __future__ import annotations

from typing import Any

from bdops.jobs.state import replay

SETTING = {"component": "es", "object": "cluster", "key": "persistent/allocation"}
ACTION = "allocation-primaries"


def borrowing(step: str = "0001") -> list[dict[str, Any]]:
    return [
        {"event": "act_announced", "step": step, "act": ACTION, "attempt": 1},
        {"event": "borrowed", "step": step, **SETTING, "previous": None, "value": "primaries"},
        {"event": "verified", "step": step, "act": ACTION},
        {"event": "act_announced", "step": step, "act": "flush", "attempt": 1},
        {"event": "verified", "step": step, "act": "flush"},
    ]


RESTORED = {"event": "restored", **SETTING}
GIVEN_BACK = {"event": "given_back", "step": "0001", **SETTING}
RESTARTING = {"event": "act_announced", "step": "0001", "act": "restart", "attempt": 1}


def test_an_override_is_repeated_after_a_pause_before_the_stop() -> None:
    assert replay([*borrowing(), RESTORED]).step("0001").verified == {"flush"}


def test_it_is_not_repeated_after_the_stop_or_its_release() -> None:
    assert replay([*borrowing(), RESTARTING, RESTORED]).step("0001").verified == {ACTION, "flush"}
    assert replay([*borrowing(), GIVEN_BACK, RESTORED]).step("0001").verified == {ACTION, "flush"}


def test_each_step_that_still_needs_an_override_repeats_it() -> None:
    state = replay([*borrowing(), *borrowing("0002"), GIVEN_BACK, RESTORED])
    assert state.step("0001").verified == {ACTION, "flush"}
    assert state.step("0002").verified == {"flush"}


def test_an_override_that_survived_a_kill_is_not_repeated() -> None:
    state = replay(borrowing())
    assert ACTION in state.step("0001").verified
    assert len(state.active_overrides) == 1


def test_a_kept_override_is_inactive_and_its_action_stays_done() -> None:
    state = replay([*borrowing(), {"event": "kept", "step": "0001", **SETTING}])
    assert state.active_overrides == []
    assert state.step("0001").verified == {ACTION, "flush"}


def test_an_action_restored_before_its_verification_is_repeated() -> None:
    """A second Ctrl-C restores settings while the step's thread is still writing to the journal."""
    setting = {"component": "es", "object": "cluster", "key": "exclude"}
    events = [
        {"event": "act_announced", "step": "1", "act": "off", "attempt": 1},
        {"event": "borrowed", "step": "1", **setting, "previous": None, "value": "n1"},
        {"event": "restored", **setting},
        {"event": "verified", "step": "1", "act": "off", "already": False},
    ]
    assert replay(events).step("1").verified == set()
    assert replay([*events, events[0], events[1], events[3]]).step("1").verified == {"off"}
