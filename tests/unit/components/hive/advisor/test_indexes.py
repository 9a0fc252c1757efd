"""Which conditions of a plan an index can miss. tests/lab/hive/test_printed.py shows the losses on a real Hive."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor import indexes
from bdops.components.hive.advisor.tables.facts import Table

COLUMNS = {"id": "int", "cc": "varchar(2)", "st": "string", "d": "date", "price": "double"}
TABLES = [Table(database="db", name="t", format="orc", columns=COLUMNS, keys={"p": "string"})]


@pytest.mark.parametrize(
    ("condition", "names"),
    [
        ("((cc = 'U') and (st = 'shipped'))", []),
        ("((st = 'it\\'s and') and (cc = 'US'))", ["cc"]),
        ("cc BETWEEN 'A' AND 'US'", ["cc"]),
        ("(cc) IN ('U', 'US')", ["cc"]),
        ("((d = DATE'2026-01-01') and (st = '0001-01-01'))", []),
        ("(DATE'0001-01-01' = d)", ["d"]),
        ("((st = 'price') and price is not null)", []),
        ("(price > 1.0D)", ["price"]),
    ],
)
def test_a_column_is_checked_by_its_own_values(condition: str, names: list[str]) -> None:
    assert list(indexes.missing_columns([condition], TABLES)) == names


@pytest.mark.parametrize(
    ("condition", "names"),
    [
        ("(not (st IS NOT DISTINCT FROM 'a (b)'))", ["st"]),
        ("(not (d IS NOT DISTINCT FROM DATE'2026-01-01'))", ["d"]),
        ("((not (id IS NOT DISTINCT FROM 1)) and (not (id IS NOT DISTINCT FROM 2)))", ["id", "id"]),
        ("((id > 0) and (not (id IS NOT DISTINCT FROM 7)))", []),
        ("(not (p IS NOT DISTINCT FROM 'a'))", []),
        ("(id IS DISTINCT FROM 7)", []),
    ],
)
def test_only_one_form_skips_nulls(condition: str, names: list[str]) -> None:
    assert list(indexes.skipped_nulls([condition], TABLES)) == names
