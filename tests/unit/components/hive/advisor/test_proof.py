"""The queries that `--prove` refuses to run, and how it evaluates a run."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor.advise import Analysis, Suggestion, analyze
from bdops.components.hive.advisor.plan import Counters
from bdops.components.hive.advisor.prove import NotRun, Proof, hidden_gain, refuse_local_mode
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.problems import MIB, Problem
from tests.support.hive.recorded import Recorded
from tests.support.hive.warehouse import PART, QUERY, TABLE, Warehouse


def advised(hive: Warehouse, text: str, within_bytes: int | None = 10 * MIB) -> Analysis:
    analysis = analyze(hive, Statement(name="q", text=text, database="d"), prove_within_bytes=within_bytes)
    assert analysis
    return analysis


def test_only_a_proof_runs_a_query_and_never_the_part_that_writes() -> None:
    hive = Warehouse()
    (tip,) = advised(hive, f"INSERT INTO x {QUERY}", None).suggestions
    assert (tip.problem.statements, hive.ran) == (("INSERT INTO x SELECT i FROM t WHERE i = 1",), ())
    advised(hive, f"INSERT INTO x {QUERY}")
    assert [text.strip() for text in hive.ran] == [QUERY, "SELECT i FROM t WHERE i = 1"]


NAMES = tuple(f"ds={n}" for n in range(20))
PARTITIONED = replace(TABLE, keys={"ds": "int"}, partitions=NAMES, parts=tuple(replace(PART, name=n) for n in NAMES))


@pytest.mark.parametrize(
    ("hive", "text", "why"),
    [
        (Warehouse(on_disk=100 * MIB), QUERY, "does not fit"),
        (Warehouse(on_disk="unknown"), QUERY, "does not report the size"),
        (Warehouse(one=PARTITIONED), QUERY, "cannot restrict it to part"),
        (Warehouse(stage="Move Operator"), QUERY, "not known to only read"),
        (Warehouse(), QUERY + " AND mine(i)", "(mine)"),
        (Warehouse(), QUERY + " AND java_method('a', 'b') = ''", "(java_method)"),
        (Warehouse(), "SELECT TRANSFORM(i) USING 'x' AS a FROM t WHERE i + 1 = 2", "(transform)"),
        (Warehouse(one=replace(TABLE, view_text="SELECT reflect('a', 'b')")), QUERY, "(reflect)"),
    ],
)
def test_a_large_or_writing_query_is_not_run(hive: Warehouse, text: str, why: str) -> None:
    assert why in (advised(hive, text).not_proved or "")
    assert hive.ran == ()


@pytest.mark.parametrize(
    ("rows", "equal", "verdict", "stands"),
    [
        (50, True, "proved", True),
        (51, True, "no gain", False),
        (1, False, "results differ", False),
        (1, None, "not compared", True),
        (None, True, "not compared", True),
    ],
)
def test_advice_must_halve_the_work(rows: int | None, equal: bool | None, verdict: str, stands: bool) -> None:
    proof = Proof(old=Counters(rows=100), new=Counters(rows=rows), equal=equal, result_rows=1, on="")
    problem = Problem(rule="", table="", what="", remedy="", cost_bytes=0)
    assert (proof.verdict, Suggestion(problem, proof).stands) == (verdict, stands)


def test_no_proof_if_hive_does_not_report_where_tasks_run() -> None:
    hive = Recorded({"SET -v {}": {"failed": "Insufficient privileges to execute SET"}})
    with pytest.raises(NotRun, match="does not report"):
        refuse_local_mode(hive)


@pytest.mark.parametrize(
    ("new", "hidden"),
    [(range(70, 100), (100, 30)), (range(99, 100), None), (range(30, 100), None)],
    ids=["it skips what was not run", "the run shows it", "it skips too little"],
)
def test_a_part_can_hide_a_gain(new: range, hidden: tuple[int, int] | None) -> None:
    every, some, run = ({"shop.events": [f"n={n}" for n in item]} for item in (range(100), new, range(68, 100)))
    assert hidden_gain(every, some, run) == hidden
