"""The advice catalogs and the code that names their entries agree, and every entry renders as writing.md asks."""

import ast
import re
from functools import cache
from pathlib import Path
from string import Formatter

import pytest

import bdops
from bdops.checks.advice import SHARED_PREFIXES, Advice, read_catalog

SOURCE = Path(bdops.__file__).parent
COMPONENTS = sorted(path.parents[1].name for path in SOURCE.glob("components/*/data/advice.yaml"))
MAX_TEXT = 160


class Anything(int):
    """A value that fits every format: a number that is also a list."""

    def __iter__(self):
        return iter(["a"])

    def __format__(self, spec):
        return "1"

    def __getattr__(self, name):
        return self


@cache
def trees(prefix):
    if prefix == "check":
        texts = (path.read_text() for path in SOURCE.rglob("*.py"))
        return [ast.parse(text) for text in texts if any(f'"{shared}.' in text for shared in SHARED_PREFIXES)]
    return [ast.parse(path.read_text()) for path in (SOURCE / "components" / prefix).rglob("*.py")]


def placeholders(entry):
    templates = [entry["text"], entry.get("warning", ""), *map(str, entry.get("command", ()))]
    return {name.partition(".")[0] for template in templates for _, name, _, _ in Formatter().parse(template) if name}


def literals(node):
    if isinstance(node, ast.IfExp):
        return literals(node.body) + literals(node.orelse)
    return [node.value] if isinstance(node, ast.Constant) else []


@pytest.mark.parametrize("prefix", ["check", *COMPONENTS])
def test_every_call_names_an_entry_and_gives_its_values(prefix):
    calls = (node for tree in trees(prefix) for node in ast.walk(tree) if isinstance(node, ast.Call))
    problems = []
    for call in calls:
        if getattr(call.func, "id", None) != "Advice" or not call.args:
            continue
        given = {keyword.arg for keyword in call.keywords}
        for cause in literals(call.args[0]):
            entry = read_catalog(cause.partition(".")[0]).get(cause)
            if entry is None:
                problems.append(f"{cause}: not in the catalog")
            elif None not in given and (missing := placeholders(entry) - given):
                problems.append(f"{cause}: no value for {missing}")
    assert not problems, "\n".join(problems)


@pytest.mark.parametrize("prefix", ["check", *COMPONENTS])
def test_every_entry_is_used(prefix):
    strings = {node.value for tree in trees(prefix) for node in ast.walk(tree) if isinstance(node, ast.Constant)}
    assert sorted(set(read_catalog(prefix)) - strings) == []


def style_problems(cause, entry):
    hint = Advice(cause, **dict.fromkeys(placeholders(entry), Anything(1))).render()
    if set(entry) - {"text", "command", "warning", "source"}:
        yield "unknown key"
    if len(hint.text) > MAX_TEXT:
        yield f"{len(hint.text)} characters"
    if "? " in hint.sentences:
        yield 'write "If X, do Y", not "X? Then Y"'
    for code in re.findall(r"`([^`]*)`", f"{entry['text']} {entry.get('warning', '')}"):
        if re.search(r"\{[\w.]+(:(?!quote|d\b)[^}]*)?\}", code.replace("{{", "").replace("}}}", "}").replace("}}", "")):
            yield f"a value in `{code}` needs :quote, or :d for an integer"


@pytest.mark.parametrize("prefix", ["check", *COMPONENTS])
def test_every_entry_renders_as_one_short_hint(prefix):
    entries = read_catalog(prefix).items()
    problems = [f"{cause}: {problem}" for cause, entry in entries for problem in style_problems(cause, entry)]
    assert not problems, "\n".join(problems)


def test_a_value_stays_one_argument_of_the_command():
    hint = Advice("check.query_failed", target="a; rm -r {b}").render()
    assert hint.command_line == "bdops doctor connect 'a; rm -r {b}'"
