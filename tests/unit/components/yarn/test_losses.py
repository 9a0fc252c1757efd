"""The work that YARN's actions terminate."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.yarn.operations import kill, losses, restart
from bdops.components.yarn.operations.containers import nodes_killing_containers, systemd_kill_reason
from bdops.components.yarn.state import YarnState
from bdops.core.loss import Destroys, LossQuery
from bdops.core.model import Instance, Service
from bdops.core.plan import Step, Target
from bdops.transport.ssh.pool import SshPool
from tests.support.sshd import own_address, running_sshd
from tests.support.yarn.builders import HEALTHY, changed, nm, rm, with_setting

NO_DRAIN = HEALTHY
for number in (1, 2):
    NO_DRAIN = with_setting(NO_DRAIN, "managers", number, "yarn.resourcemanager.nodes.exclude-path", "")


def measured(
    state: YarnState, targets: Collection[Target], accepted: Collection[str] = ()
) -> list[tuple[int | None, str, str]]:
    effects, measurements = losses.effects(lambda: state), []
    for t in targets:
        step = Step(id="1", component="yarn", name=t.name, acts=t.acts, instance=t.instance, role=t.role, args=t.args)
        for effect in (effects.get(action) for action in t.acts):
            if isinstance(effect, Destroys):
                measurements += effect.measure(LossQuery(step, [step], accepted=accepted))
    return [(loss.amount, loss.unit, loss.rule) for loss in measurements]


def test_a_drain_kills_containers_only_if_its_deadline_is_accepted() -> None:
    state = changed(HEALTHY, "nodes", 4, containers=7)
    targets = restart.targets(state, [nm(4)], "stop", {})
    assert measured(state, targets) == []
    assert measured(state, targets, ["DRAIN_DEADLINE"]) == [(7, "containers", "DRAIN_DEADLINE")]
    assert measured(replace(state, nodes=None), targets, ["DRAIN_DEADLINE"]) == [(None, "containers", "DRAIN_DEADLINE")]


def test_without_a_drain_a_stop_kills_containers_and_a_restart_with_recovery_does_not() -> None:
    state = changed(NO_DRAIN, "nodes", 4, containers=7)
    assert measured(state, restart.targets(state, [nm(4)], "stop", {})) == [(7, "containers", "YARN_WORK_LOST")]
    assert measured(state, restart.targets(state, [nm(4)], "restart", {})) == []


def test_applications_end_with_an_active_resourcemanager_that_has_no_recovery() -> None:
    targets = restart.targets(HEALTHY, [rm(1), rm(2)], "restart", {})
    assert measured(HEALTHY, targets) == []
    state = with_setting(HEALTHY, "managers", 2, "yarn.resourcemanager.recovery.enabled", "false")
    assert measured(state, targets) == [(len(state.apps or ()), "applications", "YARN_WORK_LOST")]


def test_an_application_that_has_ended_is_no_loss() -> None:
    targets = list(kill.targets(HEALTHY, [(HEALTHY.apps or ())[0].id], ""))
    assert [amount for amount, *_ in measured(HEALTHY, targets)] == [1]
    assert measured(replace(HEALTHY, apps=()), targets) == []


@pytest.mark.parametrize(("shown", "killed"), [("KillMode=process\n", False), ("KillMode=mixed\n", True), ("", True)])
def test_an_unknown_kill_mode_is_not_taken_for_safe(shown: str, killed: bool) -> None:
    assert (systemd_kill_reason(shown) is not None) == killed


def test_supervisord_must_be_known_to_stop_only_the_nodemanager(
    tmp_path: Path, eventually: Callable[..., object]
) -> None:
    settings = {"plain": "", "off": "stopasgroup=false", "stop": "stopasgroup = Yes", "kill": "killasgroup=true ; all"}
    config = tmp_path / "supervisord.conf"
    config.write_text("".join(f"[program:{unit}]\n{line}\n" for unit, line in settings.items()))
    with running_sshd(tmp_path, own_address(64), eventually) as host, SshPool([host]) as pool:
        nodes = [
            Instance(
                cluster=unit,
                component="yarn",
                host=host,
                roles=frozenset(),
                settings=None,
                service=Service(manager="supervisord", unit=unit, config=str(config)),
            )
            for unit in (*settings, "absent")
        ]
        killed = nodes_killing_containers(pool, nodes)
    assert {name.partition("/")[0] for name in killed} == {"stop", "kill", "absent"}
