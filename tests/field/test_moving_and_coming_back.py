"""Copies that stay where they are, or without a node, as operators described them in public."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from pydantic import TypeAdapter

from bdops.components.es.facts.drain_feasibility import drain_obstacles
from bdops.components.es.state import (
    Decision,
    Disk,
    EsState,
    Explanation,
    Index,
    Lifecycle,
    Recovery,
    Shard,
    Shutdown,
    StuckIndex,
    Unassigned,
)
from tests.field.test_moving_data import GB
from tests.field.test_moving_unheeded import sized
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import GONE, UP, cluster, copies

THREE = ("node1", "node2", "node3")
NOW = cluster().taken_at
PINNED = {"index.routing.allocation.require._id": "id-node1"}


def whole(nodes: Sequence[str], shards: Sequence[Shard], version: str, *, gb: int = 10, **more: Any) -> EsState:
    """With all that the recorded healthy cluster has, and the empty lists of a live reading."""
    recorded = json.loads((Path(__file__).parents[1] / "unit/components/es/data/healthy.json").read_text())
    healthy = TypeAdapter(EsState).validate_python(
        {k: v for k, v in recorded.items() if k not in ("component", "version")}
    )
    rest: dict[str, Any] = {name: getattr(healthy, name) for name in ("stability", "pending_tasks")}
    rest |= dict.fromkeys(
        ("recoveries", "shutdowns", "explanations", "repositories", "followers", "cluster_blocks"), ()
    )
    state = sized(nodes, shards, gb, **{**rest, "lifecycle": Lifecycle(indices="RUNNING"), **more})
    assert state.health is not None
    count, numbers = Counter(s.state for s in shards), {s.index: s.shard + 1 for s in shards}
    return replace(
        state,
        members=tuple(
            replace(m, version=version, host=f"10.0.0.{k}", address=f"10.0.0.{k}:9300")
            for k, m in enumerate(state.members or (), 1)
        ),
        servers=tuple(
            replace(
                s, version=version, started_at=NOW - timedelta(hours=20), heap_used_bytes=4 * GB, heap_max_bytes=8 * GB
            )
            for s in state.servers or ()
        ),
        indices=tuple(
            replace(i, shards=numbers[i.name], created_at=NOW - timedelta(days=3)) for i in state.indices or ()
        ),
        health=replace(
            state.health,
            nodes=len(nodes),
            data_nodes=len(nodes),
            active_shards=count["STARTED"],
            initializing_shards=count["INITIALIZING"],
            unassigned_shards=count["UNASSIGNED"],
        ),
    )


def allocating(state: EsState, values: Mapping[str, str]) -> EsState:
    assert state.settings is not None
    more = {f"cluster.routing.allocation.{name}": value for name, value in values.items()}
    return replace(state, settings=replace(state.settings, persistent=more))


def waiting(state: EsState, reason: str, can: str, *said: tuple[str, str, str], last: str | None = None) -> EsState:
    """With what Elasticsearch says of copies without a node: node, rule and words."""
    why = Unassigned(reason=reason, since=NOW - timedelta(hours=2), last_node=last)
    verdict = "THROTTLE" if can == "throttled" else "NO"
    decisions = tuple(Decision(node=n, decider=d, decision=verdict, explanation=e) for n, d, e in said)
    shards = tuple(s if s.node else replace(s, unassigned=why) for s in state.shards or ())
    told = [
        Explanation(index=s.index, shard=s.shard, primary=s.primary, can_allocate=can, summary="", decisions=decisions)
        for s in shards
        if not s.node
    ]
    return replace(state, shards=shards, explanations=tuple(told[:10]))


def same(node: str) -> tuple[str, str, str]:
    return node, "same_shard", "a copy of this shard is already allocated to this node"


def low_watermark() -> EsState:
    shards = [c for k in range(160) for c in copies(f"logs{k}", 0, ["node1", "node2" if k < 80 else None])]
    state = whole(THREE[:2], shards, "6.0.0", gb=5)
    disks = ((Disk(path="/d", total_bytes=1800 * GB, available_bytes=free * GB),) for free in (200, 222))
    state = replace(state, servers=tuple(replace(s, disks=d) for s, d in zip(state.servers or (), disks, strict=True)))
    low = "the node is above the low watermark cluster setting [cluster.routing.allocation.disk.watermark.low=85%]"
    return waiting(state, "INDEX_CREATED", "no", same("node1"), ("node2", "disk_threshold", low))


def histories() -> EsState:
    name = ".opendistro-ism-managed-index-history-2023.04.{0:02}-0000{0:02}"
    shards = [c for k in range(1, 30) for c in copies(name.format(k), 0, ["node1", None])]
    return waiting(whole(THREE[:1], shards, "2.6.0", gb=1), "INDEX_CREATED", "no", same("node1"))


def two_on_a_host() -> EsState:
    shards = [*copies("logs", 0, ["node1", "node3"]), *copies("logs", 1, ["node4", "node2"])]
    state = allocating(whole([*THREE, "node4"], shards, "2.11.0"), {"same_shard.host": "true"})
    hosts = ("10.0.0.1", "10.0.0.1", "10.0.0.2", "10.0.0.2")
    members = (
        replace(m, host=hosts[k], address=f"{hosts[k]}:{9300 + k % 2}") for k, m in enumerate(state.members or ())
    )
    return replace(state, members=tuple(members))


def slow_start() -> EsState:
    """Two nodes with 200 primaries: 60 are back, 8 are being opened, and the others wait their turn."""
    shards = [
        c
        for k in range(200)
        for c in copies(
            f"i{k}", 0, [THREE[k % 2] if k < 68 else None], **({"state": "INITIALIZING"} if 60 <= k < 68 else {})
        )
    ]
    opened = tuple(
        Recovery(index=s.index, shard=0, node=s.node or "", stage="TRANSLOG", running_s=30_000, operations=90_000)
        for s in shards[60:68]
    )
    state = whole(THREE[:2], shards, "7.17.4", gb=50, recoveries=opened)
    disks = (Disk(path="/d", total_bytes=8000 * GB, available_bytes=3000 * GB),)
    state = replace(state, servers=tuple(replace(s, disks=disks) for s in state.servers or ()))
    limit = (
        "reached the limit of ongoing initial primary recoveries [4], "
        "cluster setting [cluster.routing.allocation.node_initial_primaries_recoveries=4]"
    )
    return waiting(state, "CLUSTER_RECOVERED", "throttled", ("node1", "throttling", limit))


def shutdown_by_name() -> EsState:
    state = whole(THREE, [*copies("logs", 0, ["node1", None]), *copies("logs", 1, ["node2", "node1"])], "8.1.2")
    gone = cluster({"node1": UP, "node2": UP, "node3": GONE})
    state = replace(
        state,
        members=(state.members or ())[:2],
        servers=(*(state.servers or ())[:2], (gone.servers or ())[2]),
        shutdowns=(Shutdown(node="node3", id="node3", type="RESTART", since=NOW - timedelta(minutes=1)),),
    )
    state = waiting(state, "NODE_LEFT", "allocation_delayed", same("node1"), last="id-node3")
    why = Unassigned(reason="NODE_LEFT", since=NOW - timedelta(seconds=30), delayed=True, last_node="id-node3")
    return replace(state, shards=tuple(s if s.node else replace(s, unassigned=why) for s in state.shards or ()))


def shrinking(shards: Sequence[Shard], replicas: int, **stuck: Any) -> EsState:
    index = StuckIndex(index="logs", action="shrink", since=NOW - timedelta(days=2), **stuck)
    indices = [Index(name="logs", replicas=replicas, allocation=PINNED, blocks=("write",))]
    return whole(THREE, shards, "6.6.0", indices=indices, lifecycle=Lifecycle(indices="RUNNING", stuck=(index,)))


def shrunk_too_early() -> EsState:
    error = "index logs must have all shards allocated on the same node to shrink index"
    return shrinking([*copies("logs", 0, ["node1"]), *copies("logs", 1, ["node1"])], 0, step="shrink", error=error)


def restarted_while_shrinking() -> EsState:
    shards = [*copies("logs", 0, ["node1", None]), *copies("logs", 1, ["node1", None])]
    state = shrinking(shards, 1, step="check-shrink-allocation", waits_for="Waiting for all shards to become active")
    words = 'node does not match index setting [index.routing.allocation.require] filters [_id:"id-node1"]'
    return waiting(state, "CLUSTER_RECOVERED", "no", same("node1"), *((n, "filter", words) for n in THREE[1:]))


def missed_reroute() -> EsState:
    state = whole(THREE, [*copies("logs", 0, ["node1", None]), *copies("logs", 1, ["node2", "node3"])], "2.1.0")
    return waiting(state, "NODE_LEFT", "yes", same("node1"), last="id-node4")


def back_and_empty() -> EsState:
    state = whole(THREE, [*copies("logs", 0, [None]), *copies("logs", 1, ["node1"])], "8.11.0")
    state = replace(state, shutdowns=(Shutdown(node="node3", id="id-node3", type="REMOVE", since=NOW),))
    return waiting(state, "NODE_LEFT", "awaiting_info", last="node3")


def busy_sources() -> dict[str, Any]:
    """Two DataNodes with units of 6+3 groups have been leaving for three days."""
    state: dict[str, Any] = json.loads((Path(__file__).parent / "data/hdfs-groups-on-their-way-off.json").read_text())
    for node in state["datanodes"][:2]:
        node |= {"admin_state": "decommissioning"}
        node["leaving"] = {"low_redundancy": 3481, "only_copies": 0, "open_files": 0, "for_s": 260_000}
    state["ec_groups"]["low_redundancy"], state["pending"]["reconstruction"] = 3400, 81
    state["survey"]["degraded"][0] |= {"live": 7, "leaving": 2}
    return state


def hint(state: EsState, code: str = "ES_UNASSIGNED_SHARDS") -> str:
    return check_of(state, code).hint or ""


def test_large_disks_over_the_low_watermark_take_no_replicas() -> None:
    """https://www.claudiokuenzler.com/blog/750/elasticsearch-stopped-to-assign-shards-low-diskspace"""
    assert "make room on node2" in hint(low_watermark())
    assert "watermarks in bytes" in hint(low_watermark(), "ES_DISK")


def test_each_new_history_of_a_single_node_asks_for_a_replica() -> None:
    """https://github.com/wazuh/wazuh/issues/16864"""
    assert "plugins.index_state_management.history.number_of_replicas" in hint(histories())


def test_no_copy_moves_to_the_other_node_of_its_host() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/11438"""
    assert "a move within one host" in drain_obstacles(two_on_a_host(), ["node1"])[0].harm


def test_a_few_slow_primaries_keep_the_others_waiting() -> None:
    """https://www.besthub.dev/articles/why-your-elasticsearch-cluster-stalls-at-red-and-how-to-recover-it-fast-edcafb58a91c"""
    assert "node_initial_primaries_recoveries" in hint(slow_start())


def test_a_mark_for_a_restart_that_has_the_name_of_its_node_does_nothing() -> None:
    """https://github.com/elastic/elasticsearch/issues/85922"""
    assert "no node's id" in check_of(shutdown_by_name(), "ES_ALLOCATION_EXCLUDES").summary
    assert "DELETE _nodes/node3/shutdown" in hint(shutdown_by_name(), "ES_ALLOCATION_EXCLUDES")


@pytest.mark.parametrize("given", ["node3", "10.0.0.3"])
def test_a_mark_for_removal_without_the_id_empties_no_node(given: str) -> None:
    state = whole(THREE, copies("logs", 0, ["node1", "node2"]), "8.11.0")
    state = replace(state, shutdowns=(Shutdown(node=given, id=given, type="REMOVE"),))
    said = check_of(state, "ES_ALLOCATION_EXCLUDES").summary
    assert "no node's id" in said
    assert "move away" not in said
    assert not drain_obstacles(state, ["node1"])


def test_the_mark_of_a_node_that_has_left_is_no_finding() -> None:
    state = replace(shutdown_by_name(), shutdowns=(Shutdown(node="id-node3", id="id-node3", type="RESTART"),))
    assert "no node is excluded" in check_of(state, "ES_ALLOCATION_EXCLUDES").summary


def test_a_shrink_began_before_its_shards_were_together() -> None:
    """https://github.com/elastic/elasticsearch/issues/34938"""
    assert "_ilm/retry" in hint(shrunk_too_early(), "ES_LIFECYCLE")


def test_a_shrink_that_waits_for_replicas_keeps_its_filter() -> None:
    """https://github.com/elastic/elasticsearch/issues/35321"""
    state = restarted_while_shrinking()
    assert "`index.number_of_replicas`" in hint(state)
    assert "`null`" not in hint(state)
    assert "`null`" in hint(replace(state, lifecycle=Lifecycle(indices="RUNNING")))


def test_the_master_does_not_try_again_after_a_node_has_left() -> None:
    """https://github.com/elastic/elasticsearch/issues/15003"""
    assert "retry-failed" in hint(missed_reroute())


def test_a_node_that_is_just_back_is_not_empty() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/8705"""
    assert [r.rule for r in drain_obstacles(back_and_empty(), ["node3"])] == ["ES_DRAIN_LOST"]
    assert "keep the disks of node3" in hint(back_and_empty(), "ES_ALLOCATION_EXCLUDES")


def test_the_node_of_a_replica_is_not_empty_while_that_of_the_primary_is_gone() -> None:
    def rules(*nodes: None) -> list[str]:
        state = whole(THREE, copies("logs", 0, nodes), "8.11.0")
        return [
            r.rule for r in drain_obstacles(waiting(state, "NODE_LEFT", "no_valid_shard_copy", last="id-4"), ["node3"])
        ]

    assert rules(None, None) == ["ES_DRAIN_LOST"]
    assert rules(None) == []


def test_units_leave_busy_datanodes_slowly(tmp_path: Path) -> None:
    """https://github.com/apache/hadoop/pull/4138"""
    (file := tmp_path / "s.json").write_text(json.dumps(busy_sources()))
    assert "max-streams-hard-limit" in bdops("hdfs", "check", "--state", str(file), home=tmp_path).stdout
