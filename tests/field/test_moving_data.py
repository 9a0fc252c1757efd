"""Rebalances, drains and decommissions, as operators described them in public. What a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace

from bdops.components.es.facts.drain_feasibility import drain_obstacles as against_drain
from bdops.components.es.operations.rebalance.goals import Goal
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.operations.rebalance.plan import plan_rebalance
from bdops.components.es.operations.rebalance.report import plan_report as es_plan
from bdops.components.es.state import ClusterSettings, Disk, EsState, Index, ShardSize
from bdops.components.hdfs.operations.decommission.feasibility import obstacles as against_leaving
from bdops.components.hdfs.operations.rebalance.imbalance import Aim, obstacles, uneven
from bdops.components.hdfs.operations.rebalance.report import plan_report
from bdops.components.hdfs.state import HdfsState, Leaving, RollingUpgrade, VolumeState
from tests.field.test_reports_hdfs_datanodes import at, with_datanode
from tests.field.test_reports_hdfs_datanodes import cluster as hdfs
from tests.support.answers import check_of
from tests.support.es.states import WATERMARKS, cluster, copies
from tests.unit.components.es.test_es_drain import of_versions
from tests.unit.components.hdfs.test_balancing import of_version
from tests.unit.components.hdfs.test_decommission import THREE, wanting

GB = 1 << 30
BY_COUNT = {"shard": "0.45", "index": "0.55", "threshold": "1.0"}
TEN = Aim(threshold=10)


def holding(indices: dict[str, tuple[int, str]], *used: list[int]) -> EsState:
    """Indices of one copy, each with its GiB and node; and what is used of each node's disks of 1000 GiB."""
    state = cluster(shards=[s for name, (_, node) in indices.items() for s in copies(name, 0, [node])])
    sizes = (ShardSize(index=i, shard=0, node=n, docs=1, store_bytes=gb * GB) for i, (gb, n) in indices.items())
    disks = [
        tuple(Disk(path=f"/grid/{n}", total_bytes=1000 * GB, available_bytes=(1000 - u) * GB) for n, u in enumerate(of))
        for of in used
    ]
    servers = (replace(s, disks=d) for s, d in zip(state.servers or (), disks, strict=True))
    weights = {f"cluster.routing.allocation.balance.{k}": v for k, v in BY_COUNT.items()}
    settings = ClusterSettings(defaults={**WATERMARKS, **weights})
    return replace(state, sizes=tuple(sizes), servers=tuple(servers), settings=settings)


def used(*percent: list[int], others: int = 0, version: str = "3.3.6") -> HdfsState:
    """DataNodes with volumes of 100 GiB. On the last one other programs have `others` of each."""
    state = of_version(hdfs(len(percent)), version)
    for n, shares in enumerate(percent, 1):
        room = 100 - (others if n == len(percent) else 0)
        volumes = tuple(
            VolumeState(
                uuid=f"{n}-{k}",
                kind="DISK",
                capacity_bytes=100 * GB,
                used_bytes=u * GB,
                remaining_bytes=(room - u) * GB,
            )
            for k, u in enumerate(shares)
        )
        sums = {k: sum(getattr(v, k) for v in volumes) for k in ("capacity_bytes", "used_bytes", "remaining_bytes")}
        state = with_datanode(state, n, volumes=volumes, version=version, **sums)
    return state


def test_one_full_data_path_is_not_hidden_by_the_others() -> None:
    """https://github.com/elastic/elasticsearch/issues/22218"""
    even = {f"logs{n}": (990, f"node{n}") for n in (1, 2, 3)}
    state = holding(even, [990, 0], [500, 490], [500, 490])
    assert "node1:/grid/0" in why_uneven(state, None).summary
    report = es_plan(plan_rebalance(state, Goal()), state, keep=False)
    assert report.status == "warning"
    assert "node1:/grid/0" in report.tables[-1].rows[0]["note"]
    assert report.summary != "nothing to do"
    well = holding(even, [700, 290], [500, 490], [500, 490])
    assert "/grid" not in why_uneven(well, None).summary
    assert es_plan(plan_rebalance(well, Goal()), well, keep=False).summary == "nothing to do"


def test_as_many_shards_on_each_node_and_the_large_ones_on_one() -> None:
    """https://github.com/elastic/elasticsearch/issues/75660"""
    indices = {f"i{n}{k}": (100 if n == 1 else 1, f"node{n}") for n in (1, 2, 3) for k in range(6)}
    state = holding(indices, [600], [6], [6])
    assert "content with that" in why_uneven(state, None).summary
    rows = es_plan(plan_rebalance(state, Goal()), state, keep=False).tables[0].rows
    assert {(row["shards_after"], row["disk_after"]) for row in rows} == {(6, 20.4)}


def test_a_shrink_has_pinned_an_index_to_the_node_that_is_to_be_emptied() -> None:
    """https://github.com/elastic/elasticsearch/issues/64529"""
    pinned = Index(name="logs", replicas=0, allocation={"index.routing.allocation.require._id": "id-node3"})
    state = cluster(shards=copies("logs", 0, ["node3"]), indices=[pinned])
    state = replace(state, members=tuple(replace(m, id=f"id-{m.name}") for m in state.members or ()))
    assert "require._id" in against_drain(state, ["node3"])[0].harm


def test_a_replica_cannot_leave_while_its_primary_is_on_the_only_new_node() -> None:
    """https://github.com/opensearch-project/opensearch-k8s-operator/issues/1153"""
    state = cluster(shards=copies("logs", 0, ["node3", "node2"]))
    state = of_versions(state, node1="3.2.0", node2="3.2.0", node3="3.3.1")
    assert "end the upgrade" in against_drain(state, ["node2"])[0].harm


def test_the_security_index_on_every_node_holds_no_drain_up() -> None:
    """https://github.com/elastic/elasticsearch/issues/32340"""
    everywhere = Index(name=".security", replicas=2, auto_expand="0-all")
    state = cluster(shards=copies(".security", 0, ["node1", "node2", "node3"]), indices=[everywhere])
    assert against_drain(state, ["node3"]) == ()


def test_full_datanodes_beside_empty_ones() -> None:
    """https://github.com/bloomberg/chef-bach/issues/39"""
    state = used([99], [99], [11], [11])
    assert plan_report(state, TEN, None, brief=True).summary.startswith("at least 68.0 GiB to move")
    assert list(obstacles(state, TEN)) == []


def test_even_datanodes_with_full_volumes_on_hadoop_2() -> None:
    """https://www.andruffsolutions.com/rebalancing-a-datanode-in-hadoop-2-0-when-the-cluster-is-balanced"""
    state = used([99, 98, 1], [65, 66, 67], [65, 66, 67], version="2.10.2")
    assert uneven(state, TEN).beyond == ()
    assert "Hadoop 2 has no" in (check_of(state, "HDFS_DATANODE_FULL").hint or "")


def test_one_of_three_datanodes_cannot_leave_with_three_copies() -> None:
    """https://e-com-net.com/article/4928235.htm"""
    found = against_leaving(wanting(used([10], [10], [10]), THREE), at(3), copies=3, written=())
    assert "it would never end" in {r.rule: r.harm for r in found}["HDFS_LEAVE_COPIES"]


def test_a_decommission_that_is_under_way_may_be_asked_for_again() -> None:
    """https://github.com/apecloud/kubeblocks/issues/9912"""
    state = wanting(used([10], [10], [10], [10]), THREE)
    state = with_datanode(state, 4, admin_state="decommissioning", leaving=Leaving(for_s=30, low_redundancy=10))
    assert list(against_leaving(state, at(4), copies=3, written=())) == []


def test_a_datanode_that_looks_empty_and_is_full_of_other_files() -> None:
    """https://issues.apache.org/jira/browse/HDFS-3570"""
    state = used([60], [60], [60], [8], others=91)
    (reason,) = obstacles(state, TEN)
    assert (reason.rule, reason.acceptable) == ("HDFS_BALANCE_ROOM", True)
    assert "HDFS_NON_DFS_USE" in plan_report(state, TEN, None, brief=True).facts["HDFS_BALANCE_ROOM"]
    assert "HDFS_NON_DFS_USE" in (check_of(state, "HDFS_SKEW").hint or "")
    shared_on_purpose = used([60], [60], [60], [8], others=30)
    assert list(obstacles(shared_on_purpose, TEN)) == []
    assert "HDFS_NON_DFS_USE" not in (check_of(shared_on_purpose, "HDFS_SKEW").hint or "")
    assert list(obstacles(of_version(state, "3.4.0"), TEN)) == []


def test_the_balancer_does_not_run_before_an_upgrade_is_finalised() -> None:
    """It exits with UNFINALIZED_UPGRADE, and asks the active NameNode alone."""
    state = used([80], [80], [10], [10])

    def unfinalised(which: str) -> HdfsState:
        return replace(
            state, namenodes=tuple(replace(n, upgrade_finalized=n.state != which) for n in state.namenodes or ())
        )

    for upgrading in (replace(state, rolling_upgrade=RollingUpgrade(under_way=True)), unfinalised("active")):
        assert [r.rule for r in obstacles(upgrading, TEN)] == ["HDFS_BALANCE_UPGRADE"]
    assert list(obstacles(unfinalised("standby"), TEN)) == []
