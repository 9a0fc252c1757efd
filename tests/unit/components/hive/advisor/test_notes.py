"""The note catalog agrees with the code that uses it."""

from __future__ import annotations

import ast
from dataclasses import asdict, dataclass
from pathlib import Path
from string import Formatter

from bdops.components import hive
from bdops.components.hive.advisor.tables.note import MANUAL_COPY, Note, read_notes, suggested_changes

NODES = [node for path in Path(hive.__file__).parent.rglob("*.py") for node in ast.walk(ast.parse(path.read_text()))]


def test_each_call_passes_the_values_of_its_note() -> None:
    calls = [node for node in NODES if isinstance(node, ast.Call) and ast.unparse(node.func) == "Note"]
    assert calls
    for call in calls:
        given = {keyword.arg for keyword in call.keywords}
        if isinstance(call.args[0], ast.Constant) and None not in given:
            text = read_notes()[str(call.args[0].value)]["text"]
            assert given == {name for _, name, _, _ in Formatter().parse(text) if name}, ast.unparse(call)


def test_each_note_is_used() -> None:
    assert read_notes().keys() - {node.value for node in NODES if isinstance(node, ast.Constant)} == set()


def test_a_note_keeps_the_suggestions_of_a_note_that_follows_it() -> None:
    first = Note("no_rows_needed", table="d.t")
    both = first.followed_by(None, Note("originals_lost_by_compaction", table="d.t", why="a reason"))
    assert (both.id, suggested_changes([first]), suggested_changes([both])) == (first.id, set(), {MANUAL_COPY})


def test_a_note_is_serialized_as_its_text() -> None:
    @dataclass
    class Report:
        notes: list[str]

    note = Note("no_rows_needed", table="d.t")
    assert asdict(Report([note])) == {"notes": [str(note)]}
