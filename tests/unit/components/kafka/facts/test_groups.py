"""The partition of an internal topic that holds a group or transaction."""

from __future__ import annotations

import pytest

from bdops.components.kafka.facts.groups import coordinator_partition


@pytest.mark.parametrize(
    ("name", "partition"),
    [
        ("a", 47),
        ("billing", 9),  # The hash code is negative.
        ("polygenelubricants", 0),  # The hash code is Integer.MIN_VALUE.
    ],
)
def test_the_partition_follows_javas_hash_code(name: str, partition: int) -> None:
    assert coordinator_partition(name, 50) == partition
