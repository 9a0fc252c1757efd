"""Detection of stalled recoveries."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.es.collect.recoveries import LONG_S, mark_stalled
from bdops.components.es.state import Recovery

OLD = Recovery(index="logs", shard=0, node="node1", stage="INDEX", running_s=LONG_S, copied_bytes=5, total_bytes=9)


@pytest.mark.parametrize(
    ("changes", "still_s"),
    [({}, 3), ({"copied_bytes": 6}, None), ({"operations": 1}, None), ({"stage": "TRANSLOG"}, None)],
)
def test_an_old_recovery_is_stalled_if_only_its_time_changes(changes: dict[str, Any], still_s: float | None) -> None:
    (recovery,) = mark_stalled([OLD], [replace(OLD, running_s=LONG_S + 3, **changes)])
    assert recovery.still_s == still_s


def test_a_recent_recovery_is_not_stalled() -> None:
    (recovery,) = mark_stalled([replace(OLD, running_s=1)], [replace(OLD, running_s=4)])
    assert recovery.still_s is None
