"""Asks every beacon whether it shines."""

from __future__ import annotations

import json
from datetime import UTC, datetime
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.beacon.state import BeaconState
from bdops.core.model import Deployment, Instance
from bdops.transport.http import Http


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> BeaconState:
    """Never raises for a server that does not answer; back by `timeout_s`."""
    asked = read_all({i.name: partial(_is_lit, i, timeout_s) for i in deployment.instances}, timeout_s=timeout_s)
    return BeaconState(
        cluster=deployment.cluster,
        taken_at=datetime.now(UTC),
        unread={f"lit/{name}": why for name, why in asked.unread.items()},
        names=tuple(i.name for i in deployment.instances),
        lit=asked.values,
    )


def _is_lit(instance: Instance, timeout_s: float) -> bool:
    with Http(instance.host.address, instance.settings.port, timeout_s=timeout_s) as server:
        return bool(json.loads(server.ask("/").expect().body)["lit"])
