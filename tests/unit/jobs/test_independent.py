"""A job continues after the failure of an independent step, and of no other."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

import pytest

from bdops.cli.job_runner import run_and_report, run_planned, store
from bdops.cli.session import Session
from bdops.cli.site import open_site
from bdops.core.gate import Permission, Reason
from bdops.core.loss import NoLoss
from bdops.core.plan import GATE, INDEPENDENT, Step, Target
from bdops.errors import BdopsError, ExitCode, OperationFailed, StillRunning, Unreachable
from bdops.jobs.control import Paused
from bdops.jobs.executor import Limits
from bdops.jobs.planning import Options, Part, make_plan
from bdops.plugin.driver import Action, ActionContext
from tests.support.job_inventory import Taken, world
from tests.support.job_simulation import SimDriver, World

__all__ = ["world"]


class Tables(SimDriver):
    """A driver whose step names are their group, with an optional number."""

    def __init__(self, world: World, broken: str = "", refused: str = "") -> None:
        super().__init__(world)
        self.errors: Mapping[str, BdopsError] = {name: OperationFailed("a bad file") for name in broken.split()}
        self.refused = refused.split()
        self.tried: list[str] = []

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        reason = Reason(rule="STRAYS", verdict=Permission.REFUSE, objects=(step.name,), harm="rows are lost")
        return (reason,) if step.name in self.refused else ()

    def effects(self):
        return {"repair": NoLoss("It changes only the simulation.")}

    def action(self, step: Step, name: str) -> Action:
        return Action(self._repair)

    def _repair(self, step: Step, context: ActionContext) -> None:
        self.tried.append(step.name)
        if error := self.errors.get(step.name):
            raise error


def repair(
    driver: Tables, names: str, *, independent: bool = True, dry_run: bool = False, most: int | None = None, **args: Any
) -> None:
    """Without names, the open job is resumed."""
    session = Session(yes=True, alone=True, dry_run=dry_run)
    targets = [
        Target(name=name, acts=(GATE, "repair"), rank=rank, args={INDEPENDENT: name[0], **args} if independent else {})
        for rank, name in enumerate(names.split())
    ]
    with open_site(session, "sim", ["zk"], {"zk": lambda *_: driver}) as opened:
        site, instances = replace(opened, keepers=()), tuple(opened.instances.values())
        part = Part(component="zk", driver=driver, instances=instances, names=(), targets=lambda *_: targets)
        if names:
            run_planned(
                session, make_plan("sim repair", "sim", [part], site.pool, Options()), site, Limits(stop_after=most)
            )
        else:
            run_and_report(session, store().find(None, "resume"), site, Limits())


def failure(driver: Tables, names: str, **how: Any) -> BdopsError:
    with pytest.raises(BdopsError) as raised:
        repair(driver, names, **how)
    return raised.value


def statuses() -> list[str]:
    return sorted(job.state().status for job in store().jobs())


def test_the_others_are_done_and_a_resume_takes_the_rest(world: World) -> None:
    error = failure(driver := Tables(world, broken="c", refused="a"), "a b c d")
    assert (driver.tried, error.exit_code) == (["b", "c", "d"], ExitCode.PAUSED)
    assert error.message.endswith("(4 steps: 2 done, 2 failed)")
    assert [failed_step["name"] for failed_step in error.data["failed"]] == ["a", "c"]
    repair(driver := Tables(world), "")
    assert (driver.tried, statuses()) == (["a", "c"], ["done"])


def test_other_steps_stop_at_the_first_failure_and_their_job_stays(world: World) -> None:
    assert failure(Tables(world, refused="a"), "a b", independent=False, dry_run=True).exit_code is ExitCode.REFUSED
    failure(driver := Tables(world, broken="a"), "a b", independent=False)
    repair(Tables(world), "a b", independent=False)
    assert (driver.tried, statuses()) == (["a"], ["done", "paused"])


@pytest.mark.parametrize(
    "error", [Unreachable("gone"), StillRunning("late"), OperationFailed("lost", code="LEASE_LOST")]
)
def test_an_error_beyond_one_step_stops_the_job(world: World, error: BdopsError) -> None:
    driver = Tables(world)
    driver.errors = {"a": error}
    failure(driver, "a b")
    assert driver.tried == ["a"]


@pytest.mark.parametrize(
    ("names", "broken", "untried"),
    [
        ("a1 a2 a3 a4 b", "a1 a2 a3", {"a4"}),
        ("a1 a2 a3 a4 a5", "a1 a2 a4", set()),
        ("a b c d e f g h i j k", "a b c d e f g h i j", {"k"}),
    ],
)
def test_consecutive_failures_end_the_attempts(world: World, names: str, broken: str, untried: set[str]) -> None:
    error = failure(driver := Tables(world, broken), names)
    assert set(names.split()) - set(driver.tried) == untried
    assert ("1 not tried" in error.message) == bool(untried)


def test_a_plan_is_refused_only_if_nothing_may_begin(world: World, capsys: pytest.CaptureFixture[str]) -> None:
    assert failure(Tables(world, refused="a b"), "a b", dry_run=True).exit_code is ExitCode.REFUSED
    repair(Tables(world, refused="a"), "a b", dry_run=True)
    assert "will be refused: STRAYS" in capsys.readouterr().out


def test_a_new_job_aborts_the_one_that_it_replaces(world: World) -> None:
    failure(Tables(world, broken="a"), "a b")
    repair(Tables(world), "a", dry_run=True)
    repair(Tables(world), "b")
    repair(Tables(world), "a", minor=True)
    assert statuses() == ["done", "done", "paused"]
    failure(Tables(world, broken="a"), "a c")
    assert statuses() == ["aborted", "done", "done", "paused"]


def test_a_job_that_gets_no_lease_closes_none(world: World) -> None:
    class Busy(Tables):
        def job_marker(self) -> Taken:
            return Taken()

    failure(Tables(world, broken="a"), "a")
    assert (failure(Busy(world), "a").exit_code, statuses()) == (ExitCode.LEASE_HELD, ["paused"])


def test_a_resume_gets_past_old_failures(world: World) -> None:
    assert failure(Tables(world, broken="a1 a3 a5"), "a1 a2 a3 a4 a5 a6", most=5).code == "FAILED"
    failure(driver := Tables(world, broken="a1 a3 a5"), "")
    assert driver.tried == ["a6", "a1", "a3", "a5"]


def test_the_end_of_the_window_hides_no_failure(world: World) -> None:
    driver = Tables(world)
    driver.errors = {"a": OperationFailed("a bad file"), "b": Paused("the window ends", code="WINDOW_ENDS")}
    assert failure(driver, "a b c").message == "a: a bad file (3 steps: 0 done, 1 failed, 2 left; the window ends)"
