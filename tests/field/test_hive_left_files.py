"""An overwrite replaced only the files of the same names: https://github.com/CommBank/maestro/issues/382."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor.tables import files
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder


@pytest.mark.parametrize(
    ("days", "is_told"), [((28, 28, 10), True), ((28, 28, 27), False), ((10, 20, 28), False), ((28, 10, 28), False)]
)
def test_the_last_file_is_of_an_earlier_run(days: tuple[int, ...], is_told: bool) -> None:
    entries = (
        Entry(name=f"part-{n:05}.parquet", size_bytes=900, changed=f"2026-05-{day}") for n, day in enumerate(days)
    )
    said = files.notes(Table(database="d", name="t", format="parquet"), Folder(location="/t", entries=tuple(entries)))
    assert ["part-00002.parquet" in note for note in said] == [True] * is_told
