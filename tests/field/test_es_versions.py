"""Answers of Elasticsearch 7.10 and OpenSearch: their cluster state has no roles, and each node tells its own.

Their forms are those of the published references. Taken for "no roles", every data node was a coordinating one: full
disks and allocation that was switched off did not speak against a stop, and "3 of 0 shards" was critical.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.es.collect import parse
from bdops.components.es.collect.collector import with_node_reports
from bdops.components.es.gates import gate_facts
from bdops.components.es.operations import restart
from bdops.components.es.state import ClusterSettings, EsState
from bdops.components.es.views import tables
from bdops.core.gate import evaluate
from tests.support.answers import check_of
from tests.support.es.states import WATERMARKS, cluster, instance

NAMES = ("node1", "node2", "node3")
ROLES = {
    "elasticsearch 7.10": ["data", "data_cold", "data_content", "data_hot", "data_warm", "ingest", "master"],
    "opensearch 2": ["cluster_manager", "data", "ingest", "remote_cluster_client"],
}


def cluster_state() -> dict[str, Any]:
    """`GET _cluster/state/master_node,nodes,metadata`: nodes without roles."""
    nodes = {f"id-{n}": {"name": n, "transport_address": f"10.0.0.{n[-1]}:9300", "attributes": {}} for n in NAMES}
    coordination = {"term": 1, "last_committed_config": sorted(nodes), "voting_config_exclusions": []}
    return {
        "cluster_uuid": "u1",
        "master_node": "id-node1",
        "nodes": nodes,
        "metadata": {"cluster_coordination": coordination, "indices": {}},
    }


def node_stats(name: str, roles: list[str], available: int = 900) -> dict[str, Any]:
    """`GET _nodes/_local/stats/fs`."""
    disk = {"path": "/data", "total_in_bytes": 1000, "available_in_bytes": available}
    return {"nodes": {f"id-{name}": {"host": f"es-{name}.example.com", "roles": roles, "fs": {"data": [disk]}}}}


def read(version: str, *, available: int = 900, told: tuple[str, ...] = NAMES, **changed: Any) -> EsState:
    """The state that comes of these answers; `told`: the nodes that tell about themselves."""
    found = parse.cluster_state(cluster_state())
    state = cluster(members=found.members, **changed)
    return with_node_reports(
        state, {instance(n): parse.node_report(node_stats(n, ROLES[version], available)) for n in told}
    )


@pytest.mark.parametrize("version", ROLES)
def test_data_nodes_are_data_nodes_and_masters_masters(version: str) -> None:
    state = read(version)
    assert {frozenset(r["roles"].split(",")) for r in tables.nodes(state).tables[0].rows} == {
        frozenset({"data", "ingest", "master"})
    }
    (target, *_) = restart.targets(state, [instance("node2")], "restart")
    assert target.acts == ("flush", "allocation-primaries", "restart", "allocation-back")
    assert target.role == "master"
    assert "3 data nodes" in check_of(state, "ES_SHARD_LIMIT").summary


@pytest.mark.parametrize("version", ROLES)
def test_full_disks_and_allocation_left_off_speak_against_a_stop(version: str) -> None:
    off = ClusterSettings(defaults=WATERMARKS, persistent={"cluster.routing.allocation.enable": "none"})
    state = read(version, available=10, settings=off)
    rules = {r.rule for r in evaluate(gate_facts(state), [instance("node1")]).reasons}
    assert {"ES_FLOOD", "ES_ALLOCATION_LEFT"} <= rules


def test_a_node_that_tells_nothing_has_the_roles_of_the_inventory() -> None:
    off = ClusterSettings(defaults=WATERMARKS, persistent={"cluster.routing.allocation.enable": "none"})
    state = read("opensearch 2", told=("node1",), settings=off)
    assert "ES_ALLOCATION_LEFT" in {r.rule for r in evaluate(gate_facts(state), [instance("node3")]).reasons}


def test_where_nobody_tells_the_roles_no_limit_is_reckoned_and_the_node_may_hold_data() -> None:
    off = ClusterSettings(defaults=WATERMARKS, persistent={"cluster.routing.allocation.enable": "none"})
    state = read("opensearch 2", told=(), settings=off)
    bare = replace(state, expected=tuple(replace(n, roles=()) for n in state.expected or ()))
    assert check_of(bare, "ES_SHARD_LIMIT").severity.value == "unknown"
    assert "ES_ALLOCATION_LEFT" in {r.rule for r in evaluate(gate_facts(bare), [instance("node1")]).reasons}


def test_a_coordinating_node_of_a_newer_server_tells_an_empty_list() -> None:
    answer = cluster_state()
    answer["nodes"]["id-node1"]["roles"] = []
    first, second, _ = parse.cluster_state(answer).members
    assert (first.roles, second.roles) == ((), None)


def test_excluded_voters_are_named_where_only_their_ids_or_names_were_given() -> None:
    """As 8.19 has them: `_absent_` is what it was not told."""
    answer = cluster_state()
    answer["metadata"]["cluster_coordination"]["voting_config_exclusions"] = [
        {"node_id": "GoneNodeId", "node_name": "_absent_"},
        {"node_id": "_absent_", "node_name": "es-master-7"},
        {"node_id": "id-node3", "node_name": "node3"},
    ]
    assert parse.cluster_state(answer).coordination.exclusions == ("GoneNodeId", "es-master-7", "node3")
