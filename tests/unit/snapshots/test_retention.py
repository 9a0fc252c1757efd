"""Which snapshots stay: buckets, minimums, holds, clocks that jump."""

from __future__ import annotations

import time
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bdops.snapshots.retention import UNITS, Candidate, decide, parse_keep

BERLIN = ZoneInfo("Europe/Berlin")

moments = st.datetimes(datetime(2024, 1, 1), datetime(2027, 1, 1)).map(lambda t: t.replace(tzinfo=UTC))  # noqa: DTZ001
contents = st.frozensets(st.sampled_from(["orders", "customers", "logs-1", "logs-2", "data stream audit"]))
backups = st.lists(
    st.tuples(moments, st.booleans(), st.booleans(), st.sampled_from([None, None, None, "audit"]), contents),
    max_size=60,
).map(
    lambda rows: [
        Candidate(id=f"b{n}", taken_at=at, good=good, proved=good and proved, hold=hold, content=content)
        for n, (at, good, proved, hold, content) in enumerate(rows)
    ]
)
keeps = st.dictionaries(st.sampled_from(list(UNITS)), st.integers(1, 12), min_size=1).map(
    lambda counts: parse_keep(" ".join(f"{n}{u}" for u, n in counts.items()))
)


@given(backups, keeps, st.integers(0, 8), contents)
def test_every_item_of_a_good_snapshot_survives_a_prune(candidates, keep, min_good, gone) -> None:  # type: ignore[no-untyped-def]
    staying = [f.snapshot for f in decide(candidates, keep, min_good=min_good, zone=BERLIN, gone=gone) if f.stays]
    for thing in frozenset[str]().union(*(b.content for b in candidates)):
        having = [b for b in candidates if thing in b.content]
        good = [b for b in having if b.good]
        newest = max(good or having, key=lambda b: (b.taken_at, b.id))
        assert newest in staying, "the newest copy; where none is good, of those that are not"
        if thing not in gone:
            assert sum(thing in b.content and b.good for b in staying) >= min(min_good, len(good))


@given(backups, keeps, st.integers(0, 8), contents, st.randoms())
def test_retention_keeps_the_minimum_and_is_stable_and_order_independent(
    candidates, keep, min_good, gone, random
) -> None:  # type: ignore[no-untyped-def]
    fates = decide(candidates, keep, min_good=min_good, zone=BERLIN, gone=gone)
    staying = [f.snapshot for f in fates if f.stays]
    good = [b for b in candidates if b.good]
    assert sum(b.good for b in staying) >= min(min_good, len(good))
    assert {b.id for b in candidates if b.hold} <= {b.id for b in staying}
    if good:
        assert max(good, key=lambda b: (b.taken_at, b.id)) in staying
    if proved := [b for b in good if b.proved]:
        assert max(proved, key=lambda b: (b.taken_at, b.id)) in staying
    shuffled = list(candidates)
    random.shuffle(shuffled)
    assert decide(shuffled, keep, min_good=min_good, zone=BERLIN, gone=gone) == fates
    again = decide(staying, keep, min_good=min_good, zone=BERLIN, gone=gone)
    assert all(f.stays for f in again), "what stays once, stays"
    assert all(f.reasons for f in fates)


@given(backups, keeps)
def test_every_unit_keeps_one_of_each_of_its_last_buckets(candidates, keep) -> None:  # type: ignore[no-untyped-def]
    staying = {f.snapshot.id for f in decide(candidates, keep, min_good=0, zone=BERLIN) if f.stays}
    for unit, count in keep.counts.items():
        bucket = UNITS[unit][1]
        buckets: dict[object, list[Candidate]] = {}
        for snapshot in sorted((b for b in candidates if b.good), key=lambda b: b.taken_at, reverse=True):
            buckets.setdefault(bucket(snapshot.taken_at.astimezone(BERLIN)), []).append(snapshot)
        for bucket_members in list(buckets.values())[:count]:
            assert staying & {b.id for b in bucket_members}


def test_three_small_snapshots_do_not_replace_the_full_one() -> None:
    """Curator takes one snapshot per index, so the rule applies to each index separately."""

    def of(id: str, day: int, *content: str) -> Candidate:
        return Candidate(id=id, taken_at=datetime(2026, 12, day, 12, tzinfo=UTC), good=True, content=frozenset(content))

    candidates = [
        *(of(f"full-{n}", n, "customers", "orders") for n in (1, 2, 3)),
        *(of(f"customers-{n}", n, "customers") for n in (4, 5, 6)),
    ]
    fates = {f.snapshot.id: f for f in decide(candidates, parse_keep("2d"), min_good=1, zone=BERLIN)}
    assert [id for id, f in fates.items() if f.stays] == ["customers-6", "customers-5", "full-3", "full-2"]
    assert fates["full-3"].reasons == ("the newest good one with orders",)
    assert fates["full-2"].reasons == ("day 2 of 2 with orders",)
    deleted = {f.snapshot.id: f for f in decide(candidates, parse_keep("2d"), min_good=1, zone=BERLIN, gone={"orders"})}
    assert [id for id, f in deleted.items() if f.stays] == ["customers-6", "customers-5", "full-3"]
    assert deleted["full-3"].reasons == ("the newest good one with orders, deleted since",)


def hourly(first: datetime, count: int) -> list[Candidate]:
    return [Candidate(id=f"{n:03}", taken_at=first + timedelta(hours=n), good=True) for n in range(count)]


def kept(candidates: list[Candidate], keep: str, min_good: int = 0) -> list[str]:
    return [f.snapshot.id for f in decide(candidates, parse_keep(keep), min_good=min_good, zone=BERLIN) if f.stays]


def test_daylight_saving_repeats_one_hour_and_skips_another() -> None:
    autumn = hourly(datetime(2026, 10, 24, 22, tzinfo=UTC), 6)
    assert kept(autumn, "6h") == ["005", "004", "003", "002", "001", "000"]
    spring = hourly(datetime(2026, 3, 28, 22, tzinfo=UTC), 6)
    assert kept(spring, "6h") == ["005", "004", "003", "002", "001", "000"]


def test_a_day_of_23_or_25_hours_is_one_day() -> None:
    for first in (datetime(2026, 10, 24, 22, tzinfo=UTC), datetime(2026, 3, 28, 23, tzinfo=UTC)):
        hours = 25 if first.month == 10 else 23
        assert len(kept(hourly(first, hours), "7d")) == 1
        assert len(kept(hourly(first, hours + 1), "7d")) == 2


def test_days_default_to_the_local_time_zone(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("TZ", "Europe/Berlin")
    time.tzset()
    try:
        days = [
            Candidate(id=at, taken_at=datetime.fromisoformat(f"{at}+00:00"), good=True)
            # Half an hour after midnight, in summer and in winter; and half an hour before it.
            for at in ("2026-07-01T22:30", "2026-07-02T21:30", "2026-12-01T23:30", "2026-12-02T22:30")
        ]
        fates = decide(days, parse_keep("9d"), min_good=0)
    finally:
        monkeypatch.undo()
        time.tzset()
    assert [f.snapshot.id for f in fates if f.stays] == ["2026-12-02T22:30", "2026-07-02T21:30"]


def test_month_boundaries_are_exact() -> None:
    ends = [
        Candidate(id=f"{m:02}-{d}", taken_at=datetime(2026, m, d, 12, tzinfo=UTC), good=True)
        for m, last in ((1, 31), (2, 28), (3, 31), (4, 30))
        for d in (1, last)
    ]
    assert kept(ends, "3m") == ["04-30", "03-31", "02-28"]


def test_years_of_iso_weeks_and_of_the_calendar_differ() -> None:
    eve = [
        Candidate(id="dec31", taken_at=datetime(2026, 12, 31, 12, tzinfo=UTC), good=True),
        Candidate(id="jan1", taken_at=datetime(2027, 1, 1, 12, tzinfo=UTC), good=True),
    ]
    assert kept(eve, "4w") == ["jan1"]
    assert kept(eve, "4y") == ["jan1", "dec31"]


def test_a_bad_snapshot_never_counts_and_is_deleted_once_a_good_one_is_newer() -> None:
    candidates = hourly(datetime(2026, 6, 1, tzinfo=UTC), 3)
    bad = [
        Candidate(id=f"bad{n}", taken_at=b.taken_at + timedelta(minutes=30), good=False)
        for n, b in enumerate(candidates)
    ]
    assert kept([*candidates, *bad], "1h") == ["bad2", "002"]
    assert kept([*candidates, *bad], "1h", min_good=3) == ["bad2", "002", "001", "000"]
    assert kept(bad, "1h") == ["bad2", "bad1", "bad0"]


def test_held_tested_and_needed_snapshots_stay() -> None:
    old, proved, held, needed, newest = hourly(datetime(2026, 6, 1, tzinfo=UTC), 5)
    candidates = [old, replace(proved, proved=True), replace(held, hold="audit"), replace(needed, needed="004"), newest]
    assert kept(candidates, "1h") == ["004", "003", "002", "001"]


def test_a_bad_snapshot_is_not_the_newest_of_its_index() -> None:
    at = datetime(2026, 6, 1, tzinfo=UTC)
    good, bad, other = (
        Candidate(id=id, taken_at=at + timedelta(days=n), good=id != "bad", content=frozenset({index}))
        for n, (id, index) in enumerate([("good", "orders"), ("bad", "orders"), ("other", "logs")])
    )
    assert kept([good, bad, other], "1d") == ["other", "good"]


@pytest.mark.parametrize(
    ("text", "words"), [("7", "'7'"), ("7d 3d", "twice"), ("0d", "nothing"), ("", "nothing"), ("-1d", "'-1d'")]
)
def test_an_invalid_rule_is_explained(text: str, words: str) -> None:
    with pytest.raises(ValueError, match=words):
        parse_keep(text)


def test_a_rule_round_trips_through_text() -> None:
    assert str(parse_keep("12m,4w 24h  7d")) == "24h 7d 4w 12m"
