"""What a restore in place replaces, and its progress."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bdops.components.es.collect.snapshot_records import IndexSize, is_selected
from bdops.components.es.snapshots.indices import LiveIndex
from bdops.components.es.snapshots.progress import ProgressMeter
from bdops.components.es.snapshots.replacement import SHOWN, Replacement, plan_note, require_no_data_stream
from bdops.errors import Refused
from bdops.snapshots.record import SnapshotRecord


def live(shards: int = 1, *, closed: bool = False, history: str | None = None) -> LiveIndex:
    return LiveIndex(uuid="u", history=history, closed=closed, shards=shards)


def test_the_plan_reports_what_happens_to_each_index() -> None:
    replacement = Replacement(
        indices=("closed", "grown", "gone", "lost", "same"),
        live={"closed": live(closed=True), "grown": live(1), "lost": live(), "same": live(history="h")},
        documents={"closed": None, "grown": 1200, "lost": None, "same": 30},
        red=frozenset({"lost"}),
        lost=frozenset({"lost"}),
        wanted={"grown": IndexSize(shards=5), "same": IndexSize(shards=1), "closed": IndexSize()},
    )
    lines = dict(line.split(": ", 1) for line in replacement.lines)
    assert lines["gone"] == "does not exist, and is created"
    assert lines["grown"] == "1,200 documents replaced; deleted first: 1 shard now, 5 in the snapshot"
    assert "closed" in lines["closed"]
    assert "red" in lines["lost"]
    assert replacement.summary == "4 indices with at least 1,230 documents replaced, 1 created"
    assert replacement.kept == ["closed", "grown", "same"], "an index without any primary cannot be saved"
    record = SnapshotRecord(id="one", destination="s3", what=(), taken_at=datetime.now(UTC), status="complete")
    over = replacement.of(record)
    assert over.deleted_first == ("grown",)
    assert over.replaced == {"closed": "u/", "grown": "u/", "lost": "u/", "same": "u/h"}


def test_a_long_plan_reports_how_much_more_there_is() -> None:
    lines = [f"i{n}: 1 document" for n in range(SHOWN + 3)]
    assert plan_note("all", lines).endswith("; and 3 more")
    assert "more" not in plan_note("all", lines[:SHOWN])


def test_backing_indices_are_not_restored_in_place() -> None:
    require_no_data_stream(["orders"])
    with pytest.raises(Refused, match=r"\.ds-logs"):
        require_no_data_stream(["orders", ".ds-logs-2026.11.26-000001"])


def test_a_pattern_with_a_minus_excludes() -> None:
    every = ["logs-1", "logs-2", "orders"]
    assert [n for n in every if is_selected(n, ["logs-*", "-*-2"])] == ["logs-1"]
    assert [n for n in every if is_selected(n, ["-logs-*"])] == ["orders"]
    assert [n for n in every if is_selected(n, None)] == every


def test_progress_shows_the_rate_and_the_remainder() -> None:
    pace = ProgressMeter()
    assert pace.describe(0, 9, 0, 0, now_s=5.0) == "9 shards to be copied (0 done)"
    assert pace.describe(0, 9, 0, 100 << 20, now_s=10.0) == "9 shards to be copied (0 done), 0 B of 100.0 MiB"
    text = pace.describe(3, 9, 20 << 20, 100 << 20, now_s=12.0)
    assert text == "9 shards to be copied (3 done), 20.0 MiB of 100.0 MiB, 10.0 MiB/s, about 8 s left"
    assert pace.describe(9, 9, 100 << 20, 100 << 20, now_s=20.0).endswith("10.0 MiB/s")


@given(st.lists(st.tuples(st.integers(0, 1 << 40), st.integers(0, 1 << 40), st.floats(0, 1e6)), max_size=20))
def test_progress_accepts_any_sample(readings: list[tuple[int, int, float]]) -> None:
    pace = ProgressMeter()
    for copied, total, at in readings:
        assert pace.describe(0, 1, copied, total, now_s=at).startswith("1 shard to be copied (0 done)")
