"""bdops shows Hive only SELECTs. Here the statement itself reads more than these, or writes fewer rows."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.examine import Hive, inputs, plan
from bdops.components.hive.advisor.plan import counters_in
from bdops.components.hive.advisor.script import statements
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.lab.warehouse import ROWS
from tests.support.hive.lab.session import Owner, compared, owner, real
from tests.support.hive.recorded import printed

__all__ = ["owner", "real"]

INSERTS = (
    " INSERT OVERWRITE TABLE first_day SELECT e.id WHERE e.ds = '2026-01-01'"
    " INSERT OVERWRITE TABLE second_day SELECT e.id WHERE e.ds = '2026-01-02'"
)


@pytest.fixture
def targets(owner: Owner) -> Owner:
    for name in ("first_day", "second_day"):
        owner.run(f"CREATE EXTERNAL TABLE {owner.own(name)} (id bigint) STORED AS ORC")
    owner.undo.callback(owner.run, "DROP VIEW IF EXISTS all_events")
    owner.run("CREATE VIEW all_events AS SELECT * FROM events")
    return owner


@pytest.mark.parametrize(
    ("source", "partitions"),
    [
        # https://issues.apache.org/jira/browse/HIVE-3104
        ("FROM events e LATERAL VIEW explode(array(1, 2)) x AS n", 30),
        ("FROM events e JOIN users u ON e.user_id = u.user_id", 30),
        ("FROM (SELECT * FROM events) e", 30),
        ("WITH e AS (SELECT * FROM events) FROM e", 30),
        ("FROM all_events e", 30),
        ("FROM events e", 2),
        ("FROM shop.events AS e", 2),
        ("FROM (SELECT * FROM events WHERE ds <= '2026-01-02') e", 2),
    ],
)
def test_the_partitions_are_those_of_the_whole_statement(
    real: Hive, targets: Owner, source: str, partitions: int
) -> None:
    analysis = analyze(real, Statement(name="q", text=source + INSERTS, database="shop"))
    assert analysis
    assert analysis.partitions == len(inputs(real, source + INSERTS, {})["shop.events"]) == partitions
    assert ("SHARED_FROM" in [tip.problem.rule for tip in analysis.suggestions]) is (partitions > 2)


def test_conditions_inside_the_from_save_work_and_write_the_same(targets: Owner) -> None:
    def written(source: str):
        answer = targets.measured(f"FROM {source}{INSERTS}")
        sums = "SELECT count(*), sum(id) FROM first_day UNION ALL SELECT count(*), sum(id) FROM second_day"
        return answer, sorted(targets.measured(sums).rows)

    source = "events e LATERAL VIEW explode(array(1, 2)) x AS n"
    old, old_rows = written(source)
    new, new_rows = written(f"(SELECT id, ds FROM {source} WHERE (ds = '2026-01-01') OR (ds = '2026-01-02')) e")
    proof = compared("SHARED_FROM", old, new)
    assert old_rows == new_rows
    assert (proof.old.rows or 0) >= 10 * (proof.new.rows or 0) > 0


@pytest.mark.parametrize(
    ("before", "whole", "picking", "loses"),
    [
        ("", "id", "id WHERE ds = '2026-01-01'", True),
        ("", "id WHERE 1 = 1", "id WHERE ds = '2026-01-01' AND id > 3", True),
        ("", "id GROUP BY id", "id WHERE ds = '2026-01-01'", True),
        ("", "id GROUP BY id", "id WHERE ds = '2026-01-01' GROUP BY id", False),
        ("", "id WHERE id IS NOT NULL", "id WHERE ds = '2026-01-01'", False),
        ("", "id", "id WHERE id < 5", False),
        (
            "SET hive.multigroupby.singlereducer=false;",
            "id GROUP BY id",
            "id WHERE ds = '2026-01-01' GROUP BY id",
            True,
        ),
        ("SET hive.optimize.ppd=false;", "id", "id WHERE ds = '2026-01-01'", False),
    ],
)
def test_an_insert_without_a_where_is_warned_where_it_loses_rows(
    real: Hive, targets: Owner, before: str, whole: str, picking: str, loses: bool
) -> None:
    text = f"FROM events INSERT OVERWRITE TABLE first_day SELECT {whole} INSERT INTO second_day SELECT {picking}"
    analysis = analyze(real, statements(before + text, database="shop", name="q")[0])
    assert analysis
    targets.run(*filter(None, (before.rstrip(";"), text)))
    ((rows,),) = targets.measured("SELECT count(id) FROM first_day").rows
    assert (rows < ROWS, analysis.may_be_wrong) == (loses, loses), analysis.notes


def test_statistics_answer_no_insert(real: Hive, targets: Owner) -> None:
    targets.run(f"CREATE TRANSACTIONAL TABLE {targets.own('counted')} STORED AS ORC AS SELECT id FROM orders")
    count = "SELECT count(*) FROM counted"
    assert "reads no file" in printed(real, count, "shop")
    assert "reads no file" not in printed(real, f"INSERT INTO first_day {count}", "shop")
    assert counters_in(targets.measured(f"INSERT INTO first_day {count}").log, 0).rows == ROWS
    assert "COUNT_BY_SCAN" not in printed(real, "INSERT INTO first_day SELECT count(*) FROM orders", "shop")


def test_a_large_limit_has_one_task_write_all_rows(real: Hive, targets: Owner) -> None:
    copy = "INSERT OVERWRITE TABLE first_day SELECT id FROM events"
    output = printed(real, f"{copy} LIMIT 1000000", "shop")
    assert ("ONE_REDUCER" in output, "300,000 rows" in output, "in 30 of 30 partitions" in output) == (True,) * 3, (
        output
    )
    sent = [max(flow.rows for flow in plan(real, text, {}).flows) for text in (f"{copy} LIMIT 1000000", copy)]
    assert sent == [ROWS, 1]  # The one row has the new statistics.
    output = printed(real, f"{copy} LIMIT 200000", "shop")
    assert ("ONE_REDUCER" in output, "stops at its LIMIT of 200,000" in output) == (True, True), output
    assert "ONE_REDUCER" not in printed(real, f"{copy} LIMIT 10", "shop")
    assert "ONE_REDUCER shop.events: Reducer 2 is one task" in printed(real, f"{copy} LIMIT 199990, 10", "shop")
    assert "ONE_REDUCER" not in printed(real, "SELECT id FROM events LIMIT 200000", "shop")


def test_a_merge_that_only_inserts_skips_partitions_by_its_condition(real: Hive, owner: Owner) -> None:
    owner.run(f"CREATE TRANSACTIONAL TABLE {owner.own('merged')} (id bigint) STORED AS ORC")
    text = (
        "MERGE INTO merged m USING events e ON m.id = e.id "
        "WHEN NOT MATCHED AND e.ds = '2026-01-01' THEN -- then insert\nINSERT VALUES (e.id)"
    )
    assert "in 1 of 30 partitions" in printed(real, text, "shop")
    assert len(inputs(real, text, {})["shop.events"]) == 1


def test_strict_mode_is_reported_if_it_rejects_the_combined_inserts(real: Hive, targets: Owner) -> None:
    settings = {"hive.strict.checks.no.partition.filter": "true"}
    text = f"FROM (SELECT * FROM events) e{INSERTS}"
    analysis = analyze(real, Statement(name="q", text=text, database="shop", settings=settings))
    assert analysis
    assert ("without a partition filter" in analysis.notes[0], analysis.is_sized) == (True, False), analysis.notes


def test_rand_above_a_subquery_is_named_and_its_remedy_skips_partitions(real: Hive) -> None:
    # https://issues.apache.org/jira/browse/HIVE-1986
    drawn = "SELECT id FROM (SELECT *, rand() r FROM {} e) s WHERE ds = '2026-01-01' AND r > 0.5"
    assert "its WHERE depends on rand()" in printed(real, drawn.format("events"), "shop")
    mended = drawn.format("(SELECT * FROM events WHERE ds = '2026-01-01')")
    assert "in 1 of 30 partitions" in printed(real, mended, "shop")


def test_rand_is_not_blamed_for_what_a_window_does(real: Hive) -> None:
    ranked = "SELECT *, row_number() OVER (PARTITION BY user_id ORDER BY rand()) n FROM events"
    output = printed(real, f"SELECT id FROM ({ranked}) e WHERE ds = '2026-01-01' AND n = 1", "shop")
    assert ("depends on rand()" in output, "can change the result" in output) == (False, True), output


def test_rand_above_a_join_is_named_without_the_optimizer(real: Hive) -> None:
    text = "SELECT e.id FROM events e JOIN users u ON e.user_id = u.user_id WHERE e.ds = '2026-01-01' AND rand() > 0.5"
    analysis = analyze(real, Statement(name="q", text=text, database="shop", settings={"hive.cbo.enable": "false"}))
    assert analysis
    assert any("depends on rand()" in tip.problem.what for tip in analysis.suggestions), analysis
