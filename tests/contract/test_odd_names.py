"""Every sample state, with objects named like `a$(touch X); <b>`: no name becomes code in a shell or a browser."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult
from bdops.core.redaction import redact, redact_data
from bdops.core.shell import command
from bdops.registry import COMPONENTS, component
from bdops.render.values import plain
from tests.support.canaries import ODD_NAME, suggested_commands, texts_of, unsafe_commands
from tests.support.cli import bdops
from tests.support.sample_states import states


def results_of(name: str, state: Any) -> list[CheckResult]:
    return list(run_checks(component(name).checks, state, component=name))


@pytest.mark.parametrize("name", COMPONENTS)
def test_no_suggested_command_runs_a_name_and_no_page_has_its_markup(name: str, home: Path, tmp_path: Path) -> None:
    checked = [(data, list(texts_of(plain(results_of(name, state))))) for data, state in states(name, odd=True)]
    commands = suggested_commands(text for _, texts in checked for text in texts)
    assert unsafe_commands(commands, tmp_path) == []
    assert commands or name not in ("kafka", "es", "yarn")

    data, _ = max(checked, key=lambda pair: sum(ODD_NAME in text for text in pair[1]))
    (tmp_path / "state.json").write_text(json.dumps(data))
    for verb in ("check", "status"):
        page = tmp_path / f"{verb}.html"
        bdops(name, verb, "-v", "--state", str(tmp_path / "state.json"), "--html", str(page), home=home)
        assert "; <b>" not in page.read_text()


@pytest.mark.parametrize("name", COMPONENTS)
def test_redaction_changes_no_check_result(name: str) -> None:
    sample_states = [state for _, state in states(name, odd=False)]
    assert sample_states
    for state in sample_states:
        results = results_of(name, state)
        assert redact_data(results) == results
        if (redacted := redact_data(state)) != state:
            assert results_of(name, redacted) == results


@pytest.mark.parametrize("form", ["Run `{}` first.", "see what it reads: {}", "Delete it with {}. Then check again."])
def test_the_search_distinguishes_quoted_from_unquoted_names(form: str, tmp_path: Path) -> None:
    for quotes in ("", '"', "'"):
        unquoted = suggested_commands([form.format(f"bdops kafka members {quotes}{ODD_NAME}{quotes}")])
        assert unsafe_commands(unquoted, tmp_path), quotes
    quoted = suggested_commands([form.format(command("bdops kafka members", ODD_NAME))])
    assert (len(quoted), unsafe_commands(quoted, tmp_path)) == (1, [])


@pytest.mark.parametrize(
    "names",
    [
        ("""a pwd="x'y"$(touch X) #""",),
        ("""pwd="x'";touch X #""",),
        ("a pwd=", "b $(touch X) #"),
        ("--password", """a\\'"$(touch X)" #"""),
        ('\ta pwd="x', """b" $(touch X) #"""),
        ("<value>'<$(touch X) #",),
    ],
)
def test_redacting_a_suggested_command_does_not_undo_its_quoting(names: tuple[str, ...], tmp_path: Path) -> None:
    before = "<name>password</name>: "
    printed = redact(before + command("bdops kafka lag", *names)).removeprefix(before)
    assert unsafe_commands([printed], tmp_path) == []


def test_a_suggested_command_has_no_secret() -> None:
    assert "hunter2" not in redact(command("tool", "a password='x hunter2'", "--password", "y hunter2"))
