"""Notes on an Iceberg table, from properties as Iceberg 1.10 writes them."""

from __future__ import annotations

import json

import pytest

from bdops.components.hive.advisor.tables.iceberg import notes, totals_of

LARGE = 1 << 40


@pytest.mark.parametrize(
    ("size", "deletes", "snapshots", "words"),
    [
        (LARGE, 0, 2, []),
        (119_417, 0, 2, ["150 data files"]),
        (LARGE, 150, 2, ["150 delete files"]),
        (LARGE, 0, 5000, ["5,000 snapshots"]),
    ],
)
def test_what_has_piled_up_is_named(size: int, deletes: int, snapshots: int, words: list[str]) -> None:
    summary = {"total-data-files": "150", "total-delete-files": str(deletes), "total-files-size": str(size)}
    totals = totals_of({"current-snapshot-summary": json.dumps(summary), "snapshot-count": str(snapshots)})
    assert totals
    assert all(item in note for item, note in zip(words, notes("shop.t", totals), strict=True))


@pytest.mark.parametrize("summary", ["", "null", "{}", '{"total-data-files":"1'])
def test_unreported_totals_are_not_zero(summary: str) -> None:
    assert totals_of({"current-snapshot-summary": summary, "snapshot-count": "1", "numFiles": "900"}) is None
