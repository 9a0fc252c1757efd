"""Hadoop versions on which deleting a snapshot other than the oldest can delete live files."""

from __future__ import annotations

import pytest

from bdops.components.hdfs.snapshots.deletion import why_only_oldest


@pytest.mark.parametrize(
    "versions", [["2.7.3"], ["3.2.1-amzn-7"], ["3.0.0-cdh6.3.2"], ["3.1.1.3.1.4.0-315"], ["3.3.6", "3.3.0"], []]
)
def test_affected_and_unknown_versions_delete_only_the_oldest(versions: list[str]) -> None:
    assert why_only_oldest(versions)


@pytest.mark.parametrize("version", ["2.10.1", "3.2.4", "3.3.6", "3.1.1.7.1.7.0-551", "3.4.1"])
def test_fixed_versions_delete_any_snapshot(version: str) -> None:
    assert why_only_oldest([version]) is None
