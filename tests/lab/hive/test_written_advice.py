"""Advice that keeps the rows of a SELECT may still change what a statement writes."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.lab import warehouse
from tests.support.hive.lab.session import Owner, advised, owner, real

__all__ = ["owner", "real"]

pytestmark = pytest.mark.thorough

EITHER = "SELECT id FROM events WHERE ds = '2026-01-30' OR id = 77"


@pytest.mark.parametrize("grouped", [False, True])
def test_a_rewritten_insert_makes_no_subdirectories(real: Hive, owner: Owner, grouped: bool) -> None:
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('picked')} (id bigint) STORED AS ORC")
    (tip,) = advised(real, f"INSERT OVERWRITE TABLE picked {EITHER}{' GROUP BY id' * grouped}", None).suggestions
    owner.run(*tip.problem.statements)
    assert not list(warehouse.folder(owner.lab, "picked").glob("HIVE_UNION*"))
    assert bool(tip.problem.statements) == grouped


@pytest.mark.parametrize("head", ["", "CREATE EXTERNAL TABLE picked AS "])
def test_a_union_that_writes_warns_of_subdirectories(real: Hive, head: str) -> None:
    analysis = advised(real, f"{head}SELECT id FROM events UNION ALL SELECT id FROM orders", None)
    assert ("HIVE_UNION_SUBDIR" in " ".join(analysis.notes)) == bool(head)


def test_a_materialized_view_is_not_tied_to_one_day(real: Hive) -> None:
    text = "CREATE MATERIALIZED VIEW last AS SELECT id FROM events WHERE ds = (SELECT max(ds) FROM events)"
    assert not [tip for tip in advised(real, text, None).suggestions if tip.problem.statements]


def test_a_text_table_of_numbers_has_no_line_breaks(real: Hive, owner: Owner) -> None:
    text = "SELECT id FROM orders WHERE country = 'DE'"
    for kind in ("bigint", "string"):
        owner.run(f"CREATE EXTERNAL TABLE {owner.own(f'of_{kind}')} (id {kind})")
        notes = advised(real, f"INSERT INTO of_{kind} {text}", None).notes
        assert ("a line break" in " ".join(notes)) is (kind == "string")
