"""The next step on clusters of Elasticsearch and OpenSearch, as operators described them.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import ClusterSettings, Disk, EsState, Index, Repository, SnapshotPolicy
from bdops.logs.matcher import ServerLog, find_exit_cause
from tests.field.test_reports_es_shards import HELD, explained, hint, without_node
from tests.field.test_reports_es_slow import advice
from tests.support.answers import check_of
from tests.support.es.states import GONE, UP, WATERMARKS, cluster, copies, instance

NEW = {"reason": "INDEX_CREATED"}
CLASH = (
    "java.lang.IllegalArgumentException: index template [ss4o_metrics_template] has index patterns [ss4o_metrics-*-*] "
    "matching patterns from existing templates [ss4o_metric_template] that have the same priority [1], multiple index "
    "templates may not match during index creation, please use a different priority"
)


def filled(state: EsState, *percents: int) -> EsState:
    disks = ((Disk(path="/data", total_bytes=100, available_bytes=100 - p),) for p in percents)
    return replace(state, servers=tuple(replace(s, disks=d) for s, d in zip(state.servers or (), disks, strict=True)))


def ended(*lines: str) -> EsState:
    return cluster({"node1": UP, "node2": UP, "node3": GONE}, logs=(ServerLog(name=instance("node3"), lines=lines),))


def test_masters_that_came_back_with_empty_disks() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/4442"""
    state = cluster(["m1", "m2", "m3", "d1"], roles={"d1": ["data"]}, members=None, cluster_uuid=None)
    servers = (replace(s, master="", cluster_uuid="u1" if s.name == "d1" else None) for s in state.servers or ())
    said = hint(replace(state, master=None, servers=tuple(servers)), "ES_MASTER")
    assert "start them with the old ones" in said
    assert "restore a snapshot" in said


def test_a_copy_for_each_node_and_two_nodes_on_a_host() -> None:
    """https://github.com/elastic/elasticsearch/issues/54151"""
    shards = without_node(".enrich-1", ["node1", None], NEW)
    host = "a copy is already allocated to host address [h], and [cluster.routing.allocation.same_shard.host]"
    state = cluster(
        ["node1", "node2"],
        shards,
        indices=[Index(name=".enrich-1", auto_expand="0-all")],
        settings=ClusterSettings(defaults={**WATERMARKS, "cluster.routing.allocation.same_shard.host": "true"}),
        explanations=explained(shards[1], {"node1": ("same_shard", HELD), "node2": ("same_shard", host)}),
    )
    members = tuple(replace(m, host="h", address=f"h:930{n}") for n, m in enumerate(state.members or ()))
    assert "auto_expand_replicas" in hint(replace(state, members=members))


@pytest.mark.parametrize("index", [".opendistro-ism-managed-index-history-2025.03.12-000226", "logs-1"])
def test_no_template_sets_the_replicas_of_the_history_of_policies(index: str) -> None:
    """https://github.com/wazuh/wazuh/issues/28605"""
    said = hint(cluster(["node1"], without_node(index, ["node1", None], NEW)))
    assert ("plugins.index_state_management.history.number_of_replicas" in said) is (index != "logs-1")
    assert ("in the template" in said) is (index == "logs-1")


def test_a_copy_for_each_node_in_uneven_racks() -> None:
    """https://github.com/elastic/elasticsearch/issues/12431"""
    nodes = [f"node{n}" for n in range(6)]
    shards = without_node("lookup", [*nodes[:5], None], NEW)
    rules = dict.fromkeys(nodes, ("same_shard", HELD)) | {"node5": ("awareness", "too many copies with [rack_id]")}
    assert "fewest by the awareness" in hint(cluster(nodes, shards, explanations=explained(shards[5], rules)))


def test_a_new_index_on_full_disks_has_lost_nothing() -> None:
    """https://github.com/Graylog2/graylog2-server/issues/2418"""
    shards = without_node("graylog_9", [None], NEW)
    why = explained(shards[0], {"node1": ("disk_threshold", "the node is above the high watermark")})
    result = check_of(filled(cluster(["node1"], shards, explanations=why), 92), "ES_UNASSIGNED_SHARDS")
    assert "no data is lost" in str(result)
    assert "make room" in (result.hint or "")


def test_a_node_that_was_rolled_back() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/2405"""
    state = ended("java.lang.IllegalStateException: cannot downgrade a node from version [1.2.4] to version [1.2.3]")
    assert "Install the version that it ran last" in hint(state, "ES_NODES")


@pytest.mark.parametrize("logger", ["o.o.b.Bootstrap          ", "o.e.b.Bootstrap"])
def test_a_template_of_a_plugin_ends_each_start(logger: str) -> None:
    """https://github.com/opensearch-project/observability/issues/1771"""
    lines = (f"[2023-10-09T14:54:01,342][ERROR][{logger}] [localhost] Exception", CLASH)
    assert "DELETE _index_template" in hint(ended(*lines), "ES_NODES")
    assert "DELETE _index_template" in advice(*lines)


def test_a_template_that_a_client_sends_ends_no_server() -> None:
    assert find_exit_cause([CLASH], LOG_RULES) is None


def test_s3_refuses_the_nodes() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/7208"""
    error = "amazon_s3_exception: Access Denied (Service: Amazon S3; Status Code: 403; Error Code: AccessDenied)"
    state = cluster(repositories=(Repository(name="b", type="s3", error=error),))
    assert "too few rights" in hint(state, "ES_BACKUP_FAILED")


@pytest.mark.parametrize(("source", "leaves"), [("node1", True), ("node2", False)])
def test_disks_fill_faster_than_shards_leave_them(source: str, leaves: bool) -> None:
    """https://github.com/elastic/elasticsearch/issues/73307"""
    shards = copies("logs", 0, [source], state="RELOCATING", relocating_to="node3")
    said = hint(filled(cluster(shards=shards), 88, 55, 55), "ES_DISK")
    assert ("cluster_concurrent_rebalance" in said.partition("delete whole")[0]) is leaves


def test_a_full_disk_stops_new_indices() -> None:
    """https://github.com/wazuh/wazuh/issues/17758"""
    settings = ClusterSettings(defaults=WATERMARKS, persistent={"cluster.blocks.create_index": "true"})
    state = filled(cluster(["node1"], settings=settings, cluster_blocks=()), 92)
    assert "make room" in hint(state, "ES_READ_ONLY_BLOCK")


@pytest.mark.parametrize(
    ("there", "asked", "name"),
    [
        ((), (), "NAME"),
        ((Repository(name="theirs", read_only=True),), (), "NAME"),
        ((Repository(name="other"),), ("daily",), "daily"),
    ],
)
def test_a_repository_comes_before_a_snapshot(there: tuple[Repository, ...], asked: tuple[str, ...], name: str) -> None:
    policy = SnapshotPolicy(repositories=asked)
    state = cluster(shards=copies("logs", 0, ["node1"]), repositories=there, snapshot_policy=policy)
    assert f"bdops es repository register {name} " in hint(state, "ES_BACKUP_AGE")
