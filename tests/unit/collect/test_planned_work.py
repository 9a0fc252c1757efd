"""A check reads the lease only when it must, and is not misled by a restart that ends while it runs."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.checks.model import Check, Finding, Severity, Verdict
from bdops.checks.planned_work import PlannedWork
from bdops.collect.survey import Subject, observe
from bdops.core.model import Deployment
from bdops.registry import component

NOW = datetime(2027, 1, 1, tzinfo=UTC)


def check_down(state: Any, limits: object) -> Verdict:
    return Verdict("down", tuple(Finding(name, Severity.CRITICAL, "down", (name,)) for name in state.down))


@pytest.mark.parametrize(
    ("down", "in_lease", "alarms", "lease_reads"),
    [
        pytest.param([""], [], [], 0, id="healthy"),
        pytest.param(["a"], ["a"], [], 1, id="planned"),
        pytest.param(["a", "b"], ["b"], [], 1, id="the job moved on"),
        pytest.param(["a", "c"], ["b", "c"], [], 2, id="the job moved on twice"),
        pytest.param(["a", ""], [""], [], 1, id="the job ended"),
        pytest.param(["a", "a"], ["", ""], ["a"], 2, id="no job"),
        pytest.param(["ab", "ab"], ["a", "a"], ["b"], 2, id="a second server"),
    ],
)
def test_only_unplanned_servers_are_alarms(
    down: list[str], in_lease: list[str], alarms: list[str], lease_reads: int
) -> None:
    """`down` has the servers that each collection finds down, and `in_lease` those of each read of the lease."""
    states, reads = iter(down), []

    def read_state(target: object, **options: object) -> Any:
        return SimpleNamespace(cluster="prod", taken_at=NOW, unread={}, down=next(states))

    def find_work(suspects: Sequence[Subject], timeout_s: float) -> list[PlannedWork]:
        if not suspects:
            return []
        reads.append(names := frozenset(in_lease[len(reads)]))
        work = PlannedWork(job="j", by="ann", until=NOW + timedelta(minutes=1), cluster="prod", instances=names)
        return [work] if names else []

    system = replace(
        component("zk"), read_state=read_state, checks=(Check("ZK_SERVER_DOWN", check_down),), silence=None
    )
    subject = Subject(component=system, target=Deployment(cluster="prod", component="zk", instances=(), settings=None))
    (result,) = observe([subject], timeout_s=60, now=NOW, planned_work=find_work).survey.results
    assert result.severity is (Severity.CRITICAL if alarms else Severity.OK)
    assert ([finding.object for finding in result.objects], len(reads), list(states)) == (alarms, lease_reads, [])
