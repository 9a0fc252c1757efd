"""The preflight of an upgrade, and the replicas that mixed versions hold back."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.es.component import COMPONENT
from bdops.components.es.facts.mixed_versions import held_back
from bdops.components.es.facts.removed_settings import removed_settings
from bdops.components.es.operations import restart, upgrade
from bdops.components.es.state import ClusterSettings, EsState, Index, Shard, Unassigned
from bdops.core.server_settings import ServerSettings, Setting, SettingsFile
from bdops.errors import StateUnknown
from bdops.upgrades.catalog import read_catalog
from bdops.upgrades.upgrader import Concern, Upgrade
from tests.support.es.states import WATERMARKS, cluster, copies, instance

OLD, NEW = "7.17.29", "8.19.21"
RACKS = {"master": "r0", "a1": "r1", "a2": "r1", "b1": "r2", "b2": "r2"}
RELOCATIONS = "cluster.routing.allocation.disk.include_relocations"


def mixed(new: Iterable[str], shards: Iterable[Shard] | None = None, **roles: tuple[str, ...]) -> EsState:
    """Return four data nodes in two racks. By default, one new index has its primary on a1 and no replica."""
    primary, replica = copies("new", 0, ["a1", None])
    shards = shards or (primary, replace(replica, unassigned=Unassigned(reason="INDEX_CREATED")))
    state = cluster(list(RACKS), shards, roles={**dict.fromkeys(RACKS, ("data",)), "master": ("master",), **roles})
    members = tuple(
        replace(m, version=NEW if m.name in new else OLD, attributes={"rack": RACKS[m.name]})
        for m in state.members or ()
    )
    settings = ClusterSettings(defaults={**WATERMARKS, "cluster.routing.allocation.awareness.attributes": "rack"})
    return replace(state, members=members, settings=settings)


def objects(concerns: Iterable[Concern]) -> list[tuple[str, bool]]:
    return [(concern.object, concern.unknown) for concern in concerns]


@pytest.mark.parametrize(
    ("new", "nodes"),
    [(["a1"], {"b1", "b2"}), (["a1", "a2"], {"b1", "b2"}), (["a1", "b1"], None), (["b1"], None), ([], None)],
)
def test_a_replica_is_held_back_only_if_every_node_for_it_is_older(new: list[str], nodes: set[str] | None) -> None:
    state = mixed(new)
    assert held_back(state).get(("new", 0)) == nodes
    assert restart.shards_back(state, instance("a1"), {"unassigned": 0}).done is (nodes is not None)


def test_a_node_that_comes_back_too_old_for_its_own_replica_is_not_recovered() -> None:
    primary, replica = copies("old", 0, ["a1", None])
    state = mixed(["a1"], (primary, replace(replica, unassigned=Unassigned(reason="NODE_LEFT", last_node="b1"))))
    assert held_back(state)
    assert not restart.shards_back(state, instance("b1"), {"unassigned": 0}).done


def test_the_next_node_is_one_that_can_take_the_replica() -> None:
    pending = [instance(name) for name in ("a2", "b1", "b2", "master")]
    assert restart.needed_next(mixed(["a1"]), pending) == instance("b1")
    assert restart.needed_next(mixed([]), pending) is None


def test_no_master_goes_before_a_data_node_for_a_replica() -> None:
    state = mixed(["a1"], b1=("data", "master"), b2=("data", "master"))
    assert restart.needed_next(state, [instance(name) for name in ("a2", "b1", "b2")]) is None


@pytest.mark.parametrize(("new", "severity"), [(["a1"], Severity.OK), (["a1", "b1"], Severity.WARNING)])
def test_a_soak_ignores_only_replicas_that_are_held_back(new: list[str], severity: Severity) -> None:
    checks = [check for check in COMPONENT.checks if check.code in ("ES_STATUS", "ES_UNASSIGNED_SHARDS")]
    state = COMPONENT.in_rollout(replace(mixed(new), explanations=()))
    assert [result.severity for result in run_checks(checks, state, component="es")] == [severity, severity]


@pytest.mark.parametrize(
    ("old", "new", "supported"),
    [
        ("7.10.2", "7.17", True),
        ("7.17.29", "8.19", True),
        ("7.16.3", "8.19", False),
        ("7.17.29", "9.1", False),
        ("8.17.0", "9.1", False),
        ("8.19.21", "9.0", False),
        ("8.19.21", "9.5", True),
        ("2.18.0", "3.3", False),
        ("2.19.4", "3.3", True),
        ("2.19.4", "8.19", False),
    ],
)
def test_a_new_major_version_needs_the_last_minor_one(old: str, new: str, supported: bool) -> None:
    path = read_catalog("es").path(old, new)
    assert (path and path.rollback) == ("never" if supported else None)


def test_removed_and_archived_cluster_settings_are_named_with_their_level() -> None:
    settings = ClusterSettings(
        persistent={RELOCATIONS: "true", "archived.x": "1", "cluster.max_shards_per_node": "9"},
        transient={"discovery.zen.minimum_master_nodes": "2"},
    )
    assert objects(upgrade.lost_cluster_settings(cluster(settings=settings), 8)) == [
        (RELOCATIONS, False),
        ("archived.x", False),
        ("transient/discovery.zen.minimum_master_nodes", False),
    ]


def test_tls_settings_alone_do_not_decide_about_security() -> None:
    assert objects(upgrade.implicit_security({"n": {"xpack.security.transport.ssl.enabled"}})) == [("n", False)]


@pytest.mark.parametrize(("selected", "first"), [(["b1"], []), (["master", "a2"], ["b1", "b2"]), (list(RACKS), [])])
def test_a_selector_must_not_take_a_master_before_old_data_nodes(selected: list[str], first: list[str]) -> None:
    versions = {instance(name): NEW if name == "a1" else OLD for name in RACKS}
    wanted = Upgrade(to="8.19", versions={instance(name): versions[instance(name)] for name in selected})
    assert objects(upgrade.out_of_order(mixed(["a1"]), wanted, versions)) == [(instance(n), False) for n in first]


def test_the_replacements_of_removed_settings_are_kept() -> None:
    old = ["node.master", "transport.profiles.client.reuse_address", "transport.tcp.port"]
    new = ["node.roles", "transport.profiles.client.tcp.reuse_address", "transport.port", "transport.tcp.no_delay"]
    assert removed_settings([*old, *new], 8) == old


@pytest.mark.parametrize(
    ("problem", "error", "removed", "security"),
    [
        (None, None, [], []),
        ("unreadable", None, [("n", False)], [("n", False)]),
        ("unreadable", "timed out", [("n", True)], [("n", True)]),
    ],
    ids=["the file is ready", "only the process is known", "nothing is known"],
)
def test_a_readable_file_decides_about_node_settings(problem, error, removed, security) -> None:
    server = ServerSettings(name="n", settings={"node.master": Setting(value="true", kind="file")}, error=error)
    file = SettingsFile(name="n", entries={"node.roles": "master", "xpack.security.enabled": "false"}, problem=problem)
    keys = {"n": upgrade.next_start_keys(server, file)}
    assert objects(upgrade.lost_node_settings(keys, 8)) == removed
    assert objects(upgrade.implicit_security(keys)) == security


@pytest.mark.parametrize(
    ("running", "major", "found"),
    [(OLD, 8, ["six", "six-closed"]), (NEW, 9, ["seven", "six"]), ("2.19.4", 3, ["seven", "six", "six-closed"])],
)
def test_indices_from_two_major_versions_before_are_too_old(running: str, major: int, found: list[str]) -> None:
    indices = [
        Index(name="seven", created_by="7.0.0"),
        Index(name="six", created_by="6.8.23"),
        Index(name="six-closed", created_by="6.8.23", open=False),
        Index(name="unreported"),
    ]
    state = cluster(indices=indices)
    state = replace(state, members=tuple(replace(member, version=running) for member in state.members or ()))
    assert objects(upgrade.old_indices(state, major)) == [*((name, False) for name in found), ("unreported", True)]


def test_only_critical_deprecations_count_in_any_section() -> None:
    critical, warning = ({"level": level, "message": "m", "details": "d"} for level in ("critical", "warning"))
    body = {
        "cluster_settings": [warning],
        "node_settings": [critical],
        "index_settings": {"logs": [warning, critical], "orders": [warning]},
        "ml_settings": [],
    }
    assert objects(upgrade.critical_deprecations(body, of_nodes=False)) == [("logs", False)]
    assert objects(upgrade.critical_deprecations(body, of_nodes=True)) == [("node_settings", False)]
    with pytest.raises(StateUnknown):
        list(upgrade.critical_deprecations({"acknowledged": True}, of_nodes=False))


@pytest.mark.parametrize(
    ("body", "found"),
    [
        ({"migration_status": "NO_MIGRATION_NEEDED", "features": []}, []),
        (
            {
                "migration_status": "IN_PROGRESS",
                "features": [
                    {"feature_name": "tasks", "migration_status": "NO_MIGRATION_NEEDED"},
                    {"feature_name": "security", "migration_status": "IN_PROGRESS"},
                ],
            },
            [("security", False)],
        ),
        ({}, [("system features", True)]),
    ],
)
def test_system_features_must_need_no_migration(body: Mapping[str, object], found: list[tuple[str, bool]]) -> None:
    assert objects(upgrade.unmigrated(body)) == found
