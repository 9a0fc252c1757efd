"""Which partitions Hive takes for one. What a compaction does with them is in the lab's test_losses.py."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor.tables.duplicate_partitions import twins


@pytest.mark.parametrize(
    ("kind", "first", "same", "other"),
    [
        ("int", "1", "01", "10"),
        ("bigint", "9007199254740993", "+9007199254740993", "9007199254740992"),
        ("double", "1.0", "1e0", "1.00000001"),
        ("float", "1.0", "1.00000001", "inf"),
        ("decimal(4,2)", "1.5", "1.50", "1.05"),
        ("boolean", "false", "No", "yes"),
        ("date", "2026-01-07", "2026-1-7", "2026-07-01"),
        ("timestamp", "2026-01-07 01%3A02%3A03.5", "2026-01-07 01%3A02%3A03.50", "2026-01-07 01%3A02%3A03.05"),
        ("char(3)", "a", "a ", "A"),
        ("varchar(2)", "ab", "abc", "a"),
    ],
)
def test_two_spellings_of_a_value_are_twins(kind: str, first: str, same: str, other: str) -> None:
    names = [f"k={value}/s=x" for value in (first, same, other, "__HIVE_DEFAULT_PARTITION__")]
    assert twins([kind, "string"], [*names, f"k={same}/s=y"]) == {names[0]: names[1], names[1]: names[0]}


def test_texts_are_compared_as_they_are() -> None:
    assert not twins(["string"], ["k=1", "k=01", "k=1 "])
