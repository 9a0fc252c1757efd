"""bdops works, without warnings, with the installed Python and libraries. `make lowest` runs this on the oldest."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

from tests.support.cli import environment

ROOT = Path(__file__).parents[2]
IMPORT_ALL = """
import importlib, pkgutil, bdops
for module in pkgutil.walk_packages(bdops.__path__, "bdops."):
    importlib.import_module(module.name)
"""
WARNINGS_AS_ERRORS = ("-W", "error::FutureWarning", "-W", "error::SyntaxWarning", "-W", "error::RuntimeWarning")


def python(*argv: str, home: Path) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, *WARNINGS_AS_ERRORS, *argv]
    done = subprocess.run(command, cwd=ROOT, env=environment(home), capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    assert "Warning" not in done.stderr
    return done


def test_every_module_can_be_imported(tmp_path: Path) -> None:
    assert python("-c", IMPORT_ALL, home=tmp_path).stderr == ""


def test_the_example_of_the_readme_names_the_broker_that_is_down(tmp_path: Path) -> None:
    example = "bdops why KAFKA_AT_MIN_ISR --state examples/kafka-broker-down.json"
    assert example in (ROOT / "README.md").read_text()
    output = python("-m", *example.split(), home=tmp_path).stdout
    assert "node4 [KAFKA_SERVER_UNREACHABLE]" in output


def test_a_new_broker_gets_its_share_of_the_replicas(tmp_path: Path) -> None:
    rows = [{"topic": "t", "partition": n, "replicas": [n % 3 + 1, (n + 1) % 3 + 1]} for n in range(12)]
    layout, plan = tmp_path / "layout.json", tmp_path / "plan.json"
    layout.write_text(json.dumps({"version": 1, "partitions": rows}))
    argv = ("kafka", "rebalance", "--state", str(layout), "--brokers", "4", "--plan-out", str(plan))
    python("-m", "bdops", *argv, "--balance", "count", home=tmp_path)
    assert sum(4 in new for *_, new in json.loads(plan.read_text())["moves"]) == 6


def test_a_cluster_that_is_balanced_by_bytes_needs_no_move(tmp_path: Path) -> None:
    argv = ("kafka", "rebalance", "--state", "tests/unit/components/kafka/data/healthy.json", "--balance", "bytes")
    assert "0 replicas, 0 B" in python("-m", "bdops", *argv, home=tmp_path).stdout
