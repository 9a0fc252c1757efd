"""The advice and the problems of tables on the lab's warehouse. `-s` prints the counters behind docs/hive-advice.md."""

from __future__ import annotations

import os
import shutil
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from threading import Event
from typing import Any

import pytest

from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.client.server import StatementFailed
from bdops.components.hive.lab import servers, warehouse
from tests.conftest import Bdops
from tests.support.hive import recorded
from tests.support.hive.lab.session import (
    STATEMENT_S,
    UNCACHED,
    Owner,
    advised,
    compared,
    owner,
    problem_of,
    problems,
    real,
)
from tests.support.hive.queries import BAD, GOOD, MORE_BAD, NOT_REWRITTEN, nested
from tests.support.hive.recorded import Recorded

__all__ = ["owner", "real"]

BY_DAY = "((e.ds = '2026-01-01' AND e.code <= c.name) OR (e.ds = '2026-01-02' AND e.code > c.name))"
Eventually = Callable[..., Any]


@pytest.fixture(scope="module")
def hive(real: Hive) -> Iterator[Recorded]:
    yield (recording := Recorded({}, real))
    if os.environ.get("BDOPS_RECORD"):
        recorded.save(recording.kept)


@pytest.mark.parametrize(("rule", "text"), [*BAD.items(), *MORE_BAD.items()])
def test_a_bad_query_is_found_and_its_new_form_is_proved(hive: Recorded, rule: str, text: str) -> None:
    tips = advised(hive, text, 1 << 20 if rule == "NEWEST_BY_SUBQUERY" else 1 << 30).suggestions
    (tip,) = (tip for tip in tips if tip.problem.rule == rule)
    print(rule, tip.proof)
    has_new_form = rule in ("NEWEST_BY_SUBQUERY", "OR_OVER_PARTITIONS", "HIDDEN_FILTER", "NEARLY_BROADCAST")
    assert (tip.proof and tip.proof.verdict) == ("proved" if has_new_form else None)


@pytest.mark.parametrize(
    ("condition", "within_bytes", "rows"),
    [
        ("e.ds = '2026-01-30' OR id IN (280000, 299999)", 1 << 20, 10_001),
        ("e.ds IN ('2026-01-01', '2026-01-03') OR id BETWEEN 9998 AND 10001", 1 << 30, 20_002),
        ("id = 77 OR ds BETWEEN '2026-01-02' AND '2026-01-03'", 1 << 30, 20_001),
    ],
)
def test_an_or_keeps_the_rows_of_both_sides(real: Hive, condition: str, within_bytes: int, rows: int) -> None:
    (tip,) = advised(real, f"SELECT e.id, code FROM shop.events e WHERE {condition}", within_bytes).suggestions
    assert tip.proof
    assert (tip.proof.verdict, tip.proof.result_rows) == ("proved", rows)


@pytest.mark.parametrize("text", NOT_REWRITTEN)
def test_a_rewrite_that_could_change_the_rows_is_held_back(hive: Recorded, text: str) -> None:
    (held,) = (tip.problem for tip in advised(hive, text, None).suggestions if tip.problem.rule == "HIDDEN_FILTER")
    assert (held.statements, "does not rewrite" in held.remedy) == ((), True)


@pytest.mark.parametrize(
    "join", ["events e JOIN countries c", "events e LEFT JOIN countries c", "countries c LEFT JOIN events e"]
)
def test_an_or_over_a_join_is_rewritten(real: Hive, join: str) -> None:
    text = f"SELECT e.id, c.name FROM {join} ON e.country = c.country WHERE {BY_DAY}"
    (tip,) = (tip for tip in advised(real, text).suggestions if tip.problem.rule == "OR_OVER_JOIN")
    print("OR_OVER_JOIN", tip.proof)
    assert tip.proof
    assert (tip.proof.verdict, tip.proof.result_rows > 0) == ("proved", True)


def test_an_or_in_brackets_of_its_own_is_rewritten_too(real: Hive) -> None:
    where = f"{BY_DAY} OR (e.ds = '2026-01-03' AND e.code <> c.name)"
    tips = advised(
        real, f"SELECT e.id FROM events e JOIN countries c ON e.country = c.country WHERE {where}"
    ).suggestions
    assert [tip.proof and tip.proof.verdict for tip in tips if tip.problem.rule == "OR_OVER_JOIN"] == ["proved"]


@pytest.mark.parametrize(
    "rest",
    [
        f"LATERAL VIEW explode(array('a', 'b')) c AS name WHERE {BY_DAY}",
        f"JOIN countries c ON e.country = c.country WHERE rand(1) < 0.5 AND {BY_DAY}",
        f"JOIN countries c ON e.country = c.country JOIN events every ON every.id = e.id WHERE {BY_DAY}",
        "JOIN countries c WHERE e.ds BETWEEN '2026' AND '2027' AND e.code < c.name OR e.ds = '2026-01-02'",
    ],
    ids=["Hive drops the OR", "a seed", "rewrite_reads_shared_files", "all are named"],
)
def test_an_or_over_a_join_stays_where_rows_would_change_or_nothing_is_saved(real: Hive, rest: str) -> None:
    tips = advised(real, f"SELECT count(*) FROM events e {rest}", None).suggestions
    assert [tip.problem.statements for tip in tips if tip.problem.rule in ("ALL_PARTITIONS", "OR_OVER_JOIN")] == [()]


@pytest.mark.parametrize("text", GOOD)
def test_a_good_query_gets_no_advice(hive: Recorded, text: str) -> None:
    assert advised(hive, text).suggestions == ()


@pytest.mark.parametrize("rule", ["SMALL_FILES", "TEXT_FORMAT", "COUNT_BY_SCAN", "NOT_SORTED", "NO_BLOOM_FILTER"])
def test_the_copy_that_is_advised_saves_work_and_gives_the_same(real: Hive, owner: Owner, rule: str) -> None:
    problem = problem_of(real, rule, BAD[rule])
    table = problem.table.partition(".")[2]
    copy, old = owner.own(f"{table}_new"), owner.measured(BAD[rule])
    owner.run(*problem.statements)
    proof = compared(rule, old, owner.measured(BAD[rule].replace(f"FROM {table}", f"FROM {copy}")))
    if rule == "COUNT_BY_SCAN":
        assert (proof.equal, bool(proof.old.tasks), proof.new.tasks) == (True, True, None), "statistics answer it"
    elif rule == "SMALL_FILES":
        # Its bytes fall only because the lab's files are all alike: test_versions.py has the gain.
        assert (proof.equal, proof.old.files, proof.new.files) == (True, warehouse.SMALL_FILES, 1)
    else:
        assert proof.verdict == "proved"


@pytest.mark.parametrize(("rule", "table"), [("NO_STATISTICS", "visits"), ("STALE_STATISTICS", "stock")])
def test_statistics_halve_what_a_join_sends(real: Hive, owner: Owner, rule: str, table: str) -> None:
    text = BAD[rule].replace(table, owner.twin(table))
    old = owner.measured(text)
    owner.run(*problem_of(real, rule, text).statements)
    assert compared(rule, old, owner.measured(text)).verdict == "proved"
    assert advised(real, text, None).suggestions == ()


def test_no_broadcast_is_advised_by_a_guess(real: Hive, owner: Owner) -> None:
    # https://issues.apache.org/jira/browse/HIVE-28583
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('uncounted')} LIKE users STORED AS ORC")
    for file in warehouse.folder(owner.lab, "users").glob("0*"):
        shutil.copy(file, warehouse.folder(owner.lab, "uncounted"))
    text = "SELECT o.id, o.code, u.name FROM orders o JOIN {} u ON o.user_id = u.user_id"

    def rules(table: str, settings: dict[str, str]) -> set[str]:
        analysis = analyze(real, Statement(name="q", text=text.format(table), database="shop", settings=settings))
        assert analysis
        return {tip.problem.rule for tip in analysis.suggestions}

    off = {"hive.auto.convert.join": "false", "hive.auto.convert.join.noconditionaltask.size": "100000000"}
    assert ["SWITCHED_OFF" in rules(table, off) for table in ("users", "uncounted")] == [True, False]
    for limit in (1, 2, 4, 8):
        low = {"hive.auto.convert.join.noconditionaltask.size": f"{limit}000000"}
        assert "NEARLY_BROADCAST" not in rules("uncounted", low)


def test_a_query_that_could_end_the_server_is_not_sent(optional_bdops: Bdops) -> None:
    done = optional_bdops("hive", "advise", nested(11), "--database", "shop")
    assert (done.returncode != 0, "does not request its plan" in done.stderr) == (True, True), done


def test_views_that_could_end_the_server_are_not_sent(owner: Owner, optional_bdops: Bdops) -> None:
    """They are made from the outside in: Hive compiles each CREATE and ALTER, and those stay small that way."""
    for n in range(11):
        owner.run(f"CREATE VIEW grows{n} AS SELECT country AS x FROM orders")
        owner.undo.callback(owner.run, f"DROP VIEW grows{n}")
    for n in range(10, 0, -1):
        owner.run(f"ALTER VIEW grows{n} AS SELECT concat(x, x, x, x) AS x FROM grows{n - 1}")
    done = optional_bdops("hive", "advise", "SELECT x FROM shop.grows10 WHERE x = 'a'")
    assert (done.returncode != 0, "1,048,576 terms" in done.stderr) == (True, True), done
    assert optional_bdops("hive", "advise", "SELECT x FROM shop.grows2 WHERE x = 'a'").returncode == 0


def test_a_compaction_halves_the_bytes_read(
    real: Hive, owner: Owner, optional_bdops: Bdops, eventually: Callable[..., Any]
) -> None:
    text = BAD["NOT_COMPACTED"].replace("accounts", owner.twin("accounts"))
    old = owner.measured(text)
    (command,) = problem_of(real, "NOT_COMPACTED", text).commands
    done = optional_bdops(*command.split()[1:], "--yes", "--timeout", "30s", timeout_s=STATEMENT_S)
    assert done.returncode == 0, done.stderr
    # A query fails if the cleaner deletes a delta while it lists the folder.
    eventually(lambda: not any(servers.warehouse(owner.lab).glob("managed/shop.db/accounts_twin/*delta_*")), 300)
    assert compared("NOT_COMPACTED", old, owner.measured(text)).verdict == "proved"


def test_fewer_partitions_are_fewer_files_and_bytes(real: Hive, owner: Owner) -> None:
    """`crowd.t1` gets files for this test: each partition that the query reads has ten rows of its own."""
    text, folder = BAD["MANY_PARTITIONS"], servers.warehouse(owner.lab) / "external" / "crowd.db" / "t1"
    problem = problem_of(real, "MANY_PARTITIONS", text)
    files = owner.files_of_ten_rows(1068)
    for item in (folder, folder.with_name("t1_new")):
        owner.undo.callback(shutil.rmtree, item, ignore_errors=True)
    owner.undo.callback(owner.run, "DROP TABLE IF EXISTS crowd.t1_new")
    for name in real.table("crowd.t1", ()).partitions:
        (folder / name).mkdir(parents=True, exist_ok=True)
        if name >= "ds=2023-03-01":
            files.pop().rename(folder / name / "000000_0")
    old = owner.measured(text)
    owner.run(*problem.statements)
    proof = compared("MANY_PARTITIONS", old, owner.measured(text.replace("t1", "t1_new")))
    assert (proof.equal, proof.old.files, proof.new.files, proof.new.rows) == (True, 1068, 1, proof.old.rows)
    assert proof.verdict == "proved"


def test_separating_nulls_from_the_join_does_not_halve_the_work_if_half_are_null(real: Hive, owner: Owner) -> None:
    text = BAD["SKEWED_KEY"]
    followed = (
        "SELECT max(x), max(y) FROM (SELECT a.code x, b.code y FROM orders a LEFT JOIN orders b ON a.user_id = b.id"
        " WHERE a.user_id IS NOT NULL UNION ALL SELECT code x, NULL y FROM orders WHERE user_id IS NULL) joined"
    )
    assert compared("SKEWED_KEY", owner.measured(text), owner.measured(followed)).verdict == "no gain"
    assert "1.2 times where half" in problem_of(real, "SKEWED_KEY", text).gain


@pytest.mark.parametrize(
    ("rule", "followed"),
    [
        ("ALL_PARTITIONS", MORE_BAD["ALL_PARTITIONS"].replace("GROUP", "WHERE ds = '2026-01-07' GROUP")),
        ("CROSS_PRODUCT", BAD["CROSS_PRODUCT"] + " WHERE u.user_id = t.id"),
        ("SORT_OF_ALL", MORE_BAD["SORT_OF_ALL"] + " LIMIT 100"),
    ],
)
def test_advice_that_changes_the_result_is_not_a_proved_gain(
    real: Hive, owner: Owner, rule: str, followed: str
) -> None:
    text = (MORE_BAD | BAD)[rule]
    assert compared(rule, owner.measured(text), owner.measured(followed)).verdict == "results differ"
    problem = problem_of(real, rule, text)
    assert (problem.statements, problem.gain) == ((), "none proved: the remedy may change the result")


def test_a_limit_instead_of_a_window_halves_the_shuffle(real: Hive, owner: Owner) -> None:
    numbered = "SELECT id, amount, row_number() OVER (ORDER BY amount DESC, id) n FROM orders"
    text = f"SELECT id, amount FROM ({numbered}) r WHERE n <= 10"
    followed = "SELECT id, amount FROM orders ORDER BY amount DESC, id LIMIT 10"
    assert compared("WINDOW_OF_ALL", owner.measured(text), owner.measured(followed)).verdict == "proved"
    assert problem_of(real, "WINDOW_OF_ALL", text).gain.startswith("in the lab")


def test_a_cast_in_a_join_saves_nothing_and_is_only_a_note(real: Hive, owner: Owner) -> None:
    made = "SELECT if(id % 2 = 0, cast(id AS string), code) ref, code FROM orders"
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('refs')} STORED AS ORC AS {made}")
    text = "SELECT count(b.id), max(a.code), max(b.code) FROM refs a LEFT JOIN orders b ON a.ref = b.id"
    followed = text.replace("= b.id", "= cast(b.id AS string)")
    assert compared("a cast", owner.measured(text), owner.measured(followed)).verdict == "no gain"
    assert any("join_as_doubles" in note for note in advised(real, text, None).notes)


def test_keys_are_counted_despite_a_function_that_may_not_run(optional_bdops: Bdops) -> None:
    text = BAD["SKEWED_KEY"].replace("a.code", "reflect('java.lang.System', 'getProperty', a.code)")
    done = optional_bdops("hive", "advise", text, "--database", "shop", "--prove", timeout_s=400)
    assert "SKEWED_KEY" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize(("key", "is_reported"), [("abs(a.id)", True), ("a.id", False)])
def test_an_uncounted_key_is_reported(real: Hive, key: str, is_reported: bool) -> None:
    text = f"SELECT max(a.code), max(a.country), max(b.code) FROM orders a LEFT JOIN events b ON {key} = b.id"
    notes = advised(real, text).notes
    assert any("join_key_not_counted" in note for note in notes) == is_reported, notes
    assert any("counted in shop.orders" in note for note in notes) != is_reported, notes


def test_prove_prints_the_counters_of_both_forms(optional_bdops: Bdops) -> None:
    done = optional_bdops("hive", "advise", BAD["OR_OVER_PARTITIONS"], "--database", "shop", "--prove", timeout_s=400)
    print(done.stdout)
    assert done.returncode == 0, done.stderr
    for text in ("UNION ALL", "proved on all", "results equal", "rows: 300,000 ->", "tasks:", "time:"):
        assert text in done.stdout


def test_a_file_of_queries_gives_json_and_an_exit_code(optional_bdops: Bdops, tmp_path: Path) -> None:
    lines = ("USE shop", GOOD[0], BAD["HIDDEN_FILTER"], MORE_BAD["SORT_OF_ALL"])
    (file := tmp_path / "nightly.sql").write_text(";\n".join(lines))
    done = optional_bdops("hive", "advise", "--file", str(file), "-o", "json", "--detailed-exitcode")
    rows = [(row["query"], row["rule"], row["proof"]) for row in done.json["data"]["findings"]]
    assert rows == [("nightly.sql:3", "HIDDEN_FILTER", None), ("nightly.sql:4", "SORT_OF_ALL", None)]
    assert (done.returncode, len(done.json["data"]["queries"])) == (6, 3)


def test_a_query_that_runs_gets_its_advice(optional_bdops: Bdops, owner: Owner, eventually: Eventually) -> None:
    text = "SELECT reflect('java.lang.Thread', 'sleep', 120000L + amount) FROM shop.orders WHERE id + 1 = 7"
    seen = Event()

    def until_seen() -> None:
        if seen.is_set():
            raise StatementFailed("enough")

    def slow() -> None:
        with suppress(StatementFailed):
            owner.server.execute(text, conf=UNCACHED, waiting=until_seen)

    def rules() -> list[str]:
        done = optional_bdops("hive", "advise", "--running", "-o", "json", "--timeout", "30s")
        return [row["rule"] for row in done.json["data"]["findings"]]

    with ThreadPoolExecutor(1) as beside:
        beside.submit(slow)
        try:
            assert eventually(rules, 120) == ["HIDDEN_FILTER"]
        finally:
            seen.set()


def test_the_files_of_a_partition_are_counted_from_another_database(real: Hive) -> None:
    real.run("USE default", {})
    assert real.table("shop.events", ("ds=2026-01-07",)).parts[-1].on_disk


def test_500_tables_with_50000_partitions_take_less_than_a_minute(optional_bdops: Bdops) -> None:
    began = time.monotonic()
    assert problems(optional_bdops, "crowd") == {
        ("crowd.t1", "MANY_PARTITIONS"),
        ("crowd.t2", "SKEWED_PARTITION"),
        ("crowd.t3", "SMALL_FILES"),
        ("crowd.t4", "NO_STATISTICS"),
    }
    assert time.monotonic() - began < 60


def fix(bdops: Bdops, table: str) -> str:
    done = bdops("hive", "tables", table, "--problems", "--fix", "--yes", "--within", "15m", timeout_s=STATEMENT_S)
    assert done.returncode == 0, done.stderr
    return " ".join(done.stderr.split())


def test_fix_analyzes_a_table_only_on_request(optional_bdops: Bdops, owner: Owner) -> None:
    table = f"shop.{owner.twin('visits')}"
    assert optional_bdops("hive", "tables", table, "--fix").returncode == 2
    assert problems(optional_bdops, table) == {(table, "NO_STATISTICS")}
    fix(optional_bdops, table)
    assert problems(optional_bdops, table) == set()


@pytest.mark.parametrize("kind", ["default", "insert_only"])
def test_fix_merges_the_small_files_of_a_transactional_table(optional_bdops: Bdops, owner: Owner, kind: str) -> None:
    table = f"shop.{owner.own(f'loads_{kind}')}"
    (file,) = warehouse.folder(owner.lab, "tiny").glob("0*")
    properties = f"'transactional'='true', 'transactional_properties'='{kind}', 'no_auto_compaction'='true'"
    owner.run(
        f"CREATE TABLE {table} ({warehouse.COLUMNS}) PARTITIONED BY (ds int) STORED AS ORC"
        f" TBLPROPERTIES ({properties})",
        *[f"LOAD DATA LOCAL INPATH '{file}' INTO TABLE {table} PARTITION (ds=1)"] * 12,
    )
    old = owner.measured(text := f"SELECT sum(amount), count(code) FROM {table}")
    fix(optional_bdops, table)
    proof = compared(kind, old, owner.measured(text))
    assert (proof.equal, proof.old.files, proof.new.files) == (True, 12, 1)
    assert (table, "NOT_COMPACTED") not in problems(optional_bdops, table)


def test_fix_leaves_the_files_of_an_external_table_as_hive_does(optional_bdops: Bdops, owner: Owner) -> None:
    twin = owner.twin("clicks")
    assert f"--fix does not merge the small files of shop.{twin}" in fix(optional_bdops, f"shop.{twin}")
    with pytest.raises(StatementFailed, match="managed tables"):
        owner.run(f"ALTER TABLE {twin} CONCATENATE")
    assert len(list(warehouse.folder(owner.lab, twin).iterdir())) == warehouse.SMALL_FILES
