"""Do all beacons shine?"""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.beacon.state import BeaconState


def _dark(state: BeaconState, limits: Limits) -> Verdict:
    findings = tuple(
        Finding(name, Severity.CRITICAL, state.unread.get(f"lit/{name}", "it is dark"), (name,))
        for name in sorted(state.dark)
    )
    return Verdict(f"{len(state.names) - len(findings)} of {len(state.names)} shine", findings)


CHECKS = (
    Check(
        code="BEACON_DARK",
        evaluate=_dark,
        needs=("lit",),
    ),
)
