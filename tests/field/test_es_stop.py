"""May this node stop? Clusters of others, where the answer was yes and a copy never came back, or always no.

The first two were seen on real servers: all shards started, the gate content, and after the restart a replica stayed
unassigned for good. The others are their kin by Elasticsearch's allocation rules.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.components.es.component import COMPONENT
from bdops.components.es.gates import gate_facts
from bdops.components.es.operations import restart
from bdops.components.es.state import ClusterSettings, Disk, EsState, Index, Shard, Unassigned
from bdops.core.gate import GateResult, evaluate
from tests.support.es.states import REFUSED, UP, WATERMARKS, cluster, copies, instance

PAIR = copies("a", 0, ("node1", "node2"))
INDEX = "index.routing.allocation."
CLUSTER = "cluster.routing.allocation."
NODES = ("node1", "node2", "node3")


def asked(
    state: EsState, *nodes: str, accepted: Sequence[str] = (), baseline: Mapping[str, Any] | None = None
) -> GateResult:
    return evaluate(gate_facts(state, baseline), [instance(n) for n in nodes], accepted)


def rules(state: EsState, *nodes: str, **kwargs: Any) -> dict[str, str]:
    return {r.rule: r.verdict.value for r in asked(state, *nodes, **kwargs).reasons}


def with_index(allocation: Mapping[str, str] | None = None, held: Sequence[Shard] = PAIR, **fields: Any) -> EsState:
    return located(cluster(NODES, held, indices=[Index(name="a", allocation=allocation or {}, **fields)]))


def with_settings(settings: Mapping[str, str], shards: Sequence[Shard] = PAIR) -> EsState:
    return located(cluster(NODES, shards, settings=ClusterSettings(defaults=WATERMARKS, persistent=settings)))


def located(state: EsState) -> EsState:
    """node1 and node2 are in rack r1, node3 in r2."""
    racks = {"node1": "r1", "node2": "r1", "node3": "r2"}
    members = tuple(
        replace(m, address=f"10.0.0.{m.name[-1]}:9300", attributes={"rack": racks[m.name]}) for m in state.members or ()
    )
    return replace(state, members=members)


def disks(state: EsState, **available: int) -> EsState:
    return replace(
        state,
        servers=tuple(
            replace(s, disks=(Disk(path="/d", total_bytes=1000, available_bytes=available.get(s.name, 900)),))
            for s in state.servers or ()
        ),
    )


STAYS_AWAY = {
    "required_node_is_gone": (with_index({INDEX + "require._id": "Gone"}), "Gone"),
    "included_names_are_gone": (with_index({INDEX + "include._name": "old-1,old-2*"}), "old-1"),
    "one_of_two_required_attributes": (with_index({INDEX + "require.rack": "r1", INDEX + "require.box": "x"}), "box"),
    "all_are_excluded_by_wildcard": (with_index({INDEX + "exclude._name": "node*"}), "exclude"),
    "all_are_excluded_by_address": (with_settings({CLUSTER + "exclude._ip": "10.0.0.*"}), "exclude._ip"),
    "the_others_are_excluded": (with_index({INDEX + "exclude._name": "node1, node3"}), "exclude"),
    "no_node_of_its_tier": (
        replace(
            with_index(tiers=("data_cold",)),
            members=tuple(replace(m, roles=("data_hot", "master")) for m in with_index().members or ()),
        ),
        "data_cold",
    ),
    "more_there_than_a_node_may_take": (
        with_index(
            {INDEX + "total_shards_per_node": "1"},
            [s for n in range(3) for s in copies("a", n, (NODES[n], NODES[n - 1]))],
            shards=3,
        ),
        "total_shards_per_node is 1, and node1 has 2",
    ),
    "awareness_came_later": (
        with_settings({CLUSTER + "awareness.attributes": "rack", CLUSTER + "exclude._name": "node3"}),
        "awareness allows 1 of 2 copies in rack r1",
    ),
    "awareness_by_an_attribute_that_nodes_lack": (with_settings({CLUSTER + "awareness.attributes": "zone"}), "zone"),
    "every_disk_is_over_the_low_watermark": (disks(with_index(), node1=100, node2=100, node3=120), "low watermark"),
    "switched_off_for_the_index": (with_index({INDEX + "enable": "none"}), "enable is none"),
}


@pytest.mark.parametrize("name", STAYS_AWAY)
def test_a_copy_that_could_not_come_back_speaks_against_the_stop(name: str) -> None:
    state, words = STAYS_AWAY[name]
    answer = asked(state, "node1")
    (reason,) = answer.reasons
    assert reason.rule == "ES_INDEX_ALLOCATION"
    assert words in reason.harm
    assert asked(state, "node1", accepted=["ES_INDEX_ALLOCATION"]).reasons == ()


COMES_BACK = {
    "filter_means_it": with_index({INDEX + "require._name": "node1"}),
    "one_of_the_included": with_index({INDEX + "include._name": "old-1", INDEX + "include.rack": "r1"}),
    "it_is_drained_and_another_one_takes_the_copy": with_settings({CLUSTER + "exclude._name": "node1"}),
    "a_drained_one_in_a_rack_where_another_one_has_room": with_settings(
        {CLUSTER + "awareness.attributes": "rack", CLUSTER + "exclude._name": "node1,old-*"},
        copies("a", 0, ("node1", "node3")),
    ),
    "an_empty_filter_is_none": with_index({INDEX + "require._id": ""}),
    "second_tier_of_its_preference": with_index(tiers=("data_frozen_not_there", "data_hot")),
    "one_disk_has_room": disks(with_index(), node1=100, node2=100),
    "within_the_limit": with_index({INDEX + "total_shards_per_node": "1"}),
    "awareness_spread_them": with_settings(
        {CLUSTER + "awareness.attributes": "rack"}, copies("a", 0, ("node1", "node3"))
    ),
    "a_copy_on_every_node_knows_no_awareness": replace(
        with_settings({CLUSTER + "awareness.attributes": "rack", CLUSTER + "awareness.force.rack.values": "r1,r2,r3"},
                      copies("a", 0, NODES)),
        indices=(Index(name="a", replicas=2, auto_expand="0-all"),),
    ),
}  # fmt: skip


@pytest.mark.parametrize("name", COMES_BACK)
def test_a_copy_that_comes_back_or_has_another_node_does_not(name: str) -> None:
    assert rules(COMES_BACK[name], "node1") == {}


def test_an_only_copy_starts_from_its_own_disk_whatever_the_rules_say() -> None:
    assert rules(with_index({INDEX + "require._id": "Gone"}, copies("a", 0, ("node1",))), "node1") == {
        "ES_NO_REPLICA": "refuse"
    }


def test_whether_a_copy_comes_back_may_not_be_known() -> None:
    assert rules(with_index({INDEX + "require._host": "es-1.example.com"}), "node1") == {
        "ES_INDEX_ALLOCATION": "unknown"
    }


def test_a_restart_does_not_wait_for_what_was_accepted_to_stay_away() -> None:
    before = with_index({INDEX + "require._id": "Gone"})
    lost = copies("a", 0, ("node2", None))
    after = replace(before, shards=tuple(lost))
    assert restart.shards_back(after, instance("node1"), restart.baseline(before)).done
    mended = replace(after, indices=(Index(name="a"),))
    assert not restart.shards_back(mended, instance("node1"), restart.baseline(before)).done


# A shard that is being moved


def moving(*others: str) -> EsState:
    return cluster(NODES, copies("a", 0, ("node1", *others), state="RELOCATING", relocating_to="node3"))


def test_the_node_that_is_just_getting_the_only_copy_stays() -> None:
    assert rules(moving(), "node3") == {"ES_NO_REPLICA": "wait", "ES_RECOVERING": "wait"}
    assert rules(moving(), "node3", accepted=["ES_RECOVERING", "ES_NO_REPLICA"]) == {"ES_NO_REPLICA": "wait"}
    assert rules(moving(), "node2") == {}


def test_the_old_copy_and_the_new_one_are_never_the_last_two_to_go() -> None:
    state = cluster(
        (*NODES, "m1", "m2", "m3"),
        copies("a", 0, ("node1", "node2"), state="RELOCATING", relocating_to="node3"),
        voting=("m1", "m2", "m3"),
    )
    assert rules(state, "node2", "node3", accepted=["ES_RECOVERING"]) == {"ES_LAST_COPY": "wait"}
    assert rules(state, "node1", "node3", accepted=["ES_RECOVERING"]) == {}


# An outage by design must be possible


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


def test_what_a_restart_means_is_told_by_the_copies_that_are_there() -> None:
    single = cluster(("node1",), copies("a", 0, ("node1", None)))
    told = " | ".join(restart.consequences(single, [instance("node1")], "restart"))
    assert "no other copy is started, away while their node is: a" in told
    assert "move to replicas" not in told


def test_so_can_the_node_of_an_index_whose_replica_no_node_may_take() -> None:
    pinned = with_index({INDEX + "require._name": "node1"}, copies("a", 0, ("node1", None)))
    assert rules(pinned, "node1", accepted=["ES_LAST_COPY"]) == {}
    forced = {CLUSTER + "awareness.attributes": "rack", CLUSTER + "awareness.force.rack.values": "r1,r2"}
    one_rack = with_settings({**forced, CLUSTER + "exclude._name": "node3"}, copies("a", 0, ("node1", None)))
    assert rules(one_rack, "node1", accepted=["ES_LAST_COPY"]) == {}
    given_up = Unassigned(reason="ALLOCATION_FAILED", failed_attempts=5)
    tried = [PAIR[0], Shard(index="a", shard=0, primary=False, state="UNASSIGNED", unassigned=given_up)]
    assert rules(cluster(NODES, tried), "node1", accepted=["ES_LAST_COPY"]) == {}


@pytest.mark.parametrize(
    "state",
    [
        cluster(NODES, copies("a", 0, ("node1", None))),
        cluster({"node1": UP, "node2": REFUSED, "node3": UP}, PAIR, voting=("node1", "node3", "x", "node2")),
    ],
)
def test_the_last_copy_is_not_to_be_accepted_while_another_one_can_come(state: EsState) -> None:
    assert "ES_LAST_COPY" in rules(state, "node1", accepted=["ES_LAST_COPY"])


def test_a_copy_that_was_lost_after_the_plan_is_no_part_of_the_accepted_risk() -> None:
    pinned = {INDEX + "require._name": "node1"}
    then, now = with_index(pinned), with_index(pinned, copies("a", 0, ("node1", None)))
    assert "ES_LAST_COPY" in rules(now, "node1", accepted=["ES_LAST_COPY"], baseline=restart.baseline(then))


# Nodes that clients talk to


@pytest.mark.parametrize(
    ("roles", "chosen"),
    [
        ({"i1": ("ingest",), "i2": ("ingest",), "i3": ("ingest",)}, ("i1", "i2", "i3")),
        ({"c1": (), "c2": ("remote_cluster_client",)}, ("c1", "c2")),
        ({"i1": ("ingest",), "i2": ("ingest", "ml")}, ("i1", "i2")),
        ({"i1": ("ingest",), "d1": ("data", "ingest")}, ("i1", "d1")),
    ],
)
def test_one_of_the_nodes_that_clients_know_stays(roles: Mapping[str, Sequence[str]], chosen: Sequence[str]) -> None:
    state = cluster(("m", *roles), roles={"m": ("master",), **roles})
    assert rules(state, *chosen) == {"ES_CLIENT_NODES": "refuse"}
    assert rules(state, *chosen[1:]) == {}


def test_the_only_coordinating_node_can_be_restarted_and_the_last_one_of_two_cannot() -> None:
    assert rules(cluster(("m", "c"), roles={"c": ()}), "c") == {}
    half = cluster({"m": UP, "c1": REFUSED, "c2": UP}, roles={"c1": (), "c2": ()})
    assert rules(half, "c2") == {"ES_CLIENT_NODES": "refuse"}


def test_the_check_names_what_the_next_restart_would_take() -> None:
    def found(state: EsState) -> tuple[str, list[str]]:
        results = run_checks(COMPONENT.checks, state, component="es")
        result = next(r for r in results if r.code == "ES_ALLOCATION_CONFLICT")
        return result.severity.value, [o.object for o in result.objects]

    assert found(with_index({INDEX + "require._id": "Gone"})) == ("warning", ["a"])
    assert found(with_index({INDEX + "require._name": "node1,node2"})) == ("warning", ["a"])
    assert found(with_index({INDEX + "include._name": "node1,node2"})) == ("ok", [])
    assert found(with_index({INDEX + "enable": "none"})) == ("ok", [])
