"""The reason for a NameNode's safe mode, and whether waiting can end it."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.hdfs.facts.safe_mode import diagnose_safe_mode
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.state import HdfsState
from bdops.components.hdfs.views import lists
from tests.support.hdfs.states import healthy, with_datanode, with_namenodes

NEEDS_BLOCKS = (
    "Safe mode is ON. The reported blocks 90 needs additional 10 blocks to reach the threshold 0.9990 of total blocks "
    "100.\nSafe mode will be turned off automatically once the thresholds have been reached."
)
NEEDS_DATANODES = "The number of live datanodes 4 needs an additional 2 live datanodes to reach the minimum number 6."


def diagnose(state: HdfsState, role: str, reason: str | None, **fields: Any) -> tuple[str, bool]:
    state = with_namenodes(state, role, safe_mode=True, safe_mode_reason=reason, **fields)
    safe_mode = diagnose_safe_mode(HdfsView(state), next(n for n in state.namenodes or () if n.safe_mode))
    assert safe_mode
    return safe_mode.advice.id.removeprefix("hdfs.safe_mode."), safe_mode.may_end_automatically


@pytest.mark.parametrize(
    ("reason", "fields", "expected"),
    [
        (NEEDS_BLOCKS, {}, ("lost_blocks", False)),
        (NEEDS_BLOCKS, {"reported_datanodes": 3}, ("reporting", True)),
        (NEEDS_BLOCKS, {"reported_datanodes": None}, ("check_datanodes", True)),
        (NEEDS_DATANODES, {}, ("too_few_datanodes", False)),
        ("It was turned on manually.", {}, ("manual", False)),
        ("Resources are low on NN. Please add or free up more resources", {}, ("low_resources", False)),
        ("In safe mode extension. Safe mode will be turned off automatically in 9 seconds.", {}, ("ending", True)),
        (None, {}, ("unknown_reason", True)),
    ],
)
def test_the_active_namenode(reason: str | None, fields: dict[str, Any], expected: tuple[str, bool]) -> None:
    assert diagnose(healthy(), "active", reason, **fields) == expected


def test_blocks_are_not_lost_while_a_datanode_is_down() -> None:
    state = with_datanode(healthy(), 4, live=False, contact_age_s=900)
    assert diagnose(state, "active", NEEDS_BLOCKS) == ("datanodes_down", True)


def test_a_standby_catches_up_unless_the_active_namenode_lacks_blocks_too() -> None:
    state = healthy()
    assert state.replicated_blocks
    assert diagnose(state, "standby", NEEDS_BLOCKS) == ("standby_catching_up", True)
    damaged = replace(state, replicated_blocks=replace(state.replicated_blocks, missing=59))
    assert diagnose(damaged, "standby", NEEDS_BLOCKS) == ("lost_blocks", False)


def test_status_shows_no_block_counts_in_safe_mode() -> None:
    state = with_namenodes(healthy(), safe_mode=True, safe_mode_reason=NEEDS_BLOCKS)
    assert lists.status(state).facts["missing"] is None
