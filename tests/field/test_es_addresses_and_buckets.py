"""Starts, joins and backups that fail, as operators told of them in public. What a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import Decision, Disk, EsState, Explanation, Repository, Unassigned
from bdops.logs.matcher import explain
from tests.field.test_es_elections_and_damage import hint, may_stop, with_logs
from tests.support.es.states import GONE, UP, cluster, copies


def advice(text: str) -> str:
    return " ".join(trouble.advice for trouble, _, _ in explain(text.splitlines(), LOG_RULES))


def outside(log: str) -> EsState:
    """node3 answers, and is no member."""
    state = cluster()
    members = tuple(m for m in state.members or () if m.name != "node3")
    servers = tuple(replace(s, master="") if s.name == "node3" else s for s in state.servers or ())
    return with_logs(replace(state, members=members, servers=servers), node3=log)


def test_a_node_names_an_address_of_another_network() -> None:
    """Under Swarm the name of a host leads to it, and the address that it publishes does not.

    https://github.com/opensearch-project/opensearch-devops/issues/113
    """
    log = (
        "[WARN ][o.o.c.c.ClusterFormationFailureHelper] [node3] cluster-manager not discovered or elected yet, an "
        "election requires a node with id [b], have discovered [{node3}{a}{10.0.0.212:9300}, {node1}{b}"
        "{10.0.24.6:9300}] which is a quorum; discovery will continue using [10.0.24.2:9300] from hosts providers"
    )
    assert "`network.publish_host`" in hint(outside(log), "ES_NODES")


def test_a_node_leaves_with_a_full_disk() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/1040"""
    log = "[ERROR][o.e.m.f.FsHealthService] health check of [/d] failed\njava.io.IOException: No space left on device"
    assert "enlarge the disk" in hint(outside(log), "ES_SERVER_LOG")


def test_a_certificate_is_not_taken_for_a_node() -> None:
    """https://github.com/opensearch-project/security/issues/296"""
    log = "[ERROR][c.a.o.s.t.Handler] ElasticsearchException[Illegal parameter in http or transport request found."
    assert "nodes_dn" in hint(outside(log), "ES_SERVER_LOG")


@pytest.mark.parametrize(
    ("log", "helps"),
    [
        # https://github.com/elastic/cloud-on-k8s/issues/643
        (
            "Likely root cause: java.nio.file.FileAlreadyExistsException: /etc/es/elasticsearch.keystore.tmp",
            "`.tmp` file away",
        ),
        # https://github.com/elastic/elasticsearch/issues/118583
        ("# A fatal error has been detected by the Java Runtime Environment:\n#  SIGILL (0x4) at pc=0xf", "UseSVE=0"),
        # https://github.com/deviantony/docker-elk/issues/400
        (
            (
                "uncaught exception in thread [main]\n"
                "ElasticsearchException[failed to bind service]; nested: AccessDeniedException[/data/nodes];"
            ),
            "chown",
        ),
    ],
)
def test_a_node_does_not_start(log: str, helps: str) -> None:
    state = with_logs(cluster({"node1": UP, "node2": UP, "node3": GONE}), node3=log)
    assert helps in hint(state, "ES_SERVER_LOG")


def unassigned(nodes: list[str | None], why: Unassigned, decider: str) -> EsState:
    shards = [s if s.node else replace(s, unassigned=why) for s in copies("a", 0, nodes)]
    decisions = tuple(Decision(node=f"node{n}", decider=decider, explanation="no") for n in (1, 2, 3))
    told = Explanation(index="a", shard=0, primary=not nodes[0], can_allocate="no", summary="no", decisions=decisions)
    return cluster(shards=shards, explanations=(told,))


def test_a_snapshot_has_a_damaged_file() -> None:
    """https://github.com/elastic/elasticsearch/issues/12012"""
    details = "IndexShardRestoreFailedException[restore failed]; nested: CorruptIndexException[codec mismatch]"
    why = Unassigned(reason="ALLOCATION_FAILED", failed_attempts=5, details=details)
    assert "an older one" in hint(unassigned([None], why, "restore_in_progress"), "ES_UNASSIGNED_SHARDS")


def test_a_cluster_that_is_yellow_for_good_may_be_restarted(tmp_path: Path) -> None:
    """https://github.com/opensearch-project/opensearch-k8s-operator/pull/1569"""
    state = unassigned(["node1", "node2", "node3", None], Unassigned(reason="INDEX_CREATED"), "same_shard")
    assert "nothing speaks against it" in may_stop(state, "node1", tmp_path)


def test_amazon_blocks_writes_on_full_disks() -> None:
    """https://github.com/cisagov/crossfeed/pull/755"""
    assert "make room" in advice("reason: 'index [a] blocked by: [FORBIDDEN/8/index write (api)];'")
    state, full = cluster(), (Disk(path="/d", total_bytes=10**10, available_bytes=2 * 10**8),)
    servers = tuple(replace(s, disks=full) for s in state.servers or ())
    assert "larger disks" in hint(replace(state, servers=servers), "ES_DISK")


@pytest.mark.parametrize(
    ("told", "helps"),
    [
        # https://github.com/opensearch-project/OpenSearch/issues/9265
        (
            "The authorization header is malformed; the region 'eu-central-1' is wrong; expecting 'us-east-1'",
            "endpoint",
        ),
        ("Please re-send this request to the specified temporary endpoint.", "endpoint"),
        ("The bucket is in this region: eu-west-1.", "endpoint"),
        ("The AWS Access Key Id you provided does not exist in our records.", "credentials"),
        ("The request signature we calculated does not match the signature you provided.", "credentials"),
        ("The provided token has expired.", "reload_secure_settings"),
        ("The difference between the request time and the current time is too large.", "clock"),
    ],
)
def test_a_bucket_refuses_in_words_without_a_code(told: str, helps: str) -> None:
    """The second SDK of Amazon leaves the code of the error out of its message."""
    error = f"{told} (Service: S3, Status Code: 400, Request ID: X)"
    state = cluster(repositories=(Repository(name="r", type="s3", error=error),))
    assert helps in hint(state, "ES_BACKUP_FAILED")
    assert any(helps in t.means + t.advice for t, _, _ in explain([f'"reason": "{error}"'], LOG_RULES))
