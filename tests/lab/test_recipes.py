"""The manual's recipes work as they are written, from the first command to the rollback.

A recipe is a section that begins with `<!-- recipe -->`. A line `<!-- $ bdops ... -->` is a setup step that readers
do not see. `BDOPS_RECORD=1` writes the commands' output into the page.
"""

from __future__ import annotations

import os
import re
import shlex
import sys
from collections.abc import Mapping
from getpass import getuser
from pathlib import Path
from socket import gethostname

import pexpect
import pytest

from bdops.lab.lab import Lab
from tests.support.captures import screen
from tests.support.cli import environment
from tests.support.labs import of_lab

DOCS = Path(__file__).parents[2] / "docs"
RECIPE = re.compile(r"^## ([^\n]*)\n\n<!-- recipe -->\n(.*?)(?=^## |\Z)", re.MULTILINE | re.DOTALL)
STEP = re.compile(
    r"^<!-- \$ bdops (?P<scene>.*?) -->$"
    r"|^```yaml\n# (?P<file>[\w.-]+)\n(?P<text>(?s:.*?))^```$"
    r"|^\$ bdops (?P<command>.*)\n(?P<shown>(?:(?!\$ |```).*\n)*)",
    re.MULTILINE,
)
TITLES = re.compile(r"^[A-Z][A-Z_ %/-]+$", re.MULTILINE)
"""The head of a table. Figures and names differ from run to run; these do not."""
COLUMNS, MAX_LINES = 100, 14

# Ten whole jobs take many minutes, and each of their commands has a test of its own.
pytestmark = [pytest.mark.lab("zk", "kafka", "hdfs", "es"), pytest.mark.thorough, pytest.mark.timeout(1200)]


def recipes() -> dict[str, tuple[Path, str]]:
    """The page and the text of each recipe, by its title."""
    pages = sorted(DOCS.glob("*.md"))
    return {title: (page, text) for page in pages for title, text in RECIPE.findall(page.read_text())}


def shortened(lines: list[str]) -> str:
    lines = [line for line in lines if not line.startswith("inventory: ")]
    if len(lines) > MAX_LINES:
        lines = [*lines[: MAX_LINES - 4], "...", *lines[-3:]]
    return "".join(f"{line.rstrip()}\n" for line in lines)


def at_a_terminal(line: str, env: Mapping[str, str], folder: Path, lab: Lab) -> tuple[int | None, list[str]]:
    """The exit code of `bdops LINE`, and what is on the screen afterwards, without the names of this machine."""
    words = ["-m", "bdops", *shlex.split(line)]
    child = pexpect.spawn(sys.executable, words, env=env, cwd=folder, dimensions=(50, COLUMNS), encoding="utf-8")
    child.timeout = 900
    output = child.read()
    child.close()
    output = output.replace(f"{folder}/", "").replace(str(lab.folder), "/lab")
    return child.exitstatus, screen(output.replace(f"{getuser()}@{gethostname()}", "ops@admin1"), COLUMNS)


@pytest.mark.parametrize("title", recipes())
def test_a_recipe_works(title: str, lab: Lab, home: Path, tmp_path: Path) -> None:
    record = bool(os.environ.get("BDOPS_RECORD"))
    env = {**environment(home), **of_lab(lab), "BDOPS_TIMEOUT": "60s", "TERM": "xterm", "COLUMNS": str(COLUMNS)}

    def follow(step: re.Match[str]) -> str:
        if step["file"]:
            (tmp_path / step["file"]).write_text(step["text"])
            return step[0]
        line, _, exits = (step["scene"] or step["command"]).partition("  # exits ")
        # A short name such as `kafka-drain` is to mean this recipe's job, and not one of another test.
        jobs = {} if step["scene"] else {"BDOPS_STATE_DIR": str(tmp_path / "state")}
        code, lines = at_a_terminal(line, env | jobs, tmp_path, lab)
        output = "\n".join(lines)
        assert code == int(exits or 0), f"bdops {line}\n{output}"
        if step["scene"]:
            return step[0]
        for titles in () if record else TITLES.findall(step["shown"]):
            assert " ".join(titles.split()) in " ".join(output.split()), f"bdops {line}\n{output}"
        return f"$ bdops {step['command']}\n{shortened(lines)}"

    page, written = recipes()[title]
    seen = STEP.sub(follow, written)
    if record:
        page.write_text(page.read_text().replace(written, seen))
