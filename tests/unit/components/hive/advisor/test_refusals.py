"""Why Hive does not compile a statement. tests/lab/hive/test_refusals.py asks a real one for these errors."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
import yaml

from bdops.components.hive.advisor import reading, refusals, script, sql, writing
from bdops.components.hive.checks.verdicts import diagnose_error
from tests.support.hive.states import DATA
from tests.unit.components.hive.advisor.test_lineage import explained

CASES = yaml.safe_load((DATA / "refusals.yaml").read_text(encoding="utf-8"))


@pytest.mark.parametrize("case", CASES, ids=lambda case: case["says"] or "not told")
def test_the_statement_tells_the_cause(case: dict[str, Any]) -> None:
    said = refusals.next_step(case["error"], sql.Statement(name="q", text=case["sql"], database="d"))
    assert (
        case["says"] in (said or "")
        if case["says"]
        else (said or "")[:40] == str(diagnose_error(case["error"]) or "")[:40]
    )


@pytest.mark.parametrize(
    "error",
    [
        "ParseException line 1:7 cannot recognize input [at: other words]",
        "ParseException line 9:7 cannot recognize input [at: date, id FROM t]",
        "ParseException line 1:7 cannot recognize input in definition of VIEW v [at: date, id FROM t]",
    ],
)
def test_a_place_in_another_text_tells_nothing(error: str) -> None:
    assert refusals.cause(error, "SELECT date, id FROM t") is None


JOINED = "FROM t a JOIN t b ON a.id = b.id"
WRITES = {
    "INSERT OVERWRITE t SELECT * FROM t": "needs the word TABLE",
    "INSERT OVERWRITE TABLE t SELECT * FROM t": None,
    "INSERT OVERWRITE TABLE t INSERT OVERWRITE TABLE t SELECT * FROM t": "another INSERT",
    "INSERT OVERWRITE LOCAL DIRECTORY '/tmp/a insert into b' SELECT * FROM t": None,
    "INSERT OVERWRITE LOCAL DIRECTORY '/tmp/unused' SELECT * FROM t": None,
    "INSERT INTO t WITH w AS (SELECT * FROM t) SELECT * FROM w": "before the INSERT",
    "WITH w AS (SELECT * FROM t) INSERT INTO t SELECT * FROM w": None,
    "INSERT INTO t PARTITION (ds = '1') SELECT * FROM t": "ds is no partition key",
    "CREATE TABLE made STORED AS ORC SELECT id FROM t": "AS is missing",
    "CREATE TABLE made STORED AS ORC AS -- all\n(SELECT id, id FROM t)": None,
    f"CREATE TABLE made AS SELECT * {JOINED}": "are called id",
    f"CREATE TABLE made AS SELECT a.id, b.id {JOINED}": "are called id",
    f"CREATE TABLE IF NOT EXISTS t AS SELECT a.id, b.id {JOINED}": None,
    "CREATE TABLE made AS SELECT a.id, b.id FROM (SELECT named_struct('id', 1) a, named_struct('id', 2) b) s": None,
    f"CREATE TABLE made AS SELECT a.*, b.id AS other {JOINED}": None,
    f"CREATE TABLE made AS SELECT * {JOINED.replace('JOIN', 'LEFT SEMI JOIN')}": None,
}
"""Statements on a table `t` without partitions, and why Hive refuses them."""


@pytest.mark.parametrize(("text", "why"), WRITES.items())
def test_the_words_before_a_select_are_checked(text: str, why: str | None) -> None:
    seen = explained(text)
    said = " ".join(writing.refusals(replace(seen, target=seen.tables["d.t"] if " t " in seen.query.head else None)))
    assert why in said if why else not said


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
