"""What the actions on Trino destroy."""

from __future__ import annotations

import pytest

from bdops.components.trino.operations import losses
from bdops.components.trino.state import Query
from bdops.jobs.losses import unrequested
from tests.support.trino.builders import state_of


@pytest.mark.parametrize(
    ("stage", "command", "rules"),
    [
        ("RUNNING", "trino kill", []),
        ("RUNNING", "run cleanup", ["DATA_LOSS"]),
        ("FINISHING", "trino kill", ["TRINO_KILL_COMMIT"]),
    ],
)
def test_a_kill_needs_consent_at_a_commit_or_under_another_name(stage: str, command: str, rules: list[str]) -> None:
    state = state_of("active", queries=(Query(id="q", state=stage, kind="INSERT"),))
    assert [reason.rule for reason in unrequested(command, losses.killed_query(state, "q"))] == rules
    assert list(losses.killed_query(state, "ended")) == []


@pytest.mark.parametrize(
    ("counts", "expected"),
    [({"empty": 0}, []), ({"scratch": 2}, [(2, "TRINO_MEMORY_TABLES")]), (None, [(None, "TRINO_UNREAD")])],
)
def test_memory_tables_are_counted_or_unknown(counts: dict[str, int] | None, expected: list[object]) -> None:
    assert [(loss.amount, loss.rule) for loss in losses.memory_tables(counts)] == expected


@pytest.mark.parametrize(
    ("worker", "coordinator", "counts"),
    [("active", "active", True), ("down", "active", False), ("active", "silent", False)],
)
def test_a_coordinator_that_serves_must_count_its_memory_tables(worker: str, coordinator: str, counts: bool) -> None:
    state = state_of(worker, coordinator=coordinator)
    assert losses.must_count_memory_tables(state, (state.servers or ())[0]) is counts
