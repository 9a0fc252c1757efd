"""One FE that holds more than the others, loads that stay open, and steps that are given only where they fit."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.doris import state as doris
from bdops.components.hive.advisor import reading, reports
from bdops.components.hive.advisor.advise import Analysis, Suggestion
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.plan import plan_of
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.problems import Problem
from bdops.components.hive.advisor.writing import kept_by_overwrite
from bdops.components.hive.checks.statements import IF_NO_JOB
from bdops.components.hive.log_lines import LOG_RULES
from bdops.render.logs import NO_START, log_report
from tests.field.test_hive_doris_before_an_alarm import WELL, looks, running

GIB = 1 << 30


def with_heaps(*heaps: tuple[int, int]) -> doris.DorisState:
    """The used and the allowed GiB of each FE."""
    figures = zip(WELL.figures or (), heaps, strict=False)
    return replace(WELL, figures=tuple(replace(f, old_heap=n * GIB, old_heap_max=of * GIB) for f, (n, of) in figures))


@pytest.mark.parametrize(
    ("heaps", "is_named"),
    [
        # https://github.com/apache/doris/issues/67199
        (((1, 32), (25, 32), (1, 32)), True),
        (((1, 32), (12, 32), (1, 32)), False),
        (((21, 32), (10, 32), (10, 32)), False),
        (((5, 64), (5, 8), (5, 64)), False),
        (((21, 32),), False),
    ],
)
def test_an_fe_that_holds_far_more_than_the_others(heaps: tuple[tuple[int, int], ...], is_named: bool) -> None:
    assert ("no other FE over" in looks(with_heaps(*heaps))) is is_named


@pytest.mark.parametrize("status", ["PREPARE", "PRECOMMITTED"])
def test_an_open_load_may_be_a_broker_load_that_stands(status: str) -> None:
    # https://github.com/apache/doris/issues/4657
    began_at = WELL.taken_at - timedelta(minutes=30)
    load = doris.OpenLoad(transaction=7, label="label3", status=status, began_at=began_at)
    said = looks(replace(WELL, loads=(doris.Loads(database="shop", done=0, oldest_open=load),)))
    assert ("label3" in said, "`SHOW PARTITIONS`" in said) == (True, status == "PREPARE")


@pytest.mark.parametrize("elapsed_s", [200, 900])
def test_slow_statements_on_metadata_get_their_step_once(elapsed_s: int) -> None:
    said = looks(running(3, elapsed_s=elapsed_s))
    assert (said.count(IF_NO_JOB), said.count("DROP TABLE shop.t")) == (1, 1)


@pytest.mark.parametrize(
    ("line", "is_of_a_start"),
    [
        ("the service failed to start with exit code 1", True),
        ("it couldn't be launched: that failed", True),
        ("odd: failed, as the start offset is behind the end", False),
        ("./start_be.sh: line 340: error: something failed", True),
        ("odd: failed to read rows starting at offset 5", False),
        ("odd: failed in getStartTime", False),
    ],
)
def test_only_a_failed_start_leads_to_the_start_script(line: str, is_of_a_start: bool) -> None:
    assert (NO_START in str(log_report([line], LOG_RULES).facts["_advice"])) is is_of_a_start


@pytest.mark.parametrize(
    ("clause", "static"),
    [
        ("", set()),
        ("PARTITION (`Dt` = '1', hour)", {"dt"}),
        ("PARTITION (tag='a,b')", {"tag"}),
        ("PARTITION (tag='hour=1', hour)", {"tag"}),
        ('PARTITION (tag="f(x)", hour=1)', {"tag", "hour"}),
        ("PARTITION (dt='1', -- was: hour=1\n hour)", {"dt"}),
    ],
)
def test_a_value_of_a_partition_is_not_taken_for_a_key(clause: str, static: set[str]) -> None:
    (query,) = reading.queries_of(Statement(name="q", text=f"INSERT INTO t {clause} SELECT * FROM s", database="d"))
    assert reading.static_keys(query) == static


@pytest.mark.parametrize(("select", "is_noted"), [("SELECT id, '1' FROM s", True), ("SELECT id, '1' FROM s ((", False)])
def test_a_select_that_was_not_parsed_has_no_constants(select: str, is_noted: bool) -> None:
    text = f"INSERT OVERWRITE TABLE t PARTITION (dt) {select}"
    (query,) = reading.queries_of(Statement(name="q", text=text, database="d"))
    target = Table(database="d", name="t", format="orc", keys={"dt": "string"})
    seen = QueryContext(query=query, plan=plan_of({}), tables={}, target=target)
    assert bool(list(kept_by_overwrite(seen))) is is_noted


@pytest.mark.parametrize("settings", [1, 2])
def test_several_settings_need_a_session_of_their_own(settings: int) -> None:
    statements = (*(f"SET key{n}=1" for n in range(settings)), "INSERT INTO t SELECT * FROM s")
    tip = Suggestion(
        Problem(rule="TEXT_FORMAT", table="d.s", what="text", remedy="Copy.", cost_bytes=1, statements=statements)
    )
    advice = Analysis(statement=Statement(name="q", text="SELECT * FROM s", database="d"), tips=(tip,))
    assert any("a session of their own" in line for line, _ in reports.lines(advice)) is (settings > 1)
