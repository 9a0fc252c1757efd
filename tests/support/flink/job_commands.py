"""Helpers for running `bdops flink job` against the lab."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import yaml

from bdops.components.flink.lab import servers as flink
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.cli import Ran

UPGRADE = ("flink", "job", "upgrade", flink.JOB, "--yes")


START = ("flink", "job", "start", flink.JOB, "--yes")


def ok(done: Ran) -> Ran:
    assert done.returncode == 0, done.stderr
    return done


def error_of(bdops: Bdops, *argv: str) -> dict[str, Any]:
    done = bdops(*argv, "-o", "json")
    assert done.returncode != 0
    return done.json["errors"][0]


def savepoints(lab: Lab) -> set[str]:
    return {folder.name for folder in flink.shared(lab, "savepoints").iterdir()}


def with_job(lab: Lab, folder: Path, **settings: Any) -> tuple[str, str]:
    """Return the option for an inventory with other settings for the job."""
    inventory = yaml.safe_load(lab.inventory.read_text())
    inventory["clusters"][lab.name]["components"]["flink"]["jobs"][flink.JOB] |= settings
    (folder / "inventory.yaml").write_text(yaml.safe_dump(inventory))
    return "-i", str(folder / "inventory.yaml")
