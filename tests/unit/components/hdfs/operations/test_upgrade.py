"""The preflight, the order, and the limits of an HDFS upgrade's rollback."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.operations.driver import HdfsDriver
from bdops.components.hdfs.operations.upgrade.actions import finalize_obstacles
from bdops.components.hdfs.operations.upgrade.free_space import FreeSpace
from bdops.components.hdfs.operations.upgrade.upgrader import FINALIZE, PREPARE, HdfsUpgrader
from bdops.components.hdfs.state import DataNodeProbe, HdfsState, RollingUpgrade
from bdops.core.gate import evaluate
from bdops.core.model import Service
from bdops.core.plan import EXEMPT, UPGRADED, Step
from bdops.errors import Refused, StateUnknown
from bdops.snapshots.planning import RequestInfo
from bdops.transport.ssh.pool import SshPool
from bdops.upgrades.actions import VERIFY_VERSION
from bdops.upgrades.catalog import read_catalog
from bdops.upgrades.planning import plan_finalization
from tests.support.hdfs.states import cluster, datanode, deployment_of, healthy, with_datanode, with_namenodes

SERVICE = Service(start_upgraded=("start-upgraded",))
QUERYING = {"HDFS_UPGRADE_JAVA", "HDFS_UPGRADE_SPACE", "HDFS_UPGRADE_SPACE_LOW"}
NN1, NN2 = "prod/hdfs/node1/namenode", "prod/hdfs/node2/namenode"
NOW = healthy().taken_at
OPEN = RollingUpgrade(under_way=True, rollback_image=True, started_at=NOW - timedelta(hours=1))


def running(namenodes: str, datanodes: str = "3.3.6", **fields: Any) -> HdfsState:
    """Return a cluster whose NameNodes started a minute ago."""
    state = with_namenodes(healthy(), version=namenodes, started_at=NOW - timedelta(minutes=1))
    return replace(state, datanodes=tuple(replace(d, version=datanodes) for d in state.datanodes or ()), **fields)


def driver(state: HdfsState, service: Service = SERVICE) -> HdfsDriver:
    return HdfsDriver(deployment_of(state, service), SshPool())


def upgrader(state: HdfsState) -> HdfsUpgrader:
    return driver(state).upgrader()


def concerns(state: HdfsState, selected: list[str] | None = None, service: Service = SERVICE) -> dict[str, list[str]]:
    """Return the objects of each rule that needs only the state, and finds any."""
    hdfs = driver(state, service).upgrader()
    conditions = hdfs.conditions(state, hdfs.upgrade(state, "3.5", selected))
    assert conditions.keys() == read_catalog("hdfs").rules.keys()
    objects = {code: [c.object for c in conditions[code]()] for code in conditions.keys() - QUERYING}
    return {code: names for code, names in objects.items() if names}


def without(state: HdfsState, *names: str) -> HdfsState:
    return replace(
        state,
        expected=tuple(e for e in state.expected or () if e.name not in names),
        namenodes=tuple(n for n in state.namenodes or () if n.instance not in names),
    )


def test_a_healthy_cluster_has_only_the_notice_on_its_journalnodes() -> None:
    names = [f"prod/hdfs/node{n}/journalnode" for n in (1, 2, 3)]
    assert concerns(running("3.3.6")) == {"HDFS_UPGRADE_JOURNALNODES": names}


@pytest.mark.parametrize(
    ("state", "code", "objects"),
    [
        (without(running("3.3.6"), NN2), "HDFS_UPGRADE_HA", ["prod/hdfs"]),
        (without(running("3.3.6"), "prod/hdfs/node2/zkfc"), "HDFS_UPGRADE_HA", ["prod/hdfs"]),
        (with_namenodes(running("3.3.6"), "standby", safe_mode=True), "HDFS_UPGRADE_SAFE_MODE", [NN2]),
        (with_namenodes(running("3.3.6"), "active", upgrade_finalized=False), "HDFS_UPGRADE_UNFINALIZED", [NN1]),
        (running("3.3.6", rolling_upgrade=OPEN), "HDFS_UPGRADE_ALREADY_PREPARED", ["prod/hdfs"]),
        (running("3.5.0", beside=(running("3.3.6"),)), "HDFS_UPGRADE_FEDERATION", [NN1, NN2]),
    ],
)
def test_the_preflight_names_a_problem(state: HdfsState, code: str, objects: list[str]) -> None:
    problems = concerns(state)
    del problems["HDFS_UPGRADE_JOURNALNODES"]
    assert problems == {code: objects}


def test_only_a_namenode_that_is_still_old_needs_the_start_command() -> None:
    half = with_namenodes(running("3.3.6", rolling_upgrade=OPEN), "standby", version="3.5.0")
    assert concerns(half, service=Service())["HDFS_UPGRADE_START_COMMAND"] == [NN1]


def test_datanodes_are_not_upgraded_before_the_namenodes() -> None:
    assert concerns(running("3.3.6"), [datanode(4)]) == {"HDFS_UPGRADE_ORDER": [NN1, NN2]}
    assert concerns(running("3.5.0"), [datanode(4)]) == {}


def test_the_standby_is_the_canary_and_each_controller_follows_its_namenode() -> None:
    state = running("3.3.6")
    hdfs = upgrader(state)
    upgrade = hdfs.upgrade(state, "3.5", None)
    assert [target.acts for target in hdfs.preparations(state, upgrade)] == [(PREPARE,)]
    assert [target.name.split("/", 2)[2] for target in hdfs.restarts(state, upgrade)] == [
        *("node2/namenode", "node2/zkfc", "node1/namenode", "node1/zkfc"),
        *(f"node{n}/datanode" for n in (1, 2, 3, 4)),
    ]


@pytest.mark.parametrize(("count", "ranks"), [(4, 4), (11, 1)])
def test_few_datanodes_are_upgraded_one_at_a_time(count: int, ranks: int) -> None:
    state = cluster(count)
    targets = upgrader(state).restarts(state, upgrader(state).upgrade(state, "3.6", None))
    assert len({target.rank for target in targets if target.role == "datanode"}) == ranks


def test_an_open_upgrade_refuses_every_restart_but_its_own() -> None:
    state = running("3.5.0", rolling_upgrade=OPEN)
    hdfs = upgrader(state)
    target = hdfs.restarts(state, hdfs.upgrade(state, "3.5", None))[0]
    facts = driver(state).gate(state, {})
    assert [reason.rule for reason in evaluate(facts, {target.name}).reasons] == ["HDFS_ROLLING_UPGRADE"]
    assert evaluate(facts, {target.name}, target.args[EXEMPT]).reasons == ()


def test_a_namenode_starts_with_the_option_until_the_upgrade_is_finalized() -> None:
    def upgraded(state: HdfsState) -> list[str]:
        return [t.name for t in driver(state).targets(state, [NN2, datanode(4)], "start") if t.args.get(UPGRADED)]

    assert (upgraded(running("3.5.0", rolling_upgrade=OPEN)), upgraded(running("3.5.0"))) == ([NN2], [])


def test_no_image_is_downloaded_once_the_upgrade_is_prepared() -> None:
    """The NameNodes would answer with HTTP 410."""
    state = running("3.3.6", rolling_upgrade=OPEN)
    assert upgrader(state).snapshot(state, "name", None, RequestInfo("tester", None, NOW)) == ()


def test_a_datanode_that_a_finalized_upgrade_left_behind_opens_no_new_one() -> None:
    state = running("3.5.0")
    assert upgrader(state).preparations(state, upgrader(state).upgrade(state, "3.5", None)) == ()


def test_journalnodes_are_not_upgraded_under_an_old_namenode() -> None:
    journalnodes = [f"prod/hdfs/node{n}/journalnode" for n in (1, 2, 3)]
    assert concerns(running("3.3.6"), journalnodes) == {"HDFS_UPGRADE_SHARED_HOST": [NN1, NN2]}
    assert concerns(running("3.3.6"), journalnodes[2:]) == concerns(running("3.5.0"), journalnodes) == {}


def test_a_dead_datanode_is_skipped_and_finalize_can_accept_it() -> None:
    state = with_datanode(running("3.5.0", rolling_upgrade=OPEN), 4, live=False)
    assert concerns(state)["HDFS_UPGRADE_SKIPPED"] == [datanode(4)]
    done = with_datanode(running("3.5.0", "3.5.0", rolling_upgrade=OPEN), 4, live=False, version="3.3.6")
    assert [target.acts for target in plan_finalization(upgrader(done), done)] == [(FINALIZE,)]
    assert [(r.rule, r.acceptable) for r in finalize_obstacles(HdfsView(done))] == [("HDFS_UPGRADE_DEAD", True)]


def test_a_stopped_datanode_has_no_version_and_counts_unless_it_is_decommissioned() -> None:
    probe = DataNodeProbe(instance=datanode(4), error="refused", error_kind="not_running")
    state = with_datanode(running("3.5.0", datanode_probes=(probe,)), 4, contact_age_s=60)
    assert upgrader(state).upgrade(state, "3.5", None).versions[datanode(4)] is None
    removed = with_datanode(state, 4, admin_state="decommissioned")
    assert datanode(4) not in upgrader(removed).default_servers(removed)


def step(name: str) -> Step:
    args = {"upgrade_to": "3.5", "upgrade_from": "3.3.6"}
    role = name.rpartition("/")[2]
    return Step(id="1", component="hdfs", name=name, instance=name, role=role, acts=(VERIFY_VERSION,), args=args)


def undo_refusal(state: HdfsState, *names: str) -> str | None:
    try:
        driver(state).require_undoable(state, [step(name) for name in names])
    except Refused as e:
        return e.code
    return None


@pytest.mark.parametrize(
    ("upgrade", "code"),
    [
        (OPEN, None),
        (RollingUpgrade(under_way=False), "UPGRADE_NO_ROLLBACK"),
        (replace(OPEN, started_at=NOW), "UPGRADE_NO_ROLLBACK"),
        (None, "UPGRADE_NO_ROLLBACK"),
    ],
    ids=["open", "finalized", "finalized and prepared again", "unknown"],
)
def test_an_undo_needs_the_old_layout(upgrade: RollingUpgrade | None, code: str | None) -> None:
    assert undo_refusal(running("3.5.0", rolling_upgrade=upgrade), NN1, NN2) == code


def test_namenodes_are_not_downgraded_below_their_datanodes() -> None:
    state = running("3.5.0", "3.5.0", rolling_upgrade=OPEN)
    assert undo_refusal(state, NN1, NN2) == "HDFS_UPGRADE_ORDER"
    assert undo_refusal(state, NN1, NN2, *map(datanode, (1, 2, 3, 4))) is None


@pytest.mark.parametrize(
    ("old", "new", "rollback"),
    [
        ("3.3.6", "3.5", "until-finalize"),
        ("3.1.1", "3.1.4", "until-finalize"),
        ("3.2.4", "3.3", "never"),
        ("2.10.2", "3.4", "never"),
        ("2.9.2", "3.3", None),
    ],
)
def test_a_downgrade_is_offered_only_to_a_release_that_reads_the_new_files(
    old: str, new: str, rollback: str | None
) -> None:
    path = read_catalog("hdfs").path(old, new)
    assert (path and path.rollback) == rollback


def test_the_rollback_is_printed_only_while_its_image_exists() -> None:
    states = [running("3.5.0", rolling_upgrade=u) for u in (OPEN, replace(OPEN, rollback_image=False), None)]
    assert [bool(upgrader(state).manual_rollback(state)) for state in states] == [True, False, False]


def test_finalize_is_refused_while_the_rollback_data_may_be_needed() -> None:
    def rules(state: HdfsState) -> list[str]:
        return [reason.rule for reason in finalize_obstacles(HdfsView(state))]

    done = running("3.5.0", "3.5.0", rolling_upgrade=OPEN)
    assert done.replicated_blocks
    assert rules(done) == []
    assert rules(replace(done, replicated_blocks=replace(done.replicated_blocks, missing=1))) == ["HDFS_MISSING"]
    assert rules(replace(done, ec_groups=None)) == ["HDFS_UNREAD"]
    assert rules(with_namenodes(done, "active", safe_mode=True)) == ["HDFS_SAFE_MODE"]
    assert rules(with_datanode(done, 2, version="3.3.6")) == ["HDFS_MIXED_VERSIONS"]
    with pytest.raises(StateUnknown):
        upgrader(done).finalization(replace(done, rolling_upgrade=None))


def test_free_space_lasts_as_long_as_the_writes_need_to_fill_it() -> None:
    assert FreeSpace(86400 << 20, 1 << 20).lasts_s == 86400
    assert FreeSpace(1, 0).lasts_s == float("inf")
