"""Hive 4.0.1 gives wrong rows for some constants. bdops writes no such query, and warns of one that it is given."""

from __future__ import annotations

import re

import pytest

from bdops.components.hive.advisor import advise, comparison, examine, prove, reading, workarounds
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.hazards import ANTI_JOIN
from bdops.components.hive.advisor.sql import Statement
from tests.conftest import Bdops
from tests.support.hive.lab.notes import query_notes
from tests.support.hive.lab.session import Owner, advised, owner, real

__all__ = ["owner", "real"]

pytestmark = pytest.mark.thorough

NEWEST = ("ds = (SELECT max(ds) FROM events)", "ds = '2026-01-30'")
SEVEN = ("o.id + 1 = 8", "o.id = 7")
TOTALS = "SELECT {0}, count(*) FROM {1} WHERE {{}} GROUP BY {0} WITH ROLLUP"
MISSING = "SELECT count(t.id) FROM tiny t WHERE NOT EXISTS (SELECT 1 FROM orders o WHERE {} AND o.id = t.id)"
GONE = (
    "SELECT count(a.id) FROM events a LEFT JOIN (SELECT id, ds FROM events WHERE {}) b "
    "ON a.id = b.id AND a.ds = b.ds WHERE b.id IS NULL"
)


@pytest.mark.parametrize(
    ("text", "forms", "remedy"),
    [
        (TOTALS.format("id", "orders o"), SEVEN, "if(grouping(id) = 1, NULL, id)"),
        (TOTALS.format("ds", "events"), NEWEST, "if(grouping(ds) = 1, NULL, ds)"),
        (MISSING, SEVEN, "SET hive.auto.convert.anti.join=false"),
        (GONE, NEWEST, "SET hive.auto.convert.anti.join=false"),
    ],
)
def test_a_constant_changes_the_rows(real: Hive, owner: Owner, text: str, forms: tuple[str, str], remedy: str) -> None:
    sound, broken = map(text.format, forms)
    rows = set(owner.measured(sound).rows)
    assert set(owner.measured(broken).rows) != rows
    (held,) = (
        tip.problem for tip in advised(real, sound, None).suggestions if "does not rewrite" in tip.problem.remedy
    )
    assert not held.statements
    assert [remedy in query_notes(real, form) for form in (broken, sound)] == [True, False]
    if remedy.startswith("SET"):
        owner.run(remedy)
    else:
        broken = f"SELECT {remedy},{broken.partition(',')[2]}"
    assert set(owner.measured(broken).rows) == rows


def test_a_key_that_is_fixed_on_both_sides_is_safe(real: Hive, owner: Owner) -> None:
    text = GONE.format(f"{NEWEST[1]} AND id % 2 = 0") + f" AND a.{NEWEST[1]}"
    assert owner.measured(text).rows == ((5000,),)
    assert "without a match" not in query_notes(real, text)


@pytest.mark.parametrize(
    ("rest", "is_wrong"),
    [
        ("LEFT JOIN orders o ON o.id = t.id WHERE o.user_id IS NULL", True),
        ("LEFT JOIN orders o ON o.id = t.id AND t.amount > 500 WHERE o.id IS NULL", True),
        ("LEFT JOIN orders o ON o.id = t.id AND o.amount > 500 WHERE o.id IS NULL", False),
        ("WHERE NOT EXISTS (SELECT 1 FROM orders o WHERE o.id = t.id AND t.amount > 500)", True),
        ("WHERE NOT EXISTS (SELECT 1 FROM orders o WHERE o.id = t.id AND amount > 500)", False),
        ("WHERE NOT EXISTS (SELECT 1 FROM orders o WHERE o.id = t.id AND 7 = o.id)", True),
    ],
)
def test_an_anti_join_that_loses_rows_is_named(real: Hive, owner: Owner, rest: str, is_wrong: bool) -> None:
    text = f"SELECT count(t.id) FROM tiny t {rest}"
    rows = owner.measured(text).rows
    owner.run(f"SET {ANTI_JOIN}=false")
    assert (rows != owner.measured(text).rows, ANTI_JOIN in query_notes(real, text)) == (is_wrong, is_wrong)


def test_a_proof_on_one_partition_would_hide_the_fault(real: Hive) -> None:
    texts = (TOTALS.format("ds", "events").format(form) for form in ("true", "id >= 0"))
    queries = (reading.queries_of(Statement(name="q", text=text, database="shop"))[0] for text in texts)
    old, new = (examine.build_context(real, query) for query in queries)
    form = old.size_bytes // 20
    with pytest.raises(prove.NotRun, match="only one value"):
        comparison.compare(real, old, new, form)
    assert comparison.compare(real, old, new, 3 * form).equal


@pytest.mark.parametrize(
    ("frame", "by_the_standard", "is_wrong"),
    [
        ("d RANGE 1 PRECEDING", [1, 11, 110], False),
        ("s RANGE 1 PRECEDING", [1, 11, 110], True),
        ("t RANGE 86400 PRECEDING", [1, 11, 110], True),
        ("unix_timestamp(t) RANGE 86400 PRECEDING", [1, 11, 110], False),
        ("d RANGE BETWEEN 7 PRECEDING AND 1 PRECEDING", [None, 1, 11], True),
        ("d RANGE BETWEEN 1 FOLLOWING AND UNBOUNDED FOLLOWING", [110, 100, None], True),
        ("d ROWS BETWEEN 7 PRECEDING AND 1 PRECEDING", [None, 1, 11], False),
    ],
)
def test_a_frame_with_other_rows_is_named(
    real: Hive, owner: Owner, frame: str, by_the_standard: list[int | None], is_wrong: bool
) -> None:
    owner.run(
        f"CREATE TABLE {owner.own('daily')} STORED AS ORC AS SELECT 1 k, n, s, cast(s AS date) d, "
        "cast(s AS timestamp) t FROM "
        "(SELECT stack(3, 1, '2026-01-01', 10, '2026-01-02', 100, '2026-01-03') AS (n, s)) x"
    )
    text = f"SELECT n, sum(n) OVER (PARTITION BY k ORDER BY {frame}) FROM daily"
    sums = [row[1] for row in sorted(owner.measured(text).rows)]
    # The note on the speed of a RANGE says nothing of its rows.
    is_named = bool(re.search(r"RANGE (?:starts|ends|ignores|over)", query_notes(real, text)))
    assert (sums != by_the_standard) == is_named == is_wrong


ONE_SIDED = "SELECT {} FROM tiny t LEFT JOIN orders o ON o.id = t.id AND t.amount > {} WHERE o.id IS NULL"
ROWS_OF_A_NUMBER = "LATERAL VIEW explode(split(space(cast(id % 3 AS int)), ' ')) v AS x"


@pytest.mark.parametrize(
    ("text", "outcome", "status"),
    [
        (ONE_SIDED.format("t.id", 500), "On all of its data, that SET gave other rows, while two runs", "warning"),
        (ONE_SIDED.format("t.id", -1), "that SET changed nothing", "ok"),
        (ONE_SIDED.format("t.id", 500) + " ORDER BY t.id LIMIT 5", "before a LIMIT can do that too", "ok"),
        (ONE_SIDED.format("t.id", 500) + " LIMIT 400", "did not try that, because a LIMIT", "ok"),
        (ONE_SIDED.format("reflect('java.lang.Math', 'abs', t.id)", 500), "runs code of its own", "ok"),
        (f"SELECT x FROM ({ONE_SIDED.format('t.id', 500)}) s {ROWS_OF_A_NUMBER}", "generates rows with `space`", "ok"),
    ],
)
def test_a_proof_tries_the_workaround(optional_bdops: Bdops, text: str, outcome: str, status: str) -> None:
    data = optional_bdops("hive", "advise", text, "--database", "shop", "--prove", "-o", "json", timeout_s=600).json
    output = " ".join(data["data"]["queries"][0]["notes"])
    assert (outcome in output, data["status"], "no rewrite of its own" in output) == (True, status, False), data
    assert data["data"]["summary"].startswith("a setting of Hive changes the rows") is (status == "warning")
    assert data["data"]["queries"][0]["rows_may_be_wrong"]


def test_a_set_that_hive_refuses_shows_nothing(real: Hive) -> None:
    (query,) = reading.queries_of(Statement(name="q", text="SELECT id FROM tiny", database="shop"))
    outcome = workarounds.outcome(
        real, examine.build_context(real, query), "hive.security.authorization.manager", 1 << 30
    )
    assert (outcome.text.startswith("bdops could not test that"), outcome.is_shown) == (True, False), outcome


@pytest.mark.parametrize(
    ("value", "outcome"), [("rand()", "because rand can"), ("reflect('java.util.UUID', 'randomUUID')", "code of")]
)
def test_nondeterminism_in_a_view_is_not_blamed_on_hive(
    optional_bdops: Bdops, owner: Owner, value: str, outcome: str
) -> None:
    owner.undo.callback(owner.run, "DROP VIEW IF EXISTS by_chance")
    owner.run(f"CREATE TABLE {owner.own('words')} STORED AS ORC AS SELECT 'axb' s")
    owner.run(f"CREATE VIEW by_chance AS SELECT s, {value} r FROM words")
    text = "SELECT * FROM by_chance WHERE s LIKE 'a_b'"
    data = optional_bdops("hive", "advise", text, "--database", "shop", "--prove", "-o", "json", timeout_s=600).json
    assert (outcome in " ".join(data["data"]["queries"][0]["notes"]), data["status"]) == (True, "ok"), data


@pytest.mark.parametrize(
    "text",
    [
        "SELECT t.id FROM {} WHERE isnull(u.user_id)",
        "SELECT t.id FROM {} AND nvl(u.user_id, 0) >= t.id - 9 WHERE u.user_id IS NULL",
        "SELECT t.id FROM {} AND (u.user_id > 0 OR t.id > 0) WHERE u.user_id IS NULL",
        "SELECT t.id FROM {} WHERE NOT (u.user_id IS NOT NULL)",
        "SELECT t.id FROM {} WHERE user_id IS NULL",
        "SELECT id FROM (SELECT t.id, u.user_id AS who FROM {}) x WHERE who IS NULL",
    ],
)
def test_each_way_to_ask_for_null_after_a_left_join_is_doubted(real: Hive, owner: Owner, text: str) -> None:
    text = text.format("(SELECT id FROM tiny WHERE id < 4) t LEFT JOIN tiny u ON t.id = u.id")
    assert not owner.measured(text).rows
    owner.run(f"SET {ANTI_JOIN}=false")
    assert sorted(owner.measured(text).rows) == [(1,), (3,)]
    assert "a match in which u.user_id is NULL" in query_notes(real, text)


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("SELECT id FROM tiny WHERE id > ALL (SELECT id FROM tiny WHERE id < 998)", "its ALL or ANY"),
        ("SELECT id FROM tiny WHERE id > ANY (SELECT id FROM tiny WHERE id > 997)", "its ALL or ANY"),
    ],
)
def test_a_subquery_that_needs_the_optimizer_is_named(real: Hive, owner: Owner, text: str, words: str) -> None:
    rows = set(owner.measured(text).rows)
    assert words not in query_notes(real, text)
    owner.run("SET hive.cbo.enable=false")
    assert set(owner.measured(text).rows) != rows
    off = Statement(name="q", text=text, database="shop", settings={"hive.cbo.enable": "false"})
    assert words in " ".join((advise.analyze(real, off) or pytest.fail("no advice")).notes)


def test_a_second_distinct_count_changes_the_first(real: Hive, owner: Owner) -> None:
    alone, beside = (f"SELECT count(DISTINCT id, user_id){more} FROM tiny" for more in ("", ", count(DISTINCT id)"))
    assert [owner.measured(text).rows[0][0] for text in (alone, beside)] == [500, 1000]
    assert ["second_count_distinct" in query_notes(real, text) for text in (alone, beside)] == [False, True]


@pytest.mark.parametrize("stored", ["ORC", "PARQUET"])
@pytest.mark.parametrize("condition", ["code > 2", "code IN (10, 11)", "id < 2.5"])
def test_a_distribute_by_lets_the_indexes_lose_rows(real: Hive, owner: Owner, stored: str, condition: str) -> None:
    table = owner.own("mistyped")
    owner.run(f"CREATE EXTERNAL TABLE {table} STORED AS {stored} AS SELECT 2 id, '010' code")
    plain = f"SELECT id FROM {table} WHERE {condition}"
    spread = f"{plain} DISTRIBUTE BY id"
    assert [len(owner.measured(text).rows) for text in (plain, spread)] == [1, 0]
    assert ["indexes can lose rows" in query_notes(real, text) for text in (plain, spread)] == [False, True]
    assert advised(real, spread).has_other_rows
    owner.run("SET hive.optimize.index.filter=false")
    assert len(owner.server.execute(spread).rows) == 1
