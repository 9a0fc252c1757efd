"""The second run of a killed job of Spark has also committed the files of the first.

Source: https://github.com/apache/spark/pull/25744
"""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor.tables import files
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder

KILLED, AGAIN = "1b6f0c3e-52aa-4d0e-8a41-6f1f3c9d7e01", "9c2d7a44-0e3b-4f6a-b7d2-51aa0c8e4f22"


@pytest.mark.parametrize(
    ("written", "is_noted"),
    [
        pytest.param([(0, KILLED, 9000), (0, AGAIN, 9000), (1, AGAIN, 9100)], True, id="left by the first run"),
        pytest.param([(0, KILLED, 9000), (0, AGAIN, 9050)], False, id="an append"),
        pytest.param([(0, AGAIN, 9000), (1, AGAIN, 9000)], False, id="two tasks of one job"),
    ],
)
def test_one_task_with_the_same_size_in_two_jobs(written: list[tuple[int, str, int]], is_noted: bool) -> None:
    entries = (Entry(name=f"part-{task:05}-{job}.c000.snappy.parquet", size_bytes=size) for task, job, size in written)
    folder = Folder(location="hdfs://ns1/wh/t", entries=tuple(entries))
    said = " ".join(files.notes(Table(database="d", name="t", format="parquet"), folder))
    assert ("may have rows twice" in said) == is_noted
