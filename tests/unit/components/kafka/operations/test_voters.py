"""The plans, the gate and the undo of `bdops kafka voters`."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.kafka.facts.voters import Listener, Replica, ReplicaKey, VoterSet
from bdops.components.kafka.operations.voters import plan
from bdops.components.kafka.operations.voters.plan import Change, Joiner
from bdops.core.step_arguments import step_arguments
from bdops.errors import Refused, UsageError

NOW_MS, DEAD_MS = 1_000_000, 60_000


def quorum(voters: dict[str, int], observers: dict[str, int] | None = None, **more: object) -> VoterSet:
    """Build a quorum from each replica's lag in ms. `3b` is node 3 with directory `b`, and node 1 leads."""

    def replicas(lags: dict[str, int]) -> tuple[Replica, ...]:
        return tuple(
            Replica(key=ReplicaKey(int(name[0]), name[1:]), lag_ms=lag, fetched_at_ms=NOW_MS - lag)
            for name, lag in lags.items()
        )

    listeners = {int(name[0]): (Listener("CONTROLLER", f"old{name[0]}", 9093),) for name in voters}
    built = VoterSet(leader_id=1, voters=replicas(voters), observers=replicas(observers or {}), listeners=listeners)
    return replace(built, **more)


def changes(voters: VoterSet, old: int | None, new: int | None, address: str | None = None) -> list[Change]:
    joiner = None if new is None else Joiner(id=new, host=f"new{new}", port=9193, address=address)
    return plan.plan_changes(voters, {}, old, joiner)


def in_short(planned: list[Change]) -> list[str]:
    return [f"{'+' if c.joins else '-'}{c.key.id}{c.key.directory}" for c in planned]


def rules(voters: VoterSet, planned: list[Change]) -> list[tuple[str, str]]:
    return [(r.rule.removeprefix("KAFKA_VOTERS_"), r.verdict.value) for r in plan.change_obstacles(voters, planned)]


HEALTHY = quorum({"1a": 0, "2a": 0, "3a": 0})
NEW_DISK = quorum({"1a": 0, "2a": 0, "3a": DEAD_MS}, {"3x": DEAD_MS // 2, "3b": 0, "4a": 0})
BETWEEN = quorum({"1a": 0, "2a": 0}, {"3a": DEAD_MS, "3b": 0})


@pytest.mark.parametrize(
    ("voters", "old", "new", "expected"),
    [
        (NEW_DISK, 3, 3, ["-3a", "+3b"]),
        (NEW_DISK, 3, 4, ["+4a", "-3a"]),
        (NEW_DISK, 3, None, ["-3a"]),
        (BETWEEN, 3, 3, ["+3b"]),
        (HEALTHY, 3, 3, []),
        (HEALTHY, None, 3, []),
    ],
)
def test_a_safe_change_is_planned_in_order(voters: VoterSet, old, new, expected: list[str]) -> None:
    planned = changes(voters, old, new)
    assert (in_short(planned), rules(voters, planned)) == (expected, [])
    assert [step_arguments(target, Change) for target in plan.targets(voters, planned)] == planned


@pytest.mark.parametrize(
    ("new", "address", "expected"), [(3, None, ("old3", 9093)), (3, "x", ("x", 9193)), (4, None, ("new4", 9193))]
)
def test_a_new_disk_keeps_its_listener_and_a_new_server_gets_its_own(new: int, address, expected) -> None:
    (joining,) = (c for c in changes(NEW_DISK, 3, new, address) if c.joins)
    assert joining.listeners == (Listener("CONTROLLER", *expected),)


@pytest.mark.parametrize(
    ("voters", "old", "new", "code"),
    [
        (quorum({"1": 0, "2": 0, "3": 0}), 3, None, "KAFKA_VOTERS_STATIC"),
        (quorum({"1a": 0, "2a": 0, "3a": DEAD_MS}), 3, 3, "KAFKA_VOTERS_JOINER"),
        (HEALTHY, None, 4, "KAFKA_VOTERS_JOINER"),
    ],
)
def test_a_static_quorum_and_a_stopped_joiner_are_refused(voters: VoterSet, old, new, code: str) -> None:
    with pytest.raises(Refused) as error:
        changes(voters, old, new)
    assert error.value.code == code


@pytest.mark.parametrize(("old", "new"), [(7, None), (7, 4), (None, 3), (2, 3)])
def test_an_unknown_voter_or_a_second_directory_is_a_usage_error(old, new) -> None:
    with pytest.raises(UsageError):
        changes(NEW_DISK, old, new)


@pytest.mark.parametrize(
    ("voters", "old", "new", "expected"),
    [
        (HEALTHY, 3, None, ("NO_SPARE", "refuse")),
        (BETWEEN, 2, None, ("NO_SPARE", "refuse")),
        (NEW_DISK, 2, None, ("MAJORITY", "refuse")),
        (replace(HEALTHY, closed=frozenset({3})), 2, None, ("MAJORITY", "refuse")),
        (quorum({"1a": 0, "2a": 0, "3a": 900}, {"3b": 0}), 2, None, ("MAJORITY", "refuse")),
        (quorum({"1a": 0}), 1, None, ("MAJORITY", "refuse")),
        (quorum({"1a": 0, "2a": 0}, {"3a": DEAD_MS}), None, 3, ("JOINER", "wait")),
        (replace(NEW_DISK, closed=frozenset({3})), 3, 3, ("JOINER", "wait")),
        (quorum({"1a": 0, "2a": 0, "3a": 900}, {"3b": 0}), 3, 3, ("JOINER", "wait")),
    ],
)
def test_an_unsafe_change_meets_its_rule(voters: VoterSet, old, new, expected) -> None:
    assert rules(voters, changes(voters, old, new)) == [expected]


def test_a_resumed_replacement_passes_unless_another_directory_has_the_vote() -> None:
    planned = changes(NEW_DISK, 3, 3)
    assert rules(BETWEEN, planned) == []
    assert rules(quorum({"1a": 0, "2a": 0, "3b": 0}), planned) == []
    assert rules(quorum({"1a": 0, "2a": 0, "3c": 0}), planned) == [("CHANGED", "refuse")]


def test_an_undo_restores_the_voters_only_if_the_removed_directory_is_in_sync() -> None:
    planned, now = changes(NEW_DISK, 3, 4), {"1a": 0, "2a": 0, "4a": 0}
    undo = plan.undo_targets(quorum(now, {"3a": 0}), planned)
    assert in_short([step_arguments(target, Change) for target in undo]) == ["+3a", "-4a"]
    assert [target.acts for target in plan.undo_targets(quorum(now, {"3a": DEAD_MS}), planned)] == [()]
    assert plan.undo_targets(NEW_DISK, planned) == ()
