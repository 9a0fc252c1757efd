"""Restarts that run a command, on the simulated ensemble: rollback, undo and hooks, also when bdops is killed."""

from __future__ import annotations

import itertools
from dataclasses import dataclass, field, replace

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.core.gate import GateFacts
from bdops.core.model import Cluster, Deployment, Hooks
from bdops.core.plan import SOAK, soak_target, steps_in_waves
from bdops.core.restart_command import RestartCommand, command_of, shell_command, with_command
from bdops.errors import ExitCode
from bdops.jobs import soak
from bdops.jobs.executor import Limits
from bdops.jobs.hooks import fill_hook
from bdops.jobs.launch import Site
from bdops.jobs.state import replay
from bdops.jobs.undo import undoing_parts
from bdops.transport import detached
from tests.support.job_simulation import THREE, SimDriver, World, carry_out, instance_of, plan_of, simulated_services

pytestmark = pytest.mark.filterwarnings("ignore::pytest.PytestUnhandledThreadExceptionWarning")
INSTALL = RestartCommand(run=("install",), undo=("revert",))


@dataclass
class Hosts:
    """The hosts' detached commands. `install` breaks the servers in `breaks`, and exits 1 on the hosts in `fails`."""

    world: World
    ran: list = field(default_factory=list)
    statuses: dict = field(default_factory=dict)
    breaks: set = field(default_factory=set)
    fails: set = field(default_factory=set)

    def start(self, pool, host, action_id, argv, **_):
        self.world.require_life()
        if action_id in self.statuses:
            return
        name = f"sim/sim/{host.name}"
        assert self.world.processes[name] is None, "the command ran beside its server"
        self.ran.append(f"{argv[0]} {host.name}")
        self.statuses[action_id] = int(argv[0] == "install" and host.name in self.fails)
        self.world.end_at_once = {name} if argv[0] == "install" and host.name in self.breaks else set()

    def read(self, pool, host, action_id, **_):
        status = self.statuses.get(action_id)
        return detached.DetachedState(state="done", started=status is not None, exit_status=status, output="no space")

    def forget(self, pool, host, action_id, **_):
        self.world.require_life()
        self.statuses.pop(action_id, None)


@pytest.fixture
def new_hosts(monkeypatch):
    monkeypatch.setattr("bdops.jobs.verification.ENDED_FOR_S", 0)

    def create(**faults):
        hosts = Hosts(World(THREE, setting="all"), **faults)
        monkeypatch.setattr(detached, "start_detached", hosts.start)
        monkeypatch.setattr(detached, "read_detached", hosts.read)
        monkeypatch.setattr(detached, "wait_detached", hosts.read)
        monkeypatch.setattr(detached, "forget_detached", hosts.forget)
        return hosts

    return create


def planned(world, command=INSTALL, **options):
    driver = SimDriver(world)
    state = driver.read(timeout_s=1)
    targets = [with_command(target, command) for target in driver.targets(state, THREE, "restart")]
    return replace(plan_of(world), waves=steps_in_waves("sim", targets, driver.gate(state, {}), **options))


def run(hosts, plan, journal, **options):
    with simulated_services(hosts.world):
        return carry_out(hosts.world, plan, journal, **options)


def killed_everywhere(new_hosts, tmp_path, **faults):
    """Yield the hosts and the outcome of the resumed job, for a kill before and after each event."""
    for moment in itertools.count(2):
        hosts = new_hosts(**faults)
        plan, path = planned(hosts.world), tmp_path / f"{moment}.jsonl"
        _, journal = run(hosts, plan, path, dies_at=moment)
        if not hosts.world.bdops_is_dead:
            assert moment > 40
            return
        if not {"done", "rolled_back"} & {event["event"] for event in journal.events}:
            yield hosts, run(hosts, plan, path)[0]


def test_after_a_kill_at_any_event_the_command_has_run_once_on_each_host(new_hosts, tmp_path):
    for hosts, outcome in killed_everywhere(new_hosts, tmp_path):
        assert outcome.exit_code is ExitCode.OK, outcome.error
        assert hosts.ran == ["install a", "install b", "install c"]
        assert (set(hosts.world.starts.values()), hosts.world.fewest_up, hosts.world.setting) == ({1}, 2, "all")
        assert not hosts.statuses


def test_after_a_kill_at_any_event_a_server_that_does_not_start_is_rolled_back(new_hosts, tmp_path):
    for hosts, outcome in killed_everywhere(new_hosts, tmp_path, breaks={"a"}):
        assert (outcome.exit_code, outcome.error.code) == (ExitCode.PAUSED, "NOT_BACK")
        assert hosts.ran == ["install a", "revert a"]
        assert (hosts.world.serving, hosts.world.setting) == (set(THREE), "all")


def test_a_resume_after_a_rollback_repeats_the_command(new_hosts, tmp_path):
    hosts = new_hosts(fails={"b"})
    plan = planned(hosts.world)
    assert run(hosts, plan, tmp_path / "j")[0].error.code == "COMMAND_FAILED"
    hosts.fails.clear()
    assert run(hosts, plan, tmp_path / "j")[0].exit_code is ExitCode.OK
    assert hosts.ran == ["install a", "install b", "revert b", "install b", "install c"]


def test_without_an_undo_command_the_server_stays_stopped(new_hosts, tmp_path):
    hosts = new_hosts(fails={"a"})
    outcome, _ = run(hosts, planned(hosts.world, RestartCommand(run=("install",))), tmp_path / "j")
    assert (outcome.exit_code, outcome.error.code) == (ExitCode.PAUSED, "COMMAND_FAILED")
    assert hosts.world.serving == set(THREE[1:])


def test_a_restart_by_somebody_else_does_not_replace_the_command(new_hosts, tmp_path):
    hosts = new_hosts()
    plan = planned(hosts.world)
    hosts.world.processes[THREE[1]] = 4711
    run(hosts, plan, tmp_path / "j")
    assert hosts.ran == ["install a", "install b", "install c"]


def undo_targets(hosts, plan, journal):
    driver, left = SimDriver(hosts.world), []
    deployment = Deployment(cluster="sim", component="sim", instances=tuple(map(instance_of, THREE)), settings=None)
    site = Site(cluster=Cluster(name="sim", hosts=(), deployments=(deployment,)), drivers={"sim": driver}, pool=None)
    parts = undoing_parts(plan, replay(journal.events), site, left.append)
    targets = [t for part in parts for t in part.targets(driver, driver.read(timeout_s=1), part.names)]
    return sorted(targets, key=lambda target: target.rank), left


def test_undo_reverts_the_changed_servers_the_last_first(new_hosts, tmp_path):
    hosts = new_hosts()
    plan = planned(hosts.world)
    _, journal = run(hosts, plan, tmp_path / "j", limits=Limits(stop_after=2))
    targets, left = undo_targets(hosts, plan, journal)
    assert [(t.instance, command_of(t).run) for t in targets] == [(THREE[1], ("revert",)), (THREE[0], ("revert",))]
    assert not left


def test_undo_without_an_undo_command_only_starts_the_stopped_server(new_hosts, tmp_path):
    hosts = new_hosts(fails={"b"})
    plan = planned(hosts.world, RestartCommand(run=("install",)))
    targets, left = undo_targets(hosts, plan, run(hosts, plan, tmp_path / "j")[1])
    assert [(t.instance, "start" in t.acts) for t in targets] == [(THREE[1], True)]
    assert left[0].args["names"] == THREE[:2]


def test_servers_of_one_host_are_never_in_one_wave_and_the_soak_follows_the_first():
    world = World([f"sim/sim/{n}" for n in "abcde"])
    driver = SimDriver(world)
    state = driver.read(timeout_s=1)
    targets = [with_command(target, INSTALL) for target in driver.targets(state, world.names, "restart")]
    hosts = dict.fromkeys(world.names, "shared")
    waves = steps_in_waves("sim", targets, driver.gate(state, {}), hosts=hosts, soak=soak_target(60))
    assert [len(wave) for wave in waves] == [1] * 6
    assert waves[1][0].acts == (SOAK,)


def test_placeholders_are_quoted_and_other_braces_stay():
    instance = replace(instance_of("sim/sim/a b"), process="namenode")
    command = shell_command("up {host} {process} ${host} | awk '{print}'", None, instance)
    assert command.run[2] == "up 'a b' namenode ${host} | awk '{print}'"
    assert fill_hook(['{"host": "{host}", "job": "{job}"}'], instance, "j1") == ['{"host": "a b", "job": "j1"}']


def test_a_soak_reports_only_what_became_worse():
    def result(code, severity):
        return CheckResult(code=code, severity=severity, subject="c/x", summary="")

    before = soak.Soak(seconds=1, expected=("MIXED",), severities={"OLD": Severity.WARNING, "BAD": Severity.WARNING})
    now = [
        result("OLD", Severity.WARNING),
        result("UNREAD", Severity.UNKNOWN),
        result("BAD", Severity.CRITICAL),
        result("MIXED", Severity.WARNING),
        result("FINE", Severity.OK),
    ]
    assert [r.code for r in soak.worse_results(now, before)] == ["BAD", "UNREAD"]


def hooked(log, before_stop='echo "stop $0" >> "$1"'):
    hooks = Hooks(
        before_stop=("sh", "-c", before_stop, "{host}", str(log)),
        after_start=("sh", "-c", 'echo "start $0" >> "$1"', "{host}", str(log)),
    )
    return {"sim": Deployment(cluster="sim", component="sim", instances=(), settings=None, hooks=hooks)}


def test_hooks_run_around_each_restart(new_hosts, tmp_path):
    hosts = new_hosts()
    run(hosts, plan_of(hosts.world), tmp_path / "j", deployments=hooked(tmp_path / "log"))
    assert (tmp_path / "log").read_text().split("\n")[:-1] == [f"{w} {h}" for h in "abc" for w in ("stop", "start")]


def test_a_failed_hook_stops_nothing_and_is_followed_by_after_start(new_hosts, tmp_path):
    hosts = new_hosts()
    outcome, _ = run(hosts, plan_of(hosts.world), tmp_path / "j", deployments=hooked(tmp_path / "log", "exit 3"))
    assert (outcome.exit_code, outcome.error.code) == (ExitCode.PAUSED, "HOOK_FAILED")
    assert (hosts.world.fewest_up, (tmp_path / "log").read_text()) == (99, "start a\n")


def test_after_start_of_a_stopped_server_waits_for_the_job_that_starts_it(new_hosts, tmp_path):
    hosts, deployments = new_hosts(), hooked(tmp_path / "log")
    for verb, expected in (("stop", "stop a\n"), ("start", "stop a\nstart a\n")):
        plan = plan_of(hosts.world, verb, mode="serial")
        run(hosts, replace(plan, waves=plan.waves[:1]), tmp_path / verb, deployments=deployments)
        assert (tmp_path / "log").read_text() == expected


def test_the_server_that_the_driver_needs_goes_next(new_hosts, tmp_path, monkeypatch):
    hosts = new_hosts()
    monkeypatch.setattr(SimDriver, "leads", lambda self, state, instance: False)
    monkeypatch.setattr(SimDriver, "needed_next", lambda self, instances: instances[-1] if hosts.ran else None)
    assert run(hosts, planned(hosts.world), tmp_path / "j")[0].exit_code is ExitCode.OK
    assert hosts.ran == ["install a", "install c", "install b"]


def test_a_rollback_does_not_stop_a_running_server_that_the_gate_protects(new_hosts, tmp_path, monkeypatch):
    """A server in recovery is slow to come back, and another stop would start its recovery over."""
    hosts = new_hosts()
    plan = planned(hosts.world)
    start = hosts.world.start

    def start_slowly(name):
        start(name)
        hosts.world.warming[name] = 10**9

    def gate(driver, state, baseline):
        known = set(THREE) - set(hosts.world.warming)
        return GateFacts(names=frozenset(known))

    monkeypatch.setattr(hosts.world, "start", start_slowly)
    monkeypatch.setattr(SimDriver, "gate", gate)
    monkeypatch.setattr(SimDriver, "rules", replace(SimDriver.rules, verify_timeout_s=0.1, gate_timeout_s=0.1))
    outcome, _ = run(hosts, plan, tmp_path / "j")
    assert outcome.exit_code is ExitCode.PAUSED
    assert (hosts.ran, hosts.world.starts[THREE[0]]) == (["install a"], 1)
