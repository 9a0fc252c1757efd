"""An unfinished component gives a result or a clear error, never a traceback."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from bdops.core.gate import Budget, GateFacts, describe, evaluate
from bdops.registry import COMPONENTS, settings
from tests.support.cli import environment

ROOT = Path(__file__).parents[2]
INVENTORY = """
clusters:
  coast:
    hosts: {a: {address: 127.0.0.1}}
    components: {beacon: {hosts: [a], port: 1, service: {unit: beacon}}}
"""


@pytest.fixture
def beacon(tmp_path: Path) -> Path:
    """An editable copy of the example component. Its only server is down."""
    shutil.copytree(ROOT / "tests/lab/new_component", tmp_path / "more", ignore=shutil.ignore_patterns("__pycache__"))
    (tmp_path / "inventory.yaml").write_text(INVENTORY)
    return tmp_path / "more/beacon"


def run(beacon: Path, *words: str) -> subprocess.CompletedProcess[str]:
    folder = beacon.parents[1]
    env = {**environment(folder), "PYTHONPATH": str(ROOT)}
    argv = [sys.executable, "-m", "more", "beacon", *words, "-i", "inventory.yaml"]
    return subprocess.run(argv, capture_output=True, text=True, timeout=60, env=env, cwd=folder)


def test_the_texts_of_checks_need_no_title(beacon: Path) -> None:
    checks = beacon / "checks.py"
    checks.write_text(checks.read_text().replace(", advice=advice", ""))
    (beacon / "data/checks.md").write_text("## BEACON_DARK\n\nIt is dark.\n\nWhat to do: Light it.\n")
    done = run(beacon, "check")
    assert done.returncode == 2, done.stderr
    assert "Light it" in done.stdout


@pytest.mark.parametrize(("part", "words"), [("gate", ("can-stop", "a")), ("driver", ("start", "a", "--dry-run"))])
def test_a_command_names_the_part_that_is_not_written_yet(beacon: Path, part: str, words: tuple[str, ...]) -> None:
    file = beacon / "component.py"
    file.write_text("".join(line for line in file.read_text().splitlines(keepends=True) if f" {part}=" not in line))
    assert f"beacon has no {part}" in run(beacon, *words).stderr


def test_a_refusal_without_objects_has_no_gap() -> None:
    names = frozenset({"a"})
    facts = GateFacts(names=names, budgets=(Budget("BEACON_COAST", names, 0, "it would be dark"),))
    assert describe(evaluate(facts, names).reasons[0]) == "BEACON_COAST: it would be dark"


@pytest.mark.parametrize("name", COMPONENTS)
def test_settings_refuse_a_key_that_they_do_not_know(name: str) -> None:
    """Without that line in the class, a misspelled inventory key would be ignored silently."""
    assert getattr(settings(name).type, "__pydantic_config__", {}).get("extra") == "forbid"
