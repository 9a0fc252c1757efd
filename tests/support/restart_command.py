"""`restart --run` on a real system."""

from __future__ import annotations

from pathlib import Path

from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control


def assert_command_runs_once(lab: Lab, bdops: Bdops, log: Path, component: str, host: str) -> None:
    """Restart the component's servers on one host, and assert that the command ran once for all of them."""
    before = job_control.spawns(lab, component)
    ran = bdops(component, "restart", host, "--run", f"echo {{host}} >> {log}", "--yes", timeout_s=600)
    assert ran.returncode == 0, ran.stderr
    assert log.read_text() == f"{host}\n"
    restarts = job_control.restarts(lab, component, before)
    assert restarts == {name: int(host in name.split("/")) for name in restarts}
