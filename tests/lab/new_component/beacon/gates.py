"""The safety check of beacons: only one may be dark at a time."""

from __future__ import annotations

from bdops.components.beacon.state import BeaconState
from bdops.core.gate import Budget, GateFacts

RULES = {"BEACON_COAST": "Only one beacon may be dark at a time."}


def gate_facts(state: BeaconState) -> GateFacts:
    names = frozenset(state.names)
    harm = "ships would not see the coast"
    budget = Budget(rule="BEACON_COAST", members=names, spare=1 - len(state.dark), harm=harm, objects=("the coast",))
    return GateFacts(names=names, budgets=(budget,))
