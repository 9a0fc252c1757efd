from __future__ import annotations

import io
from datetime import UTC, datetime

from bdops.checks.model import CheckResult, Finding, Severity
from bdops.checks.survey import summarize_results
from bdops.render.checks import show_survey

NOW = datetime(2026, 3, 1, tzinfo=UTC)


def unknown(code: str, summary: str, *objects: Finding) -> CheckResult:
    hint = "Look at the network."
    return CheckResult(
        code=code, severity=Severity.UNKNOWN, subject="prod/kafka", summary=summary, hint=hint, objects=objects
    )


def unasked(code: str) -> CheckResult:
    return unknown(code, "not known: topics: cannot connect to node1:9092")


def shown(*results: CheckResult, verbose: int = 0) -> str:
    out = io.StringIO()
    show_survey(summarize_results(results, {}, NOW), "table", command="check", verbose=verbose, stream=out)
    return out.getvalue()


def test_a_cluster_that_cannot_be_reached_is_one_block_and_not_a_line_for_each_check() -> None:
    results = [unasked(f"KAFKA_{n}") for n in range(20)]
    text = shown(*results)
    assert "20 checks could not be asked" in text
    assert text.count("cannot connect to node1:9092") == text.count("Look at the network.") == 1
    assert len(text.splitlines()) <= 8
    assert shown(*results, verbose=1).count("cannot connect") == 20


def test_what_was_asked_and_is_not_known_keeps_a_line_of_its_own() -> None:
    found = unknown("KAFKA_X", "1 of 3", Finding("a", Severity.UNKNOWN, "?"))
    text = shown(found, *[unasked(f"KAFKA_{n}") for n in range(3)])
    assert "3 checks could not be asked" in text
    assert "KAFKA_X" in text


def test_where_nothing_was_checked_the_words_are_those_of_the_exit_code() -> None:
    assert shown() == "UNKNOWN: nothing was checked\n"
