"""Files and numbers beyond docs/limits.md get a clear refusal from a bdops that may use 1 GiB of memory."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.cli import bdops, environment

ROOT = Path(__file__).parents[2]
STATE = str(ROOT / "tests/unit/components/kafka/data/skewed.json")
INVENTORY = str(ROOT / "inventory/three-hosts.yaml")
FILE = "FILE"
"""The file's position in a command, where it is not the last argument."""
READERS = {
    "state": ["check", "--state"],
    "layout": ["kafka", "rebalance", "--state"],
    "racks": ["kafka", "rebalance", "--state", STATE, "--racks"],
    "kafka plan": ["kafka", "explain", FILE, "orders-0"],
    "job plan": ["-i", INVENTORY, "jobs", "start"],
    "topics": ["-i", INVENTORY, "kafka", "topics", "diff"],
    "playbook": ["-i", INVENTORY, "run"],
    "inventory": ["inventory", "validate", "-i"],
}
RUN_EACH_WITHIN_1_GIB = """
import contextlib, io, json, resource, sys
resource.setrlimit(resource.RLIMIT_AS, (2**30, 2**30))
from bdops.__main__ import run
results = {}
for name, argv in json.loads(sys.argv[1]).items():
    with contextlib.redirect_stderr(io.StringIO()) as errors:
        results[name] = [run(argv), " ".join(errors.getvalue().split())]
print(json.dumps(results))
"""


def with_file(argv: list[str], file: Path) -> list[str]:
    return [str(file) if word == FILE else word for word in (argv if FILE in argv else [*argv, FILE])]


@pytest.fixture(scope="module")
def results(tmp_path_factory: pytest.TempPathFactory) -> dict[str, tuple[int, str]]:
    """Run each reader on each file in one process, and return the exit codes and errors."""
    folder = tmp_path_factory.mktemp("limits")
    (folder / "deep.yaml").write_text('{"a": ' * 30_000 + "1" + "}" * 30_000)
    (folder / "below-recursion-limit.yaml").write_text('{"a": ' * 400 + "1" + "}" * 400)
    with (folder / "huge.yaml").open("wb") as sparse:
        sparse.truncate(2 * 2**30)
    commands = {
        f"{name} {file.stem}": with_file(argv, file) for name, argv in READERS.items() for file in folder.iterdir()
    }
    done = subprocess.run(
        [sys.executable, "-c", RUN_EACH_WITHIN_1_GIB, json.dumps(commands)],
        env={**environment(folder), "OPENBLAS_NUM_THREADS": "1"},
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout.splitlines()[-1])


@pytest.mark.parametrize("reader", READERS)
def test_a_file_beyond_the_limits_is_refused(reader: str, results: dict[str, tuple[int, str]]) -> None:
    reasons = {"deep": "nested deeper than", "below-recursion-limit": "nested deeper than", "huge": "is larger than"}
    for file, reason in reasons.items():
        code, error = results[f"{reader} {file}"]
        assert reason in error, file
        assert code == 3


@pytest.mark.parametrize(
    "argv",
    [
        ["check", "--state", STATE, "--timeout", "9" * 400],
        ["check", "--state", STATE, "--timeout", "30d"],
        ["kafka", "rebalance", "--state", STATE, "--max-moves", "9" * 30],
        ["kafka", "rebalance", "--state", STATE, "--throttle", "9" * 400 + "MB/s"],
        ["lab", "load", "--factor", "nan"],
        ["lab", "load", "--factor", "inf"],
        ["watch", "--state", STATE, "--every", "9" * 20 + "d"],
    ],
    ids=lambda argv: f"{argv[-2]} {argv[-1][:5]}",
)
def test_a_number_beyond_the_limits_is_a_usage_error(argv: list[str], tmp_path: Path) -> None:
    done = bdops(*argv, "-o", "json", home=tmp_path)
    (error,) = done.json["errors"]
    assert error["code"] == "USAGE"
    assert argv[-2] in error["message"]
