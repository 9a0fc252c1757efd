"""Scripts as people write them, and the usual causes of slow queries, each built small on a real Hive 4.0.1.

The data file has what that Hive answered. `orders` has 300,000 rows, and `ev` 12 partitions by `dt`.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor import reports, script
from bdops.components.hive.advisor.advise import Analysis, analyze
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.problems import MIB, problems
from bdops.errors import OperationFailed, UsageError
from tests.support.hive import recorded
from tests.support.hive.queries import GOOD
from tests.support.hive.recorded import Recorded, load
from tests.support.hive.states import DATA
from tests.support.hive.tables import notes, seen, table

FILE = DATA / "scripts-and-plans-4.0.1.json.gz"
DAY = "dt = '2026-01-07'"
ALL = "ALL_PARTITIONS told.ev"
SCRIPTS = {
    "SET hivevar:d=2026-01-07; SET t=ev; SELECT sum(amount) FROM ${hiveconf:t} WHERE dt='${d}' -- ${x}": "in 1 of 12",
    "FROM ev INSERT INTO out1 SELECT id, code WHERE id + 1 = 7 INSERT INTO out1 SELECT 1, max(code)": "Write id = 6",
    "WITH w AS (SELECT * FROM ev) FROM w INSERT OVERWRITE LOCAL DIRECTORY '/x' SELECT count(*)": ALL,
    "MERGE INTO acidp t USING out1 s ON t.id = s.id WHEN NOT MATCHED THEN INSERT VALUES (1, '', 1, '')": "dt to the ON",
    "UPDATE acid SET amount = 1 WHERE cast(id AS string) = '77'": "Write id = 77",
    "DELETE FROM acidp WHERE id = 1": "analyzed_as_select",
    "ADD JAR hdfs:///x/*.jar; CREATE TEMPORARY FUNCTION f AS 'a.B'; SELECT f(code, f(id)) FROM ev": "cost of f()",
    "SELECT country, own_sum(code) FROM ev GROUP BY country": ALL,
    "SELECT a, b FROM ev LATERAL VIEW own_rows(code, 1) x AS a, b": ALL,
    "CREATE TEMPORARY TABLE t AS SELECT id FROM ev; WITH w AS (SELECT * FROM t) SELECT max(id) FROM w": (
        "table_substituted"
    ),
    "FROM (FROM ev MAP id, code USING 'cat' AS a, b) m INSERT INTO out1 REDUCE a, b USING 'cat' AS x, y": ALL,
}
PARTITIONS = {
    f"SELECT e.id FROM ev e LEFT JOIN orders o ON e.id = o.id AND e.{DAY}": "put it in WHERE",
    f"SELECT o.id FROM orders o LEFT JOIN ev e ON o.id = e.id WHERE e.{DAY} OR e.dt IS NULL": "Put it into the ON",
    f"SELECT sum(a.amount) FROM ev a JOIN ev b ON a.id = b.id WHERE a.{DAY}": "b has no condition on dt",
    f"SELECT * FROM v_rank WHERE {DAY} AND rn = 1": "does not get through the view",
    "SELECT sum(amount) FROM ev WHERE ts >= '2026-01-07'": "add a range on dt",
    "SELECT sum(amount) FROM ev WHERE dt = 20260107": "the text dt is compared with the number",
    "SELECT sum(amount) FROM ev WHERE dt >= (SELECT min(code) FROM orders)": "come from another table",
    "SELECT max(dt) FROM ev": "SHOW PARTITIONS",
}
CAUSES = {
    "SELECT count(*) FROM lost WHERE dt = '2026-01-03'": "MSCK REPAIR",
    "SELECT count(*) FROM acid": "answers from its statistics",
    "SELECT id, row_number() OVER (ORDER BY amount) FROM orders WHERE amount > 5": "ONE_REDUCER",
    "INSERT OVERWRITE TABLE out1 SELECT id, code FROM orders ORDER BY code": "ONE_REDUCER",
    "SET hive.map.aggr=false; SELECT country, sum(amount) FROM orders GROUP BY country": "SWITCHED_OFF",
    "SET hive.execution.engine=mr; SELECT sum(amount) FROM orders": "MAP_REDUCE",
    "SELECT a.id FROM orders a JOIN orders b ON a.country = b.country": "JOIN_MULTIPLIES",
    "SELECT a.id FROM orders a JOIN orders b ON a.id = b.id OR a.code = b.code": "cannot join by an OR",
    "SELECT count(*) FROM gz WHERE s > 'a'": "gzip",
}
NO_FINDING = (
    "SELECT count(DISTINCT code), count(DISTINCT id) FROM orders",
    "SELECT id, sum(n) OVER (ORDER BY id) FROM (SELECT country id, count(*) n FROM orders GROUP BY country) x",
    "SET hive.auto.convert.join=false; SELECT sum(amount) FROM orders",
    "SET hive.optimize.metadataonly=true; SELECT max(dt) FROM ev",
    # Hive expects ten times too many rows of this join.
    "SELECT max(a.code) FROM ev a JOIN acidp b ON a.id = b.id WHERE a.dt > '2026-01-01' AND b.dt > '2026-01-01'",
)
EXPECTED = {**SCRIPTS, **PARTITIONS, **CAUSES}
UNSURE = "SELECT own(code) FROM ev WHERE id + 1 = 7"
NOT_MADE = "CREATE TEMPORARY TABLE t (i int); SELECT max(i) FROM t"


def kept() -> Recorded:
    return Recorded(load(FILE))


def advised(text: str, hive: Recorded, within_bytes: int | None = None, database: str = "told") -> Analysis:
    analysis = analyze(hive, script.statements(text, database=database, name="q")[-1], prove_within_bytes=within_bytes)
    assert analysis
    return analysis


def advice_text(text: str) -> str:
    return "\n".join(line for line, _ in reports.lines(advised(text, kept())))


@pytest.mark.parametrize("text", EXPECTED)
def test_a_statement_gets_its_cause(text: str) -> None:
    assert EXPECTED[text] in advice_text(text)


@pytest.mark.parametrize("text", PARTITIONS)
def test_no_useless_condition_is_suggested(text: str) -> None:
    assert "ALL_PARTITIONS" in advice_text(text)
    assert "If it needs only some" not in advice_text(text)


@pytest.mark.parametrize("text", NO_FINDING)
def test_what_only_looks_slow_gets_no_finding(text: str) -> None:
    assert not advised(text, kept()).suggestions
    assert "DISTINCT aggregates" not in advice_text(text)


@pytest.mark.parametrize("text", GOOD)
def test_a_good_query_gets_few_notes(text: str) -> None:
    assert len(advised(text, Recorded(recorded.load()), database="shop").notes) <= 3


def test_hive_is_asked_only_for_plans_of_reads() -> None:
    asked = [key.split() for key in kept().kept if not key.startswith("told.")]
    assert {words[0] for words in asked} == {"USE", "SET", "EXPLAIN"}
    assert {words[2] for words in asked if words[0] == "EXPLAIN"} == {"SELECT", "WITH", "FROM"}
    assert not {"INSERT", "UPDATE", "DELETE", "MERGE", "CREATE"} & {word for words in asked for word in words}


def test_a_substitute_is_never_run() -> None:
    assert advised(UNSURE, hive := kept(), 1 << 30).not_proved
    assert not hive.ran


def test_a_table_that_the_script_makes_is_not_just_called_missing() -> None:
    with pytest.raises(OperationFailed, match="which the script creates"):
        advised(NOT_MADE, kept())


def test_a_variable_gets_its_value_from_the_option_or_names_it() -> None:
    text = "USE ${db}; SET hivevar:t=t_${hiveconf:day};\n!echo it's\nSELECT ${env:N} FROM ${t}"
    (statement,) = script.statements(text, database="d", name="f", variables={"db": "Shop", "day": "7", "N": "1"})
    assert (statement.name, statement.database, statement.text) == ("f:3", "shop", "SELECT 1 FROM t_7")
    with pytest.raises(UsageError, match="--hivevar db=VALUE --hivevar N=VALUE --hivevar day=VALUE"):
        advised(text, kept())


def test_partitions_whose_files_alone_were_counted_have_no_statistics() -> None:
    after_noscan = table(30, format="text", size_bytes=25_000, rows=0)
    assert [problem.rule for problem in problems(after_noscan)] == ["NO_STATISTICS"]
    assert seen(after_noscan).rows[0]["rows"] is None
    assert not problems(table(30, size_bytes=49, rows=0))
    assert not problems(table(30, size_bytes=MIB, rows=0, transactional=True))


@pytest.mark.parametrize(
    ("subject", "text"),
    [
        (replace(table(0), external=True), "MSCK REPAIR"),
        (table(format="sequence"), "SequenceFile"),
        (table(files=256, buckets=256), "256 buckets"),
        (replace(table(files=800, size_bytes=200_000 * MIB), keys={}), "no partitions"),
    ],
)
def test_a_costly_layout_is_named(subject: Table, text: str) -> None:
    assert text in notes(subject)
