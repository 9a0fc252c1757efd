"""Why Hive does not compile a statement. tests/lab/hive/test_refusals.py asks a real one for these errors."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.hive.advisor import reading, refusals, script, sql, writing
from bdops.components.hive.checks.verdicts import diagnose_error
from tests.support.hive.contexts import explained
from tests.support.hive.refusals import CASES, WRITES


@pytest.mark.parametrize("case", CASES, ids=lambda case: case["says"] or "not told")
def test_the_statement_reveals_the_cause(case: dict[str, Any]) -> None:
    output = refusals.next_step(case["error"], sql.Statement(name="q", text=case["sql"], database="d"))
    assert (
        case["says"] in (output or "")
        if case["says"]
        else (output or "")[:40] == str(diagnose_error(case["error"]) or "")[:40]
    )


@pytest.mark.parametrize(
    "error",
    [
        "ParseException line 1:7 cannot recognize input [at: other words]",
        "ParseException line 9:7 cannot recognize input [at: date, id FROM t]",
        "ParseException line 1:7 cannot recognize input in definition of VIEW v [at: date, id FROM t]",
    ],
)
def test_a_position_in_another_text_is_ignored(error: str) -> None:
    assert refusals.cause(error, "SELECT date, id FROM t") is None


@pytest.mark.parametrize(("text", "why"), WRITES.items())
def test_the_clauses_before_a_select_are_checked(text: str, why: str | None) -> None:
    seen = explained(text)
    output = " ".join(writing.refusals(replace(seen, target=seen.tables["d.t"] if " t " in seen.query.head else None)))
    assert why in output if why else not output


def test_a_call_in_a_partition_clause_names_no_key() -> None:
    query = explained("INSERT INTO t PARTITION (ds = concat('a', b), hour) SELECT * FROM t").query
    assert reading.partition_clause(query) == {"ds": True, "hour": False}


def test_java_counts_an_emoji_twice() -> None:
    assert sql.placed("line 1:13 odd", "SELECT '😀', x", 0) == "line 1:12 odd [at: x]"


@pytest.mark.parametrize(
    ("before", "is_foreign"),
    [
        ("", True),
        ("CREATE TEMPORARY FUNCTION other AS 'a.B';", True),
        ("CREATE TEMPORARY FUNCTION `IfNull` AS 'a.B';", False),
        ("CREATE TEMPORARY MACRO ifnull(a int, b int) nvl(a, b);", False),
        ("source functions.sql; CREATE TEMPORARY FUNCTION other AS 'a.B';", False),
    ],
)
def test_a_function_of_another_database_is_refused_unless_the_script_makes_it(before: str, is_foreign: bool) -> None:
    error = "SemanticException [Error 10011]: Invalid function IFNULL"
    *_, last = script.statements(f"{before} SELECT IFNULL(id, 0) FROM t", database="d", name="q")
    assert ("The closest is nvl" in str(refusals.next_step(error, last))) is is_foreign
    running = sql.Statement(name="q", text=last.text, database="d")
    assert not reading.foreign_function(running, error)
