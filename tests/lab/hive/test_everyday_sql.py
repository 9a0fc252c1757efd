"""Queries as warehouses have them: sound ones get no finding, and faults are seen through WITH and views."""

from __future__ import annotations

import os

import pytest

from bdops.components.hive.advisor.examine import Hive
from tests.support.hive import recorded
from tests.support.hive.lab.notes import query_notes
from tests.support.hive.lab.session import Owner, advised, owner, real
from tests.support.hive.recorded import Recorded, printed
from tests.support.hive.warehouse_sql import CASES, FILE

__all__ = ["owner", "real"]

pytestmark = pytest.mark.thorough

EXPLODED = "tiny t LATERAL VIEW posexplode(array(id, 7L)) a AS p, x"
TWO = f"{EXPLODED} LATERAL VIEW posexplode(array(id, 8L)) b AS q, y"
TOTALS = (
    "SELECT name, n FROM users a JOIN (SELECT t.user_id, {} n FROM tiny t JOIN users u ON t.user_id = u.user_id "
    "GROUP BY t.user_id) b ON a.user_id = b.user_id"
)
STAR = "SELECT 1 FROM tiny t, orders o, users, days, (SELECT 1 n) k WHERE t.id = {}"


@pytest.mark.parametrize(
    "text",
    [
        "* FROM (SELECT id, rank() OVER (ORDER BY amount DESC) n FROM orders) r WHERE n <= 10",
        "row_number() OVER (ORDER BY o.amount) FROM orders o JOIN tiny t ON o.id = t.id AND t.code = 'c1'",
        "id, count(*) n FROM orders GROUP BY id HAVING count(*) > 0 AND count(*) <> 1 ORDER BY n",
        "o.id FROM orders o LEFT JOIN users u ON o.user_id = u.user_id WHERE u.user_id IS NULL ORDER BY o.id",
        "count(DISTINCT code), count(DISTINCT amount), count(DISTINCT country) FROM orders WHERE id = 5",
    ],
)
def test_few_rows_give_no_finding(real: Hive, text: str) -> None:
    assert [tip.problem.rule for tip in advised(real, f"SELECT {text}", None).suggestions] == []


@pytest.mark.parametrize(
    ("source", "is_dropped"),
    [
        (f"{TWO} WHERE p = q", True),
        (f"{EXPLODED} WHERE a.x = t.id", True),
        (f"(SELECT * FROM {TWO}) s WHERE p < q", True),
        (f"(SELECT id + p k FROM {EXPLODED}) s WHERE k = 3", True),
        (f"(SELECT id, p FROM {EXPLODED} GROUP BY id, p HAVING id = p) s", True),
        (f"(SELECT id, p FROM {EXPLODED} LIMIT 5000) s WHERE id = p", False),
        (f"(SELECT p, count(id) n FROM {EXPLODED} GROUP BY p) s WHERE n = 1000 * p", False),
        ("tiny LATERAL VIEW json_tuple('{\"a\": 1}', 'a') j AS a WHERE a = user_id", True),
        ("tiny LATERAL VIEW OUTER json_tuple('{\"a\": 1}', 'a') j AS a WHERE a = user_id", False),
        (f"(SELECT 1 p, 2 q FROM tiny UNION ALL SELECT p, q FROM {TWO}) s WHERE p = q", True),
        (f"(SELECT p, x FROM {EXPLODED} UNION ALL SELECT p, x + 1 FROM {EXPLODED}) s WHERE p = x", False),
        ("zipped WHERE p = q", True),
        (f"{TWO} WHERE p = 1 AND q = 1 AND id < 9", False),
        (f"{EXPLODED} WHERE p = x", False),
        (f"{TWO.replace('VIEW', 'VIEW OUTER')} WHERE p = q", False),
        (f"(SELECT id, x FROM {EXPLODED}) s JOIN users u ON s.x = u.user_id", False),
    ],
)
def test_a_condition_that_hive_drops_is_named(real: Hive, owner: Owner, source: str, is_dropped: bool) -> None:
    owner.run(f"CREATE OR REPLACE VIEW zipped AS SELECT p, q FROM {TWO}")
    owner.undo.callback(owner.run, "DROP VIEW zipped")
    text = f"SELECT count(*) FROM {source}"
    rows = owner.measured(text).rows
    owner.run("SET hive.cbo.enable=false")
    assert (rows != owner.measured(text).rows) == is_dropped
    assert ("HIVE-29084" in query_notes(real, text)) == is_dropped


@pytest.mark.parametrize(
    ("text", "wrong", "right", "words"),
    [
        ("INSERT INTO tiny (code, country) SELECT {} FROM orders", "country, code", "code, country", "by position"),
        ("WITH o AS (SELECT {}, code FROM orders) INSERT INTO users SELECT * FROM o", "id", "user_id", "gets bigint"),
        ("SELECT t.id FROM tiny t LEFT {} JOIN users u ON t.id = u.user_id AND t.code = 'a'", "", "SEMI", "keeps them"),
        (STAR, "o.id AND t.code = o.code AND t.amount = o.amount", "n AND t.code = name AND t.country = ds", "<=>"),
        ("SELECT rank() OVER (ORDER BY {}(id) DESC) FROM tiny GROUP BY code", "sum", "count", "NULLS LAST"),
    ],
)
def test_a_note_comes_only_where_it_applies(
    real: Hive, owner: Owner, text: str, wrong: str, right: str, words: str
) -> None:
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('days')} (id bigint) PARTITIONED BY (ds string) STORED AS ORC")
    assert [words in query_notes(real, text.format(form)) for form in (wrong, right)] == [True, False]


@pytest.mark.parametrize(
    ("text", "helps"),
    [
        ("WITH o AS (SELECT id k, code FROM orders) SELECT code FROM o WHERE cast(k AS string) = '123456'", True),
        ("SELECT id FROM swapped WHERE code + 1 = 123457", True),
        ("SELECT code FROM swapped WHERE id + 1 = 123457", False),
        (
            "SELECT n FROM (SELECT id, rank() OVER (PARTITION BY code ORDER BY id) n FROM orders) o WHERE id + 1 = 7",
            False,
        ),
    ],
)
def test_a_hidden_filter_is_seen_from_above(real: Hive, owner: Owner, text: str, helps: bool) -> None:
    owner.run("CREATE OR REPLACE VIEW swapped (code, id) AS SELECT id, code FROM orders")
    owner.undo.callback(owner.run, "DROP VIEW swapped")
    tips = [tip for tip in advised(real, text, 2**30).suggestions if tip.problem.rule == "HIDDEN_FILTER"]
    assert [tip.proof and tip.proof.verdict for tip in tips] == ["proved"] * helps


def test_an_insert_into_a_table_that_skips_a_header_loses_a_row(real: Hive, owner: Owner) -> None:
    insert = "INSERT INTO headed SELECT id FROM tiny WHERE id < 3"
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('headed')} (id bigint)", insert)
    assert "adds no such lines" not in query_notes(real, insert)
    owner.run("ALTER TABLE headed SET TBLPROPERTIES ('skip.header.line.count'='1')")
    owner.run(insert.replace("INTO", "OVERWRITE TABLE"))
    assert len(owner.server.execute("SELECT * FROM headed").rows) == 2
    assert "adds no such lines" in query_notes(real, insert)


def test_a_count_from_statistics_does_not_lack_its_partitions(real: Hive, owner: Owner) -> None:
    table = owner.own("counted")
    owner.run(
        f"CREATE TABLE {table} (id int) PARTITIONED BY (k int) STORED AS ORC TBLPROPERTIES ('transactional'='true')",
        f"INSERT INTO {table} PARTITION (k = 1) VALUES (1)",
    )
    lacking = [
        "no_partition_matches" in query_notes(real, f"SELECT count(*) FROM {table} WHERE k = {k}") for k in (1, 5)
    ]
    assert lacking == [False, True]


def test_notes_on_warehouse_queries_are_true(real: Hive) -> None:
    hive = Recorded({}, real)
    output = {text: printed(hive, text, "shop") for text in CASES}
    if os.environ.get("BDOPS_RECORD"):
        recorded.save(hive.kept, FILE)
    assert {
        text: output[text] for text, (true, false) in CASES.items() if true not in output[text] or false in output[text]
    } == {}
