"""On a partitioned table without statistics of a real Hive 4.0.1. tests/lab/hive/test_text_plans.py records it."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor import examine, reading, text_plan
from bdops.components.hive.advisor.sql import Statement
from tests.support.hive import recorded
from tests.support.hive.recorded import Recorded, printed
from tests.support.hive.text_plans import FILE, NEED_THE_OPTIMIZER, QUERIES


@pytest.mark.parametrize(("text", "words", "is_expected"), QUERIES)
def test_the_notes_are_those_of_the_plan_that_runs(text: str, words: str, is_expected: bool) -> None:
    assert (words in printed(Recorded(recorded.load(FILE)), text, "shop")) is is_expected


@pytest.mark.parametrize("text", NEED_THE_OPTIMIZER)
def test_the_flows_of_a_text_plan_name_their_tables(text: str) -> None:
    (query,) = reading.queries_of(Statement(name="q", text=text, database="shop"))
    plan = examine.build_context(Recorded(recorded.load(FILE)), query).plan
    assert ("shop.uncounted",) in {flow.tables for flow in plan.flows}


def test_a_plan_that_a_constant_has_cut_is_refused() -> None:
    lines = ["STAGE PLANS:", "  Stage: Stage-0", "    Fetch Operator", "      Processor Tree:", "        TableScan"]
    lines += ["          filterExpr: (code = 'a", "{}b') (type: boolean)", "          ListSink"]
    assert text_plan.stages(line.format("  ") for line in lines)
    with pytest.raises(ValueError, match="cut"):
        text_plan.stages(line.format(" " * 8) for line in lines)
