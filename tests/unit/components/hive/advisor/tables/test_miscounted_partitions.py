"""No ANALYZE is printed for a partition whose rows it would not count: see tests/lab/hive/test_fix.py."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor.tables import files, notes, problems
from bdops.components.hive.advisor.tables.facts import Part, Storage, Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder


@pytest.mark.parametrize(("kind", "printed"), [("text", False), ("parquet", True)])
def test_a_partition_of_text_in_a_table_of_orc(kind: str, printed: bool) -> None:
    part = Part(name="p=1", files=2, size_bytes=9000, accurate=True)
    own = {part.name: Storage(format=kind)}
    table = Table(database="d", name="t", format="orc", keys={"p": "int"}, parts=(part,), other_storage=own)
    each = (
        problems.no_statistics(table),
        notes.notes(replace(table, parts=(replace(part, files=0),))),
        files.notes(table, Folder(location="/t/p=1", entries=(Entry(name="000000_0", size_bytes=5000),))),
    )
    assert ["ANALYZE TABLE" in repr(list(item)) for item in each] == [printed] * 3
