"""Which changes of an amount keep a snapshot, and that ordinary churn keeps few, with a prune after each snapshot."""

from __future__ import annotations

import random
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta

import pytest

from bdops.snapshots.loss_detection import MAX_UNCERTAIN, Measurement, Measurements
from bdops.snapshots.planning import plan_prune
from bdops.snapshots.record import SnapshotRecord, with_mark
from bdops.snapshots.retention import parse_keep
from tests.support.snapshot_repository import NOON, RECORD, Saved

TMP = Measurement("directory tmp", "files", 100, part=True)
ROOT = Measurement("/data", "files", 100)


@dataclass(frozen=True)
class Measured(Saved):
    measures: Mapping[str, Sequence[Measurement]] = field(default_factory=dict)

    def census(self, records: Sequence[SnapshotRecord]) -> Mapping[str, Measurements]:
        return {record.id: Measurements(self.measures[record.id], lists_all="directory ") for record in records}


def left_of(history: Iterable[Sequence[Measurement]], *, forget_deleted: bool = False) -> list[int]:
    measures = {str(number): measured for number, measured in enumerate(history)}
    records: dict[str, SnapshotRecord] = {}
    for id in measures:
        records[id] = replace(RECORD, id=id, taken_at=NOON + timedelta(hours=int(id)))
        repository = Measured(tuple(records.values()), measures=measures)
        plan = plan_prune(repository, "prod", parse_keep("1y"), min_good=1, match="*", forget_deleted=forget_deleted)
        for target in plan.marks:
            records[target.args["id"]] = with_mark(records[target.args["id"]], target.args["mark"])
        for fate in (fate for fate in plan.fates if not fate.stays):
            del records[fate.snapshot.id]
    return [int(id) for id in records]


@pytest.mark.parametrize("amount", [0, 80, 99, None])
def test_forget_deleted_keeps_the_snapshot_of_a_part_that_still_exists(amount: int | None) -> None:
    assert left_of([[TMP], [replace(TMP, amount=amount)]], forget_deleted=True) == [0, 1]


@pytest.mark.parametrize(("forget_deleted", "left"), [(False, [0, 1, 2]), (True, [2])])
def test_forget_deleted_drops_all_snapshots_of_a_deleted_part(forget_deleted: bool, left: list[int]) -> None:
    history = [[replace(ROOT, amount=10_000 + files), replace(TMP, amount=files)] for files in (100, 80)]
    history = [*history, [replace(ROOT, amount=10_000)]]
    assert left_of(history, forget_deleted=forget_deleted) == left


def test_churn_of_many_parts_keeps_few_snapshots_and_hides_no_slow_decline() -> None:
    chance = random.Random(1)

    def snapshot(number: int) -> list[Measurement]:
        churn = (Measurement(f"directory {n}", "files", chance.randint(970, 1000), part=True) for n in range(40))
        return [*churn, replace(TMP, amount=1000 - 10 * max(0, number - 30))]

    left = left_of(map(snapshot, range(60)))
    assert (30 in left, len(left) <= 2 * MAX_UNCERTAIN + 2) == (True, True), left


@pytest.mark.parametrize(("measure", "left"), [(ROOT, [1, 4]), (TMP, [1, 2, 4])])
def test_the_snapshot_before_a_wipe_and_refill_stays(measure: Measurement, left: list[int]) -> None:
    assert left_of([replace(measure, refilled=number == 2)] for number in range(5)) == left


@pytest.mark.parametrize("measure", [ROOT, TMP])
def test_data_that_is_replaced_before_each_snapshot_keeps_only_the_first(measure: Measurement) -> None:
    assert left_of([replace(measure, refilled=number > 0)] for number in range(20))[-2:] in ([0, 19], [1, 19])


def test_a_part_that_is_often_overwritten_keeps_few_snapshots() -> None:
    left = left_of([replace(TMP, refilled=number % 3 == 2)] for number in range(40))
    assert (37 in left, len(left) <= 2 * MAX_UNCERTAIN + 1) == (True, True), left
