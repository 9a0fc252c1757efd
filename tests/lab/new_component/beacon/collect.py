"""Queries every beacon."""

from __future__ import annotations

import json
from datetime import UTC, datetime
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.beacon.state import BeaconState
from bdops.core.model import Deployment, Instance
from bdops.transport.http import Http


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> BeaconState:
    """Return the state within the timeout. A server that does not respond is recorded in `unread`."""
    responses = read_all(
        {instance.name: partial(_is_lit, instance, timeout_s) for instance in deployment.instances}, timeout_s=timeout_s
    )
    return BeaconState(
        cluster=deployment.cluster,
        taken_at=datetime.now(UTC),
        unread={f"lit/{name}": error for name, error in responses.unread.items()},
        names=tuple(instance.name for instance in deployment.instances),
        lit=responses.values,
    )


def _is_lit(instance: Instance, timeout_s: float) -> bool:
    with Http(instance.host.address, instance.settings.port, timeout_s=timeout_s) as server:
        return bool(json.loads(server.ask("/").expect().body)["lit"])
