"""A decommissioned broker that is still in the inventory is not a fault."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.facts.decommissioned import record, recorded, with_decommissioned
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.gates.stop import gate_facts
from bdops.components.kafka.operations import restart
from bdops.components.kafka.state import KafkaState, LogDir
from bdops.components.kafka.views import lists
from bdops.core.gate import Permission, evaluate
from tests.support.kafka.builders import cluster, name, topic

RECORDED = {name(4): 4}
ORDERS = topic("orders", (1, 2, 3))


def without_broker_4(**fields: Any) -> KafkaState:
    return cluster(
        4,
        ORDERS,
        unregistered=[4],
        log_dirs=tuple(LogDir(broker=n, path="/data", total_bytes=10**12, usable_bytes=10**12) for n in (1, 2, 3)),
        unread={f"log_dirs/{name(4)}": "connection refused"},
        **fields,
    )


def checks_that_name_broker_4(state: KafkaState) -> set[str]:
    results = run_checks(COMPONENT.checks, state, component="kafka")
    return {result.code for result in results if any(f.object == name(4) for f in result.objects)}


@pytest.mark.parametrize("how", ["refused", "silent"])
def test_it_is_not_reported_and_not_restarted(how: str) -> None:
    unrecorded = without_broker_4(**{how: [4]})
    assert checks_that_name_broker_4(unrecorded) >= {"KAFKA_SERVER_UNREACHABLE", "KAFKA_BROKER_MISSING"}
    state = with_decommissioned(unrecorded, RECORDED)
    assert checks_that_name_broker_4(state) == set()
    assert lists.status(state).status == "ok"
    assert evaluate(gate_facts(state), [name(2)]).verdict is Permission.OK
    view = KafkaView(state)
    assert name(4) not in [t.name for t in restart.targets(view, view.servers, "restart")]
    assert [t.name for t in restart.targets(view, [name(4)], "start")] == [name(4)]


@pytest.mark.parametrize(
    "state",
    [
        cluster(4, ORDERS, refused=[4], fenced=[4]),
        cluster(4, topic("orders", (1, 2, 4)), refused=[4], unregistered=[4]),
        cluster(4, ORDERS, refused=[4], unregistered=[4], controllers=(1, 2, 4)),
        cluster(4, ORDERS, unregistered=[4]),
    ],
    ids=["registered again", "has replicas", "still a voter", "responds"],
)
def test_the_record_does_not_hide_a_broker_that_is_in_use(state: KafkaState) -> None:
    assert with_decommissioned(state, RECORDED) == state


def test_the_record_belongs_to_one_cluster_and_may_be_damaged(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))
    for number in (4, 5, 6):
        record("prod", "abc", name(number), number)
    next(tmp_path.rglob("5.json")).write_text("[")
    next(tmp_path.rglob("6.json")).write_text('{"version": 2}')
    assert recorded("prod", "abc") == RECORDED
    assert recorded("prod", "other") == {}
