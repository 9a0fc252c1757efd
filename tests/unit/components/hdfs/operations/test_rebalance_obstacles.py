"""The safety checks and known pitfalls of the balancer."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.hdfs.operations.rebalance.balancer import balancer_error
from bdops.components.hdfs.operations.rebalance.imbalance import BalanceGoal, obstacles
from bdops.components.hdfs.operations.rebalance.pitfalls import (
    explain_apparent_imbalance,
    find_obstacles,
    find_version_pitfalls,
)
from bdops.components.hdfs.state import HdfsState, Pending, RollingUpgrade
from bdops.transport.detached import DetachedState
from tests.support.hdfs.states import cluster_with_volumes, volume, with_datanode, with_namenodes

TEN = BalanceGoal(threshold=10)


def filled(*percents: int, version: str = "3.3.6") -> HdfsState:
    return cluster_with_volumes(*([volume(percent)] for percent in percents), version=version)


def with_ec_groups(state: HdfsState, total: int = 900) -> HdfsState:
    assert state.ec_groups
    return replace(state, ec_groups=replace(state.ec_groups, total=total))


def after_failover(version: str, *, ago_s: int = 1200) -> HdfsState:
    """The last block reports are two hours old."""
    state = filled(85, 85, 40, 40, version=version)
    return with_namenodes(state, state_since=state.taken_at - timedelta(seconds=ago_s))


def rules(state: HdfsState, goal: BalanceGoal = TEN) -> dict[str, bool]:
    """Return whether the operator may accept each rule that applies."""
    return {reason.rule: reason.acceptable for reason in obstacles(state, goal)}


def causes(state: HdfsState) -> set[str]:
    return {advice.id for advice in (find_obstacles(state) | find_version_pitfalls(state)).values()}


def test_full_datanodes_beside_empty_ones_may_be_balanced() -> None:
    state = filled(100, 99, 11, 11)
    assert (rules(state), causes(state)) == ({}, set())


@pytest.mark.parametrize(
    ("other_gb", "version", "expected"),
    [(91, "3.3.6", {"HDFS_BALANCE_ROOM": True}), (30, "3.3.6", {}), (91, "3.4.0", {})],
)
def test_a_target_that_is_full_of_non_dfs_files(other_gb: int, version: str, expected: dict[str, bool]) -> None:
    state = cluster_with_volumes(*[[volume(60)]] * 3, [volume(8, other_gb=other_gb)], version=version)
    assert rules(state) == expected


def test_data_directories_on_one_disk_are_never_accepted() -> None:
    shared = [volume(3000, 40_000, other_gb=33_000)] * 12
    state = cluster_with_volumes(shared, *[[volume(30_000, 40_000)]] * 5)
    assert rules(state) == {"HDFS_BALANCE_DISKS": False}


def test_targets_that_already_hold_every_block() -> None:
    state = cluster_with_volumes(*[[volume(85)]] * 3, *[[volume(256, 800)]] * 2)
    for number, blocks in enumerate((1000, 1000, 1000, 3000, 3000), 1):
        state = with_datanode(state, number, blocks=blocks)
    three_replicas = replace(state, pending=Pending(reconstruction=0, total_blocks=3000))
    assert rules(three_replicas) == {"HDFS_BALANCE_COPIES": True}
    assert rules(three_replicas, BalanceGoal(threshold=50)) == {}
    assert rules(replace(state, pending=Pending(reconstruction=0, total_blocks=4500))) == {}


def test_the_active_namenode_must_have_finalized_its_upgrade() -> None:
    state, refused = filled(80, 80, 10, 10), {"HDFS_BALANCE_UPGRADE": False}
    assert rules(replace(state, rolling_upgrade=RollingUpgrade(under_way=True))) == refused
    assert rules(with_namenodes(state, "active", upgrade_finalized=False)) == refused
    assert rules(with_namenodes(state, "standby", upgrade_finalized=False)) == {}


@pytest.mark.parametrize(
    ("version", "groups", "ago_s", "refused"),
    [("3.1.0", 900, 1200, True), ("3.3.2", 900, 1200, False), ("3.1.0", 0, 1200, False), ("3.1.0", 900, 9000, False)],
)
def test_excess_units_must_not_pile_up_where_hdfs_may_delete_the_wrong_ones(
    version: str, groups: int, ago_s: int, refused: bool
) -> None:
    state = with_ec_groups(after_failover(version, ago_s=ago_s), groups)
    assert rules(state) == ({"HDFS_BALANCE_SURPLUS": True} if refused else {})


def test_the_effect_of_a_recent_failover_depends_on_the_version() -> None:
    assert causes(after_failover("3.1.0")) == {"hdfs.balancer.loops_after_failover"}
    assert causes(after_failover("3.3.6")) == {"hdfs.balancer.skips_after_failover"}
    assert causes(after_failover("3.1.0", ago_s=90_000)) == set()


@pytest.mark.parametrize(
    ("version", "affected"), [("3.1.0", True), ("3.2.4", False), ("3.3.1", True), ("3.3.2", False)]
)
def test_erasure_coded_moves_fail_during_a_decommission(version: str, affected: bool) -> None:
    state = with_ec_groups(filled(85, 85, 40, 40, version=version))
    assert causes(state) == set()
    leaving = with_datanode(state, 2, admin_state="decommissioning")
    assert causes(leaving) == ({"hdfs.balancer.erasure_coding"} if affected else set())


def test_pending_deletions_and_stale_datanodes() -> None:
    state = with_datanode(filled(80, 80, 80, 0), 4, contact_age_s=100.0)
    state = replace(state, pending=Pending(reconstruction=0, deletion=5_000_000, total_blocks=900_000))
    assert causes(state) == {"hdfs.balancer.pending_deletions", "hdfs.balancer.stale_datanodes"}


def test_erasure_coding_fills_a_small_rack() -> None:
    state = with_datanode(with_ec_groups(filled(30, 30, 30, 90)), 4, rack="/small")
    assert causes(state) == {"hdfs.balancer.small_rack"}


@pytest.mark.parametrize(
    ("version", "expected"),
    [
        ("2.7.2", {"mover_threads", "low_default_bandwidth", "old_mover"}),
        ("2.7.4", {"low_default_bandwidth"}),
        ("2.8.1", {"mover_threads"}),
        ("3.3.6", {"mixed_storage"}),
        ("3.4.0", set()),
    ],
)
def test_pitfalls_of_old_versions(version: str, expected: set[str]) -> None:
    state = with_ec_groups(cluster_with_volumes(*[[volume(50), volume(10, kind="SSD")]] * 3, version=version))
    assert causes(state) == {f"hdfs.balancer.{name}" for name in expected}


def test_why_balanced_datanodes_look_unbalanced() -> None:
    assert explain_apparent_imbalance(filled(41, 50, 59), 10).keys() == {"threshold"}
    shared = cluster_with_volumes([volume(40)], [volume(40)], [volume(40, other_gb=50)])
    assert explain_apparent_imbalance(shared, 10).keys() == {"other files"}
    assert explain_apparent_imbalance(filled(40, 42), 10) == {}


@pytest.mark.parametrize(
    ("namenodes", "own_lock"),
    [("hdfs://prod/, hdfs://prod", True), ("hdfs://prod, hdfs://nn1:8020", True), ("hdfs://prod", False)],
)
def test_a_balancer_with_one_nameservice_twice_finds_its_own_lock(namenodes: str, own_lock: bool) -> None:
    locked = "java.io.IOException: Another Balancer is running..  Exiting ..."
    output = f"INFO balancer.Balancer: namenodes  = [{namenodes}]\n{locked}"
    error = balancer_error(
        filled(80, 20), TEN, DetachedState(state="ended", started=True, exit_status=252, output=output)
    )
    assert ("fs.defaultFS" in (error.hint or "")) is own_lock
