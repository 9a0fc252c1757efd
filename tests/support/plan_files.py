"""A saved plan, for tests that change the cluster between a plan and its acts."""

from __future__ import annotations

import json
from pathlib import Path

from tests.conftest import Bdops

UNCHECKED = ("--accept-risk", "PLAN_UNCHECKED")


def saved(bdops: Bdops, folder: Path, *argv: str) -> tuple[str, ...]:
    """Plan this command. Returns the one that starts the plan."""
    file = folder / "plan.json"
    planned = bdops(*argv, "--dry-run", "--plan-out", str(file), timeout_s=240)
    assert planned.returncode == 0, planned.stderr
    return ("jobs", "start", str(file), "--digest", json.loads(file.read_text())["digest"], "--yes")
