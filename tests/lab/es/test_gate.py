"""What the gate says of copies that could not come back, beside what Elasticsearch does after a restart."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping
from typing import Any

import pytest

from bdops.components.es.gates import gate_facts
from bdops.components.es.lab import servers as es
from bdops.components.es.lab.api import any_node
from bdops.components.es.operations.driver import EsDriver
from bdops.components.es.state import EsState
from bdops.core.gate import evaluate
from bdops.lab.lab import Lab

pytestmark = pytest.mark.lab("es")
CALL_S = 30.0
PATIENCE_S = 120.0
ROUTING = "index.routing.allocation."
AWARENESS = "cluster.routing.allocation.awareness.attributes"
WATERMARK = "cluster.routing.allocation.disk.watermark."

# Where the copies are put first, and what is set once they lie there: name -> (nodes, settings).
INDICES: dict[str, tuple[str, Mapping[str, str | None]]] = {
    "gate-plain": ("node1,node3", {}),
    "gate-required-gone": ("node1,node3", {ROUTING + "include._name": None, ROUTING + "require._id": "GoneNodeId"}),
    "gate-excluded": ("node1,node3", {ROUTING + "include._name": None, ROUTING + "exclude._name": "node*"}),
    "gate-free-elsewhere": ("node1,node3", {ROUTING + "include._name": "node2,node3"}),
    "gate-limit": ("node1,node3", {ROUTING + "total_shards_per_node": "1"}),
    "gate-off": ("node1,node3", {ROUTING + "enable": "none"}),
    "gate-one-rack": ("node1,node2", {}),
    "gate-only-copy": ("node1", {ROUTING + "include._name": None, ROUTING + "require._id": "GoneNodeId"}),
}
STAY_AWAY = {"gate-required-gone", "gate-excluded", "gate-limit", "gate-off", "gate-one-rack"}


@pytest.fixture
def driver(lab: Lab) -> Iterator[EsDriver]:
    made = EsDriver(lab.deployment("es"))
    yield made
    set_cluster(lab, dict.fromkeys((WATERMARK + "low", WATERMARK + "high", WATERMARK + "flood_stage", AWARENESS)))
    any_node(lab).delete(",".join(INDICES), {"ignore_unavailable": "true"}, timeout_s=CALL_S)
    made.close()


def set_cluster(lab: Lab, settings: Mapping[str, Any]) -> None:
    any_node(lab).put("_cluster/settings", {"persistent": settings}, timeout_s=CALL_S)


def settled(driver: EsDriver, before: EsState | None = None) -> EsState:
    """The state once nothing is being started and nobody is waited for; all nodes must be there, node1 anew."""
    old = {m.ephemeral_id for m in before.members or () if m.name == "node1"} if before else set()
    deadline = time.monotonic() + PATIENCE_S
    while time.monotonic() < deadline:
        state = driver.read(timeout_s=10)
        shards = state.shards or ()
        busy = [s for s in shards if s.state == "INITIALIZING" or s.relocating_to]
        busy += [s for s in shards if s.unassigned and (s.unassigned.delayed or s.primary)]
        there = {m.ephemeral_id for m in state.members or ()}
        if shards and len(there) == 3 and not there & old and not busy:
            return state
        time.sleep(1)
    raise AssertionError("the cluster does not come to rest")


def foreseen(lab: Lab, state: EsState) -> set[str]:
    """The indices that could not come back to node1, by the gate."""
    answer = evaluate(gate_facts(state), [f"{lab.name}/es/node1"])
    return {o.partition("[")[0] for r in answer.reasons if r.rule == "ES_INDEX_ALLOCATION" for o in r.objects}


def lost(state: EsState) -> set[str]:
    return {s.index for s in state.shards or () if s.state == "UNASSIGNED" and s.index.startswith("gate-")}


def restart(lab: Lab) -> None:
    lab.kill(es.PROGRAM, "node1")
    lab.start(es.PROGRAM, "node1")


def make(lab: Lab, name: str, nodes: str, shards: int = 1) -> None:
    settings = {
        "index.number_of_shards": shards,
        "index.number_of_replicas": nodes.count(","),
        "index.unassigned.node_left.delayed_timeout": "0",
        ROUTING + "include._name": nodes,
    }
    any_node(lab).put(name, {"settings": settings}, {"wait_for_active_shards": "all"}, timeout_s=CALL_S)


@pytest.mark.thorough  # tests/unit/components/es/test_gates.py has the rules
def test_copies_stay_away_as_the_gate_predicts(lab: Lab, driver: EsDriver) -> None:
    set_cluster(lab, {AWARENESS: []})
    for name, (nodes, _) in INDICES.items():
        make(lab, name, nodes, shards=2 if name == "gate-limit" else 1)
    settled(driver)
    for name, (_, settings) in INDICES.items():
        any_node(lab).put(f"{name}/_settings", settings or {"index.priority": "1"}, timeout_s=CALL_S)
    set_cluster(lab, {AWARENESS: None})
    state = settled(driver)
    assert foreseen(lab, state) == STAY_AWAY
    restart(lab)
    assert lost(settled(driver, state)) == STAY_AWAY


@pytest.mark.thorough
def test_no_copy_comes_back_to_a_disk_over_the_low_watermark(lab: Lab, driver: EsDriver) -> None:
    make(lab, "gate-plain", "node1,node3")
    set_cluster(lab, {WATERMARK + "low": "1%", WATERMARK + "high": "99%", WATERMARK + "flood_stage": "99%"})
    time.sleep(1)
    state = settled(driver)
    assert "gate-plain" in foreseen(lab, state)
    restart(lab)
    assert lost(settled(driver, state)) == {"gate-plain"}
