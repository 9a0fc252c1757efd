"""Clusters of Elasticsearch and OpenSearch that refuse requests or do not get on, as operators described them.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.checks.model import Severity
from bdops.components.es.state import Disk, EsState, Index, Lifecycle, Repository, Snapshot
from tests.field.test_reports_es_shards import hint, without_node
from tests.field.test_reports_es_slow import GIB, NOW, advice, with_loads
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies

BLOCK = "ES_READ_ONLY_BLOCK"


def blocked(name: str, *blocks: str) -> Index:
    return Index(name=name, blocks=tuple(f"index.blocks.{b}" for b in blocks))


def filled(state: EsState, *percent: int) -> EsState:
    disks = [Disk(path="/data", total_bytes=100 * GIB, available_bytes=(100 - p) * GIB) for p in percent]
    return replace(
        state, servers=tuple(replace(s, disks=(d,)) for s, d in zip(state.servers or (), disks, strict=True))
    )


def test_a_write_block_on_the_index_that_gets_the_writes() -> None:
    """https://github.com/Graylog2/graylog2-server/issues/710"""
    state = cluster(indices=[blocked(f"graylog2_{n}", "write") for n in (11, 12, 13)])
    assert check_of(state, BLOCK).summary == "read-only: graylog2_13"


def test_a_metadata_block_is_lifted_before_the_others() -> None:
    """https://github.com/elastic/elasticsearch/issues/11593"""
    state = cluster(indices=[blocked("test", "metadata", "write")])
    assert check_of(state, BLOCK).summary == "blocked: test"
    first = '{"index.blocks.metadata": null}'
    assert first in hint(state, BLOCK)
    assert first in advice("ClusterBlockException[blocked by: [FORBIDDEN/9/index metadata (api)];]")
    assert '{"index.blocks.read_only": null}' in hint(cluster(indices=[blocked("a", "read_only", "write")]), BLOCK)


@pytest.mark.parametrize("block", ["read", "metadata"])
def test_other_blocks_are_an_alarm_only_on_an_index_in_use(block: str) -> None:
    assert check_of(cluster(indices=[blocked("logs-1", block)]), BLOCK).severity is Severity.WARNING
    old = check_of(cluster(indices=[blocked("logs-1", block), blocked("logs-2")]), BLOCK)
    assert old.severity is Severity.OK
    assert f"index.blocks.{block}" in old.summary


def test_the_only_node_is_over_the_flood_stage() -> None:
    """https://github.com/chaoss/grimoirelab/issues/495"""
    state = cluster(["node1"], copies("raw", 0, ["node1"]), indices=[blocked("raw", "read_only_allow_delete")])
    assert "make room first" in hint(filled(state, 96), BLOCK)


def test_the_write_alias_of_graylog_has_become_an_index() -> None:
    """https://github.com/Graylog2/graylog2-server/issues/9595"""
    state = cluster(indices=[Index(name="gl-events_0"), Index(name="graylog_deflector")], lifecycle=Lifecycle())
    assert "graylog_deflector is an index" in check_of(state, "ES_LIFECYCLE").summary
    assert "_reindex" in hint(state, "ES_LIFECYCLE")
    assert "_reindex" in advice("NoTargetIndexException: Couldn't get newest index number for indices [a_deflector]")
    shop = cluster(indices=[Index(name="wind_deflector")], lifecycle=Lifecycle(indices="RUNNING"))
    assert check_of(shop, "ES_LIFECYCLE").severity is Severity.OK


def test_copies_were_given_up_while_the_warm_nodes_were_down() -> None:
    """https://github.com/occidere/TIL/issues/104"""
    details = "failed to create shard; nested: ShardLockObtainFailedException[obtaining shard lock timed out]"
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": details}
    assert "retry-failed" in hint(cluster(shards=without_node("logs", ["node1", None], info)))


def test_one_of_four_disks_is_nearly_full() -> None:
    """https://github.com/elastic/elasticsearch/issues/14891"""
    state = filled(cluster(["node1", "node2", "node3", "node4"]), 59, 61, 95, 49)
    assert "node3" in check_of(state, "ES_DISK").summary
    assert "have room" in hint(state, "ES_DISK")


def test_a_node_joins_and_leaves_in_a_loop() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/4874"""
    line = "[INFO ][o.o.c.s.MasterService] [n1] node-left[{d4}{10.0.0.4:9300}{dir} reason: disconnected], term: 3"
    assert "2.18" in advice(*[line] * 6)


def test_a_policy_that_waits_for_its_next_turn_is_no_alarm() -> None:
    """https://github.com/elastic/elasticsearch/issues/59545"""
    assert check_of(cluster(lifecycle=Lifecycle(indices="RUNNING")), "ES_LIFECYCLE").severity is Severity.OK


def test_a_success_with_failed_shards_is_no_backup() -> None:
    """https://github.com/biothings/biothings.api/issues/48"""
    taken = Snapshot(name="s", state="SUCCESS", started_at=NOW, indices=("a",), in_part=("a",), failed_shards=2)
    old = Index(name="a", created_at=NOW - timedelta(days=9))
    state = cluster(indices=[old], repositories=(Repository(name="b", snapshots=(taken,)),))
    assert check_of(state, "ES_BACKUP_MISSING").severity is Severity.WARNING


@pytest.mark.parametrize(("holders", "severity"), [(6, Severity.WARNING), (11, Severity.OK), (12, Severity.OK)])
def test_the_busy_index_stays_on_the_old_nodes(holders: int, severity: Severity) -> None:
    """https://github.com/hallh/elasticsearch-primary-balancer/issues/5"""
    state = with_loads(1.2, 1.1, 0.7, 0.6, 0.5, 0.4, *[0.02] * 6)
    nodes = [f"node{n % holders + 1}" for n in range(24)]
    shards = tuple(s for n in range(12) for s in copies("stubs", n, nodes[2 * n : 2 * n + 2]))
    found = check_of(replace(state, shards=shards, indices=(Index(name="stubs", created_at=NOW),)), "ES_HOT_SPOT")
    assert found.severity is severity
    assert severity is Severity.OK or "4 of the 24 shards of stubs" in (found.hint or "")
