"""The help of every command is short, complete and grouped by task."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import typer

from bdops.cli.help import summary
from bdops.commands.root import COMMANDS, SYSTEMS_BY_VERB, root_command
from bdops.registry import COMPONENTS
from tests.support.cli import bdops
from tests.support.command_tree import walk_commands

MAX_SUMMARY = 55
NOT_VERBS = {
    "a", "all", "an", "each", "every", "how", "is", "its", "may", "of", "one", "the", "what", "when", "where",
    "whether", "which", "who", "why",
}  # fmt: skip


def is_imperative(text: str) -> bool:
    first = re.split(r"\W", text)[0]
    is_plural_noun = first.endswith("s") and not first.endswith("ss")
    return first.istitle() and first.lower() not in NOT_VERBS and not is_plural_noun


@pytest.mark.parametrize("name", COMMANDS)
def test_the_first_help_line_is_a_short_imperative(name: str) -> None:
    summaries = {path: summary(command.help) for path, command in walk_commands(name)}
    assert {path: text for path, text in summaries.items() if len(text) > MAX_SUMMARY or not is_imperative(text)} == {}


@pytest.mark.parametrize("name", COMMANDS)
def test_help_shows_no_python_types_and_cuts_no_summary(name: str) -> None:
    for path, command in walk_commands(name):
        text = command.get_help(typer.Context(command, info_name=path))
        assert not re.search(r"<(str|int|float|path|list|tuple|file)\b", text, re.IGNORECASE), path
        for subcommand in getattr(command, "commands", {}).values():
            assert "".join(summary(subcommand.help).split()) in "".join(text.split()), path


def test_commands_are_grouped_by_task(tmp_path: Path) -> None:
    sections = bdops("kafka", "--help", home=tmp_path).stdout.split("\n\n")
    headings = {verb: text.split(":")[0] for text in sections for verb in re.findall(r"(?m)^  ([a-z-]+)  ", text)}
    assert headings["restart"] == headings["can-stop"]
    assert len({headings[verb] for verb in ("check", "partitions", "restart", "rebalance", "snapshot")}) == 5


@pytest.mark.parametrize("verb", SYSTEMS_BY_VERB)
def test_a_verb_without_a_system_points_to_the_systems_that_have_it(verb: str, tmp_path: Path) -> None:
    root = root_command()
    systems = {name for name in (*COMPONENTS, "host") if root.get_command(None, name).get_command(None, verb)}
    assert set(SYSTEMS_BY_VERB[verb]) == systems
    done = bdops(verb, "prod/es", home=tmp_path)
    assert done.returncode == 2
    assert f"`bdops es {verb} --help`" in done.stderr


def test_the_examples_in_the_top_level_help_are_valid_commands(tmp_path: Path) -> None:
    examples = re.findall(r"(?m)  bdops (.+)$", bdops("--help", home=tmp_path).stdout)
    assert len(examples) > 3
    for example in examples:
        assert bdops(*example.split(), "--help", home=tmp_path).returncode == 0, example
