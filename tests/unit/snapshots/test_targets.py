"""The preconditions of snapshot actions, and the verification of marks."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta, timezone
from typing import Any

import pytest

from bdops.errors import OperationFailed, Refused, UsageError
from bdops.snapshots.arguments import DeleteArgs
from bdops.snapshots.record import IN_PART, SnapshotRecord, for_retention, mark_progress, missing_from_newest
from bdops.snapshots.retention import decide, parse_keep
from bdops.snapshots.targets import find_good, find_record, require_new, require_unneeded

NOON = datetime(2026, 11, 26, 12, tzinfo=UTC)
RECORD = SnapshotRecord(id="nightly-1", destination="s3", what=(), taken_at=NOON, status="complete")
TWO = replace(RECORD, id="nightly-2", taken_at=NOON + timedelta(days=1), status="failed", error="disk full")


def test_the_default_is_the_newest_good_snapshot_and_a_bad_one_is_explained() -> None:
    assert find_good([TWO, RECORD], None) is RECORD
    assert find_record([TWO, RECORD], "nightly-2") is TWO
    with pytest.raises(UsageError, match="disk full"):
        find_good([TWO, RECORD], "2")
    with pytest.raises(UsageError, match="2 snapshots"):
        find_good([TWO, RECORD], "nightly")


def test_a_used_name_is_refused_whatever_its_snapshots_status() -> None:
    require_new([RECORD, TWO], "nightly")
    for record in (RECORD, TWO):
        with pytest.raises(Refused):
            require_new([RECORD, TWO], record.id)


def test_a_held_needed_last_or_replaced_snapshot_is_not_deleted() -> None:
    planned = DeleteArgs(id="one", destination="s3", taken_at=NOON.isoformat())
    good = replace(TWO, status="complete")
    require_unneeded(RECORD, [RECORD, good], planned)
    require_unneeded(TWO, [RECORD, TWO], replace(planned, taken_at=None))
    for record, known, why in (
        (replace(RECORD, hold="audit"), [good], "held, audit"),
        (replace(RECORD, needed="the next copy"), [good], "needed, the next copy"),
        (RECORD, [RECORD, TWO], "the last good one"),
        (replace(RECORD, taken_at=NOON + timedelta(hours=1)), [good], "the planned snapshot one is gone"),
    ):
        with pytest.raises(OperationFailed, match=why):
            require_unneeded(record, known, planned)


@pytest.mark.parametrize(
    ("noted", "wanted", "done"),
    [
        ({}, {"kind": "hold"}, True),
        ({"hold": "audit"}, {"kind": "hold"}, False),
        ({"hold": "audit"}, {"kind": "hold", "reason": "audit"}, True),
        ({"hold": "other"}, {"kind": "hold", "reason": "audit"}, False),
        ({}, {"kind": "needed", "why": "copy"}, False),
        ({"needed": "copy"}, {"kind": "needed", "why": "copy"}, True),
        ({"needed": "copy"}, {"kind": "needed"}, False),
        ({}, {"kind": "proved", "at": NOON.isoformat()}, False),
        ({"proved_at": NOON - timedelta(days=1)}, {"kind": "proved", "at": NOON.isoformat()}, False),
        (
            {"proved_at": NOON.astimezone(timezone(timedelta(hours=-5)))},
            {"kind": "proved", "at": NOON.isoformat()},
            True,
        ),
    ],
)
def test_a_mark_is_verified_against_the_record(noted: Any, wanted: dict[str, str], done: bool) -> None:
    assert mark_progress(replace(RECORD, **noted), wanted).done is done
    assert mark_progress(None, wanted).done


def test_a_full_snapshot_stays_for_items_that_newer_ones_lack() -> None:
    """An application's znodes may be deleted by mistake and only missed a month later."""
    old = replace(RECORD, what=("kafka", "hbase"))
    new = replace(RECORD, id="nightly-3", what=("kafka",), taken_at=NOON + timedelta(days=30))
    gone = missing_from_newest([old, new])
    assert gone == {"hbase": True}
    assert [b.content for b in for_retention([old, new], gone, forget_deleted=False)] == [{"kafka", "hbase"}, {"kafka"}]
    assert [b.content for b in for_retention([old, new], gone, forget_deleted=True)] == [{"kafka"}, {"kafka"}]


def test_a_count_is_not_content_and_a_partial_item_differs_from_a_full_one() -> None:
    kafka = replace(RECORD, what=("12 topics", "3 offsets"), state={IN_PART: ["offsets"]})
    assert kafka.content == {"topics", "offsets (in part)"}
    assert replace(kafka, status="failed").content == frozenset()


@pytest.mark.parametrize(
    ("id", "by", "ours"),
    [
        ("monthly", "anna", True),
        ("Shop-20261126-120000", None, True),
        ("shop-before-20261126-120000", None, True),
        ("nightly-snap-2026.11.26-vdwz2x", None, False),
        ("other-20261126-120000", None, False),
    ],
)
def test_a_bdops_snapshot_is_recognized_by_its_note_or_name(id: str, by: str | None, ours: bool) -> None:
    assert replace(RECORD, id=id, by=by).made_by_bdops("shop") is ours


@pytest.mark.parametrize("doubt", [{"failed_drill": "it differs"}, {"state": {IN_PART: ["a"]}}, {}])
def test_a_doubtful_snapshot_does_not_push_out_a_sound_one(doubt: dict[str, Any]) -> None:
    sound = replace(RECORD, what=("a",))
    records = [sound, replace(sound, id="newer", taken_at=NOON + timedelta(hours=1), **doubt)]
    gone = missing_from_newest(records)
    fates = decide(for_retention(records, gone, forget_deleted=True), parse_keep("1d"), min_good=1, zone=UTC, gone=gone)
    assert [fate.stays for fate in fates] == [True, bool(doubt)]


def test_a_failed_restore_test_deletes_nothing_and_keeps_an_older_tested_snapshot() -> None:
    def staying(*changes: dict[str, Any]) -> list[str]:
        records = [
            replace(RECORD, id=str(n), what=("a",), taken_at=NOON + timedelta(hours=n), **change)
            for n, change in enumerate(changes)
        ]
        fates = decide(for_retention(records, {}, forget_deleted=True), parse_keep("1d"), min_good=1, zone=UTC)
        return sorted(fate.snapshot.id for fate in fates if fate.stays)

    failed, proved = {"failed_drill": "no room"}, {"proved_at": NOON}
    assert staying(failed, {"state": {IN_PART: ["a"]}}) == ["0", "1"]
    assert staying(proved, {**proved, **failed}, {}, {}) == ["0", "1", "3"]
