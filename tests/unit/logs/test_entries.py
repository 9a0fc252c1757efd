"""The age of a log without a file, which comes from its lines' timestamps."""

from __future__ import annotations

import pytest

from bdops.logs.entries import silent_s

CLOCKS = ("2026-12-26 18:10:00", "2026-12-26 10:10:00")


@pytest.mark.parametrize(
    ("line", "age_s"),
    [
        ("2026-12-26 18:05:00,123 WARN in the host's zone", 300),
        ("2026-12-26 10:05:00,123 WARN in UTC", 300),
        ("2026-12-26 18:10:02,123 WARN while the log was read", 0),
        ("2026-12-26 23:00:00,123 WARN in another zone", None),
        ("WARN without a time", None),
    ],
)
def test_a_log_is_as_old_as_its_last_line_by_the_clock_that_fits(line: str, age_s: float | None) -> None:
    assert silent_s(["2026-12-26 09:00:00,000 INFO start"] * (age_s is not None) + [line, "\tat a.B"], CLOCKS) == age_s
