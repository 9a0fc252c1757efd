"""A new component is one directory. It gets the shared commands, checks, a safety check and a rolling restart."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from bdops.registry import COMPONENTS
from tests.support.cli import Ran, environment

Run = Callable[..., Ran]
ROOT = Path(__file__).parents[2]


@pytest.fixture(scope="module")
def run(home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Run]:
    """bdops with the component, and a lab of it."""
    env = {**environment(home), "BDOPS_STATE_DIR": str(new_state_dir())}

    def run(*argv: str, code: int = 0) -> Ran:
        command = [sys.executable, "-m", "tests.lab.new_component", *argv]
        done = subprocess.run(command, capture_output=True, text=True, timeout=200, env=env, cwd=ROOT)
        assert done.returncode == code, f"{argv}: {done.returncode}\n{done.stdout}\n{done.stderr}"
        return Ran(done.returncode, done.stdout, done.stderr)

    try:
        run("lab", "up", "beacon")
        yield run
    finally:
        run("lab", "down", "--destroy")


@pytest.mark.parametrize(
    "words", [(), ("run",), ("beacon",), ("beacon", "restart"), ("lab",), *((c,) for c in COMPONENTS)]
)
def test_help_works_and_lists_the_component(run: Run, words: tuple[str, ...]) -> None:
    shown = run(*words, "--help").stdout
    assert "Beacon" in shown or words not in ((), ("beacon",))


def test_it_is_checked(run: Run) -> None:
    assert run("beacon", "check", "-o", "json").json["status"] == "ok"
    assert "0 of 3 beacons are dark" in run("check", "-v").stdout


def test_can_stop_uses_its_gate(run: Run) -> None:
    assert run("beacon", "can-stop", "node1", "-o", "json").json["data"]["verdict"] == "ok"
    refused = run("beacon", "can-stop", "node1", "node2", code=2)
    assert "ships would not see the coast" in refused.stdout


def test_it_is_restarted_one_after_the_other(run: Run) -> None:
    before = run("lab", "status", "-o", "json").json["data"]
    assert "3 waves" in run("beacon", "restart", "--dry-run").stdout
    run("beacon", "restart", "--yes")
    after = run("lab", "status", "-o", "json").json["data"]
    assert before != after
    run("beacon", "check")


def test_it_is_an_operation_of_playbooks(run: Run, tmp_path: Path) -> None:
    book = tmp_path / "book.yaml"
    book.write_text("version: 1\nhelp: restart them\nsteps:\n- do: beacon restart\n")
    assert "beacon" in run("run", str(book), "--dry-run").stdout
