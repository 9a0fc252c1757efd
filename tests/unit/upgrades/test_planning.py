"""The shared preflight, plan and status, on states of ZooKeeper."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.zk.operations.driver import ZkDriver
from bdops.components.zk.state import ZkState
from bdops.core.gate import GateFacts
from bdops.core.plan import Plan, Step, Target, steps_in_waves
from bdops.core.restart_command import RestartCommand, command_of, rollback_step, with_canaries, with_command
from bdops.errors import Refused, Unreachable
from bdops.inventory.load import load_inventory
from bdops.registry import settings
from bdops.snapshots.planning import RequestInfo
from bdops.transport.ssh.pool import SshPool
from bdops.upgrades.actions import PREFLIGHT, VERIFY_OLD_VERSION, VERIFY_VERSION, recheck_rollback, require_rollback
from bdops.upgrades.planning import UpgradePlan, UpgradeRequest, is_same_upgrade, plan_finalization, plan_upgrade
from bdops.upgrades.preflight import preflight, require_passed, restart_result
from bdops.upgrades.status import status_report
from tests.support.zk.builders import change, name_of, state_of

INVENTORY = """\
version: 1
clusters:
  prod:
    hosts: {node1: {address: 127.0.0.1}, node2: {address: 127.0.0.2}, node3: {address: 127.0.0.3}}
    components:
      zk: {hosts: "*", restart: {verify_write: false}}
"""
REQUEST = UpgradeRequest(
    to="3.9",
    run="install {host} new",
    undo=None,
    selected=None,
    accepted=(),
    with_snapshot=True,
    destination=None,
    info=RequestInfo("alice", None, datetime(2026, 11, 25, tzinfo=UTC)),
)


class Ensemble:
    def __init__(self, folder: Path) -> None:
        (folder / "inventory.yaml").write_text(INVENTORY)
        (deployment,) = load_inventory(folder / "inventory.yaml", {"zk": settings("zk")}).clusters[0].deployments
        self.upgrader = ZkDriver(deployment, SshPool()).upgrader()
        self.instances = {instance.name: instance for instance in deployment.instances}
        self.request = replace(REQUEST, destination=str(folder))

    def plan(self, state: ZkState, **options: Any) -> UpgradePlan:
        return plan_upgrade(self.upgrader, state, self.instances, replace(self.request, **options))

    def refusal(self, state: ZkState, **options: Any) -> str:
        with pytest.raises(Refused) as caught:
            self.plan(state, **options)
        return caught.value.code


@pytest.fixture
def ensemble(tmp_path: Path) -> Ensemble:
    return Ensemble(tmp_path)


def running(*versions: str | None) -> ZkState:
    """Return an ensemble whose first server leads. A server without a version is down."""
    state = state_of("leader", *("follower" if version else "refused" for version in versions[1:]))
    for number, version in enumerate(versions, 1):
        state = change(state, number, version=version and f"{version}-7246445e, built on 2025-08-19")
    return state


def steps_of(plan: UpgradePlan) -> list[Step]:
    parts = (plan.preparations, plan.restarts)
    return [s for part in parts for wave in steps_in_waves("zk", part, GateFacts(names=frozenset())) for s in wave]


OLD = running("3.8.4", "3.8.4", "3.8.4")
ANCIENT = running("3.4.14", "3.4.14", "3.4.14")


@pytest.mark.parametrize("to", ["3.99", "39", "3", "3,9", "v3.9", "3.9 ", "3.9.x", "3.09", "latest", "", "\u0663.9"])
def test_a_misspelt_version_is_refused(ensemble: Ensemble, to: str) -> None:
    assert ensemble.refusal(OLD, to=to) == "UPGRADE_UNKNOWN_VERSION"


@pytest.mark.parametrize(
    ("state", "to", "code"),
    [
        (OLD, "3.7", "UPGRADE_DOWNGRADE"),
        (OLD, "3.8.3", "UPGRADE_DOWNGRADE"),
        (running("3.8.4", "3.9.4", "3.8.4"), "3.8", "UPGRADE_DOWNGRADE"),
        (ANCIENT, "3.9", "UPGRADE_UNSUPPORTED"),
        (running("3.4.5", "3.4.5", "3.4.5"), "3.5", "UPGRADE_UNSUPPORTED"),
        (running("3.8.4", "3.8.4", "3.5.10"), "3.9", "UPGRADE_UNSUPPORTED"),
    ],
)
def test_a_downgrade_or_an_unsupported_path_cannot_be_accepted(
    ensemble: Ensemble, state: ZkState, to: str, code: str
) -> None:
    assert ensemble.refusal(state, to=to, accepted=(code,)) == code


def test_the_plan_has_the_preflight_a_held_snapshot_and_the_leader_last(ensemble: Ensemble) -> None:
    check, snapshot, *restarts = steps_of(ensemble.plan(OLD, undo="install {host} old"))
    assert check.acts == (PREFLIGHT,)
    assert snapshot.args["hold"]
    assert [step.instance for step in restarts] == [name_of(2), name_of(3), name_of(1)]
    assert {step.acts for step in restarts} == {("restart", VERIFY_VERSION)}
    assert rollback_step(restarts[0]).acts == ("restart", VERIFY_OLD_VERSION)
    assert command_of(restarts[0]).run[-1] == "install node2 new"


def test_servers_that_have_the_version_are_skipped(ensemble: Ensemble) -> None:
    mixed = running("3.8.4", "3.9.3", "3.9.4")
    assert [target.instance for target in ensemble.plan(mixed).restarts] == [name_of(1)]
    assert [target.instance for target in ensemble.plan(mixed, to="3.9.4").restarts] == [name_of(2), name_of(1)]
    assert steps_of(ensemble.plan(mixed, selected=(name_of(2),))) == []


def test_a_server_without_a_version_must_be_accepted_and_goes_first(ensemble: Ensemble) -> None:
    state = running("3.8.4", "3.8.4", None)
    assert ensemble.refusal(state) == "UPGRADE_SERVER_VERSIONS"
    assert steps_of(ensemble.plan(state, accepted=("UPGRADE_SERVER_VERSIONS",)))[2].instance == name_of(3)


def test_a_stop_that_the_gate_refuses_fails_the_check(ensemble: Ensemble) -> None:
    def severity(state: ZkState) -> Severity:
        return restart_result(ensemble.upgrader, state, ensemble.upgrader.upgrade(state, "3.9", None)).severity

    assert (severity(OLD), severity(running("3.8.4", "3.8.4", None))) == (Severity.OK, Severity.CRITICAL)


def test_rules_apply_by_version(ensemble: Ensemble) -> None:
    def warnings(state: ZkState, to: str) -> set[str]:
        results = preflight(ensemble.upgrader, state, ensemble.upgrader.upgrade(state, to, None))
        return {result.code for result in results if result.severity is Severity.WARNING}

    assert warnings(ANCIENT, "3.5") == {"ZK_UPGRADE_SNAPSHOT_TRUST_EMPTY", "ZK_UPGRADE_FOUR_LETTER_WORDS"}
    assert warnings(running("3.4.13", "3.4.13", "3.4.13"), "3.4.14") == warnings(OLD, "3.9") == set()


def test_a_rule_that_cannot_be_evaluated_refuses_until_it_is_accepted(ensemble: Ensemble) -> None:
    code, upgrader = "ZK_UPGRADE_FOUR_LETTER_WORDS", ensemble.upgrader
    upgrade = upgrader.upgrade(ANCIENT, "3.5", None)

    def unreachable() -> Any:
        raise Unreachable("no route")

    conditions = {**upgrader.conditions(ANCIENT, upgrade), code: unreachable}
    upgrader.conditions = lambda state, upgrade: conditions
    results = preflight(upgrader, ANCIENT, upgrade)
    with pytest.raises(Refused) as caught:
        require_passed(results, upgrader.catalog(ANCIENT), ())
    assert [(reason.rule, reason.acceptable) for reason in caught.value.data["reasons"]] == [(code, True)]
    require_passed(results, upgrader.catalog(ANCIENT), (code,))


def test_a_path_without_a_rollback_refuses_both_kinds_of_undo(ensemble: Ensemble) -> None:
    assert ensemble.refusal(ANCIENT, to="3.5", undo="true") == "UPGRADE_NO_ROLLBACK"
    steps = steps_of(ensemble.plan(ANCIENT, to="3.5"))
    with pytest.raises(Refused) as caught:
        require_rollback(ensemble.upgrader, ANCIENT, steps)
    assert caught.value.code == "UPGRADE_NO_ROLLBACK"
    require_rollback(ensemble.upgrader, ANCIENT, steps[:2])
    require_rollback(ensemble.upgrader, OLD, steps_of(ensemble.plan(OLD)))


def test_an_upgrade_is_not_undone_after_a_later_one(ensemble: Ensemble) -> None:
    steps = steps_of(ensemble.plan(running("3.4.13", "3.4.13", "3.4.13"), to="3.4.14", undo="true"))
    require_rollback(ensemble.upgrader, ANCIENT, steps)
    later = running("3.5.10", "3.4.14", "3.4.14")
    with pytest.raises(Refused):
        require_rollback(ensemble.upgrader, later, steps)

    ensemble.upgrader.read = lambda: later
    drivers = {"zk": SimpleNamespace(upgrader=lambda: ensemble.upgrader)}
    recheck_rollback(drivers, steps)
    with pytest.raises(Refused) as caught:
        recheck_rollback(drivers, [rollback_step(step) for step in steps[2:]])
    assert caught.value.code == "UPGRADE_NO_ROLLBACK"


def test_the_first_server_of_each_role_restarts_alone() -> None:
    ranks = {"a1": 0, "a2": 0, "a3": 0, "b1": 0, "b2": 1, "c1": 1, "c2": 1}
    targets = [Target(name=n, instance=n, role=n[0], rank=rank, acts=("restart",)) for n, rank in ranks.items()]
    commanded = with_canaries([with_command(target, RestartCommand(run=("true",))) for target in targets])
    waves = steps_in_waves("zk", commanded, GateFacts(names=frozenset(ranks)))
    assert [[step.name for step in wave] for wave in waves] == [["a1"], ["b1"], ["a2", "a3"], ["c1"], ["b2", "c2"]]


@pytest.mark.parametrize("other", [{"to": "3.9.4"}, {"run": "true"}, {"undo": "true"}, {"selected": (name_of(2),)}])
def test_only_the_same_request_resumes_a_job(ensemble: Ensemble, other: dict[str, Any]) -> None:
    plan = Plan(command="zk upgrade", cluster="prod", waves=(tuple(steps_of(ensemble.plan(OLD))),), made_at="", by="")
    assert is_same_upgrade(plan, ensemble.instances, ensemble.request)
    assert not is_same_upgrade(plan, ensemble.instances, replace(ensemble.request, **other))


@pytest.mark.parametrize("last", ["3.8.4", None])
def test_finalize_needs_one_version_on_all_servers(ensemble: Ensemble, last: str | None) -> None:
    with pytest.raises(Refused) as caught:
        plan_finalization(ensemble.upgrader, running("3.9.4", "3.9.4", last))
    assert caught.value.code == "UPGRADE_INCOMPLETE"


@pytest.mark.parametrize(
    ("versions", "expected"),
    [
        (("3.8.4", "3.9.4", "3.8.4"), ("ok", "mixed", "possible")),
        (("3.4.14", "3.5.10", "3.4.14"), ("ok", "mixed", "not possible")),
        (("3.9.4", "3.9.4", "3.9.4"), ("ok", "no upgrade in progress", "possible")),
        (("3.9.4", "3.9.4", None), ("unknown", "unknown", "unknown")),
    ],
)
def test_status(ensemble: Ensemble, versions: tuple[str | None, ...], expected: tuple[str, ...]) -> None:
    report = status_report(ensemble.upgrader, running(*versions))
    assert (report.status, report.facts["phase"], report.facts["rollback"]) == expected
