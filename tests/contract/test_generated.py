"""Generated files are fresh, and every code and command is documented."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

import bdops
from bdops.checks.pages import read_sections
from bdops.errors import ExitCode
from bdops.registry import COMPONENTS, component

ROOT = Path(__file__).parents[2]
SOURCE = Path(bdops.__file__).parent
DOCUMENTED = re.compile(r"^### ([A-Z][A-Z0-9_]+)$", re.MULTILINE)
WORD = re.compile(r"\{(\w+)\}")


def documented_codes(system: str) -> set[str]:
    return set(DOCUMENTED.findall((ROOT / f"docs/checks-{system}.md").read_text()))


def test_generated_files_are_fresh() -> None:
    done = subprocess.run(
        [sys.executable, str(ROOT / "tools/generate.py"), "--check"], capture_output=True, text=True, timeout=280
    )
    assert done.returncode == 0, f"run `make generate`:\n{done.stdout}{done.stderr}"


def test_mutations_fit_the_code() -> None:
    areas = yaml.safe_load((ROOT / "tests/mutations.yaml").read_text()).values()
    lost = [m for area in areas for m in area if (ROOT / m["file"]).read_text().count(m["old"]) != 1]
    assert not lost, "change `old` and `new` in tests/mutations.yaml, as the code has changed"


@pytest.mark.parametrize("name", [*COMPONENTS, "host"])
def test_every_check_has_a_meaning_and_a_remedy(name: str) -> None:
    documented = documented_codes(name)
    for check in component(name).checks:
        assert check.code.startswith(f"{name.upper()}_")
        assert check.code in documented
        text = check.text()
        assert len(text.meaning) > 40, f"{check.code}: what does it mean?"
        assert len(text.remedy) > 40, f"{check.code}: what to do?"
        assert len(text.remedy.splitlines()[0]) < 200, f"{check.code}: its first line is the hint"


def test_every_check_text_and_placeholder_is_used() -> None:
    unused, used = set(), set()
    for name in (*COMPONENTS, "host"):
        sections = read_sections(name)
        unused |= set(sections)
        for check in component(name).checks:
            heading = check.code if check.code in sections else check.code.partition("_")[2]
            words = set(WORD.findall(sections[heading]))
            assert set(check.words) <= words, f"{check.code}: its text does not say all its words"
            used |= {heading, *words}
    assert unused <= used


def test_codes_are_unique_and_the_page_has_no_others() -> None:
    codes = [check.code for name in (*COMPONENTS, "host") for check in component(name).checks]
    assert len(codes) == len(set(codes))
    assert {code for name in (*COMPONENTS, "host") for code in documented_codes(name)} == set(codes)


def test_every_exit_code_is_documented() -> None:
    text = (ROOT / "docs/exit-codes.md").read_text()
    for code in ExitCode:
        assert re.search(rf"^\| {int(code)} \|", text, re.MULTILINE), code


def test_every_need_of_a_check_is_a_field_of_the_state() -> None:
    for name in (*COMPONENTS, "host"):
        system = component(name)
        fields = system.state.__dataclass_fields__  # type: ignore[attr-defined]
        for check in system.checks:
            assert set(check.needs) <= set(fields), check.code
