"""Problems from public reports on queries and tables, each reproduced on a real Hive."""

from __future__ import annotations

import shutil
from typing import Any

import pytest
import yaml

from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.tables.facts import NULL_PARTITION
from bdops.components.hive.client.server import StatementFailed
from bdops.components.hive.lab import servers, warehouse
from tests.conftest import Bdops
from tests.support.hive.lab.session import Owner, advised, owner, real
from tests.support.hive.states import DATA

__all__ = ["owner", "real"]

pytestmark = pytest.mark.thorough


@pytest.mark.parametrize(
    "case", yaml.safe_load((DATA / "public-reports.yaml").read_text()), ids=lambda case: case["name"]
)
def test_the_answer_leads_to_the_cause(case: dict[str, Any], optional_bdops: Bdops, owner: Owner) -> None:
    owner.undo.callback(shutil.rmtree, servers.warehouse(owner.lab) / "external" / "field.db", ignore_errors=True)
    owner.undo.callback(owner.run, "USE shop", "DROP DATABASE IF EXISTS field CASCADE")
    owner.run("CREATE DATABASE field", "USE field", *case.get("setup", ()))
    asked = ("advise", case["query"], "--database") if "query" in case else ("tables", "--problems", "--sample")
    done = optional_bdops("hive", *asked, "field", *case.get("options", ()), timeout_s=600)
    assert case["says"] in " ".join((done.stdout + done.stderr).split()), done.stdout + done.stderr


def test_a_header_costs_a_row_of_each_block(optional_bdops: Bdops, owner: Owner) -> None:
    # https://github.com/apache/hive/pull/2838
    table = owner.own("headed")
    owner.run(f"CREATE EXTERNAL TABLE {table} (id string) TBLPROPERTIES ('skip.header.line.count'='1')")
    (warehouse.folder(owner.lab, table) / "rows.csv").write_text("id\n" + f"{'x' * 999}\n" * 70_000)
    query, setting = f"SELECT length(id) FROM {table}", "SET hive.fetch.task.conversion=none"
    for asked in (("advise", query, "--database", "shop"), ("tables", f"shop.{table}", "--problems", "--files")):
        assert "header_skipped_in_each_block" in optional_bdops("hive", *asked).stdout
    assert (
        "header_skipped_in_each_block"
        not in optional_bdops("hive", "advise", f"{setting}; {query}", "--database", "shop").stdout
    )
    assert len(owner.server.execute(query).rows) < 70_000
    owner.run(setting)
    assert len(owner.server.execute(query).rows) == 70_000


def test_like_with_an_underscore_misses_line_breaks(optional_bdops: Bdops, owner: Owner) -> None:
    # https://github.com/apache/hive/pull/6494
    table = owner.own("remarks")
    owner.run(
        f"CREATE TABLE {table} STORED AS ORC AS SELECT 'a\\nb_c' AS s", "SET hive.query.results.cache.enabled=false"
    )
    query = f"SELECT count(*) FROM {table} WHERE s LIKE '%b_c%'"
    for text, is_noted in ((query, True), (query.replace("b_c", "b"), False)):
        assert (
            "like_misses_line_breaks" in optional_bdops("hive", "advise", text, "--database", "shop").stdout
        ) is is_noted
        assert owner.server.execute(text).rows == ((0 if is_noted else 1,),)
    owner.run("SET hive.vectorized.execution.enabled=false")
    assert owner.server.execute(query).rows == ((1,),)


def test_a_column_that_an_old_partition_lacks_is_null_there(optional_bdops: Bdops, owner: Owner) -> None:
    # https://twblogs.net/a/5cbeb9b1bd9eee3aed781f0e
    table = owner.own("widened")
    owner.run(
        f"CREATE EXTERNAL TABLE {table} (id int) PARTITIONED BY (dt string)",
        f"ALTER TABLE {table} ADD PARTITION (dt='1')",
        f"ALTER TABLE {table} ADD COLUMNS (city string)",
        f"ALTER TABLE {table} CHANGE id renamed int",
        *(f"INSERT INTO {table} PARTITION (dt='{day}') VALUES (1, 'Oslo')" for day in (1, 2)),
    )
    of_day = f"SELECT {{}} FROM {table} WHERE dt = '{{}}'".format
    both = f"{of_day('city', 2)} UNION ALL {of_day('dt', 1)}"
    for query in (of_day("city", 1), of_day("*", 1), of_day("city", 2), of_day("renamed", 1), both):
        has_null = any(None in row for row in owner.server.execute(query).rows)
        assert has_null is (query in (of_day("city", 1), of_day("*", 1)))
        output = optional_bdops("hive", "advise", query, "--database", "shop").stdout
        assert ("may be wrong: read the notes" in " ".join(output.split())) is has_null, output


@pytest.mark.parametrize(("partition", "constant", "left"), [("dt", ", '1'", 1), ("dt='1'", "", 0)])
def test_a_dynamic_overwrite_without_rows_keeps_the_old_ones(
    optional_bdops: Bdops, owner: Owner, partition: str, constant: str, left: int
) -> None:
    # https://www.cnblogs.com/jishuka/articles/5869227.html
    table = owner.own("overwritten")
    insert = f"INSERT OVERWRITE TABLE {table} PARTITION ({partition}) SELECT id{constant} FROM orders WHERE id < 0"
    owner.run(
        f"CREATE EXTERNAL TABLE {table} (id bigint) PARTITIONED BY (dt string) STORED AS ORC",
        f"INSERT INTO {table} PARTITION (dt='1') VALUES (1)",
        insert,
    )
    assert len(owner.server.execute(f"SELECT id FROM {table}").rows) == left
    output = " ".join(optional_bdops("hive", "advise", insert, "--database", "shop").stdout.split())
    assert ("dynamic_overwrite_keeps_rows" in output) is bool(left), output


def test_a_new_column_without_cascade_gets_a_warning(optional_bdops: Bdops) -> None:
    alter = "ALTER TABLE events ADD COLUMNS (city string)"
    output = [
        optional_bdops("hive", "advise", form, "--database", "shop").stdout
        for form in (alter, f"{alter} CASCADE -- why")
    ]
    assert ["add_columns_without_cascade" in " ".join(form.split()) for form in output] == [True, False], output


def test_statistics_of_a_tiny_table_promise_no_gain(optional_bdops: Bdops, owner: Owner) -> None:
    table = owner.own("few")
    owner.run("SET hive.stats.autogather=false", f"CREATE EXTERNAL TABLE {table} (id int)")
    (warehouse.folder(owner.lab, table) / "rows.csv").write_text("1\n2\n")
    output = optional_bdops("hive", "tables", f"shop.{table}", "--problems", "--files", "-v").stdout
    assert ("STATISTICS" in output, "times fewer" in output) == (True, False), output


@pytest.mark.parametrize(("gap", "place"), [(" ", "1:26"), ("\n", "2:6")])
def test_an_error_has_its_place_in_the_query(optional_bdops: Bdops, gap: str, place: str) -> None:
    done = optional_bdops("hive", "advise", f"SELECT id FROM tiny{gap}WHERE nowhere > 1", "--database", "shop")
    output = " ".join(done.stderr.split())
    assert (f"Line {place} " in output, "[at: nowhere > 1]" in output) == (True, True), output


def test_an_error_after_a_substitution_has_its_text_and_no_position(optional_bdops: Bdops) -> None:
    done = optional_bdops("hive", "advise", "SELECT own_udf(id) FROM tiny WHERE nowhere > 1 ", "--database", "shop")
    output = " ".join(done.stderr.split())
    assert ("[at: nowhere > 1]" in output, "Line" in output.partition("stand-in")[2]) == (True, False), output


def test_the_null_partition_sorts_after_all_dates(optional_bdops: Bdops, owner: Owner) -> None:
    table = owner.own("undated")
    owner.run(
        f"CREATE EXTERNAL TABLE {table} (id int) PARTITIONED BY (ds string) STORED AS ORC",
        f"INSERT INTO {table} PARTITION (ds) VALUES (1, '2026-01-01'), (2, NULL)",
    )
    wrong = ("ds >= '2026'", "ds <> '2025'", "ds NOT IN ('2025', '2024')", "NOT (ds = '2025')")
    right = ("ds < '2027'", "ds BETWEEN '2026' AND '2027'", *(f"{form} AND ds <> '{NULL_PARTITION}'" for form in wrong))
    asked = {f"SELECT ds, id FROM {table} WHERE {form}": form in wrong for form in (*wrong, *right)}
    asked |= {f"SELECT max(ds) FROM {table}": True, f"SELECT min(ds) FROM {table}": False}
    asked[f"SELECT a.ds FROM {table} a JOIN {table} b ON a.id = b.id WHERE a.ds > '2026' AND a.ds < '2027'"] = False
    for query, is_wrong in asked.items():
        has_it = any(row[0] == NULL_PARTITION for row in owner.server.execute(query).rows)
        output = " ".join(optional_bdops("hive", "advise", query, "--database", "shop").stdout.split())
        assert (has_it, "default_partition_as_string" in output) == (is_wrong, is_wrong), (query, output)


def test_a_proof_names_the_functions_that_cannot_read_their_texts(optional_bdops: Bdops, owner: Owner) -> None:
    table = owner.own("texts")
    owner.run(
        f"CREATE EXTERNAL TABLE {table} (day string, price string, doc string) STORED AS ORC",
        f"""INSERT INTO {table} VALUES ('31.01.2026', '1,50', '{{"Id": 7}}'), ('', NULL, '{{}}')""",
    )
    wrong = ("to_date(t.day)", "cast(price AS decimal(9, 2))", "get_json_object(doc, '$.id')")
    right = ("unix_timestamp(day, 'dd.MM.yyyy')", "get_json_object(doc, '$.Id')", "nvl(cast(day AS int), 0)")
    asked = ("hive", "advise", f"SELECT {', '.join((*wrong, *right))} FROM {table} t", "--database", "shop")
    assert "conversion_needs_prove" in optional_bdops(*asked).stdout
    (query,) = optional_bdops(*asked, "--prove", "-o", "json", timeout_s=600).json["data"]["queries"]
    matching = [note for note in query["notes"] if "conversion_returns_null" in note]
    assert {note.split("`")[1] for note in matching} == {form.replace("t.day", "day") for form in wrong}, query
    assert ("'99.99.9999'" in str(matching), "31.01" in str(matching), query["rows_may_be_wrong"]) == (
        True,
        False,
        True,
    )


def test_a_trial_of_a_function_doubts_only_rows_that_are_surely_used(real: Hive, owner: Owner) -> None:
    view = "trimmed_codes"
    owner.undo.callback(owner.run, f"DROP VIEW IF EXISTS shop.{view}")
    owner.run(f"CREATE VIEW {view} AS SELECT code, trim(code) AS short FROM tiny WHERE id < 0")
    for rest, most_bytes, words in (
        (f"cast(short AS int), cast(code AS int) FROM {view}", 1 << 30, None),
        ("cast(code AS int) FROM tiny WHERE code RLIKE '^[0-9]+$'", 1 << 30, None),
        ("cast(code AS int) FROM tiny WHERE country = 'de'", 1 << 30, "if the query's conditions exclude those rows"),
        ("cast(code AS int) FROM tiny", 10, "did not try `cast(code AS int)`: shop.tiny does not fit"),
    ):
        analysis = advised(real, f"SELECT {rest}", most_bytes)
        matching = [words in note if words else note for note in analysis.notes if "`cast(" in note]
        assert (matching, analysis.may_be_wrong) == ([True] if words else [], False), analysis.notes


def test_an_insert_is_called_refused_only_where_hive_refuses_it(optional_bdops: Bdops, owner: Owner) -> None:
    table = owner.own("filled")
    owner.run(f"CREATE EXTERNAL TABLE {table} (id int, tags array<int>) PARTITIONED BY (ds string) STORED AS ORC")
    for rest in (
        "PARTITION (ds='1') SELECT 1, array(1)",
        "PARTITION (ds='1') SELECT 1, array(1), '1'",
        "PARTITION (ds='1') SELECT 1, NULL",
        "PARTITION (ds='1') -- daily (UTC)\nSELECT 1, array(1)",
        "PARTITION (ds='1') SELECT 1, CAST(NULL AS array<int>)",
        "PARTITION (ds='1') (id) SELECT id FROM tiny",
        "PARTITION (ds='1') SELECT stack(1, 1, array(1)) AS (a, b)",
        "PARTITION (ds) SELECT id, array(1) FROM tiny",
        "PARTITION (ds) (id, ds) SELECT id, code FROM tiny",
        "SELECT id, array(1), code FROM tiny UNION ALL SELECT 1, array(2), '1'",
        "SELECT * FROM (SELECT id, array(1), code FROM tiny) t",
    ):
        text, is_refused = f"INSERT INTO {table} {rest}", False
        try:
            owner.run(f"EXPLAIN {text}")
        except StatementFailed:
            is_refused = True
        assert ("will refuse" in optional_bdops("hive", "advise", text, "--database", "shop").stdout) is is_refused, (
            text
        )


def test_doubted_rows_of_a_small_table_begin_the_summary(optional_bdops: Bdops) -> None:
    for sign, is_wrong in (("|", True), (",", False)):
        asked = ("hive", "advise", f"SELECT split(code, '{sign}') FROM tiny", "--database", "shop", "-o", "json")
        data = optional_bdops(*asked).json["data"]
        assert data["summary"].startswith("the rows of") is is_wrong


def test_a_load_of_the_lab_makes_a_dropped_table_again(owner: Owner) -> None:
    rows = owner.server.execute("SELECT count(*) FROM tiny").rows
    owner.run("DROP TABLE tiny")
    warehouse.load(owner.lab, 1, print)
    assert owner.server.execute("SELECT count(*) FROM tiny").rows == rows
