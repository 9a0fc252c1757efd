"""An override is journaled before the change, and restored once no step holds it."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.errors import OperationFailed
from bdops.jobs.executor import Limits
from bdops.jobs.journal import Journal, read_journal
from bdops.jobs.run import Run
from bdops.plugin.driver import Override
from tests.support.job_simulation import SETTING, SimDriver, World, carry_out, plan_of, run_of, simulated_services

NAMES = [f"sim/sim/{letter}" for letter in "abcde"]


@pytest.fixture
def run(tmp_path: Path) -> Iterator[Run]:
    """A run whose first two steps have `setting` changed from `all` to `primaries`."""
    world = World(NAMES, setting="all")
    journal = Journal(tmp_path / "j")
    made = run_of(world, plan_of(world), journal)
    for step in made.plan.steps[:2]:
        made.record_override(step, *SETTING, previous=world.setting, value="primaries")
        world.setting = "primaries"
    yield made
    journal.close()


def setting(run: Run) -> str | None:
    driver = run.drivers["sim"]
    assert isinstance(driver, SimDriver)
    return driver.world.setting


def test_the_action_and_the_previous_value_are_journaled_before_the_change(tmp_path: Path) -> None:
    world = World(NAMES, setting="all")
    seen = []
    world.before_setting = lambda: seen.append([dict(e) for e in read_journal(tmp_path / "j")][-2:])
    with simulated_services(world):
        carry_out(world, plan_of(world, mode="serial"), tmp_path / "j", limits=Limits(stop_after=1))
    ((announced, override),) = seen
    assert (announced["event"], announced["act"]) == ("act_announced", "off")
    assert (override["event"], override["previous"], override["value"]) == ("borrowed", "all", "primaries")


def test_a_shared_override_is_restored_by_its_last_holder(run: Run) -> None:
    first, second = run.plan.steps[:2]
    run.release_override(first, *SETTING)
    assert setting(run) == "primaries"
    run.release_override(second, *SETTING)
    assert setting(run) == "all", "not what the second one found"
    assert not run.state.active_overrides


def test_one_failed_restore_does_not_block_the_others(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    run.record_override(run.plan.steps[0], "another", "key", previous=None, value="x")
    restored = []

    def restore(self: SimDriver, override: Override) -> None:
        if override.key == SETTING[1]:
            raise OperationFailed("no answer")
        restored.append(override.object)

    monkeypatch.setattr(SimDriver, "restore", restore)
    assert [b.key for b, _ in run.restore_all()] == [SETTING[1]]
    assert restored == ["another"]
    assert [override.override.key for override in run.state.active_overrides] == [SETTING[1]]


@pytest.mark.parametrize(("done", "closing", "then"), [(False, True, "all"), (True, True, None), (False, False, None)])
def test_a_kept_setting_is_restored_when_its_step_is_aborted(
    run: Run, done: bool, closing: bool, then: str | None
) -> None:
    first = run.plan.steps[0]
    run.keep(first, *SETTING)
    if done:
        run.note("step_done", step=first.id)
    assert run.restore_all(closing=closing) == []
    assert (setting(run), len(run.state.kept)) == ((then, 0) if then else ("primaries", 1))
