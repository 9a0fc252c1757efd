"""Racks, upgrades and uneven DataNodes, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.hdfs.checks import CHECKS
from bdops.components.hdfs.collect.collector import _unheard
from bdops.components.hdfs.state import (
    DataNodeProbe,
    ExpectedInstance,
    HdfsState,
    JournalStream,
    Pending,
    RollingUpgrade,
)
from bdops.components.hdfs.views.lists import datanodes
from tests.field.test_common_hdfs import hint
from tests.field.test_reports_hdfs_datanodes import TB, WHOLE, cluster, with_datanode
from tests.support.answers import check_of, checks_of


def with_namenode(state: HdfsState, number: int, /, **fields: Any) -> HdfsState:
    changed = (replace(n, **fields) if i == number else n for i, n in enumerate(state.namenodes or ()))
    return replace(state, namenodes=tuple(changed))


def on_racks(*racks: str, inventory: tuple[str, ...] = ()) -> HdfsState:
    """A DataNode on each of these racks, and what racks the inventory gives them, one after the other."""
    state = cluster(len(racks))
    for number, rack in enumerate(racks, 1):
        state = with_datanode(state, number, rack=rack)
    theirs = dict(zip((f"dn-{n}" for n in range(1, len(racks) + 1)), inventory, strict=False))

    def placed(e: ExpectedInstance) -> ExpectedInstance:
        return replace(e, rack=theirs.get(e.host))

    return replace(state, expected=tuple(placed(e) for e in state.expected or ()))


class TestRacks:
    @pytest.mark.parametrize(
        "fallback",
        ["/eqiad/default/rack", "/default/rack", "/default/rack0", "/rack-unknown", "/default-rack", "/default"],
    )
    def test_a_new_datanode_that_the_table_of_racks_does_not_know(self, fallback: str) -> None:
        """Each site's script has a name of its own for what it does not know. All checks were OK.

        https://wikitech.wikimedia.org/wiki/Data_Platform/Systems/Hadoop/Alerts
        """
        found = check_of(on_racks("/eqiad/A/1", "/eqiad/A/1", "/eqiad/B/3", fallback), "HDFS_DEFAULT_RACK")
        assert [(f.object, f.severity) for f in found.objects] == [("batch/hdfs/dn-4/datanode", Severity.WARNING)]

    def test_a_site_that_is_called_default_has_racks(self) -> None:
        state = on_racks("/default/r1", "/default/r2", "/second/r1", "/second/r2")
        assert check_of(state, "HDFS_DEFAULT_RACK").severity is Severity.OK

    def test_hdfs_was_never_told_of_the_racks_that_there_are(self) -> None:
        state = on_racks(*["/default-rack"] * 4, inventory=("a", "a", "b", "b"))
        found = check_of(state, "HDFS_DEFAULT_RACK")
        assert found.severity is Severity.WARNING
        assert "net.topology.script.file.name" in (found.hint or "")
        assert check_of(on_racks(*["/default-rack"] * 4), "HDFS_DEFAULT_RACK").severity is Severity.OK
        one = on_racks(*["/default-rack"] * 4, inventory=("a", "a", "a", "a"))
        assert check_of(one, "HDFS_DEFAULT_RACK").severity is Severity.OK

    def test_a_host_was_moved_and_the_table_of_racks_was_not(self) -> None:
        state = on_racks("/r1", "/r1", "/r1", "/r2", "/r2", "/r2", inventory=("a", "a", "b", "b", "b", "b"))
        found = check_of(state, "HDFS_DEFAULT_RACK")
        assert [f.object for f in found.objects] == ["batch/hdfs/dn-3/datanode"]
        assert "dn-3" not in found.summary

    @pytest.mark.parametrize(
        "inventory",
        [("zone-a", "zone-a", "zone-a", "zone-a"), ("1", "2", "3", "4"), ("a", "a", "b", "b"), ("b", "b", "a", "a")],
    )
    def test_finer_and_coarser_racks_are_no_contradiction(self, inventory: tuple[str, ...]) -> None:
        state = on_racks("/r1", "/r1", "/r2", "/r2", inventory=inventory)
        assert check_of(state, "HDFS_DEFAULT_RACK").severity is Severity.OK


def unregistered(**probe: Any) -> HdfsState:
    """The NameNode knows two of three DataNodes; the third said this when it was asked."""
    state = cluster(3)
    mine = (DataNodeProbe(instance="batch/hdfs/dn-3/datanode", **probe),) if probe else None
    return replace(state, datanodes=(state.datanodes or ())[:2], datanode_probes=mine)


class TestDataNodesThatAreNotKnown:
    def test_one_that_runs_is_not_to_be_started(self) -> None:
        """The NameNode found no name for its address, and did not let it in. The advice was to start it.

        https://github.com/stackabletech/hdfs-operator/issues/361
        """
        found = check_of(unregistered(uptime_s=90000), "HDFS_DATANODE_MISSING")
        assert "it runs" in found.objects[0].detail
        assert "cannot be resolved" in (found.hint or "")
        assert "start the DataNode" not in (found.hint or "")

    def test_one_that_answers_with_an_error_runs_too(self) -> None:
        said = hint(unregistered(error="AccessControlException", error_kind="answered"), "HDFS_DATANODE_MISSING")
        assert said.startswith("read the log")

    def test_a_check_asks_it_itself(self) -> None:
        """It asked those alone that the NameNode had once known."""
        assert _unheard(unregistered()) == {"batch/hdfs/dn-3/datanode"}
        assert _unheard(with_datanode(cluster(3), 2, live=False)) == {"batch/hdfs/dn-2/datanode"}

    def test_one_that_has_just_started_reads_its_disks_first(self) -> None:
        assert hint(unregistered(uptime_s=40), "HDFS_DATANODE_MISSING").startswith("wait")

    def test_one_that_does_not_run_is_started(self) -> None:
        state = unregistered(error="nothing listens on port 9867 of 10.0.3.3", error_kind="not_running")
        assert "nothing listens" in check_of(state, "HDFS_DATANODE_MISSING").objects[0].detail
        assert hint(state, "HDFS_DATANODE_MISSING").startswith("start the DataNode")
        assert hint(unregistered(), "HDFS_DATANODE_MISSING").startswith("start the DataNode")

    def test_one_that_says_nothing_may_hang(self) -> None:
        state = unregistered(error="no answer within 3 s", error_kind="silent")
        assert "jstack" in hint(state, "HDFS_DATANODE_MISSING")

    def test_all_of_them_after_a_power_cut(self) -> None:
        """They ran for a minute, and were to be started, or taken out of the inventory."""
        state = replace(cluster(4), datanodes=(), pending=Pending(reconstruction=0, total_blocks=90000))
        why = "The reported blocks 0 needs additional 89910 blocks to reach the threshold 0.9990 of total blocks 90000."
        told = {"safe_mode": True, "safe_mode_reason": why, "live_datanodes": 0, "reported_datanodes": 0}
        state = with_namenode(state, 0, **told)

        def said_by_all(**probe: Any) -> HdfsState:
            names = (e.name for e in state.expected_of("datanode"))
            return replace(state, datanode_probes=tuple(DataNodeProbe(instance=n, **probe) for n in names))

        begun = said_by_all(uptime_s=60)
        assert hint(begun, "HDFS_SAFE_MODE").startswith("wait")
        assert hint(begun, "HDFS_DATANODE_MISSING").startswith("wait")
        assert hint(said_by_all(uptime_s=9000), "HDFS_DATANODE_MISSING").startswith("no DataNode has registered")
        down = said_by_all(error="nothing listens on port 9867", error_kind="not_running")
        assert hint(down, "HDFS_SAFE_MODE").startswith("start the DataNodes")
        assert hint(down, "HDFS_DATANODE_MISSING").startswith("start the DataNode")

    def test_the_list_says_it_too(self) -> None:
        rows = list(datanodes(unregistered(uptime_s=90000), with_problems=True).tables[0].rows)
        assert "it runs" in rows[0]["problem"]


class TestUpgrades:
    """DataNodes ended for want of memory in the upgrade, and blocks were missing. The way back was to be given up.

    https://community.cloudera.com/t5/Community-Articles/Explaining-quot-block-missing-quot-and-quot-block-corruption/ta-p/373089
    """

    lost = replace(WHOLE, low_redundancy=70000, missing=1200)

    def test_no_upgrade_is_finalised_while_blocks_are_missing(self) -> None:
        state = with_namenode(cluster(8), 0, upgrade_finalized=False)
        assert "-finalizeUpgrade" in hint(state, "HDFS_UPGRADE")
        assert hint(replace(state, replicated_blocks=self.lost), "HDFS_UPGRADE").startswith("do not finalise it now")
        groups = replace(state, ec_groups=replace(WHOLE, missing=3))
        assert hint(groups, "HDFS_UPGRADE").startswith("do not finalise it now")

    def test_nor_while_nobody_counts_them(self) -> None:
        state = with_namenode(cluster(8), 0, upgrade_finalized=False, safe_mode=True, safe_mode_reason="x")
        assert hint(state, "HDFS_UPGRADE").startswith("do not finalise it now")

    def test_nor_while_some_servers_run_the_old_version(self) -> None:
        state = cluster(4)
        began = state.taken_at - timedelta(days=20)
        state = replace(state, rolling_upgrade=RollingUpgrade(under_way=True, rollback_image=True, started_at=began))
        assert "-rollingUpgrade finalize" in hint(with_datanode(state, 3, version="3.1.1"), "HDFS_ROLLING_UPGRADE")
        old = hint(with_datanode(state, 3, version="2.10.2"), "HDFS_ROLLING_UPGRADE")
        assert old.startswith("do not finalise it now: 1 server with 2.10.2")
        # The active NameNode may be the one that was left behind.
        assert "Bring all to the newest first" in hint(with_datanode(state, 3, version="3.3.4"), "HDFS_ROLLING_UPGRADE")

    def test_nor_a_rolling_one_whatever_else_it_holds_up(self) -> None:
        state = cluster(8, replicated_blocks=self.lost)
        began = state.taken_at - timedelta(days=20)
        state = replace(state, rolling_upgrade=RollingUpgrade(under_way=True, rollback_image=True, started_at=began))
        for number in range(1, 9):
            state = with_datanode(state, number, used_bytes=9 * TB, remaining_bytes=TB // 4)
        state = with_datanode(state, 8, used_bytes=TB, remaining_bytes=TB // 4)
        assert hint(state, "HDFS_SKEW").startswith("wait with the balancer")
        for code in ("HDFS_ROLLING_UPGRADE", "HDFS_CAPACITY"):
            assert "do not finalise it now" in hint(state, code), code
            well = replace(state, replicated_blocks=WHOLE)
            assert "do not finalise it now" not in hint(well, code), code


LOW = (
    "Safe mode is ON. Resources are low on NN. Please add or free up more resourcesthen turn off safe mode manually. "
    'Use "hdfs dfsadmin -safemode leave" to turn off safe mode.'
)


class TestSafeModeForWantOfRoom:
    def test_it_comes_back_though_there_is_room(self) -> None:
        """More disks were asked for than there are: it never ended, and the advice was to make room.

        https://github.com/apache/hadoop/pull/4653
        """
        state = with_namenode(cluster(4), 0, safe_mode=True, safe_mode_reason=LOW)
        assert "dfs.namenode.resource.checked.volumes.minimum" in hint(state, "HDFS_SAFE_MODE")

    def test_a_directory_that_was_given_up_has_no_room(self) -> None:
        state = with_namenode(cluster(4), 0, safe_mode=True, safe_mode_reason=LOW, failed_name_dirs=("/nn/2",))
        assert "/nn/2" in hint(state, "HDFS_SAFE_MODE")


def sized(*sizes: tuple[float, float], racks: tuple[str, ...] = ()) -> HdfsState:
    """A DataNode for each: capacity and what HDFS has there, in TB."""
    state = cluster(len(sizes))
    for number, (capacity, used) in enumerate(sizes, 1):
        room = {"capacity_bytes": int(capacity * TB), "used_bytes": int(used * TB)}
        state = with_datanode(state, number, remaining_bytes=int((capacity - used) * TB), **room)
        if racks:
            state = with_datanode(state, number, rack=racks[number - 1])
    return state


class TestUnevenDataNodes:
    def test_small_datanodes_fill_up_again(self) -> None:
        """8 TB and 3 TB: the balancer helps for a while.

        https://docs.acceldata.io/odp/kb-articles/understanding-hdfs-balancing-in-odp-clusters-with-mixed-datanode
        """
        state = sized((8, 4), (8, 4), (8, 4), (3, 2.8), (3, 2.8))
        for code in ("HDFS_SKEW", "HDFS_DATANODE_FULL"):
            assert "bdops hdfs rebalance" in hint(state, code), code
            assert "AvailableSpaceBlockPlacementPolicy" in hint(state, code), code

    def test_full_ones_of_the_usual_size_are_balanced(self) -> None:
        state = sized((8, 3), (8, 3), (8, 3), (8, 7.6), (8, 3))
        assert "AvailableSpace" not in hint(state, "HDFS_SKEW")
        assert "AvailableSpace" not in hint(state, "HDFS_DATANODE_FULL")

    def test_a_new_empty_one_is_balanced(self) -> None:
        assert hint(sized((8, 5), (8, 5), (8, 5), (8, 0), (8, 5)), "HDFS_SKEW").startswith("run the balancer")

    def test_three_datanodes_have_a_copy_of_all(self) -> None:
        """Of different sizes: a balancer finds no DataNode that has not got the block yet."""
        state = sized((8, 2.8), (8, 2.8), (3, 2.8))
        for code in ("HDFS_SKEW", "HDFS_DATANODE_FULL"):
            assert "balancer can move next to nothing" in hint(state, code), code
        some_have_one = replace(state, pending=Pending(reconstruction=0, total_blocks=200000))
        assert "next to nothing" not in hint(some_have_one, "HDFS_SKEW")

    def test_the_smaller_of_two_racks_has_a_copy_of_all(self) -> None:
        """Each block is on two racks, so a third of the copies at least is on the small one."""
        racks = ("/r1",) * 5 + ("/r2",)
        state = sized((10, 3.4), (10, 3.4), (10, 3.4), (10, 3.4), (10, 3.4), (10, 9.5), racks=racks)
        for code in ("HDFS_SKEW", "HDFS_DATANODE_FULL"):
            assert "rack /r2" in hint(state, code), code
        third = sized(
            (10, 3.4), (10, 3.4), (10, 3.4), (10, 3.4), (10, 3.4), (10, 9.5), racks=("/r1", "/r3", *racks[2:])
        )
        assert "rack /r2" not in hint(third, "HDFS_SKEW")

    def test_a_full_one_that_leaves_is_no_matter_of_the_balancer(self) -> None:
        state = sized((8, 4), (8, 4), (8, 4), (8, 7.9), racks=("/r1", "/r1", "/r1", "/r2"))
        assert "rebalance" in hint(with_datanode(state, 4, admin_state="decommissioning"), "HDFS_DATANODE_FULL")


class TestSlowNameNodes:
    def slow(self, number: int, **fields: Any) -> HdfsState:
        state = with_namenode(cluster(4), 1 - number, rpc_wait_ms=2.0, rpc_waiting=0)
        return with_namenode(state, number, rpc_wait_ms=6500.0, rpc_waiting=300, **fields)

    def test_nobody_asks_a_standby_much(self) -> None:
        """It had long waits and nothing in its log; the advice was to look for a busy user there.

        https://community.cloudera.com/t5/Support-Questions/Standby-Namenode-is-getting-RPC-latency-bad-health-alert/m-p/43131
        """
        said = hint(self.slow(1), "HDFS_RPC_QUEUE")
        assert "TopUserOpCounts" not in said
        assert "do not fail over to it" in said

    def test_the_users_of_an_active_one_or_an_observer_are(self) -> None:
        assert "TopUserOpCounts" in hint(self.slow(0, version="3.4.1"), "HDFS_RPC_QUEUE")
        assert "TopUserOpCounts" in hint(self.slow(1, state="observer", version="3.4.1"), "HDFS_RPC_QUEUE")

    def test_a_full_heap_comes_first(self) -> None:
        state = self.slow(0, heap_used_bytes=97, heap_max_bytes=100)
        assert hint(state, "HDFS_RPC_QUEUE").startswith("see HDFS_NAMENODE_HEAP first")

    def test_one_that_started_just_now_hears_all_datanodes(self) -> None:
        state = self.slow(0)
        state = with_namenode(state, 0, started_at=state.taken_at - timedelta(minutes=12))
        assert hint(state, "HDFS_RPC_QUEUE").startswith("wait")

    def test_slow_journalnodes_hold_up_all_writers(self) -> None:
        late = tuple(
            JournalStream(address=f"10.0.2.{n}:8485", written_txid=81000, behind_txns=200, behind_s=s)
            for n, s in ((1, 0.0), (2, 8.0), (3, 9.0))
        )
        assert hint(replace(self.slow(0), journal_streams=late), "HDFS_RPC_QUEUE").startswith("see HDFS_JOURNAL_LAG")
        one = (replace(late[0]), replace(late[1], behind_s=0.0), late[2])
        assert "JOURNAL_LAG first" not in hint(replace(self.slow(0), journal_streams=one), "HDFS_RPC_QUEUE")


def test_a_corrupt_copy_is_why_a_block_has_too_few() -> None:
    state = cluster(6, racks=2, replicated_blocks=replace(WHOLE, low_redundancy=1, corrupt=1))
    assert hint(state, "HDFS_UNDER_REPLICATED").startswith("see HDFS_CORRUPT_REPLICAS")


def test_a_healthy_cluster_hears_nothing_of_all_this() -> None:
    state = replace(cluster(6, racks=2), pending=Pending(reconstruction=0, total_blocks=180000))
    state = replace(state, namenodes=tuple(replace(n, rpc_wait_ms=1.0) for n in state.namenodes or ()))
    state = replace(state, datanodes=tuple(replace(d, transfers=2) for d in state.datanodes or ()))
    found = checks_of(state)
    assert {c.code for c in CHECKS if c.code in found and found[c.code].severity is not Severity.OK} == set()
