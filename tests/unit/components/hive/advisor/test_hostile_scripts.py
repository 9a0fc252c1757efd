"""What a script cannot make `hive advise` do or say. The data file has what a real Hive 4.0.1 answered."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor import reading, reports, script, sql
from bdops.components.hive.advisor.advise import Analysis, analyze
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.plan import Counters
from bdops.components.hive.advisor.prove import Proof
from bdops.components.hive.advisor.sql import Statement
from bdops.errors import UsageError
from tests.support.hive.recorded import Recorded, load
from tests.support.hive.states import DATA
from tests.support.hive.warehouse import QUERY, Warehouse

FILE = DATA / "hostile-scripts-4.0.1.json.gz"
GOOD = (
    "SELECT substr(code, 1, 1) c, count(*) FROM orders GROUP BY substr(code, 1, 1) ORDER BY c",
    "SELECT rank() OVER (ORDER BY n) FROM (SELECT count(*) n FROM orders GROUP BY substr(code, 1, 1)) x",
    "SELECT id, rank() OVER (ORDER BY amount) FROM orders WHERE code LIKE 'abc%'",
    "SELECT id FROM orders WHERE code LIKE 'abcd%' ORDER BY id",
    "SELECT user_id, sum(amount) FROM (SELECT * FROM orders ORDER BY id DESC LIMIT 1000) x GROUP BY user_id",
    "SET hive.map.aggr=false; SELECT country, sum(amount) FROM tiny GROUP BY country",
    "CREATE VIEW v AS SELECT * FROM events WHERE ds = (SELECT max(ds) FROM events)",
)
NOT_AS_WRITTEN = {
    "SELECT own(code) FROM orders WHERE id + 1 = 7": "Write id = 6",
    "DELETE FROM orders WHERE id + 1 = 7": "Write id = 6",
    "DELETE FROM events WHERE ds = (SELECT max(ds) FROM events)": "'2026-01-30'",
    "FROM events INSERT INTO a SELECT id WHERE ds = '2026-01-03' OR id = 5 INSERT INTO b SELECT 1": "ALL_PARTITIONS",
    "CREATE TEMPORARY TABLE orders (id string); SELECT id FROM orders WHERE cast(id AS string) = '12'": (
        "table_recreated_by_script"
    ),
}


def kept() -> Recorded:
    return Recorded(load(FILE))


def last(text: str, database: str = "d") -> Statement:
    return script.statements(text, database=database, name="q")[-1]


def advised(hive: Hive, text: str, database: str = "d", within_bytes: int | None = None) -> Analysis:
    analysis = analyze(hive, last(text, database), prove_within_bytes=within_bytes)
    assert analysis
    return analysis


@pytest.mark.parametrize(
    "text",
    [
        '/*/* */ SELECT " */ INSERT INTO x SELECT 1 -- " FROM t',
        '/*/* */ SELECT " */ ANALYZE SELECT 1 -- " FROM t',
        """SELECT /*/* */ " */ reflect('a', 'b') -- "\n FROM t""",
        "WITH w AS (SELECT begin execute FROM (SELECT 1 begin) b) INSERT INTO x SELECT * FROM w",
    ],
)
def test_nothing_hides_from_bdops_that_hive_would_read(text: str) -> None:
    with pytest.raises(UsageError):
        reading.queries_of(Statement(name="q", text=text, database="d"))


@pytest.mark.parametrize("number", ["1.0", "1.", "1.5e+3", "1e-3", "1.0BD"])
def test_a_keyword_right_behind_a_number_is_seen(number: str) -> None:
    assert "transform" in sql.calls(f"FROM t MAP {number}USING 'cat' AS a")


@pytest.mark.parametrize("function", ["get_splits", "get_llap_splits", "get_sql_schema"])
def test_a_function_that_takes_a_statement_is_not_run(function: str) -> None:
    analysis = advised(
        hive := Warehouse(), QUERY.replace("SELECT i", f"SELECT {function}('x', 1)"), within_bytes=1 << 30
    )
    assert analysis.not_proved
    assert not hive.ran


@pytest.mark.parametrize(
    "setting",
    [
        "hive.metastore.uris=thrift://other:9083",
        "hive.tez.java.opts=-Xloggc:/etc/x",
        "hive.tez.java.opts=-verbose",
        "tez.aux.uris=/x",
        "hive.query.id=x",
        "hive.querylog.location=x",
        "hive.security.authorization.enabled=false",
        "hive.support.concurrency=false",
        "hive.support.quoted.identifiers=standard",
        "hive.server2.thrift.resultset.serialize.in.tasks=true",
        "hive.optimize.cte.materialize.threshold=1",
        "hive.exec.reducers.max=" + "9" * 5000,
    ],
    ids=lambda setting: setting[:50],
)
def test_only_settings_that_shape_a_plan_reach_hive(setting: str) -> None:
    assert last(f"SET {setting}; SELECT 1").settings == {}


@pytest.mark.parametrize(
    ("then", "settings"),
    [
        ("RESET", {}),
        ("RESET hive.map.aggr", {}),
        ("RESET hive.cbo.enable", {"hive.map.aggr": "false"}),
        ("SET hive.map.aggr=${unknown}", {}),
        ("SET hive.map.aggr=true -- again\n", {"hive.map.aggr": "true"}),
        ("SET mapred.job.name='a;b'", {"hive.map.aggr": "false"}),
    ],
)
def test_a_setting_holds_until_it_is_taken_back(then: str, settings: dict[str, str]) -> None:
    assert last(f"SET hive.map.aggr=false; {then}; SELECT 1").settings == settings


def test_comments_are_read_as_hive_reads_them() -> None:
    (statement,) = script.statements("USE a /* b */; /* c /* d */ SELECT 1; */ SELECT 2", database="d", name="q")
    assert (statement.database, statement.text) == ("a", "SELECT 2")


@pytest.mark.parametrize(
    "text",
    ["DROP TABLE t -- from last year", "EXPORT TABLE t TO '/from'", "ALTER TABLE t ADD COLUMNS (`from` int)"],
)
def test_a_word_in_quotes_or_in_a_comment_makes_no_query(text: str) -> None:
    assert not reading.queries_of(last(text))


def test_a_rewrite_notes_that_it_holds_for_one_value_of_a_variable() -> None:
    (tip,) = advised(Warehouse(), "SET hivevar:n=2; SELECT i FROM t WHERE i + 1 = ${n}").suggestions
    assert "only for the value that ${n} has now" in tip.problem.remedy


@pytest.mark.parametrize("text", NOT_AS_WRITTEN)
def test_no_statement_is_printed_that_bdops_has_made_up(text: str) -> None:
    analysis = advised(kept(), text, "shop")
    assert not any(tip.problem.statements for tip in analysis.suggestions)
    assert NOT_AS_WRITTEN[text] in "\n".join(line for line, _ in reports.lines(analysis))


@pytest.mark.parametrize("made", ["TABLE IF NOT EXISTS t", "TABLE other.t"])
def test_a_table_that_the_script_leaves_as_it_is_gets_its_rewrite(made: str) -> None:
    (tip,) = advised(Warehouse(), f"CREATE {made} (i int); {QUERY}").suggestions
    assert tip.problem.statements


def test_no_rows_of_a_part_of_the_data_prove_nothing() -> None:
    proof = Proof(old=Counters(rows=100), new=Counters(rows=1), equal=True, result_rows=0, on="3 of 30 partitions")
    assert proof.verdict == "not compared"


@pytest.mark.parametrize("text", GOOD)
def test_a_good_query_gets_no_finding_by_a_guess(text: str) -> None:
    assert not advised(kept(), text, "shop").suggestions


@pytest.mark.parametrize(("text", "database"), [("SELECT '\udcff'", "d"), ("SELECT 1", "d\udcff")], ids=["sql", "name"])
def test_input_that_is_not_utf_8_is_rejected(text: str, database: str) -> None:
    with pytest.raises(UsageError, match="not UTF-8"):
        advised(Warehouse(), text, database)
