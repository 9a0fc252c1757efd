"""Runs upgrades on a lab, and measures them against the servers' own restart time."""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from bdops.core.plan import SOAK
from bdops.jobs.journal import Event
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.cli import Ran

UPGRADE_S = 600
_RESTART_BOUNDS = (
    *(("act_announced", action) for action in ("stop", "shutdown-upgrade")),
    *(("verified", action) for action in ("restart", "allocation-back")),
)
"""A DataNode stops at its `shutdown-upgrade`. An Elasticsearch node recovers its replicas in `allocation-back`."""


def install(component: str, version: str) -> str:
    """Return the command for `--run` or `--undo`."""
    return f"bdops lab install {{host}} {component}={version}"


def upgrade_argv(component: str, to: str, *more: str, run: str | None = None, soak: str = "0s") -> tuple[str, ...]:
    command = run or install(component, to)
    return component, "upgrade", "--to", to, "--run", command, "--soak", soak, "--yes", "-o", "json", *more


def upgrade_status(bdops: Bdops, component: str) -> tuple[set[str], str, str]:
    """Return the servers' release lines, the phase, and whether a rollback is possible."""
    data = bdops(component, "upgrade", "status", "-o", "json").json["data"]
    return {".".join(row["version"].split(".")[:2]) for row in data["servers"]}, data["phase"], data["rollback"]


def preflight_problems(bdops: Bdops, component: str, to: str) -> dict[str, tuple[str, list[str]]]:
    """Return the severity and the objects of each rule of `upgrade check` that does not pass."""
    checks = bdops(component, "upgrade", "check", "--to", to, "-o", "json").json["data"]["checks"]
    return {c["code"]: (c["severity"], [o["object"] for o in c["objects"]]) for c in checks if c["severity"] != "ok"}


def outcome(done: Ran) -> tuple[int, str | None]:
    """Return the exit code and the error's code of a command with `-o json`."""
    return done.returncode, next((error["code"] for error in done.json["errors"]), None)


@dataclass(frozen=True)
class Timing:
    """The time of the whole command without its soak, and the time from stop to healthy, summed over the waves."""

    command_s: float
    restarts_s: float

    def __str__(self) -> str:
        ratio = self.command_s / self.restarts_s
        return f"upgrade {self.command_s:.1f} s, restarts {self.restarts_s:.1f} s, ratio {ratio:.2f}"


def timed_upgrade(lab: Lab, bdops: Bdops, argv: Sequence[str]) -> Timing:
    """Run an upgrade that must succeed, and print its timing."""
    bdops("--version")  # The first command starts the tests' fork server.
    began = time.monotonic()
    done = bdops(*argv, timeout_s=UPGRADE_S)
    seconds = time.monotonic() - began
    assert done.returncode == 0, done.stdout + done.stderr
    state = job_control.newest_state(lab)
    soak_s = sum(state.step(step.id).seconds or 0 for step in job_control.newest_plan(lab).steps if SOAK in step.acts)
    timing = Timing(seconds - soak_s, _restarts_s(job_control.newest_events(lab)))
    print(timing)
    return timing


def _restarts_s(events: Sequence[Event]) -> float:
    waves: list[list[datetime]] = []
    for event in events:
        if event["event"] == "wave_started":
            waves.append([])
        elif (event["event"], event.get("act")) in _RESTART_BOUNDS:
            waves[-1].append(datetime.fromisoformat(event["at"]))
    return sum((wave[-1] - wave[0]).total_seconds() for wave in waves if wave)
