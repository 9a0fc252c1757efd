"""What a prune keeps beyond its retention rule, and what it still deletes."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bdops.errors import OperationFailed, Refused, StateUnknown
from bdops.snapshots.record import SnapshotRecord, newest_good
from bdops.snapshots.restore_tests import unresolved_failure
from tests.support.snapshot_records import Shelf, TableRepository


@pytest.fixture
def shelf(tmp_path: Path) -> Shelf:
    return Shelf(tmp_path)


def create(shelf: Shelf, **rows: int) -> None:
    for name, count in rows.items():
        shelf.create(name, {"orders": ("1", list(range(count)))})


@pytest.mark.parametrize("damage", ["cut short", "empty", "later version", "wrong type", "other name"])
def test_a_snapshot_whose_record_cannot_be_read_is_left_as_it_is(shelf: Shelf, damage: str) -> None:
    create(shelf, old=5, new=5)
    text = (record := shelf.path / "old.json").read_text()
    changes = {"later version": {"bdops_backup": 2}, "wrong type": {"hold": [1]}, "other name": {"id": "new"}}
    damaged = json.dumps(json.loads(text) | changes[damage]) if damage in changes else text[: 60 * (damage != "empty")]
    record.write_text(damaged)
    assert shelf.prune() == {"old", "new"}
    with pytest.raises(OperationFailed, match="left as it is"):
        shelf.hold("old", "audit")
    assert record.read_text() == damaged


@pytest.mark.parametrize("name", ["prod-before-20260301-120000", "prod-before-20260301-120000-2"])
def test_a_snapshot_from_before_a_restore_stays_until_released_though_it_has_no_hold(shelf: Shelf, name: str) -> None:
    create(shelf, **{name: 5}, one=5, two=5)
    assert shelf.prune() == {name, "two"}
    shelf.hold(name, None)
    assert shelf.prune() == {"two"}


@pytest.mark.parametrize("prunes_between", [False, True])
@pytest.mark.parametrize("amounts", [(0, 0, 0), (80, 64, 51, 41), (90, 81), (97, 94, 91, 88), (0, 100, 200)])
def test_the_last_snapshot_before_a_loss_stays_until_released(
    shelf: Shelf, amounts: tuple[int, ...], prunes_between: bool
) -> None:
    create(shelf, older=100, full=100)
    for number, amount in enumerate(amounts):
        create(shelf, **{f"after-{number}": amount})
        if prunes_between:
            shelf.prune()
    assert shelf.prune(forget_deleted=True) == {"full", f"after-{len(amounts) - 1}"}
    shelf.hold("full", None)
    assert "full" not in shelf.prune()


def test_ordinary_churn_keeps_the_peak_only_until_the_amount_is_back(shelf: Shelf) -> None:
    create(shelf, a=10, b=100, c=97, d=99, e=96)
    assert shelf.prune() == {"b", "d", "e"}
    create(shelf, f=100)
    assert shelf.prune() == {"f"}


def test_the_peak_from_before_a_wipe_hides_no_later_decline(shelf: Shelf) -> None:
    for name, rows in {"full": 120, "empty": 0, "refilled": 100, "less": 97, "least": 94}.items():
        create(shelf, **{name: rows})
        shelf.prune()
    assert shelf.names() == {"full", "refilled", "least"}


def test_a_release_before_the_loss_does_not_cover_it(shelf: Shelf) -> None:
    create(shelf, full=100)
    shelf.hold("full", "audit")
    shelf.hold("full", None)
    create(shelf, empty=0)
    assert shelf.prune() == {"full", "empty"}


def test_an_older_snapshot_does_not_take_over_a_released_loss(shelf: Shelf) -> None:
    create(shelf, monthly=100)
    shelf.now += timedelta(days=40)
    create(shelf, full=100, empty=0)
    shelf.hold("full", None)
    assert shelf.prune("2m") == {"monthly", "empty"}
    assert shelf.prune() == {"empty"}


def test_a_recreated_table_keeps_its_last_snapshot_unless_its_losses_are_ignored(shelf: Shelf) -> None:
    for name, id in (("first", "1"), ("second", "2"), ("third", "2")):
        shelf.create(name, {"orders": (id, [1, 2])})
    assert shelf.prune(forget_deleted=True) == {"first", "third"}
    assert shelf.prune(ignore_losses=["table audit"]) == {"first", "third"}
    assert shelf.prune(ignore_losses=["table ord*"]) == {"third"}


@pytest.mark.parametrize("days", [365, -365])
def test_a_snapshot_made_by_a_wrong_clock_does_not_change_which_is_the_newest(shelf: Shelf, days: int) -> None:
    create(shelf, first=1)
    shelf.now += timedelta(days=days)
    create(shelf, wrong=2)
    assert "wrong" in shelf.prune("1d")
    shelf.now -= timedelta(days=days)
    create(shelf, last=3)
    assert "last" in shelf.prune("1d")
    assert newest_good(shelf.repository.records()) == shelf.repository.files.find("last")


def test_a_failed_restore_test_keeps_the_previous_snapshot_until_a_newer_one_passes(shelf: Shelf) -> None:
    create(shelf, intact=5, damaged=5)
    shelf.fail_restore_test("damaged")
    assert shelf.prune() == {"intact", "damaged"}
    passed = {"kind": "proved", "at": "2100-01-01T00:00:00+00:00", "how": "restored"}
    shelf.repository.mark("intact", passed)
    assert (
        unresolved_failure(shelf.repository.records())
        == "the restore test of damaged failed: the restored copy differs"
    )
    create(shelf, newer=5)
    shelf.repository.mark("newer", passed)
    assert unresolved_failure(shelf.repository.records()) is None


@pytest.mark.parametrize("tested", ["damaged", "newer"])
@pytest.mark.parametrize(
    ("failures", "passed", "cleared"),
    [
        ([""], "a", False),
        (["a"], "b", False),
        (["a", "b"], "b", False),
        (["", "a"], "a", False),
        (["a"], "ab", False),
        (["a"], "a", True),
        (["ab"], "a", True),
        (["a", "b"], "", True),
    ],
)
def test_only_a_restore_test_that_covers_a_failure_clears_it(
    shelf: Shelf, tested: str, failures: list[str], passed: str, cleared: bool
) -> None:
    """Each letter is an option that limits the test."""
    create(shelf, damaged=5, newer=5)
    for limits in failures:
        shelf.fail_restore_test("damaged", *limits)
    shelf.pass_restore_test(tested, *passed)
    assert (unresolved_failure(shelf.repository.records()) is None) == cleared
    assert shelf.repository.files.existing("damaged").trusted == (cleared and tested == "damaged")


def test_a_limited_restore_test_does_not_replace_a_full_one(shelf: Shelf) -> None:
    create(shelf, full=5, limited=5, newest=5)
    shelf.pass_restore_test("full")
    shelf.pass_restore_test("full", "a")
    shelf.pass_restore_test("limited", "a")
    assert shelf.prune() == {"full", "limited", "newest"}


def test_nothing_is_deleted_when_the_kept_snapshot_is_damaged_after_the_plan(shelf: Shelf) -> None:
    create(shelf, old=5, new=5)
    targets = shelf.plan().proposal(str(shelf.path)).targets
    (file := shelf.path / "new.metadata").write_bytes(file.read_bytes()[::-1])
    with pytest.raises(OperationFailed, match="old must not be deleted"):
        shelf.run(targets)
    assert shelf.names() == {"old", "new"}


def test_a_plan_of_an_older_bdops_does_not_delete_the_last_snapshot_before_a_loss(shelf: Shelf) -> None:
    shelf.create("first", {"orders": ("1", [1])})
    shelf.create("second", {})
    (target,) = shelf.plan(forget_deleted=True).proposal(str(shelf.path)).targets
    with pytest.raises(OperationFailed, match="table orders is missing in second"):
        shelf.run([replace(target, args={key: value for key, value in target.args.items() if key != "kept"})])


def test_nothing_is_deleted_for_a_snapshot_that_cannot_be_confirmed(shelf: Shelf) -> None:
    class OutOfReach(TableRepository):
        def confirm(self, record: SnapshotRecord) -> None:
            raise StateUnknown("no access")

    create(shelf, old=5, new=5)
    shelf.repository = OutOfReach(shelf.repository.files, shelf.repository.deployment)
    with pytest.raises(Refused, match="cannot confirm that the kept snapshot new exists"):
        shelf.plan()
