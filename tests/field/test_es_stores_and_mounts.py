"""Stores of snapshots, mounts and addresses that mislead, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import (
    Decision,
    EsState,
    Explanation,
    Index,
    Lifecycle,
    Repository,
    SnapshotSchedule,
    Unassigned,
)
from bdops.logs.matcher import explain
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies

NOT_WRITTEN = "[2026-11-24T23:35:46,451][WARN ][o.o.s.SnapshotShardsService] [node1] failed to snapshot shard"
NOT_STARTED = "[2026-11-24T23:54:48,901][WARN ][o.e.b.Handler] [node3] uncaught exception in thread [main]"


def told(*lines: str) -> str:
    """The gravest of what these lines of a log mean, with its advice."""
    return next((f"{t.means}: {t.advice}" for t, _, _ in explain(lines, LOG_RULES)), "")


def unread(error: str) -> str:
    state = cluster(repositories=(Repository(name="backup", error=error),))
    return check_of(state, "ES_BACKUP_FAILED").hint or ""


def without_a_node(index: Index, nodes: list[str | None], why: Unassigned, rule: Decision) -> EsState:
    shards = [s if s.node else replace(s, unassigned=why) for s in copies(index.name, 0, nodes)]
    lost = Explanation(
        index=index.name, shard=0, primary=not nodes[0], can_allocate="no", summary="no node", decisions=(rule,)
    )
    return cluster([f"node{n}" for n in range(1, 10)], shards, indices=[index], explanations=(lost,))


def aware(index: Index, nodes: list[str | None], zones: str) -> str:
    rule = Decision(node="node4", decider="awareness", explanation="not on this node")
    state = without_a_node(index, nodes, Unassigned(reason="INDEX_CREATED"), rule)
    assert state.settings is not None
    assert state.members is not None
    members = tuple(replace(m, attributes={"zone": z}) for m, z in zip(state.members, zones, strict=False))
    settings = replace(state.settings, persistent={"cluster.routing.allocation.awareness.attributes": "zone"})
    state = replace(state, members=members or state.members, settings=settings)
    return check_of(state, "ES_UNASSIGNED_SHARDS").hint or ""


def test_a_folder_in_the_name_of_the_bucket() -> None:
    """https://github.com/elastic/elasticsearch-cloud-aws/issues/162"""
    error = "Failed to parse XML document with handler class XmlResponsesSaxParser$ListBucketHandler"
    assert "`base_path`" in unread(error)
    assert "`base_path`" in told(NOT_WRITTEN, f"com.amazonaws.AmazonClientException: {error}")


def test_a_store_that_cannot_encrypt() -> None:
    """https://github.com/opensearch-project/documentation-website/issues/12906"""
    error = "S3Exception: Server side encryption specified but KMS is not configured (Status Code: 501)"
    state = cluster(lifecycle=Lifecycle(schedules=(SnapshotSchedule(name="hourly", error=error, failures=1),)))
    assert "bucket_default" in (check_of(state, "ES_LIFECYCLE").hint or "")
    assert "bucket_default" in told(NOT_WRITTEN, f"Caused by: {error}")


def test_a_bucket_whose_policy_forbids_is_not_mended_by_more_rights() -> None:
    assert "policy forbids" in unread("AccessDenied: s3:PutObject with an explicit deny in a resource-based policy")


def test_fips_mode_wants_a_truststore() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/20405"""
    assert "truststore.path" in unread("FIPS mode is active but no custom truststore is configured")


@pytest.mark.parametrize(
    ("cause", "step"),
    [
        ("Mount point not found", "/proc/mounts"),
        ("No locks available", "cannot lock files"),
        ("Read-only file system", "dmesg"),
        ("No space left on device", "df -h"),
    ],
)
def test_a_lock_that_fails_for_its_filesystem_is_not_blamed_on_another_process(cause: str, step: str) -> None:
    """https://github.com/elastic/elasticsearch/issues/23710"""
    said = told(
        NOT_STARTED,
        "Caused by: java.io.IOException: failed to obtain lock on /var/lib/elasticsearch/nodes/49",
        f"Caused by: java.io.IOException: {cause}",
    )
    assert step in said
    assert "another process" not in said


@pytest.mark.parametrize(
    "thrown",
    [
        "java.lang.NullPointerException",
        "ElasticsearchException[setting [xpack.watcher.encryption_key] must be set in keystore]",
    ],
)
def test_a_key_that_the_keystore_lacks(thrown: str) -> None:
    """https://github.com/elastic/elasticsearch/issues/43619: up to 7.2 nothing names the key."""
    assert "elasticsearch-keystore list" in told(NOT_STARTED, f"org.elasticsearch.bootstrap.StartupException: {thrown}")


@pytest.mark.parametrize("expands", ["0-all", "1-20", "false"])
def test_replicas_that_follow_the_nodes_in_uneven_zones(expands: str) -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/2984"""
    index = Index(name=".opendistro_security", replicas=8, auto_expand=expands)
    said = aware(index, [*(f"node{n}" for n in (1, 2, 3, 6, 7, 8, 9)), None, None], "aaaaabbcc")
    assert ("`index.auto_expand_replicas`" in said) == (expands != "false")
    assert ("securityadmin.sh" in said) == (expands != "false")


def test_awareness_of_an_attribute_that_no_node_has() -> None:
    """https://github.com/elastic/elasticsearch/issues/16195"""
    assert "`node.attr.zone`" in aware(Index(name="example"), [None, None], "")


def test_the_address_of_the_master_leads_to_the_node_itself() -> None:
    """https://github.com/elastic/elasticsearch/issues/25259"""
    assert "`network.publish_host`" in told(
        "[2026-11-24T23:28:21,076][WARN ][o.e.d.z.ZenDiscovery] [b] failed to connect to master [{a}], retrying...",
        "org.elasticsearch.transport.ConnectTransportException: [a][172.17.0.2:9300] handshake failed. unexpected "
        "remote node {b}{172.17.0.2:9300}",
    )


def test_a_shared_filesystem_that_changes_the_times_of_locks() -> None:
    """https://github.com/rancher/catalog-dockerfiles/issues/56"""
    error = "AlreadyClosedException[Underlying file changed by an external force, (path=/data/0/index/write.lock)]"
    why = Unassigned(reason="ALLOCATION_FAILED", failed_attempts=5, details=error)
    rule = Decision(node="node1", decider="max_retry", explanation="too often")
    state = without_a_node(Index(name=".kibana", replicas=0), [None], why, rule)
    assert "GlusterFS" in (check_of(state, "ES_UNASSIGNED_SHARDS").hint or "")
    assert "GlusterFS" in told(f"WARN received shard failed: {error}")
    assert "GlusterFS" in told(NOT_STARTED, f"Caused by: {error}")


def test_an_old_java_that_crashes() -> None:
    """https://github.com/elastic/elasticsearch/issues/16780"""
    said = told("# A fatal error has been detected by the Java Runtime Environment:", "#  SIGSEGV (0xb) at pc=0x2b")
    assert "the Java that comes with the server" in said
