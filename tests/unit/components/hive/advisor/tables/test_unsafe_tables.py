"""Tables that Hive's own compactor or ANALYZE gets wrong. tests/lab/hive/test_fix.py has real ones."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.hive.advisor.tables import fix, notes, problems
from bdops.components.hive.advisor.tables.facts import NULL_PARTITION, Part, Table


def keyed(kind: str, *values: str, **facts: Any) -> Table:
    parts = tuple(Part(name=f"p={value}", files=12, size_bytes=9000) for value in values)
    shape = {"columns": {"id": "int"}, "keys": {"p": kind}, "partitions": tuple(part.name for part in parts)}
    return replace(Table(database="d", name="t", format="orc", parts=parts, **shape), **facts)


@pytest.mark.parametrize(
    ("kind", "facts", "command"),
    [
        ("int", {}, "bdops hive compact d.t --partition p=1"),
        ("bigint", {}, "bdops hive compact d.t --minor --partition p=1"),
        ("bigint", {"before_4": True}, "bdops hive compact d.t --partition p=1"),
        ("bigint", {"insert_only": True}, "bdops hive compact d.t --minor --partition p=1"),
        ("int", {"name": "order"}, "bdops hive compact d.order --minor --partition p=1"),
    ],
)
def test_a_minor_compaction_replaces_a_major_one_that_would_fail(
    kind: str, facts: dict[str, Any], command: str
) -> None:
    (problem,) = problems.not_compacted(keyed(kind, "1", transactional=True, **facts))
    assert problem.commands == (command,)


@pytest.mark.parametrize("fact", ["is_sorted", "skews_to_folders"])
def test_a_table_that_hive_cannot_compact_gets_a_copy(fact: str) -> None:
    (problem,) = problems.not_compacted(keyed("int", "1", transactional=True, insert_only=True, **{fact: True}))
    assert (problem.commands, problem.statements[-1].split()[0]) == ((), "CREATE")
    assert "cannot compact" in fix.left_alone([problem], 5)[0]


@pytest.mark.parametrize(
    ("kind", "odd", "plain"), [("int", "01", "2"), ("boolean", "TRUE", "false"), ("date", NULL_PARTITION, "2026-01-05")]
)
def test_a_partition_that_analyze_cannot_name_gets_a_note(kind: str, odd: str, plain: str) -> None:
    table = keyed(kind, odd, plain)
    assert [statistic.parts for statistic in problems.no_statistics(table)] == [(f"p={plain}",)]
    assert f"number of rows in p={odd} of d.t" in " ".join(notes.notes(table))


@pytest.mark.parametrize(("kind", "is_odd"), [("timestamp", False), ("string", True)])
def test_a_time_with_a_fraction_is_in_hives_own_form(kind: str, is_odd: bool) -> None:
    table = keyed(kind, "2026-01-01 10%3A00%3A00", "2026-01-01 10%3A00%3A00.123")
    assert ("several forms" in " ".join(notes.notes(table))) is is_odd
