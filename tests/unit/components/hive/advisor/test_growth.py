"""Which statements `--against` compares, and what it leaves out."""

from __future__ import annotations

from collections import Counter

import pytest

from bdops.components.hive.advisor import growth, reading, reports, script
from bdops.components.hive.advisor.advise import Analysis
from bdops.components.hive.advisor.batch import BatchResult
from bdops.components.hive.advisor.running import with_guess
from bdops.components.hive.advisor.sql import Statement
from bdops.errors import UsageError

LARGE, DAY = "SELECT sum(amount) FROM orders", "SELECT id FROM events WHERE ds = '1'"
MONTH, OTHER = DAY.replace("=", ">"), "INSERT INTO a SELECT b, c FROM d GROUP BY b, c"
BYTES = {LARGE: 1000, DAY: 1, MONTH: 30, OTHER: 5}


def statements(text: str) -> list[Statement]:
    return script.statements(text, database="d", name="f")


@pytest.mark.parametrize(
    ("new", "grown"),
    [
        ([LARGE, MONTH], "f:2 reads 30 times"),
        ([MONTH], "f:1 reads 30 times"),
        ([OTHER, MONTH, LARGE], "f:2 reads 30 times"),
        ([LARGE, OTHER], ""),
        ([DAY, LARGE], ""),
        ([MONTH, LARGE, DAY], ""),
    ],
)
def test_a_large_statement_does_not_hide_one_that_grew(new: list[str], grown: str) -> None:
    before, after = (
        [
            Analysis(statement=statement, scanned_bytes=Counter({statement.text: BYTES[statement.text]}))
            for statement in statements(";\n".join(texts))
        ]
        for texts in ([LARGE, DAY], new)
    )
    report = reports.report(BatchResult(analyses=after, old=before, failed={}, pairs=growth.pairs(before, after)))
    assert (report.status, grown in str(report.summary)) == ("warning" if grown else "ok", True)


@pytest.mark.parametrize(
    ("text", "named"),
    [
        ("source from.sql", True),
        ("!run it's/from.sql\nSELECT 1", True),
        ("ANALYZE TABLE t COMPUTE STATISTICS", True),
        ("ALTER VIEW v AS SELECT a FROM t", True),
        ("UPDATE t SET a = (SELECT max(b) FROM u)", True),
        ("UPDATE t SET a = 1 WHERE a IN (SELECT b FROM u)", False),
        ("CREATE VIEW v AS SELECT a FROM t", False),
    ],
)
def test_uncounted_tables_are_named(text: str, named: bool) -> None:
    assert growth.unmeasured([], statements(text), []) == ["f:1"] * named


def test_the_name_of_an_included_file_is_not_a_query() -> None:
    assert [
        len(reading.queries_of(statement)) for statement in statements(f"source from.sql;\n!run from.sql\n{DAY}")
    ] == [0, 0, 1]


def test_a_set_without_its_semicolon_does_not_hide_a_query() -> None:
    with pytest.raises(UsageError, match="no semicolon"):
        statements(f"SET hive.exec.parallel=true -- faster\n{DAY};")
    assert statements(f"SET hivevar:q=\n{DAY};") == []


def test_the_reader_of_a_changed_view_is_named() -> None:
    old, new = (
        statements(f"ALTER VIEW d.v AS {form};\nSELECT a FROM d.`v`;\nSELECT v FROM t") for form in (DAY, MONTH)
    )
    assert growth.unmeasured(old, new, []) == ["f:2"]


@pytest.mark.parametrize(("name", "notes"), [("t", 1), ("`D`.t", 0)])
def test_the_database_of_a_running_query_is_a_guess(name: str, notes: int) -> None:
    analysis = Analysis(statement=statements(f"SELECT a FROM {name}")[0], scanned_bytes=Counter({"d.t": 1}))
    assert len(with_guess(analysis).notes) == notes


@pytest.mark.parametrize("is_refused", [True, False])
def test_an_insert_that_hive_will_refuse_is_a_warning(is_refused: bool) -> None:
    analysis = Analysis(statement=Statement(name="q", text="", database="d"), is_refused=is_refused)
    report = reports.report(BatchResult(analyses=[analysis], old=None, failed={}))
    assert (report.status == "warning", str(report.summary).startswith("Hive will refuse q")) == (
        is_refused,
        is_refused,
    )
