"""Names with escape codes in them reach no terminal, whatever the output. Whoever may commit offsets names a group."""

from __future__ import annotations

import io
import json
from collections.abc import Callable
from datetime import UTC, datetime
from typing import TextIO

import pytest

from bdops.checks.advice import Hint
from bdops.checks.model import CheckResult, Finding, Severity
from bdops.core.plan import Plan
from bdops.core.report import Column, Report, Table
from bdops.core.sanitize import sanitize
from bdops.diagnosis.answer import Answer
from bdops.diagnosis.changes import Change
from bdops.diagnosis.survey import Survey
from bdops.errors import OperationFailed
from bdops.render.checks import show_survey
from bdops.render.errors import show_error
from bdops.render.jobs import JobProgress
from bdops.render.report import show_report
from bdops.render.watch import View, write_lines
from bdops.render.why import write_why

NOW = datetime(2026, 3, 1, tzinfo=UTC)
EVIL = "etl\x1b[2J\x1b]0;owned\x07\rOK\x9b1A\u202e\n  OK       everything"
OBEYED = ("\x1b", "\x07", "\r", "\x9b", "\u202e", "\n  OK")


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


def survey(stream: TextIO, output: str, verbose: int = 0) -> None:
    finding = Finding(EVIL, Severity.CRITICAL, f"lag of {EVIL}", (EVIL,))
    result = CheckResult(
        code="KAFKA_GROUP_STOPPED", severity=Severity.CRITICAL, subject="prod/kafka", summary=EVIL, objects=(finding,)
    )
    show_survey(Survey((result,), NOW), output, command="check", verbose=verbose, stream=stream)


def table(stream: TextIO, output: str) -> None:
    rows = [{"group": EVIL, "topics": [EVIL]}]
    groups = Table(name="groups", columns=(Column("group"), Column("topics")), rows=rows)
    report = Report(summary=EVIL, facts={"group": EVIL}, tables=(groups,))
    show_report(report, output, command="kafka groups", verbose=0, stream=stream)


def job(stream: TextIO) -> None:
    plan = Plan(command="x", cluster="prod", waves=(), made_at="", by="me")
    JobProgress(plan, (), stream).event({"event": "paused", "why": EVIL.replace("\n", " ")})


def change(stream: TextIO) -> None:
    base = Change(subject="prod/kafka", code="X", before=Severity.OK, after=Severity.CRITICAL, since=NOW, summary=EVIL)
    write_lines(View(survey=None, age_s=0, is_checking=False, jobs=()), [base], NOW, stream)


def explained(stream: TextIO, verbose: int = 1) -> None:
    finding = Finding(EVIL, Severity.CRITICAL, EVIL, (EVIL,))
    result = CheckResult(code="X", severity=Severity.CRITICAL, subject="prod/kafka", summary=EVIL, objects=(finding,))
    checked = Survey((result.with_advice([Hint("x", EVIL, ("bdops", "logs", EVIL))]),), NOW)
    answer = Answer(
        taken_at=NOW,
        asked=frozenset(),
        incidents=checked.incidents,
        explanations=checked.graph.explain(checked.graph.problems),
        logged=(),
        read=(),
        unread={},
        unavailable=(),
        notes=(EVIL,),
        notices=(),
        details=(),
    )
    write_why(answer, verbose=verbose, stream=stream)


WAYS: dict[str, Callable[[TextIO], None]] = {
    "checks": lambda s: survey(s, "table"),
    "checks -v": lambda s: survey(s, "table", verbose=1),
    "nagios": lambda s: survey(s, "nagios"),
    "checks as json": lambda s: survey(s, "json"),
    "table": lambda s: table(s, "table"),
    "names": lambda s: table(s, "name"),
    "table as json": lambda s: table(s, "json"),
    "table as yaml": lambda s: table(s, "yaml"),
    "job": job,
    "watch": change,
    "why": lambda s: explained(s, verbose=0),
    "why -v": explained,
}


@pytest.mark.parametrize("terminal", [Terminal, io.StringIO])
@pytest.mark.parametrize("way", WAYS)
def test_no_code_of_a_name_is_left(way: str, terminal: type[io.StringIO], monkeypatch) -> None:
    monkeypatch.setenv("NO_COLOR", "1")
    out = terminal()
    WAYS[way](out)
    text = out.getvalue().replace("\r\x1b[K", "").replace("\x1b[1m", "").replace("\x1b[0m", "")
    assert "etl" in text
    assert [code for code in OBEYED if code in text] == []


def test_json_has_the_name_as_it_is() -> None:
    out = io.StringIO()
    table(out, "json")
    assert json.loads(out.getvalue())["data"]["groups"][0]["group"] == EVIL


def test_an_error_has_no_control_codes(capsys) -> None:
    show_error(OperationFailed(f"group {EVIL}"), "table", "kafka groups")
    assert "\x1b" not in capsys.readouterr().err


def test_what_people_write_stays_as_it_is() -> None:
    for text in ("größer", "日本語", "12\u00a0MB", "a b", "\N{SNOWMAN}"):
        assert sanitize(text) == text
    assert sanitize("a\nb") == "a\\nb"
    assert sanitize("a\nb\x1b", lines=True) == "a\nb\\x1b"
