"""Group data that is unknown during a planned restart is attributed to the job."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.checks.planned_work import PlannedWork, mute_planned_work
from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.state import OFFSETS_TOPIC, Group, GroupSample
from tests.support.kafka.builders import Replicas, cluster, name, partition, topic

NOW = datetime(2026, 3, 1, tzinfo=UTC)
JUST_GONE: Replicas = ((3, 1, 2), (3, 1, 2))
NEW_LEADER: Replicas = ((3, 1, 2), (1, 2))
ANOTHER_LAGS: Replicas = ((3, 1, 2), (1,))


@pytest.mark.parametrize(
    ("orders", "expected"),
    [(JUST_GONE, Severity.OK), (NEW_LEADER, Severity.OK), (ANOTHER_LAGS, Severity.UNKNOWN)],
    ids=["its leader is just gone", "a new leader waits for the others", "another one is out of sync too"],
)
def test_an_unknown_log_end_during_a_restart_counts_as_planned(orders: Replicas, expected: Severity) -> None:
    state = cluster(
        4,
        topic("orders", orders),
        topic(OFFSETS_TOPIC, partition(0, [3], [])),
        groups=(Group(name="billing", state="Stable", protocol="consumer"),),
        group_samples=(GroupSample(at=NOW, offsets={"billing": {"orders-0": (5, None)}}),),
        unread={"groups/broker 3": "connection refused"},
    )
    checks = [c for c in COMPONENT.checks if c.code in ("KAFKA_GROUP_STALLED", "KAFKA_GROUP_OUTSIDE_LOG")]
    results = run_checks(checks, state, component="kafka")
    assert [r.severity for r in results] == [Severity.UNKNOWN] * 2
    job = PlannedWork(job="j", by="ann", until=NOW + timedelta(minutes=9), instances=frozenset({name(3)}))
    assert [r.severity for r in mute_planned_work(results, [job], NOW)] == [expected] * 2
