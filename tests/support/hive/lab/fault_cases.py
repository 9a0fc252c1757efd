"""Fault tests that run against several Hive versions."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

import pytest

from bdops.components.hive.lab.recipe import RECIPE
from bdops.lab.lab import Lab
from bdops.lab.recipe import Fault
from tests.conftest import Bdops


def codes(explained: list[dict[str, Any]]) -> Iterator[str]:
    for entry in explained:
        yield entry["code"]
        yield from codes(entry["because"])


def last_causes(explained: list[dict[str, Any]]) -> Iterator[str]:
    """Among Hive's own checks."""
    for entry in explained:
        yield from list(last_causes(entry["because"])) or ([entry["code"]] if entry["code"].startswith("HIVE_") else [])


@pytest.mark.parametrize("fault", RECIPE.faults, ids=lambda fault: fault.name)
def test_a_fault_is_found_and_named(fault: Fault, optional_lab: Lab, optional_bdops: Bdops) -> None:
    def why() -> list[dict[str, Any]]:
        return optional_bdops("why", f"{optional_lab.name}/hive", "--timeout", "15s", "-o", "json").json["data"]["why"]

    assert fault.shows[0] not in codes(why())
    try:
        fault.inject(optional_lab, None)
        explanation = why()
    finally:
        fault.heal(optional_lab, None)
    assert set(fault.shows) <= set(codes(explanation)), explanation
    assert set(last_causes(explanation)) == {fault.shows[0]}, json.dumps(explanation)
    assert "HOST_DISK_USE" not in codes(explanation), json.dumps(explanation)
