"""Every fault of the lab's Trino is found by its checks, named by `why`, and gone after healing."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest

from bdops.components.trino.lab.recipe import RECIPE
from bdops.lab.lab import Lab
from bdops.lab.recipe import Fault
from tests.conftest import Bdops

CAUSES = {
    "trino-worker-killed": "TRINO_WORKERS",
    "trino-worker-hangs": "TRINO_WORKERS",
    "trino-coordinator-killed": "TRINO_COORDINATOR",
    "trino-bad-config": "TRINO_SERVER_LOG",
    "trino-old-worker": "TRINO_VERSION_SKEW",
    "trino-metastore-down": "TRINO_CATALOG",
    "trino-runaway": "TRINO_QUERY_RUNAWAY",
    "trino-memory-full": "TRINO_MEMORY",
    "trino-queue-full": "TRINO_QUEUED",
    "trino-drain-stuck": "TRINO_NODE_DRAINING",
}
"""The last cause among Trino's own checks."""
HELD = ("trino-memory-full", "trino-queue-full", "trino-drain-stuck")
"""Their queries become runaways after a while, and are then the cause behind it."""


def last_causes(explained: list[dict[str, Any]], passed: str) -> Iterator[str]:
    for explanation in explained:
        if explanation["code"] != passed:
            own = [explanation["code"]] if explanation["code"].startswith("TRINO_") else []
            yield from list(last_causes(explanation["because"], passed)) or own


@pytest.mark.parametrize("fault", RECIPE.faults, ids=lambda fault: fault.name)
def test_a_fault_is_found_and_named(fault: Fault, optional_lab: Lab, optional_bdops: Bdops, eventually) -> None:
    def severities() -> dict[str, str]:
        return {r["code"]: r["severity"] for r in optional_bdops("trino", "check", "-o", "json").json["data"]["checks"]}

    argv = ("lab", "fault", fault.name, "--name", optional_lab.name)
    try:
        put_in = optional_bdops(*argv, timeout_s=900)
        assert put_in.returncode == 0, put_in.stderr
        current = severities()
        assert {code for code in fault.shows if current[code] in ("ok", "unknown")} == set(), current
        why = optional_bdops("why", f"{optional_lab.name}/trino", "-o", "json").json["data"]["why"]
        assert set(last_causes(why, "TRINO_QUERY_RUNAWAY" if fault.name in HELD else "")) == {CAUSES[fault.name]}, why
    finally:
        healed = optional_bdops(*argv, "--heal", timeout_s=900)
    assert healed.returncode == 0, healed.stderr
    eventually(lambda: set(severities().values()) == {"ok"}, 120)
