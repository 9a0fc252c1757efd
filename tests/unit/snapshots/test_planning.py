"""Planning snapshot commands: names, refusals, and the scope of a prune."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.errors import Refused, UsageError
from bdops.snapshots.planning import RequestInfo, create, of_age, plan_hold, plan_prune, select_parts
from bdops.snapshots.record import SnapshotRecord
from bdops.snapshots.reports import pruning_report
from bdops.snapshots.retention import parse_keep
from tests.support.snapshot_repository import NOON, RECORD, Saved

ASKED = RequestInfo("anna", "before the move", NOON)


def aged(**days: int) -> tuple[SnapshotRecord, ...]:
    return tuple(replace(RECORD, id=id, by="anna", taken_at=NOON - timedelta(days=d)) for id, d in days.items())


def test_a_new_snapshot_records_the_request_and_needs_an_unused_name() -> None:
    (target,) = create(Saved((RECORD,)), ASKED.dated("prod"), ASKED, "all to").targets
    assert target.name == "prod-20261126-120000"
    assert target.note == "all to s3"
    assert target.args == {
        "by": "anna", "reason": "before the move", "id": target.name, "destination": "s3", "hold": None
    }  # fmt: skip
    with pytest.raises(Refused):
        create(Saved((RECORD,)), RECORD.id, ASKED, "all to")


def test_a_hold_has_a_reason_and_a_release_clears_it() -> None:
    held, released = (plan_hold(Saved((RECORD,)), "prod", reason).targets[0] for reason in ("audit", None))
    assert held.args["mark"] == {"kind": "hold", "reason": "audit"}
    assert released.args["mark"] == {"kind": "hold"}


def test_parts_come_in_their_own_order() -> None:
    assert select_parts(["b", "a"], ("a", "b", "c"), ("a",)) == ("a", "b")
    assert select_parts(None, ("a", "b", "c"), ("a",)) == ("a",)
    with pytest.raises(UsageError, match="--part d"):
        select_parts(["d"], ("a",), ("a",))


def test_ages_are_limits_on_both_sides() -> None:
    known = aged(new=0, week=7, month=30)
    day = 86_400.0
    assert [r.id for r in of_age(known, NOON, None, None)] == ["new", "week", "month"]
    assert [r.id for r in of_age(known, NOON, day, 10 * day)] == ["week"]


def test_a_prune_ignores_foreign_snapshots_unless_they_are_named() -> None:
    known = (*aged(new=0, old=1, older=2), replace(RECORD, id="curator-1", taken_at=NOON - timedelta(days=3)))
    rule = parse_keep("1d")
    plan = plan_prune(Saved(known), "prod", rule, min_good=1, match=None, forget_deleted=False)
    assert (plan.going, plan.others) == (2, 1)
    assert [t.name for t in plan.proposal("s3").targets] == ["older", "old"]
    report = pruning_report(plan)
    assert report.summary == "2 of 3 snapshots will be deleted"
    assert "1 that bdops did not make" in report.facts["left alone"]
    named = plan_prune(Saved(known), "prod", rule, min_good=1, match="*", forget_deleted=False)
    assert (named.going, named.others) == (3, 0)


class OrderedOnly(Saved):
    def deletion_order_constraint(self) -> str | None:
        return "an out-of-order deletion may delete live files"


@pytest.mark.parametrize(("kind", "deleted"), [(Saved, "bcef"), (OrderedOnly, "ef")])
def test_an_order_constraint_keeps_everything_newer_than_a_kept_snapshot(kind: type[Saved], deleted: str) -> None:
    records = tuple(replace(r, hold="audit" if r.id == "d" else None) for r in aged(a=1, b=2, c=3, d=4, e=5, f=6))
    plan = plan_prune(kind(records), "prod", parse_keep("1d"), min_good=1, match="*", forget_deleted=False)
    assert sorted(fate.snapshot.id for fate in plan.fates if not fate.stays) == list(deleted)
