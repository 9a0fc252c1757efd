"""The generators and runners of `make bench` keep working. These tests assert no timings."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest

from bdops.checks.engine import run_checks
from bdops.registry import component
from bdops.transport.http import Http
from benchmarks import growth, states
from benchmarks.check_cost import counting_traffic
from tests.support.servers import http, serving

ROOT = Path(__file__).parents[2]
TINY = 0.02
SHAPES = [(system, shape) for system in states.systems() for shape in states.generator(system).SHAPES]


@pytest.mark.parametrize(("system", "shape"), SHAPES)
def test_a_generated_state_is_repeatable_and_can_be_checked(system: str, shape: str) -> None:
    state = states.generator(system).generate(TINY, 1, shape)
    assert state == states.generator(system).generate(TINY, 1, shape)
    results = run_checks(component(system).checks, state, component=system)
    assert [result.summary for result in results if result.summary.startswith("the check itself failed")] == []


@pytest.mark.parametrize("system", states.systems())
def test_the_runner_gets_a_result_from_every_command(system: str, tmp_path: Path) -> None:
    options = [system, "--scales", str(TINY), "-o", "json", "--dir", str(tmp_path)]
    done = subprocess.run(
        [sys.executable, "-m", "benchmarks.growth", *options], cwd=ROOT, capture_output=True, text=True
    )
    assert done.returncode == 0, done.stdout + done.stderr
    lines = [line for line in growth.command_lines(system) if "json" in growth.formats_for(line)]
    assert {"check", "status", "can-stop --max"} <= set(lines)
    assert [json.loads(file.read_text())["bdops"] for file in tmp_path.glob("*/*.json")] == [1] * len(lines)


def test_round_trips_and_bytes_are_counted_by_port() -> None:
    page = http({"page": "x" * 1000})
    with serving(page) as port, counting_traffic() as traffic, Http("127.0.0.1", port, timeout_s=60) as client:
        client.ask("/page")
        client.ask("/page")
    head = "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n"
    assert traffic[port]["bytes received"] == 2 * (len(head) + 1000)
    assert (traffic[port]["connections"], traffic[port]["round trips"]) == (1, 2)
