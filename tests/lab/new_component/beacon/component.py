"""The beacon component."""

from __future__ import annotations

from collections.abc import Mapping

from bdops.checks.pages import with_texts
from bdops.components.beacon.checks import CHECKS
from bdops.components.beacon.collect import read_state
from bdops.components.beacon.gates import RULES, gate_facts
from bdops.components.beacon.operations.driver import BeaconDriver
from bdops.components.beacon.state import BeaconState
from bdops.plugin.component import Component


def serving(state: BeaconState) -> Mapping[str, bool | None]:
    return {name: name not in state.dark for name in state.names}


COMPONENT = Component(
    name="beacon",
    title="Beacon",
    state=BeaconState,
    checks=with_texts(CHECKS),
    read_state=read_state,
    serving=serving,
    gate=gate_facts,
    gate_rules=RULES,
    gate_readings=frozenset({"lit"}),
    driver=lambda deployment, pool: BeaconDriver(deployment),
)
