"""Refused writes and searches, and nodes that stay out, as operators of Elasticsearch and OpenSearch told them.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.es.state import Disk, Index, Lifecycle, Recovery, StuckIndex
from tests.field.test_es_stop import rules
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.field.test_reports_es_slow import advice
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies


def test_the_only_node_has_an_index_with_a_replica() -> None:
    """https://github.com/wazuh/wazuh-indexer/issues/1249"""
    shards = without_node("jobs", ["node1", None], {"reason": "INDEX_CREATED"})
    why = explained(shards[1], {"node1": ("same_shard", "a copy of this shard is already allocated to this node")})
    assert "lower `index.number_of_replicas`" in hint(cluster(["node1"], shards, explanations=why))


def test_green_and_read_only_after_a_full_disk() -> None:
    """https://github.com/Graylog2/graylog2-server/issues/5812"""
    state = cluster(indices=[Index(name="graylog_110", blocks=("index.blocks.read_only_allow_delete",))])
    assert check_of(state, "ES_READ_ONLY_BLOCK").severity is not Severity.OK
    assert "7.4 by hand" in advice("blocked by: [FORBIDDEN/12/index read-only / allow delete (api)];")


def test_all_nodes_run_and_the_state_is_not_recovered() -> None:
    """https://github.com/KongZ/charts/issues/40"""
    said = advice("ClusterBlockException: blocked by: [SERVICE_UNAVAILABLE/1/state not recovered / initialized];")
    assert "`bdops es check`" in said
    assert "`gateway.*`" in said


def test_a_rollover_left_no_record() -> None:
    """https://github.com/elastic/elasticsearch/issues/49413"""
    error = "no rollover info found for [a-000001] with alias [a], the index has not yet rolled over with that alias"
    stuck = StuckIndex(index="a-000001", action="rollover", step="update-rollover-lifecycle-date", error=error)
    state = cluster(lifecycle=Lifecycle(indices="RUNNING", stuck=(stuck,)))
    assert "indexing_complete: true" in hint(state, "ES_LIFECYCLE")


def test_late_writes_meet_an_index_that_was_rotated() -> None:
    """https://github.com/Graylog2/graylog2-server/issues/2211"""
    state = cluster(indices=[Index(name="graylog2_81", blocks=("index.blocks.write",)), Index(name="graylog2_82")])
    assert check_of(state, "ES_READ_ONLY_BLOCK").severity is Severity.OK
    assert "write to the newest one" in advice("ClusterBlockException[blocked by: [FORBIDDEN/8/index write (api)];]")


def test_nodes_cannot_read_what_the_master_wrote_to_azure() -> None:
    """https://github.com/elastic/elasticsearch/issues/30568"""
    line = (
        "RepositoryVerificationException[[b] a file written by master to the store [s] cannot be accessed on the node"
    )
    assert "the same credentials" in advice(line)


@pytest.mark.parametrize(("free", "full"), [(0, True), (2**30, False)])
def test_a_node_with_a_full_disk_runs_outside_the_cluster(free: int, full: bool) -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/1041"""
    state = cluster()
    *others, last = state.servers or ()
    out = replace(last, master="", disks=(Disk(path="/data", total_bytes=2**40, available_bytes=free),))
    state = replace(state, servers=(*others, out), members=(state.members or ())[:-1])
    assert ("the disk of node3 is full" in hint(state, "ES_NODES")) is full


def test_scrolls_are_refused_and_none_is_open() -> None:
    """https://github.com/elastic/elasticsearch/issues/56202"""
    said = advice("Trying to create too many scroll contexts. Must be less than or equal to: [5000000].")
    assert "find the program" in said
    assert "restart" in said


def test_a_state_file_is_empty_after_a_disk_failed() -> None:
    """https://github.com/elastic/elasticsearch/issues/23466"""
    line = "[2017-03-02T14:56:34,734][ERROR][o.e.g.GatewayMetaState   ] [n] failed to read local state, exiting..."
    assert "move its `path.data` away" in advice(line)


def test_replicas_never_get_past_the_first_stage() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/11951"""
    primary, replica = copies(".kibana_1", 0, ["node1", "node2"])
    stalled = Recovery(index=".kibana_1", shard=0, node="node2", stage="INIT", running_s=318, still_s=5)
    state = cluster(["node1", "node2"], [primary, replace(replica, state="INITIALIZING")], recoveries=(stalled,))
    assert "reroute cancel .kibana_1 0 --node node2" in hint(state, "ES_RECOVERY_STALLED")
    assert "ES_LAST_COPY" in rules(state, "node1")
