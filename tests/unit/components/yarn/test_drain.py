"""Drains that must be refused before any file or server is changed."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.yarn import facts, gates
from bdops.components.yarn.operations import containers, drain, restart
from bdops.components.yarn.settings import YarnRules
from bdops.components.yarn.state import Node, YarnState
from bdops.core.gate import evaluate
from bdops.errors import Refused
from tests.support.yarn.builders import GONE, HEALTHY, changed, nm, rm, with_setting

DRAINING = changed(HEALTHY, "nodes", 4, state="DECOMMISSIONING")
LISTED = changed(DRAINING, "excluded", 2, names=("node3.lab.test", "node4.lab.test"))


def against(state: YarnState, instance: str) -> list[str]:
    return [r.rule for r in evaluate(gates.restart_facts(state, YarnRules()), [instance]).reasons]


def test_a_plain_line_is_not_added_to_the_standbys_xml_file() -> None:
    state = with_setting(HEALTHY, "managers", 1, facts.EXCLUDE_PATH, "/etc/hadoop/exclude.xml")
    assert "is XML" in str(facts.drain_obstacle(state))


def test_a_namesake_in_another_domain_is_not_taken_for_the_node() -> None:
    state = replace(HEALTHY, nodes=(Node(id="node4.dc2.test:8041", state="RUNNING"), *(HEALTHY.nodes or ())))
    assert [w.node.host for w in facts.workers(state) if w.node and w.instance == nm(4)] == ["node4.lab.test"]


def test_an_entry_by_address_blocks_a_failover() -> None:
    state = changed(changed(HEALTHY, "excluded", 1, names=("10.0.0.3",)), "nodes", 3, addresses=("10.0.0.3",))
    assert against(state, rm(2)) == [gates.EXCLUDE_DIFFERS]


def test_a_draining_node_without_recovery_is_not_restarted() -> None:
    assert restart.targets(DRAINING, [nm(4)], "restart", {})
    with pytest.raises(Refused, match="node4 is draining"):
        restart.targets(DRAINING, [nm(4)], "restart", {nm(4): "KillMode"})
    with pytest.raises(Refused, match="node4 is draining"):
        restart.targets(changed(DRAINING, "nodemanagers", 4, settings={}), [nm(4)], "restart", {})


def test_a_wrong_web_port_does_not_make_live_nodes_count_as_dead() -> None:
    assert against(changed(HEALTHY, "nodemanagers", 4, **GONE), nm(4)) == []
    state = replace(HEALTHY, nodemanagers=tuple(replace(n, **GONE) for n in HEALTHY.nodemanagers or ()))
    assert against(state, nm(4)) == [gates.UNREAD]


def test_a_deadline_kills_the_containers_of_no_other_node() -> None:
    assert drain.force_obstacle(DRAINING, [nm(4)]) is None
    assert "node4" in str(drain.force_obstacle(DRAINING, [nm(1)]))
    assert "node3" in str(drain.force_obstacle(LISTED, [nm(4)]))
    assert drain.force_obstacle(replace(DRAINING, nodes=None), [nm(4)])
    assert drain.force_obstacle(changed(DRAINING, "excluded", 2, error="no login"), [nm(4)])


def test_a_drain_is_ended_early_only_where_no_container_would_be_hit() -> None:
    empty = changed(DRAINING, "nodes", 4, containers=0)
    assert drain.empty_drains(empty) == [nm(4)]
    assert drain.empty_drains(changed(empty, "nodes", 4, containers=1)) == []
    assert drain.empty_drains(changed(empty, "nodes", 4, containers=None)) == []
    assert drain.empty_drains(changed(empty, "nodes", 3, state="DECOMMISSIONING", containers=2)) == []
    assert drain.empty_drains(changed(empty, "excluded", 2, error="no login")) == []


def test_no_zero_timeout_is_used_if_the_active_exclude_file_is_unread() -> None:
    """If the active ResourceManager has not reported its settings, any node may be in the file."""
    empty = changed(LISTED, "nodes", 4, containers=0)
    assert drain.empty_drains(replace(empty, excluded=(empty.excluded or ())[:1])) == []
    assert drain.force_obstacle(replace(empty, excluded=None), [nm(4)])


@pytest.mark.parametrize(
    ("states", "by_user", "idle"),
    [(["FINISHED"], "false", True), (["RUNNING"], "false", False), ([], "true", False), ([], None, False)],
)
def test_a_node_that_may_hide_applications_is_not_idle(states: list[str], by_user: str | None, idle: bool) -> None:
    assert containers.all_finished(states, by_user) == idle


def test_other_entries_that_a_refresh_would_apply_are_found() -> None:
    assert drain.bystanders(LISTED, [nm(4)]) == ["node3"]
    assert drain.bystanders(LISTED, [nm(3), nm(4)]) == []


@pytest.mark.parametrize(
    ("now", "was_listed", "wanted"),
    [("RUNNING", True, False), ("DECOMMISSIONED", False, True), ("SHUTDOWN", True, True), ("LOST", False, False)],
)
def test_a_lost_node_may_be_excluded_too(now: str, was_listed: bool, wanted: bool) -> None:
    worker = facts.Worker(node=Node(id="node4:8041", state=now))
    assert drain.needs_refresh(worker, was_listed=was_listed) is wanted
