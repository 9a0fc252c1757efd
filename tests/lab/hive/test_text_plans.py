"""Hive 4.0.1 has no JSON of its real plan if a partitioned table lacks statistics. bdops then reads the text."""

from __future__ import annotations

import json
import os
from dataclasses import replace

import pytest

from bdops.components.hive.advisor import examine, old_plan, reading, text_plan
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.plan import Plan
from bdops.components.hive.advisor.sql import Statement
from tests.support.hive import recorded
from tests.support.hive.lab.session import Owner, advised, owner, real
from tests.support.hive.queries import BAD, GOOD, MORE_BAD
from tests.support.hive.recorded import Recorded, printed
from tests.support.hive.text_plans import FILE, NEED_THE_OPTIMIZER, ORPHANS, QUERIES

__all__ = ["owner", "real"]

pytestmark = pytest.mark.thorough

LINE_BREAKS = r"SELECT id, 'a\nb: c', 'it\'s', 'it\'s\n x' FROM orders WHERE code = 'x\n   y' AND id > 1 ORDER BY 1"


def in_order(plan: Plan) -> Plan:
    return replace(plan, scans=tuple(sorted(plan.scans, key=repr)), flows=tuple(sorted(plan.flows, key=repr)))


def both(real: Hive, text: str) -> tuple[Plan, Plan]:
    (query,) = reading.queries_of(Statement(name="q", text=text, database="shop"))
    tables, conf = examine.build_context(real, query).tables, examine.settings_of(query)
    lines = (line for (line,) in real.run(f"EXPLAIN {text}", {**conf, **text_plan.AS_TEXT}).rows)
    of_text = old_plan.completed(text_plan.stages(lines), query, tables)
    return in_order(of_text), in_order(examine.plan(real, text, conf))


@pytest.mark.parametrize("text", [*BAD.values(), *MORE_BAD.values(), *GOOD, LINE_BREAKS])
def test_the_text_plan_agrees_with_the_json_plan(real: Hive, text: str) -> None:
    of_text, of_json = both(real, text)
    assert of_text == of_json


@pytest.mark.parametrize(
    "text",
    [
        r"SELECT count(*) FROM events e, users u WHERE e.code NOT LIKE '%\001%'",
        r"SELECT max(o.id) FROM events e JOIN orders o ON concat_ws('\001', e.code) = concat_ws('\001', o.code)",
    ],
)
def test_a_line_that_hive_cuts_costs_no_join(real: Hive, text: str) -> None:
    of_text, of_json = both(real, text)
    assert (of_text.joins, of_text.cross_rows, len(of_text.scans)) == (1, of_json.cross_rows, 2)


def test_a_table_without_statistics_gets_the_notes_of_the_plan_that_runs(real: Hive, owner: Owner) -> None:
    table, hive = owner.own("uncounted"), Recorded({}, real)
    owner.run(
        "SET hive.stats.column.autogather=false",
        f"CREATE EXTERNAL TABLE {table} (id int, code string, a decimal(9,2), b decimal(30,2), other int) "
        "PARTITIONED BY (ds string) STORED AS ORC",
        f"INSERT INTO {table} VALUES (1, NULL, 1, 1, 1, 'a'), (2, '010', 2, 2, 2, 'b')",
    )
    assert "not optimized" in json.loads(owner.measured(f"EXPLAIN FORMATTED {ORPHANS}").rows[0][0])["cboInfo"]
    assert (1,) not in owner.measured(ORPHANS).rows
    for text, words, is_expected in QUERIES:
        assert (words in printed(hive, text, "shop")) is is_expected, text
        assert advised(real, text).files
    for text in NEED_THE_OPTIMIZER:
        assert advised(hive, text).files
    if os.environ.get("BDOPS_RECORD"):
        recorded.save(hive.kept, FILE)
