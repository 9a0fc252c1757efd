"""Checks that every beacon shines."""

from __future__ import annotations

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.beacon.state import BeaconState


def _dark(state: BeaconState, limits: Limits) -> Verdict:
    findings = tuple(
        Finding(name, Severity.CRITICAL, state.unread.get(f"lit/{name}", "it is dark"), (name,))
        for name in sorted(state.dark)
    )
    advice = [Advice("beacon.dark.one", instance=findings[0].object)] if len(findings) == 1 else []
    return Verdict(f"{len(findings)} of {len(state.names)} beacons are dark", findings, advice=advice)


CHECKS = (
    Check(
        code="BEACON_DARK",
        evaluate=_dark,
        needs=("lit",),
    ),
)
