"""Restarts with accepted risks: what the acceptance covers, and what the job waits for."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from bdops.components.es.gates import gate_facts
from bdops.components.es.operations import restart
from bdops.components.es.state import EsState, Index, Shard, Unassigned
from bdops.core.gate import GateResult, evaluate
from tests.support.es.states import cluster, copies, instance

PAIR = copies("a", 0, ("node1", "node2"))

NODES = ("node1", "node2", "node3")

INDEX = "index.routing.allocation."


def located(state: EsState) -> EsState:
    """node1 and node2 are in rack r1, node3 in r2."""
    racks = {"node1": "r1", "node2": "r1", "node3": "r2"}
    members = tuple(
        replace(m, address=f"10.0.0.{m.name[-1]}:9300", attributes={"rack": racks[m.name]}) for m in state.members or ()
    )
    return replace(state, members=members)


def with_index(allocation: Mapping[str, str] | None = None, held: Sequence[Shard] = PAIR, **fields: Any) -> EsState:
    return located(cluster(NODES, held, indices=[Index(name="a", allocation=allocation or {}, **fields)]))


def test_a_restart_does_not_wait_for_a_replica_that_cannot_return() -> None:
    before = with_index({INDEX + "require._id": "Gone"})
    lost = copies("a", 0, ("node2", None))
    after = replace(before, shards=tuple(lost))
    assert restart.shards_back(after, instance("node1"), restart.baseline(before)).done
    unpinned = replace(after, indices=(Index(name="a"),))
    assert not restart.shards_back(unpinned, instance("node1"), restart.baseline(before)).done


def gate_result(
    state: EsState, *nodes: str, accepted: Sequence[str] = (), baseline: Mapping[str, Any] | None = None
) -> GateResult:
    return evaluate(gate_facts(state, baseline), [instance(n) for n in nodes], accepted)


def rules(state: EsState, *nodes: str, **kwargs: Any) -> dict[str, str]:
    return {r.rule: r.verdict.value for r in gate_result(state, *nodes, **kwargs).reasons}


def test_a_single_node_with_default_indices_can_be_restarted_with_named_risks() -> None:
    lost = Unassigned(reason="INDEX_CREATED")
    shards = [PAIR[0], Shard(index="a", shard=0, primary=False, state="UNASSIGNED", unassigned=lost)]
    single = cluster(("node1",), shards)
    assert rules(single, "node1") == {"ES_LAST_COPY": "refuse", "ES_ONLY_MASTER": "refuse"}
    assert rules(single, "node1", accepted=["ES_LAST_COPY", "ES_ONLY_MASTER"]) == {}
    assert rules(single, "node1", accepted=["ES_LAST_COPY"], baseline=restart.baseline(single)) == {
        "ES_ONLY_MASTER": "refuse"
    }
    assert restart.shards_back(single, instance("node1"), restart.baseline(single)).done


def test_a_copy_that_was_lost_after_the_plan_is_no_part_of_the_accepted_risk() -> None:
    pinned = {INDEX + "require._name": "node1"}
    then, now = with_index(pinned), with_index(pinned, copies("a", 0, ("node1", None)))
    assert "ES_LAST_COPY" in rules(now, "node1", accepted=["ES_LAST_COPY"], baseline=restart.baseline(then))
