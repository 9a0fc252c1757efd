"""Refusals at planning time, and the detection of a changed inventory or cluster."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.zk.settings import Settings
from bdops.core.gate import GateFacts, Obstacle, Permission, Reason
from bdops.core.model import Cluster, Deployment, Host, Instance, Service, Ssh
from bdops.core.plan import EMPTY, GATE, STOP_TAKES_S, Plan, Step, Target
from bdops.errors import ConfigError, Refused, StateUnknown
from bdops.jobs import planning
from bdops.jobs.control import Control
from bdops.jobs.launch import Listener, Site, StalePlan, open_run, require_same_clusters
from bdops.jobs.planning import Options, Part, Planned, fingerprint, make_plan, stale_differences
from bdops.jobs.stop_checks import check_next_start
from bdops.jobs.store import JobStore
from bdops.plugin.driver import StartupCheck
from bdops.transport.processes import ServiceProcess
from bdops.transport.services.managers import ServiceStatus
from bdops.transport.services.stop_timeouts import StopTimeout
from tests.support.job_simulation import Seen, SimDriver, World, identity, instance_of

INSTANCE = Instance(
    cluster="prod",
    component="zk",
    host=Host(name="node1", address="10.0.0.1"),
    roles=frozenset(),
    settings=Settings(client_port=2181),
    service=Service(manager="systemd", unit="zookeeper"),
)

THREE = ["sim/sim/a", "sim/sim/b", "sim/sim/c"]


def plan(**changes: object) -> Plan:
    facts = fingerprint(INSTANCE)
    facts["settings"] = {**facts["settings"], **changes}
    return Plan(command="zk restart", cluster="prod", waves=(), made_at="", by="", inventory={INSTANCE.name: facts})


def differences(saved_plan: Plan, instance: Instance = INSTANCE) -> list[str]:
    return stale_differences(
        saved_plan, [Deployment(cluster="prod", component="zk", instances=(instance,), settings=instance.settings)]
    )


def test_a_fresh_plan_differs_in_nothing() -> None:
    assert differences(plan()) == []


def test_only_the_changed_port_and_address_are_reported() -> None:
    assert differences(plan(client_port=2182)) == ["prod/zk/node1: settings.client_port was 2182, and is 2181"]
    moved = replace(INSTANCE, host=Host(name="node1", address="10.0.0.9"))
    assert any("10.0.0.9" in d for d in differences(plan(), moved))
    other = replace(INSTANCE, service=Service(manager="systemd", unit="zk"))
    assert differences(plan(), other) == ["prod/zk/node1: service.unit was zookeeper, and is zk"]
    assert differences(plan(), replace(INSTANCE, service=None)) == ["prod/zk/node1: service was given, and is None"]


def test_a_setting_that_a_newer_bdops_brought_makes_no_plan_stale() -> None:
    old = plan()
    facts = dict(old.inventory[INSTANCE.name])
    facts["settings"] = {k: v for k, v in facts["settings"].items() if k != "admin_port"}
    assert differences(replace(old, inventory={INSTANCE.name: facts})) == []


class Unsure(SimDriver):
    """A driver whose gate is always unknown."""

    def gate(self, state: Seen, baseline: Mapping[str, Any]) -> GateFacts:
        silent = Obstacle(rule="SIM_SILENT", object="b", harm="no answer", verdict=Permission.UNKNOWN)
        return GateFacts(names=frozenset(self.world.names), obstacles=(silent,))


class Nameless(SimDriver):
    def identity(self, state: Seen) -> str | None:
        return None


NO_HOSTS: Any = None
"""No host is contacted before a refusal."""


def make(driver: SimDriver, *names: str, ssh: Ssh = Ssh(), **options: Any) -> Planned:  # noqa: B008 - frozen
    part = Part(
        component="sim",
        driver=driver,
        instances=tuple(instance_of(name, ssh) for name in driver.world.names),
        names=names,
        targets=lambda a, state, n: a.targets(state, n, "restart"),
        verb="restart",
    )
    return make_plan("sim restart", "sim", [part], NO_HOSTS, Options(**options))


def test_no_plan_is_made_if_a_gate_refuses_or_is_unknown() -> None:
    world = World(THREE)
    world.stop("sim/sim/c")
    with pytest.raises(Refused, match="SIM_QUORUM"):
        make(SimDriver(world), "sim/sim/a")
    with pytest.raises(Refused, match="SIM_SILENT"):
        make(Unsure(World(THREE)), "sim/sim/a")


@pytest.mark.parametrize(
    ("manager", "around_outage", "max_parallel", "largest"),
    [
        ("kubernetes", {"off": "on"}, None, 1),
        ("kubernetes", {"off": "on"}, 2, 2),
        ("kubernetes", {}, None, 2),
        ("docker", {"off": "on"}, None, 2),
    ],
)
def test_pods_that_share_an_override_restart_one_at_a_time(
    monkeypatch: pytest.MonkeyPatch, manager: Any, around_outage: dict[str, str], max_parallel: int | None, largest: int
) -> None:
    monkeypatch.setattr(SimDriver, "around_outage", around_outage)
    monkeypatch.setattr(planning, "objections", lambda steps: [()] * len(steps))
    monkeypatch.setattr(planning, "_processes", lambda *_: {})
    names = (*THREE, "sim/sim/d", "sim/sim/e")
    part = Part(
        component="sim",
        driver=SimDriver(World(list(names))),
        instances=tuple(replace(instance_of(name), service=Service(manager=manager)) for name in names),
        names=names,
        targets=lambda driver, state, names: driver.targets(state, names, "restart"),
        verb="restart",
    )
    planned = make_plan("sim restart", "sim", [part], NO_HOSTS, Options(max_parallel=max_parallel))
    assert max(map(len, planned.plan.waves)) == largest


class Paused(Unsure):
    """A driver whose first read coincides with a server's pause."""

    readings = 0

    def gate(self, state: Seen, baseline: Mapping[str, Any]) -> GateFacts:
        self.readings += 1
        return (Unsure if self.readings == 1 else SimDriver).gate(self, state, baseline)


def test_a_server_that_misses_one_poll_is_polled_again() -> None:
    world = World(THREE)
    world.stop("sim/sim/c")
    with pytest.raises(Refused) as caught:
        make(Paused(world), "sim/sim/a")
    assert [reason.rule for reason in caught.value.data["reasons"]] == ["SIM_QUORUM"]


def test_missing_ssh_is_reported_before_any_gate() -> None:
    world = World(THREE)
    world.stop("sim/sim/c")
    with pytest.raises(ConfigError, match="ssh: none"):
        make(SimDriver(world), "sim/sim/a", ssh=Ssh(none=True))


def test_no_plan_is_made_without_a_cluster_id() -> None:
    with pytest.raises(StateUnknown):
        make(Nameless(World(THREE)), "sim/sim/a")


def test_a_plan_is_for_the_cluster_that_it_was_made_for() -> None:
    made = replace(plan(), identities={"sim": "sim"})
    cluster = Cluster(name="sim", hosts=(), deployments=())
    site = Site(cluster=cluster, drivers={"sim": SimDriver(World(["a"]))}, pool=NO_HOSTS)
    require_same_clusters(made, site)
    with pytest.raises(StalePlan):
        require_same_clusters(replace(made, identities={"sim": "another"}), site)


class Drains(SimDriver):
    """A driver whose first server has a single replica. `acts` are the actions of its stop."""

    acts: tuple[str, ...] = ("stop",)

    def gate(self, state: Seen, baseline: Mapping[str, Any]) -> GateFacts:
        single = Obstacle("SIM_SINGLE", "x", "one copy", Permission.REFUSE, acceptable=True)
        unlisted = Obstacle("SIM_UNLISTED", "y", "not in the inventory", Permission.UNKNOWN, acceptable=True)
        obstacles = (unlisted,) if state.setting == "drained" else (single, unlisted)
        return replace(super().gate(state, baseline), obstacles=obstacles)

    def emptied(self, state: Seen, instances: Collection[str]) -> Seen:
        return replace(state, setting="drained")

    def targets(self, state: Seen, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        return tuple(Target(name=name, instance=name, acts=self.acts) for name in instances)


def test_a_stop_is_refused_at_once_for_problems_that_its_drain_does_not_fix() -> None:
    def refused(*names: str) -> set[str]:
        with pytest.raises(Refused) as caught:
            make(driver, *names)
        return {reason.rule for reason in caught.value.data["reasons"]}

    driver = Drains(World(THREE))
    assert refused(THREE[0]) == {"SIM_SINGLE", "SIM_UNLISTED"}
    driver.acts = (EMPTY, "stop")
    assert refused(THREE[0]) == {"SIM_UNLISTED"}
    assert refused(*THREE[:2]) == {"SIM_UNLISTED", "SIM_QUORUM"}, "none of them comes back"


class Full(SimDriver):
    """A driver whose cluster lacks the space for the planned moves."""

    def targets(self, state: Seen, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        return tuple(Target(name=f"batch {number}", acts=(GATE, "move"), rank=number) for number in (1, 2))

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        assert (step.name, len(job)) == ("batch 1", 2), "what speaks against later ones may pass with the first"
        return (Reason(rule="SIM_FULL", verdict=Permission.REFUSE, objects=("a",), harm="no room", instances=()),)


def test_refused_moves_are_refused_before_the_prompt() -> None:
    with pytest.raises(Refused, match="SIM_FULL: a: no room"):
        make(Full(World(THREE)), "sim/sim/a")


class SlowToEnd(SimDriver):
    def targets(self, state: Seen, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        return tuple(Target(name=n, instance=n, acts=(verb,), args={STOP_TAKES_S: 240}) for n in instances)


def test_a_short_stop_timeout_is_refused_and_an_unknown_one_is_noted(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(planning, "read_all_processes", lambda pool, instances: {})
    monkeypatch.setattr(planning, "stop_timeout", lambda pool, instance: StopTimeout(90, "TimeoutStopSec"))
    with pytest.raises(Refused, match=r"STOP_TIMEOUT: TimeoutStopSec: .* set it to 240 or more"):
        make(SlowToEnd(World(THREE)), THREE[0])
    monkeypatch.setattr(planning, "stop_timeout", lambda pool, instance: StopTimeout(None, "plain commands"))
    (note,) = make(SlowToEnd(World(THREE)), THREE[0]).plan.consequences
    assert "is unknown (plain commands)" in note


def test_a_job_beside_others_takes_no_lease(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Site, "lease", lambda *_: pytest.fail("it asked for one"))
    driver = SimDriver(World(THREE))
    made = make(driver, beside=True).plan
    site = Site(cluster=Cluster(name="sim", hosts=(), deployments=()), drivers={"sim": driver}, pool=NO_HOSTS)
    listener = Listener(event=lambda event: None, waiting=lambda step, what: None, say=print)
    with open_run(JobStore(tmp_path).create(made), made, site, listener, Control()) as run:
        run.lease.check()


class WrongPort(SimDriver):
    def presumed_down(self, state: Seen) -> Collection[str]:
        return THREE[:2]


def test_a_server_that_runs_at_another_port_is_not_restarted_as_if_it_were_down(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    running = ServiceProcess(ServiceStatus("running", "simulated"), identity(7))
    statuses = {THREE[0]: running, THREE[1]: replace(running, process=None), THREE[2]: running}
    monkeypatch.setattr(planning, "read_all_processes", lambda pool, some: {i.name: statuses[i.name] for i in some})
    with pytest.raises(Refused, match=r"SERVER_RUNS: .*its port in the inventory"):
        make(WrongPort(World(THREE)), THREE[0])
    assert make(WrongPort(World(THREE)), THREE[0], accepted=("SERVER_RUNS",)).accepted
    assert not make(WrongPort(World(THREE)), *THREE[1:]).accepted


class BrokenFile(SimDriver):
    def check_startup(self, instances: Collection[str]) -> dict[str, StartupCheck]:
        starts = {THREE[0]: StartupCheck(fault="not valid XML"), THREE[1]: StartupCheck(unchecked="no such file")}
        return {name: start for name, start in starts.items() if name in instances}


def test_a_broken_file_does_not_hold_a_server_that_is_emptied(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(planning, "read_all_processes", lambda pool, some: {})
    step = make(SimDriver(World(THREE)), THREE[0]).plan.steps[0]
    starts = {THREE[0]: StartupCheck(fault="not valid XML")}
    assert check_next_start(step, starts, (), ()).reasons
    assert not check_next_start(replace(step, acts=(EMPTY, *step.acts)), starts, (), ()).reasons


def test_a_broken_file_holds_only_a_server_that_serves(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(planning, "read_all_processes", lambda pool, some: {})
    driver = BrokenFile(World(THREE))
    with pytest.raises(Refused, match=r"BROKEN_CONFIG: .*not valid XML"):
        make(driver, *THREE)
    assert make(driver, *THREE, accepted=("BROKEN_CONFIG",)).accepted
    assert "not checked: no such file" in make(driver, THREE[1]).plan.consequences[-1]
    monkeypatch.setattr(driver, "down", lambda state: {THREE[0]: "refused"})
    assert "would not start: not valid XML" in make(driver, THREE[0]).plan.consequences[-1]
