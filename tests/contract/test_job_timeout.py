"""`--timeout` replaces the deadlines of a job, from its plan to its last step."""

from __future__ import annotations

import json
import re
from contextlib import ExitStack
from pathlib import Path
from socket import socket
from typing import Any

import pytest

from bdops.__main__ import run
from bdops.components.es.operations.driver import EsDriver
from bdops.core.timeouts import request_timeout, using_timeout
from bdops.core.units import parse_duration
from bdops.errors import ExitCode, Unreachable
from tests.support.cli import bdops
from tests.support.job_simulation import Seen, SimDriver, World, carry_out, plan_of, simulated_services
from tests.support.servers import serving

PORTS = {"es": ("port",), "zk": ("client_port", "admin_port")}


def never_answers(connection: socket) -> None:
    connection.settimeout(None)
    while connection.recv(65536):
        pass


def inventory(folder: Path, system: str, ports: dict[str, int]) -> str:
    settings = {"hosts": "node1", **ports, "service": {"unit": system}}
    cluster = {"ssh": {"port": 1}, "hosts": {"node1": {"address": "127.0.0.1"}}, "components": {system: settings}}
    (file := folder / "inventory.yaml").write_text(json.dumps({"version": 1, "clusters": {"prod": cluster}}))
    return str(file)


@pytest.mark.parametrize("system", PORTS)
def test_the_plan_of_a_restart_waits_no_longer_than_the_timeout(system: str, tmp_path: Path) -> None:
    with ExitStack() as servers:
        file = inventory(
            tmp_path, system, {key: servers.enter_context(serving(never_answers)) for key in PORTS[system]}
        )
        done = bdops(system, "restart", "--dry-run", "--timeout", "1s", "-i", file, home=tmp_path)
    deadlines = re.findall(r"within ([\d.]+) (m?s)", " ".join(done.stderr.split()))
    assert deadlines, done.stderr
    assert max(parse_duration(number + unit) for number, unit in deadlines) <= 1


def test_a_long_timeout_extends_the_collection_and_each_request(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    deadlines = []

    def read(self: Any, *, timeout_s: float) -> None:
        deadlines.append((timeout_s, request_timeout(2)))
        raise Unreachable("no answer")

    for variable in ("HOME", "XDG_CONFIG_HOME", "BDOPS_STATE_DIR"):
        monkeypatch.setenv(variable, str(tmp_path))
    monkeypatch.setattr(EsDriver, "read", read)
    code = run(["es", "restart", "--yes", "--timeout", "10m", "-i", inventory(tmp_path, "es", {"port": 2})])
    assert (code, deadlines, request_timeout(2)) == (ExitCode.UNREACHABLE, [(600, 600)], 2)


def test_every_step_collects_with_the_timeout(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    world = World(["sim/sim/a", "sim/sim/b", "sim/sim/c"])
    plan, read, deadlines = plan_of(world), SimDriver.read, set()

    def recording(self: SimDriver, *, timeout_s: float) -> Seen:
        deadlines.add(timeout_s)
        return read(self, timeout_s=timeout_s)

    monkeypatch.setattr(SimDriver, "read", recording)
    with simulated_services(world), using_timeout(600):
        carry_out(world, plan, tmp_path / "journal")
    assert (deadlines, set(world.starts.values())) == ({600}, {1})
