"""Hive 2 and 3 with tables on a real HDFS. They need Java 8 (docs/lab.md)."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from bdops.lab.lab import Lab
from tests.support.hive.lab.hdfs_cases import (
    far,
    test_a_directory_that_hive_may_not_read_is_not_empty,
    test_a_healthy_table_has_no_note_and_is_compacted,
    test_a_standby_namenode_is_not_a_deleted_directory,
    test_advice_counts_no_staging_files,
)
from tests.support.labs import own_lab

__all__ = [
    "far",
    "test_a_directory_that_hive_may_not_read_is_not_empty",
    "test_a_healthy_table_has_no_note_and_is_compacted",
    "test_a_standby_namenode_is_not_a_deleted_directory",
    "test_advice_counts_no_staging_files",
]

pytestmark = [pytest.mark.lab("hive", "hdfs"), pytest.mark.thorough]


@pytest.fixture(scope="module", params=["3.1", "2.3"])
def optional_lab(request: pytest.FixtureRequest, home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    with own_lab("old", [f"hive={request.param}", "hdfs"], ["hive"], home=home, state_dir=new_state_dir()) as lab:
        yield lab
