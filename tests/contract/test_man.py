"""The manual pages that the wheel's build hook generates."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import pytest

from bdops.commands.root import COMMANDS
from tests.support import requirements
from tests.support.startup import heavy

GENERATE = """
import pathlib, sys
from generate_man import write_man_pages
write_man_pages(pathlib.Path(sys.argv[1]))
print(*sys.modules)
"""
PAGES = ["bdops.1", *(f"bdops-{name}.1" for name in COMMANDS)]


@pytest.fixture(scope="module")
def man(tmp_path_factory: pytest.TempPathFactory) -> Path:
    directory = tmp_path_factory.mktemp("man")
    command = [sys.executable, "-c", GENERATE, directory]
    tools = Path(__file__).parents[2] / "tools"
    modules = subprocess.run(command, cwd=tools, capture_output=True, text=True, check=True, timeout=120).stdout.split()
    assert not heavy(set(modules)), "the build environment has only Typer"
    return directory


def test_there_is_a_page_for_each_command_and_no_other(man: Path) -> None:
    assert {page.name for page in man.iterdir()} == set(PAGES)


@pytest.mark.parametrize("page", PAGES)
def test_a_page_has_a_name_that_whatis_finds(man: Path, page: str) -> None:
    assert re.search(r"^\.SH NAME\n[a-z\\-]+ \\- \S.+$", (man / page).read_text(), re.MULTILINE)


@pytest.mark.parametrize("page", PAGES)
def test_groff_prints_no_warning(man: Path, page: str) -> None:
    done = subprocess.run(
        [requirements.program("groff"), "-man", "-ww", "-Tutf8", str(man / page)],
        capture_output=True,
        text=True,
        timeout=30,
    )
    assert (done.returncode, done.stderr) == (0, "")
    assert "\\-" not in done.stdout
