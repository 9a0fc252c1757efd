"""Moves that crawl, hang or pass a node by, as operators described them in public."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.es.collect import parse
from bdops.components.es.facts.drain_feasibility import drain_obstacles as against_drain
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.operations.rebalance.pools import build_pools
from bdops.components.es.state import (
    Decision,
    Disk,
    EsState,
    Explanation,
    Index,
    PendingTask,
    PendingTasks,
    Recovery,
    Unassigned,
)
from bdops.components.hdfs.state import HdfsState
from tests.field.test_moving_data import GB, used
from tests.field.test_moving_uneven import having, plan_of
from tests.field.test_moving_unheeded import notes, of_log, sized, spread
from tests.field.test_reports_hdfs_datanodes import with_datanode
from tests.support.answers import check_of
from tests.support.es.states import copies
from tests.unit.components.es.test_es_drain import of_versions

BALANCER = "org.apache.hadoop.hdfs.server.balancer.Dispatcher: "
NO_THREADS = (
    f"WARN {BALANCER}No mover threads available: skip moving blk_1073741825_1001 with size=134217728 "
    "from 10.0.3.1:50010:DISK to 10.0.3.9:50010:DISK through 10.0.3.1:50010"
)
MONITOR = "org.apache.hadoop.hdfs.server.blockmanagement.DatanodeAdminDefaultMonitor: "
INVALID = (
    f"WARN {MONITOR}DatanodeAdminMonitor caught exception when processing node 10.0.3.4:9866.",
    "java.lang.IllegalStateException: Node 10.0.3.4:9866 is in an invalid state! Invalid state: In Service 0 blocks",
)
NODES = ["node1", "node2", "node3"]


def archive(version: str) -> HdfsState:
    """Six DataNodes with SSDs, and twenty for the archive, of which two got all that the mover has moved."""
    state = used(*[[80]] * 6, [60], [45], *[[0]] * 18, version=version)
    for n, node in enumerate(state.datanodes or (), 1):
        volumes = tuple(replace(v, kind="SSD" if n <= 6 else "ARCHIVE") for v in node.volumes)
        state = with_datanode(state, n, volumes=volumes)
    return state


def with_disks(state: EsState, **gb: int) -> EsState:
    """So many of their 1000 GiB are used on these nodes."""
    disks = {n: (Disk(path="/d", total_bytes=1000 * GB, available_bytes=(1000 - u) * GB),) for n, u in gb.items()}
    return replace(state, servers=tuple(replace(s, disks=disks.get(s.name, s.disks)) for s in state.servers or ()))


def new_warm_node() -> EsState:
    """It has half as many shards as the others so far, all of them large."""
    old = ["w1", "w2", "w3"]
    large = [s for k in range(4) for s in spread(f"large{k}", 12, [*old, "w4", "w4", "w4"])]
    small = [s for k in range(120) for s in copies(f"small{k}", 0, [old[k % 3]])]
    warm = {"index.routing.allocation.require.box": "warm"}
    indices = [Index(name=n, replicas=0, allocation=warm) for n in sorted({s.index for s in large + small})]
    state = sized(["h1", "h2", *old, "w4"], [*large, *small, *spread("today", 4, ["h1", "h2"])], gb=36)
    today = Index(name="today", replicas=0, allocation={"index.routing.allocation.require.box": "hot"})
    state = replace(
        state,
        indices=(*indices, today),
        sizes=tuple(replace(s, store_bytes=GB) if "small" in s.index else s for s in state.sizes or ()),
        members=tuple(replace(m, attributes={"box": "hot" if "h" in m.name else "warm"}) for m in state.members or ()),
    )
    return with_disks(state, w1=328, w2=328, w3=328, w4=864)


def older_newcomer() -> EsState:
    shards = [s for k in range(18) for s in copies(f"logs{k}", 0, [NODES[k % 3], NODES[(k + 1) % 3]])]
    return of_versions(sized([*NODES, "node4"], shards), **dict.fromkeys(NODES, "7.17.9"), node4="7.16.3")


def last_copy_on_its_way() -> EsState:
    moving = copies("logs", 0, ["node3"], state="RELOCATING", relocating_to="node1")
    return having(sized(NODES, [*moving, *spread("more", 4, NODES[:2])]), {"exclude._name": "node3"})


def without_replicas(details: Unassigned, decider: str, why: str) -> EsState:
    """Five shards on node1, whose replicas node2 does not take."""
    shards = [s for k in range(5) for s in copies("user", k, ["node1", None])]
    state = sized(NODES[:2], [s if s.node else replace(s, unassigned=details) for s in shards])
    same = Decision(node="node1", decider="same_shard", decision="NO", explanation="a copy is already on this node")
    no = Decision(node="node2", decider=decider, decision="NO", explanation=why)
    told = Explanation(index="user", shard=0, primary=False, can_allocate="no", summary="", decisions=(same, no))
    return replace(state, explanations=(told,))


def full_of_logs() -> EsState:
    why = "the node is above the low watermark cluster setting [cluster.routing.allocation.disk.watermark.low=85%]"
    return with_disks(without_replicas(Unassigned(reason="INDEX_CREATED"), "disk_threshold", why), node2=920)


def analyzer_was_missing() -> EsState:
    failed = "failed to create index, failure IllegalArgumentException[Unknown tokenizer type [ik_max_word] for [ik]]"
    why = "shard has exceeded the maximum number of retries [5] on failed allocation attempts"
    return without_replicas(Unassigned(reason="ALLOCATION_FAILED", failed_attempts=5, details=failed), "max_retry", why)


def half_excluded() -> EsState:
    """Three of six nodes are emptied at once, and the master is slow to take note of each shard that has arrived."""
    nodes = [f"node{n}" for n in range(1, 7)]
    shards = [s for k in range(70) for s in spread(f"logs{k}", 12, nodes)]
    leaving = [s for s in shards[:60] if s.node in nodes[3:]]
    going = {s: replace(s, state="RELOCATING", relocating_to=nodes[s.shard % 3]) for s in leaving}
    state = having(sized(nodes, [going.get(s, s) for s in shards], gb=1), {"exclude._name": "node4,node5,node6"})
    tasks = tuple(
        PendingTask(source=f"shard-started StartedShardEntry{{shardId [[logs0][{n}]]}}", priority="URGENT",
                    waited_ms=4000, executing=n == 3)
        for n in (3, 4, 5)
    )  # fmt: skip
    starved = PendingTask(source="put-mapping [logs69]", priority="HIGH", waited_ms=400_000, executing=False)
    copying = tuple(
        Recovery(index=s.index, shard=s.shard, node=s.relocating_to or "", stage="index", running_s=20,
                 copied_bytes=GB // 2, total_bytes=GB, operations=0)
        for s in going.values()
    )  # fmt: skip
    return replace(state, pending_tasks=PendingTasks(count=240, oldest=(starved, *tasks)), recoveries=copying)


def being_emptied() -> EsState:
    """Indices without replicas. Two shards are on their way off node3, and four wait."""
    shards = spread("logs", 18, NODES)
    going = {s: replace(s, state="RELOCATING", relocating_to="node1") for s in (shards[2], shards[5])}
    return having(sized(NODES, [going.get(s, s) for s in shards]), {"exclude._name": "node3"})


def hint(state: EsState | HdfsState, code: str) -> str:
    return check_of(state, code).hint or ""


def test_the_balancer_hangs_when_it_is_told_to_go_faster(tmp_path: Path) -> None:
    """http://people.apache.org/~liuml07/2017/05/31/My-HDFS-balancer-is-slow/; the line is the balancer's own."""
    assert "dfs.balancer.moverThreads" in of_log(tmp_path, NO_THREADS)
    for version, told in (("2.7.3", True), ("2.7.4", False), ("2.8.1", True), ("3.3.6", False)):
        assert ("threads" in notes(used([85], [85], [85], [1], version=version))) is told


def test_the_mover_sends_all_to_two_of_twenty_datanodes() -> None:
    """http://people.apache.org/~liuml07/2017/07/07/My-HDFS-mover-is-slow/"""
    assert "within 55 points" in check_of(archive("2.7.1"), "HDFS_SKEW").summary
    assert "HDFS-10335" in hint(archive("2.7.1"), "HDFS_SKEW")
    assert "HDFS-10335" in notes(archive("2.7.1"))["mover"]
    assert "mover" not in notes(archive("2.7.3"))


def test_the_namenode_complains_of_a_datanode_that_serves_again(tmp_path: Path) -> None:
    """https://github.com/apache/hadoop/pull/4626"""
    assert "HDFS-16676" in of_log(tmp_path, *INVALID)


@pytest.mark.parametrize(
    ("line", "advice"),
    [
        ("WARN Dispatcher: dfs.balancer.moverThreads=10 is too small for moving blocks to 40 targets.", "Raise"),
        ("ERROR Mover: Failed to move some block's after 10 retries.", "-listPolicies"),
        ("Some blocks can't be moved. Exiting...", "-listPolicies"),
        ("WARN Mover: The storage policy WARM is not suitable for Striped EC files. So, Ignoring to move", "ALL_SSD"),
        ("Balancer exiting as upgrade is not finalized, please finalize the HDFS upgrade", "HDFS_ROLLING_UPGRADE"),
    ],
)
def test_other_words_of_the_balancer_and_the_mover(tmp_path: Path, line: str, advice: str) -> None:
    assert advice in of_log(tmp_path, line)


def test_a_new_warm_node_gets_the_large_shards() -> None:
    """https://github.com/elastic/elasticsearch/issues/51422"""
    state = new_warm_node()
    rows = plan_of(state).tables[0].rows
    assert {round(row["disk_after"]) for row in rows if row["node"].startswith("w")} == {46}
    assert "spread evenly" in check_of(state, "ES_SHARD_SKEW").summary


def test_a_new_node_of_an_older_version_stays_empty() -> None:
    """https://github.com/elastic/elasticsearch/issues/10403"""
    state = older_newcomer()
    said = why_uneven(state, None).summary
    assert "node4 takes no shards" in said
    assert "older version" in said
    assert "cannot even that out" in said
    assert plan_of(state).facts["_moved_copies"] == 0
    newer = of_versions(state, **dict.fromkeys(NODES, "7.17.9"), node4="8.1.0")
    assert plan_of(newer).facts["_moved_copies"] == 9


def test_a_new_node_without_the_attribute_of_awareness_stays_empty() -> None:
    state = having(older_newcomer(), {"awareness.attributes": "zone"})
    zones = {name: {"zone": name} for name in NODES}
    members = tuple(replace(m, version="8.1.0", attributes=zones.get(m.name, {})) for m in state.members or ())
    report = plan_of(replace(state, members=members))
    assert report.facts["_moved_copies"] == 0
    assert "node.attr.zone" in report.summary


def test_a_node_is_not_empty_while_its_last_shard_is_on_its_way() -> None:
    """https://github.com/opensearch-project/opensearch-k8s-operator/issues/1447"""
    assert "stop no node before it is empty" in hint(last_copy_on_its_way(), "ES_ALLOCATION_EXCLUDES")


def test_a_node_without_shards_is_full_of_other_files() -> None:
    """https://blog.csdn.net/weixin_34194317/article/details/91727239"""
    state = full_of_logs()
    assert "`du`" in hint(state, "ES_DISK")
    assert "delete whole indices" not in hint(state, "ES_DISK")
    assert "node2 takes no shards: over the low watermark" in why_uneven(state, None).summary


def test_replicas_stay_away_after_the_plugin_was_installed() -> None:
    """http://www.javashuo.com/article/p-mmzcvosm-s.html"""
    assert "bdops es reroute retry-failed" in hint(analyzer_was_missing(), "ES_UNASSIGNED_SHARDS")


def test_many_moves_keep_the_master_from_adding_fields() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/521"""
    state = half_excluded()
    assert "Lower `cluster.routing.allocation.node_concurrent_recoveries`" in hint(state, "ES_PENDING_TASKS")
    assert "Raise" not in hint(state, "ES_ALLOCATION_EXCLUDES")


def test_a_drain_of_shards_without_replicas_is_waited_for() -> None:
    """https://skyne0.github.io/, its page on taking a data node out."""
    assert "6 shards still there" in check_of(being_emptied(), "ES_ALLOCATION_EXCLUDES").summary
    assert "Raise" in hint(being_emptied(), "ES_ALLOCATION_EXCLUDES")


@pytest.mark.parametrize(
    ("mounts", "disks"),
    [
        (("/data (/dev/sdb1)", "/data (/dev/sdb1)"), 1),
        (("/a (/dev/sdb1)", "/b (/dev/sdb1)"), 1),
        (("/ (overlay)", "/ (overlay)"), 1),
        (("/a (/dev/sdb1)", "/b (/dev/sdc1)"), 2),
        (("/a (tmpfs)", "/b (tmpfs)"), 2),
        ((None, None), 2),
    ],
)
def test_data_paths_on_one_device_have_its_room_once(mounts: tuple[str | None, ...], disks: int) -> None:
    sizes = {"total_in_bytes": 1000 * GB, "available_in_bytes": 250 * GB}
    paths = [{"path": f"/p{n}", **sizes, **({"mount": m} if m else {})} for n, m in enumerate(mounts)]
    told = parse.node_report({"nodes": {"id": {"fs": {"data": paths}}}}).disks
    state = sized(NODES[:2], spread("logs", 2, ["node2"]), gb=100)
    state = replace(state, servers=tuple(replace(s, disks=told) for s in state.servers or ()))
    (pool,) = build_pools(state)
    assert pool.layout.nodes.usable_bytes.tolist() == [disks * 250 * GB] * 2
    assert bool(against_drain(state, ["node2"])) is (disks == 1)
