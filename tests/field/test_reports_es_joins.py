"""Nodes that cannot join or start, and limits that are reached, as operators of Elasticsearch described them.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from importlib import import_module

import pytest

from bdops.components.es.state import Breaker, Repository
from bdops.logs.matcher import explain, find_exit_cause
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.field.test_reports_es_slow import GIB, advice
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies

HOST_FILES = "java.nio.file.FileSystemException: /data/0/_2vr.fdx: Too many open files in system"


def joins(cause: str) -> list[list[str]]:
    """A join that the master refused for this cause, as it is written before version 7, and since."""
    remote = "[m1][10.0.0.1:9300][internal:{}/join]"
    old = f"RemoteTransportException[{remote.format('discovery/zen')}]; nested: ConnectTransportException[{cause}]; "
    new = [
        "[INFO ][o.e.c.c.JoinHelper] [n3] failed to join {m1}{a}{b}{10.0.0.1:9300} with JoinRequest{sourceNode={n3}}",
        f"org.elasticsearch.transport.RemoteTransportException: {remote.format('cluster/coordination')}",
        f"Caused by: org.elasticsearch.transport.ConnectTransportException: {cause}",
        "\tat org.elasticsearch.transport.TcpTransport.onTimeout(TcpTransport.java:1)",
    ]
    return [[f"[INFO ][o.e.d.z.ZenDiscovery] [n3] failed to send join request to master [{{m1}}], reason [{old}]"], new]


def test_the_only_node_has_an_index_with_a_replica() -> None:
    """https://github.com/wazuh/wazuh-indexer/issues/1774"""
    shards = without_node("config", ["node1", None], {"reason": "INDEX_CREATED"})
    why = explained(shards[1], {"node1": ("same_shard", "a copy of this shard is already allocated to this node")})
    assert "lower `index.number_of_replicas`" in hint(cluster(["node1"], shards, explanations=why))


def test_three_masters_ask_for_three_votes() -> None:
    """https://status.bonsai.io/incidents/n270nfrj99zb"""
    line = "[WARN ][o.e.d.z.ZenDiscovery] [n1] not enough master nodes discovered during pinging (found [[{n1}, {n2}]]"
    assert "minimum_master_nodes" in advice(f"{line}, but needed [3]), pinging again")


@pytest.mark.parametrize("lines", joins("[n3][10.0.0.3:9302] connect_timeout[30s]"))
def test_the_master_cannot_connect_back(lines: list[str]) -> None:
    """https://github.com/elastic/elasticsearch/issues/25860"""
    assert "from the master to this node" in advice(*lines)


def test_a_master_that_is_not_reached_is_not_said_to_connect_back() -> None:
    thrown = "org.elasticsearch.transport.ConnectTransportException: [m1][10.0.0.1:9300] connect_timeout[30s]"
    assert "from the master" not in advice(joins("")[1][0], thrown)


@pytest.mark.parametrize("lines", joins("[n3][127.0.0.2:9300] handshake failed. unexpected remote node {m1}{a}"))
def test_a_node_names_an_address_that_leads_to_the_master_itself(lines: list[str]) -> None:
    """https://github.com/GoogleCloudPlatform/guest-configs/issues/29"""
    assert "/etc/hosts" in advice(*lines)


def test_a_data_folder_was_copied() -> None:
    """https://github.com/elastic/elasticsearch/issues/21405"""
    line = (
        "failed to send join request to master [{n1}], reason [IllegalArgumentException[can't add node {n2}{x}{a}, "
        "found existing node {n1}{x}{b} with the same id but is a different node instance]; ]"
    )
    assert "Not the original's" in advice(line)


def test_a_volume_was_moved_to_another_server() -> None:
    """https://github.com/infiniflow/ragflow/issues/7626"""
    line = (
        '{"log.level":"ERROR","message":"fatal exception while booting Elasticsearch","error.type":'
        '"java.lang.IllegalStateException","error.message":"failed to obtain node locks, tried [/data]"}'
    )
    assert "owner and mount" in advice(line)


def test_the_storage_of_a_repository_was_down_when_the_node_started() -> None:
    """https://github.com/elastic/elasticsearch/issues/25119"""
    error = "repository_missing_exception: [may2017] missing"
    state = cluster(repositories=(Repository(name="may2017", type="hdfs", error=error, complete=False),))
    assert "failed to create repository" in hint(state, "ES_BACKUP_FAILED")
    assert "failed to create repository" in advice(error)


def test_one_node_came_back_with_a_newer_version() -> None:
    """https://github.com/elastic/elasticsearch/issues/20578"""
    shards = without_node("ai", ["node1", None], {"reason": "INDEX_CREATED"})
    older = ("node_version", "target node version [2.1.1] is older than source node version [2.4.0]")
    why = explained(shards[1], {"node2": older, "node3": older})
    assert "go on with the upgrade" in hint(cluster(shards=shards, explanations=why))


def test_replicas_fail_as_the_host_has_no_more_files() -> None:
    """https://github.com/elastic/elasticsearch/issues/50006"""
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": f"failed shard on node [x]: {HOST_FILES}"}
    shards = without_node("a", ["node1", None], info)
    why = explained(shards[1], {"node2": ("max_retry", "shard has exceeded the maximum number of retries [5]")})
    assert "fs.file-max" in hint(cluster(shards=shards, explanations=why))


@pytest.mark.parametrize("system", ["es", "kafka", "hdfs", "zk"])
def test_the_hosts_limit_of_files_is_told_from_that_of_the_process(system: str) -> None:
    known = import_module(f"bdops.components.{system}.log_lines").MESSAGES
    for line, of_host in ((HOST_FILES, True), (HOST_FILES.removesuffix(" in system"), False)):
        ((trouble, _, _),) = explain([line], known)
        assert ("fs.file-max" in trouble.advice) is of_host
        assert (find_exit_cause([line], known) or (trouble,))[0] is trouble


def test_one_node_has_too_many_shards_for_its_heap() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/3089"""
    state = cluster(["node1"], [c for n in range(1467) for c in copies(f"i{n}", 0, ["node1"])])
    parent = {"parent": Breaker(limit_bytes=29 * GIB, used_bytes=30 * GIB, refused=412)}
    full = [replace(s, heap_max_bytes=31 * GIB, heap_used_bytes=30 * GIB, breakers=parent) for s in state.servers or ()]
    state = replace(state, servers=tuple(full))
    assert "short of heap" in check_of(state, "ES_HEAP").summary
    assert "1467 shards" in hint(state, "ES_HEAP")
