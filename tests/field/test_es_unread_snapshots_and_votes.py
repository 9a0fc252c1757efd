"""Snapshots that cannot be read, votes that are gone, and nodes that do not start, as operators told of them.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import Decision, EsState, Explanation, Repository, Snapshot, Unassigned
from bdops.logs.matcher import ServerLog, explain, relevant_log_lines
from tests.support.answers import check_of
from tests.support.es.states import GONE, UP, cluster, copies, instance

ITSELF = "{node1}{id-node1}{e1}{10.0.0.1}{10.0.0.1:9300}{dim}"


def hint(state: EsState, code: str) -> str:
    return check_of(state, code).hint or ""


def with_log(state: EsState, node: str, log: str) -> EsState:
    return replace(
        state, logs=(ServerLog(name=instance(node), lines=tuple(relevant_log_lines(log.splitlines(), LOG_RULES))),)
    )


def waiting(votes: str) -> str:
    return (
        "[WARN ][o.o.c.c.ClusterFormationFailureHelper] [node1] cluster-manager not discovered or elected yet, an "
        f"election requires {votes}, have discovered [{ITSELF}] which is not a quorum; discovery will continue using "
        f"[127.0.0.1:9300, [::1]:9300] from hosts providers and [{ITSELF}] from last-known cluster state"
    )


def no_master(nodes: dict[str, str], log: str) -> EsState:
    state = with_log(cluster(nodes), "node1", log)
    servers = tuple(s if s.error else replace(s, master="") for s in state.servers or ())
    return replace(state, servers=servers, master=None, members=None, health=None, coordination=None)


def test_the_last_node_waits_for_the_vote_of_one_that_was_taken_out() -> None:
    """https://github.com/canonical/opensearch-operator/issues/320"""
    state = no_master({"node1": UP}, waiting("a node with id [old]"))
    assert hint(state, "ES_MASTER").startswith("all masters of the inventory are found")
    assert "taken out" in hint(state, "ES_SERVER_LOG")


def test_a_master_that_runs_and_is_not_found_was_not_taken_out() -> None:
    state = no_master({"node1": UP, "node2": UP}, waiting("a node with id [id-node2]"))
    assert hint(state, "ES_MASTER").startswith("set `discovery.seed_hosts`")


def test_one_of_five_masters_is_back_after_a_reboot() -> None:
    """https://github.com/canonical/opensearch-operator/issues/325"""
    nodes = {"node1": UP} | {f"node{n}": GONE for n in range(2, 6)}
    state = no_master(nodes, waiting("at least 3 nodes with ids from [id-node1, b, c, d, e]"))
    assert hint(state, "ES_MASTER").startswith("start node2, node3, node4, node5 with the old data")


@pytest.mark.parametrize(
    ("thrown", "advice"),
    [
        # https://github.com/elastic/elasticsearch/issues/20354
        ("Caused by: java.io.IOException: No space left on device", "enlarge the disk"),
        # https://github.com/gwu-libraries/sfm-ui/issues/916
        ("java.lang.IllegalStateException: failed to obtain node locks, tried [[/data]]", "owner and mount"),
        # https://github.com/elastic/elasticsearch/issues/27423
        ("# A fatal error has been detected by the Java Runtime Environment:", "hs_err_pid"),
    ],
)
def test_a_node_is_down(thrown: str, advice: str) -> None:
    assert advice in hint(with_log(cluster({"node1": UP, "node2": UP, "node3": GONE}), "node3", thrown), "ES_NODES")


@pytest.mark.parametrize(
    ("rules", "advice"),
    [
        # https://github.com/wazuh/wazuh/issues/26399
        ({"node1": "same_shard"}, "lower `index.number_of_replicas`"),
        # https://github.com/elastic/cloud-on-k8s/issues/2314
        ({"node1": "same_shard", "node2": "node_version", "node3": "node_version"}, "go on with the upgrade"),
    ],
)
def test_no_node_may_take_a_replica(rules: dict[str, str], advice: str) -> None:
    primary, replica = copies("a", 0, ["node1", None])
    decisions = tuple(Decision(node=node, decider=rule, explanation="no") for node, rule in rules.items())
    told = Explanation(index="a", shard=0, primary=False, can_allocate="no", summary="no", decisions=decisions)
    shards = [primary, replace(replica, unassigned=Unassigned(reason="INDEX_CREATED"))]
    assert advice in hint(cluster(list(rules), shards, explanations=(told,)), "ES_UNASSIGNED_SHARDS")


def unread(cause: str) -> str:
    repository = Repository(name="r", type="s3", damaged=f"[r:s/id] Snapshot could not be read: {cause}")
    return hint(cluster(repositories=(repository,)), "ES_BACKUP_FAILED")


@pytest.mark.parametrize("cause", ["Read timed out", "SlowDown", "Access Denied", "Permission denied", "ExpiredToken"])
def test_a_snapshot_is_not_deleted_for_a_fault_of_the_way_to_it(cause: str) -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/21496"""
    assert unread(cause).startswith("the snapshot may be whole: do not delete it")
    assert "DELETE" not in unread(cause)


@pytest.mark.parametrize("cause", ["NoSuchFileException", "something new"])
def test_to_delete_a_snapshot_that_cannot_be_read_has_a_condition_and_a_loss(cause: str) -> None:
    assert unread(cause).index("Only if") < unread(cause).index("DELETE") < unread(cause).index("is lost")


@pytest.mark.parametrize(
    "thrown",
    [
        "java.lang.NullPointerException: null\n\tat o.e.r.RepositoryData.snapshotsToXContent(RepositoryData.java:357)",
        "ElasticsearchParseException: Detected a corrupted repository, index [a/x] references an unknown snapshot uuid",
    ],
)
def test_two_clusters_broke_the_list_of_a_repository(thrown: str) -> None:
    """https://github.com/elastic/elasticsearch/issues/29052"""
    log = f"[WARN ][o.e.s.SnapshotsService] [node1] [r:s/id] failed to finalize snapshot\n{thrown}"
    ((trouble, _, _),) = explain(log.splitlines(), LOG_RULES)
    assert "`readonly=true`" in trouble.advice
    assert "new repository" in trouble.advice


@pytest.mark.parametrize(
    ("reason", "advice"),
    [
        ("IllegalStateException[BufferedChecksumIndexInput cannot seek backwards (pos=-16 ", "is empty"),
        ("something new", "bdops es log"),
    ],
)
def test_shards_of_a_snapshot_fail_on_a_shared_folder(reason: str, advice: str) -> None:
    """https://github.com/elastic/elasticsearch/issues/20928"""
    snapshot = Snapshot(name="s", state="PARTIAL", started_at=cluster().taken_at, reason=reason)
    said = hint(cluster(repositories=(Repository(name="r", snapshots=(snapshot,)),)), "ES_BACKUP_FAILED")
    assert advice in said
    assert "new repository" in said
