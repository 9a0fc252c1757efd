"""Clusters of Elasticsearch and OpenSearch that take no writes, or soon will not, as operators described them.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bdops.checks.model import Severity
from bdops.components.es.collect.lifecycle import lifecycle
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import ClusterSettings, Disk, EsState, Index, Repository
from bdops.components.es.views.tables import why
from bdops.logs.matcher import explain, find_exit_cause
from tests.field.test_reports_es_shards import LOCKED, explained, hint, without_node
from tests.support.answers import check_of
from tests.support.es.states import WATERMARKS, cluster, copies

NOW = cluster().taken_at
GIB = 2**30
BLOCK = ("index.blocks.write",)


def with_disk(state: EsState, node: str, total_gib: int, free_gib: int) -> EsState:
    """That node has so much free, the others half of their disk."""
    free = {s.name: free_gib if s.name == node else total_gib // 2 for s in state.servers or ()}
    disks = {n: (Disk(path="/data", total_bytes=total_gib * GIB, available_bytes=f * GIB),) for n, f in free.items()}
    return replace(state, servers=tuple(replace(s, disks=disks[s.name]) for s in state.servers or ()))


@pytest.mark.parametrize(("minutes", "told"), [(180, True), (15, False)])
def test_primaries_that_wait_for_hours_behind_others_are_let_through(minutes: int, told: bool) -> None:
    """Four primaries never ended their start, and kept all others waiting.

    https://github.com/opensearch-project/OpenSearch/issues/12398
    """
    since = (NOW - timedelta(minutes=minutes)).isoformat()
    (lost,) = without_node("orders", [None], {"reason": "CLUSTER_RECOVERED", "at": since})
    hanging = [s for n in range(4) for s in copies(f"queries-{n}", 0, ["node1"], state="INITIALIZING")]
    limit = {"node1": ("throttling", "reached the limit of ongoing initial primary recoveries [4]")}
    state = cluster(["node1"], [lost, *hanging], explanations=explained(lost, limit, "throttled"))
    assert all(words in hint(state) for words in ("3 h", "queries-0", "node_initial_primaries_recoveries")) is told
    report = why(state, "queries-0")
    assert "1 being started" in report.summary
    assert [(r["node"], "_cat/recovery" in r["explanation"]) for r in report.tables[0].rows] == [("node1", True)]


def test_masters_that_find_each_other_need_not_be_cut_off() -> None:
    """A thread hung in each of them. https://github.com/elastic/cloud-on-k8s/issues/6303"""
    line = (
        "master not discovered or elected yet, an election requires at least 2 nodes with ids from [a, b, c], have "
        "discovered possible quorum [{n0}{a}, {n1}{b}, {n2}{c}]; discovery will continue using [10.92.144.22:9300]"
    )
    ((trouble, _, _),) = explain([line], LOG_RULES)
    assert "hot_threads" in trouble.advice
    assert "does not reach" not in trouble.advice


def test_a_half_deleted_snapshot_is_named() -> None:
    """https://github.com/elastic/elasticsearch/issues/48398"""
    state = cluster(repositories=(Repository(name="b", damaged="[b:snapshot_2018-11-12/oKPG3J7] is missing"),))
    assert "snapshot_2018-11-12" in check_of(state, "ES_BACKUP_FAILED").summary
    assert "DELETE _snapshot" in hint(state, "ES_BACKUP_FAILED")


def test_an_empty_index_may_wait_for_its_rollover_for_months() -> None:
    """https://github.com/elastic/elasticsearch/issues/116894"""
    began_ms = int(datetime(2026, 6, 1, tzinfo=UTC).timestamp() * 1000)
    waits = {"action": "rollover", "step": "check-rollover-ready", "action_time": str(began_ms)}
    assert lifecycle({"indices": {"logs-000004": {"ilm": waits}}}, NOW).stuck == ()


def test_a_new_primary_that_found_its_shard_locked_is_tried_again() -> None:
    """https://github.com/DataBiosphere/azul/issues/3798"""
    said = hint(cluster(shards=without_node("contributions", [None], LOCKED)))
    assert ("reroute retry-failed" in said, "allocate-empty" in said) == (True, False)


@pytest.mark.parametrize(
    ("thrown", "advice"),
    [
        # https://github.com/opensearch-project/OpenSearch/issues/14791
        (
            (
                "ClusterBlockException[index [.opensearch-observability] blocked by: [TOO_MANY_REQUESTS/12/disk usage "
                "exceeded flood-stage watermark, index has read-only-allow-delete block];]"
            ),
            "enlarge the disk",
        ),
        # https://github.com/elastic/cloud-on-k8s/issues/8632
        ("java.lang.IllegalArgumentException: unknown setting [readiness.port] please check", "take it out"),
    ],
)
def test_a_node_that_does_not_start_gets_the_advice_for_its_cause(thrown: str, advice: str) -> None:
    lines = ["uncaught exception in thread [main]", f"org.opensearch.bootstrap.StartupException: {thrown}"]
    found = find_exit_cause(lines, LOG_RULES)
    assert found is not None
    assert advice in found[0].advice


def test_a_block_of_new_indices_comes_of_the_disk() -> None:
    """https://github.com/craftersoftware/craftercms/issues/6593"""
    settings = ClusterSettings(defaults=WATERMARKS, persistent={"cluster.blocks.create_index": "true"})
    state = with_disk(cluster(["node1"], settings=settings), "node1", 250, 20)
    assert hint(state, "ES_READ_ONLY_BLOCK").startswith("make room")


def test_a_write_block_on_the_index_in_use_is_told() -> None:
    """Amazon set it when a disk was full, and it stayed: a week without new documents.

    https://github.com/pytorch/test-infra/issues/7221
    """
    found = check_of(cluster(indices=[Index(name="workflow-job", blocks=BLOCK)]), "ES_READ_ONLY_BLOCK")
    assert (found.severity, "workflow-job" in found.summary) == (Severity.WARNING, True)
    assert all(words in (found.hint or "") for words in ("Amazon", '"index.blocks.write": null'))


@pytest.mark.parametrize(
    ("name", "days", "sealed", "told"),
    [
        ("logs-000001", 9, False, False),
        ("logs-000003", 1, False, True),
        (".ds-app-2026.10.01-000002", 55, False, True),
        ("audit-2026.11.25", 0, False, True),
        ("audit-2025.03", 600, False, False),
        ("shrink-x7ab-logs-000001", 1, False, False),
        ("logs-000001_shrunken", 1, False, False),
        ("archive", 900, True, False),
    ],
)
def test_a_write_block_on_an_index_that_is_done_is_no_alarm(name: str, days: int, sealed: bool, told: bool) -> None:
    blocked = Index(name=name, blocks=BLOCK, sealed=sealed, created_at=NOW - timedelta(days=days))
    state = cluster(indices=[blocked, Index(name="logs-000002", created_at=NOW - timedelta(days=2))])
    found = check_of(state, "ES_READ_ONLY_BLOCK")
    assert (found.severity is Severity.WARNING, name in found.summary) == (told, True)


@pytest.mark.parametrize("crowded", [True, False])
def test_new_primaries_on_the_node_over_the_low_watermark_are_told(crowded: bool) -> None:
    """It had the fewest shards, so it got all 20, each to grow to 50 GB.

    https://github.com/elastic/elasticsearch/issues/109775
    """
    nodes = [f"node{n}" for n in range(1, 5)]
    shards = [s for n in range(20) for s in copies("docs-000021", n, ["node4" if crowded else nodes[n % 4]])]
    state = cluster(nodes, shards, indices=[Index(name="docs-000021", shards=20, replicas=0, created_at=NOW)])
    said = hint(with_disk(state, "node4", 4000, 520), "ES_DISK")
    assert said.startswith("node4 has 20 of the 20 shards of docs-000021") is crowded
    assert ("are enough" in said) is not crowded
