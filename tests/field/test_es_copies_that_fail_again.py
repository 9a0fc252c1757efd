"""Copies that fail each time, buckets that refuse and nodes that do not start, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.es.client.snapshot_errors import mended_by
from bdops.components.es.collect import parse
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import Decision, EsState, Explanation, Unassigned
from bdops.logs.matcher import explain
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies

CLOSED = (
    "RecoveryFailedException[[logs][0]: Recovery failed from {node1} into {node2}]; nested: RemoteTransportException["
    "[node1][internal:index/shard/recovery/start_recovery]]; nested: AlreadyClosedException[translog is already closed]"
)
UNVERIFIED = "RepositoryVerificationException[[r] path [r] is not accessible on master node]; nested: "


def hint(state: EsState, code: str) -> str:
    return check_of(state, code).hint or ""


def told(log: str) -> str:
    return "\n".join(f"{trouble.means}: {trouble.advice}" for trouble, _, _ in explain(log.splitlines(), LOG_RULES))


def without_replica(why: Unassigned, decision: Decision, nodes: tuple[str, ...]) -> str:
    primary, replica = copies("logs", 0, ["node1", None])
    said = Explanation(index="logs", shard=0, primary=False, can_allocate="no", summary="no", decisions=(decision,))
    state = cluster(nodes, [primary, replace(replica, unassigned=why)], explanations=(said,))
    return hint(state, "ES_UNASSIGNED_SHARDS")


def given_up(details: str) -> str:
    why = Unassigned(reason="ALLOCATION_FAILED", details=parse.root_cause(details), failed_attempts=5)
    no = Decision(node="node2", decider="max_retry", decision="NO", explanation="too many retries")
    return without_replica(why, no, ("node1", "node2"))


def being_built(**info: object) -> str:
    """The hint for a replica that is INITIALIZING, with this `unassigned_info` in the routing table."""
    routed = [
        {"primary": True, "state": "STARTED", "node": "node1"},
        {"primary": False, "state": "INITIALIZING", "node": "node2", "unassigned_info": info},
    ]
    return hint(cluster(shards=parse._shards({"logs": {"shards": {"0": routed}}}, {})), "ES_STATUS")


def test_a_replica_on_a_single_node() -> None:
    """https://github.com/wazuh/wazuh-dashboard-plugins/issues/2113"""
    no = Decision(node="node1", decider="same_shard", decision="NO", explanation="it has a copy")
    assert "number_of_replicas" in without_replica(Unassigned(reason="INDEX_CREATED"), no, ("node1",))


def test_a_deleted_index_that_a_node_brought_back() -> None:
    """https://github.com/Graylog2/graylog2-server/issues/2429"""
    lost = copies("old", 1, [None], unassigned=Unassigned(reason="DANGLING_INDEX_IMPORTED"))
    assert "brought old back" in hint(cluster(shards=copies("old", 0, ["node3"]) + lost), "ES_UNASSIGNED_SHARDS")


@pytest.mark.parametrize(
    ("details", "helps"),
    [
        # https://github.com/elastic/elasticsearch/issues/12661
        ("IllegalStateException[primary shard with sync id but number of docs differ: 12 vs 10]", "_flush?force"),
        ("IllegalArgumentException[Could not load hunspell dictionary]", "`config` folder"),
        (CLOSED, "node of the primary"),
        ("something new", "mend why logs failed"),
    ],
)
def test_what_is_known_of_a_log_helps_with_a_copy_that_was_given_up(details: str, helps: str) -> None:
    assert helps in given_up(details)


def test_a_primary_that_cannot_send_since_its_disk_was_full() -> None:
    """https://github.com/elastic/elasticsearch/issues/27465"""
    assert "node of the primary" in told(f"[WARN ] marking and sending shard failed due to [failed recovery]\n{CLOSED}")
    # The master of that report was not told of the failures.
    assert "`bdops es log`" in being_built(reason="REPLICA_ADDED")


@pytest.mark.parametrize(("details", "helps"), [(CLOSED, "node of the primary"), ("something new", "something new")])
def test_a_copy_that_is_built_again_after_a_failure_needs_more_than_time(details: str, helps: str) -> None:
    said = being_built(reason="ALLOCATION_FAILED", failed_attempts=2, details=details)
    assert helps in said
    assert not said.startswith("wait")


def test_a_copy_whose_node_left_has_not_failed() -> None:
    assert being_built(reason="NODE_LEFT", details="node_left [x]").startswith("wait")


def test_empty_files_of_translogs_use_up_the_limit_on_the_only_node() -> None:
    """https://github.com/elastic/elasticsearch/issues/49970"""
    state = cluster(["node1"], [s for n in range(200) for s in copies("logs", n, ["node1"])])
    servers = tuple(replace(s, open_files=65_500, most_files=65_535) for s in state.servers or ())
    said = hint(replace(state, servers=servers), "ES_OPEN_FILES")
    assert "/proc/PID/fd" in said
    assert "index.translog.retention" in said


@pytest.mark.parametrize(
    ("cause", "helps"),
    [
        # https://github.com/elastic/elasticsearch/issues/38699
        ("Content-MD5 HTTP header is required for Put Object requests with Object Lock parameters", "without Object"),
        ("Error Code: KMS.DisabledException", "kms:Decrypt"),
        ("Access Denied: not authorized to perform: kms:GenerateDataKey", "kms:Decrypt"),
        ("Error Code: RequestTimeTooSkewed", "chronyc"),
        ("Error Code: PermanentRedirect", "region"),
    ],
)
def test_why_a_bucket_refuses_comes_before_that_it_was_not_verified(cause: str, helps: str) -> None:
    failure = f"{UNVERIFIED}AmazonS3Exception[{cause}]"
    assert helps in told(failure)
    assert "same credentials" not in told(failure)
    assert helps in (mended_by(failure) or "")


@pytest.mark.parametrize(
    ("log", "helps"),
    [
        # https://github.com/wazuh/wazuh/issues/22812
        ("[error][logging] Error opening log file '/var/log/indexer/gc.log': No such file or directory", "Make it"),
        # https://github.com/elastic/helm-charts/issues/90
        (
            (
                'Exception in thread "main" java.nio.file.FileSystemException: /config/elasticsearch.keystore.tmp -> '
                "/config/elasticsearch.keystore: Device or resource busy"
            ),
            "Mount the whole",
        ),
        # https://github.com/elastic/ansible-elasticsearch/issues/802
        ('Exception in thread "main" java.nio.file.AccessDeniedException: /etc/es/elasticsearch.keystore', "chown"),
        # https://github.com/opensearch-project/helm-charts/issues/59
        (
            (
                "[WARN ] [connectToRemoteMasterNode[[fd74::1]:9300]] completed handshake with [{n2}{127.0.0.1:9300}] "
                "but followup connection failed"
            ),
            "network.publish_host",
        ),
    ],
)
def test_nodes_that_do_not_start_or_join(log: str, helps: str) -> None:
    assert helps in told(log)
