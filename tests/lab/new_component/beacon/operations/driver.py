"""The actions of a job on beacons."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bdops.components.beacon.collect import read_state
from bdops.components.beacon.gates import gate_facts
from bdops.components.beacon.state import BeaconState
from bdops.core.gate import GateFacts
from bdops.core.model import Deployment
from bdops.core.plan import Step
from bdops.plugin.driver import DONE, BaseDriver, Progress, pending


class BeaconDriver(BaseDriver):
    component = "beacon"

    def __init__(self, deployment: Deployment) -> None:
        self._deployment = deployment
        self.rules = deployment.settings.restart

    def read(self, *, timeout_s: float) -> BeaconState:
        return read_state(self._deployment, timeout_s=timeout_s)

    def gate(self, state: BeaconState, baseline: Mapping[str, Any]) -> GateFacts:
        return gate_facts(state)

    def down(self, state: BeaconState) -> Mapping[str, str]:
        return {name: state.unread.get(f"lit/{name}", "it is dark") for name in state.dark}

    def verify_started(self, state: BeaconState, step: Step, act: str, baseline: Mapping[str, Any]) -> Progress:
        return pending(f"{step.name} to shine") if step.instance in state.dark else DONE
