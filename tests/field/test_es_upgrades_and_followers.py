"""Elasticsearch and OpenSearch between two versions, two tiers and two clusters, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

import socket
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.es.collect import followers, parse
from bdops.components.es.collect.collector import read_state
from bdops.components.es.collect.lifecycle import lifecycle
from bdops.components.es.state import EsState, Index, MasterStability, SnapshotDeletion
from tests.field.test_common_es import by_path, given_up
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.support.answers import check_of, checks_of
from tests.support.es.states import cluster, copies
from tests.support.servers import serving
from tests.unit.components.es.test_es_client import deployment, http, instance
from tests.unit.components.es.test_es_states import assert_live_run_tells_as_much

NOW = datetime(2026, 11, 25, tzinfo=UTC)
MB = 1_000_000


# Upgrades


def of_version(version: str, *indices: Index) -> EsState:
    found = cluster(shards=[s for i in indices for s in copies(i.name, 0, ["node1", "node2"])], indices=indices)
    return replace(found, members=tuple(replace(m, version=version) for m in found.members or ()))


def test_what_keeps_the_next_version_from_starting_is_named_and_what_does_not_is_not() -> None:
    """All that the assistant showed was done. Version 9 did not start for an index that Kibana had made for itself.

    https://github.com/elastic/kibana/issues/212294
    """
    old = {"created_by": "7.17.25"}
    indices = (
        Index(name=".apm-agent-configuration", **old),
        Index(name="half", **old, blocks=("index.blocks.write",)),
        Index(name="sealed", **old, blocks=("index.blocks.write",), sealed=True),
        Index(name="closed", **old, open=False),
        Index(name="mounted", **old, from_snapshot=True),
    )
    said = check_of(of_version("8.18.0", *indices), "ES_VERSIONS").summary
    assert said.endswith("version 9 does not start: half, .apm-agent-configuration")
    before = check_of(of_version("7.17.0", Index(name="a", created_by="6.8.0", sealed=True)), "ES_VERSIONS")
    assert before.summary.endswith("version 8 does not start: a"), "only from 9 on"


def test_a_field_that_a_new_version_reads_in_another_way() -> None:
    """The first data node with OpenSearch 3.3.0 could take no copy of a data stream; the next release mended it.

    https://github.com/opensearch-project/OpenSearch/issues/19660
    """
    skipped = "from docValuesSkipIndexType=NONE to inconsistent docValuesSkipIndexType=RANGE"
    failure = f'failure IllegalArgumentException[cannot change field "@timestamp" {skipped}]'
    assert "Upgrade no other node to it: go on with the next patch release" in hint(given_up(failure))


# Masters


@pytest.mark.parametrize(
    "waits_for",
    [
        "an election requires a node with id [STALE_STATE_CONFIG], have discovered [{m1}] which is not a quorum",
        "an election requires nodes [...] but this node was not master-eligible the last time it joined the cluster",
    ],
)
def test_data_nodes_that_were_made_masters_elect_nobody(waits_for: str) -> None:
    """https://github.com/elastic/elasticsearch/issues/53734"""
    found = cluster(stability=MasterStability(status="red", waits_for=waits_for))
    lost = replace(found, master="", servers=tuple(replace(s, master="") for s in found.servers or ()))
    assert "give the role `master` back to the nodes that had it" in hint(lost, "ES_MASTER")


# Copies and tiers


def test_a_copy_that_could_have_a_node_if_others_moved() -> None:
    """Nothing moves while copies have no node, and this one has none until others have moved.

    https://github.com/elastic/elasticsearch/issues/108594
    """
    shards = without_node("items", ["node1", "node2", None], {"reason": "REPLICA_ADDED"})
    limit = {"index.routing.allocation.total_shards_per_node": "2"}
    state = cluster(
        shards=shards,
        indices=[Index(name="items", replicas=2, allocation=limit)],
        explanations=explained(shards[2], {}, can="yes", why="Elasticsearch can allocate the shard."),
    )
    assert "allow_rebalance: always" in hint(state)
    free = replace(state, indices=(Index(name="items", replicas=2),))
    assert hint(free).endswith("`bdops es reroute retry-failed`")


def test_an_index_with_two_copies_cannot_move_to_a_tier_of_one_node() -> None:
    """https://github.com/elastic/elasticsearch/issues/69347"""
    began = str(int((NOW - timedelta(days=3)).timestamp() * 1000))
    at = {"action": "migrate", "step": "check-migration", "action_time": began}
    policy = lifecycle({"index_lifecycle": {"operation_mode": "RUNNING"}, "indices": {"beats": {"ilm": at}}}, NOW)
    hot, cold = ("data_hot", "data_content", "master"), ("data_cold", "master")
    state = cluster(
        shards=copies("beats", 0, ["node3", "node2"]),
        roles={"node1": hot, "node2": hot, "node3": cold},
        indices=[Index(name="beats", tiers=("data_cold", "data_warm", "data_hot"))],
        lifecycle=policy,
    )
    assert hint(state, "ES_LIFECYCLE").startswith(
        "add nodes of data_cold, or lower `index.number_of_replicas` of beats"
    )
    assert "Leave `_tier_preference` as it is" in hint(state, "ES_ALLOCATION_CONFLICT")
    assert_live_run_tells_as_much(state)


def test_a_deletion_of_a_hundred_thousand_snapshots_is_not_begun_anew() -> None:
    """It does not end for days, cannot be cancelled, and each new master begins it again.

    https://github.com/elastic/elasticsearch/issues/156766
    """
    every = tuple(f"hourly-{i}" for i in range(107_175))
    deletion = SnapshotDeletion(repository="s3", snapshots=every, started_at=NOW - timedelta(days=3))
    said = hint(cluster(repositories=(), snapshot_deletions=(deletion,)), "ES_SNAPSHOT_RUNNING")
    assert "let it run" in said
    assert "`bdops es repository register` another one" in said


# Writes


def local(version: str, **statistics: Any) -> dict[str, Any]:
    """What a node answers about itself; as the servers do, it refuses all when it is asked for a part that it lacks."""
    of_node = {"name": "node1", "version": version, "jvm": {"start_time_in_millis": 1}}
    heap = {"heap_used_in_bytes": 1, "heap_max_in_bytes": 1000 * MB}
    part = "indexing_pressure," if statistics else ""
    path = f"/_nodes/_local/stats/jvm,breaker,thread_pool,process,os,{part}indices/search"
    return {
        "/_cluster/state/master_node,nodes": {"master_node": "a", "nodes": {"a": {"name": "node1"}}},
        "/_nodes/_local/jvm,thread_pool,os": {"nodes": {"a": of_node}},
        path: {"nodes": {"a": {"jvm": {"mem": heap}, **statistics}}},
    }


@pytest.mark.parametrize(
    ("version", "used_mb", "severity"),
    [("7.17.0", 105, Severity.WARNING), ("2.19.0", 105, Severity.WARNING), ("8.1.0", 20, Severity.OK)],
)
def test_bulk_requests_that_are_refused_though_no_queue_is_full(version: str, used_mb: int, severity: Severity) -> None:
    """A heap of 1 GB, and bulk requests of 23 MB: five of them are more than the tenth that writes may have.

    https://github.com/Smile-SA/elasticsuite/issues/2174
    """
    memory = {
        "current": {"combined_coordinating_and_primary_in_bytes": used_mb * MB},
        "total": {"coordinating_rejections": 812, "primary_rejections": 0},
        "limit_in_bytes": 107_374_182,
    }
    queues = {"write": {"queue": 0, "rejected": 0}}
    answers = local(version, indexing_pressure={"memory": memory}, thread_pool=queues)
    with serving(by_path(answers)) as port:
        state = read_state(deployment(instance(port)), timeout_s=5, readings=frozenset({"servers"}))
    found = check_of(state, "ES_QUEUES")
    assert found.severity is severity
    if severity is Severity.WARNING:
        assert "812 refused since its start" in found.objects[0].detail
        assert (found.hint or "").startswith("send smaller bulk requests")


def test_a_version_without_that_limit_is_not_asked_for_it() -> None:
    with serving(by_path(local("6.8.23"))) as port:
        state = read_state(deployment(instance(port)), timeout_s=5, readings=frozenset({"servers"}))
    assert [(s.error, dict(s.breakers)) for s in state.servers or ()] == [(None, {})]


# Two clusters


def following(metadata: dict[str, Any], version: str = "8.18.0") -> EsState:
    found = parse.cluster_state({"cluster_uuid": "u", "nodes": {}, "metadata": metadata})
    return replace(of_version(version), followers=found.followers)


def test_a_copy_of_another_cluster_that_stands_still_is_told() -> None:
    """The copy for disasters had the data of last month: its replication had paused itself.

    https://github.com/opensearch-project/cross-cluster-replication/issues/1466
    """
    details = {"orders": {followers.STATE: "PAUSED"}, "logs": {followers.STATE: "RUNNING"}}
    state = following({"replication_metadata": {"replication_details": details}}, "2.19.0")
    found = check_of(state, "ES_FOLLOWERS")
    assert (found.severity, [f.object for f in found.objects]) == (Severity.WARNING, ["orders"])
    assert "_plugins/_replication/INDEX/_resume" in (found.hint or "")


def test_a_follower_of_elasticsearch_without_a_task_is_paused_and_one_with_a_fatal_exception_has_failed() -> None:
    """https://github.com/elastic/elasticsearch/pull/92638"""
    leader = {"ccr": {"leader_index_name": "a", "remote_cluster_name": "main"}}
    task = {"xpack/ccr/shard_follow_task": {"params": {"follow_shard_index": "b"}}}
    others = {"geoip-downloader": {"params": {}}}
    metadata = {"indices": {"a": leader, "b": leader, "own": {}}, "persistent_tasks": {"tasks": [{"task": task}]}}
    state = following(metadata)
    assert [(f.index, f.stopped) for f in state.followers or ()] == [("a", "paused"), ("b", None)]
    metadata["persistent_tasks"]["tasks"].append({"task": others})
    why = {"fatal_exception": {"reason": "Unable to open any connections to remote cluster [main]"}}
    stats = {"follow_stats": {"indices": [{"index": "b", "shards": [{}, why]}]}}
    failed = replace(state, followers=followers.with_failures(following(metadata).followers or (), stats))
    found = check_of(failed, "ES_FOLLOWERS")
    assert "b is failed: Unable to open any connections" in found.summary
    assert "_ccr/resume_follow" in (found.hint or "")
    assert "ES_FOLLOWERS" not in checks_of(following({"indices": {"own": {}}})), "it does not apply"


def test_a_managed_service_is_not_asked_for_a_password() -> None:
    """https://github.com/mobz/elasticsearch-head/issues/273"""
    refusal: Callable[[socket.socket], None] = http(
        """{"Message":"Your request: '/_cluster/state' is not allowed."}""", "401 Unauthorized"
    )
    with serving(refusal) as port:
        state = read_state(deployment(instance(port)), timeout_s=2, readings=frozenset({"servers"}))
    (server,) = state.servers or ()
    assert "a managed service refuses the question: Your request" in (server.error or "")
