"""Helpers that probe endpoints in tests."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from bdops.collect.probes import ProbeTarget, probe_all
from bdops.inventory.discovered import SeedAddress, seed_instance
from bdops.plugin.endpoints import Endpoint, ProbeResult
from bdops.registry import COMPONENTS, component

SIGNS = [sign for name in COMPONENTS if (endpoints := component(name).endpoints) for sign in endpoints.signatures]


def visits(endpoints: Sequence[Endpoint], timeout_s: float = 6.0) -> list[ProbeResult]:
    return probe_all([ProbeTarget("prod/it", "node1", d) for d in endpoints], SIGNS, timeout_s=timeout_s, waiting_s=0)


def visit(name: str, port: int, address: str = "127.0.0.1", **settings: Any) -> ProbeResult:
    """What came of the first door of a server of a component, which the inventory has at this port."""
    endpoints = component(name).endpoints
    assert endpoints
    return visits(endpoints.of(seed_instance(SeedAddress.of(name, f"{address}:{port}"), settings))[:1])[0]
