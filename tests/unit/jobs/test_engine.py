"""The engine over a simulated ensemble: killed at every event, disturbed, refused, paused."""

from __future__ import annotations

import threading
import time
from contextlib import closing
from dataclasses import replace
from io import StringIO
from pathlib import Path
from typing import Any

import pytest

from bdops.core.gate import GateFacts, GateResult, Obstacle, Permission, Reason, gate_result
from bdops.core.plan import EMPTY, Plan
from bdops.errors import ExitCode, NotAuthorised, Unreachable
from bdops.jobs import executor, gating, verification
from bdops.jobs.actions import abandon
from bdops.jobs.control import Control
from bdops.jobs.executor import Limits, execute
from bdops.jobs.feed import Feed
from bdops.jobs.journal import Journal
from bdops.jobs.lease import LeaseLost
from bdops.jobs.run import Context
from bdops.jobs.state import replay
from bdops.plugin.driver import RestartRules, Ticket
from bdops.render.jobs import JobProgress
from bdops.transport.services import actions as services
from bdops.transport.services.kubernetes import BudgetRefuses
from tests.support.job_simulation import (
    THREE,
    SimDriver,
    SimLease,
    World,
    carry_out,
    is_good,
    plan_of,
    run_of,
    simulated_services,
)

# The threads of a killed process end silently.
pytestmark = pytest.mark.filterwarnings("ignore::pytest.PytestUnhandledThreadExceptionWarning")

FIVE = [*THREE, "sim/sim/d", "sim/sim/e"]


class LostLease(SimLease):
    """A lease that is lost after `good_for` checks."""

    def __init__(self, good_for: int) -> None:
        self.good_for = good_for

    def check(self) -> None:
        self.good_for -= 1
        if self.good_for < 0:
            raise LeaseLost("somebody else has it")


def test_a_restart_goes_wave_by_wave_with_the_leader_last(tmp_path: Path) -> None:
    world = World(THREE, setting="all")
    plan = plan_of(world)
    with simulated_services(world):
        outcome, journal = carry_out(world, plan, tmp_path / "j")
    assert outcome is not None
    assert outcome.exit_code is ExitCode.OK
    is_good(world)
    done = [e["instance"] for e in journal.events if e["event"] == "step_done"]
    assert done == ["sim/sim/a", "sim/sim/b", "sim/sim/c"]
    assert journal.events[-1]["event"] == "done"


def test_a_new_leader_goes_last(tmp_path: Path) -> None:
    world = World(THREE, setting="all")
    plan = plan_of(world)
    world.leads = "sim/sim/a"
    with simulated_services(world):
        _, journal = carry_out(world, plan, tmp_path / "j")
    assert [e["instance"] for e in journal.events if e["event"] == "step_done"] == [THREE[1], THREE[2], THREE[0]]


def test_a_wave_is_no_larger_than_is_safe_when_its_turn_comes(tmp_path: Path) -> None:
    world = World(FIVE, setting="all")
    plan = plan_of(world)
    assert len(plan.waves[0]) == 2
    world.more_needed = 1
    with simulated_services(world):
        outcome, _ = carry_out(world, plan, tmp_path / "j")
    assert outcome is not None
    assert outcome.exit_code is ExitCode.OK, outcome.error
    assert world.fewest_up == 4


def test_the_gate_counts_the_others_that_are_going_down(tmp_path: Path) -> None:
    world = World(FIVE, setting="all")
    plan = plan_of(world)
    first, second = plan.waves[0]
    with closing(Journal(tmp_path / "j")) as journal:
        run = run_of(world, plan, journal)
        run.in_flight = {second.id: second}
        assert gating.evaluate_step(run, first, run.feeds["sim"].read()).verdict is Permission.OK
        world.more_needed = 1
        assert gating.evaluate_step(run, first, run.feeds["sim"].read()).verdict is Permission.REFUSE


def test_an_unknown_gate_refuses(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    world = World(THREE, setting="all")
    plan = plan_of(world)
    silent = Obstacle(rule="SIM_SILENT", object="b", harm="no answer", verdict=Permission.UNKNOWN)
    facts = GateFacts(names=frozenset(THREE), obstacles=(silent,))
    monkeypatch.setattr(SimDriver, "gate", lambda self, state, baseline: facts)
    monkeypatch.setattr(SimDriver, "rules", replace(SimDriver.rules, gate_timeout_s=0.01))
    with simulated_services(world):
        outcome, _ = carry_out(world, plan, tmp_path / "j")
    assert outcome is not None
    assert outcome.exit_code is ExitCode.REFUSED
    assert set(world.starts.values()) == {0}


def test_one_failed_poll_does_not_end_a_wait(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    world = World(THREE, setting="all")
    plan = plan_of(world)
    verdicts = [Permission.UNKNOWN, *[Permission.WAIT] * 100, Permission.UNKNOWN]

    def answer_for(*_: object) -> GateResult:
        reasons = [Reason(rule="SIM_SILENT", verdict=verdicts.pop(), objects=("b",), harm="silent")] if verdicts else []
        return gate_result(THREE[:1], reasons, ())

    monkeypatch.setattr(gating, "evaluate_step", answer_for)
    monkeypatch.setattr(gating, "UNKNOWN_FOR_S", 0.05)
    with closing(Journal(tmp_path / "j")) as journal:
        rules = replace(SimDriver.rules, gate_timeout_s=60)
        gating.pass_gate(run_of(world, plan, journal), plan.steps[0], "restart", rules)
    assert (verdicts, journal.events[-1]["event"]) == ([], "gate_passed")


def test_a_briefly_healthy_server_is_not_verified(tmp_path: Path) -> None:
    world = World(THREE, setting="all", relapse={"sim/sim/a"})
    with simulated_services(world):
        outcome, _ = carry_out(world, plan_of(world), tmp_path / "j")
    assert outcome is not None
    assert outcome.exit_code is ExitCode.OK, outcome.error
    assert not world.relapse
    is_good(world)


@pytest.mark.parametrize(("good_for", "changed"), [(0, False), (1, False), (2, True)])
def test_nothing_is_changed_without_the_lease(good_for: int, changed: bool, tmp_path: Path) -> None:
    """The lease is checked before the first action, before its override, and before the restart."""
    world = World(THREE, setting="all")
    set_by_us = []
    world.before_setting = lambda: set_by_us.append(True)
    plan = plan_of(world)
    with simulated_services(world), closing(Journal(tmp_path / "j")) as journal:
        run = run_of(world, plan, journal)
        run.lease = LostLease(good_for)  # type: ignore[assignment]
        outcome = execute(run, Limits(), {})
    assert outcome.error is not None
    assert outcome.error.code == "LEASE_LOST"
    assert set(world.starts.values()) == {0}
    assert bool(set_by_us) == changed
    assert world.setting == "all"


@pytest.mark.parametrize("names", [THREE, FIVE])
def test_killed_at_any_event_a_resume_comes_to_the_same_end(names: list[str], tmp_path: Path) -> None:
    world = World(names, setting="all")
    with simulated_services(world):
        _, journal = carry_out(world, plan_of(world), tmp_path / "whole")
    events = len(journal.events)
    for moment in range(4, 2 * events + 2):
        world = World(names, setting="all")
        plan = plan_of(world)
        path = tmp_path / f"j{moment}"
        with simulated_services(world):
            died, _ = carry_out(world, plan, path, dies_at=moment)
            outcome, after = carry_out(world, plan, path)
        assert outcome is not None, moment
        assert outcome.exit_code is ExitCode.OK, (moment, outcome.error)
        is_good(world)
        assert not replay(after.events).active_overrides
        assert died is None or len(names) > 3, "waves of two may order their events otherwise"


def test_a_job_killed_repeatedly_still_finishes(tmp_path: Path) -> None:
    world = World(THREE, setting="all")
    plan = plan_of(world)
    outcome = None
    runs = 0
    with simulated_services(world):
        while outcome is None and runs < 40:
            runs += 1
            seen = len((tmp_path / "j").read_text().splitlines()) if runs > 1 else 0
            outcome, _ = carry_out(world, plan, tmp_path / "j", dies_at=2 * (seen + 9))
    assert 3 < runs < 40
    is_good(world)


def test_a_setting_made_by_others_does_not_skip_the_action(tmp_path: Path) -> None:
    """An action whose effect the state cannot attribute is performed by each step."""
    world = World(THREE, setting="primaries")
    with simulated_services(world):
        outcome, journal = carry_out(world, plan_of(world), tmp_path / "j")
    assert outcome is not None
    assert outcome.exit_code is ExitCode.OK
    announced = [e["step"] for e in journal.events if e["event"] == "act_announced" and e["act"] == "off"]
    assert len(set(announced)) == len(THREE)


def test_an_aborted_step_is_canceled_and_its_note_is_journaled(tmp_path: Path) -> None:
    world = World(THREE, setting="primaries")
    plan = plan_of(world)
    with closing(Journal(tmp_path / "j")) as journal:
        abandon(run_of(world, plan, journal), plan.steps[0])
        assert [(e["event"], e["text"]) for e in journal.events] == [("said", "it is primaries")]


def test_an_unexpected_outage_pauses_the_job_before_the_next_stop(tmp_path: Path) -> None:
    world = World(FIVE, setting="all")
    plan = plan_of(world, mode="serial")
    with simulated_services(world):
        paused, _ = carry_out(world, plan, tmp_path / "j", limits=Limits(stop_after=1))
        assert paused is not None
        assert paused.exit_code is ExitCode.PAUSED
        world.processes["sim/sim/d"] = None
        outcome, journal = carry_out(world, plan, tmp_path / "j")
        assert outcome is not None
        assert outcome.exit_code is ExitCode.PAUSED
        assert outcome.error is not None
        assert "sim/sim/d" in outcome.error.message
        assert world.setting == "all"
        assert world.starts["sim/sim/c"] == world.starts["sim/sim/e"] == 0
        world.start("sim/sim/d")
        outcome, journal = carry_out(world, plan, tmp_path / "j")
    assert outcome is not None
    assert outcome.exit_code is ExitCode.OK
    # The repaired server already has a new process, so it is not restarted again.
    is_good(world)
    assert journal.events[-1]["event"] == "done"


def test_an_expired_ticket_is_reported_instead_of_an_outage(tmp_path: Path) -> None:
    world = World(FIVE, setting="all")
    plan = plan_of(world, mode="serial")
    with simulated_services(world):
        carry_out(world, plan, tmp_path / "j", limits=Limits(stop_after=1))
        world.ticket = Ticket(what="the ticket of ann", left_s=0, remedy="kinit")
        outcome, _ = carry_out(world, plan, tmp_path / "j")
        assert outcome is not None
        assert outcome.exit_code is ExitCode.PAUSED
        assert outcome.error is not None
        assert (outcome.error.message, outcome.error.hint) == ("the ticket of ann has expired", "kinit")
        world.ticket = Ticket(what="the ticket of ann", left_s=600, remedy="kinit")
        outcome, _ = carry_out(world, plan, tmp_path / "j")
    assert outcome is not None
    assert outcome.exit_code is ExitCode.OK
    is_good(world)


def test_a_state_read_with_an_expired_ticket_is_not_shared() -> None:
    since = time.monotonic()
    feed = Feed(SimDriver(World(FIVE, ticket=Ticket(what="the ticket of ann", left_s=0, remedy="kinit"))))
    for _ in range(2):
        with pytest.raises(NotAuthorised):
            feed.read(since)


def test_a_process_that_exits_at_once_is_reported_early(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(verification, "ENDED_FOR_S", 0.3)
    world = World(THREE, setting="all", end_at_once={"sim/sim/a"})
    began = time.monotonic()
    with simulated_services(world):
        outcome, journal = carry_out(world, plan_of(world), tmp_path / "j")
    assert outcome is not None
    assert outcome.exit_code is ExitCode.PAUSED
    assert outcome.error is not None
    assert "which has exited" in outcome.error.message
    assert world.setting == "all"
    assert not [e for e in journal.events if e["event"] == "step_started" and e["instance"] != "sim/sim/a"]
    assert time.monotonic() - began < RestartRules().verify_timeout_s / 10


def test_a_gate_that_refuses_before_anything_was_changed_closes_the_job(tmp_path: Path) -> None:
    world = World(THREE, setting="all")
    plan = plan_of(world)
    world.processes["sim/sim/c"] = None
    with simulated_services(world):
        outcome, journal = carry_out(world, plan, tmp_path / "j")
    assert outcome is not None
    assert outcome.exit_code in (ExitCode.REFUSED, ExitCode.PAUSED)
    assert world.starts["sim/sim/a"] == 0
    assert not [e for e in journal.events if e["event"] == "act_announced"]


def test_a_stop_records_the_instances_that_it_left_down(tmp_path: Path) -> None:
    world = World(THREE, setting="all")
    plan = plan_of(world, verb="stop", mode="serial")
    with simulated_services(world):
        outcome, journal = carry_out(world, plan, tmp_path / "j", limits=Limits(stop_after=1))
    assert outcome is not None
    assert outcome.exit_code is ExitCode.PAUSED
    assert replay(journal.events).stopped == {"sim/sim/a"}
    assert world.serving == {"sim/sim/b", "sim/sim/c"}
    assert world.setting == "all"


@pytest.mark.parametrize("leave_timeout_s", [10, 0.1])
def test_an_exit_between_ledger_entry_and_change_leaves_nothing_set(
    leave_timeout_s: float, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A setting restored too early would be set afterwards, so the job waits or keeps the ledger entry."""
    monkeypatch.setattr(executor, "EXIT_TIMEOUT_S", leave_timeout_s)
    world = World(THREE, setting="all")
    plan = plan_of(world)
    control = Control()
    over = threading.Event()

    def leave() -> None:
        control.leave.set()
        over.wait(0.7)

    world.before_setting = leave
    with simulated_services(world):
        left, journal = carry_out(world, plan, tmp_path / "j", control=control)
        kept = replay(journal.events).active_overrides
        over.set()
        assert left is not None
        assert left.exit_code is ExitCode.INTERRUPTED
        assert bool(kept) == bool(left.left) == (leave_timeout_s < 0.7)
        assert kept or world.setting == "all"
        world.before_setting = lambda: None
        done, after = carry_out(world, plan, tmp_path / "j")
    assert done is not None
    assert done.exit_code is ExitCode.OK, done.error
    is_good(world)
    assert not replay(after.events).active_overrides


def test_an_override_of_a_deleted_object_is_closed_with_a_note(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(SimDriver, "restore", lambda self, override: "it was deleted")
    world = World(THREE, setting="all")
    with simulated_services(world):
        outcome, journal = carry_out(world, plan_of(world), tmp_path / "j")
    assert outcome is not None
    assert outcome.exit_code is ExitCode.OK, outcome.error
    assert not replay(journal.events).active_overrides
    restored = [e for e in journal.events if e["event"] == "restored"]
    assert {e["gone"] for e in restored} == {"it was deleted"}
    shown = StringIO()
    JobProgress(plan_of(world), (), shown).event(restored[0])
    assert shown.getvalue() == "nothing to restore for cluster allocation: it was deleted\n"


def unreachable(*args: object, **more: object) -> None:
    raise Unreachable("no route to the host")


def emptying_and_stop(world: World) -> Plan:
    whole = plan_of(world)
    return replace(whole, waves=((replace(whole.steps[0], acts=(EMPTY, "stop")),),))


def test_an_instance_whose_stop_failed_is_emptied_again_before_the_next_try(tmp_path: Path) -> None:
    """The pause restored the setting that kept data off the instance."""
    world = World(THREE, setting="all")
    plan = emptying_and_stop(world)
    with simulated_services(world):
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(services, "run_service_action", unreachable)
            carry_out(world, plan, tmp_path / "j")
        assert world.setting == "all"
        _, journal = carry_out(world, plan, tmp_path / "j")
    assert [e["act"] for e in journal.events if e["event"] == "act_announced"] == [EMPTY, "stop", EMPTY, "stop"]
    assert (journal.events[-1]["event"], world.setting) == ("done", "all")


def test_an_instance_is_emptied_again_after_a_pause_before_its_stop(tmp_path: Path) -> None:
    """Kafka's drain overrides no setting, but data may still return during a pause."""
    world = World(THREE, setting="all")
    plan = emptying_and_stop(world)
    with simulated_services(world):
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(Context, "record_override", lambda *args, **more: None)
            patch.setattr(gating, "pass_gate", unreachable)
            carry_out(world, plan, tmp_path / "j")
        _, journal = carry_out(world, plan, tmp_path / "j")
    assert [e["act"] for e in journal.events if e["event"] == "act_announced"] == [EMPTY, EMPTY, "stop"]


@pytest.mark.parametrize("loses_a_server", [False, True])
def test_the_gate_runs_again_when_a_disruption_budget_opens(loses_a_server: bool, tmp_path: Path) -> None:
    world = World(THREE, setting="all")
    refusals = [BudgetRefuses("not now")] * 2
    with simulated_services(world), pytest.MonkeyPatch.context() as patch:
        evict = services.run_service_action

        def evict_unless_refused(*args: Any, **options: Any) -> None:
            if not refusals:
                return evict(*args, **options)
            if loses_a_server and len(refusals) == 1:
                world.stop(THREE[1])
            raise refusals.pop()

        patch.setattr(services, "run_service_action", evict_unless_refused)
        outcome, _ = carry_out(world, plan_of(world), tmp_path / "j")
    assert outcome is not None
    assert outcome.exit_code is (ExitCode.PAUSED if loses_a_server else ExitCode.OK)
    assert set(world.starts.values()) == {0 if loses_a_server else 1}
