"""The job marker of a Kafka cluster, tested against a fake coordinator."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.kafka.operations import job_marker
from bdops.components.kafka.operations.job_marker import GroupJobMarker
from bdops.errors import Unreachable
from bdops.plugin.job_marker import LeaseOwner

ANN = LeaseOwner(job="ann-1", command="kafka restart", by="ann@laptop (pid 1)")
LOADING = 14


class Coordinator:
    """Of one group. For the next `loading` requests it still loads what it keeps, as after an election."""

    def __init__(self) -> None:
        self.members: dict[str, bytes] = {}
        self.loading = 0

    def call(self, request: Any, **_: Any) -> Any:
        kind = type(request).__name__
        code, self.loading = (LOADING if self.loading else 0), max(0, self.loading - 1)
        if kind == "DescribeGroupsRequest":
            there = [SimpleNamespace(member_id=m, member_metadata=o, client_host="") for m, o in self.members.items()]
            return SimpleNamespace(groups=[SimpleNamespace(error_code=code, members=there)])
        if kind == "JoinGroupRequest" and not code:
            self.members["m1"] = request.protocols[0].metadata
        if kind == "LeaveGroupRequest" and not code:
            del self.members[request.member_id]
        return SimpleNamespace(error_code=code, member_id="m1", leader="m1", generation_id=1)

    def close(self) -> None: ...


@pytest.mark.parametrize("must", [True, False])
def test_a_finished_job_leaves_the_group_once_its_coordinator_has_loaded_it(
    must: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A restart ends with elections, which give the group another coordinator."""
    coordinator = Coordinator()
    monkeypatch.setattr(job_marker, "connect_instance", lambda broker, deadline: coordinator)
    broker: Any = SimpleNamespace(name="node1")
    ours = GroupJobMarker([broker])
    assert ours.post(ANN, must=must) is None
    assert ours.holder() == ANN
    coordinator.loading = 2
    ours.clear()
    assert ours.holder() is None


def test_an_unresponsive_broker_is_asked_last_in_the_next_round(monkeypatch: pytest.MonkeyPatch) -> None:
    coordinator, asked = Coordinator(), []

    def connected(broker: Any, deadline: float) -> Coordinator:
        asked.append(broker.name)
        if broker.name == "off":
            raise Unreachable("no answer")
        return coordinator

    monkeypatch.setattr(job_marker, "connect_instance", connected)
    brokers: Any = [SimpleNamespace(name=name) for name in ("off", "on")]
    coordinator.loading = 1
    assert GroupJobMarker(brokers).post(ANN, must=True) is None
    assert asked.count("off") == 1
