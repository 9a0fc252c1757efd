"""Nodes that run outside the cluster, and copies that failed, as operators of Elasticsearch and OpenSearch told them.

What a report leaves out is healthy.
"""

from __future__ import annotations

import time
from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.es.collect.collector import with_logs
from bdops.components.es.state import NOT_INITIALIZED, Decision, Disk, EsState, Explanation, Index, Repository
from bdops.logs.matcher import ServerLog
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.field.test_reports_es_slow import advice
from tests.support.answers import check_of
from tests.support.es.states import GONE, UP, cluster
from tests.unit.components.es.test_es_client import deployment, instance

OTHER_NAME = "java.lang.IllegalStateException: handshake failed, mismatched cluster name [Cluster [<nil>]] - {a}"
NO_ADDRESS = [
    f"[2026-11-23T11:58:0{n},210][WARN ][o.e.d.z.UnicastZenPing] [node3] failed to resolve host [discovery]"
    for n in range(3)
]
FULL = (Disk(path="/data", total_bytes=100 * 2**30, available_bytes=8 * 2**30),)


def outside(*lines: str, state: EsState | None = None, **own: Any) -> EsState:
    """node3 runs, is no member, and has this log."""
    state = state or cluster()
    *others, last = state.servers or ()
    return replace(
        state,
        servers=(*others, replace(last, **{"master": "", **own})),
        members=tuple(m for m in state.members or () if m.name != last.name),
        logs=(ServerLog(name=last.instance, lines=lines),),
    )


def failed(details: str, holders: list[str | None], rules: dict[str, list[str]]) -> EsState:
    shards = without_node("a", holders, {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": details})
    no = tuple(Decision(node=n, decider=r, decision="NO", explanation="") for n, its in rules.items() for r in its)
    why = Explanation(index="a", shard=0, primary=len(holders) == 1, can_allocate="no", summary="", decisions=no)
    return cluster(shards=shards, explanations=(why,))


def test_each_new_history_index_of_one_node_has_a_replica() -> None:
    """https://github.com/wazuh/wazuh/issues/25219"""
    shards = without_node(".opendistro-ism-managed-index-history-1", ["node1", None], {"reason": "INDEX_CREATED"})
    why = explained(shards[1], {"node1": ("same_shard", "it has a copy")})
    assert "history.number_of_replicas" in hint(cluster(["node1"], shards, explanations=why))


def test_a_node_cannot_read_what_a_much_older_version_wrote() -> None:
    """https://github.com/elastic/elasticsearch/issues/25505"""
    said = advice("[ERROR][o.e.g.GatewayMetaState] [node1] failed to read local state, exiting...")
    assert said.index("one major version at a time") < said.index("move its `path.data`")


@pytest.mark.parametrize("code", ["ES_NODES", "ES_SERVER_LOG"])
def test_a_node_has_another_cluster_name(code: str) -> None:
    """https://github.com/bitnami/charts/issues/984"""
    assert "`cluster.name`" in hint(outside(OTHER_NAME), code)


def test_the_masters_do_not_find_the_address_of_their_service() -> None:
    """https://github.com/pires/kubernetes-elasticsearch-cluster/issues/106"""
    state = outside(*NO_ADDRESS)
    state = replace(state, master=None, members=None, servers=tuple(replace(s, master="") for s in state.servers or ()))
    assert "getent hosts" in hint(state, "ES_SERVER_LOG")


def test_a_file_of_the_only_copy_is_gone() -> None:
    """https://github.com/elastic/elasticsearch/issues/40356"""
    assert "from a snapshot" in hint(failed("NoSuchFileException[/d/0/index/_o7.si]", [None], {"node1": ["max_retry"]}))


@pytest.mark.parametrize("zone_is_free", [True, False])
def test_a_replica_gave_up_on_a_disk_that_has_room_again(zone_is_free: bool) -> None:
    """https://github.com/elastic/elasticsearch/issues/22968"""
    barred = ["max_retry", "awareness"]
    rules = {"node1": ["max_retry", "same_shard"], "node2": barred, "node3": ["max_retry"] if zone_is_free else barred}
    said = hint(failed("IOException[No space left on device]", ["node1", None], rules))
    assert "was full at that time" in said
    assert "retry-failed" in said
    assert ("add nodes" in said) is not zone_is_free


def test_a_new_certificate_is_not_known_as_a_nodes() -> None:
    """https://github.com/opensearch-project/security/issues/4401"""
    line = "Caused by: org.opensearch.OpenSearchException: Transport client authentication no longer supported."
    state = outside(line, master=None, error=NOT_INITIALIZED, error_kind="unreachable")
    assert "nodes_dn" in hint(state, "ES_NODES")
    assert check_of(state, "ES_SERVER_LOG").summary == "1 server out of the cluster for a reason that the log tells"


def test_a_rotated_index_takes_no_writes_on_purpose() -> None:
    """https://github.com/Graylog2/graylog2-server/issues/2043"""
    state = cluster(indices=[Index(name="graylog_1", blocks=("index.blocks.write",)), Index(name="graylog_2")])
    assert check_of(state, "ES_READ_ONLY_BLOCK").severity is Severity.OK


def test_the_bucket_refuses_all_access() -> None:
    """https://github.com/elastic/elasticsearch/issues/21289"""
    state = cluster(repositories=(Repository(name="s3", type="s3", error="403; Error Code: AllAccessDisabled"),))
    assert "AllAccessDisabled" in check_of(state, "ES_BACKUP_FAILED").summary


def test_copies_are_out_of_tries() -> None:
    """https://github.com/elastic/elasticsearch/issues/25291"""
    assert "retry-failed" in hint(failed("failed recovery", ["node1", None], {"node2": ["max_retry"]}))


@pytest.mark.parametrize(
    "state",
    [
        outside(OTHER_NAME, "master node changed {previous [], current [{node1}]}"),
        outside(OTHER_NAME, "version[8.15.3], pid[812]"),
        outside("java.io.StreamCorruptedException: invalid internal transport message format, got (47,45,54,20)"),
        outside("java.lang.OutOfMemoryError: Java heap space"),
        outside(*NO_ADDRESS, state=cluster({"node1": UP, "node2": GONE, "node3": UP})),
        outside(*NO_ADDRESS, started_at=cluster().taken_at),
    ],
    ids=["joined since", "started since", "a scan", "it has not ended", "a master is down", "just started"],
)
def test_what_is_no_reason_to_be_outside(state: EsState) -> None:
    assert check_of(state, "ES_SERVER_LOG").severity is Severity.OK


def test_the_log_of_a_node_outside_is_asked_for() -> None:
    where = deployment(*(instance(9200, f"node{n}") for n in (1, 2, 3)))
    found = with_logs(where, replace(outside(), logs=None), time.monotonic() + 5)
    assert [log.name for log in found.logs or ()] == ["prod/es/node3"]


def test_no_shard_moves_off_a_node_outside() -> None:
    found = check_of(outside(disks=FULL), "ES_DISK")
    assert "no shard moves away" in found.objects[0].detail
    assert "by themselves" not in (found.hint or "")
    assert "enlarge the disk" in (found.hint or "")


def test_no_shard_moves_to_a_node_outside() -> None:
    state = outside(state=cluster(["node1", "node3"]))
    first, last = state.servers or ()
    assert "no other node" in hint(replace(state, servers=(replace(first, disks=FULL), last)), "ES_DISK")
