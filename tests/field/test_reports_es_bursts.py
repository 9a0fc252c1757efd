"""Upgrades, new nodes and refusals that one reading hides, as operators of Elasticsearch and OpenSearch told them.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.es.collect import parse
from bdops.components.es.state import Breaker, Disk, EsState, Index, ShardSize
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.field.test_reports_es_slow import NOW, advice
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies

GIB = 2**30
START = "org.opensearch.bootstrap.StartupException: "


def with_servers(state: EsState, **told: Any) -> EsState:
    return replace(state, taken_at=NOW, servers=tuple(replace(s, **told) for s in state.servers or ()))


def test_replicas_are_ahead_of_their_primary_after_a_restart() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/19234"""
    details = "failed recovery; nested: ReplicationFailedException[Rejecting stale metadata checkpoint [...]]"
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": details}
    shards = without_node("a", ["node1", None], info)
    why = explained(shards[1], {"node2": ("max_retry", "shard has exceeded the maximum number of retries [5]")})
    assert "Lower `index.number_of_replicas`" in hint(cluster(shards=shards, explanations=why))


def test_a_setting_is_gone_in_version_3() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/18228"""
    line = f"{START}SettingsException[unknown setting [compatibility.override_main_response_version] please check"
    assert "take it out" in advice(line)


def test_an_older_version_is_started_on_newer_data() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/20133"""
    assert "Delete nothing" in advice(f"{START}java.lang.IllegalArgumentException: Could not load codec 'Lucene103'.")


@pytest.mark.parametrize(
    ("running", "made_by", "too_old"),
    [
        ("2.19.2", "7100299", True),
        ("2.19.2", "135248427", True),  # 1.3.6
        ("2.19.2", "136407827", False),  # 2.19.0
        ("3.2.0", "136407827", True),
        ("1.3.20", "7100299", False),
    ],
)
def test_indices_that_the_next_opensearch_does_not_take(running: str, made_by: str, too_old: bool) -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/18717"""
    state = cluster(indices=[Index(name=".kibana_1", created_by=parse.created_by(made_by))])
    found = check_of(with_servers(state, version=running), "ES_VERSIONS")
    assert found.severity is Severity.OK
    assert (f"version {int(running[0]) + 1} does not start: .kibana_1" in found.summary) is too_old


def test_graylog_cannot_turn_to_a_new_index_on_a_full_disk() -> None:
    """https://github.com/Graylog2/graylog2-server/issues/9955"""
    blocked = Index(name="log_28", replicas=0, blocks=("index.blocks.read_only_allow_delete",))
    state = cluster(["node1"], copies("log_28", 0, ["node1"]), indices=[blocked])
    full = with_servers(state, disks=(Disk(path="/data", total_bytes=1000 * GIB, available_bytes=40 * GIB),))
    assert check_of(full, "ES_DISK").severity is Severity.CRITICAL
    assert "make room first" in hint(full, "ES_READ_ONLY_BLOCK")


def test_the_history_of_policies_has_a_replica_on_one_node() -> None:
    """https://github.com/opensearch-project/index-management/issues/1250"""
    shards = without_node(".opendistro-ism-managed-index-history-1", ["node1", None], {"reason": "INDEX_CREATED"})
    why = explained(shards[1], {"node1": ("same_shard", "a copy of this shard is already allocated to this node")})
    assert "history.number_of_replicas" in hint(cluster(["node1"], shards, explanations=why))


def test_the_keystore_cannot_be_rewritten_after_an_upgrade() -> None:
    """The file that it may not use is not there: `chown` does not help.

    https://github.com/elastic/elasticsearch/issues/82433
    """
    file = "/etc/elasticsearch/elasticsearch.keystore.tmp"
    assert "`elasticsearch-keystore upgrade`" in advice(
        f'Exception in thread "main" BootstrapException: unable to create temporary keystore at [{file}]',
        f"Likely root cause: java.nio.file.AccessDeniedException: {file}",
    )


def test_a_shard_is_full_of_small_documents() -> None:
    """https://github.com/elastic/elasticsearch/issues/84393"""
    size = ShardSize(index="metrics-1", shard=0, node="node1", docs=2_147_483_519, store_bytes=200 * GIB)
    found = check_of(cluster(shards=copies("metrics-1", 0, ["node1"]), sizes=(size,)), "ES_SHARD_SIZE")
    assert found.severity is Severity.CRITICAL
    assert "_rollover" in (found.hint or "")


@pytest.mark.parametrize(("to", "severity"), [("node6", Severity.OK), ("node3", Severity.WARNING)])
def test_a_new_node_takes_hours_to_fill(to: str, severity: Severity) -> None:
    """https://github.com/freelawproject/courtlistener/issues/3644"""
    nodes = [f"node{n + 1}" for n in range(6)]
    shards = [c for n in range(30) for c in copies("opinions", n, [nodes[n % 5], nodes[(n + 1) % 5]])]
    shards[0] = replace(shards[0], state="RELOCATING", relocating_to=to)
    found = check_of(cluster(nodes, shards), "ES_SHARD_SKEW")
    assert found.severity is severity
    assert ("on their way to node6" in found.summary) is (severity is Severity.OK)


@pytest.mark.parametrize(
    ("refused", "up_h", "severity"), [(484, 0.5, Severity.WARNING), (484, 900, Severity.OK), (3, 0.5, Severity.OK)]
)
def test_a_small_heap_refuses_bursts_and_looks_fine_between(refused: int, up_h: float, severity: Severity) -> None:
    """https://github.com/wazuh/wazuh-docker/issues/2625"""
    state = with_servers(
        cluster(["node1"], copies("events", 0, ["node1"])),
        started_at=NOW - timedelta(hours=up_h),
        heap_max_bytes=GIB,
        heap_used_bytes=GIB * 6 // 10,
        breakers={"parent": Breaker(limit_bytes=GIB * 8 // 10, used_bytes=GIB * 6 // 10, refused=refused)},
    )
    found = check_of(state, "ES_HEAP")
    assert found.severity is severity
    assert ("refused_for_heap node1", refused) in [(m.name, m.value) for m in found.metrics]
    if severity is Severity.WARNING:
        assert "484 requests refused" in found.objects[0].detail
        assert "`-Xmx`" in (found.hint or "")
    else:
        assert "node1 refused requests" in found.summary
