"""Some plans of Hive 4.0.1 give wrong rows. bdops names such a plan, and leads to none.

With BDOPS_RECORD set, Hive's answers are kept for tests/unit/components/hive/advisor/test_plan_hazards.py.
"""

from __future__ import annotations

import os
from collections.abc import Iterator

import pytest

from bdops.components.hive.advisor.examine import CACHE, Hive
from bdops.components.hive.advisor.rules import BROADCAST_LIMIT
from bdops.components.hive.advisor.tables.statements import VECTORIZED
from tests.support.hive import recorded
from tests.support.hive.lab.session import real
from tests.support.hive.plan_hazards import (
    BROADCASTS,
    FILE,
    QUERIES,
    ZEROING,
    test_a_broadcast_is_advised_only_where_it_keeps_the_rows,
    test_a_plan_that_gives_wrong_rows_is_named,
    test_an_insert_has_tasks_where_its_select_has_none,
    test_the_values_of_an_update_or_a_merge_are_looked_at,
)
from tests.support.hive.recorded import Recorded

__all__ = [
    "real",
    "test_a_broadcast_is_advised_only_where_it_keeps_the_rows",
    "test_a_plan_that_gives_wrong_rows_is_named",
    "test_an_insert_has_tasks_where_its_select_has_none",
    "test_the_values_of_an_update_or_a_merge_are_looked_at",
]

pytestmark = pytest.mark.thorough

ACID = "STORED AS ORC TBLPROPERTIES ('transactional'='true')"
ROWS = {
    "n": "pos i FROM (SELECT posexplode(split(space(599999), ' '))) t",
    "sales": "i id, i % 300000 k, cast(i % 9 + 1 AS string) s, cast(i % 100 + 0.5 AS decimal(10,2)) m FROM n",
    "rates": "i k, i % 3 t, cast(i % 10 AS decimal(10,2)) r FROM n WHERE i < 200000",
    "prices": "i id, cast(i + 0.5 AS decimal(6,2)) short, cast(i + 2 AS decimal(20,2)) wide, "
    "cast(i + 1 AS decimal(15,2)) amount, cast(i / 9 AS decimal(12,6)) rate FROM n WHERE i < 6",
}


@pytest.fixture(scope="module")
def hive(real: Hive) -> Iterator[Recorded]:
    made = ["CREATE DATABASE plans", "USE plans"]
    made += (f"CREATE TABLE {name} STORED AS ORC AS SELECT {rows}" for name, rows in ROWS.items())
    made.append(f"CREATE TABLE pairs {ACID} AS SELECT i x, i % 7 y, i w FROM n WHERE i < 30000")
    made.append(f"CREATE TABLE ledger {ACID} AS SELECT id, short FROM prices")
    for a, b in ("xy", "yx"):
        made.append(f"CREATE TABLE by_{a}{b} (x int, y int, v int) CLUSTERED BY ({a}, {b}) INTO 4 BUCKETS {ACID}")
        made.append(f"INSERT INTO by_{a}{b} SELECT i % 30000, i % 30000 % 7, i FROM n")
    try:
        for statement in made:
            real.run(statement, {})
        yield (recording := Recorded({}, real))
    finally:
        real.run("DROP DATABASE plans CASCADE", {})
    if os.environ.get("BDOPS_RECORD"):
        recorded.save(recording.kept, FILE)


@pytest.mark.usefixtures("hive")
@pytest.mark.parametrize(("text", "switch", "is_wrong"), QUERIES)
def test_the_switch_changes_the_rows(real: Hive, text: str, switch: str, is_wrong: bool) -> None:
    on, off = (real.run(text, {CACHE: "false", switch: value}).rows for value in ("true", "false"))
    assert (on != off) == is_wrong


@pytest.mark.usefixtures("hive")
@pytest.mark.parametrize(("text", "limit", "switch"), BROADCASTS)
def test_a_broadcast_changes_the_rows_unless_the_switch_is_off(real: Hive, text: str, limit: int, switch: str) -> None:
    now, higher, guarded = (
        real.run(text, {CACHE: "false", BROADCAST_LIMIT: str(limit * times), switch: value}).rows
        for times, value in ((1, "true"), (4, "true"), (4, "false"))
    )
    assert higher != now == guarded


@pytest.mark.usefixtures("hive")
@pytest.mark.parametrize("text", ZEROING)
@pytest.mark.parametrize(("vectorized", "zeros"), [("true", 6), ("false", 0)])
def test_an_update_or_a_merge_writes_zeros(real: Hive, text: str, vectorized: str, zeros: int) -> None:
    real.run("INSERT OVERWRITE TABLE ledger SELECT id, short FROM prices", {})
    real.run(text, {VECTORIZED: vectorized})
    assert len(real.run("SELECT id FROM ledger WHERE short = 0", {}).rows) == zeros
