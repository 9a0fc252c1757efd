"""The rules on the plans, tables and logs of a real Hive 4.0.1."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor import examine, facts, growth, lookups, reading, reports, rules
from bdops.components.hive.advisor.advise import Analysis, analyze
from bdops.components.hive.advisor.sql import Statement
from tests.support.hive import recorded
from tests.support.hive.queries import BAD, GOOD, MORE_BAD, NOT_REWRITTEN
from tests.support.hive.recorded import Recorded

KEPT = recorded.load()
BY_A_RUN = ("NOT_SORTED", "NO_BLOOM_FILTER", "SKEWED_KEY")


def advised(text: str, within_bytes: int | None = None) -> Analysis:
    hive = Recorded(KEPT)
    analysis = analyze(hive, Statement(name="q", text=text, database="shop"), prove_within_bytes=within_bytes)
    assert analysis
    assert within_bytes or not hive.ran
    return analysis


@pytest.mark.parametrize(("rule", "text"), [*BAD.items(), *MORE_BAD.items()])
def test_a_bad_query_gets_its_finding_and_no_other(rule: str, text: str) -> None:
    tips = advised(text, 1 << 30 if rule in BY_A_RUN else None).suggestions
    assert [tip.problem.rule for tip in tips if tip.stands] == [rule]


@pytest.mark.parametrize("text", NOT_REWRITTEN)
def test_a_rewrite_that_could_change_the_rows_is_held_back(text: str) -> None:
    (held,) = (tip.problem for tip in advised(text).suggestions if tip.problem.rule == "HIDDEN_FILTER")
    assert (held.statements, "does not rewrite" in held.remedy) == ((), True)


@pytest.mark.parametrize("text", GOOD)
def test_a_good_query_gets_none(text: str) -> None:
    assert advised(text).suggestions == ()


@pytest.mark.parametrize(
    ("rule", "within_bytes", "text"),
    [
        ("HIDDEN_FILTER", 1 << 30, "proved on all of its data: 30.0 times less work, results equal"),
        ("NEWEST_BY_SUBQUERY", 1 << 20, "proved on 6 of 30 partitions of shop.events: 12.0 times less work"),
        ("NEARLY_BROADCAST", 1 << 30, "proved on all of its data: 2.9 times less work, results equal"),
        ("OR_OVER_PARTITIONS", 1 << 30, "proved on all of its data: 15.0 times less work, results equal"),
        ("SKEWED_KEY", 1 << 30, "1.2 times where half"),
        ("CROSS_PRODUCT", 1 << 30, "gain: none proved: the remedy may change the result"),
    ],
)
def test_a_proof_is_read_from_hives_log(rule: str, within_bytes: int, text: str) -> None:
    assert any(text in line for line, _ in reports.lines(advised(BAD[rule], within_bytes)))


def test_a_change_that_reads_more_is_reported() -> None:
    assert growth.total([advised(GOOD[0])], [advised(MORE_BAD["ALL_PARTITIONS"])]).times == pytest.approx(30, abs=1)


def test_a_script_gets_a_note_once() -> None:
    analysis = replace(advised(GOOD[0]), notes=("first", "second"))
    again = replace(analysis, statement=replace(analysis.statement, name="q2"), notes=(*analysis.notes, "another"))
    output = [line for line, _ in reports.lines(analysis, again)]
    assert [line for line in output if "  note: " in line] == [f"  note: {note}" for note in again.notes]
    assert output[-1].startswith("  as noted for q: ")


def test_counts_of_a_key_without_a_finding_are_reported() -> None:
    (count,) = (key for key in KEPT if key.startswith("SELECT max(n)") and "GROUP BY `user_id`" in key)
    milder = Recorded({**KEPT, count: {**KEPT[count], "rows": [[900, 300_000, 5000]]}})
    output = recorded.printed(milder, BAD["SKEWED_KEY"], "shop", 1 << 30)
    assert "user_id has 5000 values, and the most frequent has 900 of 300,000 rows" in output
    assert "SKEWED_KEY" not in output


def test_a_query_with_totals_gets_its_finding_without_a_rewrite() -> None:
    hive, text = Recorded(KEPT), BAD["HIDDEN_FILTER"]
    plain, totals = (
        reading.queries_of(Statement(name="q", text=form, database="shop"))[0]
        for form in (text, f"{text} GROUP BY id, code, amount WITH ROLLUP")
    )
    seen = examine.build_context(hive, plain)
    ranked_problems = [
        finding.problem for query in (plain, totals) for finding in examine.findings(hive, replace(seen, query=query))
    ]
    assert [(form.rule, bool(form.statements)) for form in ranked_problems] == [
        ("HIDDEN_FILTER", True),
        ("HIDDEN_FILTER", False),
    ]


@pytest.mark.parametrize("rule", ["HIDDEN_FILTER", "OR_OVER_PARTITIONS", "NOT_SORTED"])
@pytest.mark.parametrize("kind", ["int", "double"])
def test_old_indexes_are_advised_only_if_all_conditions_are_safe(rule: str, kind: str) -> None:
    (query,) = reading.queries_of(Statement(name="q", text=(BAD | MORE_BAD)[rule], database="shop"))
    seen = examine.build_context(Recorded(KEPT), query)
    tables = {name: replace(t, before_4=True, columns={**t.columns, "v": kind}) for name, t in seen.tables.items()}
    on = replace(seen, tables=tables, plan=replace(seen.plan, conditions=("(v < 9)",)))
    off = replace(on, uses_indexes=False)
    assert any(problem.settings for problem in (*rules.findings(off), *lookups.unused_indexes(off))) == (kind == "int")
    assert ["indexes_lose_rows" in " ".join(facts.plan_notes(problem)) for problem in (on, off)] == [
        kind == "double",
        False,
    ]


def test_a_table_of_unknown_size_does_not_count_as_empty(monkeypatch: pytest.MonkeyPatch) -> None:
    assert growth.unmeasured([], [], [advised(GOOD[0])]) == []
    monkeypatch.setattr("bdops.components.hive.advisor.tables.facts.Table.is_countable", False)
    assert growth.unmeasured([], [], [advised(GOOD[0])]) == ["q"]
