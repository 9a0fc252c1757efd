"""Waves of hosts: which hosts go together, and where a job may pause."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from pathlib import Path
from types import MappingProxyType
from typing import Any

import pytest

from bdops.core.gate import Budget, GateFacts
from bdops.core.model import Cluster, Deployment, Host
from bdops.core.plan import Plan, Step, Target, steps_in_waves
from bdops.errors import ExitCode
from bdops.jobs import forecast
from bdops.jobs.executor import Limits
from bdops.jobs.host_waves import HostCandidate, plan_host_waves, read_hosts
from bdops.jobs.maintenance import maintenance
from bdops.plugin.driver import Action, ActionTable
from tests.support import job_simulation
from tests.support.job_simulation import SimDriver, World, carry_out, instance_of, plan_of, simulated_services

HOSTS = [HostCandidate(name=n, instances=(f"kafka/{n}", f"zk/{n}"), rack=f"r{i % 2}") for i, n in enumerate("abcd")]


def facts(*conflicts: str) -> GateFacts:
    """Each conflict names instances of which only one may stop."""
    budgets = tuple(Budget("RULE", frozenset(names.split()), 1, "harm") for names in conflicts)
    return GateFacts(names=frozenset(name for h in HOSTS for name in (h.name, *h.instances)), budgets=budgets)


@pytest.mark.parametrize(
    ("conflicts", "options", "expected"),
    [
        ((), {}, ["acbd"]),
        (("kafka/a kafka/c",), {}, ["abd", "c"]),
        (("kafka/a kafka/c", "zk/a zk/b zk/d"), {}, ["a", "cb", "d"]),
        (("kafka/a zk/a",), {}, ["a", "cbd"]),
        ((), {"mode": "rack"}, ["ac", "bd"]),
        ((), {"mode": "serial"}, ["a", "c", "b", "d"]),
        ((), {"canary": True, "max_parallel": 2}, ["a", "cb", "d"]),
        ((), {"stop_after": 3}, ["acb", "d"]),
    ],
)
def test_a_wave_satisfies_all_systems(conflicts: tuple[str, ...], options: dict[str, Any], expected: list[str]) -> None:
    assert ["".join(wave) for wave in plan_host_waves(HOSTS, facts(*conflicts), **options)] == expected


@pytest.fixture
def world() -> Iterator[World]:
    world = World([f"sim/sim/{name}" for name in "abcdefg"], setting="all", leads="sim/sim/a")
    with simulated_services(world):
        yield world


def deployment_of(world: World) -> Deployment:
    return Deployment(cluster="sim", component="sim", instances=tuple(map(instance_of, world.names)), settings=None)


def waves_of(world: World, *others: Host) -> list[tuple[str, ...]]:
    deployment = deployment_of(world)
    hosts = [instance.host for instance in deployment.instances]
    cluster = Cluster(name="sim", hosts=(*hosts, *others), deployments=(deployment,))
    return plan_host_waves(*read_hosts(cluster, hosts, [deployment], {"sim": SimDriver(world)}))


def test_the_leader_goes_last_and_most_hosts_of_the_lease_stay_up(world: World) -> None:
    assert waves_of(world) == [("b", "c", "f"), ("d", "e", "g"), ("a",)]
    first_by_name = (Host(name=f"{n}", address="127.0.0.1") for n in range(5))
    assert waves_of(world, *first_by_name) == [("b", "c", "d"), ("e", "f", "g"), ("a",)]


def test_a_host_whose_server_is_down_goes_first(world: World) -> None:
    world.stop("sim/sim/e")
    assert waves_of(world)[0] == ("e",)


def maintenance_plan(world: World, waves: list[tuple[str, ...]], kind: type[SimDriver] = SimDriver) -> Plan:
    driver = kind(world)
    state, planned = driver.read(timeout_s=1), []
    for part in maintenance({"sim": driver}, [deployment_of(world)], waves, {}):
        targets = part.targets(driver, state, part.names)
        planned += steps_in_waves("sim", targets, driver.gate(state, {}), first_number=sum(map(len, planned)) + 1)
    return replace(plan_of(world), waves=tuple(planned))


def test_stop_after_counts_hosts_and_leaves_no_server_stopped(world: World, tmp_path: Path) -> None:
    plan = maintenance_plan(world, waves_of(world))
    outcome, _ = carry_out(world, plan, tmp_path / "journal", limits=Limits(stop_after=2))
    assert outcome
    assert outcome.error
    assert outcome.error.code == "STOP_AFTER"
    assert (world.serving, sum(world.starts.values())) == (set(world.names), 3)
    outcome, _ = carry_out(world, plan, tmp_path / "journal")
    assert outcome
    assert outcome.exit_code is ExitCode.OK
    assert (set(world.starts.values()), world.fewest_up) == ({1}, 4)


def test_a_wave_of_hosts_begins_only_if_its_starts_fit_the_window(world: World, tmp_path: Path) -> None:
    plan = maintenance_plan(world, waves_of(world))
    two_of_three_steps_s = 2.5 * forecast.UNMEASURED_S * forecast.MARGIN
    assert forecast.fitting(plan, {}, two_of_three_steps_s) == 0
    outcome, _ = carry_out(world, plan, tmp_path / "journal", limits=Limits(within_s=two_of_three_steps_s))
    assert outcome
    assert outcome.error
    assert outcome.error.code == "WINDOW_ENDS"
    assert world.serving == set(world.names)


class Enclosing(SimDriver):
    """Has a setting that must hold from before the stop until after the start."""

    around_outage = MappingProxyType({"off": "on"})

    def actions(self, step: Step) -> ActionTable:
        return {**super().actions(step), "on": lambda: Action(self._on)}

    def targets(self, state: Any, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        targets = super().targets(state, instances, verb)
        return targets if verb == "restart" else tuple(replace(target, acts=(verb,)) for target in targets)


def test_a_wave_restores_the_settings_of_its_stops(
    world: World, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(job_simulation, "SimDriver", Enclosing)
    plan = maintenance_plan(world, waves_of(world), Enclosing)
    assert {step.acts for step in plan.steps} == {("gate",), ("off", "stop"), ("start", "on")}
    _, journal = carry_out(world, plan, tmp_path / "journal")
    assert [event["event"] for event in journal.events].count("restored") == 3
    assert world.setting == "all"


def test_a_leader_that_has_moved_stops_with_its_host(world: World, tmp_path: Path) -> None:
    plan = maintenance_plan(world, waves_of(world))
    world.leads = "sim/sim/b"
    outcome, journal = carry_out(world, plan, tmp_path / "journal")
    assert outcome
    assert outcome.exit_code is ExitCode.OK
    assert [e["steps"] for e in journal.events if e["event"] == "wave_started"] == [
        [s.id for s in w] for w in plan.waves
    ]


def test_a_wave_that_is_no_longer_safe_stops_nothing(world: World, tmp_path: Path) -> None:
    plan = maintenance_plan(world, waves_of(world))
    world.more_needed = 1
    outcome, _ = carry_out(world, plan, tmp_path / "journal")
    assert outcome
    assert outcome.exit_code is ExitCode.REFUSED
    assert world.serving == set(world.names)
