"""The commands, options and messages that the manual shows exist in bdops."""

from __future__ import annotations

import ast
import re
import shlex
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest

import bdops
from tests.support.captures import printed
from tests.support.command_tree import complaint

SOURCE = Path(bdops.__file__).parent
ROOT = SOURCE.parent
DOCS = ROOT / "docs"
PAGES = [ROOT / "README.md", ROOT / "CONTRIBUTING.md", *sorted(DOCS.glob("*.md"))]
FENCED = re.compile(r"^```(\w*)\n(.*?)^```$", re.DOTALL | re.MULTILINE)


def blocks(page: Path, *languages: str) -> list[str]:
    return [text for language, text in FENCED.findall(page.read_text()) if language in languages]


def shown(page: Path) -> Iterator[str]:
    """Yield the bdops command lines in code blocks and in inline code."""
    yield from re.findall(r"^(?:\$ )?(bdops (?!ALL=).*)", "\n".join(blocks(page, "", "console")), re.MULTILINE)
    prose = FENCED.sub("", page.read_text())
    yield from re.findall(r"^    (?:\$ )?(bdops .*)", prose, re.MULTILINE)
    yield from (" ".join(span.split()) for span in re.findall(r"`(bdops (?!cron \.\.\.:)[^`]*)`", prose))


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_documented_commands_and_options_exist(page: Path) -> None:
    assert [problem for line in shown(page) if (problem := complaint(line))] == []


@pytest.mark.parametrize("line", ["bdops kafka chekc", "bdops check --sinse 1h", "bdops cron install -- chekc"])
def test_an_invalid_command_is_detected(line: str) -> None:
    assert complaint(line)


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_link_targets_exist(page: Path) -> None:
    text = FENCED.sub("", page.read_text())
    for target in re.findall(r"\]\(([^)#\s]*(?:#[^)\s]*)?)\)", text):
        if target.startswith("http"):
            continue
        file, _, anchor = target.partition("#")
        there = page.parent / file if file else page
        assert there.exists(), target
        if anchor:
            heads = re.findall(r"^#+ (.*)$", FENCED.sub("", there.read_text()), re.MULTILINE)
            assert anchor in {re.sub(r"[^a-z0-9 _-]", "", head.lower()).replace(" ", "-") for head in heads}, target
    for name in re.findall(r"\bdocs/([a-z-]+\.md)\b", text):
        assert (DOCS / name).exists(), name
    for path in re.findall(r"`((?:bdops|tests|tools|inventory|playbooks|completions|monitoring|man)/[\w/.-]*)`", text):
        assert "NAME" in path or "SYSTEM" in path or (ROOT / path).exists(), path


def test_the_output_of_a_command_on_an_example_state_is_shown_unedited(tmp_path: Path) -> None:
    run = re.compile(r"^\$ bdops (.*--state examples/.*)\n((?:[^$\n].*\n)*)", re.MULTILINE)
    shown_runs = [match for page in PAGES for text in blocks(page, "") for match in run.findall(text)]
    assert shown_runs
    for command, output in shown_runs:
        argv = [str(ROOT / word) if word.startswith("examples/") else word for word in shlex.split(command)]
        lines = printed(argv, tmp_path, None).splitlines()
        assert [line for line in output.splitlines() if line not in ("...", *lines)] == [], command


QUOTING = DOCS / "troubleshooting.md"


@cache
def source_texts() -> str:
    """Return every string in the source, with `...` for its placeholders."""
    texts = set()
    for file in SOURCE.rglob("*.py"):
        for node in ast.walk(ast.parse(file.read_text())):
            if isinstance(node, ast.Constant) and isinstance(node.value, str):
                texts.add(node.value)
            elif isinstance(node, ast.JoinedStr):
                texts.add("".join(v.value if isinstance(v, ast.Constant) else "..." for v in node.values))
    return "\n".join(texts)


def quoted() -> list[str]:
    rows = re.findall(r"^\| (`.*?) \|", QUOTING.read_text(), re.MULTILINE)
    cells = [cell for row in rows for cell in re.findall("`(.*?)`", row)]
    return [line for block in blocks(QUOTING, "text") for line in block.splitlines()] + cells


@pytest.mark.parametrize("line", quoted())
def test_quoted_messages_exist_in_the_source(line: str) -> None:
    for part in line.removeprefix("bdops: ").split("..."):
        words = part.strip(" :()[];,")
        assert words in source_texts(), f"{words!r} of {line!r}"
