"""What may stop, in which order, and when it has recovered."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.yarn import facts, gates
from bdops.components.yarn.operations import kill, restart
from bdops.components.yarn.operations.containers import is_loss
from bdops.components.yarn.operations.drain import remaining_work
from bdops.components.yarn.settings import YarnRules
from bdops.components.yarn.state import Totals, YarnState
from bdops.core.gate import evaluate
from bdops.core.plan import steps_in_waves
from bdops.errors import UsageError
from tests.support.yarn.builders import GONE, HEALTHY, changed, nm, rm, with_setting

STORE = "yarn.resourcemanager.store.class"
ALL = [e.instance for e in HEALTHY.expected]
DRAINING = changed(HEALTHY, "nodes", 4, state="DECOMMISSIONING")
for _number in (1, 2):
    DRAINING = changed(DRAINING, "excluded", _number, names=("node4.lab.test",))
FULL = replace(HEALTHY, nodes=tuple(replace(n, used_mb=2048, free_mb=0) for n in HEALTHY.nodes or ()))
FRAGILE = with_setting(HEALTHY, "nodemanagers", 4, facts.NODE_RECOVERY[1], "false")
FORGETFUL = with_setting(HEALTHY, "managers", 1, facts.MANAGER_RECOVERY[0], "false")
NO_ACTIVE = replace(changed(HEALTHY, "managers", 2, ha_state="standby"), nodes=None)


def no_file(state: YarnState) -> YarnState:
    return with_setting(state, "managers", 2, facts.EXCLUDE_PATH, "")


@pytest.mark.parametrize(
    ("state", "going", "rules"),
    [
        (HEALTHY, [rm(2)], []),
        (HEALTHY, [rm(1), rm(2)], [gates.NO_STANDBY]),
        (changed(HEALTHY, "managers", 1, ha_state=None, **GONE), [rm(2)], [gates.NO_STANDBY]),
        (changed(DRAINING, "managers", 1, ha_state=None, **GONE), [rm(1)], []),
        (changed(HEALTHY, "managers", 1, zookeeper="Could not find leader elector."), [rm(2)], [gates.NO_STANDBY]),
        (changed(HEALTHY, "managers", 1, zookeeper="Auto Failover is not enabled."), [rm(2)], [gates.NO_STANDBY]),
        (changed(NO_ACTIVE, "managers", 2, ha_state=None, error="late", error_kind="silent"), [rm(2)], [gates.UNREAD]),
        (changed(HEALTHY, "managers", 1, ha_state=None, error="late", error_kind="silent"), [rm(1)], []),
        (with_setting(HEALTHY, "managers", 1, STORE, "a.LeveldbRMStateStore"), [rm(2)], [gates.WORK_LOST]),
        (with_setting(HEALTHY, "managers", 1, STORE, "a.MemoryRMStateStore"), [rm(2)], [gates.WORK_LOST]),
        (with_setting(HEALTHY, "managers", 1, STORE, "a.ZKRMStateStore"), [rm(2)], []),
        (NO_ACTIVE, [rm(1)], []),
        (NO_ACTIVE, [nm(1)], [gates.UNREAD]),
        (DRAINING, [rm(2)], [gates.DRAIN_RUNS]),
        (DRAINING, [nm(1)], []),
        (changed(HEALTHY, "excluded", 1, names=("node3",)), [rm(2)], [gates.EXCLUDE_DIFFERS]),
        (changed(HEALTHY, "excluded", 1, error="no login"), [rm(2)], [gates.EXCLUDE_DIFFERS]),
        (FORGETFUL, [rm(2)], [gates.WORK_LOST]),
        (replace(FORGETFUL, totals=Totals(apps_running=0, apps_waiting=0)), [rm(2)], []),
        (HEALTHY, [nm(1), nm(2)], [gates.WAVE]),
        (FULL, [nm(4)], []),
        (FRAGILE, [nm(4)], []),
        (replace(FRAGILE, nodes=FULL.nodes), [nm(4)], [gates.ROOM]),
        (replace(FRAGILE, nodes=FULL.nodes), [nm(1)], []),
        (no_file(FRAGILE), [nm(4)], [gates.WORK_LOST]),
    ],
)
def test_the_restart_gate_gives_the_expected_reasons(state: YarnState, going: list[str], rules: list[str]) -> None:
    assert [r.rule for r in evaluate(gates.restart_facts(state, YarnRules()), going).reasons] == rules


@pytest.mark.parametrize(
    ("state", "rules"),
    [
        (HEALTHY, []),
        (FULL, [gates.ROOM]),
        (changed(HEALTHY, "nodes", 4, labels=("gpu",)), [gates.ROOM]),
        (no_file(HEALTHY), [gates.WORK_LOST]),
        (changed(no_file(HEALTHY), "nodes", 4, containers=0), []),
        (changed(HEALTHY, "managers", 2, version="2.7.3.2.6.5.0-292"), [gates.WORK_LOST]),
    ],
)
def test_can_stop_and_a_drain_agree(state: YarnState, rules: list[str]) -> None:
    assert [r.rule for r in evaluate(gates.stop_facts(state), [nm(4)]).reasons] == rules
    assert [r.rule for r in gates.drain_reasons(state, [nm(4)])] == rules


def test_a_drain_does_not_apply_entries_written_by_others() -> None:
    state = changed(HEALTHY, "excluded", 2, names=("node3.lab.test",))
    assert [r.rule for r in gates.drain_reasons(state, [nm(4)])] == [gates.EXCLUDE_DIFFERS]
    assert gates.drain_reasons(state, [nm(3)]) == ()


def test_a_node_that_has_not_registered_is_not_taken_for_empty() -> None:
    state = replace(HEALTHY, nodes=(HEALTHY.nodes or ())[:3])
    assert [r.rule for r in gates.drain_reasons(state, [nm(4)])] == [gates.UNREAD]
    assert remaining_work(state, [nm(4)]).count is None


def waves(state: YarnState, names: list[str], verb: str, share: float = 0.1) -> list[list[str]]:
    facts = gates.restart_facts(state, YarnRules(nodes_share=share))
    return [[s.name for s in wave] for wave in steps_in_waves("yarn", restart.targets(state, names, verb, {}), facts)]


def test_the_standby_goes_first_and_nodes_go_by_rack() -> None:
    assert waves(HEALTHY, ALL, "restart", 1) == [[rm(1)], [rm(2)], [nm(1), nm(2)], [nm(3), nm(4)]]


def test_a_restart_leaves_a_drained_node_out() -> None:
    assert waves(changed(HEALTHY, "nodes", 4, state="DECOMMISSIONED"), [nm(3), nm(4)], "restart") == [[nm(3)]]


def test_a_host_is_drained_before_its_resourcemanager_stops_and_undrained_after_it_starts() -> None:
    assert waves(HEALTHY, [rm(2), nm(2)], "stop") == [["drain node2"], [nm(2)], [rm(2)]]
    assert waves(HEALTHY, [rm(2), nm(2)], "start") == [[rm(2)], ["undrain node2"], [nm(2)]]


def test_a_node_without_recovery_is_drained_for_its_restart() -> None:
    first_actions = {t.name: t.acts[0] for t in restart.targets(FRAGILE, ALL, "restart", {nm(1): "KillMode"})}
    assert [first_actions[nm(n)] for n in (1, 2, 4)] == [restart.DRAIN, restart.COUNT, restart.DRAIN]


def test_a_node_has_not_recovered_before_its_new_process_reports() -> None:
    later = HEALTHY.taken_at + timedelta(minutes=1)
    assert restart.node_recovered(HEALTHY, nm(4), {}).done
    assert not restart.node_recovered(changed(HEALTHY, "nodemanagers", 4, started_at=later), nm(4), {}).done


def test_a_manager_has_recovered_when_nodes_and_applications_are_back() -> None:
    before = restart.baseline(HEALTHY)
    recovered = changed(HEALTHY, "apps", 1, state="ACCEPTED", diagnostics="Attempt recovered after RM restart")
    assert restart.manager_recovered(HEALTHY, rm(1), before).done
    assert not restart.manager_recovered(replace(HEALTHY, nodes=()), rm(1), before).done
    assert not restart.manager_recovered(recovered, rm(1), before).done
    assert restart.manager_recovered(recovered, rm(1), restart.baseline(recovered)).done
    assert restart.down(replace(HEALTHY, nodes=())) == {}


def test_a_drain_is_not_over_with_its_last_container() -> None:
    assert remaining_work(changed(DRAINING, "nodes", 4, containers=0), [nm(4)]).count == 1
    assert remaining_work(changed(DRAINING, "nodes", 4, state="DECOMMISSIONED"), [nm(4)]).count == 0
    assert remaining_work(HEALTHY, [nm(4)]).count is None


def test_containers_that_complete_meanwhile_are_no_loss() -> None:
    assert is_loss(4, 4, {"completed": 0})
    assert not is_loss(4, 4, {"completed": 3})
    assert not is_loss(4, 1, {"completed": 0})


def test_a_kill_names_the_owner_and_accepts_only_ids() -> None:
    app = (HEALTHY.apps or ())[0]
    (target,) = kill.targets(HEALTHY, [app.id], "")
    assert target.note == "load-orders of yarn in root.default: running for 16 s, 5 containers with 768.0 MiB"
    with pytest.raises(UsageError) as raised:
        list(kill.targets(HEALTHY, [app.name], ""))
    assert app.id in str(raised.value.hint)
