"""Balancers and filters that do not do what they are told, as operators described them in public."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from bdops.components.es.operations.drain.exclusion import DRAIN, UNDRAIN, target
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.state import Disk, EsState, Index, Queue, Shard, ShardSize
from bdops.components.hdfs.operations.rebalance.imbalance import obstacles, uneven, why_it_stays
from bdops.components.hdfs.operations.rebalance.report import plan_report
from bdops.components.hdfs.state import HdfsState
from tests.field.test_moving_data import GB, TEN, holding, used
from tests.field.test_moving_uneven import having, plan_of
from tests.field.test_reports_hdfs_datanodes import with_datanode
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import cluster, copies


def of_log(tmp_path: Path, *lines: str) -> str:
    (tmp_path / "log").write_text("2024-02-19 10:00:00,001 " + "\n".join(lines) + "\n")
    said = bdops("hdfs", "log", str(tmp_path / "log"), home=tmp_path)
    return " ".join((said.stdout + said.stderr).split())


def skewed(version: str, *, ec_groups: int = 0, active_for_s: int = 90_000) -> HdfsState:
    """Six full and six emptier DataNodes, whose last reports of all blocks are 3,000 s old."""
    state = used(*[[85]] * 6, *[[40]] * 6, version=version)
    assert state.ec_groups is not None
    since = state.taken_at - timedelta(seconds=active_for_s)
    namenodes = tuple(replace(n, state_since=since) for n in state.namenodes or ())
    return replace(state, namenodes=namenodes, ec_groups=replace(state.ec_groups, total=ec_groups))


def notes(state: HdfsState) -> dict[str, Any]:
    return dict(plan_report(state, TEN, None, brief=True).facts)


def test_the_balancer_does_not_start_with_node_groups(tmp_path: Path) -> None:
    """https://github.com/apache/hadoop/pull/7141"""
    assert "NetworkTopologyWithNodeGroup" in of_log(
        tmp_path,
        "ERROR org.apache.hadoop.hdfs.server.balancer.Balancer: Exiting balancer due an exception",
        "java.lang.IllegalArgumentException: Configured cluster topology should be "
        "org.apache.hadoop.net.NetworkTopologyWithNodeGroup",
    )


def test_after_a_failover_the_balancer_copies_and_nothing_is_deleted() -> None:
    """https://github.com/apache/hadoop/pull/3883"""
    old, new = skewed("3.1.0", active_for_s=1200), skewed("3.3.6", active_for_s=1200)
    assert "again and again" in notes(old)["failover"]
    assert "takes no block" in notes(new)["failover"]
    assert "triggerBlockReport" in why_it_stays(new, uneven(new, TEN).over)
    assert "failover" not in notes(skewed("3.1.0"))


@pytest.mark.parametrize(
    ("version", "ec_groups", "active_for_s", "refused"),
    [("3.1.0", 900, 1200, True), ("3.3.2", 900, 1200, False), ("3.1.0", 0, 1200, False), ("3.1.0", 900, 9000, False)],
)
def test_surplus_units_are_not_piled_up_where_hdfs_may_delete_the_wrong_ones(
    version: str, ec_groups: int, active_for_s: int, refused: bool
) -> None:
    found = obstacles(skewed(version, ec_groups=ec_groups, active_for_s=active_for_s), TEN)
    assert [(r.rule, r.acceptable) for r in found] == [("HDFS_BALANCE_SURPLUS", True)] * refused


def test_the_balancer_asks_for_the_wrong_units_during_a_decommission(tmp_path: Path) -> None:
    """https://github.com/apache/hadoop/pull/3679"""

    def failed(block: str) -> str:
        return of_log(
            tmp_path,
            f"WARN org.apache.hadoop.hdfs.server.balancer.Dispatcher: Failed to move {block} with size=134217728",
            f"java.io.IOException: Got error, status=ERROR, status message opReplaceBlock BP-1:{block} received "
            f"exception org.apache.hadoop.hdfs.server.datanode.ReplicaNotFoundException: Replica not found for {block}",
        )

    said = failed("blk_-9223372036854775791_1001")
    assert "HDFS-16333" in said
    assert "No harm" not in said
    assert "No harm" in failed("blk_1073741825_1001")
    for version, told in (("3.1.0", True), ("3.2.4", False), ("3.3.1", True), ("3.3.2", False)):
        state = with_datanode(skewed(version, ec_groups=900), 2, admin_state="decommissioning")
        assert ("erasure coding" in notes(state)) is told
    assert "erasure coding" not in notes(skewed("3.1.0", ec_groups=900))


def test_blocks_are_not_copied_after_the_standby_has_started_anew(tmp_path: Path) -> None:
    """https://github.com/apache/hadoop/pull/6562"""
    assert "fetches the keys anew" in of_log(
        tmp_path,
        "WARN org.apache.hadoop.hdfs.server.datanode.DataNode: Block token verification failed: op=WRITE_BLOCK, "
        "message=Can't re-compute password for block_token_identifier (keyId=7), since the required block key "
        "(keyID=7) doesn't exist.",
    )


def sized(nodes: Sequence[str], shards: Sequence[Shard], gb: int = 10, **more: Any) -> EsState:
    """Nodes with 1000 GiB, and copies of one size."""
    state, held = cluster(nodes, shards, **more), Counter(s.node for s in shards)
    free = {n: (Disk(path="/d", total_bytes=1000 * GB, available_bytes=(1000 - gb * held[n]) * GB),) for n in nodes}
    return replace(
        state,
        sizes=tuple(
            ShardSize(index=s.index, shard=s.shard, node=s.node, docs=1, store_bytes=gb * GB) for s in shards if s.node
        ),
        servers=tuple(replace(s, disks=free[s.name]) for s in state.servers or ()),
        settings=holding({}, [0], [0], [0]).settings,
    )


def spread(index: str, count: int, nodes: Sequence[str]) -> list[Shard]:
    return [s for k in range(count) for s in copies(index, k, [nodes[k % len(nodes)]])]


def mounted(role: str, on: Sequence[str]) -> EsState:
    """Three data nodes, and four of this role, of which these have 48 shards of a snapshot."""
    data, others = ["d1", "d2", "d3"], ["s1", "s2", "s3", "s4"]
    tiers, own = ((role,), "data_content") if role == "data_frozen" else (("warm", "search"), "data")
    old = Index(name="old", shards=48, replicas=0, from_snapshot=True, partial=True, tiers=tiers)
    return sized(
        [*data, *others],
        [*spread("live", 6, data), *spread("old", 48, on)],
        roles={name: [role] for name in others} | {name: ["master", own] for name in data},
        indices=[Index(name="live", shards=6, replicas=0), old],
    )


@pytest.mark.parametrize("role", ["search", "warm", "data_frozen"])
def test_new_nodes_for_mounted_snapshots_stay_empty(role: str) -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/14747; its cause is in 15302."""
    state = mounted(role, ["s1", "s2"])
    for said in (why_uneven(state, None).summary, plan_of(state).summary):
        assert "s1 has 24, s3 has 0" in said
        assert "bdops es reroute move" in said
    assert "4 nodes out of balance" in check_of(state, "ES_SHARD_SKEW").summary
    assert plan_of(mounted(role, ["s1", "s2", "s3", "s4"])).summary == "nothing to do"


def test_nodes_get_no_replicas_while_primaries_are_evened_out() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/16470"""
    nodes = [f"n{n}" for n in range(6)]
    state = sized(nodes, [s for k in range(60) for s in copies("logs", k, [nodes[k % 6], nodes[(k + 1) % 4]])])
    assert "prefer_primary is true" in why_uneven(having(state, {"balance.prefer_primary": "true"}), None).summary


def test_shards_move_off_a_full_node_while_replicas_wait() -> None:
    """https://github.com/elastic/elasticsearch/issues/66758"""
    shards = [s for k in range(13) for s in copies("restored", k, ["n1", None])]
    shards[0] = replace(shards[0], state="RELOCATING", relocating_to="n3")
    found = check_of(sized(["n1", "n2", "n3"], shards, 70), "ES_DISK")
    assert "over the high watermark" in str(found)
    assert "being moved away" in str(found)


def test_shards_leave_the_new_node_that_has_the_fewest() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/22949"""
    shards = [*spread("logs", 60, ["n1", "n2", "n3"]), *spread("other", 4, ["new"])]
    for k, to in ((0, "new"), (1, "new"), (60, "n1"), (61, "n2")):
        shards[k] = replace(shards[k], state="RELOCATING", relocating_to=to)
    state = having(sized(["n1", "n2", "n3", "new"], shards), {"cluster_concurrent_rebalance": "4"})
    assert "needless moves" in why_uneven(state, None).facts["on their way"]


def test_the_index_of_the_day_lies_on_the_new_nodes_alone() -> None:
    """https://github.com/elastic/elasticsearch/issues/27977"""
    old, new = [f"old{n}" for n in range(20)], [f"new{n}" for n in range(10)]
    state = sized([*old, *new], [*spread("before", 560, old), *spread("today", 80, new)])
    hours = {"before": 200, "today": 5}
    indices = (replace(i, created_at=state.taken_at - timedelta(hours=hours[i.name])) for i in state.indices or ())
    full = {"bulk": Queue(waiting=200, most=200, refused=90_000)}
    servers = (replace(s, queues=full) if s.name in new else s for s in state.servers or ())
    state = replace(state, indices=tuple(indices), servers=tuple(servers))
    assert "total_shards_per_node" in (check_of(state, "ES_QUEUES").hint or "")


def excluding_node3(*shards: Shard) -> EsState:
    state = cluster(shards=shards)
    members = (replace(m, address=f"10.0.2.{n}") for n, m in enumerate(state.members or (), 1))
    return having(replace(state, members=tuple(members)), {"exclude._ip": "10.0.2.3"})


def test_an_exclusion_is_not_heeded_since_another_one_was_changed() -> None:
    """https://github.com/elastic/elasticsearch/issues/32721; its cause is in 55815."""
    stays = excluding_node3(*copies("logs", 0, ["node3"]))
    assert "changed last" in check_of(stays, "ES_ALLOCATION_EXCLUDES").summary
    comes = excluding_node3(*copies("logs", 0, ["node1"], state="RELOCATING", relocating_to="node3"))
    assert "changed last" in check_of(comes, "ES_ALLOCATION_EXCLUDES").summary
    leaves = excluding_node3(*copies("logs", 0, ["node3"], state="RELOCATING", relocating_to="node1"))
    assert "changed last" not in check_of(leaves, "ES_ALLOCATION_EXCLUDES").summary


@pytest.mark.parametrize("act", [DRAIN, UNDRAIN])
def test_a_drain_says_which_exclusions_its_own_one_may_end(act: str) -> None:
    state = excluding_node3(*copies("logs", 0, ["node2"]))
    assert state.settings
    assert "exclude._ip" not in (target(state, ["node2"], act).note or ""), "it is sent along, and stays in force"
    in_file = replace(state, settings=type(state.settings)(defaults=state.settings.persistent))
    assert "exclude._ip" in (target(in_file, ["node2"], act).note or "")
    assert "heed" not in (target(having(state, {"exclude._name": "node3"}), ["node2"], act).note or "")
