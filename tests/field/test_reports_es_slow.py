"""Clusters of Elasticsearch and OpenSearch that are busy, wait, or have lost files, as operators described them.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.checks.model import Severity
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import Disk, EsState, Lifecycle, Repository, Shutdown, Snapshot, StuckIndex
from bdops.logs.matcher import explain
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies

NOW = cluster().taken_at
GIB = 2**30


def advice(*lines: str) -> str:
    ((trouble, _, _),) = explain(lines, LOG_RULES)
    return trouble.advice


def waiting(action: str, step: str, waits_for: str = "") -> Lifecycle:
    stuck = StuckIndex(index="logs-1", action=action, step=step, since=NOW - timedelta(days=4), waits_for=waits_for)
    return Lifecycle(indices="RUNNING", stuck=(stuck,))


def with_loads(*loads: float) -> EsState:
    state = cluster([f"node{n + 1}" for n in range(len(loads))])
    return replace(state, servers=tuple(replace(s, load=n) for s, n in zip(state.servers or (), loads, strict=True)))


@pytest.mark.parametrize(
    ("pool", "of_writes"), [("name = n2/search", False), ("search", False), ("name = search/write", True)]
)
def test_refused_searches_are_not_taken_for_writes(pool: str, of_writes: bool) -> None:
    """https://github.com/elastic/elasticsearch/issues/103951"""
    line = f"rejected execution of TimedRunnable@790ac6ff on EsThreadPoolExecutor[{pool}, queue capacity = 1000, min"
    assert ("bulk" in advice(line)) is of_writes


def test_a_translog_that_a_power_cut_broke() -> None:
    """https://github.com/elastic/elasticsearch/issues/10606"""
    details = "failed recovery; nested: TranslogCorruptedException[translog corruption while reading from stream]"
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": details}
    assert "remove-corrupted-data" in hint(cluster(["node1"], without_node("tracks", [None], info)))


def test_snapshots_stay_partial_once_a_file_of_the_repository_is_gone() -> None:
    """https://github.com/elastic/curator/issues/1697"""
    reason = "NoSuchFileException[/mount/backups/indices/87gNXnEESjCTaTFJqekEuw/0/index-2Q_3S0aYSCubJ39gsp7L9w]"
    partial = Snapshot(name="s", state="PARTIAL", started_at=NOW, failed_shards=1, total_shards=3, reason=reason)
    state = cluster(repositories=(Repository(name="b", snapshots=(partial,)),))
    assert "new repository" in hint(state, "ES_BACKUP_FAILED")


def test_a_repository_in_a_folder_that_is_not_shared() -> None:
    """https://github.com/elastic/elasticsearch/issues/9650"""
    line = (
        "RepositoryVerificationException[[b] store location [/b] is not shared between node [n2] and the master node]"
    )
    assert "the same share" in advice(line)


def test_a_node_that_uses_all_its_processors_is_named_without_an_alarm() -> None:
    """One was always at 100 %. https://github.com/freelawproject/courtlistener/issues/3366"""
    found = check_of(with_loads(1.05, 0.3, 0.3, 0.3), "ES_HOT_SPOT")
    assert found.severity is Severity.OK
    assert all(words in found.summary for words in ("node1", "hot_threads"))
    assert "node1" not in check_of(with_loads(0.09, 0.01, 0.01), "ES_HOT_SPOT").summary
    assert "not compared" in check_of(with_loads(4, 0.1), "ES_HOT_SPOT").summary


@pytest.mark.parametrize(("free_of_node2", "told"), [(700, True), (20, False)])
def test_one_of_several_data_paths_is_over_the_low_watermark(free_of_node2: int, told: bool) -> None:
    """A node that is full as a whole comes first. https://github.com/elastic/elasticsearch/issues/17213"""
    state = cluster(["node1", "node2"])
    disks = [
        tuple(Disk(path=f"/d{n}", total_bytes=1000 * GIB, available_bytes=f * GIB) for n, f in enumerate(free))
        for free in ((130, 700, 700), (free_of_node2,))
    ]
    servers = tuple(replace(s, disks=d) for s, d in zip(state.servers or (), disks, strict=True))
    assert ("moves nothing between them" in hint(replace(state, servers=servers), "ES_DISK")) is told


def test_nodes_that_are_being_removed_empty_slowly() -> None:
    """https://github.com/elastic/elasticsearch/issues/132224"""
    moving = copies("logs", 0, ["node3"], state="RELOCATING", relocating_to="node1")
    marks = (Shutdown(id="id-node3", node="node3", type="REMOVE"),)
    found = check_of(
        cluster(shards=[*moving, *copies("logs", 1, ["node3"])], shutdowns=marks), "ES_ALLOCATION_EXCLUDES"
    )
    assert "2 shards still there" in found.summary
    assert all(words in (found.hint or "") for words in ("1 shard moves now", "node_concurrent_recoveries"))
    assert "moves now" not in hint(cluster(shards=copies("logs", 0, ["node1"]), shutdowns=marks), found.code)


def test_a_force_merge_that_does_not_end_is_no_matter_of_placement() -> None:
    """Shards moved while they were merged. https://github.com/elastic/elasticsearch/issues/54247"""
    assert "logs-1/_forcemerge" in hint(cluster(lifecycle=waiting("forcemerge", "segment-count")), "ES_LIFECYCLE")
    leases = cluster(lifecycle=waiting("delete", "wait-for-shard-history-leases"))
    assert "copies cannot go" not in hint(leases, "ES_LIFECYCLE")


def test_a_shrink_on_one_node_waits_for_a_replica() -> None:
    """https://github.com/elastic/elasticsearch/issues/51476"""
    shards = without_node("logs-1", ["node1", None], {"reason": "INDEX_CREATED"})
    why = explained(shards[1], {"node1": ("same_shard", "a copy of the shard already exists")})
    stuck = waiting("shrink", "check-shrink-allocation", "Waiting for all shard copies to be active")
    state = cluster(["node1"], shards, explanations=why, lifecycle=stuck)
    assert "ES_UNASSIGNED_SHARDS" in hint(state, "ES_LIFECYCLE")
    assert "number_of_replicas" in hint(state)


def test_there_is_no_way_back_after_an_upgrade_that_failed() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/5540"""
    line = "StartupException: java.lang.IllegalArgumentException: indexCreatedVersionMajor is in the future: 9"
    assert "restore the last snapshot" in advice(line)
