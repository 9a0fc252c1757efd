"""What a restore test that cannot run reports."""

from __future__ import annotations

from typing import Any

import pytest

from bdops.core.plan import Step
from bdops.errors import FailedCleanly, OperationFailed
from bdops.plugin.driver import Action
from bdops.snapshots import restore_tests
from tests.support.snapshot_records import CONTEXT


@pytest.mark.parametrize(("args", "is_prune"), [({}, True), ({"mark": {"kind": "proved"}}, False)])
def test_only_a_prune_without_space_suggests_skipping_its_test(args: dict[str, Any], is_prune: bool) -> None:
    def restore(step: Step, context: object) -> None:
        raise OperationFailed("no node may take it", code="RESTORE_NOT_ALLOCATED")

    action = restore_tests.recording_failures(
        Action(restore), lambda id, mark: pytest.fail("marked"), lambda step, context: None
    )
    step = Step(id="1", component="es", name="n1", acts=(), args={"id": "n1", "destination": "backups", **args})
    with pytest.raises(FailedCleanly) as failure:
        action.perform(step, CONTEXT)
    assert ("--accept-risk KEPT_SNAPSHOT_UNCONFIRMED" in (failure.value.hint or "")) is is_prune
